/* Made by maitred_codegen from schemas/address.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_ADDRESS_H
#define MAITRED_SCHEMAS_GENERATED_ADDRESS_H

#include "schemas/runtime/codec.h"

#define POSTCODE_TEXT_LEN_MAX 16

/* unverified: nobody could be asked, or an answer is still to come */
enum address_verdict {
    ADDRESS_VERDICT_VALID = 1,
    ADDRESS_VERDICT_INVALID = 2,
    ADDRESS_VERDICT_UNVERIFIED = 3,
};
extern const struct codec_enum address_verdict_enum;

struct location {
    int64_t latitude_millionths;
    int64_t longitude_millionths;
};
#define LOCATION_ENCODED_MAX 21
#define LOCATION_ARENA_MAX (UINT64_C (0))
extern const struct codec_type location_type;

/* What a shard remembers of a postcode. */
struct postcode_record {
    struct bytes postcode; /* in its standard form */
    uint64_t verdict; /* enum address_verdict */
    uint64_t at_ms; /* of the verdict, or of the question */
    bool asked; /* an answer is still to come */
    bool has_place;
    struct location place;
    bool has_source;
    struct bytes source; /* who said so */
};
#define POSTCODE_RECORD_ENCODED_MAX 178
#define POSTCODE_RECORD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type postcode_record_type;

/* Where a provider delivers, in any country. The zone with the longest matching prefix applies. */
struct delivery_zone {
    struct bytes *prefixes; /* 1..40; how its postcodes begin, such as "101" or "SW1" */
    size_t prefixes_count;
    uint64_t fee_minor;
    bool has_minimum_minor;
    uint64_t minimum_minor; /* the least that a customer's lines must cost, before any discount */
};
#define DELIVERY_ZONE_PREFIXES_COUNT_MAX 40
#define DELIVERY_ZONE_ENCODED_MAX 704
#define DELIVERY_ZONE_ARENA_MAX (UINT64_C (0) \
    + 40 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type delivery_zone_type;

/* A delivery radius around the provider, in metres, and its delivery fee. For British postcodes that are in no delivery zone. */
struct delivery_area {
    uint64_t within_m;
    uint64_t fee_minor;
};
#define DELIVERY_AREA_ENCODED_MAX 17
#define DELIVERY_AREA_ARENA_MAX (UINT64_C (0))
extern const struct codec_type delivery_area_type;

struct delivery {
    struct location place; /* the provider's location */
    struct delivery_area *areas; /* 0..16; from nearest to farthest; empty: no delivery */
    size_t areas_count;
    bool has_unverified;
    bool unverified; /* also deliver to postcodes that could not be verified, if their location is known */
};
#define DELIVERY_AREAS_COUNT_MAX 16
#define DELIVERY_ENCODED_MAX 299
#define DELIVERY_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct delivery_area) + ARENA_ALIGNMENT)
extern const struct codec_type delivery_type;

struct address_validate_request {
    struct id provider;
    struct bytes postcode;
};
#define ADDRESS_VALIDATE_REQUEST_ENCODED_MAX 37
#define ADDRESS_VALIDATE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type address_validate_request_type;

struct address_reply {
    struct bytes postcode; /* in its standard form */
    uint64_t verdict; /* enum address_verdict */
    bool asked; /* the lookup is still in progress: repeat the request shortly */
    bool has_place;
    struct location place;
    bool has_source;
    struct bytes source;
    bool has_distance_m;
    uint64_t distance_m; /* from the provider, if its location is set */
    bool has_fee_minor;
    uint64_t fee_minor; /* the delivery fee; absent: the provider does not deliver there */
    bool has_minimum_minor;
    uint64_t minimum_minor; /* the minimum order for this postcode */
};
#define ADDRESS_REPLY_ENCODED_MAX 200
#define ADDRESS_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type address_reply_type;

struct address_report_request {
    struct id provider; /* that asked */
    struct bytes postcode;
    uint64_t verdict; /* enum address_verdict */
    bool has_place;
    struct location place;
    struct bytes source;
};
#define ADDRESS_REPORT_REQUEST_ENCODED_MAX 184
#define ADDRESS_REPORT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type address_report_request_type;

#endif
