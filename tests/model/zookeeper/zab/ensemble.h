#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "model/events/zab.h"
#include "model/zookeeper/zab/peer.h"
#include "sim/disk/disk.h"
#include "sim/host.h"
#include "sim/network/network.h"
#include "sim/network/rules/partition.h"
#include "sim/simulation.h"

namespace assize::model::zookeeper::zab::test {

using Words = std::vector<std::string>;

/// A server whose state is a list of words. A transaction appends one.
struct WordServer final : StateMachine {
    WordServer(sim::Fiber& fiber, PeerOptions options, Words& confirmed_words)
        : peer(fiber, std::move(options), *this), confirmed(confirmed_words) {}

    void apply(const Transaction& transaction, std::optional<RequestId> request) override {
        words.emplace_back(transaction.bytes.text());
        if (request) confirmed.push_back(words.back());
    }
    wire::Bytes snapshot() const override {
        std::string text;
        for (const std::string& word : words) text += word + " ";
        return wire::Bytes::copy_of(text);
    }
    bool restore(Zxid, const wire::Bytes& state) override {
        words.clear();
        std::istringstream text{std::string(state.text())};
        for (std::string word; text >> word;) words.push_back(word);
        return true;
    }
    void on_serving(PeerRole) override {}
    void on_stopped_serving() override {}
    void on_request(Origin origin, const wire::Bytes& request) override {
        peer.propose(request, origin);
    }
    wire::Bytes on_question(ServerId, const wire::Bytes& question) override {
        return wire::Bytes::copy_of(std::string(question.text()) + "!");
    }
    void on_ping_reply(ServerId, const wire::Bytes& reply) override {
        heard.emplace_back(reply.text());
    }
    wire::Bytes ping_reply() override { return std::exchange(next_ping_reply, {}); }
    void on_response(RequestId, const wire::Bytes& response) override {
        heard.emplace_back(response.text());
    }
    void on_synced(RequestId) override { words_at_sync = words; }

    Peer peer;
    Words& confirmed;
    Words words;
    Words heard;  // Answers, and replies to pings.
    wire::Bytes next_ping_reply;
    std::optional<Words> words_at_sync;
};

/// Servers 1 to n, and the events that tests look at. It checks the events as they are emitted.
class Ensemble final : sim::TraceSubscriber {
public:
    explicit Ensemble(int size, PeerOptions options = {}, std::uint64_t seed = 1)
        : simulation({.seed = seed}) {
        simulation.trace().subscribe(*this);
        for (int id = 1; id <= size; ++id) {
            options.servers.push_back(simulation.add_host({.name = std::to_string(id)}).id());
        }
        for (int id = 1; id <= size; ++id) {
            options.id = ServerId(id);
            host(id).start(std::to_string(id), [this, id, options](sim::Fiber& fiber) {
                const auto own = std::make_shared<WordServer>(fiber, options, confirmed);
                servers_[id] = own;
                own->peer.run(fiber);
            });
        }
    }
    ~Ensemble() override { simulation.end(); }

    sim::Host& host(int id) { return simulation.host(host_id(id)); }
    static sim::HostId host_id(int id) { return sim::HostId(static_cast<std::uint32_t>(id - 1)); }
    sim::Process& process(int id) { return *host(id).processes().front(); }
    /// Returns null if the server is not running.
    WordServer* server(int id) { return process(id).alive() ? servers_[id].lock().get() : nullptr; }
    std::optional<PeerRole> role(int id) {
        return server(id) ? server(id)->peer.role() : std::nullopt;
    }

    void run_for(sim::Duration duration) { simulation.run_for(duration); }
    /// Submits a word at a server, if that runs.
    void submit(int id, const std::string& word) {
        if (server(id)) server(id)->peer.submit(RequestId(1), wire::Bytes::copy_of(word));
    }
    /// Submits each word, and waits 10 ms after it.
    void write(int id, const Words& words) {
        for (const std::string& word : words) {
            submit(id, word);
            run_for(sim::Duration::milliseconds(10));
        }
    }
    /// Starts a server unless it runs.
    void start(int id) {
        host(id).restore_power();
        if (!process(id).alive()) process(id).start();
    }
    sim::RuleGuard isolate(int id) {
        std::vector<sim::HostId> others;
        for (int other = 1; std::cmp_less_equal(other, simulation.hosts()); ++other) {
            if (other != id) others.push_back(host_id(other));
        }
        return simulation.network().install(std::make_unique<sim::Partition>(
            std::vector{sim::HostSet{host_id(id)}, sim::HostSet(others)}));
    }

    Words confirmed;                            // Applied by the server that submitted them.
    std::map<int, ZabSyncKind> last_sync_kind;  // By follower.
    std::map<int, ZabReason> last_stop_reason;
    Words exits;
    int log_syncs = 0;
    Words violations;
    sim::Simulation simulation;

private:
    void on_event(const sim::Event& event) override {
        if (const auto* sync = event.as<ZabSyncBegan>()) {
            last_sync_kind[sync->follower] = sync->kind;
        } else if (const auto* exit = event.as<ZabExited>()) {
            exits.push_back(exit->reason);
        } else if (event.as<ZabLogSynced>()) {
            log_syncs += 1;
        } else if (const auto* ack = event.as<ZabAcknowledged>()) {
            acknowledged_[ack->server] = ack->zxid;
        } else if (const auto* cut = event.as<ZabTruncated>()) {
            acknowledged_[cut->server] = 0;
        } else if (const auto* start = event.as<ZabStarted>()) {
            require(start->last_zxid >= acknowledged_[start->server], "an acknowledgement is lost");
        } else if (const auto* applied = event.as<ZabApplied>()) {
            const auto first = digests_.emplace(applied->zxid, applied->digest).first;
            require(first->second == applied->digest, "a zxid has two transactions");
        } else if (const auto* change = event.as<ZabStateChanged>()) {
            if (change->state == ZabState::kLooking)
                last_stop_reason[change->server] = change->reason;
            if (change->state == ZabState::kLeading && change->phase == ZabPhase::kBroadcast) {
                require(leaders_.emplace(change->epoch, change->server).second,
                        "an epoch is established twice");
            }
        }
    }
    void require(bool holds, const char* violation) {
        if (!holds) violations.emplace_back(violation);
    }

    std::map<int, std::weak_ptr<WordServer>> servers_;
    std::map<int, std::int64_t> acknowledged_;
    std::map<std::int64_t, std::uint32_t> digests_;
    std::map<std::int32_t, int> leaders_;
};

}  // namespace assize::model::zookeeper::zab::test
