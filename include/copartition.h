/*
 * copartition 0.1.0: the partition that each Kafka client gives a key, bit for bit.
 *
 *     const char *key = "user-3";
 *     const cop_partitioner *java = cop_partitioner_find("java");
 *     int32_t partition; // of 6
 *     cop_status status = cop_partition(java, key, strlen(key), 6, &partition);
 *     if (status != COP_STATUS_OK) {
 *         fprintf(stderr, "%s\n", cop_status_message(status));
 *     } else if (partition == COP_UNASSIGNED) {
 *         puts("the client chooses");
 *     } else {
 *         printf("%d\n", (int)partition); // 5
 *     }
 *
 * Keys      A key is the serialized key: a pointer and a length. A NULL key is a null key; a
 *           pointer with length 0 is an empty key. The two differ. UTF-8 text is its own key bytes;
 *           for numbers and UUIDs use the cop_key_ functions.
 * Text      Names, group ids and messages are UTF-8 and end with a NUL.
 * NULL      Only allowed where the comment of a function says so. Otherwise the call returns
 *           COP_STATUS_NULL_POINTER. The partitioner for an unknown name is NULL: the next call then
 *           returns COP_STATUS_UNKNOWN_PARTITIONER, and cop_partitioner_why has the nearest names.
 * Errors    A function that can fail returns a cop_status. It writes its result through the last
 *           argument only if the status is COP_STATUS_OK. There is no errno and no last error.
 *           A bug in the library (a Rust panic) or a failed allocation aborts the program.
 * Memory    There is nothing to free. Only a batch that fails, cop_partitioner_why and
 *           cop_partitioner_version_note allocate memory,
 *           and they free it at once. Partitioners and texts are static data: they are valid until the program ends
 *           (or unloads the library). An assigner, a cop_rdkafka_state and a cop_keys are plain
 *           structs that the caller owns. Only a cop_keys keeps pointers to its arguments.
 * Threads   All functions are thread-safe, and none takes a lock to place a key. Only one thread at a
 *           time may use an assigner; many may use a cop_rdkafka_state. There are no signals, and
 *           only cop_rdkafka_callback_find and its callbacks have global state. The library only
 *           calls back an assigner's draw, and the functions of librdkafka that it is given.
 * C++       copartition.hpp has the same with std::string_view, std::optional and exceptions.
 * Producers copartition_rdkafka.h and copartition_rdkafka.hpp set a partitioner in librdkafka.
 * Numbers   Hashes are unsigned 32 bits; Java prints the same bits signed. Partitions and their
 *           counts are int32_t, as in Kafka's protocol.
 */

#ifndef COPARTITION_H
#define COPARTITION_H

/* Made by `cargo xtask generate` from crates/copartition-capi. Edit that. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/** A client's partitioner: static data of the library, only used through pointers. */
typedef struct cop_partitioner cop_partitioner;

/**
 * What cop_partition writes if the key does not decide the partition: the client or its caller
 * chooses one when the record is sent. It is never a valid partition.
 */
#define COP_UNASSIGNED -1

/**
 * The result of a call. The numbers are stable: new ones are added at the end.
 */
typedef enum {
  /**
   * Success: the result is written.
   */
  COP_STATUS_OK = 0,
  /**
   * The partition count is not in 1 ..= 2147483647.
   */
  COP_STATUS_PARTITION_COUNT = 1,
  /**
   * The client itself refuses such a key.
   */
  COP_STATUS_REFUSED = 2,
  /**
   * The partitioner ignores keys, or its hash is wider than 32 bits.
   */
  COP_STATUS_NO_HASH = 3,
  /**
   * The offsets of a column do not ascend, or are outside its bytes or its bitmap.
   */
  COP_STATUS_OFFSETS = 4,
  /**
   * The output of a batch is too short.
   */
  COP_STATUS_OUTPUT_LENGTH = 5,
  /**
   * A required pointer is NULL.
   */
  COP_STATUS_NULL_POINTER = 6,
  /**
   * The choice for unassigned records is not a cop_unassigned.
   */
  COP_STATUS_UNKNOWN_UNASSIGNED = 7,
  /**
   * The partitioner is NULL: cop_partitioner_find did not find its name, and cop_partitioner_why
   * says which names are near.
   */
  COP_STATUS_UNKNOWN_PARTITIONER = 8,
  /**
   * The program already has 256 different callbacks for librdkafka.
   */
  COP_STATUS_TOO_MANY_CALLBACKS = 9,
} cop_status;

#ifdef __cplusplus
extern "C" {
#endif // __cplusplus

/**
 * Finds a partitioner by the name of a client, a setting or a rule.
 *
 * `name` is `client[@version][:setting]` in the client's own words ("java", "librdkafka:murmur2",
 * "kafkajs@1.16.0"), or another name of the partitioner ("murmur2_random"). Without a version it
 * is the current one, and without a setting the client's default. An ending as in "java+before=:"
 * places only that part of each key.
 *
 * Returns NULL when there is no such name, and when `name` is NULL or not UTF-8. Functions that get
 * this NULL return COP_STATUS_UNKNOWN_PARTITIONER.
 */
const cop_partitioner *cop_partitioner_find(const char *name);

/**
 * Finds the partition to which the client sends a key. For "java" it is
 * `(murmur2(key) & 0x7fffffff) % partitions`.
 *
 * `key` is the serialized key of `len` bytes. NULL is a null key; `len` is then ignored. A pointer
 * with `len` 0 is an empty key, which is a key. `partitions` is the topic's partition count.
 *
 * Returns COP_STATUS_OK and writes the partition to `*out`, or COP_UNASSIGNED when the key does not
 * decide it. Otherwise `*out` stays as it was: COP_STATUS_UNKNOWN_PARTITIONER when `partitioner` is
 * NULL, COP_STATUS_NULL_POINTER when `out` is, COP_STATUS_PARTITION_COUNT, or COP_STATUS_REFUSED
 * when the client itself refuses such a key.
 */
cop_status cop_partition(const cop_partitioner *partitioner,
                         const void *key,
                         size_t len,
                         int32_t partitions,
                         int32_t *out);

/**
 * Returns a status as an English text: lower case, without a period.
 *
 * For a number that is not a cop_status the text is "unknown status". The text is valid until the
 * program ends. It is never NULL.
 */
const char *cop_status_message(uint32_t status);

#ifdef __cplusplus
}  // extern "C"
#endif  // __cplusplus

/* The rest: versions, the catalogue, batches, hashes, key bytes, assigners and librdkafka. */

/** The version of this header. The library's is cop_version(). */
#define COP_VERSION "0.1.0"
#define COP_VERSION_MAJOR 0
#define COP_VERSION_MINOR 1
#define COP_VERSION_PATCH 0

/** A cop_round_robin at its start, as in `cop_round_robin assigner = COP_ROUND_ROBIN_INIT;`. */
#define COP_ROUND_ROBIN_INIT {0, 0}
/** The same, of Sarama and franz-go. */
#define COP_ROUND_ROBIN_RESETTING_INIT {0, 1}

/** A cop_sticky_cache at its start, of kafka-clients. */
#define COP_STICKY_CACHE_INIT {0, 0, 0}
/** The same, of kafka-python 3. */
#define COP_STICKY_CACHE_KAFKA_PYTHON_INIT {0, 0, 1}

/**
 * What to do with unassigned records when a partitioner is used in librdkafka.
 *
 * The numbers are stable: new ones are added at the end.
 */
typedef enum {
  /**
   * librdkafka chooses: a random partition that has a leader. A partitioner that is itself a round
   * robin or sticky, such as "java:round_robin", keeps that order.
   */
  COP_UNASSIGNED_CLIENT = 0,
  /**
   * One partition after the other.
   */
  COP_UNASSIGNED_ROUND_ROBIN = 1,
  /**
   * One partition for 10 milliseconds, then another one.
   */
  COP_UNASSIGNED_STICKY = 2,
  /**
   * No partition: the record fails with RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION.
   */
  COP_UNASSIGNED_ERROR = 3,
} cop_unassigned;

/**
 * A topic of librdkafka, `rd_kafka_topic_t` in rdkafka.h, which need not be included.
 */
typedef struct rd_kafka_topic_s rd_kafka_topic_s;

/**
 * A column of keys in the caller's memory, for the batch functions.
 *
 * Make it with one of the cop_keys_ functions. They only store their arguments; each batch
 * function checks the column when it is called. The data that it points to must not change during
 * that call. Do not use its fields. A struct of zeros is a column without keys.
 */
typedef struct {
  /**
   * The layout.
   */
  uint32_t layout;
  /**
   * The number of keys.
   */
  size_t len;
  /**
   * The keys, or pointers to them.
   */
  const void *data;
  /**
   * The number of these bytes, numbers or pointers.
   */
  size_t data_len;
  /**
   * The offsets, or the lengths.
   */
  const void *places;
  /**
   * The number of these.
   */
  size_t places_len;
  /**
   * The size of a key of fixed width.
   */
  size_t width;
  /**
   * The bitmap.
   */
  const uint8_t *validity;
  /**
   * How many bytes it has.
   */
  size_t validity_len;
  /**
   * The index of the first key's bit.
   */
  size_t validity_first;
} cop_keys;

/**
 * Round robin: the counter of one topic.
 *
 * Start it with COP_ROUND_ROBIN_INIT, or all zeros, which is the same, for kafka-clients 4's
 * RoundRobinPartitioner, platformatic and kafka-node; with COP_ROUND_ROBIN_RESETTING_INIT for
 * Sarama and franz-go.
 */
typedef struct {
  /**
   * The number of the next record. It starts at 0, or at a random number for these clients:
   * kafka-clients up to 2.3 without a key, and kafkajs, which adds 1 first.
   */
  uint32_t counter;
  /**
   * 0: the counter uses all 32 bits, and its sign bit is dropped. Otherwise it starts again at 0
   * when it reaches the number of partitions.
   */
  uint32_t resets;
} cop_round_robin;

/**
 * The sticky partition of one topic, kept until a record opens a batch (KIP-480).
 *
 * Start it with COP_STICKY_CACHE_INIT, or all zeros, which is the same, for kafka-clients 2.4 to
 * 3.2 without a key and UniformStickyPartitioner; with COP_STICKY_CACHE_KAFKA_PYTHON_INIT for the
 * StickyPartitioner of kafka-python 3.
 */
typedef struct {
  /**
   * The sticky partition, when `chosen` is not 0.
   */
  int32_t partition;
  /**
   * 0: no partition is chosen yet.
   */
  uint32_t chosen;
  /**
   * 0: a chosen partition is not checked again. Otherwise, as in kafka-python, it changes if it
   * is no longer available.
   */
  uint32_t kafka_python;
} cop_sticky_cache;

/**
 * Chooses a random partition: librdkafka's rd_kafka_msg_partitioner_random, or a function of the
 * same type.
 */
typedef int32_t (*cop_rdkafka_random)(const rd_kafka_topic_s *rkt,
                                      const void *key,
                                      size_t len,
                                      int32_t partitions,
                                      void *rkt_opaque,
                                      void *msg_opaque);

/**
 * Returns whether a partition has a leader: librdkafka's rd_kafka_topic_partition_available, or a
 * function of the same type.
 */
typedef int (*cop_rdkafka_available)(const rd_kafka_topic_s *rkt, int32_t partition);

/**
 * The state of cop_rdkafka_partitioner for one topic. Make it with cop_rdkafka_state_init.
 *
 * The caller owns it, and must keep it until the topic's last record is sent. Do not change its
 * fields after the first record: any number of threads may then be in cop_rdkafka_partitioner, and
 * the library writes to the last three fields.
 */
typedef struct {
  /**
   * The partitioner to use.
   */
  const cop_partitioner *partitioner;
  /**
   * A cop_unassigned.
   */
#ifdef __GNUC__
  __extension__ /* C99 has no union without a name. */
#endif
  union {
    uint32_t unassigned;
    uint32_t unkeyed; /* Deprecated. */
  };
  /**
   * Chooses a random partition for COP_UNASSIGNED_CLIENT and COP_UNASSIGNED_STICKY.
   */
  cop_rdkafka_random random;
  /**
   * Returns which partitions round robin and sticky must skip; NULL: none. If less than half
   * have a leader, none is skipped, since librdkafka may still be loading the topic's metadata.
   */
  cop_rdkafka_available available;
  /**
   * The counter of round robin. It starts at a number from the clock: otherwise many producers
   * with few records each would all start at partition 0.
   */
  uint32_t counter;
  /**
   * The sticky partition.
   */
  uint32_t sticky;
  /**
   * When the next sticky partition is chosen.
   */
  uint32_t sticky_until;
} cop_rdkafka_state;

/**
 * A partitioner callback for librdkafka that needs no state from its caller.
 */
typedef struct {
  /**
   * The function for rd_kafka_topic_conf_set_partitioner_cb. It is valid until the program ends.
   */
  cop_rdkafka_random function;
  /**
   * Whether it must also be called for records without a key. librdkafka only does that if
   * `sticky.partitioning.linger.ms` is 0.
   */
  bool places_null_keys;
} cop_rdkafka_callback;

#ifdef __cplusplus
extern "C" {
#endif // __cplusplus

/**
 * Returns the library's version, such as "0.1.0". COP_VERSION is the header's.
 *
 * The text is valid until the program ends. It is never NULL.
 */
const char *cop_version(void);

/**
 * Says why there is no partitioner of this name, and which names are near.
 *
 * ```c
 * char why[200];
 * cop_partitioner_why("jaba", why, sizeof why);
 * puts(why); // unknown partitioner "jaba", did you mean java?
 * ```
 *
 * Writes at most `size` bytes to `out`, always with a NUL at the end, like snprintf; `out` may be NULL
 * if `size` is 0. Returns the length of the whole text without the NUL; 0 if the name is known. It
 * allocates memory, and frees it at once.
 */
size_t cop_partitioner_why(const char *name,
                           char *out,
                           size_t size);

/**
 * Says why the partitioner of a name may be wrong: its version was not checked, and which were, or the
 * name stands for only one of the tool's back ends.
 *
 * Writes to `out` and allocates as cop_partitioner_why does. Returns the length of the whole text
 * without the NUL; 0 if there is no such doubt, and if the name is not known.
 */
size_t cop_partitioner_version_note(const char *name,
                                    char *out,
                                    size_t size);

/**
 * Returns the partitioner's full name, such as "librdkafka:consistent_random" if it was found as
 * "librdkafka". It always means this partitioner.
 *
 * The text is valid until the program ends. Returns NULL for NULL.
 */
const char *cop_partitioner_name(const cop_partitioner *partitioner);

/**
 * Returns what the client hashes: "key", or another input such as "database" or "partition_key".
 * cop_partition hashes the bytes that it gets, so pass it this input.
 *
 * The text is valid until the program ends. Returns NULL for NULL.
 */
const char *cop_partitioner_hashed_input(const cop_partitioner *partitioner);

/**
 * Returns the client's setting that chooses the hashed input, such as "producer_partition_by".
 *
 * The text is valid until the program ends. Returns NULL if the key is hashed, and for NULL.
 */
const char *cop_partitioner_input_setting(const cop_partitioner *partitioner);

/**
 * Returns how many partitioners there are.
 */
size_t cop_partitioner_count(void);

/**
 * Returns the partitioner at `index`, from 0; NULL when `index` is not below
 * cop_partitioner_count().
 *
 * The order may change between versions: store names, not indexes.
 */
const cop_partitioner *cop_partitioner_at(size_t index);

/**
 * Hashes a key with the partitioner's own 32-bit hash.
 *
 * `key` is the serialized key of `len` bytes; a pointer with `len` 0 is an empty key. NULL is a
 * null key, which has no hash.
 *
 * Returns COP_STATUS_OK and writes the hash, unsigned, to `*out`. Otherwise `*out` stays as it
 * was: COP_STATUS_UNKNOWN_PARTITIONER when `partitioner` is NULL, COP_STATUS_NULL_POINTER when `key`
 * or `out` is, or COP_STATUS_NO_HASH when the partitioner ignores keys or its hash is wider than 32
 * bits.
 */
cop_status cop_hash(const cop_partitioner *partitioner,
                    const void *key,
                    size_t len,
                    uint32_t *out);

/**
 * Takes contiguous keys: key `i` is the bytes from `offsets[i]` to before `offsets[i + 1]` of the
 * `data_len` bytes at `data`.
 *
 * There is one offset more than there are keys, or none; the first need not be 0. This is Arrow's
 * Utf8 and Binary. `data` may be NULL when `data_len` is 0, and `offsets` when `offsets_len` is.
 */
cop_keys cop_keys_offsets32(const void *data,
                            size_t data_len,
                            const int32_t *offsets,
                            size_t offsets_len);

/**
 * Takes contiguous keys with 64-bit offsets, like cop_keys_offsets32: Arrow's LargeUtf8 and
 * LargeBinary.
 */
cop_keys cop_keys_offsets64(const void *data,
                            size_t data_len,
                            const int64_t *offsets,
                            size_t offsets_len);

/**
 * Takes `len` contiguous keys of `width` bytes each, from the `data_len` bytes at `data`: Arrow's
 * FixedSizeBinary.
 *
 * `data` may be NULL when `data_len` is 0.
 */
cop_keys cop_keys_fixed(const void *data, size_t data_len, size_t width, size_t len);

/**
 * Takes `len` keys from anywhere in memory: key `i` is the `lens[i]` bytes at `keys[i]`.
 *
 * A NULL in `keys` is a null key; its length is ignored. A pointer with length 0 is an empty key.
 * If cop_keys_set_validity makes a key null, its pointer is not read. Both arrays have `len`
 * elements, and may be NULL when that is 0.
 *
 * An array of strings, or a `const char **`, needs a cast:
 *
 * ```c
 * const char *users[] = {"user-1", "user-3"};
 * const size_t lens[] = {6, 6};
 * cop_keys keys = cop_keys_pointers((const void *const *)users, lens, 2);
 * ```
 */
cop_keys cop_keys_pointers(const void *const *keys, const size_t *lens, size_t len);

/**
 * Takes `len` numbers as keys, with the bytes that cop_key_i32 writes for them.
 *
 * `values` may be NULL when `len` is 0.
 */
cop_keys cop_keys_i32(const int32_t *values, size_t len);

/**
 * Takes `len` numbers as keys, with the bytes that cop_key_i64 writes for them.
 *
 * `values` may be NULL when `len` is 0.
 */
cop_keys cop_keys_i64(const int64_t *values, size_t len);

/**
 * Sets which keys of `keys` are null, with a bitmap like Arrow's: bit `first + i` of the
 * `bits_len` bytes at `bits`, the least significant bit of a byte first, is 0 if key `i` is null.
 *
 * Does nothing if `keys` is NULL. NULL as `bits`, with length 0, removes the bitmap: then only the
 * NULLs in cop_keys_pointers are null keys.
 */
void cop_keys_set_validity(cop_keys *keys, const uint8_t *bits, size_t bits_len, size_t first);

/**
 * Finds the partition of each key of a column, like cop_partition.
 *
 * `partitions` is the topic's partition count. `out` has room for `out_len` partitions, at least
 * one per key; further elements stay as they are. It may be NULL if there are no keys, and must
 * not overlap them.
 *
 * ```c
 * const int32_t offsets[] = {0, 6, 12, 18};
 * cop_keys keys = cop_keys_offsets32("user-1user-2user-3", 18, offsets, 4);
 * int32_t partitions[3]; // of 6: 2, 2, 5
 * cop_status status = cop_partition_batch(cop_partitioner_find("java"), &keys, 6, partitions, 3);
 * ```
 *
 * Returns COP_STATUS_OK and writes the partition of each key, or COP_UNASSIGNED where the key does
 * not decide it. Otherwise `out` stays as it was: COP_STATUS_UNKNOWN_PARTITIONER when `partitioner`
 * is NULL; COP_STATUS_NULL_POINTER when `keys`, `out` or a pointer that the column needs is;
 * COP_STATUS_PARTITION_COUNT; COP_STATUS_OUTPUT_LENGTH when `out_len` is less than the keys, or
 * `out` is not aligned; COP_STATUS_OFFSETS if an offset is outside the bytes, or the bitmap is too
 * short; COP_STATUS_REFUSED when the client itself refuses one of the keys.
 */
cop_status cop_partition_batch(const cop_partitioner *partitioner,
                               const cop_keys *keys,
                               int32_t partitions,
                               int32_t *out,
                               size_t out_len);

/**
 * Hashes each key of a column with the partitioner's own 32-bit hash, like cop_hash.
 *
 * `out` has room for `out_len` hashes, at least one per key; further elements stay as they are. It
 * may be NULL if there are no keys, and must not overlap them.
 *
 * Returns COP_STATUS_OK and writes the hash of each key, unsigned, and 0 for null keys. Otherwise
 * `out` stays as it was: COP_STATUS_NO_HASH as for cop_hash, or a status of cop_partition_batch.
 */
cop_status cop_hash_batch(const cop_partitioner *partitioner,
                          const cop_keys *keys,
                          uint32_t *out,
                          size_t out_len);

/**
 * Counts the keys of a column on each partition, without an output per key.
 *
 * `partitions` is the topic's partition count. `counts` has `counts_len` elements, at least one
 * per partition; further ones stay as they are. The keys, the counts and `unassigned` must not overlap.
 *
 * Returns COP_STATUS_OK, adds the number of keys on partition `p` to `counts[p]`, and the number
 * of keys that do not decide their partition to `*unassigned`; so set all to 0 before the first
 * column, and call this for as many columns as you like. Otherwise all of them stay as they were:
 * COP_STATUS_OUTPUT_LENGTH when `counts_len` is less than `partitions`; COP_STATUS_NULL_POINTER,
 * also if `counts` or `unassigned` is NULL; and the others as for cop_partition_batch.
 */
cop_status cop_count_batch(const cop_partitioner *partitioner,
                           const cop_keys *keys,
                           int32_t partitions,
                           uint64_t *counts,
                           size_t counts_len,
                           uint64_t *unassigned);

/**
 * Finds the partition of __consumer_offsets that holds a consumer group.
 *
 * `group` is the group's id, and `partitions` the partition count of __consumer_offsets: 50 unless
 * the brokers have another setting. The same formula gives the partition of a transactional id in
 * __transaction_state. It is Apache Kafka's; other brokers may differ.
 *
 * Returns COP_STATUS_OK and writes the partition to `*out`, or leaves `*out` as it was and returns
 * COP_STATUS_NULL_POINTER when `group` or `out` is NULL, COP_STATUS_PARTITION_COUNT, or
 * COP_STATUS_REFUSED when `group` is not UTF-8: it is not known how a broker reads such bytes.
 */
cop_status cop_group_partition(const char *group, int32_t partitions, int32_t *out);

/**
 * Hashes `len` bytes with Kafka's murmur2: the Java client's hash.
 *
 * Returns the 32 bits unsigned; Java prints the same bits signed. `data` may be NULL only when
 * `len` is 0. Zero bytes have a hash too: 275646681.
 */
uint32_t cop_murmur2(const void *data, size_t len);

/**
 * Hashes `len` bytes with CRC-32 (IEEE, zlib's): librdkafka's default.
 *
 * Returns the 32 bits. `data` may be NULL only when `len` is 0; the hash is then 0.
 */
uint32_t cop_crc32(const void *data, size_t len);

/**
 * Hashes `len` bytes with FNV-1a, 32 bit: Sarama's default.
 *
 * Returns the 32 bits unsigned; Sarama reads the same bits signed. `data` may be NULL only when
 * `len` is 0; the hash is then 2166136261.
 */
uint32_t cop_fnv1a(const void *data, size_t len);

/**
 * Hashes `len` bytes like kafkajs before 2.0.0: murmur2 with two bugs, reproduced exactly.
 *
 * Returns the 32 bits unsigned. `data` may be NULL only when `len` is 0; the hash is then
 * 275646684.
 */
uint32_t cop_kafkajs_legacy(const void *data, size_t len);

/**
 * Writes what Java's `ShortSerializer` does: two bytes, big-endian.
 *
 * Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER when `out` is NULL.
 */
cop_status cop_key_i16(int16_t value, uint8_t out[2]);

/**
 * Writes what Java's and confluent_kafka's `IntegerSerializer` do: four bytes, big-endian.
 *
 * Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER when `out` is NULL.
 */
cop_status cop_key_i32(int32_t value, uint8_t out[4]);

/**
 * Writes what Java's `LongSerializer` does: eight bytes, big-endian.
 *
 * Kafka Streams' windowed keys have such numbers after the inner key, in milliseconds since 1970:
 * the start of a time window, or the end and then the start of a session.
 *
 * Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER when `out` is NULL.
 */
cop_status cop_key_i64(int64_t value, uint8_t out[8]);

/**
 * Writes what Java's `FloatSerializer` does: the four bytes of the number, big-endian.
 *
 * A NaN keeps its payload, and -0.0 differs from 0.0.
 *
 * Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER when `out` is NULL.
 */
cop_status cop_key_f32(float value, uint8_t out[4]);

/**
 * Writes what Java's `DoubleSerializer` does: the eight bytes of the number, big-endian.
 *
 * Every NaN becomes 7ff8000000000000, and -0.0 differs from 0.0.
 *
 * Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER when `out` is NULL.
 */
cop_status cop_key_f64(double value, uint8_t out[8]);

/**
 * Writes what confluent_kafka's `DoubleSerializer` does: like cop_key_f64, but a NaN keeps its
 * sign and payload.
 *
 * Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER when `out` is NULL.
 */
cop_status cop_key_raw_f64(double value, uint8_t out[8]);

/**
 * Writes what Java's `BooleanSerializer` does: one byte, 1 or 0.
 *
 * Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER when `out` is NULL.
 */
cop_status cop_key_bool(bool value, uint8_t out[1]);

/**
 * Writes what Java's `UUIDSerializer` does for the 16 bytes of a UUID: 36 lower-case characters.
 *
 * No NUL follows them. Other clients may send the 16 bytes themselves.
 *
 * Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER when `uuid` or `out` is NULL.
 */
cop_status cop_key_uuid(const uint8_t uuid[16], char out[36]);

/**
 * Writes the prefix that schema-registry serializers put before a payload: a zero byte, then the
 * schema's id in four bytes, big-endian.
 *
 * The key is these five bytes, followed by the payload. A Protobuf key has its message indexes
 * between the two: a single 0 for the first message of the file.
 *
 * Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER when `out` is NULL.
 */
cop_status cop_key_schema_id_prefix(uint32_t schema_id, uint8_t out[5]);

/**
 * Places the next record.
 *
 * `available` holds the ids of the `len` partitions that have a leader, in the client's own order:
 * distinct, in 0 .. `partitions`, which is not checked. NULL means all of them in ascending order;
 * `len` is then ignored. A pointer with `len` 0 means none, and the record is placed as if all
 * were available. `partitions` is the topic's partition count.
 *
 * Returns COP_STATUS_OK and writes the partition to `*out`. Otherwise `*out` and `*assigner` stay
 * as they were: COP_STATUS_NULL_POINTER when `assigner` or `out` is NULL, or
 * COP_STATUS_PARTITION_COUNT.
 */
cop_status cop_round_robin_partition(cop_round_robin *assigner,
                                     const int32_t *available,
                                     size_t len,
                                     int32_t partitions,
                                     int32_t *out);

/**
 * Finds the sticky partition, and chooses it first if there is none.
 *
 * `available`, `len` and `partitions` are as in cop_round_robin_partition. `draw` is called with
 * `opaque` where the client draws a random number, and returns all 32 bits, signed, as Java's
 * nextInt(): the same draws give the same partitions. If it always returns the same number, a
 * change to another partition never ends, as in Java. It must return normally, without an
 * exception or longjmp, and it must not use `assigner`.
 *
 * Returns COP_STATUS_OK and writes the partition to `*out`. Otherwise `*out` and `*assigner` stay
 * as they were: COP_STATUS_NULL_POINTER when `assigner`, `draw` or `out` is NULL, or
 * COP_STATUS_PARTITION_COUNT.
 */
cop_status cop_sticky_cache_partition(cop_sticky_cache *assigner,
                                      const int32_t *available,
                                      size_t len,
                                      int32_t partitions,
                                      int32_t (*draw)(void *opaque),
                                      void *opaque,
                                      int32_t *out);

/**
 * Changes the sticky partition, because a record for partition `prev` opens a batch.
 *
 * The producer then asks again for the record's partition. Java's producer also calls this for
 * records with a key or an explicit partition. If the sticky partition is no longer `prev`, it
 * stays. With two or more available partitions the new one is a different one; with one, it is
 * that one, without a draw; with none, it is drawn from all and may be the same again.
 *
 * `available`, `len`, `partitions`, `draw` and `opaque` are as in cop_sticky_cache_partition.
 *
 * Returns COP_STATUS_OK and writes the sticky partition to `*out`; COP_UNASSIGNED if kafka-python
 * has not chosen one yet. Otherwise `*out` and `*assigner` stay as they were:
 * COP_STATUS_NULL_POINTER when `assigner`, `draw` or `out` is NULL, or COP_STATUS_PARTITION_COUNT.
 */
cop_status cop_sticky_cache_on_new_batch(cop_sticky_cache *assigner,
                                         int32_t prev,
                                         const int32_t *available,
                                         size_t len,
                                         int32_t partitions,
                                         int32_t (*draw)(void *opaque),
                                         void *opaque,
                                         int32_t *out);

/**
 * Prepares a state for cop_rdkafka_partitioner.
 *
 * Prefer copartition_rdkafka.h. This state must be the topic's opaque pointer, which librdkafka's C++
 * classes replace with their own.
 *
 * `partitioner` is a result of cop_partitioner_find; `unassigned` a cop_unassigned. `random` is
 * librdkafka's rd_kafka_msg_partitioner_random, and may be NULL with COP_UNASSIGNED_ROUND_ROBIN
 * and COP_UNASSIGNED_ERROR. `available` is rd_kafka_topic_partition_available, or NULL to skip no
 * partition.
 *
 * ```c
 * static cop_rdkafka_state orders;
 * cop_status status = cop_rdkafka_state_init(
 *     &orders, cop_partitioner_find("java"), COP_UNASSIGNED_CLIENT,
 *     rd_kafka_msg_partitioner_random, rd_kafka_topic_partition_available);
 * if (status == COP_STATUS_OK) {
 *     rd_kafka_topic_conf_set_opaque(topic_conf, &orders);
 *     rd_kafka_topic_conf_set_partitioner_cb(topic_conf, cop_rdkafka_partitioner);
 * }
 * ```
 *
 * Returns COP_STATUS_OK and writes `*state`. Otherwise `*state` stays as it was:
 * COP_STATUS_UNKNOWN_PARTITIONER when `partitioner` is NULL, COP_STATUS_NULL_POINTER when `state` or
 * a `random` that is needed is, or COP_STATUS_UNKNOWN_UNASSIGNED.
 */
cop_status cop_rdkafka_state_init(cop_rdkafka_state *state,
                                  const cop_partitioner *partitioner,
                                  uint32_t unassigned,
                                  cop_rdkafka_random random,
                                  cop_rdkafka_available available);

/**
 * Places a record: librdkafka's partitioner callback, for
 * rd_kafka_topic_conf_set_partitioner_cb.
 *
 * `rkt_opaque` is the topic's cop_rdkafka_state, set by rd_kafka_topic_conf_set_opaque. `key` is
 * the serialized key of `len` bytes: NULL is no key, a pointer with `len` 0 is an empty key.
 * librdkafka only calls it for records without a key if `sticky.partitioning.linger.ms` is 0, and
 * may call it twice for one record.
 *
 * Returns a partition, in 0 .. `partitions`. Otherwise INT32_MAX, which is not a partition for
 * librdkafka: the record fails with RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION, at once or, when the
 * topic was not known yet, in its delivery report. This happens if the partitioner refuses the
 * key, for an unassigned record with COP_UNASSIGNED_ERROR, and if the state is NULL or was not
 * initialized.
 */
int32_t cop_rdkafka_partitioner(const rd_kafka_topic_s *rkt,
                                const void *key,
                                size_t len,
                                int32_t partitions,
                                void *rkt_opaque,
                                void *msg_opaque);

/**
 * Finds the callback for a partitioner. Programs call it through copartition_rdkafka.h.
 *
 * The arguments and statuses are those of cop_rdkafka_state_init, and the callback returns what
 * cop_rdkafka_partitioner does. The same arguments give the same callback. A program can have 256
 * different ones; after that, the status is COP_STATUS_TOO_MANY_CALLBACKS.
 */
cop_status cop_rdkafka_callback_find(const cop_partitioner *partitioner,
                                     uint32_t unassigned,
                                     cop_rdkafka_random random,
                                     cop_rdkafka_available available,
                                     cop_rdkafka_callback *out);

#ifdef __cplusplus
}  // extern "C"
#endif  // __cplusplus

#endif  /* COPARTITION_H */


/* Deprecated names, which programs still use. */
#define cop_unkeyed cop_unassigned
#define COP_UNKEYED COP_UNASSIGNED
#define COP_UNKEYED_CLIENT COP_UNASSIGNED_CLIENT
#define COP_UNKEYED_ROUND_ROBIN COP_UNASSIGNED_ROUND_ROBIN
#define COP_UNKEYED_STICKY COP_UNASSIGNED_STICKY
#define COP_UNKEYED_ERROR COP_UNASSIGNED_ERROR
#define COP_STATUS_UNKNOWN_UNKEYED COP_STATUS_UNKNOWN_UNASSIGNED

