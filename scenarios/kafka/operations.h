#pragma once

#include <list>
#include <map>
#include <string>
#include <vector>

#include "scenarios/kafka/migration.h"
#include "scenarios/run/target/cluster_under_test.h"

namespace assize::scenarios::real {

/// Carries out the operator's actions on real nodes. Its requests go through the simulated network
/// to the active controller, like the requests of a tool with --bootstrap-controller.
class Operations final : public KafkaOperations {
public:
    /// Requires: The arguments outlive this object.
    Operations(const Plan& plan, const ClusterUnderTest& cluster, Nodes& nodes,
               Migration& migration)
        : plan_(plan), cluster_(cluster), nodes_(nodes), migration_(migration) {}

    void set_release(const std::string& node, const std::string& release) override {
        nodes_.set_release(node, release);
    }
    Outcome add_voter(sim::Fiber& fiber, const std::string& node) override {
        return change_voter(fiber, node, Role::kVoter);
    }
    Outcome remove_voter(sim::Fiber& fiber, const std::string& node) override {
        return change_voter(fiber, node, Role::kObserver);
    }
    Outcome set_feature(sim::Fiber& fiber, const fault::SetFeature& feature) override;
    Outcome move_log(sim::Fiber& fiber, const std::string& broker,
                     const model::TopicPartition& partition) override;
    NextRestarts migrate(fault::Migrate::Stage goal) override {
        return migration_.step_towards(goal);
    }
    std::function<void()> impair_store(const std::vector<std::string>& brokers,
                                       const fault::RemoteStore& fault) override;

    /// Returns notes on what the operations have changed, and adds what was not tested.
    std::vector<std::string> report(std::vector<std::string>& unknowns) const;

private:
    enum class Role : bool { kObserver, kVoter };

    Outcome change_voter(sim::Fiber& fiber, const std::string& node, Role wanted);
    template <class Attempt>
    Outcome retry(sim::Fiber& fiber, Attempt attempt);
    void publish_store_faults();

    const Plan& plan_;
    const ClusterUnderTest& cluster_;
    Nodes& nodes_;
    Migration& migration_;
    std::list<std::string> store_faults_;
    Outcome published_;
    std::map<std::string, std::string> notes_;  // The latest note on each subject.
};

}  // namespace assize::scenarios::real
