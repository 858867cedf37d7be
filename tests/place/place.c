/*
 * The place protocol in C. A line `NAME<TAB>N<TAB>KEY` on stdin, KEY in lower-case hex or `null`,
 * gives a line on stdout: the partition, `unassigned` or `refused`. With `hash` for N it is the hash.
 * Several keys with commas between them are a batch.
 */

#include <copartition.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int fail(unsigned long line, const char *why) {
    fprintf(stderr, "place: line %lu: %s\n", line, why);
    return 2;
}

static int digit(char hex) {
    const char *digits = "0123456789abcdef";
    const char *at = hex == '\0' ? NULL : strchr(digits, hex);
    return at == NULL ? -1 : (int)(at - digits);
}

/* Turns hex into bytes, in place. Returns how many, or -1 when it is not hex. */
static long decode(char *hex) {
    long len = 0;
    const char *from;
    for (from = hex; *from != '\0'; from += 2) {
        int high = digit(from[0]);
        int low = high < 0 ? -1 : digit(from[1]);
        if (low < 0) {
            return -1;
        }
        hex[len++] = (char)(high * 16 + low);
    }
    return len;
}

/* Prints the partitions of a batch, or its hashes if `count` is 0. */
static const char *place_batch(const cop_partitioner *partitioner, int32_t count, char *hex) {
    enum { MOST = 1 << 16 };
    static const void *starts[MOST];
    static size_t lens[MOST];
    static uint32_t results[MOST];
    size_t rows, row;
    cop_keys keys;
    cop_status status;
    for (rows = 0; hex != NULL; rows++) {
        char *next = strchr(hex, ',');
        long len;
        if (next != NULL) {
            *next++ = '\0';
        }
        if (rows == MOST || (len = decode(hex)) < 0) {
            return "too many keys, or a key is not lower-case hex";
        }
        starts[rows] = hex;
        lens[rows] = (size_t)len;
        hex = next;
    }
    keys = cop_keys_pointers(starts, lens, rows);
    status = count == 0 ? cop_hash_batch(partitioner, &keys, results, rows)
                        : cop_partition_batch(partitioner, &keys, count, (int32_t *)results, rows);
    if (status != COP_STATUS_OK) {
        return cop_status_message(status);
    }
    for (row = 0; row < rows; row++) {
        printf("%lu%c", (unsigned long)results[row], row + 1 < rows ? ',' : '\n');
    }
    return NULL;
}

/* Answers one line, which it overwrites. Returns NULL, or why it could not. */
static const char *place(char *line) {
    char *partitions = strchr(line, '\t');
    char *key = partitions == NULL ? NULL : strchr(partitions + 1, '\t');
    long len = 0;
    long count;
    int32_t partition;
    const cop_partitioner *partitioner;
    cop_status status;
    if (key == NULL) {
        return "wanted NAME<TAB>N<TAB>KEY";
    }
    *partitions++ = '\0';
    *key++ = '\0';
    if (strchr(key, ',') != NULL) {
        return place_batch(cop_partitioner_find(line), atoi(partitions), key);
    }
    if (strcmp(key, "null") == 0) {
        key = NULL;
    } else if ((len = decode(key)) < 0) {
        return "key is not lower-case hex";
    }
    partitioner = cop_partitioner_find(line);
    if (partitioner == NULL) {
        return "unknown partitioner";
    }
    if (strcmp(partitions, "hash") == 0) {
        uint32_t hash;
        status = cop_hash(partitioner, key, (size_t)len, &hash);
        if (status != COP_STATUS_OK) {
            return cop_status_message(status);
        }
        printf("%lu\n", (unsigned long)hash);
        return NULL;
    }
    count = strtol(partitions, NULL, 10);
    if (count < 1 || count > INT32_MAX) {
        return cop_status_message(COP_STATUS_PARTITION_COUNT);
    }
    status = cop_partition(partitioner, key, (size_t)len, (int32_t)count, &partition);
    if (status == COP_STATUS_OK && strcmp(line, "java") == 0) {
        int32_t direct;
        status = cop_partition_java(key, (size_t)len, (int32_t)count, &direct);
        if (status == COP_STATUS_OK && direct != partition) {
            return "cop_partition_java differs from cop_partition";
        }
    }
    if (status == COP_STATUS_REFUSED) {
        puts("refused");
    } else if (status != COP_STATUS_OK) {
        return cop_status_message(status);
    } else if (partition == COP_UNASSIGNED) {
        puts("unassigned");
    } else {
        printf("%ld\n", (long)partition);
    }
    return NULL;
}

int main(void) {
    static char line[1 << 24];
    unsigned long number = 0;
    const char *why = NULL;
    while (why == NULL && fgets(line, sizeof line, stdin) != NULL) {
        char *end = strpbrk(line, "\r\n");
        number++;
        if (end == NULL) {
            why = "too long";
        } else {
            *end = '\0';
            why = place(line);
        }
    }
    return why == NULL ? 0 : fail(number, why);
}
