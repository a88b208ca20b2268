#include "scenarios/kafka/proxy/old_versions.h"

#include "model/wire/big_endian.h"
#include "model/wire/frame.h"
#include "model/wire/messages/offset_fetch.h"
#include "scenarios/kafka/traffic/frames.h"
#include "scenarios/plan/kafka_release.h"

namespace assize::scenarios::real {
namespace {

using model::wire::ApiKey;

struct OlderVersion {
    ApiKey api;
    std::int16_t sent;
    int since_minor;       // Kafka 3.MINOR is the first release that has the version `sent`.
    std::int16_t instead;  // Kafka 3.5 has this version.
};

/// Except for OffsetFetch, the newer versions add only error codes and tagged fields.
constexpr OlderVersion kOlderVersions[] = {
    {ApiKey::kProduce, 11, 8, 9},        {ApiKey::kFetch, 17, 9, 15},
    {ApiKey::kOffsetCommit, 9, 7, 8},    {ApiKey::kOffsetFetch, 9, 7, 8},
    {ApiKey::kApiVersions, 4, 9, 3},     {ApiKey::kInitProducerId, 5, 8, 4},
    {ApiKey::kAddOffsetsToTxn, 4, 8, 3}, {ApiKey::kEndTxn, 4, 8, 3},
    {ApiKey::kTxnOffsetCommit, 4, 8, 3}};

}  // namespace

void lower_request_version(const std::string& version, std::vector<std::byte>& frame) {
    namespace wire = model::wire;
    const auto asked = wire::peek_request(frame);
    for (const OlderVersion& row : kOlderVersions) {
        if (!asked || asked->api_key != row.api || asked->api_version != row.sent) continue;
        if (is_release_at_least(version, 3, row.since_minor)) return;
        // The version follows the size of the frame and the API key.
        if (row.api != ApiKey::kOffsetFetch)
            return wire::store_big_endian(&frame[wire::kFramePrefixSize + 2], row.instead);
        const RequestFrame sent(wire::Bytes::copy_of(frame));
        const auto request = sent.as<wire::OffsetFetchRequest>();
        if (!request) return;
        auto header = sent.header();
        header->api_version = row.instead;
        frame = wire::encode_request(*header, *request);
    }
}

}  // namespace assize::scenarios::real
