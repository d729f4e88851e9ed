/* JPEG, PNG and WebP files: recognising them, checking their structure, and removing their metadata.
 *
 * Module: schemas/formats, pure. Thread safety: no shared state. Nothing is allocated, and no pixel is decoded.
 * Sources: ITU-T T.81 (JPEG), annex B; the W3C's PNG specification; RFC 9649 (WebP); TIFF 6.0 for Exif.
 *
 * A scan takes a file in pieces of any size, so that a node checks an upload one log entry at a time. Clients clean the
 * whole file first, so that location data never reaches a node.
 *
 * Invariants
 *   1. The verdict on a file does not depend on how it is cut into pieces, and the work is linear in its length.
 *   2. Whatever picture_clean returns passes a scan, and cleaning it again changes nothing.
 *   3. Only segments that affect how the picture looks are accepted. Of Exif, that is a JPEG's orientation.
 */
#ifndef MAITRED_SCHEMAS_FORMATS_PICTURE_H
#define MAITRED_SCHEMAS_FORMATS_PICTURE_H

#include <stdint.h>

#include "schemas/runtime/bytes.h"

#define PICTURE_BYTES_MAX 8388608
#define PICTURE_SIDE_MAX 12000 /* pixels; these two protect the browsers that decode it */
#define PICTURE_PIXELS_MAX 52000000
#define PICTURE_HEAD_BYTES 32
#define PICTURE_SCAN_WORDS 12
#define PICTURE_SCAN_PACKED_BYTES (4 * PICTURE_SCAN_WORDS + PICTURE_HEAD_BYTES)

enum picture_format { PICTURE_JPEG = 1, PICTURE_PNG = 2, PICTURE_WEBP = 3 };

enum picture_verdict {
    PICTURE_FINE,
    PICTURE_UNKNOWN,
    PICTURE_BROKEN,
    PICTURE_TRUNCATED,
    PICTURE_TOO_MANY_BYTES,
    PICTURE_TOO_MANY_PIXELS,
    PICTURE_HAS_METADATA,
};

/* A new scan is all zeros. Its fields are stored in this order with uploads that are under way. */
struct picture_scan {
    uint32_t format; /* enum picture_format; 0: not known yet */
    uint32_t width, height, orientation;
    uint32_t offset; /* bytes taken so far */
    uint32_t phase;
    uint32_t kind, length; /* of the current segment: its marker or chunk type, and the bytes of its payload */
    uint32_t done;         /* bytes of the current phase */
    uint32_t crc;
    uint32_t seen;     /* a bit for each required segment */
    uint32_t riff_end; /* the size that a WebP file declares */
    uint8_t head[PICTURE_HEAD_BYTES];
};

struct picture {
    enum picture_format format;
    uint32_t width, height; /* as displayed */
};

/* Takes the next piece. After any other verdict than PICTURE_FINE, the scan is of no further use. */
enum picture_verdict picture_scan_feed (struct picture_scan *scan, struct bytes piece);

/* The verdict on the whole file, after its last piece. */
enum picture_verdict picture_scan_end (const struct picture_scan *scan, struct picture *picture);

void picture_scan_pack (const struct picture_scan *scan, uint8_t out[PICTURE_SCAN_PACKED_BYTES]);
/* False when the bytes are not a packed scan. */
bool picture_scan_unpack (struct bytes packed, struct picture_scan *scan);

/* Checks a whole file and removes its metadata and trailing data in place; *len is then its new length. After any other
 * verdict than PICTURE_FINE, the content of `file` is undefined. */
enum picture_verdict picture_clean (uint8_t *file, size_t *len);

/* The reason code and the message of a refusal. Precondition: the verdict is not PICTURE_FINE. */
const char *picture_reason (enum picture_verdict verdict);
const char *picture_message (enum picture_verdict verdict);

const char *picture_media_type (enum picture_format format);

#endif
