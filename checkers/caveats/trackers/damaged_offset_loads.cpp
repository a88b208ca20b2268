#include "checkers/caveats/trackers/damaged_offset_loads.h"

namespace assize::checkers {

void DamagedOffsetLoads::on_event(const Events& event) {
    const std::string partition(event.as<model::CoordinatorLoaded>()->partition);
    const LossOracle::PartitionState* state = box_.losses().in_force(partition);
    if (!state || !event.emitter) return;
    for (const std::int32_t broker : state->replicas) {
        const auto process = box_.history().processes.node(model::BrokerId(broker)).process;
        const auto damaged = box_.losses().damaged_at(partition, broker);
        if (damaged && process == event.emitter->process)
            all_.push_back({partition, broker, *damaged, event.id});
    }
}

}  // namespace assize::checkers
