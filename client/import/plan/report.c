/* The report of an import, and the maps that live beside it. */
#include <stdlib.h>

#include "client/formats/text.h"
#include "client/import/plan/job.h"
#include "schemas/runtime/codec.h"

#define CLIP_BYTES 60

void report_init (struct job *job)
{
    job->report = json_pack ("{s:i, s:i, s:i, s:b, s:i, s:[], s:[], s:[], s:[], s:[], s:[], s:[], s:[], s:[], s:[]}",
        "new", 0, "changed", 0, "same", 0, "applied", false, "written", 0, "changes", "columns", "meanings", "statuses",
        "sheets", "questions", "notes", "skipped", "problems", "unfit");
    job->maps = json_array ();
    job->entries = map_new (job);
    job->asked = map_new (job);
    job->amount_findings = map_new (job);
}

/* What was found under an assumption that a question leaves open would only mislead. */
void report_close (struct job *job)
{
    static const char *const lists[] = {"changes", "problems", "unfit"}, *const counters[] = {"new", "changed", "same"};
    for (size_t i = 0; i < 3 && report_has (job, "questions"); i++) {
        json_array_clear (json_object_get (job->report, lists[i]));
        json_integer_set (json_object_get (job->report, counters[i]), 0);
    }
    job->result->report = job->report;
    json_decref (job->maps);
}

bool report_refuse (struct job *job, enum import_outcome outcome, const char *message)
{
    char *out = job->result->error.message;
    if (!job_goes_on (job))
        return false;
    job->result->outcome = outcome;
    snprintf (out, sizeof job->result->error.message, "%s", message);
    while (!codec_utf8_valid (bytes_text (out)))
        out[strlen (out) - 1] = '\0';
    return false;
}

const char *report_clip (struct job *job, const char *text)
{
    size_t len = strnlen (text, CLIP_BYTES + 1);
    if (len <= CLIP_BYTES)
        return text;
    for (len = CLIP_BYTES; ((unsigned char) text[len] & 0xc0) == 0x80;)
        len--;
    return pool_format (&job->pool, "%.*s...", (int) len, text);
}

void report_add (struct job *job, const char *list, const struct sheet_row *row, const char *text)
{
    const char *key = pool_format (&job->pool, "%s %s", list, text);
    json_t *entry = json_object_get (job->entries, key);
    if (entry == NULL) {
        entry = json_pack ("{s:s, s:[]}", "text", text, "lines");
        json_array_append (json_object_get (job->report, list), entry);
        if (json_object_set_new (job->entries, key, entry) != 0)
            return;
    }
    json_t *lines = json_object_get (entry, "lines");
    if (row != NULL && json_integer_value (json_array_get (lines, json_array_size (lines) - 1)) != row->line)
        json_array_append_new (lines, json_integer (row->line));
}

void report_warn (struct job *job, const struct sheet_row *row, const char *text)
{
    json_t *notes = json_object_get (job->report, "notes");
    size_t count = json_array_size (notes);
    report_add (job, "notes", row, text);
    if (json_array_size (notes) == count)
        return;
    json_array_insert (notes, job->warnings_count++, json_array_get (notes, count));
    json_array_remove (notes, count + 1);
}

json_t *report_doubt (
    struct job *job, enum doubt doubt, const struct sheet_row *row, const char *finding, const char *question)
{
    if (doubt >= (job->options->attended ? DOUBT_SERIOUS : DOUBT_GRAVE) &&
        (report_has (job, "changes") || report_has (job, "unfit") || report_has (job, "problems")))
        return report_ask (job, pool_format (&job->pool, "%s %s", finding, question));
    report_warn (job, row, finding);
    return NULL;
}

/* An offer can be sold correctly without these. That is not so for a price, a tax rate or allergens. */
static bool is_optional (enum meaning meaning)
{
    return meaning == MEANING_PEOPLE || meaning == MEANING_DESCRIPTION || meaning == MEANING_SECTION ||
           meaning == MEANING_POSITION || meaning == MEANING_AREA || meaning == MEANING_STOCK ||
           meaning == MEANING_DAILY_STOCK || meaning == MEANING_AT_LEAST || meaning == MEANING_FROM ||
           meaning == MEANING_TO || meaning == MEANING_RATE_PLAN;
}

bool report_cell (struct job *job, const struct sheet_row *row, size_t column, const char *why)
{
    const char *title = report_clip (job, job->columns[column].title), *cell = sheet_cell (row, column);
    size_t len = strlen (cell);
    if (strncmp (why, cell, len) == 0 && strncmp (why + len, ": ", 2) == 0)
        why += len + 2; /* the reader of a list names the wrong part, which may be the whole cell */
    if (job->options->table == HEADING_OFFERS && is_optional (job->columns[column].meaning))
        why =
            pool_format (&job->pool, "%s; to import without this column, use --column '#%zu=ignore'", why, column + 1);
    report_add (job, "problems", row,
        cell[0] == '\0' ? pool_format (&job->pool, "%s: the cell is empty", title)
                        : pool_format (&job->pool, "%s: \"%s\" %s", title, report_clip (job, cell), why));
    return false;
}

json_t *report_ask (struct job *job, const char *question)
{
    if (map_get (job->asked, question) != SIZE_MAX)
        return NULL;
    json_t *entry = json_pack ("{s:s, s:[]}", "text", question, "choices");
    map_set (job->asked, question, 0);
    json_array_append_new (json_object_get (job->report, "questions"), entry);
    return json_object_get (entry, "choices");
}

void report_choice (json_t *choices, const char *label, const char *option, const char *value)
{
    json_array_append_new (choices, json_pack ("{s:s, s:s, s:s}", "label", label, "option", option, "value", value));
}

void report_count (struct job *job, const char *counter)
{
    json_t *number = json_object_get (job->report, counter);
    json_integer_set (number, json_integer_value (number) + 1);
}

json_t *report_change (struct job *job, const struct sheet_row *row, const char *offer, const struct id *id,
    bool is_new, const char *words)
{
    char digits[ID_TEXT_LEN + 1];
    report_count (job, words == NULL ? "same" : is_new ? "new" : "changed");
    if (words == NULL)
        return NULL;
    id_format (id, digits);
    json_t *changes = json_object_get (job->report, "changes");
    json_array_append_new (changes, json_pack ("{s:I, s:s, s:s, s:b, s:s}", "line", (json_int_t) row->line, "offer",
                                        offer, "id", digits, "new", is_new, "words", words));
    return json_array_get (changes, json_array_size (changes) - 1);
}

bool report_has (const struct job *job, const char *list)
{
    return json_array_size (json_object_get (job->report, list)) > 0;
}

bool report_begin_writing (struct job *job)
{
    bool writes = job->options->apply && job_goes_on (job) && report_has (job, "changes") &&
                  !report_has (job, "questions") && (job->options->partial || !report_has (job, "problems"));
    json_object_set_new (job->report, "applied", json_boolean (writes));
    return writes;
}

json_t *map_new (struct job *job)
{
    json_t *map = json_object ();
    json_array_append_new (job->maps, map);
    return map;
}

size_t map_get (const json_t *map, const char *key)
{
    const json_t *index = json_object_get (map, key);
    return index != NULL ? (size_t) json_integer_value (index) : SIZE_MAX;
}

void map_set (json_t *map, const char *key, size_t index)
{
    json_object_set_new_nocheck (map, key, json_integer ((json_int_t) index));
}

const char *map_key (struct job *job, const char *text)
{
    return sheet_compose (&job->pool, pool_adopt (&job->pool, text_fold (text)));
}
