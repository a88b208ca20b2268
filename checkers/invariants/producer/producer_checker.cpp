#include "checkers/invariants/producer/producer_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

namespace {

/// Sequence numbers wrap around to 0 at this value.
constexpr std::int64_t kSequencesInAll = std::int64_t{1} << 31;

ProducerStep step_of(const BatchAppended& event) {
    using Kind = ProducerStep::Kind;
    ProducerStep step{.base = event.base,
                      .count = static_cast<std::int32_t>(event.end - event.base),
                      .last_sequence = -1,
                      .epoch = static_cast<std::int16_t>(event.producer_epoch.value_or(0)),
                      .kind = event.control         ? Kind::kControl
                              : event.transactional ? Kind::kTransactional
                                                    : Kind::kData};
    if (event.base_sequence && !event.control) {
        const std::int64_t last = *event.base_sequence + (event.end - event.base) - 1;
        step.last_sequence = static_cast<std::int32_t>(last % kSequencesInAll);
    }
    return step;
}

std::optional<std::int64_t> unless_negative(std::int64_t number) {
    return number < 0 ? std::nullopt : std::optional(number);
}

}  // namespace

void ProducerChecker::on_event(const Events& event) {
    if (const auto* appended = event.as<BatchAppended>()) {
        if (!appended->producer_id && open_.empty()) return;
    }
    with_partition<BatchAppended, TxnMarkerAppended, ProducerStateChanged, ProducerStatesRebuilt,
                   ProducersExpired, LogCreated, LogLoaded, LogTruncated, LogTruncationFlushed,
                   LogRestarted, LogStartMoved, LogCleaned, LogClosed, LogSetAside>(
        shadows_, event, [&](const auto& payload, PartitionShadow& partition) {
            on(payload, ReplicaRef(partition, BrokerId(payload.broker)));
        });
}

void ProducerChecker::violate(const ReplicaRef& replica_ref, std::int64_t producer,
                              const std::optional<ProducerMemory>& expected,
                              const std::optional<ProducerMemory>& observed, sim::EventId witness) {
    violations_.add(Invariant::kProducerStateMatchesLog,
                    about_replica(replica_ref.partition.label, replica_ref.broker),
                    fmt::format("of producer {} it remembers {}", producer, to_string(expected)),
                    to_string(observed), {witness});
}

ProducerChecker::Log* ProducerChecker::find(const ReplicaRef& replica_ref) {
    return sim::lookup(logs_, replica_ref.key);
}

// --- Batch by batch ------------------------------------------------------------------------

void ProducerChecker::on(const BatchAppended& event, const ReplicaRef& replica_ref) {
    settle(replica_ref);
    if (open_.erase(replica_ref.key) > 0) logs_[replica_ref.key].before_cut.reset();
    if (!event.producer_id) return;
    const auto [found, is_new] = logs_.try_emplace(replica_ref.key);
    Log& log = found->second;
    if (is_new) log.complete = replica_ref.replica && replica_ref.replica->exists;
    Producer& producer = log.known.producers[*event.producer_id];
    producer.history.add(step_of(event));
    producer.appended_at = violations_.event();
    producer.before_append =
        event.origin == AppendedBy::kReplication ? std::nullopt : producer.memory;
    remember(producer.memory, producer.history.last());
}

void ProducerChecker::on(const TxnMarkerAppended& event, const ReplicaRef& replica_ref) {
    Log* const log = find(replica_ref);
    if (!log) return;
    Producer& producer = log->known.producers[event.producer_id];
    if (!producer.history.mark(event.base, event.coordinator_epoch)) return;
    const auto& before = producer.before_append;
    if (before && (event.producer_epoch < before->epoch ||
                   event.coordinator_epoch < before->coordinator_epoch.value_or(-1))) {
        violations_.add(
            Invariant::kStaleMarkerRejected,
            about_replica(replica_ref.partition.label, replica_ref.broker),
            fmt::format("no older marker than {}", to_string(before)),
            fmt::format("one of producer {} with epoch {} and coordinator epoch {}",
                        event.producer_id, event.producer_epoch, event.coordinator_epoch));
    }
    remember(producer.memory, producer.history.last());
}

void ProducerChecker::on(const ProducerStateChanged& event, const ReplicaRef& replica_ref) {
    Producer& producer = logs_[replica_ref.key].known.producers[event.producer_id];
    const ProducerMemory reported{.epoch = event.producer_epoch,
                                  .last_sequence = event.last_sequence,
                                  .coordinator_epoch = event.coordinator_epoch,
                                  .txn_first_offset = event.txn_first_offset};
    const bool is_first_known = !logs_[replica_ref.key].complete && producer.history.size() == 1;
    if (!is_first_known && producer.memory != reported) {
        violate(replica_ref, event.producer_id, producer.memory, reported, producer.appended_at);
    }
    producer.memory = reported;
}

void ProducerChecker::on(const ProducersExpired& event, const ReplicaRef& replica_ref) {
    settle(replica_ref);
    Log* const log = find(replica_ref);
    if (!log) return;
    for (const std::int64_t id : event.producer_ids) {
        Producer& producer = log->known.producers[id];
        if (producer.memory && producer.memory->txn_first_offset) {
            violate(replica_ref, id, producer.memory, std::nullopt, producer.appended_at);
        }
        producer.memory.reset();
        producer.expired_below = replica_ref.replica ? replica_ref.replica->end.value() : 0;
    }
}

void ProducerChecker::on(const LogStartMoved& event, const ReplicaRef& replica_ref) {
    if (Log* const log = find(replica_ref)) {
        log->known.log_start_max = std::max(log->known.log_start_max, event.to);
    }
}

void ProducerChecker::on(const LogCleaned& event, const ReplicaRef& replica_ref) {
    Log* const log = find(replica_ref);
    if (!log) return;
    log->known.cleaned_end = std::max(log->known.cleaned_end, event.end);
    for (auto& [id, producer] : log->known.producers) {
        // If the producer has expired, compaction keeps none of its batches, so any of its batches
        // in the compacted range may be missing.
        if (!producer.memory)
            producer.compacted_below = std::max(producer.compacted_below, event.end);
        if (producer.history.size() > 0) producer.cleaned_to = producer.history.last().end();
    }
}

// --- Rebuilt states ------------------------------------------------------------------------

/// Forgets the batches above `end`, because the log was truncated at that offset.
///
/// Compaction keeps a producer's last batches, but may delete the earlier batches. If the
/// truncation removes those last batches, any of the producer's batches in the compacted part of
/// the log may therefore be missing.
void ProducerChecker::cut(Known& known, std::int64_t end) {
    for (auto& [id, producer] : known.producers) {
        producer.history.cut(end);
        if (producer.cleaned_to > end) {
            producer.compacted_below = std::max(producer.compacted_below, known.cleaned_end);
            producer.cleaned_to = end;
        }
        producer.compacted_below = std::min(producer.compacted_below, end);
        producer.expired_below = std::min(producer.expired_below, end);
    }
    known.log_start_max = std::min(known.log_start_max, end);
    known.cleaned_end = std::min(known.cleaned_end, end);
}

/// Called when the log rebuilds its state. If the log has producers, the next event reports the new
/// state.
void ProducerChecker::begin_rebuild(Log& log, const ReplicaRef& replica_ref) {
    log.is_rebuilt = true;
    log.rebuilt_at = violations_.event();
    open_.insert(replica_ref.key);
}

/// Finishes the check of a rebuild. A log reports its rebuilt state immediately, but only if the
/// state has producers. If no report has arrived by now, the rebuilt state is therefore empty.
void ProducerChecker::settle(const ReplicaRef& replica_ref) {
    if (open_.empty()) return;
    Log* const log = find(replica_ref);
    if (log && log->is_rebuilt) check_rebuilt(*log, {}, replica_ref);
}

void ProducerChecker::on(const ProducerStatesRebuilt& event, const ReplicaRef& replica_ref) {
    Memories reported;
    for (std::size_t i = 0; i < event.producer_ids.size(); ++i) {
        const auto at = [i](const std::vector<std::int64_t>& numbers) {
            return i < numbers.size() ? numbers[i] : -1;
        };
        reported.emplace(
            event.producer_ids[i],
            ProducerMemory{.epoch = at(event.producer_epochs),
                           .last_sequence = unless_negative(at(event.last_sequences)),
                           .coordinator_epoch = unless_negative(at(event.coordinator_epochs)),
                           .txn_first_offset = unless_negative(at(event.txn_first_offsets))});
    }
    check_rebuilt(logs_[replica_ref.key], reported, replica_ref);
}

void ProducerChecker::check_rebuilt(Log& log, const Memories& reported,
                                    const ReplicaRef& replica_ref) {
    for (const auto& [id, memory] : reported) log.known.producers.try_emplace(id);
    const bool is_judged = log.complete && !processes_.node(replica_ref.broker).disk_erred_at;
    for (auto& [id, producer] : log.known.producers) {
        const auto memory = sim::optional_at(reported, id);
        const ProducerHistory::Missing missing{
            .first_below = std::max(log.known.log_start_max, producer.expired_below),
            .any_below = producer.compacted_below,
            .markers_below = log.known.cleaned_end};
        if (is_judged && !producer.history.allows(memory, missing)) {
            violate(replica_ref, id, producer.history.fold(), memory, log.rebuilt_at);
        }
        producer.memory = memory;
    }
    log.is_rebuilt = false;
}

void ProducerChecker::on(const LogTruncated& event, const ReplicaRef& replica_ref) {
    Log* const log = find(replica_ref);
    if (!log) return;
    if (!log->before_cut) log->before_cut = log->known;
    cut(log->known, event.to);
    begin_rebuild(*log, replica_ref);
}

void ProducerChecker::on(const LogTruncationFlushed&, const ReplicaRef& replica_ref) {
    if (Log* const log = find(replica_ref)) log->before_cut.reset();
}

void ProducerChecker::on(const LogRestarted& event, const ReplicaRef& replica_ref) {
    Log* const log = find(replica_ref);
    if (!log) return;
    if (!log->before_cut) log->before_cut = log->known;
    cut(log->known, 0);
    log->known.log_start_max = event.at;
    begin_rebuild(*log, replica_ref);
}

void ProducerChecker::on(const LogLoaded& event, const ReplicaRef& replica_ref) {
    Log* log = find(replica_ref);
    if (!log) {
        if (replica_ref.replica && replica_ref.replica->exists) return;
        log = &logs_[replica_ref.key];
        log->complete = false;
    }
    if (log->before_cut) log->known = *std::exchange(log->before_cut, std::nullopt);
    cut(log->known, event.log_end);
    log->known.log_start_max = std::max(log->known.log_start_max, event.log_start);
    begin_rebuild(*log, replica_ref);
}

void ProducerChecker::on(const LogClosed&, const ReplicaRef& replica_ref) {
    settle(replica_ref);
}

void ProducerChecker::on(const LogCreated&, const ReplicaRef& replica_ref) {
    logs_.erase(replica_ref.key);
    open_.erase(replica_ref.key);
}

void ProducerChecker::on(const LogSetAside&, const ReplicaRef& replica_ref) {
    logs_.erase(replica_ref.key);
    open_.erase(replica_ref.key);
}

}  // namespace assize::checkers
