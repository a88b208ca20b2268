#include "scenarios/run/workloads/pipeline/pipeline_workload.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "model/client/consumer/record.h"
#include "model/client/offsets.h"
#include "model/client/rebalance_listener.h"
#include "model/types.h"
#include "scenarios/run/workloads/pipeline/folded_keys.h"
#include "scenarios/run/workloads/pipeline/state_restorer.h"
#include "scenarios/run/workloads/record_events.h"
#include "sim/running_hash.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// The progress of a pipeline worker in its input partitions. It holds the offsets that the open
/// transaction will commit, and the offsets to seek back to if the transaction is aborted.
class InputPositions {
public:
    explicit InputPositions(RecordOffsets offsets) : offsets_(offsets) {}

    /// Called with polled records before they are transformed.
    void on_polled(const std::vector<model::client::PartitionRecords>& records) {
        for (const model::client::PartitionRecords& some : records) {
            begin_.try_emplace(some.partition, offsets_.at(some.records.front()));
        }
    }
    void on_transformed(const model::TopicPartition& partition, const model::wire::Record& record) {
        done_.insert_or_assign(partition, offsets_.after(record));
    }

    /// Returns the offsets to commit with the open transaction.
    const model::client::Offsets& done() const { return done_; }
    /// Returns the offsets to seek back to after an abort.
    const model::client::Offsets& begin() const { return begin_; }

    void commit() {
        for (const auto& [partition, end] : done_) begin_.insert_or_assign(partition, end);
        done_.clear();
    }
    void abort() { done_.clear(); }
    void forget(const std::vector<model::TopicPartition>& partitions) {
        for (const model::TopicPartition& each : partitions) {
            begin_.erase(each);
            done_.erase(each);
        }
    }

private:
    RecordOffsets offsets_;
    model::client::Offsets begin_;
    model::client::Offsets done_;
};

/// A pipeline worker for the lifetime of one consumer and one producer. It polls, creates an output
/// for each record (see FoldedKeys), and commits outputs and offsets in transactions.
///
/// The worker follows Kafka's rules for exactly-once processing. It ends its transaction before
/// partitions are revoked. When it is assigned a partition, it waits until no open transaction has
/// a pending offset for that partition. It then restores the state of the partition's keys. After
/// an abort, the worker reads the same records again.
class PipelineWorker final : private model::client::RebalanceListener {
public:
    /// Objects that outlive the clients of the worker.
    struct Lasting {
        MemberState& state;
        SendJournal& journal;
        ChosenAborts& aborts;
        std::int64_t& sends;  // The number of the worker's next send.
    };

    /// Requires: The arguments and the objects that they refer to must outlive this object.
    PipelineWorker(sim::Fiber& fiber, const PipelinePlan& plan,
                   const PipelineWorkload::Setup& setup, Lasting lasting);

    /// Runs the worker until it is asked to stop or a client fails. Closes the consumer before it
    /// returns.
    void run(sim::Fiber& fiber);

private:
    using Ending = TransactionalWriter::Ending;
    using Partitions = std::vector<model::TopicPartition>;
    using Records = std::vector<model::client::PartitionRecords>;

    void on_partitions_assigned(sim::Fiber& fiber, const Partitions& partitions) override;
    void on_partitions_revoked(sim::Fiber& fiber, const Partitions& partitions) override;
    void on_partitions_lost(sim::Fiber& fiber, const Partitions& partitions) override;

    void poll(sim::Fiber& fiber);
    Partitions take_partitions_to_restore(sim::Fiber& fiber);
    void restore(sim::Fiber& fiber, const Partitions& partitions);
    bool transform_all(sim::Fiber& fiber, const Records& records);
    bool transform(sim::Fiber& fiber, const model::TopicPartition& partition,
                   const model::wire::Record& record);
    bool is_dropped(const model::wire::Record& record) const;
    bool send(sim::Fiber& fiber, const model::TopicPartition& partition,
              const model::wire::Record& record);
    bool end_transaction(sim::Fiber& fiber);
    Ending commit(sim::Fiber& fiber);
    model::client::Offsets offsets_to_commit(sim::Fiber& fiber);
    void settle(sim::Fiber& fiber, Ending ending);
    void read_again(sim::Fiber& fiber);
    void forget(const Partitions& partitions);

    const PipelinePlan& plan_;
    const Lasting lasting_;
    const StateRestorer restorer_;
    FoldedKeys keys_;
    InputPositions inputs_;
    OutputEpochs output_epochs_;
    Partitions to_restore_;         // Assigned partitions whose state has not been restored yet.
    std::int32_t transformed_ = 0;  // The number of records in the open transaction.
    std::int32_t aborted_ = 0;      // The number of transactions aborted since the last commit.
    bool has_failed_ = false;
    TransactionalWriter writer_;
    const std::unique_ptr<ConsumerClient> consumer_;
};

constexpr sim::Duration kWorkerPollTimeout = 200_ms;
/// The pause after a partition error. Most of these errors last for a while.
constexpr sim::Duration kPauseAfterPollError = 100_ms;
/// After this many consecutive aborts, the worker pauses for kPauseAfterPollError at each poll. The
/// pause is needed because a leader may reject an output forever.
constexpr std::int32_t kAbortsWithoutPause = 20;
/// The time between the end of a transaction and the consumer's offset commit. It lets a fault
/// occur in between.
constexpr sim::Duration kBeforeConsumerCommits = 1_us;

PipelineWorker::PipelineWorker(sim::Fiber& fiber, const PipelinePlan& plan,
                               const PipelineWorkload::Setup& setup, Lasting lasting)
    : plan_(plan),
      lasting_(lasting),
      restorer_(setup.consumer.bootstrap, setup.consumer.config, plan.to),
      inputs_(RecordOffsets(plan.commit_leader_epoch)),
      writer_(fiber, setup.producer),
      consumer_(setup.consumer.library.open(fiber, setup.consumer)) {}

void PipelineWorker::run(sim::Fiber& fiber) {
    has_failed_ = !writer_.init(fiber);
    if (!has_failed_) consumer_->subscribe(fiber, plan_.from, std::nullopt, *this);
    while (!lasting_.state.stops && !has_failed_) poll(fiber);
    end_transaction(fiber);
    consumer_->close(fiber);
}

void PipelineWorker::poll(sim::Fiber& fiber) {
    if (aborted_ >= kAbortsWithoutPause && !writer_.transaction())
        fiber.sleep(kPauseAfterPollError);
    const auto polled = consumer_->poll(fiber, kWorkerPollTimeout);
    if (!polled) {
        emit_poll_failed(fiber.incarnation(), polled.error());
        has_failed_ = has_failed_ || !polled.error().partition;
        // End the transaction now. An empty poll normally ends it, but there will be no empty poll
        // while the error lasts.
        if (!has_failed_) end_transaction(fiber);
        return fiber.sleep(kPauseAfterPollError);
    }
    lasting_.state.deliver(fiber.incarnation(), *polled);
    inputs_.on_polled(*polled);
    const Partitions to_restore = take_partitions_to_restore(fiber);
    const bool ends_transaction = polled->empty() || !to_restore.empty();
    const bool committed = !ends_transaction || end_transaction(fiber);
    // Restore only after ending our own transaction above, because the restorer waits for all open
    // transactions to end.
    if (!to_restore.empty()) restore(fiber, to_restore);
    if (committed && transform_all(fiber, *polled) && !writer_.transaction()) {
        lasting_.state.note_progress(fiber, *consumer_);
    }
}

/// Removes the partitions that are ready to be restored from `to_restore_`, and returns them. A
/// partition is ready once the consumer has a position in it. Before that, the partition's previous
/// owner may still have an open transaction, so its outputs may be incomplete.
PipelineWorker::Partitions PipelineWorker::take_partitions_to_restore(sim::Fiber& fiber) {
    Partitions ready;
    std::erase_if(to_restore_, [&](const model::TopicPartition& each) {
        if (!consumer_->position(fiber, each)) return false;
        ready.push_back(each);
        return true;
    });
    return ready;
}

void PipelineWorker::restore(sim::Fiber& fiber, const Partitions& partitions) {
    if (!plan_.commit_leader_epoch) output_epochs_ = OutputEpochs();
    for (const model::TopicPartition& each : partitions) {
        output_epochs_.raise(consumer_->committed_metadata(fiber, each));
    }
    restorer_.restore(fiber, partitions, keys_, output_epochs_);
}

// --- Transactions.

/// Returns false if the transaction was aborted. The remaining records are then read again.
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
    // The worker has not finished until this transaction has ended. Its earlier positions could
    // suggest otherwise, because the end offsets fall when a topic is created again.
    lasting_.state.reached.clear();
    if (!writer_.transaction() && !writer_.begin(fiber)) {
        has_failed_ = true;
        return false;
    }
    const sim::Duration time = plan_.processing + lasting_.state.slowed_by;
    if (time > sim::Duration::zero()) fiber.sleep(time);
    if (is_dropped(record)) {
        emit_processed(fiber.incarnation(), plan_.group, partition, record.offset,
                       identity(record));
    } else if (!send(fiber, partition, record)) {
        settle(fiber, writer_.abort(fiber));
        return false;
    }
    inputs_.on_transformed(partition, record);
    transformed_ += 1;
    return transformed_ < plan_.records_per_transaction || end_transaction(fiber);
}

bool PipelineWorker::is_dropped(const model::wire::Record& record) const {
    sim::RunningHash hash;
    hash.add(record.key ? record.key->text() : std::string_view());
    return hash.value() % sim::Chance::always().per_million() < plan_.dropped_keys.per_million();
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

/// Commits or aborts the open transaction. After an abort, the worker reads all records since the
/// last commit again. Returns true if the transaction was committed, or if no transaction was open.
bool PipelineWorker::end_transaction(sim::Fiber& fiber) {
    if (!writer_.transaction()) return true;
    const Ending ending = lasting_.aborts.next() ? writer_.abort(fiber) : commit(fiber);
    settle(fiber, ending);
    return ending == Ending::kCommitted;
}

PipelineWorker::Ending PipelineWorker::commit(sim::Fiber& fiber) {
    if (plan_.offsets == PipelineOffsets::kInTransaction) {
        // The group can rebalance while offsets_to_commit() waits, so the order matters.
        const auto group = plan_.group_metadata
                               ? consumer_->group_metadata(fiber)
                               : model::client::GroupMetadata{.group_id = plan_.group};
        writer_.add_offsets(fiber, offsets_to_commit(fiber), group);
    }
    return writer_.commit(fiber);
}

model::client::Offsets PipelineWorker::offsets_to_commit(sim::Fiber& fiber) {
    if (!plan_.commit_leader_epoch) return inputs_.done();
    // Flush first, so that the producer knows which leaders have received the outputs. Kafka
    // Streams also flushes before it sends offsets.
    writer_.producer().flush(fiber);
    const auto epochs = writer_.producer().leader_epochs(fiber, plan_.to);
    for (std::size_t i = 0; i < epochs.size(); ++i) output_epochs_.raise(i, epochs[i]);
    model::client::Offsets offsets = inputs_.done();
    for (auto& [partition, offset] : offsets) offset.metadata = output_epochs_.to_text();
    return offsets;
}

/// Keeps the changes of a committed transaction, and discards the changes of any other transaction.
void PipelineWorker::settle(sim::Fiber& fiber, Ending ending) {
    transformed_ = 0;
    aborted_ = ending == Ending::kCommitted ? 0 : aborted_ + 1;
    has_failed_ = has_failed_ || ending == Ending::kFailed;
    if (ending != Ending::kCommitted) {
        keys_.abort();
        inputs_.abort();
        return read_again(fiber);
    }
    const model::client::Offsets offsets = plan_.offsets == PipelineOffsets::kByConsumer
                                               ? offsets_to_commit(fiber)
                                               : model::client::Offsets();
    keys_.commit();
    inputs_.commit();
    if (plan_.offsets == PipelineOffsets::kInTransaction) return;
    fiber.sleep(kBeforeConsumerCommits);
    [[maybe_unused]] const auto committed = consumer_->commit_sync(fiber, offsets);
}

/// Seeks back to the offsets at which the aborted transaction started. The consumer does not do
/// this automatically.
void PipelineWorker::read_again(sim::Fiber& fiber) {
    const Partitions assigned = consumer_->assignment();
    for (const auto& [partition, offset] : inputs_.begin()) {
        if (sim::contains(assigned, partition)) {
            consumer_->seek(fiber, partition, offset);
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

/// Aborts the open transaction, because other members may already own the lost partitions.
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

}  // namespace

PipelineWorkload::PipelineWorkload(const PipelinePlan& plan, Setup setup)
    : plan_(plan),
      setup_(std::move(setup)),
      journal_(setup_.name, setup_.producer.config.acks),
      aborts_(setup_.seed, setup_.name, plan.abort_ratio) {}

void PipelineWorkload::use_clients(sim::Fiber& fiber) {
    journal_.give_up_open(fiber.incarnation());
    PipelineWorker worker(
        fiber, plan_, setup_,
        {.state = state_, .journal = journal_, .aborts = aborts_, .sends = sends_});
    worker.run(fiber);
}

}  // namespace assize::scenarios
