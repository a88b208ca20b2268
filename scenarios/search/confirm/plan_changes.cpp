#include "scenarios/search/confirm/plan_changes.h"

#include <fmt/format.h>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include "model/events/rpc.h"
#include "model/events/trial.h"
#include "scenarios/kafka/rejections.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/run/faults/triggers/event_trigger.h"
#include "scenarios/run/run.h"

namespace assize::scenarios::confirm {
namespace {

using namespace sim::literals;

/// A message is unlikely to have caused an event if it precedes the event by more than this time.
constexpr sim::Duration kMaxMessageAge = 100_ms;

sim::Duration rounded_up(sim::Duration time, sim::Duration unit) {
    return (time + unit - 1_ns) / unit * unit;
}

/// The moment at which a fault started in a simulated run. It is stored as a time and, if possible,
/// as the message that preceded the fault's trigger.
struct FaultMoment {
    sim::Duration at = 0_s;  // Measured from the start of the faults phase.
    std::optional<AtEvent> after_message;
};
using FaultMoments = std::map<std::size_t, FaultMoment>;  // Keyed by the index in Plan::faults.

/// Observes a run, and records when each fault starts. If an event of one of the given kinds
/// triggered the fault, also records the node's last message before this event.
class MomentFinder final : public sim::TraceSubscriber {
public:
    MomentFinder(sim::Trace& trace, const std::set<std::string, std::less<>>& kinds,
                 FaultMoments& moments)
        : trace_(trace), kinds_(kinds), moments_(moments) {
        trace_.subscribe(*this);
    }
    ~MomentFinder() override { trace_.unsubscribe(*this); }

    void on_event(const sim::Event& event) override {
        const auto* phase = event.as<model::PhaseBegan>();
        if (phase && phase->phase == model::Phase::kFaults) phase_began_ = event.at;
        if (!phase_began_) return;
        if (const auto* sent = event.as<model::MessageSent>()) on_message(event, *sent);
        if (const auto* got = event.as<model::MessageReceived>()) on_message(event, *got);
        if (const auto* fault = event.as<model::FaultBegan>()) on_fault(event, *fault);
        if (!kinds_.contains(event.kind.name) || !event.emitter) return;
        const auto last = last_messages_.find(event.emitter->process);
        if (last != last_messages_.end() && event.at - last->second.at <= kMaxMessageAge)
            messages_before_.emplace(event.id, last->second);
    }

private:
    struct SeenMessage {
        EventPattern pattern;
        sim::Instant at;
    };

    /// Remembers a message as the last message of its process. Skips routine messages such as
    /// Fetch, because a real node sees a different number of them.
    void on_message(const sim::Event& event, const auto& message) {
        if (event.about.changed == sim::Changed::kNo) return;
        EventPattern pattern{.event = std::string(event.kind.name),
                             .by = Target(trace_.name(event.emitter->process)),
                             .fields = {{"api", std::string(message.api)},
                                        {"side", std::string(to_string(message.side))}}};
        pattern.nth = ++counts_[to_words(pattern)];
        last_messages_.insert_or_assign(event.emitter->process, SeenMessage{pattern, event.at});
    }

    void on_fault(const sim::Event& event, const model::FaultBegan& fault) {
        FaultMoment& moment = moments_[static_cast<std::size_t>(fault.fault)];
        moment.at = rounded_up(event.at - *phase_began_, 1_ms);
        if (event.about.causes.empty()) return;
        const auto before = messages_before_.find(event.about.causes.front());
        if (before == messages_before_.end()) return;
        moment.after_message = {.when = before->second.pattern,
                                .then = rounded_up(event.at - before->second.at, 10_us)};
    }

    sim::Trace& trace_;
    const std::set<std::string, std::less<>>& kinds_;
    FaultMoments& moments_;
    std::optional<sim::Instant> phase_began_;
    std::map<std::string, std::uint64_t> counts_;
    std::map<sim::ProcessId, SeenMessage> last_messages_;
    // For each event that could trigger a fault (see `kinds_`), the node's last message before the
    // event.
    std::map<sim::EventId, SeenMessage> messages_before_;
};

bool has_hidden_trigger(const FaultPlan& fault) {
    const auto* trigger = std::get_if<AtEvent>(&fault.begins);
    return trigger && (!real::is_visible(trigger->when) ||
                       (trigger->before && !real::is_visible(*trigger->before)));
}

FaultMoments moments_of_hidden_triggers(const Plan& plan) {
    std::set<std::string, std::less<>> kinds;
    for (const FaultPlan& fault : plan.faults) {
        if (has_hidden_trigger(fault)) kinds.insert(std::get<AtEvent>(fault.begins).when.event);
    }
    FaultMoments moments;
    const auto finder = [&](sim::Trace& trace) {
        return std::make_unique<MomentFinder>(trace, kinds, moments);
    };
    if (!kinds.empty()) run(plan, {.observers = {finder}});
    return moments;
}

/// Replaces the trigger of a fault, and returns a description of the change.
std::string replace_trigger(FaultPlan& fault, const FaultMoment& moment, Substitute substitute) {
    const AtEvent hidden = std::get<AtEvent>(fault.begins);
    if (real::is_visible(hidden.when)) {
        std::get<AtEvent>(fault.begins).before.reset();
        return fmt::format("begins even after {}", scenarios::to_words(*hidden.before));
    }
    if (substitute == Substitute::kTime || !moment.after_message) {
        fault.begins = AtTime{moment.at};
        return fmt::format("begins at {} instead of at {}", scenarios::to_words(moment.at),
                           scenarios::to_words(hidden.when));
    }
    fault.begins = *moment.after_message;
    return fmt::format("begins {} after {}, instead of at {}",
                       scenarios::to_words(moment.after_message->then),
                       scenarios::to_words(moment.after_message->when), to_words(hidden.when));
}

}  // namespace

ChangedPlan with_visible_triggers(const Plan& plan, Substitute substitute) {
    const FaultMoments moments = moments_of_hidden_triggers(plan);
    ChangedPlan changed{plan};
    changed.plan.faults.clear();
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        FaultPlan fault = plan.faults[i];
        if (has_hidden_trigger(fault)) {
            const std::string name = fmt::format("fault {} ({})", i + 1, name_of(fault.action));
            if (!moments.contains(i) || moments.at(i).at >= plan.phases.faults) {
                changed.changes.push_back(name + " is left out, since it never begins");
                continue;
            }
            changed.changes.push_back(name + " " +
                                      replace_trigger(fault, moments.at(i), substitute) +
                                      ", which the proxy cannot see");
        }
        changed.plan.faults.push_back(std::move(fault));
    }
    return changed;
}

}  // namespace assize::scenarios::confirm
