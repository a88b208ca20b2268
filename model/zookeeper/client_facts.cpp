#include "model/zookeeper/client_facts.h"

#include <span>

namespace assize::model::zookeeper {

void emit_request(const FactEmitter& facts, std::int64_t session, std::int32_t xid,
                  const Request& request) {
    if (!is_write(request.op)) return;
    const auto operations =
        request.op == OpCode::kMulti ? std::span(request.operations) : std::span(&request, 1);
    std::int32_t index = 0;
    for (const Request& operation : operations) {
        facts.emit(ZnodeWriteSent{.session = session,
                                  .xid = xid,
                                  .index = index++,
                                  .count = static_cast<std::int32_t>(operations.size()),
                                  .op = to_string(operation.op),
                                  .path = operation.path,
                                  .data = operation.data,
                                  .version = operation.version,
                                  .ephemeral = is_ephemeral(operation.mode),
                                  .sequential = is_sequential(operation.mode)});
    }
}

void emit_reply(const FactEmitter& facts, std::int64_t session, std::int32_t xid,
                const Request& request, const Reply& reply) {
    if (is_write(request.op)) {
        ZnodeWriteAnswered answered{session, xid, reply.zxid, to_string(reply.error), {}, {}};
        const auto results =
            request.op == OpCode::kMulti ? std::span(reply.results) : std::span(&reply, 1);
        for (const Reply& result : results) {
            if (!reply.ok()) break;
            if (result.op == OpCode::kSetData) answered.versions.push_back(result.stat.version);
            if (!result.path.empty()) answered.created = result.path;
        }
        return facts.emit(answered);
    }
    const bool reads_znode = request.op != OpCode::kSync && request.op != OpCode::kSetWatches &&
                             request.op != OpCode::kPing;
    if (!reads_znode || (!reply.ok() && reply.error != Error::kNoNode)) return;
    facts.emit(ZnodeRead{.session = session,
                         .xid = xid,
                         .zxid = reply.zxid,
                         .op = to_string(request.op),
                         .path = request.path,
                         .found = reply.ok(),
                         .data = reply.data,
                         .children = reply.stat.num_children,
                         .version = reply.stat.version,
                         .mzxid = reply.stat.mzxid,
                         .pzxid = reply.stat.pzxid,
                         .watch = sets_watch(request, reply)},
               sim::Changed::kNo);
}

}  // namespace assize::model::zookeeper
