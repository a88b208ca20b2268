#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/events.h"

namespace assize::checkers {

/// The transactions of ZooKeeper's server 1, told by hand. Versions count by themselves.
class ScriptedZnodes {
public:
    using Brokers = std::vector<std::int32_t>;
    static constexpr const char* kTopic = "/brokers/topics/orders";
    static constexpr const char* kState = "/brokers/topics/orders/partitions/0/state";

    /// `tell` emits any event.
    template <class Tell>
    explicit ScriptedZnodes(Tell tell) : changed_(tell), closed_(tell), applied_(tell) {}

    /// Adds the creation or change of a znode to the next transaction.
    ScriptedZnodes& put(const std::string& path, std::string data = "", std::int64_t owner = 0) {
        const auto [znode, is_new] = znodes_.try_emplace(path, 0, owner);
        if (!is_new) znode->second.first += 1;
        changed_({1, zxid + 1, 0, is_new ? "create" : "setData", path, std::move(data),
                  znode->second.first, znode->second.second});
        return *this;
    }
    ScriptedZnodes& remove(const std::string& path) {
        const auto [version, owner] = znodes_.extract(path).mapped();
        changed_({1, zxid + 1, 0, "delete", path, std::nullopt, version, owner});
        return *this;
    }
    void commit(std::int64_t session, std::int32_t xid = 1, std::string_view error = "OK",
                std::string_view op = "multi") {
        applied_({1, zxid += 1, session, xid, op, error, 0});
    }
    void open(std::int64_t session) { commit(session, 0, "OK", "createSession"); }
    void expire(std::int64_t session) {
        closed_({1, zxid + 1, session, true});
        commit(session, 0, "OK", "closeSession");
    }

    // --- Kafka. Broker n has session n, and session 9 is that of a tool.

    /// Three brokers; the controller is broker 1; broker 1 leads orders-0 with all in sync.
    void start_kafka() {
        for (const std::int64_t session : {1, 2, 3, 9}) open(session);
        for (const char* path : {"/brokers", "/brokers/ids", "/brokers/topics", "/admin",
                                 "/admin/delete_topics", "/config", "/config/topics"})
            put(path);
        put("/controller_epoch", "0").commit(1);
        for (const std::int32_t id : {1, 2, 3})
            put(fmt::format("/brokers/ids/{}", id), "{}", id).commit(id);
        elect(1);
        assign({1, 2, 3});
        put(kTopic + std::string("/partitions")).put(kTopic + std::string("/partitions/0"));
        decide(1, 0, {1, 2, 3});
    }
    void elect(std::int32_t broker) {
        if (znodes_.contains("/controller")) remove("/controller").commit(9);
        controller = broker;
        put("/controller", fmt::format(R"({{"brokerid":{}}})", broker), broker);
        put("/controller_epoch", std::to_string(epoch += 1)).commit(broker);
    }
    void assign(const Brokers& replicas, const std::string& id = "orders-id",
                std::int64_t session = 1) {
        put(kTopic, fmt::format(R"({{"partitions":{{"0":[{}]}}{}}})", fmt::join(replicas, ","),
                                id.empty() ? "" : R"(,"topic_id":")" + id + '"'));
        commit(session);
    }
    void reassign(const Brokers& replicas, const Brokers& adding, const Brokers& removing = {}) {
        put(kTopic, fmt::format(R"({{"partitions":{{"0":[{}]}},"adding_replicas":{{"0":[{}]}},)"
                                R"("removing_replicas":{{"0":[{}]}},"topic_id":"orders-id"}})",
                                fmt::join(replicas, ","), fmt::join(adding, ","),
                                fmt::join(removing, ",")));
        commit(controller);
    }
    void decide(std::int32_t leader, std::int32_t leader_epoch, const Brokers& isr) {
        put(kState,
            fmt::format(R"({{"controller_epoch":{},"leader":{},"leader_epoch":{},"isr":[{}]}})",
                        epoch, leader, leader_epoch, fmt::join(isr, ",")));
        commit(controller);
    }

    std::int64_t zxid = 0;
    std::int32_t controller = 0;  // It writes the next state ...
    std::int32_t epoch = 0;       // ... with this epoch.

private:
    std::function<void(const model::ZnodeChanged&)> changed_;
    std::function<void(const model::ZkSessionClosed&)> closed_;
    std::function<void(const model::ZkTransactionApplied&)> applied_;
    std::map<std::string, std::pair<std::int32_t, std::int64_t>> znodes_;  // Version and owner.
};

}  // namespace assize::checkers
