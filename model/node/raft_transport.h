#pragma once

#include <map>
#include <memory>

#include "model/broker/node_setup.h"
#include "model/controller/kraft/transport.h"
#include "model/rpc/client.h"
#include "model/types.h"
#include "sim/fiber.h"
#include "sim/time.h"

namespace assize::model::broker {

/// Transport of a quorum node, with one connection to each voter.
class RaftTransport final : public kraft::Transport {
public:
    explicit RaftTransport(const NodeSetup& setup);

    Result<wire::VoteResponse> call(sim::Fiber& fiber, BrokerId to,
                                    const wire::VoteRequest& request,
                                    sim::Deadline deadline) override;
    Result<wire::BeginQuorumEpochResponse> call(sim::Fiber& fiber, BrokerId to,
                                                const wire::BeginQuorumEpochRequest& request,
                                                sim::Deadline deadline) override;
    Result<wire::EndQuorumEpochResponse> call(sim::Fiber& fiber, BrokerId to,
                                              const wire::EndQuorumEpochRequest& request,
                                              sim::Deadline deadline) override;
    Result<wire::FetchResponse> call(sim::Fiber& fiber, BrokerId to,
                                     const wire::FetchRequest& request,
                                     sim::Deadline deadline) override;
    Result<wire::FetchSnapshotResponse> call(sim::Fiber& fiber, BrokerId to,
                                             const wire::FetchSnapshotRequest& request,
                                             sim::Deadline deadline) override;

private:
    template <class Request>
    Result<typename Request::Response> ask(sim::Fiber& fiber, BrokerId to, const Request& request,
                                           sim::Deadline deadline);

    std::map<BrokerId, std::unique_ptr<rpc::Client>> clients_;
};

}  // namespace assize::model::broker
