#include "tests/conformance/message_json.h"

#include <gtest/gtest.h>

#include "model/wire/messages/fetch.h"
#include "model/wire/messages/metadata.h"
#include "tests/model/wire/any_message.h"

namespace assize::conformance {
namespace {

const MessageLayout& layout(const char* name) {
    return *find_layout(name);
}

std::string error_of(const char* message, const char* json, std::int16_t version) {
    const auto encoded = encode_json(layout(message), Json::parse(json), version);
    return encoded ? "no error" : encoded.error();
}

TEST(MessageJson, every_message_survives_the_way_through_json_in_all_versions) {
    std::vector<std::uint8_t> choices(4000);
    for (std::size_t at = 0; at < choices.size(); ++at) {
        choices[at] = static_cast<std::uint8_t>(at * 167 + at / 256);
    }
    for (const wire::AnyMessage& message : wire::all_messages()) {
        for (std::int16_t version = message.version_min; version <= message.version_max;
             ++version) {
            wire::Filler filler(choices);
            const wire::Recoded original = message.arbitrary(filler, version);
            wire::Reader reader{wire::Bytes(original.bytes)};
            const auto json = decode_json(*find_layout(message.name), reader, version);
            ASSERT_TRUE(json) << message.name << " " << version << to_string(json.error());
            EXPECT_TRUE(reader.at_end());
            const auto bytes = encode_json(*find_layout(message.name), *json, version);
            ASSERT_TRUE(bytes) << bytes.error();
            EXPECT_EQ(*bytes, original.bytes)
                << message.name << " " << version << " " << to_line(*json);
        }
    }
}

TEST(MessageJson, fields_left_out_have_their_defaults) {
    const auto encoded = encode_json(layout("FetchRequest"), Json::object(), 12);
    ASSERT_TRUE(encoded);
    const auto request = wire::decode_whole<wire::FetchRequest>(wire::Bytes(*encoded), 12);
    ASSERT_TRUE(request);
    EXPECT_EQ(*request, wire::FetchRequest());
}

TEST(MessageJson, a_response_has_the_fields_of_its_version_in_their_order) {
    wire::MetadataResponse response;
    response.cluster_id = "c";
    response.brokers.emplace_back().host = "h";
    const auto reported = [&](std::int16_t version) {
        wire::Reader reader{wire::Bytes(wire::encode_whole(response, version))};
        return to_line(*decode_json(layout("MetadataResponse"), reader, version));
    };
    EXPECT_EQ(reported(0), R"({"brokers":[{"nodeId":0,"host":"h","port":0}],"topics":[]})");
    EXPECT_EQ(reported(2), R"({"brokers":[{"nodeId":0,"host":"h","port":0,"rack":null}],)"
                           R"("clusterId":"c","controllerId":-1,"topics":[]})");
}

TEST(MessageJson, tagged_fields_are_told_when_they_differ_from_their_default) {
    wire::FetchResponse response;
    auto& partition = response.responses.emplace_back().partitions.emplace_back();
    const auto reported = [&] {
        wire::Reader reader{wire::Bytes(wire::encode_whole(response, 12))};
        return *decode_json(layout("FetchResponse"), reader, 12);
    };
    EXPECT_EQ(find_at(reported(), "/responses/0/partitions/0/divergingEpoch"), nullptr);
    partition.diverging_epoch.epoch = 3;
    EXPECT_EQ(to_line(*find_at(reported(), "/responses/0/partitions/0/divergingEpoch")),
              R"({"epoch":3,"endOffset":-1})");
}

TEST(MessageJson, a_wrong_body_is_rejected_in_words) {
    EXPECT_EQ(error_of("FetchRequest", R"({"topics":[{"nam":"a"}]})", 12),
              "FetchRequest.topics[0] has no field nam");
    EXPECT_EQ(error_of("FetchRequest", R"({"maxWaitMs":"soon"})", 12),
              "FetchRequest.maxWaitMs: expected a number of 32 bits, not \"soon\"");
    EXPECT_EQ(error_of("FetchRequest", R"({"isolationLevel":128})", 12),
              "FetchRequest.isolationLevel: expected a number of 8 bits, not 128");
    EXPECT_EQ(error_of("FetchRequest", R"({"topics":null})", 12),
              "FetchRequest.topics: expected a list, not null");
}

}  // namespace
}  // namespace assize::conformance
