/*
 * Makes a librdkafka producer choose the same partitions as another client. This header is optional
 * and needs librdkafka 1.6 or later. The library itself does not depend on librdkafka.
 *
 *     char errstr[512];
 *     if (cop_rdkafka_conf_set_partitioner(conf, "sarama", COP_UNASSIGNED_CLIENT, errstr,
 *                                          sizeof errstr)) {
 *         fprintf(stderr, "%s\n", errstr);
 *         exit(1);
 *     }
 *
 * The partitioner then applies to records that are sent by topic name, and to topic handles from
 * rd_kafka_topic_new(producer, name, NULL). To change only one topic, call cop_rdkafka_topic_new
 * instead.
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
#include <string.h>

#include "copartition.h"

#if RD_KAFKA_VERSION < 0x01060000
#error "copartition_rdkafka.h needs librdkafka 1.6 or later: update it, or use cop_rdkafka_state_init"
#endif

/** Internal: validates the arguments of the functions below, and gets the callback. */
static inline cop_status cop_rdkafka_prepare_(const void *target, const char *name,
                                              cop_unassigned unassigned, char *errstr,
                                              size_t errstr_size, cop_rdkafka_callback *callback) {
    cop_status status = COP_STATUS_NULL_POINTER;
    if (target != NULL) {
        status = cop_rdkafka_callback_find(cop_partitioner_find(name), unassigned,
                                           rd_kafka_msg_partitioner_random,
                                           rd_kafka_topic_partition_available, callback);
    }
    if (status == COP_STATUS_UNKNOWN_PARTITIONER || status == COP_STATUS_KEY_NOT_HASHED) {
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
COP_NODISCARD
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
COP_NODISCARD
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

/** Internal: returns why the producer cannot give one topic this callback, or NULL if it can. */
static inline const char *cop_rdkafka_check_producer_(rd_kafka_t *producer,
                                                      const cop_rdkafka_callback *callback) {
    char linger_ms[16] = "";
    size_t size = sizeof linger_ms;
    rd_kafka_topic_conf_t *conf;
    bool has_opaque;

    if (rd_kafka_type(producer) != RD_KAFKA_PRODUCER) {
        return "the client is a consumer. Pass a producer";
    }

    rd_kafka_conf_get(rd_kafka_conf(producer), "sticky.partitioning.linger.ms", linger_ms, &size);
    if (callback->places_null_keys && strcmp(linger_ms, "0") != 0) {
        return "librdkafka would place its records without a key, and ignore your choice for them. "
               "Create the producer with sticky.partitioning.linger.ms=0, which also gives such "
               "records of its other topics a random partition each, or use a second producer";
    }

    /* librdkafka reports a pointer property as unknown while it is NULL. */
    conf = rd_kafka_default_topic_conf_dup(producer);
    has_opaque = rd_kafka_topic_conf_get(conf, "opaque", NULL, &size) == RD_KAFKA_CONF_OK;
    rd_kafka_topic_conf_destroy(conf);
    if (has_opaque) {
        return "it would lose the opaque pointer of the producer's default topic configuration. "
               "Keep your pointer with rd_kafka_conf_set_opaque instead, or open the topic "
               "yourself with cop_rdkafka_topic_conf_set_partitioner";
    }
    return NULL;
}

/** Internal: writes the error message of cop_rdkafka_topic_new, and returns its status. */
static inline cop_status cop_rdkafka_refuse_topic_(const char *topic, const char *name,
                                                   const char *reason, char *errstr,
                                                   size_t errstr_size) {
    /* Truncation is intended, but GCC warns about it if it can see the size of the buffer. */
    const volatile size_t size = errstr_size;
    if (errstr != NULL) {
        snprintf(errstr, size, "topic \"%s\" cannot get the partitioner \"%s\": %s", topic, name,
                 reason);
    }
    return COP_STATUS_REFUSED;
}

/** Internal: implements cop_rdkafka_topic_new, with a status for the exception in C++. */
static inline cop_status cop_rdkafka_open_topic_(rd_kafka_t *producer, const char *topic,
                                                 const char *name, cop_unassigned unassigned,
                                                 char *errstr, size_t errstr_size,
                                                 rd_kafka_topic_t **out) {
    cop_rdkafka_callback callback;
    rd_kafka_topic_conf_t *conf;
    rd_kafka_topic_t *handle;
    const char *reason;
    void *marker;

    cop_status status = cop_rdkafka_prepare_(topic == NULL ? NULL : producer, name, unassigned,
                                             errstr, errstr_size, &callback);
    if (status != COP_STATUS_OK) {
        return status;
    }
    reason = cop_rdkafka_check_producer_(producer, &callback);
    if (reason != NULL) {
        return cop_rdkafka_refuse_topic_(topic, name, reason, errstr, errstr_size);
    }

    /* librdkafka silently ignores the configuration of a topic that it already knows, so a marker
     * in the opaque pointer shows which configuration is in effect. The marker is the callback's
     * address, which is equal in two calls exactly if they choose the same partitioning. */
    memcpy(&marker, &callback.function, sizeof marker);
    conf = rd_kafka_default_topic_conf_dup(producer);
    rd_kafka_topic_conf_set_partitioner_cb(conf, callback.function);
    rd_kafka_topic_conf_set_opaque(conf, marker);

    /* This call frees `conf`, even if it fails. */
    handle = rd_kafka_topic_new(producer, topic, conf);
    if (handle == NULL) {
        reason = rd_kafka_err2str(rd_kafka_last_error());
        return cop_rdkafka_refuse_topic_(topic, name, reason, errstr, errstr_size);
    }
    if (rd_kafka_topic_opaque(handle) != marker) {
        rd_kafka_topic_destroy(handle);
        reason = "this producer has already used it, or opened it with other arguments, and "
                 "librdkafka keeps a topic's first partitioner. Make this call once, before any "
                 "other handle or record for the topic";
        return cop_rdkafka_refuse_topic_(topic, name, reason, errstr, errstr_size);
    }
    *out = handle;
    return COP_STATUS_OK;
}

/**
 * Opens one topic with its own partitioner. Call it right after rd_kafka_new.
 *
 * The topic keeps the producer's other settings, and other topics are not affected. The partitioner
 * also applies to records that are sent by the topic's name, or with a later handle. `name` and
 * `unassigned` are as in cop_rdkafka_conf_set_partitioner.
 *
 * Returns a handle. Keep it while you produce, and pass it to rd_kafka_topic_destroy before you
 * destroy the producer. Its opaque pointer is reserved. A second call with the same arguments
 * returns another reference, which must be destroyed too.
 *
 * Returns NULL, changes nothing, and writes an error message of at most `errstr_size` bytes to
 * `errstr` (unless that is NULL) if an argument is invalid, or if:
 * - the producer has already used the topic with another configuration;
 * - the partitioner must handle records without a key, but `sticky.partitioning.linger.ms` is not 0;
 * - the producer's default topic configuration has an opaque pointer.
 */
COP_NODISCARD
static inline rd_kafka_topic_t *cop_rdkafka_topic_new(rd_kafka_t *producer, const char *topic,
                                                      const char *name, cop_unassigned unassigned,
                                                      char *errstr, size_t errstr_size) {
    rd_kafka_topic_t *handle = NULL;
    cop_rdkafka_open_topic_(producer, topic, name, unassigned, errstr, errstr_size, &handle);
    return handle;
}

#endif /* COPARTITION_RDKAFKA_H */
