/* Copies fields between structs of different schema types by their names, so that no list of fields can fall behind the
 * schema.
 *
 * Module: schemas/runtime, pure. Ownership: the target borrows texts and arrays from the source. Thread safety: calls
 * share nothing.
 *
 * Invariant: fields of the same name in the two types have the same kind.
 */
#ifndef MAITRED_LEGACY_RUNTIME_MERGE_H
#define MAITRED_LEGACY_RUNTIME_MERGE_H

#include "schemas/runtime/codec.h"

/* Copies each field that the source has to the target's field of the same name, if there is one. Maps are merged field
 * by field, and arrays are replaced. Returns NULL, or the name of a map that the target did not have and for which the
 * source lacks a required field; the target is then incomplete. */
const char *merge_fields (
    const struct codec_type *target_type, void *target, const struct codec_type *source_type, const void *source);

/* Removes the optional field at a path such as "policy.cancel_hour". Returns false if the path names no such field. */
bool merge_remove (const struct codec_type *type, void *value, struct bytes path);

#endif
