#include "model/replication/fetch_session.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <limits>
#include <tuple>

namespace assize::model::replication {

using wire::ErrorCode;

namespace {

constexpr std::int32_t kInitialEpoch = 0;
constexpr std::int32_t kFinalEpoch = -1;
constexpr std::int16_t kFirstVersionWithTopicIds = 13;
/// Idle time after which another session may replace this one.
constexpr sim::Duration kEvictionTime = sim::Duration::seconds(120);

template <class T>
std::optional<T> known(typename T::rep value) {
    return value >= 0 ? std::optional(T(value)) : std::nullopt;
}

SessionPartition asked(const wire::FetchRequest::Topic& topic,
                       const wire::FetchRequest::Topic::Partition& partition) {
    return {.topic = topic.topic,
            .topic_id = topic.topic_id,
            .partition = partition.partition,
            .fetch = {.fetch_offset = Offset(partition.fetch_offset),
                      .max_bytes = partition.partition_max_bytes,
                      .current_leader_epoch = known<LeaderEpoch>(partition.current_leader_epoch),
                      .last_fetched_epoch = known<LeaderEpoch>(partition.last_fetched_epoch),
                      .log_start = known<Offset>(partition.log_start_offset)}};
}

/// Merges entries of the same partition: keeps the place of the first and the fetch of the last.
void merge_repeated(std::vector<SessionPartition>& partitions) {
    using Key = std::tuple<const Uuid&, const std::string&, std::int32_t>;
    std::map<Key, std::size_t> places;
    std::vector<std::size_t> repeated;
    for (std::size_t index = 0; index < partitions.size(); ++index) {
        const SessionPartition& each = partitions[index];
        const auto [place, is_new] =
            places.emplace(Key(each.topic_id, each.topic, each.partition), index);
        if (is_new) continue;
        partitions[place->second].fetch = each.fetch;
        repeated.push_back(index);
    }
    for (auto index = repeated.rbegin(); index != repeated.rend(); ++index) {
        partitions.erase(partitions.begin() + static_cast<std::ptrdiff_t>(*index));
    }
}

std::vector<SessionPartition> asked(const wire::FetchRequest& request) {
    std::vector<SessionPartition> all;
    for (const auto& topic : request.topics) {
        for (const auto& partition : topic.partitions) all.push_back(asked(topic, partition));
    }
    if (all.size() > 1) merge_repeated(all);
    return all;
}

bool is_from_follower(const wire::FetchRequest& request, std::int16_t version) {
    return (version >= 15 ? request.replica_state.replica_id : request.replica_id) >= 0;
}

void forget(std::vector<SessionPartition>& partitions,
            const wire::FetchRequest::ForgottenTopicsData& forgotten) {
    std::erase_if(partitions, [&](const SessionPartition& known) {
        return known.topic == forgotten.topic && known.topic_id == forgotten.topic_id &&
               std::ranges::find(forgotten.partitions, known.partition) !=
                   forgotten.partitions.end();
    });
}

/// Applies an incremental request to its session.
void update(FetchSession& session, const wire::FetchRequest& request) {
    std::vector<SessionPartition>& partitions = session.partitions;
    for (const auto& topic : request.topics) {
        for (const auto& partition : topic.partitions) {
            SessionPartition now = asked(topic, partition);
            const auto known = std::ranges::find_if(
                partitions, [&](const SessionPartition& each) { return each.is_same_as(now); });
            if (known == partitions.end()) {
                partitions.push_back(std::move(now));
                continue;
            }
            // The follower may have ignored responses for another leader epoch.
            if (session.is_follower &&
                known->fetch.current_leader_epoch != now.fetch.current_leader_epoch) {
                known->high_watermark.reset();
            }
            known->fetch = now.fetch;
        }
    }
    for (const auto& forgotten : request.forgotten_topics_data) forget(partitions, forgotten);
}

}  // namespace

void FetchSession::remember(std::vector<SessionPartition> answered,
                            const std::vector<bool>& goes_last) {
    partitions.clear();
    for (const bool last : {false, true}) {
        for (std::size_t index = 0; index < answered.size(); ++index) {
            if (goes_last[index] == last) partitions.push_back(std::move(answered[index]));
        }
    }
}

std::int32_t next_session_epoch(std::int32_t epoch) {
    return epoch == std::numeric_limits<std::int32_t>::max() ? 1 : epoch + 1;
}

sim::Result<FetchSessionCache::Context, ErrorCode> FetchSessionCache::begin(
    const wire::FetchRequest& request, std::int16_t version, sim::MonotonicInstant now) {
    const bool by_topic_id = version >= kFirstVersionWithTopicIds;
    if (request.session_epoch == kInitialEpoch || request.session_epoch == kFinalEpoch) {
        sessions_.erase(request.session_id);
        Context context{.session = nullptr, .is_full = true};
        auto partitions = asked(request);
        if (request.session_epoch == kInitialEpoch &&
            make_room(is_from_follower(request, version), now)) {
            context.session =
                create(partitions, is_from_follower(request, version), by_topic_id, now);
            context.next_epoch = context.session->next_epoch;
        }
        context.partitions = std::move(partitions);
        return context;
    }
    const auto found = sessions_.find(request.session_id);
    if (found == sessions_.end()) return sim::Failure(ErrorCode::kFetchSessionIdNotFound);
    FetchSession& session = *found->second;
    if (session.next_epoch != request.session_epoch) {
        return sim::Failure(ErrorCode::kInvalidFetchSessionEpoch);
    }
    if (session.by_topic_id != by_topic_id) {
        return sim::Failure(ErrorCode::kFetchSessionTopicIdError);
    }
    session.next_epoch = next_session_epoch(session.next_epoch);
    session.used_at = now;
    update(session, request);
    if (session.partitions.empty()) {  // As in Kafka, this closes the session.
        sessions_.erase(found);
        return Context{.session = nullptr, .is_full = true, .partitions = asked(request)};
    }
    return Context{.session = found->second,
                   .is_full = false,
                   .partitions = session.partitions,
                   .next_epoch = session.next_epoch};
}

std::shared_ptr<FetchSession> FetchSessionCache::create(std::vector<SessionPartition> partitions,
                                                        bool is_follower, bool by_topic_id,
                                                        sim::MonotonicInstant now) {
    std::int32_t id = 0;
    do {
        id =
            static_cast<std::int32_t>(random_.between(1, std::numeric_limits<std::int32_t>::max()));
    } while (sessions_.contains(id));
    auto session =
        std::make_shared<FetchSession>(FetchSession{.id = id,
                                                    .next_epoch = next_session_epoch(kInitialEpoch),
                                                    .by_topic_id = by_topic_id,
                                                    .is_follower = is_follower,
                                                    .used_at = now,
                                                    .partitions = std::move(partitions)});
    sessions_.emplace(id, session);
    return session;
}

bool FetchSessionCache::make_room(bool for_follower, sim::MonotonicInstant now) {
    if (sessions_.size() < slots_) return true;
    // Sessions of followers may replace those of consumers at once, and others after an idle time.
    auto oldest = sessions_.end();
    for (auto at = sessions_.begin(); at != sessions_.end(); ++at) {
        const FetchSession& session = *at->second;
        const bool may_go =
            now - session.used_at > kEvictionTime || (for_follower && !session.is_follower);
        if (!may_go) continue;
        if (oldest == sessions_.end() || session.used_at < oldest->second->used_at) oldest = at;
    }
    if (oldest == sessions_.end()) return false;
    sessions_.erase(oldest);
    return true;
}

}  // namespace assize::model::replication
