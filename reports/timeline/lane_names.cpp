#include "reports/timeline/lane_names.h"

#include "model/events.h"
#include "reports/timeline/cause_rules.h"

namespace assize::reports {

namespace {

constexpr std::string_view kGroupLane = "group ";
constexpr std::string_view kTransactionLane = "transaction ";
constexpr std::string_view kPartitionLane = "partition ";

bool is_broker(std::string_view process) {
    return model::role_of_process(process) == model::ProcessRole::kBroker;
}

}  // namespace

std::string LaneNames::of_group(std::string_view group) {
    return std::string(kGroupLane).append(group);
}

std::string LaneNames::of_transaction(std::string_view transactional_id) {
    return std::string(kTransactionLane).append(transactional_id);
}

std::string LaneNames::of_partition(std::string_view partition) {
    return std::string(kPartitionLane).append(partition);
}

Timeline::Role LaneNames::role_of(std::string_view lane) {
    if (model::role_of_process(lane) == model::ProcessRole::kController)
        return Timeline::Role::kController;
    if (model::role_of_process(lane) == model::ProcessRole::kZooKeeper)
        return Timeline::Role::kZooKeeper;
    if (is_broker(lane)) return Timeline::Role::kBroker;
    if (lane.starts_with(kGroupLane)) return Timeline::Role::kGroup;
    if (lane.starts_with(kTransactionLane)) return Timeline::Role::kTransaction;
    if (lane.starts_with(kPartitionLane)) return Timeline::Role::kPartition;
    return Timeline::Role::kClient;
}

std::string LaneNames::head_of(std::string_view lane) {
    if (role_of(lane) == Timeline::Role::kPartition) lane.remove_prefix(kPartitionLane.size());
    return std::string(lane);
}

std::string LaneNames::of(std::size_t index) const {
    const std::string_view process = sources_.log.process_of(index);
    if (is_broker(process)) return of_broker(index, process);
    if (!process.empty()) return std::string(process);
    const auto& hosts = sources_.describer.hosts();
    return sim::value_or(hosts, sources_.log.number(index, "host").value_or(-1), "");
}

std::string LaneNames::of_broker(std::size_t index, std::string_view broker) const {
    const EventLog& log = sources_.log;
    if (const auto group = log.text(index, "group")) return of_group(*group);
    if (const auto api = log.text(index, "api")) {
        const std::int64_t peer = log.number(index, "peer").value_or(-1);
        return end_of(*api, broker, sources_.describer.host_name(peer));
    }
    if (const auto partition = partition_served(index); !partition.empty()) {
        return of_partition(partition);
    }
    const auto id = log.text(index, "transactional_id");
    return id && sources_.focus.has_transaction(*id) ? of_transaction(*id) : std::string(broker);
}

// If the event is shown on the lane of a partition, returns the partition's name. Otherwise returns
// an empty string.
std::string_view LaneNames::partition_served(std::size_t index) const {
    const EventLog& log = sources_.log;
    if (!sources_.focus.names_transactions() || !sources_.messages.is_by_leader(index)) return "";
    std::string_view partition = log.text(index, "partition").value_or("");
    for (const EventLog::Subject& subject : log.subjects_of(index)) {
        if (partition.empty() && log.text(subject.kind) == "records") {
            partition = log.text(subject.name);
        }
    }
    return partition.starts_with("__") ? "" : partition;
}

// --- Senders and receivers of messages.

std::string LaneNames::sender_of(const Message& message, std::size_t index) const {
    const bool from_lane = is_broker(message.from) && sources_.focus.names_transactions();
    if (from_lane && message.api == "WriteTxnMarkers") {
        const std::string_view id = sources_.describer.producers().transactional_id_of(index);
        if (sources_.focus.has_transaction(id)) return of_transaction(id);
    }
    if (from_lane && (message.api == "Produce" || message.api == "Fetch")) {
        const std::string partition = sources_.describer.partition_of(index);
        if (!partition.empty() && !partition.starts_with("__")) return of_partition(partition);
    }
    return sender_of(message);
}

std::string LaneNames::sender_of(const Message& message) const {
    return end_of(message.api, message.from, message.to);
}

std::string LaneNames::receiver_of(const Message& message) const {
    return end_of(message.api, message.to, message.from);
}

std::string LaneNames::end_of(std::string_view api, std::string_view end,
                              std::string_view other) const {
    if (!is_broker(end)) return std::string(end);
    if (is_group_api(api)) {
        const std::string_view group = sources_.groups.group_of(other);
        if (!group.empty()) return of_group(group);
    }
    if (is_transaction_api(api)) {
        const std::string_view id = sources_.describer.producers().transactional_id_in(other);
        if (sources_.focus.has_transaction(id)) return of_transaction(id);
    }
    return std::string(end);
}

}  // namespace assize::reports
