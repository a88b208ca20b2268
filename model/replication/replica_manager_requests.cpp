#include <algorithm>
#include <utility>

#include "model/log/partition_log.h"
#include "model/metadata/topic_name.h"
#include "model/replication/replica_manager.h"
#include "model/replication/replica_selector.h"

namespace assize::model::replication {

using wire::ErrorCode;

// --- Produce.

namespace {

/// Returns true if the response to a rejected append has the log start offset. Kafka omits it for
/// the errors that it expects.
bool has_log_start(ErrorCode refusal) {
    switch (refusal) {
        case ErrorCode::kUnknownTopicOrPartition:
        case ErrorCode::kNotLeaderOrFollower:
        case ErrorCode::kMessageTooLarge:
        case ErrorCode::kRecordListTooLarge:
        case ErrorCode::kCorruptMessage:
        case ErrorCode::kKafkaStorageError: return false;
        default: return true;
    }
}

AppendedPartition refused_append(const Partition& partition, const log::AppendError& error) {
    AppendedPartition refused{.error = error.code, .invalid_records = error.invalid_records};
    if (has_log_start(error.code) && partition.is_leader()) {
        refused.log_start = partition.log()->log_start_offset();
    }
    return refused;
}

}  // namespace

std::vector<AppendedPartition> ReplicaManager::append(sim::Fiber& fiber,
                                                      const std::vector<PartitionAppend>& appends,
                                                      const AppendOptions& options) {
    struct Waiting {
        std::size_t index;
        std::shared_ptr<Partition> partition;
        Partition::Appended appended;
    };
    std::vector<AppendedPartition> results;
    std::vector<Waiting> waiting;
    results.reserve(appends.size());
    for (const PartitionAppend& append : appends) {
        if (append.refusal != ErrorCode::kNone) {
            results.push_back({.error = append.refusal});
            continue;
        }
        auto partition = find(append.topic, append.partition);
        if (!partition) {
            results.push_back({.error = partition.error()});
            continue;
        }
        const auto appended =
            (*partition)
                ->append(fiber, append.records.span(), options.acks, options.origin, append.terms);
        if (!appended) {
            results.push_back(refused_append(**partition, appended.error()));
            continue;
        }
        results.push_back({.error = ErrorCode::kNone,
                           .base_offset = appended->info.first_offset,
                           .log_append_time_ms = appended->info.log_append_time_ms,
                           .log_start = appended->info.log_start_offset});
        if (options.acks == Acks::kAll) {
            waiting.push_back({results.size() - 1, *std::move(partition), *appended});
        }
    }
    for (const Waiting& each : waiting) {
        const auto committed =
            each.partition->wait_until_committed(fiber, each.appended, options.deadline);
        if (!committed) results[each.index].error = committed.error();
    }
    return results;
}

// --- Fetch.

struct ReplicaManager::PendingFetch {
    const FetchParams& params;
    const std::vector<PartitionToFetch>& asked;
    std::vector<std::shared_ptr<Partition>> partitions;  // Null: no replica on this broker.
    std::vector<FetchedPartition> found;
    std::int64_t bytes = 0;

    struct Limit {
        std::int32_t bytes = 0;
        log::MinOneMessage min_one_message = log::MinOneMessage::kNo;
    };
    /// Returns the limits of the next read, given the results so far.
    Limit limit(std::size_t index) const { return {bytes_left(index), min_one_message()}; }

    std::int32_t bytes_left(std::size_t index) const {
        // As in Kafka, a negative max_bytes is an error of the first partition alone.
        const bool is_refused = index == 0 && params.max_bytes < 0;
        const std::int64_t left =
            is_refused ? -1 : std::max<std::int64_t>(params.max_bytes - bytes, 0);
        return static_cast<std::int32_t>(
            std::min<std::int64_t>(left, asked[index].fetch.max_bytes));
    }
    log::MinOneMessage min_one_message() const {
        return bytes == 0 ? log::MinOneMessage::kYes : log::MinOneMessage::kNo;
    }
    /// Returns the end of the visible records at the time of the read.
    Offset seen(std::size_t index) const {
        const FetchedPartition& each = found[index];
        switch (params.isolation) {
            case log::FetchIsolation::kLogEnd: return *each.log_end;
            case log::FetchIsolation::kHighWatermark: return *each.high_watermark;
            case log::FetchIsolation::kTxnCommitted: return *each.last_stable_offset;
        }
        return Offset(0);
    }
    /// Stores a result. Returns true if the response must be sent at once.
    bool take(std::size_t index, FetchedPartition result) {
        bytes += result.size_read - found[index].size_read;
        found[index] = std::move(result);
        const FetchedPartition& now = found[index];
        return now.error != ErrorCode::kNone || now.diverging_epoch || now.preferred_read_replica;
    }
};

std::vector<FetchedPartition> ReplicaManager::fetch(
    sim::Fiber& fiber, const FetchParams& params, const std::vector<PartitionToFetch>& partitions) {
    PendingFetch fetch{.params = params, .asked = partitions, .partitions = {}, .found = {}};
    if (!fetch_all(fiber, fetch)) wait_for_more(fiber, fetch);
    if (params.follower) record_traffic(fiber, fetch);
    return std::move(fetch.found);
}

void ReplicaManager::wait_for_more(sim::Fiber& fiber, PendingFetch& fetch) {
    const sim::Deadline deadline = fiber.after(fetch.params.max_wait);
    std::vector<std::size_t> to_watch;
    to_watch.reserve(fetch.asked.size());
    for (std::size_t index = 0; index < fetch.asked.size(); ++index) {
        if (fetch.partitions[index]) to_watch.push_back(index);
    }
    WaitingFiber waiting;
    waiting.make_watches(fetch.asked.size());
    for (;;) {
        to_watch = wait_for_progress(fiber, fetch, waiting, to_watch, deadline);
        if (to_watch.empty() || fetch_again(fiber, fetch, to_watch)) break;
    }
    fetch_final_read(fiber, fetch);
}

bool ReplicaManager::fetch_all(sim::Fiber& fiber, PendingFetch& fetch) {
    const FetchParams& params = fetch.params;
    bool answer_at_once = params.max_wait <= sim::Duration::zero();
    bool knows_any = false;
    fetch.partitions.reserve(fetch.asked.size());
    fetch.found.reserve(fetch.asked.size());
    for (std::size_t index = 0; index < fetch.asked.size(); ++index) {
        const PartitionToFetch& asked = fetch.asked[index];
        const auto partition = find(asked, params.topics_named);
        fetch.found.push_back({.error = ErrorCode::kNone});
        fetch.partitions.push_back(partition ? *partition : nullptr);
        if (!partition) {
            FetchedPartition& found = fetch.found.back();
            found.error = partition.error();
            found.is_known = asked.refusal == ErrorCode::kNone &&
                             found.error != ErrorCode::kUnknownTopicOrPartition &&
                             found.error != ErrorCode::kUnknownTopicId;
            // An unknown partition does not end the wait for the others.
            answer_at_once |= found.is_known;
            knows_any |= found.is_known;
            continue;
        }
        knows_any = true;
        const auto preferred = preferred_read_replica(**partition, params, asked.fetch);
        PendingFetch::Limit limit;
        if (!preferred && !holds_back(fiber, **partition, params)) limit = fetch.limit(index);
        auto found =
            (*partition)->fetch(fiber, params, asked.fetch, limit.bytes, limit.min_one_message);
        if (found.error == ErrorCode::kNone) found.preferred_read_replica = preferred;
        answer_at_once |= fetch.take(index, std::move(found));
    }
    return answer_at_once || !knows_any || fetch.bytes >= params.min_bytes;
}

ReplicaManager::Result<std::shared_ptr<Partition>> ReplicaManager::find(
    const PartitionToFetch& asked, TopicsNamed named) const {
    if (asked.refusal != ErrorCode::kNone) return sim::Failure(asked.refusal);
    if (named == TopicsNamed::kByName) return find(asked.topic, asked.partition);
    auto found = find(asked.topic_id, asked.partition);
    if (found || found.error() != ErrorCode::kUnknownTopicId || asked.topic.empty()) return found;
    const metadata::TopicImage* namesake = image_.topics.find(asked.topic);
    return sim::Failure(namesake && namesake->partition(asked.partition)
                            ? ErrorCode::kInconsistentTopicId
                            : ErrorCode::kUnknownTopicOrPartition);
}

std::vector<std::size_t> ReplicaManager::wait_for_progress(sim::Fiber& fiber, PendingFetch& fetch,
                                                           WaitingFiber& waiting,
                                                           const std::vector<std::size_t>& to_watch,
                                                           sim::Deadline deadline) {
    const auto isolation = fetch.params.isolation;
    for (const std::size_t index : to_watch) {
        Partition& partition = *fetch.partitions[index];
        PartitionWatch& watch = waiting.watch(index);
        partition.add_watch(watch, isolation, fetch.seen(index));
        // New records or a role change may have come while other partitions were read.
        const bool moved = partition.visible_end(isolation) > fetch.seen(index);
        if (moved || partition.refuses(fetch.params, fetch.asked[index].fetch)) watch.wake();
    }
    return waiting.wait(fiber, deadline);
}

bool ReplicaManager::fetch_again(sim::Fiber& fiber, PendingFetch& fetch,
                                 const std::vector<std::size_t>& woken) {
    bool answer_at_once = false;
    for (const std::size_t index : woken) {
        fetch.bytes -= std::exchange(fetch.found[index].size_read, 0);
        fetch.found[index].records = {};
        answer_at_once |= fetch.take(index, read_again(fiber, fetch, index));
    }
    return answer_at_once || fetch.bytes >= fetch.params.min_bytes;
}

void ReplicaManager::fetch_final_read(sim::Fiber& fiber, PendingFetch& fetch) {
    for (std::size_t index = 0; index < fetch.asked.size(); ++index) {
        FetchedPartition& found = fetch.found[index];
        if (found.error != ErrorCode::kNone || !found.records.empty() || found.diverging_epoch) {
            continue;
        }
        fetch.take(index, read_again(fiber, fetch, index));
    }
}

FetchedPartition ReplicaManager::read_again(sim::Fiber& fiber, const PendingFetch& fetch,
                                            std::size_t index) {
    Partition& partition = *fetch.partitions[index];
    PendingFetch::Limit limit;
    if (!holds_back(fiber, partition, fetch.params)) limit = fetch.limit(index);
    return partition.read(fiber, fetch.params, fetch.asked[index].fetch, limit.bytes,
                          limit.min_one_message);
}

bool ReplicaManager::holds_back(sim::Fiber& fiber, const Partition& partition,
                                const FetchParams& params) {
    if (!params.follower || !throttles_.leader.holds_back(partition.partition(), fiber.now())) {
        return false;
    }
    const LeaderState* leader = partition.leader_state();
    return leader && !metadata::contains(leader->isr().committed(), params.follower->broker);
}

void ReplicaManager::record_traffic(sim::Fiber& fiber, const PendingFetch& fetch) {
    for (std::size_t index = 0; index < fetch.found.size(); ++index) {
        const auto bytes = static_cast<std::int64_t>(fetch.found[index].records.size());
        if (bytes == 0) continue;
        throttles_.leader.record(fetch.partitions[index]->partition(), fiber.now(), bytes);
    }
}

std::optional<BrokerId> ReplicaManager::preferred_read_replica(const Partition& partition,
                                                               const FetchParams& params,
                                                               const PartitionFetch& fetch) const {
    if (params.follower || !params.client_rack || params.client_rack->empty()) return std::nullopt;
    if (options_.config.replica_selector_class != config::ReplicaSelector::kRackAware) {
        return std::nullopt;
    }
    const LeaderState* leader = partition.leader_state();
    if (!leader) return std::nullopt;
    const auto rack_of = [this](BrokerId broker) {
        const metadata::BrokerRegistration* registration = image_.broker(broker);
        return registration ? registration->rack : std::nullopt;
    };
    std::vector<ReplicaView> followers;
    for (const RemoteReplica& remote : leader->remotes()) {
        if (!remote.end_offset() || !remote.log_start()) continue;
        if (!may_be_in_isr(remote.id(), std::nullopt)) continue;
        followers.push_back(
            {.broker = remote.id(),
             .rack = rack_of(remote.id()),
             .log_start = *remote.log_start(),
             .log_end = *remote.end_offset(),
             .in_sync = metadata::contains(leader->isr().committed(), remote.id())});
    }
    const ReplicaView self{.broker = options_.broker,
                           .rack = rack_of(options_.broker),
                           .log_start = partition.log()->log_start_offset(),
                           .log_end = partition.log()->log_end_offset(),
                           .in_sync = true};
    return select_replica_in_rack(*params.client_rack, fetch.fetch_offset, self, followers);
}

// --- Offsets.

ReplicaManager::Result<std::optional<log::TimestampedOffset>> ReplicaManager::list_offset(
    sim::Fiber& fiber, const TopicPartition& partition, const OffsetQuery& query) {
    const auto found = find(partition);
    if (!found) return sim::Failure(found.error());
    return (*found)->list_offset(fiber, query);
}

ReplicaManager::Result<std::optional<log::EpochEnd>> ReplicaManager::offset_for_leader_epoch(
    const TopicPartition& partition, std::optional<LeaderEpoch> current_leader_epoch,
    LeaderEpoch epoch) const {
    const auto found = find(partition);
    if (!found) return sim::Failure(found.error());
    return (*found)->offset_for_leader_epoch(current_leader_epoch, epoch);
}

std::vector<ReplicaManager::DeletedRecords> ReplicaManager::delete_records(
    sim::Fiber& fiber, const std::vector<RecordDeletion>& deletions, sim::Deadline deadline) {
    struct Waiting {
        std::size_t index;
        std::shared_ptr<Partition> partition;
        Offset start;
    };
    std::vector<DeletedRecords> results;
    std::vector<Waiting> waiting;
    for (const RecordDeletion& deletion : deletions) {
        auto partition = find(deletion.partition);
        const bool exists = partition || partition.error() != ErrorCode::kUnknownTopicOrPartition;
        if (exists && metadata::is_internal_topic(deletion.partition.topic)) {
            partition = sim::Failure(ErrorCode::kInvalidTopicException);
        }
        if (!partition) {
            results.push_back({.error = partition.error()});
            continue;
        }
        const auto start = (*partition)->delete_records(fiber, deletion.before);
        if (!start) {
            results.push_back({.error = start.error()});
            continue;
        }
        results.push_back(
            {.error = ErrorCode::kNone, .low_watermark = (*partition)->low_watermark()});
        waiting.push_back({results.size() - 1, *partition, *start});
    }
    for (const Waiting& each : waiting) {
        DeletedRecords& result = results[each.index];
        const auto deleted = each.partition->wait_until_deleted(fiber, each.start, deadline);
        if (deleted) {
            result.low_watermark = each.partition->low_watermark();
        } else {
            result.error = deleted.error();
            if (result.error != ErrorCode::kRequestTimedOut) result.low_watermark.reset();
        }
    }
    return results;
}

}  // namespace assize::model::replication
