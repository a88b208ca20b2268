#pragma once

#include <cstdint>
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

/// An offset at which a send's record is or was, as far as anybody says so.
struct RecordLocation {
    std::uint32_t partition;
    std::uint32_t next = kNoNumber;  // The location of the same send that was found before.
    std::int64_t offset;
    std::uint32_t written = kNoNumber;  // The last batch that a leader wrote there.
    bool told = false;                  // The offset was reported to the application.
    bool survives = false;              // The final read has it, or else the last leader's log.
    bool deleted = false;  // By retention, compaction, DeleteRecords or deletion of the topic.
    TransactionFate seen_fate = TransactionFate::kNone;  // By clients, if brokers gave no facts.
    sim::EventId delivered = kNoEvent;                   // The first delivery.
    sim::EventId final_read = kNoEvent;                  // The delivery to the final read.

    /// Returns true if the record that was read here came from an earlier batch, which was lost.
    bool was_read_before(const WrittenBatch& batch) const {
        return delivered != kNoEvent && delivered < batch.written;
    }
};

/// What became of an offset.
enum class OffsetFate : std::uint8_t {
    kRead,          // The final read was given its record.
    kControl,       // It is a control record's.
    kDeleted,       // Below the log start, or compacted: a later record has its key.
    kUnread,        // It is in the log, and the final read passed it without giving it.
    kNotCommitted,  // It is in the log, at or above what the final read could see.
    kCut,           // What was there was cut off, and nothing was written in its place.
    kHole,          // Nobody ever wrote anything there, and yet the log goes on behind it.
};
ENUM_NAMES(OffsetFate);

struct OffsetRow {
    SendRef send;  // Whose record is there, or was there last; none if that is not known.
    sim::EventId seen = kNoEvent;  // The first delivery of that.
    std::uint32_t read_span = kNoNumber;
    std::uint32_t written = kNoNumber;
    OffsetFate fate = OffsetFate::kCut;
    TransactionFate seen_fate = TransactionFate::kNone;  // As in RecordLocation.
    bool is_expired_tombstone = false;  // Compaction may delete it, although no record replaces it.
    bool compacted_before_loss = false;  // Compaction deleted it for a batch that was lost later.
    bool compacted_elsewhere = false;    // A cleaner of some replica may have removed it.
    bool aborted_before_loss = false;    // It had a committed abort marker, which was lost.
    std::uint16_t unused = 0;            // Takes the place of padding.

    void operator&() const = delete;
    /// Returns true if a fetch may have left the record out, although the log has it at the end.
    bool may_be_left_out(bool reads_committed) const {
        return compacted_elsewhere || (reads_committed && aborted_before_loss);
    }
};

/// Where a send ends. In exactly one of these.
enum class SendFate : std::uint8_t {
    kAtOneOffset,
    kAtSeveral,     // A duplicate.
    kDeleted,       // It was in a log, at one offset or more, and was deleted there.
    kCut,           // It was in a log and was cut off, before anybody acknowledged it.
    kLost,          // It was acknowledged, and is nowhere.
    kNeverWritten,  // No log ever had it: its producer says so, or no leader wrote such a batch.
    kOpen,          // The trace does not show it.
};
std::string_view to_string(SendFate fate);

struct SendRow {
    SendFate fate;
    std::string_view because;  // In words, for kNeverWritten and kOpen.
};

/// Two readers were given different records of one offset.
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

/// The ledger at the end of a run, added up: every offset of every partition and every send, once.
class RecordIndex {
public:
    struct Compaction {
        std::vector<bool> partitions;  // True if records give way to later ones of the same key.
        std::set<SendRef> expired_tombstones = {};
    };

    /// Requires: sends, logs and read spans outlive this, and see no more facts. `read` is null if
    /// brokers gave facts.
    RecordIndex(Compaction compaction, const Sends& sends, const Logs& logs,
                const ReadSpans& read_spans, const CommittedRead* read);

    /// Returns the outcome of the transaction of a RecordLocation or an OffsetRow.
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
    /// In order of partition and offset.
    std::vector<RecordLocation> locations_of(SendRef send) const;
    /// Returns true if a send was acknowledged and its record is in no log, although nothing
    /// deleted it: it was cut off, or never written, which takes acks=0.
    bool is_lost(SendRef send) const;
    /// Returns true if the record of a send is at several offsets, or was delivered from several
    /// before all of them were deleted.
    bool is_duplicated(SendRef send) const;

    const OffsetMap<OffsetRow>& offsets(std::uint32_t partition) const {
        CHECKER_ASSERT(partition < offsets_.size(), "only a known partition has offsets");
        return offsets_[partition];
    }
    /// Returns the last read of all that a partition holds. Null if there was none.
    const ReadSpan* final_read(std::uint32_t partition) const { return final_[partition]; }
    std::uint32_t partitions() const { return static_cast<std::uint32_t>(offsets_.size()); }

    static constexpr std::size_t kMaxKept = 100;
    /// The first of them, in the order in which read spans began.
    const std::vector<Disagreement>& disagreements() const { return disagreements_; }
    std::int64_t disagreement_count() const { return disagreement_count_; }

    struct Hole {
        std::uint32_t partition;
        std::int64_t begin;
        std::int64_t end;
    };
    const std::vector<Hole>& holes() const { return holes_; }

private:
    std::size_t index_of(SendRef send) const {
        CHECKER_ASSERT(
            send.producer < base_.size() && send.number < sends_.of(send.producer).size(),
            "only a known send has locations");
        return base_[send.producer] + send.number;
    }
    /// Calls edit(RecordLocation&) for the location of a send, which is added if it is new.
    template <class Edit>
    void update_location(SendRef send, std::uint32_t partition, std::int64_t offset, Edit edit);
    void number_sends();
    void enter_deliveries();
    void enter_delivery(std::uint32_t read_span, const Delivery& delivery);
    void enter_final_reads();
    void enter_written();
    void enter_written(std::uint32_t number);
    void enter_written(std::uint32_t number, std::int64_t offset, SendRef send);
    void enter_told();
    void enter_seen_fates(const CommittedRead& read);
    void settle_compacted(std::uint32_t partition);
    void settle_compacted_before_loss(std::uint32_t partition, const LostMarkers& lost);
    void settle_aborted_before_loss(const LostMarkers& lost);
    void settle_offsets(std::uint32_t partition);
    void settle_locations();

    const Compaction compaction_;
    const bool sees_nodes_;
    const Sends& sends_;
    const Logs& logs_;
    const ReadSpans& read_spans_;
    std::vector<std::size_t> base_;  // By producer: the index of its first send.
    /// By index_of(): the latest location of each send, or one without a partition. Earlier ones
    /// follow. The records of one partition may be far apart here.
    PackedVector<RecordLocation> locations_ = PackedVector<RecordLocation>(32);
    std::vector<OffsetMap<OffsetRow>> offsets_;
    std::vector<const ReadSpan*> final_;      // By partition.
    std::vector<std::int64_t> unattributed_;  // By partition: records that nobody knows.
    std::vector<bool> itemises_;              // By producer: says what is in its batches.
    std::vector<Disagreement> disagreements_;
    std::int64_t disagreement_count_ = 0;
    std::vector<Hole> holes_;
};

}  // namespace assize::checkers::state
