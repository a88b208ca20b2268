#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checkers/contract/contract.h"
#include "checkers/core/event_of.h"
#include "model/facts.h"

namespace assize::checkers {

/// Tracks the nodes that Kafka does not repair by itself, so that they need an operator.
/// Source: docs/kafka/rules.md#promises-after-faults.
class StuckNodes {
public:
    using Events = EventOf<WorldFacts, model::LogDirectoryFailed, model::KraftFailed,
                           model::NodeFailed, model::BrokerFencingLearned, model::BrokerRegistered,
                           model::BrokerRegistrationAccepted>;

    /// Requires: `trace` outlives this object.
    explicit StuckNodes(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);

    /// Describes the first such node, if there is one.
    std::optional<std::string> excuse(const Contract& contract) const;

private:
    /// The failures and the registration of a node since its last start.
    struct Incarnation {
        std::optional<std::string> failed_directory = {};
        bool has_metadata_failed = false;
        bool has_log_twice = false;  // In two log directories.
        bool is_loading_again =
            false;  // Its last incarnation ended so, and it is not unfenced yet.
        std::optional<model::BrokerRegistered> registered = {};
    };

    bool is_replaced(const model::BrokerRegistered& own) const;

    const sim::Trace& trace_;
    std::map<std::string, Incarnation> node_tracker_;  // By process.
    std::set<std::string> had_failed_directory_;       // Processes, in any incarnation.
    std::vector<model::BrokerRegistrationAccepted> accepted_;
};

}  // namespace assize::checkers
