// Faults that affect individual messages. A fault can select messages by API, direction (request or
// response), sender, receiver and content, and can select only the nth match.

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>

#include "model/rpc/server.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/messages/produce.h"
#include "reports/words/sentences.h"
#include "scenarios/plan/faults/api_errors.h"
#include "scenarios/plan/faults/message_faults.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/run/faults/effect.h"
#include "scenarios/run/faults/request_items.h"
#include "scenarios/run/target/external_clients.h"
#include "scenarios/run/target/service_frames.h"
#include "scenarios/run/target/world.h"
#include "sim/network/host_set.h"
#include "sim/network/network.h"
#include "sim/network/rules/frame_rule.h"
#include "sim/random.h"

namespace assize::scenarios {

namespace {

using Fate = fault::Message::Fate;
using Side = fault::Message::Side;

/// Chooses the messages that one fault affects, and counts them.
class MessageChoice {
public:
    /// An unset `from` or `to` matches any host.
    /// Requires: `world` must exist whenever a method is called.
    MessageChoice(const World& world, fault::Message message, std::optional<sim::HostSet> from,
                  std::optional<sim::HostSet> to, sim::Random random)
        : world_(world),
          message_(std::move(message)),
          from_(std::move(from)),
          to_(std::move(to)),
          random_(random) {}

    const fault::Message& message() const { return message_; }

    /// Each overload returns true if its arguments match the filters of the fault.
    bool selects(sim::HostId from, sim::HostId to) const;
    bool selects(const model::wire::RequestHeader& header) const;
    bool selects(const RequestItem& item) const;
    /// Returns true if the header of the request and at least one of its items match the filters.
    bool selects_request(std::span<const std::byte> frame) const;
    /// Returns true if the frame starts a message of the fault's service that matches the filters.
    bool selects_for_service(const sim::FrameInTransit& frame) const;

    /// Call this once for each message that matches the filters. It counts the message, and applies
    /// the fault's `nth`, `count` and `chance`. Returns true if the fault affects the message.
    bool takes();
    /// Returns true if takes() will never be true again.
    bool is_over() const;
    /// Sets a callback. takes() calls it when it accepts the last message that the fault affects.
    void on_last(std::function<void()> notify) { on_last_ = std::move(notify); }
    void end() { has_ended_ = true; }
    std::uint64_t hits() const { return hits_; }

    /// Returns the name of the item's partition, such as "orders-0". Returns only the topic name if
    /// the item has no partition, and std::nullopt if it has no topic. If no running node knows the
    /// topic id, the id is used instead of the topic name.
    std::optional<std::string> partition_of(const RequestItem& item) const;

private:
    std::optional<std::string> topic_of(const RequestItem& item) const;

    const World& world_;
    const fault::Message message_;
    const std::optional<sim::HostSet> from_;
    const std::optional<sim::HostSet> to_;
    sim::Random random_;
    std::function<void()> on_last_;
    std::uint64_t selected_ = 0;
    std::uint64_t hits_ = 0;
    bool has_ended_ = false;
};

bool MessageChoice::selects(sim::HostId from, sim::HostId to) const {
    return (!from_ || from_->contains(from)) && (!to_ || to_->contains(to));
}

bool MessageChoice::selects(const model::wire::RequestHeader& header) const {
    return to_string(header.api_key) == message_.api &&
           (!message_.client_id || message_.client_id == header.client_id.value_or(""));
}

bool MessageChoice::selects(const RequestItem& item) const {
    return (!message_.group || message_.group == item.group) &&
           (!message_.transactional_id || message_.transactional_id == item.transactional_id) &&
           (!message_.topic || message_.topic == topic_of(item)) &&
           (!message_.partition || (item.partition && message_.partition == partition_of(item)));
}

bool MessageChoice::selects_request(std::span<const std::byte> frame) const {
    const bool selects_all_items = selects(RequestItem());
    if (selects_all_items && !message_.client_id) return true;
    if (frame.size() < model::wire::kFramePrefixSize) return false;
    model::wire::Reader reader(
        model::wire::Bytes::copy_of(frame.subspan(model::wire::kFramePrefixSize)));
    const auto header = decode_request_header(reader);
    if (!header || !selects(*header)) return false;
    const auto is_selected = [this](const RequestItem& item) { return selects(item); };
    return selects_all_items || !split_request(*header, reader, is_selected).taken.empty();
}

bool MessageChoice::selects_for_service(const sim::FrameInTransit& frame) const {
    const std::string service = find_service(world_.plan().app, *message_.service)->process();
    const sim::Address end = message_.side == Side::kRequest ? frame.to : frame.from;
    const std::string_view command = command_in(frame.bytes);
    return end == sim::Address{world_.host_id(service), kServicePort} && !command.empty() &&
           (!message_.command || is_wanted_command(*message_.command, command));
}

bool MessageChoice::takes() {
    selected_ += 1;
    if (is_over() || selected_ < message_.nth.value_or(1)) return false;
    if (message_.chance && !random_.happens(*message_.chance)) return false;
    hits_ += 1;
    if (on_last_ && is_over()) on_last_();
    return true;
}

bool MessageChoice::is_over() const {
    return has_ended_ || ((message_.nth || message_.count) && hits_ >= message_.count.value_or(1));
}

std::optional<std::string> MessageChoice::partition_of(const RequestItem& item) const {
    const auto topic = topic_of(item);
    return topic && item.partition ? fmt::format("{}-{}", *topic, *item.partition) : topic;
}

std::optional<std::string> MessageChoice::topic_of(const RequestItem& item) const {
    if (!item.topic_id) return item.topic;
    const auto* topic = world_.cluster().find_topic(*item.topic_id);
    return topic ? topic->name : to_string(*item.topic_id);
}

/// A model::rpc::Interceptor that makes brokers respond to the chosen requests with an error. It
/// also emits the event ResponseInvented. The interceptor runs after the login, in the fiber of the
/// connection, so the responses stay in order.
///
/// If the fault applies to requests, the broker executes only the items that do not get the error.
/// If the fault applies to responses, the broker executes all items. A Produce request with acks=0
/// has no response, so the broker closes the connection instead.
///
/// With Fate::kThrottle, the broker executes the request and only sets the throttle time. It then
/// mutes the connection for that time (KIP-219).
/// Departs: Kafka sends no records in a throttled Fetch response.
///
/// An incremental Fetch request does not name its partitions, so the fault could not select them.
/// While the fault lasts, the brokers therefore force the client to send full Fetch requests. They
/// act as if they had evicted its fetch session and had no room for a new session (KIP-227).
class InventedResponses {
public:
    /// Requests from the hosts in `spared` are never affected.
    /// Requires: `world` must exist whenever a method is called.
    InventedResponses(const World& world, std::shared_ptr<MessageChoice> choice,
                      fault::ApiError error, sim::HostSet spared)
        : world_(world), choice_(std::move(choice)), error_(error), spared_(std::move(spared)) {}

    model::rpc::HandlerResult operator()(sim::Fiber& fiber,
                                         const model::rpc::RequestContext& context,
                                         model::wire::Reader& body,
                                         const model::rpc::Handler& next) const;

private:
    bool is_for(const model::rpc::RequestContext& context, sim::HostId broker) const;
    /// Separates the items that get the error from the rest of the request.
    SplitRequest split(const model::wire::RequestHeader& header,
                       const model::wire::Reader& body) const;
    model::rpc::HandlerResult respond(sim::Fiber& fiber, const model::rpc::RequestContext& context,
                                      model::wire::Reader& body,
                                      const model::rpc::Handler& next) const;
    bool executes_all() const { return choice_->message().side == fault::Message::Side::kResponse; }

    const World& world_;
    const std::shared_ptr<MessageChoice> choice_;
    const fault::ApiError error_;
    const sim::HostSet spared_;
};

namespace wire = model::wire;
using model::rpc::HandlerResult;

/// Decodes a request. Returns std::nullopt if the request belongs to another API or is invalid.
template <class Request>
std::optional<Request> request_if(const wire::RequestHeader& header, wire::Reader body) {
    if (header.api_key != Request::kApiKey || !wire::has_version<Request>(header.api_version))
        return std::nullopt;
    auto request = wire::decode<Request>(body, header.api_version);
    return request ? std::optional(std::move(*request)) : std::nullopt;
}

HandlerResult InventedResponses::operator()(sim::Fiber& fiber,
                                            const model::rpc::RequestContext& context,
                                            wire::Reader& body,
                                            const model::rpc::Handler& next) const {
    if (!is_for(context, fiber.process().host().id())) return next(fiber, context, body);
    auto fetch = request_if<wire::FetchRequest>(context.header, body);
    if (!fetch || !error_.concerns_topic) return respond(fiber, context, body, next);
    if (fetch->session_epoch > 0) {
        return HandlerResult::with(
            context, wire::FetchResponse{.error_code = wire::ErrorCode::kFetchSessionIdNotFound});
    }
    fetch->session_epoch = -1;
    wire::Reader without_session(
        wire::Bytes(wire::encode_whole(*fetch, context.header.api_version)));
    return respond(fiber, context, without_session, next);
}

bool InventedResponses::is_for(const model::rpc::RequestContext& context,
                               sim::HostId broker) const {
    sim::HostId peer = context.peer.host;
    if (choice_->is_over() || spared_.contains(peer) || !choice_->selects(context.header))
        return false;
    const std::string& host = world_.simulation().host(peer).name();
    if (host == kExternalClients || std::ranges::count(world_.copies(), host) > 0) {
        peer = world_.host_of_real_client(context.header.client_id.value_or(""), peer);
    }
    return executes_all() ? choice_->selects(broker, peer) : choice_->selects(peer, broker);
}

SplitRequest InventedResponses::split(const wire::RequestHeader& header,
                                      const wire::Reader& body) const {
    SplitRequest selected = split_request(header, body, [this](const RequestItem& item) {
        return choice_->selects(item) && (!error_.concerns_topic || item.topic || item.topic_id);
    });
    if (error_.concerns_topic) return selected;
    std::set<std::pair<std::optional<std::string>, std::optional<std::string>>> owners;
    for (const RequestItem& item : selected.taken)
        owners.emplace(item.group, item.transactional_id);
    return split_request(header, body, [&](const RequestItem& item) {
        return owners.contains({item.group, item.transactional_id});
    });
}

HandlerResult InventedResponses::respond(sim::Fiber& fiber,
                                         const model::rpc::RequestContext& context,
                                         wire::Reader& body,
                                         const model::rpc::Handler& next) const {
    // Decide which items (such as partitions) get the error, and execute the request where
    // necessary. The handler `next` can block, so the fault may have ended when `next` returns.
    SplitRequest parts = split(context.header, body);
    if (const fault::Message& message = choice_->message(); message.fate == Fate::kThrottle) {
        HandlerResult executed = next(fiber, context, body);
        std::vector<std::byte> frame = HandlerResult(executed).take_frame();
        if (parts.taken.empty() || frame.empty() || !choice_->takes()) return executed;
        return with_errors(context, std::move(frame), {}, error_, message.by).result;
    }
    if (parts.taken.empty()) return next(fiber, context, body);
    const auto produce = request_if<wire::ProduceRequest>(context.header, body);
    const bool has_response = !produce || produce->acks != 0;
    HandlerResult real = HandlerResult::none();
    if (executes_all()) {
        real = next(fiber, context, body);
        if (real.rejection() || !choice_->takes()) return real;
    } else if (!choice_->takes()) {
        return next(fiber, context, body);
    } else if (parts.has_rest || context.header.api_key == wire::ApiKey::kMetadata) {
        // A Metadata request is executed even if no topic is left in it, because the response must
        // still list the brokers.
        wire::Reader rest(wire::Bytes(std::move(parts.rest)));
        real = next(fiber, context, rest);
    }

    // Build the response. As a special case, an ApiVersions response with the error
    // UNSUPPORTED_VERSION is always encoded in version 0.
    model::rpc::RequestContext responded = context;
    std::vector<std::byte> frame = real.take_frame();
    if (context.header.api_key == wire::ApiKey::kApiVersions &&
        error_.code == wire::ErrorCode::kUnsupportedVersion) {
        responded.header.api_version = 0;
        frame.clear();
    }
    ResponseWithErrors invented = with_errors(responded, std::move(frame), parts.taken, error_);
    for (std::size_t i = 0; i < parts.taken.size(); ++i) {
        const RequestItem& item = parts.taken[i];
        const bool is_repeated = i > 0 && item.group == parts.taken[i - 1].group &&
                                 item.transactional_id == parts.taken[i - 1].transactional_id;
        if (is_repeated && !error_.concerns_topic) continue;
        model::ResponseInvented event{.api = to_string(context.header.api_key),
                                      .error = to_string(error_.code),
                                      .is_retriable = is_retriable(error_.code),
                                      .peer = context.peer.host,
                                      .correlation_id = std::nullopt,
                                      .group = item.group,
                                      .transactional_id = item.transactional_id};
        if (has_response) event.correlation_id = context.header.correlation_id;
        if (executes_all()) event.replaced = to_string(invented.replaced[i]);
        if (error_.concerns_topic) event.partition = choice_->partition_of(item);
        fiber.incarnation().emit(event,
                                 {.changed = sim::Changed::kYes, .message = context.message});
    }
    if (real.rejection()) return real;
    return has_response ? std::move(invented.result)
                        : HandlerResult::close(model::RejectionReason::kFailedWithoutAnswer);
}

// --- The effect.

sim::Verdict verdict_of(const fault::Message& message) {
    switch (message.fate) {
        case Fate::kDrop: return sim::Verdict::drop();
        case Fate::kDelay: return sim::Verdict::delayed(message.by);
        case Fate::kHold: return sim::Verdict::hold();
        case Fate::kCorrupt: return sim::Verdict::corrupt(1);
        case Fate::kError:
        case Fate::kThrottle: break;
    }
    return sim::Verdict::pass();
}

std::string_view verb_of(const fault::Message& message) {
    switch (message.fate) {
        case Fate::kDrop: return "drop";
        case Fate::kDelay: return "delay";
        case Fate::kHold: return "hold";
        case Fate::kCorrupt: return "flip a bit of";
        case Fate::kError: return message.side == Side::kRequest ? "answer" : "replace";
        case Fate::kThrottle: return "throttle";
    }
    return "?";
}

std::string ordinal(std::uint64_t number) {
    constexpr std::string_view kEndings[] = {"th", "st", "nd", "rd"};
    const std::uint64_t digit = number % 10;
    return fmt::format("{}{}", number, kEndings[digit > 3 || number % 100 / 10 == 1 ? 0 : digit]);
}

std::string which(const fault::Message& message) {
    const std::uint64_t nth = message.nth.value_or(1);
    const std::uint64_t count = message.count.value_or(1);
    if (!message.nth && !message.count) return "each";
    if (nth == 1) return count == 1 ? "the next" : fmt::format("the next {}", count);
    if (count == 1) return "the " + ordinal(nth);
    return fmt::format("the {} to the {}", ordinal(nth), ordinal(nth + count - 1));
}

constexpr FaultWords kInjectedResponseWords{"$1 $2", "injected error", "a fault will $1 $2"};
constexpr FaultWords kSomeMessagesWords{"$1 $2", "network fault", "the network will $1 $2"};
constexpr FaultWords kEachMessageWords{"$1 $2", "network fault",
                                       "the network starts to $1 $2. This lasts(for)"};

FaultDescription description_of(const fault::Message& message, const Names& from, const Names& to) {
    std::string what = which(message);
    if (const std::string name = message.command.value_or(message.api);
        !name.empty() && name != kAnyCommand)
        what += " " + name;
    what += message.side == Side::kRequest ? " request" : " response";
    if (message.count > 1u) what += "s";
    if (message.client_id) what += " of client " + *message.client_id;
    if (message.group) what += " of group " + *message.group;
    if (message.transactional_id) what += " of " + *message.transactional_id;
    if (message.topic) what += " for " + *message.topic;
    if (message.partition) what += " for " + *message.partition;
    if (!from.empty()) what += " from " + reports::listed(from);
    if (!to.empty()) what += " to " + reports::listed(to);
    if (message.by != sim::Duration::zero()) what += " by " + to_words(message.by);
    if (message.error) what += " with " + *message.error;
    if (message.status) what += fmt::format(" with the status {}", *message.status);
    if (message.chance) what += ", with a chance of " + to_words(*message.chance);
    const FaultWords words = message.is_in_broker()         ? kInjectedResponseWords
                             : message.nth || message.count ? kSomeMessagesWords
                                                            : kEachMessageWords;
    return described(words, verb_of(message), what);
}

sim::Result<Names, std::string> anybody_or(const World& world, const std::vector<Target>& targets) {
    return targets.empty() ? Names() : resolve_all(world, targets);
}

/// Completes `effect` for a fault that acts on messages while they travel through the network. The
/// fault installs a sim::Rule, which inspects each frame.
Effect of_frames(Effect effect, const std::shared_ptr<MessageChoice>& choice,
                 const FaultTools& tools) {
    const fault::Message& message = choice->message();
    // If the fault affects only the nth message, pass all matching messages to the network's
    // sim::Rule and let it pick the nth. The description of the sim::Rule then includes the number.
    const bool is_nth = message.nth && !message.count && !message.chance;
    const auto matches = [choice, is_nth,
                          responses = tools.responses](const sim::FrameInTransit& frame) {
        if (!choice->selects(frame.from.host, frame.to.host)) return false;
        if (choice->message().service)
            return choice->selects_for_service(frame) && (choice->takes() || is_nth);
        const bool is_asking = choice->message().side == Side::kRequest;
        const auto asked = is_asking ? asked_by(frame) : responses->responder(frame);
        if (!asked || !asked->is(choice->message().api)) return false;
        if (!choice->selects_request(is_asking ? frame.bytes : asked->request)) return false;
        return choice->takes() || is_nth;
    };
    const auto nth = is_nth ? sim::Occurrence::nth(*message.nth) : sim::Occurrence::every();
    const auto guard = std::make_shared<std::optional<sim::RuleGuard>>();
    effect.act = [&world = tools.world, guard, what = effect.what.line(), matches, nth,
                  verdict = verdict_of(message)] {
        guard->emplace(world.simulation().network().install(
            std::make_unique<sim::FrameRule>(what, matches, nth, verdict)));
    };
    effect.revert = [guard] { guard->reset(); };
    return effect;
}

/// Completes `effect` for a fault that makes brokers respond with an error. By default, the fault
/// affects only requests from clients. It affects a node's requests only if it names that node.
Effect of_responses(Effect effect, const std::shared_ptr<MessageChoice>& choice,
                    const World& world) {
    const fault::Message& message = choice->message();
    const bool names_clients =
        !(message.side == Side::kRequest ? message.from : message.to).empty();
    const fault::ApiError error = message.error
                                      ? *fault::find_api_errors(message.api)->find(*message.error)
                                      : fault::ApiError{};
    const auto interceptor = std::make_shared<const model::rpc::Interceptor>(InventedResponses(
        world, choice, error, world.hosts(names_clients ? Names() : world.nodes())));
    effect.act = [&world, interceptor] {
        world.model_cluster().interceptors().push_back(interceptor);
    };
    effect.revert = [&world, interceptor, choice] {
        std::erase(world.model_cluster().interceptors(), interceptor);
        choice->end();
    };
    return effect;
}

/// Completes `effect` for a fault that answers the HTTP requests to a service.
Effect of_statuses(Effect effect, const std::shared_ptr<MessageChoice>& choice,
                   const World& world) {
    const auto rule = std::make_shared<const StatusRule>([choice](const HttpMessage& sent) {
        const fault::Message& message = choice->message();
        const bool is_selected =
            (sent.side == model::MessageSide::kRequest) == (message.side == Side::kRequest) &&
            choice->selects(sent.from, sent.to) &&
            (!message.command || is_wanted_command(*message.command, sent.method));
        return is_selected && choice->takes() ? message.status : std::nullopt;
    });
    auto& rules = world.external_clients()->status_rules();
    effect.act = [&rules, rule] { rules.push_back(rule); };
    effect.revert = [&rules, rule] { std::erase(rules, rule); };
    return effect;
}

EffectResult make_effect(const fault::Message& message, const FaultTools& tools) {
    const World& world = tools.world;
    if (!message.service && std::ranges::count(fault::api_names(), message.api) == 0) {
        return sim::Failure(fmt::format("Kafka has no API '{}'", message.api));
    }
    if (const auto wrong = message.errors(); message.is_in_broker() && !wrong.empty()) {
        return sim::Failure(wrong.front().message);
    }
    auto from = TRY(anybody_or(world, message.from));
    auto to = TRY(anybody_or(world, message.to));
    if (message.service)
        (message.side == Side::kRequest ? to : from) = TRY(resolve(world, *message.service));

    Effect effect{.targets = from, .what = description_of(message, from, to)};
    effect.targets.insert(effect.targets.end(), to.begin(), to.end());
    const auto now =
        static_cast<std::uint64_t>(world.simulation().now().since_origin().nanoseconds());
    const auto senders = from.empty() ? std::nullopt : std::optional(world.hosts(from));
    const auto receivers = to.empty() ? std::nullopt : std::optional(world.hosts(to));
    const auto choice = std::make_shared<MessageChoice>(
        world, message, senders, receivers,
        world.simulation().random("faults.message").split(effect.what.line(), now));
    effect.hits = [choice] { return choice->hits(); };
    // A fault with a `count` ends once it has affected that many messages. The exception is a fault
    // that holds messages back, because ending it would release the held messages.
    if (message.count && message.fate != Fate::kHold) {
        effect.when_used_up = [choice, rest = message.by,
                               &simulation = world.simulation()](const auto& end) {
            choice->on_last(
                [&simulation, rest, end] { simulation.at(simulation.now() + rest, end); });
        };
    }
    if (message.status) return of_statuses(std::move(effect), choice, world);
    return message.is_in_broker() ? of_responses(std::move(effect), choice, world)
                                  : of_frames(std::move(effect), choice, tools);
}

}  // namespace

EffectResult effect_in_family(const fault::MessageFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
