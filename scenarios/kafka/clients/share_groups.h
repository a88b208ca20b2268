#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "checkers/share/share_groups.h"
#include "scenarios/kafka/clients/java_clients.h"
#include "scenarios/run/run.h"
#include "scenarios/run/target/workload.h"

namespace assize::scenarios::real {

/// Runs the share consumers of a plan with the Java client, and records their history.
class ShareGroups final : public KafkaWorkload {
public:
    /// Requires: The arguments outlive this object, and this object outlives the simulation.
    ShareGroups(const Plan& plan, JavaClients& clients);

    /// Returns the subscriber that adds the sends, the faults and the final reads to the history.
    std::unique_ptr<sim::TraceSubscriber> observe(sim::Trace& trace);
    void start(World& world, Operator& by) override;
    bool has_caught_up() override;
    void check(checkers::CheckerSet& checked, checkers::OutsideEvidence& outside) override;
    const std::vector<std::string>& notes() const { return notes_; }

private:
    class Member;

    const Plan& plan_;
    JavaClients& clients_;
    World* world_ = nullptr;
    checkers::share::ShareGroupHistory history_;
    std::map<std::string, model::config::Settings> group_configs_;
    /// Empty until the operator has set the keys of the groups. Then it holds the error, if any.
    std::optional<std::string> configured_;
    std::vector<std::unique_ptr<Workload>> members_;
    sim::Instant next_look_ = sim::Instant::origin();
    std::vector<std::string> notes_;
};

}  // namespace assize::scenarios::real
