#include "scenarios/serve/app/app_watch.h"

#include <algorithm>
#include <utility>

#include "scenarios/run/monitor/cluster_status.h"

namespace assize::scenarios::serve {

namespace {

/// A look at the cluster is expensive, so looks become rarer while nothing changes.
constexpr sim::Duration kShortestBetweenLooks = sim::Duration::milliseconds(50);
constexpr sim::Duration kLongestBetweenLooks = sim::Duration::milliseconds(500);
constexpr sim::Duration kLongestWhileWatching = sim::Duration::seconds(3);
/// The minimum time without output before the application counts as finished. The longer time
/// applies if the application reads a topic without a consumer group. No committed offsets show its
/// progress then, and records may still be waiting in a client's buffer.
constexpr sim::Duration kQuietAfterCommits = sim::Duration::seconds(1);
constexpr sim::Duration kQuietWithoutCommits = sim::Duration::seconds(5);
/// The minimum time without output if the application has a group but has never tried to commit.
/// It is twice the default of auto.commit.interval.ms, so that a first commit is not missed.
constexpr sim::Duration kQuietBeforeFirstCommit = sim::Duration::seconds(10);

/// A rebalance or a request of the user's programs may start a failed task again in this time.
constexpr sim::Duration kTimeOfFailedTask = sim::Duration::seconds(15);

/// The bounds of the time between two runs of the listings, which grows while nothing changes.
constexpr sim::Duration kShortestBetweenListings = sim::Duration::milliseconds(500);
constexpr sim::Duration kLongestBetweenListings = sim::Duration::seconds(30);

bool is_in_rebalance(const monitor::GroupStatus& group) {
    return group.state != "Stable" && group.state != "Empty";
}

/// A copy that has sent nothing for the whole timeout may not need the cluster at all.
bool is_copy_starting(const AppCopy& copy, sim::Instant released, sim::Instant timeout_ago) {
    const bool is_silent =
        !copy.life.has_sent && std::max(copy.life.started_at, released) > timeout_ago;
    return !copy.is_finished && (!copy.runs() || is_silent || copy.life.is_signalled);
}

}  // namespace

std::optional<Input> AppWatch::look(bool are_services_ready) {
    using enum model::AppEnd;
    const World& world = clients_.world();
    const Plan& plan = world.plan();
    const FaultDriver& faults = clients_.fault_driver();
    const auto& copies = clients_.application()->copies();
    const sim::Instant now = world.simulation().now();
    const bool has_exited = !copies.empty() && std::ranges::all_of(copies, &AppCopy::is_finished);
    if (!tested_since_) may_recover_from_ = tested_since_.emplace(now);
    if (now < next_look_ && !has_exited) return std::nullopt;
    // An application may need its services before it can send its first request.
    const bool may_await_service =
        !plan.app->services.empty() && (faults.has_active_fault() || !are_services_ready);
    if (!began_ || may_await_service) began_ = now;
    if (clients_.requests() == 0 && now - *began_ > source_.patience())
        return Application::input_of({kFailed, false});

    const ClientActivity& activity = clients_.recorder().activity();
    const ClusterObservation& cluster = clients_.observation();
    const monitor::ClusterStatus& status = cluster.status;
    const AppPosition position = position_of_app(clients_, status);
    const bool has_all_input = clients_.has_fed_all();
    const bool is_done = has_all_input && position.has_fetched && position.has_committed;
    if (has_exited)
        return Application::input_of(
            {kExited, (plan.producers.empty() && !plan.app->load) || is_done});

    if (cluster.is_whole || faults.has_active_fault()) may_recover_from_ = now;
    if (now - may_recover_from_ > plan.phases.healing.within)
        return Application::input_of({kInterrupted, false});
    const bool is_starting = std::ranges::any_of(copies, [&](const AppCopy& each) {
        return is_copy_starting(each, *tested_since_, now - source_.patience());
    });
    const bool is_disturbed = !cluster.is_whole || faults.has_active_fault() || !are_services_ready;
    if (has_lasting_failure(is_disturbed)) return Application::input_of({kNoProgress, false});
    const bool is_unsettled = is_disturbed || is_starting;
    if (is_disturbed || !has_all_input) changed_at_ = now;
    const bool is_rebalancing = std::ranges::any_of(status.groups, is_in_rebalance);
    note_outputs(std::exchange(faults_begun_, faults.begun()) != faults.begun() || is_unsettled ||
                 !position.has_input || is_rebalancing);
    const bool has_work = !has_all_input || !position.has_fetched || !status.transactions.empty();
    const ClientProgress& progress = activity.progress();
    // Without commits, only a long silence shows that no request will be repeated.
    const bool may_repeat =
        !is_done && (is_rebalancing || progress.has(ClientProgress::Work::kAny));
    if (is_unsettled || has_work || may_repeat) busy_at_ = now;

    const auto owed = wait_for_missing_outputs(clients_, position, listings_, seeded_);
    // An application that has never tried to commit may store its offsets elsewhere.
    const bool needs_no_commit = position.has_fetched && !activity.has_tried_commit() && !owed;
    const State state{.has_fetched = position.has_fetched,
                      .is_done = is_done,
                      .seems_done = is_done || needs_no_commit,
                      .is_busy = has_work || may_repeat,
                      .expects_more = !has_all_input || faults.has_timed_step(),
                      .is_awaited = progress.has(ClientProgress::Work::kAwaited),
                      .is_starting = is_starting,
                      .has_repeated = has_repeated_outputs(clients_, position, listings_, seeded_),
                      .wait_for_outputs = owed};
    plan_next_look(state);
    const sim::Duration pause = std::clamp((now - (is_disturbed ? state_since_ : changed_at_)) / 2,
                                           kShortestBetweenListings, kLongestBetweenListings);
    wants_listings_ = owed && has_all_input && position.has_fetched && are_services_ready &&
                      now - listed_at_ >= pause;
    const bool has_commits = position.has_input && !position.has_ungrouped_input;
    return end_by_state(state, !is_done      ? kQuietBeforeFirstCommit
                               : has_commits ? kQuietAfterCommits
                                             : kQuietWithoutCommits);
}

void AppWatch::plan_next_look(const State& state) {
    const sim::Instant now = clients_.world().simulation().now();
    if (std::exchange(last_state_, state) != state) state_since_ = now;
    next_look_ =
        now + std::clamp((now - std::max(state_since_, output_at_.value_or(state_since_))) / 10,
                         kShortestBetweenLooks,
                         is_only_watching_ ? kLongestWhileWatching : kLongestBetweenLooks);
}

/// Kafka Connect does not start a failed task again, so a longer wait would change nothing.
bool AppWatch::has_lasting_failure(bool is_disturbed) {
    const sim::Instant now = clients_.world().simulation().now();
    if (!clients_.evidence().connect().failure() || is_disturbed ||
        clients_.fault_driver().has_timed_step())
        without_failure_at_ = now;
    return now - without_failure_at_ >= scaled(kTimeOfFailedTask);
}

std::optional<Input> AppWatch::end_by_state(const State& state, sim::Duration quiet) {
    if (clients_.evidence().connect().failure() && !state.expects_more) {
        if (clients_.fault_driver().has_active_fault()) return Input{Input::Kind::kHeal};
        return std::nullopt;
    }
    if (ends_when_caught_up(clients_.world().plan()) && state.seems_done && !state.expects_more) {
        if (clients_.fault_driver().has_active_fault()) return Input{Input::Kind::kHeal};
        if (is_quiet_for(quiet) && !state.is_awaited && has_waited_for_outputs(state))
            return end_after_watching(state, {model::AppEnd::kCaughtUp, true});
    }
    return end_by_timeout(state);
}

/// An application that looks finished can still repeat an output, or produce a missing one, when a
/// lease or a retry falls due.
std::optional<Input> AppWatch::end_after_watching(const State& state, model::AppEnded end) {
    const AppPlan& app = *clients_.world().plan().app;
    const sim::Duration usual = clients_.usual_within();
    sim::Duration longest = app.check ? usual : sim::Duration::zero();
    for (const DeliveryPlan& each : app.deliveries) {
        if (each.guarantee != DeliveryGuarantee::kAtLeastOnce || state.wait_for_outputs)
            longest = std::max(longest, each.within.value_or(usual));
    }
    for (const ResultPlan& each : app.results)
        longest = std::max(longest, each.within.value_or(usual));
    for (const AgreementPlan& each : app.agreements)
        longest = std::max(longest, each.within.value_or(usual));
    sim::Duration calm = clients_.calm_for();
    // With work left, an output is lost only if that time has also passed since its commit.
    if (state.wait_for_outputs && !end.is_complete) {
        const sim::Instant now = clients_.world().simulation().now();
        calm = std::min(calm, clients_.recorder().activity().progress().stalled_for(now));
    }
    if (calm >= scaled(longest) || state.has_repeated || clients_.fault_driver().has_active_fault())
        return Application::input_of(end);
    if (std::exchange(is_only_watching_, true)) return std::nullopt;
    return Input{Input::Kind::kOnlyWatching};
}

void AppWatch::on_listed(Listings listings) {
    listed_at_ = clients_.world().simulation().now();
    wants_listings_ = false;
    next_look_ = listed_at_;
    // The order of the lines may change from one run to the next.
    const auto size_of = [](const auto& each) {
        return std::pair(each.second.status, each.second.output.size());
    };
    if (!std::ranges::equal(listings, listings_, {}, size_of, size_of)) changed_at_ = listed_at_;
    listings_ = std::move(listings);
}

bool AppWatch::has_waited_for_outputs(const State& state) const {
    return !state.wait_for_outputs ||
           clients_.world().simulation().now() - changed_at_ >= scaled(*state.wait_for_outputs);
}

std::optional<Input> AppWatch::end_by_timeout(const State& state) {
    using enum model::AppEnd;
    const ClientProgress& progress = clients_.recorder().activity().progress();
    const sim::Instant now = clients_.world().simulation().now();
    // An application that has postponed work looks as if it were stuck.
    const sim::Duration owed = state.wait_for_outputs.value_or(sim::Duration::zero());
    const bool waits_longer = owed > clients_.world().plan().app->timeout;
    const sim::Duration timeout = waits_longer ? scaled(owed) : source_.patience();
    const sim::Instant started_at = std::max(clients_.application()->started_at(), *tested_since_);
    if (clients_.requests() == 0 || now - started_at < source_.patience()) return std::nullopt;
    if ((!state.is_done || state.is_awaited) && progress.longest_wait(now) >= timeout)
        return Application::input_of({kNoProgress, false});
    // A member can lose its place long after the last progress, and then gets its own timeout.
    const sim::Duration stalled = std::min(progress.stalled_for(now), now - *tested_since_);
    if (stalled < timeout * (state.is_awaited ? 2 : 1)) return std::nullopt;
    // Do not wait for a stopped broker to return. Its return would hide that the application needed
    // it.
    const bool may_hide =
        clients_.has_fed_all() && !state.seems_done && clients_.fault_driver().has_active_fault();
    if (clients_.evidence().awaits_load()) return Application::input_of({kIdle, false});
    if (state.has_fetched && state.expects_more && !may_hide) return std::nullopt;
    // The rows of a database are outputs, although the brokers see no progress.
    if (!listings_.empty() && !has_waited_for_outputs(state)) return std::nullopt;
    if (!ends_when_caught_up(clients_.world().plan()) || !state.has_fetched || state.is_starting)
        return Application::input_of({kNoProgress, false});
    // The work may be incomplete here. For example, a crashed application instance may have left a
    // transaction open, which only the transaction timeout ends.
    const bool is_complete = state.seems_done && !state.is_busy;
    const bool has_caught_up = is_complete && !state.is_awaited;
    // A client that hangs leaves its group only after max.poll.interval.ms. Let its timeout pass.
    if (!is_complete && progress.longest_wait(now) >= timeout / 4) return std::nullopt;
    return end_after_watching(state, {has_caught_up ? kCaughtUp : kIdle, is_complete});
}

void AppWatch::note_outputs(bool is_disturbed) {
    const sim::Instant now = clients_.world().simulation().now();
    std::int64_t outputs = clients_.application()->reported();
    for (const ObservedProducer& each : clients_.recorder().producers())
        outputs += each.acknowledged();
    if (std::exchange(outputs_, outputs) != outputs) {
        if (output_at_) longest_pause_ = std::max(longest_pause_, now - *output_at_);
        changed_at_ = busy_at_ = now;
        output_at_ = now;
    }
    // The wait for the first output also counts as a pause between outputs, because a later output
    // may take just as long.
    if (outputs == 0 && !output_at_) output_at_ = now;
    if (is_disturbed) output_at_.reset();
}

bool AppWatch::is_quiet_for(sim::Duration least) const {
    const AppPlan& app = *clients_.world().plan().app;
    const bool owes_first_output =
        outputs_ == 0 &&
        std::ranges::any_of(app.deliveries, [](const auto& each) { return !each.to_command; });
    const sim::Duration quiet = clients_.world().simulation().now() - busy_at_;
    return !owes_first_output && quiet >= scaled(least) + longest_pause_ * 2;
}

sim::Duration AppWatch::scaled(sim::Duration time) const {
    constexpr sim::Duration kLongest = sim::Duration::seconds(1'000'000);  // Prevents an overflow.
    return std::min(time, kLongest) *
           static_cast<std::int64_t>(std::max(source_.pace().speed, 1.0));
}

}  // namespace assize::scenarios::serve
