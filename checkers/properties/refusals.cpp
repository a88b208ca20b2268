#include "checkers/properties/refusals.h"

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

std::optional<std::string> why_timeout_is_refused(const ProducerSetup& producer,
                                                  const RunState& run) {
    const std::string error = run.refused_producers().error_of(producer.name).value_or("");
    const sim::Duration limit = run.setup().cluster.transaction_max_timeout;
    if (producer.transactional_id.empty() || error.empty() || producer.transaction_timeout <= limit)
        return std::nullopt;
    return fmt::format(
        "{} got the error {}: transaction.timeout.ms={} is above transaction.max.timeout.ms={}",
        producer.name, error, sim::whole_ms(producer.transaction_timeout), sim::whole_ms(limit));
}

std::optional<std::string> why_producer_is_refused(const ProducerSetup& producer,
                                                   const RunState& run) {
    const bool still_retries =
        !producer.transactional_id.empty() && run.refused_producers().error_of(producer.name) == "";
    return still_retries ? why_topic_is_missing("__transaction_state", run)
                         : why_timeout_is_refused(producer, run);
}

std::string unreachable_address(std::int32_t broker, const RunConfig& setup) {
    const auto value_of = [&](std::string_view key) {
        std::string list = setup.value_of(KeyOwner::kBrokers, setup.node_name(broker), key);
        std::erase(list, ' ');
        return "," + list + ",";
    };
    const std::string advertised = value_of("advertised.listeners");
    // Clients bootstrap on port 9092, so they receive the addresses of the listener on that port.
    const std::string listeners = value_of("listeners");
    std::string prefix = "://";
    if (const std::size_t port = listeners.find(":9092,"); port != listeners.npos) {
        const std::size_t name = listeners.rfind(',', port);
        prefix.insert(0, listeners.substr(name, listeners.find(':', name) - name));
    }
    const std::size_t entry = advertised.find(prefix);
    if (entry == advertised.npos || setup.has_real_clients) return "";
    const std::size_t start = entry + prefix.size();
    const std::string address = advertised.substr(start, advertised.find(',', start) - start);
    const std::string host = address.substr(0, address.rfind(':'));
    return host.empty() || setup.is_node(host) ? "" : address;
}

std::string unreachable_broker(std::int32_t broker, const RunConfig& setup) {
    const std::string address = unreachable_address(broker, setup);
    if (address.empty()) return "";
    return fmt::format("{}, which advertises the unreachable address {} (advertised.listeners)",
                       setup.node_name(broker), address);
}

}  // namespace assize::checkers
