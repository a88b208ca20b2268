#include "checkers/properties/liveness/cluster_recovers.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "checkers/core/field.h"
#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/properties/loss_witness.h"

namespace assize::checkers {

namespace {

/// The time that a znode change may take to reach all brokers when there are no faults.
constexpr sim::Duration kTimeToAgree = sim::Duration::seconds(5);

/// Returns true if ZooKeeper has lost the /controller znode. We detect this from the loss of the
/// controller's broker registration, because /controller was created after that registration. Our
/// own copy (KafkaZnodes) still contains both znodes, because no transaction deleted them.
bool is_controller_forgotten(const ZooKeeperChecker& zookeeper) {
    const KafkaZnodes& znodes = zookeeper.znodes();
    const auto& lost = zookeeper.zab().metadata_lost();
    if (!lost || zookeeper.zab().setbacks() == 0 || !znodes.controller_epoch()) return false;
    const auto* election = sim::lookup(znodes.elections(), *znodes.controller_epoch());
    if (!election || election->won_at > lost->seen_at) return false;
    const auto* registration = sim::lookup(znodes.registrations(), election->broker);
    return registration && *registration > zookeeper.zab().restart();
}

}  // namespace

void ClusterRecovers::on_event(const Events& event) {
    if (const auto* ended = event.as<model::HealingEnded>()) {
        brokers_ = names_in(ended->brokers);
        partitions_ = names_in(ended->partitions);
        leaderless_ = leaderless();
    } else {
        faults_ += 1;
        last_fault_ = event.id;
    }
}

/// Returns the partitions without a running leader, according to the metadata.
ClusterRecovers::Names ClusterRecovers::leaderless() const {
    Names names;
    for (std::string& name : run_.partitions()) {
        const LossOracle::PartitionState* state = run_.losses().in_force(name);
        if (state && !(state->leader && run_.is_running(*state->leader)))
            names.insert(std::move(name));
    }
    return names;
}

void ClusterRecovers::tell(PropertyVerdict& verdict, const Scope& scope) const {
    const Healing& healing = run_.healing();
    const std::string lacks =
        healing.has_failed() ? healing.lacks : scope.partition + " has no leader";
    verdict.summary = "the cluster did not recover: " + lacks;
    verdict.expected = fmt::format("a recovery of the cluster after {}, when healing began",
                                   in_ms(healing.began_at, run_));
    verdict.observed = fmt::format("no recovery until {}", in_ms(healing.ended_at, run_));
    verdict.witness = {{*healing.ended, "violated here"},
                       {last_fault_, "the last fault"},
                       {*healing.began, "the healing begins"}};
    if (const LossOracle::PartitionState* state = run_.losses().in_force(scope.partition)) {
        verdict.witness.push_back({state->decided_at, "the last decision on " + scope.partition});
        verdict.subjects = {
            {"leader_epoch", scope.partition, state->leader_epoch, state->leader_epoch + 1}};
    }
    keep_few(verdict.witness);
}

Violation ClusterRecovers::violation_of(Scope scope, sim::EventId at) const {
    const auto describe = [this, scope](PropertyVerdict& verdict) { tell(verdict, scope); };
    return {
        .anomaly = Anomaly::kNoRecovery, .scope = std::move(scope), .at = at, .describe = describe};
}

/// Returns the differences between the brokers' state and the znodes. Returns an empty list if the
/// cluster does not use ZooKeeper, or if healing has not ended successfully.
std::vector<ControlChecker::Disagreement> ClusterRecovers::disagreements() const {
    const ZooKeeperChecker* zookeeper = run_.white_box().zookeeper();
    if (!zookeeper || !run_.healing().ended || run_.healing().has_failed()) return {};
    if (!is_controller_forgotten(*zookeeper)) return zookeeper->control().disagreements();
    return {{{.partition = std::string(kMetadataLabel)},
             "ZooKeeper has lost /controller, and no broker was elected since",
             zookeeper->znodes().members_changed_at()}};
}

Violation ClusterRecovers::violation_of(const ControlChecker::Disagreement& disagreement) const {
    const auto describe = [this, disagreement](PropertyVerdict& verdict) {
        tell(verdict, disagreement.scope);
        verdict.summary = "the cluster did not recover: " + disagreement.text;
        verdict.observed = fmt::format("at {}: {}", in_ms(run_.now(), run_), disagreement.text);
    };
    return {Anomaly::kNoRecovery, disagreement.scope, run_.last_event(), describe};
}

Findings ClusterRecovers::finish(const RunState& run) {
    const Healing& healing = run.healing();
    Findings findings{
        .property = Property::kClusterRecovers,
        .was_tested = healing.began && faults_ > 0,
        .exposure = {{"faults", faults_}, {"partitions", std::ssize(run.partitions())}}};
    if (!healing.ended) {
        const auto describe = [](PropertyVerdict& verdict) {
            verdict.summary = "the run ended before the cluster could recover";
            verdict.expected = "the end of healing";
            verdict.observed = "none";
        };
        if (healing.began)
            findings.doubts.push_back({Anomaly::kNoRecovery, {}, state::kNoEvent, describe});
        return findings;
    }
    std::vector<Violation>& found = findings.violations;
    for (const std::string& name : brokers_)
        found.push_back(violation_of({.node = name}, *healing.ended));
    for (const std::string& name : partitions_)
        found.push_back(violation_of({.partition = name}, *healing.ended));
    for (const std::string& name : leaderless()) {
        // The controller can elect a dead broker until the broker's session expires, which may be
        // after healing. So we do not report a partition that had a running leader when healing
        // ended, as long as the metadata still names a leader.
        const bool is_too_early =
            run.losses().in_force(name)->leader && !leaderless_.contains(name);
        if (is_too_early || partitions_.contains(name)) continue;
        found.push_back(violation_of({.partition = name}, run.last_event()));
    }
    for (const ControlChecker::Disagreement& each : disagreements()) {
        if (run.now() - std::max(each.since, healing.ended_at) < kTimeToAgree) continue;
        found.push_back(violation_of(each));
    }
    // Healing failed, but no broker or partition was found to be responsible. This happens if there
    // is no controller, so we report the metadata log.
    if (healing.has_failed() && found.empty()) {
        found.push_back(violation_of({.partition = std::string(kMetadataLabel)}, *healing.ended));
    }
    return findings;
}

}  // namespace assize::checkers
