#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/white_box.h"
#include "checkers/properties/property.h"
#include "model/events.h"

namespace assize::checkers {

/// Returns the guarantees that consist of white-box invariants, which are rules about the internal
/// state of the nodes.
std::span<const Property> white_box_properties();

/// Converts the violation of an invariant into a violation of the guarantee to which the invariant
/// belongs.
Violation violation_of(const InvariantViolation& violation, const WhiteBox& box);
/// Adds the violations of all invariants that belong to `findings.property`.
void add_invariants(Findings& findings, const WhiteBox& box);

/// Counts the events that exercise the white-box guarantees.
class WhiteBoxExposure {
public:
    using Events =
        EventOf<model::BatchAppended, model::LogLoaded, model::SegmentDeleted, model::LogCleaned,
                model::IndexEntriesAdded, model::BecameLeader, model::HighWatermarkMoved,
                model::ProduceCommitted, model::FollowerStateUpdated, model::IsrCommitted,
                model::KraftElectionWon, model::MetadataApplied, model::WriteOperationCompleted,
                model::KraftStateChanged, model::BrokerRegistrationAccepted,
                model::BrokerFencingChanged, model::GroupStateChanged, model::MemberAssigned,
                model::TransactionStateChanged, model::TransactionMarkersSent,
                model::TxnMarkerAppended, model::IsrChangeProposed, model::GroupMemberRemoved,
                model::PartitionChanged, model::ControllerActivated, model::ControlRequestHandled,
                model::ZabStateChanged, model::ZabAcknowledged, model::ZabCommitted,
                model::ZnodeWriteEnded, model::ZnodeRead, model::LeaderAndIsrSent>;

    /// Counts either the KRaft events or the ZooKeeper events, depending on the cluster in `setup`.
    explicit WhiteBoxExposure(const RunConfig& setup);

    void on_event(const Events& event);

    /// Returns the counters for one guarantee, keyed by their names.
    std::map<std::string, std::int64_t> of(Property property) const;

private:
    struct Count {
        Property property;
        std::string_view what;
        const sim::EventKind* payload;
        std::int64_t number = 0;
    };
    template <class Payload>
    static constexpr Count count_of(Property property, std::string_view what) {
        static_assert(Events::kLists<Payload>);
        return {property, what, &sim::kEventKind<Payload>};
    }
    /// These functions return the kinds of events that exercise each guarantee. For some kinds,
    /// is_test() selects which events count.
    static std::vector<Count> counts_of_brokers();
    static std::vector<Count> counts_of_kraft();
    static std::vector<Count> counts_of_zookeeper();

    std::vector<Count> counts_ = counts_of_brokers();
};

/// For each event at which an invariant was violated, stores what the event was about (its
/// subjects), for example a partition.
class ViolationSubjects {
public:
    /// Requires: The arguments must outlive this object. `box` must receive each event before this
    /// object does.
    ViolationSubjects(const sim::Trace& trace, const WhiteBox& box) : trace_(trace), box_(box) {}

    void on_event(const sim::Event& event);
    static bool takes_run(const sim::Event&) { return true; }

    std::vector<SubjectRange> at(sim::EventId event) const;

private:
    const sim::Trace& trace_;
    const WhiteBox& box_;
    /// The number of invariant violations in `box_` that this object has already handled.
    std::size_t known_ = 0;
    std::map<sim::EventId, std::vector<SubjectRange>> subjects_;
};

/// Checks a guarantee that holds if all its white-box invariants hold. The guarantee is not
/// exercised if no event tested any of these invariants.
class WhiteBoxProperty final : public PropertyChecker {
public:
    /// Requires: `property` must be in `white_box_properties()`. The other arguments must outlive
    /// this object.
    WhiteBoxProperty(Property property, const WhiteBox& box, const WhiteBoxExposure& exposure,
                     const ViolationSubjects& subjects)
        : property_(property), box_(box), exposure_(exposure), subjects_(subjects) {}

    Findings finish(const RunState& run) override;
    Decides decides() const override { return Decides::kAtOnce; }

private:
    Property property_;
    const WhiteBox& box_;
    const WhiteBoxExposure& exposure_;
    const ViolationSubjects& subjects_;
};

}  // namespace assize::checkers
