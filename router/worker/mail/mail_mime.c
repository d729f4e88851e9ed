/* A mail as SMTP carries it: RFC 5322, 2045, 2046 and 2047. All of it is ASCII, in short lines. */
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "client/documents/document.h"
#include "router/worker/mail/mail.h"

#define LINE_CHARACTERS 76
#define BASE64_LINE_BYTES 57
#define WORD_BYTES 39 /* of an encoded word, so that its line has 76 characters at most */
#define HEADER_TEXT_SIZE 400
/* Neither quoted-printable nor base64 can contain "=_". */
#define MIXED "=_maitred_mixed"
#define ALTERNATIVE "=_maitred_alternative"

/* ---- headers */

static bool needs_encoding (const char *text, size_t len_max)
{
    for (const char *c = text; *c != '\0'; c++)
        if ((unsigned char) *c >= 0x80)
            return true;
    return strstr (text, "=?") != NULL || strlen (text) > len_max;
}

/* Each word ends between two characters. */
static void put_encoded_words (FILE *out, const char *text)
{
    char encoded[2 * WORD_BYTES];
    for (size_t len = strlen (text), at = 0; at < len;) {
        size_t end = at + WORD_BYTES < len ? at + WORD_BYTES : len;
        while (end < len && end > at + 1 && ((unsigned char) text[end] & 0xc0) == 0x80)
            end--;
        sodium_bin2base64 (
            encoded, sizeof encoded, (const unsigned char *) text + at, end - at, sodium_base64_VARIANT_ORIGINAL);
        fprintf (out, "%s=?UTF-8?B?%s?=", at > 0 ? "\r\n " : "", encoded);
        at = end;
    }
}

static void put_subject (FILE *out, const char *subject)
{
    char line[HEADER_TEXT_SIZE];
    mail_one_line (subject, line, sizeof line);
    fputs ("Subject: ", out);
    if (needs_encoding (line, LINE_CHARACTERS - strlen ("Subject: ")))
        put_encoded_words (out, line);
    else
        fputs (line, out);
    fputs ("\r\n", out);
}

static void put_from (FILE *out, const char *name, const char *address)
{
    char line[HEADER_TEXT_SIZE];
    mail_one_line (name, line, sizeof line);
    fputs ("From:", out);
    if (needs_encoding (line, sizeof line)) {
        fputc (' ', out);
        put_encoded_words (out, line);
        fputs ("\r\n", out);
    } else if (line[0] != '\0') {
        fputs (" \"", out);
        for (const char *c = line; *c != '\0'; c++)
            fprintf (out, "%s%c", *c == '"' || *c == '\\' ? "\\" : "", *c);
        fputc ('"', out);
    }
    fprintf (out, " <%s>\r\n", address);
}

static void put_headers (FILE *out, const struct mail_about *about, const char *subject)
{
    char date[60];
    time_t now = (time_t) (about->now_ms / 1000);
    struct tm parts;
    gmtime_r (&now, &parts);
    strftime (date, sizeof date, "%a, %d %b %Y %H:%M:%S +0000", &parts);
    /* The address stays the operator's, because only that one passes SPF and DKIM. */
    bool of_business = about->provider != NULL && !mail_is_notification (about->news);
    put_from (out, of_business ? about->provider->provider->name : about->from->name, about->from->address);
    if (about->reply_to != NULL && about->reply_to[0] != '\0')
        fprintf (out, "Reply-To: %s\r\n", about->reply_to);
    fprintf (out, "To: %s\r\nDate: %s\r\nMessage-ID: <%s%s>\r\n", about->to, date, about->key,
        strchr (about->from->address, '@'));
    put_subject (out, subject);
    fprintf (out, "Auto-Submitted: auto-generated\r\nContent-Language: %s\r\nMIME-Version: 1.0\r\n",
        mail_word (about->language, MAIL_WORD_LANGUAGE));
}

/* ---- parts */

static void put_quoted_printable (FILE *out, const char *text)
{
    size_t column = 0;
    for (const unsigned char *c = (const unsigned char *) text; *c != '\0'; c++) {
        if (*c == '\r' || *c == '\n') {
            c += c[0] == '\r' && c[1] == '\n';
            fputs ("\r\n", out);
            column = 0;
            continue;
        }
        bool ends_line = c[1] == '\r' || c[1] == '\n' || c[1] == '\0';
        bool literal = (*c > ' ' && *c < 0x7f && *c != '=') || (*c == ' ' && !ends_line);
        size_t width = literal ? 1 : 3;
        if (column + width >= LINE_CHARACTERS) {
            fputs ("=\r\n", out);
            column = 0;
        }
        if (literal)
            fputc (*c, out);
        else
            fprintf (out, "=%02X", *c);
        column += width;
    }
}

static void put_alternative (FILE *out, const char *subtype, const char *text)
{
    fprintf (out,
        "\r\n--" ALTERNATIVE "\r\nContent-Type: text/%s; charset=utf-8\r\n"
        "Content-Transfer-Encoding: quoted-printable\r\n\r\n",
        subtype);
    put_quoted_printable (out, text);
}

static void put_attachment (FILE *out, const char *type, const char *name, const char *text)
{
    char line[2 * BASE64_LINE_BYTES];
    fprintf (out,
        "\r\n--" MIXED "\r\nContent-Type: %s\r\n"
        "Content-Disposition: attachment; filename=\"%s\"\r\nContent-Transfer-Encoding: base64\r\n\r\n",
        type, name);
    for (size_t len = strlen (text), at = 0; at < len; at += BASE64_LINE_BYTES) {
        sodium_bin2base64 (line, sizeof line, (const unsigned char *) text + at,
            len - at < BASE64_LINE_BYTES ? len - at : BASE64_LINE_BYTES, sodium_base64_VARIANT_ORIGINAL);
        fprintf (out, "%s\r\n", line);
    }
}

/* False: no memory. */
static bool put_invoice (FILE *out, const struct invoice *invoice, bool as_ubl)
{
    char *text = NULL;
    size_t len = 0;
    FILE *file = open_memstream (&text, &len);
    if (file == NULL)
        return false;
    bool good = true;
    if (as_ubl)
        good = document_ubl (file, invoice);
    else
        document_html (file, invoice);
    good = fclose (file) == 0 && good;
    if (good)
        put_attachment (out, as_ubl ? "application/xml" : "text/html; charset=utf-8",
            document_file_name (invoice, as_ubl ? "xml" : "html").s, text);
    free (text);
    return good;
}

static char *assemble (
    const struct mail_about *about, const struct mail_body *body, const char *html, const char *calendar)
{
    char *mail = NULL;
    size_t len = 0;
    FILE *out = open_memstream (&mail, &len);
    if (out == NULL)
        return NULL;
    put_headers (out, about, body->subject);
    const struct invoice *invoice = about->invoice;
    bool is_mixed = calendar[0] != '\0' || invoice != NULL;
    if (is_mixed)
        fputs ("Content-Type: multipart/mixed; boundary=\"" MIXED "\"\r\n\r\n--" MIXED "\r\n", out);
    fputs ("Content-Type: multipart/alternative; boundary=\"" ALTERNATIVE "\"\r\n", out);
    put_alternative (out, "plain", body->text);
    put_alternative (out, "html", html);
    fputs ("\r\n--" ALTERNATIVE "--\r\n", out);
    if (calendar[0] != '\0')
        put_attachment (out, "text/calendar; charset=utf-8; method=PUBLISH", "booking.ics", calendar);
    bool good = invoice == NULL || (put_invoice (out, invoice, false) &&
                                       (document_ubl_obstacle (invoice) != NULL || put_invoice (out, invoice, true)));
    if (is_mixed)
        fputs ("--" MIXED "--\r\n", out);
    mail = mail_stream_close (out, &mail);
    if (good)
        return mail;
    free (mail);
    return NULL;
}

char *mail_text (const struct mail_about *about)
{
    struct mail_body body;
    if (!mail_body_write (about, &body))
        return NULL;
    char *html = mail_html (about, &body), *calendar = mail_calendar (about);
    char *mail = html != NULL && calendar != NULL ? assemble (about, &body, html, calendar) : NULL;
    free (calendar);
    free (html);
    free (body.text);
    return mail;
}
