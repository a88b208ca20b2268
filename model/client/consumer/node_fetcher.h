#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "model/client/consumer/fetch_session.h"
#include "model/client/consumer/partition_state.h"
#include "model/client/metadata.h"
#include "model/config/client_config.h"
#include "model/rpc/client.h"
#include "model/types.h"
#include "model/wire/messages/fetch.h"
#include "sim/fiber.h"
#include "sim/time.h"

namespace assize::model::client {

/// Fetches the partitions of a consumer from one broker, which is their leader or preferred read
/// replica: one request at a time, and none for a partition with records that were not polled yet.
/// One fiber runs it.
/// Source: Kafka, AbstractFetch and FetchCollector. Departs: does not fetch partitions of a topic
/// unknown to the brokers; Kafka sends requests for them without a backoff.
class NodeFetcher {
public:
    NodeFetcher(BrokerId broker, const config::ConsumerConfig& config,
                std::shared_ptr<rpc::Client> connection, Assignment& assignment, Metadata& metadata)
        : broker_(broker),
          config_(config),
          connection_(std::move(connection)),
          assignment_(assignment),
          metadata_(metadata),
          changed_(assignment.changes.by_broker[broker]) {}

    void run(sim::Fiber& fiber);

private:
    using PartitionResponse = wire::FetchResponse::Response::Partition;

    /// Applies the changes of partitions to the session. Returns true if a fetch can be sent.
    bool update_session(sim::MonotonicInstant now);
    void note_new_topic_ids();
    std::optional<FetchSessionHandler::Wanted> wanted(const TopicPartitionState& state,
                                                      sim::MonotonicInstant now);
    sim::Deadline next_retry(sim::Fiber& fiber) const;
    wire::FetchRequest request();
    void on_response(sim::Fiber& fiber, const wire::FetchResponse& response);
    void on_no_response();
    void on_partition(sim::Fiber& fiber, TopicPartitionState& state,
                      const PartitionResponse& response);
    void on_error(sim::Fiber& fiber, TopicPartitionState& state, const PartitionResponse& response);
    void on_out_of_range(sim::Fiber& fiber, TopicPartitionState& state);

    const BrokerId broker_;
    const config::ConsumerConfig& config_;
    std::shared_ptr<rpc::Client> connection_;
    Assignment& assignment_;
    Metadata& metadata_;
    FetchSessionHandler session_;
    std::set<TopicPartition>& changed_;
    /// The ids that the session has for topics, as of `metadata_version_`.
    std::map<std::string, std::optional<Uuid>> topic_ids_;
    std::uint64_t metadata_version_ = 0;
};

}  // namespace assize::model::client
