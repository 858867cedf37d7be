/* Tests cop_rdkafka_partitioner inside a real librdkafka, which sends to its own mock cluster. */

#include <copartition.h>
#include <librdkafka/rdkafka.h>
#include <librdkafka/rdkafka_mock.h>

#include <pthread.h>
#include <string.h>

#include "check.h"

#define COUNT(table) (sizeof(table) / sizeof *(table))
#define THREADS 8
/* The work of each thread. Both are multiples of 6, so that they divide evenly among partitions. */
#define CALLBACK_CALLS 60000
#define RECORDS 300

/* The message timeout is longer than the flush timeout, so a stuck record fails the flush. */
#define MESSAGE_TIMEOUT "60000"
#define FLUSH_TIMEOUT_MS 20000

/* The outcome of sending one record. */
struct record {
    rd_kafka_resp_err_t produce_error;  /* The error that rd_kafka_producev returned. */
    rd_kafka_resp_err_t delivery_error; /* The error in the delivery report. */
    int32_t partition;
    int reports;
};

static const char *bootstrap;
static rd_kafka_mock_cluster_t *cluster;

static void on_delivery(rd_kafka_t *producer, const rd_kafka_message_t *message, void *opaque) {
    struct record *record = message->_private;
    (void)producer;
    (void)opaque;
    record->delivery_error = message->err;
    record->partition = message->partition;
    record->reports++;
}

/* Each test has its own topic, so that it does not see other records. */
static const char *new_topic(int partitions) {
    static char names[64][16];
    static size_t used;
    char *name = names[used++ % COUNT(names)];
    snprintf(name, sizeof names[0], "topic-%lu", (unsigned long)used);
    CHECK(rd_kafka_mock_topic_create(cluster, name, partitions, 1) == RD_KAFKA_RESP_ERR_NO_ERROR);
    return name;
}

typedef int32_t partitioner(const rd_kafka_topic_t *, const void *, size_t, int32_t, void *,
                            void *);

/* Creates a producer that uses `callback`. `linger` is its sticky.partitioning.linger.ms. */
static rd_kafka_t *new_producer(partitioner *callback, void *state, const char *linger) {
    const char *const settings[][2] = {
        {"bootstrap.servers", bootstrap},
        {"message.timeout.ms", MESSAGE_TIMEOUT},
        {"sticky.partitioning.linger.ms", linger},
    };
    char errstr[512];
    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    rd_kafka_topic_conf_t *topic_conf = rd_kafka_topic_conf_new();
    rd_kafka_t *producer;
    size_t i;
    rd_kafka_topic_conf_set_opaque(topic_conf, state);
    rd_kafka_topic_conf_set_partitioner_cb(topic_conf, callback);
    rd_kafka_conf_set_default_topic_conf(conf, topic_conf);
    for (i = 0; i < COUNT(settings); i++) {
        CHECK(rd_kafka_conf_set(conf, settings[i][0], settings[i][1], errstr, sizeof errstr) ==
              RD_KAFKA_CONF_OK);
    }
    rd_kafka_conf_set_dr_msg_cb(conf, on_delivery);
    producer = rd_kafka_new(RD_KAFKA_PRODUCER, conf, errstr, sizeof errstr);
    CHECK(producer != NULL);
    return producer;
}

static cop_rdkafka_state new_state(const char *name, cop_unassigned unassigned) {
    cop_rdkafka_state state;
    CHECK(cop_rdkafka_state_init(&state, cop_partitioner_find(name), unassigned,
                                 rd_kafka_msg_partitioner_random,
                                 rd_kafka_topic_partition_available) == COP_STATUS_OK);
    return state;
}

static void produce(rd_kafka_t *producer, const char *topic, const void *key, size_t len,
                    struct record *record) {
    static const struct record unsent = {RD_KAFKA_RESP_ERR_NO_ERROR, RD_KAFKA_RESP_ERR_NO_ERROR,
                                         COP_UNASSIGNED, 0};
    *record = unsent;
    record->produce_error = rd_kafka_producev(
        producer, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_KEY((void *)key, len),
        RD_KAFKA_V_VALUE("value", 5), RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY),
        RD_KAFKA_V_OPAQUE(record), RD_KAFKA_V_END);
}

static void flush(rd_kafka_t *producer) {
    CHECK(rd_kafka_flush(producer, FLUSH_TIMEOUT_MS) == RD_KAFKA_RESP_ERR_NO_ERROR);
}

/* Sends one record, after which the producer knows the topic's partitions and their leaders. */
static void wait_for_metadata(rd_kafka_t *producer, const char *topic) {
    struct record record;
    produce(producer, topic, "user-1", 6, &record);
    flush(producer);
    CHECK(record.reports == 1 && record.delivery_error == RD_KAFKA_RESP_ERR_NO_ERROR);
}

static int is_delivered(const struct record *record) {
    return record->produce_error == RD_KAFKA_RESP_ERR_NO_ERROR && record->reports == 1 &&
           record->delivery_error == RD_KAFKA_RESP_ERR_NO_ERROR && record->partition >= 0;
}

/* Keys from tests/vectors, each with the partition that these clients choose out of 12. */
static const char *const names[] = {"java", "librdkafka:consistent_random", "sarama:hash",
                                    "kafkajs@1", "platformatic"};
static const struct {
    const char *key; /* NULL is a null key. */
    size_t len;
    int32_t partitions[COUNT(names)]; /* COP_UNASSIGNED allows any partition. */
} keys[] = {
    {NULL, 0, {COP_UNASSIGNED, COP_UNASSIGNED, COP_UNASSIGNED, COP_UNASSIGNED, COP_UNASSIGNED}},
    {"", 0, {9, COP_UNASSIGNED, 3, 0, 9}},
    {"\0", 1, {8, 1, 3, 9, 8}},
    {"\xff", 1, {3, 0, 2, 7, 11}},
    {"ab", 2, {2, 5, 6, 11, 2}},
    {"abc", 3, {3, 6, 11, 11, 3}},
    {"kafka", 5, {4, 11, 5, 7, 0}},
    {"caf\xc3\xa9", 5, {6, 5, 3, 11, 2}},
    {"user-3", 6, {11, 0, 2, 3, 11}},
    {"\0\0\0\0\0\0\0*", 8, {4, 7, 5, 11, 4}},
    {"\0\0\0\0\1\0\0\0\0", 9, {6, 10, 0, 7, 6}},
    {"\xe6\x97\xa5\xe6\x9c\xac\xe8\xaa\x9e", 9, {10, 1, 1, 0, 10}},
};

static void keys_go_to_the_partitions_that_the_real_clients_choose(void) {
    static struct record records[COUNT(keys)];
    size_t name;
    for (name = 0; name < COUNT(names); name++) {
        cop_rdkafka_state state = new_state(names[name], COP_UNASSIGNED_ROUND_ROBIN);
        rd_kafka_t *producer = new_producer(cop_rdkafka_partitioner, &state, "0");
        const char *topic = new_topic(12);
        size_t correct = 0, i;
        for (i = 0; i < COUNT(keys); i++) {
            produce(producer, topic, keys[i].key, keys[i].len, &records[i]);
        }
        flush(producer);
        for (i = 0; i < COUNT(keys); i++) {
            int32_t expected = keys[i].partitions[name];
            correct += is_delivered(&records[i]) &&
                       (records[i].partition == expected || expected == COP_UNASSIGNED);
        }
        CHECK(correct == COUNT(keys));
        rd_kafka_destroy(producer);
    }
}

/* The number of calls to `spy`, and the key that librdkafka passed in the last call. */
static struct {
    int calls;
    int null_key;
    size_t len;
} observed;

static int32_t spy(const rd_kafka_topic_t *rkt, const void *key, size_t len, int32_t partitions,
                   void *rkt_opaque, void *msg_opaque) {
    observed.calls++;
    observed.null_key = key == NULL;
    observed.len = len;
    return cop_rdkafka_partitioner(rkt, key, len, partitions, rkt_opaque, msg_opaque);
}

static void the_callback_gets_empty_keys_always_and_null_keys_only_if_linger_is_0(void) {
    static const char *const lingers[] = {"0", "10"};
    size_t i;
    for (i = 0; i < COUNT(lingers); i++) {
        cop_rdkafka_state state = new_state("librdkafka:murmur2", COP_UNASSIGNED_ERROR);
        rd_kafka_t *producer = new_producer(spy, &state, lingers[i]);
        const char *topic = new_topic(6);
        struct record empty, none;
        int before;
        wait_for_metadata(producer, topic);

        produce(producer, topic, "", 0, &empty);
        CHECK(!observed.null_key && observed.len == 0);

        before = observed.calls;
        produce(producer, topic, NULL, 0, &none);
        CHECK(i == 0 ? observed.calls > before && observed.null_key : observed.calls == before);
        flush(producer);
        /* librdkafka's murmur2 treats a null key like an empty one. */
        CHECK(is_delivered(&empty) && empty.partition == 3);
        CHECK(is_delivered(&none) && (i != 0 || none.partition == 3));
        rd_kafka_destroy(producer);
    }
}

/* Returns whether a record failed with exactly one error. If the producer already has the topic's
 * metadata, the error comes from rd_kafka_producev, and otherwise from the delivery report. For a
 * producer's first record, that depends on how quickly the cluster responds. */
static int has_failed_once(const struct record *record) {
    const rd_kafka_resp_err_t expected = RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION;
    if (record->produce_error == expected) {
        return record->reports == 0;
    }
    return record->reports == 1 && record->delivery_error == expected;
}

static void a_record_fails_if_the_callback_returns_no_partition(void) {
    cop_rdkafka_state strict = new_state("java", COP_UNASSIGNED_ERROR);
    cop_rdkafka_state refusing = new_state("pykafka:hashing", COP_UNASSIGNED_CLIENT);
    cop_rdkafka_state uninitialized;
    void *states[] = {&strict, &refusing, &uninitialized, NULL};
    size_t i;
    memset(&uninitialized, 0, sizeof uninitialized);
    for (i = 0; i < COUNT(states); i++) {
        rd_kafka_t *producer = new_producer(cop_rdkafka_partitioner, states[i], "0");
        const char *topic = new_topic(6);
        struct record early, late;
        produce(producer, topic, NULL, 0, &early);
        flush(producer);
        CHECK(has_failed_once(&early));
        produce(producer, topic, NULL, 0, &late);
        CHECK(late.produce_error == RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION);
        flush(producer);
        CHECK(late.reports == 0);
        rd_kafka_destroy(producer);
    }
}

/* Sends 600 records with a null or an empty key, and counts them by partition. */
static void send_and_count(cop_rdkafka_state *state, const char *topic, int with_empty_key,
                           int counts[6]) {
    static struct record records[600];
    rd_kafka_t *producer = new_producer(cop_rdkafka_partitioner, state, "0");
    size_t delivered = 0, i;
    wait_for_metadata(producer, topic);
    memset(counts, 0, 6 * sizeof *counts);
    for (i = 0; i < COUNT(records); i++) {
        produce(producer, topic, with_empty_key ? "" : NULL, 0, &records[i]);
    }
    flush(producer);
    for (i = 0; i < COUNT(records); i++) {
        if (is_delivered(&records[i])) {
            delivered++;
            counts[records[i].partition]++;
        }
    }
    CHECK(delivered == COUNT(records));
    rd_kafka_destroy(producer);
}

/* Returns the number of partitions that got at least one record. */
static int count_used_partitions(const int counts[6]) {
    int partitions = 0, i;
    for (i = 0; i < 6; i++) {
        partitions += counts[i] != 0;
    }
    return partitions;
}

static void unassigned_records_follow_the_mode_and_skip_partitions_without_a_leader(void) {
    cop_rdkafka_state client = new_state("java", COP_UNASSIGNED_CLIENT);
    cop_rdkafka_state empty = new_state("librdkafka:consistent_random", COP_UNASSIGNED_CLIENT);
    cop_rdkafka_state round_robin = new_state("java", COP_UNASSIGNED_ROUND_ROBIN);
    cop_rdkafka_state sticky = new_state("java", COP_UNASSIGNED_STICKY);
    const char *partial_topic = new_topic(6); /* Partition 1 has no leader. */
    int counts[6], i;
    CHECK(rd_kafka_mock_partition_set_leader(cluster, partial_topic, 1, -1) ==
          RD_KAFKA_RESP_ERR_NO_ERROR);

    send_and_count(&client, new_topic(6), 0, counts);
    CHECK(count_used_partitions(counts) == 6);
    send_and_count(&empty, new_topic(6), 1, counts);
    CHECK(count_used_partitions(counts) == 6);

    send_and_count(&round_robin, new_topic(6), 0, counts);
    for (i = 0; i < 6; i++) {
        CHECK(counts[i] == 100);
    }
    send_and_count(&round_robin, partial_topic, 0, counts);
    for (i = 0; i < 6; i++) {
        CHECK(counts[i] == (i == 1 ? 0 : 120));
    }

    /* Sending is fast, so the sticky mode may use few partitions. It must never use partition 1. */
    send_and_count(&sticky, partial_topic, 0, counts);
    CHECK(counts[1] == 0 && count_used_partitions(counts) >= 1);
    sticky.sticky = 1;
    sticky.sticky_until = UINT32_MAX;
    send_and_count(&sticky, partial_topic, 0, counts);
    CHECK(counts[1] == 0);
}

/* The arguments and results of one thread. */
struct worker {
    pthread_t thread;
    rd_kafka_t *producer;
    cop_rdkafka_state *state;
    const char *topic;
    long counts[6];
    struct record records[RECORDS];
};

static void *run_worker(void *argument) {
    struct worker *worker = argument;
    long i;
    for (i = 0; i < CALLBACK_CALLS; i++) {
        int32_t partition = cop_rdkafka_partitioner(NULL, NULL, 0, 6, worker->state, NULL);
        if (partition >= 0 && partition < 6) {
            worker->counts[partition]++;
        }
    }
    for (i = 0; i < RECORDS; i++) {
        produce(worker->producer, worker->topic, i % 2 ? "user-3" : NULL, 6, &worker->records[i]);
    }
    return NULL;
}

static void round_robin_stays_even_when_threads_share_a_state(void) {
    static struct worker workers[THREADS];
    cop_rdkafka_state direct_state = new_state("java", COP_UNASSIGNED_ROUND_ROBIN);
    cop_rdkafka_state state = new_state("java", COP_UNASSIGNED_ROUND_ROBIN);
    rd_kafka_t *producer = new_producer(cop_rdkafka_partitioner, &state, "0");
    const char *topic = new_topic(6);
    long counts[6] = {0, 0, 0, 0, 0, 0}, sent[6] = {0, 0, 0, 0, 0, 0}, correct = 0;
    int i, partition;
    long record;
    direct_state.available = NULL;
    wait_for_metadata(producer, topic);
    for (i = 0; i < THREADS; i++) {
        workers[i].producer = producer;
        workers[i].state = &direct_state;
        workers[i].topic = topic;
        CHECK(pthread_create(&workers[i].thread, NULL, run_worker, &workers[i]) == 0);
    }
    for (i = 0; i < THREADS; i++) {
        CHECK(pthread_join(workers[i].thread, NULL) == 0);
    }
    flush(producer);
    for (i = 0; i < THREADS; i++) {
        for (partition = 0; partition < 6; partition++) {
            counts[partition] += workers[i].counts[partition];
        }
        for (record = 0; record < RECORDS; record++) {
            if (is_delivered(&workers[i].records[record])) {
                if (record % 2) {
                    correct += workers[i].records[record].partition == 5;
                } else {
                    sent[workers[i].records[record].partition]++;
                }
            }
        }
    }
    for (partition = 0; partition < 6; partition++) {
        CHECK(counts[partition] == THREADS * CALLBACK_CALLS / 6);
        CHECK(sent[partition] == THREADS * RECORDS / 2 / 6);
    }
    CHECK(correct == THREADS * RECORDS / 2);
    rd_kafka_destroy(producer);
}

int main(void) {
    char errstr[512];
    rd_kafka_t *owner = rd_kafka_new(RD_KAFKA_PRODUCER, rd_kafka_conf_new(), errstr, sizeof errstr);
    if (owner == NULL || (cluster = rd_kafka_mock_cluster_new(owner, 1)) == NULL) {
        fprintf(stderr, "no mock cluster\n");
        return 1;
    }
    bootstrap = rd_kafka_mock_cluster_bootstraps(cluster);
    printf("librdkafka %s\n", rd_kafka_version_str());
    keys_go_to_the_partitions_that_the_real_clients_choose();
    the_callback_gets_empty_keys_always_and_null_keys_only_if_linger_is_0();
    a_record_fails_if_the_callback_returns_no_partition();
    unassigned_records_follow_the_mode_and_skip_partitions_without_a_leader();
    round_robin_stays_even_when_threads_share_a_state();
    rd_kafka_mock_cluster_destroy(cluster);
    rd_kafka_destroy(owner);
    return finish_checks("rdkafka", 220);
}
