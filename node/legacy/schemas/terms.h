#ifndef MAITRED_LEGACY_GENERATED_TERMS_H
#define MAITRED_LEGACY_GENERATED_TERMS_H

#include "schemas/runtime/codec.h"


/* amount: so many minor units for each unit, such as a room. percent: of the price. nights: the price of the first nights,
 * hours or slots. */
enum terms_charge_kind {
    TERMS_CHARGE_KIND_AMOUNT = 1,
    TERMS_CHARGE_KIND_PERCENT = 2,
    TERMS_CHARGE_KIND_NIGHTS = 3,
};
extern const struct codec_enum terms_charge_kind_enum;

/* A sum that depends on a stay. It is never more than the stay's price. */
struct terms_charge {
    uint64_t kind; /* enum terms_charge_kind */
    uint64_t value; /* the amount in minor units, the percentage, or the number of nights */
};
#define TERMS_CHARGE_ENCODED_MAX 13
#define TERMS_CHARGE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type terms_charge_type;

/* From a time before arrival on, cancelling costs this much. */
struct cancel_step {
    bool has_hours_before;
    uint64_t hours_before; /* absent: from the moment of booking on */
    uint64_t kind; /* enum terms_charge_kind */
    uint64_t value; /* the amount in minor units, the percentage, or the number of nights */
};
#define CANCEL_STEP_ENCODED_MAX 17
#define CANCEL_STEP_ARENA_MAX (UINT64_C (0))
extern const struct codec_type cancel_step_type;

/* The terms of an offer or a rate plan. A rate plan has the offer's value of each field that it leaves out. */
struct sale_terms {
    bool has_deposit;
    struct terms_charge deposit; /* what a customer must pay before the booking is confirmed */
    bool has_cancellation;
    struct cancel_step *cancellation; /* 0..4; the earliest first. They replace the policy's cancellation terms; an empty list makes cancelling free */
    size_t cancellation_count;
    bool has_no_show;
    struct terms_charge no_show; /* what a guest who does not come owes; absent: the whole price */
    bool has_deadline_hour;
    uint64_t deadline_hour; /* for nights: the hour on the day of arrival from which the steps count back; default 24 */
};
#define SALE_TERMS_CANCELLATION_COUNT_MAX 4
#define SALE_TERMS_ENCODED_MAX 102
#define SALE_TERMS_ARENA_MAX (UINT64_C (0) \
    + 4 * sizeof (struct cancel_step) + ARENA_ALIGNMENT)
extern const struct codec_type sale_terms_type;

#endif
