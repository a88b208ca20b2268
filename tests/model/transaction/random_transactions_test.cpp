// A coordinator compared with a small model, while producers start, write and end transactions,
// records are committed late or never, and coordinators crash.

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/model/transaction/coordinator_world.h"

namespace assize::model::transaction {
namespace {

using wire::ErrorCode;

/// Draws uniformly, also in small cases, where inRange() prefers small numbers.
std::int64_t any_below(std::int64_t end) {
    return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange<std::int64_t>(0, end));
}

/// A producer id and epoch that the coordinator returned. It may have been replaced since.
struct Producer {
    std::string id;
    ProducerIdentity identity;
    TransactionVersion client;
};

/// A transaction of a client with an epoch for each transaction, identified by its producer.
struct Transaction {
    std::set<TopicPartition> added;   // As the producer was told.
    std::set<TopicPartition> marked;  // Partitions that have been asked to write markers.
    std::set<bool> outcomes;          // Of the markers.
    std::set<bool> promised;          // What the producer was told of the end.
};

class RandomTransactions {
public:
    explicit RandomTransactions(TransactionVersion version) { world_.version = version; }

    void step() {
        switch (any_below(12)) {
            case 0: start(); break;
            case 1: world_.pass(sim::Duration::seconds(any_below(20))); break;
            case 2: world_.holds = true; break;
            case 3: commit_records(); break;
            case 4: world_.time_out(); break;
            case 5: crash(); break;
            case 6:
            case 7: write_marker(); break;
            case 8:
            case 9: end(); break;
            default: add();
        }
        look_at_markers();
    }

    /// Commits all records and writes all markers: no transaction stays open.
    void settle() {
        commit_records();
        for (int round = 0; round < 10; ++round) {
            world_.pass(10_s);
            look_at_markers();
            while (!unwritten_.empty()) write_marker();
        }
        for (const char* id : {"a", "b"}) {
            const auto state = world_.transactions().describe(id);
            if (state.error_code != ErrorCode::kNone) continue;
            RC_ASSERT(is_idle(*state_of_name(state.transaction_state)));
        }
        for (const auto& [producer, transaction] : transactions_) {
            RC_ASSERT(transaction.outcomes.size() <= 1u);
            // Below version 2, an abort by the coordinator has markers like those for an old
            // client.
            const bool is_committed = transaction.promised.contains(true);
            if (transaction.marked.empty() && !is_committed) continue;
            if (transaction.promised.empty()) continue;
            RC_ASSERT(std::ranges::includes(transaction.marked, transaction.added));
            RC_ASSERT(transaction.outcomes == transaction.promised);
        }
    }

private:
    const Producer* any_producer() const {
        if (producers_.empty()) return nullptr;
        // Mostly the newest.
        const auto back = std::min<std::int64_t>(any_below(6) / 4 * any_below(4),
                                                 static_cast<std::int64_t>(producers_.size()) - 1);
        return &producers_[producers_.size() - 1 - static_cast<std::size_t>(back)];
    }

    void know(const Producer& producer, bool is_start) {
        const bool is_new = reported_.insert(producer.identity).second;
        RC_ASSERT(is_new || !is_start);  // The epoch is unique.
        producers_.push_back(producer);
        newest_.insert_or_assign(producer.id, producer.identity);
    }

    void start() {
        const std::string id = any_below(2) == 0 ? "a" : "b";
        const auto client = any_below(3) == 0 ? TransactionVersion::k0 : TransactionVersion::k2;
        world_.apply<TransactionShard::ProducerResponse>(
            world_.transactions().init_producer_id({id, 15'000}, world_.now()),
            [=, this](const auto& response, ErrorCode error) {
                if (error != ErrorCode::kNone || !response.producer) return;
                know({id, *response.producer, client}, true);
            });
    }

    void add() {
        const Producer* producer = any_producer();
        if (!producer) return;
        const std::set<TopicPartition> partitions = {
            {"orders", static_cast<std::int32_t>(any_below(3))}};
        const bool is_current = newest_.at(producer->id) == producer->identity;
        world_.apply<ErrorCode>(
            world_.transactions().add_partitions({producer->id, producer->identity}, partitions,
                                                 producer->client, world_.now()),
            [=, this, by = *producer](ErrorCode response, ErrorCode error) {
                if (error != ErrorCode::kNone || response != ErrorCode::kNone) return;
                RC_ASSERT(is_current);  // Else it is fenced.
                if (by.client == TransactionVersion::k0) return;
                transactions_[by.identity].added.insert(partitions.begin(), partitions.end());
            });
    }

    void end() {
        const Producer* producer = any_producer();
        if (!producer) return;
        const bool commit = any_below(2) == 0;
        world_.apply<TransactionShard::ProducerResponse>(
            world_.transactions().end({producer->id, producer->identity}, commit, producer->client,
                                      world_.now()),
            [=, this, by = *producer](const auto& response, ErrorCode error) {
                if (error != ErrorCode::kNone || response.error != ErrorCode::kNone) return;
                if (by.client == TransactionVersion::k0) return;
                transactions_[by.identity].promised.insert(commit);
                if (newest_.at(by.id) != by.identity) return;  // An answer that is repeated.
                know({by.id, *response.producer, by.client}, false);
            });
    }

    void commit_records() {
        world_.holds = false;
        world_.committed();
    }

    void crash() {
        world_.holds = false;
        unwritten_.clear();
        const auto uncommitted = static_cast<std::int64_t>(world_.uncommitted());
        world_.move_coordinator(static_cast<std::size_t>(any_below(uncommitted + 1)));
    }

    // Checks that markers are sent only for committed decisions.
    void look_at_markers() {
        for (TransactionMarkers& each : std::exchange(world_.markers, {})) {
            RC_ASSERT(is_decided(each));
            RC_ASSERT(!each.partitions.empty());
            if (has_epoch_per_transaction(each.version)) {
                const ProducerEpoch before(
                    static_cast<std::int16_t>(each.producer.epoch.value() - 1));
                Transaction& transaction = transactions_[{each.producer.id, before}];
                transaction.marked.insert(each.partitions.begin(), each.partitions.end());
                transaction.outcomes.insert(each.commit);
            }
            unwritten_.push_back(std::move(each));
        }
    }

    bool is_decided(const TransactionMarkers& markers) const {
        const auto wanted =
            markers.commit ? TransactionState::kPrepareCommit : TransactionState::kPrepareAbort;
        for (std::size_t i = 0; i < world_.committed_end(); ++i) {
            const auto metadata = metadata_of(*world_.log()[i].value);
            if (metadata->state == wanted && metadata->producer() == markers.producer) return true;
        }
        return false;
    }

    void write_marker() {
        if (unwritten_.empty()) return;
        const auto at =
            unwritten_.begin() + any_below(static_cast<std::int64_t>(unwritten_.size()));
        const TopicPartition partition = *at->partitions.begin();
        world_.apply(world_.transactions().on_markers_written(at->transactional_id, at->producer,
                                                              {partition}, world_.now()));
        at->partitions.erase(partition);
        if (at->partitions.empty()) unwritten_.erase(at);
    }

    CoordinatorWorld world_;
    std::vector<Producer> producers_;
    std::map<std::string, ProducerIdentity> newest_;  // By transactional id.
    std::set<ProducerIdentity> reported_;
    std::map<ProducerIdentity, Transaction> transactions_;
    std::vector<TransactionMarkers> unwritten_;
};

RC_GTEST_PROP(RandomTransactions, end_as_promised_in_all_partitions_and_fence_old_producers, ()) {
    RandomTransactions transactions(any_below(3) == 0 ? TransactionVersion::k1
                                                      : TransactionVersion::k2);
    for (std::int64_t steps = any_below(80); steps > 0; --steps) transactions.step();
    transactions.settle();
}

}  // namespace
}  // namespace assize::model::transaction
