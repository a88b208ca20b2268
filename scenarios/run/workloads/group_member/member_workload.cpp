#include "scenarios/run/workloads/group_member/member_workload.h"

#include <algorithm>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "model/client/consumer/record.h"
#include "model/client/offsets.h"
#include "model/client/rebalance_listener.h"
#include "model/types.h"
#include "scenarios/run/workloads/record_events.h"
#include "sim/sync/condition.h"
#include "sim/sync/task_group.h"
#include "sim/time.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// Processes the records of a group member one by one, in the order in which poll() returned them.
/// It emits a record_processed event for each record, and stores the offsets that can be committed.
class RecordProcessor {
public:
    /// Requires: The arguments must outlive this object.
    RecordProcessor(const MembershipPlan& plan, const MemberState& state, ErrorHandler& errors)
        : plan_(plan), state_(state), errors_(errors) {}

    void add(const model::client::PartitionRecords& records);
    /// Processes all waiting records.
    void process_all(sim::Fiber& fiber);
    /// Processes records as they arrive, until the fiber is killed.
    void work(sim::Fiber& fiber);

    bool is_idle() const { return waiting_.empty() && !current_; }
    void wait_until_idle(sim::Fiber& fiber);
    /// Removes the waiting records of these partitions, and waits for the record that is in
    /// progress.
    void drop(sim::Fiber& fiber, const std::vector<model::TopicPartition>& partitions);

    /// Returns the offset after the last processed record of each partition. Partitions that were
    /// passed to forget() are not included.
    const model::client::Offsets& processed() const { return processed_; }
    void forget(const std::vector<model::TopicPartition>& partitions);

private:
    struct Waiting {
        model::TopicPartition partition;
        model::Offset offset;
        std::string value;
        model::client::OffsetAndMetadata after;  // The offset to commit.
    };

    void process_next(sim::Fiber& fiber);

    const MembershipPlan& plan_;
    const MemberState& state_;
    ErrorHandler& errors_;
    std::deque<Waiting> waiting_;
    /// The partition of the record that is being processed.
    std::optional<model::TopicPartition> current_;
    model::client::Offsets processed_;
    sim::Condition changed_;  // Notified when records are added or a record has been processed.
};

void RecordProcessor::add(const model::client::PartitionRecords& records) {
    const RecordOffsets offsets(plan_.commit_leader_epoch);
    for (const model::wire::Record& record : records.records) {
        waiting_.push_back({.partition = records.partition,
                            .offset = record.offset,
                            .value = std::string(identity(record)),
                            .after = offsets.after(record)});
    }
    changed_.notify_all();
}

void RecordProcessor::process_all(sim::Fiber& fiber) {
    while (!waiting_.empty()) process_next(fiber);
}

void RecordProcessor::work(sim::Fiber& fiber) {
    for (;;) {
        changed_.wait_until(fiber, sim::Deadline::never(), [this] { return !waiting_.empty(); });
        process_next(fiber);
    }
}

void RecordProcessor::process_next(sim::Fiber& fiber) {
    const Waiting record = std::move(waiting_.front());
    waiting_.pop_front();
    current_ = record.partition;
    const sim::Duration time = plan_.processing + state_.slowed_by;
    if (time > sim::Duration::zero()) fiber.sleep(time);
    if (errors_.handle(fiber, state_, record.partition, record.offset, record.value))
        emit_processed(fiber.incarnation(), plan_.group, record.partition, record.offset,
                       record.value);
    processed_.insert_or_assign(record.partition, record.after);
    current_.reset();
    changed_.notify_all();
}

void RecordProcessor::wait_until_idle(sim::Fiber& fiber) {
    changed_.wait_until(fiber, sim::Deadline::never(), [this] { return is_idle(); });
}

void RecordProcessor::drop(sim::Fiber& fiber,
                           const std::vector<model::TopicPartition>& partitions) {
    std::erase_if(waiting_,
                  [&](const Waiting& each) { return sim::contains(partitions, each.partition); });
    changed_.wait_until(fiber, sim::Deadline::never(),
                        [&] { return !current_ || !sim::contains(partitions, *current_); });
}

void RecordProcessor::forget(const std::vector<model::TopicPartition>& partitions) {
    for (const model::TopicPartition& each : partitions) processed_.erase(each);
}

/// The application of a group member for the lifetime of one consumer. It polls, processes the
/// records, and commits offsets as its MembershipPlan specifies.
///
/// If the member commits after processing, it also commits its processed records before a partition
/// is revoked. If the member commits before processing and the commit fails, it does not process
/// the records. It reads them again instead.
class GroupMember final : private model::client::RebalanceListener {
public:
    /// Requires: The arguments must outlive this object.
    GroupMember(sim::Fiber& fiber, const ConsumerPlan& plan, const ConsumerRecipe& recipe,
                MemberState& state, ErrorHandler& errors);

    /// Runs the member until it is asked to stop, or until poll() returns an error that does not
    /// concern a partition, such as FENCED_INSTANCE_ID. Closes the consumer before it returns.
    void run(sim::Fiber& fiber);

private:
    using Partitions = std::vector<model::TopicPartition>;
    using Records = std::vector<model::client::PartitionRecords>;

    void on_partitions_assigned(sim::Fiber&, const Partitions&) override {}
    void on_partitions_revoked(sim::Fiber& fiber, const Partitions& partitions) override;
    void on_partitions_lost(sim::Fiber& fiber, const Partitions& partitions) override;

    void poll(sim::Fiber& fiber);
    bool commit_first(sim::Fiber& fiber, const Records& records);
    void read_again(sim::Fiber& fiber, const Records& records);
    bool commits_processed() const;
    void commit_processed(sim::Fiber& fiber);

    const ConsumerPlan& plan_;
    const MembershipPlan& membership_;
    MemberState& state_;
    RecordProcessor processor_;
    model::client::Offsets committed_;  // Includes commits that are still in progress.
    bool has_failed_ = false;
    const std::unique_ptr<ConsumerClient> consumer_;
};

constexpr sim::Duration kPollTimeout = 200_ms;
/// The pause after a partition error. Most of these errors last for a while.
constexpr sim::Duration kPauseAfterError = 100_ms;

/// The time between processing the last record and committing. It lets a fault occur in between.
constexpr sim::Duration kBeforeCommit = 1_us;

GroupMember::GroupMember(sim::Fiber& fiber, const ConsumerPlan& plan, const ConsumerRecipe& recipe,
                         MemberState& state, ErrorHandler& errors)
    : plan_(plan),
      membership_(*plan.membership),
      state_(state),
      processor_(membership_, state, errors),
      consumer_(recipe.library.open(fiber, recipe)) {}

void GroupMember::run(sim::Fiber& fiber) {
    consumer_->subscribe(fiber, plan_.topics, membership_.pattern, *this);
    sim::TaskGroup worker(fiber);
    if (membership_.concurrent) {
        worker.spawn([this](sim::Fiber& own) { processor_.work(own); });
    }
    while (!state_.stops && !has_failed_) poll(fiber);
    processor_.wait_until_idle(fiber);
    consumer_->close(fiber);
}

void GroupMember::poll(sim::Fiber& fiber) {
    const auto polled = consumer_->poll(fiber, kPollTimeout);
    if (!polled) {
        emit_poll_failed(fiber.incarnation(), polled.error());
        has_failed_ = !polled.error().partition;
        return fiber.sleep(kPauseAfterError);
    }
    state_.deliver(fiber.incarnation(), *polled);
    const bool commits_first = membership_.commits == Commits::kBefore && !polled->empty();
    if (commits_first && !commit_first(fiber, *polled)) return;
    for (const model::client::PartitionRecords& some : *polled) processor_.add(some);
    if (!membership_.concurrent) processor_.process_all(fiber);
    if (commits_processed()) commit_processed(fiber);
    if (processor_.is_idle()) state_.note_progress(fiber, *consumer_);
}

// --- Commits.

/// Commits the offsets of the records before they are processed. Returns false if the records must
/// not be processed. A commit that gets no response is retried, because only a successful commit
/// guarantees that no other member receives the same records.
bool GroupMember::commit_first(sim::Fiber& fiber, const Records& records) {
    const RecordOffsets offsets(membership_.commit_leader_epoch);
    model::client::Offsets ends;
    for (const model::client::PartitionRecords& some : records) {
        ends.insert_or_assign(some.partition, offsets.after(some.records.back()));
    }
    for (;;) {
        const auto committed = consumer_->commit_sync(fiber, ends);
        if (committed) return true;
        if (committed.error().code == model::wire::ErrorCode::kRequestTimedOut) continue;
        read_again(fiber, records);
        // Wait, because the coordinator can reject commits for minutes during a rebalance.
        if (committed.error().code == model::wire::ErrorCode::kRebalanceInProgress)
            fiber.sleep(kPauseAfterError);
        return false;
    }
}

void GroupMember::read_again(sim::Fiber& fiber, const Records& records) {
    const RecordOffsets offsets(membership_.commit_leader_epoch);
    const Partitions assigned = consumer_->assignment();
    for (const model::client::PartitionRecords& some : records) {
        if (!sim::contains(assigned, some.partition)) continue;
        consumer_->seek(fiber, some.partition, offsets.at(some.records.front()));
    }
}

bool GroupMember::commits_processed() const {
    return membership_.commits == Commits::kAfter || membership_.commits == Commits::kAsync;
}

/// Commits the new offsets. If the commit fails, the next commit includes these offsets.
void GroupMember::commit_processed(sim::Fiber& fiber) {
    if (processor_.processed() == committed_) return;
    fiber.sleep(kBeforeCommit);
    const model::client::Offsets processed = processor_.processed();
    if (membership_.commits == Commits::kAsync) {
        consumer_->commit_async(fiber, processed);
        committed_ = processed;
    } else if (consumer_->commit_sync(fiber, processed)) {
        committed_ = processed;
    }
}

// --- Rebalances.

void GroupMember::on_partitions_revoked(sim::Fiber& fiber, const Partitions& partitions) {
    for (const model::TopicPartition& each : partitions) state_.reached.erase(each);
    if (!commits_processed()) return;
    processor_.drop(fiber, partitions);
    // Commit the offsets synchronously, because an earlier asynchronous commit may have failed.
    // This is the last chance, because later commits will not include the revoked partitions.
    const model::client::Offsets processed = processor_.processed();
    const bool is_certain = membership_.commits == Commits::kAfter && processed == committed_;
    if (!processed.empty() && !is_certain) {
        [[maybe_unused]] const auto result = consumer_->commit_sync(fiber, processed);
    }
    processor_.forget(partitions);
    committed_ = processor_.processed();
}

void GroupMember::on_partitions_lost(sim::Fiber& fiber, const Partitions& partitions) {
    for (const model::TopicPartition& each : partitions) state_.reached.erase(each);
    if (!commits_processed()) return;
    processor_.drop(fiber, partitions);
    processor_.forget(partitions);
    committed_ = processor_.processed();
}

}  // namespace

void MemberWorkload::use_clients(sim::Fiber& fiber) {
    errors_.on_start(fiber);
    GroupMember(fiber, plan_, recipe_, state_, errors_).run(fiber);
}

}  // namespace assize::scenarios
