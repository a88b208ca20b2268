#pragma once

// These functions read the behaviour of an application from the run folder of a session. If a file
// is damaged, they return what they could read, because their results only guide the search.

#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/time.h"

namespace assize::scenarios {

/// Returns the timeouts that the clients stated in their requests. These are the timeouts of
/// writes, group sessions, rebalances and transactions.
std::set<sim::Duration> stated_timeouts(const std::filesystem::path& run);

/// The requests with one command that the copies of the application sent to a service.
struct ServiceRequests {
    std::string service;  // The name of its process.
    std::string command;
    std::uint64_t times = 0;
};
std::vector<ServiceRequests> requests_to_services(const std::filesystem::path& run);

/// The reaction of the application between the start of a fault and the start of the next fault.
/// After a message fault, only the copy whose message started the fault is considered.
struct FaultReaction {
    std::vector<std::string> requests = {};  // The APIs that were used, in the order of first use.
    bool has_exited = false;
};
/// Returns the reaction to each fault that started, by the fault's index in the plan.
std::map<std::size_t, FaultReaction> reactions_to_faults(const std::filesystem::path& run);

}  // namespace assize::scenarios
