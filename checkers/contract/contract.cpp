#include "checkers/contract/contract.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "checkers/caveats/stuck_consumers.h"
#include "checkers/contract/property.h"
#include "checkers/core/witness.h"
#include "checkers/invariants/white_box.h"
#include "model/facts.h"

namespace assize::checkers {

namespace {

Guarantee promised(std::string reason) {
    return {.promise = Promise::kPromised, .reason = std::move(reason)};
}
Guarantee not_promised(std::string reason) {
    return {.promise = Promise::kNone, .reason = std::move(reason)};
}

Guarantee survival(const ProducerSetup& producer) {
    if (producer.acks == 0)
        return not_promised("with acks=0 a broker does not answer that it has a record");
    if (producer.acks == 1) {
        return not_promised("with acks=1 a leader acknowledges what no other replica has yet");
    }
    return promised("with acks=all a record is acknowledged when all in sync have it");
}

Guarantee no_duplicates(const ProducerSetup& producer) {
    if (producer.enable_idempotence)
        return promised("an idempotent producer writes each send once");
    if (producer.retries == 0) return promised("with retries=0 each send is tried once");
    return not_promised(
        "without enable.idempotence a retry of what was written already writes it again");
}

Guarantee order_of_sends(const ProducerSetup& producer) {
    if (producer.enable_idempotence) return promised("an idempotent producer keeps its order");
    if (producer.is_real) {
        return not_promised("without enable.idempotence a retry may come after a later batch");
    }
    if (producer.max_in_flight == 1) {
        return promised("with max.in.flight.requests.per.connection=1 no batch overtakes another");
    }
    if (producer.retries == 0) return promised("with retries=0 no batch is sent after a later one");
    return not_promised(fmt::format(
        "with max.in.flight.requests.per.connection={} and without enable.idempotence a retry "
        "may come after a later batch",
        producer.max_in_flight));
}

Guarantee both(const Guarantee& one, const Guarantee& other) {
    if (one.promise == Promise::kNone) return one;
    if (other.promise == Promise::kNone) return other;
    return promised(fmt::format("{}, and {}", one.reason, other.reason));
}

/// Whether a transaction is committed or aborted as a whole.
Guarantee whole_transactions(const RunConfig& setup) {
    if (setup.transaction_version < 2) {
        return not_promised(fmt::format(
            "with transaction.version={} a late EndTxn can end the next transaction (KAFKA-17754)",
            setup.transaction_version));
    }
    return promised("a transaction has one decision, and all its partitions get it");
}

/// Returns true if a setting of a topic is on, be it only by the defaults of one node.
bool is_on_anywhere(const RunConfig& setup, std::string_view topic, bool TopicSetup::*setting) {
    const auto is_on = [&](const TopicSetup* found) { return found && found->*setting; };
    return is_on(setup.topic(topic)) ||
           std::ranges::any_of(setup.nodes, [&](const NodeSetup& node) {
               return is_on(setup.topic_at(node.id, topic));
           });
}

/// None when the property has nothing to do with how producers are configured.
std::optional<Guarantee> guarantee_for_producer(Property property, const ProducerSetup& producer) {
    if (property == Property::kAckedSurvives || property == Property::kAtLeastOnce) {
        return survival(producer);
    }
    if (property == Property::kAtMostOnce) return no_duplicates(producer);
    if (property == Property::kExactlyOnce)
        return both(survival(producer), no_duplicates(producer));
    if (property == Property::kOrderProducer || property == Property::kOrderKey) {
        return order_of_sends(producer);
    }
    return std::nullopt;
}

}  // namespace

Contract::Contract(const RunConfig& setup, const sim::Trace& trace, const WhiteBox& white_box)
    : setup_(setup),
      trace_(trace),
      losses_(white_box.losses()),
      quorum_(white_box.quorum()),
      retention_(white_box.retention()),
      forgotten_(white_box.transactions().forgotten()),
      differences_(white_box.differences()),
      processes_(trace),
      stuck_partitions_(std::make_unique<StuckPartitions>(*this, trace, white_box)),
      stuck_producers_(std::make_unique<StuckProducers>(*this, trace, *stuck_partitions_)),
      stuck_consumers_(
          std::make_unique<StuckConsumers>(*this, trace, *stuck_partitions_, *stuck_producers_)) {}

Contract::~Contract() = default;

void Contract::add_to(Router& router) {
    router.add(*this);
    router.add(stale_ends_);
    if (!setup_.pipelines.empty()) router.add(stale_counts_);
    router.add(unread_markers_);
    router.add(*stuck_partitions_);
    router.add(*stuck_producers_);
    stuck_consumers_->add_to(router);
}

void Contract::on_event(const Events& event) {
    processes_.on_event(event);
    down_reasons_.on_event(event);
    offsets_topic_.on_event(event);
    damaged_messages_.on_event(event);
    if (event.as<model::ProducerBatchSplit>() && event.emitter) {
        has_split_.emplace(trace_.name(event.emitter->process));
    }
    if (const auto* phase = event.as<model::PhaseBegan>()) {
        if (phase->phase == model::Phase::kFinalCheck) final_check_began_ = event.id;
        is_healed_ = is_healed_ || phase->phase == model::Phase::kFinalCheck ||
                     phase->phase == model::Phase::kHealing;
    }
    if (const auto* config = event.as<model::ConfigChanged>()) {
        const bool is_on =
            config->key == "unclean.leader.election.enable" && config->value == "true";
        const std::string topic = config->resource_type == "topic" ? config->resource : "";
        if (is_on) unclean_topics_.emplace(topic);
        const bool compacts = config->key.ends_with("cleanup.policy") &&
                              config->value.value_or("").find("compact") != std::string::npos;
        if (compacts) compacted_topics_.emplace(topic);
    }
}

// --- By configuration ------------------------------------------------------------------------

Guarantee Contract::of(Property property, const ProducerSetup& producer) const {
    auto guarantee = guarantee_for_producer(property, producer);
    if (!guarantee) return unless_void(property, of_control(property));
    if (property == Property::kOrderProducer || property == Property::kOrderKey) {
        if (auto why = excuse_by_split_batch(producer)) return not_promised(std::move(*why));
    }
    return unless_void(property, std::move(*guarantee));
}

Guarantee Contract::of(Property property) const {
    if (!guarantee_for_producer(property, ProducerSetup{}))
        return unless_void(property, of_control(property));
    if (setup_.producers.empty()) return not_promised("there are no producers");
    Guarantee first = of(property, setup_.producers.front());
    for (const ProducerSetup& producer : setup_.producers) {
        Guarantee guarantee = of(property, producer);
        if (guarantee.promise == Promise::kPromised) return guarantee;
    }
    return first;
}

Guarantee Contract::of_transactions(const Violation& violation, Property property) const {
    if (auto excuse = excuse_for_coordinators({.written_before = violation.seen_at})) {
        return not_promised(std::move(*excuse));
    }
    const bool may_hang = setup_.transaction_version < 2 && !setup_.verifies_transactions;
    if (violation.invariant == Invariant::kT10 && may_hang) return of(Property::kTransactionsClose);
    return of(property);
}

Guarantee Contract::of_control(Property property) const {
    const auto voters = std::ranges::count(setup_.nodes, true, &NodeSetup::is_voter);
    if (property == Property::kMetadataDurable && voters > 0) {
        const auto has_lost_power = [&](const NodeSetup& node) {
            return node.is_voter && processes_.find(node.name).power_losses > 0;
        };
        if (voters == 1 && std::ranges::any_of(setup_.nodes, has_lost_power)) {
            return not_promised("the only voter lost power, and with it what was not durable");
        }
    }
    if (property == Property::kAtomicity) return whole_transactions(setup_);
    if (property == Property::kReadCommitted) {
        return promised(
            "with isolation.level=read_committed a consumer gets committed records only");
    }
    const bool may_hang = setup_.transaction_version < 2 && !setup_.verifies_transactions;
    if (property == Property::kTransactionsClose && may_hang) {
        return not_promised(
            "with transaction.partition.verification.enable=false a late record can begin a "
            "transaction that nobody ends");
    }
    if (category_of(property) == PropertyCategory::kLiveness && property != Property::kSendsEnd) {
        if (!is_healed_) return not_promised("the faults were never healed");
        return promised("after the faults were healed, all goes on");
    }
    if (property == Property::kSendsEnd) {
        return promised("a send ends within max.block.ms and delivery.timeout.ms");
    }
    if (property == Property::kProducerSequence) {
        return promised("a leader takes each sequence number of a producer once, in order");
    }
    return promised("whatever the configuration and the faults");
}

// --- By what happened ------------------------------------------------------------------------

std::optional<std::string> Contract::excuse_for_loss(
    std::string_view partition, std::int64_t offset,
    std::optional<std::int32_t> leader_epoch) const {
    for (const Loss& loss : losses_.losses()) {
        if (!loss.is_legal()) continue;
        if (!loss.takes(partition, offset, leader_epoch.value_or(loss.leader_epoch - 1))) continue;
        return loss.excuse_in_words();
    }
    const Deletion* const deletion = deletion_of(partition, offset);
    if (deletion && !deletion->early_because.empty()) {
        return fmt::format("{} deleted it too early: {}", to_string(deletion->limit),
                           deletion->early_because);
    }
    const auto gone_from = losses_.may_be_gone_from(partition);
    if (!gone_from || offset < *gone_from) return std::nullopt;
    return fmt::format(
        "faults took records from all members of ISR and ELR of {}, and no replica "
        "has led it since",
        partition);
}

std::optional<std::string> Contract::excuse_for_topic(std::string_view topic) const {
    const auto& losses = losses_.losses();
    const auto found = std::ranges::find_if(losses, [&](const Loss& loss) {
        return loss.is_legal() && topic_of(loss.partition) == topic;
    });
    if (found != losses.end()) {
        return excuse_for_loss(found->partition, found->begin, found->leader_epoch - 1);
    }
    for (const std::string& partition : setup_.partitions_of(topic)) {
        if (const auto from = losses_.may_be_gone_from(partition)) {
            return excuse_for_loss(partition, *from);
        }
    }
    return std::nullopt;
}

std::optional<std::string> Contract::excuse_for_transaction_state(
    const ForgottenRecords::Query& records) const {
    if (auto why = excuse_for_topic("__transaction_state")) return why;
    const UncommittedRecord* lost = forgotten_.find(records);
    return lost ? std::optional(lost->in_words()) : std::nullopt;
}

std::optional<std::string> Contract::excuse_for_coordinators(
    const ForgottenRecords::Query& records) const {
    if (auto why = excuse_for_transaction_state(records)) return why;
    return excuse_for_topic("__consumer_offsets");
}

std::optional<std::string> Contract::excuse_for_committed_offset(
    std::string_view group, std::int64_t written_at, std::int32_t coordinator_epoch) const {
    const std::string partition = offsets_topic_.partition_of(group);
    if (partition.empty()) return std::nullopt;
    return excuse_for_loss(partition, written_at, coordinator_epoch);
}

std::optional<std::string> Contract::excuse_for_lost_assignment(std::string_view group,
                                                                sim::EventId assigned,
                                                                sim::EventId until) const {
    const std::string partition = offsets_topic_.partition_of(group);
    for (const Loss& loss : losses_.losses()) {
        const bool is_between = assigned < loss.elected_at && loss.elected_at < until;
        if (loss.is_legal() && loss.partition == partition && is_between)
            return loss.excuse_in_words();
    }
    return std::nullopt;
}

bool Contract::may_elect_uncleanly(std::string_view partition) const {
    const std::string_view topic = topic_of(partition);
    if (!setup_.topic(topic) ||
        is_on_anywhere(setup_, topic, &TopicSetup::unclean_leader_election)) {
        return true;
    }
    return unclean_topics_.contains(topic) || unclean_topics_.contains("");
}

bool Contract::may_compact(std::string_view partition) const {
    const std::string_view topic = topic_of(partition);
    if (is_on_anywhere(setup_, topic, &TopicSetup::compacts)) return true;
    // Internal topics hold the latest state of groups and transactions.
    return topic.starts_with("__") || compacted_topics_.contains(topic) ||
           compacted_topics_.contains("");
}

std::int64_t Contract::deleted_below(std::string_view partition) const {
    std::int64_t below = 0;
    for (const Deletion& deletion : retention_.of(partition)) {
        if (deletion.is_due) below = std::max(below, deletion.end);
    }
    return below;
}

const Deletion* Contract::deletion_of(std::string_view partition, std::int64_t offset) const {
    const Deletion* early = nullptr;
    for (const Deletion& deletion : retention_.of(partition)) {
        if (offset >= deletion.end) continue;
        if (deletion.is_due) return &deletion;
        if (!early) early = &deletion;
    }
    return early;
}

}  // namespace assize::checkers
