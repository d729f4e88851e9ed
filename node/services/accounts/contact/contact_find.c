#include "node/services/accounts/contact/contact_find.h"

#include <stdio.h>
#include <utf8proc.h>

#include "schemas/runtime/reference.h"

#define FOLDED_MAX 18        /* code points that one can become: the compatibility form of U+FDFA */
#define QUERY_DIGITS_MIN 3   /* fewer would match most telephone numbers */
#define NUMBER_DIGITS_MIN 7  /* a number with fewer is not taken for the national form of another */
#define NUMBER_DIGITS_MAX 15 /* E.164 */
#define REPLACEMENT 0xfffd

/* Code points, or the values of digits. */
struct folded {
    int32_t *at;
    size_t count;
};

/* Takes the first code point off the text. A note may be any bytes. */
static int32_t next_point (struct bytes *text)
{
    int32_t point;
    utf8proc_ssize_t len = utf8proc_iterate (text->data, (utf8proc_ssize_t) text->len, &point);
    size_t taken = len > 0 ? (size_t) len : 1;
    *text = bytes_of (text->data + taken, text->len - taken);
    return len > 0 ? point : REPLACEMENT;
}

/* Lower-case letters that Unicode does not decompose, as people type them on a keyboard that lacks them. */
static const char *plain_spelling (int32_t point)
{
    static const struct {
        int32_t point;
        const char *plain;
    } letters[] = {{0xe6, "ae"}, {0xf0, "d"}, {0xf8, "o"}, {0xfe, "th"}, {0x111, "d"}, {0x127, "h"}, {0x131, "i"},
        {0x142, "l"}, {0x153, "oe"}, {0x167, "t"}};
    for (size_t i = 0; i < sizeof letters / sizeof *letters; i++)
        if (letters[i].point == point)
            return letters[i].plain;
    return NULL;
}

static void append (struct folded *folded, int32_t point)
{
    const char *plain = point >= 0x80 && point < 0x180 ? plain_spelling (point) : NULL;
    if (point == ' ' || (point >= '\t' && point <= '\r')) {
        if (folded->count > 0 && folded->at[folded->count - 1] != ' ')
            folded->at[folded->count++] = ' ';
    } else if (plain == NULL) {
        folded->at[folded->count++] = point;
    } else {
        for (; *plain != '\0'; plain++)
            folded->at[folded->count++] = (unsigned char) *plain;
    }
}

#define KNOWN_POINTS 64
#define DECOMPOSE_WORK UINT64_C (25)

/* The decomposition of a code point. Texts repeat few of them, and each look-up in the Unicode tables is slow. */
struct decomposed {
    int32_t point, count, points[FOLDED_MAX];
};

static void decompose (int32_t point, struct decomposed *out)
{
    const utf8proc_option_t options =
        UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_STRIPMARK | UTF8PROC_IGNORE | UTF8PROC_LUMP;
    int boundary = 0;
    utf8proc_ssize_t count = utf8proc_decompose_char (point, out->points, FOLDED_MAX, options, &boundary);
    if (count < 0 || count > FOLDED_MAX) {
        out->points[0] = point;
        count = 1;
    }
    out->point = point;
    out->count = (int32_t) count;
    meter_charge (DECOMPOSE_WORK * (uint64_t) (count + 1));
}

static bool is_umlaut (int32_t point)
{
    return (point | 0x20) == 0xe4 || (point | 0x20) == 0xf6 || (point | 0x20) == 0xfc || point == 0x308;
}

/* Without case, accents and repeated white space; typographic apostrophes, hyphens and spaces become the plain ones. */
static struct folded fold_as (struct service_call *call, struct bytes text, bool spells_umlauts)
{
    /* Only code points of two bytes or more expand, and `append` at most doubles each result. */
    struct folded folded = {.at = service_alloc (call, (text.len * FOLDED_MAX + 1) * sizeof (int32_t))};
    struct decomposed known[KNOWN_POINTS];
    for (size_t i = 0; i < KNOWN_POINTS; i++)
        known[i].point = 0;
    meter_add (3 * text.len);
    while (text.len > 0) {
        int32_t point = next_point (&text);
        if (point < 0x80) {
            append (&folded, point >= 'A' && point <= 'Z' ? point - 'A' + 'a' : point);
            continue;
        }
        struct decomposed *found = &known[point % KNOWN_POINTS];
        if (found->point != point)
            decompose (point, found);
        for (int32_t i = 0; i < found->count; i++)
            append (&folded, found->points[i]);
        if (spells_umlauts && is_umlaut (point) && folded.count > 0)
            append (&folded, 'e');
    }
    if (folded.count > 0 && folded.at[folded.count - 1] == ' ')
        folded.count--;
    meter_charge (2 * folded.count);
    return folded;
}

static struct folded fold (struct service_call *call, struct bytes text)
{
    return fold_as (call, text, false);
}

static bool contains (struct folded text, struct folded word)
{
    meter_charge (text.count);
    for (size_t at = 0; word.count > 0 && at + word.count <= text.count; at++) {
        if (text.at[at] != word.at[0])
            continue;
        meter_charge (4 + word.count / 8);
        if (memcmp (text.at + at, word.at, word.count * sizeof *word.at) == 0)
            return true;
    }
    return false;
}

bool contact_find_words (struct service_call *call, struct bytes query, const struct bytes *texts, size_t count)
{
    maitre_assert (call->index == 0); /* not in a log entry */
    size_t mark = call->arena->used;
    struct folded words = fold (call, query), *folded = service_alloc (call, count * sizeof *folded);
    for (size_t i = 0; i < count; i++)
        folded[i] = fold (call, texts[i]);
    bool found = true;
    for (size_t at = 0; found && at < words.count;) {
        struct folded word = {.at = words.at + at};
        while (at + word.count < words.count && word.at[word.count] != ' ')
            word.count++;
        found = false;
        for (size_t i = 0; !found && i < count; i++)
            found = contains (folded[i], word);
        at += word.count + 1;
    }
    call->arena->used = mark;
    return found;
}

/* ---- telephone numbers */

/* The digits of any script. *letters: the text also has letters. */
static struct folded digits_of (struct service_call *call, struct bytes text, bool *letters)
{
    struct folded digits = {.at = service_alloc (call, (text.len + 1) * sizeof (int32_t))};
    *letters = false;
    while (text.len > 0) {
        if (text.len >= 3 && memcmp (text.data, "(0)", 3) == 0) { /* +44 (0)20 ... */
            text = bytes_of (text.data + 3, text.len - 3);
            continue;
        }
        int32_t point = next_point (&text), zero = point;
        utf8proc_category_t category = utf8proc_category (point);
        *letters = *letters || (category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_LO);
        if (category != UTF8PROC_CATEGORY_ND)
            continue;
        while (utf8proc_category (zero - 1) == UTF8PROC_CATEGORY_ND) /* Unicode has digits in runs from 0 to 9 */
            zero--;
        digits.at[digits.count++] = (point - zero) % 10;
    }
    return digits;
}

/* Leading zeros are a trunk or an international prefix, which the other form of the number lacks. */
static struct folded without_prefix (struct folded digits)
{
    while (digits.count > 0 && digits.at[0] == 0)
        digits = (struct folded){digits.at + 1, digits.count - 1};
    return digits;
}

uint64_t contact_find_telephone (struct service_call *call, struct bytes telephone)
{
    bool letters;
    const struct folded digits = without_prefix (digits_of (call, telephone, &letters));
    uint64_t number = 0;
    for (size_t i = 0; digits.count >= NUMBER_DIGITS_MIN && digits.count <= NUMBER_DIGITS_MAX && i < digits.count; i++)
        number = 10 * number + (uint64_t) digits.at[i];
    return number;
}

static bool has_number (struct service_call *call, struct bytes telephone, struct bytes query)
{
    bool letters;
    struct folded wanted = digits_of (call, query, &letters);
    if (letters || wanted.count < QUERY_DIGITS_MIN)
        return false;
    struct folded number = digits_of (call, telephone, &letters);
    if (contains (number, wanted))
        return true;
    wanted = without_prefix (wanted);
    number = without_prefix (number);
    return wanted.count >= NUMBER_DIGITS_MIN && number.count >= NUMBER_DIGITS_MIN &&
           (contains (number, wanted) || contains (wanted, number));
}

/* ---- records */

/* Müller is found as "muller" and as "mueller", and Mueller as "müller". */
static bool has_name (struct service_call *call, struct bytes name, struct bytes query)
{
    size_t mark = call->arena->used;
    bool found = contains (fold (call, name), fold (call, query)) ||
                 contains (fold_as (call, name, true), fold_as (call, query, true));
    call->arena->used = mark;
    return found;
}

static bool matches (struct service_call *call, const struct contact *contact, struct bytes note, struct bytes query)
{
    maitre_assert (call->index == 0); /* not in a log entry */
    const struct bytes texts[] = {contact->email, note};
    size_t mark = call->arena->used;
    struct folded word = fold (call, query);
    bool found = has_name (call, contact->name, query) ||
                 (contact->has_telephone && has_number (call, contact->telephone, query));
    for (size_t i = 0; !found && i < sizeof texts / sizeof *texts; i++)
        found = contains (fold (call, texts[i]), word);
    call->arena->used = mark;
    return found;
}

bool contact_find_matches (struct service_call *call, const struct reservation *shown, struct bytes query)
{
    for (size_t i = 0; i < shown->guests_count; i++)
        if (has_name (call, shown->guests[i].name, query))
            return true;
    return reference_is (&shown->reservation, query) ||
           matches (call, &shown->contact, shown->has_note ? shown->note : (struct bytes){0}, query);
}

/* "17" or "#17" */
static bool is_order_number (const struct order *order, struct bytes query)
{
    char text[24];
    snprintf (text, sizeof text, "#%llu", (unsigned long long) order->number);
    return order->has_number && (bytes_equal (query, bytes_text (text)) || bytes_equal (query, bytes_text (text + 1)));
}

bool contact_find_matches_order (struct service_call *call, const struct order *shown, struct bytes query)
{
    return is_order_number (shown, query) || reference_is (&shown->order, query) ||
           matches (call, &shown->contact, shown->has_note ? shown->note : (struct bytes){0}, query);
}

static bool is_decimal (const struct folded *folded, size_t i)
{
    return i < folded->count && folded->at[i] >= '0' && folded->at[i] <= '9';
}

void contact_find_sort_key (struct service_call *call, struct bytes text, uint8_t *key, size_t size)
{
    size_t mark = call->arena->used, used = 0;
    struct folded folded = fold (call, text);
    memset (key, 0, size);
    for (size_t i = 0; i < folded.count; i++) {
        uint8_t bytes[5];
        size_t digits = 0, len = 0;
        while ((i == 0 || !is_decimal (&folded, i - 1)) && digits < 9 && is_decimal (&folded, i + digits))
            digits++;
        if (digits > 0) /* a number begins with its length */
            bytes[len++] = (uint8_t) ('0' + digits);
        len += (size_t) utf8proc_encode_char (folded.at[i], bytes + len);
        for (size_t k = 0; k < len && used < size; k++)
            key[used++] = bytes[k];
    }
    call->arena->used = mark;
}

/* ---- trigrams */

/* False if it spans two words. */
static bool hash_trigram (const int32_t *at, uint16_t *hash)
{
    uint64_t mixed =
        ((uint64_t) at[0] << 42 | (uint64_t) at[1] << 21 | (uint64_t) at[2]) * UINT64_C (0x9e3779b97f4a7c15);
    *hash = (uint16_t) (((mixed ^ mixed >> 32) * UINT64_C (0xbf58476d1ce4e5b9) >> 48) % TRIGRAM_HASHES);
    return at[0] != ' ' && at[1] != ' ' && at[2] != ' ';
}

static void add_trigrams (struct folded text, struct trigram_set *set)
{
    uint16_t hash;
    meter_charge (3 * text.count);
    for (size_t i = 0; i + 3 <= text.count; i++)
        if (hash_trigram (text.at + i, &hash))
            set->bits[hash / 64] |= UINT64_C (1) << hash % 64;
}

static struct trigram_query query_of (struct folded text)
{
    struct trigram_query query = {0};
    for (size_t i = 0; i + 3 <= text.count && query.count < TRIGRAM_QUERY_MAX; i++)
        query.count += hash_trigram (text.at + i, &query.hashes[query.count]);
    return query;
}

void contact_find_add_text (struct service_call *call, struct bytes text, struct trigram_set *set)
{
    size_t mark = call->arena->used;
    add_trigrams (fold (call, text), set);
    add_trigrams (fold_as (call, text, true), set);
    call->arena->used = mark;
}

struct trigram_query contact_find_trigrams (struct service_call *call, struct bytes words)
{
    return query_of (fold (call, words));
}

void contact_find_add_reservation (struct service_call *call, const struct reservation *stored, struct trigram_set *set)
{
    char reference[REFERENCE_LEN + 1];
    bool letters;
    reference_write (&stored->reservation, reference);
    const struct bytes texts[] = {
        bytes_text (reference), stored->contact.name, stored->contact.email, stored->email, stored->note};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        contact_find_add_text (call, texts[i], set);
    add_trigrams (digits_of (call, stored->contact.telephone, &letters), set);
}

static bool add_reading (struct find_query *query, struct folded text)
{
    struct trigram_query reading = query_of (text);
    if (reading.count == 0 || query->count == FIND_READINGS_MAX)
        return false;
    if (query->count == 0 || memcmp (&reading, &query->readings[0], sizeof reading) != 0)
        query->readings[query->count++] = reading;
    return true;
}

/* Of two long numbers either may contain the other, so they share at least one run of the shortest length. */
static bool add_number (struct find_query *query, struct folded digits)
{
    struct folded number = without_prefix (digits);
    if (number.count < NUMBER_DIGITS_MIN)
        return add_reading (query, digits);
    for (size_t i = 0; i + NUMBER_DIGITS_MIN <= number.count; i++)
        if (!add_reading (query, (struct folded){number.at + i, NUMBER_DIGITS_MIN}))
            return false;
    return true;
}

bool contact_find_readings (struct service_call *call, struct bytes query, struct find_query *out)
{
    char reference[REFERENCE_LEN];
    bool letters;
    struct folded digits = digits_of (call, query, &letters);
    out->count = 0;
    return add_reading (out, fold (call, query)) && add_reading (out, fold_as (call, query, true)) &&
           (letters || digits.count < QUERY_DIGITS_MIN || add_number (out, digits)) &&
           (!reference_read (query, reference) ||
               add_reading (out, fold (call, bytes_of (reference, sizeof reference))));
}
