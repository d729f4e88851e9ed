/* From the words of `maitre calendar` to requests. */
#include <sodium.h>
#include <stdlib.h>

#include "client/cli/calendars/calendars.h"
#include "client/cli/connection/connection.h"
#include "client/formats/text.h"
#include "client/cli/output/output.h"

#define KEY_BYTES 20

static bool is_about_calendars (const struct method *method)
{
    return strncmp (method->name, "calendar.", strlen ("calendar.")) == 0;
}

bool calendars_finds_field (const struct method *method, const char *field)
{
    return is_about_calendars (method) && strcmp (field, "provider") == 0;
}

const char *calendars_label (
    struct directory *directory, const struct calendar *calendar, char out[CALENDARS_LABEL_SIZE])
{
    char digits[ID_TEXT_LEN + 1];
    struct bytes room = calendar->has_unit    ? calendar->unit
                        : calendar->has_offer ? bytes_text (directory_name (directory, &calendar->offer, digits))
                                              : BYTES_LITERAL ("");
    snprintf (out, CALENDARS_LABEL_SIZE, "%.*s%s%.*s", (int) calendar->name.len, (const char *) calendar->name.data,
        room.len > 0 ? "/" : "", (int) room.len, (const char *) room.data);
    return out;
}

bool calendars_add_title (
    const struct codec_field *field, json_t *request, const char *word, struct json_value_error *error)
{
    const char *colon = strrchr (word, ':');
    json_t *choice = colon == NULL ? NULL
                                   : json_pack ("{s:s%, s:s}", "title", word, (size_t) (colon - word), "meaning",
                                         colon + 1 + strspn (colon + 1, " "));
    if (choice == NULL) {
        snprintf (error->text, sizeof error->text, "titles must be TITLE:MEANING, such as \"Owner stay:block\"");
        return false;
    }
    if (json_object_get (request, field->name) == NULL)
        json_object_set_new (request, field->name, json_array ());
    json_array_append_new (json_object_get (request, field->name), choice);
    return true;
}

static void set_id (json_t *request, const char *field, const struct id *id)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (id, digits);
    json_object_set_new (request, field, json_string (digits));
}

static bool is_called (struct directory *directory, const struct calendar *calendar, const char *name)
{
    char label[CALENDARS_LABEL_SIZE];
    bool same = text_same (calendars_label (directory, calendar, label), name);
    label[calendar->name.len] = '\0';
    return same || text_same (label, name);
}

static int find_calendar (struct directory *directory, const char *name, struct id *found)
{
    struct calendar_list_request request = {
        .has_provider = true, .provider = directory->home->id, .has_page_size = true, .page_size = CLI_PAGE_SIZE};
    struct cli_page page;
    size_t matches = 0;
    do {
        void *memory;
        if (cli_ask (directory->client, METHOD_NUMBER_CALENDAR_LIST, &request, NULL, &memory) != MAITRE_OK)
            return cli_failed (directory->cli, maitre_error (directory->client));
        const struct calendar_list_reply *reply = memory;
        for (size_t i = 0; i < reply->calendars_count; i++) {
            if (!is_called (directory, &reply->calendars[i], name))
                continue;
            *found = reply->calendars[i].calendar;
            matches++;
        }
        request.has_page_token = cli_next_page (&page, reply->has_page_token, reply->page_token);
        request.page_token = page.token;
        free (memory);
    } while (request.has_page_token);
    if (matches == 0)
        return cli_complain (CLI_NOT_FOUND, "there is no calendar %s; see maitre calendar list", name);
    if (matches > 1)
        return cli_complain (CLI_USAGE, "several calendars are called %s; write NAME/ROOM, or the id", name);
    return CLI_OK;
}

static int make_key (json_t *request)
{
    uint8_t secret[KEY_BYTES];
    char key[2 * KEY_BYTES + 1];
    if (sodium_init () < 0)
        return cli_complain (CLI_FAILED, "there is no source of random numbers; give a key with --key");
    randombytes_buf (secret, sizeof secret);
    json_object_set_new (request, "key", json_string (sodium_bin2hex (key, sizeof key, secret, sizeof secret)));
    return CLI_OK;
}

int calendars_fill_request (struct directory *directory, const struct method *method, json_t *request)
{
    const char *name = json_string_value (json_object_get (request, "calendar"));
    const char *key = json_string_value (json_object_get (request, "key"));
    const char *provider = json_string_value (json_object_get (request, "provider"));
    bool adds = method->number == METHOD_NUMBER_CALENDAR_ADD;
    struct id id = {{0}};
    if (!is_about_calendars (method))
        return CLI_OK;
    bool named = name != NULL && !adds && id_parse (bytes_text (name), &id) != STATUS_OK;
    bool lacks_provider = provider == NULL && json_object_get (request, "maker") == NULL &&
                          codec_field_by_name (method->request, BYTES_LITERAL ("provider")) != NULL;
    int code = (key != NULL ? strcmp (key, "new") == 0 : adds) ? make_key (request) : CLI_OK;
    if (code == CLI_OK && named && provider != NULL)
        code = directory_find (directory, DIRECTORY_PROVIDER, provider, &directory->home);
    else if (code == CLI_OK && (named || lacks_provider))
        code = directory_go_home (directory, true);
    if (code == CLI_OK && lacks_provider)
        set_id (request, "provider", &directory->home->id);
    if (code == CLI_OK && named)
        code = find_calendar (directory, name, &id);
    if (code == CLI_OK && named)
        set_id (request, "calendar", &id);
    return code;
}
