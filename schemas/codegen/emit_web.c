/* web.h, web.c */
#include <string.h>

#include "schemas/codegen/model.h"

static size_t count_routes (const struct model *model)
{
    size_t count = 0;
    for (size_t i = 0; i < model->rules_count; i++)
        count += model->rules[i]->kind == RULE_WEB;
    return count;
}

void emit_web_header (const struct model *model, struct text *out)
{
    emit_header_start (model, "web", out);
    text_add (out, "#include \"schemas/runtime/web.h\"\n\n#define WEB_ROUTE_COUNT %zu\n", count_routes (model));
    if (count_routes (model) > 0)
        text_add (out, "extern const struct web_route web_routes[WEB_ROUTE_COUNT];\n");
    if (model_find (model, "refusal") != NULL)
        text_add (out, "\n/* The body of what was refused. */\nextern const struct web_type *const web_refusal;\n");
    if (model_find (model, "cluster-overview") != NULL)
        text_add (out, "\n/* Computed by the gateway. */\nextern const struct web_type *const web_cluster_overview;\n");
    text_add (out, "\n#endif\n");
}

static size_t member_number (const struct rule *rule, const char *name)
{
    for (size_t i = 0; i < rule->members_count; i++)
        if (strcmp (rule->members[i].name, name) == 0)
            return i + 1;
    return 0;
}

/* The maps of a web route, each after those that it uses. */
static void add_type (
    const struct model *model, const struct rule *rule, const struct rule **done, size_t *count, struct text *out)
{
    for (size_t i = 0; i < *count; i++) {
        if (done[i] == rule)
            return;
    }
    done[(*count)++] = rule;
    for (size_t i = 0; i < rule->members_count; i++) {
        if (rule->members[i].shape.kind == SHAPE_MAP)
            add_type (model, rule->members[i].shape.rule, done, count, out);
    }
    if (rule->members_count > 0)
        text_add (out, "\nstatic const struct web_field %s_fields[] = {\n", rule->name_c);
    for (size_t i = 0; i < rule->members_count; i++) {
        const struct member *member = &rule->members[i];
        const struct rule *set = web_set (model, member);
        for (size_t j = 0; j < i; j++) {
            if (!web_replaces (model, member) &&
                strcmp (web_name (model, rule, member), web_name (model, rule, &rule->members[j])) == 0)
                gen_fail (rule->source->path, member->line, "%s and %s are written alike", member->name,
                    rule->members[j].name);
        }
        text_add (out, "    {.name = \"%s\", .name_len = %zu, .doc = %s, .form = %s", web_name (model, rule, member),
            strlen (web_name (model, rule, member)), gen_literal (member->doc), web_form (model, rule, member));
        if (set != NULL)
            text_add (out, ", .set = &%s_enum", set->name_c);
        if (member->shape.kind == SHAPE_MAP)
            text_add (out, ", .type = &%s_web", member->shape.rule->name_c);
        text_add (out, "},\n");
    }
    if (rule->members_count > 0)
        text_add (out, "};");
    text_add (out, "\nstatic const struct web_type %s_web = {&%s_type, %s%s, %s, %zu, %zu, %zu};\n", rule->name_c,
        rule->name_c, rule->members_count > 0 ? rule->name_c : "NULL", rule->members_count > 0 ? "_fields" : "",
        gen_literal (rule->doc), member_number (rule, "bucket_kind"), member_number (rule, "offer"),
        member_number (rule, "entity"));
}

static void add_route (const struct rule *rule, struct text *out)
{
    const struct web_rule *web = &rule->web;
    const struct method_rule *method = &web->method->method;
    text_add (out, "    {.name = \"%s\", .verb = \"%s\", .path = \"%s\",\n     .doc = %s,\n",
        rule->name_c + strlen ("web_"), web->verb, web->path, gen_literal (rule->doc));
    text_add (out, "     .method = METHOD_NUMBER_%s, .request = &%s_web, .reply = &%s_web,\n",
        web->method->name_upper + strlen ("METHOD_"), method->request->name_c, method->reply->name_c);
    if (web->fixed_name != NULL)
        text_add (out, "     .fixed_name = \"%s\", .fixed_value = \"%s\",\n", web->fixed_name, web->fixed_value);
    if (web->word_name != NULL)
        text_add (out, "     .word_name = \"%s\", .words = &%s_enum,\n", web->word_name, web->word_type->name_c);
    if (web->made != NULL)
        text_add (out, "     .made = \"%s\", .beside = \"%s\",\n", web->made, web->beside);
    text_add (out, "     .result = \"%s\"},\n", web->result);
}

void emit_web_source (const struct model *model, struct text *out)
{
    const struct rule **done = gen_alloc ((model->rules_count + 1) * sizeof (struct rule *));
    const struct rule *exported[] = {model_find (model, "refusal"), model_find (model, "cluster-overview")};
    size_t count = 0;
    text_add (
        out, GENERATED_BANNER "#include \"%s/web.h\"\n\n#include \"%s/methods.h\"\n", model->folder, model->folder);
    for (size_t i = 0; i < sizeof exported / sizeof (struct rule *); i++) {
        const struct rule *rule = exported[i];
        if (rule == NULL)
            continue;
        text_add (out, "#include \"%s/%s.h\"\n", model->folder, rule->source->stem);
        add_type (model, rule, done, &count, out);
        text_add (out, "const struct web_type *const web_%s = &%s_web;\n", rule->name_c, rule->name_c);
    }
    for (size_t i = 0; i < model->rules_count; i++) {
        if (model->rules[i]->kind != RULE_WEB)
            continue;
        add_type (model, model->rules[i]->web.method->method.request, done, &count, out);
        add_type (model, model->rules[i]->web.method->method.reply, done, &count, out);
    }
    if (count_routes (model) == 0)
        return;
    text_add (out, "\nconst struct web_route web_routes[WEB_ROUTE_COUNT] = {\n");
    for (size_t i = 0; i < model->rules_count; i++) {
        if (model->rules[i]->kind == RULE_WEB)
            add_route (model->rules[i], out);
    }
    text_add (out, "};\n");
}
