#include "scenarios/workloads/group_member/group_member.h"

#include <algorithm>

#include "scenarios/workloads/group_member/record_offsets.h"
#include "scenarios/workloads/record_facts.h"
#include "sim/sync/task_group.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

constexpr sim::Duration kPollTimeout = 200_ms;
/// The pause after an error of a partition. Most of them last for a while.
constexpr sim::Duration kPauseAfterError = 100_ms;

/// The time between the last record and the commit, in which a fault can occur.
constexpr sim::Duration kBeforeCommit = 1_us;

}  // namespace

GroupMember::GroupMember(sim::Fiber& fiber, const Setup& setup, MemberState& state)
    : plan_(setup.plan),
      membership_(*setup.plan.membership),
      state_(state),
      processor_(membership_, state.slowed_by),
      consumer_(fiber, setup.bootstrap, setup.config, setup.bug) {}

void GroupMember::run(sim::Fiber& fiber) {
    subscribe();
    sim::TaskGroup worker(fiber);
    if (membership_.concurrent) {
        worker.spawn([this](sim::Fiber& own) { processor_.work(own); });
    }
    while (!state_.stops && !has_failed_) poll(fiber);
    processor_.wait_until_idle(fiber);
    consumer_.close(fiber);
}

void GroupMember::subscribe() {
    if (membership_.pattern) {
        consumer_.subscribe_pattern(*membership_.pattern, this);
    } else {
        consumer_.subscribe(plan_.topics, this);
    }
}

void GroupMember::poll(sim::Fiber& fiber) {
    const auto polled = consumer_.poll(fiber, kPollTimeout);
    if (!polled) {
        emit_poll_failed(fiber.incarnation(), polled.error());
        has_failed_ = !polled.error().partition;
        return fiber.sleep(kPauseAfterError);
    }
    deliver(fiber.incarnation(), *polled);
    const bool commits_first = membership_.commits == Commits::kBefore && !polled->empty();
    if (commits_first && !commit_first(fiber, *polled)) return;
    for (const model::client::PartitionRecords& some : *polled) processor_.add(some);
    if (!membership_.concurrent) processor_.process_all(fiber);
    if (commits_processed()) commit_processed(fiber);
    note_progress(fiber);
}

void GroupMember::deliver(const sim::Incarnation& incarnation, const Records& records) {
    for (const model::client::PartitionRecords& some : records) {
        for (const model::wire::Record& record : some.records) {
            emit_delivered(incarnation, some.partition, record);
            state_.delivered += 1;
        }
    }
}

// --- Commits.

/// Returns false if the records must not be processed. A commit without a response is repeated:
/// only a success guarantees that no other member gets the records, too.
bool GroupMember::commit_first(sim::Fiber& fiber, const Records& records) {
    const RecordOffsets offsets(membership_.commit_leader_epoch);
    model::client::Offsets ends;
    for (const model::client::PartitionRecords& some : records) {
        ends.insert_or_assign(some.partition, offsets.after(some.records.back()));
    }
    for (;;) {
        const auto committed = consumer_.commit_sync(fiber, ends);
        if (committed) return true;
        if (committed.error().code == model::wire::ErrorCode::kRequestTimedOut) continue;
        read_again(records);
        // A rebalance can refuse commits for minutes.
        if (committed.error().code == model::wire::ErrorCode::kRebalanceInProgress)
            fiber.sleep(kPauseAfterError);
        return false;
    }
}

void GroupMember::read_again(const Records& records) {
    const RecordOffsets offsets(membership_.commit_leader_epoch);
    const Partitions assigned = consumer_.assignment();
    for (const model::client::PartitionRecords& some : records) {
        if (std::ranges::find(assigned, some.partition) == assigned.end()) continue;
        consumer_.seek(some.partition, offsets.at(some.records.front()));
    }
}

bool GroupMember::commits_processed() const {
    return membership_.commits == Commits::kAfter || membership_.commits == Commits::kAsync;
}

/// Commits the new offsets. If that fails, the next commit contains them.
void GroupMember::commit_processed(sim::Fiber& fiber) {
    if (processor_.processed() == committed_) return;
    fiber.sleep(kBeforeCommit);
    const model::client::Offsets processed = processor_.processed();
    if (membership_.commits == Commits::kAsync) {
        consumer_.commit_async(fiber, processed);
        committed_ = processed;
    } else if (consumer_.commit_sync(fiber, processed)) {
        committed_ = processed;
    }
}

// --- Rebalances.

void GroupMember::on_partitions_assigned(sim::Fiber&, const Partitions&) {}

void GroupMember::on_partitions_revoked(sim::Fiber& fiber, const Partitions& partitions) {
    for (const model::TopicPartition& each : partitions) state_.reached.erase(each);
    if (!commits_processed()) return;
    processor_.drop(fiber, partitions);
    // An asynchronous commit may have failed, and no other follows that would repeat it.
    const model::client::Offsets processed = processor_.processed();
    const bool is_certain = membership_.commits == Commits::kAfter && processed == committed_;
    if (!processed.empty() && !is_certain) {
        [[maybe_unused]] const auto result = consumer_.commit_sync(fiber, processed);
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

// --- Progress.

void GroupMember::note_progress(sim::Fiber& fiber) {
    if (!processor_.is_idle()) return;
    for (const model::TopicPartition& partition : consumer_.assignment()) {
        const auto position = consumer_.position(fiber, partition, fiber.after(0_s));
        if (position) state_.reached.insert_or_assign(partition, *position);
    }
}

}  // namespace assize::scenarios
