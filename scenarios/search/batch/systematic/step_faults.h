#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/systematic/steps.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Returns a duration in whole seconds that safely exceeds `timeout`.
sim::Duration beyond_timeout(sim::Duration timeout);

/// An error with which a broker may answer.
struct StepError {
    std::string_view kind;  // The column of the fault map, such as "fatal error".
    std::string name;       // For example "UNKNOWN_SERVER_ERROR".
};

/// The durations and errors from which the faults of each step are made.
struct StepFaultRules {
    /// The downtime or pause of a node, after which other nodes have taken over its work.
    sim::Duration failover;
    /// The delay of a late message, and the pause of a server of an application. It outlasts the
    /// timeouts of requests.
    sim::Duration silence;
    /// The pause of a client, by its role. A client whose role is missing cannot be a target.
    std::map<std::string, sim::Duration> pauses = {};

    // The following members are set only for an application.
    sim::Duration outage = sim::Duration::zero();  // The downtime of all brokers, or of a service.
    /// Returns the errors that a broker may return at the steps of a class.
    std::function<std::vector<StepError>(const StepClass&)> errors = {};
    bool has_late_requests = true;
    bool has_rival_copies = false;
    std::set<std::string> http_services = {};  // The names of their processes.

    bool is_for_application() const { return errors != nullptr; }
    sim::Duration longest() const;
};

/// Returns the rules that follow from the timeouts of a plan without an application.
StepFaultRules step_fault_rules(const Plan& plan);

/// The part of the system that a fault tests. An application gets its faults in this order.
enum class TestedPart : std::uint8_t { kClient, kServices, kCluster };

struct StepFault {
    std::string name;  // The column of the fault map, such as "crash of server".
    FaultPlan plan;
    TestedPart tests;
    /// The process that the fault affects. It is empty if the fault affects a message.
    std::string victim = {};
    bool is_only_for_middle = false;  // True if the other steps of the class do not get the fault.
    bool is_common = false;  // True if the fault shows so many bugs that it is tried early.
};

/// Returns the faults of a step. They start at times, or at the messages of an application.
std::vector<StepFault> faults_of_step(const StepClass& kind, const ObservedStep& step,
                                      const StepFaultRules& rules);

/// Returns true for the messages with which a client of an application starts, or keeps its place
/// in a group. They transfer no data, so the application's other steps come first.
bool is_housekeeping(const StepClass& kind);

/// Returns how long the fault is active. A fault for a single message counts as over at once.
sim::Duration length_of_fault(const FaultPlan& fault);

}  // namespace assize::scenarios
