#include "scenarios/workloads/pipeline/pipeline_worker.h"

#include <algorithm>
#include <string>
#include <utility>

#include "scenarios/workloads/record_facts.h"

namespace assize::scenarios {

using namespace sim::literals;
using Ending = TransactionalWriter::Ending;

namespace {

constexpr sim::Duration kWorkerPollTimeout = 200_ms;
/// The pause after an error of a partition. Most of them last for a while.
constexpr sim::Duration kPauseAfterPollError = 100_ms;
/// After so many aborts in a row each poll has that pause: a leader may refuse an output for ever.
constexpr std::int32_t kAbortsWithoutPause = 20;
/// The time between a transaction and a commit by the consumer, in which a fault can occur.
constexpr sim::Duration kBeforeConsumerCommits = 1_us;

}  // namespace

PipelineWorker::PipelineWorker(sim::Fiber& fiber, const Setup& setup, Lasting lasting)
    : plan_(setup.plan),
      lasting_(lasting),
      restorer_(setup.bootstrap, setup.consumer, setup.plan.to),
      inputs_(RecordOffsets(setup.plan.commit_leader_epoch)),
      writer_(fiber, setup.bootstrap, setup.producer),
      consumer_(fiber, setup.bootstrap, setup.consumer, setup.bug) {}

void PipelineWorker::run(sim::Fiber& fiber) {
    has_failed_ = !writer_.init(fiber);
    if (!has_failed_) consumer_.subscribe(plan_.from, this);
    while (!lasting_.state.stops && !has_failed_) poll(fiber);
    end_transaction(fiber);
    consumer_.close(fiber);
}

void PipelineWorker::poll(sim::Fiber& fiber) {
    if (aborted_ >= kAbortsWithoutPause && !writer_.transaction())
        fiber.sleep(kPauseAfterPollError);
    const auto polled = consumer_.poll(fiber, kWorkerPollTimeout);
    if (!polled) {
        emit_poll_failed(fiber.incarnation(), polled.error());
        has_failed_ = has_failed_ || !polled.error().partition;
        // If the error lasts, no empty poll ends the transaction.
        if (!has_failed_) end_transaction(fiber);
        return fiber.sleep(kPauseAfterPollError);
    }
    deliver(fiber.incarnation(), *polled);
    inputs_.on_polled(*polled);
    const Partitions to_restore = take_partitions_to_restore(fiber);
    const bool ends_transaction = polled->empty() || !to_restore.empty();
    const bool committed = !ends_transaction || end_transaction(fiber);
    // The restorer would wait for an open transaction of this worker.
    if (!to_restore.empty()) restore(fiber, to_restore);
    if (committed && transform_all(fiber, *polled)) note_progress(fiber);
}

void PipelineWorker::deliver(const sim::Incarnation& incarnation, const Records& records) {
    for (const model::client::PartitionRecords& some : records) {
        for (const model::wire::Record& record : some.records) {
            emit_delivered(incarnation, some.partition, record);
            lasting_.state.delivered += 1;
        }
    }
}

/// Returns the new partitions in which the consumer has a position. Before that, the previous owner
/// may have an open transaction with pending offsets, whose outputs are incomplete.
PipelineWorker::Partitions PipelineWorker::take_partitions_to_restore(sim::Fiber& fiber) {
    Partitions ready;
    std::erase_if(to_restore_, [&](const model::TopicPartition& each) {
        if (!consumer_.position(fiber, each, fiber.after(0_s))) return false;
        ready.push_back(each);
        return true;
    });
    return ready;
}

void PipelineWorker::restore(sim::Fiber& fiber, const Partitions& partitions) {
    if (!plan_.commit_leader_epoch) output_epochs_ = OutputEpochs();
    for (const model::TopicPartition& each : partitions) {
        output_epochs_.raise(consumer_.committed_metadata(each));
    }
    restorer_.restore(fiber, partitions, keys_, output_epochs_);
}

// --- Transactions.

/// Returns false if the transaction was aborted. Then the remaining records are read again.
bool PipelineWorker::transform_all(sim::Fiber& fiber, const Records& records) {
    for (const model::client::PartitionRecords& some : records) {
        for (const model::wire::Record& record : some.records) {
            if (!transform(fiber, some.partition, record)) return false;
        }
    }
    return true;
}

bool PipelineWorker::transform(sim::Fiber& fiber, const model::TopicPartition& partition,
                               const model::wire::Record& record) {
    if (!writer_.transaction() && !writer_.begin(fiber)) {
        has_failed_ = true;
        return false;
    }
    const sim::Duration time = plan_.processing + lasting_.state.slowed_by;
    if (time > sim::Duration::zero()) fiber.sleep(time);
    if (!send(fiber, partition, record)) {
        settle(fiber, writer_.abort(fiber));
        return false;
    }
    inputs_.on_transformed(partition, record);
    transformed_ += 1;
    return transformed_ < plan_.records_per_transaction || end_transaction(fiber);
}

/// Returns false if the producer rejects the output. Then the transaction can only be aborted.
bool PipelineWorker::send(sim::Fiber& fiber, const model::TopicPartition& partition,
                          const model::wire::Record& record) {
    const std::string key(record.key ? record.key->text() : std::string_view());
    const std::string output = keys_.fold({.partition = partition,
                                           .offset = record.offset,
                                           .key = key,
                                           .identity = identity(record)});
    const std::int64_t number = lasting_.sends++;
    emit_transformed(fiber.incarnation(), {.group = plan_.group,
                                           .partition = partition,
                                           .record = record,
                                           .output = output,
                                           .send = number,
                                           .transaction = writer_.transaction()});
    JournalSend send{
        .number = number,
        .topic = plan_.to,
        .text = output,
        .value_bytes = record.value ? static_cast<std::int32_t>(record.value->size()) : 0,
        .transaction = writer_.transaction()};
    if (record.key) send.key = key;
    return lasting_.journal.send(fiber, writer_.producer(), std::move(send));
}

/// Returns true if the transaction is committed, or none was open. Otherwise all records that were
/// polled since the last commit are read again.
bool PipelineWorker::end_transaction(sim::Fiber& fiber) {
    if (!writer_.transaction()) return true;
    const Ending ending = lasting_.aborts.next() ? writer_.abort(fiber) : commit(fiber);
    settle(fiber, ending);
    return ending == Ending::kCommitted;
}

Ending PipelineWorker::commit(sim::Fiber& fiber) {
    if (plan_.offsets == PipelineOffsets::kInTransaction) {
        writer_.add_offsets(fiber, offsets_to_commit(fiber),
                            plan_.group_metadata
                                ? consumer_.group_metadata()
                                : model::client::GroupMetadata{.group_id = plan_.group});
    }
    return writer_.commit(fiber);
}

model::client::Offsets PipelineWorker::offsets_to_commit(sim::Fiber& fiber) {
    if (!plan_.commit_leader_epoch) return inputs_.done();
    // Only then does the producer know the leaders that have the outputs. Kafka Streams also
    // flushes before it sends offsets.
    writer_.producer().flush(fiber);
    if (const auto* leaders = writer_.producer().leaders_of(plan_.to)) {
        for (std::size_t i = 0; i < leaders->size(); ++i)
            output_epochs_.raise(i, (*leaders)[i].epoch);
    }
    model::client::Offsets offsets = inputs_.done();
    for (auto& [partition, offset] : offsets) offset.metadata = output_epochs_.to_text();
    return offsets;
}

/// Keeps the changes of the transaction, or discards them.
void PipelineWorker::settle(sim::Fiber& fiber, Ending ending) {
    transformed_ = 0;
    aborted_ = ending == Ending::kCommitted ? 0 : aborted_ + 1;
    has_failed_ = has_failed_ || ending == Ending::kFailed;
    if (ending != Ending::kCommitted) {
        keys_.abort();
        inputs_.abort();
        return read_again();
    }
    const model::client::Offsets offsets = plan_.offsets == PipelineOffsets::kByConsumer
                                               ? offsets_to_commit(fiber)
                                               : model::client::Offsets();
    keys_.commit();
    inputs_.commit();
    if (plan_.offsets == PipelineOffsets::kInTransaction) return;
    fiber.sleep(kBeforeConsumerCommits);
    [[maybe_unused]] const auto committed = consumer_.commit_sync(fiber, offsets);
}

/// Returns to the offsets before the aborted transaction. The consumer does not do so by itself.
void PipelineWorker::read_again() {
    const Partitions assigned = consumer_.assignment();
    for (const auto& [partition, offset] : inputs_.begin()) {
        if (std::ranges::find(assigned, partition) != assigned.end()) {
            consumer_.seek(partition, offset);
        }
    }
}

// --- Rebalances.

void PipelineWorker::on_partitions_assigned(sim::Fiber&, const Partitions& partitions) {
    to_restore_.insert(to_restore_.end(), partitions.begin(), partitions.end());
}

void PipelineWorker::on_partitions_revoked(sim::Fiber& fiber, const Partitions& partitions) {
    end_transaction(fiber);
    forget(partitions);
}

/// Aborts the open transaction: other members may own its partitions already.
void PipelineWorker::on_partitions_lost(sim::Fiber& fiber, const Partitions& partitions) {
    if (writer_.transaction()) settle(fiber, writer_.abort(fiber));
    forget(partitions);
}

void PipelineWorker::forget(const Partitions& partitions) {
    for (const model::TopicPartition& each : partitions) {
        lasting_.state.reached.erase(each);
        std::erase(to_restore_, each);
    }
    keys_.forget(partitions);
    inputs_.forget(partitions);
}

// --- Progress.

void PipelineWorker::note_progress(sim::Fiber& fiber) {
    if (writer_.transaction()) return;
    for (const model::TopicPartition& partition : consumer_.assignment()) {
        const auto position = consumer_.position(fiber, partition, fiber.after(0_s));
        if (position) lasting_.state.reached.insert_or_assign(partition, *position);
    }
}

}  // namespace assize::scenarios
