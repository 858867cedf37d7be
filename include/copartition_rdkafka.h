/*
 * Makes a librdkafka producer choose the same partitions as another client. This header is optional
 * and needs librdkafka 1.6 or later. The library itself does not depend on librdkafka.
 *
 *     char errstr[512];
 *     if (cop_rdkafka_conf_set_partitioner(conf, "sarama", COP_UNASSIGNED_CLIENT, errstr,
 *                                          sizeof errstr)) {
 *         fprintf(stderr, "%s\n", errstr);
 *     }
 *
 * The partitioner then applies to records that are sent by topic name, and to topic handles from
 * rd_kafka_topic_new(producer, name, NULL).
 *
 * A topic configuration from rd_kafka_topic_conf_new() inherits NOTHING from the producer. Its
 * topic silently uses CRC-32, and librdkafka offers no way to prevent that. Either create topic
 * configurations with rd_kafka_default_topic_conf_dup(producer), or call
 * cop_rdkafka_topic_conf_set_partitioner on each of them.
 *
 * A topic's partitioner is fixed when the topic is first used. librdkafka ignores the configuration
 * of any later handle for that topic.
 */

#ifndef COPARTITION_RDKAFKA_H
#define COPARTITION_RDKAFKA_H

#include <librdkafka/rdkafka.h>
#include <stdio.h>

#include "copartition.h"

#if RD_KAFKA_VERSION < 0x01060000
#error "copartition_rdkafka.h needs librdkafka 1.6 or later: update it, or use cop_rdkafka_state_init"
#endif

/** Internal: validates the arguments of the two functions below, and gets the callback. */
static inline cop_status cop_rdkafka_prepare_(const void *conf, const char *name,
                                              cop_unassigned unassigned, char *errstr,
                                              size_t errstr_size, cop_rdkafka_callback *callback) {
    cop_status status = COP_STATUS_NULL_POINTER;
    if (conf != NULL) {
        status = cop_rdkafka_callback_find(cop_partitioner_find(name), unassigned,
                                           rd_kafka_msg_partitioner_random,
                                           rd_kafka_topic_partition_available, callback);
    }
    if (status == COP_STATUS_UNKNOWN_PARTITIONER) {
        cop_partitioner_why(name, errstr, errstr_size);
    } else if (status != COP_STATUS_OK && errstr != NULL) {
        snprintf(errstr, errstr_size, "%s", cop_status_message(status));
    }
    return status;
}

/**
 * Sets the partitioner in a producer's configuration. The caller has nothing to keep alive or free.
 *
 * `name` is a name for cop_partitioner_find, and overrides librdkafka's `partitioner` property.
 * `unassigned` selects how to handle records whose key does not determine the partition.
 *
 * If the partitioner must also handle records without a key, this function sets
 * `sticky.partitioning.linger.ms` to 0, and you must not change that value. All other properties
 * are preserved, whether they are set before or after this call. Only
 * rd_kafka_conf_set_default_topic_conf removes the partitioner again.
 *
 * Returns COP_STATUS_OK on success. On failure, leaves `conf` unchanged and writes an error message
 * of at most `errstr_size` bytes to `errstr`, unless `errstr` is NULL.
 */
static inline cop_status cop_rdkafka_conf_set_partitioner(rd_kafka_conf_t *conf, const char *name,
                                                          cop_unassigned unassigned, char *errstr,
                                                          size_t errstr_size) {
    cop_rdkafka_callback callback;
    cop_status status =
        cop_rdkafka_prepare_(conf, name, unassigned, errstr, errstr_size, &callback);
    if (status != COP_STATUS_OK) {
        return status;
    }
    if (rd_kafka_conf_get_default_topic_conf(conf) == NULL) {
        rd_kafka_conf_set_default_topic_conf(conf, rd_kafka_topic_conf_new());
    }
    rd_kafka_topic_conf_set_partitioner_cb(rd_kafka_conf_get_default_topic_conf(conf),
                                           callback.function);
    if (callback.places_null_keys) {
        rd_kafka_conf_set(conf, "sticky.partitioning.linger.ms", "0", NULL, 0);
    }
    return COP_STATUS_OK;
}

/**
 * Sets the partitioner in a topic configuration. The arguments and the result are as in
 * cop_rdkafka_conf_set_partitioner.
 *
 * This function cannot change the producer's `sticky.partitioning.linger.ms`. Unless that property
 * is 0, librdkafka itself chooses the partitions of records without a key. So either set it
 * yourself, or also call cop_rdkafka_conf_set_partitioner.
 */
static inline cop_status cop_rdkafka_topic_conf_set_partitioner(rd_kafka_topic_conf_t *conf,
                                                                const char *name,
                                                                cop_unassigned unassigned,
                                                                char *errstr, size_t errstr_size) {
    cop_rdkafka_callback callback;
    cop_status status =
        cop_rdkafka_prepare_(conf, name, unassigned, errstr, errstr_size, &callback);
    if (status == COP_STATUS_OK) {
        rd_kafka_topic_conf_set_partitioner_cb(conf, callback.function);
    }
    return status;
}

#endif /* COPARTITION_RDKAFKA_H */
