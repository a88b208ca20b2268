#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>

#include "tests/model/rpc/world.h"

namespace assize::model::rpc {
namespace {

using Bytes = std::vector<std::byte>;

// Flips up to three bytes, and may truncate or extend the end. The first `intact` bytes stay.
Bytes spoiled(Bytes frame, std::size_t intact) {
    const auto flips = *rc::gen::inRange(0, 4);
    for (int i = 0; i < flips; ++i) {
        frame[*rc::gen::inRange(intact, frame.size())] ^=
            static_cast<std::byte>(*rc::gen::inRange(1, 256));
    }
    if (*rc::gen::arbitrary<bool>()) frame.resize(*rc::gen::inRange(intact + 1, frame.size() + 8));
    return frame;
}

Bytes spoiled_request() {
    const wire::RequestHeader header{.api_key = wire::ApiKey::kMetadata,
                                     .api_version = kVersion,
                                     .correlation_id = 1,
                                     .client_id = "raw"};
    return spoiled(wire::encode_request(header, ask("orders")), 0);
}

// Returns a damaged response to a client's first request. The size and the correlation id are
// correct, so the frame always reaches the decoder.
Bytes spoiled_response() {
    wire::MetadataResponse response;
    response.brokers.emplace_back();
    response.topics.emplace_back().name = "orders";
    response.topics.back().partitions.emplace_back();
    Bytes frame = spoiled(wire::encode_response(0, kVersion, response),
                          wire::kFramePrefixSize + sizeof(std::int32_t));
    wire::Writer prefix(wire::kFramePrefixSize);
    wire::encode_frame_prefix(frame.size() - wire::kFramePrefixSize, prefix);
    std::ranges::copy(prefix.take(), frame.begin());
    return frame;
}

Bytes any_bytes() {
    Bytes bytes;
    for (const auto byte : *rc::gen::nonEmpty<std::vector<std::uint8_t>>()) {
        bytes.push_back(static_cast<std::byte>(byte));
    }
    return bytes;
}

RC_GTEST_PROP(Garbage, harms_no_server, ()) {
    World world;
    world.serve();
    std::vector<Bytes> frames;
    const auto count = *rc::gen::inRange(1, 5);
    for (int i = 0; i < count; ++i) {
        frames.push_back(*rc::gen::arbitrary<bool>() ? spoiled_request() : any_bytes());
    }
    world.a.start("garbage", [&](sim::Fiber& fiber) {
        for (Bytes& frame : frames) {
            auto connection = world.sim.network().connect(fiber, world.server);
            if (!connection) return;
            (void)connection->send(fiber, std::move(frame));
            (void)connection->receive(fiber, 1 << 20, fiber.after(100_ms));
        }
    });
    world.sim.run_for(10_s);
    std::string response;
    world.use([&](sim::Fiber& fiber, Client& client) { response = asked(fiber, client, "well"); });
    world.sim.run_for(1_s);
    RC_ASSERT(response == "well");
}

// Returns the result of a call to a server that responds with `bytes`, in the form of text_of().
std::string result_of_response(Bytes bytes) {
    World world;
    world.b.start("liar", [&](sim::Fiber& fiber) {
        auto listener = world.sim.network().listen(fiber, kBrokerPort);
        auto connection = listener->accept(fiber);
        (void)connection->receive(fiber, 1000);
        (void)connection->send(fiber, std::move(bytes));
        fiber.sleep(1_s);
    });
    std::string result = "the call did not return";
    world.use([&](sim::Fiber& fiber, Client& client) { result = asked(fiber, client, "x"); });
    world.sim.run_for(10_s);
    return result;
}

RC_GTEST_PROP(Garbage, without_a_frame_fails_the_call_of_a_client, ()) {
    RC_ASSERT(result_of_response(any_bytes()).starts_with('<'));
}

RC_GTEST_PROP(Garbage, in_a_frame_is_decoded_or_rejected_by_a_client, ()) {
    const Bytes frame = spoiled_response();
    const auto decoded =
        wire::decode_response_frame<wire::MetadataResponse>(wire::Bytes(Bytes(frame)), kVersion);
    const std::string expected =
        decoded ? text_of(*decoded) : text_of(sim::Failure(RpcError::kBadResponse));
    RC_ASSERT(result_of_response(frame) == expected);
}

}  // namespace
}  // namespace assize::model::rpc
