/* Fields that a program has set only in part, such as a pointer without its length.
 *
 * `.note = text` and an empty slice {text, 0} are the same in memory, and so are a forgotten count and an empty list.
 * Correct programs pass the latter, so these get a warning if the program asks for warnings. Only what looks like a
 * string literal without a length is refused.
 */
#include <link.h>

#include "client/src/client.h"
#include "schemas/runtime/checksum.h"

static int has_constant (struct dl_phdr_info *object, size_t size, void *address)
{
    (void) size;
    for (size_t i = 0; i < object->dlpi_phnum; i++) {
        const ElfW (Phdr) *segment = &object->dlpi_phdr[i];
        if (segment->p_type == PT_LOAD && (segment->p_flags & (PF_R | PF_W)) == PF_R &&
            *(uintptr_t *) address - object->dlpi_addr - segment->p_vaddr < segment->p_memsz)
            return 1;
    }
    return 0;
}

/* Whether the pointer is into the constants of the program or a library. Any other one may not even be readable. */
static bool is_constant (const void *pointer)
{
    uintptr_t address = (uintptr_t) pointer;
    return dl_iterate_phdr (has_constant, &address) != 0;
}

/* An empty field of a row ends where it begins, so it points at a separator. A note does not begin with one. */
static bool is_separator (char c)
{
    return c == '\0' || strchr ("\t\r\n,;:|", c) != NULL;
}

static bool is_first_warning (struct client_observer *observer, const char *type, const char *field)
{
    uint64_t sum = checksum64 (checksum64 (0, bytes_text (type)), bytes_text (field));
    for (size_t i = 0; i < CLIENT_WARNINGS_MAX; i++)
        if (observer->warned[i] == sum)
            return false;
    observer->warned[observer->warned_count++ % CLIENT_WARNINGS_MAX] = sum;
    return true;
}

void client_fields_warn (struct maitre *client, const char *type, const char *field, const char *why)
{
    if (client_enter (client, false) != MAITRE_OK)
        return;
    struct client_observer *observer = &client->observer;
    if (is_first_warning (observer, type, field)) {
        client_log (client, MAITRE_LOG_WARNING, "%s of %s %s", field, type, why);
        if (observer->log == NULL && observer->warnings != NULL)
            fprintf (observer->warnings, "libmaitre: warning: %s of %s %s\n", field, type, why);
    }
    client_leave (client);
}

const char *client_fields_bytes (struct maitre *client, const char *type, const char *field, struct maitre_bytes bytes)
{
    if (bytes.len > 0)
        return bytes.data == NULL ? "is NULL, and its length is not 0" : NULL;
    if (bytes.data == NULL)
        return NULL;
    if (client != NULL && is_constant (bytes.data))
        return is_separator (*(const char *) bytes.data)
                   ? NULL
                   : "has a text but no length; write maitre_text (\"...\"), or NULL for none";
    client_fields_warn (
        client, type, field, "has a pointer but no length, so it is empty; write maitre_text (text), or NULL for none");
    return NULL;
}

enum maitre_status client_fields_note (struct maitre *client, const char *type, struct maitre_bytes note)
{
    const char *why = client_fields_bytes (client, type, "note", note);
    return why == NULL ? MAITRE_OK
                       : client_refuse (client, MAITRE_INVALID_ARGUMENT, "note", "note of %s %s", type, why);
}

struct maitre_bytes maitre_text (const char *text)
{
    size_t len = text != NULL ? strlen (text) : 0;
    return (struct maitre_bytes){len > 0 ? text : NULL, len};
}
