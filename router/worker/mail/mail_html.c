/* The HTML part, made from the text part, so that both always say the same. Everything is escaped, and only the worker's
 * own links become links. It loads only the business's logo, from the site. */
#include <string.h>

#include "router/worker/mail/mail.h"

#define PARAGRAPH "<p style=\"margin:0 0 16px\">"

static void put_escaped (FILE *out, const char *text, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        const char *entity = text[i] == '&'   ? "&amp;"
                             : text[i] == '<' ? "&lt;"
                             : text[i] == '>' ? "&gt;"
                             : text[i] == '"' ? "&quot;"
                                              : NULL;
        if (entity != NULL)
            fputs (entity, out);
        else
            fputc ((unsigned char) text[i] < ' ' ? ' ' : text[i], out);
    }
}

static void put_button (FILE *out, const struct mail_about *about)
{
    fputs ("<a style=\"display:inline-block;margin:8px 0;padding:10px 20px;border-radius:6px;background:#17506b;"
           "color:#ffffff;font-weight:bold;text-decoration:none\" href=\"",
        out);
    put_escaped (out, about->link, strlen (about->link));
    fprintf (out, "\">%s</a>",
        mail_word (about->language, about->news == MAIL_RESET             ? MAIL_WORD_RESET_BUTTON
                                    : mail_is_about_account (about->news) ? mail_subject (about)
                                    : about->news == MAIL_CONFLICTS       ? MAIL_WORD_CONFLICTS_BUTTON
                                    : about->news == MAIL_FEED_FAILING    ? MAIL_WORD_CALENDARS_BUTTON
                                    : about->news == MAIL_DIGEST          ? MAIL_WORD_DIGEST_BUTTON
                                    : about->news == MAIL_MESSAGE         ? MAIL_WORD_NEW_MESSAGE_BUTTON
                                    : about->order != NULL                ? MAIL_WORD_ORDER_BUTTON
                                                                          : MAIL_WORD_BOOKING_BUTTON));
}

static void put_legal_link (FILE *out, const struct mail_about *about)
{
    fputs ("<a href=\"", out);
    put_escaped (out, about->legal_link, strlen (about->legal_link));
    fprintf (out, "\">%s</a>", mail_word (about->language, MAIL_WORD_LEGAL));
}

/* Items are indented by two spaces, and their extras by four. */
static void put_line (FILE *out, const char *line, size_t len)
{
    size_t indent = strspn (line, " ");
    fputs (indent > 2 ? "&emsp;" : indent == 2 ? "<strong>" : "", out);
    put_escaped (out, line + indent, len - indent);
    fputs (indent == 2 ? "</strong>" : "", out);
}

char *mail_html (const struct mail_about *about, const struct mail_body *body)
{
    char *html = NULL;
    size_t html_len = 0;
    FILE *out = open_memstream (&html, &html_len);
    if (out == NULL)
        return NULL;
    fprintf (out,
        "<!DOCTYPE html>\n<html lang=\"%s\">\n<head><meta charset=\"utf-8\">"
        "<meta name=\"viewport\" content=\"width=device-width\"><title>",
        mail_word (about->language, MAIL_WORD_LANGUAGE));
    put_escaped (out, body->subject, strlen (body->subject));
    fputs ("</title></head>\n<body style=\"margin:0;padding:16px;background:#f2f4f5\">\n"
           "<div style=\"max-width:560px;margin:0 auto;padding:24px;border-radius:8px;background:#ffffff;color:#1d2428;"
           "font:16px/1.5 Arial,Helvetica,sans-serif\">\n",
        out);
    if (about->logo_link != NULL) {
        fputs ("<img alt=\"\" height=\"48\" style=\"margin:0 0 16px\" src=\"", out);
        put_escaped (out, about->logo_link, strlen (about->logo_link));
        fputs ("\">\n", out);
    }
    fputs ("<h1 style=\"margin:0 0 16px;font-size:22px\">", out);
    put_escaped (out, body->subject, strlen (body->subject));
    fputs ("</h1>\n", out);
    bool in_paragraph = false;
    for (const char *line = body->text + body->rest_at; *line != '\0';) {
        size_t len = strcspn (line, "\r\n");
        fputs (len == 0 ? (in_paragraph ? "</p>\n" : "") : (in_paragraph ? "<br>\n" : PARAGRAPH), out);
        in_paragraph = len > 0;
        if (about->link != NULL && line == body->text + body->link_at)
            put_button (out, about);
        else if (about->legal_link != NULL && line == body->text + body->legal_at)
            put_legal_link (out, about);
        else
            put_line (out, line, len);
        line += len;
        line += *line == '\r';
        line += *line == '\n';
    }
    fprintf (out, "%s</div>\n</body>\n</html>\n", in_paragraph ? "</p>\n" : "");
    return mail_stream_close (out, &html);
}
