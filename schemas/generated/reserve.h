/* Made by maitred_codegen from schemas/reserve.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_RESERVE_H
#define MAITRED_SCHEMAS_GENERATED_RESERVE_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/common.h"
#include "schemas/generated/pricing.h"
#include "schemas/generated/terms.h"

#define ITEM_NUMBER_MAX UINT64_C (4294967295)
#define EMAIL_TEXT_LEN_MAX 254

/* From rules-2 on: a request holds what it asks for until the provider approves or declines it; who joins the waitlist for what is sold out
 * gets a hold of it as soon as it is free. */
enum reserve_mode {
    RESERVE_MODE_HOLD = 1,
    RESERVE_MODE_BOOK = 2,
    RESERVE_MODE_REQUEST = 3,
    RESERVE_MODE_WAITLIST = 4,
};
extern const struct codec_enum reserve_mode_enum;

enum reserve_state {
    RESERVE_STATE_HELD = 1,
    RESERVE_STATE_CONFIRMED = 2,
    RESERVE_STATE_RELEASED = 3,
    RESERVE_STATE_EXPIRED = 4,
    RESERVE_STATE_CANCELLED = 5,
};
extern const struct codec_enum reserve_state_enum;

/* Finer than the state, which old programs know: requested reads held; checked_in, completed and no_show read confirmed;
 * declined, waiting and left read released. */
enum reserve_stage {
    RESERVE_STAGE_HELD = 1,
    RESERVE_STAGE_CONFIRMED = 2,
    RESERVE_STAGE_RELEASED = 3,
    RESERVE_STAGE_EXPIRED = 4,
    RESERVE_STAGE_CANCELLED = 5,
    RESERVE_STAGE_REQUESTED = 6,
    RESERVE_STAGE_DECLINED = 7,
    RESERVE_STAGE_CHECKED_IN = 8,
    RESERVE_STAGE_COMPLETED = 9,
    RESERVE_STAGE_NO_SHOW = 10,
    RESERVE_STAGE_WAITING = 11,
    RESERVE_STAGE_LEFT = 12,
};
extern const struct codec_enum reserve_stage_enum;

/* charge: a posted charge of a provider that has no item left */
enum fee_cause {
    FEE_CAUSE_CHANGE = 1,
    FEE_CAUSE_CANCELLATION = 2,
    FEE_CAUSE_CHARGE = 3,
};
extern const struct codec_enum fee_cause_enum;

/* Quotes take the request of the call that they quote, and change nothing. */
enum reserve_line_kind {
    RESERVE_LINE_KIND_ITEM = 1,
    RESERVE_LINE_KIND_EXTRA = 2,
    RESERVE_LINE_KIND_CHARGE = 3,
    RESERVE_LINE_KIND_DISCOUNT = 4,
};
extern const struct codec_enum reserve_line_kind_enum;

enum reserve_decision {
    RESERVE_DECISION_APPROVE = 1,
    RESERVE_DECISION_DECLINE = 2,
};
extern const struct codec_enum reserve_decision_enum;

enum reserve_guests {
    RESERVE_GUESTS_ARRIVING = 1,
    RESERVE_GUESTS_STAYING = 2,
    RESERVE_GUESTS_LEAVING = 3,
};
extern const struct codec_enum reserve_guests_enum;

enum reserve_day_list {
    RESERVE_DAY_LIST_ARRIVALS = 1,
    RESERVE_DAY_LIST_IN_HOUSE = 2,
    RESERVE_DAY_LIST_DEPARTURES = 3,
};
extern const struct codec_enum reserve_day_list_enum;

struct reserve_item {
    struct id offer;
    uint64_t first;
    bool has_count;
    uint64_t count; /* consecutive buckets; default 1 */
    bool has_quantity;
    uint64_t quantity; /* units in each bucket; default 1 */
    bool has_people;
    uint64_t people; /* the total number of guests */
    bool has_rate_plan;
    struct bytes rate_plan; /* the code of one of the offer's rate plans; default: the standard rate, or in a move the present plan */
    bool has_adults;
    uint64_t adults; /* in all units together; default: `people` less the children, or as many as the price includes */
    bool has_children;
    uint64_t *children; /* 0..16; the age of each child */
    size_t children_count;
    bool has_extras;
    struct extra_choice *extras; /* 0..8; optional extras; default: none, or in a move the present ones */
    size_t extras_count;
    bool has_agreed_price_minor;
    uint64_t agreed_price_minor; /* replaces the price of one unit for one night, hour or slot. Only the provider's staff set it */
    bool has_number;
    uint64_t number; /* for the provider's desk: names the item while the reservation has it. In a move, the item that this one continues */
    bool has_tax_exempt;
    uint64_t tax_exempt; /* how many of its guests owe no city tax. Only the provider's staff set it. Default in a move: as before */
};
#define RESERVE_ITEM_CHILDREN_COUNT_MAX 16
#define RESERVE_ITEM_EXTRAS_COUNT_MAX 8
#define RESERVE_ITEM_ENCODED_MAX 300
#define RESERVE_ITEM_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (uint64_t) + ARENA_ALIGNMENT \
    + 8 * sizeof (struct extra_choice) + ARENA_ALIGNMENT)
extern const struct codec_type reserve_item_type;

struct reserve_event {
    uint64_t at_ms; /* log time */
    uint64_t state; /* enum reserve_state */
    struct id actor;
    bool has_stage;
    uint64_t stage; /* enum reserve_stage; absent: the same as the state */
};
#define RESERVE_EVENT_ENCODED_MAX 33
#define RESERVE_EVENT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_event_type;

/* Units of an offer that have the same price. */
struct reserve_rate {
    struct id offer;
    uint64_t first;
    uint64_t count;
    uint64_t quantity;
    uint64_t price_minor; /* the price of one unit in one bucket */
};
#define RESERVE_RATE_ENCODED_MAX 45
#define RESERVE_RATE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_rate_type;

/* From this time on a cancellation is late. It costs the fee, or is refused if there is no fee. */
struct reserve_late {
    uint64_t from_ms;
    uint64_t fee_minor;
};
#define RESERVE_LATE_ENCODED_MAX 21
#define RESERVE_LATE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_late_type;

/* The cancellation terms of one offer in a reservation, as they were when the offer was held or booked. Absent means 0, or none. */
struct reserve_terms {
    struct id offer;
    bool has_window_buckets;
    uint64_t window_buckets; /* the policy's cancel_window_buckets */
    bool has_hour;
    uint64_t hour; /* the policy's cancel_hour */
    bool has_free_until_ms;
    uint64_t free_until_ms; /* when the policy's cancel_window_ms ends */
    bool has_fee_minor;
    uint64_t fee_minor; /* the policy's cancel_fee_minor */
    bool has_least_fee_minor;
    uint64_t least_fee_minor; /* after a late move: cancelling costs at least this, at any time */
};
#define RESERVE_TERMS_ENCODED_MAX 57
#define RESERVE_TERMS_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_terms_type;

/* The room or table of one stay. An item for three rooms is three stays. */
struct unit_assignment {
    uint64_t stay; /* its number within the reservation, for units.Assign */
    struct id offer; /* the unit's offer */
    uint64_t first;
    uint64_t count;
    struct bytes *units; /* 0..8; several if tables are joined; none if the stay is overbooked */
    size_t units_count;
    bool has_locked;
    bool locked;
    bool has_dirty;
    bool dirty; /* the unit needs cleaning */
    bool has_sold_offer;
    struct id sold_offer; /* after an upgrade: the offer that was sold */
    bool has_missing_seats;
    uint64_t missing_seats; /* the party is larger than its tables or room by so many guests */
    bool has_item;
    uint64_t item; /* the number of its item; absent until a booking from an earlier release changes */
};
#define UNIT_ASSIGNMENT_UNITS_COUNT_MAX 8
#define UNIT_ASSIGNMENT_ENCODED_MAX 408
#define UNIT_ASSIGNMENT_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type unit_assignment_type;

/* A check-in has moved a party's tables to the present time. */
struct early_seating {
    struct id provider;
    uint64_t early_s; /* by this much */
};
#define EARLY_SEATING_ENCODED_MAX 29
#define EARLY_SEATING_ARENA_MAX (UINT64_C (0))
extern const struct codec_type early_seating_type;

/* The desk gave a stay another room or table. */
struct unit_move {
    uint64_t at_ms;
    struct id offer; /* the offer that was sold */
    struct bytes *old_units; /* 0..8; as they were named then; empty if the stay had none */
    size_t old_units_count;
    struct bytes *new_units; /* 1..8 */
    size_t new_units_count;
};
#define UNIT_MOVE_OLD_UNITS_COUNT_MAX 8
#define UNIT_MOVE_NEW_UNITS_COUNT_MAX 8
#define UNIT_MOVE_ENCODED_MAX 705
#define UNIT_MOVE_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (struct bytes) + ARENA_ALIGNMENT \
    + 8 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type unit_move_type;

/* Stored only: the last moves of a reservation's stays, the oldest first. */
struct unit_move_log {
    struct unit_move *moves; /* 1..16 */
    size_t moves_count;
};
#define UNIT_MOVE_LOG_MOVES_COUNT_MAX 16
#define UNIT_MOVE_LOG_ENCODED_MAX 11283
#define UNIT_MOVE_LOG_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct unit_move) + ARENA_ALIGNMENT \
    + 16 * UNIT_MOVE_ARENA_MAX)
extern const struct codec_type unit_move_log_type;

/* From this time on, cancelling costs this much in all. */
struct fee_level {
    uint64_t from_ms;
    uint64_t fee_minor;
};
#define FEE_LEVEL_ENCODED_MAX 21
#define FEE_LEVEL_ARENA_MAX (UINT64_C (0))
extern const struct codec_type fee_level_type;

/* Stored by cluster version 3: the terms of the items of one offer and rate plan. */
struct sold_terms {
    struct id offer;
    struct bytes rate_plan;
    struct sale_terms terms;
    struct fee_level *levels; /* 0..65; what follows from the cancellation steps and earlier moves; times and fees ascend */
    size_t levels_count;
    bool has_eased;
    bool eased; /* a change by the desk has kept the levels below what the steps say */
    bool has_no_show_fee_minor;
    uint64_t no_show_fee_minor; /* owed in place of the price, while the items are at the stage no_show */
};
#define SOLD_TERMS_LEVELS_COUNT_MAX 65
#define SOLD_TERMS_ENCODED_MAX 1520
#define SOLD_TERMS_ARENA_MAX (UINT64_C (0) \
    + 1 * SALE_TERMS_ARENA_MAX \
    + 65 * sizeof (struct fee_level) + ARENA_ALIGNMENT)
extern const struct codec_type sold_terms_type;

/* A stay: the items of one offer and rate plan that adjoin or overlap, or once did. node/services/booking/stay/stay.h */
struct sold_stay {
    struct id offer;
    struct bytes rate_plan;
    uint64_t first; /* its items are those from here to the next stay of this offer and plan */
    struct sale_terms terms;
    bool has_policy;
    struct reserve_terms policy; /* in place of cancellation steps */
    struct fee_level *levels; /* 0..65; what cancelling it costs; times and fees ascend */
    size_t levels_count;
    bool has_final_ms;
    uint64_t final_ms; /* from then on, only the desk cancels or reduces it */
    bool has_eased;
    bool eased; /* a change by the desk has made it easier to cancel than its terms say */
    bool has_joined;
    bool joined; /* nights were given up in its middle */
    bool has_no_show_fee_minor;
    uint64_t no_show_fee_minor; /* owed in place of its price, while it is at the stage no_show */
    bool has_bound_price_minor;
    uint64_t bound_price_minor; /* its price before the desk lowered it. Its terms apply in full up to that price */
};
#define SOLD_STAY_LEVELS_COUNT_MAX 65
#define SOLD_STAY_ENCODED_MAX 1606
#define SOLD_STAY_ARENA_MAX (UINT64_C (0) \
    + 1 * SALE_TERMS_ARENA_MAX \
    + 65 * sizeof (struct fee_level) + ARENA_ALIGNMENT)
extern const struct codec_type sold_stay_type;

/* Rooms that the guest is committed to, whether or not the booking still has them. node/services/booking/stay/commitment.h */
struct commitment {
    struct id offer;
    struct bytes rate_plan;
    uint64_t first;
    uint64_t end; /* the bucket after the last one */
    uint64_t quantity;
    uint64_t night_minor; /* the most that all rooms of such a night have cost, before a fixed discount */
    uint64_t price_minor; /* of one room for one night, before a fixed discount */
    uint64_t base_minor; /* the same before the rate plan and the guests are counted */
    uint64_t charge_micro; /* for giving it up, in millionths of a minor unit */
    uint64_t discount_micro; /* by which a discount has lowered that charge */
    bool flat; /* the charge is an amount, which does not depend on the price */
    uint64_t tax_rate;
    bool detached; /* it is what a room has lost of its price, and no room is set against it */
};
#define COMMITMENT_ENCODED_MAX 125
#define COMMITMENT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type commitment_type;

/* A reservation's fees to one recipient with one cause and VAT rate. */
struct reservation_fee {
    struct id to; /* a provider, or a part in another shard */
    uint64_t fee_minor;
    bool has_waived_minor;
    uint64_t waived_minor; /* what was charged beyond that, and dropped later */
    bool has_cause;
    uint64_t cause; /* enum fee_cause */
    bool has_tax_rate;
    uint64_t tax_rate; /* of what it replaces; absent for a part, and in older fees */
    bool has_name;
    struct bytes name; /* of a posted charge */
};
#define RESERVATION_FEE_ENCODED_MAX 175
#define RESERVATION_FEE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reservation_fee_type;

/* Stored by cluster version 3: what the fee for one move was charged for. It is dropped if the guest checks in for these nights. */
struct change_fee {
    struct id offer; /* an offer of the provider, which gives the kind of bucket */
    uint64_t first;
    uint64_t end; /* the bucket after the last one that was given back */
    uint64_t quantity; /* the most units that the provider had in one of these buckets */
    uint64_t price_minor; /* what it had there cost this much */
    uint64_t fee_minor; /* what is left of the fee */
};
#define CHANGE_FEE_ENCODED_MAX 65
#define CHANGE_FEE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type change_fee_type;

/* One priced line. An item has several lines if its nights, hours, slots or units have different prices. Except for a
 * discount and a voided charge, the amount is count x quantity x unit_price_minor. A line that is not charged by the
 * night has the count 1 and the date of the arrival, or of the charge. */
struct reserve_line {
    uint64_t kind; /* enum reserve_line_kind */
    struct bytes name;
    struct id offer;
    uint64_t first;
    uint64_t count;
    uint64_t quantity;
    uint64_t unit_price_minor; /* the price of one unit for one night, hour or slot */
    int64_t amount_minor; /* including VAT, and negative for a discount. The amounts of all lines add up to the total */
    uint64_t tax_rate;
    bool has_item;
    uint64_t item; /* the position of its item in the reservation; absent for charges and discounts */
    bool has_code;
    struct bytes code; /* the code of the rate plan, extra or promotion */
    bool has_discount_minor;
    uint64_t discount_minor; /* the share of the discount lines that falls on this line; it is not deducted from amount_minor */
    bool has_base_price_minor;
    uint64_t base_price_minor; /* of an item: the offer's own price when it was sold, if that differs from unit_price_minor */
    bool has_agreed;
    bool agreed; /* of an item and the extras that it includes: the price was agreed */
    bool has_adults;
    uint64_t adults; /* of an item: the adults in each unit, if the guests are known */
    bool has_children;
    uint64_t *children; /* 1..16; of an item: the children in each unit */
    size_t children_count;
    bool has_per;
    uint64_t per; /* enum extra_basis; of an extra */
    bool has_included;
    bool included; /* of an extra: the rate plan includes it, and its value was taken out of the item line before it */
    bool has_mandatory;
    bool mandatory; /* of an extra */
    bool has_number;
    uint64_t number; /* of a charge: names it in reserve.VoidCharge. Absent for a sum of earlier charges */
    bool has_posted_ms;
    uint64_t posted_ms; /* of a charge */
    bool has_voided_ms;
    uint64_t voided_ms; /* of a charge that was voided; its amount is 0 */
    bool has_city_tax;
    bool city_tax; /* of an extra: it is not owed for nights that are not slept */
    bool has_sum;
    uint64_t sum; /* of a sum of earlier charges, and of each of these: the number of the first */
    bool has_party_minor;
    uint64_t party_minor; /* of an item: the part of unit_price_minor that is the offer's party_price */
    bool has_agreed_for_minor;
    uint64_t agreed_for_minor; /* of an item whose price was agreed for other guests: the list price for those */
    bool has_rule;
    struct city_tax_rule rule; /* of a city tax that is not simply its list price, which is then in base_price_minor */
};
#define RESERVE_LINE_CHILDREN_COUNT_MAX 16
#define RESERVE_LINE_ENCODED_MAX 336
#define RESERVE_LINE_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type reserve_line_type;

/* The part of a reservation that is in another shard, as it was when it was booked. In that shard it is a separate
 * reservation, which its providers see. */
struct reservation_part {
    struct id reservation; /* the part's own id */
    uint64_t attempt; /* the transaction attempt that booked it; see txn.cddl */
    struct reserve_item *items; /* 1..16 */
    size_t items_count;
    uint64_t *prices_minor; /* 1..16 */
    size_t prices_minor_count;
    bool has_rates;
    struct reserve_rate *rates; /* 1..32 */
    size_t rates_count;
    uint64_t total_minor;
    struct bytes currency;
    struct id *providers; /* 1..16 */
    size_t providers_count;
    struct reserve_late *late; /* 0..81; the fees add up. At most 16 before rules-3 */
    size_t late_count;
    uint64_t usual_ms; /* the default hold time of its offers; most_ms is the maximum */
    uint64_t most_ms;
    bool has_fee_minor;
    uint64_t fee_minor; /* during a move: the fee for the items that it gives up late */
    bool has_version;
    uint64_t version; /* the last known version of the part's own reservation; default: new. 0: after a */
    bool has_stages;
    uint64_t *stages; /* 1..16; enum reserve_stage; the stage of each item, if any differs from the stage of the whole reservation */
    size_t stages_count;
    bool has_ends_ms;
    uint64_t ends_ms; /* when its last item ends; the largest number if that is not known yet */
    bool has_freed;
    struct reserve_item *freed; /* 1..16; as in a reservation */
    size_t freed_count;
    bool has_lines;
    struct reserve_line *lines; /* 1..32; absent if it is older than cluster version 3, or has more lines */
    size_t lines_count;
    bool has_deposit_minor;
    uint64_t deposit_minor; /* as in a reservation; absent: 0 */
    bool has_no_show_minor;
    uint64_t no_show_minor; /* as in a reservation; absent: the total */
    bool has_deposit_paid;
    bool deposit_paid; /* only for a held part of a request with pay_later */
};
#define RESERVATION_PART_ITEMS_COUNT_MAX 16
#define RESERVATION_PART_PRICES_MINOR_COUNT_MAX 16
#define RESERVATION_PART_RATES_COUNT_MAX 32
#define RESERVATION_PART_PROVIDERS_COUNT_MAX 16
#define RESERVATION_PART_LATE_COUNT_MAX 81
#define RESERVATION_PART_STAGES_COUNT_MAX 16
#define RESERVATION_PART_FREED_COUNT_MAX 16
#define RESERVATION_PART_LINES_COUNT_MAX 32
#define RESERVATION_PART_ENCODED_MAX 24067
#define RESERVATION_PART_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 16 * RESERVE_ITEM_ARENA_MAX \
    + 16 * sizeof (uint64_t) + ARENA_ALIGNMENT \
    + 32 * sizeof (struct reserve_rate) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct id) + ARENA_ALIGNMENT \
    + 81 * sizeof (struct reserve_late) + ARENA_ALIGNMENT \
    + 16 * sizeof (uint64_t) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 16 * RESERVE_ITEM_ARENA_MAX \
    + 32 * sizeof (struct reserve_line) + ARENA_ALIGNMENT \
    + 32 * RESERVE_LINE_ARENA_MAX)
extern const struct codec_type reservation_part_type;

/* A person who stays, as the provider's desk has registered them. */
struct registered_guest {
    struct bytes name;
    bool has_item;
    uint64_t item; /* the number of the item whose room they have; default: the provider's first item */
    bool has_address;
    struct bytes address;
    bool has_country;
    struct bytes country; /* of residence, in ISO 3166-1, such as "DE" */
    bool has_nationality;
    struct bytes nationality; /* also in ISO 3166-1 */
    bool has_born;
    struct bytes born; /* the date of birth, such as "1965-03-27" */
    bool has_document;
    struct bytes document; /* the number of a passport or identity card */
    bool has_note;
    struct bytes note; /* what the desk wants to remember for the next stay */
};
#define REGISTERED_GUEST_ENCODED_MAX 700
#define REGISTERED_GUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type registered_guest_type;

/* Stored for one provider of a reservation. */
struct guest_list {
    struct registered_guest *guests; /* 1..60 */
    size_t guests_count;
};
#define GUEST_LIST_GUESTS_COUNT_MAX 60
#define GUEST_LIST_ENCODED_MAX 42004
#define GUEST_LIST_ARENA_MAX (UINT64_C (0) \
    + 60 * sizeof (struct registered_guest) + ARENA_ALIGNMENT)
extern const struct codec_type guest_list_type;

/* The amounts after a check-out now. */
struct check_out_preview {
    uint64_t saved_tax_minor; /* the city tax of the coming nights */
    uint64_t total_minor; /* without the city tax of any unused night */
    uint64_t due_minor; /* at the caller's providers */
};
#define CHECK_OUT_PREVIEW_ENCODED_MAX 31
#define CHECK_OUT_PREVIEW_ARENA_MAX (UINT64_C (0))
extern const struct codec_type check_out_preview_type;

/* A period in which cancelling costs the customer one fee. It begins when the previous period ends; the first begins now. */
struct reserve_cancel_period {
    uint64_t fee_minor;
    bool has_ends_ms;
    uint64_t ends_ms; /* the first moment after the period; absent: it does not end */
};
#define RESERVE_CANCEL_PERIOD_ENCODED_MAX 21
#define RESERVE_CANCEL_PERIOD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_cancel_period_type;

struct reservation {
    struct id reservation;
    uint64_t state; /* enum reserve_state */
    struct id customer;
    struct reserve_item *items; /* 0..16; empty in a stored reservation whose only remaining items are in its parts */
    size_t items_count;
    uint64_t total_minor;
    struct bytes currency;
    uint64_t version;
    uint64_t created_ms;
    bool has_hold_expires_ms;
    uint64_t hold_expires_ms;
    bool has_fee_minor;
    uint64_t fee_minor; /* the fees for late cancellations and late moves */
    bool has_note;
    struct bytes note;
    struct id actor; /* the user or API key that made the reservation */
    struct reserve_event *history; /* 0..16; the first event and the last fifteen */
    size_t history_count;
    uint64_t *prices_minor; /* 0..16; the unit price of each item at the time of booking */
    size_t prices_minor_count;
    bool has_rates;
    struct reserve_rate *rates; /* 1..128; all units grouped by price, if an item has several prices; prices_minor is then the mean */
    size_t rates_count;
    bool has_withdrawn;
    struct reserve_item *withdrawn; /* 1..16; the items that providers most recently withdrew from it */
    size_t withdrawn_count;
    bool has_note_for;
    struct id note_for; /* the provider that may read the note; default: that of the first item */
    bool has_stage;
    uint64_t stage; /* enum reserve_stage; more detailed than the state */
    bool has_stages;
    uint64_t *stages; /* 1..16; enum reserve_stage; the stage of each item, if they differ; stage is then confirmed, or requested while one has not answered */
    size_t stages_count;
    bool has_waits_until_ms;
    uint64_t waits_until_ms; /* when it leaves the waiting list if nothing becomes free */
    bool has_place;
    uint64_t place; /* in replies only: the position among those waiting for the same stock; 1 is next. Lists leave it out */
    bool has_reference;
    struct bytes reference; /* in replies only: a short booking reference, for use on the telephone */
    bool has_email;
    struct bytes email; /* the address for mails about it; default: the one in the customer's profile */
    bool has_guest;
    bool guest; /* made by a customer without an account */
    bool has_parts;
    struct reservation_part *parts; /* 1..7; stored only: replies list the items of the parts together with the others */
    size_t parts_count;
    bool has_whole;
    struct id whole; /* the reservation in another shard that this one is a part of */
    bool has_followed;
    uint64_t followed; /* the version of the whole reservation that this part reflects */
    bool has_fees;
    struct reservation_fee *fees; /* 1..64; stored only: the recipients of the fee. The remainder goes to the first item's provider */
    size_t fees_count;
    bool has_wanted;
    struct reserve_item *wanted; /* 1..16; stored only: while it waits, the items of other shards */
    size_t wanted_count;
    bool has_terms;
    struct reserve_terms *terms; /* 0..16; stored only: empty from cluster version 4 on, which has `stays`. Absent before version 3: the offers' present terms apply */
    size_t terms_count;
    bool has_contact;
    struct contact contact; /* who is coming, and how to reach them */
    bool has_metadata;
    struct metadata_entry *metadata; /* 0..20; in replies only: the caller's own keys and values: each provider and the customer have theirs */
    size_t metadata_count;
    bool has_updates;
    uint64_t updates; /* stored only: how many versions changed nothing but the contact, metadata or charges */
    bool has_contact_ms;
    uint64_t contact_ms; /* stored only: when the contact was last set, in the log time of the whole reservation */
    bool has_due_minor;
    uint64_t due_minor; /* in replies only: what is left to pay of the total and the fees. Absent if other shards have bills for it: see pay.Bill */
    bool has_decimals;
    uint64_t decimals; /* in replies only: the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
    bool has_freed;
    struct reserve_item *freed; /* 1..16; the nights, hours or slots of its items that an early check-out put on sale again. They are still part of the price */
    size_t freed_count;
    bool has_changed_ms;
    uint64_t changed_ms; /* when it last changed. It is stored only if that was after the last event of its history */
    bool has_move_fees;
    struct reservation_fee *move_fees; /* 1..32; stored only: cluster version 3: while it is cancelled, the fees from before the cancellation */
    size_t move_fees_count;
    bool has_assignments;
    struct unit_assignment *assignments; /* 1..100; in replies only: its rooms or tables, for the provider's desk */
    size_t assignments_count;
    bool has_lines;
    struct reserve_line *lines; /* 0..192; the priced lines as they were sold, which add up to the total. Lists leave them out */
    size_t lines_count;
    bool has_promotion;
    struct promotion_use promotion; /* stored only: its promotion code */
    bool has_sold_terms;
    struct sold_terms *sold_terms; /* 1..16; stored only: cluster version 3: in place of `stays` */
    size_t sold_terms_count;
    bool has_deposit_minor;
    uint64_t deposit_minor; /* in replies only: the part of the total that a customer pays before it is confirmed. Lists leave it out */
    bool has_no_show_minor;
    uint64_t no_show_minor; /* in replies only: what is owed in place of the total after a no-show. Lists leave it out */
    bool has_cancellation;
    struct reserve_cancel_period *cancellation; /* 0..265; in replies only: what cancelling costs the customer from now on. After the last period, only the provider can cancel. Lists leave it out */
    size_t cancellation_count;
    bool has_change_fees;
    struct change_fee *change_fees; /* 1..16; stored only: cluster version 3: the last moves that cost a fee */
    size_t change_fees_count;
    bool has_imported;
    bool imported; /* it was brought in from another system. No mail is sent about it */
    bool has_calendar;
    struct id calendar; /* the portal's calendar that it was imported from */
    bool has_unit_moves;
    struct unit_move *unit_moves; /* 1..16; in replies only: for the provider's desk, the last changes of room or table, the oldest first. Lists leave them out */
    size_t unit_moves_count;
    bool has_seated_early;
    struct early_seating seated_early; /* stored only: kept until the check-in is undone or the reservation is moved */
    bool has_stays;
    struct sold_stay *stays; /* 1..16; stored only: absent if none of them has terms or a gap */
    size_t stays_count;
    bool has_commitments;
    struct commitment *commitments; /* 1..256; stored only: only those that do not follow from its stays */
    size_t commitments_count;
    bool has_alone;
    bool alone; /* stored only: of a part: the customer has given up everything else in the booking */
    bool has_last_number;
    uint64_t last_number; /* stored only: the highest number of an item that it no longer has */
    bool has_series;
    struct id series; /* the series that it belongs to */
    bool has_pay_later;
    bool pay_later; /* a request that becomes a hold when it is approved, if it has a deposit */
    bool has_replaces;
    struct id replaces; /* it asks for other dates for this booking */
    bool has_readdressed_ms;
    uint64_t readdressed_ms; /* stored only: when its e-mail address was last replaced, which ended the links in earlier mails */
    bool has_accepted_terms;
    struct accepted_terms *accepted_terms; /* 1..16; the providers' legal texts that the customer accepted */
    size_t accepted_terms_count;
    bool has_guests;
    struct registered_guest *guests; /* 1..60; in replies only: for the provider's desk: who stays, the lead guest first */
    size_t guests_count;
    bool has_unowed_tax_minor;
    uint64_t unowed_tax_minor; /* in replies only: the city tax in the total for nights after a check-out, which is not owed */
    bool has_check_out;
    struct check_out_preview check_out; /* in replies only: for the desk, if a check-out now would lower the bill */
    bool has_owed_total_minor;
    uint64_t owed_total_minor; /* in replies only: with unowed_tax_minor: the total without that tax */
};
#define RESERVATION_ITEMS_COUNT_MAX 16
#define RESERVATION_HISTORY_COUNT_MAX 16
#define RESERVATION_PRICES_MINOR_COUNT_MAX 16
#define RESERVATION_RATES_COUNT_MAX 128
#define RESERVATION_WITHDRAWN_COUNT_MAX 16
#define RESERVATION_STAGES_COUNT_MAX 16
#define RESERVATION_PARTS_COUNT_MAX 7
#define RESERVATION_FEES_COUNT_MAX 64
#define RESERVATION_WANTED_COUNT_MAX 16
#define RESERVATION_TERMS_COUNT_MAX 16
#define RESERVATION_METADATA_COUNT_MAX 20
#define RESERVATION_FREED_COUNT_MAX 16
#define RESERVATION_MOVE_FEES_COUNT_MAX 32
#define RESERVATION_ASSIGNMENTS_COUNT_MAX 100
#define RESERVATION_LINES_COUNT_MAX 192
#define RESERVATION_SOLD_TERMS_COUNT_MAX 16
#define RESERVATION_CANCELLATION_COUNT_MAX 265
#define RESERVATION_CHANGE_FEES_COUNT_MAX 16
#define RESERVATION_UNIT_MOVES_COUNT_MAX 16
#define RESERVATION_STAYS_COUNT_MAX 16
#define RESERVATION_COMMITMENTS_COUNT_MAX 256
#define RESERVATION_ACCEPTED_TERMS_COUNT_MAX 16
#define RESERVATION_GUESTS_COUNT_MAX 60
#define RESERVATION_ENCODED_MAX 476472
#define RESERVATION_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 16 * RESERVE_ITEM_ARENA_MAX \
    + 16 * sizeof (struct reserve_event) + ARENA_ALIGNMENT \
    + 16 * sizeof (uint64_t) + ARENA_ALIGNMENT \
    + 128 * sizeof (struct reserve_rate) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 16 * RESERVE_ITEM_ARENA_MAX \
    + 16 * sizeof (uint64_t) + ARENA_ALIGNMENT \
    + 7 * sizeof (struct reservation_part) + ARENA_ALIGNMENT \
    + 7 * RESERVATION_PART_ARENA_MAX \
    + 64 * sizeof (struct reservation_fee) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 16 * RESERVE_ITEM_ARENA_MAX \
    + 16 * sizeof (struct reserve_terms) + ARENA_ALIGNMENT \
    + 20 * sizeof (struct metadata_entry) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 16 * RESERVE_ITEM_ARENA_MAX \
    + 32 * sizeof (struct reservation_fee) + ARENA_ALIGNMENT \
    + 100 * sizeof (struct unit_assignment) + ARENA_ALIGNMENT \
    + 100 * UNIT_ASSIGNMENT_ARENA_MAX \
    + 192 * sizeof (struct reserve_line) + ARENA_ALIGNMENT \
    + 192 * RESERVE_LINE_ARENA_MAX \
    + 1 * PROMOTION_USE_ARENA_MAX \
    + 16 * sizeof (struct sold_terms) + ARENA_ALIGNMENT \
    + 16 * SOLD_TERMS_ARENA_MAX \
    + 265 * sizeof (struct reserve_cancel_period) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct change_fee) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct unit_move) + ARENA_ALIGNMENT \
    + 16 * UNIT_MOVE_ARENA_MAX \
    + 16 * sizeof (struct sold_stay) + ARENA_ALIGNMENT \
    + 16 * SOLD_STAY_ARENA_MAX \
    + 256 * sizeof (struct commitment) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct accepted_terms) + ARENA_ALIGNMENT \
    + 60 * sizeof (struct registered_guest) + ARENA_ALIGNMENT)
extern const struct codec_type reservation_type;

struct reserve_create_request {
    struct id reservation; /* generated by the client, with the first offer's placement hash */
    uint64_t mode; /* enum reserve_mode */
    struct reserve_item *items; /* 1..16 */
    size_t items_count;
    bool has_customer;
    struct id customer; /* default: the caller; staff, operators and API keys may name another */
    bool has_hold_ttl_ms;
    uint64_t hold_ttl_ms;
    bool has_note;
    struct bytes note;
    bool has_email;
    struct bytes email; /* the address for mails about it; default: the one in the customer's profile */
    bool has_contact;
    struct contact contact; /* who is coming; for a user's own booking or order, the default is their profile */
    bool has_contact_defaults;
    struct contact contact_defaults; /* leave it out: the node sets it from the caller's profile */
    bool has_metadata;
    struct metadata_entry *metadata; /* 0..20; keys and values for the caller's own use */
    size_t metadata_count;
    bool has_expected_total_minor;
    uint64_t expected_total_minor; /* the total that was shown; refuse (PRICE_CHANGED) if it is different now */
    bool has_promotion_code;
    struct bytes promotion_code; /* a code of the first item's provider */
    bool has_imported;
    bool imported; /* it comes from another system, and no mail is to be sent about it. Only the provider's staff set it, with the mode book */
    bool has_agreed_total_minor;
    uint64_t agreed_total_minor; /* the agreed price of all units and nights of the only item, without extras. Only the provider's staff set it, with the mode book */
    bool has_unit;
    struct bytes unit; /* the court or other unit to have, for one item with the quantity 1. Only the desk chooses rooms and tables */
    bool has_pay_later;
    bool pay_later; /* with the mode request: providers approve before their deposits are paid. It then becomes a hold, which the last deposit confirms */
    bool has_replaces;
    struct id replaces; /* with the mode request: the booking that is to move to these items. Once approved it becomes a hold, and reserve.Move of that booking takes it over */
    bool has_accepted_terms;
    struct accepted_terms *accepted_terms; /* 1..16; the legal texts that were shown; refuse (TERMS_CHANGED) if there are newer ones */
    size_t accepted_terms_count;
};
#define RESERVE_CREATE_REQUEST_ITEMS_COUNT_MAX 16
#define RESERVE_CREATE_REQUEST_METADATA_COUNT_MAX 20
#define RESERVE_CREATE_REQUEST_ACCEPTED_TERMS_COUNT_MAX 16
#define RESERVE_CREATE_REQUEST_ENCODED_MAX 22091
#define RESERVE_CREATE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 16 * RESERVE_ITEM_ARENA_MAX \
    + 20 * sizeof (struct metadata_entry) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct accepted_terms) + ARENA_ALIGNMENT)
extern const struct codec_type reserve_create_request_type;

struct reserve_reply {
    struct id reservation;
    uint64_t state; /* enum reserve_state */
    uint64_t version;
    bool has_total_minor;
    uint64_t total_minor;
    bool has_currency;
    struct bytes currency;
    bool has_hold_expires_ms;
    uint64_t hold_expires_ms;
    bool has_fee_minor;
    uint64_t fee_minor;
    bool has_hold_cut;
    bool hold_cut; /* the hold is shorter than requested, because the offers do not allow longer */
    bool has_stage;
    uint64_t stage; /* enum reserve_stage */
    bool has_place;
    uint64_t place; /* the position in the waiting list; 1 is next */
    bool has_reference;
    struct bytes reference;
    bool has_cursor;
    struct bytes cursor; /* the feed position after this change: a list that passes it as `after` includes the change */
    bool has_due_minor;
    uint64_t due_minor; /* what is left to pay of the total and the fees; absent if other shards may have payments for it */
    bool has_decimals;
    uint64_t decimals; /* the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
};
#define RESERVE_REPLY_ENCODED_MAX 170
#define RESERVE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_reply_type;

struct reserve_prolong_request {
    struct id reservation;
    bool has_hold_ttl_ms;
    uint64_t hold_ttl_ms; /* counted from now; default: the duration of a new hold */
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
};
#define RESERVE_PROLONG_REQUEST_ENCODED_MAX 35
#define RESERVE_PROLONG_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_prolong_request_type;

struct reserve_confirm_request {
    struct id reservation;
    bool has_items;
    struct reserve_item *items; /* 1..16; confirm these items and release the rest; default: confirm all */
    size_t items_count;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
};
#define RESERVE_CONFIRM_REQUEST_ITEMS_COUNT_MAX 16
#define RESERVE_CONFIRM_REQUEST_ENCODED_MAX 4831
#define RESERVE_CONFIRM_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 16 * RESERVE_ITEM_ARENA_MAX)
extern const struct codec_type reserve_confirm_request_type;

struct reserve_release_request {
    struct id reservation;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
};
#define RESERVE_RELEASE_REQUEST_ENCODED_MAX 29
#define RESERVE_RELEASE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_release_request_type;

struct reserve_cancel_request {
    struct id reservation;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
    bool has_waive_fee;
    bool waive_fee; /* only members of the provider may waive the fee */
    bool has_expected_fee_minor;
    uint64_t expected_fee_minor; /* the fee that was shown; refuse (PRICE_CHANGED) if it is different now */
    bool has_guests_wish;
    bool guests_wish; /* for the desk of one of several providers: the guest has asked for this, so the fee applies */
};
#define RESERVE_CANCEL_REQUEST_ENCODED_MAX 46
#define RESERVE_CANCEL_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_cancel_request_type;

struct reserve_move_request {
    struct id reservation;
    struct reserve_item *items; /* 1..16; the complete new list of items; on failure the old items are kept */
    size_t items_count;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
    bool has_waive_fee;
    bool waive_fee; /* only members of the provider may waive the fee */
    bool has_expected_total_minor;
    uint64_t expected_total_minor; /* the new total that was shown; refuse (PRICE_CHANGED) if it is different now */
    bool has_expected_fee_minor;
    uint64_t expected_fee_minor; /* the fee that was shown; refuse (PRICE_CHANGED) if it is different now */
    bool has_promotion_code;
    struct bytes promotion_code; /* adds a code of the first item's provider to a hold. A code that the reservation has stays */
    bool has_guests_wish;
    bool guests_wish; /* for the desk of one of several providers: the guest has asked for this, so the fee applies */
    bool has_unit;
    struct bytes unit; /* the court or other unit to have, for one item with the quantity 1. Only the desk chooses rooms and tables */
    bool has_usual_terms;
    bool usual_terms; /* for the desk: the new dates get their usual deadlines and charges, even if those are stricter than before */
};
#define RESERVE_MOVE_REQUEST_ITEMS_COUNT_MAX 16
#define RESERVE_MOVE_REQUEST_ENCODED_MAX 4936
#define RESERVE_MOVE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 16 * RESERVE_ITEM_ARENA_MAX)
extern const struct codec_type reserve_move_request_type;

struct reserve_update_request {
    struct id reservation;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
    bool has_contact;
    struct contact contact; /* the fields to change; an empty text removes one */
    bool has_metadata;
    struct metadata_entry *metadata; /* 0..20; the keys to change; an empty value removes one */
    size_t metadata_count;
    bool has_guests;
    struct registered_guest *guests; /* 0..60; for the provider's desk: replaces its list of those who stay */
    size_t guests_count;
};
#define RESERVE_UPDATE_REQUEST_METADATA_COUNT_MAX 20
#define RESERVE_UPDATE_REQUEST_GUESTS_COUNT_MAX 60
#define RESERVE_UPDATE_REQUEST_ENCODED_MAX 53709
#define RESERVE_UPDATE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 20 * sizeof (struct metadata_entry) + ARENA_ALIGNMENT \
    + 60 * sizeof (struct registered_guest) + ARENA_ALIGNMENT)
extern const struct codec_type reserve_update_request_type;

struct reserve_post_charge_request {
    struct id reservation;
    bool has_name;
    struct bytes name;
    bool has_price_minor;
    uint64_t price_minor; /* of one, including VAT */
    bool has_quantity;
    uint64_t quantity; /* default 1 */
    bool has_tax_rate;
    uint64_t tax_rate; /* default: none */
    bool has_extra;
    struct bytes extra; /* an extra of the offer, which gives the defaults for the name, price and VAT rate */
    bool has_offer;
    struct id offer; /* the offer in the booking that the charge belongs to; default: the caller's first */
    bool has_currency;
    struct bytes currency; /* refuse (CURRENCY_MIXED) unless this is the booking's currency */
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
};
#define RESERVE_POST_CHARGE_REQUEST_ENCODED_MAX 211
#define RESERVE_POST_CHARGE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_post_charge_request_type;

struct reserve_void_charge_request {
    struct id reservation;
    uint64_t number; /* the number in the charge's line */
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
};
#define RESERVE_VOID_CHARGE_REQUEST_ENCODED_MAX 33
#define RESERVE_VOID_CHARGE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_void_charge_request_type;

struct reserve_waive_fee_request {
    struct id reservation;
    bool has_amount_minor;
    uint64_t amount_minor; /* how much to take off the fees; default: all */
    bool has_currency;
    struct bytes currency; /* refuse (CURRENCY_MIXED) unless this is the booking's currency */
    bool has_provider;
    struct id provider; /* whose fees; default: those of all providers that the caller works for */
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
};
#define RESERVE_WAIVE_FEE_REQUEST_ENCODED_MAX 62
#define RESERVE_WAIVE_FEE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_waive_fee_request_type;

struct reserve_tax {
    uint64_t tax_rate;
    uint64_t amount_minor; /* the sum of the lines with this rate, including VAT */
    uint64_t tax_minor;
};
#define RESERVE_TAX_ENCODED_MAX 25
#define RESERVE_TAX_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_tax_type;

struct reserve_quote_reply {
    uint64_t stage; /* enum reserve_stage; the stage that the reservation would have */
    struct reserve_line *lines; /* 0..192; empty for a cancellation */
    size_t lines_count;
    uint64_t total_minor; /* the price, including VAT and without fees; send it as expected_total_minor */
    struct reserve_tax *taxes; /* 0..192; the VAT included in the total, by rate */
    size_t taxes_count;
    uint64_t tax_minor; /* the VAT included in the total */
    uint64_t fee_minor; /* the fee for this move or cancellation; send it as expected_fee_minor */
    bool has_due_minor;
    uint64_t due_minor; /* what would be left to pay of the total and all fees; absent if other shards may have payments for it */
    uint64_t prepay_minor; /* how much of that must be paid before a hold or request can be confirmed */
    struct bytes currency;
    uint64_t decimals; /* the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
    struct reserve_cancel_period *cancellation; /* 0..265; the terms once it is confirmed. After the last period, only the provider can cancel */
    size_t cancellation_count;
    bool has_deposit_minor;
    uint64_t deposit_minor; /* the part of the total that a customer pays before it is confirmed */
    bool has_no_show_minor;
    uint64_t no_show_minor; /* what would be owed in place of the total after a no-show */
    bool has_overrides;
    struct bytes *overrides; /* 1..3; for the desk: why the customer could not book this themselves, such as DAY_CLOSED */
    size_t overrides_count;
};
#define RESERVE_QUOTE_REPLY_LINES_COUNT_MAX 192
#define RESERVE_QUOTE_REPLY_TAXES_COUNT_MAX 192
#define RESERVE_QUOTE_REPLY_CANCELLATION_COUNT_MAX 265
#define RESERVE_QUOTE_REPLY_OVERRIDES_COUNT_MAX 3
#define RESERVE_QUOTE_REPLY_ENCODED_MAX 75099
#define RESERVE_QUOTE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 192 * sizeof (struct reserve_line) + ARENA_ALIGNMENT \
    + 192 * RESERVE_LINE_ARENA_MAX \
    + 192 * sizeof (struct reserve_tax) + ARENA_ALIGNMENT \
    + 265 * sizeof (struct reserve_cancel_period) + ARENA_ALIGNMENT \
    + 3 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type reserve_quote_reply_type;

struct reserve_decide_request {
    struct id reservation;
    uint64_t decision; /* enum reserve_decision */
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
};
#define RESERVE_DECIDE_REQUEST_ENCODED_MAX 31
#define RESERVE_DECIDE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_decide_request_type;

struct reserve_attend_request {
    struct id reservation;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
    bool has_waive_fee;
    bool waive_fee; /* for a no-show only: the guest owes nothing for the stay */
    bool has_item;
    uint64_t item; /* only the item with this number; default: all of the caller's items */
};
#define RESERVE_ATTEND_REQUEST_ENCODED_MAX 40
#define RESERVE_ATTEND_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_attend_request_type;

struct reserve_get_request {
    struct id reservation;
};
#define RESERVE_GET_REQUEST_ENCODED_MAX 19
#define RESERVE_GET_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_get_request_type;

struct reserve_get_reply {
    struct reservation reservation;
};
#define RESERVE_GET_REPLY_ENCODED_MAX 476474
#define RESERVE_GET_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * RESERVATION_ARENA_MAX)
extern const struct codec_type reserve_get_reply_type;

/* What a link has to have so that whoever opens it is the customer, where he has no account. He has a key of his own, which the cluster does
 * not keep; this is another one. */
struct reserve_guest_key_request {
    struct id reservation; /* or the id of an order */
};
#define RESERVE_GUEST_KEY_REQUEST_ENCODED_MAX 19
#define RESERVE_GUEST_KEY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_guest_key_request_type;

struct reserve_guest_key_reply {
    struct id reservation;
    struct id customer;
    bool has_token;
    struct bytes token;
    bool has_readdressed_ms;
    uint64_t readdressed_ms; /* the token carries it, and works until the address is replaced again */
    bool has_email;
    struct bytes email; /* with readdressed_ms: the only address that the token may be sent to */
};
#define RESERVE_GUEST_KEY_REPLY_ENCODED_MAX 1336
#define RESERVE_GUEST_KEY_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_guest_key_reply_type;

struct reserve_list_request {
    bool has_customer;
    struct id customer; /* default: the caller */
    bool has_provider;
    struct id provider; /* list this provider's reservations instead of a customer's */
    bool has_state;
    uint64_t state; /* enum reserve_state */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
    bool has_stage;
    uint64_t stage; /* enum reserve_stage */
    bool has_guests;
    uint64_t guests; /* enum reserve_guests; only confirmed bookings that arrive, stay or leave on `day`, or from `first_day` to `last_day` */
    bool has_day;
    uint64_t day; /* only reservations that include this day. Default with `guests`: today, in the provider's time zone */
    bool has_find;
    struct bytes find; /* a booking reference, or part of the contact's name, telephone number or e-mail address, or of the note. For the desk also part of a registered guest's name, or the room of a guest who is checked in */
    bool has_after;
    struct bytes *after; /* 1..16; cursors of the caller's recent writes: a list of the caller's own data then queries only their shards and those known to hold such data */
    size_t after_count;
    bool has_first_day;
    uint64_t first_day; /* with `provider`: only reservations that end on this day or later */
    bool has_last_day;
    uint64_t last_day; /* with `provider`: only reservations that begin on this day or earlier */
    bool has_changed_since;
    uint64_t changed_since; /* only reservations that were made or changed at this time or later */
    bool has_all_providers;
    bool all_providers; /* list the reservations of all providers, each once. For operators and API keys for all providers */
};
#define RESERVE_LIST_REQUEST_AFTER_COUNT_MAX 16
#define RESERVE_LIST_REQUEST_ENCODED_MAX 1867
#define RESERVE_LIST_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type reserve_list_request_type;

struct reserve_list_reply {
    struct reservation *reservations; /* 0..1000 */
    size_t reservations_count;
    bool has_page_token;
    struct bytes page_token;
    bool has_cursor;
    struct bytes cursor; /* for a list of the caller's own data: pass it as `after`, and the next list queries only the relevant shards */
    bool has_next_changed_since;
    uint64_t next_changed_since; /* on the last page of a list with `changed_since`: pass it as `changed_since` next time, and no change is missed */
    bool has_removed;
    struct id *removed; /* 1..1000; with `provider` and `changed_since`: reservations that no longer have an item of this provider */
    size_t removed_count;
};
#define RESERVE_LIST_REPLY_RESERVATIONS_COUNT_MAX 1000
#define RESERVE_LIST_REPLY_REMOVED_COUNT_MAX 1000
#define RESERVE_LIST_REPLY_ENCODED_MAX 476489693
#define RESERVE_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct reservation) + ARENA_ALIGNMENT \
    + 1000 * RESERVATION_ARENA_MAX \
    + 1000 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type reserve_list_reply_type;

struct reserve_list_day_request {
    struct id provider;
    bool has_day;
    uint64_t day; /* default: today, in the provider's time zone */
    bool has_list;
    uint64_t list; /* enum reserve_day_list; default: arrivals */
    bool has_offset;
    uint64_t offset; /* the number of rows to skip before the first page */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
    bool has_extra;
    struct bytes extra; /* in place of `list`: the bookings that have this extra, such as breakfast, in the night before the day. Their `lines` say how many */
};
#define RESERVE_LIST_DAY_REQUEST_ENCODED_MAX 661
#define RESERVE_LIST_DAY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reserve_list_day_request_type;

struct reserve_list_day_reply {
    struct reservation *reservations; /* 0..1000; arrivals by their start, the other lists by room, and then by the guest's name */
    size_t reservations_count;
    bool has_page_token;
    struct bytes page_token;
    uint64_t day;
    uint64_t arrivals; /* the length of that list. Today's includes guests who are late */
    uint64_t in_house; /* today: those who are checked in; on other days: those who arrive or stay */
    uint64_t departures; /* today's includes guests who are overdue */
    uint64_t to_check_in; /* the arrivals that are still expected */
    uint64_t to_check_out; /* the departures that are checked in */
    uint64_t overdue_days; /* the number of earlier days that were searched for overdue guests */
    bool has_portions;
    uint64_t portions; /* with `extra`: its quantity in all bookings of the list */
};
#define RESERVE_LIST_DAY_REPLY_RESERVATIONS_COUNT_MAX 1000
#define RESERVE_LIST_DAY_REPLY_ENCODED_MAX 476472679
#define RESERVE_LIST_DAY_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct reservation) + ARENA_ALIGNMENT \
    + 1000 * RESERVATION_ARENA_MAX)
extern const struct codec_type reserve_list_day_reply_type;

#endif
