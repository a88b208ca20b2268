#pragma once

#include <string>
#include <vector>

#include "checkers/verdict.h"

namespace assize::reports {

/// Returns paragraphs that describe what the clients saw: outages and their causes, errors, the
/// results of groups and pipelines, and latencies. Unremarkable numbers are omitted. `reported` is
/// the text that the reader has already seen. Causes that appear in `reported` are not repeated.
std::vector<std::string> seen_by_clients(const checkers::Verdict& verdict,
                                         std::string_view reported);

/// Returns the first paragraph of seen_by_clients() that is about a rejection or an error. The list
/// is empty if there is no such paragraph.
std::vector<std::string> main_errors(const checkers::Verdict& verdict);

/// Returns the cluster outages that kept the client waiting during `outage`, in time order.
std::vector<const checkers::Outage*> waits_during(const checkers::RunImpact& run_impact,
                                                  const checkers::ClientOutage& outage);

/// Returns true if the client's outage has the same cause as one of the cluster outages in `waits`.
/// The caller then does not need to repeat the cause.
bool is_explained_by(const std::vector<const checkers::Outage*>& waits,
                     const checkers::ClientOutage& outage);

/// Returns a clause such as "the quota producer_byte_rate=5000 of user a throttled client b for 9
/// s".
std::string in_words(const checkers::ThrottledClient& client);

/// Returns a sentence such as "orders-0 had no leader for 2.0 s, because broker-1 was down."
std::string in_words(const checkers::Outage& outage);

}  // namespace assize::reports
