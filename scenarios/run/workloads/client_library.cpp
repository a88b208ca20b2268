#include "scenarios/run/workloads/client_library.h"

#include <utility>

#include "model/client/consumer.h"
#include "model/client/producer.h"

namespace assize::scenarios {

namespace {

using model::client::Offsets;

class SimulatedProducer final : public ProducerClient {
public:
    SimulatedProducer(sim::Fiber& fiber, const ProducerRecipe& recipe)
        : client_(fiber, recipe.bootstrap, recipe.config) {}

    std::optional<model::client::SendError> send(sim::Fiber& fiber,
                                                 const model::client::ProducerRecord& record,
                                                 model::client::SendCallback callback) override {
        const auto taken = client_.send(fiber, record, std::move(callback));
        return taken ? std::nullopt : std::optional(taken.error());
    }
    void flush(sim::Fiber& fiber) override { client_.flush(fiber); }
    std::vector<std::optional<model::LeaderEpoch>> leader_epochs(
        sim::Fiber&, const std::string& topic) override {
        std::vector<std::optional<model::LeaderEpoch>> epochs;
        if (const auto* leaders = client_.leaders_of(topic)) {
            for (const auto& leader : *leaders) epochs.push_back(leader.epoch);
        }
        return epochs;
    }
    std::optional<model::wire::ErrorCode> fatal_error() const override {
        return client_.fatal_error();
    }
    Result init_transactions(sim::Fiber& fiber) override {
        return client_.init_transactions(fiber);
    }
    Result begin_transaction(sim::Fiber& fiber) override {
        return client_.begin_transaction(fiber);
    }
    Result send_offsets(sim::Fiber& fiber, const Offsets& offsets,
                        const model::client::GroupMetadata& group) override {
        return client_.send_offsets_to_transaction(fiber, offsets, group);
    }
    Result end_transaction(sim::Fiber& fiber, bool commits) override {
        return commits ? client_.commit_transaction(fiber) : client_.abort_transaction(fiber);
    }

private:
    model::client::Producer client_;
};

class SimulatedConsumer final : public ConsumerClient {
public:
    SimulatedConsumer(sim::Fiber& fiber, const ConsumerRecipe& recipe)
        : client_(fiber, recipe.bootstrap, recipe.config, recipe.bug) {}

    void assign(sim::Fiber&, const std::vector<Partition>& all) override { client_.assign(all); }
    void subscribe(sim::Fiber&, const std::vector<std::string>& topics,
                   const std::optional<std::string>& pattern,
                   model::client::RebalanceListener& listener) override {
        if (pattern) return client_.subscribe_pattern(*pattern, &listener);
        client_.subscribe(topics, &listener);
    }
    std::vector<Partition> assignment() const override { return client_.assignment(); }
    void seek(sim::Fiber&, const Partition& partition,
              const model::client::OffsetAndMetadata& offset) override {
        client_.seek(partition, offset);
    }
    std::optional<model::Offset> position(sim::Fiber& fiber, const Partition& partition) override {
        return client_.position(fiber, partition, fiber.after(sim::Duration::zero()));
    }
    std::string committed_metadata(sim::Fiber&, const Partition& partition) override {
        return client_.committed_metadata(partition);
    }
    Result<std::vector<model::client::PartitionRecords>> poll(sim::Fiber& fiber,
                                                              sim::Duration timeout) override {
        return client_.poll(fiber, timeout);
    }
    Result<void> commit_sync(sim::Fiber& fiber, const Offsets& offsets) override {
        return client_.commit_sync(fiber, offsets);
    }
    void commit_async(sim::Fiber& fiber, const Offsets& offsets) override {
        client_.commit_async(fiber, offsets);
    }
    model::client::GroupMetadata group_metadata(sim::Fiber&) override {
        return client_.group_metadata();
    }
    void close(sim::Fiber& fiber) override { client_.close(fiber); }

private:
    model::client::Consumer client_;
};

struct SimulatedClients final : ClientLibrary {
    std::unique_ptr<ProducerClient> open(sim::Fiber& fiber, const ProducerRecipe& recipe) override {
        return std::make_unique<SimulatedProducer>(fiber, recipe);
    }
    std::unique_ptr<ConsumerClient> open(sim::Fiber& fiber, const ConsumerRecipe& recipe) override {
        return std::make_unique<SimulatedConsumer>(fiber, recipe);
    }
};

}  // namespace

ClientLibrary& simulated_clients() {
    static SimulatedClients stateless;
    return stateless;
}

}  // namespace assize::scenarios
