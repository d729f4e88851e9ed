/* The subject of each kind of mail. */
#include <string.h>

#include "router/worker/mail/mail.h"

enum mail_word mail_subject (const struct mail_about *about)
{
    if (mail_is_withdrawal (about))
        return MAIL_WORD_WITHDRAWN;
    const enum mail_news news = about->has_new_unit ? MAIL_NEW_UNIT : about->news;
    switch (news) {
    case MAIL_CONFLICTS:
        return MAIL_WORD_CONFLICTS;
    case MAIL_DIGEST:
        return MAIL_WORD_DIGEST;
    case MAIL_MESSAGE:
        return MAIL_WORD_NEW_MESSAGE;
    case MAIL_FEED_FAILING:
        return MAIL_WORD_FEED_FAILING;
    case MAIL_REFUND_FAILED:
    case MAIL_NOT_REFUNDED:
        return MAIL_WORD_REFUND_FAILED;
    case MAIL_DISPUTED:
        return MAIL_WORD_DISPUTED;
    case MAIL_CHANGED:
    case MAIL_NEW_UNIT:
        return MAIL_WORD_CHANGED;
    case MAIL_CANCELLED:
        return MAIL_WORD_CANCELLED;
    case MAIL_DECLINED:
        return MAIL_WORD_DECLINED;
    case MAIL_PLACE:
        return MAIL_WORD_PLACE;
    case MAIL_ORDER:
        return MAIL_WORD_ORDER;
    case MAIL_ACCEPTED:
        return MAIL_WORD_ACCEPTED;
    case MAIL_ORDER_CHANGED:
        return MAIL_WORD_ORDER_CHANGED;
    case MAIL_NOT_ACCEPTED:
        return MAIL_WORD_NOT_ACCEPTED;
    case MAIL_CALLED_OFF:
        return MAIL_WORD_CALLED_OFF;
    case MAIL_READY:
        return MAIL_WORD_READY;
    case MAIL_ON_ITS_WAY:
        return MAIL_WORD_ON_ITS_WAY;
    case MAIL_NOT_DELIVERED:
        return MAIL_WORD_NOT_DELIVERED;
    case MAIL_RECEIPT:
        return MAIL_WORD_RECEIPT;
    case MAIL_REFUND_RECEIPT:
        return MAIL_WORD_REFUND_RECEIPT;
    case MAIL_MISTAKE:
        return MAIL_WORD_MISTAKE;
    case MAIL_REQUESTED:
        return MAIL_WORD_REQUESTED;
    case MAIL_UNANSWERED:
        return MAIL_WORD_UNANSWERED;
    case MAIL_APPROVED:
        return mail_answers_have_offer (about->reservation) ? MAIL_WORD_OFFERED : MAIL_WORD_APPROVED;
    case MAIL_REMINDER:
        return MAIL_WORD_REMINDER;
    case MAIL_RESET:
        return MAIL_WORD_RESET;
    case MAIL_CONFIRM:
        return MAIL_WORD_CONFIRM;
    case MAIL_INVITATION:
        return about->to_group ? MAIL_WORD_MEMBERSHIP : MAIL_WORD_INVITATION;
    case MAIL_PASSWORD:
        return MAIL_WORD_PASSWORD;
    case MAIL_REGISTER:
        return about->registered ? MAIL_WORD_REGISTERED : MAIL_WORD_REGISTER;
    case MAIL_ADDRESS:
        return MAIL_WORD_NEW_ADDRESS;
    case MAIL_LISTED:
        return MAIL_WORD_LISTED;
    case MAIL_NOT_LISTED:
        return MAIL_WORD_NOT_LISTED;
    case MAIL_IDENTITY:
        return MAIL_WORD_NEW_IDENTITY;
    case MAIL_LOCKED:
        return MAIL_WORD_LOCKED;
    case MAIL_DELETED:
        return MAIL_WORD_DELETED;
    case MAIL_FACTOR:
        return MAIL_WORD_FACTOR;
    case MAIL_NOTIFY_BOOKED:
        return MAIL_WORD_NOTIFY_BOOKED;
    case MAIL_NOTIFY_REQUESTED:
        return MAIL_WORD_NOTIFY_REQUESTED;
    case MAIL_NOTIFY_CHANGED:
        return MAIL_WORD_NOTIFY_CHANGED;
    case MAIL_NOTIFY_CANCELLED:
        return MAIL_WORD_NOTIFY_CANCELLED;
    case MAIL_NOTIFY_WITHDRAWN:
        return MAIL_WORD_NOTIFY_WITHDRAWN;
    case MAIL_NOTIFY_JOINED:
        return MAIL_WORD_NOTIFY_JOINED;
    case MAIL_NOTIFY_DECLINED:
        return MAIL_WORD_NOTIFY_DECLINED;
    case MAIL_INVOICE: /* it has the title of its document */
    case MAIL_MISSED:
    case MAIL_NONE:
    case MAIL_BOOKED:
        break;
    }
    return MAIL_WORD_BOOKED;
}

/* The names are sorted, because a move can change the order of the items. NULL follows the last one. */
static const char *next_name (const struct mail_about *about, const char *previous)
{
    const char *next = NULL;
    for (size_t i = 0; i < about->items_count; i++) {
        const char *name = mail_item_provider (about, i)->name;
        if (strcmp (name, previous) > 0 && (next == NULL || strcmp (name, next) < 0))
            next = name;
    }
    return next;
}

void mail_subject_names (const struct mail_about *about, char *out, size_t size)
{
    const struct maitred_catalog_get_reply *left =
        mail_is_withdrawal (about) ? about->joint.answered[about->withdrawal - about->reservation->answers] : NULL;
    size_t len = 0;
    snprintf (out, size, "%s", (left != NULL ? left : about->provider)->provider->name);
    if (left != NULL || !mail_shows_several_providers (about))
        return;
    for (const char *name = next_name (about, ""); name != NULL; name = next_name (about, name)) {
        if (len + strlen (", ") + strlen (name) + sizeof ", ..." > size) {
            if (len > 0)
                snprintf (out + len, size - len, ", ...");
            return;
        }
        len += (size_t) snprintf (out + len, size - len, "%s%s", len > 0 ? ", " : "", name);
    }
}

enum mail_word mail_account_text (const struct mail_about *about)
{
    switch (mail_subject (about)) {
    case MAIL_WORD_CONFIRM:
        return MAIL_WORD_CONFIRM_TEXT;
    case MAIL_WORD_MEMBERSHIP:
        return MAIL_WORD_MEMBERSHIP_TEXT;
    case MAIL_WORD_INVITATION:
        return MAIL_WORD_INVITATION_TEXT;
    case MAIL_WORD_REGISTER:
        return MAIL_WORD_REGISTER_TEXT;
    case MAIL_WORD_REGISTERED:
        return MAIL_WORD_REGISTERED_TEXT;
    case MAIL_WORD_LOCKED:
        return MAIL_WORD_LOCKED_TEXT;
    case MAIL_WORD_LISTED:
        return MAIL_WORD_LISTED_TEXT;
    case MAIL_WORD_NOT_LISTED:
        return MAIL_WORD_NOT_LISTED_TEXT;
    default:
        return MAIL_WORD_NOT_YOU;
    }
}
