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
#include "model/facts.h"

namespace assize::checkers {

/// Returns the properties that consist of invariants of the white box.
std::span<const Property> white_box_properties();

/// Returns a violation of an invariant as one of its property.
Violation violation_of(const InvariantViolation& violation, const WhiteBox& box);
/// Adds the violations of the invariants that belong to the property of `findings`.
void add_invariants(Findings& findings, const WhiteBox& box);

/// Counts the facts that put the properties of the white box to the test.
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
                model::ZnodeWriteAnswered, model::ZnodeRead, model::LeaderAndIsrSent>;

    /// Counts only what the cluster has: the facts of KRaft, or those of ZooKeeper.
    explicit WhiteBoxExposure(const RunConfig& setup);

    void on_event(const Events& event);

    /// Returns the numbers for one property, by what they count.
    std::map<std::string, std::int64_t> of(Property property) const;

private:
    struct Count {
        Property property;
        std::string_view what;
        const sim::FactKind* fact;
        std::int64_t number = 0;
    };
    template <class Fact>
    static constexpr Count count_of(Property property, std::string_view what) {
        static_assert(Events::kLists<Fact>);
        return {property, what, &sim::kFactKind<Fact>};
    }
    /// Return the facts that test a property. Of some kinds, only a part counts.
    static std::vector<Count> counts_of_brokers();
    static std::vector<Count> counts_of_kraft();
    static std::vector<Count> counts_of_zookeeper();

    std::vector<Count> counts_ = counts_of_brokers();
};

/// Notes the subjects of the events at which the white box saw violations.
class ViolationSubjects {
public:
    /// Requires: both outlive this; the box sees each event before this does.
    ViolationSubjects(const sim::Trace& trace, const WhiteBox& box) : trace_(trace), box_(box) {}

    void on_event(const sim::Event& event);
    static bool takes_run(const sim::Event&) { return true; }

    std::vector<SubjectRange> at(sim::EventId event) const;

private:
    const sim::Trace& trace_;
    const WhiteBox& box_;
    std::size_t known_ = 0;  // Of the box's violations.
    std::map<sim::EventId, std::vector<SubjectRange>> subjects_;
};

/// A property that holds if all its white-box invariants do. Vacuous if no fact tested any of them.
class WhiteBoxProperty final : public PropertyChecker {
public:
    /// Requires: it is one of `white_box_properties()`; the others outlive this.
    WhiteBoxProperty(Property property, const WhiteBox& box, const WhiteBoxExposure& exposure,
                     const ViolationSubjects& subjects)
        : property_(property), box_(box), exposure_(exposure), subjects_(subjects) {}

    Findings finish(const RunState& run) override;
    Answers answers() const override { return Answers::kAtOnce; }

private:
    Property property_;
    const WhiteBox& box_;
    const WhiteBoxExposure& exposure_;
    const ViolationSubjects& subjects_;
};

}  // namespace assize::checkers
