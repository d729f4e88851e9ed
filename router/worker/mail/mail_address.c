/* E-mail addresses as SMTP and mail headers carry them. */
#include <idn2.h>
#include <stdio.h>
#include <string.h>

#include "router/worker/mail/mail.h"
#include "schemas/runtime/codec.h"

#define SPACES " \t\r\n"

/* The dot-atom of RFC 5322, section 3.2.3. */
static bool is_dot_atom (const char *text, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        unsigned char c = (unsigned char) text[i];
        if (c <= ' ' || c >= 0x7f || strchr ("<>()[],;:@\\\"", c) != NULL ||
            (c == '.' && (i == 0 || i + 1 == len || text[i - 1] == '.')))
            return false;
    }
    return len > 0;
}

bool mail_is_address (const char *text)
{
    const char *at = strchr (text, '@');
    bool looks_encoded = strncmp (text, "=?", 2) == 0; /* readers would decode it to another address */
    return at != NULL && is_dot_atom (text, (size_t) (at - text)) && is_dot_atom (at + 1, strlen (at + 1)) &&
           !looks_encoded && strlen (text) < MAIL_ADDRESS_SIZE;
}

static bool is_ascii (const char *text, size_t len)
{
    for (size_t i = 0; i < len; i++)
        if ((unsigned char) text[i] >= 0x80)
            return false;
    return true;
}

/* Copies `len` bytes without the white space around them. False if they do not fit. */
static bool copy_trimmed (const char *text, size_t len, char *out, size_t size)
{
    for (; len > 0 && strchr (SPACES, text[0]) != NULL; len--)
        text++;
    while (len > 0 && strchr (SPACES, text[len - 1]) != NULL)
        len--;
    snprintf (out, size, "%.*s", (int) len, text);
    return len < size;
}

static const char *read_address (const char *text, size_t len, char out[MAIL_ADDRESS_SIZE])
{
    char *at = copy_trimmed (text, len, out, MAIL_ADDRESS_SIZE) ? strrchr (out, '@') : NULL;
    if (at == NULL)
        return "is not an e-mail address";
    if (!is_ascii (out, (size_t) (at - out)))
        return "has a letter outside ASCII before its @";
    if (!is_ascii (at, strlen (at))) {
        uint8_t *domain = NULL;
        size_t left = MAIL_ADDRESS_SIZE - (size_t) (at + 1 - out);
        bool converted =
            idn2_lookup_u8 ((const uint8_t *) at + 1, &domain, IDN2_NFC_INPUT | IDN2_NONTRANSITIONAL) == IDN2_OK &&
            (size_t) snprintf (at + 1, left, "%s", (const char *) domain) < left;
        idn2_free (domain);
        if (!converted)
            return "has a domain that is not valid";
    }
    return mail_is_address (out) ? NULL : "is not an e-mail address";
}

const char *mail_address_read (const char *text, char out[MAIL_ADDRESS_SIZE])
{
    const char *why = read_address (text, strlen (text), out);
    if (why != NULL)
        out[0] = '\0';
    return why;
}

const char *mail_sender_read (const char *text, struct mail_sender *sender)
{
    const char *open = strrchr (text, '<'), *close = open != NULL ? strchr (open, '>') : NULL;
    *sender = (struct mail_sender){.name = ""};
    if (open == NULL)
        return mail_address_read (text, sender->address);
    if (close == NULL || close[1 + strspn (close + 1, SPACES)] != '\0' || text[strcspn (text, "\r\n")] != '\0')
        return "is not an e-mail address";
    if (!copy_trimmed (text, (size_t) (open - text), sender->name, sizeof sender->name) ||
        !codec_utf8_valid (bytes_text (sender->name)))
        return "has a name that is too long, or not in UTF-8";
    size_t len = strlen (sender->name), kept = 0;
    if (len >= 2 && sender->name[0] == '"' && sender->name[len - 1] == '"') {
        for (size_t i = 1; i + 1 < len; i++) {
            i += sender->name[i] == '\\' && i + 2 < len;
            sender->name[kept++] = sender->name[i];
        }
        sender->name[kept] = '\0';
    }
    return read_address (open + 1, (size_t) (close - open - 1), sender->address);
}
