/*
 * Pins the ABI of libcopartition.so.0: the constants, the struct layouts and the function
 * signatures that a compiled program depends on. Changing one of them needs a new soname.
 */

#include <copartition.h>

#include "check.h"

/* Checks a number that holds on 64-bit machines. */
#define CHECK_64(value, expected) CHECK(sizeof(void *) != 8 || (value) == (expected))

/* Checks a field's offset. The compiler rejects the comparison if the field has another type. */
#define CHECK_FIELD(owner, field, type, offset)                                                    \
    do {                                                                                           \
        static owner object;                                                                       \
        CHECK_64(&object.field, (type *)(void *)((char *)&object + (offset)));                     \
    } while (0)

/* The compiler rejects another signature, and the linker rejects a missing function. */
#define CHECK_FUNCTION(result, name, parameters)                                                   \
    do {                                                                                           \
        result(*volatile function) parameters = name;                                              \
        CHECK(function != NULL);                                                                   \
    } while (0)

typedef int (*available_function)(const rd_kafka_topic_s *, int32_t);
typedef int32_t (*partitioner_function)(const rd_kafka_topic_s *, const void *, size_t, int32_t,
                                        void *, void *);

static void test_constants(void) {
    CHECK(COP_STATUS_OK == 0);
    CHECK(COP_STATUS_PARTITION_COUNT == 1);
    CHECK(COP_STATUS_REFUSED == 2);
    CHECK(COP_STATUS_NO_HASH == 3);
    CHECK(COP_STATUS_OFFSETS == 4);
    CHECK(COP_STATUS_OUTPUT_LENGTH == 5);
    CHECK(COP_STATUS_NULL_POINTER == 6);
    CHECK(COP_STATUS_UNKNOWN_UNASSIGNED == 7);
    CHECK(COP_STATUS_UNKNOWN_PARTITIONER == 8);
    CHECK(COP_STATUS_TOO_MANY_CALLBACKS == 9);
    CHECK(COP_STATUS_KEY_NOT_HASHED == 10);
    CHECK(COP_UNASSIGNED == -1);
    CHECK(COP_UNASSIGNED_CLIENT == 0);
    CHECK(COP_UNASSIGNED_ROUND_ROBIN == 1);
    CHECK(COP_UNASSIGNED_STICKY == 2);
    CHECK(COP_UNASSIGNED_ERROR == 3);
}

static void test_layouts(void) {
    CHECK_64(sizeof(cop_keys), 80);
    CHECK_FIELD(cop_keys, layout, uint32_t, 0);
    CHECK_FIELD(cop_keys, len, size_t, 8);
    CHECK_FIELD(cop_keys, data, const void *, 16);
    CHECK_FIELD(cop_keys, data_len, size_t, 24);
    CHECK_FIELD(cop_keys, places, const void *, 32);
    CHECK_FIELD(cop_keys, places_len, size_t, 40);
    CHECK_FIELD(cop_keys, width, size_t, 48);
    CHECK_FIELD(cop_keys, validity, const uint8_t *, 56);
    CHECK_FIELD(cop_keys, validity_len, size_t, 64);
    CHECK_FIELD(cop_keys, validity_first, size_t, 72);

    CHECK_64(sizeof(cop_rdkafka_callback), 16);
    CHECK_FIELD(cop_rdkafka_callback, function, partitioner_function, 0);
    CHECK_FIELD(cop_rdkafka_callback, places_null_keys, bool, 8);

    CHECK_64(sizeof(cop_rdkafka_state), 48);
    CHECK_FIELD(cop_rdkafka_state, partitioner, const cop_partitioner *, 0);
    CHECK_FIELD(cop_rdkafka_state, unassigned, uint32_t, 8);
    CHECK_FIELD(cop_rdkafka_state, random, partitioner_function, 16);
    CHECK_FIELD(cop_rdkafka_state, available, available_function, 24);
    CHECK_FIELD(cop_rdkafka_state, counter, uint32_t, 32);
    CHECK_FIELD(cop_rdkafka_state, sticky, uint32_t, 36);
    CHECK_FIELD(cop_rdkafka_state, sticky_until, uint32_t, 40);

    CHECK_64(sizeof(cop_round_robin), 8);
    CHECK_FIELD(cop_round_robin, counter, uint32_t, 0);
    CHECK_FIELD(cop_round_robin, resets, uint32_t, 4);

    CHECK_64(sizeof(cop_sticky_cache), 12);
    CHECK_FIELD(cop_sticky_cache, partition, int32_t, 0);
    CHECK_FIELD(cop_sticky_cache, chosen, uint32_t, 4);
    CHECK_FIELD(cop_sticky_cache, kafka_python, uint32_t, 8);
}

static void test_functions(void) {
    CHECK_FUNCTION(cop_status, cop_count_batch,
                   (const cop_partitioner *, const cop_keys *, int32_t, uint64_t *, size_t,
                    uint64_t *));
    CHECK_FUNCTION(uint32_t, cop_crc32, (const void *, size_t));
    CHECK_FUNCTION(uint32_t, cop_fnv1a, (const void *, size_t));
    CHECK_FUNCTION(cop_status, cop_group_partition, (const char *, int32_t, int32_t *));
    CHECK_FUNCTION(cop_status, cop_hash,
                   (const cop_partitioner *, const void *, size_t, uint32_t *));
    CHECK_FUNCTION(cop_status, cop_hash_batch,
                   (const cop_partitioner *, const cop_keys *, uint32_t *, size_t));
    CHECK_FUNCTION(uint32_t, cop_kafkajs_legacy, (const void *, size_t));
    CHECK_FUNCTION(cop_status, cop_key_bool, (bool, uint8_t[1]));
    CHECK_FUNCTION(cop_status, cop_key_f32, (float, uint8_t[4]));
    CHECK_FUNCTION(cop_status, cop_key_f64, (double, uint8_t[8]));
    CHECK_FUNCTION(cop_status, cop_key_i16, (int16_t, uint8_t[2]));
    CHECK_FUNCTION(cop_status, cop_key_i32, (int32_t, uint8_t[4]));
    CHECK_FUNCTION(cop_status, cop_key_i64, (int64_t, uint8_t[8]));
    CHECK_FUNCTION(cop_status, cop_key_raw_f64, (double, uint8_t[8]));
    CHECK_FUNCTION(cop_status, cop_key_schema_id_prefix, (uint32_t, uint8_t[5]));
    CHECK_FUNCTION(cop_status, cop_key_uuid, (const uint8_t[16], char[36]));
    CHECK_FUNCTION(cop_keys, cop_keys_fixed, (const void *, size_t, size_t, size_t));
    CHECK_FUNCTION(cop_keys, cop_keys_i32, (const int32_t *, size_t));
    CHECK_FUNCTION(cop_keys, cop_keys_i64, (const int64_t *, size_t));
    CHECK_FUNCTION(cop_keys, cop_keys_offsets32, (const void *, size_t, const int32_t *, size_t));
    CHECK_FUNCTION(cop_keys, cop_keys_offsets64, (const void *, size_t, const int64_t *, size_t));
    CHECK_FUNCTION(cop_keys, cop_keys_pointers, (const void *const *, const size_t *, size_t));
    CHECK_FUNCTION(void, cop_keys_set_validity, (cop_keys *, const uint8_t *, size_t, size_t));
    CHECK_FUNCTION(uint32_t, cop_murmur2, (const void *, size_t));
    CHECK_FUNCTION(cop_status, cop_partition,
                   (const cop_partitioner *, const void *, size_t, int32_t, int32_t *));
    CHECK_FUNCTION(cop_status, cop_partition_batch,
                   (const cop_partitioner *, const cop_keys *, int32_t, int32_t *, size_t));
    CHECK_FUNCTION(const cop_partitioner *, cop_partitioner_at, (size_t));
    CHECK_FUNCTION(size_t, cop_partitioner_count, (void));
    CHECK_FUNCTION(const cop_partitioner *, cop_partitioner_find, (const char *));
    CHECK_FUNCTION(const char *, cop_partitioner_hashed_input, (const cop_partitioner *));
    CHECK_FUNCTION(const char *, cop_partitioner_input_setting, (const cop_partitioner *));
    CHECK_FUNCTION(const char *, cop_partitioner_name, (const cop_partitioner *));
    CHECK_FUNCTION(size_t, cop_partitioner_version_note, (const char *, char *, size_t));
    CHECK_FUNCTION(size_t, cop_partitioner_why, (const char *, char *, size_t));
    CHECK_FUNCTION(cop_status, cop_rdkafka_callback_find,
                   (const cop_partitioner *, uint32_t, cop_rdkafka_random, cop_rdkafka_available,
                    cop_rdkafka_callback *));
    CHECK_FUNCTION(int32_t, cop_rdkafka_partitioner,
                   (const rd_kafka_topic_s *, const void *, size_t, int32_t, void *, void *));
    CHECK_FUNCTION(cop_status, cop_rdkafka_state_init,
                   (cop_rdkafka_state *, const cop_partitioner *, uint32_t, cop_rdkafka_random,
                    cop_rdkafka_available));
    CHECK_FUNCTION(cop_status, cop_round_robin_partition,
                   (cop_round_robin *, const int32_t *, size_t, int32_t, int32_t *));
    CHECK_FUNCTION(const char *, cop_status_message, (uint32_t));
    CHECK_FUNCTION(cop_status, cop_sticky_cache_on_new_batch,
                   (cop_sticky_cache *, int32_t, const int32_t *, size_t, int32_t,
                    int32_t (*)(void *), void *, int32_t *));
    CHECK_FUNCTION(cop_status, cop_sticky_cache_partition,
                   (cop_sticky_cache *, const int32_t *, size_t, int32_t, int32_t (*)(void *),
                    void *, int32_t *));
    CHECK_FUNCTION(const char *, cop_version, (void));
}

int main(void) {
    test_constants();
    test_layouts();
    test_functions();
    return finish_checks("ABI", 87);
}
