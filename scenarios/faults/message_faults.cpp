// Faults of single messages, selected by API, side, sender, receiver, content and occurrence.

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "scenarios/faults/effect.h"
#include "scenarios/faults/invented_answers.h"
#include "scenarios/plan/quantity_text.h"
#include "sim/network/network.h"
#include "sim/network/rules/frame_rule.h"
#include "sim/simulation.h"

namespace assize::scenarios {

namespace {

using Fate = fault::Message::Fate;
using Side = fault::Message::Side;

sim::Verdict verdict_of(const fault::Message& message) {
    switch (message.fate) {
        case Fate::kDrop: return sim::Verdict::drop();
        case Fate::kDelay: return sim::Verdict::delayed(message.by);
        case Fate::kHold: return sim::Verdict::hold();
        case Fate::kCorrupt: return sim::Verdict::corrupt(1);
        case Fate::kError: break;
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
    }
    return "?";
}

std::string which(const fault::Message& message) {
    const std::uint64_t nth = message.nth.value_or(1);
    const std::uint64_t count = message.count.value_or(1);
    if (!message.nth && !message.count) return "each";
    if (count == 1) return nth == 1 ? "the next" : fmt::format("number {} of the next", nth);
    if (nth == 1) return fmt::format("the next {}", count);
    return fmt::format("numbers {} to {} of the next", nth, nth + count - 1);
}

std::string words_of(const fault::Message& message, const Names& from, const Names& to) {
    std::string what = fmt::format("{} {} {} {}", verb_of(message), which(message), message.api,
                                   message.side == Side::kRequest ? "request" : "response");
    if (message.count > 1u) what += "s";
    if (message.client_id) what += " of client " + *message.client_id;
    if (message.group) what += " of group " + *message.group;
    if (message.transactional_id) what += " of " + *message.transactional_id;
    if (message.topic) what += " for " + *message.topic;
    if (message.partition) what += " for " + *message.partition;
    if (!from.empty()) what += " from " + in_words(from);
    if (!to.empty()) what += " to " + in_words(to);
    if (message.fate == Fate::kDelay) what += " by " + to_words(message.by);
    if (message.error) what += " with " + *message.error;
    if (message.chance) what += ", with a chance of " + to_words(*message.chance);
    return what;
}

sim::Result<Names, std::string> anybody_or(const World& world, const std::vector<Target>& targets) {
    return targets.empty() ? Names() : resolve_all(world, targets);
}

/// Returns a fault that installs a rule of the network.
Effect of_frames(Effect effect, const std::shared_ptr<MessageChoice>& choice,
                 const FaultTools& tools) {
    const fault::Message& message = choice->message();
    // The rule counts by itself where it can, so that its description has the number.
    const bool is_nth = message.nth && !message.count && !message.chance;
    const auto matches = [choice, is_nth,
                          answers = tools.answers](const sim::FrameInTransit& frame) {
        if (!choice->selects(frame.from.host, frame.to.host)) return false;
        const bool is_asking = choice->message().side == Side::kRequest;
        const auto asked = is_asking ? asked_by(frame) : answers->answered_by(frame);
        if (!asked || !asked->is(choice->message().api)) return false;
        if (!choice->selects_request(is_asking ? frame.bytes : asked->request)) return false;
        return choice->takes() || is_nth;
    };
    const auto nth = is_nth ? sim::Occurrence::nth(*message.nth) : sim::Occurrence::every();
    const auto guard = std::make_shared<std::optional<sim::RuleGuard>>();
    effect.act = [&world = tools.world, guard, what = effect.what, matches, nth,
                  verdict = verdict_of(message)] {
        guard->emplace(world.simulation().network().install(
            std::make_unique<sim::FrameRule>(what, matches, nth, verdict)));
    };
    effect.revert = [guard] { guard->reset(); };
    return effect;
}

/// Returns a fault that answers in place of the brokers. Nodes get errors only if they are named.
Effect of_answers(Effect effect, const std::shared_ptr<MessageChoice>& choice, const World& world) {
    const fault::Message& message = choice->message();
    const bool names_clients =
        !(message.side == Side::kRequest ? message.from : message.to).empty();
    const auto interceptor = std::make_shared<const model::rpc::Interceptor>(
        InventedAnswers(world, choice, *fault::find_api_errors(message.api)->find(*message.error),
                        world.hosts(names_clients ? Names() : world.nodes())));
    effect.act = [&world, interceptor] {
        world.model_cluster().interceptors().push_back(interceptor);
    };
    effect.revert = [&world, interceptor, choice] {
        std::erase(world.model_cluster().interceptors(), interceptor);
        choice->end();
    };
    return effect;
}

EffectResult make_effect(const fault::Message& message, const FaultTools& tools) {
    const World& world = tools.world;
    if (std::ranges::count(fault::api_names(), message.api) == 0) {
        return sim::Failure(fmt::format("Kafka has no API '{}'", message.api));
    }
    if (const auto wrong = message.errors(); message.fate == Fate::kError && !wrong.empty()) {
        return sim::Failure(wrong.front().message);
    }
    const auto from = TRY(anybody_or(world, message.from));
    const auto to = TRY(anybody_or(world, message.to));

    Effect effect{.targets = from, .what = words_of(message, from, to)};
    effect.targets.insert(effect.targets.end(), to.begin(), to.end());
    const auto now =
        static_cast<std::uint64_t>(world.simulation().now().since_origin().nanoseconds());
    const auto senders = from.empty() ? std::nullopt : std::optional(world.hosts(from));
    const auto receivers = to.empty() ? std::nullopt : std::optional(world.hosts(to));
    const auto choice = std::make_shared<MessageChoice>(
        world, message, senders, receivers,
        world.simulation().random("faults.message").split(effect.what, now));
    effect.hits = [choice] { return choice->hits(); };
    // A held message waits for the end of the fault.
    if (message.count && message.fate != Fate::kHold) {
        const sim::Duration rest =
            message.fate == Fate::kDelay ? message.by : sim::Duration::zero();
        effect.when_used_up = [choice, rest, &simulation = world.simulation()](const auto& end) {
            choice->on_last(
                [&simulation, rest, end] { simulation.at(simulation.now() + rest, end); });
        };
    }
    return message.fate == Fate::kError ? of_answers(std::move(effect), choice, world)
                                        : of_frames(std::move(effect), choice, tools);
}

}  // namespace

EffectResult effect_in_family(const fault::MessageFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
