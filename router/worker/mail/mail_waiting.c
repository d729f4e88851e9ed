/* The text of a business's digest, and of the notice that a guest has a message. Neither quotes a message, because only
 * the participants may read a conversation. */
#include "router/worker/mail/mail.h"

static void put_count (FILE *out, const struct mail_about *about, enum mail_word label, uint64_t count)
{
    if (count > 0)
        fprintf (out, "  %s: %llu\r\n", mail_word (about->language, label), (unsigned long long) count);
}

void mail_waiting_write (FILE *out, const struct mail_about *about)
{
    const struct maitred_inbox_reply *inbox = about->inbox;
    if (inbox == NULL) {
        if (about->reservation != NULL)
            fprintf (
                out, "%s: %s\r\n\r\n", mail_word (about->language, MAIL_WORD_REFERENCE), about->reservation->reference);
        if (about->link != NULL)
            fprintf (out, "%s\r\n", mail_word (about->language, MAIL_WORD_NEW_MESSAGE_LINK));
        return;
    }
    put_count (out, about, MAIL_WORD_DIGEST_ORDERS, inbox->orders);
    put_count (out, about, MAIL_WORD_DIGEST_REQUESTS, inbox->requests);
    put_count (out, about, MAIL_WORD_DIGEST_MESSAGES, inbox->messages);
    put_count (out, about, MAIL_WORD_DIGEST_REFUNDS, inbox->refunds);
    put_count (out, about, MAIL_WORD_DIGEST_CONFLICTS, inbox->conflicts);
    if (inbox->more)
        fprintf (out, "%s\r\n", mail_word (about->language, MAIL_WORD_DIGEST_MORE));
    fputs ("\r\n", out);
}
