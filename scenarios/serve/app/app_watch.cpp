#include "scenarios/serve/app/app_watch.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/run/monitor/cluster_status.h"

namespace assize::scenarios::serve {

namespace {

constexpr sim::Duration kBetweenLooks = sim::Duration::milliseconds(50);
/// The minimum time without output before the application counts as finished. The longer time
/// applies if the application reads a topic without a consumer group. No committed offsets show its
/// progress then, and records may still be waiting in a client's buffer.
constexpr sim::Duration kQuietAfterCommits = sim::Duration::seconds(1);
constexpr sim::Duration kQuietWithoutCommits = sim::Duration::seconds(5);
/// The minimum time without output if the application has a group but has never tried to commit.
/// It is twice the default of auto.commit.interval.ms, so that a first commit is not missed.
constexpr sim::Duration kQuietBeforeFirstCommit = sim::Duration::seconds(10);

/// The position of the application in its input topics.
struct AppPosition {
    bool has_input = false;
    bool has_fetched = true;    // True if the application has fetched all records.
    bool has_committed = true;  // True if its groups have committed everything that they read.
    /// The partitions that have unfinished work, keyed by a description of that work.
    std::map<std::string_view, std::vector<std::string>> lacks;
    /// The input topics whose progress no commits show, because the application has no group or
    /// has never tried to commit. The value is the topic's number of offsets, which is an upper
    /// bound for its number of records.
    std::map<std::string, std::int64_t> ungrouped;
};

bool is_read_by(const monitor::GroupStatus& group, const std::string& topic) {
    const auto concerns_topic = [&](const model::TopicPartition& each) {
        return each.topic == topic;
    };
    return std::ranges::any_of(group.offsets, concerns_topic, &monitor::GroupOffset::partition) ||
           std::ranges::any_of(group.members, [&](const monitor::MemberStatus& member) {
               return std::ranges::any_of(member.assignment, concerns_topic);
           });
}

bool is_in_rebalance(const monitor::GroupStatus& group) {
    return group.state != "Stable" && group.state != "Empty";
}

bool is_copy_starting(const AppCopy& copy) {
    return !copy.is_finished && (!copy.runs() || !copy.life.has_sent || copy.life.is_signalled);
}

bool is_fed(const Plan& plan, const std::string& topic) {
    return std::ranges::any_of(plan.producers, [&](const ProducerPlan& each) {
        return (each.rule && each.rule->topic == topic) ||
               std::ranges::count(each.sends, topic, &SendPlan::topic) > 0;
    });
}

bool is_wanted(const RealClients& clients, const std::string& topic) {
    return std::ranges::count(clients.world().plan().app->deliveries, topic, &DeliveryPlan::from) ||
           std::ranges::any_of(clients.recorder().consumers(), [&](const ObservedConsumer& each) {
               return std::ranges::count(each.setup().topics, topic) > 0;
           });
}

void add_partition(AppPosition& position, const RealClients& clients,
                   const std::vector<const monitor::GroupStatus*>& groups,
                   const model::TopicPartition& name, const monitor::PartitionStatus& partition) {
    const model::Offset end = partition.high_watermark.value_or(model::Offset(INT64_MAX));
    if (partition.log_start == end) return;
    // `enough` is the offset that a group must commit to be finished. This offset can be lower than
    // the end of the log, because clients do not commit past trailing transaction markers and
    // aborted records.
    model::Offset enough = end;
    bool is_fetched = false;
    bool has_begun = false;
    bool is_at_end = false;  // A consumer may have reached the end by skipping records.
    for (const ObservedConsumer& consumer : clients.recorder().consumers()) {
        const auto read = consumer.read_up_to(name, end);
        if (read) enough = is_fetched ? std::max(enough, *read) : *read;
        is_fetched = is_fetched || read;
        has_begun = has_begun || consumer.read_up_to(name, model::Offset(0));
        is_at_end = is_at_end || consumer.waits_at(name, end);
    }
    bool is_committed = true;
    for (const monitor::GroupStatus* group : groups) {
        const auto own = std::ranges::find(group->offsets, name, &monitor::GroupOffset::partition);
        if (own == group->offsets.end() || own->committed < enough) is_committed = false;
    }
    if (position.ungrouped.contains(name.topic) && partition.high_watermark)
        position.ungrouped[name.topic] += end.value();
    if (!is_committed) position.has_committed = false;
    if (!is_fetched && !is_at_end && (groups.empty() || !is_committed)) {
        position.has_fetched = false;
        position.lacks[has_begun ? "did not fetch all of" : "never fetched"].push_back(
            to_string(name));
    } else if (!is_committed) {
        position.lacks["did not commit all of"].push_back(to_string(name));
    }
}

/// Returns the application's position in its input topics. Each topic that a group of the
/// application reads is an input. A topic that the application reads without a group is an input
/// only if a producer of the scenario writes to it.
AppPosition position_of_app(const RealClients& clients, const monitor::ClusterStatus& status) {
    const Plan& plan = clients.world().plan();
    AppPosition position;
    for (const monitor::TopicStatus& topic : status.topics) {
        std::vector<const monitor::GroupStatus*> groups;
        for (const monitor::GroupStatus& group : status.groups) {
            if (is_read_by(group, topic.name) && names_of_members(plan, group.name).empty())
                groups.push_back(&group);
        }
        if (groups.empty() && !(is_wanted(clients, topic.name) && is_fed(plan, topic.name)))
            continue;
        position.has_input = true;
        if (groups.empty() || !clients.recorder().activity().has_tried_commit())
            position.ungrouped.try_emplace(topic.name);
        for (const monitor::PartitionStatus& partition : topic.partitions) {
            add_partition(position, clients, groups, {topic.name, partition.index}, partition);
        }
    }
    if (!position.has_input) position.has_fetched = false;
    return position;
}

/// Returns true if the application has produced fewer results than it has received inputs, for any
/// delivery guarantee that allows no loss. Input topics that a consumer group reads are not
/// counted, because the group's commits already show whether they are finished.
bool owes_results(const RealClients& clients, const AppPosition& position) {
    const auto inputs_of = [&](const DeliveryPlan& each) -> std::int64_t {
        if (each.guarantee == DeliveryGuarantee::kAtMostOnce) return 0;
        if (!each.from) return clients.evidence().accepted();
        return position.ungrouped.contains(*each.from) ? position.ungrouped.at(*each.from) : 0;
    };
    const std::vector<DeliveryPlan>& all = clients.world().plan().app->deliveries;
    return std::ranges::any_of(all, [&](const DeliveryPlan& one) {
        std::int64_t inputs = inputs_of(one);
        for (const DeliveryPlan& other : all) {
            if (!one.group && other.to == one.to && one.from && other.from &&
                other.from != one.from)
                inputs += inputs_of(other);
        }
        return clients.evidence().results_of(one) < inputs;
    });
}

}  // namespace

std::string lack_of_app(const RealClients& clients) {
    constexpr std::size_t kMaxNamed = 3;
    const Plan& plan = clients.world().plan();
    const ClusterObservation& cluster = clients.observation();
    AppPosition position = position_of_app(clients, cluster.status);
    std::vector<std::string> parts;
    for (auto& [what, partitions] : position.lacks) {
        const std::size_t more = partitions.size() - std::min(partitions.size(), kMaxNamed);
        partitions.resize(partitions.size() - more);
        parts.push_back(fmt::format("{} {}{}", what, fmt::join(partitions, ", "),
                                    more > 0 ? fmt::format(" and {} more", more) : ""));
    }
    if (!plan.producers.empty() && !position.has_input)
        parts.emplace_back("never fetched from a topic of the producers");
    if (!ends_when_caught_up(plan)) parts.emplace_back("did not exit");
    if (parts.empty()) parts.emplace_back("did not catch up");
    return fmt::format("the application stopped making progress: it {}", fmt::join(parts, "; it "));
}

std::optional<Input> AppWatch::look() {
    using enum model::AppEnd;
    const World& world = clients_.world();
    const Plan& plan = world.plan();
    const FaultDriver& faults = clients_.fault_driver();
    const auto& copies = clients_.application()->copies();
    const sim::Instant now = world.simulation().now();
    const bool has_exited = std::ranges::all_of(copies, &AppCopy::is_finished);
    if (now < next_look_ && !has_exited) return std::nullopt;
    next_look_ = now + kBetweenLooks;
    if (clients_.requests() == 0 && now - clients_.began() > source_.patience())
        return Application::input_of({kFailed, false});

    const ClientActivity& activity = clients_.recorder().activity();
    const ClusterObservation& cluster = clients_.observation();
    const monitor::ClusterStatus& status = cluster.status;
    const AppPosition position = position_of_app(clients_, status);
    const bool has_all_input = clients_.has_fed_all();
    const bool is_done = has_all_input && position.has_fetched && position.has_committed;
    if (has_exited) return Application::input_of({kExited, plan.producers.empty() || is_done});

    if (cluster.is_whole || faults.has_active_fault()) may_recover_from_ = now;
    if (now - may_recover_from_ > plan.phases.healing.within)
        return Application::input_of({kInterrupted, false});
    const bool is_starting = std::ranges::any_of(copies, is_copy_starting);
    const bool is_unsettled = !cluster.is_whole || faults.has_active_fault() || is_starting;
    const bool is_rebalancing = std::ranges::any_of(status.groups, is_in_rebalance);
    note_outputs(std::exchange(faults_begun_, faults.begun()) != faults.begun() || is_unsettled ||
                 !position.has_input || is_rebalancing);
    const bool has_work = !has_all_input || !position.has_fetched || !status.transactions.empty();
    const ClientProgress& progress = activity.progress();
    // Without commits, only a long silence shows that no request will be repeated.
    const bool may_repeat =
        !is_done && (is_rebalancing || progress.has(ClientProgress::Work::kAny));
    if (is_unsettled || has_work || may_repeat) busy_at_ = now;

    const bool owes = owes_results(clients_, position);
    // An application that has never tried to commit may store its offsets elsewhere.
    const bool needs_no_commit = position.has_fetched && !activity.has_tried_commit() && !owes;
    const State state{.has_fetched = position.has_fetched,
                      .is_done = is_done,
                      .seems_done = is_done || needs_no_commit,
                      .is_busy = has_work || may_repeat,
                      .expects_more = !has_all_input || faults.has_timed_step(),
                      .is_awaited = progress.has(ClientProgress::Work::kAwaited),
                      .is_starting = is_starting};
    if (ends_when_caught_up(plan) && state.seems_done && !state.expects_more) {
        if (faults.has_active_fault()) return Input{Input::Kind::kHeal};
        const auto least = !is_done                     ? kQuietBeforeFirstCommit
                           : position.ungrouped.empty() ? kQuietAfterCommits
                                                        : kQuietWithoutCommits;
        if (is_quiet_for(least) && !state.is_awaited && !owes)
            return Application::input_of({kCaughtUp, true});
    }
    return end_by_timeout(state);
}

std::optional<Input> AppWatch::end_by_timeout(const State& state) const {
    using enum model::AppEnd;
    const ClientProgress& progress = clients_.recorder().activity().progress();
    const sim::Instant now = clients_.world().simulation().now();
    const sim::Duration timeout = source_.patience();
    if (clients_.requests() == 0 || now - clients_.application()->started_at() < timeout)
        return std::nullopt;
    if ((!state.is_done || state.is_awaited) && progress.longest_wait(now) >= timeout)
        return Application::input_of({kNoProgress, false});
    // A member can lose its place long after the last progress, and then gets its own timeout.
    if (progress.stalled_for(now) < timeout * (state.is_awaited ? 2 : 1)) return std::nullopt;
    // Do not wait for a stopped broker to return. Its return would hide that the application needed
    // it.
    const bool may_hide =
        clients_.has_fed_all() && !state.seems_done && clients_.fault_driver().has_active_fault();
    if (state.has_fetched && state.expects_more && !may_hide) return std::nullopt;
    if (!ends_when_caught_up(clients_.world().plan()) || !state.has_fetched || state.is_starting)
        return Application::input_of({kNoProgress, false});
    // The work may be incomplete here. For example, a crashed application instance may have left a
    // transaction open, which only the transaction timeout ends.
    const bool is_complete = state.seems_done && !state.is_busy;
    const bool has_caught_up = is_complete && !state.is_awaited;
    return Application::input_of({has_caught_up ? kCaughtUp : kIdle, is_complete});
}

void AppWatch::note_outputs(bool is_disturbed) {
    const sim::Instant now = clients_.world().simulation().now();
    std::int64_t outputs = clients_.application()->reported();
    for (const ObservedProducer& each : clients_.recorder().producers()) {
        outputs += each.acknowledged();
    }
    if (std::exchange(outputs_, outputs) != outputs) {
        if (output_at_) longest_pause_ = std::max(longest_pause_, now - *output_at_);
        busy_at_ = now;
        output_at_ = now;
    }
    // The wait for the first output also counts as a pause between outputs, because a later output
    // may take just as long.
    if (outputs == 0 && !output_at_) output_at_ = now;
    if (is_disturbed) output_at_.reset();
}

bool AppWatch::is_quiet_for(sim::Duration least) const {
    const AppPlan& app = *clients_.world().plan().app;
    const bool owes_first_output = outputs_ == 0 && !app.deliveries.empty();
    const sim::Duration quiet = clients_.world().simulation().now() - busy_at_;
    // Scale the wait by the speed of the clock, because the application works in real time.
    const auto speed = static_cast<std::int64_t>(std::max(source_.pace().speed, 1.0));
    return !owes_first_output && quiet >= least * speed + longest_pause_ * 2;
}

}  // namespace assize::scenarios::serve
