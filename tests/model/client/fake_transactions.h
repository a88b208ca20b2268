#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "model/rpc/server.h"
#include "model/wire/api_key.h"
#include "model/wire/error_code.h"
#include "model/wire/reader.h"
#include "sim/fiber.h"
#include "tests/model/client/fake_cluster.h"

namespace assize::model::client {

/// Broker 1 of a fake cluster as the coordinator of all transactions and groups. It accepts all
/// requests, or responds as a test specifies, and records each request.
class FakeTransactions {
public:
    /// Effect on the next request of a type.
    struct Script {
        wire::ErrorCode error = wire::ErrorCode::kNone;
        bool lose = false;  // Closes the connection instead of the answer.
        sim::Duration delay = 0_s;
    };

    explicit FakeTransactions(FakeCluster& cluster);

    std::int16_t transaction_version = 2;
    std::int64_t features_epoch = 1;
    std::map<wire::ApiKey, std::deque<Script>> scripts;
    /// "EndTxn v5 1/0 commit": the request with its version, producer id and epoch.
    std::vector<std::string> requests;

private:
    rpc::HandlerResult respond(sim::Fiber& fiber, const rpc::RequestContext& context,
                               wire::Reader& body);
    template <class Request, class Make>
    rpc::HandlerResult reply(sim::Fiber& fiber, const rpc::RequestContext& context,
                             wire::Reader& body, Make make);
    rpc::HandlerResult on_find_coordinator(const rpc::RequestContext& context,
                                           wire::Reader& body) const;
    rpc::HandlerResult on_api_versions(const rpc::RequestContext& context) const;

    FakeCluster& cluster_;
    std::int16_t epoch_ = -1;  // The last one given out.
};

}  // namespace assize::model::client
