/*
 * Checks that the library does not allocate. This program calls the library's functions and uses
 * neither stdio nor malloc itself, so any allocation that valgrind counts comes from the library.
 */

#include <copartition.h>

#include <unistd.h>

static const char *const keys[] = {
    "",    "a",    "ab",
    "abc", "abcd", "a key of more than sixty-four bytes, which is a block of SHA-1 ...",
};
static const size_t lens[] = {0, 1, 2, 3, 4, 66};
static const char *const unknown_names[] = {
    "jaba", "", "kafkajs@", "kafkajs@new", "kafkajs:nope", "\xff",
};

/* Discards a status. GCC still warns about one that is cast to void. */
static void ignore(cop_status status) {
    (void)status;
}

static int32_t draw(void *opaque) {
    return (*(int32_t *)opaque)++;
}

static void call_assigners(cop_round_robin *round_robin, cop_sticky_cache *sticky) {
    static const int32_t available[] = {0, 2, 5};
    int32_t next = 0;
    int32_t partition = 0;
    size_t len;
    for (len = 0; len <= sizeof available / sizeof *available; len++) {
        const int32_t *list = len == 2 ? NULL : available;
        ignore(cop_round_robin_partition(round_robin, list, len, 6, &partition));
        ignore(cop_round_robin_partition(round_robin, list, len, 0, &partition));
        ignore(cop_sticky_cache_partition(sticky, list, len, 6, draw, &next, &partition));
        ignore(cop_sticky_cache_on_new_batch(sticky, partition, list, len, 6, draw, &next,
                                             &partition));
        ignore(cop_sticky_cache_on_new_batch(sticky, 0, list, len, 0, draw, &next, &partition));
    }
}

/* A deterministic replacement for librdkafka's random partitioner. */
static int32_t choose_last_partition(const rd_kafka_topic_s *rkt, const void *key, size_t len,
                                     int32_t partitions, void *rkt_opaque, void *msg_opaque) {
    (void)rkt;
    (void)key;
    (void)len;
    (void)rkt_opaque;
    (void)msg_opaque;
    return partitions - 1;
}

static int is_available(const rd_kafka_topic_s *rkt, int32_t partition) {
    (void)rkt;
    return partition % 2;
}

static void call_rdkafka_partitioner(const cop_partitioner *partitioner) {
    uint32_t unassigned;
    for (unassigned = COP_UNASSIGNED_CLIENT; unassigned <= COP_UNASSIGNED_ERROR; unassigned++) {
        cop_rdkafka_state state = {};
        size_t k;
        ignore(cop_rdkafka_state_init(&state, partitioner, unassigned, choose_last_partition,
                                      is_available));
        for (k = 0; k < sizeof keys / sizeof *keys; k++) {
            (void)cop_rdkafka_partitioner(NULL, keys[k], lens[k], 12, &state, NULL);
        }
        (void)cop_rdkafka_partitioner(NULL, NULL, 0, 12, &state, NULL);
        (void)cop_rdkafka_partitioner(NULL, NULL, 0, 0, &state, NULL);
        (void)cop_rdkafka_partitioner(NULL, NULL, 0, 12, NULL, NULL);
    }
}

static void call_key_serializers(void) {
    static const uint8_t uuid[16] = {0};
    uint8_t bytes[8];
    char text[36];
    (void)cop_key_i16(1, bytes);
    (void)cop_key_i32(1, bytes);
    (void)cop_key_i64(1, bytes);
    (void)cop_key_f32(1, bytes);
    (void)cop_key_f64(1, bytes);
    (void)cop_key_raw_f64(1, bytes);
    (void)cop_key_bool(true, bytes);
    (void)cop_key_uuid(uuid, text);
    (void)cop_key_uuid(NULL, text);
    (void)cop_key_schema_id_prefix(1, bytes);
}

static void call_batch_functions(const cop_partitioner *partitioner) {
    static const int32_t offsets[] = {0, 3, 6};
    static const int64_t offsets64[] = {0, 3, 6};
    static const void *const pointers[] = {"a", NULL, ""};
    static const size_t pointer_lens[] = {1, 0, 0};
    static const uint8_t bits = 0xfd;
    cop_keys columns[6];
    int32_t partitions[3];
    uint32_t hashes[3];
    uint64_t counts[12] = {0};
    uint64_t unassigned = 0;
    size_t column;
    columns[0] = cop_keys_offsets32("abcdef", 6, offsets, 3);
    columns[1] = cop_keys_offsets64("abcdef", 6, offsets64, 3);
    columns[2] = cop_keys_fixed("abcdef", 6, 2, 3);
    columns[3] = cop_keys_pointers(pointers, pointer_lens, 3);
    columns[4] = cop_keys_i32(offsets, 3);
    columns[5] = cop_keys_i64(offsets64, 3);
    cop_keys_set_validity(&columns[2], &bits, 1, 0);
    for (column = 0; column < sizeof columns / sizeof *columns; column++) {
        /* Skip columns with a key that the partitioner rejects, because that error allocates. */
        int may_fail = column == 2 || column == 3;
        int32_t partition = 0;
        if (may_fail && (cop_partition(partitioner, NULL, 0, 12, &partition) != COP_STATUS_OK ||
                         cop_partition(partitioner, "", 0, 12, &partition) != COP_STATUS_OK)) {
            continue;
        }
        ignore(cop_partition_batch(partitioner, &columns[column], 12, partitions, 3));
        ignore(cop_count_batch(partitioner, &columns[column], 12, counts, 12, &unassigned));
        if (cop_hash(partitioner, "a", 1, hashes) == COP_STATUS_OK) {
            ignore(cop_hash_batch(partitioner, &columns[column], hashes, 3));
        }
    }
}

int main(void) {
    static cop_round_robin round_robins[] = {COP_ROUND_ROBIN_INIT, COP_ROUND_ROBIN_RESETTING_INIT};
    static cop_sticky_cache sticky_caches[] = {COP_STICKY_CACHE_INIT,
                                               COP_STICKY_CACHE_KAFKA_PYTHON_INIT};
    static const char done[] = "allocations: every function called\n";
    int32_t partition = 0;
    uint32_t hash = 0;
    uint32_t status;
    size_t i, k;
    for (i = 0; i < cop_partitioner_count(); i++) {
        const cop_partitioner *partitioner =
            cop_partitioner_find(cop_partitioner_name(cop_partitioner_at(i)));
        if (partitioner == NULL) {
            return 1;
        }
        for (k = 0; k < sizeof keys / sizeof *keys; k++) {
            ignore(cop_partition(partitioner, keys[k], lens[k], 12, &partition));
            ignore(cop_partition(partitioner, keys[k], lens[k], 0, &partition));
            ignore(cop_hash(partitioner, keys[k], lens[k], &hash));
        }
        ignore(cop_partition(partitioner, NULL, 0, 12, &partition));
        ignore(cop_partition(partitioner, NULL, 0, 12, NULL));
        (void)cop_partitioner_hashed_input(partitioner);
        (void)cop_partitioner_input_setting(partitioner);
        call_rdkafka_partitioner(partitioner);
        call_batch_functions(partitioner);
    }
    for (k = 0; k < sizeof keys / sizeof *keys; k++) {
        hash ^= cop_murmur2(keys[k], lens[k]) ^ cop_crc32(keys[k], lens[k]);
        hash ^= cop_fnv1a(keys[k], lens[k]) ^ cop_kafkajs_legacy(keys[k], lens[k]);
        ignore(cop_group_partition(keys[k], 50, &partition));
        ignore(cop_group_partition(keys[k], 0, &partition));
    }
    for (k = 0; k < 2; k++) {
        call_assigners(&round_robins[k], &sticky_caches[k]);
    }
    call_key_serializers();
    for (k = 0; k < sizeof unknown_names / sizeof *unknown_names; k++) {
        if (cop_partitioner_find(unknown_names[k]) != NULL) {
            return 1;
        }
        ignore(cop_group_partition(unknown_names[k], 50, &partition));
    }
    (void)cop_partitioner_find("kafkajs@1.16.0");
    (void)cop_partitioner_find("kafkajs@9.x");
    for (status = 0; status < 10; status++) {
        if (cop_status_message(status) == NULL) {
            return 1;
        }
    }
    if (cop_version() == NULL) {
        return 1;
    }
    return write(1, done, sizeof done - 1) != (ssize_t)(sizeof done - 1);
}
