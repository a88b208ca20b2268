#pragma once

#include <cstdint>

#include "scenarios/target/workload.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The application that sends the records of a ProducerPlan.
class SendingWorkload : public Workload {
public:
    /// Stops sending records of the plan.
    virtual void stop() = 0;
    /// Returns true if no send is in progress and none will follow.
    virtual bool is_done() const = 0;
    virtual std::int64_t acknowledged() const = 0;
    /// Returns the longest time until a record is acknowledged or fails.
    virtual sim::Duration longest_send() const = 0;
};

}  // namespace assize::scenarios
