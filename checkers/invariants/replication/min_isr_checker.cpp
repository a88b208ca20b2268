#include "checkers/invariants/replication/min_isr_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "checkers/core/witness.h"
#include "checkers/invariants/invariant_table.h"
namespace assize::checkers {

void MinIsrChecker::on_event(const Events& event) {
    const auto* changed = event.as<model::ConfigChanged>();
    if (changed && changed->key == "min.insync.replicas") {
        // If the setting was removed, the checker does not know the default and assumes 1.
        const std::int64_t value = std::atoll(changed->value.value_or("1").c_str());
        const std::string topic = changed->resource_type == "topic" ? changed->resource : "";
        std::int64_t& lowest = lowest_.try_emplace(topic, value).first->second;
        lowest = std::min(lowest, value);
    }
    if (!setup_) return;
    with_partition<model::BecameLeader>(shadows_, event, [&](const auto& payload, const auto& log) {
        const std::string name(topic_of(log.label));
        const TopicSetup* topic = setup_->topic_at(payload.broker.value(), name);
        if (!topic) return;
        auto least =
            std::min<std::int64_t>(topic->min_insync_replicas, std::ssize(payload.replicas));
        const auto dynamic = lowest_.find(lowest_.contains(name) ? name : "");
        if (dynamic != lowest_.end()) least = std::min(least, dynamic->second);
        // If the topic was deleted and created again, accept a value as low as 1. The run's
        // configuration describes only the original topic.
        if (shadows_.last_deletion_named(name)) least = std::min<std::int64_t>(least, 1);
        if (payload.min_isr >= least) return;
        violations_.add(Invariant::kMinIsrAsConfigured, about_replica(log.label, payload.broker),
                        fmt::format("min.insync.replicas={}", least),
                        fmt::format("a leader that needs {}", payload.min_isr));
    });
}

}  // namespace assize::checkers
