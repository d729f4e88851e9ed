/* Providers and offers by name: what people say instead of ids, and what they read in their place.
 *
 * Room: client/cli/names. Asks the cluster when it must, and remembers. Ownership: what it returns lives until directory_close.
 */
#ifndef MAITRE_DIRECTORY_H
#define MAITRE_DIRECTORY_H

#include "client/cli/base/cli.h"
#include "schemas/zone/zone.h"

#define DIRECTORY_NAME_SIZE 121

struct known {
    struct id id, provider; /* a provider is its own */
    bool is_offer, archived;
    char name[DIRECTORY_NAME_SIZE];
    uint64_t kind, bucket_kind, first_bucket, last_bucket, price_minor, capacity; /* all but kind: of an offer */
    uint32_t bucket_s, phase_s;                                                   /* zone.h */
    uint64_t start_minute;
    char currency[4];
    bool complete;          /* all offers of this provider are known */
    struct time_zone *zone; /* of a provider; NULL: UTC */
};

struct directory {
    const struct cli *cli;
    struct maitre *client;
    struct known **known;
    size_t count, room;
    void *by_id;             /* the same for tsearch */
    bool complete[2];        /* all providers, all offers are known */
    bool finding;            /* directory_find is running, and accepts lists that lack a shard */
    bool partial;            /* such a list was received */
    bool warned;             /* the user was told so */
    bool has_home_id;        /* the request names the provider by its id */
    bool archived_first;     /* a name means an archived offer, if one has it */
    bool uncaptured_first;   /* a name means a payment that has paid for nothing, if the booking has one */
    bool finds_part;         /* a booking that is not found means the caller's part of it */
    const char *newer_field; /* of the request: it is left out if the cluster is too old for it. May be NULL */
    struct id home_id;
    const struct known *home; /* names of offers mean those of this provider; NULL: of all */
};

void directory_open (struct directory *directory, const struct cli *cli, struct maitre *client);
void directory_close (struct directory *directory);

/* What has this id, asked for once; NULL when the cluster does not tell. */
const struct known *directory_get (struct directory *directory, const struct id *id);
/* For what a command depends on: an outage or a refused token is an exit code after a complaint. With CLI_OK, *found is
 * NULL if nothing has this id. */
int directory_look_up (struct directory *directory, const struct id *id, const struct known **found);
/* Its name, or the id's digits. */
const char *directory_name (struct directory *directory, const struct id *id, char digits[ID_TEXT_LEN + 1]);

/* In which zone its provider's clocks are; NULL: in UTC, or nothing is known. */
const struct time_zone *directory_zone (struct directory *directory, const struct known *known);

enum directory_what { DIRECTORY_PROVIDER = 1, DIRECTORY_OFFER = 2, DIRECTORY_ANY = 3 };

/* The zone in which typed times are read. Returns like directory_look_up. */
int directory_look_up_zone (struct directory *directory, const struct id *provider, const struct time_zone **zone);

/* What has this name (or "PROVIDER/OFFER"), or these 32 digits. CLI_OK, else an exit code after a complaint, which lists whom an
 * ambiguous name may mean. */
int directory_find (
    struct directory *directory, enum directory_what what, const char *name, const struct known **found);

/* Counts what has this name, without complaining of none or several. *found is valid if it is one. */
int directory_search (struct directory *directory, enum directory_what what, const char *name,
    const struct known **found, size_t *matches);

/* Makes the provider of the request, of --provider or of MAITRE_PROVIDER the home, if one is named; when `needed`, else the only one there is. */
int directory_go_home (struct directory *directory, bool needed);

/* Makes all providers known, or all offers (of the provider, unless it is NULL). */
int directory_load (struct directory *directory, enum directory_what what, const struct known *provider);

#endif
