#pragma once

#include <cstdint>

#include "model/types.h"
#include "sim/fiber.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::wire {
struct BeginQuorumEpochRequest;
struct BeginQuorumEpochResponse;
struct EndQuorumEpochRequest;
struct EndQuorumEpochResponse;
struct FetchRequest;
struct FetchResponse;
struct FetchSnapshotRequest;
struct FetchSnapshotResponse;
struct VoteRequest;
struct VoteResponse;
}  // namespace assize::model::wire

namespace assize::model::kraft {

/// Reason why there is no response. The other side may have handled the request.
enum class TransportError : std::uint8_t {
    kTimedOut,
    kDisconnected,  // Or not connected.
    kBadResponse,
};

/// Sends requests to other nodes. Each call sends one request and waits for the response, at most
/// until the deadline. RaftNode has at most one call in flight for each node, from one fiber per
/// node.
/// Implementations use the newest version that the other side supports: Fetch has the directory id
/// from version 17 on, and the high watermark from version 18 on.
class Transport {
public:
    template <class Response>
    using Result = sim::Result<Response, TransportError>;

    virtual ~Transport() = default;

    virtual Result<wire::VoteResponse> call(sim::Fiber& fiber, BrokerId to,
                                            const wire::VoteRequest& request,
                                            sim::Deadline deadline) = 0;
    virtual Result<wire::BeginQuorumEpochResponse> call(
        sim::Fiber& fiber, BrokerId to, const wire::BeginQuorumEpochRequest& request,
        sim::Deadline deadline) = 0;
    virtual Result<wire::EndQuorumEpochResponse> call(sim::Fiber& fiber, BrokerId to,
                                                      const wire::EndQuorumEpochRequest& request,
                                                      sim::Deadline deadline) = 0;
    virtual Result<wire::FetchResponse> call(sim::Fiber& fiber, BrokerId to,
                                             const wire::FetchRequest& request,
                                             sim::Deadline deadline) = 0;
    virtual Result<wire::FetchSnapshotResponse> call(sim::Fiber& fiber, BrokerId to,
                                                     const wire::FetchSnapshotRequest& request,
                                                     sim::Deadline deadline) = 0;
};

}  // namespace assize::model::kraft
