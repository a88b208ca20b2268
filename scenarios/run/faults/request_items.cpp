#include "scenarios/run/faults/request_items.h"

#include <algorithm>
#include <tuple>
#include <type_traits>
#include <utility>

#include "model/wire/messages/add_offsets_to_txn.h"
#include "model/wire/messages/add_partitions_to_txn.h"
#include "model/wire/messages/api_versions.h"
#include "model/wire/messages/consumer_group_describe.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/create_partitions.h"
#include "model/wire/messages/create_topics.h"
#include "model/wire/messages/delete_groups.h"
#include "model/wire/messages/delete_records.h"
#include "model/wire/messages/delete_topics.h"
#include "model/wire/messages/describe_groups.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/messages/find_coordinator.h"
#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/leave_group.h"
#include "model/wire/messages/list_groups.h"
#include "model/wire/messages/list_offsets.h"
#include "model/wire/messages/metadata.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/offset_delete.h"
#include "model/wire/messages/offset_fetch.h"
#include "model/wire/messages/offset_for_leader_epoch.h"
#include "model/wire/messages/produce.h"
#include "model/wire/messages/sync_group.h"
#include "model/wire/messages/txn_offset_commit.h"
#include "model/wire/messages/write_txn_markers.h"

namespace assize::scenarios {

namespace {

namespace wire = model::wire;

using RequestsWithItems = std::tuple<
    wire::ProduceRequest, wire::FetchRequest, wire::ListOffsetsRequest, wire::MetadataRequest,
    wire::OffsetForLeaderEpochRequest, wire::FindCoordinatorRequest, wire::OffsetCommitRequest,
    wire::OffsetFetchRequest, wire::JoinGroupRequest, wire::SyncGroupRequest,
    wire::HeartbeatRequest, wire::LeaveGroupRequest, wire::ConsumerGroupHeartbeatRequest,
    wire::InitProducerIdRequest, wire::AddPartitionsToTxnRequest, wire::AddOffsetsToTxnRequest,
    wire::TxnOffsetCommitRequest, wire::EndTxnRequest, wire::WriteTxnMarkersRequest,
    wire::ApiVersionsRequest, wire::CreateTopicsRequest, wire::CreatePartitionsRequest,
    wire::DeleteTopicsRequest, wire::DeleteRecordsRequest, wire::ListGroupsRequest,
    wire::DescribeGroupsRequest, wire::ConsumerGroupDescribeRequest, wire::DeleteGroupsRequest,
    wire::OffsetDeleteRequest>;

/// Calls `visit` with an empty request of the header's API, if the API is in RequestsWithItems.
template <class Visit>
void visit_request_of(const wire::RequestHeader& header, Visit visit) {
    const auto visit_if_asked = [&]<class Request>(Request& request) {
        if (Request::kApiKey == header.api_key && wire::has_version<Request>(header.api_version))
            visit(request);
    };
    RequestsWithItems requests;
    std::apply([&](auto&... each) { (visit_if_asked(each), ...); }, requests);
}

// --- Kafka's names for the members of messages.

/// Calls `visit` with each list of entries (such as topics or partitions) in a message struct. Some
/// structs have one list for old API versions and another for new versions.
///
/// The second argument of `visit` matters only for a list of strings. It points to the member of
/// RequestItem that such a string belongs in, for example RequestItem::topic.
template <class Node, class Visit>
void for_each_entry_list(Node& node, Visit visit) {
    const auto entries = [&](auto& list) { visit(list, &RequestItem::group); };
    if constexpr (requires { node.groups; }) entries(node.groups);
    if constexpr (requires { node.groups_names; }) entries(node.groups_names);
    if constexpr (requires { node.group_ids; }) entries(node.group_ids);
    if constexpr (requires { node.coordinators; }) entries(node.coordinators);
    if constexpr (requires { node.transactions; }) entries(node.transactions);
    if constexpr (requires { node.markers; }) entries(node.markers);
    if constexpr (requires { node.topics.begin(); }) entries(node.topics);
    if constexpr (requires { *node.topics; }) node.topics ? entries(*node.topics) : void();
    if constexpr (requires { node.topic_data; }) entries(node.topic_data);
    if constexpr (requires { node.v3_and_below_topics; }) entries(node.v3_and_below_topics);
    if constexpr (requires { node.responses; }) entries(node.responses);
    if constexpr (requires { node.results; }) entries(node.results);
    if constexpr (requires { node.topic_results; }) entries(node.topic_results);
    if constexpr (requires { node.results_by_transaction; }) entries(node.results_by_transaction);
    if constexpr (requires { node.results_by_topic_v3_and_below; })
        entries(node.results_by_topic_v3_and_below);
    if constexpr (requires { node.partitions; }) entries(node.partitions);
    if constexpr (requires { node.partition_data; }) entries(node.partition_data);
    if constexpr (requires { node.partition_indexes; }) entries(node.partition_indexes);
    if constexpr (requires { node.partition_responses; }) entries(node.partition_responses);
    if constexpr (requires { node.results_by_partition; }) entries(node.results_by_partition);
    if constexpr (requires { node.topic_names; }) visit(node.topic_names, &RequestItem::topic);
    if constexpr (requires { node.coordinator_keys; })
        visit(node.coordinator_keys, &RequestItem::coordinator_key);
}

/// Calls `visit` for each identifying member of `node`, such as `group_id`. The arguments are that
/// member and the corresponding member of `item`.
template <class Node, class Item, class Visit>
void for_each_entry_key(Node& node, Item& item, Visit visit) {
    if constexpr (requires { node.group_id; }) visit(node.group_id, item.group);
    if constexpr (requires { node.transactional_id; })
        visit(node.transactional_id, item.transactional_id);
    if constexpr (requires { node.v3_and_below_transactional_id; })
        visit(node.v3_and_below_transactional_id, item.transactional_id);
    if constexpr (requires { node.key; }) visit(node.key, item.coordinator_key);
    if constexpr (requires { node.name; }) visit(node.name, item.topic);
    if constexpr (requires { node.topic; }) visit(node.topic, item.topic);
    if constexpr (requires { node.topic_id; }) visit(node.topic_id, item.topic_id);
    if constexpr (requires { node.index; }) visit(node.index, item.partition);
    if constexpr (requires { node.partition; }) visit(node.partition, item.partition);
    if constexpr (requires { node.partition_index; }) visit(node.partition_index, item.partition);
    if constexpr (requires { node.producer_id, node.topics; })
        visit(node.producer_id, item.producer_id);
}

/// Sets the error code of a struct, and clears its result fields as Kafka does. Returns the
/// previous error code.
template <class Node>
wire::ErrorCode set_error_in(Node& node, wire::ErrorCode error) {
    if constexpr (requires { node.base_offset; }) node.base_offset = -1;
    if constexpr (requires { node.high_watermark; }) node.high_watermark = -1;
    if constexpr (requires { node.low_watermark; }) node.low_watermark = -1;
    if constexpr (requires { node.committed_offset; }) node.committed_offset = -1;
    if constexpr (requires { node.node_id, node.port; }) node.node_id = node.port = -1;
    if constexpr (requires { node.records; }) node.records.emplace();
    if constexpr (requires { node.partition_error_code; }) {
        return std::exchange(node.partition_error_code, error);
    } else if constexpr (
        requires { node.error_code; } && !requires { node.results_by_transaction; }) {
        return std::exchange(node.error_code, error);
    }
    return wire::ErrorCode::kNone;
}

// --- Trees of entries.

/// Removes from `node` the items for which `takes` returns true, and then the entries that have
/// become empty. `item` holds the names of the entries around `node`, such as the topic of a
/// partition. Returns true if nothing is left of `node`.
template <class Node, class Takes>
bool take_items(Node& node, RequestItem item, const Takes& takes) {
    for_each_entry_key(node, item, [](const auto& member, auto& key) { key = member; });
    bool has_entries = false;
    bool has_rest = false;
    for_each_entry_list(node, [&]<class Entry>(std::vector<Entry>& list, auto meaning) {
        has_entries |= !list.empty();
        std::vector<Entry> rest;
        for (Entry& entry : list) {
            RequestItem inner = item;
            if constexpr (std::is_same_v<Entry, std::int32_t>) inner.partition = entry;
            if constexpr (std::is_same_v<Entry, std::string>) inner.*meaning = entry;
            if (!take_items(entry, std::move(inner), takes)) rest.push_back(std::move(entry));
        }
        list = std::move(rest);
        has_rest |= !list.empty();
    });
    return has_entries ? !has_rest : takes(std::move(item));
}

/// Finds the entry for `item` in `list`, or adds the entry if it is missing, and returns it.
/// Returns null if `item` does not belong in this type of list. For example, an item without a
/// group does not belong in a list of groups.
template <class Entry>
Entry* entry_for(std::vector<Entry>& list, const RequestItem& item) {
    Entry added{};
    bool is_named = false;
    for_each_entry_key(added, item, [&](auto& member, const auto& key) {
        if (key) member = *key;
        is_named |= key.has_value();
    });
    if (!is_named) return nullptr;
    const auto found = std::ranges::find_if(list, [&](const Entry& entry) {
        bool is_it = true;
        for_each_entry_key(entry, item, [&](const auto& member, const auto& key) {
            is_it &= !key || member == *key;
        });
        return is_it;
    });
    return found == list.end() ? &list.emplace_back(std::move(added)) : &*found;
}

/// Sets the error of an item, and returns the item's previous error. A response may have separate
/// lists for old and new API versions. The item is put into all of these lists, and encode() later
/// writes only the list for the requested version.
template <class Node>
wire::ErrorCode put_error(Node& node, const RequestItem& item, fault::ApiError error) {
    auto earlier = wire::ErrorCode::kNone;
    bool is_innermost = true;
    for_each_entry_list(node, [&](auto& list, auto) {
        auto* entry = entry_for(list, item);
        if (!entry) return;
        is_innermost = false;
        const wire::ErrorCode inner = put_error(*entry, item, error);
        if (!is_error(earlier)) earlier = inner;
    });
    if (!is_innermost && error.concerns_topic) return earlier;
    const wire::ErrorCode own = set_error_in(node, error.code);
    if (!is_innermost) return earlier;
    node = Node{};
    set_error_in(node, error.code);
    for_each_entry_key(node, item, [](auto& member, const auto& key) {
        if (key) member = *key;
    });
    return own;
}

}  // namespace

SplitRequest split_request(const wire::RequestHeader& header, wire::Reader body,
                           const std::function<bool(const RequestItem&)>& takes) {
    SplitRequest split;
    visit_request_of(header, [&](auto& request) {
        decode_into(request, header.api_version, body);
        if (!body.ok()) return;
        split.has_rest = !take_items(request, {}, [&](RequestItem item) {
            if (item.topic_id && item.topic_id->is_zero()) item.topic_id.reset();
            if (item.topic_id) item.topic.reset();
            if constexpr (requires { request.key_type; }) {
                (request.key_type == 1 ? item.transactional_id : item.group) = item.coordinator_key;
            }
            if (!takes(item)) return false;
            split.taken.push_back(std::move(item));
            return true;
        });
        if (!split.taken.empty()) split.rest = wire::encode_whole(request, header.api_version);
    });
    return split;
}

ResponseWithErrors with_errors(const model::rpc::RequestContext& context,
                               std::vector<std::byte> frame, const std::vector<RequestItem>& items,
                               fault::ApiError error, sim::Duration throttle) {
    const std::int64_t throttle_ms = std::min<std::int64_t>(sim::whole_ms(throttle), INT32_MAX);
    const wire::RequestHeader& header = context.header;
    ResponseWithErrors made{model::rpc::HandlerResult::none(), {}};
    visit_request_of(header, [&]<class Request>(const Request&) {
        typename Request::Response response;
        if (!frame.empty()) {
            wire::Reader reader(wire::Bytes(std::move(frame)).slice(wire::kFramePrefixSize));
            std::ignore = decode_response_header(reader, header.api_key, header.api_version);
            decode_into(response, header.api_version, reader);
            INVARIANT(reader.ok(), "a broker's response can be decoded");
        }
        for (const RequestItem& item : items)
            made.replaced.push_back(put_error(response, item, error));
        if constexpr (requires { response.throttle_time_ms; }) {
            if (throttle_ms > 0) response.throttle_time_ms = static_cast<std::int32_t>(throttle_ms);
        }
        made.result = model::rpc::HandlerResult::with(context, response);
    });
    return made;
}

}  // namespace assize::scenarios
