/* Sends records as they are read: drop_in BOOTSTRAP TOPIC PARTITIONER UNASSIGNED [THREADS] < records.
 *
 * The broker suite's program for librdkafka; tests/README.md has its protocol. `-` for both names is
 * librdkafka without us. */

#include <copartition_rdkafka.h>
#include <librdkafka/rdkafka.h>

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LINE_SIZE 65536

struct sender {
    pthread_t thread;
    rd_kafka_t *producer;
    const char *topic;
};

static pthread_mutex_t stdout_lock = PTHREAD_MUTEX_INITIALIZER;
static volatile int all_sent;

static void die(const char *why) {
    fprintf(stderr, "drop_in: %s\n", why);
    exit(1);
}

static void set(rd_kafka_conf_t *conf, const char *name, const char *value) {
    char why[512];
    if (rd_kafka_conf_set(conf, name, value, why, sizeof why) != RD_KAFKA_CONF_OK) {
        die(why);
    }
}

/* Prints one line; `error` is NULL for a record that was delivered. */
static void report(const char *value, size_t len, int32_t partition, int64_t offset,
                   const char *error) {
    pthread_mutex_lock(&stdout_lock);
    printf("{\"value\": \"%.*s\", ", (int)len, value);
    if (error == NULL) {
        printf("\"partition\": %d, \"offset\": %lld}\n", (int)partition, (long long)offset);
    } else {
        printf("\"error\": \"%s\"}\n", error);
    }
    fflush(stdout);
    pthread_mutex_unlock(&stdout_lock);
}

static void on_delivery(rd_kafka_t *producer, const rd_kafka_message_t *record, void *opaque) {
    (void)producer;
    (void)opaque;
    report(record->payload, record->len, record->partition, record->offset,
           record->err ? rd_kafka_err2name(record->err) : NULL);
}

/* Returns where the member's value starts. */
static const char *member(const char *line, const char *name) {
    const char *at = strstr(line, name);
    if (at == NULL) {
        die("a member is missing");
    }
    at += strlen(name);
    return at + strspn(at, " :");
}

static size_t read_hex(const char *hex, unsigned char *bytes) {
    size_t len = 0;
    unsigned int byte;
    while (sscanf(hex + 2 * len, "%2x", &byte) == 1) {
        bytes[len++] = (unsigned char)byte;
    }
    return len;
}

/* Follows {"do": what, "value": text}. */
static void do_line(rd_kafka_t *producer, const char *line) {
    const char *what = member(line, "\"do\"") + 1;
    const char *value = member(line, "\"value\"") + 1;
    rd_kafka_error_t *error = NULL;
    if (strncmp(what, "begin", 5) == 0) {
        error = rd_kafka_begin_transaction(producer);
    } else if (strncmp(what, "commit", 6) == 0) {
        error = rd_kafka_commit_transaction(producer, -1);
    } else if (strncmp(what, "abort", 5) == 0) {
        error = rd_kafka_abort_transaction(producer, -1);
    }
    report(value, strcspn(value, "\""), 0, 0, error ? rd_kafka_error_name(error) : NULL);
    rd_kafka_error_destroy(error);
}

/* Sends {"key": hex or null, "partition": number or null, "value": text}, perhaps with a "topic". */
static void send_line(struct sender *sender, const char *line) {
    unsigned char bytes[LINE_SIZE / 2];
    const char *hex = member(line, "\"key\"");
    const char *number = member(line, "\"partition\"");
    const char *value = member(line, "\"value\"") + 1;
    size_t value_len = strcspn(value, "\"");
    /* bytes is never NULL, so that an empty key is a key. */
    unsigned char *key = *hex == '"' ? bytes : NULL;
    size_t key_len = key == NULL ? 0 : read_hex(hex + 1, bytes);
    int32_t partition = *number == 'n' ? RD_KAFKA_PARTITION_UA : (int32_t)strtol(number, NULL, 10);
    const char *named = strstr(line, "\"topic\"") ? member(line, "\"topic\"") + 1 : sender->topic;
    char topic[256];
    snprintf(topic, sizeof topic, "%.*s", (int)strcspn(named, "\""), named);
    rd_kafka_resp_err_t err;
    for (;;) {
        err = rd_kafka_producev(sender->producer, RD_KAFKA_V_TOPIC(topic),
                                RD_KAFKA_V_PARTITION(partition), RD_KAFKA_V_KEY(key, key_len),
                                RD_KAFKA_V_VALUE((void *)value, value_len),
                                RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_END);
        if (err != RD_KAFKA_RESP_ERR__QUEUE_FULL) {
            break;
        }
        usleep(10000);
    }
    if (err) {
        report(value, value_len, 0, 0, rd_kafka_err2name(err));
    }
}

/* Sends the line that comes next, to the end of stdin. */
static void *send_lines(void *argument) {
    char line[LINE_SIZE];
    while (fgets(line, sizeof line, stdin) != NULL) {
        if (strstr(line, "\"do\"")) {
            do_line(((struct sender *)argument)->producer, line);
        } else {
            send_line(argument, line);
        }
    }
    return NULL;
}

static void *serve_reports(void *producer) {
    while (!all_sent) {
        rd_kafka_poll(producer, 100);
    }
    return NULL;
}

static void drop_in(rd_kafka_conf_t *conf, const char *partitioner, const char *unassigned) {
    static const char *const names[] = {"client", "round_robin", "sticky", "error"};
    uint32_t choice = 0;
    while (choice < 4 && strcmp(unassigned, names[choice]) != 0) {
        choice++;
    }
    char why[512];
    if (cop_rdkafka_conf_set_partitioner(conf, partitioner, choice, why, sizeof why)) {
        die(why);
    }
    set(conf, "sticky.partitioning.linger.ms", "0");
}

/* Gives one topic a drop-in, as docs/drop-in/librdkafka.md shows. */
static rd_kafka_topic_t *open_topic(rd_kafka_t *producer, const char *orders, const char *name) {
    char why[512];
    rd_kafka_topic_t *topic =
        cop_rdkafka_topic_new(producer, orders, name, COP_UNASSIGNED_CLIENT, why, sizeof why);
    if (topic == NULL) {
        die(why);
    }
    return topic;
}

int main(int argc, char **argv) {
    if (argc < 5) {
        die("wanted BOOTSTRAP TOPIC PARTITIONER UNASSIGNED [THREADS]");
    }
    int threads = argc > 5 ? atoi(argv[5]) : 1;
    char why[512];
    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    const char *listed_name = getenv("LISTED_TOPIC");
    if (strcmp(argv[3], "-") != 0 && listed_name == NULL) {
        drop_in(conf, argv[3], argv[4]);
    }
    set(conf, "bootstrap.servers", argv[1]);
    set(conf, "topic.metadata.refresh.interval.ms", "1000");
    const char *give_up = getenv("GIVE_UP_MS"), *transactional_id = getenv("TRANSACTIONAL_ID");
    char propagation[16];
    snprintf(propagation, sizeof propagation, "%d", (give_up ? atoi(give_up) : 120000) / 4);
    set(conf, "topic.metadata.propagation.max.ms", propagation);
    set(conf, "reconnect.backoff.max.ms", "1000");
    set(conf, "max.in.flight", "1");
    if (transactional_id) {
        set(conf, "transactional.id", transactional_id);
    }
    fputs("started\n", stderr);
    rd_kafka_conf_set_dr_msg_cb(conf, on_delivery);
    rd_kafka_t *producer = rd_kafka_new(RD_KAFKA_PRODUCER, conf, why, sizeof why);
    if (producer == NULL) {
        die(why);
    }
    rd_kafka_topic_t *listed = listed_name ? open_topic(producer, listed_name, argv[3]) : NULL;
    if (transactional_id && rd_kafka_init_transactions(producer, -1)) {
        die("no transactions");
    }

    struct sender *senders = calloc((size_t)threads, sizeof *senders);
    pthread_t reports;
    if (senders == NULL || pthread_create(&reports, NULL, serve_reports, producer) != 0) {
        die("no thread");
    }
    for (int i = 0; i < threads; i++) {
        senders[i].producer = producer;
        senders[i].topic = argv[2];
        if (pthread_create(&senders[i].thread, NULL, send_lines, &senders[i]) != 0) {
            die("no thread");
        }
    }
    for (int i = 0; i < threads; i++) {
        pthread_join(senders[i].thread, NULL);
    }
    if (getenv("NO_CLOSE")) {
        return 0;
    }
    rd_kafka_flush(producer, 60000);
    all_sent = 1;
    pthread_join(reports, NULL);
    if (listed) {
        rd_kafka_topic_destroy(listed);
    }
    rd_kafka_destroy(producer);
    free(senders);
    return 0;
}
