/* What the parts of the C library share. It uses only libc, so one build serves every version of Python. */

#pragma once

#include <math.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#ifdef _WIN32
#define EXPORT __declspec(dllexport)
#else
#define EXPORT __attribute__((visibility("default")))
#endif

/* Memory that grows on demand. */
typedef struct { void *data; size_t size; } Buffer;

/* Make a buffer hold `count` items. Return its data, which may have moved, or NULL if memory has run out. */
static inline void *reserve(Buffer *buffer, size_t count, size_t item_size) {
    if (count * item_size > buffer->size) {
        size_t size = 2 * count * item_size + 4096;
        void *larger = realloc(buffer->data, size);
        if (!larger) return NULL;
        buffer->data = larger, buffer->size = size;
    }
    return buffer->data;
}
