#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "checkers/core/event_of.h"
#include "checkers/core/run_clock.h"
#include "checkers/invariants/transaction/transaction_checker.h"
#include "checkers/properties/property.h"
#include "checkers/state/ledger.h"
#include "model/events.h"

namespace assize::checkers {

/// Checks liveness.transactions-close: a transaction must not stay open in a partition forever.
///
/// A transaction is open in a partition until its marker is written. The transaction hangs if the
/// coordinator has no open transaction that includes the partition. The marker is then never
/// written, and read_committed consumers wait forever. It is also a violation if the coordinator
/// does not end the transaction within transaction.timeout.ms plus the interval between its timeout
/// checks. The guarantee is not exercised if the run has no transactions.
/// Source: `open_transaction_is_known`; docs/internals/rules.md#transactions.
class TransactionsClose final : public PropertyChecker {
public:
    using Events = EventOf<model::TransactionStateChanged, model::HealingEnded>;

    /// Requires: The arguments must outlive this object. The ledger must receive every event.
    TransactionsClose(const TransactionChecker& coordinators, const state::Ledger& ledger,
                      const RunClock& clock)
        : coordinators_(coordinators), ledger_(ledger), clock_(clock) {}

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;

private:
    /// The state of a transactional id at its coordinator.
    struct Known {
        std::string id;
        std::string state = {};
        std::int64_t epoch = 0;
        std::set<std::string, std::less<>> partitions = {};
        sim::Duration timeout = sim::Duration::zero();
        sim::Instant since = sim::Instant::origin();  // The time at which the transaction started.
        sim::EventId changed_at{0};

        bool is_under_way() const {
            return state == "Ongoing" || state == "PrepareCommit" || state == "PrepareAbort";
        }
    };
    /// A hanging transaction, which has stayed open for too long.
    struct Hanging {
        /// The partition's name, or "" if the transaction has no records in any log.
        std::string partition;
        std::int64_t first = 0;
        std::int64_t producer_id;
        const Known* known;  // Null if no coordinator knows the producer id.
        sim::EventId written{0};
    };

    void on(const model::TransactionStateChanged& payload, const sim::Event& event);
    void forget_truncated();
    bool is_overdue(const Known& known) const;
    std::optional<Hanging> judge(std::uint32_t partition,
                                 const state::WrittenBatches::OpenedTransaction& open) const;
    Findings seen_by_reader(const RunState& run) const;
    void tell(PropertyVerdict& verdict, const Hanging& hanging) const;

    const TransactionChecker& coordinators_;
    const state::Ledger& ledger_;
    const RunClock& clock_;
    std::map<std::int64_t, Known> known_;  // Keyed by producer id.
    /// For each producer id, the last few states before the current state.
    std::map<std::int64_t, std::deque<Known>> before_;
    sim::Instant healed_ = sim::Instant::origin();
};

}  // namespace assize::checkers
