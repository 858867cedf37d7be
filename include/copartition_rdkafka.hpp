/*
 * Makes a producer of librdkafka's C++ classes match another client. Link rdkafka++ and rdkafka.
 *
 *     copartition::set_partitioner(*conf, "sarama");
 *
 * Call it on the producer's configuration, and on EVERY configuration of the kind CONF_TOPIC. Such a
 * configuration inherits nothing from the producer. Its topic silently uses CRC-32, and librdkafka offers
 * no way to prevent that.
 *
 * Do not set a RdKafka::PartitionerCb. librdkafka calls it only for a handle that was created with its
 * configuration, and there it replaces this partitioner.
 */

#ifndef COPARTITION_RDKAFKA_HPP
#define COPARTITION_RDKAFKA_HPP

#include <librdkafka/rdkafkacpp.h>
#include <string>

#include "copartition.hpp"
#include "copartition_rdkafka.h"

namespace copartition {

/**
 * Sets the partitioner in a global or a topic configuration, as copartition_rdkafka.h describes.
 * For an unknown name, it throws a copartition::error with the nearest names.
 */
inline void set_partitioner(RdKafka::Conf &conf, const std::string &name,
                            cop_unassigned unassigned = COP_UNASSIGNED_CLIENT) {
    char why[512];
    const cop_status status =
        conf.c_ptr_global() != nullptr
            ? cop_rdkafka_conf_set_partitioner(conf.c_ptr_global(), name.c_str(), unassigned, why,
                                               sizeof why)
            : cop_rdkafka_topic_conf_set_partitioner(conf.c_ptr_topic(), name.c_str(), unassigned,
                                                     why, sizeof why);
    if (status != COP_STATUS_OK) {
        throw error(status, why);
    }
}

} // namespace copartition

#endif // COPARTITION_RDKAFKA_HPP
