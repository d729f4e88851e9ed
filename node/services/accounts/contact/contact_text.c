/* The texts of a contact: trimming, checks, merging, and names in old notes. */
#include "node/services/accounts/contact/contact.h"

#define NOTE_MARK "Guest: "
#define NOTE_END "; "
#define EMAIL_LOCAL_BYTES_MAX 64 /* RFC 5321, section 4.5.3.1 */
#define EMAIL_LABEL_BYTES_MAX 63

/* The length of the white space character at the start of `at`, or 0. Pasted text often has a no-break space. */
static size_t space_len (const uint8_t *at, size_t len)
{
    if (len >= 1 && (at[0] == ' ' || (at[0] >= '\t' && at[0] <= '\r')))
        return 1;
    return len >= 2 && at[0] == 0xc2 && at[1] == 0xa0 ? 2 : 0;
}

static struct bytes trim (struct bytes text)
{
    for (size_t len; (len = space_len (text.data, text.len)) > 0;)
        text = bytes_of (text.data + len, text.len - len);
    while (text.len > 0) {
        if (space_len (text.data + text.len - 1, 1) == 1)
            text.len -= 1;
        else if (text.len >= 2 && space_len (text.data + text.len - 2, 2) == 2)
            text.len -= 2;
        else
            break;
    }
    return text;
}

static bool is_alphanumeric (uint8_t c)
{
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/* The dot-atom of RFC 5322, section 3.2.3. */
static bool is_local_part (struct bytes text)
{
    static const char signs[] = "!#$%&'*+-/=?^_`{|}~";
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        bool inner_dot = c == '.' && i > 0 && i + 1 < text.len && text.data[i - 1] != '.';
        if (!is_alphanumeric (c) && !inner_dot && memchr (signs, c, sizeof signs - 1) == NULL)
            return false;
    }
    return text.len >= 1 && text.len <= EMAIL_LOCAL_BYTES_MAX;
}

/* At least two labels of letters, digits and inner hyphens. */
static bool is_domain (struct bytes text)
{
    size_t labels = 0, start = 0;
    for (size_t i = 0; i <= text.len; i++) {
        if (i < text.len && text.data[i] != '.') {
            if (!is_alphanumeric (text.data[i]) && text.data[i] != '-')
                return false;
            continue;
        }
        if (i == start || i - start > EMAIL_LABEL_BYTES_MAX || text.data[start] == '-' || text.data[i - 1] == '-')
            return false;
        labels++;
        start = i + 1;
    }
    return labels >= 2;
}

static bool is_email (struct bytes text)
{
    const uint8_t *at = text.len > 0 ? memchr (text.data, '@', text.len) : NULL;
    if (at == NULL)
        return false;
    size_t local_len = (size_t) (at - text.data);
    return is_local_part (bytes_of (text.data, local_len)) && is_domain (bytes_of (at + 1, text.len - local_len - 1));
}

static bool is_ascii (struct bytes text)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] >= 0x80)
            return false;
    return true;
}

static bool is_language (struct bytes text)
{
    for (size_t i = 0; i < text.len; i++)
        if (!is_alphanumeric (text.data[i]) && (i < 2 || (text.data[i] != '-' && text.data[i] != '_')))
            return false;
    return text.len >= 2;
}

bool contact_check_email (struct service_call *call, struct bytes *email, const char *field)
{
    *email = trim (*email);
    if (email->len == 0 || is_email (*email))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_EMAIL",
        is_ascii (*email) ? "this is not an e-mail address; write it like ann@example.com"
                          : "mail goes only to addresses in ASCII; write an international domain in its xn-- form",
        field);
    return false;
}

bool contact_check_language (struct service_call *call, struct bytes language, const char *field)
{
    if (is_language (language))
        return true;
    service_refuse_field (
        call, STATUS_INVALID_ARGUMENT, "BAD_LANGUAGE", "this is not a language tag; write it like en or de-AT", field);
    return false;
}

bool contact_check (struct service_call *call, struct contact *contact)
{
    contact->name = trim (contact->name);
    contact->telephone = trim (contact->telephone);
    contact->language = trim (contact->language);
    return (contact->language.len == 0 || contact_check_language (call, contact->language, "contact.language")) &&
           contact_check_email (call, &contact->email, "contact.email");
}

struct contact contact_usable (const struct contact *contact)
{
    struct contact trimmed = *contact, usable = {0};
    trimmed.name = trim (contact->name);
    trimmed.telephone = trim (contact->telephone);
    trimmed.email = trim (contact->email);
    trimmed.language = trim (contact->language);
    trimmed.has_email = contact->has_email && is_email (trimmed.email);
    trimmed.has_language = contact->has_language && is_language (trimmed.language);
    (void) contact_merge (&usable, &trimmed);
    return usable;
}

static void merge_field (bool *has, struct bytes *text, bool given, struct bytes value)
{
    if (!given)
        return;
    *has = value.len > 0;
    *text = value;
}

bool contact_merge (struct contact *contact, const struct contact *change)
{
    merge_field (&contact->has_name, &contact->name, change->has_name, change->name);
    merge_field (&contact->has_telephone, &contact->telephone, change->has_telephone, change->telephone);
    merge_field (&contact->has_email, &contact->email, change->has_email, change->email);
    merge_field (&contact->has_language, &contact->language, change->has_language, change->language);
    merge_field (&contact->has_venue, &contact->venue, change->has_venue, change->venue);
    merge_field (&contact->has_start_time, &contact->start_time, change->has_start_time, change->start_time);
    return contact->has_name || contact->has_venue || contact->has_start_time || contact->has_telephone ||
           contact->has_email || contact->has_language;
}

bool contact_equal (const struct contact *a, const struct contact *b)
{
    return bytes_equal (a->name, b->name) && bytes_equal (a->telephone, b->telephone) &&
           bytes_equal (a->email, b->email) && bytes_equal (a->language, b->language) &&
           bytes_equal (a->venue, b->venue) && bytes_equal (a->start_time, b->start_time);
}

struct bytes contact_name_in_note (struct bytes note, struct bytes *rest)
{
    const size_t start = sizeof NOTE_MARK - 1, end_len = sizeof NOTE_END - 1;
    if (rest != NULL)
        *rest = note;
    if (note.len <= start || memcmp (note.data, NOTE_MARK, start) != 0)
        return (struct bytes){0};
    size_t end = start;
    while (end < note.len && (note.len - end < end_len || memcmp (note.data + end, NOTE_END, end_len) != 0))
        end++;
    struct bytes name = trim (bytes_of (note.data + start, end - start));
    if (name.len > NAME_TEXT_LEN_MAX || !codec_utf8_valid (name) ||
        (name.len > 0 && memchr (name.data, 0, name.len) != NULL))
        return (struct bytes){0}; /* a note may be any bytes */
    size_t after = end < note.len ? end + end_len : end;
    if (rest != NULL)
        *rest = bytes_of (note.data + after, note.len - after);
    return name;
}
