/* The sentences that explain public fields: the check that none is missing, and field_docs.h and field_docs.c. */
#include <ctype.h>
#include <string.h>

#include "schemas/codegen/model.h"

#define SENTENCE_WORDS_MIN 3

static bool is_sentence (const char *comment)
{
    if (comment == NULL || !isupper ((unsigned char) comment[0]) || comment[strlen (comment) - 1] != '.')
        return false;
    size_t words = 1;
    for (const char *at = comment; *at != '\0'; at++)
        words += at[0] == ' ' && at[1] != ' ';
    return words >= SENTENCE_WORDS_MIN;
}

static void check_map (struct rule *map, bool in_request)
{
    if (map == NULL || map->kind != RULE_MAP)
        return;
    map->in_request = map->in_request || in_request;
    for (size_t i = 0; i < map->members_count; i++) {
        const struct member *member = &map->members[i];
        if (!is_sentence (member->comment))
            gen_fail (map->source->path, member->line,
                "the public field %s of %s needs a comment on its line that explains it: a sentence of at least %d "
                "words, with a capital letter and a full stop",
                member->name, map->name, SENTENCE_WORDS_MIN);
        check_map (member->shape.rule, in_request);
    }
}

void docs_run (struct model *model)
{
    for (size_t i = 0; i < model->methods_count; i++) {
        check_map (model->methods[i]->method.request, true);
        check_map (model->methods[i]->method.reply, false);
    }
    /* Clients receive these too, although no method names them. */
    check_map (model_find (model, "refusal"), false);
    check_map (model_find (model, "cluster-overview"), false);
}

void emit_docs_header (const struct model *model, struct text *out)
{
    emit_header_start (model, "field_docs", out);
    text_add (out, "#include \"schemas/runtime/codec.h\"\n\n"
                   "/* The sentence that explains a field, or NULL if no request contains the field. */\n"
                   "const char *field_doc (const struct codec_field *field);\n\n#endif\n");
}

/* The texts are apart from the codec's tables, so that only programs that print help link them. */
void emit_docs_source (const struct model *model, struct text *out)
{
    text_add (out, GENERATED_BANNER "#include \"%s/field_docs.h\"\n\n", model->folder);
    for (size_t i = 0; i < model->sources_count; i++)
        text_add (out, "#include \"%s/%s.h\"\n", model->folder, model->sources[i].stem);
    text_add (out, "\nstatic const struct {\n    const struct codec_type *type;\n    size_t index;\n"
                   "    const char *text;\n} docs[] = {\n");
    for (size_t i = 0; i < model->rules_count; i++) {
        const struct rule *rule = model->rules[i];
        for (size_t j = 0; rule->in_request && j < rule->members_count; j++)
            text_add (out, "    {&%s_type, %zu, %s},\n", rule->name_c, j, gen_literal (rule->members[j].comment));
    }
    text_add (out, "    {NULL, 0, NULL},\n};\n\n"
                   "const char *field_doc (const struct codec_field *field)\n{\n    size_t i = 0;\n"
                   "    while (docs[i].type != NULL && &docs[i].type->fields[docs[i].index] != field)\n        i++;\n"
                   "    return docs[i].text;\n}\n");
}
