/* What the CDDL files say: rules, as parsed and as resolved.
 *
 * Room: schemas/codegen. Ownership: everything lives until gen_release.
 *
 * The subset, all else is refused with file and line:
 *   rule     = map | enumeration | type | method, one name each over all files
 *   map      = { [?] &(name: key) => type, ... }           keys ascending
 *   enum     = &(name: value, ...)                         values ascending
 *   type     = uint | int | bool | a..b | n | tstr .size n | tstr .size (a..b) | bstr ... | rule | [min*max type]
 *   method-x = [ "service.Name", number, request-map, reply-map, "class", "route" ]
 * An optional member's type and a method may end in .feature "rules-N" (RFC 9165): used only where rules N are in force.
 * An optional member's type may instead end in .feature "stored-only" or "reply-only", or have both marks as a name and
 * a detail: .feature ["rules-N", "stored-only"]. No request may contain such a member, at any depth.
 *   web-x    = [ "GET /v1/things/{id}", "service.Name", "words", "field of the reply, or nothing for all of it" ]
 *              words: name=value sets a field, name:enumeration writes a number as a word, name@path makes an id beside another
 */
#ifndef MAITRED_SCHEMAS_CODEGEN_MODEL_H
#define MAITRED_SCHEMAS_CODEGEN_MODEL_H

#include <stddef.h>
#include <stdint.h>

#include "schemas/codegen/lexer.h"
#include "schemas/codegen/text.h"

#define MAP_DEPTH_MAX 8    /* CODEC_DEPTH_MAX of schemas/runtime/codec.h */
#define MAP_FIELDS_MAX 128 /* CODEC_FIELDS_MAX */
#define ROUTE_STEPS_MAX 4  /* METHOD_ROUTE_STEPS_MAX of schemas/runtime/method.h */
#define RULE_BUCKETS 4096
#define ENCODED_MAX (UINT64_C (1) << 32)

enum shape_kind {
    SHAPE_UINT,
    SHAPE_INT,
    SHAPE_BOOL,
    SHAPE_BYTES,
    SHAPE_TEXT,
    SHAPE_ID,
    SHAPE_ENUM,
    SHAPE_MAP,
};

/* A type with every name looked up. */
struct shape {
    enum shape_kind kind;
    uint64_t min, max; /* value (two's complement for SHAPE_INT) or length */
    bool array;
    uint64_t count_min, count_max;
    bool secret;
    struct rule *rule; /* SHAPE_ENUM, SHAPE_MAP */
};

/* A type as written. */
struct expression {
    const char *name; /* a rule's, or NULL: then shape holds all but the element of an array */
    struct shape shape;
    struct expression *element; /* array */
    int line;
};

/* enum codec_only of schemas/runtime/codec.h */
enum member_only {
    MEMBER_EVERYWHERE,
    MEMBER_STORED_ONLY,
    MEMBER_REPLY_ONLY,
};

struct member {
    const char *name; /* as written */
    uint64_t key;     /* or the value of an enumeration */
    bool optional;
    struct expression *type;
    struct shape shape;  /* resolved */
    const char *comment; /* as written beside it */
    const char *doc;     /* the same, after its mark as stored-only or reply-only */
    uint64_t rules;      /* .feature "rules-N"; 0: always there */
    enum member_only only;
    bool personal; /* .feature "personal": erasure removes it */
    int line;
};

enum rule_kind {
    RULE_ALIAS,
    RULE_MAP,
    RULE_ENUM,
    RULE_METHOD,
    RULE_WEB,
};

struct method_rule {
    const char *name, *request_name, *reply_name, *method_class, *route;
    uint64_t number;
    struct rule *request, *reply;
    const char *route_kind; /* "ROUTE_NONE", ... */
    uint32_t steps[ROUTE_STEPS_MAX];
    size_t steps_count;
    uint64_t rules;
};

/* A route of HTTP: see struct web_route of schemas/runtime/web.h. */
struct web_rule {
    const char *verb, *path, *method_name, *words, *result;
    const struct rule *method;
    const char *fixed_name, *fixed_value, *word_name, *made, *beside; /* NULL: not used */
    const struct rule *word_type;
};

struct rule {
    enum rule_kind kind;
    const char *name, *name_c, *name_upper;
    struct rule *next_by_name;
    const struct source *source;
    const char *doc;
    int line;
    int visiting; /* 1 while being resolved: meeting it again is a recursion */
    bool resolved;
    bool emitted;
    bool in_request;                       /* a request contains this map; set by docs_run */
    const char *part;                      /* of maitred.h: the only service that uses it, or "common" */
    struct expression *type;               /* alias */
    struct member members[MAP_FIELDS_MAX]; /* map, enumeration */
    size_t members_count;
    struct shape shape; /* alias, resolved */
    struct method_rule method;
    struct web_rule web;
    bool has_secret, uses_arena;
    uint64_t rules; /* the highest of any member, here or in a map below */
    uint32_t depth;
    uint64_t encoded_max;
};

struct model {
    const char *folder; /* where #include finds the generated files */
    const char *prefix; /* of the symbols of frozen tables, which link beside the current ones; else NULL */
    struct source *sources;
    size_t sources_count;
    struct rule **rules; /* in the order of files and lines */
    size_t rules_count, rules_size;
    struct rule *by_name[RULE_BUCKETS]; /* a hash table, chained by rule.next_by_name */
    struct rule **methods;              /* ascending numbers */
    size_t methods_count;
};

/* Reads the rules of one lexed source into the model. */
void parser_run (struct model *model, const struct source *source);

/* Looks every name up, checks every rule, computes sizes, sorts the methods. */
void resolve_run (struct model *model);

/* Looks up what the web rules name; after resolve_run. */
void web_run (struct model *model);

/* Refuses a public field that has no sentence; after resolve_run. */
void docs_run (struct model *model);

/* A token for the web stands behind the plain one, and has its name and place in JSON. */
bool web_replaces (const struct model *model, const struct member *member);
/* How a field is called and written in JSON. The C name of an enum web_form. */
const char *web_name (const struct model *model, const struct rule *map, const struct member *member);
const char *web_form (const struct model *model, const struct rule *map, const struct member *member);

/* The enumeration whose bits a type like role-set holds, or NULL. */
const struct rule *web_set (const struct model *model, const struct member *member);

/* The route of the method that generates an id, or NULL. */
const struct web_rule *web_creation (const struct model *model, const struct rule *method);

/* The index in model.by_name. Names that are spelt alike in C have the same one. */
size_t model_bucket (const char *name);

/* The rule of that name, or NULL. */
struct rule *model_find (const struct model *model, const char *name);

struct generated_file {
    const char *name;
    struct text text;
};

/* The first line of every generated file. */
#define GENERATED_BANNER "/* Made by maitred_codegen from the CDDL files. Do not edit: change those files. */\n"

/* The banner and the include guard of the header `stem`.h. */
void emit_header_start (const struct model *model, const char *stem, struct text *out);
/* Gives an external symbol the model's prefix, if it has one. Call it before the symbol is declared. */
void emit_prefix (const struct model *model, const char *symbol, struct text *out);

/* The generated files, whole. */
void emit_types_header (const struct model *model, const struct source *source, struct text *out);
void emit_types_source (const struct model *model, const struct source *source, struct text *out);
void emit_methods_header (const struct model *model, struct text *out);
void emit_methods_source (const struct model *model, struct text *out);
void emit_docs_header (const struct model *model, struct text *out);
void emit_docs_source (const struct model *model, struct text *out);
void emit_web_header (const struct model *model, struct text *out);
void emit_web_source (const struct model *model, struct text *out);
/* maitred.h and its parts, ended by a NULL name. Call it after all others, because it marks the rules anew. */
struct generated_file *emit_client_headers (const struct model *model, const char *reasons);
/* The `reasons` of that header, from the text of the Markdown page at `path`. */
void emit_reasons (const char *path, const char *page, struct text *out);
void emit_schema_header (const struct model *model, struct text *out);
void emit_schema_source (const struct model *model, struct text *out);

/* "must be 1..366", for the error message of a shape (or of one element of an array). */
const char *shape_expected (const struct shape *shape);

#endif
