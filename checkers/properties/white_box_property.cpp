#include "checkers/properties/white_box_property.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

namespace {

constexpr auto kWhiteBoxProperties = std::to_array<Property>(
    {Property::kLogIntegrity, Property::kLogMatching, Property::kHighWatermark,
     Property::kLeaderCompleteness, Property::kInSyncReplicas, Property::kOneLeaderPerEpoch,
     Property::kMetadataDurable, Property::kQuorumProtocol, Property::kBrokerLifecycle,
     Property::kGroupProtocol, Property::kTransactionProtocol, Property::kTimeoutsEnforced});

bool is_expiry(const WhiteBoxExposure::Events& event) {
    if (const auto* proposed = event.as<model::IsrChangeProposed>()) return !proposed->joining;
    if (const auto* fencing = event.as<model::BrokerFencingChanged>()) {
        return fencing->reason == "session_expired";
    }
    if (const auto* removed = event.as<model::GroupMemberRemoved>()) {
        return removed->reason == model::MemberRemoval::kSessionExpired;
    }
    return event.as<model::TransactionStateChanged>()->reason == model::kTransactionTimeoutReason;
}

/// Returns true if the event exercises the guarantee. For example, only replicated batches test log
/// matching, and only leaders after the first leader test leader completeness.
bool is_test(Property property, const WhiteBoxExposure::Events& event) {
    if (property == Property::kLogMatching) {
        const auto* appended = event.as<model::BatchAppended>();
        return appended && appended->origin == model::AppendedBy::kReplication;
    }
    if (property == Property::kLeaderCompleteness) {
        const auto* leader = event.as<model::BecameLeader>();
        return leader && leader->leader_epoch.value() > 0;
    }
    return property != Property::kTimeoutsEnforced || is_expiry(event);
}

void tell(PropertyVerdict& verdict, const InvariantViolation& violation) {
    verdict.summary =
        fmt::format("{} violates the invariant {}, which says that {}", violation.about,
                    to_string(violation.invariant), row_of(violation.invariant).meaning);
    verdict.expected = violation.expected;
    verdict.observed = violation.observed;
    verdict.witness = violation.causes;
    for (const sim::EventId id : violation.witnesses) {
        const bool is_last = id == violation.seen_at;
        verdict.witness.push_back({id, std::string(is_last ? "violated here" : kContradicted),
                                   is_last ? StepKind::kOther : StepKind::kContradicted});
    }
    keep_few(verdict.witness);
}

Violation violation_of(const FatalElection& lost, const RunConfig& setup) {
    const auto describe = [lost, &setup](PropertyVerdict& verdict) {
        if (setup.has_zookeeper()) {
            verdict.summary = "ZooKeeper lost committed metadata";
            verdict.expected = "a leader with all committed transactions";
        } else {
            verdict.summary = "the controllers lost committed metadata";
            verdict.expected = "a controller with all committed records";
        }
        const std::string leader = setup.has_zookeeper() ? fmt::format("zookeeper-{}", lost.leader)
                                                         : setup.node_name(lost.leader);
        verdict.observed =
            fmt::format("{} leads in epoch {} without some of them", leader, lost.epoch);
        verdict.witness = {{lost.seen_at, "violated here"}, {lost.won_at, "it is elected"}};
        keep_few(verdict.witness);
    };
    return {.anomaly = Anomaly::kLostMetadata,
            .scope = {.partition = std::string(kMetadataLabel)},
            .at = lost.seen_at,
            .describe = describe};
}

}  // namespace

std::span<const Property> white_box_properties() {
    return kWhiteBoxProperties;
}

std::vector<WhiteBoxExposure::Count> WhiteBoxExposure::counts_of_brokers() {
    return {
        count_of<model::BatchAppended>(Property::kLogIntegrity, "batches_appended"),
        count_of<model::LogLoaded>(Property::kLogIntegrity, "logs_recovered"),
        count_of<model::SegmentDeleted>(Property::kLogIntegrity, "segments_deleted"),
        count_of<model::LogCleaned>(Property::kLogIntegrity, "segments_compacted"),
        count_of<model::IndexEntriesAdded>(Property::kLogIntegrity, "index_entries"),
        count_of<model::BatchAppended>(Property::kLogMatching, "batches_copied"),
        count_of<model::BecameLeader>(Property::kLeaderCompleteness, "elections"),
        count_of<model::HighWatermarkMoved>(Property::kHighWatermark, "high_watermark_moves"),
        count_of<model::ProduceCommitted>(Property::kHighWatermark, "acknowledged_with_all"),
        count_of<model::FollowerStateUpdated>(Property::kInSyncReplicas, "fetches_counted"),
        count_of<model::IsrCommitted>(Property::kInSyncReplicas, "isr_changes"),
        count_of<model::BecameLeader>(Property::kOneLeaderPerEpoch, "leaders_of_partitions"),
        count_of<model::BrokerRegistrationAccepted>(Property::kBrokerLifecycle, "registrations"),
        count_of<model::BrokerFencingChanged>(Property::kBrokerLifecycle, "fencings"),
        count_of<model::GroupStateChanged>(Property::kGroupProtocol, "state_changes"),
        count_of<model::MemberAssigned>(Property::kGroupProtocol, "assignments"),
        count_of<model::TransactionStateChanged>(Property::kTransactionProtocol, "state_changes"),
        count_of<model::TransactionMarkersSent>(Property::kTransactionProtocol,
                                                "requests_to_write_markers"),
        count_of<model::TxnMarkerAppended>(Property::kTransactionProtocol, "markers_appended"),
        count_of<model::IsrChangeProposed>(Property::kTimeoutsEnforced, "lagging_followers"),
        count_of<model::BrokerFencingChanged>(Property::kTimeoutsEnforced, "silent_brokers"),
        count_of<model::GroupMemberRemoved>(Property::kTimeoutsEnforced, "silent_members"),
        count_of<model::TransactionStateChanged>(Property::kTimeoutsEnforced, "open_transactions"),
    };
}

std::vector<WhiteBoxExposure::Count> WhiteBoxExposure::counts_of_kraft() {
    return {
        count_of<model::KraftElectionWon>(Property::kOneLeaderPerEpoch, "leaders_of_quorum"),
        count_of<model::MetadataApplied>(Property::kMetadataDurable, "metadata_applied"),
        count_of<model::WriteOperationCompleted>(Property::kMetadataDurable, "operations_answered"),
        count_of<model::KraftStateChanged>(Property::kQuorumProtocol, "role_changes"),
    };
}

std::vector<WhiteBoxExposure::Count> WhiteBoxExposure::counts_of_zookeeper() {
    return {
        count_of<model::PartitionChanged>(Property::kInSyncReplicas, "partition_states"),
        count_of<model::ControllerActivated>(Property::kOneLeaderPerEpoch, "controllers"),
        count_of<model::LeaderAndIsrSent>(Property::kOneLeaderPerEpoch, "states_sent"),
        count_of<model::ZabCommitted>(Property::kMetadataDurable, "commits"),
        count_of<model::ZnodeWriteEnded>(Property::kMetadataDurable, "writes_answered"),
        count_of<model::ZnodeRead>(Property::kMetadataDurable, "znodes_read"),
        count_of<model::ZabStateChanged>(Property::kQuorumProtocol, "role_changes"),
        count_of<model::ZabAcknowledged>(Property::kQuorumProtocol, "acknowledgements"),
        count_of<model::ControlRequestHandled>(Property::kBrokerLifecycle,
                                               "requests_of_controllers"),
    };
}

WhiteBoxExposure::WhiteBoxExposure(const RunConfig& setup) {
    const auto of_metadata = setup.has_zookeeper() ? counts_of_zookeeper() : counts_of_kraft();
    counts_.insert(counts_.end(), of_metadata.begin(), of_metadata.end());
}

void WhiteBoxExposure::on_event(const Events& event) {
    for (Count& each : counts_) {
        if (each.payload == &event.any().kind) each.number += is_test(each.property, event) ? 1 : 0;
    }
}

std::map<std::string, std::int64_t> WhiteBoxExposure::of(Property property) const {
    std::map<std::string, std::int64_t> exposure;
    for (const Count& each : counts_) {
        if (each.property == property) exposure.emplace(each.what, each.number);
    }
    return exposure;
}

void ViolationSubjects::on_event(const sim::Event& event) {
    if (known_ == box_.violations().size()) return;
    known_ = box_.violations().size();
    subjects_.emplace(event.id, subjects_of(event, trace_));
}

std::vector<SubjectRange> ViolationSubjects::at(sim::EventId event) const {
    return sim::value_or(subjects_, event, std::vector<SubjectRange>());
}

Findings WhiteBoxProperty::finish(const RunState& run) {
    Findings findings{.property = property_, .exposure = exposure_.of(property_)};
    findings.was_tested =
        std::ranges::any_of(findings.exposure, [](const auto& each) { return each.second > 0; });
    add_invariants(findings, box_);
    for (Violation& each : findings.violations) {
        each.describe = [this, at = each.at, describe = each.describe](PropertyVerdict& verdict) {
            describe(verdict);
            verdict.subjects = subjects_.at(at);
        };
    }
    if (const auto& lost = box_.metadata_lost(); lost && property_ == Property::kMetadataDurable) {
        findings.violations.push_back(violation_of(*lost, run.setup()));
    }
    return findings;
}

Violation violation_of(const InvariantViolation& violation, const WhiteBox& box) {
    return {.anomaly = row_of(violation.invariant).anomaly,
            .scope = {.partition = violation.partition,
                      .group = violation.group,
                      .transactional_id =
                          box.transactions().transactional_id_of(violation.producer_id)},
            .at = violation.seen_at,
            .describe = [violation](PropertyVerdict& verdict) { tell(verdict, violation); }};
}

void add_invariants(Findings& findings, const WhiteBox& box) {
    for (const InvariantViolation& each : box.violations()) {
        if (row_of(each.invariant).property != findings.property) continue;
        findings.violations.push_back(violation_of(each, box));
    }
}

}  // namespace assize::checkers
