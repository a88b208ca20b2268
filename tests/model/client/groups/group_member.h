#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/client/consumer.h"
#include "model/client/rebalance_listener.h"
#include "model/config/client_config.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "sim/fiber.h"
#include "sim/host.h"
#include "sim/network/address.h"
#include "sim/process.h"
#include "sim/time.h"

namespace assize::model::client {

using namespace sim::literals;

/// An application with a consumer in a group: it reports the calls of its listener, and the records
/// that it has read. Each incarnation has its own consumer.
class GroupMember final : public RebalanceListener {
public:
    struct Options {
        std::vector<std::string> topics = {"orders"};
        std::optional<std::string> pattern = std::nullopt;  // In place of topics.
        std::string commit = "none";                        // Or sync, async: after each poll().
        std::optional<PlantedBug> bug = std::nullopt;
    };
    using Say = std::function<void(const std::string&)>;

    GroupMember(std::string name, config::ConsumerConfig config, Options options,
                std::vector<sim::Address> bootstrap, Say say)
        : name_(std::move(name)),
          config_(std::move(config)),
          options_(std::move(options)),
          bootstrap_(std::move(bootstrap)),
          say_(std::move(say)) {}

    /// Runs its process until stop().
    void run(sim::Fiber& fiber);
    /// Closes the consumer.
    void stop() { stops_ = true; }
    /// Does not call poll() for this time.
    void stall(sim::Duration duration) { stalls_for_ = duration; }
    /// Changes the subscription.
    void subscribe(std::vector<std::string> topics) { new_topics_ = std::move(topics); }
    /// Returns the records read since the last call: "orders-0 [3, 5)".
    std::string take_read();
    /// The membership that a transaction would name now. Requires: live() is in progress.
    std::string group_metadata() const;

    void on_partitions_assigned(sim::Fiber&, const std::vector<TopicPartition>& some) override {
        tell("assigned", some);
    }
    void on_partitions_revoked(sim::Fiber&, const std::vector<TopicPartition>& some) override {
        tell("revoked", some);
    }
    void on_partitions_lost(sim::Fiber&, const std::vector<TopicPartition>& some) override {
        tell("lost", some);
    }

private:
    struct Read {
        std::int64_t begin;
        std::int64_t end;
    };

    void tell(const std::string& what, const std::vector<TopicPartition>& some) const;
    void poll(sim::Fiber& fiber, Consumer& consumer);
    void commit(sim::Fiber& fiber, Consumer& consumer);

    const std::string name_;
    const config::ConsumerConfig config_;
    const Options options_;
    const std::vector<sim::Address> bootstrap_;
    const Say say_;
    const Consumer* consumer_ = nullptr;  // Of the last life.
    bool stops_ = false;
    sim::Duration stalls_for_ = 0_s;
    std::optional<std::vector<std::string>> new_topics_;
    std::map<std::string, std::vector<Read>> read_;
};

}  // namespace assize::model::client
