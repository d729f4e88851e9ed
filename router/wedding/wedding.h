/* maitre-wedding: a hotel and a band whose slots a class of students books, each with a client of their own.
 *
 * Room: router/wedding (libmicrohttpd, jansson, libmaitre). Thread safety: a thread for each connection, so that an answer
 * can be late without holding up others; what they share has a lock, which stands beside it.
 *
 *   main.c    options, signals            door.c     the exercise's API, and whatever makes it hard
 *   slots.c   calls to the cluster        pages.c    for students and their teacher
 *   class.c   the file of a class: keys, and who took them
 *   controls.c   the teacher's page for blocking slots
 *   schedule.c   parses a schedule        scheduler.c   runs it
 *
 * The cluster alone knows who holds what, and what is blocked. The file holds what was made before the first start, the
 * students' names, and the schedule.
 */
#ifndef MAITRED_ROUTER_WEDDING_WEDDING_H
#define MAITRED_ROUTER_WEDDING_WEDDING_H

#include <jansson.h>
#include <maitred.h>
#include <microhttpd.h>
#include <pthread.h>
#include <stdatomic.h>

#include "router/wedding/schedule.h"

#define SLOTS_MAX 1000 /* as many as one answer of the cluster lists */
#define STUDENTS_MAX 1000
#define NAME_MAX_BYTES 64
#define SLOT_LIST_BYTES_MAX 500

/* A write whose outcome is not known. Asked for again it goes on with the same ids, and so happens once. */
struct attempt {
    bool book;     /* or give back */
    bool unknown;  /* one of its calls may have been applied */
    uint32_t slot; /* 0: there is none */
    struct maitre_id reservation, request_id;
};

/* A student in one of the services. */
struct holder {
    const char *key;
    pthread_mutex_t turn; /* one request at a time is at the cluster; guards attempt */
    struct attempt attempt;
    uint64_t next_us; /* when the next request may begin; guarded by wedding.pace_lock */
};

struct student {
    struct maitre_id customer;
    struct holder at[SERVICES];
};

struct service {
    struct maitre_id provider, offer;
};

/* A schedule, and how far it has come. */
struct schedule_run {
    char *text; /* NULL: there is none */
    struct schedule schedule;
    uint64_t started_ms; /* since the Unix epoch */
    size_t done;
    bool stopped;
    bool failing; /* the last attempt at the next step failed */
};

struct scheduler {
    pthread_mutex_t lock; /* guards run; it is taken before wedding.file_lock */
    pthread_cond_t changed;
    pthread_t thread;
    atomic_bool closing;
    struct schedule_run run;
};

struct wedding {
    const char *path; /* of the class's file */
    json_t *file;     /* guarded by file_lock; keys never change */
    pthread_mutex_t file_lock;
    const char *token, *teacher; /* the cluster's API key; the teacher's password */
    uint32_t slots;              /* 1 .. slots */
    struct service services[SERVICES];
    struct student *students;
    size_t students_count;

    const char *url; /* as others reach it; NULL: by the name that they used */
    uint32_t unavailable_permille, lost_permille;
    bool lost_closes; /* a lost answer is a closed connection, not status 500 */
    uint64_t delay_min_us, delay_max_us, pace_us;
    pthread_mutex_t pace_lock;
    atomic_uint requests; /* under way */

    char form_secret[33]; /* see controls.c */
    struct scheduler scheduler;
};

/* Slot N is in it: slots[N]. */
struct slots {
    bool in[SLOTS_MAX + 1];
};

/* ---- class.c */

/* Reads the file. NULL, or what is wrong with it. */
const char *class_open (struct wedding *wedding, const char *path);
void class_close (struct wedding *wedding);
/* The student's name as the caller's to free; NULL: nobody took these keys yet. */
char *class_name (struct wedding *wedding, size_t student);
/* Gives the next free keys to a name, on disk before it returns. 200 and *student; 400: no name; 409: the name has keys
 * already; 410: none are left; 500: the file cannot be written. */
unsigned class_take (struct wedding *wedding, const char *name, size_t *student);
/* Sets a member of the file, on disk before it returns, and takes the value over. On failure, nothing has changed. */
bool class_set (struct wedding *wedding, const char *key, json_t *value);

/* ---- slots.c: each returns the status of the answer, 200 when all is well. */

/* Connects. NULL, or what is wrong. */
const char *slots_open (struct wedding *wedding, const char *cluster_file);
void slots_close (void);
unsigned slots_book (struct wedding *wedding, struct student *student, size_t service, uint32_t slot);
unsigned slots_give_back (struct wedding *wedding, struct student *student, size_t service, uint32_t slot);
unsigned slots_available (struct wedding *wedding, size_t service, struct slots *slots);
unsigned slots_held (struct wedding *wedding, const struct student *student, size_t service, struct slots *slots);
/* What each student holds: slots has students_count elements, empty ones. */
unsigned slots_everybody (struct wedding *wedding, size_t service, struct slots *slots);
unsigned slots_blocked (struct wedding *wedding, size_t service, struct slots *slots);
/* Blocks or releases the step's slots. A slot that a student holds is not blocked, and is added to *held. */
unsigned slots_apply (struct wedding *wedding, const struct step *step, uint32_t *held);

/* ---- scheduler.c: after a failure, `why` has a sentence for the teacher. */

struct schedule_progress {
    char text[SCHEDULE_BYTES_MAX + 1];
    size_t done, count; /* steps; a count of 0 means that there is no schedule */
    bool running, failing;
    struct step next; /* while it is running */
    uint64_t next_in_s;
};

/* Reads the schedule of the class file, if it has one. */
bool scheduler_load (struct wedding *wedding, char why[WHY_SIZE]);
/* Applies the steps that are due, and starts the thread. */
bool scheduler_init (struct wedding *wedding);
void scheduler_close (struct wedding *wedding);
/* Replaces the schedule by one that starts now, and applies the steps that are due at once. Returns an HTTP status. */
unsigned scheduler_start (struct wedding *wedding, const char *text, char why[WHY_SIZE]);
unsigned scheduler_stop (struct wedding *wedding, char why[WHY_SIZE]);
void scheduler_progress (struct wedding *wedding, struct schedule_progress *progress);

/* ---- door.c */

/* The fields of all forms. Each has room for one byte more than its limit, which shows that a text is too long. */
struct form {
    char name[NAME_MAX_BYTES + 2];
    char secret[34], action[16], service[16], slots[SLOT_LIST_BYTES_MAX + 2], schedule[SCHEDULE_BYTES_MAX + 2];
    bool malformed; /* the body could not be parsed, or a field has a zero byte */
};

struct MHD_Daemon *door_open (struct wedding *wedding, int fd);

/* ---- pages.c */

/* True: it was the address of a page, and is answered. form is NULL unless the request posted one. */
bool pages_answer (struct wedding *wedding, struct MHD_Connection *connection, const char *verb, const char *path,
    const struct form *form, enum MHD_Result *result);

extern const char pages_head[];
/* Writes a text so that it cannot become markup. */
void pages_put_text (FILE *page, const char *text);
/* Takes the page over. location and cookie may be NULL. */
enum MHD_Result pages_send (
    struct MHD_Connection *connection, unsigned code, char *page, const char *location, const char *cookie);
/* Compares in a time that does not depend on where the texts differ. */
bool pages_same_secret (const char *given, const char *secret);

/* ---- controls.c: only for a request with the teacher's password. */

/* Shows the page if form is NULL, and otherwise does what the form says. */
enum MHD_Result controls_answer (struct wedding *wedding, struct MHD_Connection *connection, const struct form *form);
void controls_put_blocked (FILE *page, struct wedding *wedding);

#endif
