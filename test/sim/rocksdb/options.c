/* The options that change what a database does. ../symbols.txt lists those that only tune it. */
#include <stdlib.h>

#include "test/sim/rocksdb/model.h"

#define OBJECT(name, ...)                                                                                              \
    SIMULATED (rocksdb_##name##_t *, rocksdb_##name##_create, void)                                                    \
    {                                                                                                                  \
        return sim_copy (&(rocksdb_##name##_t){__VA_ARGS__}, sizeof (rocksdb_##name##_t));                             \
    }                                                                                                                  \
    SIMULATED (void, rocksdb_##name##_destroy, rocksdb_##name##_t *options)                                            \
    {                                                                                                                  \
        free (options);                                                                                                \
    }

#define SETTER(name, setter, type, field)                                                                              \
    SIMULATED (void, rocksdb_##name##_##setter, rocksdb_##name##_t *options, type value)                               \
    {                                                                                                                  \
        options->field = value;                                                                                        \
    }

OBJECT (options, .tolerates_torn_tail = true, .memtable_bytes = 64 << 20, .compaction_files = 4)
SETTER (options, set_create_if_missing, unsigned char, create)
SETTER (options, set_error_if_exists, unsigned char, must_be_new)
SETTER (options, set_write_buffer_size, size_t, memtable_bytes)
SETTER (options, set_level0_file_num_compaction_trigger, int, compaction_files)

OBJECT (readoptions, 0)
SETTER (readoptions, set_ignore_range_deletions, unsigned char, ignores_ranges)

OBJECT (writeoptions, 0)
SETTER (writeoptions, set_sync, unsigned char, sync)
SETTER (writeoptions, disable_WAL, int, without_wal)

SIMULATED (int, rocksdb_options_get_level0_file_num_compaction_trigger, rocksdb_options_t *options)
{
    return options->compaction_files;
}

SIMULATED (void, rocksdb_options_set_wal_recovery_mode, rocksdb_options_t *options, int mode)
{
    options->tolerates_torn_tail = mode != rocksdb_absolute_consistency_recovery;
}

/* The model never flushes when it closes, as the store asks for by such a text. */
SIMULATED (void, rocksdb_get_options_from_string, const rocksdb_options_t *base, const char *text UNUSED,
    rocksdb_options_t *options, char **error UNUSED)
{
    *options = *base;
}

SIMULATED (
    void, rocksdb_readoptions_set_iterate_lower_bound, rocksdb_readoptions_t *options, const char *key, size_t len)
{
    options->lower = bytes_of (key, len);
}

SIMULATED (
    void, rocksdb_readoptions_set_iterate_upper_bound, rocksdb_readoptions_t *options, const char *key, size_t len)
{
    options->upper = bytes_of (key, len);
}
