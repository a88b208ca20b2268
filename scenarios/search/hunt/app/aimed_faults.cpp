#include "scenarios/search/hunt/app/aimed_faults.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <optional>
#include <string_view>
#include <utility>

#include "model/config/words.h"
#include "model/events/names.h"
#include "scenarios/plan/event_kinds.h"
#include "scenarios/plan/faults/api_errors.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/plan/target_text.h"
#include "sim/containers.h"
#include "sim/random.h"

namespace assize::scenarios {

/// The duration of a fault. With kOnce, a message fault affects a single message, and a stopped
/// process restarts as soon as possible. For kOutage, see length_of_outage().
enum class AimedSpan : std::uint8_t { kOnce, kLasting, kOutage };

namespace {

/// The role of the broker that handles a request: any broker, the leader of a partition that the
/// application writes or reads, a group coordinator, or a transaction coordinator.
enum class AimedBroker : std::uint8_t { kAny, kOfWritten, kOfRead, kOfGroup, kOfTransaction };

struct AimedApi {
    std::string_view name;
    AimedBroker broker;
    /// The relative frequency of faults that start at this request. The value is 1 if a client
    /// sends the request only when it starts or recovers.
    std::uint64_t weight;
    bool writes = false;  // True if the request changes records, offsets, a transaction or a group.
};
/// The weight of a request that transfers records or offsets, or that a fault has caused.
constexpr std::uint64_t kMainRequest = 5;
constexpr AimedApi kAimedApis[] = {
    {"Produce", AimedBroker::kOfWritten, kMainRequest, true},
    {"OffsetCommit", AimedBroker::kOfGroup, kMainRequest, true},
    {"EndTxn", AimedBroker::kOfTransaction, kMainRequest, true},
    {"TxnOffsetCommit", AimedBroker::kOfGroup, kMainRequest, true},
    {"Fetch", AimedBroker::kOfRead, 3},
    {"AddPartitionsToTxn", AimedBroker::kOfTransaction, 2, true},
    {"AddOffsetsToTxn", AimedBroker::kOfTransaction, 2, true},
    {"Heartbeat", AimedBroker::kOfGroup, 2},
    {"ConsumerGroupHeartbeat", AimedBroker::kOfGroup, 2},
    {"InitProducerId", AimedBroker::kOfTransaction, 1, true},
    {"JoinGroup", AimedBroker::kOfGroup, 1, true},
    {"SyncGroup", AimedBroker::kOfGroup, 1, true},
    {"OffsetFetch", AimedBroker::kOfGroup, 1},
    {"ListOffsets", AimedBroker::kOfRead, 1},
    {"OffsetForLeaderEpoch", AimedBroker::kOfRead, 1},
    {"FindCoordinator", AimedBroker::kAny, 1},
    {"Metadata", AimedBroker::kAny, 1},
};

// The injected errors. An error is left out if it would make a false statement on which a correct
// client relies, as DUPLICATE_SEQUENCE_NUMBER, OFFSET_OUT_OF_RANGE and PRODUCER_FENCED would.

/// An error after which clients do not retry.
constexpr std::string_view kFatalError = "UNKNOWN_SERVER_ERROR";
constexpr std::string_view kPassingErrors =
    "NOT_LEADER_OR_FOLLOWER NOT_ENOUGH_REPLICAS LEADER_NOT_AVAILABLE UNKNOWN_TOPIC_OR_PARTITION "
    "KAFKA_STORAGE_ERROR REQUEST_TIMED_OUT NOT_COORDINATOR COORDINATOR_LOAD_IN_PROGRESS "
    "COORDINATOR_NOT_AVAILABLE CONCURRENT_TRANSACTIONS";
/// The errors that a broker can return although the write takes effect. For example, a leader can
/// lose its partition or its disk while it waits for its followers (Kafka's DelayedProduce).
constexpr std::string_view kErrorsAfterWrite =
    "REQUEST_TIMED_OUT NOT_ENOUGH_REPLICAS_AFTER_APPEND NOT_LEADER_OR_FOLLOWER KAFKA_STORAGE_ERROR "
    "NOT_COORDINATOR COORDINATOR_NOT_AVAILABLE";
constexpr std::string_view kErrorsOfMembers =
    "REBALANCE_IN_PROGRESS ILLEGAL_GENERATION UNKNOWN_MEMBER_ID FENCED_MEMBER_EPOCH";

enum class AimedAt : std::uint8_t { kRequests, kResponses, kCopy, kBroker };
enum class AimedAct : std::uint8_t {
    kDrop,
    kDelay,
    kHold,
    kError,
    kSomeErrors,
    kCrash,
    kShutDown,
    kPause,
    kCutFromNodes,
    kCutFromApp,
    kSlowLink,
};

struct AimedKind {
    AimedSpan span;
    AimedAt at;
    AimedAct act;
    std::uint64_t weight;  // The errors that an API can return share this weight.
    std::string_view errors = {};
};
/// If an error replaces a response (kResponses), the broker still executes the request.
constexpr AimedKind kAimedKinds[] = {
    {AimedSpan::kOnce, AimedAt::kRequests, AimedAct::kError, 4, kPassingErrors},
    {AimedSpan::kOnce, AimedAt::kRequests, AimedAct::kError, 4, kErrorsOfMembers},
    {AimedSpan::kOnce, AimedAt::kRequests, AimedAct::kError, 3, kFatalError},
    {AimedSpan::kOnce, AimedAt::kResponses, AimedAct::kError, 4, kErrorsAfterWrite},
    {AimedSpan::kOnce, AimedAt::kRequests, AimedAct::kDrop, 1},
    {AimedSpan::kOnce, AimedAt::kResponses, AimedAct::kDrop, 2},
    {AimedSpan::kOnce, AimedAt::kCopy, AimedAct::kCrash, 3},
    {AimedSpan::kOnce, AimedAt::kCopy, AimedAct::kShutDown, 1},
    {AimedSpan::kOnce, AimedAt::kBroker, AimedAct::kShutDown, 2},
    {AimedSpan::kLasting, AimedAt::kRequests, AimedAct::kError, 3, kPassingErrors},
    {AimedSpan::kLasting, AimedAt::kRequests, AimedAct::kSomeErrors, 2, kPassingErrors},
    {AimedSpan::kLasting, AimedAt::kResponses, AimedAct::kError, 5, kErrorsAfterWrite},
    {AimedSpan::kLasting, AimedAt::kRequests, AimedAct::kDrop, 2},
    {AimedSpan::kLasting, AimedAt::kResponses, AimedAct::kDrop, 2},
    {AimedSpan::kLasting, AimedAt::kRequests, AimedAct::kHold, 2},
    {AimedSpan::kLasting, AimedAt::kResponses, AimedAct::kHold, 2},
    {AimedSpan::kLasting, AimedAt::kResponses, AimedAct::kDelay, 1},
    // A long pause or network partition can turn a copy into a zombie, which keeps running after
    // other copies have taken over its work.
    {AimedSpan::kLasting, AimedAt::kCopy, AimedAct::kPause, 3},
    {AimedSpan::kLasting, AimedAt::kCopy, AimedAct::kCutFromNodes, 2},
    {AimedSpan::kLasting, AimedAt::kCopy, AimedAct::kCrash, 1},
    // On a slow link, the next faults meet several requests in flight.
    {AimedSpan::kLasting, AimedAt::kCopy, AimedAct::kSlowLink, 1},
    {AimedSpan::kLasting, AimedAt::kBroker, AimedAct::kShutDown, 3},
    {AimedSpan::kLasting, AimedAt::kBroker, AimedAct::kCrash, 3},
    {AimedSpan::kLasting, AimedAt::kBroker, AimedAct::kPause, 2},
    {AimedSpan::kLasting, AimedAt::kBroker, AimedAct::kCutFromNodes, 2},
    {AimedSpan::kLasting, AimedAt::kBroker, AimedAct::kCutFromApp, 1},
    {AimedSpan::kOutage, AimedAt::kBroker, AimedAct::kCrash, 3},
    {AimedSpan::kOutage, AimedAt::kBroker, AimedAct::kPause, 1},
};
constexpr sim::Duration kShortestFault = sim::Duration::seconds(kFaultSeconds.front());

template <class T>
const T& drawn_from(const std::vector<T>& all, sim::Random& random) {
    return all[random.below(all.size())];
}

/// Returns false if Kafka does not return this error to a client such as the observed one.
bool can_get_error(std::string_view error, const AimedApi& api,
                   const checkers::ClientsSummary& seen) {
    if (!fault::find_api_errors(api.name)->find(error)) return false;
    // Without a transactional id, this request needs no coordinator, but only a block of ids.
    if (api.name == "InitProducerId" && seen.transactions.empty())
        return error == "COORDINATOR_LOAD_IN_PROGRESS" || error == kFatalError;
    // The fault would report a topic without partitions. Kafka sets this error only on partitions.
    if (error == "LEADER_NOT_AVAILABLE") return api.name != "Metadata";
    // Older clients receive this error only from the transaction coordinator.
    if (error == "CONCURRENT_TRANSACTIONS")
        return api.broker == AimedBroker::kOfTransaction && !seen.transactions.empty();
    // From other brokers than a former leader, this error means that the topic was deleted.
    if (error == "UNKNOWN_TOPIC_OR_PARTITION")
        return api.broker == AimedBroker::kOfWritten || api.broker == AimedBroker::kOfRead;
    if (error == "FENCED_MEMBER_EPOCH") return api.name == "ConsumerGroupHeartbeat";
    return kErrorsOfMembers.find(error) == std::string_view::npos ||
           (seen.requests.contains("JoinGroup") && api.name != "OffsetFetch");
}

std::vector<Target> brokers_for(const AimedApi& api, const checkers::ClientsSummary& seen) {
    std::vector<Target> targets;
    const auto add = [&](AimedBroker broker, std::string_view role, const std::string& name) {
        Target target = fmt::format("{}({})", role, name);
        if (api.broker == broker && format::parse_target(target)) targets.push_back(target);
    };
    for (const auto& each : seen.written) add(AimedBroker::kOfWritten, "leader", each);
    for (const auto& each : seen.read) add(AimedBroker::kOfRead, "leader", each);
    for (const auto& each : seen.groups) add(AimedBroker::kOfGroup, "coordinator", each.group);
    for (const auto& each : seen.transactions) {
        add(AimedBroker::kOfTransaction, "coordinator", each.transactional_id);
    }
    return targets;
}

/// Returns the possible actions of this kind for a request. There is one for each error.
std::vector<FaultAction> actions_for(const AimedKind& kind, const AimedApi& api,
                                     const checkers::ClientsSummary& seen, sim::Random& random) {
    // The target `app` means the copy whose message starts the fault.
    const Target app(kAppTarget);
    const auto targets = kind.at == AimedAt::kBroker ? brokers_for(api, seen) : std::vector{app};
    if (targets.empty()) return {};
    const Target& target = drawn_from(targets, random);
    fault::Message message{.api = std::string(api.name)};
    const bool is_request = kind.at == AimedAt::kRequests;
    if (!is_request) message.side = fault::Message::Side::kResponse;
    (is_request ? message.from : message.to) = {app};
    if (kind.span == AimedSpan::kOnce) message.count = 1;
    switch (kind.act) {
        case AimedAct::kCrash: return {fault::Crash{target}};
        case AimedAct::kShutDown: return {fault::ShutDown{target}};
        case AimedAct::kPause: return {fault::Pause{target}};
        case AimedAct::kCutFromNodes: return {fault::Cut{.from = {target}, .to = {"nodes"}}};
        case AimedAct::kCutFromApp: return {fault::Cut{.from = {target}, .to = {app}}};
        case AimedAct::kSlowLink: return {fault::SlowLink{{app}, {"brokers"}, kShortestFault / 20}};
        case AimedAct::kDrop: return {message};
        case AimedAct::kDelay: message.fate = fault::Message::Fate::kDelay; return {message};
        case AimedAct::kHold:
            // Unless the client implements KIP-890, a late request can end or join the next
            // transaction, through no fault of the application.
            if (is_request && !seen.transactions.empty()) return {};
            message.fate = fault::Message::Fate::kHold;
            return {message};
        case AimedAct::kSomeErrors: message.chance = sim::Chance::percent(30); break;
        case AimedAct::kError: break;
    }
    message.fate = fault::Message::Fate::kError;
    // A request for several partitions can also fail for only one of them.
    if (api.broker == AimedBroker::kOfWritten && seen.written.size() > 1 && random.below(3) == 0)
        message.partition = drawn_from(seen.written, random);
    std::vector<FaultAction> actions;
    for (const std::string_view error : model::config::Words(kind.errors, ' ')) {
        message.error = error;
        if ((is_request || api.writes) && can_get_error(error, api, seen))
            actions.emplace_back(message);
    }
    return actions;
}

bool concerns_copy(const Target& target) {
    return target == kAppTarget || is_name_of_copy(target);
}

bool is_chained(const FaultPlan& fault) {
    const auto* begins = std::get_if<AtEvent>(&fault.begins);
    return begins && is_previous_fault(begins->when.after);
}

/// Returns a key for what a client notices of a fault, whichever request is affected.
std::string key_of_effect(const FaultAction& action) {
    const auto* message = std::get_if<fault::Message>(&action);
    return message && message->error ? *message->error : kind_in_words(action);
}

/// Returns a key for a request and its fate. The key omits the target and the duration.
std::string key_of_fault(std::string_view api, const FaultAction& action) {
    const auto* message = std::get_if<fault::Message>(&action);
    return fmt::format("{} {} {} {} {};", api, kind_in_words(action), key_of_effect(action),
                       message && message->count, message && message->chance);
}

/// Returns true if the application went on after an error without repeating the request. Returns
/// std::nullopt if the next fault started too early to tell.
std::optional<bool> is_detour(const AimedApi& api, const FaultReaction& reaction) {
    if (reaction.has_exited) return false;
    for (const std::string& name : reaction.requests) {
        const AimedApi* next = std::ranges::find(kAimedApis, name, &AimedApi::name);
        if (next == std::end(kAimedApis) || !next->writes) continue;
        // Regular writes continue while a read is repeated, so they show nothing about the read.
        if (api.writes || next->weight == 1) return next != &api;
    }
    return api.writes ? std::nullopt : std::optional(false);
}

/// Returns the start of the first fault of a chain. It is chosen among the first `percent` of the
/// requests, so that the application has work left for the other faults.
EventPattern start_of_chain(const std::string& api, const checkers::ClientsSummary& seen,
                            std::int64_t percent, sim::Random& random) {
    EventPattern when{.request = api};
    // Prefer `seen.steps`, which omits the Fetch requests that returned no records. A session ends
    // with many empty fetches, and a fault during these fetches would test nothing.
    std::int64_t times = (seen.steps.contains(api) ? seen.steps : seen.requests).at(api);
    auto pairs = seen.pairs;
    std::erase_if(pairs, [&](const checkers::StepPair& each) {
        return each.api != api || each.after == api || each.after == "Fetch" || api == "Fetch";
    });
    if (!pairs.empty() && random.below(3) == 0) {
        const checkers::StepPair& pair = drawn_from(pairs, random);
        when.after = pair.after;
        times = pair.times;
    }
    when.nth = static_cast<std::uint64_t>(random.between(0, (times - 1) * percent / 100) + 1);
    return when;
}

void remove_from_chain(Plan& plan, std::size_t index) {
    const bool is_first = !is_chained(plan.faults[index]);
    const auto next = plan.faults.erase(plan.faults.begin() + static_cast<std::ptrdiff_t>(index));
    if (!is_first || next == plan.faults.end() || !is_chained(*next)) return;
    // Skip the first regular requests, because a client that has just started has no state yet.
    EventPattern& when = std::get<AtEvent>(next->begins).when;
    const auto* api = std::ranges::find(kAimedApis, when.request + when.response, &AimedApi::name);
    if (api != std::end(kAimedApis) && api->weight > 1) when.nth += 3;
    when.after.clear();
}

}  // namespace

std::size_t drawn_by_weight(const std::vector<std::uint64_t>& weights, sim::Random& random) {
    const auto sum = std::accumulate(weights.begin(), weights.end(), std::uint64_t{0});
    std::size_t index = 0;
    for (auto rest = random.below(std::max<std::uint64_t>(sum, 1));
         index < weights.size() && rest >= weights[index];)
        rest -= weights[index++];
    return index;
}

void extend_faults_phase(Plan& plan) {
    const sim::Duration phase = std::exchange(plan.phases.faults, sim::Duration::seconds(3'600));
    std::erase_if(plan.faults, [&](const FaultPlan& own) {
        const auto* time = std::get_if<AtTime>(&own.begins);
        return time && time->at >= phase;
    });
    for (FaultPlan& own : plan.faults) {
        const auto* time = std::get_if<AtTime>(&own.begins);
        const sim::Duration rest = time ? phase - time->at : phase;
        if (kind_of(own.action).lasting != model::Lasting::kUntilEnd) continue;
        own.lasts = std::min(own.lasts.value_or(rest), rest);
    }
}

sim::Duration beyond_timeout(sim::Duration timeout) {
    return sim::Duration::seconds((timeout * 5 / 4) / sim::Duration::seconds(1) + 2);
}

sim::Duration length_of_outage(const AppPlan& app) {
    // The cluster needs about ten seconds to notice the failure and to elect new leaders.
    return beyond_timeout(app.timeout + sim::Duration::seconds(10));
}

/// A plan while faults are added to it.
struct FaultSearch::Chain {
    Plan plan;
    sim::Random random;
    sim::Duration time;  // The time that remains for more faults.
    bool allows_broker;
    AimedSpan span = AimedSpan::kOnce;  // The span of the first fault.
    bool allows_fatal = false;
    std::string previous = {};  // The key of the last fault, or "" if the chain is empty.
    int exits = 0;              // The number of faults at which the application may exit.
};

Plan FaultSearch::with_faults(Plan plan, sim::Duration time) {
    Chain chain{plan, sim::Random(plan.seed).split("aimed faults"), time,
                allows_broker_faults(plan)};
    extend_faults_phase(chain.plan);
    // Half of the sessions have many brief faults, because a session costs the same whether it
    // tries one pair of faults or nine. A sixth of the sessions begin with an outage.
    const std::uint64_t turn = sessions_++ % 6;
    const bool is_brief = turn % 2 == 1;
    if (!is_brief) chain.span = AimedSpan::kLasting;
    if (turn == 0 && chain.allows_broker && length_of_outage(*plan.app) <= time)
        chain.span = AimedSpan::kOutage;
    // A stall proves nothing after a fatal error, so many sessions must do without such errors.
    chain.allows_fatal = is_brief ? turn != 5 : turn == 4;
    const std::size_t all = chain.plan.faults.size() + (is_brief ? 10 : 1 + chain.random.below(3));
    // A session ends if the application exits five times. A draw can fail, because not every
    // request has a fault of each span.
    for (int draws = 0; chain.plan.faults.size() < all && chain.exits < 3 && draws < 100; ++draws)
        extend(chain);
    return std::move(chain.plan);
}

/// Adds one fault to the chain, unless the drawn request has no possible fault.
void FaultSearch::extend(Chain& chain) {
    const std::size_t index = draw_api(chain);
    if (index == std::size(kAimedApis)) return;
    const AimedApi& api = kAimedApis[index];
    const bool is_first = chain.previous.empty();
    std::vector<std::pair<const AimedKind*, FaultAction>> choices;
    std::vector<std::uint64_t> weights;
    for (const AimedKind& kind : kAimedKinds) {
        const bool is_free = !is_first && chain.span != AimedSpan::kOnce;
        if (is_free ? kind.span == AimedSpan::kOutage : kind.span != chain.span) continue;
        if (kind.at == AimedAt::kBroker && !chain.allows_broker) continue;
        if (kind.errors == kFatalError && !chain.allows_fatal) continue;
        const auto actions = actions_for(kind, api, aims_.seen, chain.random);
        for (const FaultAction& action : actions) {
            // Prefer the faults that no session has had, and above all those that led to a detour.
            // A detour runs code that is rarely used, and keeps the client's state in memory.
            const std::string key = key_of_fault(api.name, action);
            const Reactions& known = reactions_[key];
            const std::uint64_t factor = known.times ? 1 + 15 * known.detours / known.times : 4;
            choices.emplace_back(&kind, action);
            weights.push_back(by_novelty(kind.weight * factor, chain.previous + key) /
                              actions.size());
        }
    }
    if (choices.empty()) return;
    auto [kind, action] = choices[drawn_by_weight(weights, chain.random)];
    const std::string key = key_of_fault(api.name, action);
    const std::string name(api.name);
    EventPattern when{.request = name, .after = std::string(kAfterFault)};
    if (is_first) {
        const std::int64_t percent = chain.span == AimedSpan::kOnce ? 33 : 75;
        when = start_of_chain(name, aims_.seen, percent, chain.random);
    } else if (chain.plan.faults.back().lasts > kShortestFault && chain.random.below(2) == 0) {
        when.after = kAfterEndOfFault;
    }
    // A message fault cannot start at a response, because it must be active before the broker
    // responds.
    auto* message = std::get_if<fault::Message>(&action);
    if (!message && chain.random.below(2) == 0) std::swap(when.request, when.response);
    sim::Duration length = kShortestFault;
    if (kind->span == AimedSpan::kLasting) length = draw_length(chain, key);
    if (kind->span == AimedSpan::kOutage) length = length_of_outage(*chain.plan.app);
    if (kind->act == AimedAct::kDelay) message->by = length / 4;
    chain.plan.faults.push_back({action, AtEvent{std::move(when)}, length, false, true});
    chain.time = chain.time - length;
    if (kind->at == AimedAt::kBroker) chain.allows_broker = false;
    const Reactions& known = reactions_[key];
    chain.exits += known.times > 0 ? known.has_exited : kind->errors == kFatalError;
    ++tried_[std::exchange(chain.previous, key) + key];
}

/// Returns the index in kAimedApis of the request at which the next fault starts.
std::size_t FaultSearch::draw_api(Chain& chain) {
    // If this fault has not been observed yet, expect the requests that similar faults caused.
    const Reactions* known = &reactions_[chain.previous];
    if (!chain.previous.empty() && known->times == 0)
        known = &reactions_[key_of_effect(chain.plan.faults.back().action)];
    std::vector<std::uint64_t> weights;
    for (const AimedApi& api : kAimedApis) {
        const std::string name(api.name);
        const std::int64_t times = sim::value_or(aims_.seen.requests, name, 0);
        // The rest of the chain is lost if it waits for a request that never comes.
        const bool will_come = chain.previous.empty() ? times > 0 : times > 3 && api.weight > 1;
        weights.push_back(will_come ? api.weight : known->requests.contains(name) * kMainRequest);
    }
    return drawn_by_weight(weights, chain.random);
}

sim::Duration FaultSearch::draw_length(Chain& chain, const std::string& key) {
    std::map<sim::Duration, std::uint64_t> all;
    for (const std::int64_t seconds : kFaultSeconds) all[sim::Duration::seconds(seconds)] = 2;
    for (const sim::Duration timeout : aims_.timeouts) all[beyond_timeout(timeout)] = 4;
    const auto with = [&](sim::Duration length) { return key + to_words(length); };
    std::vector<std::uint64_t> weights;
    for (const auto& [length, weight] : all) {
        if (!weights.empty() && length > std::min(chain.time, aims_.longest)) break;
        weights.push_back(by_novelty(weight, with(length)));
    }
    const auto index = static_cast<std::ptrdiff_t>(drawn_by_weight(weights, chain.random));
    const sim::Duration length = std::next(all.begin(), index)->first;
    ++tried_[with(length)];
    return length;
}

/// Scales a weight, so that a combination becomes much less likely each time that it is tried.
std::uint64_t FaultSearch::by_novelty(std::uint64_t weight, const std::string& combination) const {
    const std::uint64_t times = 1 + sim::value_or(tried_, combination, 0);
    return (weight << 40U) / times / times / times + 16;
}

void FaultSearch::learn(const Plan& plan, const std::map<std::size_t, FaultReaction>& reactions) {
    std::string previous;
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        const FaultAction& action = plan.faults[i].action;
        const auto* begins = std::get_if<AtEvent>(&plan.faults[i].begins);
        const std::string name = begins ? begins->when.request + begins->when.response : "";
        const AimedApi* api = std::ranges::find(kAimedApis, name, &AimedApi::name);
        if (api == std::end(kAimedApis)) continue;
        const std::string key = key_of_fault(name, action);
        std::uint64_t& tried = tried_[std::exchange(previous, key) + key];
        if (!reactions.contains(i)) {
            // The first fault that did not start counts as tried, so that it is not drawn forever.
            if (tried > 0 && is_chained(plan.faults[i]) && !reactions.contains(i - 1)) --tried;
            continue;
        }
        const FaultReaction& reaction = reactions.at(i);
        for (const std::string& each : {key, key_of_effect(action)})
            reactions_[each].requests.insert(reaction.requests.begin(), reaction.requests.end());
        const auto* message = std::get_if<fault::Message>(&action);
        const auto detour = message && message->count ? is_detour(*api, reaction) : false;
        reactions_[key].times += detour.has_value();
        reactions_[key].detours += detour.value_or(false);
        reactions_[key].has_exited |= reaction.has_exited;
    }
}

Plan with_only_faults(Plan plan, const std::function<bool(std::size_t)>& is_kept) {
    for (std::size_t i = plan.faults.size(); i-- > 0;) {
        if (!is_kept(i)) remove_from_chain(plan, i);
    }
    return plan;
}

bool allows_broker_faults(const Plan& plan) {
    const auto is_no_node = [&](const Target& target) {
        return concerns_copy(target) || find_service(plan.app, target);
    };
    return std::ranges::all_of(plan.faults, [&](FaultPlan own) {
        if (const auto* message = std::get_if<fault::Message>(&own.action);
            message && message->service)
            return true;
        const FaultReferences named = references_of(own.action);
        if (!named.targets.empty()) return is_no_node(*named.targets.front());
        return std::ranges::any_of(named.sides(), [&](const std::vector<Target>* side) {
            return !side->empty() && std::ranges::all_of(*side, is_no_node);
        });
    });
}

bool may_stop_application(const FaultPlan& fault) {
    const auto* message = std::get_if<fault::Message>(&fault.action);
    return message && message->error == kFatalError && fault.optional;
}

std::string kind_in_words(FaultAction action) {
    if (const auto* message = std::get_if<fault::Message>(&action)) {
        return fmt::format("{} of a {}{}",
                           fault::Message::kFates[static_cast<std::size_t>(message->fate)],
                           message->service ? "service's " : "",
                           fault::Message::kSides[static_cast<std::size_t>(message->side)]);
    }
    const auto* cut = std::get_if<fault::Cut>(&action);
    const auto targets = references_of(action).targets;
    if (!cut && targets.empty()) return std::string(name_of(action));
    const Target& target = cut ? cut->from.front() : *targets.front();
    // Nodes are selected by their roles, or have names such as "broker-1".
    const auto parsed = format::parse_target(target);
    const model::ProcessRole role = model::role_of_process(target);
    const bool is_service = role == model::ProcessRole::kService ||
                            (parsed && parsed->kind == format::TargetText::Kind::kName &&
                             role == model::ProcessRole::kOther);
    return fmt::format("{} of a {}", name_of(action),
                       concerns_copy(target) ? "copy"
                       : is_service          ? "service"
                                             : "node");
}

}  // namespace assize::scenarios
