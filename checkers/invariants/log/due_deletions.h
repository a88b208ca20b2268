#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/run_clock.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/log/retention_checker.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// A record is gone, although its deletion was not due.
struct EarlyDeletion {
    std::string why;
    sim::EventId seen = state::kNoEvent;  // A reader learned that the log starts after the record.
    bool is_certain = true;               // False if clients cannot know whether it was due.
    bool is_by_clock = false;  // True if it can have been due by the wrong clock of a broker.
};

/// Decides whether the deletion of a record was due. It believes nothing that the cluster says: it
/// uses only the scenario's settings, the requests of operators, and the batches that producers
/// sent. It therefore applies to every target.
/// Source: docs/internals/invariants.md#deletions.
class DueDeletions {
public:
    /// Requires: The arguments outlive this object.
    DueDeletions(const RunConfig& setup, const RunClock& clock, const state::Ledger& ledger,
                 const RetentionChecker& retention)
        : setup_(setup), clock_(clock), ledger_(ledger), retention_(retention) {}

    /// Returns std::nullopt unless a reader saw the log start after `offset` before that was due.
    /// `batch` carried the record, and may be null.
    std::optional<EarlyDeletion> of_record(std::uint32_t partition, std::int64_t offset,
                                           const state::SentBatch* batch) const;
    /// Returns the lowest offset whose deletion is certainly not due yet, so that no log may start
    /// after it. Returns std::nullopt if no such offset is known.
    std::optional<std::int64_t> first_to_keep(std::uint32_t partition) const;
    /// Returns std::nullopt if the settings let compaction remove records of the batch.
    std::optional<EarlyDeletion> of_compacted(const state::SentBatch* batch) const;
    /// Returns std::nullopt if an operator has asked to delete the topic.
    std::optional<EarlyDeletion> of_topic(std::string_view topic) const;

    /// Returns the highest log start offset that a reader saw. Of the offsets that the final read
    /// still found, it includes only those whose deletion was due.
    std::int64_t log_start(std::uint32_t partition) const;
    /// Returns true if the topic may ever have had a value of `key` that contains `word`.
    bool ever_had(std::string_view topic, std::string_view key, std::string_view word) const;
    /// Returns the lowest value of `key` that the topic may ever have had, apart from -1.
    std::optional<std::int64_t> lowest_ever(std::string_view topic, std::string_view key) const;

private:
    /// The limits of a partition at one time.
    struct Limits {
        sim::Instant at;
        std::optional<std::int64_t> ms = std::nullopt;
        std::optional<std::int64_t> bytes = std::nullopt;
        std::int64_t surplus_below = 0;  // The log may have had `bytes` from this offset on.
    };
    /// A reader learned the log start offset.
    struct Sighting {
        std::int64_t start;
        sim::EventId event;
        Limits limits;
        Limits outdated;  // For a broker that has missed all changes of the settings.
    };
    struct View {
        std::optional<sim::EventId> as_of = std::nullopt;
        std::int64_t final_from = 0;
        std::vector<Sighting> sightings = {};  // Empty if each of them has the offset 0.
        std::vector<Limits> before_changes = {};
    };

    bool applies() const;
    std::vector<std::string> values(std::string_view topic, std::string_view key, sim::Instant at,
                                    bool with_replaced) const;
    Limits limits(const std::string& partition, sim::Instant at, bool with_replaced) const;
    const View& view(std::uint32_t partition) const;
    std::vector<Limits> limits_before_changes(const std::string& partition) const;
    std::optional<EarlyDeletion> judge(const Sighting& seen, std::span<const Limits> earlier,
                                       std::int64_t offset, const state::SentBatch& batch) const;
    std::int64_t timestamp_ms(const state::SentBatch& batch) const;

    const RunConfig& setup_;
    const RunClock& clock_;
    const state::Ledger& ledger_;
    const RetentionChecker& retention_;
    mutable std::map<std::uint32_t, View> views_;  // By partition.
};

}  // namespace assize::checkers
