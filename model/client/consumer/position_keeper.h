#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "model/client/consumer/partition_state.h"
#include "model/client/metadata.h"
#include "model/config/client_config.h"
#include "model/rpc/client.h"
#include "model/types.h"
#include "model/wire/messages/list_offsets.h"
#include "model/wire/messages/offset_for_leader_epoch.h"
#include "sim/fiber.h"

namespace assize::model::client {

/// Requests the start or end offsets for partitions without a position from one broker, and
/// validates the positions of others. One fiber runs it.
/// Source: Kafka, OffsetFetcher; KIP-320.
class PositionKeeper {
public:
    PositionKeeper(BrokerId broker, const config::ConsumerConfig& config,
                   std::shared_ptr<rpc::Client> connection, Assignment& assignment,
                   Metadata& metadata)
        : broker_(broker),
          config_(config),
          connection_(std::move(connection)),
          assignment_(assignment),
          metadata_(metadata) {}

    void run(sim::Fiber& fiber);

private:
    struct Query {
        TopicPartition partition;
        std::uint64_t version;
    };
    using Queries = std::vector<Query>;  // In the order of their partitions.
    /// The last position up to which the leader's log equals the consumed records.
    struct Divergence {
        Offset offset;
        LeaderEpoch epoch;
    };

    Queries in_doubt(sim::Fiber& fiber, FetchState state) const;
    sim::Deadline next_retry(sim::Fiber& fiber) const;
    bool is_mine(const TopicPartitionState& state, FetchState wanted) const;
    TopicPartitionState* state_if_pending(const Queries& questions,
                                          const TopicPartition& partition) const;

    void reset(sim::Fiber& fiber, const Queries& questions);
    wire::ListOffsetsRequest list_offsets(const Queries& questions, sim::WallInstant now) const;
    void on_offset(sim::Fiber& fiber, TopicPartitionState& state,
                   const wire::ListOffsetsResponse::Topic::Partition& response);

    void validate(sim::Fiber& fiber, const Queries& questions);
    wire::OffsetForLeaderEpochRequest ends_of_epochs(const Queries& questions) const;
    void on_end_of_epoch(sim::Fiber& fiber, TopicPartitionState& state,
                         const wire::OffsetForLeaderEpochResponse::Topic::Partition& response);
    void on_truncation(sim::Fiber& fiber, TopicPartitionState& state,
                       std::optional<Divergence> divergence);

    void on_error(sim::Fiber& fiber, TopicPartitionState& state, wire::ErrorCode error);
    void on_no_response(sim::Fiber& fiber, const Queries& questions);

    const BrokerId broker_;
    const config::ConsumerConfig& config_;
    std::shared_ptr<rpc::Client> connection_;
    Assignment& assignment_;
    Metadata& metadata_;
};

}  // namespace assize::model::client
