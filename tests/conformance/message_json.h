#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "model/wire/reader.h"
#include "sim/result.h"
#include "tests/conformance/json.h"
#include "tests/conformance/message_layout.h"

namespace assize::conformance {

/// Encodes a message in Kafka's JSON. Missing fields have their default; fields that the version
/// does not have are ignored.
/// Fails: if a field is unknown or cannot have its value, with a message that names it.
/// Requires: a version of the message.
sim::Result<std::vector<std::byte>, std::string> encode_json(const MessageLayout& message,
                                                             const Json& value,
                                                             std::int16_t version);

/// The form of records in JSON.
enum class RecordsForm : std::uint8_t {
    kWhole,
    kEmpty,  // Kafka's own converters write no records.
};

/// Decodes a message into Kafka's JSON: the fields of that version in the order of the definition,
/// tagged fields only if they differ from their default.
/// Fails: if the bytes are no such message. Requires: a version of the message.
sim::Result<Json, wire::DecodeError> decode_json(const MessageLayout& message, wire::Reader& reader,
                                                 std::int16_t version,
                                                 RecordsForm records = RecordsForm::kWhole);

}  // namespace assize::conformance
