#pragma once

#include <memory>

#include "model/rpc/server.h"
#include "scenarios/faults/message_choice.h"
#include "scenarios/plan/faults/api_errors.h"

namespace assize::scenarios {

/// Makes brokers answer the chosen requests with an error: a model::rpc::Interceptor. It runs in
/// the fiber of the connection, after the login, so responses stay in order. Emits AnswerInvented.
///
/// On the side of requests, only the items without the error are executed. On the side of
/// responses, all are. A Produce request with acks=0 has no response, so the error closes its
/// connection. An incremental Fetch request does not name its partitions: until the fault is over,
/// the brokers act as if they had evicted the session of the client, and had no room for a new one
/// (KIP-227).
class InventedAnswers {
public:
    /// `spared`: hosts whose requests are never affected.
    /// Requires: `world` outlives all calls.
    InventedAnswers(const World& world, std::shared_ptr<MessageChoice> choice,
                    fault::ApiError error, sim::HostSet spared)
        : world_(world), choice_(std::move(choice)), error_(error), spared_(std::move(spared)) {}

    model::rpc::HandlerResult operator()(sim::Fiber& fiber,
                                         const model::rpc::RequestContext& context,
                                         model::wire::Reader& body,
                                         const model::rpc::Handler& next) const;

private:
    bool is_for(const model::rpc::RequestContext& context, sim::HostId broker) const;
    /// Returns the items that get the error.
    SplitRequest split(const model::wire::RequestHeader& header,
                       const model::wire::Reader& body) const;
    model::rpc::HandlerResult answer(sim::Fiber& fiber, const model::rpc::RequestContext& context,
                                     model::wire::Reader& body,
                                     const model::rpc::Handler& next) const;
    bool executes_all() const { return choice_->message().side == fault::Message::Side::kResponse; }

    const World& world_;
    const std::shared_ptr<MessageChoice> choice_;
    const fault::ApiError error_;
    const sim::HostSet spared_;
};

}  // namespace assize::scenarios
