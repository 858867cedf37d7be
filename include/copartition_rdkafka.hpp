/*
 * Makes a producer that uses librdkafka's C++ API choose the same partitions as another client.
 * Link with rdkafka++ and rdkafka.
 *
 *     copartition::set_partitioner(*conf, "sarama");
 *
 * Call set_partitioner on the producer's configuration, and on EVERY configuration of type
 * CONF_TOPIC. A topic configuration inherits nothing from the producer. Without the call, its topic
 * silently uses CRC-32, and librdkafka offers no way to prevent that.
 *
 * Do not set an RdKafka::PartitionerCb. librdkafka calls it only for topic handles that were
 * created with its configuration, and for those handles it replaces this partitioner.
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
 * For an unknown name, throws a copartition::error that suggests similar names.
 */
inline void set_partitioner(RdKafka::Conf &conf, const std::string &name,
                            cop_unassigned unassigned = COP_UNASSIGNED_CLIENT) {
    char errstr[512];
    const cop_status status =
        conf.c_ptr_global() != nullptr
            ? cop_rdkafka_conf_set_partitioner(conf.c_ptr_global(), name.c_str(), unassigned,
                                               errstr, sizeof errstr)
            : cop_rdkafka_topic_conf_set_partitioner(conf.c_ptr_topic(), name.c_str(), unassigned,
                                                     errstr, sizeof errstr);
    if (status != COP_STATUS_OK) {
        throw error(status, errstr);
    }
}

} // namespace copartition

#endif // COPARTITION_RDKAFKA_HPP
