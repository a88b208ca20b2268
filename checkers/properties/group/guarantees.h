#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/contract/contract.h"
#include "checkers/core/run_config.h"
#include "checkers/properties/group/incident.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// The reason why an offset may go back: Commits::OfPartition::is_overtaken().
inline constexpr std::string_view kLateCommit =
    "a coordinator accepts the commits of a member in the order in which they arrive, and one was "
    "delayed";

/// The groups of a run, sorted by name, but for those of pipelines.
std::vector<std::string> groups_of(const RunConfig& setup);

/// Returns whether a group is promised that its application skips no record (at-least-once) or
/// repeats none (at-most-once): that follows from when its members commit. It is promised if it is
/// promised to each member.
/// Source: docs/kafka/invariants.md, C7.
Guarantee guarantee_for_group(const RunConfig& setup, GroupAnomaly anomaly, std::string_view group);

/// Returns the cause of a reset by auto.offset.reset: a deletion that was due, or an allowed
/// loss or a replaced leader that left the position behind the end of the log. The reset may be
/// that of an earlier owner, which then committed a lower offset.
std::optional<std::string> excuse_for_reset(const Incident& incident, const Contract& contract,
                                            const ledger::Ledger& ledger);

/// Returns the cause if the next consumer found no committed offset since it had expired, or was
/// deleted.
std::optional<std::string> excuse_by_removed_offset(const Incident& incident);

/// Returns whether an incident was promised not to happen, and why: the promise to its group,
/// unless what happened allows it (allowed losses of the log and of committed offsets, expiry,
/// deletion, auto.offset.reset, a position or an offset that somebody set).
Guarantee guarantee_of(const Incident& incident, const Contract& contract,
                       const ledger::Ledger& ledger);

}  // namespace assize::checkers
