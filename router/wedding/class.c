/* The file of a class: JSON that scripts/wedding makes, and to which a name is added when a student takes keys. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "router/program/program_log.h"
#include "router/wedding/wedding.h"
#include "schemas/formats/text_file.h"

static bool read_student (struct student *student, json_t *entry)
{
    for (size_t i = 0; i < SERVICES; i++) {
        student->at[i].key = json_string_value (json_object_get (entry, service_names[i]));
        if (student->at[i].key == NULL || student->at[i].key[0] == '\0')
            return false;
        pthread_mutex_init (&student->at[i].turn, NULL);
    }
    student->customer = maitre_id_derive (0, NULL, student->at[0].key);
    return true;
}

static bool read_service (struct service *service, json_t *entry)
{
    const char *provider = json_string_value (json_object_get (entry, "provider"));
    const char *offer = json_string_value (json_object_get (entry, "offer"));
    return provider != NULL && offer != NULL && maitre_id_parse (provider, &service->provider) == MAITRE_OK &&
           maitre_id_parse (offer, &service->offer) == MAITRE_OK;
}

const char *class_open (struct wedding *wedding, const char *path)
{
    static char why[JSON_ERROR_TEXT_LENGTH + 40];
    json_error_t error;
    wedding->path = path;
    FILE *file = fopen (path, "re");
    if (file == NULL) {
        snprintf (why, sizeof why, "cannot be read: %s", strerror (errno));
        return why;
    }
    wedding->file = json_loadf (text_file_skip_mark (file), JSON_REJECT_DUPLICATES, &error);
    fclose (file);
    if (wedding->file == NULL) {
        snprintf (why, sizeof why, "%s (line %d)", error.text, error.line);
        return why;
    }
    json_t *students = json_object_get (wedding->file, "students");
    json_int_t slots = json_integer_value (json_object_get (wedding->file, "slots"));
    size_t count = json_array_size (students);
    wedding->token = json_string_value (json_object_get (wedding->file, "token"));
    wedding->teacher = json_string_value (json_object_get (wedding->file, "teacher"));
    if (wedding->token == NULL || wedding->teacher == NULL || wedding->teacher[0] == '\0' || slots < 1 ||
        slots > SLOTS_MAX || count == 0 || count > STUDENTS_MAX)
        return "needs token, teacher, 1 to 1000 slots and 1 to 1000 students";
    wedding->slots = (uint32_t) slots;
    for (size_t i = 0; i < SERVICES; i++) {
        if (!read_service (&wedding->services[i], json_object_get (wedding->file, service_names[i])))
            return "needs provider and offer of hotel and band";
    }
    wedding->students = calloc (count, sizeof *wedding->students);
    if (wedding->students == NULL)
        return "needs more memory than there is";
    for (wedding->students_count = 0; wedding->students_count < count; wedding->students_count++) {
        if (!read_student (
                &wedding->students[wedding->students_count], json_array_get (students, wedding->students_count)))
            return "has a student without the keys hotel and band";
    }
    return NULL;
}

void class_close (struct wedding *wedding)
{
    free (wedding->students);
    json_decref (wedding->file);
}

static const char *name_of (const struct wedding *wedding, size_t student)
{
    return json_string_value (
        json_object_get (json_array_get (json_object_get (wedding->file, "students"), student), "name"));
}

char *class_name (struct wedding *wedding, size_t student)
{
    pthread_mutex_lock (&wedding->file_lock);
    const char *name = name_of (wedding, student);
    char *copy = name != NULL ? strdup (name) : NULL;
    pthread_mutex_unlock (&wedding->file_lock);
    return copy;
}

/* A new file in the old one's place: whatever happens, one of the two is there, and whole. */
static bool save (const struct wedding *wedding)
{
    char next[4096], folder[4096];
    if (snprintf (next, sizeof next, "%s.new", wedding->path) >= (int) sizeof next)
        return false;
    snprintf (folder, sizeof folder, "%s", wedding->path);
    char *slash = strrchr (folder, '/');
    snprintf (slash != NULL ? slash + 1 : folder, 2, ".");
    int fd = open (next, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600), folder_fd = -1;
    bool written = fd >= 0 && json_dumpfd (wedding->file, fd, JSON_INDENT (1)) == 0 && fsync (fd) == 0;
    if (fd >= 0)
        written = close (fd) == 0 && written;
    if (written && rename (next, wedding->path) == 0)
        folder_fd = open (folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool kept = folder_fd >= 0 && fsync (folder_fd) == 0;
    if (!kept)
        program_log (PROGRAM_LOG_ERROR, "%s cannot be written: %s", wedding->path, strerror (errno));
    if (folder_fd >= 0)
        close (folder_fd);
    return kept;
}

bool class_set (struct wedding *wedding, const char *key, json_t *value)
{
    pthread_mutex_lock (&wedding->file_lock);
    json_t *before = json_incref (json_object_get (wedding->file, key));
    bool saved = json_object_set_new (wedding->file, key, value) == 0 && save (wedding);
    if (!saved && before != NULL)
        json_object_set (wedding->file, key, before);
    else if (!saved)
        json_object_del (wedding->file, key);
    json_decref (before);
    pthread_mutex_unlock (&wedding->file_lock);
    return saved;
}

static unsigned take (struct wedding *wedding, const char *name, size_t *student)
{
    size_t free_one = wedding->students_count;
    for (size_t i = wedding->students_count; i-- > 0;) {
        const char *taken = name_of (wedding, i);
        if (taken == NULL)
            free_one = i;
        else if (strcasecmp (taken, name) == 0)
            return MHD_HTTP_CONFLICT;
    }
    if (free_one == wedding->students_count)
        return MHD_HTTP_GONE;
    json_t *entry = json_array_get (json_object_get (wedding->file, "students"), free_one);
    if (json_object_set_new (entry, "name", json_string (name)) != 0)
        return MHD_HTTP_BAD_REQUEST; /* no UTF-8 */
    *student = free_one;
    if (save (wedding))
        return MHD_HTTP_OK;
    json_object_del (entry, "name");
    return MHD_HTTP_INTERNAL_SERVER_ERROR;
}

unsigned class_take (struct wedding *wedding, const char *name, size_t *student)
{
    char trimmed[NAME_MAX_BYTES + 1]; /* telephones add a blank behind a word */
    if (strlen (name) > NAME_MAX_BYTES)
        return MHD_HTTP_BAD_REQUEST;
    name += strspn (name, " ");
    size_t len = strlen (name);
    while (len > 0 && name[len - 1] == ' ')
        len--;
    if (len == 0)
        return MHD_HTTP_BAD_REQUEST;
    snprintf (trimmed, sizeof trimmed, "%.*s", (int) len, name);
    pthread_mutex_lock (&wedding->file_lock);
    unsigned code = take (wedding, trimmed, student);
    pthread_mutex_unlock (&wedding->file_lock);
    return code;
}
