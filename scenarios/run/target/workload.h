#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "scenarios/plan/faults/group_faults.h"
#include "sim/fiber.h"
#include "sim/time.h"

namespace assize::scenarios {

/// A record on which the application of a group fails.
struct PoisonRecord {
    fault::Poison plan;  // The first failure sets the offset if the scenario does not state it.
    /// Kills the named process as soon as the caller waits, and restarts it after the backoff.
    std::function<void(const std::string&)> crash;
    std::uint64_t failures = 0;
};
using PoisonRecords = std::vector<std::shared_ptr<PoisonRecord>>;

/// A simulated application that uses a Kafka client. When the application's process restarts, the
/// same Workload object is used again.
class Workload {
public:
    virtual ~Workload() = default;

    /// The main function of the application's process.
    virtual void run(sim::Fiber& fiber) = 0;
    /// Asks the application to close its client and to exit. Returns false if the application does
    /// not support this, in which case the caller must kill the process.
    virtual bool shut_down() { return false; }
    /// Returns true if the application has ended permanently, so that no fault may restart it.
    virtual bool has_finished() const { return false; }
    /// Adds a duration, which may be negative, to the processing time of each record. Returns false
    /// if the application does not process records.
    virtual bool slow_down(sim::Duration) { return false; }
};

}  // namespace assize::scenarios
