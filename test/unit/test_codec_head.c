/* The heads that the codec reads and writes itself, against libcbor's. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <cbor.h>

#include "schemas/runtime/codec_item.h"

static const uint64_t edges[] = {0, 23, 24, 255, 256, 65535, 65536, UINT32_MAX, UINT64_C (1) << 32, UINT64_MAX};

static void test_codec_head__is_written_as_libcbor_does (void **state)
{
    (void) state;
    for (size_t i = 0; i < sizeof edges / sizeof *edges; i++) {
        uint8_t ours[CODEC_HEAD_BYTES_MAX], theirs[6][CODEC_HEAD_BYTES_MAX];
        const size_t lens[] = {
            cbor_encode_uint (edges[i], theirs[CODEC_ITEM_UINT], sizeof ours),
            cbor_encode_negint (edges[i], theirs[CODEC_ITEM_NEGINT], sizeof ours),
            cbor_encode_bytestring_start (edges[i], theirs[CODEC_ITEM_BYTES], sizeof ours),
            cbor_encode_string_start (edges[i], theirs[CODEC_ITEM_TEXT], sizeof ours),
            cbor_encode_array_start (edges[i], theirs[CODEC_ITEM_ARRAY], sizeof ours),
            cbor_encode_map_start (edges[i], theirs[CODEC_ITEM_MAP], sizeof ours),
        };
        for (enum codec_item_kind kind = CODEC_ITEM_UINT; kind <= CODEC_ITEM_MAP; kind++) {
            assert_int_equal (codec_head_write (ours, kind, edges[i]), lens[kind]);
            assert_memory_equal (ours, theirs[kind], lens[kind]);
        }
    }
}

static void assert_read_alike (const uint8_t *head, size_t left, enum codec_item_kind kind)
{
    struct codec_item item;
    const uint8_t *at = head;
    uint64_t number;
    bool plain = codec_item_read (&at, head + left, &item) == NULL && item.kind == kind && item.shortest;
    assert_int_equal (codec_head_read (head, left, kind, &number), plain ? at - head : 0);
    if (plain)
        assert_int_equal (number, item.value);
}

/* Every first byte before every edge in every width, cut off at every length. */
static void test_codec_head__is_read_as_libcbor_does (void **state)
{
    (void) state;
    for (unsigned first = 0; first <= UINT8_MAX; first++) {
        for (size_t i = 0; i < sizeof edges / sizeof *edges; i++) {
            uint8_t head[CODEC_HEAD_BYTES_MAX] = {(uint8_t) first};
            bytes_put_u64 (head + 1, edges[i] << (64 - (8u << (first & 3))));
            for (size_t left = 0; left <= sizeof head; left++) {
                assert_read_alike (head, left, CODEC_ITEM_UINT);
                assert_read_alike (head, left, CODEC_ITEM_MAP);
            }
        }
    }
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_codec_head__is_written_as_libcbor_does),
        cmocka_unit_test (test_codec_head__is_read_as_libcbor_does),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
