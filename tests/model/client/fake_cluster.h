#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/log/producer_states.h"
#include "model/rpc/resolve.h"
#include "model/rpc/server.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/messages/list_offsets.h"
#include "model/wire/messages/metadata.h"
#include "model/wire/messages/offset_for_leader_epoch.h"
#include "model/wire/messages/produce.h"
#include "sim/network/network.h"
#include "sim/simulation.h"

namespace assize::model::client {

using namespace sim::literals;

/// Simple brokers for tests of clients: they share one memory, do not replicate, and can return any
/// response. Broker n is on host n, and clients are on host 0.
class FakeCluster {
public:
    struct Batch {
        wire::Bytes bytes;
        Offset begin;
        Offset end;
        std::int64_t timestamp_ms;  // The greatest.
    };
    struct Partition {
        std::int32_t leader = 1;
        std::int32_t leader_epoch = 0;
        std::vector<Batch> log = {};
        Offset start{0};
        Offset end{0};
        std::map<std::int32_t, std::int64_t> epoch_ends = {};  // Of epochs that are over.
        log::ProducerStates producers = {};
    };
    /// Effect on the next produce request, besides or instead of the append.
    struct Produce {
        wire::ErrorCode error = wire::ErrorCode::kNone;
        bool append = true;
        bool close = false;  // The connection, without an answer.
        sim::Duration delay = 0_s;
    };

    explicit FakeCluster(std::int32_t brokers, std::uint64_t seed = 1);

    /// Creates a topic; replaces an existing one by a topic with a new id.
    void add_topic(const std::string& topic, std::int32_t partitions);
    Partition& partition(const std::string& topic, std::int32_t index = 0) {
        return topics_.at(topic).partitions.at(static_cast<std::size_t>(index));
    }
    /// Returns all values in a partition, in the order of offsets.
    std::vector<std::string> values(const std::string& topic, std::int32_t index = 0) const;
    /// `timestamp`: since the start of the wall clocks.
    void append(const std::string& topic, std::int32_t index, const std::string& value,
                sim::Duration timestamp = 1_ms);
    void append_batch(Partition& partition, wire::Bytes bytes);

    std::vector<sim::Address> bootstrap() const { return {{sim::HostId(1), rpc::kBrokerPort}}; }
    sim::Process& run_client(sim::FiberBody body) {
        return client_host.start("client", std::move(body));
    }
    sim::Process& broker(std::int32_t id) { return *brokers_.at(id); }

    sim::Simulation sim;
    sim::Host& client_host;
    using Responder =
        std::function<rpc::HandlerResult(sim::Fiber&, const rpc::RequestContext&, wire::Reader&)>;
    /// Handles requests about groups, if a test needs them: see fake_coordinator.h.
    Responder groups;
    /// Handles requests about transactions, if a test needs them: see fake_transactions.h.
    /// Without it idempotent producers get the producer ids 1, 2, 3...
    Responder transactions;
    std::int64_t producer_ids = 0;                  // Given out so far.
    std::deque<Produce> produce_script;             // For the requests to come, in order.
    std::deque<wire::ErrorCode> fetch_script;       // Errors for the fetches to come.
    std::vector<std::size_t> produced_batch_sizes;  // Records in each batch that came.
    std::optional<wire::ErrorCode> topic_error;     // For all topics in Metadata responses.
    std::size_t produce_requests = 0;
    std::size_t produce_requests_at_once = 0;  // The most that were in flight.
    std::size_t metadata_requests = 0;
    std::vector<sim::Instant> metadata_requested_at;
    std::size_t fetch_requests = 0;
    std::size_t fetched_partitions = 0;  // That requests named.

private:
    struct Topic {
        Uuid id;
        std::vector<Partition> partitions = {};
    };

    const std::string* name_of(const Uuid& id) const;
    template <class Response, class PartitionResponse>
    void name_leader(const Partition& partition, Response& response,
                     PartitionResponse& reported) const;
    rpc::HandlerResult respond(sim::Fiber& fiber, std::int32_t broker,
                               const rpc::RequestContext& context, wire::Reader& body);
    wire::MetadataResponse on_metadata(const wire::MetadataRequest& request) const;
    rpc::HandlerResult on_produce(sim::Fiber& fiber, std::int32_t broker,
                                  const rpc::RequestContext& context,
                                  const wire::ProduceRequest& request);
    sim::Result<Offset, wire::ErrorCode> produce(std::int32_t broker, Partition& partition,
                                                 const wire::Bytes& bytes);
    wire::FetchResponse on_fetch(sim::Fiber& fiber, std::int32_t broker,
                                 const wire::FetchRequest& request);
    static std::int64_t offset_at(const Partition& partition, std::int64_t timestamp);
    wire::ListOffsetsResponse on_list_offsets(const wire::ListOffsetsRequest& request) const;
    wire::OffsetForLeaderEpochResponse on_epochs(
        const wire::OffsetForLeaderEpochRequest& request) const;

    std::map<std::string, Topic> topics_;
    std::uint64_t topics_made_ = 0;
    std::map<std::int32_t, sim::Process*> brokers_;
    std::size_t producing_ = 0;
};

}  // namespace assize::model::client
