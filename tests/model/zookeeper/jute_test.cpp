#include "model/zookeeper/jute.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

namespace assize::model::zookeeper {
namespace {

wire::Bytes body_of(Frame frame) {
    return wire::Bytes(std::move(frame)).slice(4);
}

template <class T>
T any() {
    return *rc::gen::arbitrary<T>();
}

template <class T>
T one_of(std::vector<T> values) {
    return values[*rc::gen::inRange<std::size_t>(0, values.size())];
}

std::vector<std::string> any_paths() {
    std::vector<std::string> paths(*rc::gen::inRange<std::size_t>(0, 4));
    for (std::string& path : paths) path = any<std::string>();
    return paths;
}

Request any_operation() {
    const auto path = any<std::string>();
    const Data data = one_of<Data>({std::nullopt, any<std::string>()});
    const auto version = any<std::int32_t>();
    Request create2 = Request::create(path, data, static_cast<CreateMode>(version));
    create2.op = OpCode::kCreate2;
    create2.acl.push_back({version, path, "id"});
    return one_of<Request>({Request::create(path, data), create2, Request::remove(path, version),
                            Request::set_data(path, data, version), Request::check(path, version)});
}

Request any_request() {
    const auto path = any<std::string>();
    const auto watch = static_cast<Watch>(any<bool>());
    return one_of<Request>(
        {any_operation(),
         Request::multi({any_operation(), any_operation()}),
         Request::exists(path, watch),
         Request::get_data(path, watch),
         Request::get_children(path, watch),
         Request::sync(path),
         {.op = OpCode::kGetChildren, .path = path, .watch = watch},
         {.op = OpCode::kGetAcl, .path = path},
         {.op = OpCode::kPing},
         {.op = OpCode::kCloseSession},
         {.op = OpCode::kSetWatches,
          .watched = {any<std::int64_t>(), any_paths(), any_paths(), any_paths()}}});
}

Reply any_reply() {
    const auto large = any<std::int64_t>;
    const auto small = any<std::int32_t>;
    const Stat stat{large(), large(), large(), large(), small(), small(),
                    small(), large(), small(), small(), large()};
    const auto text = any<std::string>();
    const Reply created{.op = OpCode::kCreate2, .path = text, .stat = stat};
    Reply reply = one_of<Reply>(
        {created,
         {.op = OpCode::kGetData, .data = one_of<Data>({std::nullopt, text}), .stat = stat},
         {.op = OpCode::kGetChildren2, .stat = stat, .children = any_paths()},
         {.op = OpCode::kGetAcl, .stat = stat, .acl = {Acl{}}},
         {.op = OpCode::kSetData, .error = Error::kBadVersion},
         {.op = OpCode::kMulti, .results = {created, {.op = OpCode::kDelete}}},
         {.op = OpCode::kMulti,
          .error = Error::kNoNode,
          .results = {{.op = OpCode::kError},
                      {.op = OpCode::kError, .error = Error::kNoNode},
                      {.op = OpCode::kError, .error = Error::kRuntimeInconsistency}}}});
    reply.zxid = large();
    return reply;
}

RC_GTEST_PROP(JuteTest, a_request_decodes_to_what_was_encoded, (std::int32_t xid)) {
    const NumberedRequest numbered{xid, any_request()};
    RC_ASSERT(decode_request(body_of(encode(xid, numbered.request))) == numbered);
}

RC_GTEST_PROP(JuteTest, a_reply_decodes_to_what_was_encoded, (std::int32_t xid)) {
    const Reply reply = any_reply();
    const wire::Bytes bytes = body_of(encode(xid, reply));
    RC_ASSERT(decode_xid(bytes) == xid);
    RC_ASSERT(decode_reply(reply.op, bytes) == reply);
}

RC_GTEST_PROP(JuteTest, handshakes_and_events_decode_to_what_was_encoded,
              (std::int64_t zxid, std::int32_t timeout, std::int64_t id, const std::string& text)) {
    const ConnectRequest request{zxid, timeout, id, text};
    RC_ASSERT(decode_connect_request(body_of(encode(request))) == request);
    const ConnectResponse response{timeout, id, text};
    RC_ASSERT(decode_connect_response(body_of(encode(response))) == response);
    const WatchEvent event{EventType::kNodeDeleted, text};
    RC_ASSERT(decode_event(body_of(encode(event))) == event);
}

RC_GTEST_PROP(JuteTest, a_frame_that_is_cut_or_too_long_is_rejected, ()) {
    const auto resized = [](Frame frame) {
        const auto size = *rc::gen::inRange<std::size_t>(4, frame.size() + 3);
        frame.resize(size == frame.size() ? size + 1 : size);
        return body_of(std::move(frame));
    };
    RC_ASSERT(!decode_request(resized(encode(1, any_request()))).has_value());
    const Reply reply = any_reply();
    RC_ASSERT(!decode_reply(reply.op, resized(encode(1, reply))).has_value());
}

TEST(JuteTest, a_multi_has_the_bytes_that_kazoo_sends) {
    const Frame frame =
        encode(1, Request::multi({Request::check("/a", 1),
                                  Request::create("/b", "x", CreateMode::kEphemeral)}));
    EXPECT_EQ(wire::to_hex(frame),
              "00000057000000010000000e0000000d00ffffffff000000022f61000000010000000100ffffffff"
              "000000022f620000000178000000010000001f00000005776f726c6400000006616e796f6e650000"
              "0001ffffffff01ffffffff");
    EXPECT_EQ(op_of_request(frame), OpCode::kMulti);
    EXPECT_EQ(op_of_request(encode(ConnectRequest{.last_zxid = 5})), OpCode::kCreateSession);
}

TEST(JuteTest, a_failed_multi_has_no_error_in_its_header_and_the_code_twice_in_its_result) {
    const Reply reply{.op = OpCode::kMulti,
                      .error = Error::kBadVersion,
                      .zxid = 5,
                      .results = {{.op = OpCode::kError, .error = Error::kBadVersion}}};
    EXPECT_EQ(wire::to_hex(body_of(encode(1, reply)).span()),
              "00000001000000000000000500000000ffffffff00ffffff99ffffff99ffffffff01ffffffff");
}

}  // namespace
}  // namespace assize::model::zookeeper
