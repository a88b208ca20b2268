#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checkers/invariants/transaction/transaction_checker.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// An uncommitted record of __transaction_state that a new coordinator has loaded.
struct UncommittedRecord {
    enum class Kind : std::uint8_t {
        kAddition,  // Adds a partition to a transaction; the coordinator confirms that to a leader.
        kDecision,  // PrepareCommit or PrepareAbort; the coordinator sends its markers.
    };

    Kind kind;
    std::string id;  // transactional.id
    sim::EventId written;
    std::int64_t producer_epoch = 0;  // These three only for an addition.
    std::string partition = {};
    sim::EventId loaded{0};
    std::optional<sim::EventId> used = std::nullopt;
    std::optional<sim::EventId> forgotten = std::nullopt;
};

/// Recognises two bugs of Kafka 4.4: a coordinator acts on an uncommitted record that it has
/// loaded, and a later coordinator lacks that record.
/// Source: docs/kafka/lost-partition-of-transaction.md,
/// docs/kafka/lost-decision-of-transaction.md.
class ForgottenRecords {
public:
    using Events = EventOf<model::TransactionVerified, model::TransactionMarkersSent,
                           model::TransactionCoordinatorLoaded>;

    /// Requires: `coordinators` outlives this object.
    explicit ForgottenRecords(const TransactionChecker& coordinators)
        : coordinators_(coordinators) {}

    /// Requires: TransactionChecker::on_loaded() has seen the event.
    void on_event(const Events& event);
    /// Keeps only the first use of a decision, whose markers are sent in several requests.
    void add(UncommittedRecord record);
    /// Whether the latest coordinator has the partition in the transaction. If it lacks it, the
    /// answer is taken for that of a replaced one.
    enum class Latest : std::uint8_t { kHasIt, kLacksIt };
    void on(const model::TransactionVerified& fact, sim::EventId event, Latest latest);
    /// Called when a coordinator has loaded a log in which the record of the event `written` is
    /// missing or overwritten.
    void on_absent(sim::EventId written, sim::EventId loaded);

    /// Returns the records that were used and forgotten.
    std::vector<UncommittedRecord> all() const;

private:
    using Known = TransactionChecker::Known;
    using Step = TransactionChecker::Step;

    void note_uncommitted(const Known& known);
    void note_early_markers(const Known& known, const model::TransactionMarkersSent& fact,
                            sim::EventId now);

    const TransactionChecker& coordinators_;
    std::vector<UncommittedRecord> records_;
};

}  // namespace assize::checkers
