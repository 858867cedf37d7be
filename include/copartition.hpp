/*
 * copartition for C++17: copartition.h with std::string_view, std::optional and exceptions.
 *
 *     copartition::partitioner java("java");
 *     std::optional<std::int32_t> partition = java.partition("user-3", 6); // 5
 *
 * A key is a std::string_view, or anything that converts to one; copartition::bytes makes one of a
 * std::vector or of an array of uint8_t. An empty key is a key. std::nullopt is no key.
 */

#ifndef COPARTITION_HPP
#define COPARTITION_HPP

#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>

#include "copartition.h"

namespace copartition {

/** A call that failed. */
class error : public std::runtime_error {
  public:
    error(cop_status status, const std::string &why) : std::runtime_error(why), status_(status) {}

    cop_status status() const noexcept { return status_; }

  private:
    cop_status status_;
};

/** Throws for every status except COP_STATUS_OK. */
inline void check(cop_status status) {
    if (status != COP_STATUS_OK) {
        throw error(status, cop_status_message(status));
    }
}

/** The bytes of a std::vector, a std::array or another container of single bytes, as a key. */
template <class Container> std::string_view bytes(const Container &container) {
    static_assert(sizeof(*container.data()) == 1, "a key has single bytes");
    return {reinterpret_cast<const char *>(container.data()), container.size()};
}

/**
 * The bytes of an array, such as the one that cop_key_i64 fills. An array of char is not accepted,
 * because the NUL at the end of a text would become a part of the key. For the text that cop_key_uuid
 * writes, pass std::string_view(text, 36).
 */
template <std::size_t Size> std::string_view bytes(const std::uint8_t (&array)[Size]) {
    return {reinterpret_cast<const char *>(array), Size};
}

/** A client's partitioner. Copies are cheap, and any number of threads may share one. */
class partitioner {
  public:
    /** Finds it by a name such as "librdkafka". Throws an error with the nearest names. */
    explicit partitioner(const std::string &name) : found_(cop_partitioner_find(name.c_str())) {
        if (found_ == nullptr) {
            std::string why(cop_partitioner_why(name.c_str(), nullptr, 0) + 1, '\0');
            cop_partitioner_why(name.c_str(), why.data(), why.size());
            why.pop_back();
            throw error(COP_STATUS_UNKNOWN_PARTITIONER, why);
        }
    }

    /** The partition of a key; std::nullopt if the key does not decide it. */
    std::optional<std::int32_t> partition(std::optional<std::string_view> key,
                                          std::int32_t partitions) const {
        std::int32_t partition;
        check(cop_partition(found_, data(key), key ? key->size() : 0, partitions, &partition));
        return partition == COP_UNASSIGNED ? std::nullopt : std::optional(partition);
    }

    /** The same with text as in C, where a null pointer is no key. */
    std::optional<std::int32_t> partition(const char *key, std::int32_t partitions) const {
        return partition(key ? std::optional<std::string_view>(key) : std::nullopt, partitions);
    }

    /** The 32-bit hash of a key. */
    std::uint32_t hash(std::string_view key) const {
        std::uint32_t hash;
        check(cop_hash(found_, data(key), key.size(), &hash));
        return hash;
    }

    /** The name that always means this partitioner. */
    std::string_view name() const { return cop_partitioner_name(found_); }

    /** For the functions of copartition.h. */
    const cop_partitioner *get() const noexcept { return found_; }

  private:
    /** An empty view may have no pointer, which would mean no key. */
    static const char *data(std::optional<std::string_view> key) {
        return !key ? nullptr : key->data() == nullptr ? "" : key->data();
    }

    const cop_partitioner *found_;
};

} // namespace copartition

#endif // COPARTITION_HPP
