#include "client/import/sheet/pool.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CHUNK_BYTES ((size_t) 65536)
#define ALIGNMENT alignof (max_align_t)

struct pool_block {
    struct pool_block *next;
    void *memory;
};

void *pool_adopt (struct pool *pool, void *memory)
{
    struct pool_block *block = malloc (sizeof *block);
    if (block == NULL || memory == NULL) {
        fputs ("there is not enough memory for the import\n", stderr);
        abort ();
    }
    *block = (struct pool_block){pool->blocks, memory};
    pool->blocks = block;
    return memory;
}

void *pool_alloc (struct pool *pool, size_t size)
{
    size = (size / ALIGNMENT + 1) * ALIGNMENT;
    if (size > CHUNK_BYTES / 4)
        return pool_adopt (pool, calloc (1, size));
    if (size > pool->left) {
        pool->next = pool_adopt (pool, calloc (1, CHUNK_BYTES));
        pool->left = CHUNK_BYTES;
    }
    pool->next += size;
    pool->left -= size;
    return pool->next - size;
}

void *pool_grow (struct pool *pool, void *array, size_t count, size_t size)
{
    if ((count & (count - 1)) != 0)
        return array;
    void *larger = pool_alloc (pool, (count > 0 ? count * 2 : 1) * size);
    if (count > 0)
        memcpy (larger, array, count * size);
    return larger;
}

char *pool_copy (struct pool *pool, const void *text, size_t len)
{
    char *copy = pool_alloc (pool, len + 1);
    if (len > 0)
        memcpy (copy, text, len);
    return copy;
}

char *pool_format (struct pool *pool, const char *format, ...)
{
    va_list arguments;
    char *text = NULL;
    va_start (arguments, format);
    int len = vasprintf (&text, format, arguments);
    va_end (arguments);
    return pool_adopt (pool, len >= 0 ? text : NULL);
}

void pool_close (struct pool *pool)
{
    while (pool->blocks != NULL) {
        struct pool_block *block = pool->blocks;
        pool->blocks = block->next;
        free (block->memory);
        free (block);
    }
    *pool = (struct pool){0};
}
