#pragma once

#include <cstdint>

#include "model/zookeeper/fact_emitter.h"
#include "model/zookeeper/protocol.h"

namespace assize::model::zookeeper {

/// Emits ZnodeWriteSent for each operation of a write; nothing for other requests.
void emit_request(const FactEmitter& facts, std::int64_t session, std::int32_t xid,
                  const Request& request);

/// Emits ZnodeWriteAnswered for a write, and ZnodeRead for a read that a server has answered.
void emit_reply(const FactEmitter& facts, std::int64_t session, std::int32_t xid,
                const Request& request, const Reply& reply);

}  // namespace assize::model::zookeeper
