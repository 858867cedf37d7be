/*
 * A C++17 wrapper for copartition.h, with std::string_view, std::optional and exceptions.
 *
 *     copartition::partitioner java("java");
 *     std::optional<std::int32_t> partition = java.partition("user-3", 6); // 5
 *
 * A key is a std::string_view, or any value that converts to one. copartition::bytes creates a view
 * of a std::vector or of a uint8_t array. An empty view is an empty key, and std::nullopt is a null
 * key.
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

/** The exception that is thrown when a call fails. */
class error : public std::runtime_error {
  public:
    error(cop_status status, const std::string &message)
        : std::runtime_error(message), status_(status) {}

    cop_status status() const noexcept { return status_; }

  private:
    cop_status status_;
};

/** Throws a copartition::error unless `status` is COP_STATUS_OK. */
inline void check(cop_status status) {
    if (status != COP_STATUS_OK) {
        throw error(status, cop_status_message(status));
    }
}

/** Returns a view of a std::vector, a std::array or another container of bytes, as a key. */
template <class Container> std::string_view bytes(const Container &container) {
    static_assert(sizeof(*container.data()) == 1, "a key has single bytes");
    return {reinterpret_cast<const char *>(container.data()), container.size()};
}

/**
 * Returns a view of a byte array, such as the output of cop_key_i64, as a key. A char array is not
 * accepted, because a string's terminating NUL would become part of the key. For the output of
 * cop_key_uuid, pass std::string_view(text, 36).
 */
template <std::size_t Size> std::string_view bytes(const std::uint8_t (&array)[Size]) {
    return {reinterpret_cast<const char *>(array), Size};
}

/** A client's partitioner. Copies are cheap, and any number of threads may share one. */
class partitioner {
  public:
    /**
     * Looks up a partitioner by a name such as "librdkafka". For an unknown name, throws a
     * copartition::error that suggests similar names.
     */
    explicit partitioner(const std::string &name) : handle_(cop_partitioner_find(name.c_str())) {
        if (handle_ == nullptr) {
            std::string message(cop_partitioner_why(name.c_str(), nullptr, 0) + 1, '\0');
            cop_partitioner_why(name.c_str(), message.data(), message.size());
            message.pop_back(); // The terminating NUL.
            throw error(COP_STATUS_UNKNOWN_PARTITIONER, message);
        }
    }

    /** Returns the partition of a key, or std::nullopt if the key does not determine one. */
    std::optional<std::int32_t> partition(std::optional<std::string_view> key,
                                          std::int32_t partitions) const {
        std::int32_t partition;
        check(cop_partition(handle_, data(key), key ? key->size() : 0, partitions, &partition));
        return partition == COP_UNASSIGNED ? std::nullopt : std::optional(partition);
    }

    /** Returns the partition of a key that is a C string. A null pointer is a null key. */
    std::optional<std::int32_t> partition(const char *key, std::int32_t partitions) const {
        return partition(key ? std::optional<std::string_view>(key) : std::nullopt, partitions);
    }

    /** Returns the 32-bit hash of a key. */
    std::uint32_t hash(std::string_view key) const {
        std::uint32_t hash;
        check(cop_hash(handle_, data(key), key.size(), &hash));
        return hash;
    }

    /** Returns the canonical name, which always resolves to this partitioner. */
    std::string_view name() const { return cop_partitioner_name(handle_); }

    /** Returns the pointer that the functions of copartition.h take. */
    const cop_partitioner *get() const noexcept { return handle_; }

  private:
    /**
     * Returns the pointer that the C functions take for a key. An empty view may hold a null
     * pointer, which C would treat as a null key, so it is replaced by "".
     */
    static const char *data(std::optional<std::string_view> key) {
        if (!key) {
            return nullptr;
        }
        return key->data() == nullptr ? "" : key->data();
    }

    const cop_partitioner *handle_;
};

} // namespace copartition

#endif // COPARTITION_HPP
