/* What a cell looks like, for columns whose heading is missing or says too little.
 *
 * Module: client/import/cells. Thread safety: no state.
 */
#ifndef MAITRE_IMPORT_VALUES_H
#define MAITRE_IMPORT_VALUES_H

/* An address, a path or the name of an image file. */
bool values_is_link (const char *text);
/* An article number such as "A12" or "COF-250". */
bool values_is_code (const char *text);
/* "26 cm", "0,3 l", "12\"" */
bool values_is_measure (const char *text);
/* A short text with a measure, or a word such as "bottle" or "small". */
bool values_is_size (const char *text);
/* "12", "R101", "B-12" or "101A". */
bool values_may_be_room_number (const char *text);
/* A floor and a number that is not round, as prices are: "101" or "A204", but not "250". */
bool values_is_typical_room_number (const char *text);
/* A short text with a word such as "double" or "suite". */
bool values_is_room_type (const char *text);
/* 2 for "Twin room"; 0 if the name does not say. */
unsigned values_people_in_name (const char *text);
/* 4 for "Twin (room 4)"; 0 if the name does not end with the number of a room. */
unsigned long values_room_in_name (const char *text);
/* How a room is today: "occupied", "dirty" and the like. */
bool values_is_room_status (const char *text);
/* A word for a room that cannot be used, such as "maintenance". It may also be a heading. */
bool values_is_out_of_order (const char *text);
/* A usual section of a menu, such as "Starters". */
bool values_is_section (const char *text);

#endif
