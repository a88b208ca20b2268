#pragma once

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <span>

#include "model/wire/record_batch_view.h"
#include "sim/result.h"

namespace assize::model::wire {

/// The consecutive batches in `bytes`, up to the first that is truncated or invalid:
///
///     for (const RecordBatchView batch : BatchRange(fetched)) ...
///
/// Checks only headers, like first_batch().
class BatchRange {
public:
    class Iterator {
    public:
        using value_type = RecordBatchView;
        using difference_type = std::ptrdiff_t;

        explicit Iterator(std::span<const std::byte> bytes) : rest_(bytes), batch_(next()) {}

        const RecordBatchView& operator*() const { return *batch_; }
        const RecordBatchView* operator->() const { return &*batch_; }
        Iterator& operator++();
        void operator++(int) { ++*this; }
        bool operator==(std::default_sentinel_t) const { return !batch_; }

        /// Returns the bytes from this batch on; at the end, the remaining bytes without a valid
        /// batch.
        std::span<const std::byte> rest() const { return rest_; }

    private:
        std::optional<RecordBatchView> next() const;

        std::span<const std::byte> rest_;
        std::optional<RecordBatchView> batch_;
    };

    explicit BatchRange(std::span<const std::byte> bytes) : bytes_(bytes) {}

    Iterator begin() const { return Iterator(bytes_); }
    std::default_sentinel_t end() const { return {}; }

    /// Returns the size of the complete, valid batches at the front.
    std::size_t whole_bytes() const;

private:
    std::span<const std::byte> bytes_;
};

/// One entry of the records in a request: a record batch, or a message of an older format. Only its
/// length and its magic are checked.
struct RecordSetEntry {
    std::span<const std::byte> bytes;
    std::int8_t magic;
};

/// Returns the first entry of `records`, or nothing if it is incomplete, which Kafka ignores.
/// Fails: kBadLength, kBadMagic.
/// Source: Kafka, ByteBufferLogInputStream.
sim::Result<std::optional<RecordSetEntry>, BatchError> first_entry(
    std::span<const std::byte> records);

}  // namespace assize::model::wire
