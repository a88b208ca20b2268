#include "scenarios/kafka/traffic/frames.h"

#include <gtest/gtest.h>

#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/leave_group.h"

namespace assize::scenarios::real {
namespace {

namespace wire = model::wire;

TEST(Frames, a_request_has_a_message_only_if_it_is_complete) {
    wire::HeartbeatRequest request;
    request.group_id = "billing";
    const wire::Bytes bytes(wire::encode_request({wire::ApiKey::kHeartbeat, 0, 7, "c"}, request));
    EXPECT_EQ(RequestFrame(bytes).as<wire::HeartbeatRequest>().value().group_id, "billing");
    EXPECT_FALSE(RequestFrame(bytes).as<wire::LeaveGroupRequest>());
    for (std::size_t size = 0; size < bytes.size(); ++size)
        EXPECT_FALSE(RequestFrame(bytes.slice(0, size)).as<wire::HeartbeatRequest>());
}

TEST(Frames, the_response_to_another_request_is_no_success) {
    const wire::Bytes bytes(wire::encode_response(7, 0, wire::HeartbeatResponse()));
    EXPECT_EQ(ResponseFrame({wire::ApiKey::kHeartbeat, 0, 7}, bytes).first_error(),
              wire::ErrorCode::kNone);
    EXPECT_FALSE(ResponseFrame({wire::ApiKey::kHeartbeat, 0, 8}, bytes).first_error());
    EXPECT_FALSE(ResponseFrame().first_error());
}

}  // namespace
}  // namespace assize::scenarios::real
