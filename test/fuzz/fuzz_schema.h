/* How an input names a type or a method, so that the corpora stay valid when the schemas grow. */
#ifndef MAITRED_TEST_FUZZ_FUZZ_SCHEMA_H
#define MAITRED_TEST_FUZZ_FUZZ_SCHEMA_H

#include "schemas/generated/methods.h"
#include "schemas/generated/schema_text.h"
#include "schemas/runtime/checksum.h"
#include "test/fuzz/fuzz.h"

/* A type's number is the hash of its name, or the next free one. */
static inline const struct codec_type *const *fuzz_types_by_number (void)
{
    static const struct codec_type *types[UINT16_MAX + 1];
    static bool filled;
    for (size_t i = 0; !filled && i < codec_types_count; i++) {
        uint16_t number = (uint16_t) checksum64 (0, bytes_text (codec_types[i]->name));
        while (types[number] != NULL)
            number++;
        types[number] = codec_types[i];
    }
    filled = true;
    return types;
}

/* Each of these reads a number of two bytes. One that names nothing chooses by position. */
static inline const struct codec_type *fuzz_type (struct fuzz *fuzz)
{
    uint64_t number = fuzz_below (fuzz, UINT16_MAX + 1);
    const struct codec_type *type = fuzz_types_by_number ()[number];
    return type != NULL ? type : codec_types[number % codec_types_count];
}

static inline const struct method *fuzz_method (struct fuzz *fuzz)
{
    uint64_t number = fuzz_below (fuzz, UINT16_MAX + 1);
    const struct method *method = method_by_number (number);
    return method != NULL ? method : &methods[number % METHOD_COUNT];
}

#endif
