#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/message.h"
#include "model/wire/reader.h"
#include "model/wire/writer.h"

namespace assize::model::coordinator {

/// An encoded record of an internal topic. The key begins with its type and the value with its
/// version, 16 bits each. A record without a value deletes the key.
/// Source: Kafka, CoordinatorRecord, CoordinatorRecordSerde.
struct CoordinatorRecord {
    wire::Bytes key;
    std::optional<wire::Bytes> value;
    /// Producer of the transaction that includes the record, if any: the record takes effect when
    /// the transaction is committed.
    std::optional<ProducerId> producer_id = std::nullopt;

    bool operator==(const CoordinatorRecord&) const = default;
};

/// Encodes a message after a 16-bit type or version.
template <class Message>
wire::Bytes encode_with_prefix(std::int16_t prefix, const Message& message, std::int16_t version) {
    wire::Writer writer(sizeof(prefix) + encoded_size(message, version));
    writer.int16(prefix);
    encode(message, version, writer);
    return wire::Bytes(writer.take());
}

template <class Key>
CoordinatorRecord tombstone(const Key& key) {
    return {.key = encode_with_prefix(Key::kRecordId, key, Key::kVersionMin), .value = {}};
}

/// Requires: `version` is one of the value's schema.
template <class Key, class Value>
CoordinatorRecord make_record(const Key& key, const Value& value,
                              std::int16_t version = Value::kVersionMax) {
    static_assert(Key::kRecordId == Value::kRecordId);
    return {.key = encode_with_prefix(Key::kRecordId, key, Key::kVersionMin),
            .value = encode_with_prefix(version, value, version)};
}

/// Returns the type of a key: `kRecordId` of its message. None if the key is too short.
inline std::optional<std::int16_t> type_of(const wire::Bytes& key) {
    wire::Reader reader(key);
    const std::int16_t type = reader.int16();
    return reader.ok() ? std::optional(type) : std::nullopt;
}

/// Requires: type_of(key) is Key::kRecordId. Returns none if the rest is invalid.
template <class Key>
std::optional<Key> decode_key(const wire::Bytes& key) {
    wire::Reader reader(key);
    reader.int16();
    auto message = wire::decode<Key>(reader, Key::kVersionMin);
    return message ? std::optional(std::move(*message)) : std::nullopt;
}

/// Returns none if the bytes are invalid, or in a version that the schema does not have.
template <class Value>
std::optional<Value> decode_value(const wire::Bytes& value) {
    wire::Reader reader(value);
    const std::int16_t version = reader.int16();
    if (!reader.ok() || !wire::has_version<Value>(version)) return std::nullopt;
    auto message = wire::decode<Value>(reader, version);
    return message ? std::optional(std::move(*message)) : std::nullopt;
}

}  // namespace assize::model::coordinator
