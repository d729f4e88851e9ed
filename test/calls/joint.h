/* Invariant 17 of calls.h: each step of a wedding is made twice, with the band in the hall's shard and in another one.
 * The refusals must be the same, and so must all that the couple, the desks and their rivals can read. */
#ifndef MAITRED_TEST_CALLS_JOINT_H
#define MAITRED_TEST_CALLS_JOINT_H

#include "test/calls/laws.h"

#define JOINT_RIVALS 4
#define JOINT_VIEW_BYTES 8192

enum joint_side { JOINT_HALL, JOINT_BAND, JOINT_SIDES };

struct wedding {
    struct calls_world *world;
    struct calls_person couple, desks[JOINT_SIDES];
    struct id providers[JOINT_SIDES], offers[JOINT_SIDES];
    struct id booking, request, rivals[JOINT_RIVALS]; /* zero: none */
    struct id talks[JOINT_SIDES + 1];                 /* the couple's is last */
    uint64_t day;
    enum joint_side asked_alone; /* always the same, since a move takes over only one request in each shard */
    bool was_split;              /* a provider has left */
    size_t len;
    char view[JOINT_VIEW_BYTES];
};

const struct reservation *joint_get (struct wedding *wedding, const struct calls_person *reader, const struct id *id);

/* What the desk finds in its list for this booking; NULL if it has no item in it. */
const struct reservation *joint_at_desk (struct wedding *wedding, enum joint_side side, const struct id *whole);

__attribute__ ((format (printf, 2, 3))) void joint_note (struct wedding *wedding, const char *format, ...);

/* Adds what everybody can read to the view, without ids and versions. */
void joint_look (struct wedding *wedding);

void joint_story (struct calls_world *world);

#endif
