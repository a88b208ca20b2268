#include "scenarios/serve/recorder/observed_consumer.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "model/client/consumer/completed_fetch.h"
#include "scenarios/run/target/external_clients.h"
#include "scenarios/run/workloads/record_events.h"

namespace assize::scenarios::serve {

std::vector<FetchedRange> ObservedConsumer::on_fetched(model::BrokerId broker,
                                                       const model::wire::FetchRequest& request,
                                                       const model::wire::FetchResponse& response) {
    std::vector<FetchedRange> ranges;
    const auto add_range = [&](const auto& asked_at, model::Offset to) {
        if (!is_checked_topic(asked_at->first.topic) || asked_at->first.topic.empty()) return;
        ranges.push_back({to_string(asked_at->first), asked_at->second.value(), to.value(),
                          setup_.reads_committed});
    };
    if (is_error(response.error_code)) return ranges;
    if (request.session_epoch <= 0) asked_.erase({broker, request.session_id});
    Positions& asked = asked_[{broker, response.session_id}];
    for (const auto& topic : request.topics) {
        const std::string name = topics_.of(topic.topic, topic.topic_id);
        for (const auto& each : topic.partitions) {
            const model::Offset from(each.fetch_offset);
            last_asked_.insert_or_assign({name, each.partition}, from);
            add_range(asked.insert_or_assign({name, each.partition}, from).first, from);
        }
    }
    for (const auto& topic : response.responses) {
        const std::string name = topics_.of(topic.topic, topic.topic_id);
        if (!is_checked_topic(name)) continue;
        for (const auto& each : topic.partitions) {
            const auto from = asked.find({name, each.partition_index});
            if (from == asked.end()) continue;
            if (is_retriable(each.error_code)) {
                const std::int64_t at = from->second.value();
                ranges.push_back({to_string(from->first), at, at, setup_.reads_committed, true});
            }
            if (is_error(each.error_code) || !each.records || each.records->empty()) continue;
            const std::int64_t before = delivered_;
            deliver(from->first, from->second, each);
            add_range(from, next_.at(from->first));
            if (delivered_ > before)
                ranges.back().after_last_record = after_last_record_.at(from->first).value();
        }
    }
    return ranges;
}

void ObservedConsumer::deliver(const model::TopicPartition& partition, model::Offset from,
                               const model::wire::FetchResponse::Response::Partition& fetched) {
    constexpr std::size_t kRecordsAtOnce = 10'000;
    if (std::ranges::count(setup_.topics, partition.topic) == 0) {
        setup_.topics.push_back(partition.topic);
    }
    const auto [next, is_new] = next_.try_emplace(partition, from);
    if (is_new || next->second != from) emit_assigned(incarnation_, partition, from);

    std::vector<model::client::AbortedTransaction> aborted;
    if (setup_.reads_committed) aborted = model::client::aborted_in(fetched);
    model::client::CompletedFetch records(*fetched.records, from, std::nullopt, true, aborted);
    for (;;) {
        const auto some = records.take(kRecordsAtOnce);
        if (!some || some->empty()) break;
        for (const model::wire::Record& record : *some) {
            emit_delivered(incarnation_, partition, names_.labelled(partition, record));
        }
        delivered_ += std::ssize(*some);
        after_last_record_.insert_or_assign(partition,
                                            model::Offset(some->back().offset.value() + 1));
    }
    next->second = records.position();
}

std::optional<model::Offset> ObservedConsumer::read_up_to(const model::TopicPartition& partition,
                                                          model::Offset end) const {
    const auto next = next_.find(partition);
    if (next == next_.end() || next->second < end) return std::nullopt;
    const auto last = after_last_record_.find(partition);
    return last == after_last_record_.end() ? model::Offset(0) : last->second;
}

}  // namespace assize::scenarios::serve
