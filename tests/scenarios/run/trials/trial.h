#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/time.h"

namespace assize::scenarios {

using namespace sim::literals;

/// Faults for a cluster of three brokers and three controllers with short timeouts. Two producers
/// write to the topic "orders" with acks=all and without idempotence, and two consumers read it.
struct Trial {
    /// The start of a scenario file. For each seed, "<1..6>" is replaced by a number in that range,
    /// and "<crash|pause>" by one of the alternatives.
    std::string faults = {};
    sim::Duration lasts;                     // The length of the faults phase.
    std::vector<std::string> settings = {};  // These are written as for `--set`.
    bool has_default_timeouts = false;
    bool may_lose_records = false;  // Even then, each loss must be one that Kafka allows.
};

/// Returns faults with the same keys that start at regular intervals.
std::string repeated(int times, sim::Duration every, std::string_view keys);

/// The operator moves random partitions to other brokers.
inline const std::string kMoves = R"(
[[random_faults]]
kinds = ["reassign"]
every = "1500ms"
)";

using Seeds = std::vector<std::uint64_t>;

/// Returns the seeds of a sweep. The environment variable ASSIZE_SEED sets the first seed, and
/// ASSIZE_SEEDS sets their number.
Seeds sweep_seeds();

/// Runs a trial with each seed. A run passes if its faults take effect, records are acknowledged
/// and delivered, all guarantees hold, and the index files match their logs. A failure shows the
/// scenario and its settings for `assize run`. The first seed runs twice, and must give the same
/// trace both times.
void try_seeds(const Seeds& seeds, const Trial& trial);

}  // namespace assize::scenarios
