#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <vector>

#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/record.h"
#include "model/wire/record_batch_view.h"
#include "sim/result.h"

namespace assize::model::client {

/// An aborted transaction in a fetched partition. It ends with the abort marker of the producer.
struct AbortedTransaction {
    Offset first_offset;
    ProducerId producer_id;

    auto operator<=>(const AbortedTransaction&) const = default;
};

/// Returns the aborted transactions that the response lists for one partition.
std::vector<AbortedTransaction> aborted_in(
    const wire::FetchResponse::Response::Partition& response);

/// Fetched bytes of one partition, and the position in them. Batches are decompressed
/// one by one; control batches, aborted ones and records before the position are
/// skipped.
class CompletedFetch {
public:
    /// `position`: the first offset to return; `epoch`: that of the record before it.
    /// `aborted`: the aborted transactions in the response, in any order; empty for
    /// read_uncommitted.
    CompletedFetch(wire::Bytes bytes, Offset position, std::optional<LeaderEpoch> epoch,
                   bool check_crcs, std::vector<AbortedTransaction> aborted = {});

    /// Returns the next records, at most `at_most`. None at the end.
    /// Fails: CORRUPT_MESSAGE if the next batch is invalid.
    sim::Result<std::vector<wire::Record>, wire::ErrorCode> take(std::size_t at_most);

    /// Returns the offset after all returned and skipped records.
    Offset position() const { return position_; }
    /// Returns the epoch of the batch with the record before position().
    std::optional<LeaderEpoch> position_epoch() const { return position_epoch_; }
    /// Returns the offset after all fetched records.
    Offset end() const;
    /// Returns true if nothing is left except possibly an incomplete batch.
    bool exhausted() const;

private:
    sim::Result<bool, wire::ErrorCode> open_next_batch();
    sim::Result<void, wire::ErrorCode> unpack(const wire::RecordBatchView& batch);
    bool is_aborted(const wire::RecordBatchView& batch);
    void take_whole_or_part(std::size_t count, std::vector<wire::Record>& taken);

    wire::Bytes rest_;  // Batches that were not read yet.
    Offset position_;
    std::optional<LeaderEpoch> position_epoch_;
    bool check_crcs_;
    std::vector<AbortedTransaction> aborted_;  // Not begun yet, the next one last.
    std::set<ProducerId> aborting_;            // Producers with an open aborted transaction.

    // The current batch: records_[next_] is returned next.
    std::vector<wire::Record> records_;
    std::size_t next_ = 0;
    Offset batch_end_{0};
    std::optional<LeaderEpoch> batch_epoch_;
};

}  // namespace assize::model::client
