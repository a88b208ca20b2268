#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace.h"

namespace assize::checkers {

/// A reason why the log of a replica may differ from the committed records below its end. Kafka
/// does not notice that: the replica can join the ISR, and be elected.
struct UndetectedDivergence {
    enum class Cause : std::uint8_t {
        kFalseSync,     // Its disk lost writes or a truncation that it had reported as synced.
        kMissedMarker,  // Compaction removed a marker before the replica had copied it.
        kSecondLog,     // It has another log in a directory that had failed.
        kEmptyEnd,      // It was truncated where compaction had left no record, and then restarted.
        kDeletedEpoch,  // It kept divergent records, since the leader had deleted those offsets.
        kDeletedDivergence,  // It deleted divergent records, so no epoch made it truncate.
        kCompactedEpoch,     // It kept divergent records, since its leader never got those offsets.
        kReusedEpoch,        // Its leader lost records, and went on in the same epoch.
    };
    Cause cause;
    std::int64_t from;  // The offsets [from, end) may differ.
    std::int64_t end;
    sim::EventId since;
};

/// Returns a phrase about the replica: "its disk had lost ...".
std::string_view to_string(UndetectedDivergence::Cause cause);

/// Committed records that a new leader does not have: they are gone.
/// An unclean election is recorded even if no record is missing (begin == end): a leader of an
/// earlier epoch that has not heard of it may still acknowledge records, which are lost then.
struct Loss {
    enum class Cause : std::uint8_t {
        kNone,             // The records had to be there.
        kUncleanElection,  // The new leader was neither in the ISR nor in the ELR.
        kStaleMinIsr,   // The new leader was in the ELR, but its predecessor did not wait for it.
        kAllLost,       // Faults took records from the logs of all members of ISR and ELR.
        kMetadataLost,  // The quorum had lost committed metadata, so the ISR may be wrong.
        kUndetectedDivergence,  // The log of the new leader may differ, and it does not know that.
        // Only with ZooKeeper. A fault took records from the new leader, which was in the ISR ...
        kUnnoticedRestart,   // ... since no controller saw it go.
        kStaleIsrExpansion,  // ... by a request from before the fault.
        /// Only with ZooKeeper. A change of a reassignment deleted the logs of the whole ISR.
        kIsrDropped,
    };
    std::string partition;   // "orders-0"
    std::int64_t begin = 0;  // The first missing offset ...
    std::int64_t end = 0;    // ... of those committed below this one.
    std::int32_t leader;
    std::int32_t leader_epoch;
    sim::EventId elected_at;  // When the new leader began to lead.
    Cause cause = Cause::kNone;
    std::vector<sim::EventId> because = {};  // The election, or the faults.
    std::optional<UndetectedDivergence> difference = std::nullopt;
    std::vector<std::int32_t> struck = {};  // The brokers from which faults took the records.
    /// The creation of a partition of the same name, after the topic was deleted. The loss allows
    /// nothing from then on.
    std::optional<sim::EventId> ended_at = std::nullopt;

    bool is_legal() const { return cause != Cause::kNone; }
    /// Returns true if the loss is in the partition that has this name now.
    bool is_in(std::string_view name) const { return partition == name && !ended_at; }
    /// Returns why it is allowed. Empty if it is not.
    std::string cause_in_words() const;
    /// Returns true if the loss takes a record that a leader of that epoch acknowledged.
    bool takes(std::string_view from, std::int64_t offset, std::int32_t epoch) const {
        return partition == from && offset >= begin && epoch < leader_epoch &&
               (!difference || offset < difference->end);
    }
};

/// The election of a leader of KRaft's quorum, or of ZooKeeper, that lost committed metadata.
struct FatalElection {
    std::int32_t voter;  // The one whose disk had lost synced data.
    std::int32_t leader;
    std::int32_t epoch;
    sim::EventId won_at;
    sim::EventId seen_at;  // The first violated invariant that followed from it.
};

}  // namespace assize::checkers
