/* Made by maitred_codegen from schemas/catalog.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_CATALOG_H
#define MAITRED_SCHEMAS_GENERATED_CATALOG_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/address.h"
#include "schemas/generated/common.h"
#include "schemas/generated/groups.h"
#include "schemas/generated/pricing.h"
#include "schemas/generated/schedule.h"
#include "schemas/generated/terms.h"

#define SLOT_MINUTES_MAX UINT64_C (30)
#define START_MINUTE_MAX UINT64_C (45)
#define PHOTO_SIZE_MAX UINT64_C (8388608)
#define PHOTO_CAPTION_LEN_MAX 200
#define SHORT_NAME_TEXT_LEN_MAX 64
#define TELEPHONE_TEXT_LEN_MAX 40
#define ORIGIN_TEXT_LEN_MAX 200
#define ALLERGEN_SET_MAX UINT64_C (16383)
#define HANDOVER_SET_MAX UINT64_C (7)
#define PORTION_COUNT_MAX UINT64_C (1000000)
#define DISH_POSITION_MAX UINT64_C (1000000)
#define FIELD_PATH_LEN_MAX 80
#define UNIT_COUNT_MAX UINT64_C (4294967295)

enum provider_kind {
    PROVIDER_KIND_HOTEL = 1,
    PROVIDER_KIND_RESTAURANT = 2,
    PROVIDER_KIND_BAND = 3,
    PROVIDER_KIND_SPORTS_CLUB = 4,
    PROVIDER_KIND_CONFERENCE_HALL = 5,
    PROVIDER_KIND_OTHER = 15,
};
extern const struct codec_enum provider_kind_enum;

enum offer_kind {
    OFFER_KIND_ROOM = 1,
    OFFER_KIND_DISH = 2,
    OFFER_KIND_SPORT = 3,
    OFFER_KIND_HALL = 4,
    OFFER_KIND_BAND = 5,
    OFFER_KIND_TABLE = 6,
    OFFER_KIND_SLOT = 7,
    OFFER_KIND_SEAT = 8,
    OFFER_KIND_QUOTA = 9,
    OFFER_KIND_OTHER = 15,
};
extern const struct codec_enum offer_kind_enum;

enum offer_state {
    OFFER_STATE_OPEN = 1,
    OFFER_STATE_PAUSED = 2,
    OFFER_STATE_CLOSED = 3,
};
extern const struct codec_enum offer_state_enum;

enum bucket_kind {
    BUCKET_KIND_SLOT = 1,
    BUCKET_KIND_POOL = 2,
    BUCKET_KIND_NIGHT = 3,
    BUCKET_KIND_HOUR = 4,
};
extern const struct codec_enum bucket_kind_enum;

enum photo_format {
    PHOTO_FORMAT_JPEG = 1,
    PHOTO_FORMAT_PNG = 2,
    PHOTO_FORMAT_WEBP = 3,
};
extern const struct codec_enum photo_format_enum;

/* all: requests, and what guests book, change or cancel themselves */
enum provider_notify {
    PROVIDER_NOTIFY_ALL = 1,
    PROVIDER_NOTIFY_REQUESTS = 2,
    PROVIDER_NOTIFY_NONE = 3,
};
extern const struct codec_enum provider_notify_enum;

/* The fourteen allergens that food businesses in the EU and the UK must declare. An empty set means that there are none. */
enum allergen {
    ALLERGEN_CELERY = 1,
    ALLERGEN_GLUTEN = 2,
    ALLERGEN_CRUSTACEANS = 4,
    ALLERGEN_EGGS = 8,
    ALLERGEN_FISH = 16,
    ALLERGEN_LUPIN = 32,
    ALLERGEN_MILK = 64,
    ALLERGEN_MOLLUSCS = 128,
    ALLERGEN_MUSTARD = 256,
    ALLERGEN_NUTS = 512,
    ALLERGEN_PEANUTS = 1024,
    ALLERGEN_SESAME = 2048,
    ALLERGEN_SOYA = 4096,
    ALLERGEN_SULPHITES = 8192,
};
extern const struct codec_enum allergen_enum;

enum handover {
    HANDOVER_COLLECTION = 1,
    HANDOVER_DELIVERY = 2,
    HANDOVER_TABLE = 4,
};
extern const struct codec_enum handover_enum;

/* What coming bookings of hours and slots keep when the time zone changes: 18:00 stays 18:00, or the same moment gets another local time. */
enum zone_keep {
    ZONE_KEEP_LOCAL_TIME = 1,
    ZONE_KEEP_INSTANT = 2,
};
extern const struct codec_enum zone_keep_enum;

enum catalog_what {
    CATALOG_WHAT_OFFERS = 1,
    CATALOG_WHAT_PROVIDERS = 2,
};
extern const struct codec_enum catalog_what_enum;

enum catalog_archived {
    CATALOG_ARCHIVED_EXCLUDE = 1,
    CATALOG_ARCHIVED_INCLUDE = 2,
    CATALOG_ARCHIVED_ONLY = 3,
};
extern const struct codec_enum catalog_archived_enum;

struct zone_change {
    uint64_t at_s; /* seconds since 1970 */
    int64_t offset_s; /* the UTC offset from then on */
};
#define ZONE_CHANGE_ENCODED_MAX 21
#define ZONE_CHANGE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type zone_change_type;

/* A provider's time zone, stored with its rules. Replicas and clients use this copy, never their own zone files. */
struct time_zone {
    struct bytes name; /* an IANA name such as "Europe/London" */
    int64_t offset_s; /* seconds ahead of UTC before the first change */
    bool has_changes;
    struct zone_change *changes; /* 0..200; ascending */
    size_t changes_count;
};
#define TIME_ZONE_CHANGES_COUNT_MAX 200
#define TIME_ZONE_ENCODED_MAX 4281
#define TIME_ZONE_ARENA_MAX (UINT64_C (0) \
    + 200 * sizeof (struct zone_change) + ARENA_ALIGNMENT)
extern const struct codec_type time_zone_type;

/* A period in which a kitchen takes orders and guests are seated, in the provider's time zone. */
struct opening_time {
    bool has_days;
    uint64_t days; /* default: every day of the week */
    uint64_t from_minute; /* since midnight */
    uint64_t to_minute; /* a value above 1440 means after midnight on the following day */
};
#define OPENING_TIME_ENCODED_MAX 12
#define OPENING_TIME_ARENA_MAX (UINT64_C (0))
extern const struct codec_type opening_time_type;

/* Days on which the weekly hours do not apply. Without minutes they are closed. A day with several exceptions is open in all their
 * periods, unless one of them closes it. */
struct opening_exception {
    uint64_t first_day;
    bool has_last_day;
    uint64_t last_day; /* inclusive; default: the first day */
    bool has_from_minute;
    uint64_t from_minute; /* since midnight */
    bool has_to_minute;
    uint64_t to_minute; /* a value above 1440 means after midnight on the following day */
};
#define OPENING_EXCEPTION_ENCODED_MAX 21
#define OPENING_EXCEPTION_ARENA_MAX (UINT64_C (0))
extern const struct codec_type opening_exception_type;

struct opening {
    bool has_times;
    struct opening_time *times; /* 0..21; empty: always open */
    size_t times_count;
    bool has_last_orders_minutes;
    uint64_t last_orders_minutes; /* the last order is taken this long before closing */
    bool has_ready_minutes;
    uint64_t ready_minutes; /* the promised preparation time, unless the kitchen sets another */
    bool has_exceptions;
    struct opening_exception *exceptions; /* 0..100; closed days, and days with other hours */
    size_t exceptions_count;
};
#define OPENING_TIMES_COUNT_MAX 21
#define OPENING_EXCEPTIONS_COUNT_MAX 100
#define OPENING_ENCODED_MAX 2367
#define OPENING_ARENA_MAX (UINT64_C (0) \
    + 21 * sizeof (struct opening_time) + ARENA_ALIGNMENT \
    + 100 * sizeof (struct opening_exception) + ARENA_ALIGNMENT)
extern const struct codec_type opening_type;

/* How long a party keeps its table. */
struct turn_time {
    uint64_t people; /* for parties of up to this size */
    uint64_t minutes; /* rounded up to whole slots */
};
#define TURN_TIME_ENCODED_MAX 9
#define TURN_TIME_ARENA_MAX (UINT64_C (0))
extern const struct codec_type turn_time_type;

/* Turn times and pacing for parties that arrive in a period, such as lunch. What it leaves out is as at other times. */
struct seating_shift {
    bool has_name;
    struct bytes name;
    struct weekly_period period;
    bool has_turn_times;
    struct turn_time *turn_times; /* 0..16 */
    size_t turn_times_count;
    bool has_pacing;
    uint64_t pacing;
};
#define SEATING_SHIFT_TURN_TIMES_COUNT_MAX 16
#define SEATING_SHIFT_ENCODED_MAX 219
#define SEATING_SHIFT_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct turn_time) + ARENA_ALIGNMENT)
extern const struct codec_type seating_shift_type;

/* A restaurant's rules for all its tables. They bind customers, but not its staff. */
struct seating {
    bool has_turn_times;
    struct turn_time *turn_times; /* 0..16; smallest party first; the last also applies to larger parties. Without any, a customer can book up to 12 hours */
    size_t turn_times_count;
    bool has_pacing;
    uint64_t pacing; /* the most guests who arrive in one quarter hour; default: no limit */
    bool has_shifts;
    struct seating_shift *shifts; /* 0..16; if several include a time, the last one applies */
    size_t shifts_count;
};
#define SEATING_TURN_TIMES_COUNT_MAX 16
#define SEATING_SHIFTS_COUNT_MAX 16
#define SEATING_ENCODED_MAX 3659
#define SEATING_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct turn_time) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct seating_shift) + ARENA_ALIGNMENT \
    + 16 * SEATING_SHIFT_ARENA_MAX)
extern const struct codec_type seating_type;

/* A picture of a provider or an offer. Over HTTP, its file is at /v1/photos/{id}. */
struct photo {
    struct id photo; /* made by the cluster, and never used for another file */
    uint64_t format; /* enum photo_format */
    uint64_t width; /* in pixels, as displayed */
    uint64_t height;
    uint64_t size; /* of the file, in bytes */
    bool has_caption;
    struct bytes caption; /* also the alternative text */
    bool has_logo;
    bool logo; /* it is the provider's logo */
};
#define PHOTO_ENCODED_MAX 242
#define PHOTO_ARENA_MAX (UINT64_C (0))
extern const struct codec_type photo_type;

/* How a provider's menu is arranged and how it takes orders. */
struct menu_settings {
    bool has_sections;
    struct bytes *sections; /* 0..64; the order of the sections; others follow, in the order of their first dishes */
    size_t sections_count;
    bool has_handovers;
    uint64_t handovers; /* what customers may choose; default: all */
    bool has_days_ahead;
    uint64_t days_ahead; /* customers may order this many business days ahead; 0: only for today; default 7 */
    bool has_day_start_minute;
    uint64_t day_start_minute; /* a business day begins no earlier than this many minutes after midnight; default 0 */
    bool has_paused_until_ms;
    uint64_t paused_until_ms; /* the kitchen starts no customer's order before this time */
    bool has_guest_orders;
    uint64_t guest_orders; /* customers without an account may order, while fewer than this many of their orders wait to be accepted; absent: they may not */
    bool has_delivery_zones;
    struct delivery_zone *delivery_zones; /* 0..16; where it delivers, by postcode prefixes */
    size_t delivery_zones_count;
    bool has_orders_per_quarter;
    uint64_t orders_per_quarter; /* customers cannot order for a quarter hour in which this many unfinished orders are due; absent: no limit */
};
#define MENU_SETTINGS_SECTIONS_COUNT_MAX 64
#define MENU_SETTINGS_DELIVERY_ZONES_COUNT_MAX 16
#define MENU_SETTINGS_ENCODED_MAX 19107
#define MENU_SETTINGS_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct bytes) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct delivery_zone) + ARENA_ALIGNMENT \
    + 16 * DELIVERY_ZONE_ARENA_MAX)
extern const struct codec_type menu_settings_type;

struct provider {
    struct id provider;
    uint64_t kind; /* enum provider_kind */
    struct bytes name;
    bool has_description;
    struct bytes description;
    bool has_group;
    struct bytes group; /* the placement group, which cannot be changed; absent: the provider is in no group */
    bool has_address;
    struct bytes address;
    bool has_owner;
    struct id owner; /* the owner, whose staff may change the provider */
    uint64_t version;
    uint64_t updated_ms;
    bool has_zone;
    struct time_zone zone; /* determines the dates of nights; default: UTC */
    bool has_opening;
    struct opening opening; /* absent: orders are taken at any time */
    bool has_delivery;
    struct delivery delivery; /* the delivery areas and their fees */
    bool has_tax_number;
    struct bytes tax_number; /* printed on receipts */
    bool has_members;
    uint64_t members; /* stored only: the number of members; absent: the provider predates memberships */
    bool has_mails_per_day;
    uint64_t mails_per_day; /* the daily limit per address; absent: 10 for guests without an account, 50 for users */
    bool has_contact_days;
    uint64_t contact_days; /* bookings and orders are made anonymous this many days after they end; absent: never */
    bool has_seating;
    struct seating seating; /* turn times and pacing */
    bool has_menu;
    struct menu_settings menu; /* the order of sections, and rules for orders */
    bool has_telephone;
    struct bytes telephone;
    bool has_short_name;
    struct bytes short_name; /* for its web address; unique in the cluster */
    bool has_photos;
    struct photo *photos; /* 0..20; in replies only: the cover photo first */
    size_t photos_count;
    bool has_email;
    struct bytes email; /* public. Guests' replies go here, and so do notifications of bookings */
    bool has_notify;
    uint64_t notify; /* enum provider_notify; which notifications go to `email`; default: all */
    bool has_language;
    struct bytes language; /* of notifications, and of mails to guests who name none; default: "en" */
    bool has_reminder_hours;
    uint64_t reminder_hours; /* guests are reminded this long before a visit; 0: never; default: 24 */
    bool has_embed_origins;
    struct bytes *embed_origins; /* 0..10; the sites that may show its booking form in a frame */
    size_t embed_origins_count;
    bool has_logo;
    struct photo logo; /* in replies only: it is not among `photos` */
};
#define PROVIDER_PHOTOS_COUNT_MAX 20
#define PROVIDER_EMBED_ORIGINS_COUNT_MAX 10
#define PROVIDER_ENCODED_MAX 39930
#define PROVIDER_ARENA_MAX (UINT64_C (0) \
    + 1 * TIME_ZONE_ARENA_MAX \
    + 1 * OPENING_ARENA_MAX \
    + 1 * DELIVERY_ARENA_MAX \
    + 1 * SEATING_ARENA_MAX \
    + 1 * MENU_SETTINGS_ARENA_MAX \
    + 20 * sizeof (struct photo) + ARENA_ALIGNMENT \
    + 10 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type provider_type;

struct policy {
    bool has_customer_limit;
    uint64_t customer_limit; /* the most units that one customer may hold or book; 0 or absent: no limit */
    bool has_hold_ttl_ms;
    uint64_t hold_ttl_ms; /* default 600000 */
    bool has_cancel_window_buckets;
    uint64_t cancel_window_buckets; /* a cancellation is late when fewer than this many buckets remain before the first booked one */
    bool has_cancel_window_ms;
    uint64_t cancel_window_ms; /* a cancellation is late once this much time has passed since booking; 0 or absent: no limit */
    bool has_cancel_fee_minor;
    uint64_t cancel_fee_minor;
    bool has_overbooking;
    uint64_t overbooking; /* units above capacity that may be sold per bucket */
    bool has_approval;
    bool approval;
    bool has_sell_past;
    bool sell_past; /* customers may book past nights and hours. Set for an offer that is entirely in the past when saved: its buckets are numbers, not dates */
    bool has_least_buckets;
    uint64_t least_buckets; /* the minimum stay, in consecutive nights or hours */
    bool has_answer_ttl_ms;
    uint64_t answer_ttl_ms; /* the time for the provider to answer a request (default: a day), and for a guest to confirm a place from the waiting list (default: an hour) */
    bool has_cancel_hour;
    uint64_t cancel_hour; /* for nights: the hour, in the provider's time zone, at which free cancellation ends; default: the end of that day */
    bool has_guests;
    bool guests; /* customers without an account may book */
    bool has_prepaid;
    bool prepaid; /* a customer's booking is confirmed, or their order accepted, only once it is paid */
    bool has_guest_units;
    uint64_t guest_units; /* the most units in one booking without an account (one room for one night is one unit); default 30 */
    bool has_guest_daily_units;
    uint64_t guest_daily_units; /* the most unpaid units that all customers without an account may take in 24 hours; default: the capacity for 31 nights, or for 7 days of hours or slots, and at least 100 */
    bool has_guest_percent;
    uint64_t guest_percent; /* the percentage of each night, hour or slot that customers without an account may have unpaid, rounded up; default: no limit */
    bool has_max_stay;
    uint64_t max_stay; /* the maximum stay, in consecutive nights, hours or slots */
    bool has_min_notice_minutes;
    uint64_t min_notice_minutes; /* customers book at least this long before a stay begins; for nights, before the end of the day of arrival */
    bool has_max_notice_days;
    uint64_t max_notice_days; /* customers book at most this many days before the day of arrival */
    bool has_opening_hours;
    bool opening_hours; /* for hours and timed slots. true: customers book only within the provider's opening hours; false: at any time. Default: timed slots must begin within them, and hours follow only their exceptions by date */
};
#define POLICY_ENCODED_MAX 101
#define POLICY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type policy_type;

/* A price for certain days, such as a season or weekends. If several prices match a day, the last one applies. */
struct offer_price {
    uint64_t price_minor;
    bool has_first;
    uint64_t first; /* default: from the beginning */
    bool has_last;
    uint64_t last; /* inclusive; default: to the end */
    bool has_days;
    uint64_t days; /* default: every day of the week */
    bool has_from_minute;
    uint64_t from_minute; /* for hours and slots: only from this time of day, in minutes since midnight. An update that repeats the list without any times keeps them */
    bool has_to_minute;
    uint64_t to_minute; /* and until this one; a value above 1440 means after midnight on the following day */
};
#define OFFER_PRICE_ENCODED_MAX 38
#define OFFER_PRICE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type offer_price_type;

/* What a dish has besides the fields of every offer. A quota that dishes share can have daily stock and be sold out, too.
 * For other kinds of offer, these two fields have no effect. */
struct dish {
    bool has_section;
    struct bytes section; /* its section of the menu; absent: it comes after all sections */
    bool has_position;
    uint64_t position; /* lower numbers come first in a section; absent: last, oldest first */
    bool has_allergens;
    uint64_t allergens; /* empty: none; absent: not stated */
    bool has_daily_stock;
    uint64_t daily_stock; /* the most portions in one business day; absent: only the capacity limits it */
    bool has_sold_out_day;
    uint64_t sold_out_day; /* it is sold out on this business day */
    bool has_eat_in_tax_rate;
    uint64_t eat_in_tax_rate; /* the VAT rate in an order for a table; default: the offer's tax_rate */
};
#define DISH_ENCODED_MAX 151
#define DISH_ARENA_MAX (UINT64_C (0))
extern const struct codec_type dish_type;

struct day_span {
    uint64_t first_day;
    uint64_t last_day; /* inclusive */
};
#define DAY_SPAN_ENCODED_MAX 13
#define DAY_SPAN_ARENA_MAX (UINT64_C (0))
extern const struct codec_type day_span_type;

/* One choice for a dish, such as a size or an extra. */
struct offer_choice {
    struct bytes name; /* unique within the offer */
    bool has_price_minor;
    uint64_t price_minor; /* added to the offer's price */
    bool has_gone;
    bool gone; /* currently unavailable */
    bool has_allergens;
    uint64_t allergens; /* what it adds to those of the dish; empty: none; absent: not stated */
    bool has_sold_out_day;
    uint64_t sold_out_day; /* it is sold out on this business day */
};
#define OFFER_CHOICE_ENCODED_MAX 148
#define OFFER_CHOICE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type offer_choice_type;

struct offer_option {
    struct bytes name;
    bool has_least;
    uint64_t least; /* the minimum number of choices; default 0 */
    bool has_most;
    uint64_t most; /* default 1 */
    struct offer_choice *choices; /* 1..24 */
    size_t choices_count;
};
#define OFFER_OPTION_CHOICES_COUNT_MAX 24
#define OFFER_OPTION_ENCODED_MAX 3683
#define OFFER_OPTION_ARENA_MAX (UINT64_C (0) \
    + 24 * sizeof (struct offer_choice) + ARENA_ALIGNMENT)
extern const struct codec_type offer_option_type;

/* An archived offer is closed, and is left out of lists. */
struct offer_archive {
    uint64_t at_ms;
    uint64_t state; /* enum offer_state; the state that it gets again when it is restored */
};
#define OFFER_ARCHIVE_ENCODED_MAX 13
#define OFFER_ARCHIVE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type offer_archive_type;

/* A setting that is valid, but does not do what it seems to do. */
struct offer_warning {
    struct bytes field;
    struct bytes message;
};
#define OFFER_WARNING_ENCODED_MAX 287
#define OFFER_WARNING_ARENA_MAX (UINT64_C (0))
extern const struct codec_type offer_warning_type;

struct offer {
    struct id offer; /* has the same placement hash as the provider's id */
    struct id provider;
    uint64_t kind; /* enum offer_kind */
    struct bytes name;
    bool has_description;
    struct bytes description;
    uint64_t price_minor; /* for one unit in one bucket */
    struct bytes currency;
    uint64_t state; /* enum offer_state */
    uint64_t bucket_kind; /* enum bucket_kind */
    uint64_t first_bucket;
    uint64_t last_bucket; /* inclusive */
    uint64_t capacity; /* the default for every bucket; AdjustCapacity overrides it for individual buckets */
    bool has_policy;
    struct policy policy;
    bool has_quota;
    struct id quota; /* another offer of the same provider whose capacity each booking also uses */
    uint64_t version;
    uint64_t updated_ms;
    bool has_prices;
    struct offer_price *prices; /* 0..64; prices for certain days; price_minor applies on all others */
    size_t prices_count;
    bool has_options;
    struct offer_option *options; /* 0..12; the options of a dish, such as sizes and extras */
    size_t options_count;
    bool has_tax_rate;
    uint64_t tax_rate; /* the VAT rate included in the prices; default: none */
    bool has_slot_minutes;
    uint64_t slot_minutes; /* the length of a slot; absent: slots are numbers, not times */
    bool has_people;
    uint64_t people; /* how many people one unit (such as a table) holds; absent: not checked */
    bool has_metadata;
    struct metadata_entry *metadata; /* 0..20; in replies only: the provider's own keys and values, for its owner and staff */
    size_t metadata_count;
    bool has_decimals;
    uint64_t decimals; /* in replies only: the currency's number of decimals */
    bool has_units;
    uint64_t units; /* the number of its named rooms or tables, set by units.Add and units.Remove; absent: it never had any */
    bool has_start_minute;
    uint64_t start_minute; /* the minute of the hour in UTC at which hours or slots begin: 30 for full hours in India; default 0 */
    bool has_rate_plans;
    struct rate_plan *rate_plans; /* 0..8; other ways to buy it, besides its standard rate */
    size_t rate_plans_count;
    bool has_occupancy;
    struct occupancy occupancy; /* prices by the number of adults and children */
    bool has_extras;
    struct extra *extras; /* 0..16; what is sold with it, such as breakfast */
    size_t extras_count;
    bool has_original;
    struct offer_label original; /* stored only: once its name or VAT rate has changed, those of the reservations that store no lines */
    bool has_terms;
    struct sale_terms terms; /* its deposit, cancellation steps and no-show fee */
    bool has_set_days;
    struct day_span set_days; /* the first and last day that have a price or restriction of their own; catalog.SetDays changes it */
    bool has_dish;
    struct dish dish; /* section, allergens and daily stock */
    bool has_sale_days;
    uint64_t sale_days; /* customers can book only this many days, counted from today in the provider's time zone */
    bool has_archived;
    struct offer_archive archived;
    bool has_photos;
    struct photo *photos; /* 0..20; in replies only: the cover photo first */
    size_t photos_count;
    bool has_warnings;
    struct offer_warning *warnings; /* 1..2; in replies only: present when the owner reads this one offer */
    size_t warnings_count;
    bool has_use;
    struct resource_use use; /* the resources that it takes, its buffers and its sessions */
    bool has_group_rules;
    struct group_rule *group_rules; /* 0..8; how far ahead and how often customer groups may book */
    size_t group_rules_count;
    bool has_closures;
    struct offer_closure *closures; /* 1..32; periods in which customers cannot book; catalog.Close changes them */
    size_t closures_count;
    bool has_party_price;
    struct party_price party_price; /* for tables: what each guest of a large party pays */
};
#define OFFER_PRICES_COUNT_MAX 64
#define OFFER_OPTIONS_COUNT_MAX 12
#define OFFER_METADATA_COUNT_MAX 20
#define OFFER_RATE_PLANS_COUNT_MAX 8
#define OFFER_EXTRAS_COUNT_MAX 16
#define OFFER_PHOTOS_COUNT_MAX 20
#define OFFER_WARNINGS_COUNT_MAX 2
#define OFFER_GROUP_RULES_COUNT_MAX 8
#define OFFER_CLOSURES_COUNT_MAX 32
#define OFFER_ENCODED_MAX 83953
#define OFFER_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct offer_price) + ARENA_ALIGNMENT \
    + 12 * sizeof (struct offer_option) + ARENA_ALIGNMENT \
    + 12 * OFFER_OPTION_ARENA_MAX \
    + 20 * sizeof (struct metadata_entry) + ARENA_ALIGNMENT \
    + 8 * sizeof (struct rate_plan) + ARENA_ALIGNMENT \
    + 8 * RATE_PLAN_ARENA_MAX \
    + 1 * OCCUPANCY_ARENA_MAX \
    + 16 * sizeof (struct extra) + ARENA_ALIGNMENT \
    + 1 * SALE_TERMS_ARENA_MAX \
    + 20 * sizeof (struct photo) + ARENA_ALIGNMENT \
    + 2 * sizeof (struct offer_warning) + ARENA_ALIGNMENT \
    + 1 * RESOURCE_USE_ARENA_MAX \
    + 8 * sizeof (struct group_rule) + ARENA_ALIGNMENT \
    + 32 * sizeof (struct offer_closure) + ARENA_ALIGNMENT)
extern const struct codec_type offer_type;

struct put_provider_request {
    struct id provider;
    uint64_t kind; /* enum provider_kind */
    struct bytes name;
    bool has_description;
    struct bytes description;
    bool has_group;
    struct bytes group;
    bool has_address;
    struct bytes address;
    bool has_owner;
    struct id owner;
    bool has_version;
    uint64_t version; /* the version to replace; 0 or absent: create a new one */
    bool has_zone;
    struct time_zone zone; /* absent: unchanged */
    bool has_opening;
    struct opening opening; /* absent: unchanged */
    bool has_delivery;
    struct delivery delivery; /* absent: unchanged */
    bool has_tax_number;
    struct bytes tax_number; /* absent: unchanged */
    bool has_mails_per_day;
    uint64_t mails_per_day; /* the daily limit of mails to one address; absent: unchanged */
    bool has_contact_days;
    uint64_t contact_days; /* make bookings and orders anonymous this many days after they end; 0: never; absent: unchanged */
    bool has_clear;
    struct bytes *clear; /* 1..64; the fields to remove before the others are applied */
    size_t clear_count;
    bool has_seating;
    struct seating seating; /* turn times and pacing; absent: unchanged */
    bool has_menu;
    struct menu_settings menu; /* the order of sections, and rules for orders */
    bool has_telephone;
    struct bytes telephone; /* absent: unchanged */
    bool has_email;
    struct bytes email; /* public. Guests' replies go here, and so do notifications of bookings */
    bool has_notify;
    uint64_t notify; /* enum provider_notify; which notifications go to `email`; default: all */
    bool has_language;
    struct bytes language; /* of notifications, and of mails to guests who name none; default: "en" */
    bool has_reminder_hours;
    uint64_t reminder_hours; /* guests are reminded this long before a visit; 0: never; default: 24 */
    bool has_embed_origins;
    struct bytes *embed_origins; /* 0..10; the sites that may show its booking form in a frame */
    size_t embed_origins_count;
    bool has_bookings_keep;
    uint64_t bookings_keep; /* enum zone_keep; required if the new zone gives coming bookings another local time */
};
#define PUT_PROVIDER_REQUEST_CLEAR_COUNT_MAX 64
#define PUT_PROVIDER_REQUEST_EMBED_ORIGINS_COUNT_MAX 10
#define PUT_PROVIDER_REQUEST_ENCODED_MAX 40010
#define PUT_PROVIDER_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 1 * TIME_ZONE_ARENA_MAX \
    + 1 * OPENING_ARENA_MAX \
    + 1 * DELIVERY_ARENA_MAX \
    + 64 * sizeof (struct bytes) + ARENA_ALIGNMENT \
    + 1 * SEATING_ARENA_MAX \
    + 1 * MENU_SETTINGS_ARENA_MAX \
    + 10 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type put_provider_request_type;

struct put_reply {
    struct id id;
    uint64_t version;
    bool has_cursor;
    struct bytes cursor; /* the feed position after this change: a list that passes it as `after` includes the change */
};
#define PUT_REPLY_ENCODED_MAX 97
#define PUT_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type put_reply_type;

struct put_offer_request {
    struct id offer;
    struct id provider;
    uint64_t kind; /* enum offer_kind */
    struct bytes name;
    bool has_description;
    struct bytes description;
    uint64_t price_minor;
    struct bytes currency;
    bool has_state;
    uint64_t state; /* enum offer_state; default: open when new, else unchanged */
    bool has_bucket_kind;
    uint64_t bucket_kind; /* enum bucket_kind; default: slot */
    uint64_t first_bucket;
    uint64_t last_bucket;
    uint64_t capacity; /* 4294967295: unlimited. Over HTTP, a new dish may leave it out and is then unlimited */
    bool has_policy;
    struct policy policy;
    bool has_quota;
    struct id quota;
    bool has_version;
    uint64_t version;
    bool has_prices;
    struct offer_price *prices; /* 0..64; prices for certain days */
    size_t prices_count;
    bool has_options;
    struct offer_option *options; /* 0..12; the options of a dish, such as sizes and extras */
    size_t options_count;
    bool has_tax_rate;
    uint64_t tax_rate; /* the VAT rate included in the prices */
    bool has_slot_minutes;
    uint64_t slot_minutes; /* default: unchanged, if the bucket kind is unchanged */
    bool has_people;
    uint64_t people; /* how many people one unit holds */
    bool has_metadata;
    struct metadata_entry *metadata; /* 0..20; replaces the provider's own keys and values; absent: unchanged */
    size_t metadata_count;
    bool has_clear;
    struct bytes *clear; /* 1..64; the fields to remove before the others are applied */
    size_t clear_count;
    bool has_start_minute;
    uint64_t start_minute; /* the minute of the hour in UTC at which hours or slots begin: 0, 15, 30 or 45 */
    bool has_rate_plans;
    struct rate_plan *rate_plans; /* 0..8; other ways to buy it, besides its standard rate */
    size_t rate_plans_count;
    bool has_occupancy;
    struct occupancy occupancy; /* prices by the number of adults and children */
    bool has_extras;
    struct extra *extras; /* 0..16; what is sold with it, such as breakfast */
    size_t extras_count;
    bool has_terms;
    struct sale_terms terms; /* its deposit, cancellation steps and no-show fee */
    bool has_dish;
    struct dish dish; /* section, allergens and daily stock */
    bool has_sale_days;
    uint64_t sale_days; /* customers can book only this many days, counted from today */
    bool has_use;
    struct resource_use use; /* the resources that it takes, its buffers and its sessions */
    bool has_group_rules;
    struct group_rule *group_rules; /* 0..8; how far ahead and how often customer groups may book */
    size_t group_rules_count;
    bool has_party_price;
    struct party_price party_price; /* for tables: what each guest of a large party pays */
};
#define PUT_OFFER_REQUEST_PRICES_COUNT_MAX 64
#define PUT_OFFER_REQUEST_OPTIONS_COUNT_MAX 12
#define PUT_OFFER_REQUEST_METADATA_COUNT_MAX 20
#define PUT_OFFER_REQUEST_CLEAR_COUNT_MAX 64
#define PUT_OFFER_REQUEST_RATE_PLANS_COUNT_MAX 8
#define PUT_OFFER_REQUEST_EXTRAS_COUNT_MAX 16
#define PUT_OFFER_REQUEST_GROUP_RULES_COUNT_MAX 8
#define PUT_OFFER_REQUEST_ENCODED_MAX 78993
#define PUT_OFFER_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct offer_price) + ARENA_ALIGNMENT \
    + 12 * sizeof (struct offer_option) + ARENA_ALIGNMENT \
    + 12 * OFFER_OPTION_ARENA_MAX \
    + 20 * sizeof (struct metadata_entry) + ARENA_ALIGNMENT \
    + 64 * sizeof (struct bytes) + ARENA_ALIGNMENT \
    + 8 * sizeof (struct rate_plan) + ARENA_ALIGNMENT \
    + 8 * RATE_PLAN_ARENA_MAX \
    + 1 * OCCUPANCY_ARENA_MAX \
    + 16 * sizeof (struct extra) + ARENA_ALIGNMENT \
    + 1 * SALE_TERMS_ARENA_MAX \
    + 1 * RESOURCE_USE_ARENA_MAX \
    + 8 * sizeof (struct group_rule) + ARENA_ALIGNMENT)
extern const struct codec_type put_offer_request_type;

/* A provider that does not deliver yet needs both place and areas. */
struct delivery_patch {
    bool has_place;
    struct location place;
    bool has_areas;
    struct delivery_area *areas; /* 0..16 */
    size_t areas_count;
    bool has_unverified;
    bool unverified;
};
#define DELIVERY_PATCH_AREAS_COUNT_MAX 16
#define DELIVERY_PATCH_ENCODED_MAX 299
#define DELIVERY_PATCH_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct delivery_area) + ARENA_ALIGNMENT)
extern const struct codec_type delivery_patch_type;

/* Absent fields stay as they are. */
struct patch_provider_request {
    struct id provider;
    bool has_kind;
    uint64_t kind; /* enum provider_kind */
    bool has_name;
    struct bytes name;
    bool has_description;
    struct bytes description;
    bool has_group;
    struct bytes group; /* cannot be changed */
    bool has_address;
    struct bytes address;
    bool has_owner;
    struct id owner;
    bool has_version;
    uint64_t version; /* refuse with STALE_VERSION unless this is the current version */
    bool has_zone;
    struct time_zone zone; /* see bookings_keep */
    bool has_opening;
    struct opening opening;
    bool has_delivery;
    struct delivery_patch delivery;
    bool has_tax_number;
    struct bytes tax_number;
    bool has_mails_per_day;
    uint64_t mails_per_day; /* the daily limit of mails to one address */
    bool has_contact_days;
    uint64_t contact_days; /* make bookings and orders anonymous this many days after they end; 0: never */
    bool has_clear;
    struct bytes *clear; /* 1..64; the fields to remove before the others are applied */
    size_t clear_count;
    bool has_seating;
    struct seating seating; /* turn times and pacing */
    bool has_menu;
    struct menu_settings menu; /* the order of sections, and rules for orders */
    bool has_telephone;
    struct bytes telephone;
    bool has_email;
    struct bytes email; /* public. Guests' replies go here, and so do notifications of bookings */
    bool has_notify;
    uint64_t notify; /* enum provider_notify; which notifications go to `email`; default: all */
    bool has_language;
    struct bytes language; /* of notifications, and of mails to guests who name none; default: "en" */
    bool has_reminder_hours;
    uint64_t reminder_hours; /* guests are reminded this long before a visit; 0: never; default: 24 */
    bool has_embed_origins;
    struct bytes *embed_origins; /* 0..10; the sites that may show its booking form in a frame */
    size_t embed_origins_count;
    bool has_bookings_keep;
    uint64_t bookings_keep; /* enum zone_keep; required if the new zone gives coming bookings another local time */
};
#define PATCH_PROVIDER_REQUEST_CLEAR_COUNT_MAX 64
#define PATCH_PROVIDER_REQUEST_EMBED_ORIGINS_COUNT_MAX 10
#define PATCH_PROVIDER_REQUEST_ENCODED_MAX 40010
#define PATCH_PROVIDER_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 1 * TIME_ZONE_ARENA_MAX \
    + 1 * OPENING_ARENA_MAX \
    + 1 * DELIVERY_PATCH_ARENA_MAX \
    + 64 * sizeof (struct bytes) + ARENA_ALIGNMENT \
    + 1 * SEATING_ARENA_MAX \
    + 1 * MENU_SETTINGS_ARENA_MAX \
    + 10 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type patch_provider_request_type;

/* Absent fields stay as they are. */
struct patch_offer_request {
    struct id offer;
    bool has_provider;
    struct id provider; /* cannot be changed */
    bool has_kind;
    uint64_t kind; /* enum offer_kind */
    bool has_name;
    struct bytes name;
    bool has_description;
    struct bytes description;
    bool has_price_minor;
    uint64_t price_minor;
    bool has_currency;
    struct bytes currency;
    bool has_state;
    uint64_t state; /* enum offer_state */
    bool has_bucket_kind;
    uint64_t bucket_kind; /* enum bucket_kind */
    bool has_first_bucket;
    uint64_t first_bucket;
    bool has_last_bucket;
    uint64_t last_bucket;
    bool has_capacity;
    uint64_t capacity;
    bool has_policy;
    struct policy policy;
    bool has_quota;
    struct id quota;
    bool has_version;
    uint64_t version; /* refuse with STALE_VERSION unless this is the current version */
    bool has_prices;
    struct offer_price *prices; /* 0..64; prices for certain days */
    size_t prices_count;
    bool has_options;
    struct offer_option *options; /* 0..12; the options of a dish, such as sizes and extras */
    size_t options_count;
    bool has_tax_rate;
    uint64_t tax_rate; /* the VAT rate included in the prices */
    bool has_slot_minutes;
    uint64_t slot_minutes;
    bool has_people;
    uint64_t people; /* how many people one unit holds */
    bool has_metadata;
    struct metadata_entry *metadata; /* 0..20; the keys to change; an empty value removes one */
    size_t metadata_count;
    bool has_clear;
    struct bytes *clear; /* 1..64; the fields to remove before the others are applied */
    size_t clear_count;
    bool has_start_minute;
    uint64_t start_minute; /* the minute of the hour in UTC at which hours or slots begin: 0, 15, 30 or 45 */
    bool has_rate_plans;
    struct rate_plan *rate_plans; /* 0..8; other ways to buy it, besides its standard rate */
    size_t rate_plans_count;
    bool has_occupancy;
    struct occupancy occupancy; /* prices by the number of adults and children */
    bool has_extras;
    struct extra *extras; /* 0..16; what is sold with it, such as breakfast */
    size_t extras_count;
    bool has_terms;
    struct sale_terms terms; /* its deposit, cancellation steps and no-show fee */
    bool has_dish;
    struct dish dish; /* section, allergens and daily stock */
    bool has_sale_days;
    uint64_t sale_days; /* customers can book only this many days, counted from today */
    bool has_use;
    struct resource_use use; /* the resources that it takes, its buffers and its sessions */
    bool has_group_rules;
    struct group_rule *group_rules; /* 0..8; how far ahead and how often customer groups may book */
    size_t group_rules_count;
    bool has_party_price;
    struct party_price party_price; /* for tables: what each guest of a large party pays */
};
#define PATCH_OFFER_REQUEST_PRICES_COUNT_MAX 64
#define PATCH_OFFER_REQUEST_OPTIONS_COUNT_MAX 12
#define PATCH_OFFER_REQUEST_METADATA_COUNT_MAX 20
#define PATCH_OFFER_REQUEST_CLEAR_COUNT_MAX 64
#define PATCH_OFFER_REQUEST_RATE_PLANS_COUNT_MAX 8
#define PATCH_OFFER_REQUEST_EXTRAS_COUNT_MAX 16
#define PATCH_OFFER_REQUEST_GROUP_RULES_COUNT_MAX 8
#define PATCH_OFFER_REQUEST_ENCODED_MAX 78993
#define PATCH_OFFER_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct offer_price) + ARENA_ALIGNMENT \
    + 12 * sizeof (struct offer_option) + ARENA_ALIGNMENT \
    + 12 * OFFER_OPTION_ARENA_MAX \
    + 20 * sizeof (struct metadata_entry) + ARENA_ALIGNMENT \
    + 64 * sizeof (struct bytes) + ARENA_ALIGNMENT \
    + 8 * sizeof (struct rate_plan) + ARENA_ALIGNMENT \
    + 8 * RATE_PLAN_ARENA_MAX \
    + 1 * OCCUPANCY_ARENA_MAX \
    + 16 * sizeof (struct extra) + ARENA_ALIGNMENT \
    + 1 * SALE_TERMS_ARENA_MAX \
    + 1 * RESOURCE_USE_ARENA_MAX \
    + 8 * sizeof (struct group_rule) + ARENA_ALIGNMENT)
extern const struct codec_type patch_offer_request_type;

/* Replaces the hours of some days. Give exactly one of closed, times and usual. */
struct set_hours_request {
    struct id provider;
    uint64_t first_day;
    bool has_last_day;
    uint64_t last_day; /* inclusive; default: the first day */
    bool has_closed;
    bool closed;
    bool has_times;
    struct opening_period *times; /* 1..4; the opening hours of each of these days */
    size_t times_count;
    bool has_usual;
    bool usual; /* return to the weekly hours */
};
#define SET_HOURS_REQUEST_TIMES_COUNT_MAX 4
#define SET_HOURS_REQUEST_ENCODED_MAX 73
#define SET_HOURS_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 4 * sizeof (struct opening_period) + ARENA_ALIGNMENT)
extern const struct codec_type set_hours_request_type;

struct set_offer_state_request {
    struct id offer;
    uint64_t state; /* enum offer_state */
    bool has_version;
    uint64_t version;
};
#define SET_OFFER_STATE_REQUEST_ENCODED_MAX 31
#define SET_OFFER_STATE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type set_offer_state_request_type;

struct archive_offer_request {
    struct id offer;
    bool has_version;
    uint64_t version; /* refuse with STALE_VERSION unless this is the current version */
};
#define ARCHIVE_OFFER_REQUEST_ENCODED_MAX 29
#define ARCHIVE_OFFER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type archive_offer_request_type;

struct copy_to_all_request {
    struct id offer; /* the offer to copy from */
    bool has_extras;
    bool extras; /* replace the other offers' extras */
    bool has_terms;
    bool terms; /* replace their prepayment, deposit, cancellation terms and no-show fee */
};
#define COPY_TO_ALL_REQUEST_ENCODED_MAX 23
#define COPY_TO_ALL_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type copy_to_all_request_type;

struct copy_to_all_reply {
    struct id *offers; /* 0..100; the other offers of the same kind, period and currency that are not archived */
    size_t offers_count;
};
#define COPY_TO_ALL_REPLY_OFFERS_COUNT_MAX 100
#define COPY_TO_ALL_REPLY_ENCODED_MAX 1704
#define COPY_TO_ALL_REPLY_ARENA_MAX (UINT64_C (0) \
    + 100 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type copy_to_all_reply_type;

struct adjust_capacity_request {
    struct id offer;
    uint64_t capacity;
    bool has_first;
    uint64_t first; /* absent: change the default capacity of all buckets */
    bool has_count;
    uint64_t count; /* default 1 */
};
#define ADJUST_CAPACITY_REQUEST_ENCODED_MAX 35
#define ADJUST_CAPACITY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type adjust_capacity_request_type;

struct catalog_get_request {
    struct id id; /* the id of a provider or an offer */
};
#define CATALOG_GET_REQUEST_ENCODED_MAX 19
#define CATALOG_GET_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type catalog_get_request_type;

struct catalog_get_reply {
    bool has_provider;
    struct provider provider;
    bool has_offer;
    struct offer offer;
};
#define CATALOG_GET_REPLY_ENCODED_MAX 123886
#define CATALOG_GET_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * PROVIDER_ARENA_MAX \
    + 1 * OFFER_ARENA_MAX)
extern const struct codec_type catalog_get_reply_type;

struct catalog_list_request {
    bool has_what;
    uint64_t what; /* enum catalog_what; default: offers */
    bool has_kind;
    uint64_t kind; /* provider-kind or offer-kind */
    bool has_provider;
    struct id provider;
    bool has_state;
    uint64_t state; /* enum offer_state; for offers only */
    bool has_price_min_minor;
    uint64_t price_min_minor; /* for offers only */
    bool has_price_max_minor;
    uint64_t price_max_minor; /* for offers only */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
    bool has_mine;
    bool mine; /* only from providers that the caller is a member of */
    bool has_after;
    struct bytes *after; /* 1..16; cursors of the caller's recent writes: a list of the caller's own data then queries only their shards and those known to hold such data */
    size_t after_count;
    bool has_archived;
    uint64_t archived; /* enum catalog_archived; whether to list archived offers; default: exclude */
    bool has_partial;
    bool partial; /* leave out shards that have lost their majority, instead of failing */
};
#define CATALOG_LIST_REQUEST_AFTER_COUNT_MAX 16
#define CATALOG_LIST_REQUEST_ENCODED_MAX 1729
#define CATALOG_LIST_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type catalog_list_request_type;

struct catalog_list_reply {
    bool has_providers;
    struct provider *providers; /* 0..1000 */
    size_t providers_count;
    bool has_offers;
    struct offer *offers; /* 0..1000 */
    size_t offers_count;
    bool has_page_token;
    struct bytes page_token;
    bool has_cursor;
    struct bytes cursor; /* for a list of the caller's own data: pass it as `after`, and the next list queries only the relevant shards */
    bool has_missing_shards;
    uint64_t missing_shards; /* with `partial`: the number of shards that this page leaves out */
};
#define CATALOG_LIST_REPLY_PROVIDERS_COUNT_MAX 1000
#define CATALOG_LIST_REPLY_OFFERS_COUNT_MAX 1000
#define CATALOG_LIST_REPLY_ENCODED_MAX 123883687
#define CATALOG_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct provider) + ARENA_ALIGNMENT \
    + 1000 * PROVIDER_ARENA_MAX \
    + 1000 * sizeof (struct offer) + ARENA_ALIGNMENT \
    + 1000 * OFFER_ARENA_MAX)
extern const struct codec_type catalog_list_reply_type;

struct avail_query {
    struct id offer;
    uint64_t first;
    bool has_count;
    uint64_t count; /* default 1 */
};
#define AVAIL_QUERY_ENCODED_MAX 29
#define AVAIL_QUERY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type avail_query_type;

struct avail_row {
    struct id offer;
    uint64_t bucket;
    uint64_t total; /* capacity plus overbooking */
    uint64_t held;
    uint64_t confirmed;
    uint64_t waiting;
    bool has_price_minor;
    uint64_t price_minor; /* the price of one unit, if the offer has prices for certain days */
    bool has_free;
    uint64_t free; /* the units that the caller can book; 0 if `past` or `closed` */
    bool has_shut;
    bool shut; /* outside the provider's opening hours: a customer's booking cannot start then, but one that started earlier may use the free units */
    bool has_past;
    bool past; /* too late for the caller to book */
    bool has_closed;
    bool closed; /* the offer or its quota is paused or closed, or the day is closed to the caller */
    bool has_currency;
    struct bytes currency;
    bool has_decimals;
    uint64_t decimals; /* the currency's number of decimals */
    bool has_no_arrival;
    bool no_arrival; /* the caller's stay cannot begin then: the day is closed to arrival, too near or too far ahead */
    bool has_min_stay;
    uint64_t min_stay; /* the fewest nights, hours or slots of a stay of the caller's that begins then, if the offer has restrictions */
    bool has_max_stay;
    uint64_t max_stay; /* the most */
    bool has_not_yet_on_sale;
    bool not_yet_on_sale; /* beyond the offer's sale_days, so `free` is 0 for the caller */
};
#define AVAIL_ROW_ENCODED_MAX 98
#define AVAIL_ROW_ARENA_MAX (UINT64_C (0))
extern const struct codec_type avail_row_type;

struct avail_check_request {
    struct avail_query *queries; /* 1..64; all in one placement group */
    size_t queries_count;
};
#define AVAIL_CHECK_REQUEST_QUERIES_COUNT_MAX 64
#define AVAIL_CHECK_REQUEST_ENCODED_MAX 1860
#define AVAIL_CHECK_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct avail_query) + ARENA_ALIGNMENT)
extern const struct codec_type avail_check_request_type;

struct avail_check_reply {
    struct avail_row *rows; /* 0..4096 */
    size_t rows_count;
};
#define AVAIL_CHECK_REPLY_ROWS_COUNT_MAX 4096
#define AVAIL_CHECK_REPLY_ENCODED_MAX 401413
#define AVAIL_CHECK_REPLY_ARENA_MAX (UINT64_C (0) \
    + 4096 * sizeof (struct avail_row) + ARENA_ALIGNMENT)
extern const struct codec_type avail_check_reply_type;

struct avail_list_free_request {
    struct id offer;
    bool has_first;
    uint64_t first; /* default: the offer's first bucket */
    bool has_last;
    uint64_t last; /* default: the offer's last bucket */
    bool has_quantity;
    uint64_t quantity; /* default 1 */
    bool has_limit;
    uint64_t limit; /* default 100 */
};
#define AVAIL_LIST_FREE_REQUEST_ENCODED_MAX 41
#define AVAIL_LIST_FREE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type avail_list_free_request_type;

struct avail_list_free_reply {
    uint64_t *buckets; /* 0..1000 */
    size_t buckets_count;
    bool has_next;
    uint64_t next; /* the start of the next page; absent on the last page */
    bool has_free;
    uint64_t *free; /* 0..1000; the free units of each listed day, hour or slot */
    size_t free_count;
};
#define AVAIL_LIST_FREE_REPLY_BUCKETS_COUNT_MAX 1000
#define AVAIL_LIST_FREE_REPLY_FREE_COUNT_MAX 1000
#define AVAIL_LIST_FREE_REPLY_ENCODED_MAX 10016
#define AVAIL_LIST_FREE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (uint64_t) + ARENA_ALIGNMENT \
    + 1000 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type avail_list_free_reply_type;

struct avail_find_common_request {
    struct id *offers; /* 1..8; all in one placement group */
    size_t offers_count;
    bool has_first;
    uint64_t first;
    bool has_count;
    uint64_t count; /* consecutive buckets; default 1 */
    bool has_quantity;
    uint64_t quantity;
    bool has_within_days;
    uint64_t within_days; /* also try the same time of day on this many days, beginning with the requested one */
};
#define AVAIL_FIND_COMMON_REQUEST_OFFERS_COUNT_MAX 8
#define AVAIL_FIND_COMMON_REQUEST_ENCODED_MAX 161
#define AVAIL_FIND_COMMON_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type avail_find_common_request_type;

struct avail_find_common_reply {
    bool found;
    bool has_first;
    uint64_t first;
    bool has_free;
    uint64_t free; /* the largest quantity that is free then in all the offers */
    bool has_postponements;
    uint64_t *postponements; /* 0..366; with `within_days`: each number of days by which the request can be postponed so that it is free, ascending */
    size_t postponements_count;
};
#define AVAIL_FIND_COMMON_REPLY_POSTPONEMENTS_COUNT_MAX 366
#define AVAIL_FIND_COMMON_REPLY_ENCODED_MAX 1120
#define AVAIL_FIND_COMMON_REPLY_ARENA_MAX (UINT64_C (0) \
    + 366 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type avail_find_common_reply_type;

#endif
