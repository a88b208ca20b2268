#pragma once

#include <string>
#include <vector>

#include "checkers/verdict.h"

namespace assize::reports {

/// Returns what the clients of a run saw, as paragraphs: outages with their causes, errors, the
/// results of groups and pipelines, and latencies. Figures that are ordinary are left out.
/// `told` is text that the reader has seen; causes that it contains are not repeated.
std::vector<std::string> seen_by_clients(const checkers::Verdict& verdict, std::string_view told);

/// Returns the first paragraph of seen_by_clients() that is about a rejection or an error, if any.
std::vector<std::string> main_errors(const checkers::Verdict& verdict);

/// Returns the states of the cluster that a client waited for during its outage, in time order.
std::vector<const checkers::Outage*> waits_during(const checkers::RunImpact& run_impact,
                                                  const checkers::ClientOutage& outage);

/// Returns true if the cause of a client's outage says no more than one of its waits.
bool is_explained_by(const std::vector<const checkers::Outage*>& waits,
                     const checkers::ClientOutage& outage);

/// Returns a clause such as "the quota producer_byte_rate=5000 of user a throttled client b for 9
/// s".
std::string in_words(const checkers::ThrottledClient& client);

/// Returns a sentence such as "orders-0 had no leader for 2.0 s, because broker-1 was down."
std::string in_words(const checkers::Outage& outage);

}  // namespace assize::reports
