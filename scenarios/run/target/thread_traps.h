#pragma once

#include <memory>
#include <string>
#include <vector>

#include "scenarios/plan/faults/kafka_faults.h"
#include "sim/result.h"

namespace assize::scenarios {

/// A trap for a thread in Kafka's own code. The destructor lets the thread continue.
class ThreadTrap {
public:
    struct Held {
        std::string process;
        std::string thread;
        std::string place;  // See real::CodePlace::in_words().
    };

    virtual ~ThreadTrap() = default;
    /// Fails: No thread has made the visit yet. The message says how many visits there were.
    virtual sim::Result<Held, std::string> held() = 0;
};

/// The JVMs of a run, if their jars are rewritten (scenarios/kafka/hooks/).
class ThreadTraps {
public:
    /// Sets a trap in these processes. It also applies after their restarts.
    /// Fails: Kafka has no such place, or there are too many traps.
    virtual sim::Result<std::unique_ptr<ThreadTrap>, std::string> set(
        const fault::StallThread& fault, const std::vector<std::string>& processes) = 0;

protected:
    ~ThreadTraps() = default;
};

}  // namespace assize::scenarios
