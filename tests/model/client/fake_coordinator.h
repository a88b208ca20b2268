#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "model/rpc/server.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/reader.h"
#include "sim/fiber.h"
#include "tests/model/client/fake_cluster.h"

namespace assize::model::client {

/// Broker 1 of a fake cluster as the coordinator of a group without members. It stores offsets, and
/// responds to commits as a test specifies.
class FakeCoordinator {
public:
    /// The response to the next commit. Its offsets are stored only if there is no error.
    struct Commit {
        wire::ErrorCode error = wire::ErrorCode::kNone;
        bool close = false;  // The connection, after the commit, without an answer.
        sim::Duration delay = 0_s;
    };

    explicit FakeCoordinator(FakeCluster& cluster);

    std::map<TopicPartition, std::int64_t> offsets;
    std::vector<std::int64_t> committed;  // The first offset of each commit that came.
    std::deque<Commit> commit_script;     // For the commits to come, in order.
    std::size_t lookups = 0;              // FindCoordinator requests.

private:
    rpc::HandlerResult respond(sim::Fiber& fiber, const rpc::RequestContext& context,
                               wire::Reader& body);
    rpc::HandlerResult on_commit(sim::Fiber& fiber, const rpc::RequestContext& context,
                                 wire::Reader& body);
    rpc::HandlerResult on_fetch(const rpc::RequestContext& context, wire::Reader& body) const;

    FakeCluster& cluster_;
};

}  // namespace assize::model::client
