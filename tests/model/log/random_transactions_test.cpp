// Transactional producers write to one log through a network that delays and repeats their batches
// and markers, while the broker crashes. A small model says what readers must see.

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include "model/wire/control_batch.h"
#include "tests/model/log/log_world.h"

namespace assize::model::log {
namespace {

using wire::ErrorCode;
using Values = std::vector<std::string>;

struct Move {
    enum class Kind : std::uint8_t {
        kWrite,
        kDeliver,
        kRepeat,    // Delivers a batch that was sent at any time.
        kResponse,  // Of the coordinator, that was held back.
        kEnd,
        kMark,
        kRepeatMarker,
        kReplicate,
        kCrash,
    } kind;
    std::uint32_t a;
};
std::ostream& operator<<(std::ostream& out, const Move& move) {
    return out << static_cast<int>(move.kind) << " " << move.a;
}

struct SentBatch {
    std::int64_t producer;
    std::int16_t epoch;
    std::int32_t sequence;
    std::string value;
    int transaction;
};

/// A producer that ends each transaction with the next epoch, and what its coordinator knows.
struct TransactionalClient {
    std::int16_t epoch = 0;
    std::int32_t next_sequence = 0;
    int transaction = 0;
    std::vector<SentBatch> unacknowledged = {};
    bool has_failed = false;  // It has to abort.
    bool is_ending = false;
};

struct SentMarker {
    wire::EndTransactionMarker marker;
    int transaction;
};

class TransactionTrial {
public:
    /// Returns the first thing that is wrong, or nothing.
    std::string run(const std::vector<Move>& moves) {
        LogWorld world;
        world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
            open(fiber, directory);
            for (const Move& move : moves) {
                if (!wrong_.empty()) break;
                if (move.kind == Move::Kind::kCrash) {
                    open(fiber, directory);
                } else {
                    make(fiber, move);
                }
                check(fiber);
            }
            log_.reset();
        });
        return wrong_;
    }

private:
    static constexpr std::size_t kClients = 3;
    struct Held {
        SentBatch batch;
        VerificationGuard guard;
    };
    struct Written {
        Offset at;
        SentBatch batch;
    };

    void expect(bool holds, const std::string& what) {
        if (!holds && wrong_.empty()) wrong_ = what;
    }

    void open(sim::Fiber& fiber, LogDirectory& directory) {
        LogConfig config;
        config.verify_transactions = true;
        config.segment_bytes = 2000;
        PartitionLogOptions options = orders(config);
        if (log_) options.high_watermark = log_->high_watermark();
        log_.reset();
        log_ = must_open(fiber, directory, options);
        held_.clear();
    }

    void make(sim::Fiber& fiber, const Move& move) {
        TransactionalClient& client = clients_[move.a % kClients];
        const std::uint32_t choice = move.a / kClients;
        switch (move.kind) {
            case Move::Kind::kWrite: return write(client, move.a % kClients);
            case Move::Kind::kDeliver:
                if (client.unacknowledged.empty()) return;
                return deliver(fiber, pick(client.unacknowledged, choice), choice);
            case Move::Kind::kRepeat:
                if (!sent_.empty()) deliver(fiber, pick(sent_, move.a), move.a);
                return;
            case Move::Kind::kResponse: {
                if (held_.empty()) return;
                const auto responded =
                    held_.begin() + static_cast<std::ptrdiff_t>(move.a % held_.size());
                const Held held = *responded;
                held_.erase(responded);
                return append(fiber, held.batch, held.guard);
            }
            case Move::Kind::kEnd: return end(client, move.a % kClients, choice % 2 == 0);
            case Move::Kind::kMark: return mark(fiber, client);
            case Move::Kind::kRepeatMarker:
                if (!markers_.empty()) put(fiber, pick(markers_, move.a));
                return;
            case Move::Kind::kReplicate:
                log_->maybe_increment_high_watermark(log_->high_watermark() +
                                                     RecordCount(move.a % 8));
                return;
            case Move::Kind::kCrash: return;
        }
    }
    template <class T>
    static T pick(const std::vector<T>& all, std::uint32_t choice) {
        return all[choice % all.size()];
    }

    void write(TransactionalClient& client, std::int64_t producer) {
        if (client.is_ending || client.has_failed || client.unacknowledged.size() == 5) return;
        if (client.transaction == 0) client.transaction = ++last_transaction_;
        const SentBatch batch{.producer = producer,
                              .epoch = client.epoch,
                              .sequence = client.next_sequence++,
                              .value = std::to_string(sent_.size()),
                              .transaction = client.transaction};
        client.unacknowledged.push_back(batch);
        sent_.push_back(batch);
        values_of_[client.transaction].push_back(batch.value);
    }

    /// What a leader does with a Produce request: it may have to ask the coordinator, whose answer
    /// may be late.
    void deliver(sim::Fiber& fiber, const SentBatch& batch, std::uint32_t choice) {
        const auto guard =
            log_->start_verification(fiber, {.producer_id = ProducerId(batch.producer),
                                             .producer_epoch = ProducerEpoch(batch.epoch),
                                             .base_sequence = Sequence(batch.sequence),
                                             .first_sequence = FirstSequence::kZero});
        if (!guard) return;
        if (!*guard) return append(fiber, batch, std::nullopt);
        const TransactionalClient& client = clients_[static_cast<std::size_t>(batch.producer)];
        const bool is_included = !client.is_ending && client.epoch == batch.epoch;
        if (!is_included) return;
        if (choice % 3 == 0) return held_.push_back({batch, **guard});
        append(fiber, batch, *guard);
    }

    void append(sim::Fiber& fiber, const SentBatch& sent, std::optional<VerificationGuard> guard) {
        const auto bytes =
            batch({.values = {sent.value},
                   .options = {.producer = wire::ProducerStamp{ProducerId(sent.producer),
                                                               ProducerEpoch(sent.epoch),
                                                               Sequence(sent.sequence)},
                               .transactional = true}});
        const auto appended = log_->append_as_leader(fiber, bytes, LeaderEpoch(0),
                                                     AppendOrigin::kClient, {.guard = guard});
        TransactionalClient& client = clients_[static_cast<std::size_t>(sent.producer)];
        auto& waiting = client.unacknowledged;
        const bool is_first = !waiting.empty() && waiting.front().value == sent.value;
        if (!appended) {
            // After a restart only the last batch is known again.
            if (is_first && appended.error() == ErrorCode::kOutOfOrderSequenceNumber) {
                client.has_failed = true;
            }
            return;
        }
        if (appended->appended == Appended::kNow) {
            written_.push_back({appended->first_offset, sent});
        }
        // Every fourth answer is lost.
        if (++responses_ % 4 == 0) return;
        std::erase_if(waiting, [&](const SentBatch& each) { return each.value == sent.value; });
    }

    void end(TransactionalClient& client, std::int64_t producer, bool commits) {
        if (client.is_ending || client.transaction == 0) return;
        if (!client.unacknowledged.empty() && !client.has_failed) return;
        commits = commits && !client.has_failed;
        client.is_ending = true;
        client.epoch += 1;
        client.unacknowledged.clear();
        if (commits) committed_.insert(client.transaction);
        markers_.push_back({{.result = commits ? wire::TransactionResult::kCommit
                                               : wire::TransactionResult::kAbort,
                             .producer_id = ProducerId(producer),
                             .producer_epoch = ProducerEpoch(client.epoch),
                             .coordinator_epoch = 0},
                            client.transaction});
    }

    /// The marker of the transaction that ends arrives; then the next one can begin.
    void mark(sim::Fiber& fiber, TransactionalClient& client) {
        if (!client.is_ending) return;
        const auto own = std::ranges::find(markers_, client.transaction, &SentMarker::transaction);
        expect(put(fiber, *own), "the marker of a transaction is refused");
        client = {.epoch = client.epoch};
    }
    bool put(sim::Fiber& fiber, const SentMarker& sent) {
        const auto appended = log_->append_as_leader(
            fiber, wire::end_transaction_batch({.timestamp_ms = 1000}, sent.marker), LeaderEpoch(0),
            AppendOrigin::kCoordinator, {.transaction_version = 2});
        if (!appended) return false;
        marked_at_.try_emplace(sent.transaction, appended->first_offset);
        return true;
    }

    // --- What has to hold.

    void check(sim::Fiber& fiber) {
        for (const int transaction : committed_) {
            Values in_log;
            for (const Written& each : written_) {
                if (each.batch.transaction == transaction) in_log.push_back(each.batch.value);
            }
            expect(in_log == values_of_[transaction],
                   fmt::format("committed transaction {} is not written once, and whole",
                               transaction));
        }
        for (const Written& each : written_) {
            const auto marked = marked_at_.find(each.batch.transaction);
            expect(marked == marked_at_.end() || each.at < marked->second,
                   "a batch is written after the end of its transaction");
        }
        const Offset stable = last_stable_offset();
        expect(log_->last_stable_offset() == stable,
               fmt::format("the last stable offset is {} instead of {}",
                           log_->last_stable_offset().value(), stable.value()));
        Values expected;
        for (const Written& each : written_) {
            const bool is_committed = committed_.contains(each.batch.transaction);
            if (each.at < stable && is_committed) expected.push_back(each.batch.value);
        }
        const Values seen = read_committed(fiber);
        expect(seen == expected,
               fmt::format("readers see {} records instead of {}", seen.size(), expected.size()));
    }

    Offset last_stable_offset() const {
        Offset stable = log_->high_watermark();
        for (const Written& each : written_) {
            const auto marked = marked_at_.find(each.batch.transaction);
            const bool is_stable =
                marked != marked_at_.end() && marked->second < log_->high_watermark();
            if (!is_stable) stable = std::min(stable, each.at);
        }
        return stable;
    }

    /// Reads as a consumer does: it leaves out batches of a producer from the first offset of an
    /// aborted transaction up to the marker.
    Values read_committed(sim::Fiber& fiber) {
        Values values;
        for (Offset from(0); from < log_->last_stable_offset();) {
            const auto data = log_->read(
                fiber,
                {.from = from, .max_bytes = 600, .isolation = FetchIsolation::kTxnCommitted});
            if (!data || data->records.empty()) break;
            std::set<ProducerId> aborting;
            std::set<Offset> entered;  // Aborted transactions, by their first offset.
            for (const wire::RecordBatchView& each : wire::BatchRange(data->records.span())) {
                from = each.next_offset();
                for (const AbortedTxn& txn : data->aborted) {
                    if (txn.first_offset > each.last_offset()) continue;
                    if (entered.insert(txn.first_offset).second) aborting.insert(txn.producer_id);
                }
                if (each.is_control()) {
                    aborting.erase(*each.producer_id());
                } else if (!aborting.contains(*each.producer_id())) {
                    const auto records = each.records();
                    for (const wire::Record& record : *records) {
                        values.emplace_back(record.value->text());
                    }
                }
            }
        }
        return values;
    }

    std::shared_ptr<PartitionLog> log_;
    std::vector<TransactionalClient> clients_{kClients};
    int last_transaction_ = 0;
    int responses_ = 0;
    std::vector<SentBatch> sent_;
    std::vector<Held> held_;
    std::vector<SentMarker> markers_;
    std::vector<Written> written_;
    std::map<int, Values> values_of_;
    std::map<int, Offset> marked_at_;
    std::set<int> committed_;
    std::string wrong_;
};

rc::Gen<Move> any_move() {
    using Kind = Move::Kind;
    return rc::gen::build<Move>(
        rc::gen::set(&Move::kind, rc::gen::weightedElement<Kind>({{6, Kind::kWrite},
                                                                  {9, Kind::kDeliver},
                                                                  {3, Kind::kRepeat},
                                                                  {3, Kind::kResponse},
                                                                  {4, Kind::kEnd},
                                                                  {3, Kind::kMark},
                                                                  {1, Kind::kRepeatMarker},
                                                                  {4, Kind::kReplicate},
                                                                  {1, Kind::kCrash}})),
        rc::gen::set(&Move::a, rc::gen::inRange<std::uint32_t>(0, 10'000)));
}

RC_GTEST_PROP(RandomTransactions, are_written_whole_and_once_and_end_with_their_own_marker, ()) {
    const auto moves = *rc::gen::scale(2.0, rc::gen::container<std::vector<Move>>(any_move()));
    const std::string wrong = TransactionTrial().run(moves);
    if (!wrong.empty()) RC_FAIL(wrong);
}

}  // namespace
}  // namespace assize::model::log
