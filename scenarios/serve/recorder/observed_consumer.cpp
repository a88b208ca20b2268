#include "scenarios/serve/recorder/observed_consumer.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "model/client/consumer/completed_fetch.h"
#include "scenarios/target/external_clients.h"
#include "scenarios/workloads/record_facts.h"

namespace assize::scenarios::serve {

void ObservedConsumer::on_fetched(model::BrokerId broker, const model::wire::FetchRequest& request,
                                  const model::wire::FetchResponse& response) {
    if (is_error(response.error_code)) return;
    if (request.session_epoch <= 0) asked_.erase({broker, request.session_id});
    Positions& asked = asked_[{broker, response.session_id}];
    for (const auto& topic : request.topics) {
        const std::string name = topics_.of(topic.topic, topic.topic_id);
        for (const auto& each : topic.partitions) {
            asked.insert_or_assign({name, each.partition}, model::Offset(each.fetch_offset));
        }
    }
    for (const auto& topic : response.responses) {
        const std::string name = topics_.of(topic.topic, topic.topic_id);
        if (!is_checked_topic(name)) continue;
        for (const auto& each : topic.partitions) {
            if (is_error(each.error_code) || !each.records || each.records->empty()) continue;
            const auto from = asked.find({name, each.partition_index});
            if (from != asked.end()) deliver(from->first, from->second, each);
        }
    }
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
    if (setup_.reads_committed && fetched.aborted_transactions) {
        for (const auto& each : *fetched.aborted_transactions) {
            aborted.push_back(
                {model::Offset(each.first_offset), model::ProducerId(each.producer_id)});
        }
    }
    model::client::CompletedFetch records(*fetched.records, from, std::nullopt, true, aborted);
    for (;;) {
        const auto some = records.take(kRecordsAtOnce);
        if (!some || some->empty()) break;
        for (const model::wire::Record& record : *some) {
            emit_delivered(incarnation_, partition, names_.labelled(partition, record));
        }
        delivered_ += std::ssize(*some);
    }
    next->second = records.position();
}

}  // namespace assize::scenarios::serve
