/* Support code for the typed functions in <maitred.h>. Programs should call those functions instead of these, except
 * for maitre_list_close.
 *
 * A program passes the layout of its own structs to the library, so it keeps working when the schemas gain fields.
 */
#ifndef MAITRE_TYPED_H
#define MAITRE_TYPED_H

#include <maitre.h>

#ifdef __cplusplus
extern "C" {
#endif

#ifdef __cplusplus
#define MAITRE_ENUM(type, value) (static_cast<enum type> (value))
#else
#define MAITRE_ENUM(type, value) ((enum type) (value))
#endif

struct maitre_layout;
struct maitre_field {
    uint32_t key;    /* the field's key in the schema */
    uint32_t size;   /* the size of the member, or of one array element */
    uint32_t offset; /* the member's offset in the program's struct */
    uint32_t beside; /* the offset of its has_ flag or _count member */
    const struct maitre_layout *map;
};
struct maitre_layout {
    uint32_t size, fields_count;
    const struct maitre_field *fields;
};
#define MAITRE_FIELDS __attribute__ ((unused)) static const struct maitre_field
#define MAITRE_LAYOUT __attribute__ ((unused)) static const struct maitre_layout
#define MAITRE_ALONE UINT32_MAX         /* value of `beside`: the member has no flag and no count */
#define MAITRE_POINTER (UINT32_MAX - 1) /* value of `beside`: the member is a pointer, NULL if absent */

MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_typed_call (struct maitre *client, const char *method,
    const struct maitre_layout *request_layout, const void *request, const struct maitre_call_options *options,
    const struct maitre_layout *reply_layout, void *reply);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_typed_start (struct maitre *client, const char *method,
    const struct maitre_layout *layout, const void *request, const struct maitre_call_options *options,
    maitre_reply_fn *answer, void *user, uint64_t *call);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_typed_result (
    const struct maitre_reply *reply, const char *method, const struct maitre_layout *layout, void *result);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_typed_refusal (
    struct maitre *client, const struct maitre_reply *reply, const struct maitre_layout *layout, void *refusal);

struct maitre_list; /* a list that fetches its pages automatically; close it before destroying the handle */

MAITRE_API MAITRE_WARN_UNUSED struct maitre_list *maitre_list_open (struct maitre *client, const char *method,
    uint32_t rows, const struct maitre_layout *request_layout, const void *request,
    const struct maitre_call_options *options, const struct maitre_layout *reply_layout);
MAITRE_API bool maitre_list_next (struct maitre_list *list, void *row);
/* Frees the list and sets *list to NULL. Returns OK if the list was read to its end or the caller stopped early.
 * Otherwise it returns the error that ended the list; see maitre_error (). */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_list_close (struct maitre_list **list);

#ifdef __cplusplus
}
#endif

#endif
