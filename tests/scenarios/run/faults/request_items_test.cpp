#include "scenarios/run/faults/request_items.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <vector>

#include "model/wire/messages/add_partitions_to_txn.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/messages/find_coordinator.h"
#include "model/wire/messages/offset_fetch.h"
#include "model/wire/messages/produce.h"
#include "sim/random.h"
#include "tests/model/wire/any_message.h"

namespace assize::scenarios {
namespace {

using namespace model::wire;

model::rpc::RequestContext context_of(ApiKey api, std::int16_t version) {
    return {.header = {api, version, 1, "client"},
            .peer = {sim::HostId(0), sim::Port(1)},
            .message = {},
            .size_bytes = 0};
}

bool any_item(const RequestItem&) {
    return true;
}

template <class Request>
SplitRequest split(const Request& request, std::int16_t version,
                   const std::function<bool(const RequestItem&)>& takes = any_item) {
    return split_request(context_of(Request::kApiKey, version).header,
                         Reader(Bytes(encode_whole(request, version))), takes);
}

Bytes body_of(ResponseWithErrors& response, ApiKey api, std::int16_t version) {
    const Bytes frame = Bytes(response.result.take_frame()).slice(kFramePrefixSize);
    Reader reader(frame);
    EXPECT_TRUE(decode_response_header(reader, api, version));
    return frame.slice(reader.position());
}

template <class Request>
std::optional<std::string> id_of(const Request& request, std::int16_t version) {
    return split(request, version).taken.at(0).transactional_id;
}

TEST(RequestItems, have_the_transactional_id_in_each_version_of_a_request) {
    EXPECT_EQ(id_of(EndTxnRequest{.transactional_id = "payments"}, 0), "payments");
    EXPECT_EQ(id_of(EndTxnRequest{.transactional_id = "payments"}, 5), "payments");
    EXPECT_EQ(id_of(AddPartitionsToTxnRequest{.v3_and_below_transactional_id = "payments"}, 3),
              "payments");
    EXPECT_EQ(
        id_of(AddPartitionsToTxnRequest{.transactions = {{.transactional_id = "payments"}}}, 5),
        "payments");
    EXPECT_EQ(id_of(FindCoordinatorRequest{.key = "payments", .key_type = 1}, 3), "payments");
    EXPECT_EQ(id_of(FindCoordinatorRequest{.key_type = 1, .coordinator_keys = {"payments"}}, 4),
              "payments");
    EXPECT_EQ(id_of(FindCoordinatorRequest{.key = "a group"}, 3), std::nullopt);
    EXPECT_EQ(id_of(ProduceRequest{}, 12), std::nullopt);
    EXPECT_EQ(id_of(FetchRequest{}, 17), std::nullopt);
}

TEST(RequestItems, are_none_in_a_request_that_cannot_be_decoded) {
    EXPECT_TRUE(split_request(context_of(ApiKey::kEndTxn, 5).header, Reader(Bytes()), any_item)
                    .taken.empty());
    EXPECT_TRUE(split_request(context_of(ApiKey::kEndTxn, 99).header, Reader(Bytes()), any_item)
                    .taken.empty());
}

TEST(RequestItems, of_one_group_get_the_error_and_the_other_group_keeps_its_offsets) {
    const OffsetFetchRequest::Group::Topic orders{.name = "orders", .partition_indexes = {0, 1}};
    const OffsetFetchRequest::Group billing{.group_id = "billing", .topics = std::vector{orders}};
    const OffsetFetchRequest::Group audit{.group_id = "audit", .topics = std::vector{orders}};
    const SplitRequest parts =
        split(OffsetFetchRequest{.groups = {billing, audit}}, 9,
              [](const RequestItem& item) { return item.group == "billing"; });
    EXPECT_EQ(parts.taken.size(), 2u);
    EXPECT_TRUE(parts.has_rest);
    EXPECT_EQ(parts.rest, encode_whole(OffsetFetchRequest{.groups = {audit}}, 9));

    const OffsetFetchResponse real{
        .groups = {{.group_id = "audit",
                    .topics = {{.name = "orders", .partitions = {{.committed_offset = 7}}}}}}};
    auto made = with_errors(context_of(ApiKey::kOffsetFetch, 9), encode_response(1, 9, real),
                            parts.taken, {ErrorCode::kNotCoordinator, false});
    const auto response =
        decode_whole<OffsetFetchResponse>(body_of(made, ApiKey::kOffsetFetch, 9), 9);
    ASSERT_EQ(response->groups.size(), 2u);
    EXPECT_EQ(response->groups[0], real.groups[0]);
    EXPECT_EQ(response->groups[1].group_id, "billing");
    EXPECT_EQ(response->groups[1].error_code, ErrorCode::kNotCoordinator);
}

TEST(RequestItems, that_a_response_has_lose_their_results) {
    const model::Uuid id(1, 2);
    const SplitRequest parts = split(
        FetchRequest{
            .topics = {{.topic_id = id, .partitions = {{.partition = 0}, {.partition = 1}}}}},
        17, [](const RequestItem& item) { return item.partition == 1; });
    FetchResponse real{.responses = {{.topic_id = id}}};
    for (const std::int32_t index : {0, 1}) {
        real.responses[0].partitions.push_back(
            {.partition_index = index,
             .high_watermark = 5,
             .records = Bytes::copy_of(std::string_view("records"))});
    }
    auto made = with_errors(context_of(ApiKey::kFetch, 17), encode_response(1, 17, real),
                            parts.taken, {ErrorCode::kOffsetOutOfRange, true});
    EXPECT_EQ(made.replaced, std::vector{ErrorCode::kNone});
    real.responses[0].partitions[1] = {.partition_index = 1,
                                       .error_code = ErrorCode::kOffsetOutOfRange,
                                       .high_watermark = -1,
                                       .records = Bytes()};
    EXPECT_EQ(*decode_whole<FetchResponse>(body_of(made, ApiKey::kFetch, 17), 17), real);
}

/// Returns the items of the first arbitrary request with names for all selectors of its API.
std::vector<RequestItem> items_with_selectors(const fault::ApiErrors& api, std::int16_t version) {
    const auto is_whole = [&](const RequestItem& item) {
        const bool has_owner = item.group || item.transactional_id;
        return api.has_selector("topic") == (item.topic || item.topic_id) &&
               api.has_selector("partition") == item.partition.has_value() &&
               has_owner == (api.has_selector("group") || api.has_selector("transactional_id"));
    };
    const AnyMessage& request =
        *find_message(AnyMessage::Kind::kRequest, static_cast<std::int16_t>(api.api));
    sim::Random random(1);
    for (int attempt = 0; attempt < 100; ++attempt) {
        std::vector<std::uint8_t> choices(400);
        for (std::uint8_t& each : choices) each = static_cast<std::uint8_t>(random.below(250));
        Filler filler(choices);
        const Reader body(Bytes(request.arbitrary(filler, version).bytes));
        const SplitRequest parts =
            split_request(context_of(api.api, version).header, body, is_whole);
        if (!parts.taken.empty()) return parts.taken;
    }
    return {};
}

TEST(RequestItems, get_each_error_of_their_api_in_each_of_its_versions) {
    for (const fault::ApiErrors& api : fault::all_api_errors()) {
        const AnyMessage& type =
            *find_message(AnyMessage::Kind::kResponse, static_cast<std::int16_t>(api.api));
        const VersionRange offered = *find_api(api.api)->offered;
        for (std::int16_t version = offered.min; version <= offered.max; ++version) {
            SCOPED_TRACE(std::string(type.name) + " " + std::to_string(version));
            const std::vector<RequestItem> items = items_with_selectors(api, version);
            ASSERT_FALSE(items.empty());
            for (const std::string_view error : api.names()) {
                auto made = with_errors(context_of(api.api, version), {}, items, *api.find(error));
                const auto response = type.decode(body_of(made, api.api, version), version);
                ASSERT_TRUE(response);
                EXPECT_NE(response->text.find(error), std::string::npos) << response->text;
            }
        }
    }
}

}  // namespace
}  // namespace assize::scenarios
