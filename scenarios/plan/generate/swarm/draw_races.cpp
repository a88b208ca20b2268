// This file turns a race (see races.h) into faults. One fault holds the step open. The faults of
// the change wait for the event that announces the open step.

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "scenarios/plan/generate/random_kinds.h"
#include "scenarios/plan/generate/swarm/episode.h"
#include "scenarios/plan/generate/swarm/features.h"
#include "scenarios/plan/generate/swarm/races.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::races {

using namespace sim::literals;

namespace {

/// The time that the cluster gets to carry out an administrative request.
constexpr sim::Duration kAdminTime = 100_ms;
/// The time within which a step is expected to start, once its cause has happened.
constexpr sim::Duration kOpeningTime = 500_ms;

/// The partition on which the races of one Log take place. The races choose its leader themselves.
/// They can therefore name the broker that has a step open, even after that broker lost its role.
struct Stage {
    std::string partition = {};  // Empty if the run does not use the Log.
    /// All brokers. The first `replicas` of them store the partition, and the first one leads.
    std::vector<std::int32_t> brokers = {};
    std::int32_t replicas = 0;

    Target broker(std::size_t index) const { return "broker-" + std::to_string(brokers[index]); }
};

/// Makes the cluster adopt the replicas and the leader of `stage`.
void arrange(const Stage& stage, Episode& episode) {
    episode.add(fault::Reassign{stage.partition,
                                {stage.brokers.begin(), stage.brokers.begin() + stage.replicas}});
    episode.wait(kAdminTime);
    episode.add(fault::ElectLeader{stage.partition});
    episode.wait(kAdminTime);
}

void move_leader(Stage& stage, Episode& episode) {
    std::swap(stage.brokers[0], stage.brokers[1]);
    arrange(stage, episode);
}

class RaceDrawer {
public:
    RaceDrawer(const Features& features, Draws draws, Scenario& scenario);

    /// Adds a random race that starts at `begin`. Returns the earliest time at which its change
    /// can have taken effect, and the time by which its step should have continued.
    DurationRange add_race(sim::Duration begin);

private:
    bool is_possible(const Step& step) const;
    bool is_possible(RacingChange change) const;
    const Step* draw_queued_request(const Step& step);
    void draw_clients(const Step& step);
    Target target_of(Role role, Log log);
    FaultAction hold(const Step& step, sim::Duration by);
    void add_change(RacingChange change, Log log, Episode& episode);
    void change_replicas(RacingChange change, Stage& stage, Episode& episode);
    void restart(const Target& broker, Episode& episode);
    Stage& stage_of(Log log) { return stages_[static_cast<std::size_t>(log)]; }

    const Features& features_;
    Draws draws_;
    Scenario& scenario_;
    const std::vector<std::string> apis_;  // The APIs that the scenario uses.
    std::array<Stage, 3> stages_;
    std::vector<std::vector<const Step*>> steps_;  // The possible steps, one list for each Log.
    std::int32_t partitions_;                      // The number of partitions of the first topic.
    // The clients of the current race. `rival_` is another member of the consumer's group.
    Target producer_, consumer_, rival_;
};

RaceDrawer::RaceDrawer(const Features& features, Draws draws, Scenario& scenario)
    : features_(features),
      draws_(draws),
      scenario_(scenario),
      apis_(format::apis_of(scenario)),
      partitions_(scenario.topics.front().partitions) {
    // With one partition, each internal topic has a single coordinator that the races can move.
    for (auto& [key, value] : scenario.cluster.config) {
        if (key.ends_with(".num.partitions")) value = "1";
    }
    const std::array<std::string, 3> topics{scenario.topics.front().name, "__consumer_offsets",
                                            "__transaction_state"};
    for (std::size_t i = 0; i < topics.size(); ++i) {
        const auto topic = format::find_topic(scenario, topics[i]);
        if (!topic) continue;
        stages_[i] = {topic->name + "-0",
                      draw_replicas(scenario.cluster, scenario.cluster.brokers, draws_),
                      topic->replication_factor};
        Episode episode(scenario, 0_s);
        arrange(stages_[i], episode);
        steps_.emplace_back();
        for (const Step& step : all_steps()) {
            if (step.log == Log(i) && is_possible(step)) steps_.back().push_back(&step);
        }
    }
}

bool RaceDrawer::is_possible(const Step& step) const {
    if (!step.point) return sim::contains(apis_, step.api);
    const auto points = format::delay_points_of(
        scenario_.cluster,
        {features_.compaction, features_.has_groups(), features_.has_transactions()});
    return step.at == Role::kConsumer || sim::contains(points, *step.point);
}

bool RaceDrawer::is_possible(RacingChange change) const {
    switch (change) {
        case RacingChange::kLogStartMoves: return features_.retention;
        case RacingChange::kTopicIsRecreated: return features_.recreation;
        case RacingChange::kTransactionCoordinatorMoves:
        case RacingChange::kProducerEpochRises:
        case RacingChange::kTransactionAborts: return features_.has_transactions();
        case RacingChange::kGenerationRises:
        case RacingChange::kMemberExpires: return features_.has_groups();
        default: return true;
    }
}

/// Returns the request that waits in `step`, or null if the step is no queue of requests. Without
/// this choice, the request would nearly always be a fetch, because fetches are the most frequent.
const Step* RaceDrawer::draw_queued_request(const Step& step) {
    if (step.point != model::DelayPoint::kRequestQueue) return nullptr;
    std::vector<const Step*> requests;
    for (const Step& each : all_steps()) {
        const bool is_for_broker = each.peer == Role::kLeader || each.peer == Role::kBroker;
        const bool is_usual = !each.point && !each.is_response && !each.cause;
        if (each.log == step.log && is_for_broker && is_usual && is_possible(each))
            requests.push_back(&each);
    }
    return requests.empty() ? nullptr : draws_.in_any_order(requests).front();
}

void RaceDrawer::draw_clients(const Step& step) {
    // The transactional producers come last.
    producer_ = format::names_of_producers(scenario_).back();
    consumer_ = rival_ = "consumer-1";
    const bool needs_worker = step.api == "TxnOffsetCommit" || draws_.percent(50);
    for (const char* group : {"accounting", "billing"}) {
        auto members = format::names_of_members(scenario_, group);
        if (members.empty()) continue;
        members.resize(std::min<std::size_t>(members.size(), 2));
        members = draws_.in_any_order(members);
        consumer_ = members.front();
        rival_ = members.back();
        if (!consumer_.starts_with("accounting")) break;
        if (needs_worker || !features_.transactions) producer_ = consumer_;
        if (needs_worker) break;
    }
}

Target RaceDrawer::target_of(Role role, Log log) {
    switch (role) {
        case Role::kLeader: return stage_of(log).broker(0);
        case Role::kFollower: return stage_of(log).broker(1);
        case Role::kBroker: return "brokers";
        case Role::kController: return "controller";
        case Role::kVoter: return format::target_of_voters(scenario_);
        case Role::kProducer: return producer_;
        case Role::kConsumer: break;
    }
    return consumer_;
}

FaultAction RaceDrawer::hold(const Step& step, sim::Duration by) {
    const Target at = target_of(step.at, step.log);
    const auto count = draws_.one_of<std::uint64_t>({1, 1, 2, 4});
    if (step.point) return fault::Delay{at, *step.point, by, count};
    fault::Message late = delayed_requests(std::string(step.api), by);
    if (step.is_response) late.side = fault::Message::Side::kResponse;
    late.from = {at};
    late.to = {target_of(step.peer, step.log)};
    late.count = count;
    return late;
}

/// After a crash, a broker cannot register again until its old session has expired.
void RaceDrawer::restart(const Target& broker, Episode& episode) {
    const bool is_orderly = draws_.percent(50);
    const auto death = draws_.one_of<FaultAction>({fault::Crash{broker}, fault::PowerLoss{broker}});
    episode.add(is_orderly ? fault::ShutDown{broker} : death, draws_.duration(10_ms, 200_ms));
    episode.wait(600_ms + (is_orderly ? 0_s : time_to_fence(episode)));
}

void RaceDrawer::change_replicas(RacingChange change, Stage& stage, Episode& episode) {
    const Target leader = stage.broker(0);
    const Target follower = stage.broker(1);
    switch (change) {
        case RacingChange::kLeaderMoves: return move_leader(stage, episode);
        case RacingChange::kLeaderReturns:
            move_leader(stage, episode);
            episode.wait(draws_.duration(0_s, 400_ms));
            return move_leader(stage, episode);
        case RacingChange::kLeaderIsRemoved: {
            std::rotate(stage.brokers.begin(), stage.brokers.begin() + 1, stage.brokers.end());
            Stage without = stage;
            // The run can end before the replica is back, and must still reach min.insync.replicas.
            const bool heals_all = scenario_.phases.heal.what == HealingScenario::What::kEverything;
            if (heals_all && !features_.unsafe_cluster)
                without.replicas = std::min(stage.replicas, scenario_.cluster.brokers - 1);
            arrange(without, episode);
            episode.wait(draws_.duration(100_ms, 500_ms));
            return arrange(stage, episode);
        }
        case RacingChange::kLeaderIsFenced:
            if (features_.has_zookeeper() && draws_.percent(50)) {
                episode.add(fault::ExpireSession{leader});
                return episode.wait(300_ms);
            }
            episode.add(fault::Cut{{leader}, {format::target_of_voters(scenario_)}},
                        time_to_fence(episode) + draws_.duration(50_ms, 1_s));
            return episode.wait(time_to_fence(episode));
        case RacingChange::kLeaderRestarts: return restart(leader, episode);
        case RacingChange::kFollowerRestarts: return restart(follower, episode);
        case RacingChange::kIsrShrinks:
            episode.add(fault::ShutDown{follower}, draws_.duration(500_ms, 2_s));
            return episode.wait(300_ms);
        case RacingChange::kIsrGrows:
            episode.add(fault::Cut{{follower}, {leader}}, time_to_shrink(episode) + 200_ms);
            return episode.wait(time_to_shrink(episode) + 500_ms);
        case RacingChange::kLogIsTruncated: {
            // The leader appends records that the next leader does not get.
            const sim::Duration alone = draws_.duration(200_ms, 400_ms);
            episode.add(fault::Cut{{leader}, {follower}}, alone + 2 * kAdminTime);
            episode.wait(alone);
            move_leader(stage, episode);
            return episode.wait(300_ms);
        }
        case RacingChange::kLogStartMoves:
            episode.add(fault::DeleteRecords{stage.partition, -1});
            break;
        default: break;  // Ordinary traffic moves the high watermark.
    }
    episode.wait(kAdminTime);
}

/// Adds the faults of a change, and advances the episode to the time when it has taken effect.
void RaceDrawer::add_change(RacingChange change, Log log, Episode& episode) {
    const TopicPlan& topic = scenario_.topics.front();
    const sim::Duration outage = draws_.duration(10_ms, 200_ms);
    const sim::Duration silence = draws_.duration(2500_ms, 3500_ms);  // Longer than any session.
    switch (change) {
        case RacingChange::kDataLeaderMoves: return move_leader(stage_of(Log::kData), episode);
        case RacingChange::kTransactionCoordinatorMoves:
            return move_leader(stage_of(Log::kTransactions), episode);
        case RacingChange::kControllerChanges: {
            if (features_.has_zookeeper()) {
                episode.add(fault::ExpireSession{"controller"});
                return episode.wait(300_ms);
            }
            const sim::Duration length = draws_.one_of({outage, 1500_ms});
            episode.add(draw_stop("controller", draws_), length);
            return episode.wait(1500_ms);
        }
        case RacingChange::kTopicIsRecreated:
            episode.add(fault::DeleteTopic{topic.name});
            episode.add_after({.event = "topic_deleted"}, outage, fault::CreateTopic{topic});
            break;
        case RacingChange::kPartitionsAreAdded:
            episode.add(fault::AddPartitions{topic.name, ++partitions_});
            break;
        case RacingChange::kTransactionAborts:
            // A pipeline keeps its long timeout. Its transaction is aborted when it restarts.
            if (producer_ != consumer_) {
                scenario_.producers.back().config["transaction.timeout.ms"] = "2000";
                episode.add(fault::Pause{producer_}, silence);
                return episode.wait(2500_ms);
            }
            [[fallthrough]];
        case RacingChange::kProducerEpochRises: episode.add(fault::Crash{producer_}, outage); break;
        case RacingChange::kGenerationRises: episode.add(fault::ShutDown{rival_}, outage); break;
        case RacingChange::kMemberExpires: {
            const fault::Pause pause{consumer_};
            const fault::Cut cut{{consumer_}, {"brokers"}};
            episode.add(draws_.one_of<FaultAction>({pause, pause, cut}), silence);
            return episode.wait(2500_ms);
        }
        case RacingChange::kConnectionIsReset:
            episode.add(fault::Reset{{stage_of(log).broker(0)}, {"clients", "nodes"}});
            // A repeated write can finish only after the followers have backed off for a second.
            episode.wait(draws_.one_of({0_ms, 700_ms, 700_ms}));
            break;
        default: return change_replicas(change, stage_of(log), episode);
    }
    episode.wait(400_ms);
}

DurationRange RaceDrawer::add_race(sim::Duration begin) {
    const Step* step = nullptr;
    std::vector<RacingChange> changes;
    while (changes.empty()) {
        step = draws_.in_any_order(draws_.in_any_order(steps_).front()).front();
        changes = step->changes;
        std::erase_if(changes, [&](RacingChange each) { return !is_possible(each); });
    }
    const Step* request = draw_queued_request(*step);
    draw_clients(request ? *request : *step);
    // Earlier faults may have moved the leader.
    Episode setup(scenario_, begin);
    arrange(stage_of(step->log), setup);
    // A move begins with a reassignment. The step must be caused by the election that follows.
    const sim::Duration held_from =
        setup.now() + (step->cause == RacingChange::kLeaderMoves ? kAdminTime : 0_s);
    if (step->cause) add_change(*step->cause, step->log, setup);

    // The hold names the brokers as they are before the change, but its length depends on the
    // change.
    FaultAction held = hold(*step, 0_s);
    EventPattern sent{.event = "message_sent"};
    if (request) {
        std::get<fault::Delay>(held).target = target_of(request->peer, step->log);
        sent.by = target_of(request->at, step->log);
        sent.fields = {{"api", std::string(request->api)}, {"side", "request"}};
    }
    const std::size_t first = scenario_.faults.size();
    Episode change(scenario_, held_from);
    add_change(draws_.in_any_order(changes).front(), step->log, change);
    const sim::Duration takes = change.now() - held_from;
    const sim::Duration by = takes + draws_.duration(10_ms, draws_.one_of({100_ms, 1_s}));
    (step->point ? std::get<fault::Delay>(held).by : std::get<fault::Message>(held).by) = by;

    const EventPattern announced{.event = step->point ? "work_delayed" : "frame_delayed",
                                 .fields = {{"by_ns", std::to_string(by.nanoseconds())}}};
    for (std::size_t i = first; i < scenario_.faults.size(); ++i) {
        auto& begins = scenario_.faults[i].begins;
        const auto* time = std::get_if<AtTime>(&begins);
        if (time)
            begins = AtEvent{.when = announced, .then = time->at - held_from, .since = held_from};
    }
    const sim::Duration end = setup.now() + kOpeningTime + by;
    Episode(scenario_, held_from).add(std::move(held), end - held_from + kOpeningTime);
    if (request) scenario_.faults.back().begins = AtEvent{.when = sent, .since = held_from};
    return {setup.now() + kAdminTime + takes, end};
}

}  // namespace

}  // namespace assize::scenarios::races

namespace assize::scenarios {

using namespace sim::literals;

sim::Duration draw_races(const Features& features, Draws draws, Scenario& scenario) {
    races::RaceDrawer drawer(features, draws.split("races"), scenario);
    DurationRange last = drawer.add_race(draws.duration(300_ms, 800_ms));
    scenario.phases.faults = std::max(scenario.phases.faults, last.most);
    for (;;) {
        const std::vector<FaultPlan> fitting = scenario.faults;
        const DurationRange next = drawer.add_race(last.most + draws.duration(100_ms, 800_ms));
        if (next.most > scenario.phases.faults) {
            scenario.faults = fitting;
            return draws.one_of({last.least, last.most});
        }
        last = next;
    }
}

}  // namespace assize::scenarios
