/* Recognising, checking and cleaning picture files. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/formats/picture.h"
#include "test/support/picture_samples.h"

#define SAMPLES 6
#define PLACE "GPS 54.4863 N 0.6133 W"

struct file {
    uint8_t data[2048];
    size_t len;
};

static struct bytes sample (size_t i)
{
    const struct bytes all[SAMPLES] = {sample_jpeg (), sample_jpeg_progressive (), sample_png (), sample_webp (),
        sample_webp_alpha (), sample_webp_lossless ()};
    return all[i];
}

static void insert (struct file *file, size_t at, struct bytes bytes)
{
    assert_true (file->len + bytes.len <= sizeof file->data);
    memmove (file->data + at + bytes.len, file->data + at, file->len - at);
    memcpy (file->data + at, bytes.data, bytes.len);
    file->len += bytes.len;
}

static struct file file_of (struct bytes bytes)
{
    struct file file = {.len = 0};
    insert (&file, 0, bytes);
    return file;
}

/* Scans in pieces of that size, and stores the scan between them as a node does. */
static enum picture_verdict scan_by (const struct file *file, size_t piece, struct picture *picture)
{
    struct picture_scan scan = {0};
    uint8_t packed[PICTURE_SCAN_PACKED_BYTES];
    for (size_t at = 0; at < file->len; at += piece) {
        enum picture_verdict verdict =
            picture_scan_feed (&scan, bytes_of (file->data + at, file->len - at < piece ? file->len - at : piece));
        if (verdict != PICTURE_FINE)
            return verdict;
        picture_scan_pack (&scan, packed);
        assert_true (picture_scan_unpack (bytes_of (packed, sizeof packed), &scan));
    }
    return picture_scan_end (&scan, picture);
}

static enum picture_verdict scan_whole (const struct file *file)
{
    struct picture picture;
    return scan_by (file, sizeof file->data, &picture);
}

static void assert_cleaned_to (struct file file, struct bytes expected)
{
    assert_int_equal (scan_whole (&file), PICTURE_HAS_METADATA);
    assert_int_equal (picture_clean (file.data, &file.len), PICTURE_FINE);
    assert_int_equal (file.len, expected.len);
    assert_memory_equal (file.data, expected.data, expected.len);
}

static void test_picture__recognises_each_format_in_pieces_of_any_size (void **state)
{
    static const enum picture_format formats[SAMPLES] = {
        PICTURE_JPEG, PICTURE_JPEG, PICTURE_PNG, PICTURE_WEBP, PICTURE_WEBP, PICTURE_WEBP};
    (void) state;
    for (size_t i = 0; i < SAMPLES; i++) {
        struct file file = file_of (sample (i));
        for (size_t piece = 1; piece <= file.len; piece++) {
            struct picture picture = {0};
            assert_int_equal (scan_by (&file, piece, &picture), PICTURE_FINE);
            assert_int_equal (picture.format, formats[i]);
            assert_int_equal (picture.width, SAMPLE_WIDTH);
            assert_int_equal (picture.height, SAMPLE_HEIGHT);
        }
        assert_int_equal (picture_clean (file.data, &file.len), PICTURE_FINE);
        assert_true (bytes_equal (bytes_of (file.data, file.len), sample (i)));
    }
}

static void test_picture__refuses_every_truncated_file (void **state)
{
    (void) state;
    for (size_t i = 0; i < SAMPLES; i++)
        for (size_t len = 0; len < sample (i).len; len++) {
            struct file file = file_of (sample (i));
            file.len = len;
            enum picture_verdict verdict = scan_whole (&file);
            assert_true (verdict == PICTURE_TRUNCATED || (verdict == PICTURE_UNKNOWN && len < 12));
            assert_int_equal (picture_clean (file.data, &file.len), verdict);
        }
}

static void test_picture__refuses_other_files (void **state)
{
    static const char *const others[] = {"<svg xmlns='http://www.w3.org/2000/svg'/>", "<!doctype html><p>Hello",
        "GIF89a and so on", "RIFF....WAVEfmt ", "%PDF-1.7 and so on"};
    (void) state;
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        struct file file = file_of (bytes_text (others[i]));
        assert_int_equal (scan_whole (&file), PICTURE_UNKNOWN);
    }
    struct file file = file_of (BYTES_LITERAL ("\xff\xd8<html>\xff\xd9"));
    assert_int_equal (scan_whole (&file), PICTURE_BROKEN);
    file = file_of (BYTES_LITERAL ("\xff\xd8\xff\xd9"));
    assert_int_equal (scan_whole (&file), PICTURE_BROKEN);
}

static void test_picture__notices_any_changed_byte_of_a_png (void **state)
{
    (void) state;
    for (size_t at = 0; at < sample_png ().len; at++) {
        struct file file = file_of (sample_png ());
        file.data[at] ^= 0x10;
        assert_int_not_equal (scan_whole (&file), PICTURE_FINE);
    }
}

static void test_picture__limits_the_pixels (void **state)
{
    static const struct {
        uint32_t width, height;
        enum picture_verdict verdict;
    } sizes[] = {{12000, 4000, PICTURE_FINE}, {12001, 1, PICTURE_TOO_MANY_PIXELS}, {1, 12001, PICTURE_TOO_MANY_PIXELS},
        {8000, 8000, PICTURE_TOO_MANY_PIXELS}, {0, 5, PICTURE_BROKEN}};
    (void) state;
    struct file file = file_of (sample_jpeg ());
    size_t frame = 0;
    while (file.data[frame] != 0xff || file.data[frame + 1] != 0xc0)
        frame++;
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        bytes_put_u32 (file.data + frame + 5, sizes[i].height << 16 | sizes[i].width);
        assert_int_equal (scan_whole (&file), sizes[i].verdict);
    }
}

/* Little-endian Exif with an orientation and a pointer to location data. */
static struct file jpeg_with_exif (uint8_t orientation)
{
    uint8_t exif[] = "\xff\xe1..Exif\0\0II*\0\x08\0\0\0\x02\0"
                     "\x12\x01\x03\0\x01\0\0\0?\0\0\0"
                     "\x25\x88\x04\0\x01\0\0\0\x26\0\0\0\0\0\0\0" PLACE;
    exif[2] = 0;
    exif[3] = sizeof exif - 2;
    exif[28] = orientation;
    struct file file = file_of (sample_jpeg ());
    insert (&file, 2, bytes_of (exif, sizeof exif));
    return file;
}

static void test_picture__removes_metadata_and_trailing_data (void **state)
{
    (void) state;
    struct file file = jpeg_with_exif (1);
    insert (&file, file.len - 2, BYTES_LITERAL ("\xff\xfe\0\x18" PLACE));
    assert_cleaned_to (file, sample_jpeg ());

    file = file_of (sample_png ());
    insert (&file, 33,
        BYTES_LITERAL ("\0\0\0\x03tEXtN\0"
                       "5\x1a\x57\x67\xb1"));
    assert_cleaned_to (file, sample_png ());

    file = file_of (sample_webp_alpha ());
    insert (&file, file.len, BYTES_LITERAL ("EXIF\x17\0\0\0" PLACE "!\0"));
    file.data[4] = (uint8_t) (file.len - 8);
    file.data[5] = (uint8_t) ((file.len - 8) >> 8);
    file.data[20] |= 0x08;
    assert_cleaned_to (file, sample_webp_alpha ());

    for (size_t i = 0; i < SAMPLES; i++) {
        file = file_of (sample (i));
        insert (&file, file.len, BYTES_LITERAL (PLACE));
        assert_cleaned_to (file, sample (i));
    }
}

static void test_picture__keeps_the_orientation_alone (void **state)
{
    (void) state;
    for (uint8_t orientation = 2; orientation <= 8; orientation++) {
        struct file file = jpeg_with_exif (orientation);
        struct picture picture = {0};
        assert_int_equal (picture_clean (file.data, &file.len), PICTURE_FINE);
        assert_int_equal (file.len, sample_jpeg ().len + 36);
        assert_int_equal (file.data[2 + 4 + 25], orientation);
        assert_null (memmem (file.data, file.len, "GPS", 3));
        assert_int_equal (scan_by (&file, 7, &picture), PICTURE_FINE);
        assert_int_equal (picture.width, orientation >= 5 ? SAMPLE_HEIGHT : SAMPLE_WIDTH);
    }
}

/* Invariants 1 and 2 of picture.h. */
static void test_picture__mutated_files_are_judged_consistently (void **state)
{
    uint64_t random = 1;
    size_t accepted = 0;
    (void) state;
    for (size_t round = 0; round < 30000; round++) {
        struct file file = round % 7 == SAMPLES ? jpeg_with_exif (6) : file_of (sample (round % 7));
        struct picture picture;
        for (size_t i = 0; i <= round % 3; i++) {
            random = random * 6364136223846793005U + 1442695040888963407U;
            file.data[(random >> 40) % file.len] = random >> 32 & 3 ? (uint8_t) (random >> 24) : 0xff;
        }
        assert_int_equal (scan_by (&file, 1 + round % 50, &picture), scan_whole (&file));
        if (picture_clean (file.data, &file.len) != PICTURE_FINE)
            continue;
        struct file again = file;
        accepted++;
        assert_int_equal (scan_whole (&file), PICTURE_FINE);
        assert_int_equal (picture_clean (again.data, &again.len), PICTURE_FINE);
        assert_true (bytes_equal (bytes_of (again.data, again.len), bytes_of (file.data, file.len)));
    }
    assert_in_range (accepted, 1000, 29000);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_picture__recognises_each_format_in_pieces_of_any_size),
        cmocka_unit_test (test_picture__refuses_every_truncated_file),
        cmocka_unit_test (test_picture__refuses_other_files),
        cmocka_unit_test (test_picture__notices_any_changed_byte_of_a_png),
        cmocka_unit_test (test_picture__limits_the_pixels),
        cmocka_unit_test (test_picture__removes_metadata_and_trailing_data),
        cmocka_unit_test (test_picture__keeps_the_orientation_alone),
        cmocka_unit_test (test_picture__mutated_files_are_judged_consistently),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
