#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/caveats/matching/occurrence.h"
#include "checkers/caveats/trackers/trackers.h"
#include "checkers/properties/delivery/at_most_once.h"
#include "checkers/properties/group/commit_monotonic.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/properties/group/offsets_survive.h"
#include "checkers/properties/order/producer_order.h"
#include "checkers/properties/run_state.h"

namespace assize::checkers {

class Observation;

/// The clusters in which a cause exists: those of Kafka 4.4 with KRaft, or of 3.9 with ZooKeeper.
enum class CaveatRelease : std::uint8_t { kBoth, kWithKraft, kWithZooKeeper };

/// A known cause of violations, and the way to recognise it.
struct Caveat {
    CaveatInfo info;
    Anomalies explains;  // No occurrence explains another anomaly.
    /// Adds the occurrences of the cause in a run. It never looks at a verdict.
    void (*observe)(Observation&);
    bool may_be_unscoped = false;  // An occurrence may have an empty scope.
    CaveatRelease release = CaveatRelease::kBoth;
    /// False if it needs no inner fact of a node, not even the absence of one.
    bool needs_facts_of_nodes = true;
};

// Anomalies that many causes have in common.
inline constexpr Anomalies kDirtyReads{Anomaly::kAbortedRead, Anomaly::kUncommittedRead,
                                       Anomaly::kUnstableRead};
inline constexpr Anomalies kProcessing{Anomaly::kRepeatedProcessing, Anomaly::kSkippedProcessing};
inline constexpr Anomalies kTransactionInvariants{Anomaly::kTransactionInvariant,
                                                  Anomaly::kUnverifiedWrite};
inline constexpr Anomalies kStuckGroup{Anomaly::kConsumerBehind, Anomaly::kUnstableGroup};
inline constexpr Anomalies kStuckClients = kStuckGroup | Anomalies{Anomaly::kOpenTransaction};

/// The view of a run that a caveat gets, and the occurrences that it adds.
///
/// An observation looks for causes of the `wanted` anomalies only. While the run goes on, these are
/// invariants and kNoRecovery; code that needs the final state of the ledger must ask wants()
/// first.
class Observation {
public:
    /// The parts of the checkers that caveats read.
    struct Sources {
        const RunState& run;
        const Trackers& trackers;
        const GroupDelivery& groups;
        const OffsetsSurvive& offset_fetches;
    };

    /// Requires: the sources and `found` outlive this.
    Observation(const Sources& sources, Anomalies wanted, std::vector<Occurrence>& found)
        : sources_(sources), wanted_(wanted), found_(found) {}

    /// Lets a caveat add its occurrences, if the cluster has its cause, and it can explain a
    /// wanted anomaly or be unscoped.
    void observe(const Caveat& caveat);

    bool wants(Anomalies anomalies) const { return !(wanted_ & anomalies).empty(); }
    /// Adds an occurrence of the caveat that is being observed.
    void add(Anomalies explains, Scope scope, Cause cause, sim::EventId until = kEndOfRun);
    /// Adds one that covers only the records or clients of a violation.
    void add(const Violation& violation, Cause cause);
    void add(const Incident& incident, Cause cause) {
        add(violation_of(incident, run()), std::move(cause));
    }
    template <class Found>
    void add(const Found& found, Cause cause) {
        add(violation_of(found, ledger()), std::move(cause));
    }

    const RunState& run() const { return sources_.run; }
    const RunConfig& setup() const { return run().setup(); }
    const state::Ledger& ledger() const { return run().ledger(); }
    const LossOracle& losses() const { return run().losses(); }
    const ProcessHistory& processes() const { return run().processes(); }
    const Trackers& trackers() const { return sources_.trackers; }
    /// Returns the cause of a state that has outlasted the faults.
    Cause after_healing(std::string text) const {
        return {run().healing().began.value_or(run().last_event()), std::move(text)};
    }
    /// Returns the names of all groups, also those of pipelines and real clients.
    std::set<std::string> groups() const;

    // These are empty unless their anomalies are wanted.
    const std::vector<Duplicate>& duplicates();
    const std::vector<Reordering>& reorderings();  // By partition, and by key.
    const std::vector<Regress>& regressions();
    std::vector<const GroupDelivery::Part*> parts() const;
    std::vector<const Incident*> incidents() const;
    const std::vector<StaleFetch>& stale_fetches() const { return sources_.offset_fetches.stale(); }

private:
    const Sources& sources_;
    const Anomalies wanted_;
    std::vector<Occurrence>& found_;
    const Caveat* caveat_ = nullptr;
    std::optional<std::vector<Duplicate>> duplicates_;
    std::optional<std::vector<Reordering>> reorderings_;
    std::optional<std::vector<Regress>> regressions_;
};

}  // namespace assize::checkers
