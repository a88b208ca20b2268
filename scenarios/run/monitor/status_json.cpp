#include "scenarios/run/monitor/status_json.h"

#include <nlohmann/json.hpp>
#include <span>

#include "model/metadata/topic_name.h"
#include "model/wire/bytes.h"
#include "reports/json/json_text.h"
#include "sim/unicode.h"

namespace assize::scenarios::monitor {

namespace {

using Json = nlohmann::ordered_json;

template <class T>
Json value_json(const T& value) {
    return value;
}
template <class Tag, class Rep>
Json value_json(sim::Id<Tag, Rep> id) {
    return id.value();
}
Json value_json(const model::TopicPartition& partition) {
    return {{"topic", partition.topic}, {"partition", partition.partition}};
}
Json value_json(const ShownBytes& bytes) {
    const bool is_cut = bytes.first.size() < bytes.size;
    std::string_view text = bytes.first;
    // The size limit may have cut the last UTF-8 character in half. Remove its remaining bytes.
    for (int i = 0; is_cut && i < 3 && !sim::is_utf8(text); ++i) text.remove_suffix(1);
    Json json = sim::is_utf8(text)
                    ? Json{{"text", text}}
                    : Json{{"hex", model::wire::to_hex(std::as_bytes(std::span(bytes.first)))}};
    json["bytes"] = bytes.size;
    json["truncated"] = is_cut;
    return json;
}
template <class T>
Json value_json(const std::optional<T>& value) {
    return value ? value_json(*value) : Json();
}
template <class T, class Convert>
Json array_json(const std::vector<T>& all, Convert convert) {
    Json array = Json::array();
    for (const T& each : all) array.push_back(convert(each));
    return array;
}
template <class T>
Json value_json(const std::vector<T>& all) {
    return array_json(all, [](const T& each) { return value_json(each); });
}

Json client_json(const ClientStatus& client) {
    return {{"name", client.name}, {"state", client.state}, {"acks", value_json(client.acks)}};
}

Json node_json(const NodeStatus& node) {
    return {{"name", node.name},
            {"state", node.state},
            {"id", value_json(node.id)},
            {"roles", value_json(node.roles)},
            {"rack", value_json(node.rack)},
            {"address", value_json(node.address)},
            {"fenced", value_json(node.fenced)},
            {"active_controller", node.is_active_controller},
            {"zookeeper_leader", node.is_zookeeper_leader}};
}

Json link_json(const BlockedLink& link) {
    return {{"from", link.from}, {"to", link.to}, {"state", link.state}};
}

Json partition_json(const PartitionStatus& partition) {
    return {{"partition", partition.index},
            {"leader", value_json(partition.leader)},
            {"leader_epoch", partition.leader_epoch.value()},
            {"replicas", value_json(partition.replicas)},
            {"isr", value_json(partition.isr)},
            {"elr", value_json(partition.elr)},
            {"log_start", value_json(partition.log_start)},
            {"high_watermark", value_json(partition.high_watermark)},
            {"last_stable_offset", value_json(partition.last_stable_offset)},
            {"log_ends", value_json(partition.log_ends)}};
}

Json topic_json(const TopicStatus& topic) {
    return {{"name", topic.name},
            {"internal", model::metadata::is_internal_topic(topic.name)},
            {"config", topic.settings},
            {"min_insync_replicas", value_json(topic.min_insync_replicas)},
            {"partitions", array_json(topic.partitions, partition_json)}};
}

Json member_json(const MemberStatus& member) {
    return {{"id", member.id},
            {"client_id", member.client_id},
            {"assignment", value_json(member.assignment)}};
}

Json offset_json(const GroupOffset& offset) {
    Json json = value_json(offset.partition);
    json["committed"] = offset.committed.value();
    json["lag"] = value_json(offset.lag);
    return json;
}

Json group_json(const GroupStatus& group) {
    std::int64_t lag = 0;
    for (const GroupOffset& offset : group.offsets) lag += offset.lag.value_or(0);
    return {{"name", group.name},
            {"protocol", group.protocol},
            {"state", group.state},
            {"coordinator", group.coordinator.value()},
            {"lag", lag},
            {"members", array_json(group.members, member_json)},
            {"offsets", array_json(group.offsets, offset_json)}};
}

Json transaction_json(const TransactionStatus& transaction) {
    return {{"transactional_id", transaction.transactional_id},
            {"state", transaction.state},
            {"coordinator", transaction.coordinator.value()},
            {"producer_id", transaction.producer_id},
            {"producer_epoch", transaction.producer_epoch},
            {"open_ms", transaction.open_ms},
            {"timeout_ms", transaction.timeout_ms},
            {"partitions", value_json(transaction.partitions)}};
}

Json record_json(const ShownRecord& record) {
    const auto header_json = [](const auto& header) {
        return Json{{"key", value_json(header.first)}, {"value", value_json(header.second)}};
    };
    return {{"offset", record.offset.value()},
            {"timestamp_ms", record.timestamp_ms},
            {"key", value_json(record.key)},
            {"value", value_json(record.value)},
            {"headers", array_json(record.headers, header_json)},
            {"header_count", record.header_count},
            {"compression", record.compression},
            {"transactional", record.is_transactional},
            {"control", value_json(record.control)}};
}

}  // namespace

std::string to_json(const ClusterStatus& status) {
    return reports::json_text(
        {{"now_ns", status.now.since_origin().nanoseconds()},
         {"metadata_from", value_json(status.metadata_from)},
         {"nodes", array_json(status.nodes, node_json)},
         {"clients", array_json(status.clients, client_json)},
         {"blocked_links", array_json(status.blocked_links, link_json)},
         {"topics", array_json(status.topics, topic_json)},
         {"groups", array_json(status.groups, group_json)},
         {"transactions", array_json(status.transactions, transaction_json)}});
}

std::string to_json(const LastRecords& last) {
    return reports::json_text({{"broker", last.broker.value()},
                               {"high_watermark", last.high_watermark.value()},
                               {"stopped", value_json(last.stopped)},
                               {"records", array_json(last.records, record_json)}});
}

}  // namespace assize::scenarios::monitor
