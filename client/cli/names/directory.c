/* Names to ids and back.
 */
#include <search.h>
#include <stdlib.h>

#include "client/cli/connection/connection.h"
#include "client/formats/text.h"
#include "client/cli/names/directory.h"
#include "client/cli/output/output.h"

#define CANDIDATES_SHOWN 12

static int by_id (const void *a, const void *b)
{
    return memcmp (((const struct known *) a)->id.b, ((const struct known *) b)->id.b, sizeof (struct id));
}

void directory_open (struct directory *directory, const struct cli *cli, struct maitre *client)
{
    *directory = (struct directory){.cli = cli, .client = client};
}

void directory_close (struct directory *directory)
{
    for (size_t i = 0; i < directory->count; i++) {
        tdelete (directory->known[i], &directory->by_id, by_id);
        free (directory->known[i]->zone);
        free (directory->known[i]);
    }
    free (directory->known);
    *directory = (struct directory){0};
}

static struct known *find_id (struct directory *directory, const struct id *id)
{
    struct known like = {.id = *id};
    struct known **found = tfind (&like, &directory->by_id, by_id);
    return found != NULL ? *found : NULL;
}

/* A place for what has this id, or NULL without memory. */
static struct known *add (struct directory *directory, const struct id *id, struct bytes name)
{
    struct known *known = find_id (directory, id);
    if (known == NULL && directory->count == directory->room) {
        size_t room = directory->room == 0 ? 32 : directory->room * 2;
        struct known **larger = realloc (directory->known, room * sizeof (struct known *));
        if (larger == NULL)
            return NULL;
        directory->known = larger;
        directory->room = room;
    }
    if (known == NULL && (known = calloc (1, sizeof *known)) != NULL) {
        known->id = *id;
        if (tsearch (known, &directory->by_id, by_id) == NULL) {
            free (known);
            return NULL;
        }
        directory->known[directory->count++] = known;
    }
    if (known == NULL)
        return NULL;
    known->provider = *id;
    snprintf (known->name, sizeof known->name, "%.*s", (int) name.len, (const char *) name.data);
    return known;
}

/* One piece of memory with the zone, its changes and its name. */
static struct time_zone *copy_zone (const struct time_zone *zone)
{
    size_t changes = zone->changes_count * sizeof *zone->changes;
    struct time_zone *copy = malloc (sizeof *copy + changes + zone->name.len);
    if (copy == NULL)
        return NULL;
    *copy = *zone;
    copy->changes = (struct zone_change *) (copy + 1);
    if (changes > 0)
        memcpy (copy->changes, zone->changes, changes);
    copy->name.data = memcpy ((uint8_t *) (copy + 1) + changes, zone->name.data, zone->name.len);
    return copy;
}

static struct known *add_provider (struct directory *directory, const struct provider *provider)
{
    struct known *known = add (directory, &provider->provider, provider->name);
    if (known == NULL)
        return NULL;
    known->kind = provider->kind;
    if (known->zone == NULL && provider->has_zone)
        known->zone = copy_zone (&provider->zone);
    return known;
}

static struct known *add_offer (struct directory *directory, const struct offer *offer)
{
    struct known *known = add (directory, &offer->offer, offer->name);
    if (known == NULL)
        return NULL;
    known->is_offer = true;
    known->archived = offer->has_archived;
    known->provider = offer->provider;
    known->kind = offer->kind;
    known->bucket_kind = offer->bucket_kind;
    known->bucket_s = zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
    known->start_minute = offer->start_minute;
    known->phase_s = zone_phase_s (known->bucket_s, offer->start_minute);
    known->first_bucket = offer->first_bucket;
    known->last_bucket = offer->last_bucket;
    known->price_minor = offer->price_minor;
    known->capacity = offer->capacity;
    snprintf (known->currency, sizeof known->currency, "%.*s", (int) offer->currency.len,
        (const char *) offer->currency.data);
    return known;
}

static enum maitre_status fetch (struct directory *directory, const struct id *id, const struct known **found)
{
    struct catalog_get_request request = {.id = *id};
    void *memory;
    *found = NULL;
    enum maitre_status status = cli_ask (directory->client, METHOD_NUMBER_CATALOG_GET, &request, NULL, &memory);
    if (status != MAITRE_OK) {
        add (directory, id, bytes_text ("")); /* directory_get does not ask again */
        return status;
    }
    const struct catalog_get_reply *reply = memory;
    if (reply->has_offer)
        *found = add_offer (directory, &reply->offer);
    else if (reply->has_provider)
        *found = add_provider (directory, &reply->provider);
    free (memory);
    return MAITRE_OK;
}

const struct known *directory_get (struct directory *directory, const struct id *id)
{
    const struct known *known = find_id (directory, id);
    if (known == NULL)
        fetch (directory, id, &known);
    return known != NULL && known->name[0] != '\0' ? known : NULL;
}

int directory_look_up (struct directory *directory, const struct id *id, const struct known **found)
{
    *found = find_id (directory, id);
    if (*found != NULL && (*found)->name[0] != '\0')
        return CLI_OK;
    enum maitre_status status = fetch (directory, id, found);
    bool failed = cli_exit_of (status, false) == CLI_UNAVAILABLE || status == MAITRE_UNAUTHENTICATED;
    return failed ? cli_failed (directory->cli, maitre_error (directory->client)) : CLI_OK;
}

int directory_look_up_zone (struct directory *directory, const struct id *provider, const struct time_zone **zone)
{
    const struct known *known;
    int code = directory_look_up (directory, provider, &known);
    *zone = directory_zone (directory, known);
    return code;
}

const char *directory_name (struct directory *directory, const struct id *id, char digits[ID_TEXT_LEN + 1])
{
    const struct known *known = directory_get (directory, id);
    id_format (id, digits);
    return known != NULL ? known->name : digits;
}

const struct time_zone *directory_zone (struct directory *directory, const struct known *known)
{
    if (known != NULL && known->is_offer)
        known = directory_get (directory, &known->provider);
    return known != NULL ? known->zone : NULL;
}

static int load_pages (struct directory *directory, struct catalog_list_request *request)
{
    struct cli_page page;
    request->has_partial = request->partial = directory->finding && !request->has_provider;
    request->has_page_size = true;
    request->page_size = CLI_PAGE_SIZE;
    do {
        void *memory;
        if (cli_ask (directory->client, METHOD_NUMBER_CATALOG_LIST, request, NULL, &memory) != MAITRE_OK)
            return request->has_archived && maitre_error (directory->client)->status == MAITRE_UNIMPLEMENTED
                       ? CLI_OK /* the cluster is too old to have archived offers */
                       : cli_failed (directory->cli, maitre_error (directory->client));
        const struct catalog_list_reply *reply = memory;
        directory->partial = directory->partial || reply->has_missing_shards;
        for (size_t i = 0; i < reply->offers_count; i++)
            add_offer (directory, &reply->offers[i]);
        for (size_t i = 0; i < reply->providers_count; i++)
            add_provider (directory, &reply->providers[i]);
        request->has_page_token = cli_next_page (&page, reply->has_page_token, reply->page_token);
        request->page_token = page.token;
        free (memory);
    } while (request->has_page_token);
    return CLI_OK;
}

int directory_load (struct directory *directory, enum directory_what what, const struct known *provider)
{
    int code = CLI_OK;
    if ((what & DIRECTORY_PROVIDER) != 0 && !directory->complete[0]) {
        code = load_pages (directory, &(struct catalog_list_request){.has_what = true, .what = CATALOG_WHAT_PROVIDERS});
        directory->complete[0] = code == CLI_OK && !directory->partial;
    }
    if (code != CLI_OK || (what & DIRECTORY_OFFER) == 0 || directory->complete[1])
        return code;
    if (provider == NULL) {
        code = load_pages (directory, &(struct catalog_list_request){.has_what = true, .what = CATALOG_WHAT_OFFERS});
        directory->complete[1] = code == CLI_OK && !directory->partial;
    } else if (!provider->complete) {
        code = load_pages (directory,
            &(struct catalog_list_request){
                .has_what = true, .what = CATALOG_WHAT_OFFERS, .has_provider = true, .provider = provider->id});
        find_id (directory, &provider->id)->complete = code == CLI_OK;
    }
    return code;
}

static int load_archived (struct directory *directory)
{
    struct catalog_list_request request = {.has_archived = true, .archived = CATALOG_ARCHIVED_ONLY};
    request.has_provider = directory->home != NULL;
    if (directory->home != NULL)
        request.provider = directory->home->id;
    return load_pages (directory, &request);
}

/* home NULL: offers of all. */
static bool is_meant (const struct known *known, enum directory_what what, const struct known *home)
{
    if (known->name[0] == '\0' || (what & (known->is_offer ? DIRECTORY_OFFER : DIRECTORY_PROVIDER)) == 0)
        return false;
    return home == NULL || !known->is_offer || id_equal (&known->provider, &home->id);
}

static const char *what_name (enum directory_what what)
{
    return what == DIRECTORY_PROVIDER ? "provider" : what == DIRECTORY_OFFER ? "offer" : "provider or offer";
}

static void show_candidate (struct directory *directory, const struct known *known)
{
    char id[ID_TEXT_LEN + 1], other[ID_TEXT_LEN + 1];
    id_format (&known->id, id);
    fprintf (stderr, "  %s  ", id);
    text_print (stderr, known->name);
    if (known->is_offer) {
        fputs (" of ", stderr);
        text_print (stderr, directory_name (directory, &known->provider, other));
    }
    fputc ('\n', stderr);
}

/* No or several matches: says so, and shows the candidates (those with the name in theirs, when none has it alone). */
static int complain (struct directory *directory, enum directory_what what, const char *name, size_t matches)
{
    size_t shown = 0, count = directory->count;
    if (matches > 1 && what == DIRECTORY_PROVIDER)
        cli_complain (CLI_USAGE, "%s may mean several providers; write the id of one in place of the name:", name);
    else if (matches > 1)
        cli_complain (CLI_USAGE, "%s may mean several; write PROVIDER/OFFER, or the digits of one:", name);
    else
        cli_complain (CLI_USAGE, "there is no %s %s; maitre catalog list shows them%s", what_name (what), name,
            what == DIRECTORY_PROVIDER ? " with --what providers" : "");
    for (size_t i = 0; i < count && shown < CANDIDATES_SHOWN; i++) {
        const struct known *known = directory->known[i];
        if (!is_meant (known, what, directory->home) ||
            (matches > 1 ? !text_same (known->name, name) : !text_has (known->name, name)))
            continue;
        if (matches == 0 && shown == 0)
            fputs ("perhaps one of these is meant:\n", stderr);
        show_candidate (directory, known);
        shown++;
    }
    return CLI_USAGE;
}

/* Those that have the name: exactly so if there are any, else with other capitals and spaces. */
static size_t match_among (const struct directory *directory, enum directory_what what, const char *name,
    const struct known *home, bool archived, const struct known **found)
{
    size_t exact = 0, close = 0;
    const struct known *near = NULL;
    for (size_t i = 0; i < directory->count; i++) {
        const struct known *known = directory->known[i];
        if (!is_meant (known, what, home) || known->archived != archived || !text_same (known->name, name))
            continue;
        close++;
        near = known;
        if (strcmp (known->name, name) == 0) {
            exact++;
            *found = known;
        }
    }
    if (exact == 0)
        *found = near;
    return exact > 0 ? exact : close;
}

/* A new offer may have the name of an archived one. */
static size_t match (const struct directory *directory, enum directory_what what, const char *name,
    const struct known *home, const struct known **found)
{
    size_t matches = match_among (directory, what, name, home, directory->archived_first, found);
    return matches > 0 ? matches : match_among (directory, what, name, home, !directory->archived_first, found);
}

/* PROVIDER/OFFER. A provider's name that several have is refused, even if only one of them has such an offer. */
static int find_path (struct directory *directory, const char *path, const struct known **found, size_t *matches)
{
    char name[DIRECTORY_NAME_SIZE];
    const struct known *provider = NULL;
    struct id id;
    const char *slash = strchr (path, '/');
    if (slash == NULL)
        return CLI_OK;
    snprintf (name, sizeof name, "%.*s", (int) (slash - path), path);
    int code = directory_load (directory, DIRECTORY_PROVIDER, NULL);
    if (code != CLI_OK)
        return code;
    size_t providers = match (directory, DIRECTORY_PROVIDER, name, NULL, &provider);
    if (id_parse (bytes_text (name), &id) == STATUS_OK)
        code = directory_look_up (directory, &id, &provider);
    else if (providers > 1)
        return complain (directory, DIRECTORY_PROVIDER, name, providers);
    if (provider == NULL || provider->is_offer)
        return code;
    code = directory_load (directory, DIRECTORY_OFFER, provider);
    if (code == CLI_OK)
        *matches = match (directory, DIRECTORY_OFFER, slash + 1, provider, found);
    return code;
}

static int find_known (struct directory *directory, enum directory_what what, const char *name,
    const struct known **found, size_t *matches)
{
    *matches = match (directory, what, name, directory->home, found);
    return *matches == 0 && (what & DIRECTORY_OFFER) != 0 ? find_path (directory, name, found, matches) : CLI_OK;
}

static int refuse_unavailable (const struct directory *directory, const char *name)
{
    struct maitre_error error = {.status = MAITRE_UNAVAILABLE, .reason = "NO_LEADER"};
    snprintf (error.message, sizeof error.message,
        "%.120s was not found, but some businesses are unavailable; see maitre cluster status", name);
    return cli_failed (directory->cli, &error);
}

int directory_search (struct directory *directory, enum directory_what what, const char *name,
    const struct known **found, size_t *matches)
{
    *found = NULL;
    *matches = 0;
    directory->finding = true;
    int code = directory_load (directory, what, directory->home);
    if (code == CLI_OK)
        code = find_known (directory, what, name, found, matches);
    if (code == CLI_OK && (what & DIRECTORY_OFFER) != 0 && (*matches == 0 || directory->archived_first)) {
        code = load_archived (directory);
        if (code == CLI_OK)
            code = find_known (directory, what, name, found, matches);
    }
    directory->finding = false;
    return code;
}

int directory_find (struct directory *directory, enum directory_what what, const char *name, const struct known **found)
{
    struct id id;
    *found = NULL;
    if (id_parse (bytes_text (name), &id) == STATUS_OK) {
        int code = directory_look_up (directory, &id, found);
        return code != CLI_OK || *found != NULL ? code : complain (directory, what, name, 0);
    }
    size_t matches;
    int code = directory_search (directory, what, name, found, &matches);
    if (code == CLI_OK && directory->partial && matches == 0)
        return refuse_unavailable (directory, name);
    if (code == CLI_OK && directory->partial && !directory->warned) {
        fputs ("warning: some businesses are unavailable; names are looked up among the others\n", stderr);
        directory->warned = true;
    }
    return code != CLI_OK || matches == 1 ? code : complain (directory, what, name, matches);
}

int directory_go_home (struct directory *directory, bool needed)
{
    const char *name = directory->cli->provider;
    int code = CLI_OK;
    if (directory->home == NULL && directory->has_home_id)
        code = directory_look_up (directory, &directory->home_id, &directory->home);
    if (code != CLI_OK || directory->home != NULL || (name == NULL && !needed))
        return code;
    if (name != NULL)
        return directory_find (directory, DIRECTORY_PROVIDER, name, &directory->home);
    code = directory_load (directory, DIRECTORY_PROVIDER, NULL);
    size_t count = 0;
    for (size_t i = 0; i < directory->count; i++) {
        if (is_meant (directory->known[i], DIRECTORY_PROVIDER, NULL)) {
            directory->home = directory->known[i];
            count++;
        }
    }
    if (code != CLI_OK || count == 1)
        return code;
    directory->home = NULL;
    return cli_complain (CLI_USAGE, count == 0
                                        ? "there is no provider yet; maitre catalog put-provider makes one"
                                        : "there are several providers: name yours with --provider NAME, or once "
                                          "for all with export MAITRE_PROVIDER=NAME");
}
