#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/white_box.h"
#include "checkers/properties/property.h"
#include "model/facts.h"

namespace assize::checkers {

/// group.single-owner: no two current members of a group own a partition at the same time, from its
/// assignment to its revocation.
///
/// A consumer is no longer a current member after its coordinator has removed it, and in a classic
/// group after it missed a generation. It may not have noticed yet, but its commits are rejected.
/// Such zombies are counted, and are no violation. Source: `one_member_per_partition` and
/// `one_consumer_per_partition`.
///
/// Without the facts of coordinators, two owners are current members if they have the same
/// generation, or if one uses the protocol of KIP-848 and both started so recently that none of
/// their timeouts can have expired.
class SingleOwner final : public PropertyChecker {
public:
    using Events = EventOf<sim::ProcessDied, model::PartitionAssigned, model::PartitionRevoked,
                           model::ConsumerRebalanceEnded, model::GroupMemberRemoved,
                           model::GroupMemberAdded, model::GroupStateChanged,
                           model::CoordinatorLoaded, model::MemberAssigned, model::TopicCreated>;

    /// Requires: the arguments outlive this object; `box` handles each event before it does.
    SingleOwner(const sim::Trace& trace, const RunConfig& setup, const WhiteBox& box)
        : trace_(trace), setup_(setup), box_(box) {}

    void on_event(const Events& event);
    /// Takes the facts that stand in for those of coordinators. Only for runs without nodes.
    void on_view(const EventOf<sim::ProcessStarted, model::MessageSent>& event);
    Findings finish(const RunState& run) override;
    Answers answers() const override { return Answers::kAtOnce; }

private:
    /// A consumer that owns a partition.
    struct Owner {
        std::string member;
        std::int32_t generation = 0;
        sim::EventId assigned_at{0};
        sim::EventId assigned_before{0};  // The previous assignment to the same consumer.
    };
    using Owners = std::map<std::string, Owner>;  // By consumer.
    struct Group {
        bool is_classic = true;
        std::int32_t coordinator_epoch = -1;
        std::string coordinator = {};                    // The process that has it in that epoch.
        std::set<std::string> former_coordinators = {};  // What they decide has no effect.
        std::map<std::string, Owners> partitions = {};
        std::set<std::string, std::less<>> removed = {};  // Member ids.
        std::set<std::string, std::less<>> ever_removed = {};
        /// The last assignment of a partition to a consumer.
        std::map<std::pair<std::string, std::string>, sim::EventId> assignments = {};
    };
    struct Case {
        std::string group;
        std::string partition;
        std::pair<std::string, Owner> one;
        std::pair<std::string, Owner> other;
        sim::EventId event;
        bool is_by_timeouts = false;  // Only they show that both are members.
    };

    void on(const model::PartitionAssigned& fact, const sim::Event& event);
    void on(const model::PartitionRevoked& fact, const sim::Event& event);
    void on(const model::ConsumerRebalanceEnded& fact, const sim::Event& event);
    void on(const model::CoordinatorLoaded& fact, const sim::Event& event);
    void on(const model::TopicCreated& fact);
    static void note_coordinator(Group& group, std::string process, std::int32_t epoch);
    static void tell(PropertyVerdict& verdict, const Case& found);
    void on_process_died(const sim::Event& event);
    void check(const std::string& group, const std::string& partition, const std::string& consumer,
               const sim::Event& event);
    bool are_within_timeouts(const std::string& one, const std::string& other,
                             sim::Instant at) const;
    std::string process_of(const sim::Event& event) const;

    const sim::Trace& trace_;
    const RunConfig& setup_;
    const WhiteBox& box_;
    std::map<std::string, Group, std::less<>> groups_;
    std::vector<Case> cases_;
    std::int64_t assigned_ = 0;
    std::int64_t zombies_ = 0;
    // From on_view():
    std::set<std::string> of_consumer_protocol_;  // Processes.
    bool was_instance_fenced_ = false;
};

}  // namespace assize::checkers
