#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/types.h"
#include "model/wire/bytes.h"

namespace assize::model::wire {

/// A header in the memory of its record.
struct RecordHeaderView {
    std::string_view key;
    std::optional<std::span<const std::byte>> value;
};

/// The headers of one record, decoded on iteration: `for (auto header : record.headers)`. Only
/// RecordReader creates non-empty ones, after it has checked every length.
class RecordHeadersView {
public:
    class Iterator {
    public:
        using value_type = RecordHeaderView;
        using difference_type = std::ptrdiff_t;

        RecordHeaderView operator*() const { return header_; }
        Iterator& operator++();
        void operator++(int) { ++*this; }
        bool operator==(std::default_sentinel_t) const { return left_ < 0; }

    private:
        friend class RecordHeadersView;
        Iterator(std::size_t count, std::span<const std::byte> rest)
            : left_(static_cast<std::ptrdiff_t>(count)), rest_(rest) {
            ++*this;
        }

        std::ptrdiff_t left_;  // Number of headers after header_; -1 at the end.
        std::span<const std::byte> rest_;
        RecordHeaderView header_;
    };

    RecordHeadersView() = default;

    std::size_t size() const { return count_; }
    bool empty() const { return count_ == 0; }
    Iterator begin() const { return Iterator(count_, encoded_); }
    std::default_sentinel_t end() const { return {}; }

    /// Returns the encoded headers, without their count.
    std::span<const std::byte> encoded() const { return encoded_; }

private:
    friend class RecordReader;
    RecordHeadersView(std::size_t count, std::span<const std::byte> encoded)
        : count_(count), encoded_(encoded) {}

    std::size_t count_ = 0;
    std::span<const std::byte> encoded_;
};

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
