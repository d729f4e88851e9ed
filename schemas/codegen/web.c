/* How the contract is written over HTTP: names and forms of fields by the names of their types, and the web rules. */
#include <string.h>

#include "schemas/codegen/model.h"

/* Whether the member is of that named type, or an array of it, also by another name. */
static bool is_called (const struct model *model, const struct member *member, const char *name)
{
    const struct expression *type = member->type;
    while (type != NULL) {
        if (type->name != NULL && strcmp (type->name, name) == 0)
            return true;
        const struct rule *rule = type->name != NULL ? model_find (model, type->name) : NULL;
        type = rule != NULL && rule->kind == RULE_ALIAS ? rule->type : type->element;
    }
    return false;
}

const struct rule *web_set (const struct model *model, const struct member *member)
{
    const char *name = member->type->name;
    size_t len = name == NULL ? 0 : strlen (name);
    if (len <= 4 || strcmp (name + len - 4, "-set") != 0)
        return NULL;
    const struct rule *rule = model_find (model, gen_copy (name, len - 4));
    return rule != NULL && rule->kind == RULE_ENUM ? rule : NULL;
}

static const struct member *find_member (const struct rule *map, const char *name)
{
    for (size_t i = 0; i < map->members_count; i++) {
        if (strcmp (name_c (map->members[i].name), name) == 0)
            return &map->members[i];
    }
    return NULL;
}

static bool begins_span (const struct rule *map, const char *name)
{
    if (strcmp (name, "first_bucket") == 0)
        return find_member (map, "last_bucket") != NULL;
    return strcmp (name, "first") == 0;
}

/* "last" and "count" close a span only where one begins. */
static bool ends_span (const struct model *model, const struct rule *map, const char *name)
{
    const struct member *first = find_member (map, strcmp (name, "last_bucket") == 0 ? "first_bucket" : "first");
    return first != NULL && is_called (model, first, "bucket-number");
}

const char *web_form (const struct model *model, const struct rule *map, const struct member *member)
{
    const char *name = name_c (member->name);
    bool bucket = is_called (model, member, "bucket-number");
    if (is_called (model, member, "time-ms"))
        return "WEB_TIME";
    if (is_called (model, member, "day-number"))
        return "WEB_DAY";
    if (is_called (model, member, "page-token") || is_called (model, member, "event-cursor"))
        return "WEB_TOKEN";
    if (is_called (model, member, "time-zone"))
        return "WEB_ZONE";
    if (is_called (model, member, "metadata-entry"))
        return "WEB_METADATA";
    if (web_set (model, member) != NULL)
        return "WEB_SET";
    if (bucket && begins_span (map, name))
        return "WEB_FROM";
    if (bucket && (strcmp (name, "last") == 0 || strcmp (name, "last_bucket") == 0) && ends_span (model, map, name))
        return "WEB_TO_BY_LAST";
    if (strcmp (name, "count") == 0 && ends_span (model, map, name))
        return "WEB_TO_BY_COUNT";
    return bucket ? "WEB_BUCKET" : "WEB_PLAIN";
}

static bool ends_in (const char *name, size_t len, const char *end)
{
    size_t end_len = strlen (end);
    return len >= end_len && memcmp (name + len - end_len, end, end_len) == 0;
}

/* created_ms is written created_at; at_ms, accept_by_ms and log_time_ms only lose their unit. */
static const char *time_name (const char *name)
{
    size_t len = strlen (name);
    if (!ends_in (name, len, "_ms"))
        return name;
    len -= 3;
    bool whole = ends_in (name, len, "at") || ends_in (name, len, "by") || ends_in (name, len, "time");
    return gen_format ("%.*s%s", (int) len, name, whole ? "" : "_at");
}

bool web_replaces (const struct model *model, const struct member *member)
{
    return is_called (model, member, "secret-web-token");
}

const char *web_name (const struct model *model, const struct rule *map, const struct member *member)
{
    const char *name = name_c (member->name), *form = web_form (model, map, member);
    if (is_called (model, member, "own-id"))
        return "id";
    if (web_replaces (model, member))
        return "access_token";
    if (strcmp (form, "WEB_TIME") == 0)
        return time_name (name);
    if (strcmp (form, "WEB_FROM") == 0)
        return "from";
    if (strncmp (form, "WEB_TO_", 7) == 0)
        return "to";
    if (strcmp (form, "WEB_BUCKET") == 0 && (strcmp (name, "bucket") == 0 || strcmp (name, "buckets") == 0))
        return "at";
    return name;
}

/* A field of the request by its name in JSON, or of a map in an array of it: a query writes one element by itself. */
static const struct member *find_written (const struct model *model, const struct rule *map, const char *name)
{
    for (size_t i = 0; i < map->members_count; i++) {
        if (strcmp (web_name (model, map, &map->members[i]), name) == 0)
            return &map->members[i];
    }
    for (size_t i = 0; i < map->members_count; i++) {
        const struct shape *shape = &map->members[i].shape;
        const struct member *inner =
            shape->kind == SHAPE_MAP && shape->array ? find_written (model, shape->rule, name) : NULL;
        if (inner != NULL)
            return inner;
    }
    return NULL;
}

static void check_path (const struct model *model, const struct rule *rule)
{
    static const char *const verbs[] = {"GET", "POST", "PUT", "PATCH", "DELETE"};
    const struct web_rule *web = &rule->web;
    size_t verb = 0, count = sizeof verbs / sizeof verbs[0];
    while (verb < count && strcmp (web->verb, verbs[verb]) != 0)
        verb++;
    if (verb == count || (strncmp (web->path, "/v1/", 4) != 0 && strncmp (web->path, "/.well-known/", 13) != 0))
        gen_fail (
            rule->source->path, rule->line, "a route begins with GET, POST, PUT, PATCH or DELETE and a path in /v1/");
    for (const char *at = strchr (web->path, '{'); at != NULL; at = strchr (at + 1, '{')) {
        size_t len = strcspn (at + 1, "}/");
        if (at[len + 1] != '}' || at[-1] != '/' || (at[len + 2] != '/' && at[len + 2] != '\0'))
            gen_fail (rule->source->path, rule->line, "a field in a path stands alone between slashes: /{id}/");
        const char *name = gen_copy (at + 1, len);
        if (find_written (model, web->method->method.request, name) == NULL)
            gen_fail (rule->source->path, rule->line, "%s has no field that is written '%s'",
                web->method->method.request->name, name);
    }
}

/* The path of what an id is placed with: "items.offer". */
static void take_beside (struct rule *rule, const struct rule *request, const char *path)
{
    rule->web.beside = path;
    while (*path != '\0') {
        size_t len = strcspn (path, ".");
        const struct member *member = request == NULL ? NULL : find_member (request, gen_copy (path, len));
        if (member == NULL)
            gen_fail (rule->source->path, rule->line, "no field '%s' to place an id with", rule->web.beside);
        request = member->shape.kind == SHAPE_MAP ? member->shape.rule : NULL;
        path += len + (path[len] != '\0');
    }
}

/* name=value, name:enumeration or name@path */
static void take_word (const struct model *model, struct rule *rule, const char *word)
{
    struct web_rule *web = &rule->web;
    const struct rule *request = web->method->method.request;
    size_t len = strcspn (word, "=:@");
    const char *name = gen_copy (word, len), *rest = word + len + (word[len] != '\0');
    const struct member *member = find_member (request, name);
    if (member == NULL)
        gen_fail (rule->source->path, rule->line, "%s has no field '%s'", request->name, name);
    if (word[len] == '=') {
        web->fixed_name = web_name (model, request, member);
        web->fixed_value = rest;
    } else if (word[len] == ':') {
        web->word_name = web_name (model, request, member);
        web->word_type = model_find (model, rest);
        if (web->word_type == NULL || web->word_type->kind != RULE_ENUM || member->shape.kind != SHAPE_UINT)
            gen_fail (rule->source->path, rule->line, "'%s' is not a number written as an enumeration", word);
    } else if (word[len] == '@' && member->shape.kind == SHAPE_ID) {
        web->made = name;
        take_beside (rule, request, rest);
    } else {
        gen_fail (rule->source->path, rule->line, "'%s' is not name=value, name:enumeration or id@path", word);
    }
}

static const struct rule *find_method (const struct model *model, const struct rule *rule)
{
    for (size_t i = 0; i < model->methods_count; i++) {
        if (strcmp (model->methods[i]->method.name, rule->web.method_name) == 0)
            return model->methods[i];
    }
    gen_fail (rule->source->path, rule->line, "there is no method '%s'", rule->web.method_name);
}

const struct web_rule *web_creation (const struct model *model, const struct rule *method)
{
    for (size_t i = 0; i < model->rules_count; i++) {
        const struct web_rule *web = &model->rules[i]->web;
        if (web->method == method && web->made != NULL)
            return web;
    }
    return NULL;
}

/* Two paths are one to a caller when they differ in the names of fields alone. */
static bool same_path (const char *a, const char *b)
{
    while (*a != '\0' && *a == *b) {
        if (*a == '{') {
            a += strcspn (a, "}");
            b += strcspn (b, "}");
        }
        a++;
        b++;
    }
    return *a == *b;
}

void web_run (struct model *model)
{
    for (size_t i = 0; i < model->rules_count; i++) {
        struct rule *rule = model->rules[i];
        struct web_rule *web = &rule->web;
        if (rule->kind != RULE_WEB)
            continue;
        web->method = find_method (model, rule);
        check_path (model, rule);
        for (const char *word = web->words; *word != '\0';) {
            size_t len = strcspn (word, " ");
            take_word (model, rule, gen_copy (word, len));
            word += len + (word[len] != '\0');
        }
        if (web->result[0] != '\0' && find_member (web->method->method.reply, web->result) == NULL)
            gen_fail (
                rule->source->path, rule->line, "%s has no field '%s'", web->method->method.reply->name, web->result);
        if (rule->doc == NULL)
            gen_fail (rule->source->path, rule->line, "a route needs a comment above it: people read it");
        for (size_t j = 0; j < i; j++) {
            const struct rule *other = model->rules[j];
            if (other->kind == RULE_WEB && strcmp (other->web.verb, web->verb) == 0 &&
                same_path (other->web.path, web->path))
                gen_fail (rule->source->path, rule->line, "%s has that route already", other->name);
        }
    }
}
