#pragma once

// The clients that the simulated applications use. They are either the model's clients or Kafka's
// own (see scenarios/kafka/clients/). The functions are documented in model::client::Producer and
// model::client::Consumer.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/client/consumer/record.h"
#include "model/client/offsets.h"
#include "model/client/producer/record.h"
#include "model/client/producer/transaction_errors.h"
#include "model/client/rebalance_listener.h"
#include "model/config/client_config.h"
#include "sim/network/address.h"

namespace assize::scenarios {

/// Requires: The fiber that has opened the client also destroys it.
class ProducerClient {
public:
    using Result = model::client::TransactionCallResult;
    virtual ~ProducerClient() = default;

    /// Returns the error if the producer rejects the record. The callback is then not called.
    virtual std::optional<model::client::SendError> send(
        sim::Fiber& fiber, const model::client::ProducerRecord& record,
        model::client::SendCallback callback) = 0;
    virtual void flush(sim::Fiber& fiber) = 0;
    /// Returns the leader epoch that the producer knows for each partition of the topic.
    virtual std::vector<std::optional<model::LeaderEpoch>> leader_epochs(
        sim::Fiber& fiber, const std::string& topic) = 0;
    virtual std::optional<model::wire::ErrorCode> fatal_error() const = 0;

    virtual Result init_transactions(sim::Fiber& fiber) = 0;
    virtual Result begin_transaction(sim::Fiber& fiber) = 0;
    virtual Result send_offsets(sim::Fiber& fiber, const model::client::Offsets& offsets,
                                const model::client::GroupMetadata& group) = 0;
    virtual Result end_transaction(sim::Fiber& fiber, bool commits) = 0;
};

/// Requires: The fiber that has opened the client also destroys it.
class ConsumerClient {
public:
    using Partition = model::TopicPartition;
    template <class Value>
    using Result = sim::Result<Value, model::client::ConsumerError>;
    virtual ~ConsumerClient() = default;

    virtual void assign(sim::Fiber& fiber, const std::vector<Partition>& partitions) = 0;
    /// Subscribes to the pattern if there is one, and to the topics otherwise.
    virtual void subscribe(sim::Fiber& fiber, const std::vector<std::string>& topics,
                           const std::optional<std::string>& pattern,
                           model::client::RebalanceListener& listener) = 0;
    virtual std::vector<Partition> assignment() const = 0;
    virtual void seek(sim::Fiber& fiber, const Partition& partition,
                      const model::client::OffsetAndMetadata& offset) = 0;
    /// Does not wait for a position.
    virtual std::optional<model::Offset> position(sim::Fiber& fiber,
                                                  const Partition& partition) = 0;
    virtual std::string committed_metadata(sim::Fiber& fiber, const Partition& partition) = 0;
    virtual Result<std::vector<model::client::PartitionRecords>> poll(sim::Fiber& fiber,
                                                                      sim::Duration timeout) = 0;
    virtual Result<void> commit_sync(sim::Fiber& fiber, const model::client::Offsets& offsets) = 0;
    virtual void commit_async(sim::Fiber& fiber, const model::client::Offsets& offsets) = 0;
    virtual model::client::GroupMetadata group_metadata(sim::Fiber& fiber) = 0;
    virtual void close(sim::Fiber& fiber) = 0;
};

class ClientLibrary;

/// Everything that an application needs to open a client.
template <class Config>
struct ClientRecipe {
    ClientLibrary& library;
    std::vector<sim::Address> bootstrap;
    model::config::Settings settings;  // As the plan gives them.
    Config config;                     // The parsed settings.
    std::optional<model::PlantedBug> bug;
};
using ProducerRecipe = ClientRecipe<model::config::ProducerConfig>;
using ConsumerRecipe = ClientRecipe<model::config::ConsumerConfig>;

class ClientLibrary {
public:
    /// A process has at most one producer and one consumer at a time.
    virtual std::unique_ptr<ProducerClient> open(sim::Fiber& fiber,
                                                 const ProducerRecipe& recipe) = 0;
    virtual std::unique_ptr<ConsumerClient> open(sim::Fiber& fiber,
                                                 const ConsumerRecipe& recipe) = 0;

protected:
    ~ClientLibrary() = default;
};

/// Returns the library of the model's clients.
ClientLibrary& simulated_clients();

}  // namespace assize::scenarios
