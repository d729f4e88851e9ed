/* What `reserve get` shows of a booking's other businesses, their answers, and what it replaces. */
#include <stdlib.h>

#include "client/cli/bookings/bookings.h"
#include "client/cli/names/show.h"
#include "schemas/formats/money.h"

static void print_pieces (struct text_pieces *pieces)
{
    char *line = text_end (pieces);
    text_print_line (stdout, line);
    free (line);
}

static void write_amount (FILE *out, const char *before, uint64_t amount_minor, struct bytes currency)
{
    char money[MONEY_TEXT_SIZE], code[4];
    snprintf (code, sizeof code, "%.*s", (int) currency.len, (const char *) currency.data);
    fprintf (out, "%s%s", before, money_show (amount_minor, code, money));
}

static void print_answer (struct directory *directory, const struct provider_answer *answer, struct bytes currency)
{
    char digits[ID_TEXT_LEN + 1];
    struct text_pieces pieces;
    const char *kind = codec_enum_name (&answer_kind_enum, answer->kind);
    fprintf (text_begin (&pieces), "  %s %s", directory_name (directory, &answer->provider, digits),
        kind != NULL ? kind : "answered");
    if (answer->has_total_minor) {
        write_amount (pieces.out, " ", answer->total_minor, currency);
        write_amount (pieces.out, " instead of ", answer->asked_minor, currency);
    }
    if (answer->waives_fee)
        fputs (", without a fee for the move", pieces.out);
    if (answer->deposit_later)
        fputs (", with the deposit due after the move", pieces.out);
    if (answer->has_reason)
        fprintf (pieces.out, ": %.*s", (int) answer->reason.len, (const char *) answer->reason.data);
    print_pieces (&pieces);
}

bool show_joint_has_offer (const struct reservation *reservation)
{
    for (size_t i = 0; i < reservation->answers_count; i++)
        if (reservation->answers[i].kind == ANSWER_KIND_OFFERED)
            return true;
    return false;
}

void show_joint (struct directory *directory, const struct reservation *reservation)
{
    char digits[ID_TEXT_LEN + 1];
    struct text_pieces pieces;
    if (reservation->has_providers) {
        fputs ("  joint booking: ", text_begin (&pieces));
        for (size_t i = 0; i < reservation->providers_count; i++)
            fprintf (
                pieces.out, "%s%s", i > 0 ? ", " : "", directory_name (directory, &reservation->providers[i], digits));
        print_pieces (&pieces);
    }
    for (size_t i = 0; i < reservation->answers_count; i++)
        print_answer (directory, &reservation->answers[i], reservation->currency);
    if (reservation->has_replaced) {
        fputs ("  replaces: ", text_begin (&pieces));
        show_items (pieces.out, directory, reservation->replaced.items, reservation->replaced.items_count, true);
        write_amount (pieces.out, ", ", reservation->replaced.total_minor, reservation->currency);
        if (reservation->replaced.has_fee_minor)
            write_amount (pieces.out, "; fee for the move: ", reservation->replaced.fee_minor, reservation->currency);
        print_pieces (&pieces);
    }
    for (size_t i = 0; i < reservation->hours_count; i++) {
        const struct sold_hours *sold = &reservation->hours[i];
        unsigned from = (unsigned) sold->day_period.from_minute, to = (unsigned) sold->day_period.to_minute;
        if (sold->item >= reservation->items_count)
            continue;
        fprintf (text_begin (&pieces), "  hours as sold: %s, %02u:%02u-%02u:%02u",
            directory_name (directory, &reservation->items[sold->item].offer, digits), from / 60, from % 60,
            to == 1440 ? 24 : to / 60 % 24, to % 60);
        print_pieces (&pieces);
    }
}
