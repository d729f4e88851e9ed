/* maitred.h: every call that a program may make, with structs as C programmers like them. The library finds their
 * fields by the layouts at its end, so that a program goes on working when the schemas get new ones. */
#include <string.h>

#include "schemas/codegen/model.h"

#define ROWS_MAX 64

static const char top[] =
    "/* The calls of the cluster, with types. Made by maitred_codegen from all CDDL files: do not edit.\n"
    " *\n"
    " * Each call has three functions; for reserve.Move they are\n"
    " *   maitred_reserve_move (client, &request, options, &reply)                   waits for the answer\n"
    " *   maitred_reserve_move_start (client, &request, options, answer, user, &call)  does not: see maitre_start\n"
    " *   maitred_reserve_move_result (reply, &result)                               reads the answer in that "
    "callback\n"
    " * request may be NULL: nothing is asked for. options (a deadline, a request id, a token) may be NULL. reply may "
    "be NULL;\n"
    " * else it is set on OK alone, in one block of memory: free () it. maitre_error () tells why a call failed, and "
    "names the field.\n"
    " *\n"
    " * What may be left out stays zero: an id, a text, a list, a pointer, a number that begins with 1. Where zero "
    "means\n"
    " * something, has_x says that x is there. In an answer a text is never NULL.\n"
    " *\n"
    " * Lists page by themselves: maitred_orders_open (client, &request, options) and maitred_orders_next (list, &row) "
    "until that\n"
    " * is false; then maitre_list_close (&list) says whether it was the end. A row lives until the next one is asked "
    "for.\n"
    " */\n"
    "/* clang-format off */\n"
    "#ifndef MAITRED_H\n#define MAITRED_H\n\n#include <maitre_typed.h>\n\n"
    "#ifdef __cplusplus\nextern \"C\" {\n#endif\n";

static const char calls[] =
    "\n/* ---- calls */\n\n"
    "#define MAITRED_CALL(name, method, request_type, reply_type) \\\n"
    "    MAITRE_WARN_UNUSED static inline enum maitre_status name (struct maitre *client, \\\n"
    "        const struct request_type *request, const struct maitre_call_options *options, struct reply_type **reply) "
    "\\\n"
    "    { \\\n"
    "        return maitre_typed_call (client, method, &request_type##_layout, request, options, &reply_type##_layout, "
    "reply); \\\n"
    "    } \\\n"
    "    MAITRE_WARN_UNUSED static inline enum maitre_status name##_start (struct maitre *client, \\\n"
    "        const struct request_type *request, const struct maitre_call_options *options, maitre_reply_fn *answer, "
    "\\\n"
    "        void *user, uint64_t *call) \\\n"
    "    { \\\n"
    "        return maitre_typed_start (client, method, &request_type##_layout, request, options, answer, user, call); "
    "\\\n"
    "    } \\\n"
    "    MAITRE_WARN_UNUSED static inline enum maitre_status name##_result ( \\\n"
    "        const struct maitre_reply *reply, struct reply_type **result) \\\n"
    "    { \\\n"
    "        return maitre_typed_result (reply, method, &reply_type##_layout, result); \\\n"
    "    }\n"
    "#define MAITRED_LIST(name, method, rows, request_type, reply_type, row_type) \\\n"
    "    MAITRE_WARN_UNUSED static inline struct maitre_list *name##_open (struct maitre *client, \\\n"
    "        const struct request_type *request, const struct maitre_call_options *options) \\\n"
    "    { \\\n"
    "        return maitre_list_open (client, method, rows, &request_type##_layout, request, options, "
    "&reply_type##_layout); \\\n"
    "    } \\\n"
    "    static inline bool name##_next (struct maitre_list *list, row_type const **row) \\\n"
    "    { \\\n"
    "        return maitre_list_next (list, row); \\\n"
    "    }\n";

static const char refusal[] =
    "\n/* Why the last call that waited was refused, as far as its node said: more than maitre_error ()->refusal has "
    "room for.\n"
    " * In a callback give its reply, else NULL. On OK free () *refusal. NOT_FOUND: nothing was said. */\n"
    "MAITRE_WARN_UNUSED static inline enum maitre_status maitred_refused (\n"
    "    struct maitre *client, const struct maitre_reply *reply, struct maitred_refusal **refusal)\n"
    "{\n"
    "    return maitre_typed_refusal (client, reply, &maitred_refusal_layout, refusal);\n"
    "}\n";

static const char end[] = "\n#ifdef __cplusplus\n}\n#endif\n\n#endif\n";

/* What runs the cluster is for its operators, who have the command line. */
static bool is_offered (const struct rule *method)
{
    const char *name = method->method.name;
    return strncmp (name, "cluster.", 8) != 0 && strncmp (name, "health.", 7) != 0 &&
           strncmp (name, "reflect.", 8) != 0;
}

/* The C name of a member, which C++ must like, too. */
static const char *field_name (const struct member *member)
{
    static const char *const taken[] = {"catch", "class", "delete", "explicit", "export", "friend", "namespace", "new",
        "operator", "private", "protected", "public", "template", "this", "throw", "try", "typename", "using",
        "virtual"};
    const char *name = name_c (member->name);
    for (size_t i = 0; i < sizeof taken / sizeof *taken; i++)
        if (strcmp (name, taken[i]) == 0)
            return gen_format ("%s_", name);
    return name;
}

/* What maitre.h has had from the beginning keeps its name there. */
static const char *known_enumeration (const struct rule *rule)
{
    static const char *const known[][2] = {{"provider-kind", "maitre_provider_kind"},
        {"offer-kind", "maitre_offer_kind"}, {"bucket-kind", "maitre_bucket_kind"}, {"reserve-mode", "maitre_mode"},
        {"reserve-state", "maitre_reserve_state"}, {"order-state", "maitre_order_state"},
        {"order-event-kind", "maitre_order_event"}, {"outcome-state", "maitre_outcome_state"}};
    for (size_t i = 0; i < sizeof known / sizeof *known; i++)
        if (strcmp (rule->name, known[i][0]) == 0)
            return known[i][1];
    return NULL;
}

static const char *enumeration_name (const struct rule *rule)
{
    const char *known = known_enumeration (rule);
    return known != NULL ? known : gen_format ("maitred_%s", rule->name_c);
}

static const char *c_type (const struct shape *shape)
{
    switch (shape->kind) {
    case SHAPE_UINT:
        return shape->max <= UINT32_MAX ? "uint32_t" : "uint64_t";
    case SHAPE_INT:
        return "int64_t";
    case SHAPE_BOOL:
        return "bool";
    case SHAPE_TEXT:
        return "const char *";
    case SHAPE_BYTES:
        return "struct maitre_bytes";
    case SHAPE_ID:
        return "struct maitre_id";
    case SHAPE_ENUM:
        return gen_format ("enum %s", enumeration_name (shape->rule));
    case SHAPE_MAP:
        return gen_format ("struct maitred_%s", shape->rule->name_c);
    }
    return "";
}

/* Whether a zero is a value of its own, so that something else must say that the member is there. */
static bool needs_has (const struct member *member)
{
    const struct shape *shape = &member->shape;
    if (!member->optional || shape->array)
        return false;
    return shape->kind == SHAPE_INT || shape->kind == SHAPE_BOOL || (shape->kind == SHAPE_UINT && shape->min == 0) ||
           (shape->kind == SHAPE_ENUM && shape->rule->members[0].key == 0);
}

static bool is_pointer (const struct member *member)
{
    return member->shape.array || (member->optional && member->shape.kind == SHAPE_MAP);
}

static void add_doc (struct text *out, const char *indent, const char *doc)
{
    if (doc == NULL)
        return;
    text_add (out, "%s/* ", indent);
    for (const char *c = doc; *c != '\0'; c++) {
        if (*c == '\n')
            text_add (out, "\n%s * ", indent);
        else
            text_add_bytes (out, c, 1);
    }
    text_add (out, " */\n");
}

static void add_member (const struct model *model, const struct member *member, struct text *out)
{
    const char *name = field_name (member), *type = c_type (&member->shape);
    const struct rule *bits = web_set (model, member);
    if (needs_has (member))
        text_add (out, "    bool has_%s;\n", name);
    bool star = type[strlen (type) - 1] == '*';
    if (is_pointer (member))
        text_add (out, "    %s%s%s%s;", star ? "" : "const ", type, star ? "const *" : " *", name);
    else
        text_add (out, "    %s%s%s;", type, star ? "" : " ", name);
    const char *notes[] = {member->optional && !needs_has (member) ? "optional" : NULL,
        bits != NULL ? gen_format ("bits of maitred_%s", bits->name_c) : NULL, member->doc};
    size_t said = 0;
    for (size_t i = 0; i < sizeof notes / sizeof *notes; i++)
        if (notes[i] != NULL)
            text_add (out, "%s%s", said++ == 0 ? " /* " : "; ", notes[i]);
    if (said > 0)
        text_add (out, " */");
    text_add (out, "\n");
    if (member->shape.array)
        text_add (out, "    size_t %s_count;\n", name);
}

static void add_enumeration (struct rule *rule, struct text *out)
{
    if (rule == NULL || rule->emitted)
        return;
    const char *known = known_enumeration (rule);
    rule->emitted = true;
    text_add (out, "\n");
    add_doc (out, "", rule->doc);
    if (known == NULL)
        text_add (out, "enum maitred_%s {\n", rule->name_c);
    for (size_t i = 0; i < rule->members_count; i++) {
        const char *name = gen_format ("MAITRED_%s_%s", rule->name_upper, name_upper (rule->members[i].name));
        unsigned long long value = rule->members[i].key;
        if (known != NULL)
            text_add (out, "#define %s ((enum %s) %llu)\n", name, known, value);
        else
            text_add (out, "    %s = %llu%s\n", name, value, i + 1 < rule->members_count ? "," : "");
    }
    if (known == NULL)
        text_add (out, "};\n");
}

/* The struct of a map, behind all that it consists of; its layout goes to *layouts. */
static void add_struct (const struct model *model, struct rule *rule, struct text *out, struct text *layouts)
{
    if (rule->emitted)
        return;
    rule->emitted = true;
    for (size_t i = 0; i < rule->members_count; i++) {
        const struct member *member = &rule->members[i];
        if (member->shape.kind == SHAPE_MAP)
            add_struct (model, member->shape.rule, out, layouts);
        if (member->shape.kind == SHAPE_ENUM)
            add_enumeration (member->shape.rule, out);
        add_enumeration ((struct rule *) web_set (model, member), out);
    }
    text_add (out, "\n");
    add_doc (out, "", rule->doc);
    text_add (out, "struct maitred_%s {\n", rule->name_c);
    text_add (layouts, "MAITRE_FIELDS maitred_%s_fields[] = {\n", rule->name_c);
    for (size_t i = 0; i < rule->members_count; i++) {
        const struct member *member = &rule->members[i];
        const char *name = field_name (member);
        const char *element = gen_format ("sizeof (%s)", c_type (&member->shape));
        add_member (model, member, out);
        text_add (layouts, "    {%llu, %s, offsetof (struct maitred_%s, %s), ", (unsigned long long) member->key,
            element, rule->name_c, name);
        if (needs_has (member))
            text_add (layouts, "offsetof (struct maitred_%s, has_%s), ", rule->name_c, name);
        else if (member->shape.array)
            text_add (layouts, "offsetof (struct maitred_%s, %s_count), ", rule->name_c, name);
        else
            text_add (layouts, is_pointer (member) ? "MAITRE_POINTER, " : "MAITRE_ALONE, ");
        if (member->shape.kind == SHAPE_MAP)
            text_add (layouts, "&maitred_%s_layout},\n", member->shape.rule->name_c);
        else
            text_add (layouts, "NULL},\n");
    }
    if (rule->members_count == 0) {
        text_add (out, "    char unused; /* there is nothing to say */\n");
        text_add (layouts, "    {0, 0, 0, MAITRE_ALONE, NULL},\n");
    }
    text_add (out, "};\n");
    text_add (layouts, "};\nMAITRE_LAYOUT maitred_%s_layout = {sizeof (struct maitred_%s), %zu, maitred_%s_fields};\n",
        rule->name_c, rule->name_c, rule->members_count, rule->name_c);
}

/* What people read about a method: its own comment. One that only says who may call it follows that of the first route of HTTP. */
static const char *doc_of (const struct model *model, const struct rule *method)
{
    if (method->doc != NULL && strncmp (method->doc, "who:", strlen ("who:")) != 0)
        return method->doc;
    for (size_t i = 0; i < model->rules_count; i++) {
        const struct rule *rule = model->rules[i];
        if (rule->kind == RULE_WEB && strcmp (rule->web.method_name, method->method.name) == 0)
            return method->doc == NULL ? rule->doc : gen_format ("%s\n%s", rule->doc, method->doc);
    }
    return method->doc;
}

static const struct member *member_of (const struct rule *map, const char *name)
{
    for (size_t i = 0; i < map->members_count; i++)
        if (strcmp (name_c (map->members[i].name), name) == 0)
            return &map->members[i];
    return NULL;
}

/* An iterator for each list of a reply that goes on in another one. The first method that has rows of a name gives
 * them its name. */
static void add_lists (const struct rule *rule, const char *names[ROWS_MAX], size_t *names_count, struct text *out)
{
    const struct rule *request = rule->method.request, *reply = rule->method.reply;
    bool pages = member_of (request, "page_token") != NULL && member_of (reply, "page_token") != NULL;
    bool goes_on = member_of (request, "first") != NULL && member_of (reply, "next") != NULL;
    for (size_t i = 0; i < reply->members_count && (pages || goes_on); i++) {
        const struct member *rows = &reply->members[i];
        if (!rows->shape.array || *names_count == ROWS_MAX)
            continue;
        const char *name = name_c (rows->name);
        for (size_t j = 0; j < *names_count; j++)
            if (strcmp (names[j], name) == 0)
                name = gen_format ("%s_%s", rule->name_c + strlen ("method_"), name);
        names[(*names_count)++] = name;
        text_add (out, "MAITRED_LIST (maitred_%s, \"%s\", %llu, maitred_%s, maitred_%s, %s)\n", name, rule->method.name,
            (unsigned long long) rows->key, request->name_c, reply->name_c, c_type (&rows->shape));
    }
}

void emit_client_header (const struct model *model, struct text *out)
{
    struct text layouts = {0}, functions = {0};
    const char *names[ROWS_MAX];
    size_t names_count = 0;
    for (size_t i = 0; i < model->rules_count; i++)
        model->rules[i]->emitted = false;
    text_add (out, "%s", top);
    for (size_t i = 0; i < model->methods_count; i++) {
        struct rule *rule = model->methods[i];
        if (!is_offered (rule))
            continue;
        add_struct (model, rule->method.request, out, &layouts);
        add_struct (model, rule->method.reply, out, &layouts);
        text_add (&functions, "\n");
        add_doc (&functions, "", doc_of (model, rule));
        text_add (&functions, "MAITRED_CALL (maitred_%s, \"%s\", maitred_%s, maitred_%s)\n",
            rule->name_c + strlen ("method_"), rule->method.name, rule->method.request->name_c,
            rule->method.reply->name_c);
        add_lists (rule, names, &names_count, &functions);
    }
    struct rule *why = model_find (model, "refusal");
    if (why != NULL && why->kind == RULE_MAP) {
        add_struct (model, why, out, &layouts);
        text_add (&functions, "%s", refusal);
    }
    text_add (out, "\n/* ---- where the library finds the fields: nothing to read */\n\n");
    text_add_bytes (out, layouts.data == NULL ? "" : layouts.data, layouts.len);
    text_add (out, "%s", calls);
    text_add_bytes (out, functions.data == NULL ? "" : functions.data, functions.len);
    text_add (out, "%s", end);
}
