#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace.h"

namespace assize::checkers {

/// Recognises a bug of Kafka 4.4: a coordinator sends the markers of an uncommitted decision that
/// it has loaded, and a later coordinator lacks that decision.
/// Source: docs/kafka/lost-decision-of-transaction.md.
class ForgottenDecisions {
public:
    /// A record of __transaction_state with PrepareCommit or PrepareAbort.
    struct Decision {
        std::string id;  // transactional.id
        sim::EventId written;
        sim::EventId sent;  // Its first markers, by the coordinator that had loaded it.
        std::optional<sim::EventId> forgotten = std::nullopt;
    };

    /// Called when a coordinator sends markers for a decision of an earlier one that is not
    /// committed.
    void on_sent_uncommitted(Decision decision);
    /// Called when a coordinator has loaded a log without the record of the event `written`.
    void on_absent(sim::EventId written, sim::EventId loaded);

    /// Returns the first decision that was sent and forgotten, or null. An empty id stands for all.
    const Decision* find(std::string_view id) const;

private:
    std::vector<Decision> decisions_;
};

}  // namespace assize::checkers
