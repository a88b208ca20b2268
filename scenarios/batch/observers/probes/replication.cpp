#include <algorithm>

#include "model/facts.h"
#include "scenarios/batch/observers/probes/rule.h"

namespace assize::scenarios::probes {

namespace {

const ProbeState::Partition& partition_of(const sim::Event& event, const ProbeState& probe_state,
                                          std::string_view subject) {
    static const ProbeState::Partition kUnknown;
    const auto name = subject_of(event, subject);
    return name ? probe_state.partitions.at(*name) : kUnknown;
}

constexpr Rule kReplicationRules[]{
    rule<model::BecameLeader>(
        "replication.two-leaders",
        "a replica became the leader while another one did not know that it was replaced",
        [](const auto&, const sim::Event& event, const ProbeState& probe_state) {
            return std::ranges::any_of(
                partition_of(event, probe_state, "leader_epoch").leaders,
                [&](sim::ProcessId leader) { return leader != event.emitter->process; });
        }),
    rule<model::BatchAppended>(
        "replication.old-leader-appends",
        "a leader appended records of a client although another one led in a newer epoch",
        [](const auto& fact, const sim::Event& event, const ProbeState& probe_state) {
            return fact.origin == model::AppendedBy::kClient &&
                   fact.leader_epoch < partition_of(event, probe_state, "records").leader_epoch;
        }),
    rule<model::BatchAppended>(
        "replication.fenced-leader-appends",
        "a leader appended records of a client although the controller had fenced its broker",
        [](const auto& fact, const sim::Event&, const ProbeState& probe_state) {
            return fact.origin == model::AppendedBy::kClient && probe_state.is_fenced(fact.broker);
        }),
    rule<model::TruncationDecided>("replication.divergence-found",
                                   "a fetch showed that the log of a follower had diverged",
                                   [](const auto& fact) { return fact.cause == "divergence"; }),
    rule<model::TruncationDecided>("replication.truncated-below-high-watermark",
                                   "a follower had to truncate records below its high watermark",
                                   [](const auto& fact) { return fact.to < fact.high_watermark; }),
    rule<model::LogTruncated>(
        "replication.truncated-below-consumed",
        "a replica truncated records that a consumer had read",
        [](const auto& fact, const sim::Event& event, const ProbeState& probe_state) {
            return fact.to < partition_of(event, probe_state, "records").consumed;
        }),
    rule<model::LogRestarted>(
        "replication.log-restarted",
        "a follower deleted its whole log, because the leader's log starts after its end"),
    rule<model::HighWatermarkMoved>("replication.high-watermark-decreased",
                                    "the high watermark of a replica decreased",
                                    [](const auto& fact) { return fact.to < fact.from; }),
    rule<model::IsrChangeReverted>("replication.isr-change-rejected",
                                   "the controller rejected an ISR change of a leader"),
    rule<model::ProduceFailed>(
        "replication.not-enough-replicas",
        "a leader refused records, because the ISR was smaller than min.insync.replicas",
        [](const auto& fact) { return fact.error == "NOT_ENOUGH_REPLICAS"; }),
    rule<model::ProduceFailed>(
        "replication.not-enough-replicas-after-append",
        "the ISR became smaller than min.insync.replicas while appended records were replicated",
        [](const auto& fact) { return fact.error == "NOT_ENOUGH_REPLICAS_AFTER_APPEND"; }),
    rule<model::FollowerReadServed>("replication.follower-read",
                                    "a consumer read records from a follower (KIP-392)"),
};

}  // namespace

std::span<const Rule> replication_rules() {
    return kReplicationRules;
}

}  // namespace assize::scenarios::probes
