#include "scenarios/run/drain.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

constexpr sim::Duration kBetweenLooks = 200_ms;

}  // namespace

Drain::Drain(World& world, Operator& by, const Workloads& workload)
    : world_(world), workload_(workload) {
    by.begin([this](sim::Fiber& fiber, model::client::Admin& admin) {
        std::optional<Workloads::Ends> before;
        while (!done_ && !stopped_) {
            const auto ends = ask_for_ends(fiber, admin);
            done_ = ends && ends == before && workload_.pipelines_have_read(*ends);
            before = ends;
            fiber.sleep(kBetweenLooks);
        }
    });
}

/// Returns nothing if a leader does not respond. Omits partitions without a leader.
std::optional<Workloads::Ends> Drain::ask_for_ends(sim::Fiber& fiber, model::client::Admin& admin) {
    Workloads::Ends ends;
    for (const model::TopicPartition& partition : world_.partitions()) {
        const auto* state = world_.registration(partition);
        if (!state || !state->leader) continue;
        const auto end = admin.end_offset(fiber, partition);
        if (!end) return std::nullopt;
        ends.emplace(partition, *end);
    }
    return ends;
}

}  // namespace assize::scenarios
