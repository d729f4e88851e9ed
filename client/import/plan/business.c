/* The providers that a file is about, with the offers and rooms that they have now. */
#include <stdlib.h>
#include <time.h>

#include "client/formats/text.h"
#include "client/import/plan/job.h"
#include "schemas/zone/zone.h"

#define PAGE_SIZE 1000
#define BUSINESSES_MAX 1000

static const char *text_of (struct job *job, struct bytes text)
{
    return pool_copy (&job->pool, text.data, text.len);
}

static void add_offer (struct job *job, struct business *business, const struct offer *offer)
{
    const char *name = map_key (job, text_of (job, offer->name));
    size_t index = business->offers_count++;
    business->offers = pool_grow (&job->pool, business->offers, index, sizeof (const struct offer *));
    business->offers[index] = offer;
    if (map_get (business->offers_by_name, name) == SIZE_MAX)
        map_set (business->offers_by_name, name, index);
    map_set (business->offers_by_name,
        pool_format (&job->pool, "%s\n%s", name, map_key (job, text_of (job, offer->dish.section))), index);
    if (index == 0)
        snprintf (business->currency, sizeof business->currency, "%s", text_of (job, offer->currency));
    else if (!bytes_equal (offer->currency, bytes_text (business->currency)))
        business->currency[0] = '\0';
}

static void load_offers (struct job *job, struct business *business)
{
    struct catalog_list_request request = {
        .has_provider = true, .provider = business->id, .has_page_size = true, .page_size = PAGE_SIZE};
    business->offers_by_name = map_new (job);
    do {
        struct catalog_list_reply *page = calls_ask (job, METHOD_NUMBER_CATALOG_LIST, &request);
        if (page == NULL)
            return;
        pool_adopt (&job->pool, page);
        for (size_t i = 0; i < page->offers_count; i++)
            add_offer (job, business, &page->offers[i]);
        request.page_token = page->page_token;
        request.has_page_token = page->page_token.len > 0;
    } while (request.has_page_token);
}

static void load_units (struct job *job, struct business *business)
{
    struct units_list_request request = {.provider = business->id, .has_page_size = true, .page_size = PAGE_SIZE};
    business->units_by_name = map_new (job);
    do {
        struct units_list_reply *page = calls_ask (job, METHOD_NUMBER_UNITS_LIST, &request);
        if (page == NULL)
            return;
        pool_adopt (&job->pool, page);
        for (size_t i = 0; i < page->units_count; i++) {
            if (page->units[i].removed)
                continue;
            business->units =
                pool_grow (&job->pool, business->units, business->units_count, sizeof (const struct unit *));
            map_set (business->units_by_name, map_key (job, text_of (job, page->units[i].name)), business->units_count);
            business->units[business->units_count++] = &page->units[i];
        }
        request.page_token = page->page_token;
        request.has_page_token = page->page_token.len > 0;
    } while (request.has_page_token);
}

static struct business *open_business (struct job *job, const struct id *id)
{
    for (size_t i = 0; i < job->businesses_count; i++)
        if (id_equal (&job->businesses[i]->id, id))
            return job->businesses[i];
    if (job->businesses_count == BUSINESSES_MAX)
        report_refuse (job, IMPORT_BAD_FILE, "the file is about more than 1000 providers; split it");
    struct catalog_get_reply *reply = calls_ask (job, METHOD_NUMBER_CATALOG_GET, &(struct catalog_get_request){*id});
    if (reply == NULL)
        return NULL;
    pool_adopt (&job->pool, reply);
    if (!reply->has_provider) {
        report_refuse (job, IMPORT_BAD_OPTION, "this is the id of an offer; name its provider");
        return NULL;
    }
    struct business *business = pool_alloc (&job->pool, sizeof *business);
    *business = (struct business){.id = *id,
        .name = text_of (job, reply->provider.name),
        .kind = reply->provider.kind,
        .zone = reply->provider.has_zone ? &reply->provider.zone : NULL};
    business->today = zone_day (business->zone, (int64_t) (maitre_now_ms (job->client) / 1000));
    load_offers (job, business);
    job->businesses = pool_grow (&job->pool, job->businesses, job->businesses_count, sizeof (struct business *));
    job->businesses[job->businesses_count++] = business;
    return job_goes_on (job) ? business : NULL;
}

/* Lists each provider as [id, name], under its name and under the empty key. */
static void load_providers (struct job *job)
{
    struct catalog_list_request request = {
        .has_what = true, .what = CATALOG_WHAT_PROVIDERS, .has_page_size = true, .page_size = PAGE_SIZE};
    job->providers_by_name = map_new (job);
    do {
        struct catalog_list_reply *page = calls_ask (job, METHOD_NUMBER_CATALOG_LIST, &request);
        if (page == NULL)
            return;
        pool_adopt (&job->pool, page);
        for (size_t i = 0; i < page->providers_count; i++) {
            char digits[ID_TEXT_LEN + 1];
            const char *name = text_of (job, page->providers[i].name), *keys[] = {"", map_key (job, name)};
            id_format (&page->providers[i].provider, digits);
            for (size_t k = 0; k < 2; k++) {
                if (json_object_get (job->providers_by_name, keys[k]) == NULL)
                    json_object_set_new (job->providers_by_name, keys[k], json_array ());
                json_array_append_new (
                    json_object_get (job->providers_by_name, keys[k]), json_pack ("[s, s]", digits, name));
            }
        }
        request.page_token = page->page_token;
        request.has_page_token = page->page_token.len > 0;
    } while (request.has_page_token);
}

/* How many providers the name can mean; "" means any. The same capitals win over others. */
static size_t find_provider (struct job *job, const char *name, struct id *id)
{
    size_t index, exact = 0;
    json_t *entry;
    if (id_parse (bytes_text (name), id) == STATUS_OK)
        return 1;
    if (job->providers_by_name == NULL)
        load_providers (job);
    const json_t *entries = json_object_get (job->providers_by_name, map_key (job, name));
    json_array_foreach (entries, index, entry)
    {
        bool same = strcmp (json_string_value (json_array_get (entry, 1)), name) == 0;
        if ((same || exact == 0) &&
            id_parse (bytes_text (json_string_value (json_array_get (entry, 0))), id) == STATUS_OK)
            exact += same;
    }
    return exact > 0 ? exact : json_array_size (entries);
}

static struct business *open_home (struct job *job)
{
    const char *name = job->options->provider != NULL ? job->options->provider : "";
    struct id id;
    if (job->home != NULL)
        return job->home;
    size_t count = find_provider (job, name, &id);
    if (count == 1)
        job->home = open_business (job, &id);
    else if (name[0] == '\0')
        report_refuse (job, IMPORT_BAD_OPTION,
            count == 0 ? "there is no provider yet; maitre catalog put-provider makes one"
                       : "there are several providers: name yours with --provider NAME, or once for all with export "
                         "MAITRE_PROVIDER=NAME");
    else
        report_refuse (job, IMPORT_BAD_OPTION,
            pool_format (&job->pool,
                count == 0 ? "there is no provider %s; maitre catalog list shows them with --what providers"
                           : "%s may mean several providers; write the id of one in place of the name",
                name));
    return job->home;
}

struct business *business_usual (struct job *job)
{
    struct id id;
    const char *first = job->rows_count > 0 ? cell_of (job, &job->rows[0], MEANING_PROVIDER) : "";
    job->businesses_by_name = map_new (job);
    if (job_has (job, MEANING_PROVIDER))
        job->distinct_providers = columns_distinct (job, job->column_of[MEANING_PROVIDER], 2);
    if (!job->options->confined && first[0] != '\0' && find_provider (job, first, &id) == 1)
        return open_business (job, &id);
    return open_home (job);
}

bool business_is_known (struct job *job, const char *name)
{
    struct id id;
    return job->options->confined ? text_same (job->businesses[0]->name, name) : find_provider (job, name, &id) > 0;
}

/* A file that names one provider, and none that is known here, is meant for the one that the caller has named. */
static struct business *open_for_stranger (struct job *job, const struct sheet_row *row, const char *name)
{
    struct business *home = job->options->provider != NULL ? open_home (job) : NULL;
    if (home != NULL && job->distinct_providers == 1) {
        report_add (job, "notes", NULL,
            pool_format (&job->pool, "The file names \"%s\"; its rows are imported for %s.", report_clip (job, name),
                home->name));
        return home;
    }
    if (home != NULL)
        report_add (job, "skipped", row, pool_format (&job->pool, "of another provider than %s", home->name));
    else
        cell_refuse (job, row, MEANING_PROVIDER, "is no provider yet; maitre catalog put-provider makes one");
    return NULL;
}

struct business *business_of (struct job *job, const struct sheet_row *row)
{
    const char *name = cell_of (job, row, MEANING_PROVIDER);
    struct id id;
    if (name[0] == '\0')
        return open_home (job);
    size_t known = map_get (job->businesses_by_name, name);
    if (known != SIZE_MAX)
        return job->businesses[known];
    struct business *business = job->options->confined ? open_home (job) : NULL;
    size_t count = job->options->confined ? 0 : find_provider (job, name, &id);
    if (count == 1)
        business = open_business (job, &id);
    else if (count > 1 && job->options->provider != NULL)
        business = open_home (job);
    if (count != 1 && (business == NULL || !text_same (business->name, name))) {
        if (count == 0)
            return open_for_stranger (job, row, name);
        cell_refuse (job, row, MEANING_PROVIDER, "may mean several providers; write the id of one in its place");
        return NULL;
    }
    for (size_t i = 0; i < job->businesses_count; i++)
        if (job->businesses[i] == business)
            map_set (job->businesses_by_name, name, i);
    return business;
}

const struct offer *business_offer (
    struct job *job, const struct business *business, const char *name, const char *section)
{
    const char *key = map_key (job, name);
    size_t index = map_get (business->offers_by_name, key);
    if (index != SIZE_MAX && section != NULL) {
        size_t closer =
            map_get (business->offers_by_name, pool_format (&job->pool, "%s\n%s", key, map_key (job, section)));
        index = closer != SIZE_MAX ? closer : index;
    }
    return index != SIZE_MAX ? business->offers[index] : NULL;
}

const struct offer *business_offer_by_id (const struct business *business, const struct id *id)
{
    for (size_t i = 0; i < business->offers_count; i++)
        if (id_equal (&business->offers[i]->offer, id))
            return business->offers[i];
    return NULL;
}

const struct unit *business_unit (struct job *job, struct business *business, const char *name)
{
    if (business->units_by_name == NULL)
        load_units (job, business);
    size_t index = map_get (business->units_by_name, map_key (job, name));
    return index != SIZE_MAX ? business->units[index] : NULL;
}
