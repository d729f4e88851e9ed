/* Finds the businesses that a customer's move has added to a booking. No event names them, so this reads the folios. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "router/worker/mail/mail.h"
#include "router/worker/worker.h"

#define PART_LOOKS 10
#define PART_PAUSE_US 100000

/* What the folios say about one of the booking's providers. */
struct member {
    struct maitre_id reservation; /* the whole or the part that has its items; zero if none has */
    bool joined, changed;         /* in this move */
};

struct move {
    const struct maitred_reservation *whole;
    uint64_t at_ms;
    uint32_t version;
    struct member members[MAIL_ITEMS_MAX]; /* by position in the whole's providers */
};

/* An entry has only the values that it changes, so this is false on both sides if the stages stay. */
static bool has_items (const struct maitred_folio_values *values)
{
    return values->stages_count > 0 && values->stages[0] != MAITRED_RESERVE_STAGE_CANCELLED;
}

/* A part has its own versions and clock, so its entry belongs to the whole's event that is nearest in time. */
static bool is_nearest (const struct move *move, uint64_t at_ms)
{
    for (size_t i = 0; i < move->whole->history_count; i++)
        if (llabs ((int64_t) (move->whole->history[i].at_ms - at_ms)) < llabs ((int64_t) (move->at_ms - at_ms)))
            return false;
    return true;
}

static void note_entry (struct move *move, const struct maitre_id *id, const struct maitred_folio_entry *entry)
{
    bool is_of_move = maitre_id_equal (id, &move->whole->reservation) ? (uint32_t) entry->version == move->version
                                                                      : is_nearest (move, entry->at_ms);
    for (size_t i = 0; i < move->whole->providers_count; i++) {
        struct member *member = &move->members[i];
        if (!maitre_id_equal (&move->whole->providers[i], &entry->provider))
            continue;
        member->changed = member->changed || is_of_move;
        if (has_items (&entry->after) && !has_items (&entry->before)) {
            member->reservation = *id;
            member->joined = is_of_move;
        } else if (has_items (&entry->before) && !has_items (&entry->after) &&
                   maitre_id_equal (id, &member->reservation)) {
            *member = (struct member){0};
        }
    }
}

static bool read_folio (struct run *run, const struct maitre_id *id, struct move *move)
{
    struct maitred_pay_folio_request request = {.about = *id};
    struct maitred_pay_folio_reply *page = NULL;
    do {
        struct maitred_pay_folio_reply *previous = page; /* it holds the request's token */
        enum maitre_status status = maitred_pay_folio (run->client, &request, NULL, &page);
        free (previous);
        if (status != MAITRE_OK)
            return status == MAITRE_NOT_FOUND || status == MAITRE_FAILED_PRECONDITION;
        for (size_t i = 0; i < page->entries_count; i++)
            note_entry (move, id, &page->entries[i]);
        request.page_token = page->page_token;
    } while (request.page_token.len > 0);
    free (page);
    return true;
}

/* A part follows its whole a moment later, so this waits briefly until every provider has its items. */
static bool read_members (struct run *run, struct move *move)
{
    struct maitred_pay_bill_request request = {.about = move->whole->reservation};
    struct maitred_pay_bill_reply *bill = NULL;
    bool answered = maitred_pay_bill (run->client, &request, NULL, &bill) == MAITRE_OK, is_behind = true;
    for (int look = 0; answered && is_behind && look < PART_LOOKS; look++) {
        if (look > 0)
            usleep (PART_PAUSE_US);
        answered = read_folio (run, &request.about, move);
        for (size_t i = 0; answered && i < bill->parts_count; i++)
            answered = read_folio (run, &bill->parts[i], move);
        is_behind = false;
        for (size_t i = 0; i < move->whole->providers_count; i++)
            is_behind = is_behind || maitre_id_is_zero (&move->members[i].reservation);
    }
    free (bill);
    return answered;
}

bool mail_joined_check (struct run *run, const struct maitred_task *task, struct mail_about *about, uint32_t version)
{
    const struct maitred_reservation *whole = about->reservation;
    bool is_elsewhere = about->news == MAIL_NOTIFY_JOINED;
    if (is_elsewhere)
        about->news = MAIL_NONE;
    if ((!is_elsewhere && about->news != MAIL_NOTIFY_CHANGED) || whole->providers_count < 2 ||
        !maitre_id_is_zero (&whole->whole))
        return true;
    struct id task_id;
    memcpy (task_id.b, task->task.b, sizeof task_id.b);
    struct move move = {.whole = whole, .at_ms = id_time_ms (&task_id), .version = version};
    struct member own = {0};
    if (!read_members (run, &move))
        return !is_elsewhere; /* the mail about the change does not wait for another shard */
    for (size_t i = 0; i < whole->providers_count; i++)
        if (maitre_id_equal (&whole->providers[i], &task->provider))
            own = move.members[i];
    if (own.joined || maitre_id_is_zero (&own.reservation))
        return true;
    for (size_t i = 0; i < whole->providers_count; i++) {
        struct maitred_catalog_get_request request = {.id = whole->providers[i]};
        if (!move.members[i].joined)
            continue;
        if (maitred_catalog_get (run->client, &request, NULL, &about->joint.joined[i]) != MAITRE_OK)
            return false;
        if (is_elsewhere || !own.changed)
            about->news = MAIL_NOTIFY_JOINED;
    }
    if (!is_elsewhere || about->news == MAIL_NONE)
        return true;
    struct maitred_reserve_get_request request = {.reservation = own.reservation};
    if (maitred_reserve_get (run->client, &request, NULL, &about->joint.part) != MAITRE_OK)
        return false;
    about->reservation = &about->joint.part->reservation;
    return true;
}
