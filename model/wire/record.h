#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/record_headers.h"

namespace assize::model::wire {

/// A header that owns its key and value. Keys can repeat; their order is kept.
struct RecordHeader {
    std::string key;
    std::optional<Bytes> value;

    bool operator==(const RecordHeader&) const = default;
};

/// A record that does not depend on the memory of its batch.
struct Record {
    Offset offset;
    std::int64_t timestamp_ms = 0;
    std::optional<Bytes> key;
    std::optional<Bytes> value;
    std::vector<RecordHeader> headers;
    std::optional<LeaderEpoch> leader_epoch = std::nullopt;  // Of its batch. Set by a consumer.

    bool operator==(const Record&) const = default;
};

/// A record in the memory of its batch, or of the decompressed records; valid as long as that is.
struct RecordView {
    Offset offset;
    std::int64_t timestamp_ms = 0;
    std::optional<std::span<const std::byte>> key;
    std::optional<std::span<const std::byte>> value;
    RecordHeadersView headers;
};

}  // namespace assize::model::wire
