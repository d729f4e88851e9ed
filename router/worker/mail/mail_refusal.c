/* Services refuse a sender or report a quota at any step and with any code, so only a clear refusal is final. */
#include "router/worker/mail/mail_refusal.h"

#include <string.h>

#define LIST(...) ((const char *const[]){__VA_ARGS__, NULL})

static bool mentions (const char *text, const char *const *words)
{
    while (*words != NULL && strcasestr (text, *words) == NULL)
        words++;
    return *words != NULL;
}

/* The enhanced status codes of RFC 3463. */
static bool has_status (const char *text, const char *const *codes)
{
    size_t len = strspn (text, "0123456789.");
    while (*codes != NULL && (strlen (*codes) != len || strncmp (text, *codes, len) != 0))
        codes++;
    return *codes != NULL;
}

/* The wording of RFC 5321, 4.2.3. Servers also use it for a policy, which a status or further words then name. */
static bool is_mailbox_unavailable (const char *reply)
{
    const char *wording = "mailbox unavailable", *rest = strcasestr (reply, wording);
    if (rest == NULL || strncmp (reply, "550 ", 4) != 0 || mentions (reply, LIST (" 5.7.", "relay")))
        return false;
    rest += strlen (wording);
    rest += strspn (rest, ". ");
    return *rest == '\0' || strncmp (rest, "(S20", 4) == 0; /* Outlook appends a code */
}

static bool names_policy (const char *text)
{
    return mentions (
        text, LIST ("relaying", "to relay", "relay not", "denied", "not permitted", "not allowed", "policy", "quota",
                  "limit", "too many", "exceed", "authenticat", "blocked", "spam", "later", "temporar"));
}

enum mail_refusal mail_refusal_read (const char *command, const char *reply)
{
    bool at_recipient = strcmp (command, "RCPT") == 0;
    if (strlen (reply) < 3 || (!at_recipient && strcmp (command, "DATA") != 0))
        return MAIL_REFUSAL_SENDER;
    const char *text = reply + 3 + strspn (reply + 3, " -");
    bool is_mailbox_full = has_status (text, LIST ("4.2.2", "5.2.2")) || mentions (text, LIST ("mailbox"));
    if (has_status (text, LIST ("5.1.7", "5.1.8", "5.4.5")) ||
        mentions (text, LIST ("sender", "from address", "not verified")) ||
        (!at_recipient && !is_mailbox_full && mentions (text, LIST ("quota"))))
        return MAIL_REFUSAL_SENDER;
    if (reply[0] != '5')
        return MAIL_REFUSAL_UNCLEAR;
    if (!at_recipient && has_status (text, LIST ("5.2.3", "5.3.4", "5.6.1", "5.6.2", "5.6.3", "5.6.5")))
        return MAIL_REFUSAL_MESSAGE; /* too large, or its content cannot be converted */
    if (names_policy (text))
        return MAIL_REFUSAL_UNCLEAR;
    if (has_status (text, LIST ("5.1.1", "5.1.2", "5.1.3", "5.1.4", "5.1.6", "5.1.10")))
        return MAIL_REFUSAL_RECIPIENT;
    bool is_unknown =
        has_status (text, LIST ("5.2.1")) || is_mailbox_unavailable (reply) ||
        mentions (text, LIST ("no such user", "no such recipient", "no such mailbox", "user unknown", "unknown user",
                            "unknown recipient", "invalid recipient", "unrouteable address"));
    return at_recipient && is_unknown ? MAIL_REFUSAL_RECIPIENT : MAIL_REFUSAL_UNCLEAR;
}

bool mail_refusal_defers_recipient (const char *command, const char *reply, bool accepts_others)
{
    if (strcmp (command, "RCPT") != 0 || reply[0] != '4' || mail_refusal_read (command, reply) == MAIL_REFUSAL_SENDER)
        return false;
    const char *text = reply + 3 + strspn (reply + 3, " -");
    return has_status (text, LIST ("4.1.1", "4.1.2", "4.2.1", "4.2.2")) ||
           (accepts_others && !mentions (text, LIST ("relay")));
}
