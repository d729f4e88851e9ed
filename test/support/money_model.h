/* The rules of client/manual/rules/money.md for a customer's own changes, as a program. It shares no code with the
 * product.
 *
 * Each item is one room. Nights are numbered from 0, and amounts are not rounded.
 */
#ifndef MAITRED_TEST_SUPPORT_MONEY_MODEL_H
#define MAITRED_TEST_SUPPORT_MONEY_MODEL_H

#include <stdlib.h>
#include <string.h>

#define MODEL_NIGHTS 6
#define MODEL_ITEMS 6
#define MODEL_PROMISES 18 /* of one night */
#define MODEL_ALWAYS 1000 /* days before the arrival: from the moment of booking */
#define MODEL_TINY 1e-4

enum model_kind { MODEL_NONE, MODEL_AMOUNT, MODEL_PERCENT, MODEL_FIRST_NIGHTS };

struct model_charge {
    enum model_kind kind;
    int value;
    int days_before; /* of a step: it begins when that day begins */
};

/* A room type at a rate plan. */
struct model_rate {
    int type, base[MODEL_NIGHTS], reduction, further_guest;
    struct model_charge steps[2], no_show;
};

struct model_item {
    int rate, guests, first, end;
};

struct model_items {
    int count;
    struct model_item list[MODEL_ITEMS];
};

/* A room on one night, or the commitment to one. */
struct model_room {
    int rate, stay;
    double price, base, charge;
    bool flat;
    double saved; /* of a promise: by the room that it would choose */
};

struct model_night {
    int count;
    double price; /* of the rooms; of promises: the highest so far */
    struct model_room list[MODEL_PROMISES];
};

struct model {
    const struct model_rate *rates;
    int today;
    struct model_items items;
    int stay[MODEL_ITEMS], chain[MODEL_ITEMS]; /* of each item: the first item of its stay, and of its room */
    bool has_gap[MODEL_ITEMS];                 /* of each stay */
    double least[MODEL_ITEMS];                 /* that cancelling each stay costs */
    struct model_night promised[MODEL_NIGHTS];
    double fees;
};

static inline double model_min (double a, double b)
{
    return a < b ? a : b;
}

static inline double model_max (double a, double b)
{
    return a > b ? a : b;
}

static inline double model_price (const struct model *m, int i, int night)
{
    const struct model_item *item = &m->items.list[i];
    const struct model_rate *rate = &m->rates[item->rate];
    return rate->base[night] - rate->reduction + (item->guests - 1) * rate->further_guest;
}

/* ---- stays */

static inline void model_link_rooms (struct model *m, bool by_type)
{
    const struct model_item *items = m->items.list;
    memset (m->chain, -1, sizeof m->chain);
    for (int i = 0; i < m->items.count; i++) {
        for (int k = i, end = m->chain[i] < 0 ? items[i].first : MODEL_NIGHTS; k < m->items.count; k++) {
            bool fits =
                by_type ? m->rates[items[k].rate].type == m->rates[items[i].rate].type : m->stay[k] == m->stay[i];
            if (m->chain[k] >= 0 || !fits || items[k].first < end ||
                (items[k].first > end && (by_type || !m->has_gap[m->stay[i]])))
                continue;
            m->chain[k] = i;
            end = items[k].end;
        }
    }
}

static inline int model_departure (const struct model *m, int chain)
{
    int end = 0;
    for (int i = 0; i < m->items.count; i++)
        end = m->chain[i] == chain ? m->items.list[i].end : end;
    return end;
}

/* The rooms of that type that last from `first` to `end`. */
static inline int model_rooms_over (const struct model *m, int type, int first, int end)
{
    struct model linked = *m;
    int rooms = 0;
    model_link_rooms (&linked, true);
    for (int i = 0; i < m->items.count; i++)
        rooms += m->rates[m->items.list[i].rate].type == type && m->items.list[i].first <= first &&
                 model_departure (&linked, i) >= end;
    return rooms;
}

static inline bool model_is_gap (const struct model *old, const struct model *m, int type, int first, int end)
{
    for (int i = 0; i < old->items.count; i++) {
        int arrival = old->items.list[i].first, departure = model_departure (old, i);
        if (old->rates[old->items.list[i].rate].type == type && arrival < first && departure > end &&
            (old->has_gap[old->stay[i]] || model_rooms_over (m, type, arrival, departure) == 0 ||
                model_rooms_over (m, type, first, first + 1) < model_rooms_over (old, type, first, first + 1)))
            return true;
    }
    return false;
}

static inline int model_compare_items (const void *a, const void *b)
{
    const struct model_item *x = a, *y = b;
    return x->first != y->first ? x->first - y->first : x->end != y->end ? x->end - y->end : x->guests - y->guests;
}

static inline void model_take_items (const struct model *old, const struct model_items *items, struct model *m)
{
    struct model_item *list = m->items.list;
    m->items = *items;
    qsort (list, (size_t) items->count, sizeof *list, model_compare_items);
    for (int i = 0; i < items->count; i++) {
        m->stay[i] = i;
        m->has_gap[i] = false;
        m->least[i] = 0;
        for (int k = 0; k < i; k++) {
            bool gap = list[k].rate == list[i].rate && list[k].end < list[i].first &&
                       model_is_gap (old, m, m->rates[list[i].rate].type, list[k].end, list[i].first);
            m->has_gap[m->stay[k]] |= gap;
            if (gap || (list[k].rate == list[i].rate && list[k].end >= list[i].first))
                m->stay[i] = m->stay[k];
        }
    }
    model_link_rooms (m, false);
}

/* ---- the charge of each night */

/* Returns what the charge comes to for one room. With `nights`, adds the room to them. */
static inline double model_lay (
    const struct model *m, int chain, struct model_charge charge, struct model_night *nights)
{
    double sum = 0;
    for (int i = chain, seen = 0; i < m->items.count; i++) {
        const struct model_item *item = &m->items.list[i];
        for (int night = item->first; m->chain[i] == chain && night < item->end; night++, seen++) {
            double price = model_price (m, i, night);
            double share = charge.kind == MODEL_PERCENT  ? price * charge.value / 100
                           : charge.kind == MODEL_AMOUNT ? model_min (price, charge.value - sum)
                           : seen < charge.value         ? price
                                                         : 0;
            sum += share;
            if (nights != NULL)
                nights[night].list[nights[night].count++] = (struct model_room){item->rate, m->stay[i], price,
                    m->rates[item->rate].base[night], share, charge.kind == MODEL_AMOUNT && share < price};
        }
    }
    return sum;
}

static inline struct model_charge model_step (const struct model *m, int chain, int day)
{
    const struct model_item *item = &m->items.list[chain];
    struct model_charge dearest = {MODEL_PERCENT, 0, 0};
    for (const struct model_charge *step = m->rates[item->rate].steps; step < m->rates[item->rate].steps + 2; step++)
        if (step->kind != MODEL_NONE && day >= item->first - step->days_before &&
            model_lay (m, chain, *step, NULL) >= model_lay (m, chain, dearest, NULL))
            dearest = *step;
    return dearest;
}

static inline bool model_is_dearer (const struct model_room *a, const struct model_room *b)
{
    const double keys[] = {
        a->saved - b->saved, a->charge - b->charge, a->price - b->price, a->base - b->base, a->flat - b->flat};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        if (keys[i] < -MODEL_TINY || keys[i] > MODEL_TINY)
            return keys[i] > 0;
    return false;
}

static inline void model_sort (struct model_night *night, int from)
{
    for (int i = from; i < night->count; i++)
        for (int k = i; k > from && model_is_dearer (&night->list[k], &night->list[k - 1]); k--) {
            const struct model_room swapped = night->list[k];
            night->list[k] = night->list[k - 1];
            night->list[k - 1] = swapped;
        }
}

static inline void model_rooms (const struct model *m, struct model_night *nights)
{
    for (int night = 0; night < MODEL_NIGHTS; night++)
        nights[night].price = nights[night].count = 0;
    for (int i = 0; i < m->items.count; i++)
        if (m->chain[i] == i)
            (void) model_lay (m, i, model_step (m, i, m->today), nights);
    for (int night = 0; night < MODEL_NIGHTS; night++) {
        model_sort (&nights[night], 0);
        for (int r = 0; r < nights[night].count; r++)
            nights[night].price += nights[night].list[r].price;
    }
}

static inline double model_cancel_stay (const struct model *m, int stay, int day)
{
    double sum = 0;
    for (int i = 0; i < m->items.count; i++)
        sum += m->stay[i] == stay && m->chain[i] == i ? model_lay (m, i, model_step (m, i, day), NULL) : 0;
    return model_max (sum, m->least[stay]);
}

/* ---- changes */

static inline double model_fee (const struct model_room *promise, const struct model_room *room)
{
    if (room == NULL)
        return promise->charge;
    double lost = model_max (promise->price - room->price, 0),
           by_room = model_min (lost, model_max (promise->base - room->base, 0));
    double fee = by_room + (promise->flat ? 0 : (lost - by_room) * promise->charge / promise->price);
    return model_min (promise->charge, model_max (fee, promise->charge - room->price));
}

/* One night's rooms, set against its promises. */
struct model_balance {
    int promise[MODEL_ITEMS];    /* of each room, or -1 */
    double covered[MODEL_ITEMS]; /* the charges that each room stands for */
    double fee;
    bool is_changed, is_charged;
};

/* The cheapest free room at the promise's rate that costs no less, or else the dearest; -1 if there is none. */
static inline int model_choose (const struct model_room *promise, const struct model_night *rooms, const int *taken)
{
    int best = -1;
    double least = 1e18;
    for (int r = 0; r < rooms->count; r++) {
        double price = rooms->list[r].price, distance = price >= promise->price ? price : 1e9 - price;
        if (taken[r] < 0 && rooms->list[r].rate == promise->rate && distance < least) {
            best = r;
            least = distance;
        }
    }
    return best;
}

static inline struct model_balance model_weigh (struct model_night *promises, const struct model_night *rooms)
{
    struct model_balance balance = {0};
    memset (balance.promise, -1, sizeof balance.promise);
    for (int p = 0; p < promises->count; p++) { /* the promise that a free room saves most chooses next */
        for (struct model_room *promise = promises->list + p; promise < promises->list + promises->count; promise++) {
            int r = model_choose (promise, rooms, balance.promise);
            promise->saved = promise->charge - model_fee (promise, r >= 0 ? &rooms->list[r] : NULL);
            balance.is_charged |= promise->charge > MODEL_TINY;
        }
        model_sort (promises, p);
        int r = model_choose (&promises->list[p], rooms, balance.promise);
        double fee = model_fee (&promises->list[p], r >= 0 ? &rooms->list[r] : NULL);
        balance.fee += fee;
        balance.is_changed |= r < 0 || (int) rooms->list[r].price != (int) promises->list[p].price ||
                              (rooms->list[r].flat && !promises->list[p].flat && promises->list[p].charge > MODEL_TINY);
        if (r >= 0) {
            balance.promise[r] = p;
            balance.covered[r] = promises->list[p].charge - fee;
        }
    }
    /* The fee is at most what the provider loses. The rest stays on the rooms: within their charges, then their prices. */
    double rest = model_max (balance.fee - model_max (promises->price - rooms->price, 0), 0);
    balance.fee -= rest;
    for (int round = 0; round < 2 && rest > 0; round++) {
        double spare[MODEL_ITEMS], all = 0;
        for (int r = 0; r < rooms->count; r++)
            all += spare[r] =
                model_max ((round == 0 ? rooms->list[r].charge : rooms->list[r].price) - balance.covered[r], 0);
        for (int r = 0; r < rooms->count && all > 0; r++)
            balance.covered[r] += spare[r] * model_min (rest / all, 1);
        rest -= all;
    }
    return balance;
}

static inline void model_raise (struct model_night *promises, int p, const struct model_room *room, double by)
{
    struct model_room anew = *room;
    anew.charge = by;
    if (p < 0)
        promises->list[promises->count++] = anew;
    if (p < 0 || by < MODEL_TINY)
        return;
    struct model_room *promise = &promises->list[p], higher = *promise;
    higher.charge += by;
    higher.flat = anew.flat = room->flat && (promise->flat || promise->charge < MODEL_TINY);
    anew.charge += promise->charge - model_fee (promise, room);
    bool keeps_fee = promise->price > room->price && model_fee (&higher, room) < model_fee (promise, room) + MODEL_TINY;
    if (promise->charge > MODEL_TINY && !keeps_fee && model_fee (promise, room) > MODEL_TINY) { /* that fee stays */
        higher = (struct model_room){.rate = -1, .charge = model_fee (promise, room)};
        promises->list[promises->count++] = higher;
    }
    *promise = promise->charge > MODEL_TINY && keeps_fee ? higher : anew;
}

/* Raises the promises to what cancelling costs. */
static inline void model_commit (struct model *m)
{
    struct model_night rooms[MODEL_NIGHTS];
    struct model_balance balances[MODEL_NIGHTS];
    double open[MODEL_ITEMS] = {0}, wanted[MODEL_ITEMS] = {0}, rest[MODEL_ITEMS] = {0};
    model_rooms (m, rooms);
    for (int i = 0; i < m->items.count; i++)
        open[i] = model_cancel_stay (m, i, m->today);
    for (int night = 0; night < MODEL_NIGHTS; night++) {
        m->promised[night].price = model_max (m->promised[night].price, rooms[night].price);
        balances[night] = model_weigh (&m->promised[night], &rooms[night]);
        for (int r = 0; r < rooms[night].count; r++) {
            const struct model_room *room = &rooms[night].list[r];
            double covered = balances[night].covered[r];
            open[room->stay] -= covered;
            wanted[room->stay] += model_max (room->charge - covered, 0);
            rest[room->stay] += room->price - model_max (room->charge, covered);
        }
    }
    double all = 0, positive = 0; /* what one stay covers too much is open at no other */
    for (int i = 0; i < m->items.count; i++) {
        all += open[i];
        positive += model_max (open[i], 0);
    }
    for (int i = 0; i < m->items.count && positive > 0; i++)
        open[i] *= model_max (all, 0) / positive;
    for (int night = 0; night < MODEL_NIGHTS; night++)
        for (int r = 0; r < rooms[night].count; r++) {
            const struct model_room *room = &rooms[night].list[r];
            double covered = balances[night].covered[r], more = model_max (room->charge - covered, 0),
                   beyond = open[room->stay] - wanted[room->stay];
            if (beyond > MODEL_TINY) /* what the terms do not place falls on the rest of the price */
                more += (room->price - covered - more) * beyond / rest[room->stay];
            else if (more > 0)
                more *= model_max (open[room->stay], 0) / wanted[room->stay];
            model_raise (&m->promised[night], balances[night].promise[r], room, more);
        }
}

static inline void model_change (struct model *m, const struct model_items *items)
{
    model_commit (m);
    const struct model old = *m;
    struct model_night rooms[MODEL_NIGHTS];
    bool changed[MODEL_NIGHTS], charged[MODEL_NIGHTS], beyond_terms = false;
    model_take_items (&old, items, m);
    model_rooms (m, rooms);
    m->fees = 0;
    for (int night = 0; night < MODEL_NIGHTS; night++) {
        struct model_balance balance = model_weigh (&m->promised[night], &rooms[night]);
        m->fees += balance.fee;
        charged[night] = balance.is_charged;
        changed[night] = balance.is_changed || m->promised[night].price > rooms[night].price;
        for (int r = 0; r < rooms[night].count; r++) {
            m->least[rooms[night].list[r].stay] += balance.covered[r];
            beyond_terms |= balance.covered[r] > rooms[night].list[r].charge + MODEL_TINY;
        }
    }
    for (int night = 0; night < MODEL_NIGHTS; night++) /* the other nights simply follow the terms */
        if (!charged[night] || (!changed[night] && !beyond_terms))
            m->promised[night].price = m->promised[night].count = 0;
}

static inline struct model model_book (const struct model_rate *rates, int today, const struct model_items *items)
{
    struct model m = {.rates = rates, .today = today};
    model_change (&m, items);
    return m;
}

/* ---- what is owed */

static inline double model_owed (const struct model *m)
{
    double owed = m->fees;
    for (int i = 0; i < m->items.count; i++)
        owed += model_lay (m, i, (struct model_charge){MODEL_PERCENT, 100, 0}, NULL);
    return owed;
}

static inline double model_owed_if_cancelled (const struct model *m, int day)
{
    double owed = m->fees;
    for (int i = 0; i < m->items.count; i++)
        owed += model_cancel_stay (m, i, day);
    return owed;
}

static inline double model_owed_if_absent (const struct model *m)
{
    double owed = m->fees, fees[MODEL_ITEMS] = {0};
    for (int i = 0; i < m->items.count; i++) {
        struct model_charge charge = m->rates[m->items.list[i].rate].no_show;
        fees[m->stay[i]] +=
            model_lay (m, i, charge.kind != MODEL_NONE ? charge : (struct model_charge){MODEL_PERCENT, 100, 0}, NULL);
    }
    for (int i = 0; i < m->items.count; i++)
        owed += model_max (fees[i], model_cancel_stay (m, i, MODEL_NIGHTS));
    return owed;
}

#endif
