#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/transaction/transaction_shard.h"

namespace assize::model::transaction {

using namespace sim::literals;

/// Successive coordinators on a log whose records are committed when the test calls it.
class CoordinatorWorld {
public:
    explicit CoordinatorWorld(const config::BrokerConfig& config = {}) : config_(config) { load(); }

    TransactionShard& transactions() { return *transactions_; }
    const TransactionShard& transactions() const { return *transactions_; }
    coordinator::Now now() const {
        return {sim::MonotonicInstant::at(time_), 1'700'000'000'000 + time_ / 1_ms};
    }

    TransactionVersion version = TransactionVersion::k2;  // Of the cluster.
    std::int64_t next_producer_id = 1;                    // 0: none is at hand.
    bool holds = false;  // Whether new records wait for committed() or lost().
    /// The requested markers.
    std::vector<TransactionMarkers> markers;

    /// Called with the response when the client gets it, or with an error.
    template <class Response>
    using Reported = std::function<void(const Response&, wire::ErrorCode)>;

    /// Writes the records of an operation.
    template <class Response>
    void apply(coordinator::Outcome<Response> outcome, Reported<Response> tell = nullptr) {
        const auto respond = [response = std::move(outcome.response),
                              tell = std::move(tell)](wire::ErrorCode error) {
            if (tell) tell(response, error);
        };
        if (outcome.records.empty()) return respond(wire::ErrorCode::kNone);
        const Offset first(static_cast<std::int64_t>(log_.size()));
        log_.insert(log_.end(), outcome.records.begin(), outcome.records.end());
        if (outcome.on_appended) outcome.on_appended(outcome.records, first, now());
        waiting_.push_back({log_.size(), std::move(outcome.then), respond});
        if (!holds) committed();
    }

    /// Commits all records up to now.
    void committed() {
        while (!waiting_.empty()) finish(wire::ErrorCode::kNone);
        committed_ = log_.size();
    }
    /// Times out the oldest pending record. It stays in the log.
    void time_out() {
        if (!waiting_.empty()) finish(wire::ErrorCode::kRequestTimedOut);
    }
    bool has_waiting() const { return !waiting_.empty(); }

    /// Advances the time, and handles each deadline when it expires.
    void pass(sim::Duration duration) {
        const sim::Duration end = time_ + duration;
        while (transactions_->next_deadline() <= sim::MonotonicInstant::at(end)) {
            time_ = std::max(time_, transactions_->next_deadline().since_origin());
            apply(transactions_->expire_next(now()));
        }
        time_ = end;
    }

    /// Makes another broker the coordinator. Its log has the committed records and `more` of the
    /// others.
    void move_coordinator(std::size_t more) {
        transactions_->on_unloaded();
        std::deque<Waiting> lost = std::exchange(waiting_, {});
        for (const Waiting& each : lost) each.respond(wire::ErrorCode::kNotCoordinator);
        log_.resize(std::min(log_.size(), committed_ + more));
        committed_ = log_.size();
        load();
    }
    std::size_t uncommitted() const { return log_.size() - committed_; }

    const std::vector<coordinator::CoordinatorRecord>& log() const { return log_; }
    std::size_t committed_end() const { return committed_; }

private:
    struct Waiting {
        std::size_t end;  // Of the log with its records.
        std::function<coordinator::Outcome<>(coordinator::WriteResult, coordinator::Now)> then;
        std::function<void(wire::ErrorCode)> respond;
    };

    void finish(wire::ErrorCode error) {
        const Waiting first = std::move(waiting_.front());
        waiting_.pop_front();
        if (error == wire::ErrorCode::kNone) committed_ = std::max(committed_, first.end);
        if (first.then) apply(first.then({error, true}, now()));
        first.respond(error);
    }

    void load() {
        transactions_ = std::make_unique<TransactionShard>(TransactionShard::Context{
            .config = config_,
            .version = [this] { return version; },
            .new_producer_id = [this]() -> std::optional<ProducerId> {
                if (next_producer_id == 0) return std::nullopt;
                return ProducerId(next_producer_id++);
            },
            .send_markers = [this](TransactionMarkers wanted) { markers.push_back(wanted); }});
        Offset at(0);
        for (const coordinator::CoordinatorRecord& record : log_) {
            transactions_->replay(record, at, at);
            at = model::next(at);
        }
        transactions_->on_loaded(at, now());
    }

    const config::BrokerConfig config_;
    std::vector<coordinator::CoordinatorRecord> log_;
    std::size_t committed_ = 0;
    std::deque<Waiting> waiting_;
    sim::Duration time_ = 0_s;
    std::unique_ptr<TransactionShard> transactions_;
};

}  // namespace assize::model::transaction
