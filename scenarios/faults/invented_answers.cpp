#include "scenarios/faults/invented_answers.h"

#include <set>
#include <utility>

#include "model/wire/messages/fetch.h"
#include "model/wire/messages/produce.h"
#include "scenarios/target/external_clients.h"
#include "sim/process.h"

namespace assize::scenarios {

namespace {

namespace wire = model::wire;
using model::rpc::HandlerResult;

/// Returns none if it is a request of another API, or an invalid one.
template <class Request>
std::optional<Request> request_if(const wire::RequestHeader& header, wire::Reader body) {
    if (header.api_key != Request::kApiKey || !wire::has_version<Request>(header.api_version))
        return std::nullopt;
    auto request = wire::decode<Request>(body, header.api_version);
    return request ? std::optional(std::move(*request)) : std::nullopt;
}

}  // namespace

HandlerResult InventedAnswers::operator()(sim::Fiber& fiber,
                                          const model::rpc::RequestContext& context,
                                          wire::Reader& body,
                                          const model::rpc::Handler& next) const {
    if (!is_for(context, fiber.process().host().id())) return next(fiber, context, body);
    auto fetch = request_if<wire::FetchRequest>(context.header, body);
    if (!fetch || !error_.is_of_topic) return answer(fiber, context, body, next);
    if (fetch->session_epoch > 0) {
        return HandlerResult::with(
            context, wire::FetchResponse{.error_code = wire::ErrorCode::kFetchSessionIdNotFound});
    }
    fetch->session_epoch = -1;
    wire::Reader without_session(
        wire::Bytes(wire::encode_whole(*fetch, context.header.api_version)));
    return answer(fiber, context, without_session, next);
}

bool InventedAnswers::is_for(const model::rpc::RequestContext& context, sim::HostId broker) const {
    sim::HostId peer = context.peer.host;
    if (choice_->is_over() || spared_.contains(peer) || !choice_->selects(context.header))
        return false;
    const std::string& host = world_.simulation().host(peer).name();
    if (host == kExternalClients || std::ranges::count(world_.copies(), host) > 0) {
        peer = world_.host_of_real_client(context.header.client_id.value_or(""), peer);
    }
    return executes_all() ? choice_->selects(broker, peer) : choice_->selects(peer, broker);
}

SplitRequest InventedAnswers::split(const wire::RequestHeader& header,
                                    const wire::Reader& body) const {
    SplitRequest selected = split_request(header, body, [this](const RequestItem& item) {
        return choice_->selects(item) && (!error_.is_of_topic || item.topic || item.topic_id);
    });
    if (error_.is_of_topic) return selected;
    std::set<std::pair<std::optional<std::string>, std::optional<std::string>>> owners;
    for (const RequestItem& item : selected.taken)
        owners.emplace(item.group, item.transactional_id);
    return split_request(header, body, [&](const RequestItem& item) {
        return owners.contains({item.group, item.transactional_id});
    });
}

HandlerResult InventedAnswers::answer(sim::Fiber& fiber, const model::rpc::RequestContext& context,
                                      wire::Reader& body, const model::rpc::Handler& next) const {
    // Decide, and execute what has to be. The fault may end while the handler waits.
    SplitRequest parts = split(context.header, body);
    if (parts.taken.empty()) return next(fiber, context, body);
    const auto produce = request_if<wire::ProduceRequest>(context.header, body);
    const bool has_response = !produce || produce->acks != 0;
    HandlerResult real = HandlerResult::none();
    if (executes_all()) {
        real = next(fiber, context, body);
        if (real.refusal() || !choice_->takes()) return real;
    } else if (!choice_->takes()) {
        return next(fiber, context, body);
    } else if (parts.has_rest || context.header.api_key == wire::ApiKey::kMetadata) {
        wire::Reader rest(wire::Bytes(std::move(parts.rest)));  // Metadata also lists the brokers.
        real = next(fiber, context, rest);
    }

    // Answer. ApiVersions tells of an unsupported version in version 0.
    model::rpc::RequestContext answered = context;
    std::vector<std::byte> frame = real.take_frame();
    if (context.header.api_key == wire::ApiKey::kApiVersions &&
        error_.code == wire::ErrorCode::kUnsupportedVersion) {
        answered.header.api_version = 0;
        frame.clear();
    }
    ResponseWithErrors invented = with_errors(answered, std::move(frame), parts.taken, error_);
    for (std::size_t i = 0; i < parts.taken.size(); ++i) {
        const RequestItem& item = parts.taken[i];
        const bool is_repeated = i > 0 && item.group == parts.taken[i - 1].group &&
                                 item.transactional_id == parts.taken[i - 1].transactional_id;
        if (is_repeated && !error_.is_of_topic) continue;
        model::AnswerInvented fact{.api = to_string(context.header.api_key),
                                   .error = to_string(error_.code),
                                   .is_retriable = is_retriable(error_.code),
                                   .peer = context.peer.host,
                                   .correlation_id = std::nullopt,
                                   .group = item.group,
                                   .transactional_id = item.transactional_id};
        if (has_response) fact.correlation_id = context.header.correlation_id;
        if (executes_all()) fact.replaced = to_string(invented.replaced[i]);
        if (error_.is_of_topic) fact.partition = choice_->partition_of(item);
        fiber.incarnation().emit(fact, {.changed = sim::Changed::kYes, .message = context.message});
    }
    if (real.refusal()) return real;
    return has_response ? std::move(invented.result)
                        : HandlerResult::close(model::RefusalReason::kFailedWithoutAnswer);
}

}  // namespace assize::scenarios
