/* Sends keys to one topic, placed as Java would: rdkafka_topic BOOTSTRAP TOPIC KEY... */

#include <copartition_rdkafka.h>
#include <librdkafka/rdkafka.h>
#include <stdio.h>
#include <string.h>

static int failed;

static void on_delivery(rd_kafka_t *producer, const rd_kafka_message_t *message, void *opaque) {
    (void)producer;
    (void)opaque;
    if (message->err) {
        fprintf(stderr, "%s\n", rd_kafka_message_errstr(message));
        failed++;
        return;
    }
    const char *key = message->key;
    printf("%.*s -> partition %d\n", (int)message->key_len, key, (int)message->partition);
}

int main(int argc, char **argv) {
    if (argc < 4) {
        fprintf(stderr, "wanted BOOTSTRAP TOPIC KEY...\n");
        return 2;
    }
    const char *name = argv[2];

    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    rd_kafka_conf_set_dr_msg_cb(conf, on_delivery);
    rd_kafka_conf_set(conf, "bootstrap.servers", argv[1], NULL, 0);
    char errstr[512];
    rd_kafka_t *producer = rd_kafka_new(RD_KAFKA_PRODUCER, conf, errstr, sizeof errstr);
    if (producer == NULL) {
        fprintf(stderr, "%s\n", errstr);
        return 2;
    }

    char why[512];
    rd_kafka_topic_t *topic =
        cop_rdkafka_topic_new(producer, name, "java", COP_UNASSIGNED_CLIENT, why, sizeof why);
    if (topic == NULL) {
        fprintf(stderr, "%s\n", why);
        return 2;
    }

    for (int i = 3; i < argc; i++) {
        if (rd_kafka_produce(topic, RD_KAFKA_PARTITION_UA, RD_KAFKA_MSG_F_COPY, "hello", 5, argv[i],
                             strlen(argv[i]), NULL)) {
            fprintf(stderr, "%s\n", rd_kafka_err2str(rd_kafka_last_error()));
            failed++;
        }
    }

    if (rd_kafka_flush(producer, 30000)) {
        fprintf(stderr, "records are left after 30 s\n");
        failed++;
    }
    rd_kafka_topic_destroy(topic);
    rd_kafka_destroy(producer);
    return failed != 0;
}
