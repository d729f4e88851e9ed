/* A booking's folio for people: each change with who made it, its old and new values, and its lines. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "client/cli/names/show.h"
#include "client/cli/payments/payments.h"
#include "schemas/formats/money.h"
#include "client/formats/text.h"
#include "schemas/generated/folio.h"

#define TEXT(bytes) (int) (bytes).len, (bytes).len > 0 ? (const char *) (bytes).data : ""

static void write_money (FILE *out, int64_t minor, struct bytes currency, int width)
{
    char code[4], text[1 + MONEY_TEXT_SIZE] = "-";
    snprintf (code, sizeof code, "%.*s", TEXT (currency));
    (void) money_show ((uint64_t) (minor < 0 ? -minor : minor), code, text + 1);
    fprintf (out, "%*s", width, minor < 0 ? text : text + 1);
}

static void end_line (struct text_pieces *pieces)
{
    char *line = text_end (pieces);
    text_print_line (stdout, line);
    free (line);
}

/* "reserve.CheckIn" becomes "check in". */
static void write_action (FILE *out, const struct folio_entry *entry)
{
    const uint8_t *dot = entry->has_call ? memchr (entry->call.data, '.', entry->call.len) : NULL;
    bool is_money = entry->lines_count > 0 && entry->lines[0].kind >= FOLIO_LINE_KIND_GOODWILL;
    if (dot == NULL || is_money) {
        fputs (entry->opening ? "opened" : "entered", out);
        return;
    }
    for (const uint8_t *at = dot + 1; at < entry->call.data + entry->call.len; at++)
        fprintf (out, "%s%c", at > dot + 1 && isupper (*at) ? " " : "", tolower (*at));
}

static void print_heading (struct directory *directory, const struct folio_entry *entry)
{
    char when[DATE_TEXT_SIZE], digits[ID_TEXT_LEN + 1];
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    fprintf (out, "%s, %s: ", show_time (directory, &entry->provider, entry->at_ms, when),
        directory_name (directory, &entry->provider, digits));
    write_action (out, entry);
    id_format (&entry->actor, digits);
    if (entry->has_actor_login)
        fprintf (out, " by %.*s", TEXT (entry->actor_login));
    else if (entry->has_actor && !entry->by_customer)
        fprintf (out, " by staff (...%s)", digits + ID_TEXT_LEN - 6);
    else
        fputs (entry->by_customer ? " by the customer" : " by maitred", out);
    end_line (&pieces);
}

static void print_values (
    struct directory *directory, const char *label, const struct folio_values *values, struct bytes currency)
{
    const struct bytes contact[] = {
        values->contact.name, values->contact.telephone, values->contact.email, values->contact.language};
    struct text_pieces pieces;
    size_t count = 0;
    if (!values->has_stages && !values->has_order_state && !values->has_items && !values->has_price_minor &&
        !values->has_contact)
        return;
    FILE *out = text_begin (&pieces);
    fputs (label, out);
    for (size_t i = 0; i < values->stages_count; i++)
        fprintf (out, "%s%s", count++ > 0 ? ", " : "", codec_enum_name (&reserve_stage_enum, values->stages[i]));
    if (values->has_order_state && ++count > 0)
        fputs (codec_enum_name (&order_state_enum, values->order_state), out);
    if (values->items_count > 0) {
        fputs (count++ > 0 ? "; " : "", out);
        show_items (out, directory, values->items, values->items_count, true);
    }
    if (values->has_price_minor) {
        fputs (count++ > 0 ? "; " : "", out);
        write_money (out, (int64_t) values->price_minor, currency, 0);
    }
    for (size_t i = 0; i < sizeof contact / sizeof *contact; i++)
        if (contact[i].len > 0)
            fprintf (out, "%s%.*s", count++ > 0 ? ", " : "", TEXT (contact[i]));
    fputs (count == 0 ? "nothing" : "", out);
    end_line (&pieces);
}

static void print_line (const struct folio_line *line)
{
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    write_money (out, line->amount_minor, line->currency, 16);
    fputs (line->reversal ? "  Reversed: " : "  ", out);
    if (line->has_number)
        fprintf (out, "charge %llu: ", (unsigned long long) line->number);
    if (line->quantity > 1)
        fprintf (out, "%llu x ", (unsigned long long) line->quantity);
    fprintf (out, "%.*s", TEXT (line->name));
    if (line->tax_rate > 0)
        fprintf (out, " (VAT %g %%)", (double) line->tax_rate / 100);
    end_line (&pieces);
}

void show_folio (struct directory *directory, const json_t *reply)
{
    size_t index;
    json_t *row;
    json_array_foreach (json_object_get (reply, "entries"), index, row)
    {
        struct folio_entry *entry = show_struct (&folio_entry_type, row);
        if (entry == NULL)
            continue;
        print_heading (directory, entry);
        print_values (directory, "  was: ", &entry->before, entry->currency);
        print_values (directory, "  now: ", &entry->after, entry->currency);
        if (entry->contact_changed && !entry->after.has_contact)
            puts ("  the contact was changed");
        for (size_t i = 0; i < entry->lines_count; i++)
            print_line (&entry->lines[i]);
        free (entry);
    }
    if (json_object_get (reply, "page_token") != NULL)
        puts ("the list goes on: add --all");
    else
        puts ("maitre pay bill shows what is due now");
}
