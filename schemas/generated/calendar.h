/* Made by maitred_codegen from schemas/calendar.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_CALENDAR_H
#define MAITRED_SCHEMAS_GENERATED_CALENDAR_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/link.h"

#define CALENDAR_NAME_LEN_MAX 60
#define CALENDAR_URL_LEN_MAX 1000
#define CALENDAR_UID_LEN_MAX 80
#define CALENDAR_SUMMARY_LEN_MAX 400
#define CALENDAR_KEY_LEN_MAX 64

/* not_booked: the portal's stay does not fit. not_moved: its new dates do not fit. not_cancelled: it has left the portal,
 * but has begun, was paid for or was changed here. cancelled_here: the portal still has a stay that was cancelled or shortened here */
enum calendar_conflict_kind {
    CALENDAR_CONFLICT_KIND_NOT_BOOKED = 1,
    CALENDAR_CONFLICT_KIND_NOT_MOVED = 2,
    CALENDAR_CONFLICT_KIND_NOT_CANCELLED = 3,
    CALENDAR_CONFLICT_KIND_CANCELLED_HERE = 4,
};
extern const struct codec_enum calendar_conflict_kind_enum;

/* One portal's link to a room or room type, or without an offer a staff member's view of all bookings. */
struct calendar {
    struct id calendar;
    struct id provider;
    struct bytes name; /* the portal's name, which its bookings get in place of a guest's */
    bool has_offer;
    struct id offer; /* absent: a staff calendar */
    bool has_unit;
    struct bytes unit; /* the room that is listed on the portal; default: any room of the offer */
    bool has_url;
    struct bytes url; /* the portal's feed, which is imported. Only the owner and operators see it */
    bool has_key;
    struct bytes key; /* the secret in the address of the export. Only those who may change the calendar see it */
    bool has_ignore_blocks;
    bool ignore_blocks; /* dates that the portal has only blocked stay on sale here */
    bool has_price_minor;
    uint64_t price_minor; /* the agreed price of one night in new bookings, in the offer's currency; default 0 */
    bool has_member;
    struct id member; /* of a staff calendar: it works only while this member may see the bookings */
    uint64_t created_ms;
    uint64_t revision; /* grows when the settings change or a fetch is requested */
    bool has_requested;
    bool requested; /* the next fetch is due now */
    bool has_fetched_ms;
    uint64_t fetched_ms; /* the last attempt to fetch it */
    bool has_synced_ms;
    uint64_t synced_ms; /* the last attempt that had no error */
    bool has_error;
    struct bytes error; /* what was wrong with the last attempt */
    uint64_t stays; /* the portal's current and future stays */
    uint64_t conflicts; /* the number of open conflicts */
    bool has_empty;
    bool empty; /* the feed is suddenly empty, and nothing was freed */
    bool has_accept_empty;
    bool accept_empty; /* the desk has confirmed that, so the next fetch frees what is missing */
    bool has_unit_number;
    uint64_t unit_number; /* stored only: it stays the same when the room is renamed */
    bool has_failing_ms;
    uint64_t failing_ms; /* since when every attempt has had an error */
    bool has_failure_mailed;
    bool failure_mailed; /* the provider was sent a mail about that */
    bool has_maker;
    struct link_maker maker; /* on whose rights the export works. Without this and `member`, it works until its key is replaced */
    bool has_awaits;
    bool awaits; /* stored only: the portal may show nights as taken that have no booking from it */
};
#define CALENDAR_ENCODED_MAX 1584
#define CALENDAR_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_type;

/* Stored only: a stay as the portal last showed it, and what became of it. */
struct calendar_stay {
    uint64_t number; /* unique within the calendar */
    uint64_t uid; /* a hash of the event's UID; 0: it had none */
    uint64_t arrival;
    uint64_t departure;
    bool has_reservation;
    struct id reservation;
    bool gone; /* the portal no longer has it */
    bool settled; /* the reservation has followed the portal's last change */
    bool pending; /* the present fetch has still to try that */
    bool has_conflict;
    uint64_t conflict; /* enum calendar_conflict_kind */
    bool has_reason;
    struct bytes reason;
    bool has_since_ms;
    uint64_t since_ms;
    bool dismissed;
    bool mailed;
};
#define CALENDAR_STAY_ENCODED_MAX 116
#define CALENDAR_STAY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_stay_type;

/* Stored only: consecutive nights. */
struct calendar_nights {
    uint64_t begin;
    uint64_t end; /* exclusive */
};
#define CALENDAR_NIGHTS_ENCODED_MAX 13
#define CALENDAR_NIGHTS_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_nights_type;

/* Stored only: a set of nights, as periods in ascending order that do not touch. */
struct night_set {
    struct calendar_nights *runs; /* 0..400 */
    size_t runs_count;
};
#define NIGHT_SET_RUNS_COUNT_MAX 400
#define NIGHT_SET_ENCODED_MAX 5205
#define NIGHT_SET_ARENA_MAX (UINT64_C (0) \
    + 400 * sizeof (struct calendar_nights) + ARENA_ALIGNMENT)
extern const struct codec_type night_set_type;

/* Stored only: the nights that a portal shows as taken, and that belong to none of its stays. */
struct calendar_taken {
    struct night_set closures; /* too long to be a stay */
    struct night_set tentative;
    struct night_set echoes; /* the portal has them from our export */
    struct night_set stale; /* the echoes that the export no longer has */
    uint64_t stale_ms; /* when the last of them became stale */
};
#define CALENDAR_TAKEN_ENCODED_MAX 20835
#define CALENDAR_TAKEN_ARENA_MAX (UINT64_C (0) \
    + 1 * NIGHT_SET_ARENA_MAX \
    + 1 * NIGHT_SET_ARENA_MAX \
    + 1 * NIGHT_SET_ARENA_MAX \
    + 1 * NIGHT_SET_ARENA_MAX)
extern const struct codec_type calendar_taken_type;

/* Stored only: what was imported from one calendar. */
struct calendar_import {
    struct calendar_stay *stays; /* 0..800 */
    size_t stays_count;
    uint64_t numbers; /* the last number that a stay got */
    struct calendar_nights *wanted; /* 0..400; what the portal has blocked, in ascending order */
    size_t wanted_count;
    struct calendar_nights *blocked; /* 0..200; what is blocked in the offer's counter. A room's blocks are unit-block records instead */
    size_t blocked_count;
    bool has_taken;
    struct calendar_taken taken;
};
#define CALENDAR_IMPORT_STAYS_COUNT_MAX 800
#define CALENDAR_IMPORT_WANTED_COUNT_MAX 400
#define CALENDAR_IMPORT_BLOCKED_COUNT_MAX 200
#define CALENDAR_IMPORT_ENCODED_MAX 121458
#define CALENDAR_IMPORT_ARENA_MAX (UINT64_C (0) \
    + 800 * sizeof (struct calendar_stay) + ARENA_ALIGNMENT \
    + 400 * sizeof (struct calendar_nights) + ARENA_ALIGNMENT \
    + 200 * sizeof (struct calendar_nights) + ARENA_ALIGNMENT \
    + 1 * CALENDAR_TAKEN_ARENA_MAX)
extern const struct codec_type calendar_import_type;

struct calendar_add_request {
    struct id calendar; /* in the provider's shard */
    struct id provider;
    struct bytes name;
    bool has_offer;
    struct id offer; /* an offer that is sold by the night. Without offer and unit it is a staff calendar */
    bool has_unit;
    struct bytes unit; /* the room that is listed on the portal */
    bool has_url;
    struct bytes url; /* the portal's feed; absent: nothing is imported */
    bool has_key;
    struct bytes key; /* a random secret for the address of the export; absent: nothing is exported */
    bool has_ignore_blocks;
    bool ignore_blocks; /* keep selling dates that the portal has only blocked */
    bool has_price_minor;
    uint64_t price_minor; /* the agreed price of one night in new bookings; default 0 */
};
#define CALENDAR_ADD_REQUEST_ENCODED_MAX 1244
#define CALENDAR_ADD_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_add_request_type;

/* Absent fields stay as they are. */
struct calendar_update_request {
    struct id calendar;
    bool has_name;
    struct bytes name;
    bool has_url;
    struct bytes url; /* empty: stop importing */
    bool has_key;
    struct bytes key; /* a new secret, which revokes the old address; empty: stop exporting */
    bool has_ignore_blocks;
    bool ignore_blocks;
    bool has_price_minor;
    uint64_t price_minor;
};
#define CALENDAR_UPDATE_REQUEST_ENCODED_MAX 1165
#define CALENDAR_UPDATE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_update_request_type;

struct calendar_request {
    struct id calendar;
};
#define CALENDAR_REQUEST_ENCODED_MAX 19
#define CALENDAR_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_request_type;

struct calendar_reply {
    struct calendar calendar;
};
#define CALENDAR_REPLY_ENCODED_MAX 1586
#define CALENDAR_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_reply_type;

struct calendar_remove_reply {
    struct id calendar;
};
#define CALENDAR_REMOVE_REPLY_ENCODED_MAX 19
#define CALENDAR_REMOVE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_remove_reply_type;

struct calendar_list_request {
    bool has_provider;
    struct id provider; /* default: all providers (for operators) */
    bool has_due_seconds;
    uint64_t due_seconds; /* only imports that were requested, or not fetched for this long */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
    bool has_partial;
    bool partial; /* leave out shards that have lost their majority, instead of failing */
};
#define CALENDAR_LIST_REQUEST_ENCODED_MAX 637
#define CALENDAR_LIST_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_list_request_type;

struct calendar_list_reply {
    struct calendar *calendars; /* 0..1000 */
    size_t calendars_count;
    bool has_page_token;
    struct bytes page_token;
    bool has_missing_shards;
    uint64_t missing_shards; /* with `partial`: the number of shards that this page leaves out */
};
#define CALENDAR_LIST_REPLY_CALENDARS_COUNT_MAX 1000
#define CALENDAR_LIST_REPLY_ENCODED_MAX 1584615
#define CALENDAR_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct calendar) + ARENA_ALIGNMENT)
extern const struct codec_type calendar_list_reply_type;

struct calendar_fetch_request {
    struct id calendar;
    bool has_accept_empty;
    bool accept_empty; /* the portal really has no bookings left: let an empty feed cancel them */
};
#define CALENDAR_FETCH_REQUEST_ENCODED_MAX 21
#define CALENDAR_FETCH_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_fetch_request_type;

/* A VEVENT of a portal's feed. */
struct portal_event {
    bool has_uid;
    struct bytes uid;
    bool has_summary;
    struct bytes summary;
    bool has_description;
    struct bytes description; /* becomes the note of a new booking */
    uint64_t arrival;
    uint64_t departure; /* if it is not after the arrival, the event has one night */
    bool has_start_ms;
    uint64_t start_ms; /* a time in UTC, whose day in the provider's time zone replaces the arrival */
    bool has_end_ms;
    uint64_t end_ms; /* the same for the departure */
    bool has_tentative;
    bool tentative; /* it has STATUS:TENTATIVE */
    bool has_transparent;
    bool transparent; /* it has TRANSP:TRANSPARENT */
};
#define PORTAL_EVENT_ENCODED_MAX 506
#define PORTAL_EVENT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type portal_event_type;

struct calendar_sync_request {
    struct id calendar;
    uint64_t revision; /* of the settings that were fetched with; refuse (ABORTED) if they have changed */
    bool has_events;
    struct portal_event *events; /* 0..400 */
    size_t events_count;
    bool has_skipped;
    uint64_t skipped; /* the number of past and cancelled events that were left out */
    bool has_error;
    struct bytes error; /* why the fetch failed. With events: some could not be read, so nothing is freed */
    bool has_resume;
    bool resume; /* the same events again, after a reply with `more` */
    bool has_notify;
    bool notify; /* the worker sends mail: give it a task for new conflicts, and for an error that lasts */
};
#define CALENDAR_SYNC_REQUEST_EVENTS_COUNT_MAX 400
#define CALENDAR_SYNC_REQUEST_ENCODED_MAX 202650
#define CALENDAR_SYNC_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 400 * sizeof (struct portal_event) + ARENA_ALIGNMENT)
extern const struct codec_type calendar_sync_request_type;

struct calendar_sync_reply {
    uint64_t booked;
    uint64_t moved;
    uint64_t cancelled;
    uint64_t conflicts; /* the number that is open now */
    bool more; /* one call changes only some stays: call again with `resume` */
};
#define CALENDAR_SYNC_REPLY_ENCODED_MAX 43
#define CALENDAR_SYNC_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_sync_reply_type;

/* A stay of a portal that the bookings here do not match. */
struct calendar_conflict {
    struct id calendar;
    uint64_t number; /* names it in calendar.Dismiss */
    uint64_t kind; /* enum calendar_conflict_kind */
    struct bytes portal;
    struct id offer;
    struct bytes offer_name;
    bool has_unit;
    struct bytes unit;
    uint64_t arrival; /* the portal's dates */
    uint64_t departure;
    bool has_reservation;
    struct id reservation; /* the booking that was made for it */
    bool has_reason;
    struct bytes reason; /* the reason code of the refusal, such as SOLD_OUT */
    uint64_t since_ms;
};
#define CALENDAR_CONFLICT_ENCODED_MAX 361
#define CALENDAR_CONFLICT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_conflict_type;

struct calendar_conflicts_request {
    struct id provider;
    bool has_calendar;
    struct id calendar; /* only the conflicts of this calendar */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define CALENDAR_CONFLICTS_REQUEST_ENCODED_MAX 645
#define CALENDAR_CONFLICTS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_conflicts_request_type;

struct calendar_conflicts_reply {
    struct calendar_conflict *conflicts; /* 0..1000 */
    size_t conflicts_count;
    uint64_t total; /* on all pages together */
    bool has_page_token;
    struct bytes page_token;
};
#define CALENDAR_CONFLICTS_REPLY_CONFLICTS_COUNT_MAX 1000
#define CALENDAR_CONFLICTS_REPLY_ENCODED_MAX 361619
#define CALENDAR_CONFLICTS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct calendar_conflict) + ARENA_ALIGNMENT)
extern const struct codec_type calendar_conflicts_reply_type;

struct calendar_dismiss_request {
    struct id calendar;
    uint64_t number;
};
#define CALENDAR_DISMISS_REQUEST_ENCODED_MAX 29
#define CALENDAR_DISMISS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_dismiss_request_type;

/* A VEVENT of an export. It has either days or times. */
struct calendar_event {
    struct bytes uid;
    struct bytes summary;
    uint64_t stamp_ms;
    bool has_arrival;
    uint64_t arrival;
    bool has_departure;
    uint64_t departure;
    bool has_start_ms;
    uint64_t start_ms;
    bool has_end_ms;
    uint64_t end_ms;
};
#define CALENDAR_EVENT_ENCODED_MAX 530
#define CALENDAR_EVENT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_event_type;

struct calendar_export_request {
    struct id calendar;
    struct bytes key;
    bool has_page_token;
    struct bytes page_token;
};
#define CALENDAR_EXPORT_REQUEST_ENCODED_MAX 690
#define CALENDAR_EXPORT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type calendar_export_request_type;

struct calendar_export_reply {
    struct calendar_event *events; /* 0..2000 */
    size_t events_count;
    bool has_name;
    struct bytes name; /* of a staff calendar: the provider's name */
    bool has_page_token;
    struct bytes page_token;
};
#define CALENDAR_EXPORT_REPLY_EVENTS_COUNT_MAX 2000
#define CALENDAR_EXPORT_REPLY_ENCODED_MAX 1060732
#define CALENDAR_EXPORT_REPLY_ARENA_MAX (UINT64_C (0) \
    + 2000 * sizeof (struct calendar_event) + ARENA_ALIGNMENT)
extern const struct codec_type calendar_export_reply_type;

#endif
