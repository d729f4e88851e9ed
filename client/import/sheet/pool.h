/* Memory that is released as a whole when an import ends.
 *
 * Module: client/import/sheet. Thread safety: one thread at a time. A zeroed struct is an empty pool.
 *
 * Invariant: no function returns NULL. The limits in sheet.h bound what an import needs; if even that is not
 * available, the program ends.
 */
#ifndef MAITRE_IMPORT_POOL_H
#define MAITRE_IMPORT_POOL_H

#include <stddef.h>

struct pool {
    struct pool_block *blocks;
    char *next;
    size_t left;
};

/* Zeroed and aligned for any type. */
void *pool_alloc (struct pool *pool, size_t size) __attribute__ ((returns_nonnull));
/* Returns an array that has the `count` elements of `array` and room for one more. Only this function may grow it. */
void *pool_grow (struct pool *pool, void *array, size_t count, size_t size) __attribute__ ((returns_nonnull));
/* Adds a closing NUL. */
char *pool_copy (struct pool *pool, const void *text, size_t len) __attribute__ ((returns_nonnull));
char *pool_format (struct pool *pool, const char *format, ...) __attribute__ ((format (printf, 2, 3), returns_nonnull));
/* Takes over memory from malloc, and returns it. */
void *pool_adopt (struct pool *pool, void *memory) __attribute__ ((returns_nonnull));
void pool_close (struct pool *pool);

#endif
