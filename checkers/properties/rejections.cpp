#include "checkers/properties/rejections.h"

#include <fmt/format.h>

#include <algorithm>

namespace assize::checkers {

std::optional<std::string> why_topic_is_missing(std::string_view topic, const RunState& run) {
    const TopicSetup* setup = run.setup().topic(topic);
    if (!setup || run.losses().in_force(fmt::format("{}-0", topic))) return std::nullopt;
    const auto running = std::ranges::count_if(run.setup().nodes, [&](const NodeSetup& node) {
        return node.is_broker && run.is_running(node.id);
    });
    if (running >= setup->replication_factor) return std::nullopt;
    return fmt::format(
        "{} cannot be created: {}.replication.factor={}, and only {} of the brokers run", topic,
        topic == "__consumer_offsets" ? "offsets.topic" : "transaction.state.log",
        setup->replication_factor, running);
}

std::optional<std::string> why_timeout_is_rejected(const ProducerSetup& producer,
                                                   const RunState& run) {
    const std::string error = run.rejected_producers().error_of(producer.name).value_or("");
    const sim::Duration limit = run.setup().cluster.transaction_max_timeout;
    if (producer.transactional_id.empty() || error.empty() || producer.transaction_timeout <= limit)
        return std::nullopt;
    return fmt::format(
        "{} got the error {}: transaction.timeout.ms={} is above transaction.max.timeout.ms={}",
        producer.name, error, sim::whole_ms(producer.transaction_timeout), sim::whole_ms(limit));
}

std::optional<std::string> why_producer_is_rejected(const ProducerSetup& producer,
                                                    const RunState& run) {
    const bool still_retries = !producer.transactional_id.empty() &&
                               run.rejected_producers().error_of(producer.name) == "";
    return still_retries ? why_topic_is_missing("__transaction_state", run)
                         : why_timeout_is_rejected(producer, run);
}

}  // namespace assize::checkers
