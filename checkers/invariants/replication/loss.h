#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace.h"

namespace assize::checkers {

/// A reason why a replica may store other records than the committed ones at the same offsets.
/// Kafka does not notice the difference, so the replica can join the ISR and be elected.
struct UndetectedDivergence {
    enum class Cause : std::uint8_t {
        /// The replica's disk lost writes or a truncation that the disk had reported as synced.
        kFalseSync,
        kMissedMarker,  // Compaction removed a marker before the replica had copied it.
        /// The broker has two logs of this partition, because one of its log directories had
        /// failed.
        kSecondLog,
        /// The replica truncated its log at an offset where compaction had left no record, and then
        /// restarted.
        kEmptyEnd,
        /// The replica kept divergent records, because the leader had deleted those offsets.
        kDeletedEpoch,
        /// The replica deleted its own divergent records. It therefore saw no epoch mismatch with
        /// the leader, and did not truncate its log.
        kDeletedDivergence,
        /// The replica kept divergent records, because its leader had no records at those offsets.
        /// Compaction had removed these records before the leader could copy them.
        kCompactedEpoch,
        /// The replica's leader lost records, and continued to write in the same epoch.
        kReusedEpoch,
        /// The replica loaded a batch whose base offset is damaged, which no checksum covers.
        kDamagedOffset,
    };
    Cause cause;
    std::int64_t from;  // The offsets [from, end) may differ.
    std::int64_t end;
    sim::EventId since;
};

/// Returns a description of what happened to the replica, such as "its disk had ignored ...".
std::string_view to_string(UndetectedDivergence::Cause cause);

/// A range of committed records that are lost because a new leader does not have them.
///
/// An unclean election is recorded as a Loss even if no record is missing (begin == end). The
/// reason is that an old leader may not know about the election yet. That leader may still
/// acknowledge records, and these records are lost.
struct Loss {
    enum class Cause : std::uint8_t {
        kNone,             // Nothing allows the loss.
        kUncleanElection,  // The new leader was neither in the ISR nor in the ELR.
        /// The new leader was in the ELR, but the previous leader had committed records without
        /// waiting for that replica.
        kStaleMinIsr,
        kAllLost,  // Faults removed records from the logs of all members of the ISR and the ELR.
        kMetadataLost,  // The quorum had lost committed metadata, so the ISR may be wrong.
        /// The new leader's log may differ from the committed records, and Kafka has not noticed.
        kUndetectedDivergence,
        /// A fault removed records from a broker. No controller noticed the broker's restart, so
        /// the broker stayed in the ISR and was elected. This happens only with ZooKeeper.
        kUnnoticedRestart,
        /// A fault removed records from a broker. A request from before the fault then added the
        /// broker to the ISR, and the broker was elected. This happens only with ZooKeeper.
        kStaleIsrExpansion,
        /// A change to a reassignment deleted the logs of all ISR members. This happens only with
        /// ZooKeeper.
        kIsrDropped,
        /// The new leader stayed in the ELR while a reassignment removed it, and so deleted its
        /// log.
        kRemovedFromReplicas,
        /// The new leader was still in the ISR, but the previous leader had stopped waiting for it
        /// at the end of a reassignment. This happens only with ZooKeeper.
        kRemovedButInIsr,
    };
    std::string partition;   // For example, "orders-0".
    std::int64_t begin = 0;  // The first missing offset.
    std::int64_t end = 0;    // The end offset of the committed records.
    std::int32_t leader;
    std::int32_t leader_epoch;
    sim::EventId elected_at;  // The event at which the new leader started to lead.
    Cause cause = Cause::kNone;
    std::vector<sim::EventId> because = {};  // The election or the faults that caused the loss.
    std::optional<UndetectedDivergence> difference = std::nullopt;
    std::vector<std::int32_t> affected =
        {};  // The brokers that lost the records because of faults.
    /// Set if the topic was deleted and created again. The value is the event that created the new
    /// partition. After that event, this loss no longer excuses missing records.
    std::optional<sim::EventId> ended_at = std::nullopt;

    bool is_legal() const { return cause != Cause::kNone; }
    /// Returns true if the elected broker was a replica for which the previous leader did not
    /// wait before it committed records.
    bool elected_lagging_replica() const {
        return cause == Cause::kUncleanElection || cause == Cause::kStaleMinIsr ||
               cause == Cause::kRemovedFromReplicas || cause == Cause::kRemovedButInIsr;
    }
    /// Returns true if the loss is in the partition with this name. A loss in a deleted topic does
    /// not count once the topic has been created again.
    bool is_in(std::string_view name) const { return partition == name && !ended_at; }
    /// Returns the reason why the loss is allowed. The result is empty if the loss is not allowed.
    std::string cause_in_words() const;
    /// Returns true if the loss includes the record that the leader of `epoch` acknowledged at
    /// `offset` of the partition `from`.
    bool takes(std::string_view from, std::int64_t offset, std::int32_t epoch) const {
        return partition == from && offset >= begin && epoch < leader_epoch &&
               (!difference || offset < difference->end);
    }
};

/// An election in the KRaft quorum or in ZooKeeper that lost committed metadata.
struct FatalElection {
    std::int32_t voter;  // The voter whose disk had lost synced data.
    std::int32_t leader;
    std::int32_t epoch;
    sim::EventId won_at;
    sim::EventId seen_at;  // The event at which the election first caused an invariant to fail.
};

}  // namespace assize::checkers
