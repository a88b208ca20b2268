#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "checkers/contract/property.h"
#include "checkers/core/event_of.h"
#include "checkers/invariants/white_box.h"
#include "model/facts.h"

namespace assize::checkers {

/// group.single-owner: no two current members of a group own a partition at the same time, from its
/// assignment to its revocation.
///
/// A consumer is no longer a current member after its coordinator has removed it or it has left as
/// a static member, and in a classic group after it missed a generation. It may not have noticed
/// yet, but its commits are rejected. Such zombies are counted, and are no violation; nor is a
/// partition that Kafka withdraws without waiting for its revocation (note_withdrawn). Nothing is
/// promised after an allowed loss of the group's state. Source: G2 and G6.
class SingleOwner final : public PropertyChecker {
public:
    using Events =
        EventOf<WorldFacts, model::PartitionAssigned, model::PartitionRevoked,
                model::ConsumerRebalanceEnded, model::GroupMemberRemoved, model::GroupMemberAdded,
                model::GroupStateChanged, model::CoordinatorLoaded, model::MemberAssigned>;

    /// Requires: the arguments outlive this object; `box` handles each event before it does.
    SingleOwner(const sim::Trace& trace, const WhiteBox& box, const Contract& contract)
        : trace_(trace), box_(box), contract_(contract) {}

    void on_event(const Events& event);
    PropertyVerdict finish(const Contract& contract) override;

private:
    /// A consumer that owns a partition.
    struct Owner {
        std::string member;
        std::int32_t generation = 0;
        sim::EventId assigned_at{0};
        sim::EventId assigned_before{0};  // The previous assignment to the same consumer.
        bool is_withdrawn = false;        // The coordinator does not wait for its revocation.
        sim::EventId stored_at{0};        // The last assignment that the coordinator stored for it.
        bool has_left = false;
        bool has_missed_downgrade = false;  // To the classic protocol, in a later generation.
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
        /// By member id: the partitions that its coordinator has assigned last, and those that it
        /// has withdrawn before the member took them.
        std::map<std::string, std::set<std::string, std::less<>>> stored = {}, withdrawn = {};
        /// The last assignment of a partition to a consumer.
        std::map<std::pair<std::string, std::string>, sim::EventId> assignments = {};
    };
    struct Case {
        std::string group;
        std::string partition;
        std::pair<std::string, Owner> one;
        std::pair<std::string, Owner> other;
        sim::EventId event;
    };

    void on(const model::PartitionAssigned& fact, const sim::Event& event);
    void on(const model::PartitionRevoked& fact, const sim::Event& event);
    void on(const model::ConsumerRebalanceEnded& fact, const sim::Event& event);
    void on(const model::CoordinatorLoaded& fact, const sim::Event& event);
    void on(const model::MemberAssigned& fact);
    void note_withdrawn(const model::MemberAssigned& fact, sim::EventId event);
    void on(const model::GroupStateChanged& fact);
    static void note_coordinator(Group& group, std::string process, std::int32_t epoch);
    static bool is_current(const Group& group, const Owner& owner);
    void on_process_died(const sim::Event& event);
    void check(const std::string& group, const std::string& partition, const std::string& consumer,
               sim::EventId event);
    std::string process_of(const sim::Event& event) const;

    const sim::Trace& trace_;
    const WhiteBox& box_;
    const Contract& contract_;
    std::map<std::string, Group, std::less<>> groups_;
    std::optional<Case> first_;
    std::int64_t cases_ = 0;
    std::int64_t assigned_ = 0;
    std::int64_t zombies_ = 0;
};

}  // namespace assize::checkers
