#include "model/replication/follower_session.h"

#include "model/replication/fetch_session.h"
#include "model/wire/topic_entry.h"

namespace assize::model::replication {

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
