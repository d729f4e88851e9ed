/* What an event's title says about its nights: by the owner's choice, or else by the words that portals use. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/inventory/stock/counter.h"

#define CHOSEN_MAX 30

static const char *const reserved_words[] = {
    "reserved", "booked", "réservé", "reserviert", "gebucht", "reservad", NULL};
static const char *const blocked_words[] = {"not available", "unavailable", "blocked", "indisponible", "non disponible",
    "bloqué", "nicht verfügbar", "blockiert", "gesperrt", "no disponible", "bloquead", "non disponibile", "bloccat",
    "niet beschikbaar", "geblokkeerd", "indisponível", NULL};
static const char *const tentative_words[] = {
    "tentative", "provisoire", "vorläufig", "provisional", "provvisori", "voorlopig", NULL};

/* The lower case of a byte in ASCII and in Latin-1 as UTF-8. */
static uint8_t lower_at (struct bytes text, size_t at)
{
    const uint8_t c = at < text.len ? text.data[at] : 0;
    const bool is_upper = (c >= 'A' && c <= 'Z') || (c >= 0x80 && c <= 0x9e && at > 0 && text.data[at - 1] == 0xc3);
    return is_upper ? (uint8_t) (c + ('a' - 'A')) : c;
}

static bool has_text_at (struct bytes text, size_t at, struct bytes word)
{
    for (size_t i = 0; i < word.len; i++)
        if (lower_at (text, at + i) != lower_at (word, i))
            return false;
    return true;
}

static bool has_word_at (struct bytes text, size_t at, const char *const *words)
{
    while (*words != NULL && !has_text_at (text, at, bytes_text (*words)))
        words++;
    return *words != NULL;
}

static bool says_blocked (struct bytes title)
{
    meter_add (16 * title.len);
    for (size_t at = 0; at < title.len; at++)
        if (has_word_at (title, at, blocked_words))
            return true;
    return false;
}

/* What differs from event to event, such as a name or a number, comes after a separator. */
static struct bytes kind_of (struct bytes title)
{
    size_t len = 0;
    while (len < title.len && title.data[len] != ':' && title.data[len] != '#' && title.data[len] != '\n' &&
           (title.data[len] < '0' || title.data[len] > '9') && !has_text_at (title, len, BYTES_LITERAL (" - ")) &&
           !has_text_at (title, len, BYTES_LITERAL (" – ")))
        len++;
    while (len > 0 && (title.data[len - 1] == ' ' || title.data[len - 1] == '('))
        len--;
    return bytes_of (title.data, len);
}

static bool is_same_kind (struct bytes a, struct bytes b)
{
    return a.len == b.len && has_text_at (a, 0, b);
}

static const struct calendar_title *choice_for (const struct calendar *calendar, struct bytes title)
{
    const struct bytes kind = kind_of (title);
    for (const struct calendar_title *row = calendar->titles;
         row != NULL && row < calendar->titles + calendar->titles_count; row++)
        if (row->chosen && is_same_kind (row->title, kind))
            return row;
    return NULL;
}

bool portal_is_ignored (const struct calendar *calendar, const struct portal_event *event)
{
    const struct calendar_title *choice = choice_for (calendar, event->summary);
    return choice != NULL && choice->meaning == CALENDAR_MEANING_FREE;
}

/* Booking.com calls everything "CLOSED - Not available". A title outweighs TRANSP, which may only be meant to keep the
 * host's own diary free. */
enum calendar_meaning portal_meaning (
    const struct calendar *calendar, const struct portal_event *event, uint64_t nights)
{
    const struct calendar_title *choice = choice_for (calendar, event->summary);
    const struct bytes title = choice != NULL ? (struct bytes){0} : event->summary;
    const bool closed = choice != NULL ? choice->meaning == CALENDAR_MEANING_TAKEN
                                       : has_text_at (title, 0, BYTES_LITERAL ("closed - "));
    const bool reserved =
        choice != NULL ? choice->meaning == CALENDAR_MEANING_GUEST : has_word_at (title, 0, reserved_words);
    if (choice != NULL && !closed && !reserved)
        return (enum calendar_meaning) choice->meaning;
    if (!closed && !reserved && says_blocked (title))
        return CALENDAR_MEANING_BLOCK;
    if (!closed && !reserved && event->transparent)
        return CALENDAR_MEANING_FREE;
    if (event->tentative || has_word_at (title, 0, tentative_words))
        return CALENDAR_MEANING_TENTATIVE;
    return closed || nights > COUNTER_RUN_BUCKETS_MAX ? CALENDAR_MEANING_TAKEN : CALENDAR_MEANING_GUEST;
}

static void count_title (struct calendar *calendar, struct bytes kind, enum calendar_meaning meaning)
{
    struct calendar_title *row = calendar->titles;
    while (row < calendar->titles + calendar->titles_count &&
           (!is_same_kind (row->title, kind) || (!row->chosen && row->meaning != meaning)))
        row++;
    meter_add (calendar->titles_count);
    if (row == calendar->titles + CALENDAR_TITLES_COUNT_MAX) {
        calendar->unlisted_events++;
        return;
    }
    if (row == calendar->titles + calendar->titles_count)
        calendar->titles[calendar->titles_count++] = (struct calendar_title){.title = kind, .meaning = meaning};
    row->has_events = true;
    row->events++;
}

/* Where titles are names, there are many. Those that make no booking come first. */
void portal_titles_show (struct service_call *call, struct calendar *calendar, const struct portal_event *events,
    const enum calendar_meaning *meanings, size_t count)
{
    const struct calendar before = *calendar;
    calendar->titles = service_alloc (call, CALENDAR_TITLES_COUNT_MAX * sizeof *calendar->titles);
    calendar->titles_count = calendar->unlisted_events = 0;
    for (const struct calendar_title *row = before.titles; row != NULL && row < before.titles + before.titles_count;
         row++)
        if (row->chosen)
            calendar->titles[calendar->titles_count++] = (struct calendar_title){
                .title = row->title, .meaning = row->meaning, .has_events = true, .has_chosen = true, .chosen = true};
    for (int are_guests = 0; are_guests < 2; are_guests++)
        for (size_t i = 0; i < count; i++)
            if (meanings[i] != CALENDAR_MEANING_AUTOMATIC && (meanings[i] == CALENDAR_MEANING_GUEST) == are_guests)
                count_title (calendar, kind_of (events[i].summary), meanings[i]);
    calendar->has_titles = calendar->titles_count > 0;
    calendar->has_unlisted_events = calendar->unlisted_events > 0;
}

/* Replaces the rows of the choice's kind by one at the front. */
static void choose (struct calendar *calendar, const struct calendar_title *choice)
{
    struct calendar_title chosen = {.title = kind_of (choice->title),
        .meaning = choice->meaning,
        .has_events = true,
        .has_chosen = true,
        .chosen = true};
    size_t kept = 0;
    for (const struct calendar_title *row = calendar->titles;
         row != NULL && row < calendar->titles + calendar->titles_count; row++)
        if (is_same_kind (row->title, chosen.title))
            chosen.events += row->events;
        else
            calendar->titles[kept++] = *row;
    calendar->titles_count = kept;
    if (choice->meaning == CALENDAR_MEANING_AUTOMATIC)
        return;
    memmove (calendar->titles + 1, calendar->titles, calendar->titles_count++ * sizeof *calendar->titles);
    calendar->titles[0] = chosen;
}

bool portal_titles_choose (
    struct service_call *call, struct calendar *calendar, const struct calendar_title *choices, size_t count)
{
    size_t chosen = 0;
    calendar->titles = service_clone (call, calendar->titles, calendar->titles_count, count, sizeof *calendar->titles);
    for (size_t i = 0; i < count; i++)
        choose (calendar, &choices[i]);
    for (size_t i = 0; i < calendar->titles_count; i++)
        chosen += calendar->titles[i].chosen;
    for (; calendar->titles_count > CALENDAR_TITLES_COUNT_MAX; calendar->titles_count--)
        calendar->unlisted_events += calendar->titles[calendar->titles_count - 1].events;
    calendar->has_titles = calendar->titles_count > 0;
    calendar->has_unlisted_events = calendar->unlisted_events > 0;
    if (chosen > CHOSEN_MAX)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "a calendar can have a chosen meaning for 30 titles; set one of them to automatic first", "titles");
    return !call->answered;
}
