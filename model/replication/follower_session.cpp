#include "model/replication/follower_session.h"

#include "model/replication/fetch_session.h"
#include "model/wire/topic_entry.h"

namespace assize::model::replication {

void FollowerSession::ask(const Wanted& wanted, wire::FetchRequest& request) {
    request.session_id = id_;
    request.session_epoch = epoch_;
    if (epoch_ == 0) known_.clear();
    auto known = known_.begin();
    const auto forget_next = [&] {
        wire::topic_in(request.forgotten_topics_data, known->first.first,
                       &wire::FetchRequest::ForgottenTopicsData::topic_id)
            .partitions.push_back(known->first.second);
        ++known;
    };
    for (const auto& [key, asked] : wanted) {
        while (known != known_.end() && known->first < key) forget_next();
        const bool is_known = known != known_.end() && known->first == key;
        if (!is_known || known->second != asked) {
            wire::topic_in(request.topics, key.first, &wire::FetchRequest::Topic::topic_id)
                .partitions.push_back(asked);
        }
        if (is_known) ++known;
    }
    while (known != known_.end()) forget_next();
    known_ = wanted;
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
