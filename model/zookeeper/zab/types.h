#pragma once

#include <cstdint>

#include "model/wire/bytes.h"
#include "sim/id.h"

namespace assize::model::zookeeper {

/// Id of a server of the ensemble, from 1: ZooKeeper's `myid`.
using ServerId = sim::Id<struct ServerIdTag, std::int32_t>;

/// Id of a transaction: the epoch of the leader that proposed it in the upper 32 bits, and a
/// counter from 1 in the lower 32. Zxid 0 is the empty history.
using Zxid = sim::Id<struct ZxidTag, std::int64_t>;

namespace zab {

/// Number of a leadership. The first is 1.
using Epoch = sim::Id<struct ZabEpochTag, std::int32_t>;

constexpr Epoch epoch_of(Zxid zxid) {
    return Epoch(static_cast<std::int32_t>(zxid.value() >> 32));
}
/// Returns the zxid before the first transaction of an epoch.
constexpr Zxid start_of(Epoch epoch) {
    return Zxid(std::int64_t{epoch.value()} << 32);
}

/// A change of the replicated state. ZAB does not read its bytes.
struct Transaction {
    Zxid zxid;
    wire::Bytes bytes;
};

/// Number with which a server recognizes the outcome of its own request. It chooses the number.
using RequestId = sim::Id<struct ZabRequestIdTag, std::int64_t>;

/// The request that led to a transaction, and the server at which it was submitted.
struct Origin {
    ServerId server;
    RequestId request;
};

}  // namespace zab

}  // namespace assize::model::zookeeper
