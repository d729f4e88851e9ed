/* The generator, run on small schema files: what it accepts, and that it refuses everything else with file and line. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <sys/wait.h>
#include <cmocka.h>

#define OUTPUT_SIZE 65536

static char folder[64];
static char generator[4200];

static void path_of (char *out, size_t size, const char *name)
{
    assert_true (snprintf (out, size, "%s/%s", folder, name) < (int) size);
}

static void put (const char *name, const char *text)
{
    char path[256];
    path_of (path, sizeof path, name);
    FILE *file = fopen (path, "wb");
    assert_non_null (file);
    fputs (text, file);
    assert_int_equal (fclose (file), 0);
}

static void get (const char *name, char *out)
{
    char path[256];
    path_of (path, sizeof path, name);
    FILE *file = fopen (path, "rb");
    assert_non_null (file);
    out[fread (out, 1, OUTPUT_SIZE - 1, file)] = '\0';
    fclose (file);
}

/* Runs the generator; output gets what it said. Returns its exit status. */
static int run (const char *option, const char *files, char *output)
{
    char command[8192];
    int len = snprintf (command, sizeof command, "cd %s && %s %s . %s 2>&1", folder, generator, option, files);
    assert_true (len > 0 && (size_t) len < sizeof command);
    FILE *pipe = popen (command, "r");
    assert_non_null (pipe);
    output[fread (output, 1, OUTPUT_SIZE - 1, pipe)] = '\0';
    int status = pclose (pipe);
    assert_true (WIFEXITED (status));
    return WEXITSTATUS (status);
}

/* The folder holds nothing but plain files. */
static int close_folder (void **state)
{
    (void) state;
    char command[256];
    snprintf (command, sizeof command, "rm -r %s", folder);
    return system (command);
}

static int open_folder (void **state)
{
    (void) state;
    strcpy (folder, "/tmp/test_codegen_XXXXXX");
    return mkdtemp (folder) == NULL ? -1 : 0;
}

static void refuses (const char *text, const char *wanted)
{
    char output[OUTPUT_SIZE];
    put ("bad.cddl", text);
    int status = run ("", "bad.cddl", output);
    if (status != 2 || strstr (output, wanted) == NULL)
        fail_msg ("exit %d, said: %swanted: %s", status, output, wanted);
}

static void test_codegen__makes_structs_and_tables (void **state)
{
    (void) state;
    char output[OUTPUT_SIZE];
    put ("pet.cddl", "; A pet.\npet = {\n  &(id: 1) => pet-id, ; Who it is.\n"
                     "  ? &(note: 2) => tstr .size (0..9), ; In few words.\n"
                     "  &(toys: 3) => [1*4 toy], ; What it has.\n  &(mood: 4) => pet-mood, ; How it feels.\n"
                     "  ? &(chip: 5) => uint .feature \"rules-3\", ; What vets scan.\n}\npet-id = bstr .size 16\n"
                     "toy = { &(weight: 1) => -5..5 } ; What it \"weighs\".\npet-mood = &(calm: 1,\n  wild: 3)\n"
                     "method-pet-get = [ \"pet.Get\", 7, pet, toy, \"read\", \"id:id\" ] .feature \"rules-2\"\n");
    assert_int_equal (run ("", "pet.cddl", output), 0);
    assert_string_equal (output, "");
    get ("pet.h", output);
    assert_non_null (
        strstr (output, "/* A pet. */\nstruct pet {\n    struct id id; /* Who it is. */\n    bool has_note;\n"
                        "    struct bytes note; /* In few words. */\n"
                        "    struct toy *toys; /* 1..4; What it has. */\n"
                        "    size_t toys_count;\n    uint64_t mood; /* enum pet_mood; How it feels. */\n"
                        "    bool has_chip;\n"
                        "    uint64_t chip; /* What vets scan. */\n};\n"));
    assert_non_null (strstr (output, "PET_MOOD_WILD = 3,"));
    assert_non_null (strstr (output, "struct toy {\n    int64_t weight;"));
    assert_true (strstr (output, "struct toy {") < strstr (output, "struct pet {"));
    get ("pet.c", output);
    assert_non_null (strstr (output, "must be a text of 0..9 bytes"));
    assert_non_null (strstr (output, "must be one of calm, wild"));
    assert_non_null (strstr (output, "has_chip),\n     .rules = 3,\n"));
    assert_non_null (strstr (output, "    .depth = 2,\n    .rules = 3,\n"));
    get ("methods.c", output);
    assert_non_null (strstr (output, ".route_steps = {0}, .rules = 2},\n"));
    get ("methods.h", output);
    assert_non_null (strstr (output, "METHOD_NUMBER_PET_GET = 7,"));
    get ("field_docs.c", output);
    assert_non_null (strstr (output, "{&toy_type, 0, \"What it \\\"weighs\\\".\"},"));
}

static void test_codegen__refuses_a_public_field_without_a_sentence (void **state)
{
    (void) state;
    static const char *const comments[] = {"", ";", "; The weight.", "; in whole grams.", "; In whole grams"};
    static const char *const uses[] = {"method-m = [ \"m.A\", 1, pet, none, \"local\", \"none\" ]",
        "method-m = [ \"m.A\", 1, none, pet, \"local\", \"none\" ]",
        "refusal = { &(pet: 1) => pet } ; Who was refused."};
    static const char maps[] = "none = {}\npet = { &(toys: 1) => [0*2 toy] } ; What it has.\n"
                               "toy = { &(weight: 1) => uint }";
    char text[512], output[OUTPUT_SIZE];
    for (size_t i = 0; i < sizeof uses / sizeof *uses; i++) {
        for (size_t j = 0; j < sizeof comments / sizeof *comments; j++) {
            snprintf (text, sizeof text, "%s %s\n%s\n", maps, comments[j], uses[i]);
            refuses (text, "bad.cddl:3: the public field weight of toy needs a comment");
        }
    }
    put ("private.cddl", maps);
    assert_int_equal (run ("", "private.cddl", output), 0);
}

static void test_codegen__marks_stored_only_and_reply_only_fields (void **state)
{
    (void) state;
    char output[OUTPUT_SIZE];
    put ("pet.cddl", "pet = {\n  ? &(chip: 1) => uint .feature \"stored-only\", ; What vets scan.\n"
                     "  ? &(age: 2) => uint .feature [\"rules-3\", \"reply-only\"], ; Its whole years.\n"
                     "  ? &(legs: 3) => uint, ; What it walks on.\n}\nnothing = {}\n"
                     "method-pet-get = [ \"pet.Get\", 7, nothing, pet, \"local\", \"none\" ]\n");
    assert_int_equal (run ("", "pet.cddl", output), 0);
    get ("pet.c", output);
    assert_non_null (strstr (output, "has_chip),\n     .only = CODEC_STORED_ONLY,\n"));
    assert_non_null (strstr (output, "has_age),\n     .rules = 3,\n     .only = CODEC_REPLY_ONLY,\n"));
    assert_non_null (strstr (output, "has_legs),\n     .min ="));
    get ("maitred/pet.h", output);
    assert_non_null (strstr (output, "/* stored only: What vets scan. */\n    bool has_chip;"));
    assert_non_null (strstr (output, "/* in replies only: Its whole years. */\n    bool has_age;"));
}

static void test_codegen__refuses_misplaced_marks (void **state)
{
    (void) state;
    refuses ("a = {\n &(x: 1) => uint .feature \"stored-only\" }\n",
        "bad.cddl:2: a stored-only or reply-only field must be optional");
    refuses (
        "a = { ? &(x: 1) => uint .feature [\"rules-2\", \"hidden\"] }\n", "bad.cddl:1: the detail of a feature is");
    refuses ("a = { ? &(x: 1) => uint .feature [\"stored-only\", \"reply-only\"] }\n", "bad.cddl:1: a feature is");
    refuses ("a = { ? &(x: 1) => uint .feature [\"rules-2\", \"stored-only\", \"reply-only\"] }\n",
        "bad.cddl:1: ']' was expected");
    refuses ("a = uint .feature \"reply-only\"\n", "bad.cddl:1: only a member or a method has a feature");
    refuses ("a = {}\nmethod-m = [ \"m.A\", 1, a, a, \"local\", \"none\" ] .feature \"reply-only\"\n",
        "bad.cddl:2: only a member is stored-only or reply-only");
    refuses ("a = { &(rows: 1) => [0*2 b] }\nb = { ? &(x: 1) => uint .feature \"stored-only\" }\n"
             "method-m = [ \"m.A\", 1, a, a, \"local\", \"none\" ]\n",
        "bad.cddl:2: x is in the request of m.A");
}

static void test_codegen__makes_constants_from_the_page_of_reasons (void **state)
{
    (void) state;
    char output[OUTPUT_SIZE], page[256];
    put ("one.cddl", "one = { &(a: 1) => uint }\n");
    put ("page.md", "## Statuses\n\n| Status | HTTP |\n|---|---|\n| ABORTED | 409 |\n\n"
                    "## Pets\n\n| Code | Meaning |\n|---|---|\n| NO_CAT, NO_DOG | Not ASLEEP. |\n\n"
                    "## Birds\n\n| Code | Meaning |\n|---|---|\n| NO_CAT | Again. |\n| FLOWN | Gone. |");
    assert_int_equal (run ("--reasons page.md", "one.cddl", output), 0);
    get ("maitred/reasons.h", output);
    assert_non_null (strstr (output, "/* Pets */\n#define MAITRED_REASON_NO_CAT \"NO_CAT\"\n"
                                     "#define MAITRED_REASON_NO_DOG \"NO_DOG\"\n\n"
                                     "/* Birds */\n#define MAITRED_REASON_FLOWN \"FLOWN\"\n"));
    assert_null (strstr (output, "REASON_ABORTED"));
    assert_int_equal (run ("--check --reasons page.md", "one.cddl", output), 0);
    put ("page.md", "| Code | Meaning |\n|---|---|\n| FLOWN | Gone. |\n");
    assert_int_equal (run ("--check --reasons page.md", "one.cddl", output), 1);
    assert_non_null (strstr (output, "maitred/reasons.h"));

    static const char *const wrong[] = {"| flown | x |", "| NO CAT | x |", "| A, | x |", "|", "| A",
        "| A2345678901234567890123456789012345678901 | x |"};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        snprintf (page, sizeof page, "| Code | Meaning |\n|---|---|\n%s\n", wrong[i]);
        put ("page.md", page);
        assert_int_equal (run ("--reasons page.md", "one.cddl", output), 2);
        assert_non_null (strstr (output, "page.md:3: the first cell must list codes"));
    }
    put ("page.md", "");
    assert_int_equal (run ("--reasons page.md", "one.cddl", output), 2);
    assert_non_null (strstr (output, "there is no table"));
}

static void test_codegen__a_map_has_up_to_128_fields (void **state)
{
    (void) state;
    char schema[4096], output[OUTPUT_SIZE];
    int len = sprintf (schema, "a = {\n");
    for (int key = 1; key <= 128; key++)
        len += sprintf (schema + len, "%s&(f%d: %d) => bool,\n", key == 2 || key == 128 ? "" : "? ", key, key);
    strcpy (schema + len, "}\n");
    put ("wide.cddl", schema);
    assert_int_equal (run ("", "wide.cddl && grep required wide.c", output), 0);
    assert_string_equal (output, "    .required = {{UINT64_C (0x2), UINT64_C (0x8000000000000000)}},\n");
    strcpy (schema + len, "&(more: 129) => bool }\n");
    refuses (schema, "more than 128 members");
}

static void test_codegen__frozen_tables_have_a_prefix_and_no_interfaces (void **state)
{
    (void) state;
    char output[OUTPUT_SIZE], path[256];
    put ("pet.cddl", "pet = { &(mood: 1) => pet-mood }\npet-mood = &(calm: 1)\n");
    assert_int_equal (run ("--frozen old_ old/schemas", "pet.cddl", output), 0);
    get ("pet.h", output);
    assert_non_null (strstr (output, "#pragma redefine_extname pet_type old_pet_type\n"));
    assert_non_null (strstr (output, "#pragma redefine_extname pet_mood_enum old_pet_mood_enum\n"));
    get ("pet.c", output);
    assert_non_null (strstr (output, "#include \"old/schemas/pet.h\"\n"));
    path_of (path, sizeof path, "maitred.h");
    assert_int_equal (access (path, F_OK), -1);
}

static void test_codegen__check_sees_every_difference (void **state)
{
    (void) state;
    char output[OUTPUT_SIZE];
    put ("one.cddl", "one = { &(a: 1) => uint }\n");
    assert_int_equal (run ("--check", "one.cddl", output), 1);
    assert_int_equal (run ("", "one.cddl", output), 0);
    assert_int_equal (run ("--check", "one.cddl", output), 0);
    put ("one.cddl", "one = { &(a: 1) => 0..4 }\n");
    assert_int_equal (run ("--check", "one.cddl", output), 1);
    assert_non_null (strstr (output, "one.c"));
    assert_null (strstr (output, "methods"));
    assert_int_equal (run ("--check", "one.cddl", output), 1); /* it did not write */
}

static void test_codegen__does_not_depend_on_the_order_of_files (void **state)
{
    (void) state;
    char output[OUTPUT_SIZE];
    put ("b.cddl", "two = { &(one: 1) => one }\n");
    put ("a.cddl", "one = { &(n: 1) => uint }\n");
    assert_int_equal (run ("", "b.cddl a.cddl", output), 0);
    assert_int_equal (run ("--check", "a.cddl b.cddl", output), 0);
    get ("b.h", output);
    assert_non_null (strstr (output, "#include \"schemas/generated/a.h\""));
}

static void test_codegen__refuses_what_has_no_bound (void **state)
{
    (void) state;
    refuses ("a = { &(x: 1) => tstr }\n", "bad.cddl:1: every tstr and bstr has a bound");
    refuses ("a = {\n &(x: 1) => bstr,\n}\n", "bad.cddl:2: every tstr and bstr has a bound");
    refuses ("a = { &(x: 1) => [* uint] }\n", "bad.cddl:1: every array has a bound");
    refuses ("a = { &(x: 1) => [1* uint] }\n", "bad.cddl:1: every array has a bound");
    refuses ("a = { &(x: 1) => [uint] }\n", "bad.cddl:1: every array has a bound");
    refuses ("a = { &(x: 1) => tstr .size (5..2) }\n", "bad.cddl:1: the bound is empty");
    refuses ("a = { &(x: 1) => [4*2 uint] }\n", "bad.cddl:1: the bound of the array is empty");
    refuses ("a = { &(x: 1) => 9..3 }\n", "bad.cddl:1: the range is empty");
    refuses ("a = { &(x: 1) => 5..-3 }\n", "bad.cddl:1: the range is empty");
    refuses ("b = bstr .size (0..1000000)\na = { &(x: 1) => [0*1000000 b] }\n", "bad.cddl:2: a could encode to more");
}

static void test_codegen__refuses_wrong_keys_and_names (void **state)
{
    (void) state;
    refuses ("a = { &(x: 1) => uint,\n &(y: 1) => uint }\n", "bad.cddl:2: number 1 appears twice");
    refuses ("a = { &(x: 2) => uint,\n &(y: 1) => uint }\n", "bad.cddl:2: numbers must ascend");
    refuses ("a = &(x: 1, y: 1)\n", "bad.cddl:1: number 1 appears twice");
    refuses ("a = &(x: 1, x: 2)\n", "bad.cddl:1: two values are called x");
    refuses ("a = { &(x: 1) => uint, &(x: 2) => uint }\n", "bad.cddl:1: two C members would be called x");
    refuses ("a = { ? &(x: 1) => uint, &(has_x: 2) => uint }\n", "bad.cddl:1: two C members would be called has_x");
    refuses ("a = { &(int: 1) => uint }\n", "bad.cddl:1: 'int' is a word of C");
    refuses ("a = { &(x: 1) => uint }\n\na = { }\n", "bad.cddl:3: rule a is already at bad.cddl:1");
    refuses ("a-b = { }\na_b = { }\n", "bad.cddl:2: rule a_b is already at bad.cddl:1");
    refuses ("a = { &(x: 1) => b }\n", "bad.cddl:1: there is no type 'b'");
    refuses ("tstr = { }\n", "bad.cddl:1: 'tstr' is taken");
    refuses ("a = { &(x: 4294967296) => uint }\n", "bad.cddl:1: a key has at most 32 bits");
}

static void test_codegen__refuses_recursion_and_depth (void **state)
{
    (void) state;
    refuses ("a = { ? &(x: 1) => a }\n", "bad.cddl:1: rule a contains itself");
    refuses ("a = { &(x: 1) => b }\nb = { &(y: 1) => [0*2 a] }\n", "bad.cddl:1: rule a contains itself");
    refuses ("a = b\nb = a\n", "bad.cddl:1: rule a contains itself");
    refuses ("a = { &(x: 1) => b }\nb = { &(x: 1) => c }\nc = { &(x: 1) => d }\nd = { &(x: 1) => e }\n"
             "e = { &(x: 1) => f }\nf = { &(x: 1) => g }\ng = { &(x: 1) => h }\nh = { &(x: 1) => i }\ni = { }\n",
        "bad.cddl:1: maps are nested deeper than 8");
    char output[OUTPUT_SIZE];
    put ("p.cddl", "p = { &(x: 1) => q2 }\np2 = { }\n");
    put ("q.cddl", "q = { &(x: 1) => p2 }\nq2 = { }\n");
    assert_int_equal (run ("", "p.cddl q.cddl", output), 2);
    assert_non_null (strstr (output, "use each other's"));
}

static void test_codegen__refuses_the_rest_of_cddl (void **state)
{
    (void) state;
    refuses ("a = { x: uint }\n", "bad.cddl:1: '&' was expected");
    refuses ("a = { 1 => uint }\n", "bad.cddl:1: '&' was expected");
    refuses ("a = { &(x: 1) => uint / tstr }\n", "bad.cddl:1: character 0x2f");
    refuses ("a = { &(x: 1) => { &(y: 1) => uint } }\n", "bad.cddl:1: a map inside a map needs a name");
    refuses ("a = { &(x: 1) => [0*2 [0*2 uint]] }\n", "bad.cddl:1: an array of arrays");
    refuses ("a = { * uint => uint }\n", "bad.cddl:1: '&' was expected");
    refuses ("a = { &(x: 1) => uint .size 4 }\n", "bad.cddl:1: '.size' has no place here");
    refuses ("a = { &(x: 1) => tstr .regexp \"x\" }\n", "bad.cddl:1: every tstr and bstr has a bound");
    refuses ("a = { &(x: 1) => 1...4 }\n", "bad.cddl:1: character 0x2e");
    refuses ("a = { &(x: 1) => 0x10 }\n", "bad.cddl:1: numbers are plain decimal");
    refuses ("a = { &(x: 1) => 18446744073709551616 }\n", "bad.cddl:1: the number does not fit 64 bits");
    refuses ("a<b> = uint\n", "bad.cddl:1: character 0x3c");
    refuses ("a //= uint\n", "bad.cddl:1: character 0x2f");
    refuses ("A = uint\n", "bad.cddl:1: character 0x41");
    refuses ("a = { &(x: 1) => uint\n &(y: 2) => uint }\n", "bad.cddl:2: ',' or '}' was expected");
    refuses ("a = {", "bad.cddl:1: '&' was expected");
    refuses ("a = \"text\"\n", "bad.cddl:1: a type was expected");
    refuses ("a = { &(x: 1) => uint .feature \"rules-2\" }\n", "bad.cddl:1: what older rules do not know must be opt");
    refuses ("a = { ? &(x: 1) => uint .feature \"rules-1\" }\n", "bad.cddl:1: a feature is \"rules-2\" or higher");
    refuses ("a = { ? &(x: 1) => uint .feature \"colour\" }\n", "bad.cddl:1: a feature is \"rules-2\" or higher");
    refuses ("a = uint .feature \"rules-2\"\n", "bad.cddl:1: only a member or a method has a feature");
    refuses ("; all */ over\na = uint\n", "bad.cddl:1: a comment must not hold");
}

static void test_codegen__refuses_wrong_methods (void **state)
{
    (void) state;
    static const char maps[] = "q = { &(id: 1) => bstr .size 16, &(name: 2) => tstr .size (1..9) }\n";
    static const struct {
        const char *method, *wanted;
    } cases[] = {
        {"[ \"m.A\", 1, q, q, \"read\", \"none\" ]", "needs a route"},
        {"[ \"m.A\", 1, q, q, \"often\", \"none\" ]", "'often' is not a class"},
        {"[ \"m.A\", 1, q, q, \"read\", \"id:nope\" ]", "names no field of q"},
        {"[ \"m.A\", 1, q, q, \"read\", \"id:name\" ]", "must end at a 16-byte id"},
        {"[ \"m.A\", 1, q, q, \"read\", \"login:id\" ]", "must end at a text"},
        {"[ \"m.A\", 1, q, q, \"read\", \"id:id.id\" ]", "names no field"},
        {"[ \"m.A\", 1, q, q, \"read\", \"key:id\" ]", "a route is"},
        {"[ \"m.A\", 1, q, zz, \"read\", \"id:id\" ]", "'zz' is not a map"},
        {"[ \"m.A\", 0, q, q, \"read\", \"id:id\" ]", "a method's number is"},
        {"[ \"m.A\", 1, q, q, \"read\" ]", "',' was expected"},
        {"[ \"m.A\", 1, q, q, \"read\", \"id:id\" ]\nmethod-n = [ \"m.B\", 1, q, q, \"local\", \"none\" ]",
            "is already method-m's"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[512];
        snprintf (text, sizeof text, "%smethod-m = %s\n", maps, cases[i].method);
        refuses (text, cases[i].wanted);
    }
}

static void test_codegen__refuses_wrong_routes_of_the_web (void **state)
{
    (void) state;
    static const char method[] = "q = { &(id: 1) => bstr .size 16, &(n: 2) => uint }\n"
                                 "method-m = [ \"m.A\", 1, q, q, \"read\", \"id:id\" ]\n";
    static const struct {
        const char *web, *wanted;
    } cases[] = {
        {"; It.\nweb-w = [ \"FETCH /v1/a\", \"m.A\", \"\", \"\" ]", "a route begins with GET"},
        {"; It.\nweb-w = [ \"GET /a\", \"m.A\", \"\", \"\" ]", "a route begins with GET"},
        {"; It.\nweb-w = [ \"GET /v1/{what}\", \"m.A\", \"\", \"\" ]", "no field that is written 'what'"},
        {"; It.\nweb-w = [ \"GET /v1/a{id}\", \"m.A\", \"\", \"\" ]", "stands alone between slashes"},
        {"; It.\nweb-w = [ \"GET /v1/a\", \"m.B\", \"\", \"\" ]", "there is no method 'm.B'"},
        {"; It.\nweb-w = [ \"GET /v1/a\", \"m.A\", \"x=1\", \"\" ]", "q has no field 'x'"},
        {"; It.\nweb-w = [ \"GET /v1/a\", \"m.A\", \"n@\", \"\" ]", "is not name=value"},
        {"; It.\nweb-w = [ \"GET /v1/a\", \"m.A\", \"id@x\", \"\" ]", "no field 'x' to place an id with"},
        {"; It.\nweb-w = [ \"GET /v1/a\", \"m.A\", \"n:q\", \"\" ]", "is not a number written as an enumeration"},
        {"; It.\nweb-w = [ \"GET /v1/a\", \"m.A\", \"\", \"x\" ]", "q has no field 'x'"},
        {"web-w = [ \"GET /v1/a\", \"m.A\", \"\", \"\" ]", "a route needs a comment"},
        {"; It.\nweb-w = [ \"GET /v1/{id}\", \"m.A\", \"\", \"\" ]\n; It.\nweb-v = [ \"GET /v1/{n}\", \"m.A\", \"\", "
         "\"\" ]",
            "web-w has that route already"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[512];
        snprintf (text, sizeof text, "%s%s\n", method, cases[i].web);
        refuses (text, cases[i].wanted);
    }
}

int main (void)
{
    /* <build>/test/PROGRAM -> <build>/schemas/codegen/maitred_codegen */
    ssize_t len = readlink ("/proc/self/exe", generator, 4096);
    if (len <= 0)
        return 1;
    generator[len] = '\0';
    *strrchr (generator, '/') = '\0';
    strcpy (strrchr (generator, '/'), "/schemas/codegen/maitred_codegen");
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (test_codegen__makes_structs_and_tables, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (
            test_codegen__marks_stored_only_and_reply_only_fields, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (
            test_codegen__refuses_a_public_field_without_a_sentence, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (test_codegen__refuses_misplaced_marks, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (
            test_codegen__makes_constants_from_the_page_of_reasons, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (test_codegen__a_map_has_up_to_128_fields, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (
            test_codegen__frozen_tables_have_a_prefix_and_no_interfaces, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (test_codegen__check_sees_every_difference, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (
            test_codegen__does_not_depend_on_the_order_of_files, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (test_codegen__refuses_what_has_no_bound, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (test_codegen__refuses_wrong_keys_and_names, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (test_codegen__refuses_recursion_and_depth, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (test_codegen__refuses_the_rest_of_cddl, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (test_codegen__refuses_wrong_methods, open_folder, close_folder),
        cmocka_unit_test_setup_teardown (test_codegen__refuses_wrong_routes_of_the_web, open_folder, close_folder),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
