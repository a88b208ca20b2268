#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "scenarios/plan/plan.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The lengths of faults in seconds. The long ones exceed defaults of clients: request.timeout.ms
/// and session.timeout.ms; transaction.timeout.ms; delivery.timeout.ms of Java; that of librdkafka.
inline constexpr std::array<std::int64_t, 7> kFaultSeconds = {1, 4, 12, 48, 70, 130, 320};

/// The requests that an application was seen to make, and the limits of the faults at them.
struct FaultAims {
    checkers::ClientsSummary seen;
    sim::Duration longest;  // The first of kFaultSeconds is used in any case.
};

/// Returns the plan with up to three more faults: one of a copy, one of messages, and one of a
/// broker. Each begins at a request or response of the application, and is optional. The faults
/// phase lasts to the end of the session, but the plan's own faults end as before.
///
/// Consecutive values of Plan::seed cycle through all combinations of kind, request and length.
/// Three of four aim at requests that move records or offsets.
///
/// Kafka keeps its promises under these faults: at most one broker fails, no data is destroyed, and
/// no request of an application with transactions is made late. Requires: the plan has `app`.
Plan with_aimed_faults(Plan plan, const FaultAims& aims);

/// Returns true unless the plan's own faults can affect nodes, so that one more could be too many.
bool allows_broker_faults(const Plan& plan);

/// Returns true if a correct application may give up after a fault of the plan.
bool may_stop_application(const Plan& plan);

/// Returns the kind of a fault for a count: "crash of a copy", "drop of a response".
std::string kind_in_words(FaultAction action);

}  // namespace assize::scenarios
