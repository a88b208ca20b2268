#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/properties/run_state.h"
#include "checkers/verdict.h"

namespace assize::checkers {
class ImpactCollector;
}

namespace assize::checkers::advice_rules {

/// The producers and topics that have records of one kind, by name.
struct AffectedNames {
    std::set<std::string> producers = {};
    std::set<std::string> topics = {};
};

/// The producers and topics whose sends were affected.
struct AffectedSends {
    AffectedNames lost = {};               // Acknowledged, and in no log.
    AffectedNames repeated = {};           // In a log more than once.
    AffectedNames too_large = {};          // Refused by a leader: MESSAGE_TOO_LARGE.
    AffectedNames too_large_to_send = {};  // The same by the producer itself.
    AffectedNames timed_out = {};          // Failed with REQUEST_TIMED_OUT.
    // Topics.
    std::set<std::string> unread = {};           // A group came too late for some records.
    std::set<std::string> expired_by_time = {};  // retention.ms deleted records ...
    std::set<std::string> expired_by_size = {};  // ... or retention.bytes did.
};

/// The value of a key as a user writes it. A duration is written in milliseconds.
struct ValueText {
    // The constructors are not explicit, so that a rule can pass its values as they are.
    ValueText(std::string words) : text(std::move(words)) {}
    ValueText(const char* words) : text(words) {}
    ValueText(std::int64_t number) : text(std::to_string(number)) {}
    ValueText(sim::Duration duration) : ValueText(duration / sim::Duration::milliseconds(1)) {}

    std::string text;
};

/// A run as one row of a table of advice sees it. It collects the changes that the row proposes.
struct Situation {
    const Verdict& verdict;
    const RunConfig& setup;
    const AffectedSends& affected;
    const RunState& state;
    const ImpactCollector& impacts;
    std::string_view key = {};         // The key of the row.
    std::vector<Advice> changes = {};  // Their property and their cost are not filled in.

    /// Proposes another value of the key. `where` is as in Advice.
    void propose(std::string where, ValueText present, ValueText proposed);

    /// Both return the setups for these names, and skip a name that the run does not have.
    std::vector<const ProducerSetup*> producers(const std::set<std::string>& names) const;
    std::vector<const TopicSetup*> topics(const std::set<std::string>& names) const;

    /// Returns true if a key is among the causes of an error that the client returned.
    bool has_error_by(std::string_view client, std::string_view setting) const;
    /// Returns true if only losses of power took the records: no disk was lost, or ignored syncs.
    bool is_by_power_loss(const Loss& loss) const;
};

/// A row of the table: for this impact, with this configuration, another value of the key would
/// have prevented it.
struct AdviceRow {
    Impact impact;
    std::optional<Property> property;  // That would have held.
    std::string_view key;
    std::string_view cost;
    /// Proposes a change for each client, topic or cluster whose value made the impact possible.
    void (*find)(Situation& run);
};

inline constexpr std::nullopt_t kAnyProperty = std::nullopt;

/// Returns the whole table. The rows of one impact are in the order in which a report lists their
/// advice. Each row is tested by tests/scenarios/advice.
std::vector<AdviceRow> advice_table();

// The parts of the table.
std::span<const AdviceRow> replication_rows();
std::span<const AdviceRow> processing_rows();
std::span<const AdviceRow> rejection_rows();

/// Appends the changes that would have prevented or shortened the outages of a run, starting with
/// the longest outage. It skips a change if `advice` has the same key in the same place. No change
/// trades records for availability, as unclean elections or min.insync.replicas=1 would.
/// Each row of its table is tested by tests/scenarios/advice.
void add_advice_for_outages(std::vector<Advice>& advice, const Situation& situation);

}  // namespace assize::checkers::advice_rules
