#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/life.h"
#include "checkers/explain/accounts/time_account.h"
#include "checkers/explain/impact/client_errors.h"
#include "checkers/explain/sufficiency/disturbances.h"
#include "checkers/properties/property.h"

namespace assize::checkers {

/// Checks that each fatal error of a transactional producer, and each error of poll(), has a cause
/// that can lead to that kind of error. Source: docs/internals/invariants.md#fatal-errors.
class ErrorsExplained {
public:
    using Events =
        EventOf<model::RequestTimedOut, sim::ProcessStarted, sim::FrameCorrupted, model::FaultBegan,
                model::ResponseInvented, model::TransactionStateChanged,
                model::TransactionCoordinatorLoaded, model::TransactionCoordinatorUnloaded,
                model::MessageSent, model::ProducerFailed, model::CallFailed>;

    /// Requires: `run` outlives this object, and receives each event first.
    explicit ErrorsExplained(const RunState& run) : run_(run) {}

    void on_event(const Events& event);
    bool has_unexplained() const { return !unexplained_.empty(); }
    /// Adds the violations. `errors` tell which errors the configuration itself causes.
    void finish(const std::vector<ClientError>& errors, std::vector<Findings>& all) const;

private:
    struct Unexplained {
        std::string client;
        std::string error;
        bool concerns_poll;
        sim::EventId event;
        unsigned needs;
    };
    struct TransactionalId {
        std::int32_t coordinator_epoch = 0;
        std::optional<sim::Instant> open_since = std::nullopt;
        /// The events at which a coordinator may have fenced the producer of the id.
        std::vector<sim::EventId> starts = {};
        sim::EventId timed_out{0};
    };

    void on_transaction(const model::TransactionStateChanged& payload, const Events& event);
    void on_coordinator(const Events& event);
    unsigned grounds_of(const std::string& client) const;

    const RunState& run_;
    unsigned grounds_ = 0;                         // The grounds that apply to all clients.
    std::map<std::string, sim::EventId> started_;  // The last start of each process.
    std::set<std::string> timed_out_;              // The clients that gave up a request.
    std::map<std::string, TransactionalId> ids_;
    /// The newest coordinator epoch of each partition of __transaction_state.
    std::map<std::string, std::int32_t> newest_;
    /// The epoch that each broker has loaded. The entry of a broker that resigns only after it was
    /// replaced remains, because its responses may still wait to be sent.
    std::map<std::pair<Life, std::string>, std::int32_t> loaded_;
    sim::EventId outdated_rejection_{0};  // The last refusal by a replaced coordinator.
    std::vector<Unexplained> unexplained_;
};

/// Checks that a setting that the operator has changed binds each reachable broker after a bounded
/// time. Source: docs/internals/invariants.md#changed-settings.
class SettingsInForce {
public:
    using Events = EventOf<model::ConfigChanged, model::OperatorRequestEnded,
                           model::MetadataApplied, model::ConfigZnodeApplied, model::BatchAppended>;

    /// Requires: The parts of `evidence` outlive this object, and receive each event first.
    explicit SettingsInForce(const OutageEvidence& evidence) : evidence_(evidence) {}

    void on_event(const Events& event);
    void finish(const Disturbances& disturbances, Findings& findings) const;

private:
    struct Change {
        model::ConfigChanged payload;  // `resource_type` is not valid.
        bool concerns_topic;
        sim::EventId event;
        TimeSpan span;  // Ends at the next change of the same setting.
        bool is_committed = false;
        std::map<std::int32_t, sim::Instant> applied = {};  // By broker.
        /// The last time at which each broker appended a batch that the setting forbids.
        std::map<std::int32_t, sim::Instant> ignored = {};
    };

    /// Returns what the broker did wrong in `calm`, when the change was due, or an empty string.
    std::string how_ignored(const Change& change, std::int32_t broker, TimeSpan calm) const;

    const OutageEvidence evidence_;
    std::vector<Change> changes_;
};

/// Checks that the faults and the timeouts in force explain each stall, each fatal error of a
/// client, and each delay of a changed setting. Nothing is checked on a real Kafka, with real
/// clients, or if RunConfig::is_timing_known is false.
class SufficientCauses {
public:
    /// Requires: The parts of `evidence` outlive this object, and receive each event first.
    explicit SufficientCauses(const OutageEvidence& evidence) : evidence_(evidence) {}

    void add_to(Router& router);
    /// Adds the violations to the findings of the guarantees that they belong to.
    /// Requires: The ledger is final.
    void finish(const ClientErrors& errors, const TimeAccount& account,
                std::vector<Findings>& all) const;

private:
    void check(const Wait& wait, const Allowance& allowance, Findings& findings) const;

    const OutageEvidence evidence_;
    Disturbances disturbances_{evidence_};
    ErrorsExplained errors_{evidence_.run};
    SettingsInForce settings_{evidence_};
};

/// Returns the findings of a guarantee. Requires: `all` contains them.
Findings& findings_of(Property property, std::vector<Findings>& all);

}  // namespace assize::checkers
