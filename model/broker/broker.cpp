#include "model/broker/broker.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/broker/request_dispatch.h"
#include "model/coordinator/java_text.h"
#include "model/facts/broker.h"
#include "model/metadata/topic_name.h"
#include "model/replication/topic_log_config.h"
#include "model/rpc/resolve.h"
#include "model/rpc/server.h"
#include "sim/simulation.h"

namespace assize::model::broker {

namespace {

// Time that Kafka waits for the controller to allow a shutdown.
constexpr sim::Duration kControlledShutdownMax = sim::Duration::seconds(300);

sim::Random random_of(const sim::Incarnation& incarnation, std::string_view purpose) {
    return incarnation.process().simulation().random(purpose).split(incarnation.process().name(),
                                                                    incarnation.id().value());
}

Uuid draw_uuid(sim::Random random) {
    const std::uint64_t most_significant = random.next();
    return Uuid(most_significant, random.next());
}

}  // namespace

Broker::Broker(sim::Fiber& owner, const BrokerContext& context)
    : context_(context),
      incarnation_(owner.incarnation()),
      lifecycle_(incarnation_, lifecycle_options(),
                 [this] { return context_.controllers.applied(); }),
      replicas_({.incarnation = incarnation_,
                 .broker = context_.setup.config.node_id,
                 .config = context_.setup.config,
                 .logs = context_.logs,
                 .controls = context_.controllers,
                 .address_of = [this](const auto& broker) { return address_of(broker); }}),
      fetch_sessions_(
          static_cast<std::size_t>(context_.setup.config.max_incremental_fetch_session_cache_slots),
          random_of(incarnation_, "broker.fetch_sessions")),
      topic_creation_(context_.controllers, context_.setup.config, tasks_),
      partitions_to_txn_(
          {.broker = context_.setup.config.node_id,
           .find_coordinator = [this](const auto& id) { return transaction_coordinator(id); },
           .tasks = tasks_}),
      verification_(incarnation_, context_.setup.config, replicas_, partitions_to_txn_),
      groups_({.config = context_.setup.config,
               .controllers = context_.controllers,
               .incarnation = incarnation_,
               .random = random_of(incarnation_, "broker.groups"),
               .verification = verification_,
               .tasks = tasks_}),
      transactions_({.config = context_.setup.config,
                     .controllers = context_.controllers,
                     .incarnation = incarnation_,
                     .broker_epoch = [this] { return lifecycle_.epoch(); },
                     .address_of = [this](const auto& broker) { return address_of(broker); },
                     .tasks = tasks_}),
      directories_(context_.setup.config.node_id, context_.logs),
      services_{.broker = context_.setup.config.node_id,
                .cluster_id = context_.setup.cluster_id,
                .config = context_.setup.config,
                .controllers = context_.controllers,
                .logs = context_.logs,
                .replicas = replicas_,
                .fetch_sessions = fetch_sessions_,
                .lifecycle = lifecycle_,
                .topic_creation = topic_creation_,
                .verification = verification_,
                .groups = groups_,
                .transactions = transactions_},
      tasks_(owner) {
    replicas_.add_listener(groups_);
    replicas_.add_listener(transactions_);
}

Broker::~Broker() = default;

LifecycleOptions Broker::lifecycle_options() const {
    const config::BrokerConfig& config = context_.setup.config;
    std::vector<Uuid> directories;
    for (const auto& directory : context_.logs.directories()) {
        if (directory->online()) directories.push_back(directory->id());
    }
    std::vector<metadata::Endpoint> endpoints;
    for (const BrokerListener& each : context_.setup.listeners)
        endpoints.push_back(each.advertised);
    return {.broker = config.node_id,
            .cluster_id = context_.setup.cluster_id,
            .incarnation_id = draw_uuid(random_of(incarnation_, "broker.incarnation")),
            .endpoints = std::move(endpoints),
            .rack = config.broker_rack,
            .directories = std::move(directories),
            .previous_epoch = context_.logs.previous_broker_epoch(),
            .heartbeat_interval = config.broker_heartbeat_interval,
            .session_timeout = config.broker_session_timeout,
            .registration_timeout = config.initial_broker_registration_timeout};
}

std::optional<sim::Address> Broker::address_of(const metadata::BrokerRegistration& broker) const {
    const auto* endpoint = broker.endpoint(context_.setup.listeners.front().advertised.name);
    if (!endpoint) return std::nullopt;
    return rpc::resolve(incarnation_.process().simulation(), endpoint->host, endpoint->port);
}

std::optional<sim::Address> Broker::transaction_coordinator(const std::string& id) const {
    const metadata::MetadataImage& image = context_.controllers.image();
    const metadata::TopicImage* topic = image.topics.find(metadata::kTransactionsTopic);
    if (!topic || topic->partitions.empty()) return std::nullopt;
    const auto partitions = static_cast<std::int32_t>(topic->partitions.size());
    const auto* partition = topic->partition(coordinator::partition_for(id, partitions));
    if (!partition || !partition->leader) return std::nullopt;
    const metadata::BrokerRegistration* leader = image.broker(*partition->leader);
    return leader && !leader->fenced ? address_of(*leader) : std::nullopt;
}

void Broker::run(sim::Fiber& fiber) {
    tasks_.spawn([this](sim::Fiber& task) { lifecycle_.run(task, context_.controllers); });
    tasks_.spawn([this](sim::Fiber& task) { watch_directories(task); });
    tasks_.spawn([this](sim::Fiber& task) {
        lifecycle_.wait_for(task, BrokerState::kShuttingDown);
        start_done_.notify_all();
    });
    lifecycle_.wait_for(fiber, BrokerState::kRecovery);
    if (lifecycle_.state() < BrokerState::kShuttingDown) {
        context_.controllers.publish_to(*this);
        start_done_.wait_until(fiber, sim::Deadline::never(), [this] {
            return started_ || lifecycle_.state() == BrokerState::kShuttingDown;
        });
    }
    {
        sim::TaskGroup serving(fiber);
        if (started_) {
            for (const BrokerListener& listener : context_.setup.listeners) {
                serving.spawn([this, &listener](sim::Fiber& task) { serve(task, listener); });
            }
            lifecycle_.set_ready_to_unfence();
        }
        lifecycle_.wait_for(fiber, BrokerState::kShuttingDown);
    }
    end_in_order(fiber);
}

void Broker::begin_controlled_shutdown() {
    if (!context_.setup.config.controlled_shutdown_enable) return shut_down();
    lifecycle_.begin_controlled_shutdown();
    tasks_.spawn([this](sim::Fiber& task) {
        task.sleep(kControlledShutdownMax);
        shut_down();
    });
}

void Broker::on_metadata(sim::Fiber& fiber, const metadata::MetadataDelta& delta,
                         const metadata::MetadataImage& image) {
    const auto turn = applying_.lock(fiber);
    if (lifecycle_.state() == BrokerState::kShuttingDown) return;
    if (!started_ && !start(fiber, image)) {
        lifecycle_.shut_down();
        return;
    }
    replicas_.apply(fiber, delta, image);
    groups_.on_metadata(delta);
    directories_.look_at(delta);
    if (std::exchange(started_, true)) return;
    start_done_.notify_all();
}

// Loads the logs. The metadata is needed to detect logs that do not belong to this broker.
bool Broker::start(sim::Fiber& fiber, const metadata::MetadataImage& image) {
    const auto loaded = context_.logs.start(
        fiber,
        {.config_of = [&](const std::string& topic) { return log_config(image, topic); },
         .is_stray =
             [&](const TopicPartition& partition, const Uuid& topic_id, const log::LogDirectory&) {
                 return !has_replica(image, partition, topic_id);
             }});
    if (!loaded) return false;
    context_.logs.spawn_periodic_tasks(tasks_);
    replicas_.start(tasks_, *lifecycle_.epoch());
    tasks_.spawn([this](sim::Fiber& task) {
        directories_.run(task, context_.controllers, *lifecycle_.epoch());
    });
    return true;
}

log::LogConfig Broker::log_config(const metadata::MetadataImage& image,
                                  std::string_view topic) const {
    const config::BrokerConfig& config = context_.setup.config;
    return replication::log_config_of(metadata::topic_config(image, topic, config), config);
}

bool Broker::has_replica(const metadata::MetadataImage& image, const TopicPartition& partition,
                         const Uuid& topic_id) const {
    const metadata::TopicImage* topic = image.topics.find(partition.topic);
    if (!topic || topic->id != topic_id) return false;
    const auto* state = topic->partition(partition.partition);
    return state && metadata::contains(state->replicas, context_.setup.config.node_id);
}

void Broker::serve(sim::Fiber& fiber, const BrokerListener& listener) {
    const config::BrokerConfig& config = context_.setup.config;
    rpc::Server server(
        {.port = listener.port,
         .apis = offered_versions(config),
         .request_bytes_max = static_cast<std::size_t>(config.socket_request_max_bytes),
         .idle_max = config.connections_max_idle,
         .listener = listener.advertised.name},
        RequestDispatch<BrokerServices>(broker_requests(), services_, context_.cpu));
    [[maybe_unused]] const auto ended = server.serve(fiber);
    lifecycle_.shut_down();
}

// Reports failed directories to the controller, and ends a broker without any remaining one. A
// directory that could not be read at the start has no id and is missing in the registration.
void Broker::watch_directories(sim::Fiber& fiber) {
    std::set<Uuid> reported;
    for (;;) {
        for (const auto& directory : context_.logs.directories()) {
            if (directory->online() || directory->id().is_zero()) continue;
            if (!reported.insert(directory->id()).second) continue;
            lifecycle_.report_offline(directory->id());
            tasks_.spawn([this, &failed = *directory](sim::Fiber& task) {
                end_if_unreported(task, failed);
            });
        }
        if (context_.logs.all_directories_failed()) return lifecycle_.shut_down();
        context_.logs.directory_failed().wait(fiber);
    }
}

// Shuts down if the controller has not acknowledged the failure in time: otherwise it could elect
// the broker as leader of partitions in the failed directory (KIP-858).
void Broker::end_if_unreported(sim::Fiber& fiber, const log::LogDirectory& failed) {
    fiber.sleep(context_.setup.config.log_dir_failure_timeout);
    if (lifecycle_.is_offline_acknowledged(failed.id())) return;
    incarnation_.emit(
        NodeFailed{.node = context_.setup.config.node_id.value(),
                   .why = "no controller acknowledged in time that the log directory " +
                          failed.path() + " failed"},
        {.changed = sim::Changed::kYes});
    lifecycle_.shut_down();
}

// Closes the logs after all users of them have ended.
void Broker::end_in_order(sim::Fiber& fiber) {
    const auto last_turn = applying_.lock(fiber);
    replicas_.shut_down();
    context_.controllers.stop();
    if (started_) context_.logs.shut_down(fiber, lifecycle_.epoch());
}

}  // namespace assize::model::broker
