/* A plugin that needs only Java's partition. */

#include <copartition.h>

int32_t plugin_partition(const char *key, size_t len) {
    int32_t partition;
    return cop_partition_java(key, len, 6, &partition) == COP_STATUS_OK ? partition : -1;
}
