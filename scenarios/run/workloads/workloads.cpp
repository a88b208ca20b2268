#include "scenarios/run/workloads/workloads.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "scenarios/run/target/external_clients.h"
#include "scenarios/run/workloads/producer/producer_workload.h"
#include "scenarios/run/workloads/producer/transactional_workload.h"

namespace assize::scenarios {

namespace {

std::vector<model::TopicPartition> partitions_of(const World& world, const ConsumerPlan& plan) {
    std::vector<model::TopicPartition> some;
    for (const std::string& topic : plan.topics) {
        std::ranges::move(world.partitions_ever(topic), std::back_inserter(some));
    }
    return some;
}

}  // namespace

// --- Workloads

template <class Config>
sim::Result<ClientRecipe<Config>, std::string> Workloads::recipe_of(
    const std::string& client, const auto& plan, model::config::Settings settings) const {
    const model::ClusterConfig& cluster = world_.plan().cluster;
    auto config = world_.logins().config_of<Config>(plan.user, settings);
    if (!config) return sim::Failure(fmt::format("{}: {}", client, config.error().message));
    config->release = world_.cluster().release();
    if constexpr (requires { config->interceptor; })
        config->interceptor = world_.external_clients();
    if constexpr (requires { config->bug; }) config->bug = cluster.bug;
    return ClientRecipe<Config>{clients_, world_.bootstrap(plan.host), std::move(settings), *config,
                                cluster.bug};
}

sim::Result<std::unique_ptr<Workloads>, std::string> Workloads::start(World& world,
                                                                      ClientLibrary& clients) {
    std::unique_ptr<Workloads> workload(new Workloads(world, clients));
    if (!world.runs_own_clients()) return workload;
    for (const ConsumerPlan& plan : world.plan().consumers) {
        TRY(workload->add_consumer(plan));
    }
    for (const ProducerPlan& plan : world.plan().producers) {
        TRY(workload->add_producer(plan));
    }
    for (const PipelinePlan& plan : world.plan().pipelines) {
        TRY(workload->add_pipeline(plan));
    }
    sim::Simulation& simulation = world.simulation();
    const sim::Instant faults_begin = simulation.now() + world.plan().phases.warm_up;
    sim::Instant& last = workload->last_change_;
    for (const ProducerPlan& producer : world.plan().producers) {
        if (producer.rule) last = std::max(last, simulation.now() + producer.rule->from);
        if (!producer.sends.empty())
            last = std::max(last, simulation.now() + producer.sends.front().at);
    }
    for (Step& step : std::exchange(workload->steps_, {})) {
        if (step.time) {
            last = std::max(last, faults_begin + *step.time);
            simulation.at(faults_begin + *step.time, std::move(step.act));
        } else {
            step.act();
        }
    }
    return workload;
}

Workloads::Status Workloads::add_consumer(const ConsumerPlan& plan) {
    const auto recipe =
        TRY(recipe_of<model::config::ConsumerConfig>(plan.name, plan, settings_of(plan)));
    if (!plan.membership) {
        consumers_.push_back(
            std::make_unique<ConsumerWorkload>(partitions_of(world_, plan), recipe));
        add_client(plan.name, plan.host, *consumers_.back(), std::nullopt);
        return {};
    }
    const auto producer = TRY(recipe_of<model::config::ProducerConfig>(plan.name, plan, {}));
    members_.push_back(std::make_unique<MemberWorkload>(
        plan, recipe, ErrorHandler(plan, world_.poison_records(), producer)));
    add_client(plan.name, plan.host, *members_.back(), plan.membership->joins);
    add_leave(*members_.back(), plan.membership->leaves);
    Group& group = groups_[plan.membership->group];
    group.metadata_max_age = std::max(group.metadata_max_age, recipe.config.metadata_max_age);
    for (const std::string& topic : subscribed_topics(world_.plan(), plan))
        group.subscribers[topic].push_back(members_.back().get());
    return {};
}

Workloads::Status Workloads::add_producer(const ProducerPlan& plan) {
    const auto recipe =
        TRY(recipe_of<model::config::ProducerConfig>(plan.name, plan, settings_of(plan)));
    const sim::Instant begin = world_.simulation().now();
    if (plan.transactions) {
        const ChosenAborts aborts(world_.plan().seed, plan.name, plan.transactions->abort_ratio);
        producers_.push_back(std::make_unique<TransactionalWorkload>(plan, recipe, begin, aborts));
    } else {
        producers_.push_back(std::make_unique<ProducerWorkload>(plan, recipe, begin));
    }
    add_client(plan.name, plan.host, *producers_.back(), plan.starts);
    return {};
}

Workloads::Status Workloads::add_pipeline(const PipelinePlan& plan) {
    Group& group = groups_[plan.group];
    group.concerns_pipeline = true;
    for (const WorkerPlan& worker : workers_of(plan)) {
        auto consumer =
            TRY(recipe_of<model::config::ConsumerConfig>(worker.name, plan, worker.consumer));
        auto producer =
            TRY(recipe_of<model::config::ProducerConfig>(worker.name, plan, worker.producer));
        workers_.push_back(std::make_unique<PipelineWorkload>(
            plan, PipelineWorkload::Setup{worker.name, consumer, producer, world_.plan().seed}));
        for (const std::string& topic : plan.from)
            group.subscribers[topic].push_back(workers_.back().get());
        group.metadata_max_age = std::max(group.metadata_max_age, consumer.config.metadata_max_age);
        add_client(worker.name, plan.host, *workers_.back(), worker.joins);
        add_leave(*workers_.back(), worker.leaves);
    }
    return {};
}

void Workloads::add_client(const std::string& name, const ClientHost& host, Workload& user,
                           std::optional<sim::Duration> starts) {
    steps_.push_back({starts, [this, name, host, &user] { world_.add_client(name, host, user); }});
}

void Workloads::add_leave(RestartingMember& member, std::optional<sim::Duration> leaves) {
    if (leaves) steps_.push_back({leaves, [&member] { member.leave(); }});
}

void Workloads::stop_sending() {
    for (const auto& producer : producers_) producer->stop();
}

bool Workloads::sends_have_ended() const {
    return std::ranges::all_of(producers_, [](const auto& each) { return each->is_done(); });
}

sim::Duration Workloads::longest_send() const {
    sim::Duration longest = sim::Duration::zero();
    for (const auto& producer : producers_) {
        longest = std::max(longest, producer->longest_send());
    }
    return longest;
}

bool Workloads::consumers_have_read(const Ends& ends) const {
    const bool readers = std::ranges::all_of(consumers_, [&](const auto& consumer) {
        return std::ranges::all_of(consumer->partitions(), [&](const auto& partition) {
            const auto end = ends.find(partition);
            return end == ends.end() || consumer->has_read_up_to(partition, end->second);
        });
    });
    return readers && std::ranges::all_of(
                          groups_, [&](const auto& group) { return has_read(group.second, ends); });
}

bool Workloads::pipelines_have_read(const Ends& ends) const {
    return std::ranges::all_of(groups_, [&](const auto& group) {
        return !group.second.concerns_pipeline || has_read(group.second, ends);
    });
}

sim::Duration Workloads::time_to_catch_up() const {
    constexpr sim::Duration kLongestSearch = sim::Duration::seconds(600);
    Ends starts;
    for (const FaultPlan& fault : world_.plan().faults) {
        const auto topic = topic_changed_by(fault.action);
        if (!topic) continue;
        for (const model::TopicPartition& each : world_.partitions()) {
            if (each.topic == topic) starts.emplace(each, model::Offset(0));
        }
    }
    sim::Duration longest = sim::Duration::zero();
    for (const auto& [id, group] : groups_) {
        if (!has_read(group, starts)) longest = std::max(longest, group.metadata_max_age);
    }
    return world_.plan().phases.healing.within + std::min(longest, kLongestSearch);
}

bool Workloads::has_read(const Group& group, const Ends& ends) {
    return std::ranges::all_of(ends, [&](const auto& end) {
        const auto* members = sim::lookup(group.subscribers, end.first.topic);
        if (!members || std::ranges::all_of(*members, &RestartingMember::has_left)) return true;
        return std::ranges::any_of(*members, [&](const RestartingMember* member) {
            return member->has_reached(end.first, end.second);
        });
    });
}

std::int64_t Workloads::acknowledged() const {
    std::int64_t sum = 0;
    for (const auto& producer : producers_) sum += producer->acknowledged();
    for (const auto& worker : workers_) sum += worker->acknowledged();
    return sum;
}

std::int64_t Workloads::delivered() const {
    std::int64_t sum = 0;
    for (const auto& consumer : consumers_) sum += consumer->delivered();
    for (const auto& member : members_) sum += member->delivered();
    for (const auto& worker : workers_) sum += worker->delivered();
    return sum;
}

}  // namespace assize::scenarios
