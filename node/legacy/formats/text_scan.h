/* Reads UTF-8 text one character at a time. Thread safety: no state. */
#ifndef MAITRED_LEGACY_FORMATS_TEXT_SCAN_H
#define MAITRED_LEGACY_FORMATS_TEXT_SCAN_H

#include <stdbool.h>
#include <stdint.h>

#endif
