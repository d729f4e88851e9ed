/* Commands for the calendars of portals and staff. */
#ifndef MAITRE_CLI_CALENDARS_CALENDARS_H
#define MAITRE_CLI_CALENDARS_CALENDARS_H

#include "client/cli/names/directory.h"
#include "client/formats/json_value.h"
#include "schemas/generated/calendar.h"

/* Whether calendars_fill_request finds this required field when it is not given. */
bool calendars_finds_field (const struct method *method, const char *field);

/* Adds the provider to a calendar.* request, turns a calendar's name into its id, and makes a random key for a new
 * calendar or for "--key new". It leaves other requests alone. Returns the exit code. */
int calendars_fill_request (struct directory *directory, const struct method *method, json_t *request);

/* Adds one "TITLE:MEANING" to the request's list `field`. A comma is part of the title. */
bool calendars_add_title (
    const struct codec_field *field, json_t *request, const char *word, struct json_value_error *error);

#define CALENDARS_LABEL_SIZE 200

/* What people call a calendar: "Airbnb/12" or "Airbnb/Cottage", and a staff calendar by its name alone. */
const char *calendars_label (
    struct directory *directory, const struct calendar *calendar, char out[CALENDARS_LABEL_SIZE]);

/* Prints an answer for people. Returns false if it is not about calendars. */
bool show_calendars (struct directory *directory, const struct method *method, const json_t *reply);

#endif
