#include "checkers/contract/contract.h"

#include <optional>
#include <string>
#include <utility>

#include "checkers/contract/groups.h"
#include "checkers/contract/producers.h"

namespace assize::checkers {

namespace {

Guarantee without_verification() {
    return not_promised(
        "with transaction.partition.verification.enable=false a late record can start a "
        "transaction that never ends");
}

}  // namespace

Guarantee Contract::of(Property property) const {
    Guarantee guarantee = of_producers(property);
    for (const ConsumerSetup& consumer : setup_.consumers) {
        if (!consumer.membership) continue;
        auto of_group = guarantee_for_group(property, setup_, consumer.membership->group);
        if (of_group && of_group->is_promised()) return std::move(*of_group);
        // A pipeline, or a group that hands partitions over, is the subject of its property.
        const bool is_subject =
            property == Property::kExactlyOnce || property == Property::kOrderlyHandover;
        const bool is_of_offsets =
            property == Property::kCommitMonotonic || property == Property::kOffsetsSurvive;
        if (of_group && (is_subject || is_of_offsets || !guarantee.is_promised()))
            guarantee = std::move(*of_group);
    }
    return guarantee;
}

Guarantee Contract::of(Property property, const Violation& violation) const {
    using enum Anomaly;
    const Scope& scope = violation.scope;
    if (violation.anomaly == kStaleAccess) {
        return not_promised(
            "a node uses the metadata that it has, even while it cannot reach the controllers");
    }
    if (!scope.group.empty()) {
        if (auto guarantee = guarantee_for_group(property, setup_, scope.group)) return *guarantee;
    }
    if (Anomalies{kAbortedRead, kUncommittedRead, kUnstableRead}.contains(violation.anomaly)) {
        const ConsumerSetup* consumer = setup_.consumer(scope.client);
        if (consumer && consumer->reads_committed) return of_cluster(property);
        return not_promised(
            "with isolation.level=read_uncommitted a consumer gets the records of all "
            "transactions");
    }
    if (property == Property::kQuotaRespected && violation.anomaly == kConsumerBehind) {
        return not_promised(
            "a batch is always fetched whole, and this batch exceeds the quota of quota.window.num "
            "windows");
    }
    if (violation.anomaly == kUnverifiedWrite && !verifies_writes()) return without_verification();
    if (violation.anomaly == kInconsistentOffsets && violation.acks.value_or(-1) != -1) {
        return not_promised(
            "with acks=1 another record can take the offset of a record that only the leader had");
    }
    const ProducerSetup as_acknowledged{.name = violation.producer,
                                        .acks = violation.acks.value_or(-1)};
    const ProducerSetup* producer =
        violation.acks ? &as_acknowledged : setup_.producer(violation.producer);
    auto guarantee = producer ? guarantee_for_producer(property, *producer) : std::nullopt;
    return guarantee ? std::move(*guarantee) : of_producers(property);
}

Guarantee Contract::of_producers(Property property) const {
    if (!guarantee_for_producer(property, ProducerSetup{})) return of_cluster(property);
    if (setup_.producers.empty()) return not_promised("there are no producers");
    for (const ProducerSetup& producer : setup_.producers) {
        Guarantee guarantee = *guarantee_for_producer(property, producer);
        if (guarantee.is_promised()) return guarantee;
    }
    return *guarantee_for_producer(property, setup_.producers.front());
}

Guarantee Contract::of_cluster(Property property) const {
    switch (property) {
        case Property::kAtomicity:
            return promised("a transaction has one decision, and all its partitions get it");
        case Property::kReadCommitted:
            return promised(
                "with isolation.level=read_committed a consumer gets committed records only");
        case Property::kSendsEnd:
            return promised(
                "a send is retried, and ends within max.block.ms and delivery.timeout.ms");
        case Property::kProducerSequence:
            return promised("a leader accepts each sequence number of a producer once, in order");
        case Property::kClusterRecovers:
        case Property::kConsumersCatchUp:
        case Property::kGroupStabilises:
        case Property::kTransactionsClose: return of_progress(property);
        default: return promised("this holds for every configuration and every fault");
    }
}

Guarantee Contract::of_progress(Property property) const {
    if (property == Property::kTransactionsClose && !verifies_writes())
        return without_verification();
    if (!healing_.began) return not_promised("the faults were never healed");
    if (healing_.has_failed() && property != Property::kClusterRecovers) {
        return not_promised("the cluster did not recover: " + healing_.lacks);
    }
    return promised("the cluster and its clients make progress after the faults have ended");
}

/// Returns true if a leader asks the coordinator before it writes a batch of a transaction
/// (KIP-890).
bool Contract::verifies_writes() const {
    return setup_.transaction_version >= 2 || setup_.verifies_transactions;
}

}  // namespace assize::checkers
