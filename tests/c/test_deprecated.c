/* Checks that a program that uses the deprecated "unkeyed" names still compiles and works. */

#include <copartition.h>

#include "check.h"

static int32_t choose_first(const rd_kafka_topic_s *topic, const void *key, size_t len,
                            int32_t partitions, void *topic_opaque, void *message_opaque) {
    (void)topic, (void)key, (void)len, (void)partitions, (void)topic_opaque, (void)message_opaque;
    return 0;
}

int main(void) {
    const cop_partitioner *java = cop_partitioner_find("java");
    /* The header must not rename a program's own variables. */
    int32_t unkeyed = 0, unassigned = 5;
    CHECK(cop_partition(java, NULL, 0, 6, &unkeyed) == COP_STATUS_OK);
    CHECK(unkeyed == COP_UNKEYED && unkeyed != unassigned);

    const cop_unkeyed modes[] = {COP_UNKEYED_CLIENT, COP_UNKEYED_ROUND_ROBIN, COP_UNKEYED_STICKY,
                                   COP_UNKEYED_ERROR};
    cop_rdkafka_state state;
    for (uint32_t i = 0; i < 4; i++) {
        CHECK(cop_rdkafka_state_init(&state, java, modes[i], choose_first, NULL) == COP_STATUS_OK);
        CHECK(state.unkeyed == i);
    }
    CHECK(cop_rdkafka_state_init(&state, java, 4, choose_first, NULL) ==
          COP_STATUS_UNKNOWN_UNKEYED);
    return finish_checks("deprecated names", 11);
}
