/* Sends a few records with librdkafka, placed as Java would: rdkafka_producer BOOTSTRAP TOPIC. */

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
    }
    const char *key = message->key;
    int len = (int)message->key_len;
    if (len == 0) {
        key = key == NULL ? "no key" : "empty key";
        len = (int)strlen(key);
    }
    printf("%.*s -> partition %d\n", len, key, (int)message->partition);
}

static void produce(rd_kafka_t *producer, const char *topic, const char *key) {
    size_t len = key == NULL ? 0 : strlen(key);
    rd_kafka_resp_err_t err = rd_kafka_producev(
        producer, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_KEY((void *)key, len),
        RD_KAFKA_V_VALUE("hello", 5), RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_END);
    if (err) {
        fprintf(stderr, "%s\n", rd_kafka_err2str(err));
        failed++;
    }
}

int main(int argc, char **argv) {
    if (argc != 3) {
        fprintf(stderr, "wanted BOOTSTRAP TOPIC\n");
        return 2;
    }

    char why[512];
    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    if (cop_rdkafka_conf_set_partitioner(conf, "java", COP_UNASSIGNED_CLIENT, why, sizeof why)) {
        fprintf(stderr, "%s\n", why);
        return 2;
    }
    if (rd_kafka_conf_set(conf, "bootstrap.servers", argv[1], why, sizeof why)) {
        fprintf(stderr, "%s\n", why);
        return 2;
    }
    rd_kafka_conf_set_dr_msg_cb(conf, on_delivery);
    rd_kafka_t *producer = rd_kafka_new(RD_KAFKA_PRODUCER, conf, why, sizeof why);
    if (producer == NULL) {
        fprintf(stderr, "%s\n", why);
        return 2;
    }

    char key[] = "user-0";
    for (char number = '1'; number <= '6'; number++) {
        key[5] = number;
        produce(producer, argv[2], key);
    }
    produce(producer, argv[2], NULL);
    produce(producer, argv[2], "");

    if (rd_kafka_flush(producer, 30000)) {
        fprintf(stderr, "records are left after 30 s\n");
        failed++;
    }
    rd_kafka_destroy(producer);
    return failed != 0;
}
