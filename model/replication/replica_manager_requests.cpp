#include <algorithm>
#include <limits>
#include <utility>

#include "model/delay.h"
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
bool has_log_start(ErrorCode rejection) {
    switch (rejection) {
        case ErrorCode::kUnknownTopicOrPartition:
        case ErrorCode::kNotLeaderOrFollower:
        case ErrorCode::kMessageTooLarge:
        case ErrorCode::kRecordListTooLarge:
        case ErrorCode::kCorruptMessage:
        case ErrorCode::kKafkaStorageError: return false;
        default: return true;
    }
}

AppendedPartition rejected_append(const Partition& partition, const log::AppendError& error) {
    AppendedPartition rejected{.error = error.code, .invalid_records = error.invalid_records};
    if (has_log_start(error.code) && partition.is_leader()) {
        rejected.log_start = partition.log()->log_start_offset();
    }
    return rejected;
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
        if (append.rejection != ErrorCode::kNone) {
            results.push_back({.error = append.rejection});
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
            results.push_back(rejected_append(**partition, appended.error()));
            continue;
        }
        results.push_back({.error = ErrorCode::kNone,
                           .base_offset = appended->info.first_offset,
                           .log_append_time_ms = appended->info.log_append_time_ms,
                           .log_start = appended->info.log_start_offset});
        if (options.acks == RequiredAcks::kAll) {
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
    FetchSet& set;
    std::int64_t bytes = 0;
    WaitingFiber waiting;

    PendingFetch(const FetchParams& fetch_params, FetchSet& partitions)
        : params(fetch_params), set(partitions) {
        set.begin_fetch(params);
    }
    ~PendingFetch() { set.end_fetch(); }

    struct Limit {
        std::int32_t bytes = 0;
        log::MinOneMessage min_one_message = log::MinOneMessage::kNo;
    };
    /// Returns the limits of the next read, given the results so far.
    Limit limit(const FetchSet::Entry& entry) const {
        // As in Kafka, a negative max_bytes is an error of the first partition alone.
        const bool is_rejected = params.max_bytes < 0 && set.active().begin()->second == &entry;
        const std::int64_t left =
            is_rejected ? -1 : std::max<std::int64_t>(params.max_bytes - bytes, 0);
        return {static_cast<std::int32_t>(std::min<std::int64_t>(left, entry.fetch.max_bytes)),
                bytes == 0 ? log::MinOneMessage::kYes : log::MinOneMessage::kNo};
    }
    /// Stores a result. Returns true if the response must be sent at once.
    bool take(FetchSet::Entry& entry, FetchedPartition result) {
        bytes += result.size_read - entry.found.size_read;
        entry.found = std::move(result);
        const FetchedPartition& now = entry.found;
        return now.error != ErrorCode::kNone || now.diverging_epoch || now.preferred_read_replica;
    }
    void watch(FetchSet::Entry& entry) {
        if (!entry.replica) return;
        set.watch(entry);
        // New records or a role change may have come while other partitions were read.
        const bool moved = entry.replica->visible_end(params.isolation) > entry.watch->beyond();
        if (moved || entry.replica->rejects(params, entry.fetch)) entry.watch->wake();
    }
};

void ReplicaManager::fetch(sim::Fiber& fiber, const FetchParams& params, FetchSet& partitions) {
    // These results depend on more than the partition.
    const bool is_throttled = params.follower && throttles_.leader.has_replicas();
    if (is_throttled || selects_replica(params) || params.max_bytes < 0) partitions.activate_all();
    PendingFetch fetch(params, partitions);
    if (!fetch_all(fiber, fetch)) wait_for_more(fiber, fetch);
    if (params.follower) record_traffic(fiber, fetch);
    if (!has_zookeeper()) return;
    // A replica whose id has left the cache during the wait must not become idle.
    for (const auto& [rank, entry] : partitions.active()) {
        if (!find(*entry, params.topics_named)) entry->read_from.reset();
    }
}

void ReplicaManager::wait_for_more(sim::Fiber& fiber, PendingFetch& fetch) {
    const sim::Deadline deadline = fiber.after(fetch.params.max_wait);
    fetch.set.begin_wait(fetch.waiting, ++last_turn_);
    for (const auto& [rank, entry] : fetch.set.active()) fetch.watch(*entry);
    for (;;) {
        const std::vector<std::size_t> woken = fetch.waiting.wait(fiber, deadline);
        delay_at(fiber, DelayPoint::kFetchPurgatory);
        if (woken.empty() || fetch_again(fiber, fetch, woken)) break;
        for (const std::size_t rank : woken) fetch.watch(*fetch.set.active().at(rank));
    }
    fetch_final_read(fiber, fetch);
}

bool ReplicaManager::fetch_all(sim::Fiber& fiber, PendingFetch& fetch) {
    const FetchParams& params = fetch.params;
    bool respond_at_once = params.max_wait <= sim::Duration::zero();
    bool knows_any = fetch.set.has_idle();
    for (const auto& [rank, active] : fetch.set.active()) {
        FetchSet::Entry& entry = *active;
        fetch.set.pass(rank, fiber.wall_time());
        auto partition = find(entry, params.topics_named);
        entry.found = {.error = partition ? ErrorCode::kNone : partition.error()};
        entry.replica = partition ? *std::move(partition) : nullptr;
        entry.read_from = entry.replica;
        if (!entry.replica) {
            FetchedPartition& found = entry.found;
            found.is_known = entry.rejection == ErrorCode::kNone &&
                             found.error != ErrorCode::kUnknownTopicOrPartition &&
                             found.error != ErrorCode::kUnknownTopicId;
            // An unknown partition does not end the wait for the others.
            respond_at_once |= found.is_known;
            knows_any |= found.is_known;
            continue;
        }
        knows_any = true;
        Partition& replica = *entry.replica;
        const auto preferred = preferred_read_replica(replica, params, entry.fetch);
        PendingFetch::Limit limit;
        if (!preferred && !holds_back(fiber, replica, params)) limit = fetch.limit(entry);
        auto found = replica.fetch(fiber, params, entry.fetch, limit.bytes, limit.min_one_message);
        if (found.error == ErrorCode::kNone) found.preferred_read_replica = preferred;
        respond_at_once |= fetch.take(entry, std::move(found));
    }
    fetch.set.pass(std::numeric_limits<std::size_t>::max(), fiber.wall_time());
    return respond_at_once || !knows_any || fetch.bytes >= params.min_bytes;
}

ReplicaManager::Result<std::shared_ptr<Partition>> ReplicaManager::find(
    const FetchSet::Entry& asked, TopicsNamed named) const {
    if (asked.rejection != ErrorCode::kNone) return sim::Failure(asked.rejection);
    if (named == TopicsNamed::kByName) return find(asked.name, asked.key.partition);
    auto found = find(asked.key.topic_id, asked.key.partition);
    if (found || found.error() != ErrorCode::kUnknownTopicId || asked.name.empty()) return found;
    const metadata::TopicImage* namesake = image_.topics.find(asked.name);
    return sim::Failure(namesake && namesake->partition(asked.key.partition)
                            ? ErrorCode::kInconsistentTopicId
                            : ErrorCode::kUnknownTopicOrPartition);
}

bool ReplicaManager::fetch_again(sim::Fiber& fiber, PendingFetch& fetch,
                                 const std::vector<std::size_t>& woken) {
    bool respond_at_once = false;
    for (const std::size_t rank : woken) {
        FetchSet::Entry& entry = *fetch.set.active().at(rank);
        fetch.bytes -= std::exchange(entry.found.size_read, 0);
        entry.found.records = {};
        respond_at_once |= fetch.take(entry, read_again(fiber, fetch, entry));
    }
    return respond_at_once || fetch.bytes >= fetch.params.min_bytes;
}

void ReplicaManager::fetch_final_read(sim::Fiber& fiber, PendingFetch& fetch) {
    for (const auto& [rank, entry] : fetch.set.active()) {
        const FetchedPartition& found = entry->found;
        if (found.error != ErrorCode::kNone || !found.records.empty() || found.diverging_epoch) {
            continue;
        }
        fetch.take(*entry, read_again(fiber, fetch, *entry));
    }
}

FetchedPartition ReplicaManager::read_again(sim::Fiber& fiber, const PendingFetch& fetch,
                                            const FetchSet::Entry& entry) {
    Partition& partition = *entry.replica;
    PendingFetch::Limit limit;
    if (!holds_back(fiber, partition, fetch.params)) limit = fetch.limit(entry);
    return partition.read(fiber, fetch.params, entry.fetch, limit.bytes, limit.min_one_message);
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
    for (const auto& [rank, entry] : fetch.set.active()) {
        const auto bytes = static_cast<std::int64_t>(entry->found.records.size());
        if (bytes > 0) throttles_.leader.record(entry->replica->partition(), fiber.now(), bytes);
    }
}

bool ReplicaManager::selects_replica(const FetchParams& params) const {
    return !params.follower && params.client_rack && !params.client_rack->empty() &&
           options_.config.replica_selector_class == config::ReplicaSelector::kRackAware;
}

std::optional<BrokerId> ReplicaManager::preferred_read_replica(const Partition& partition,
                                                               const FetchParams& params,
                                                               const PartitionFetch& fetch) const {
    if (!selects_replica(params)) return std::nullopt;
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
    const auto found = TRY(find(partition));
    return found->list_offset(fiber, query);
}

ReplicaManager::Result<std::optional<log::EpochEnd>> ReplicaManager::offset_for_leader_epoch(
    const TopicPartition& partition, std::optional<LeaderEpoch> current_leader_epoch,
    LeaderEpoch epoch) const {
    const auto found = TRY(find(partition));
    return found->offset_for_leader_epoch(current_leader_epoch, epoch);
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
