/* Prices for some days or times, in words: "110.00 fri sat 17:00-22:00; 150.00 1 Jul 2027 to 31 Aug 2027".
 *
 * Room: client/formats, pure. Of several that fit a day the last one counts.
 */
#ifndef MAITRE_PRICES_H
#define MAITRE_PRICES_H

#include <stdio.h>

#include "client/formats/date_show.h"

#define PRICES_MAX PUT_OFFER_REQUEST_PRICES_COUNT_MAX
#define PRICES_WHY_SIZE 200

/* By what the offer is booked, and what its amounts are. */
struct prices_terms {
    uint32_t bucket_s; /* zone.h */
    const struct time_zone *zone;
    const char *currency;
    uint32_t phase_s; /* zone.h */
};

/* False with the reason, a sentence that begins with the part that is wrong, in `why`. */
bool prices_read (const char *text, const struct prices_terms *terms, struct offer_price prices[PRICES_MAX],
    size_t *count, char why[PRICES_WHY_SIZE]);

/* What prices_read reads. */
void prices_write (FILE *out, const struct prices_terms *terms, const struct offer_price *prices, size_t count);

#endif
