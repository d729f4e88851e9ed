#include "node/services/ordering/address/address.h"

#define BILLION INT64_C (1000000000)
#define METRES_A_DEGREE 111195 /* of a great circle */

/* cos, in billionths, of an angle in millionths of a degree between -90 and 90: its series, until the terms vanish. */
static int64_t cosine (int64_t angle)
{
    int64_t radians = angle * 17453 / 1000 + angle * 293 / 1000000; /* pi / 180 * 1000, in two parts */
    int64_t square = radians * radians / BILLION, term = BILLION, sum = BILLION;
    for (int64_t k = 2; term != 0; k += 2) {
        term = -(term * square / BILLION) / (k * (k - 1));
        sum += term;
    }
    return sum < 0 ? 0 : sum;
}

static uint64_t root (uint64_t square)
{
    uint64_t low = 0, high = UINT32_MAX;
    while (low < high) {
        uint64_t middle = low + (high - low + 1) / 2;
        if (middle * middle <= square)
            low = middle;
        else
            high = middle - 1;
    }
    return low;
}

uint64_t place_distance_m (const struct location *a, const struct location *b)
{
    int64_t north = a->latitude_millionths - b->latitude_millionths;
    int64_t east = a->longitude_millionths - b->longitude_millionths;
    if (east < 0)
        east = -east;
    if (east > 180000000)
        east = 360000000 - east;
    east = east * cosine ((a->latitude_millionths + b->latitude_millionths) / 2) / BILLION;
    return root ((uint64_t) (north * north + east * east)) * METRES_A_DEGREE / 1000000;
}
