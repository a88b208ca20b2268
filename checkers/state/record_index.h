#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "checkers/core/checker_assert.h"
#include "checkers/state/clients/committed_read.h"
#include "checkers/state/clients/entries.h"
#include "checkers/state/clients/read_spans.h"
#include "checkers/state/clients/sends.h"
#include "checkers/state/cluster/lost_markers.h"
#include "checkers/state/cluster/written_batches.h"
#include "checkers/state/offset_map.h"
#include "checkers/state/packed_vector.h"
#include "sim/enum_names.h"

namespace assize::checkers::state {

/// An offset at which the record of a send is or was stored, according to any client or broker.
struct RecordLocation {
    std::uint32_t partition;
    /// The next entry in the linked list of this send's locations, which is ordered newest first.
    std::uint32_t next = kNoNumber;
    std::int64_t offset;
    std::uint32_t written = kNoNumber;  // The last batch that a leader wrote at this offset.
    bool reported = false;  // True if the producer reported this offset to the application.
    /// True if the final read found the record. If the final read did not reach the offset, true if
    /// the record is in the last leader's log.
    bool survives = false;
    /// True if retention, compaction, DeleteRecords or the deletion of the topic removed the
    /// record.
    bool deleted = false;
    /// The outcome of the transaction as clients saw it. Used if the run has no events from
    /// brokers.
    TransactionFate seen_fate = TransactionFate::kNone;
    sim::EventId delivered = kNoEvent;   // The first delivery to a reader.
    sim::EventId final_read = kNoEvent;  // The event at which the final read received the record.

    /// Returns true if the record was delivered from this offset before `batch` was written. The
    /// delivered record then came from an earlier batch, which was lost.
    bool was_read_before(const WrittenBatch& batch) const {
        return delivered != kNoEvent && delivered < batch.written;
    }
};

/// The state of an offset at the end of the run.
enum class OffsetFate : std::uint8_t {
    kRead,     // The final read received the record.
    kControl,  // The offset contains a control record.
    kDeleted,  // The record is below the log start offset, or compaction removed it.
    kUnread,   // The record is in the log, but the final read skipped it.
    /// The record is in the log, but beyond the last offset that the final read could see.
    kNotCommitted,
    kCut,   // The record was truncated, and no other record was written at the offset.
    kHole,  // No record was ever written at the offset, although the log has later records.
};
ENUM_NAMES(OffsetFate);

struct OffsetRow {
    /// The send whose record was most recently stored at this offset. `send.known()` is false if
    /// the send is unknown.
    SendRef send;
    sim::EventId seen = kNoEvent;  // The first delivery of the record.
    std::uint32_t read_span = kNoNumber;
    std::uint32_t written = kNoNumber;
    OffsetFate fate = OffsetFate::kCut;
    TransactionFate seen_fate = TransactionFate::kNone;  // See RecordLocation::seen_fate.
    /// True for an expired tombstone, which compaction may delete although no later record has its
    /// key.
    bool is_expired_tombstone = false;
    /// True if compaction deleted the record on the basis of a later batch, and that later batch
    /// was then lost. For example, the later batch had a newer value for the same key.
    bool compacted_before_loss = false;
    /// True if the log cleaner of some replica may have removed the record.
    bool compacted_elsewhere = false;
    /// True if the record's transaction had a committed abort marker, and the marker was lost.
    bool aborted_before_loss = false;
    bool was_consumed = false;  // True if a reader other than the final read got this offset.
    std::uint8_t unused = 0;    // Replaces padding, which PackedVector does not allow.

    void operator&() const = delete;
    /// Returns true if a fetch may have omitted the record, although the record is in the log at
    /// the end of the run.
    bool may_be_left_out(bool reads_committed) const {
        return compacted_elsewhere || (reads_committed && aborted_before_loss);
    }
};

/// The final outcome of a send. Each send has exactly one outcome.
enum class SendFate : std::uint8_t {
    kAtOneOffset,
    kAtSeveral,  // The record is duplicated.
    kDeleted,    // The record was stored at one or more offsets, and was then deleted.
    kCut,        // The record was written to a log, but was truncated and never acknowledged.
    kLost,       // The record was acknowledged, but is not in any log.
    /// The record never reached a log. The producer reported a definite failure, or no leader wrote
    /// the batch.
    kNeverWritten,
    kOpen,  // The trace does not show the outcome.
};
std::string_view to_string(SendFate fate);

struct SendRow {
    SendFate fate;
    std::string_view because;  // An explanation for users. Set only for kNeverWritten and kOpen.
};

/// A case in which two readers received different records from the same offset.
struct Disagreement {
    std::uint32_t partition;
    std::int64_t offset;
    SendRef one;
    sim::EventId one_seen;
    std::uint32_t one_read_span;
    SendRef other;
    sim::EventId other_seen;
    std::uint32_t other_read_span;
};

/// An index that is built from the ledger at the end of a run. It shows what happened to each
/// offset of each partition, and to each send.
class RecordIndex {
public:
    struct Compaction {
        /// For each partition, true if the partition may be compacted.
        std::vector<bool> partitions;
        std::set<SendRef> expired_tombstones = {};
    };

    /// `read` provides the outcomes of transactions as clients saw them. Pass null if the run has
    /// events from brokers.
    /// Requires: `sends`, `logs` and `read_spans` must outlive this object, and must not receive
    /// any more events.
    RecordIndex(Compaction compaction, const Sends& sends, const WrittenBatches& logs,
                const ReadSpans& read_spans, const CommittedRead* read);

    /// Returns the outcome of the transaction that wrote the record at `place`. `place` is a
    /// RecordLocation or an OffsetRow.
    template <class Place>
    TransactionFate fate_of(const Place& place) const {
        if (place.written == kNoNumber) return place.seen_fate;
        return logs_.fate_of(logs_.written()[place.written]);
    }

    SendRow row_of(SendRef send) const;
    template <class Visit>
    void for_each_location(SendRef send, Visit visit) const {
        for (std::size_t at = index_of(send); at != kNoNumber;) {
            const RecordLocation location = locations_[at];
            if (location.partition != kNoNumber) visit(location);
            at = location.next;
        }
    }
    /// Returns the locations of a send, sorted by partition and offset.
    std::vector<RecordLocation> locations_of(SendRef send) const;
    /// Returns true if a send was acknowledged, but its record is not in any log and was not
    /// deleted. Either the record was truncated, or it was never written, which is possible with
    /// acks=0.
    bool is_lost(SendRef send) const;
    /// Returns true if the record of a send is stored at several offsets. Also returns true if the
    /// record was delivered from several offsets before all copies were deleted.
    bool is_duplicated(SendRef send) const;

    const OffsetMap<OffsetRow>& offsets(std::uint32_t partition) const {
        CHECKER_ASSERT(partition < offsets_.size(), "only a known partition has offsets");
        return offsets_[partition];
    }
    /// Returns the final read of a partition, or null if the partition had no final read.
    const ReadSpan* final_read(std::uint32_t partition) const { return final_[partition]; }
    std::uint32_t partitions() const { return static_cast<std::uint32_t>(offsets_.size()); }

    static constexpr std::size_t kMaxKept = 100;
    /// Returns the first kMaxKept disagreements, in the order in which their read spans started.
    const std::vector<Disagreement>& disagreements() const { return disagreements_; }
    std::int64_t disagreement_count() const { return disagreement_count_; }

    struct Hole {
        std::uint32_t partition;
        std::int64_t begin;
        std::int64_t end;
    };
    const std::vector<Hole>& holes() const { return holes_; }
    /// Returns the sends whose offset was also acknowledged for another record, which the log has
    /// kept, each with the later acknowledgement. Empty if the run has events from brokers.
    const std::map<SendRef, sim::EventId>& overwritten() const { return overwritten_; }

private:
    std::size_t index_of(SendRef send) const {
        CHECKER_ASSERT(
            send.producer < base_.size() && send.number < sends_.of(send.producer).size(),
            "only a known send has locations");
        return base_[send.producer] + send.number;
    }
    /// Calls edit(RecordLocation&) on a location of a send. Adds the location first if it is new.
    template <class Edit>
    void update_location(SendRef send, std::uint32_t partition, std::int64_t offset, Edit edit);
    void number_sends();
    void enter_deliveries();
    void enter_delivery(std::uint32_t read_span, const Delivery& delivery);
    void enter_final_reads();
    void enter_written();
    void enter_written(std::uint32_t number);
    void enter_written(std::uint32_t number, std::int64_t offset, SendRef send);
    void enter_reported();
    bool shares_offset(SendRef one, SendRef other) const;
    void settle_overwritten();
    void enter_seen_fates(const CommittedRead& read);
    /// The offset of the last committed record of each key in a partition.
    using LastOfKey = std::map<std::uint32_t, std::int64_t>;
    LastOfKey settle_compacted(std::uint32_t partition);
    void settle_compacted_before_loss(std::uint32_t partition, const LostMarkers& lost);
    void settle_aborted_before_loss(const LostMarkers& lost);
    void settle_offsets(std::uint32_t partition);
    bool is_compacted_under(const RecordLocation& location, const OffsetRow& row,
                            const LastOfKey& last) const;
    void settle_locations(const std::vector<LastOfKey>& last_of_keys);

    const Compaction compaction_;
    const bool sees_nodes_;
    const Sends& sends_;
    const WrittenBatches& logs_;
    const ReadSpans& read_spans_;
    std::vector<std::size_t> base_;  // For each producer, the index of its first send.
    /// The locations of all sends. The first part of the vector has the latest location of each
    /// send, at index_of(send). If that entry has no partition, the send has no location. The
    /// second part has the earlier locations. The records of one partition may be far apart, so the
    /// vector keeps 32 times the usual number of blocks unpacked.
    PackedVector<RecordLocation> locations_ = PackedVector<RecordLocation>(32);
    std::vector<OffsetMap<OffsetRow>> offsets_;
    std::vector<const ReadSpan*> final_;  // The final read of each partition.
    /// For each partition, the number of records whose send is unknown.
    std::vector<std::int64_t> unattributed_;
    /// For each producer, true if its events list the sends in each batch.
    std::vector<bool> itemises_;
    std::vector<Disagreement> disagreements_;
    std::int64_t disagreement_count_ = 0;
    std::map<SendRef, sim::EventId> overwritten_;
    std::vector<Hole> holes_;
};

}  // namespace assize::checkers::state
