/*
 * Makes a librdkafka producer match another client. This header is optional, and needs librdkafka 1.6
 * or later. The library itself does not need librdkafka.
 *
 *     char why[512];
 *     if (cop_rdkafka_conf_set_partitioner(conf, "sarama", COP_UNASSIGNED_CLIENT, why, sizeof why)) {
 *         fprintf(stderr, "%s\n", why);
 *     }
 *
 * That covers sends by topic name, and handles from rd_kafka_topic_new(producer, name, NULL).
 *
 * A configuration from rd_kafka_topic_conf_new() inherits NOTHING from the producer. Its topic silently
 * uses CRC-32, and librdkafka offers no way to prevent that. So make topic configurations with
 * rd_kafka_default_topic_conf_dup(producer), or call cop_rdkafka_topic_conf_set_partitioner on each.
 *
 * The first use of a topic decides its partitioner: librdkafka ignores the configuration of a later handle.
 */

#ifndef COPARTITION_RDKAFKA_H
#define COPARTITION_RDKAFKA_H

#include <librdkafka/rdkafka.h>
#include <stdio.h>

#include "copartition.h"

#if RD_KAFKA_VERSION < 0x01060000
#error "copartition_rdkafka.h needs librdkafka 1.6 or later: update it, or use cop_rdkafka_state_init"
#endif

/** Checks the arguments of the two functions below. It is not for programs. */
static inline cop_status cop_rdkafka_prepare_(const void *conf, const char *name,
                                              cop_unassigned unassigned, char *why, size_t why_size,
                                              cop_rdkafka_callback *callback) {
    cop_status status = COP_STATUS_NULL_POINTER;
    if (conf != NULL) {
        status = cop_rdkafka_callback_find(cop_partitioner_find(name), unassigned,
                                           rd_kafka_msg_partitioner_random,
                                           rd_kafka_topic_partition_available, callback);
    }
    if (status == COP_STATUS_UNKNOWN_PARTITIONER) {
        cop_partitioner_why(name, why, why_size);
    } else if (status != COP_STATUS_OK && why != NULL) {
        snprintf(why, why_size, "%s", cop_status_message(status));
    }
    return status;
}

/**
 * Sets the partitioner in a producer's configuration. There is nothing to keep or to free.
 *
 * `name` is as for cop_partitioner_find, and replaces the setting `partitioner`. `unassigned` is where
 * records go whose key does not decide the partition. If the partitioner must see records without a key,
 * `sticky.partitioning.linger.ms` is set to 0, and must stay so. All other settings are kept, whether
 * they come before or after this call. Only rd_kafka_conf_set_default_topic_conf undoes the call.
 *
 * Returns COP_STATUS_OK. Otherwise `conf` stays as it was, and `why` gets the reason, in at most
 * `why_size` bytes. `why` may be NULL.
 */
static inline cop_status cop_rdkafka_conf_set_partitioner(rd_kafka_conf_t *conf, const char *name,
                                                          cop_unassigned unassigned, char *why,
                                                          size_t why_size) {
    cop_rdkafka_callback callback;
    cop_status status = cop_rdkafka_prepare_(conf, name, unassigned, why, why_size, &callback);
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
 * Sets the partitioner in a topic's own configuration, with the same arguments and results.
 *
 * It cannot reach the producer's `sticky.partitioning.linger.ms`. Unless that is 0, librdkafka itself
 * places the records without a key. So call cop_rdkafka_conf_set_partitioner too, or set it yourself.
 */
static inline cop_status cop_rdkafka_topic_conf_set_partitioner(rd_kafka_topic_conf_t *conf,
                                                                const char *name,
                                                                cop_unassigned unassigned, char *why,
                                                                size_t why_size) {
    cop_rdkafka_callback callback;
    cop_status status = cop_rdkafka_prepare_(conf, name, unassigned, why, why_size, &callback);
    if (status == COP_STATUS_OK) {
        rd_kafka_topic_conf_set_partitioner_cb(conf, callback.function);
    }
    return status;
}

#endif /* COPARTITION_RDKAFKA_H */
