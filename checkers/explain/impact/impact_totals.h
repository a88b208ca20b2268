#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checkers/core/run_config.h"
#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/fault_times.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/properties/property.h"
#include "checkers/properties/run_state.h"
#include "checkers/state/ledger.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Fills in the records of a RunImpact that the properties, groups and pipelines of a verdict know:
/// lost, reordered and skipped ones.
void count_by_verdict(RunImpact& run_impact, const Verdict& verdict);

/// Returns the impacts that follow from a RunImpact and from the violated properties, promised or
/// not: lost, torn, skipped, repeated and reordered records, and all that is stuck. An impact names
/// the property whose verdict describes it, or has a sentence of its own.
std::vector<ImpactTotal> impacts_of(const RunImpact& run_impact, const Verdict& verdict);

/// Sorts impacts by their kind, then by the number of records.
void sort_worst_first(std::vector<ImpactTotal>& impacts);

/// Returns the committed records that were deleted before anybody had read them, by limit. Records
/// that compaction removed do not count: a later one has their key.
std::vector<DeletedUnread> find_deleted_unread(const state::Ledger& ledger);

/// Returns the records that retention deleted before a consumer group came to them, by group.
std::vector<ImpactTotal> find_expired(const std::vector<GroupDelivery::Part>& parts);

/// Returns the sends that failed although nothing was wrong with the cluster, by error: because of
/// the configuration, or before the first fault. Records of transactions count only for the former:
/// they also fail when their transaction is aborted. Then the consumers that a setting keeps
/// from reading. Requires: `run_impact` has the sends and the errors of clients.
std::vector<ImpactTotal> find_refusals(const state::Ledger& ledger, const FaultTimes& faults,
                                       const RunConfig& setup, const RunImpact& run_impact);

/// Returns the transactional producers that Kafka gave no producer id, if there are any.
std::optional<ImpactTotal> find_refused_producers(const RunState& run);

/// Returns the logins and requests that were refused, and those that were accepted after the
/// revocation of their right.
std::vector<ImpactTotal> find_access_impacts(const Verdict& verdict, const RunState& run);

/// Returns RunImpact::topics, by the rules of the totals (count_by_verdict).
/// Requires: `findings` are those of all properties.
std::vector<TopicImpact> topic_impacts(const state::Ledger& ledger,
                                       const std::vector<GroupDelivery::Part>& parts,
                                       const std::vector<Findings>& findings);

}  // namespace assize::checkers
