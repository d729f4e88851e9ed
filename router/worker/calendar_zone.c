/* A struct time_zone holds the changes of 30 years. So a zone is loaded for each era of 20 years that the feed uses. */
#include "router/worker/calendar_zone.h"

#include <stdlib.h>
#include <string.h>

#include "router/worker/calendar_rule.h"
#include "schemas/runtime/checksum.h"
#include "schemas/zone/zone_file.h"

#define YEAR_S INT64_C (31556952) /* the mean one */
#define ERA_S (20 * YEAR_S)
#define ERAS 402          /* from 1970 to 9999 */
#define ERAS_MAX 2000     /* of all zones together */
#define STEPS_MAX 2000000 /* Outlook's rules begin in 1601, and take about 11,000 for each era */
#define STEP_BYTES 8

struct era {
    bool is_defined;
    struct time_zone offsets;
    struct zone_room room;
};

struct calendar_zone {
    struct calendar_zones *owner;
    char name[CALENDAR_ZONE_NAME_SIZE];
    bool is_name_cut;
    const struct calendar_lines *definition; /* NULL: the feed has none */
    struct era *eras[ERAS];
};

/* ---- VTIMEZONE */

/* Gathers the changes of one era, which the feed lists in any order. */
struct gathering {
    struct era *era;
    int64_t *steps;
    int64_t from_s, to_s;
    int64_t earliest_s, latest_s; /* the first onset of all, and the last one before the era */
    bool overflows;
    int64_t offset_from_s, offset_to_s; /* of the observance that is being read */
};

static void insert_change (struct gathering *gathering, struct zone_change change)
{
    struct zone_change *changes = gathering->era->room.changes;
    size_t count = gathering->era->offsets.changes_count, at = count;
    while (at > 0 && changes[at - 1].at_s > change.at_s)
        at--;
    if (at > 0 && changes[at - 1].at_s == change.at_s)
        return;
    gathering->overflows |= count == TIME_ZONE_CHANGES_COUNT_MAX;
    if (gathering->overflows)
        return;
    memmove (&changes[at + 1], &changes[at], (count - at) * sizeof *changes);
    changes[at] = change;
    gathering->era->offsets.changes_count++;
}

/* An onset is written on the clock before the change. */
static void add_onset (void *user, int64_t local_s)
{
    struct gathering *gathering = user;
    int64_t at_s = local_s - gathering->offset_from_s;
    if (at_s < gathering->earliest_s && gathering->latest_s == INT64_MIN) {
        gathering->earliest_s = at_s;
        gathering->era->offsets.offset_s = gathering->offset_from_s;
    }
    if (at_s <= gathering->from_s && at_s > gathering->latest_s) {
        gathering->latest_s = at_s;
        gathering->era->offsets.offset_s = gathering->offset_to_s;
    }
    if (at_s > gathering->from_s && at_s <= gathering->to_s)
        insert_change (gathering, (struct zone_change){.at_s = (uint64_t) at_s, .offset_s = gathering->offset_to_s});
}

static int64_t local_before_change (const struct gathering *gathering, const struct calendar_stamp *stamp)
{
    return stamp->local_s + (stamp->is_utc ? gathering->offset_from_s : 0);
}

static bool add_rule (struct gathering *gathering, char *text, const struct calendar_stamp *start)
{
    struct calendar_rule rule;
    int64_t last_day = calendar_day_of (gathering->to_s), steps_left = STEPS_MAX - *gathering->steps;
    if (!calendar_rule_read (&rule, text, start) || !rule.is_supported || rule.frequency != CALENDAR_YEARLY)
        return false;
    if (rule.has_until) {
        int64_t until_s = local_before_change (gathering, &rule.until) - (rule.until.is_date ? 0 : rule.second);
        last_day = calendar_day_of (until_s) < last_day ? calendar_day_of (until_s) : last_day;
    }
    bool is_complete = calendar_rule_expand (&rule, last_day, &steps_left, add_onset, gathering);
    *gathering->steps = is_complete ? STEPS_MAX - steps_left : STEPS_MAX;
    return is_complete;
}

static bool add_dates (struct gathering *gathering, char *list)
{
    for (struct calendar_stamp stamp; list != NULL; add_onset (gathering, local_before_change (gathering, &stamp)))
        if (!calendar_line_stamp (strsep (&list, ","), &stamp))
            return false;
    return true;
}

/* Reads +HHMM or +HHMMSS. */
static bool read_offset (const char *line, int64_t *offset_s)
{
    const char *text = line + strcspn (line, "+-");
    size_t digits = text[0] != '\0' ? strspn (text + 1, "0123456789") : 0;
    if ((digits != 4 && digits != 6) || text[1 + digits] != '\0')
        return false;
    long number = strtol (text + 1, NULL, 10) * (digits == 4 ? 100 : 1);
    int64_t seconds = number / 10000 * 3600 + number / 100 % 100 * 60 + number % 100;
    *offset_s = text[0] == '-' ? -seconds : seconds;
    return seconds < CALENDAR_DAY_S;
}

static bool read_start_and_offsets (
    struct gathering *gathering, struct calendar_lines lines, struct calendar_stamp *start)
{
    char line[CALENDAR_LINE_SIZE];
    bool has_start = false, has_from = false, has_to = false;
    while (calendar_line_next_property (&lines, line)) {
        if (calendar_line_has_name (line, "DTSTART"))
            has_start = calendar_line_stamp (calendar_line_value (line), start);
        else if (calendar_line_has_name (line, "TZOFFSETFROM"))
            has_from = read_offset (line, &gathering->offset_from_s);
        else if (calendar_line_has_name (line, "TZOFFSETTO"))
            has_to = read_offset (line, &gathering->offset_to_s);
    }
    return has_start && has_from && has_to;
}

/* Adds the onsets of one STANDARD or DAYLIGHT. */
static bool add_observance (struct gathering *gathering, struct calendar_lines lines)
{
    char line[CALENDAR_LINE_SIZE];
    struct calendar_stamp start;
    if (!read_start_and_offsets (gathering, lines, &start))
        return false;
    start.local_s = local_before_change (gathering, &start);
    add_onset (gathering, start.local_s);
    while (calendar_line_next_property (&lines, line)) {
        char *value = calendar_line_value (line);
        if (value[0] == '\0')
            continue;
        if (calendar_line_has_name (line, "EXDATE") || calendar_line_has_name (line, "EXRULE") ||
            (calendar_line_has_name (line, "RRULE") && !add_rule (gathering, value, &start)) ||
            (calendar_line_has_name (line, "RDATE") && !add_dates (gathering, value)))
            return false;
    }
    return true;
}

static bool add_observances (struct gathering *gathering, struct calendar_lines lines)
{
    char line[CALENDAR_LINE_SIZE];
    const char *begin = NULL;
    size_t count = 0;
    for (const char *end = lines.at; calendar_line_next (&lines, line); end = lines.at) {
        if (calendar_line_begins (line)) {
            begin = lines.at;
        } else if (calendar_line_ends (line)) {
            if (begin == NULL || !add_observance (gathering, (struct calendar_lines){begin, end}))
                return false;
            begin = NULL;
            count++;
        }
    }
    return count > 0 && !gathering->overflows;
}

/* Covers the same years around `middle_s` as zone_file_read. */
static bool read_definition (struct calendar_zone *zone, int64_t middle_s, struct era *era)
{
    struct gathering gathering = {.era = era,
        .steps = &zone->owner->steps,
        .from_s = middle_s - 10 * YEAR_S,
        .to_s = middle_s + 20 * YEAR_S,
        .earliest_s = INT64_MAX,
        .latest_s = INT64_MIN};
    era->offsets = (struct time_zone){.changes = era->room.changes};
    zone->owner->steps += (zone->definition->end - zone->definition->at) / STEP_BYTES;
    return zone->owner->steps < STEPS_MAX && add_observances (&gathering, *zone->definition);
}

/* ---- eras */

/* NULL if it is beyond a limit. */
static struct era *load_era (struct calendar_zone *zone, int64_t index)
{
    struct calendar_zones *zones = zone->owner;
    int64_t middle_s = index > 0 ? index * ERA_S + 9 * YEAR_S : 10 * YEAR_S; /* no change may lie before 1970 */
    struct era *era = zones->eras_count < ERAS_MAX ? calloc (1, sizeof *era) : NULL;
    if (era == NULL)
        return NULL;
    zones->eras_count++;
    era->is_defined =
        (!zone->is_name_cut && zone_file_read (zone->name, middle_s, &era->room, &era->offsets) == NULL) ||
        (zone->definition != NULL && read_definition (zone, middle_s, era));
    if (era->is_defined || (zone->definition != NULL ? zones->steps < STEPS_MAX : !zones->lacks_definitions))
        return era;
    free (era);
    return NULL;
}

const struct time_zone *calendar_zone_offsets (struct calendar_zone *zone, int64_t time_s)
{
    int64_t index = time_s < 0 ? 0 : time_s / ERA_S < ERAS ? time_s / ERA_S : ERAS - 1;
    if (zone->eras[index] == NULL)
        zone->eras[index] = load_era (zone, index);
    const struct era *era = zone->eras[index];
    zone->owner->overruns += era == NULL;
    return era != NULL && era->is_defined ? &era->offsets : NULL;
}

/* ---- names */

/* A name has backslashes before its commas in a VTIMEZONE, but usually none in a parameter. */
static uint64_t hash_name (const char *name, size_t len)
{
    char plain[CALENDAR_LINE_SIZE];
    size_t used = 0;
    for (size_t i = 0; i < len; i++)
        if (name[i] != '\\' && name[i] != '"' && (used > 0 || name[i] != ' '))
            plain[used++] = name[i];
    plain[used] = '\0';
    return checksum64 (0, bytes_text (plain));
}

void calendar_zones_define (struct calendar_zones *zones, struct calendar_lines lines)
{
    char line[CALENDAR_LINE_SIZE];
    const char *colon = NULL;
    for (struct calendar_lines rest = lines; colon == NULL && calendar_line_next_property (&rest, line);)
        colon = calendar_line_has_name (line, "TZID") ? strchr (line, ':') : NULL;
    if (colon == NULL)
        return;
    uint64_t hash = hash_name (colon + 1, strlen (colon + 1));
    for (size_t i = 0; i < zones->definitions_count; i++)
        if (zones->definitions[i].hash == hash)
            return;
    if (zones->definitions_count < CALENDAR_ZONES_MAX)
        zones->definitions[zones->definitions_count++] = (struct calendar_definition){hash, lines};
    else
        zones->lacks_definitions = true;
}

static struct calendar_zone *add_zone (struct calendar_zones *zones, const char *name, size_t len, uint64_t hash)
{
    struct calendar_zone *zone = zones->count < CALENDAR_ZONES_MAX ? calloc (1, sizeof *zone) : NULL;
    if (zone == NULL) {
        zones->overruns++;
        return NULL;
    }
    zone->owner = zones;
    zone->is_name_cut = len >= sizeof zone->name;
    memcpy (zone->name, name, zone->is_name_cut ? sizeof zone->name - 1 : len);
    for (size_t i = 0; i < zones->definitions_count; i++)
        if (zones->definitions[i].hash == hash)
            zone->definition = &zones->definitions[i].lines;
    zones->hashes[zones->count] = hash;
    return zones->zones[zones->count++] = zone;
}

struct calendar_zone *calendar_zones_find (struct calendar_zones *zones, char *line)
{
    size_t len = 0;
    const char *name = calendar_line_parameter (line, "TZID", &len);
    if (name == NULL || len == 0)
        return NULL;
    uint64_t hash = hash_name (name, len);
    for (size_t i = 0; i < zones->count; i++)
        if (zones->hashes[i] == hash)
            return zones->zones[i];
    return add_zone (zones, name, len, hash);
}

const char *calendar_zone_name (const struct calendar_zone *zone)
{
    return zone->name;
}

void calendar_zones_init (struct calendar_zones *zones)
{
    memset (zones, 0, sizeof *zones);
}

void calendar_zones_close (struct calendar_zones *zones)
{
    for (size_t i = 0; i < zones->count; i++) {
        for (size_t era = 0; era < ERAS; era++)
            free (zones->zones[i]->eras[era]);
        free (zones->zones[i]);
    }
    zones->count = 0;
}
