#include "client/cli/catalog/photos.h"

#include <errno.h>
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/connection/connection.h"
#include "client/formats/json_value.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "schemas/formats/picture.h"

#define CHUNK_BYTES PHOTO_CHUNK_LEN_MAX
#define NAMES "\n\nNAME is a provider or an offer. --provider says whose offer is meant.\n"

/* One run of a verb. */
struct job {
    struct cli *cli;
    struct directory directory;
    struct id subject;
    const char *caption; /* NULL: not given */
    uint64_t position;   /* 0: not given */
    void *record;        /* the reply of catalog.Get, which has the captions */
    bool logo;
    struct photo photos[PHOTO_GALLERY_PHOTOS_COUNT_MAX + 1]; /* a logo is the last one */
    size_t photos_count;
};

static int ask (struct job *job, uint32_t method, const void *request, void **reply)
{
    if (cli_ask (job->directory.client, method, request, NULL, reply) == MAITRE_OK)
        return CLI_OK;
    return cli_failed (job->cli, maitre_error (job->directory.client));
}

static int load_photos (struct job *job)
{
    free (job->record);
    job->record = NULL;
    int code = ask (job, METHOD_NUMBER_CATALOG_GET, &(struct catalog_get_request){.id = job->subject}, &job->record);
    const struct catalog_get_reply *reply = job->record;
    if (reply == NULL)
        return code;
    job->photos_count = reply->has_offer ? reply->offer.photos_count : reply->provider.photos_count;
    for (size_t i = 0; i < job->photos_count; i++)
        job->photos[i] = reply->has_offer ? reply->offer.photos[i] : reply->provider.photos[i];
    if (!reply->has_offer && reply->provider.has_logo)
        job->photos[job->photos_count++] = reply->provider.logo;
    return CLI_OK;
}

/* The photo that the second word names: by its number, or by its id. */
static int choose (struct job *job, struct photo *chosen)
{
    const char *word = job->cli->argv[1];
    char *end;
    struct id id;
    unsigned long number = strtoul (word, &end, 10);
    bool by_id = id_parse (bytes_text (word), &id) == STATUS_OK;
    int code = load_photos (job);
    if (code != CLI_OK)
        return code;
    for (size_t i = 0; i < job->photos_count; i++) {
        *chosen = job->photos[i];
        if (by_id ? id_equal (&id, &chosen->photo) : *end == '\0' && number == i + 1)
            return CLI_OK;
    }
    return cli_complain (CLI_NOT_FOUND, "there is no photo %s; maitre photo list shows their numbers", word);
}

/* ---- the verbs; all but save end by showing the photos */

static int list (struct job *job)
{
    static const char *const titles[] = {"No.", "Format", "Pixels", "KiB", "Caption"};
    struct grid grid = {.right = {[0] = true, [3] = true}, .whole = {[1] = true, [2] = true}};
    int code = load_photos (job);
    if (code != CLI_OK)
        return code;
    if (job->cli->json) {
        json_t *rows = json_array ();
        for (size_t i = 0; i < job->photos_count; i++)
            json_array_append_new (rows, json_value_from (&photo_type, &job->photos[i]));
        cli_print_json (json_pack ("{s:o}", "photos", rows));
        return CLI_OK;
    }
    show_titles (&grid, titles, 5);
    for (size_t i = 0; i < job->photos_count; i++) {
        const struct photo *photo = &job->photos[i];
        grid_addf (&grid, "%zu", i + 1);
        grid_add (&grid, codec_enum_name (&photo_format_enum, photo->format));
        grid_addf (&grid, "%u x %u", (unsigned) photo->width, (unsigned) photo->height);
        grid_addf (&grid, "%u", (unsigned) (photo->size + 1023) / 1024);
        grid_addf (&grid, "%s%.*s", photo->logo ? "(logo) " : "", (int) photo->caption.len,
            photo->has_caption ? (const char *) photo->caption.data : "");
    }
    show_table (&grid, NULL, "photos");
    return CLI_OK;
}

/* Reads the file into `data`, which has room for one byte more than a photo may have, and removes its metadata. */
static int read_picture (const struct cli *cli, const char *path, uint8_t *data, size_t *len)
{
    FILE *file = fopen (path, "rbe");
    if (file == NULL)
        return cli_complain (CLI_USAGE, "%s cannot be read: %s", path, strerror (errno));
    *len = fread (data, 1, PICTURE_BYTES_MAX + 1, file);
    int error = ferror (file) ? errno : 0;
    fclose (file);
    if (error != 0)
        return cli_complain (CLI_USAGE, "%s cannot be read: %s", path, strerror (error));
    enum picture_verdict verdict = picture_clean (data, len);
    if (verdict == PICTURE_FINE)
        return CLI_OK;
    struct maitre_reply refusal = {
        .status = MAITRE_INVALID_ARGUMENT, .reason = picture_reason (verdict), .message = picture_message (verdict)};
    return cli_failed_reply (cli, &refusal);
}

/* With --request-id, a second run gets the same upload, and resumes it. */
static int upload (struct job *job, struct bytes file)
{
    struct photo_create_request create = {.subject = job->subject,
        .size = file.len,
        .has_caption = job->caption != NULL,
        .caption = bytes_text (job->caption != NULL ? job->caption : "")};
    struct maitre_call_options options;
    void *memory;
    maitre_call_options_init (&options);
    if (job->cli->has_request_id) {
        options.request_id = job->cli->request_id;
        bytes_put_u32 (options.request_id.b + 6, id_hash (&job->subject));
    }
    if (cli_ask (job->directory.client, METHOD_NUMBER_PHOTO_CREATE, &create, &options, &memory) != MAITRE_OK)
        return cli_failed (job->cli, maitre_error (job->directory.client));
    for (;;) {
        struct photo_upload_reply reply = *(const struct photo_upload_reply *) memory;
        free (memory);
        if (reply.received >= file.len)
            return CLI_OK;
        size_t left = file.len - reply.received;
        struct photo_write_request write = {.photo = reply.upload,
            .offset = reply.received,
            .data = bytes_of (file.data + reply.received, left < CHUNK_BYTES ? left : CHUNK_BYTES)};
        int code = ask (job, METHOD_NUMBER_PHOTO_WRITE, &write, &memory);
        if (code != CLI_OK)
            return code;
    }
}

static int add (struct job *job)
{
    uint8_t *data = malloc (PICTURE_BYTES_MAX + 1);
    size_t len = 0;
    int code = data != NULL ? read_picture (job->cli, job->cli->argv[1], data, &len)
                            : cli_complain (CLI_FAILED, "out of memory");
    if (code == CLI_OK)
        code = upload (job, bytes_of (data, len));
    free (data);
    return code == CLI_OK ? list (job) : code;
}

static int change (struct job *job, uint32_t method, const void *request)
{
    void *reply = NULL;
    int code = ask (job, method, request, &reply);
    free (reply);
    return code == CLI_OK ? list (job) : code;
}

static int edit (struct job *job)
{
    struct photo photo = {0};
    int code = choose (job, &photo);
    struct photo_update_request request = {.photo = photo.photo,
        .has_caption = job->caption != NULL,
        .caption = bytes_text (job->caption != NULL ? job->caption : ""),
        .has_position = job->position > 0,
        .position = job->position,
        .has_logo = job->logo,
        .logo = job->logo};
    return code == CLI_OK ? change (job, METHOD_NUMBER_PHOTO_UPDATE, &request) : code;
}

static int delete_one (struct job *job)
{
    struct photo photo = {0};
    int code = choose (job, &photo);
    return code == CLI_OK
               ? change (job, METHOD_NUMBER_PHOTO_DELETE, &(struct photo_delete_request){.photo = photo.photo})
               : code;
}

static int download (struct job *job, const struct photo *photo, FILE *file)
{
    int code = CLI_OK;
    for (uint64_t offset = 0; offset < photo->size && code == CLI_OK; offset += CHUNK_BYTES) {
        struct photo_read_request request = {.photo = photo->photo, .has_offset = true, .offset = offset};
        void *memory = NULL;
        code = ask (job, METHOD_NUMBER_PHOTO_READ, &request, &memory);
        const struct photo_read_reply *chunk = memory;
        if (chunk != NULL && fwrite (chunk->data.data, 1, chunk->data.len, file) != chunk->data.len)
            code = cli_complain (CLI_FAILED, "the file cannot be written: %s", strerror (errno));
        free (memory);
    }
    return code;
}

static int save (struct job *job)
{
    const char *path = job->cli->argv[2];
    struct photo photo = {0};
    int code = choose (job, &photo);
    if (code != CLI_OK)
        return code;
    FILE *file = fopen (path, "wbxe");
    if (file == NULL)
        return cli_complain (CLI_USAGE, "%s cannot be created: %s", path, strerror (errno));
    code = download (job, &photo, file);
    if (fclose (file) != 0 && code == CLI_OK)
        code = cli_complain (CLI_FAILED, "the file cannot be written: %s", strerror (errno));
    if (code != CLI_OK)
        remove (path);
    else if (job->cli->json)
        cli_print_json (json_value_from (&photo_type, &photo));
    return code;
}

/* ---- what the verbs share */

struct photo_verb {
    const char *name;
    int words;
    bool takes_caption, takes_position;
    int (*run) (struct job *job);
    const char *usage;
};

static int run (struct cli *cli, const struct photo_verb *verb)
{
    struct job job = {.cli = cli};
    const struct known *known = NULL;
    bool bad = false;
    int code = CLI_OK;
    if (cli->help) {
        printf ("maitre photo %s %s", verb->name, verb->usage);
        return CLI_OK;
    }
    job.caption = verb->takes_caption ? cli_take (cli, "--caption", &bad) : NULL;
    job.logo = verb->takes_position && cli_take_flag (cli, "--logo");
    if (verb->takes_position)
        job.position = cli_take_number (cli, "--position", 0, 1, PHOTO_GALLERY_PHOTOS_COUNT_MAX, &bad);
    cli->provider = cli_take (cli, "--provider", &bad);
    if (cli->provider == NULL)
        cli->provider = getenv ("MAITRE_PROVIDER");
    if (bad)
        return CLI_USAGE;
    if (cli->argc != verb->words)
        return cli_complain (
            CLI_USAGE, "write maitre photo %s %.*s", verb->name, (int) strcspn (verb->usage, "\n"), verb->usage);
    struct maitre *client = cli_client (cli, 16, &code);
    if (client == NULL)
        return code;
    directory_open (&job.directory, cli, client);
    code = directory_go_home (&job.directory, false);
    if (code == CLI_OK)
        code = directory_find (&job.directory, DIRECTORY_ANY, cli->argv[0], &known);
    if (code == CLI_OK) {
        job.subject = known->id;
        code = verb->run (&job);
    }
    free (job.record);
    directory_close (&job.directory);
    maitre_destroy (&client);
    return code;
}

int cli_photo_add (struct cli *cli)
{
    static const struct photo_verb verb = {"add", 2, true, false, add,
        "NAME FILE [--caption TEXT]\n\n"
        "Uploads a JPEG, PNG or WebP file of at most 8 MiB. Location data and other\n"
        "metadata are removed first. The caption is also the text for people who cannot\n"
        "see the picture." NAMES "\nExample: maitre photo add Double room.jpg --caption 'The view of the bay'\n"};
    return run (cli, &verb);
}

int cli_photo_list (struct cli *cli)
{
    static const struct photo_verb verb = {"list", 1, false, false, list,
        "NAME\n\nLists the photos in their order. The first one is the cover photo." NAMES
        "\nExample: maitre photo list Seaview\n"};
    return run (cli, &verb);
}

int cli_photo_edit (struct cli *cli)
{
    static const struct photo_verb verb = {"edit", 2, true, true, edit,
        "NAME NUMBER [--caption TEXT] [--position NUMBER] [--logo]\n\n"
        "Changes the caption or the position of a photo. An empty caption removes it.\n"
        "--position 1 makes it the cover photo, and --logo makes a provider's photo its\n"
        "logo." NAMES "\nExample: maitre photo edit Double 3 --position 1\n"};
    return run (cli, &verb);
}

int cli_photo_delete (struct cli *cli)
{
    static const struct photo_verb verb = {"delete", 2, false, false, delete_one,
        "NAME NUMBER\n\nDeletes a photo and frees its space." NAMES "\nExample: maitre photo delete Double 2\n"};
    return run (cli, &verb);
}

int cli_photo_save (struct cli *cli)
{
    static const struct photo_verb verb = {"save", 3, false, false, save,
        "NAME NUMBER FILE\n\nWrites a photo to a new file." NAMES "\nExample: maitre photo save Double 1 cover.jpg\n"};
    return run (cli, &verb);
}
