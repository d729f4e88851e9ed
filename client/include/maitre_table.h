/* Books the smallest free table that seats a party at a given time, or suggests the nearest times with a free table.
 */
#ifndef MAITRE_TABLE_H
#define MAITRE_TABLE_H

#include <maitre.h>

#ifdef __cplusplus
extern "C" {
#endif

#define MAITRE_TABLE_OTHERS 4

/* The reservation of a table. maitred_reserve_get returns all its fields. */
struct maitre_reserved {
    struct maitre_id reservation;
    enum maitre_reserve_state state;
    uint64_t version;
    uint64_t total_minor;
    char currency[4];
    uint64_t hold_expires_ms; /* 0 unless the reservation is a hold */
    uint64_t fee_minor;
    bool replayed;
};

/* Zero the struct, set `size`, then set the members that you need. */
struct maitre_table_wish {
    size_t size;               /* sizeof (struct maitre_table_wish) */
    struct maitre_id provider; /* the restaurant */
    uint32_t people;           /* the number of guests */
    uint32_t minutes;          /* the length of the stay; 0: the provider's turn time, or 90 */
    uint64_t at_ms;            /* the time of arrival, in ms since the Unix epoch */
    struct maitre_id customer; /* zero: the caller */
    struct maitre_bytes note;  /* for the restaurant; empty: none */

    struct maitre_id reservation; /* zero: generated. Repeating the call with the same id books only once */
    struct maitre_id offer;       /* out: the offer (kind of table) that was booked */
    uint64_t from_ms, to_ms;      /* out: the start and end of the booking */
    struct maitre_reserved booked;

    /* Out, if no table is free at at_ms: times within three hours that have a free table, in ascending order. */
    uint64_t others_ms[MAITRE_TABLE_OTHERS];
    size_t others_count;

    /* The contact of the booking. NULL: none, or for the caller's own booking what their profile has. */
    const char *name, *telephone, *email;

    /* 0: MAITRE_BOOK. With MAITRE_HOLD, pay the deposit if there is one, and confirm the reservation. */
    enum maitre_mode mode;
};

/* Books the table. Returns FAILED_PRECONDITION with the reason SOLD_OUT or SHUT if no table is free or the
 * restaurant is closed at that time (see others_ms), or with TOO_SMALL if no table seats that many guests. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_table (struct maitre *client, struct maitre_table_wish *wanted);

#ifdef __cplusplus
}
#endif

#endif
