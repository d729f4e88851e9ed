/* How the contract looks over HTTP and JSON: which route leads to which method, and how a person writes each field.
 *
 * Room: schemas/runtime, pure. The tables themselves are schemas/generated/web.h. Thread safety: immutable tables.
 */
#ifndef MAITRED_SCHEMAS_RUNTIME_WEB_H
#define MAITRED_SCHEMAS_RUNTIME_WEB_H

#include "schemas/runtime/method.h"

/* A bucket is written as its offer counts: a night as a date, an hour as a time in UTC, anything else as its number. A
 * span of buckets is written `from` and `to`, and `to` is the first one that no longer belongs to it. */
enum web_form {
    WEB_PLAIN,      /* as its kind says */
    WEB_TIME,       /* milliseconds since 1970: ISO 8601 */
    WEB_SET,        /* bits of an enumeration: an array of their names */
    WEB_TOKEN,      /* opaque bytes: base64url */
    WEB_ZONE,       /* a time zone: its name */
    WEB_METADATA,   /* a list of metadata entries: one object */
    WEB_DAY,        /* a day of a calendar: a date */
    WEB_BUCKET,     /* one bucket */
    WEB_FROM,       /* the first bucket of a span */
    WEB_TO_BY_LAST, /* its last one, inclusive */
    WEB_TO_BY_COUNT /* how many there are */
};

struct web_type;

struct web_field {
    const char *name; /* in JSON */
    size_t name_len;
    const char *doc; /* its sentence in the schema */
    enum web_form form;
    const struct codec_enum *set; /* WEB_SET */
    const struct web_type *type;  /* of a map */
};

struct web_type {
    const struct codec_type *codec;
    const struct web_field *fields; /* codec->field_count, in the same order */
    const char *doc;
    /* The fields with these names, which say how its buckets are counted: each one's index plus one, or 0. */
    uint8_t bucket_kind, offer, entity;
};

/* One door to a method. What it does not use is NULL. */
struct web_route {
    const char *name; /* "list_offers" */
    const char *doc;
    const char *verb; /* "GET" */
    const char *path; /* "/v1/offers/{id}": names are those of the request's fields in JSON */
    uint32_t method;  /* number */
    const struct web_type *request, *reply;
    const char *fixed_name, *fixed_value; /* a field that the route itself sets, by its name in JSON */
    const char *word_name;                /* a plain number that is written as one of `words` here */
    const struct codec_enum *words;
    const char *made;   /* an id that is made where the caller names none, by its C name */
    const char *beside; /* and placed with this one: the C path of an id, of a group, or "" for nowhere */
    const char *result; /* C name of the reply's field that is answered, "" for the whole reply */
};

#endif
