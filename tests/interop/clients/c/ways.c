/*
 * ways BOOTSTRAP TOPIC PARTITIONS WAY PARTITIONER < keys: sends in one of librdkafka's ways.
 *
 * The line "null" is a null key, and the partitioner "setting" stands for partitioner=murmur2_random.
 * The BOOTSTRAP "mock" stands for librdkafka's mock cluster. The program prints librdkafka's version,
 * how many records the check of the manual finds misplaced, and whether that check accepts the keys.
 */

#include <assert.h>
#include <copartition_rdkafka.h>
#include <librdkafka/rdkafka_mock.h>
#include <stdlib.h>
#include <string.h>

static int32_t partitions;
static int misplaced;
static char why[512];

static struct { char bytes[200]; size_t len; } keys[100];
static int key_count;

static bool has_key(const void *key, size_t len) {
    for (int i = 0; i < key_count; i++) {
        if (keys[i].len == len && memcmp(keys[i].bytes, key, len) == 0) {
            return true;
        }
    }
    return false;
}

static void on_delivery(rd_kafka_t *producer, const rd_kafka_message_t *report, void *opaque) {
    (void)producer;
    (void)opaque;
    assert(!report->err);
    int32_t expected;
    cop_status status = cop_partition(cop_partitioner_find("java"), report->key, report->key_len,
                                      partitions, &expected);
    if (status != COP_STATUS_OK || (expected != COP_UNASSIGNED && expected != report->partition)) {
        misplaced++;
    }
    if (report->key && !has_key(report->key, report->key_len)) {
        assert(key_count < 100 && report->key_len <= sizeof keys[0].bytes);
        memcpy(keys[key_count].bytes, report->key, report->key_len);
        keys[key_count++].len = report->key_len;
    }
}

static rd_kafka_topic_t *open_topic(rd_kafka_t *producer, const char *name, const char *way,
                                    const char *partitioner) {
    if (strcmp(way, "handle") == 0) {
        return rd_kafka_topic_new(producer, name, NULL);
    }
    if (strcmp(way, "copied") == 0) {
        rd_kafka_topic_conf_t *topic_conf = rd_kafka_default_topic_conf_dup(producer);
        rd_kafka_topic_conf_set(topic_conf, "acks", "all", why, sizeof why);
        rd_kafka_topic_t *topic = rd_kafka_topic_new(producer, name, topic_conf);
        return topic;
    }
    rd_kafka_topic_conf_t *own = rd_kafka_topic_conf_new();
    if (strcmp(way, "own") == 0 && strcmp(partitioner, "setting") == 0) {
        assert(!rd_kafka_topic_conf_set(own, "partitioner", "murmur2_random", NULL, 0));
    } else if (strcmp(way, "own") == 0) {
        assert(!cop_rdkafka_topic_conf_set_partitioner(own, partitioner, COP_UNASSIGNED_CLIENT, NULL, 0));
    }
    /* The opaque pointer is the program's own. */
    rd_kafka_topic_conf_set_opaque(own, why);
    return rd_kafka_topic_new(producer, name, own);
}

int main(int argc, char **argv) {
    assert(argc == 6);
    const char *name = argv[2], *way = argv[4], *partitioner = argv[5];
    partitions = atoi(argv[3]);
    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    bool is_mock = strcmp(argv[1], "mock") == 0;
    if (is_mock) {
        assert(!rd_kafka_conf_set(conf, "test.mock.num.brokers", "1", NULL, 0));
    } else {
        assert(!rd_kafka_conf_set(conf, "bootstrap.servers", argv[1], NULL, 0));
    }
    assert(!rd_kafka_conf_set(conf, "message.timeout.ms", "54321", NULL, 0));
    if (strcmp(partitioner, "setting") == 0) {
        assert(!rd_kafka_conf_set(conf, "partitioner", "murmur2_random", NULL, 0));
    } else if (cop_rdkafka_conf_set_partitioner(conf, partitioner, COP_UNASSIGNED_CLIENT, why, sizeof why)) {
        fputs(why, stderr);
        return 2;
    }
    size_t size = sizeof why;
    assert(!rd_kafka_conf_get(conf, "message.timeout.ms", why, &size) && strcmp(why, "54321") == 0);
    rd_kafka_conf_set_dr_msg_cb(conf, on_delivery);
    rd_kafka_t *producer = rd_kafka_new(RD_KAFKA_PRODUCER, conf, why, sizeof why);
    if (is_mock) {
        rd_kafka_mock_topic_create(rd_kafka_handle_mock_cluster(producer), name, partitions, 1);
    }
    rd_kafka_topic_t *topic = strcmp(way, "name") ? open_topic(producer, name, way, partitioner) : NULL;
    char line[200], value[20];
    for (int number = 0; fgets(line, sizeof line, stdin); number++) {
        char *key = strcmp(line, "null\n") ? line : NULL;
        size_t len = key ? strlen(key) - 1 : 0, value_len = (size_t)sprintf(value, "%d", number);
        if (topic) {
            assert(!rd_kafka_produce(topic, -1, RD_KAFKA_MSG_F_COPY, value, value_len, key, len, NULL));
        } else {
            assert(!rd_kafka_producev(producer, RD_KAFKA_V_TOPIC(name), RD_KAFKA_V_KEY(key, len),
                                      RD_KAFKA_V_VALUE(value, value_len),
                                      RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_END));
        }
    }
    assert(!rd_kafka_flush(producer, 60000));
    bool are_keys_right = key_count == 60 && has_key("order-7", 7);
    printf("%s %d %d\n", rd_kafka_version_str(), misplaced, are_keys_right);
    if (topic) {
        rd_kafka_topic_destroy(topic);
    }
    rd_kafka_destroy(producer);
    return 0;
}
