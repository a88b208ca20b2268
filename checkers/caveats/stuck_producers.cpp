#include "checkers/caveats/stuck_producers.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "checkers/core/witness.h"

namespace assize::checkers {

void StuckProducers::on_event(const Events& event) {
    refused_.on_event(event);
    if (event.as<model::ProducersExpired>()) {
        if (const auto name = partition_of(event)) {
            has_expired_producers_.emplace(trace_.name(*name));
        }
    } else if (const auto* failed = event.as<model::ProducerBatchFailed>()) {
        if (!contract_.is_healed() || !event.emitter) return;
        const std::string producer(trace_.name(event.emitter->process));
        if (failed->error == "INVALID_TIMESTAMP") has_invalid_timestamps_.insert(producer);
        if (failed->error == "OUT_OF_ORDER_SEQUENCE_NUMBER" && contract_.final_check_began()) {
            out_of_order_in_[producer] = failed->partition;
        }
    }
}

std::optional<std::string> StuckProducers::excuse_for_open_transaction(
    std::string_view topic) const {
    for (const auto each :
         std::to_array<std::string_view>({"__transaction_state", "__consumer_offsets", topic})) {
        if (auto why = contract_.excuse_for_topic(each)) return why;
        if (auto why = partitions_.excuse_for_refused_writes(each)) return why;
    }
    const auto* lost = contract_.forgotten().find({.kind = UncommittedRecord::Kind::kAddition});
    return lost ? std::optional(lost->in_words()) : std::nullopt;
}

std::optional<std::string> StuckProducers::excuse_for_late_timeout(sim::Duration late_by) const {
    for (const std::string& log : contract_.setup().partitions_of("__transaction_state")) {
        if (auto why =
                partitions_.excuse_for_late_coordinator(log, "transaction.timeout.ms", late_by))
            return why;
    }
    return std::nullopt;
}

std::optional<std::string> StuckProducers::excuse_for_refused_producer(
    const std::string& producer) const {
    const ProducerSetup* setup = contract_.setup().producer(producer);
    const auto error = refused_.error_of(producer);
    if (!setup || setup->transactional_id.empty() || !error) return std::nullopt;
    if (error->empty()) return partitions_.excuse_for_missing_topic("__transaction_state");
    if (setup->transaction_timeout <= contract_.setup().cluster.transaction_max_timeout)
        return std::nullopt;
    constexpr sim::Duration kMillisecond = sim::Duration::milliseconds(1);
    return fmt::format(
        "{} was told {}: transaction.timeout.ms={} is above transaction.max.timeout.ms={}",
        producer, *error, setup->transaction_timeout / kMillisecond,
        contract_.setup().cluster.transaction_max_timeout / kMillisecond);
}

std::optional<std::string> StuckProducers::excuse_for_worker(const std::string& producer) const {
    if (auto why = excuse_for_refused_producer(producer)) return why;
    if (auto why = excuse_by_timestamps(producer)) return why;
    return excuse_by_expired_sequences(producer);
}

/// Healing does not set clocks back. Source: KIP-937; KIP-1030 for the limit.
std::optional<std::string> StuckProducers::excuse_by_timestamps(const std::string& producer) const {
    constexpr sim::Duration kTimestampAfterMax = sim::Duration::seconds(3600);
    if (!has_invalid_timestamps_.contains(producer)) return std::nullopt;
    const sim::Duration own = contract_.processes().find(producer).clock_jumps;
    const bool is_far_off =
        std::ranges::any_of(contract_.setup().nodes, [&](const NodeSetup& node) {
            return node.is_broker &&
                   own + contract_.processes().find(node.name).clock_jumps >= kTimestampAfterMax;
        });
    if (!is_far_off) return std::nullopt;
    return fmt::format(
        "a clock jumped, and the records of {} are further ahead of the leader's time than "
        "message.timestamp.after.max.ms",
        producer);
}

/// A repeated marker creates the state of an expired producer again, without a sequence number.
/// Only a new epoch helps, and a producer asks for none if its batch fails during a commit. Source:
/// Kafka, TransactionManager.maybeTransitionToErrorState.
std::optional<std::string> StuckProducers::excuse_by_expired_sequences(
    const std::string& producer) const {
    const auto refused = out_of_order_in_.find(producer);
    if (contract_.setup().transaction_version >= 2 || refused == out_of_order_in_.end() ||
        !has_expired_producers_.contains(refused->second)) {
        return std::nullopt;
    }
    return fmt::format(
        "{} forgot the sequence numbers of {} (producer.id.expiration.ms), and with "
        "transaction.version={} an abort does not reset them",
        refused->second, producer, contract_.setup().transaction_version);
}

}  // namespace assize::checkers
