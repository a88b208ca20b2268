#include "scenarios/run/fault_driver.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "model/events/trial.h"
#include "scenarios/plan/event_kinds.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/run/target/external_clients.h"
#include "sim/invariant.h"
#include "sim/network/network.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

constexpr sim::Duration kRetry = 10_ms;
/// The pause after which the simulated administrator repeats a failed request.
constexpr sim::Duration kAskAgainAfter = 500_ms;

const fault::CreateTopic* drawn_creation(const FaultPlan& plan) {
    return plan.drawn ? std::get_if<fault::CreateTopic>(&plan.action) : nullptr;
}

bool needs_responses(const FaultPlan& plan) {
    const auto* message = std::get_if<fault::Message>(&plan.action);
    return message && message->side == fault::Message::Side::kResponse &&
           !message->is_in_broker() && !message->service;
}

FaultAction aimed_at_copy(FaultAction action, std::string_view copy) {
    for (Target* target : references_of(action).all_targets()) {
        std::vector<Target> parts = parts_of(*target);
        std::ranges::replace(parts, kAppTarget, Target(copy));
        *target = list_of(parts);
    }
    return action;
}

}  // namespace

FaultDriver::FaultDriver(World& world, Operator& by, bool sees_nodes, ThreadTraps* traps)
    : world_(world),
      operator_(by),
      down_counts_(world),
      node_restarts_(world, down_counts_),
      tools_{world, down_counts_, by, nullptr, sees_nodes, traps} {
    if (watches_responses(world.plan())) watch_responses();
}

bool FaultDriver::watches_responses(const Plan& plan) {
    return std::ranges::any_of(plan.faults, needs_responses);
}

void FaultDriver::load(std::span<const FaultPlan> faults) {
    for (const FaultPlan& plan : faults) {
        courses_.push_back({.plan = &plan, .number = static_cast<std::int64_t>(courses_.size())});
        const auto* event = std::get_if<AtEvent>(&plan.begins);
        if (event && event->when.concerns_app() && event->since == 0_s)
            arm(courses_.back(), world_.simulation().now());
    }
    listen();
}

FaultDriver::~FaultDriver() {
    if (listening_) world_.simulation().trace().unsubscribe(*this);
}

void FaultDriver::watch_responses() {
    auto watch = std::make_unique<ResponseWatch>(world_.simulation().trace());
    tools_.responses = watch.get();
    response_rule_.emplace(world_.simulation().network().install(std::move(watch)));
}

// --- Start of faults.

void FaultDriver::begin() {
    for (std::size_t i = 0; i < planned(); ++i) {
        if (!courses_[i].armed_at) arm(courses_[i], world_.simulation().now());
    }
    listen();
}

/// Subscribes to the trace if any fault is waiting for an event, and unsubscribes otherwise.
void FaultDriver::listen() {
    waiting_.clear();
    for (FaultProgress& course : courses_) {
        if (course.awaits_event()) waiting_.push_back(&course);
    }
    const bool has_to = !waiting_.empty();
    if (std::exchange(listening_, has_to) == has_to) return;
    sim::Trace& trace = world_.simulation().trace();
    return has_to ? trace.subscribe(*this) : trace.unsubscribe(*this);
}

void FaultDriver::load_late(const FaultPlan& fault, sim::Instant began) {
    arm(courses_.emplace_back(FaultProgress{.plan = &fault, .number = std::ssize(courses_)}),
        began);
}

bool FaultDriver::are_all_over() const {
    return std::ranges::all_of(courses_, [](const FaultProgress& each) {
        return each.ended_at || each.plan->is_off || each.state == FaultProgress::State::kForbidden;
    });
}

void FaultDriver::arm(FaultProgress& course, sim::Instant from) {
    course.armed_at = from;
    if (course.plan->is_off) {
        course.is_unwanted = true;
        course.withdrawn_at = from;
        return;
    }
    if (const auto* event = std::get_if<AtEvent>(&course.plan->begins)) {
        course.when.emplace(event->when, world_);
        if (event->before) course.before.emplace(*event->before, world_);
        course.since = from + event->since;
        return;
    }
    world_.simulation().at(from + std::get<AtTime>(course.plan->begins).at,
                           [this, &course] { try_to_begin(course, std::nullopt); });
}

void FaultDriver::on_event(const sim::Event& event) {
    if (healed_) return;
    const sim::Instant now = world_.simulation().now();
    for (FaultProgress* course : waiting_) {
        if (course->awaits_event() && now >= course->since) look_at(*course, event);
    }
}

bool FaultDriver::takes_run(const sim::Event&) {
    return std::ranges::none_of(waiting_, &FaultProgress::awaits_event);
}

/// Returns false if `pattern` waits for the previous fault, and `event` does not follow that fault.
bool FaultDriver::is_due(const FaultProgress& course, const EventPattern& pattern,
                         const sim::Event& event) const {
    if (!is_previous_fault(pattern.after)) return true;
    if (course.number == 0 || !event.emitter) return false;
    const FaultProgress& previous = courses_[static_cast<std::size_t>(course.number - 1)];
    if (!began(previous)) return false;
    const Effect& effect = *previous.effect;
    const bool had_effect = !effect.hits || effect.hits() > 0;
    if (!previous.ended_at && (pattern.after == kAfterEndOfFault || !had_effect)) return false;
    // The other copies do not notice a fault that affects the messages of only one copy.
    const bool concerns_copy = previous.action &&
                               std::holds_alternative<fault::Message>(*previous.action) &&
                               std::ranges::any_of(effect.targets, is_name_of_copy);
    const std::string_view sender = client_of(event, world_.simulation().trace());
    return !concerns_copy || std::ranges::count(effect.targets, sender) > 0;
}

void FaultDriver::look_at(FaultProgress& course, const sim::Event& event) {
    const AtEvent& begins = std::get<AtEvent>(course.plan->begins);
    if (course.before && is_due(course, *begins.before, event) && course.before->is_it(event)) {
        course.state = FaultProgress::State::kForbidden;
        return;
    }
    if (!is_due(course, begins.when, event) || !course.when->is_it(event)) return;
    course.state = FaultProgress::State::kTrying;
    sim::Simulation& simulation = world_.simulation();
    if (begins.when.concerns_app() && is_name_of_copy(client_of(event, simulation.trace()))) {
        course.action = aimed_at_copy(course.plan->action, client_of(event, simulation.trace()));
    }
    // Schedule the start even if the delay is zero, because the triggering event is still being
    // handled.
    simulation.at(simulation.now() + begins.then,
                  [this, &course, id = event.id] { try_to_begin(course, id); });
}

void FaultDriver::try_to_begin(FaultProgress& course, std::optional<sim::EventId> cause) {
    // Whatever the fault has prepared is undone when this function is destroyed.
    auto awaited = std::exchange(course.awaited, nullptr);
    if (healed_ || course.withdrawn_at) return;
    auto effect = awaited ? awaited()
                          : effect_of(course.action ? *course.action : course.plan->action, tools_);
    if (effect && effect->awaited) {
        awaited = std::move(effect->awaited);
        effect = awaited();
    }
    if (effect && kind_of(course.plan->action).area != model::FaultArea::kNetwork &&
        std::ranges::any_of(effect->targets, is_external_client)) {
        effect = sim::Failure(std::string("only faults of the network affect real clients"));
    }
    if (effect) {
        course.effect = std::move(*effect);
        course.why_not.clear();
        return begin(course, cause);
    }
    course.state = FaultProgress::State::kTrying;
    course.why_not = effect.error();
    course.awaited = std::move(awaited);
    sim::Simulation& simulation = world_.simulation();
    simulation.at(simulation.now() + kRetry,
                  [this, &course, cause] { try_to_begin(course, cause); });
}

// --- Effects of faults.

void FaultDriver::begin(FaultProgress& course, std::optional<sim::EventId> cause) {
    sim::Simulation& simulation = world_.simulation();
    const FaultKind& kind = kind_of(course.plan->action);
    const bool lasts = kind.lasting == model::Lasting::kUntilEnd;
    INVARIANT(lasts == (course.effect->revert || course.effect->ask_back),
              "only faults with a duration can be undone");
    std::vector<sim::EventId> causes;
    if (cause) causes.push_back(*cause);
    if (course.effect->sides.empty()) course.effect->sides.push_back(course.effect->targets);
    if (kind.area == model::FaultArea::kDisk) restarts_nodes_ = false;
    simulation.emit(start_event_of(course.number, kind, *course.effect),
                    {.changed = sim::Changed::kYes, .causes = causes});
    begun_ += 1;
    course.began_at = simulation.now();
    course.state = FaultProgress::State::kBegun;
    if (course.effect->ask) return ask(course);
    if (course.effect->when_used_up) course.effect->when_used_up([this, &course] { end(course); });
    course.effect->act();
    if (!lasts) return end(course);
    last(course);
}

void FaultDriver::ask(FaultProgress& course) {
    course.state = FaultProgress::State::kAsked;
    operator_.begin([this, &course](sim::Fiber& fiber, model::client::Admin& admin) {
        state_response(fiber, course, course.effect->what.line(), course.effect->ask(fiber, admin));
        course.was_slow = world_.simulation().now() - course.began_at >= Operator::kRequestTimeout;
        course.state = FaultProgress::State::kBegun;
        const bool has_succeeded = course.error.empty();
        if (has_succeeded && !course.plan->drawn)
            std::ranges::copy(course.effect->remarks, std::back_inserter(notes_));
        while (has_succeeded && course.effect->is_done && !healed_ && !course.withdrawn_at &&
               !course.effect->is_done())
            fiber.sleep(kRetry);
        if (healed_ || course.withdrawn_at || !course.effect->ask_back) return end(course);
        last(course);
    });
}

void FaultDriver::state_response(sim::Fiber& fiber, FaultProgress& course, const std::string& what,
                                 const Effect::Response& response) {
    fiber.incarnation().emit(
        model::OperatorRequestEnded{.fault = course.number,
                                    .action = std::string(name_of(course.plan->action)),
                                    .error = response.error,
                                    .message = response.message},
        {.changed = sim::Changed::kYes});
    if (response.error.empty()) return;
    course.error = response.error + (response.message.empty() ? "" : ": ") + response.message;
    notes_.push_back(fmt::format("operator request failed ({}): {}", what, course.error));
}

/// Schedules the end of the fault, unless it lasts until the healing.
void FaultDriver::last(FaultProgress& course) {
    if (!course.plan->lasts) return;
    sim::Simulation& simulation = world_.simulation();
    simulation.at(simulation.now() + *course.plan->lasts, [this, &course] { end(course); });
}

void FaultDriver::end(FaultProgress& course) {
    if (course.state != FaultProgress::State::kBegun) return;
    course.state = FaultProgress::State::kOver;
    if (course.effect->ask_back) return ask_back(course);
    state_end(course);
    if (course.effect->revert) course.effect->revert();
}

/// Sends the admin request that undoes the fault, and retries until the request succeeds. Once
/// healing has started, a failed request is not retried.
void FaultDriver::ask_back(FaultProgress& course) {
    operator_.begin([this, &course](sim::Fiber& fiber, model::client::Admin& admin) {
        Effect::Response response;
        while (true) {
            const bool was_healed = healed_;
            response = course.effect->ask_back(fiber, admin);
            if (response.error.empty() || was_healed) break;
            fiber.sleep(kAskAgainAfter);
        }
        state_response(fiber, course, "undo: " + course.effect->what.line(), response);
        state_end(course);
    });
}

void FaultDriver::state_end(FaultProgress& course) {
    course.ended_at = world_.simulation().now();
    const FaultKind& kind = kind_of(course.plan->action);
    world_.simulation().emit(model::FaultEnded{.fault = course.number,
                                               .action = std::string(kind.name),
                                               .targets = in_words(course.effect->targets),
                                               .area = kind.area},
                             {.changed = sim::Changed::kYes});
}

// --- Sessions with real clients (`assize serve`).

void FaultDriver::add(FaultPlan fault) {
    const FaultPlan& plan = added_.emplace_back(std::move(fault));
    if (needs_responses(plan) && !response_rule_) watch_responses();
    courses_.push_back({.plan = &plan, .number = std::ssize(courses_)});
    arm(courses_.back(), world_.simulation().now());
    listen();
}

void FaultDriver::withdraw(std::size_t number) {
    FaultProgress& course = courses_[number];
    if (status(number).state == FaultStatus::State::kWaiting) {
        course.is_unwanted = true;
        notes_.push_back(fmt::format("fault {} ({}) was withdrawn before it began", number + 1,
                                     name_of(course.plan->action)));
    }
    end_early(course);
    resume_restarts();
}

void FaultDriver::withdraw_untriggered() {
    for (std::size_t i = 0; i < courses_.size(); ++i) {
        if (!began(courses_[i]) && courses_[i].why_not.empty()) withdraw(i);
    }
}

void FaultDriver::end_all() {
    for (FaultProgress& course : courses_) end_early(course);
    world_.logins().restore();
    resume_restarts();
}

void FaultDriver::end_planned() {
    for (std::size_t i = 0; i < planned(); ++i) {
        note_if_cut_short(courses_[i]);
        end_early(courses_[i]);
    }
    const auto rotates = [](const FaultPlan& each) {
        return std::holds_alternative<fault::RotateCertificate>(each.action) ||
               std::holds_alternative<fault::RotatePassword>(each.action);
    };
    if (std::ranges::none_of(added_, rotates)) world_.logins().restore();
    resume_restarts();
}

void FaultDriver::end_early(FaultProgress& course) {
    if (course.withdrawn_at || course.state == FaultProgress::State::kOver) return;
    course.withdrawn_at = world_.simulation().now();
    end(course);
}

void FaultDriver::resume_restarts() {
    listen();
    node_restarts_.reset();
    restarts_nodes_ = std::ranges::none_of(courses_, [](const FaultProgress& each) {
        return each.state == FaultProgress::State::kBegun &&
               kind_of(each.plan->action).area == model::FaultArea::kDisk;
    });
    tend_session();
}

void FaultDriver::tend_session() {
    const auto reads_responses = [](const FaultProgress& each) {
        using enum FaultProgress::State;
        const bool is_over = each.withdrawn_at || each.state == kOver || each.state == kForbidden;
        return !is_over && needs_responses(*each.plan);
    };
    if (response_rule_ && std::ranges::none_of(courses_, reads_responses)) {
        response_rule_.reset();
        tools_.responses = nullptr;
    }
    if (restarts_nodes_) tend({world_.nodes().begin(), world_.nodes().end()});
}

bool FaultDriver::has_timed_step() const {
    const sim::Instant now = world_.simulation().now();
    return std::ranges::any_of(courses_, [now](const FaultProgress& each) {
        using enum FaultProgress::State;
        if (began(each))
            return !each.ended_at &&
                   (each.state != kBegun || each.plan->lasts || each.effect->left_undone);
        if (each.withdrawn_at || each.state == kForbidden) return false;
        // Do not count a fault that lacks a target or is already waiting for its event, because
        // such a fault may never begin.
        return each.awaits_event() ? now < each.since : each.why_not.empty();
    });
}

bool FaultDriver::has_active_fault() const {
    return std::ranges::any_of(
        courses_, [](const FaultProgress& each) { return began(each) && !each.ended_at; });
}

FaultStatus FaultDriver::status(std::size_t number) const {
    using enum FaultStatus::State;
    const FaultProgress& course = courses_[number];
    const bool never_begins =
        course.withdrawn_at || course.state == FaultProgress::State::kForbidden;
    FaultStatus made{.plan = *course.plan,
                     .is_added = number >= planned(),
                     .state = never_begins ? kOver : kWaiting,
                     .reason = began(course) ? absent_client(course) : why_waiting(course),
                     .error = course.error,
                     .hits = 0,
                     .armed_at = course.armed_at,
                     .ended_at = course.ended_at,
                     .withdrawn_at = course.withdrawn_at,
                     .lacks_target = !course.why_not.empty()};
    if (!began(course)) return made;
    const Effect& effect = *course.effect;
    made.state = course.ended_at ? kOver : kActive;
    made.awaits_response = course.state == FaultProgress::State::kAsked;
    if (!made.awaits_response && course.error.empty() && made.reason.empty())
        made.hits = effect.hits ? effect.hits() : 1;
    made.what = effect.what.line();
    made.targets = effect.targets;
    made.sides = effect.sides;
    made.began_at = course.began_at;
    return made;
}

std::string FaultDriver::why_waiting(const FaultProgress& course) const {
    if (course.state == FaultProgress::State::kForbidden) return *why_idle(course);
    if (!course.why_not.empty()) return course.why_not;
    if (course.withdrawn_at) return "it was ended before it began";
    if (!course.when || course.state == FaultProgress::State::kTrying) return "its time is to come";
    return "it waits for " + to_words(std::get<AtEvent>(course.plan->begins).when);
}

// --- Healing.

void FaultDriver::heal(const std::set<std::string>& living) {
    healed_ = true;
    early_repair_ = world_.simulation().now() + world_.plan().phases.healing.within / 2;
    node_restarts_.reset();
    down_counts_.crash_all_but(living);
    for (FaultProgress& course : courses_) {
        note_if_cut_short(course);
        end(course);
    }
    down_counts_.heal(living);
    response_rule_.reset();
}

/// Adds a note if healing ends the fault before its planned end. This is normal for the last random
/// faults of a run. So a random fault gets a note only if its duration is longer than the whole
/// faults phase.
void FaultDriver::note_if_cut_short(const FaultProgress& course) {
    const FaultPlan& plan = *course.plan;
    if (!plan.lasts || !began(course) || course.withdrawn_at || course.ended_at) return;
    const sim::Duration lasted = world_.simulation().now() - course.began_at;
    if (*plan.lasts <= (plan.drawn ? world_.plan().phases.faults : lasted)) return;
    notes_.push_back(fmt::format(
        "fault {} ({}) lasted {} instead of {}, because it ended with the faults phase "
        "(phases.faults)",
        course.number + 1, name_of(plan.action), to_words(lasted), to_words(*plan.lasts)));
}

void FaultDriver::tend(const std::set<std::string>& living) {
    down_counts_.tend();
    node_restarts_.tend(living);
    // A change that took effect after its undo, such as a replication throttle, can prevent the
    // recovery. The operator therefore does not wait for the recovery until the end.
    if (world_.simulation().now() < early_repair_ || operator_.jobs() > 0) return;
    early_repair_ = sim::Instant::never();
    if (std::ranges::any_of(courses_, is_undo_in_doubt)) repair();
}

/// Other changes are not undone twice, because that would repair a node that missed the first undo.
bool FaultDriver::is_undo_in_doubt(const FaultProgress& course) {
    return course.plan->drawn && began(course) && course.effect->ask_back &&
           (course.was_slow || !course.error.empty());
}

bool FaultDriver::may_need_repair() const {
    return std::ranges::any_of(courses_, [](const FaultProgress& each) {
        return is_undo_in_doubt(each) || drawn_creation(*each.plan);
    });
}

void FaultDriver::repair() {
    operator_.begin([this](sim::Fiber& fiber, model::client::Admin& admin) {
        for (const FaultProgress& each : courses_) {
            if (is_undo_in_doubt(each)) each.effect->ask_back(fiber, admin);
            const auto* create = drawn_creation(*each.plan);
            if (!create || world_.registration({create->topic.name, 0})) continue;
            if (admin.create_topic(fiber, new_topic(create->topic)))
                notes_.push_back("the operator created " + create->topic.name + " after healing");
        }
    });
}

}  // namespace assize::scenarios
