/*
 * Checks that the library stays within the caller's buffers. Keys, columns and results are in heap
 * blocks of exactly the required size, so valgrind detects any out-of-bounds access.
 */

#include <copartition.h>

#include <stdlib.h>
#include <string.h>

#include "check.h"

#define KEYS 6
#define COUNT(table) (sizeof(table) / sizeof *(table))

/* Keys from tests/vectors, each with the partition that kafka-clients chooses out of 12. */
static const struct {
    const char *key; /* NULL is a null key. */
    size_t len;
    int32_t partition;
} keys[KEYS] = {
    {"user-3", 6, 11}, {"", 0, 9}, {NULL, 0, COP_UNASSIGNED}, {"abc", 3, 3}, {"kafka", 5, 4},
    {"hot-key-1", 9, 5},
};

static void *copy_to_heap(const void *bytes, size_t size) {
    void *copy = malloc(size == 0 ? 1 : size);
    if (copy == NULL) {
        abort();
    }
    return size == 0 ? copy : memcpy(copy, bytes, size);
}

static void check_single_keys(const cop_partitioner *java) {
    size_t row;
    for (row = 0; row < KEYS; row++) {
        char *key = keys[row].key == NULL ? NULL : copy_to_heap(keys[row].key, keys[row].len);
        int32_t *out = copy_to_heap(&keys[row].partition, sizeof *out);
        *out = 77;
        CHECK(cop_partition(java, key, keys[row].len, 12, out) == COP_STATUS_OK);
        CHECK(*out == keys[row].partition);
        free(key);
        free(out);
    }
}

/* Checks all three batch functions on a column that contains `keys`. */
static void check_batch_functions(const cop_partitioner *java, const cop_keys *column) {
    static const uint64_t zeros[12] = {0};
    int32_t *out = malloc(KEYS * sizeof *out);
    uint32_t *hashes = malloc(KEYS * sizeof *hashes);
    uint64_t *counts = copy_to_heap(zeros, sizeof zeros);
    uint64_t unassigned = 0;
    size_t row;
    CHECK(cop_partition_batch(java, column, 12, out, KEYS) == COP_STATUS_OK);
    CHECK(cop_hash_batch(java, column, hashes, KEYS) == COP_STATUS_OK);
    CHECK(cop_count_batch(java, column, 12, counts, 12, &unassigned) == COP_STATUS_OK);
    for (row = 0; row < KEYS; row++) {
        CHECK(out[row] == keys[row].partition);
        CHECK(hashes[row] ==
              (keys[row].key == NULL ? 0 : cop_murmur2(keys[row].key, keys[row].len)));
    }
    CHECK(unassigned == 1 && counts[11] == 1 && counts[0] == 0);
    free(out);
    free(hashes);
    free(counts);
}

static void check_column_layouts(const cop_partitioner *java) {
    static const uint8_t validity = 0x3b; /* Only the third key is null. */
    int32_t offsets32[KEYS + 1] = {0};
    int64_t offsets64[KEYS + 1] = {0};
    const void *pointers[KEYS];
    size_t lens[KEYS];
    char text[64];
    size_t row, end = 0;
    void *blocks[6];
    cop_keys columns[3];
    for (row = 0; row < KEYS; row++) {
        lens[row] = keys[row].len;
        if (keys[row].key != NULL) {
            memcpy(text + end, keys[row].key, lens[row]);
        }
        end += lens[row];
        offsets32[row + 1] = (int32_t)end;
        offsets64[row + 1] = (int64_t)end;
    }
    blocks[0] = copy_to_heap(text, end);
    for (row = 0; row < KEYS; row++) {
        pointers[row] = keys[row].key == NULL ? NULL : (char *)blocks[0] + offsets32[row];
    }
    blocks[1] = copy_to_heap(offsets32, sizeof offsets32);
    blocks[2] = copy_to_heap(offsets64, sizeof offsets64);
    blocks[3] = copy_to_heap(pointers, sizeof pointers);
    blocks[4] = copy_to_heap(lens, sizeof lens);
    blocks[5] = copy_to_heap(&validity, 1);
    columns[0] = cop_keys_offsets32(blocks[0], end, blocks[1], KEYS + 1);
    columns[1] = cop_keys_offsets64(blocks[0], end, blocks[2], KEYS + 1);
    columns[2] = cop_keys_pointers(blocks[3], blocks[4], KEYS);
    cop_keys_set_validity(&columns[0], blocks[5], 1, 0);
    cop_keys_set_validity(&columns[1], blocks[5], 1, 0);
    for (row = 0; row < COUNT(columns); row++) {
        check_batch_functions(java, &columns[row]);
    }
    for (row = 0; row < COUNT(blocks); row++) {
        free(blocks[row]);
    }
}

static void check_null_and_misaligned_pointers_are_refused(const cop_partitioner *java) {
    static const int64_t numbers[2] = {0};
    const int32_t *misaligned = (const int32_t *)(const void *)((const char *)numbers + 1);
    int32_t out = 77;
    cop_keys column = cop_keys_i32(misaligned, 1);
    CHECK(cop_partition_batch(java, &column, 12, &out, 1) == COP_STATUS_OFFSETS);
    column = cop_keys_i32(NULL, 1);
    CHECK(cop_partition_batch(java, &column, 12, &out, 1) == COP_STATUS_NULL_POINTER);
    CHECK(cop_partition(java, "a", 1, 12, NULL) == COP_STATUS_NULL_POINTER);
    CHECK(cop_partition(NULL, "a", 1, 12, &out) == COP_STATUS_UNKNOWN_PARTITIONER);
    CHECK(out == 77);
}

int main(void) {
    const cop_partitioner *java = cop_partitioner_find("java");
    check_single_keys(java);
    check_column_layouts(java);
    check_null_and_misaligned_pointers_are_refused(java);
    return finish_checks("memory", 2 * KEYS + 3 * (4 + 2 * KEYS) + 5);
}
