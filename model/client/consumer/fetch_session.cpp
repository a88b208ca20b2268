#include "model/client/consumer/fetch_session.h"

#include <limits>

#include "model/wire/topic_entry.h"

namespace assize::model::client {

namespace {

bool is_same_fetch(const FetchSessionHandler::Wanted& a, const FetchSessionHandler::Wanted& b) {
    return a.topic_id == b.topic_id && a.fetch_offset == b.fetch_offset &&
           a.leader_epoch == b.leader_epoch && a.bytes_max == b.bytes_max;
}

}  // namespace

void FetchSessionHandler::want(const TopicPartition& partition,
                               const std::optional<Wanted>& wanted) {
    const auto before = wanted_.find(partition);
    if (before == wanted_.end()) {
        if (!wanted) return;
        sent_.try_emplace(partition);
        wanted_.emplace(partition, *wanted);
        return;
    }
    sent_.try_emplace(partition, before->second);
    if (wanted) {
        before->second = *wanted;
    } else {
        wanted_.erase(before);
    }
}

void FetchSessionHandler::begin(wire::FetchRequest& request) {
    request.session_id = id_;
    request.session_epoch = epoch_;
    if (epoch_ == 0) {
        sent_.clear();
        for (const auto& [partition, wanted] : wanted_) add(request, partition, wanted);
    }
    for (const auto& [partition, sent] : sent_) {
        const Wanted* now = sim::lookup(wanted_, partition);
        if (now && (!sent || !is_same_fetch(*sent, *now))) add(request, partition, *now);
        if (sent && (!now || now->topic_id != sent->topic_id)) {
            forget(request, partition, sent->topic_id);
        }
    }
    sent_.clear();
}

bool FetchSessionHandler::on_response(const wire::FetchResponse& response) {
    if (response.error_code != wire::ErrorCode::kNone) {
        begin_anew();
        return false;
    }
    if (response.session_id == 0) {  // The broker has no session.
        begin_anew();
        return true;
    }
    id_ = response.session_id;
    epoch_ = epoch_ == std::numeric_limits<std::int32_t>::max() ? 1 : epoch_ + 1;
    return true;
}

void FetchSessionHandler::begin_anew() {
    id_ = 0;
    epoch_ = 0;
}

void FetchSessionHandler::add(wire::FetchRequest& request, const TopicPartition& partition,
                              const Wanted& wanted) {
    auto& topic =
        wire::topic_in(request.topics, partition.topic, &wire::FetchRequest::Topic::topic);
    topic.topic_id = wanted.topic_id;
    topic.partitions.push_back(
        {.partition = partition.partition,
         .current_leader_epoch = wanted.leader_epoch ? wanted.leader_epoch->value() : -1,
         .fetch_offset = wanted.fetch_offset.value(),
         .partition_max_bytes = wanted.bytes_max});
}

void FetchSessionHandler::forget(wire::FetchRequest& request, const TopicPartition& partition,
                                 const Uuid& topic_id) {
    auto& topic = wire::topic_in(request.forgotten_topics_data, topic_id,
                                 &wire::FetchRequest::ForgottenTopicsData::topic_id);
    topic.topic = partition.topic;
    topic.partitions.push_back(partition.partition);
}

}  // namespace assize::model::client
