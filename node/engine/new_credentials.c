/* What a login and a password must be like to be taken anew. Looked at here, where the password is still there to be seen; those
 * that exist go on. */
#include <stdio.h>
#include <string.h>
#include <zxcvbn.h>

#include "node/engine/engine_internal.h"
#include "schemas/generated/auth.h"
#include "schemas/runtime/hidden.h"

#define PASSWORD_CHARACTERS_MIN 4 /* programs of the first release register people with short words */
#define STRONG_CHARACTERS_MIN 10
#define STRONG_BITS_MIN 26.6 /* 100 million guesses: a score of 3 in zxcvbn */
#define RATED_BYTES_MAX 20   /* zxcvbn's time grows exponentially with the length of a repetitive text */
#define FOLDED_SIZE 1024
#define STAND_IN "you"
#define WORD_LETTERS_MAX 13
#define WORD_LETTER_BITS 1.2 /* a word of ten letters counts as one of the 4,000 most common */

/* Text that the codec has read is well-formed UTF-8. */
static uint32_t next_character (struct bytes text, size_t *at)
{
    uint8_t first = text.data[(*at)++];
    uint32_t character = first < 0x80   ? first
                         : first < 0xe0 ? first & 0x1f
                         : first < 0xf0 ? first & 0x0f
                                        : first & 0x07;
    while (*at < text.len && (text.data[*at] & 0xc0) == 0x80)
        character = character << 6 | (text.data[(*at)++] & 0x3f);
    return character;
}

static bool is_visible (struct bytes login)
{
    for (size_t at = 0; at < login.len;) {
        uint32_t character = next_character (login, &at);
        bool joiner = character == 0x200c || character == 0x200d;             /* texts need them, logins do not */
        if (joiner || (character >= 0x80 && character_is_hidden (character))) /* the shard's leader looks at the rest */
            return false;
    }
    return true;
}

static bool is_long (struct bytes password, size_t characters_min)
{
    size_t characters = 0;
    for (size_t at = 0; at < password.len; characters++)
        next_character (password, &at);
    return characters >= characters_min;
}

/* zxcvbn would not recognise a login that the cut divides, so a short word that it knows stands in for it. */
static void cut_for_rating (const char *login, struct bytes password, char text[RATED_BYTES_MAX + 1])
{
    size_t login_len = strlen (login), len = 0;
    for (size_t at = 0; at < password.len && len < RATED_BYTES_MAX;) {
        const char *rest = (const char *) password.data + at;
        bool is_divided = login_len > 2 * strlen (STAND_IN) && len + login_len > RATED_BYTES_MAX &&
                          at + login_len <= password.len && strncasecmp (rest, login, login_len) == 0;
        size_t part = is_divided ? strlen (STAND_IN) : 1;
        for (size_t i = 0; i < part && len < RATED_BYTES_MAX; i++)
            text[len++] = (is_divided ? STAND_IN : rest)[i];
        at += is_divided ? login_len : 1;
    }
    text[len] = '\0';
}

static bool is_letter (char c)
{
    return (c & 0x80) != 0 || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
}

/* The number of letters, or 0 if they look random: few are vowels, or their case is mixed. Other scripts than ASCII count as
 * vowels if they are alphabets, whose letters have two bytes. */
static size_t word_letters (struct bytes word)
{
    size_t letters = 0, vowels = 0, capitals = 0, small = 0;
    for (size_t at = 0; at < word.len; letters++) {
        uint32_t c = next_character (word, &at);
        if (c >= 0x800)
            return 0;
        vowels += c >= 0x80 || strchr ("aeiouy", (int) (c | 0x20)) != NULL;
        capitals += letters > 0 && c <= 'Z';
        small += letters > 0 && c >= 'a' && c <= 'z';
    }
    return 5 * vowels >= letters && (capitals == 0 || small == 0) && letters <= WORD_LETTERS_MAX ? letters : 0;
}

/* zxcvbn knows only English, and rates a word of another language like random letters. This guess also takes some
 * random letters for a word, so it is made only on request: a person can choose again, and a program cannot. */
static bool is_decorated_word (struct bytes password)
{
    const char *text = (const char *) password.data;
    char rest[RATED_BYTES_MAX + 1] = "";
    size_t begin = 0, end = 0, len = 0;
    for (size_t at = 0; at < password.len; at++) {
        if (is_letter (text[at]) ? end > 0 && end < at : len == RATED_BYTES_MAX)
            return false;
        if (is_letter (text[at])) {
            begin = end == 0 ? at : begin;
            end = at + 1;
        } else {
            rest[len++] = text[at];
        }
    }
    size_t letters = word_letters (bytes_of (text + begin, end - begin));
    double rest_bits = rest[0] != '\0' ? ZxcvbnMatch (rest, NULL, NULL) : 0;
    return letters > 0 && (double) letters * WORD_LETTER_BITS + rest_bits < STRONG_BITS_MIN;
}

/* zxcvbn rates bytes, so each character becomes one. The full-width forms become the ASCII that they show. */
static const char *fold (struct bytes text, char *out, size_t size)
{
    size_t len = 0;
    for (size_t at = 0; at < text.len && len + 1 < size;) {
        uint32_t c = next_character (text, &at);
        out[len++] = (char) (c < 0x80 ? c : c >= 0xff01 && c <= 0xff5e ? c - 0xfee0 : 0x80 + c % 127);
    }
    out[len] = '\0';
    return out;
}

static bool begins_strongly (struct bytes login, const char *folded)
{
    static const char *const common[] = {"maitred", "passwort", "willkommen", "mot de passe", "motdepasse", "bienvenue",
        "contraseña", "bienvenido", "パスワード"};
    enum { COMMON = sizeof common / sizeof *common };
    char name[LOGIN_LEN_MAX + 1], start[RATED_BYTES_MAX + 1], text[RATED_BYTES_MAX + 1];
    char words[COMMON][RATED_BYTES_MAX + 1];
    const char *known[COMMON + 3] = {fold (login, name, sizeof name), fold (login, start, sizeof start)};
    for (size_t i = 0; i < COMMON; i++)
        known[i + 2] = fold (bytes_text (common[i]), words[i], sizeof words[i]);
    cut_for_rating (name, bytes_text (folded), text);
    return text[0] != '\0' && ZxcvbnMatch (text, known, NULL) >= STRONG_BITS_MIN;
}

static bool is_strong (struct bytes login, struct bytes password)
{
    char folded[FOLDED_SIZE] = "";
    const char *later_words = strchr (fold (password, folded, sizeof folded) + RATED_BYTES_MAX, ' ');
    return is_long (password, STRONG_CHARACTERS_MIN) &&
           (begins_strongly (login, folded) || (later_words != NULL && begins_strongly (login, later_words + 1)));
}

bool new_credentials_fine (
    struct core *core, const struct method *method, struct bytes body, struct route_answer *refusal)
{
    struct bytes login, password;
    bool checks = method->number == METHOD_NUMBER_AUTH_CHECK_PASSWORD, refuses_words = false;
    arena_reset (&core->arena);
    if (method->number == METHOD_NUMBER_AUTH_REGISTER) {
        struct register_request request;
        if (codec_decode (&register_request_type, body, CODEC_LENIENT, &core->arena, &request, NULL) != STATUS_OK)
            return true; /* the shard's leader says what is wrong with it */
        login = request.login;
        password = request.password;
    } else if (method->number == METHOD_NUMBER_AUTH_CHANGE_PASSWORD ||
               method->number == METHOD_NUMBER_AUTH_REDEEM_RESET) {
        struct change_password_request request;
        if (codec_decode (&change_password_request_type, body, CODEC_LENIENT, &core->arena, &request, NULL) !=
            STATUS_OK)
            return true;
        login = request.login;
        password = request.new_password;
    } else if (method->number == METHOD_NUMBER_AUTH_RESET_PASSWORD) {
        struct reset_password_request request;
        if (codec_decode (&reset_password_request_type, body, CODEC_LENIENT, &core->arena, &request, NULL) != STATUS_OK)
            return true;
        login = request.login;
        password = request.password;
    } else if (checks) {
        struct check_password_request request;
        if (codec_decode (&check_password_request_type, body, CODEC_LENIENT, NULL, &request, NULL) != STATUS_OK) {
            *refusal = (struct route_answer){.status = STATUS_INVALID_ARGUMENT,
                .reason = "BAD_REQUEST",
                .message = "the request does not follow the schema; send a login and a password"};
            return false;
        }
        login = request.login;
        password = request.password;
        refuses_words = request.has_refuse_words && request.refuse_words;
    } else {
        return true;
    }
    if (method->number == METHOD_NUMBER_AUTH_REGISTER && !is_visible (login))
        *refusal = (struct route_answer){.status = STATUS_INVALID_ARGUMENT,
            .reason = "BAD_LOGIN",
            .message = "the login has a character that nobody sees, so that it looks like another one; leave it out"};
    else if (((checks || core->config.strong_passwords) && !is_strong (login, password)) ||
             (refuses_words && is_decorated_word (password)))
        *refusal = (struct route_answer){.status = STATUS_INVALID_ARGUMENT,
            .reason = "BAD_PASSWORD",
            .message = "this password has fewer than 10 characters or is easy to guess; use several unrelated words"};
    else if (!is_long (password, PASSWORD_CHARACTERS_MIN))
        *refusal = (struct route_answer){.status = STATUS_INVALID_ARGUMENT,
            .reason = "BAD_PASSWORD",
            .message = "a new password needs at least 4 characters; some words in a row are easy to remember"};
    else
        return true;
    return false;
}
