#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "scenarios/plan/plan.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The durations of faults in seconds. The four longest are chosen to exceed default timeouts of
/// the clients:
/// - 48 s exceeds request.timeout.ms and session.timeout.ms.
/// - 70 s exceeds transaction.timeout.ms.
/// - 130 s exceeds Java's delivery.timeout.ms.
/// - 320 s exceeds librdkafka's delivery.timeout.ms.
inline constexpr std::array<std::int64_t, 7> kFaultSeconds = {1, 4, 12, 48, 70, 130, 320};

/// The inputs from which with_aimed_faults() chooses faults. `seen` describes the requests that the
/// application was observed to send.
struct FaultAims {
    checkers::ClientsSummary seen;
    /// The maximum duration of a fault. The shortest duration in kFaultSeconds is always allowed,
    /// even if it exceeds this maximum.
    sim::Duration longest;
};

/// Returns the plan with up to three additional faults: one for an instance of the application, one
/// for messages, and one for a broker. Each fault is optional, and starts at a request or response
/// of the application. The faults phase is extended to the end of the session, but the plan's own
/// faults end at their original times.
///
/// Consecutive values of Plan::seed cycle through all combinations of kind, request and duration.
/// Three out of four seeds target requests that transfer records or offsets.
///
/// Kafka's guarantees hold under these faults, because at most one broker fails, no data is
/// destroyed, and no request of a transactional application is delayed.
/// Requires: the plan has `app`.
Plan with_aimed_faults(Plan plan, const FaultAims& aims);

/// Returns true if a broker fault can be added. Returns false if the plan's own faults can affect
/// nodes, because an additional fault could then be more than Kafka tolerates.
bool allows_broker_faults(const Plan& plan);

/// Returns true if an optional fault of the plan injects an error that clients do not retry. After
/// such an error, even a correct application may stop working.
bool may_stop_application(const Plan& plan);

/// Returns the name under which the report counts a fault, such as "drop of a response" or "crash
/// of a copy". A "copy" is an instance of the user's application.
std::string kind_in_words(FaultAction action);

}  // namespace assize::scenarios
