#include "scenarios/tools/hunt/app/aimed_faults.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include "model/config/words.h"
#include "scenarios/plan/faults/api_errors.h"
#include "scenarios/plan/target_text.h"
#include "sim/random.h"

namespace assize::scenarios {

namespace {

/// The role of the broker that handles a request: any broker, the leader of a partition that the
/// application writes or reads, a group coordinator, or a transaction coordinator.
enum class AimedBroker : std::uint8_t { kAny, kOfWritten, kOfRead, kOfGroup, kOfTransaction };

struct AimedApi {
    std::string_view name;
    AimedBroker broker;
    bool moves_data = false;
};
constexpr AimedApi kAimedApis[] = {
    {"Produce", AimedBroker::kOfWritten, true},
    {"OffsetCommit", AimedBroker::kOfGroup, true},
    {"EndTxn", AimedBroker::kOfTransaction, true},
    {"TxnOffsetCommit", AimedBroker::kOfGroup, true},
    {"Fetch", AimedBroker::kOfRead, true},
    {"AddPartitionsToTxn", AimedBroker::kOfTransaction},
    {"AddOffsetsToTxn", AimedBroker::kOfTransaction},
    {"InitProducerId", AimedBroker::kOfTransaction},
    {"Heartbeat", AimedBroker::kOfGroup},
    {"ConsumerGroupHeartbeat", AimedBroker::kOfGroup},
    {"JoinGroup", AimedBroker::kOfGroup},
    {"SyncGroup", AimedBroker::kOfGroup},
    {"OffsetFetch", AimedBroker::kOfGroup},
    {"ListOffsets", AimedBroker::kOfRead},
    {"FindCoordinator", AimedBroker::kAny},
    {"Metadata", AimedBroker::kAny},
};

/// An error after which clients do not retry.
constexpr std::string_view kFatalError = "UNKNOWN_SERVER_ERROR";

enum class AimedAct : std::uint8_t {
    kCrash,
    kShutDown,
    kPause,
    kCutFromNodes,
    kCutFromApp,
    kRequests,
    kResponses,
};
/// How long a fault lasts. With kOnce, a message fault affects a single message, and a stopped
/// process restarts as soon as possible.
enum class AimedSpan : bool { kOnce, kLasting };

struct AimedKind {
    AimedAct act;
    AimedSpan span = AimedSpan::kLasting;
    fault::Message::Fate fate = fault::Message::Fate::kDrop;
    /// The possible errors. One that the API can return is chosen at random.
    std::string_view errors = {};
};

/// The faults that hit one copy (instance) of the application. A long pause or network partition
/// can turn this copy into a zombie: it keeps running after other copies have taken over its work.
constexpr AimedKind kFaultsOfCopies[] = {
    {AimedAct::kCrash, AimedSpan::kOnce},
    {AimedAct::kPause},
    {AimedAct::kShutDown, AimedSpan::kOnce},
    {AimedAct::kCrash},
    {AimedAct::kCutFromNodes},
};
/// The faults that affect requests and responses. If an entry puts an error into a response
/// (kResponses), the broker still executes the request.
constexpr AimedKind kFaultsOfMessages[] = {
    {AimedAct::kResponses, AimedSpan::kLasting, fault::Message::Fate::kHold},
    {AimedAct::kRequests, AimedSpan::kLasting, fault::Message::Fate::kError,
     "NOT_ENOUGH_REPLICAS NOT_LEADER_OR_FOLLOWER LEADER_NOT_AVAILABLE NOT_COORDINATOR "
     "COORDINATOR_LOAD_IN_PROGRESS"},
    {AimedAct::kResponses, AimedSpan::kOnce, fault::Message::Fate::kDrop},
    {AimedAct::kRequests, AimedSpan::kLasting, fault::Message::Fate::kDrop},
    {AimedAct::kResponses, AimedSpan::kLasting, fault::Message::Fate::kError,
     "NOT_ENOUGH_REPLICAS_AFTER_APPEND REQUEST_TIMED_OUT COORDINATOR_NOT_AVAILABLE"},
    {AimedAct::kRequests, AimedSpan::kOnce, fault::Message::Fate::kError, kFatalError},
    {AimedAct::kResponses, AimedSpan::kLasting, fault::Message::Fate::kDrop},
    {AimedAct::kRequests, AimedSpan::kLasting, fault::Message::Fate::kHold},
    {AimedAct::kResponses, AimedSpan::kLasting, fault::Message::Fate::kDelay},
    {AimedAct::kRequests, AimedSpan::kOnce, fault::Message::Fate::kError,
     "REBALANCE_IN_PROGRESS CONCURRENT_TRANSACTIONS"},
};
constexpr AimedKind kFaultsOfBrokers[] = {
    {AimedAct::kCrash},      {AimedAct::kPause},    {AimedAct::kCutFromNodes},
    {AimedAct::kCutFromApp}, {AimedAct::kShutDown},
};

enum class AimedFamily : std::uint8_t { kCopy, kMessage, kBroker };
constexpr std::span<const AimedKind> kAimedFamilies[] = {kFaultsOfCopies, kFaultsOfMessages,
                                                         kFaultsOfBrokers};

/// A request or response of the application at which a fault can start, and the number of times
/// that it was observed.
struct AimedMoment {
    const AimedApi* api;
    EventPattern when;
    std::int64_t times;
};

/// A possible fault: its kind, the request or response at which it starts, and its duration.
/// cycle_of() lists all such combinations.
struct AimedChoice {
    const AimedKind* kind;
    AimedMoment moment;
    sim::Duration length;
};

template <class T>
const T& drawn_from(const std::vector<T>& all, sim::Random& random) {
    return all[random.below(all.size())];
}

std::vector<std::string> errors_for(const AimedKind& kind, const AimedApi& api,
                                    const checkers::ClientsSummary& seen) {
    const bool is_to_coordinator =
        api.broker == AimedBroker::kOfTransaction && !seen.transactions.empty();
    std::vector<std::string> names;
    const fault::ApiErrors* known = fault::find_api_errors(api.name);
    for (const std::string_view name : model::config::Words(kind.errors, ' ')) {
        // Inject CONCURRENT_TRANSACTIONS only for requests to the transaction coordinator, because
        // older clients never receive this error from other brokers.
        if (name == "CONCURRENT_TRANSACTIONS" && !is_to_coordinator) continue;
        if (known && known->find(name)) names.emplace_back(name);
    }
    return names;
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

std::vector<AimedMoment> moments_for(AimedFamily family, const checkers::ClientsSummary& seen) {
    std::vector<AimedMoment> moments;
    for (const AimedApi& api : kAimedApis) {
        const std::string name(api.name);
        if (!seen.requests.contains(name)) continue;
        // Count how often the application sent this request. Prefer `seen.steps`, which omits the
        // Fetch requests that returned no records. A session ends with many empty fetches, and a
        // fault during these fetches would test nothing.
        const std::int64_t times =
            (seen.steps.contains(name) ? seen.steps : seen.requests).at(name);
        moments.push_back({&api, {.request = name}, times});
        // Other faults can also start at a response. A message fault cannot, because it must be
        // active before the broker responds.
        if (family == AimedFamily::kMessage) continue;
        moments.push_back({&api, {.response = name}, times});
        for (const auto& pair : seen.pairs) {
            const bool is_new = pair.api == name && pair.after != name && pair.after != "Fetch";
            if (family != AimedFamily::kCopy || !is_new || name == "Fetch") continue;
            moments.push_back({&api, {.request = name, .after = pair.after}, pair.times});
        }
    }
    return moments;
}

bool is_possible(AimedFamily family, const AimedKind& kind, const AimedApi& api,
                 const checkers::ClientsSummary& seen) {
    if (family == AimedFamily::kBroker) return !brokers_for(api, seen).empty();
    if (kind.fate == fault::Message::Fate::kError) return !errors_for(kind, api, seen).empty();
    // Do not delay the requests of a transactional application. Unless the client implements
    // KIP-890, a delayed request can end or join the next transaction, through no fault of the
    // application.
    const bool is_late =
        kind.act == AimedAct::kRequests && kind.fate == fault::Message::Fate::kHold;
    return !is_late || seen.transactions.empty();
}

/// Returns all combinations of a fault kind, a starting point (one of `moments`) and a duration.
/// They are ordered so that all three parts change from one entry to the next.
std::vector<AimedChoice> cycle_of(AimedFamily family, const std::vector<AimedMoment>& moments,
                                  const FaultAims& aims) {
    const auto kinds = kAimedFamilies[static_cast<std::size_t>(family)];
    std::vector<sim::Duration> lengths;
    for (const std::int64_t seconds : kFaultSeconds) {
        const auto length = sim::Duration::seconds(seconds);
        if (lengths.empty() || length <= aims.longest) lengths.push_back(length);
    }
    std::vector<AimedChoice> cycle;
    const std::size_t pairs = kinds.size() * moments.size();
    for (std::size_t i = 0; i < pairs * lengths.size(); ++i) {
        const std::size_t kind = i % kinds.size();
        const AimedMoment& moment = moments[(i / kinds.size() + kind) % moments.size()];
        if (!is_possible(family, kinds[kind], *moment.api, aims.seen)) continue;
        const std::size_t length = (i / pairs + i % pairs) % lengths.size();
        cycle.push_back(
            {&kinds[kind], moment, lengths[kinds[kind].span == AimedSpan::kOnce ? 0 : length]});
    }
    return cycle;
}

std::optional<AimedChoice> choice_for(AimedFamily family, const FaultAims& aims,
                                      std::uint64_t seed) {
    std::vector<AimedMoment> of_data;
    std::vector<AimedMoment> of_others;
    for (const AimedMoment& each : moments_for(family, aims.seen)) {
        (each.api->moves_data ? of_data : of_others).push_back(each);
    }
    const auto often = cycle_of(family, of_data, aims);
    const auto seldom = cycle_of(family, of_others, aims);
    // In every fourth session, the fault starts at a request that transfers no records or offsets.
    // Adding `family` to the seed gives application faults, message faults and broker faults such a
    // request in different sessions.
    const std::uint64_t turn = seed + static_cast<std::uint64_t>(family);
    if (turn % 4 == 3 && !seldom.empty()) return seldom[turn / 4 % seldom.size()];
    if (often.empty()) return std::nullopt;
    return often[(seldom.empty() ? turn : turn - turn / 4) % often.size()];
}

fault::Message message_for(const AimedChoice& choice, const checkers::ClientsSummary& seen,
                           sim::Random& random) {
    const AimedKind& kind = *choice.kind;
    fault::Message message{.api = std::string(choice.moment.api->name), .fate = kind.fate};
    const bool is_request = kind.act == AimedAct::kRequests;
    if (!is_request) message.side = fault::Message::Side::kResponse;
    (is_request ? message.from : message.to) = {Target(kAppTarget)};
    if (kind.span == AimedSpan::kOnce) message.count = 1;
    if (kind.fate == fault::Message::Fate::kDelay) message.by = choice.length / 4;
    if (kind.fate == fault::Message::Fate::kError) {
        message.error = drawn_from(errors_for(kind, *choice.moment.api, seen), random);
    }
    return message;
}

FaultAction action_for(const AimedChoice& choice, const Target& target,
                       const checkers::ClientsSummary& seen, sim::Random& random) {
    switch (choice.kind->act) {
        case AimedAct::kCrash: return fault::Crash{target};
        case AimedAct::kShutDown: return fault::ShutDown{target};
        case AimedAct::kPause: return fault::Pause{target};
        case AimedAct::kCutFromNodes: return fault::Cut{.from = {target}, .to = {"nodes"}};
        case AimedAct::kCutFromApp: return fault::Cut{.from = {target}, .to = {Target(kAppTarget)}};
        case AimedAct::kRequests:
        case AimedAct::kResponses: break;
    }
    return message_for(choice, seen, random);
}

bool is_of_copy(const Target& target) {
    return target == kAppTarget || is_name_of_copy(target);
}

}  // namespace

Plan with_aimed_faults(Plan plan, const FaultAims& aims) {
    const bool has_broker_fault = allows_broker_faults(plan);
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
    sim::Random random = sim::Random(plan.seed).split("aimed faults");
    // One fault can hide the effect of another fault. Half of the sessions therefore omit either
    // the application fault, the message fault or the broker fault.
    const std::uint64_t left_out = random.below(6);
    for (const auto family : {AimedFamily::kCopy, AimedFamily::kMessage, AimedFamily::kBroker}) {
        if (family == AimedFamily::kBroker && !has_broker_fault) continue;
        const auto choice = choice_for(family, aims, plan.seed);
        if (!choice || left_out == static_cast<std::uint64_t>(family)) continue;
        // With the target `app`, a crash, pause or shutdown hits only the application instance
        // whose message triggered the fault.
        Target target(kAppTarget);
        if (family == AimedFamily::kBroker) {
            target = drawn_from(brokers_for(*choice->moment.api, aims.seen), random);
        } else if (choice->kind->act == AimedAct::kCutFromNodes) {
            target = name_of_copy(static_cast<std::int32_t>(random.between(1, plan.app->copies)));
        }
        // Choose the occurrence of the request that starts the fault. Avoid the last eighth of the
        // occurrences, because this session may send fewer requests than the observed session did.
        EventPattern when = choice->moment.when;
        const std::int64_t times = std::max<std::int64_t>(choice->moment.times, 1);
        when.nth = static_cast<std::uint64_t>(random.between(1, times - times / 8));
        plan.faults.push_back({.action = action_for(*choice, target, aims.seen, random),
                               .begins = AtEvent{.when = std::move(when)},
                               .lasts = choice->length,
                               .optional = true});
    }
    return plan;
}

bool allows_broker_faults(const Plan& plan) {
    return std::ranges::all_of(plan.faults, [](FaultPlan own) {
        const FaultReferences named = references_of(own.action);
        if (!named.targets.empty()) return is_of_copy(*named.targets.front());
        return std::ranges::any_of(named.sides(), [](const std::vector<Target>* side) {
            return !side->empty() && std::ranges::all_of(*side, is_of_copy);
        });
    });
}

bool may_stop_application(const Plan& plan) {
    return std::ranges::any_of(plan.faults, [](const FaultPlan& each) {
        const auto* message = std::get_if<fault::Message>(&each.action);
        return message && message->error == kFatalError && each.optional;
    });
}

std::string kind_in_words(FaultAction action) {
    if (const auto* message = std::get_if<fault::Message>(&action)) {
        return fmt::format("{} of a {}",
                           fault::Message::kFates[static_cast<std::size_t>(message->fate)],
                           fault::Message::kSides[static_cast<std::size_t>(message->side)]);
    }
    const auto* cut = std::get_if<fault::Cut>(&action);
    const auto targets = references_of(action).targets;
    if (!cut && targets.empty()) return std::string(name_of(action));
    const bool is_copy = is_of_copy(cut ? cut->from.front() : *targets.front());
    return fmt::format("{} of a {}", name_of(action), is_copy ? "copy" : "node");
}

}  // namespace assize::scenarios
