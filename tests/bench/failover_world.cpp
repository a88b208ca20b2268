#include "tests/bench/failover_world.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/client/admin/admin.h"
#include "model/events.h"
#include "sim/invariant.h"
#include "sim/simulation.h"

namespace assize::bench {

namespace {

using namespace sim::literals;

constexpr std::int32_t kPartitionsOfTopic = 100;

class FailoverWorld final : public sim::TraceSubscriber {
public:
    explicit FailoverWorld(const model::ClusterConfig& config);
    ~FailoverWorld() override { simulation_.trace().unsubscribe(*this); }

    void create_partitions(std::int32_t count);
    Failover crash_controller();

private:
    void on_event(const sim::Event& event) override;
    /// Returns true if each running broker knows a running leader of each partition.
    bool are_all_led() const;

    std::vector<std::string> topics_;
    std::optional<model::BrokerId> crashed_;
    std::optional<sim::Instant> elected_;
    std::optional<sim::Instant> active_;
    sim::Simulation simulation_{{.seed = 1}};
    std::unique_ptr<model::Cluster> cluster_;
};

FailoverWorld::FailoverWorld(const model::ClusterConfig& config)
    : cluster_(std::move(*model::Cluster::make(simulation_, config))) {
    simulation_.trace().subscribe(*this);
    cluster_->start();
    while (!cluster_->is_up()) simulation_.run_for(100_ms);
}

void FailoverWorld::create_partitions(std::int32_t count) {
    for (std::int32_t i = 0; i < count / kPartitionsOfTopic; ++i) {
        topics_.push_back("orders" + std::to_string(i));
    }
    simulation_.add_host({.name = "admin"}).start("admin", [this](sim::Fiber& fiber) {
        model::client::Admin admin(fiber, cluster_->bootstrap(), {.release = cluster_->release()});
        for (const std::string& name : topics_) {
            const auto created = admin.create_topic(
                fiber, {.name = name, .partitions = kPartitionsOfTopic, .replication_factor = 3});
            INVARIANT(created, "the topics to be measured are made");
        }
    });
    while (!are_all_led()) simulation_.run_for(100_ms);
    simulation_.run_for(5_s);  // The followers begin to fetch.
}

Failover FailoverWorld::crash_controller() {
    crashed_ = cluster_->active_controller();
    const sim::Instant crash = simulation_.now();
    cluster_->crash(cluster_->name_of(*crashed_));
    while (!active_ || !are_all_led()) {
        INVARIANT(simulation_.now() < crash + 600_s, "the controller fails over");
        simulation_.run_for(1_ms);
    }
    return {
        .elected = *elected_ - crash, .active = *active_ - crash, .led = simulation_.now() - crash};
}

void FailoverWorld::on_event(const sim::Event& event) {
    if (!crashed_ || active_) return;
    if (const auto* won = event.as<model::KraftElectionWon>(); won && !won->pre_vote) {
        elected_ = event.at;
    } else if (event.as<model::ControllerActivated>() && !cluster_->has_zookeeper()) {
        active_ = event.at;
    } else if (const auto* completed = event.as<model::ControllerFailoverCompleted>()) {
        elected_ = event.at - completed->took_ns;
        active_ = event.at;
    }
}

bool FailoverWorld::are_all_led() const {
    const auto is_led = [this](const model::metadata::MetadataImage& image,
                               const std::string& topic) {
        for (std::int32_t index = 0; index < kPartitionsOfTopic; ++index) {
            const auto* state = image.topics.find(model::TopicPartition{topic, index});
            if (!state || !state->leader || state->leader == crashed_) return false;
        }
        return true;
    };
    return std::ranges::all_of(cluster_->names(), [&](const std::string& node) {
        const auto* view = cluster_->view(node);
        return !view || std::ranges::all_of(topics_, [&](const std::string& topic) {
            return is_led(view->image(), topic);
        });
    });
}

}  // namespace

Failover measure_failover(const model::ClusterConfig& config, std::int32_t partitions) {
    FailoverWorld world(config);
    world.create_partitions(partitions);
    return world.crash_controller();
}

}  // namespace assize::bench
