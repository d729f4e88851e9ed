/* Reservations and orders in one line each.
 */
#include <stdlib.h>

#include "client/formats/date_show.h"
#include "schemas/formats/money.h"
#include "client/formats/word_set.h"
#include "client/cli/names/show.h"

void *show_struct (const struct codec_type *type, const json_t *object)
{
    size_t size = type->size + (size_t) type->arena_max + 4096;
    uint8_t *memory = malloc (size);
    struct arena arena;
    struct json_value_error error;
    if (memory == NULL)
        return NULL;
    size_t used = (type->size + 15) / 16 * 16;
    arena_init (&arena, memory + used, size - used);
    if (json_value_to (type, (json_t *) object, &arena, memory, &error) == STATUS_OK)
        return memory;
    free (memory);
    return NULL;
}

static const struct time_zone *zone_of (struct directory *directory, const struct id *provider)
{
    return provider != NULL ? directory_zone (directory, directory_get (directory, provider)) : NULL;
}

const char *show_time (struct directory *directory, const struct id *provider, uint64_t ms, char out[DATE_TEXT_SIZE])
{
    return date_show_ms (zone_of (directory, provider), ms, out);
}

void show_bucket (FILE *out, struct directory *directory, const struct id *id, uint32_t bucket_s, uint64_t bucket)
{
    char text[DATE_TEXT_SIZE];
    const struct known *known = id != NULL ? directory_get (directory, id) : NULL;
    uint32_t phase_s = known != NULL && known->bucket_s == bucket_s ? known->phase_s : 0;
    fputs (date_show_phased (directory_zone (directory, known), bucket_s, phase_s, bucket, text), out);
}

const char *show_by (uint64_t bucket_kind, uint64_t slot_minutes, char out[DATE_TEXT_SIZE])
{
    if (slot_minutes == 0)
        return codec_enum_name (&bucket_kind_enum, bucket_kind);
    snprintf (out, DATE_TEXT_SIZE, "%llu minutes", (unsigned long long) slot_minutes);
    return out;
}

/* "3 nights", "2 hours", "90 minutes" */
static void show_length (FILE *out, uint32_t bucket_s, uint64_t count)
{
    const char *unit = bucket_s == ZONE_DAY_S ? "night" : "hour";
    if (bucket_s < ZONE_DAY_S) {
        uint64_t minutes = count * bucket_s / 60;
        unit = minutes % 60 == 0 ? "hour" : "minute";
        count = minutes % 60 == 0 ? minutes / 60 : minutes;
    }
    fprintf (out, "%llu %s%s", (unsigned long long) count, unit, count == 1 ? "" : "s");
}

void show_when (FILE *out, struct directory *directory, const struct known *offer, uint64_t first, uint64_t count,
    const char *between)
{
    uint32_t bucket_s = offer != NULL ? offer->bucket_s : 0;
    if (offer != NULL && offer->bucket_kind == BUCKET_KIND_POOL)
        return;
    if (bucket_s == 0 && count > 1) {
        fprintf (out, "slots %llu to %llu", (unsigned long long) first, (unsigned long long) (first + count - 1));
        return;
    }
    show_bucket (out, directory, offer != NULL ? &offer->id : NULL, bucket_s, first);
    if (bucket_s == 0)
        return;
    fputs (between, out);
    show_length (out, bucket_s, count);
}

static uint64_t or_one (bool has, uint64_t value)
{
    return has ? value : 1;
}

/* "2 x Double", or with its provider before it. */
static void show_what (
    FILE *out, struct directory *directory, const struct id *id, uint64_t quantity, bool with_provider)
{
    char digits[ID_TEXT_LEN + 1];
    const struct known *offer = directory_get (directory, id);
    fprintf (out, "%llu x ", (unsigned long long) quantity);
    if (with_provider && offer != NULL)
        fprintf (out, "%s/", directory_name (directory, &offer->provider, digits));
    fputs (directory_name (directory, id, digits), out);
}

static bool have_one_provider (struct directory *directory, const struct reserve_item *items, size_t count)
{
    const struct known *first = directory_get (directory, &items[0].offer), *other;
    for (size_t i = 1; first != NULL && i < count; i++)
        if ((other = directory_get (directory, &items[i].offer)) != NULL &&
            !id_equal (&first->provider, &other->provider))
            return false;
    return true;
}

void show_items (FILE *out, struct directory *directory, const struct reserve_item *items, size_t count, bool dates)
{
    bool together = have_one_provider (directory, items, count);
    for (size_t i = 0; i < count; i++) {
        uint64_t length = or_one (items[i].has_count, items[i].count);
        const struct known *offer = directory_get (directory, &items[i].offer);
        bool same = i > 0 && items[i].first == items[i - 1].first &&
                    length == or_one (items[i - 1].has_count, items[i - 1].count);
        bool says_when = !same && (dates || i > 0) && (offer == NULL || offer->bucket_kind != BUCKET_KIND_POOL);
        fputs (i == 0 ? "" : says_when && dates ? "; " : ", ", out);
        if (says_when && dates) {
            show_when (out, directory, offer, items[i].first, length, ", ");
            fputs (", ", out);
        }
        show_what (out, directory, &items[i].offer, or_one (items[i].has_quantity, items[i].quantity), !together);
        if (items[i].has_rate_plan)
            fprintf (out, " (%.*s)", (int) items[i].rate_plan.len, (const char *) items[i].rate_plan.data);
        if (items[i].has_people)
            fprintf (
                out, " for %llu %s", (unsigned long long) items[i].people, items[i].people == 1 ? "person" : "people");
        if (says_when && !dates) {
            fputs (" (", out);
            show_when (out, directory, offer, items[i].first, length, ", ");
            fputc (')', out);
        }
    }
}

void show_options (FILE *out, const struct bytes *options, size_t count)
{
    for (size_t i = 0; i < count; i++)
        fprintf (out, " + %.*s", (int) options[i].len, (const char *) options[i].data);
}

void show_allergens (FILE *out, bool stated, uint64_t allergens, bool incomplete)
{
    if (stated)
        word_set_write (out, &allergen_enum, allergens, ", ");
    fputs (!stated ? "not stated" : incomplete ? " and maybe more" : "", out);
}

void show_lines (FILE *out, struct directory *directory, const struct order_line *lines, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        fputs (i > 0 ? ", " : "", out);
        if (lines[i].has_name)
            fprintf (out, "%llu x %.*s", (unsigned long long) lines[i].quantity, (int) lines[i].name.len,
                (const char *) lines[i].name.data);
        else
            show_what (out, directory, &lines[i].offer, lines[i].quantity, false);
        show_options (out, lines[i].options, lines[i].options_count);
    }
}

static void show_price (FILE *out, uint64_t minor, struct bytes currency)
{
    char code[4], text[MONEY_TEXT_SIZE];
    snprintf (code, sizeof code, "%.*s", (int) currency.len, (const char *) currency.data);
    fputs (money_show (minor, code, text), out);
}

struct bytes show_guest_name (const struct contact *contact, struct bytes note)
{
    const size_t start = sizeof GUEST_NOTE_MARK - 1, end_len = sizeof GUEST_NOTE_END - 1;
    if (contact->has_name || note.len <= start || memcmp (note.data, GUEST_NOTE_MARK, start) != 0)
        return contact->name;
    size_t end = start;
    while (end < note.len && (note.len - end < end_len || memcmp (note.data + end, GUEST_NOTE_END, end_len) != 0))
        end++;
    return bytes_of (note.data + start, end - start);
}

static void show_guest (FILE *out, struct bytes name)
{
    if (name.len > 0)
        fprintf (out, ", %.*s", (int) name.len, (const char *) name.data);
}

void show_reservation (FILE *out, struct directory *directory, const struct reservation *reservation)
{
    show_items (out, directory, reservation->items, reservation->items_count, true);
    fputs (", ", out);
    show_price (out, reservation->total_minor, reservation->currency);
    show_guest (out, show_guest_name (&reservation->contact, reservation->note));
}

const char *show_stage (const struct reservation *reservation)
{
    return reservation->has_stage ? codec_enum_name (&reserve_stage_enum, reservation->stage)
                                  : codec_enum_name (&reserve_state_enum, reservation->state);
}

void show_order (FILE *out, struct directory *directory, const struct order *order)
{
    show_lines (out, directory, order->lines, order->lines_count);
    fputs (", ", out);
    show_price (out, order->total_minor, order->currency);
    show_guest (out, show_guest_name (&order->contact, order->note));
}

void show_titles (struct grid *grid, const char *const titles[], size_t count)
{
    grid->columns = count;
    for (size_t i = 0; i < count; i++)
        grid_add (grid, titles[i]);
}

void show_money (struct grid *grid, uint64_t minor, struct bytes currency)
{
    char code[4], text[MONEY_TEXT_SIZE];
    snprintf (code, sizeof code, "%.*s", (int) currency.len, (const char *) currency.data);
    grid_add (grid, money_show (minor, code, text));
}

void show_table (struct grid *grid, const json_t *reply, const char *what)
{
    bool more = json_string_length (json_object_get (reply, "page_token")) > 0;
    if (grid->count > grid->columns)
        grid_print (grid, stdout, text_columns (stdout));
    else
        printf ("no %s%s\n", what, more ? " on this page" : "");
    if (more)
        puts ("the list goes on: add --all");
    grid_close (grid);
}

void show_warning (const json_t *object)
{
    const char *warning = json_string_value (json_object_get (object, "warning"));
    struct text_pieces pieces;
    if (warning == NULL)
        return;
    fprintf (text_begin (&pieces), "warning: %s", warning);
    char *line = text_end (&pieces);
    text_print_line (stdout, line);
    free (line);
}
