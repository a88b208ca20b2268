#pragma once

// Jute, ZooKeeper's serialization: big-endian numbers, and strings and lists after a 32-bit length.
// One function `transfer(archive, record)` lists the fields of a record for both directions.

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "model/wire/bytes.h"
#include "model/wire/reader.h"
#include "model/wire/writer.h"
#include "model/zookeeper/protocol.h"

namespace assize::model::zookeeper {

/// `Record`, or `const Record`.
template <class T, class Record>
concept MaybeConst = std::same_as<std::remove_const_t<T>, Record>;

class OutputArchive {
public:
    template <class... T>
    void operator()(const T&... values) {
        (put(values), ...);
    }
    std::vector<std::byte> take() { return writer_.take(); }

private:
    void put(bool value) { writer_.boolean(value); }
    void put(std::int32_t value) { writer_.int32(value); }
    void put(std::int64_t value) { writer_.int64(value); }
    void put(const std::string& text) {
        writer_.array_size(wire::Format::kPlain, text.size());
        writer_.raw(std::as_bytes(std::span(text)));
    }
    void put(const Data& data) { data ? put(*data) : writer_.null_array(wire::Format::kPlain); }
    template <class T>
    void put(const std::vector<T>& list) {
        writer_.array_size(wire::Format::kPlain, list.size());
        for (const T& element : list) put(element);
    }
    template <class T>
    void put(const T& value) {
        if constexpr (std::is_enum_v<T>) {
            put(static_cast<std::underlying_type_t<T>>(value));
        } else {
            transfer(*this, value);
        }
    }

    wire::Writer writer_{128};
};

/// Reads untrusted bytes. After the first error, all values are zero or empty. A null string or
/// list is read as an empty one.
class InputArchive {
public:
    explicit InputArchive(wire::Bytes bytes) : reader_(std::move(bytes)) {}

    template <class... T>
    void operator()(T&... values) {
        (get(values), ...);
    }
    bool ok() const { return reader_.ok(); }
    /// Returns true if all bytes were read without an error.
    bool is_complete() const { return ok() && reader_.at_end(); }

private:
    void get(bool& value) { value = reader_.boolean(); }
    void get(std::int32_t& value) { value = reader_.int32(); }
    void get(std::int64_t& value) { value = reader_.int64(); }
    void get(std::string& text) {
        text = reader_.nullable_bytes(wire::Format::kPlain).value_or(wire::Bytes()).text();
    }
    void get(Data& data) {
        const auto bytes = reader_.nullable_bytes(wire::Format::kPlain);
        data = bytes ? Data(bytes->text()) : std::nullopt;
    }
    template <class T>
    void get(std::vector<T>& list) {
        const std::size_t size = reader_.nullable_array_size(wire::Format::kPlain, 4).value_or(0);
        list.clear();
        while (list.size() < size && ok()) get(list.emplace_back());
    }
    template <class T>
    void get(T& value) {
        if constexpr (std::is_enum_v<T>) {
            std::underlying_type_t<T> number{};
            get(number);
            value = static_cast<T>(number);
        } else {
            transfer(*this, value);
        }
    }

    wire::Reader reader_;
};

template <class T>
wire::Bytes serialize(const T& value) {
    OutputArchive archive;
    archive(value);
    return wire::Bytes(archive.take());
}

/// Returns none unless the bytes are exactly one `T`.
template <class T>
std::optional<T> deserialize(const wire::Bytes& bytes) {
    InputArchive archive(bytes);
    T value{};
    archive(value);
    if (!archive.is_complete()) return std::nullopt;
    return value;
}

void transfer(auto& archive, MaybeConst<Acl> auto& acl) {
    archive(acl.permissions, acl.scheme, acl.id);
}

void transfer(auto& archive, MaybeConst<Stat> auto& stat) {
    archive(stat.czxid, stat.mzxid, stat.ctime, stat.mtime, stat.version, stat.cversion,
            stat.aversion, stat.ephemeral_owner, stat.data_length, stat.num_children, stat.pzxid);
}

}  // namespace assize::model::zookeeper
