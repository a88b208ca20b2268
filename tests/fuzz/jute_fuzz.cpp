// Reads arbitrary bytes as frames of ZooKeeper's client protocol, each with its size. Each frame
// goes to all decoders, and those that are requests are executed on one tree.

#include <span>

#include "model/wire/reader.h"
#include "model/zookeeper/jute.h"
#include "model/zookeeper/write_validator.h"
#include "sim/invariant.h"
#include "tests/fuzz/fuzz_target.h"

namespace {

using namespace assize::model::zookeeper;
namespace wire = assize::model::wire;

wire::Bytes without_size(Frame frame) {
    return wire::Bytes(std::move(frame)).slice(4);
}

void check_round_trip(const auto& decode, const wire::Bytes& bytes) {
    const auto message = decode(bytes);
    if (!message) return;
    INVARIANT(decode(without_size(encode(*message))) == message, "a message survives encoding");
}

void decode_responses(const wire::Bytes& bytes) {
    check_round_trip(decode_connect_response, bytes);
    check_round_trip(decode_event, bytes);
    for (std::int32_t op = 1; op <= static_cast<std::int32_t>(OpCode::kCreate2); ++op) {
        static_cast<void>(decode_reply(static_cast<OpCode>(op), bytes));
    }
}

void execute(const NumberedRequest& numbered, DataTree& tree) {
    const auto& [xid, request] = numbered;
    INVARIANT(decode_request(without_size(encode(xid, request))) == numbered,
              "a request survives encoding");
    if (!is_write(request.op)) return static_cast<void>(tree.read(request));
    const TreeTransaction transaction = WriteValidator(tree).validate(1, request);
    const std::uint64_t before = tree.digest();
    for (const Reply& result : tree.apply(tree.zxid() + 1, transaction)) {
        INVARIANT(result.ok() || transaction.error != Error::kOk, "a valid write fits the tree");
    }
    INVARIANT(transaction.error == Error::kOk || tree.digest() == before,
              "a failed write changes nothing");
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto all = wire::Bytes::copy_of(std::as_bytes(std::span(data, size)));
    static_cast<void>(op_of_request(all.span()));
    DataTree tree;
    for (wire::Reader reader(all); !reader.at_end();) {
        const wire::Bytes frame = reader.bytes(wire::Format::kPlain);
        check_round_trip(decode_connect_request, frame);
        decode_responses(frame);
        if (const auto request = decode_request(frame)) execute(*request, tree);
    }
    const auto restored = DataTree::restore(tree.zxid(), tree.snapshot());
    INVARIANT(restored && restored->digest() == tree.digest(), "a snapshot has the whole tree");
    return 0;
}
