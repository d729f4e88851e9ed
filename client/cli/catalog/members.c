/* Lists members. With --missing it goes through the providers that are older than memberships, shows who has worked for them, and
 * adds these people after a yes.
 */
#include <stdlib.h>
#include <unistd.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/catalog/members.h"
#include "client/cli/connection/connection.h"
#include "client/formats/date_show.h"
#include "client/cli/names/directory.h"
#include "client/cli/names/show.h"
#include "client/cli/output/grid.h"
#include "client/cli/output/output.h"

static const char usage[] = "maitre catalog members PROVIDER [--json]\n"
                            "maitre catalog members [PROVIDER] --missing [--yes] [--json]\n\n"
                            "Lists a provider's members and their roles.\n\n"
                            "  --missing     for providers that predate memberships, for which anyone\n"
                            "                with the staff role may still act: list who has recently\n"
                            "                acted for them, and after confirmation add them all as\n"
                            "                members. Other staff then lose access. Check the list for\n"
                            "                competitors first; to leave someone out, add the others with\n"
                            "                maitre catalog add-members.\n"
                            "  --yes         add them without asking\n\n"
                            "Example: maitre catalog members Seaview\n";

#define WHO_SIZE 160

struct missing {
    struct directory directory;
    json_t *rows;
    struct grid grid;
    struct list_api_keys_reply *keys; /* the first page, for their names; NULL: the caller may not see them */
    bool add;
};

static void show_role (uint64_t role, char out[16])
{
    snprintf (out, 16, "%s", "");
    for (size_t i = 0; i < member_role_enum.count; i++)
        if (member_role_enum.values[i].value == role)
            snprintf (out, 16, "%s", member_role_enum.values[i].name);
}

/* A login, the name of an API key, or digits. Returns whether it is a key that acts for all providers anyway. */
static bool name_of (struct missing *missing, const struct id *id, char out[WHO_SIZE])
{
    struct get_user_request request = {.user = *id};
    void *memory;
    id_format (id, out);
    for (size_t i = 0; missing->keys != NULL && i < missing->keys->keys_count; i++) {
        const struct api_key *key = &missing->keys->keys[i];
        if (!id_equal (&key->key, id))
            continue;
        snprintf (out, WHO_SIZE, "%.*s (API key)", (int) key->name.len, (const char *) key->name.data);
        return !key->has_scope || key->scope == KEY_SCOPE_ALL_PROVIDERS;
    }
    if (cli_ask (missing->directory.client, METHOD_NUMBER_AUTH_GET_USER, &request, NULL, &memory) != MAITRE_OK)
        return false;
    const struct get_user_reply *user = memory;
    snprintf (out, WHO_SIZE, "%.*s", (int) user->login.len, (const char *) user->login.data);
    free (memory);
    return false;
}

static void load_keys (struct missing *missing)
{
    struct list_api_keys_request request = {.has_page_size = true, .page_size = CLI_PAGE_SIZE};
    void *memory;
    if (cli_ask (missing->directory.client, METHOD_NUMBER_AUTH_LIST_API_KEYS, &request, NULL, &memory) == MAITRE_OK)
        missing->keys = memory;
}

static int failed (const struct missing *missing)
{
    return cli_failed (missing->directory.cli, maitre_error (missing->directory.client));
}

static void add_row (struct missing *missing, const struct known *provider, const struct missing_member *member)
{
    char who[WHO_SIZE] = "nobody but its owner", role[16] = "", last[DATE_TEXT_SIZE] = "", digits[ID_TEXT_LEN + 1] = "";
    bool stays = false;
    if (member != NULL) {
        stays = name_of (missing, &member->member, who);
        show_role (member->role, role);
        show_time (&missing->directory, &provider->id, member->last_ms, last);
        id_format (&member->member, digits);
    }
    json_array_append_new (missing->rows,
        json_pack ("{s:s, s:s, s:s, s:s, s:I, s:b}", "provider", provider->name, "who", who, "member", digits, "role",
            role, "times", (json_int_t) (member != NULL ? member->times : 0), "all_providers", stays));
    grid_add (&missing->grid, provider->name);
    grid_add (&missing->grid, who);
    grid_add (&missing->grid, stays ? "acts for all" : role);
    grid_add (&missing->grid, last);
}

/* Adds them, or the owner where there is nobody else: either way the providers' members are complete from then on. */
static int add_members (
    struct missing *missing, const struct known *provider, const struct list_missing_members_reply *reply)
{
    struct new_member members[ADD_MEMBERS_REQUEST_MEMBERS_COUNT_MAX];
    struct add_members_request request = {.provider = provider->id, .members = members};
    char ignored[WHO_SIZE];
    void *memory;
    for (size_t i = 0; i < reply->members_count && request.members_count < ADD_MEMBERS_REQUEST_MEMBERS_COUNT_MAX; i++)
        if (!name_of (missing, &reply->members[i].member, ignored))
            members[request.members_count++] = (struct new_member){
                .role = reply->members[i].role, .has_member = true, .member = reply->members[i].member};
    if (request.members_count == 0) {
        struct catalog_get_request get = {.id = provider->id};
        if (cli_ask (missing->directory.client, METHOD_NUMBER_CATALOG_GET, &get, NULL, &memory) != MAITRE_OK)
            return failed (missing);
        const struct catalog_get_reply *found = memory;
        members[request.members_count++] =
            (struct new_member){.role = MEMBER_ROLE_OWNER, .has_member = true, .member = found->provider.owner};
        free (memory);
    }
    if (cli_ask (missing->directory.client, METHOD_NUMBER_CATALOG_ADD_MEMBERS, &request, NULL, &memory) != MAITRE_OK)
        return failed (missing);
    free (memory);
    return CLI_OK;
}

/* One provider, unless its members were added already. */
static int look_at (struct missing *missing, const struct known *provider)
{
    struct list_members_request request = {.provider = provider->id};
    void *memory;
    int code = CLI_OK;
    if (cli_ask (missing->directory.client, METHOD_NUMBER_CATALOG_LIST_MEMBERS, &request, NULL, &memory) != MAITRE_OK)
        return failed (missing);
    bool older = ((struct list_members_reply *) memory)->any_staff;
    free (memory);
    if (!older)
        return CLI_OK;
    if (cli_ask (missing->directory.client, METHOD_NUMBER_CATALOG_LIST_MISSING_MEMBERS, &request, NULL, &memory) !=
        MAITRE_OK)
        return failed (missing);
    const struct list_missing_members_reply *reply = memory;
    if (missing->add) {
        code = add_members (missing, provider, reply);
    } else {
        for (size_t i = 0; i < reply->members_count; i++)
            add_row (missing, provider, &reply->members[i]);
        if (reply->members_count == 0)
            add_row (missing, provider, NULL);
    }
    free (memory);
    return code;
}

/* The one that was named, or all. */
static int look_at_all (struct missing *missing, const char *name)
{
    const struct known *provider;
    int code = name != NULL ? directory_find (&missing->directory, DIRECTORY_PROVIDER, name, &provider)
                            : directory_load (&missing->directory, DIRECTORY_PROVIDER, NULL);
    if (code == CLI_OK && name != NULL)
        return look_at (missing, provider);
    for (size_t i = 0; i < missing->directory.count && code == CLI_OK; i++)
        if (!missing->directory.known[i]->is_offer)
            code = look_at (missing, missing->directory.known[i]);
    return code;
}

static bool ask (void)
{
    char answer[16] = "";
    if (!isatty (STDIN_FILENO) || !isatty (STDOUT_FILENO)) {
        puts ("nobody was added; add --yes to do it");
        return false;
    }
    fputs ("Add them? [y/N] ", stdout);
    fflush (stdout);
    return fgets (answer, sizeof answer, stdin) != NULL && (answer[0] == 'y' || answer[0] == 'Y');
}

static int find_missing (struct missing *missing, const char *name, bool yes)
{
    static const char *const titles[] = {"provider", "who", "as", "last"};
    bool json = missing->directory.cli->json;
    missing->rows = json_array ();
    show_titles (&missing->grid, titles, 4);
    load_keys (missing);
    int code = look_at_all (missing, name);
    bool some = json_array_size (missing->rows) > 0;
    if (!json && code == CLI_OK && some)
        grid_print (&missing->grid, stdout, text_columns (stdout));
    else if (!json && code == CLI_OK)
        puts ("nobody is missing: every provider has its members");
    missing->add = code == CLI_OK && some && (yes || (!json && ask ()));
    if (missing->add)
        code = look_at_all (missing, name);
    if (json && code == CLI_OK)
        cli_print_json (json_pack ("{s:O, s:b}", "missing", missing->rows, "added", missing->add));
    else if (missing->add && code == CLI_OK)
        puts ("they are members now");
    json_decref (missing->rows);
    grid_close (&missing->grid);
    free (missing->keys);
    return code;
}

static int list (struct missing *missing, const char *name)
{
    static const char *const titles[] = {"who", "as", "since"};
    const struct known *provider;
    struct grid grid = {0};
    void *memory;
    int code = directory_find (&missing->directory, DIRECTORY_PROVIDER, name, &provider);
    if (code != CLI_OK)
        return code;
    struct list_members_request request = {.provider = provider->id};
    if (cli_ask (missing->directory.client, METHOD_NUMBER_CATALOG_LIST_MEMBERS, &request, NULL, &memory) != MAITRE_OK)
        return failed (missing);
    const struct list_members_reply *reply = memory;
    json_t *rows = json_array ();
    load_keys (missing);
    show_titles (&grid, titles, 3);
    for (size_t i = 0; i < reply->members_count; i++) {
        const struct member *member = &reply->members[i];
        char who[WHO_SIZE], role[16], since[DATE_TEXT_SIZE], digits[ID_TEXT_LEN + 1];
        if (member->has_login)
            snprintf (who, sizeof who, "%.*s", (int) member->login.len, (const char *) member->login.data);
        else
            name_of (missing, &member->member, who);
        show_role (member->role, role);
        id_format (&member->member, digits);
        json_array_append_new (rows, json_pack ("{s:s, s:s, s:s, s:I}", "member", digits, "who", who, "role", role,
                                         "since_ms", (json_int_t) member->since_ms));
        grid_add (&grid, who);
        const char *job = member->has_job ? codec_enum_name (&staff_job_enum, member->job) : NULL;
        if (job != NULL)
            json_object_set_new (json_array_get (rows, i), "job", json_string (job));
        if (member->without_money)
            json_object_set_new (json_array_get (rows, i), "without_money", json_true ());
        grid_addf (&grid, "%s%s", job != NULL ? job : role, member->without_money ? ", without money" : "");
        grid_add (&grid, show_time (&missing->directory, &provider->id, member->since_ms, since));
    }
    for (size_t i = 0; i < reply->invitations_count; i++) {
        const struct staff_invitation *one = &reply->invitations[i];
        char who[256];
        snprintf (who, sizeof who, "%.*s", (int) one->email.len, (const char *) one->email.data);
        grid_add (&grid, who);
        grid_add (&grid, one->has_job ? codec_enum_name (&staff_job_enum, one->job)
                                      : codec_enum_name (&member_role_enum, one->role));
        grid_add (&grid, "invited");
    }
    if (missing->directory.cli->json)
        cli_print_json (json_pack ("{s:O, s:b}", "members", rows, "any_staff", reply->any_staff));
    else if (reply->any_staff)
        printf ("%s is older than memberships: its owner and everybody with the role staff act for it;\n"
                "see maitre catalog members --missing\n",
            provider->name);
    else
        grid_print (&grid, stdout, text_columns (stdout));
    json_decref (rows);
    grid_close (&grid);
    free (missing->keys);
    free (memory);
    return CLI_OK;
}

int cli_members (struct cli *cli)
{
    struct missing missing = {0};
    bool yes = cli_take_flag (cli, "--yes"), wanted = cli_take_flag (cli, "--missing");
    int code = CLI_OK;
    if (cli->help) {
        fputs (usage, stdout);
        return CLI_OK;
    }
    const char *name = cli->argc > 0 ? cli->argv[0] : getenv ("MAITRE_PROVIDER");
    if (cli->argc > 1 || (name == NULL && !wanted) || (name != NULL && strncmp (name, "--", 2) == 0) ||
        (yes && !wanted))
        return cli_complain (CLI_USAGE, "name one provider, or ask for --missing; see maitre catalog members --help");
    struct maitre *client = cli_client (cli, 16, &code);
    if (client == NULL)
        return code;
    directory_open (&missing.directory, cli, client);
    code = wanted ? find_missing (&missing, name, yes) : list (&missing, name);
    directory_close (&missing.directory);
    maitre_destroy (&client);
    return code;
}
