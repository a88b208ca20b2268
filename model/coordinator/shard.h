#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>
#include <vector>

#include "model/coordinator/outcome.h"
#include "model/coordinator/shard_log.h"
#include "model/delay.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/sync/condition.h"
#include "sim/sync/future.h"
#include "sim/sync/mutex.h"
#include "sim/sync/task_group.h"
#include "sim/time.h"

namespace assize::model::coordinator {

/// A replicated state in one partition of an internal topic, while this broker leads the partition.
///
/// An operation decides from the state which records to write and which response to send. The
/// records are appended, then applied to the state; the response is sent when they are committed.
/// Operations run one after another up to the end of the append, so the state always equals the
/// replayed log.
///
/// `State` is a pure state machine:
///     void replay(const Record&, Offset at, Offset committed);
///     void end_transaction(const wire::EndTransactionMarker&, Offset at, Offset committed);
///         Optional: only if records can be part of transactions.
///     void on_loaded(Offset end, Now);  void on_unloaded();
///     sim::MonotonicInstant next_deadline() const;
///     Outcome<> expire_next(Now);     handles one expired deadline
///     static constexpr DelayPoint kDelayPoint;     optional: the point before each operation
///
/// Source: Kafka, CoordinatorRuntime. Departs: appends the records of each operation separately,
/// without linger.
template <class State>
class Shard : public std::enable_shared_from_this<Shard<State>> {
public:
    template <class T>
    using Result = sim::Result<T, wire::ErrorCode>;

    /// Requires: `tasks` is destroyed before the shard and before the objects that the state refers
    /// to.
    Shard(ShardLog log, State state, sim::Duration write_timeout, sim::TaskGroup& tasks)
        : log_(std::move(log)),
          state_(std::move(state)),
          write_timeout_(write_timeout),
          tasks_(tasks) {}

    /// Loads the state and then handles its deadlines, until the shard is closed.
    void run(sim::Fiber& fiber) {
        delay_at(fiber, DelayPoint::kCoordinatorLoad);
        if (!load(fiber)) return close();
        while (phase_ == Phase::kActive) {
            sleeps_until_ = state_.next_deadline();
            if (sleeps_until_ > fiber.now()) {
                earlier_deadline_.wait(fiber, sim::Deadline::at(sleeps_until_));
                continue;
            }
            static_cast<void>(
                submit(fiber, [](State& state, Now now) { return state.expire_next(now); }));
        }
    }
    /// Waits until no operation appends records. Called after close(), before another shard loads
    /// the same partition.
    void wait_until_idle(sim::Fiber& fiber) { static_cast<void>(turn_.lock(fiber)); }
    /// Ends the shard because this broker no longer leads the partition. Does not wait.
    void close() {
        if (std::exchange(phase_, Phase::kClosed) == Phase::kActive) state_.on_unloaded();
        earlier_deadline_.notify_all();
    }

    const TopicPartition& partition() const { return log_.partition(); }
    /// Returns kCoordinatorLoadInProgress, or kNotCoordinator if the shard is closed.
    wire::ErrorCode rejection() const {
        switch (phase_) {
            case Phase::kLoading: return wire::ErrorCode::kCoordinatorLoadInProgress;
            case Phase::kActive: return wire::ErrorCode::kNone;
            case Phase::kClosed: return wire::ErrorCode::kNotCoordinator;
        }
        return wire::ErrorCode::kNotCoordinator;
    }

    /// Returns `look(state, committed)`; only versions below `committed` may be returned to
    /// readers.
    /// Fails: refusal().
    template <class Look>
    auto read(Look look) const -> Result<std::invoke_result_t<Look, const State&, Offset>> {
        if (const auto error = rejection(); error != wire::ErrorCode::kNone) {
            return sim::Failure(error);
        }
        return look(state_, log_.committed());
    }

    /// Returns the state for code outside of the simulation, or null if read() would fail.
    const State* loaded_state() const { return phase_ == Phase::kActive ? &state_ : nullptr; }
    /// Returns the `committed` of read().
    Offset committed() const { return log_.committed(); }

    /// Calls `news(state)` to pass on information that is not in the log, in any phase.
    template <class News>
    void tell(News news) {
        news(state_);
    }

    /// Calls `decide(state, now)`, which returns an Outcome, writes its records, and returns its
    /// response when they are committed and `Outcome::then` was called. Without records it waits
    /// for those of earlier operations.
    /// Fails: refusal(); like the append; kRequestTimedOut, although the records are in the log.
    template <class Decide>
    auto write(sim::Fiber& fiber, Decide decide) {
        return wait_until_committed(fiber, submit(fiber, std::move(decide)));
    }

    template <class Response>
    struct Written {
        Response response;
        std::optional<ShardLog::Appended> appended;
        sim::Duration timeout;
        /// The result of the write, after Outcome::then. None if there is nothing to call.
        std::optional<sim::Future<wire::ErrorCode>> settled = std::nullopt;
    };

    /// Second part of write(), after submit().
    template <class Response>
    Result<Response> wait_until_committed(sim::Fiber& fiber, Result<Written<Response>> written) {
        if (!written) return sim::Failure(written.error());
        if (written->settled) {
            const auto result = written->settled->get(fiber);
            const auto error = result ? **result : wire::ErrorCode::kNotCoordinator;
            if (error != wire::ErrorCode::kNone) return sim::Failure(error);
            return std::move(written->response);
        }
        const sim::Deadline deadline = fiber.after(written->timeout);
        TRY(written->appended ? log_.wait_until_committed(fiber, *written->appended, deadline)
                              : log_.wait_for_earlier(fiber, deadline));
        return std::move(written->response);
    }

    /// Like write(), but does not wait until the records are committed.
    template <class Decide>
    auto submit(sim::Fiber& fiber, Decide decide) {
        using Response = std::remove_cvref_t<decltype(decide(state_, now(fiber)).response)>;
        const auto turn = take_turn(fiber);
        if (const auto error = rejection(); error != wire::ErrorCode::kNone) {
            return Result<Written<Response>>(sim::Failure(error));
        }
        auto outcome = decide(state_, now(fiber));
        wake_if_earlier();
        Written<Response> written{std::move(outcome.response), std::nullopt,
                                  outcome.timeout.value_or(write_timeout_)};
        if (outcome.records.empty()) return Result<Written<Response>>(std::move(written));

        // At once, so that the trace has the events of each record, even if the append then fails.
        bool is_in_log = false;
        const auto apply = [&](Offset first) {
            is_in_log = true;
            if (phase_ == Phase::kActive && outcome.replay == Replay::kYes) {
                replay(outcome.records, first);
            }
            if (outcome.on_appended) outcome.on_appended(outcome.records, first, now(fiber));
            wake_if_earlier();
        };
        const auto appended =
            log_.append(fiber, outcome.records, now(fiber), outcome.transaction, std::ref(apply));
        if (outcome.then) {
            written.settled = follow_up(std::move(outcome.then), appended,
                                        {.error = wire::ErrorCode::kNone, .is_in_log = is_in_log},
                                        written.timeout);
        }
        if (!appended) return Result<Written<Response>>(sim::Failure(appended.error()));
        written.appended = *appended;
        return Result<Written<Response>>(std::move(written));
    }

    /// Writes the marker that ends a transaction in this partition, and applies it to the state.
    /// Returns when it is committed. Fails: refusal(); like the append; kRequestTimedOut.
    Result<void> end_transaction(sim::Fiber& fiber, const wire::EndTransactionMarker& marker,
                                 std::int8_t transaction_version) {
        const auto appended = TRY(append_marker(fiber, marker, transaction_version));
        return log_.wait_until_committed(fiber, appended, fiber.after(write_timeout_));
    }

private:
    enum class Phase : std::uint8_t { kLoading, kActive, kClosed };

    static Now now(sim::Fiber& fiber) {
        return {.monotonic = fiber.now(),
                .wall_ms = fiber.wall_time().since_origin() / sim::Duration::milliseconds(1)};
    }

    // A delayed operation holds up the later ones, as in Kafka's queue of the partition.
    sim::Mutex::Guard take_turn(sim::Fiber& fiber) {
        auto turn = turn_.lock(fiber);
        if constexpr (requires { State::kDelayPoint; }) delay_at(fiber, State::kDelayPoint);
        return turn;
    }

    bool load(sim::Fiber& fiber) {
        const auto loaded = log_.read_all(
            fiber,
            {.take_record = [this](const CoordinatorRecord& record,
                                   Offset at) { state_.replay(record, at, log_.committed()); },
             .take_marker = [this](const wire::EndTransactionMarker& marker,
                                   Offset at) { apply_marker(marker, at); },
             .is_wanted = [this] { return phase_ == Phase::kLoading; }});
        if (!loaded || phase_ != Phase::kLoading) return false;
        phase_ = Phase::kActive;
        state_.on_loaded(*loaded, now(fiber));
        return true;
    }

    Result<ShardLog::Appended> append_marker(sim::Fiber& fiber,
                                             const wire::EndTransactionMarker& marker,
                                             std::int8_t transaction_version) {
        const auto turn = take_turn(fiber);
        if (const auto error = rejection(); error != wire::ErrorCode::kNone) {
            return sim::Failure(error);
        }
        return log_.append_marker(fiber, marker, transaction_version, now(fiber), [&](Offset at) {
            if (phase_ == Phase::kActive) apply_marker(marker, at);
        });
    }

    void apply_marker(const wire::EndTransactionMarker& marker, Offset at) {
        if constexpr (requires { state_.end_transaction(marker, at, log_.committed()); }) {
            state_.end_transaction(marker, at, log_.committed());
        }
    }

    void wake_if_earlier() {
        if (state_.next_deadline() < sleeps_until_) earlier_deadline_.notify_all();
    }

    void replay(const std::vector<CoordinatorRecord>& records, Offset first) {
        for (const CoordinatorRecord& record : records) {
            state_.replay(record, first, log_.committed());
            first = next(first);
        }
    }

    // Calls `then` in a fiber of its own when the records are committed or have failed. Returns
    // their error, or that of the shard if it was closed meanwhile.
    sim::Future<wire::ErrorCode> follow_up(std::function<Outcome<>(WriteResult, Now)> then,
                                           ShardLog::Result<ShardLog::Appended> appended,
                                           WriteResult written, sim::Duration timeout) {
        const auto settled = std::make_shared<sim::Promise<wire::ErrorCode>>();
        tasks_.spawn([self = this->shared_from_this(), then = std::move(then),
                      appended = std::move(appended), written, timeout,
                      settled](sim::Fiber& fiber) {
            WriteResult result = written;
            if (!appended) {
                result.error = appended.error();
            } else if (const auto committed =
                           self->log_.wait_until_committed(fiber, *appended, fiber.after(timeout));
                       !committed) {
                result.error = committed.error();
            }
            const auto followed =
                self->submit(fiber, [&](State&, Now when) { return then(result, when); });
            const bool is_closed = !followed && self->rejection() != wire::ErrorCode::kNone;
            settled->set(is_closed ? self->rejection() : result.error);
        });
        return settled->future();
    }

    ShardLog log_;
    State state_;
    const sim::Duration write_timeout_;
    sim::TaskGroup& tasks_;
    Phase phase_ = Phase::kLoading;
    sim::Mutex turn_;                  // Held by an operation until its records are appended.
    sim::Condition earlier_deadline_;  // Wakes the fiber of run().
    sim::MonotonicInstant sleeps_until_ = sim::MonotonicInstant::never();
};

}  // namespace assize::model::coordinator
