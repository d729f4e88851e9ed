/* What a mail server's refusal is about. Module: router/worker/mail, pure. */
#ifndef MAITRED_ROUTER_WORKER_MAIL_MAIL_REFUSAL_H
#define MAITRED_ROUTER_WORKER_MAIL_MAIL_REFUSAL_H

enum mail_refusal {
    MAIL_REFUSAL_UNCLEAR,   /* or temporary */
    MAIL_REFUSAL_SENDER,    /* it concerns all mail, until the operator has repaired it */
    MAIL_REFUSAL_RECIPIENT, /* final */
    MAIL_REFUSAL_MESSAGE,   /* final */
};

/* `command` is the verb that was refused, such as "RCPT", and `reply` the lines of the answer, joined. */
enum mail_refusal mail_refusal_read (const char *command, const char *reply);

/* Whether a temporary refusal concerns only this recipient. Unless the server is known to accept other mail, its status
 * code must say so. */
bool mail_refusal_defers_recipient (const char *command, const char *reply, bool accepts_others);

#endif
