#include "model/replication/fetch_session.h"

#include <limits>

#include "model/wire/topic_entry.h"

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

bool is_from_follower(const wire::FetchRequest& request, std::int16_t version) {
    return (version >= 15 ? request.replica_state.replica_id : request.replica_id) >= 0;
}

/// Adds the partitions of a request. One that is listed again keeps its place, with the new fetch.
void put_asked(FetchSet& partitions, const wire::FetchRequest& request, bool is_follower) {
    for (const auto& topic : request.topics) {
        for (const auto& asked : topic.partitions) {
            FetchSet::Entry& entry = partitions.put({asked.partition, topic.topic_id, topic.topic});
            const auto epoch = known<LeaderEpoch>(asked.current_leader_epoch);
            // The follower may have ignored responses for another leader epoch.
            if (is_follower && entry.fetch.current_leader_epoch != epoch) {
                entry.high_watermark.reset();
            }
            entry.fetch = {.fetch_offset = Offset(asked.fetch_offset),
                           .max_bytes = asked.partition_max_bytes,
                           .current_leader_epoch = epoch,
                           .last_fetched_epoch = known<LeaderEpoch>(asked.last_fetched_epoch),
                           .log_start = known<Offset>(asked.log_start_offset)};
        }
    }
}

FetchSessionCache::Context without_session(const wire::FetchRequest& request) {
    auto partitions = std::make_shared<FetchSet>();
    put_asked(*partitions, request, false);
    return {.session = nullptr, .is_full = true, .partitions = std::move(partitions)};
}

/// Applies an incremental request to its session.
void update(FetchSession& session, const wire::FetchRequest& request) {
    // An earlier request that is not answered yet keeps the old set.
    if (session.partitions.use_count() > 1) {
        session.partitions = std::make_shared<FetchSet>(*session.partitions);
    }
    put_asked(*session.partitions, request, session.is_follower);
    for (const auto& topic : request.forgotten_topics_data) {
        for (const std::int32_t partition : topic.partitions) {
            session.partitions->forget({partition, topic.topic_id, topic.topic});
        }
    }
}

}  // namespace

std::int32_t next_session_epoch(std::int32_t epoch) {
    return epoch == std::numeric_limits<std::int32_t>::max() ? 1 : epoch + 1;
}

sim::Result<FetchSessionCache::Context, ErrorCode> FetchSessionCache::begin(
    const wire::FetchRequest& request, std::int16_t version, sim::MonotonicInstant now) {
    const bool by_topic_id = version >= kFirstVersionWithTopicIds;
    if (request.session_epoch == kInitialEpoch || request.session_epoch == kFinalEpoch) {
        sessions_.erase(request.session_id);
        Context context = without_session(request);
        if (request.session_epoch == kInitialEpoch &&
            make_room(is_from_follower(request, version), now)) {
            context.session =
                create(context.partitions, is_from_follower(request, version), by_topic_id, now);
            context.next_epoch = context.session->next_epoch;
        }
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
    if (session.partitions->empty()) {  // As in Kafka, this closes the session.
        sessions_.erase(found);
        return without_session(request);
    }
    return Context{.session = found->second,
                   .is_full = false,
                   .partitions = session.partitions,
                   .next_epoch = session.next_epoch};
}

std::shared_ptr<FetchSession> FetchSessionCache::create(std::shared_ptr<FetchSet> partitions,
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

void FollowerSession::ask(const Changes& changes, wire::FetchRequest& request) {
    request.session_id = id_;
    request.session_epoch = epoch_;
    const auto list = [&](const Key& key, const Asked& asked) {
        wire::topic_in(request.topics, key.first, &wire::FetchRequest::Topic::topic_id)
            .partitions.push_back(asked);
    };
    const bool is_full = epoch_ == 0;
    for (const auto& [key, asked] : changes) {
        if (asked) {
            const auto [known, is_new] = known_.try_emplace(key, *asked);
            if (!is_full && (is_new || known->second != *asked)) list(key, *asked);
            known->second = *asked;
        } else if (known_.erase(key) > 0 && !is_full) {
            wire::topic_in(request.forgotten_topics_data, key.first,
                           &wire::FetchRequest::ForgottenTopicsData::topic_id)
                .partitions.push_back(key.second);
        }
    }
    if (!is_full) return;
    for (const auto& [key, asked] : known_) list(key, asked);
}

bool FollowerSession::on_response(const wire::FetchResponse& response) {
    if (response.error_code != wire::ErrorCode::kNone) {
        // The broker does not know the session, or its state differs: begins a new one, and closes
        // the old one if it exists.
        if (response.error_code == wire::ErrorCode::kFetchSessionIdNotFound) id_ = 0;
        epoch_ = 0;
        return false;
    }
    id_ = response.session_id;
    epoch_ = id_ == 0 ? 0 : next_session_epoch(epoch_);
    return true;
}

void FollowerSession::on_failure() {
    epoch_ = 0;
}

}  // namespace assize::model::replication
