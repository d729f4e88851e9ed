/* The id of a new object, where the program leaves it zero. It is the request id, so a retry has the same one. */
#include "client/src/client.h"

/* The first value at a path such as "items.offer", or NULL. *field is the last field of the path that was reached. */
static const void *value_at (
    const struct codec_type *type, const uint8_t *value, const char *path, const struct codec_field **field)
{
    size_t len = strcspn (path, "."), count = 1;
    const struct codec_field *step = *field = codec_field_by_name (type, bytes_of (path, len));
    const uint8_t *inner = value + step->offset;
    if (step->array) {
        memcpy (&count, value + step->count_offset, sizeof count);
        memcpy (&inner, value + step->offset, sizeof inner);
    }
    if (count == 0 || (step->optional && !value[step->has_offset]))
        return NULL;
    return path[len] == '\0' ? inner : value_at (step->type, inner, path + len + 1, field);
}

/* Gives the id the placement hash that the method demands. False: the request lacks the id that decides it. */
static bool place (const struct method *method, const void *request, struct id *id)
{
    const struct codec_field *field;
    uint32_t hash;
    if (method->new_id_beside[0] == '\0')
        return true;
    const void *beside = value_at (method->request, request, method->new_id_beside, &field);
    if (field->kind == CODEC_TEXT)
        hash = beside != NULL ? placement_hash_group (*(const struct bytes *) beside) : placement_hash_provider (id);
    else if (beside != NULL && !id_is_zero (beside))
        hash = id_hash (beside);
    else
        return false;
    *id = id_make (id_time_ms (id), hash, bytes_get_u64 (id->b + 8));
    return true;
}

enum maitre_status client_new_id (
    struct maitre *client, const struct client_request *request, struct maitre_call_options *options)
{
    const struct method *method = request->method;
    if (method->new_id == NULL)
        return MAITRE_OK;
    const struct codec_field *field = codec_field_by_name (method->request, bytes_text (method->new_id));
    struct id *id = (struct id *) (void *) ((uint8_t *) request->value + field->offset);
    if (!id_is_zero (id))
        return MAITRE_OK;
    bool given = !maitre_id_is_zero (&options->request_id);
    struct maitre_id seed = given ? options->request_id : maitre_id_random (client);
    *id = client_id_in (&seed);
    if (!given && method->class == METHOD_SYSTEM_WRITE) /* call.Outcome asks the system shard only for the hash 0 */
        *id = id_make (id_time_ms (id), 0, bytes_get_u64 (id->b + 8));
    if (!place (method, request->value, id))
        return client_refuse (client, MAITRE_INVALID_ARGUMENT, method->new_id_beside,
            "the %s of %s is missing (all zeros); give its id", method->new_id_beside, method->name);
    if (!given)
        options->request_id = client_id_out (id);
    return MAITRE_OK;
}
