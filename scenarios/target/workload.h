#pragma once

#include "sim/fiber.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The application that uses a Kafka client, through all incarnations of its process.
class Workload {
public:
    virtual ~Workload() = default;

    /// The main function of its process.
    virtual void run(sim::Fiber& fiber) = 0;
    /// Asks the application to close its client and to end the process. Returns false if it cannot,
    /// and must be killed.
    virtual bool shut_down() { return false; }
    /// Returns true if it has ended for good, so that no fault may start it again.
    virtual bool has_finished() const { return false; }
    /// Adds a duration, which may be negative, to the processing time of each record. Returns false
    /// if it processes none.
    virtual bool slow_down(sim::Duration) { return false; }
};

}  // namespace assize::scenarios
