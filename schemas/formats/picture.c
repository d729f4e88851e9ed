#include "schemas/formats/picture.h"

#include "schemas/runtime/assert.h"

/* All three formats are a signature and then segments. A segment has a header, a payload, of which only the first bytes
 * (the head) are inspected, and a trailer. These values are stored. */
enum phase {
    PHASE_SIGNATURE,
    PHASE_HEADER,
    PHASE_HEAD,
    PHASE_REST,
    PHASE_TRAILER,
    PHASE_JPEG_DATA,   /* up to the next 0xff */
    PHASE_JPEG_MARKER, /* after a 0xff */
    PHASE_END,
};

enum seen { SEEN_SIZE = 1, SEEN_TABLE = 2, SEEN_PIXELS = 4, IN_JPEG_SCAN = 8 };

enum jpeg_marker {
    JPEG_SOF0 = 0xc0,
    JPEG_SOF2 = 0xc2,
    JPEG_DHT = 0xc4,
    JPEG_RST0 = 0xd0,
    JPEG_RST7 = 0xd7,
    JPEG_EOI = 0xd9,
    JPEG_SOS = 0xda,
    JPEG_DQT = 0xdb,
    JPEG_DRI = 0xdd,
    JPEG_APP0 = 0xe0,
    JPEG_APP1 = 0xe1,
    JPEG_APP2 = 0xe2,
    JPEG_APP14 = 0xee,
    JPEG_APP15 = 0xef,
    JPEG_COM = 0xfe,
};

#define JPEG_HEADER_BYTES 4
#define CHUNK_HEADER_BYTES 8 /* PNG and WebP */
#define RIFF_HEADER_BYTES 12
#define WEBP_FLAGS_AT 20
#define WEBP_METADATA_FLAGS 0x0c
#define EXIF_PREFIX_BYTES 6
#define EXIF_ORIENTATION_TAG 0x0112
#define EXIF_ORIENTATION_AT 25

/* The only Exif payload that is accepted: one big-endian directory with the orientation alone. */
static const uint8_t orientation_only[PICTURE_HEAD_BYTES] = {
    'E', 'x', 'i', 'f', 0, 0, 'M', 'M', 0, 42, 0, 0, 0, 8, 0, 1, 0x01, 0x12, 0, 3, 0, 0, 0, 1};

/* The file that picture_clean shortens while it is scanned. It only overwrites bytes that the scan has passed. */
struct cleaner {
    uint8_t *file;
    size_t len;
    size_t read, written;
};

static uint32_t big_endian (const uint8_t *at, size_t count)
{
    uint32_t value = 0;
    for (size_t i = 0; i < count; i++)
        value = value << 8 | at[i];
    return value;
}

static uint32_t little_endian (const uint8_t *at, size_t count)
{
    uint32_t value = 0;
    for (size_t i = count; i > 0; i--)
        value = value << 8 | at[i - 1];
    return value;
}

/* `kinds` is a row of names with four letters each. */
static bool is_kind (const struct picture_scan *scan, const char *kinds)
{
    for (; *kinds != '\0'; kinds += 4)
        if (scan->kind == big_endian ((const uint8_t *) kinds, 4))
            return true;
    return false;
}

static bool head_starts_with (const struct picture_scan *scan, struct bytes text)
{
    return scan->length >= text.len && memcmp (scan->head, text.data, text.len) == 0;
}

static enum picture_verdict set_size (struct picture_scan *scan, uint32_t width, uint32_t height)
{
    if ((scan->seen & SEEN_SIZE) != 0 || width == 0 || height == 0)
        return PICTURE_BROKEN;
    if (width > PICTURE_SIDE_MAX || height > PICTURE_SIDE_MAX || width * height > PICTURE_PIXELS_MAX)
        return PICTURE_TOO_MANY_PIXELS;
    scan->width = width;
    scan->height = height;
    scan->seen |= SEEN_SIZE;
    return PICTURE_FINE;
}

/* ---- the segments of each format, judged by their kind, length and head */

static bool is_orientation_only (const struct picture_scan *scan)
{
    uint8_t expected[PICTURE_HEAD_BYTES], orientation = scan->head[EXIF_ORIENTATION_AT];
    memcpy (expected, orientation_only, sizeof expected);
    expected[EXIF_ORIENTATION_AT] = orientation;
    return scan->length == sizeof expected && orientation >= 2 && orientation <= 8 &&
           memcmp (scan->head, expected, sizeof expected) == 0;
}

static enum picture_verdict inspect_jpeg (struct picture_scan *scan)
{
    const uint8_t *head = scan->head;
    uint32_t kind = scan->kind;
    if (kind >= JPEG_SOF0 && kind <= JPEG_SOF2) { /* browsers decode no other kind of frame */
        if (scan->length < 6 || head[0] != 8 || head[5] < 1 || head[5] > 4 || scan->length != 6 + 3U * head[5])
            return PICTURE_BROKEN;
        return set_size (scan, big_endian (head + 3, 2), big_endian (head + 1, 2));
    }
    if (kind == JPEG_SOS) {
        bool ready = (scan->seen & SEEN_SIZE) != 0 && (scan->seen & SEEN_TABLE) != 0;
        return ready && head[0] >= 1 && head[0] <= 4 && scan->length == 4 + 2U * head[0] ? PICTURE_FINE
                                                                                         : PICTURE_BROKEN;
    }
    if (kind == JPEG_DQT && scan->length > 64) {
        scan->seen |= SEEN_TABLE;
        return PICTURE_FINE;
    }
    if (kind == JPEG_APP1 && scan->orientation == 0 && is_orientation_only (scan)) {
        scan->orientation = head[EXIF_ORIENTATION_AT];
        return PICTURE_FINE;
    }
    if (kind == JPEG_DHT || kind == JPEG_DRI ||
        (kind == JPEG_APP0 && head_starts_with (scan, BYTES_LITERAL ("JFIF"))) ||
        (kind == JPEG_APP2 && head_starts_with (scan, BYTES_LITERAL ("ICC_PROFILE"))) ||
        (kind == JPEG_APP14 && head_starts_with (scan, BYTES_LITERAL ("Adobe"))))
        return PICTURE_FINE;
    return (kind >= JPEG_APP0 && kind <= JPEG_APP15) || kind == JPEG_COM ? PICTURE_HAS_METADATA : PICTURE_BROKEN;
}

static enum picture_verdict inspect_png_header (struct picture_scan *scan)
{
    static const uint8_t depths[] = {
        [0] = 1 | 2 | 4 | 8 | 16, [2] = 8 | 16, [3] = 1 | 2 | 4 | 8, [4] = 8 | 16, [6] = 8 | 16};
    const uint8_t *head = scan->head;
    unsigned depth = head[8], colour = head[9];
    if (scan->length != 13 || colour >= sizeof depths || (depth & depths[colour]) == 0 || (depth & (depth - 1)) != 0 ||
        head[10] != 0 || head[11] != 0 || head[12] > 1)
        return PICTURE_BROKEN;
    if (colour != 3) /* it needs no palette */
        scan->seen |= SEEN_TABLE;
    return set_size (scan, big_endian (head, 4), big_endian (head + 4, 4));
}

static enum picture_verdict inspect_png (struct picture_scan *scan)
{
    if (is_kind (scan, "IHDR"))
        return inspect_png_header (scan);
    if ((scan->seen & SEEN_SIZE) == 0 || (is_kind (scan, "IDAT") && (scan->seen & SEEN_TABLE) == 0))
        return PICTURE_BROKEN;
    if (is_kind (scan, "IEND"))
        return scan->length == 0 && (scan->seen & SEEN_PIXELS) != 0 ? PICTURE_FINE : PICTURE_BROKEN;
    if (is_kind (scan, "PLTE"))
        scan->seen |= SEEN_TABLE;
    if (is_kind (scan, "IDAT") && scan->length > 0)
        scan->seen |= SEEN_PIXELS;
    if (is_kind (scan, "PLTEIDATtRNSgAMAcHRMsRGBiCCPcICPsBITbKGDpHYsacTLfcTLfdAT"))
        return PICTURE_FINE;
    uint32_t initial = scan->kind >> 24; /* a small letter marks a chunk that decoders may ignore */
    return initial >= 'a' && initial <= 'z' ? PICTURE_HAS_METADATA : PICTURE_BROKEN;
}

static enum picture_verdict inspect_webp_image (struct picture_scan *scan)
{
    const uint8_t *head = scan->head;
    uint32_t width, height;
    if (is_kind (scan, "VP8L")) {
        uint32_t bits = little_endian (head + 1, 4);
        if (scan->length <= 5 || head[0] != 0x2f || bits >> 29 != 0)
            return PICTURE_BROKEN;
        width = (bits & 0x3fff) + 1;
        height = (bits >> 14 & 0x3fff) + 1;
    } else {
        bool key_frame = (head[0] & 1) == 0 && big_endian (head + 3, 3) == 0x9d012a;
        if (scan->length <= 10 || !key_frame || little_endian (head, 3) >> 5 > scan->length - 10)
            return PICTURE_BROKEN;
        width = little_endian (head + 6, 2) & 0x3fff;
        height = little_endian (head + 8, 2) & 0x3fff;
    }
    if ((scan->seen & SEEN_PIXELS) != 0)
        return PICTURE_BROKEN;
    scan->seen |= SEEN_PIXELS;
    if ((scan->seen & SEEN_SIZE) == 0)
        return set_size (scan, width, height);
    return width == scan->width && height == scan->height ? PICTURE_FINE : PICTURE_BROKEN;
}

static enum picture_verdict inspect_webp (struct picture_scan *scan)
{
    if (is_kind (scan, "VP8 VP8L"))
        return inspect_webp_image (scan);
    if (is_kind (scan, "VP8X") && scan->length == 10)
        return set_size (scan, little_endian (scan->head + 4, 3) + 1, little_endian (scan->head + 7, 3) + 1);
    if ((scan->seen & SEEN_SIZE) == 0 || is_kind (scan, "VP8X"))
        return PICTURE_BROKEN;
    if (is_kind (scan, "ANMF"))
        scan->seen |= SEEN_PIXELS;
    return is_kind (scan, "ICCPALPHANIMANMF") ? PICTURE_FINE : PICTURE_HAS_METADATA;
}

/* ---- removing metadata */

static uint32_t trailer_bytes (const struct picture_scan *scan)
{
    return scan->format == PICTURE_PNG ? 4 : scan->format == PICTURE_WEBP ? scan->length % 2 : 0;
}

/* The orientation in the payload of an APP1 segment, from 2 to 8; 0 if it has none or the picture is upright. */
static uint8_t exif_orientation (struct bytes payload)
{
    if (payload.len < sizeof orientation_only || memcmp (payload.data, orientation_only, EXIF_PREFIX_BYTES) != 0)
        return 0;
    const uint8_t *tiff = payload.data + EXIF_PREFIX_BYTES;
    uint32_t (*number) (const uint8_t *, size_t) = tiff[0] == 'I' ? little_endian : big_endian;
    size_t len = payload.len - EXIF_PREFIX_BYTES, at = number (tiff + 4, 4);
    if (at > len - 2)
        return 0;
    size_t entries = number (tiff + at, 2);
    for (at += 2; entries > 0 && len - at >= 12; entries--, at += 12) {
        uint32_t value = number (tiff + at + 8, 2);
        if (number (tiff + at, 2) == EXIF_ORIENTATION_TAG)
            return value >= 2 && value <= 8 ? (uint8_t) value : 0;
    }
    return 0;
}

static void keep_until (struct cleaner *cleaner, size_t end)
{
    memmove (cleaner->file + cleaner->written, cleaner->file + cleaner->read, end - cleaner->read);
    cleaner->written += end - cleaner->read;
    cleaner->read = end;
}

/* Leaves out the segment whose head the scan has just taken. */
static enum picture_verdict drop_segment (struct picture_scan *scan, struct cleaner *cleaner)
{
    bool jpeg = scan->format == PICTURE_JPEG;
    size_t payload = scan->offset - scan->done, end = payload + scan->length + trailer_bytes (scan);
    if (end > cleaner->len)
        return PICTURE_TRUNCATED;
    bool exif = jpeg && scan->kind == JPEG_APP1 && scan->orientation == 0;
    uint8_t orientation = exif ? exif_orientation (bytes_of (cleaner->file + payload, scan->length)) : 0;
    keep_until (cleaner, payload - (jpeg ? JPEG_HEADER_BYTES : CHUNK_HEADER_BYTES));
    cleaner->read = end;
    if (orientation == 0)
        return PICTURE_FINE;
    const uint8_t header[JPEG_HEADER_BYTES] = {0xff, JPEG_APP1, 0, 2 + sizeof orientation_only};
    uint8_t *out = cleaner->file + cleaner->written;
    memcpy (out, header, sizeof header);
    memcpy (out + sizeof header, orientation_only, sizeof orientation_only);
    out[sizeof header + EXIF_ORIENTATION_AT] = orientation;
    cleaner->written += sizeof header + sizeof orientation_only;
    scan->orientation = orientation;
    return PICTURE_FINE;
}

/* ---- phases */

static enum picture_verdict enter (struct picture_scan *scan, enum phase phase)
{
    scan->phase = phase;
    scan->done = 0;
    memset (scan->head, 0, sizeof scan->head);
    return PICTURE_FINE;
}

/* The length of the current phase. Precondition: it is one before PHASE_JPEG_DATA. */
static uint32_t phase_bytes (const struct picture_scan *scan)
{
    uint32_t head = scan->length < PICTURE_HEAD_BYTES ? scan->length : PICTURE_HEAD_BYTES;
    switch (scan->phase) {
    case PHASE_SIGNATURE: /* the first byte says which one to expect */
        return scan->done == 0 ? 1 : scan->head[0] == 0xff ? 2 : scan->head[0] == 'R' ? RIFF_HEADER_BYTES : 8;
    case PHASE_HEADER:
        return scan->format == PICTURE_JPEG ? 2 : CHUNK_HEADER_BYTES;
    case PHASE_HEAD:
        return head;
    case PHASE_REST:
        return scan->length - head;
    default:
        return trailer_bytes (scan);
    }
}

static enum picture_verdict after_signature (struct picture_scan *scan)
{
    const uint8_t *head = scan->head;
    if (head[0] == 0xff && head[1] == 0xd8) {
        scan->format = PICTURE_JPEG;
        return enter (scan, PHASE_JPEG_DATA);
    }
    if (memcmp (head, "\x89PNG\r\n\x1a\n", 8) == 0) {
        scan->format = PICTURE_PNG;
    } else if (memcmp (head, "RIFF", 4) == 0 && memcmp (head + 8, "WEBP", 4) == 0) {
        if (little_endian (head + 4, 4) > PICTURE_BYTES_MAX)
            return PICTURE_TRUNCATED;
        scan->format = PICTURE_WEBP;
        scan->riff_end = little_endian (head + 4, 4) + CHUNK_HEADER_BYTES;
    } else {
        return PICTURE_UNKNOWN;
    }
    return enter (scan, PHASE_HEADER);
}

static uint32_t crc_of_byte (uint32_t value)
{
    for (int bit = 0; bit < 8; bit++)
        value = value >> 1 ^ (value & 1) * 0xedb88320U;
    return value;
}

/* CRC-32 as PNG defines it, without the final inversion. A table pays only for long runs. */
static uint32_t crc_add (uint32_t crc, const uint8_t *data, size_t len)
{
    uint32_t table[256];
    if (len < sizeof table) {
        for (size_t i = 0; i < len; i++)
            crc = crc_of_byte (crc ^ data[i]);
        return crc;
    }
    for (uint32_t i = 0; i < 256; i++)
        table[i] = crc_of_byte (i);
    for (size_t i = 0; i < len; i++)
        crc = table[(crc ^ data[i]) & 0xff] ^ crc >> 8;
    return crc;
}

static enum picture_verdict after_header (struct picture_scan *scan)
{
    const uint8_t *head = scan->head;
    if (scan->format == PICTURE_JPEG) {
        if (big_endian (head, 2) < 2)
            return PICTURE_BROKEN;
        scan->length = big_endian (head, 2) - 2;
    } else if (scan->format == PICTURE_PNG) {
        scan->length = big_endian (head, 4);
        scan->kind = big_endian (head + 4, 4);
        scan->crc = crc_add (UINT32_MAX, head + 4, 4);
    } else {
        scan->kind = big_endian (head, 4);
        scan->length = little_endian (head + 4, 4);
        if ((uint64_t) scan->offset + scan->length + trailer_bytes (scan) > scan->riff_end)
            return PICTURE_BROKEN;
    }
    return scan->length <= PICTURE_BYTES_MAX ? enter (scan, PHASE_HEAD) : PICTURE_BROKEN;
}

static enum picture_verdict after_head (struct picture_scan *scan, struct cleaner *cleaner)
{
    enum picture_verdict verdict = scan->format == PICTURE_JPEG  ? inspect_jpeg (scan)
                                   : scan->format == PICTURE_PNG ? inspect_png (scan)
                                                                 : inspect_webp (scan);
    if (verdict == PICTURE_HAS_METADATA && cleaner != NULL)
        verdict = drop_segment (scan, cleaner);
    return verdict == PICTURE_FINE ? enter (scan, PHASE_REST) : verdict;
}

static enum picture_verdict after_trailer (struct picture_scan *scan)
{
    if (scan->format == PICTURE_JPEG) {
        if (scan->kind == JPEG_SOS)
            scan->seen |= IN_JPEG_SCAN;
        return enter (scan, PHASE_JPEG_DATA);
    }
    if (scan->format == PICTURE_WEBP)
        return enter (scan, scan->offset == scan->riff_end ? PHASE_END : PHASE_HEADER);
    if (big_endian (scan->head, 4) != ~scan->crc)
        return PICTURE_BROKEN;
    return enter (scan, is_kind (scan, "IEND") ? PHASE_END : PHASE_HEADER);
}

static enum picture_verdict after_phase (struct picture_scan *scan, struct cleaner *cleaner)
{
    switch (scan->phase) {
    case PHASE_SIGNATURE:
        return after_signature (scan);
    case PHASE_HEADER:
        return after_header (scan);
    case PHASE_HEAD:
        return after_head (scan, cleaner);
    case PHASE_REST:
        return enter (scan, PHASE_TRAILER);
    default:
        return after_trailer (scan);
    }
}

/* Each of the take functions returns the number of bytes that it took, at least one. */
static size_t take_segment (struct picture_scan *scan, struct bytes piece)
{
    size_t left = phase_bytes (scan) - scan->done, count = piece.len < left ? piece.len : left;
    if (scan->phase != PHASE_REST)
        memcpy (scan->head + scan->done, piece.data, count);
    if (scan->format == PICTURE_PNG && (scan->phase == PHASE_HEAD || scan->phase == PHASE_REST))
        scan->crc = crc_add (scan->crc, piece.data, count);
    scan->done += (uint32_t) count;
    return count;
}

/* Between segments, only the compressed data of a JPEG scan may stand. */
static size_t take_jpeg_data (struct picture_scan *scan, struct bytes piece, enum picture_verdict *verdict)
{
    const uint8_t *marker = memchr (piece.data, 0xff, piece.len);
    if (marker != piece.data && (scan->seen & IN_JPEG_SCAN) == 0)
        *verdict = PICTURE_BROKEN;
    if (marker != piece.data)
        scan->seen |= SEEN_PIXELS;
    if (marker == NULL)
        return piece.len;
    scan->phase = PHASE_JPEG_MARKER;
    return (size_t) (marker - piece.data) + 1;
}

static size_t take_jpeg_marker (struct picture_scan *scan, uint8_t marker, enum picture_verdict *verdict)
{
    if (marker == 0 || (marker >= JPEG_RST0 && marker <= JPEG_RST7)) {
        scan->phase = PHASE_JPEG_DATA;
        if ((scan->seen & IN_JPEG_SCAN) == 0)
            *verdict = PICTURE_BROKEN;
    } else if (marker != 0xff) { /* which is padding */
        scan->seen &= ~(uint32_t) IN_JPEG_SCAN;
        scan->kind = marker;
        *verdict = enter (scan, marker == JPEG_EOI ? PHASE_END : PHASE_HEADER);
    }
    return 1;
}

static enum picture_verdict feed (struct picture_scan *scan, struct bytes piece, struct cleaner *cleaner)
{
    enum picture_verdict verdict = PICTURE_FINE;
    if (piece.len > PICTURE_BYTES_MAX - scan->offset)
        return PICTURE_TOO_MANY_BYTES;
    while (verdict == PICTURE_FINE && piece.len > 0) {
        if (scan->phase == PHASE_END) /* phones append videos and further pictures, with metadata of their own */
            return cleaner != NULL ? PICTURE_FINE : PICTURE_HAS_METADATA;
        size_t count = scan->phase == PHASE_JPEG_DATA     ? take_jpeg_data (scan, piece, &verdict)
                       : scan->phase == PHASE_JPEG_MARKER ? take_jpeg_marker (scan, piece.data[0], &verdict)
                                                          : take_segment (scan, piece);
        scan->offset += (uint32_t) count;
        piece = bytes_of (piece.data + count, piece.len - count);
        while (verdict == PICTURE_FINE && scan->phase < PHASE_JPEG_DATA && scan->done == phase_bytes (scan))
            verdict = after_phase (scan, cleaner);
    }
    return verdict;
}

enum picture_verdict picture_scan_feed (struct picture_scan *scan, struct bytes piece)
{
    return feed (scan, piece, NULL);
}

enum picture_verdict picture_scan_end (const struct picture_scan *scan, struct picture *picture)
{
    if (scan->phase != PHASE_END)
        return scan->format == 0 ? PICTURE_UNKNOWN : PICTURE_TRUNCATED;
    if ((scan->seen & SEEN_PIXELS) == 0)
        return PICTURE_BROKEN;
    bool sideways = scan->orientation >= 5;
    *picture = (struct picture){.format = (enum picture_format) scan->format,
        .width = sideways ? scan->height : scan->width,
        .height = sideways ? scan->width : scan->height};
    return PICTURE_FINE;
}

enum picture_verdict picture_clean (uint8_t *file, size_t *len)
{
    struct picture_scan scan = {0};
    struct picture picture;
    struct cleaner cleaner = {.file = file, .len = *len};
    enum picture_verdict verdict = feed (&scan, bytes_of (file, *len), &cleaner);
    if (verdict == PICTURE_FINE)
        verdict = picture_scan_end (&scan, &picture);
    if (verdict != PICTURE_FINE)
        return verdict;
    keep_until (&cleaner, scan.offset);
    *len = cleaner.written;
    if (scan.format != PICTURE_WEBP)
        return PICTURE_FINE;
    for (size_t i = 0; i < 4; i++)
        file[4 + i] = (uint8_t) ((*len - CHUNK_HEADER_BYTES) >> 8 * i);
    if (memcmp (file + RIFF_HEADER_BYTES, "VP8X", 4) == 0)
        file[WEBP_FLAGS_AT] &= (uint8_t) ~WEBP_METADATA_FLAGS;
    return PICTURE_FINE;
}

/* ---- storing a scan */

static_assert (sizeof (struct picture_scan) == PICTURE_SCAN_PACKED_BYTES, "a scan is its words and its head");

void picture_scan_pack (const struct picture_scan *scan, uint8_t out[PICTURE_SCAN_PACKED_BYTES])
{
    uint32_t words[PICTURE_SCAN_WORDS];
    memcpy (words, scan, sizeof words);
    for (size_t i = 0; i < PICTURE_SCAN_WORDS; i++)
        bytes_put_u32 (out + 4 * i, words[i]);
    memcpy (out + sizeof words, scan->head, sizeof scan->head);
}

bool picture_scan_unpack (struct bytes packed, struct picture_scan *scan)
{
    uint32_t words[PICTURE_SCAN_WORDS];
    if (packed.len != PICTURE_SCAN_PACKED_BYTES)
        return false;
    for (size_t i = 0; i < PICTURE_SCAN_WORDS; i++)
        words[i] = bytes_get_u32 (packed.data + 4 * i);
    memcpy (scan, words, sizeof words);
    memcpy (scan->head, packed.data + sizeof words, sizeof scan->head);
    return scan->format <= PICTURE_WEBP && scan->offset <= PICTURE_BYTES_MAX && scan->phase <= PHASE_END &&
           (scan->phase >= PHASE_JPEG_DATA || scan->done < phase_bytes (scan));
}

/* ---- words */

static const struct {
    const char *reason, *message;
} refusals[] = {
    [PICTURE_UNKNOWN] = {"BAD_PICTURE", "the file is not a JPEG, PNG or WebP picture; convert it to one of these"},
    [PICTURE_BROKEN] = {"BAD_PICTURE",
        "the picture is corrupt, or of a kind that browsers cannot show; save it again with an image editor"},
    [PICTURE_TRUNCATED] = {"BAD_PICTURE", "the file ends before the picture does; send the whole file"},
    [PICTURE_TOO_MANY_BYTES] = {"PHOTO_TOO_LARGE", "a photo has at most 8 MiB; scale it down or compress it more"},
    [PICTURE_TOO_MANY_PIXELS] = {"PHOTO_TOO_LARGE",
        "a photo has at most 12,000 pixels on a side and 52 megapixels; scale it down"},
    [PICTURE_HAS_METADATA] = {"PHOTO_HAS_METADATA",
        "the file has metadata, which may say where it was taken; remove that, or upload it with maitre or over HTTP"},
};

const char *picture_reason (enum picture_verdict verdict)
{
    maitre_assert (verdict != PICTURE_FINE);
    return refusals[verdict].reason;
}

const char *picture_message (enum picture_verdict verdict)
{
    maitre_assert (verdict != PICTURE_FINE);
    return refusals[verdict].message;
}

const char *picture_media_type (enum picture_format format)
{
    return format == PICTURE_JPEG ? "image/jpeg" : format == PICTURE_PNG ? "image/png" : "image/webp";
}
