/* Made by maitred_codegen from schemas/units.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_UNITS_H
#define MAITRED_SCHEMAS_GENERATED_UNITS_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/reserve.h"

#define UNIT_NUMBER_MAX UINT64_C (999)
#define UNIT_PEOPLE_MAX UINT64_C (10000)
#define UNIT_AREA_LEN_MAX 40

struct unit {
    struct bytes name; /* unique within the provider */
    struct id offer; /* its type */
    bool has_area;
    struct bytes area; /* such as a floor or a terrace */
    bool has_least_people;
    uint64_t least_people; /* smaller parties do not get it automatically */
    bool has_most_people;
    uint64_t most_people; /* larger parties do not get it automatically */
    bool has_walk_in;
    bool walk_in; /* kept for walk-ins */
    bool has_dirty;
    bool dirty; /* it needs cleaning */
    bool has_removed;
    bool removed; /* it is no longer sold, and appears only with past stays */
};
#define UNIT_ENCODED_MAX 119
#define UNIT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type unit_type;

/* A period in which a unit cannot be sold. */
struct unit_block {
    struct bytes unit;
    struct id offer;
    uint64_t first;
    uint64_t count;
    struct bytes reason;
    bool has_calendar;
    struct id calendar; /* the portal's calendar that it was imported from */
};
#define UNIT_BLOCK_ENCODED_MAX 295
#define UNIT_BLOCK_ARENA_MAX (UINT64_C (0))
extern const struct codec_type unit_block_type;

/* Stored only: where a stay is, until the next place of that stay begins. */
struct unit_place {
    struct id offer; /* differs from the stay's offer after an upgrade */
    uint64_t since; /* the first bucket; 0 for the first place */
    uint64_t *numbers; /* 0..8; ascending; empty: no unit */
    size_t numbers_count;
    bool overbooked; /* it was accepted without a unit */
};
#define UNIT_PLACE_NUMBERS_COUNT_MAX 8
#define UNIT_PLACE_ENCODED_MAX 53
#define UNIT_PLACE_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type unit_place_type;

/* Stored only: one party in one unit, or in one combination of units. */
struct unit_stay {
    struct id offer; /* what was sold */
    uint64_t begin;
    uint64_t end; /* exclusive; an early check-out lowers it */
    uint64_t people; /* 0: unknown */
    bool arrived;
    bool left;
    bool locked;
    bool walk_in; /* it may get a unit that is kept for walk-ins */
    struct unit_place *places; /* 1..6; more than one if staff moved the guest after check-in */
    size_t places_count;
    bool has_group;
    uint64_t group; /* shared by the stays of a party whose joined tables are of several offers */
    bool has_companion;
    bool companion; /* it was not sold, and only keeps tables for the first stay of its group */
    bool has_item;
    uint64_t item; /* the item with which it begins */
};
#define UNIT_STAY_PLACES_COUNT_MAX 6
#define UNIT_STAY_ENCODED_MAX 380
#define UNIT_STAY_ARENA_MAX (UINT64_C (0) \
    + 6 * sizeof (struct unit_place) + ARENA_ALIGNMENT \
    + 6 * UNIT_PLACE_ARENA_MAX)
extern const struct codec_type unit_stay_type;

/* Stored only: the stays of a reservation. */
struct unit_booking {
    struct unit_stay *stays; /* 1..200 */
    size_t stays_count;
};
#define UNIT_BOOKING_STAYS_COUNT_MAX 200
#define UNIT_BOOKING_ENCODED_MAX 76004
#define UNIT_BOOKING_ARENA_MAX (UINT64_C (0) \
    + 200 * sizeof (struct unit_stay) + ARENA_ALIGNMENT \
    + 200 * UNIT_STAY_ARENA_MAX)
extern const struct codec_type unit_booking_type;

struct new_unit {
    struct bytes name;
    bool has_area;
    struct bytes area;
    bool has_least_people;
    uint64_t least_people;
    bool has_most_people;
    uint64_t most_people;
    bool has_walk_in;
    bool walk_in;
};
#define NEW_UNIT_ENCODED_MAX 97
#define NEW_UNIT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type new_unit_type;

struct units_add_request {
    struct id offer;
    struct new_unit *units; /* 1..1000; all are added, or none */
    size_t units_count;
};
#define UNITS_ADD_REQUEST_UNITS_COUNT_MAX 1000
#define UNITS_ADD_REQUEST_ENCODED_MAX 97023
#define UNITS_ADD_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct new_unit) + ARENA_ALIGNMENT)
extern const struct codec_type units_add_request_type;

struct units_change_reply {
    struct id offer;
    uint64_t units; /* the number of units that the offer has now */
    uint64_t unassigned; /* the number of its current and future reservations that lack a unit */
    bool has_pending;
    uint64_t pending; /* existing reservations that get their units in the next seconds. `unassigned` leaves them out */
};
#define UNITS_CHANGE_REPLY_ENCODED_MAX 49
#define UNITS_CHANGE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type units_change_reply_type;

/* Absent fields stay as they are. */
struct units_update_request {
    struct id provider;
    struct bytes unit;
    bool has_name;
    struct bytes name; /* the new name */
    bool has_area;
    struct bytes area; /* empty: none */
    bool has_least_people;
    uint64_t least_people; /* 0: no minimum */
    bool has_most_people;
    uint64_t most_people; /* 0: no maximum */
    bool has_walk_in;
    bool walk_in;
};
#define UNITS_UPDATE_REQUEST_ENCODED_MAX 158
#define UNITS_UPDATE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type units_update_request_type;

struct units_update_reply {
    struct unit unit;
};
#define UNITS_UPDATE_REPLY_ENCODED_MAX 121
#define UNITS_UPDATE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type units_update_reply_type;

struct units_remove_request {
    struct id provider;
    struct bytes unit;
};
#define UNITS_REMOVE_REQUEST_ENCODED_MAX 62
#define UNITS_REMOVE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type units_remove_request_type;

struct units_clean_request {
    struct id provider;
    struct bytes *units; /* 1..200 */
    size_t units_count;
    bool has_dirty;
    bool dirty; /* mark them dirty instead */
};
#define UNITS_CLEAN_REQUEST_UNITS_COUNT_MAX 200
#define UNITS_CLEAN_REQUEST_ENCODED_MAX 8424
#define UNITS_CLEAN_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 200 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type units_clean_request_type;

struct units_clean_reply {
    uint64_t changed; /* how many were not in that condition before */
};
#define UNITS_CLEAN_REPLY_ENCODED_MAX 11
#define UNITS_CLEAN_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type units_clean_reply_type;

struct units_list_request {
    struct id provider;
    bool has_offer;
    struct id offer; /* only the units of this offer */
    bool has_name;
    struct bytes name; /* only the unit with this name */
    bool has_dirty;
    bool dirty; /* only dirty units, or only clean ones */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define UNITS_LIST_REQUEST_ENCODED_MAX 690
#define UNITS_LIST_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type units_list_request_type;

struct units_list_reply {
    struct unit *units; /* 0..1000; by offer, in the order in which they were added */
    size_t units_count;
    bool has_page_token;
    struct bytes page_token;
};
#define UNITS_LIST_REPLY_UNITS_COUNT_MAX 1000
#define UNITS_LIST_REPLY_ENCODED_MAX 119609
#define UNITS_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct unit) + ARENA_ALIGNMENT)
extern const struct codec_type units_list_reply_type;

struct units_block_request {
    struct id offer; /* the unit's offer */
    struct bytes unit;
    uint64_t first;
    bool has_count;
    uint64_t count; /* default 1 */
    struct bytes reason;
};
#define UNITS_BLOCK_REQUEST_ENCODED_MAX 275
#define UNITS_BLOCK_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type units_block_request_type;

struct units_unblock_request {
    struct id offer; /* the unit's offer */
    struct bytes unit;
    uint64_t bucket; /* any night, hour or slot of the block */
    bool has_keep_earlier;
    bool keep_earlier; /* end the block there, and keep what comes before it */
};
#define UNITS_UNBLOCK_REQUEST_ENCODED_MAX 70
#define UNITS_UNBLOCK_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type units_unblock_request_type;

struct units_block_reply {
    struct unit_block block; /* what was blocked, or is free again */
    uint64_t moved; /* the number of stays that got another unit */
};
#define UNITS_BLOCK_REPLY_ENCODED_MAX 307
#define UNITS_BLOCK_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type units_block_reply_type;

struct units_assign_request {
    struct id reservation;
    struct bytes *units; /* 1..8; one unit, or several tables that the party takes together */
    size_t units_count;
    bool has_stay;
    uint64_t stay; /* which of the reservation's stays; needed if it has several */
    bool has_lock;
    bool lock; /* default: true */
    bool has_swap;
    bool swap; /* the guest who has that unit gets this stay's, even after check-in */
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the reservation's current version */
};
#define UNITS_ASSIGN_REQUEST_UNITS_COUNT_MAX 8
#define UNITS_ASSIGN_REQUEST_ENCODED_MAX 374
#define UNITS_ASSIGN_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type units_assign_request_type;

struct units_lock_request {
    struct id reservation;
    bool has_stay;
    uint64_t stay; /* default: all of the caller's stays in it */
    bool has_unlock;
    bool unlock; /* remove the lock instead */
};
#define UNITS_LOCK_REQUEST_ENCODED_MAX 24
#define UNITS_LOCK_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type units_lock_request_type;

struct units_assign_reply {
    struct id reservation;
    struct unit_assignment *assignments; /* 0..100 */
    size_t assignments_count;
    uint64_t moved; /* the number of other stays that got another unit */
};
#define UNITS_ASSIGN_REPLY_ASSIGNMENTS_COUNT_MAX 100
#define UNITS_ASSIGN_REPLY_ENCODED_MAX 40832
#define UNITS_ASSIGN_REPLY_ARENA_MAX (UINT64_C (0) \
    + 100 * sizeof (struct unit_assignment) + ARENA_ALIGNMENT \
    + 100 * UNIT_ASSIGNMENT_ARENA_MAX)
extern const struct codec_type units_assign_reply_type;

struct units_plan_request {
    struct id provider;
    bool has_day;
    uint64_t day; /* the first day; default: today, in the provider's time zone */
    bool has_days;
    uint64_t days; /* default 1 */
    bool has_offer;
    struct id offer; /* only this offer */
    bool has_page_size;
    uint64_t page_size; /* offers, units, stays and blocks together */
    bool has_page_token;
    struct bytes page_token;
    bool has_overdue;
    bool overdue; /* if today is among the days, also the earlier stays whose guests have not checked out */
};
#define UNITS_PLAN_REQUEST_ENCODED_MAX 658
#define UNITS_PLAN_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type units_plan_request_type;

struct plan_offer {
    struct id offer;
    struct bytes name;
    uint64_t first;
    uint64_t count;
    uint64_t *free; /* 1..4096; what can still be sold in each night, hour or slot */
    size_t free_count;
};
#define PLAN_OFFER_FREE_COUNT_MAX 4096
#define PLAN_OFFER_ENCODED_MAX 20636
#define PLAN_OFFER_ARENA_MAX (UINT64_C (0) \
    + 4096 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type plan_offer_type;

/* A stay in one unit. A party at several tables has a row for each, and so has a guest who changed rooms. */
struct plan_stay {
    struct id reservation;
    uint64_t stay; /* its number within the reservation, for units.Assign */
    struct id offer; /* the unit's offer */
    bool has_unit;
    struct bytes unit; /* absent: it is overbooked and has no unit */
    uint64_t first;
    uint64_t count;
    uint64_t stage; /* enum reserve_stage */
    struct bytes reference;
    bool has_guest;
    struct bytes guest; /* the name of the room's first registered guest, or else the contact's */
    bool has_people;
    uint64_t people;
    bool has_locked;
    bool locked;
    bool has_sold_offer;
    struct id sold_offer; /* after an upgrade: the offer that was sold */
    bool has_due_minor;
    uint64_t due_minor; /* what the whole reservation still has to pay to this provider */
    struct bytes currency;
    uint64_t decimals;
    uint64_t version; /* of the reservation */
    bool has_overdue;
    bool overdue; /* the day of departure is past, and the guest still occupies the room */
};
#define PLAN_STAY_ENCODED_MAX 283
#define PLAN_STAY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type plan_stay_type;

/* When a unit cannot be sold because of a closure, a buffer, or another offer that takes it. */
struct plan_unavailable {
    struct bytes unit;
    uint64_t *positions; /* 1..4096; in its offer's `free` */
    size_t positions_count;
};
#define PLAN_UNAVAILABLE_POSITIONS_COUNT_MAX 4096
#define PLAN_UNAVAILABLE_ENCODED_MAX 12336
#define PLAN_UNAVAILABLE_ARENA_MAX (UINT64_C (0) \
    + 4096 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type plan_unavailable_type;

/* Each offer comes before its units, and each unit before its stays and blocks: on the same page or an earlier one. */
struct units_plan_reply {
    uint64_t day;
    uint64_t days;
    struct plan_offer *offers; /* 0..16 */
    size_t offers_count;
    struct unit *units; /* 0..1000 */
    size_t units_count;
    struct plan_stay *stays; /* 0..1000 */
    size_t stays_count;
    struct unit_block *blocks; /* 0..1000 */
    size_t blocks_count;
    bool has_page_token;
    struct bytes page_token;
    bool has_unavailable;
    struct plan_unavailable *unavailable; /* 1..1000 */
    size_t unavailable_count;
};
#define UNITS_PLAN_REPLY_OFFERS_COUNT_MAX 16
#define UNITS_PLAN_REPLY_UNITS_COUNT_MAX 1000
#define UNITS_PLAN_REPLY_STAYS_COUNT_MAX 1000
#define UNITS_PLAN_REPLY_BLOCKS_COUNT_MAX 1000
#define UNITS_PLAN_REPLY_UNAVAILABLE_COUNT_MAX 1000
#define UNITS_PLAN_REPLY_ENCODED_MAX 13363810
#define UNITS_PLAN_REPLY_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct plan_offer) + ARENA_ALIGNMENT \
    + 16 * PLAN_OFFER_ARENA_MAX \
    + 1000 * sizeof (struct unit) + ARENA_ALIGNMENT \
    + 1000 * sizeof (struct plan_stay) + ARENA_ALIGNMENT \
    + 1000 * sizeof (struct unit_block) + ARENA_ALIGNMENT \
    + 1000 * sizeof (struct plan_unavailable) + ARENA_ALIGNMENT \
    + 1000 * PLAN_UNAVAILABLE_ARENA_MAX)
extern const struct codec_type units_plan_reply_type;

#endif
