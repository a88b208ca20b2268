#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/group/group_checker.h"
#include "checkers/invariants/white_box.h"
#include "checkers/properties/property.h"
#include "model/events.h"

namespace assize::checkers {

/// Checks group.single-owner: two current members of a group must never own a partition at the same
/// time. A member owns a partition from its assignment until its revocation.
///
/// A consumer stops being a current member when its coordinator removes it. In a classic group,
/// this also happens when the consumer misses a generation. The consumer may not have noticed yet,
/// but its commits are rejected. Such a zombie is counted but is not a violation.
///
/// If the run has no events from coordinators, we cannot see removals. Two owners then count as
/// current members only in these cases:
/// - Both owners have the same generation.
/// - One owner uses the KIP-848 protocol, and neither owner has run long enough to time out.
/// Source: `one_member_per_partition` and `one_consumer_per_partition`.
class SingleOwner final : public PropertyChecker {
public:
    using Events =
        EventOf<sim::ProcessDied, model::PartitionAssigned, model::PartitionRevoked,
                model::ConsumerRebalanceEnded, model::GroupMemberRemoved, model::GroupMemberAdded,
                model::GroupStateChanged, model::CoordinatorLoaded, model::MemberAssigned,
                model::TopicCreated, model::BecameLeader>;

    /// Requires: The arguments must outlive this object. `box` must receive each event before this
    /// object does.
    SingleOwner(const sim::Trace& trace, const RunConfig& setup, const WhiteBox& box)
        : trace_(trace), setup_(setup), box_(box) {}

    void on_event(const Events& event);
    /// Handles the events of clients if the run has no events from the brokers. We must then infer
    /// from the clients' behaviour which consumers are still group members.
    void on_view(const EventOf<sim::ProcessStarted, model::MessageSent>& event);
    Findings finish(const RunState& run) override;
    Decides decides() const override { return Decides::kAtOnce; }

private:
    /// A consumer that owns a partition.
    struct Owner {
        std::string member;
        std::int32_t generation = 0;
        sim::EventId assigned_at{0};
        sim::EventId assigned_before{0};  // The previous assignment to the same consumer.
    };
    using Owners = std::map<std::string, Owner>;  // Keyed by consumer.
    struct Group {
        bool is_classic = true;
        std::int32_t epoch = -1;  // The highest group epoch so far (KIP-848).
        /// For each topic that was created again, the last group epoch whose assignment may refer
        /// to the earlier topic.
        std::map<std::string, std::int32_t, std::less<>> last_with_old_topic = {};
        std::int32_t coordinator_epoch = -1;
        /// The process that coordinates the group in `coordinator_epoch`.
        std::string coordinator = {};
        std::string log = {};  // The partition of __consumer_offsets, once a broker has loaded it.
        /// The processes that were coordinators earlier, each with the members that are removed in
        /// its own state. These removals count only if the process becomes the coordinator again.
        std::map<std::string, std::set<std::string, std::less<>>> former_coordinators = {};
        std::map<std::string, Owners> partitions = {};
        std::set<std::string, std::less<>> removed = {};  // The ids of the removed members.
        std::set<std::string, std::less<>> ever_removed = {};
        /// The most recent assignment for each pair of partition and consumer.
        std::map<std::pair<std::string, std::string>, sim::EventId> assignments = {};

        /// Returns the set in which the removals of a process are recorded.
        std::set<std::string, std::less<>>& removed_by(const std::string& process) {
            const auto former = former_coordinators.find(process);
            return former == former_coordinators.end() ? removed : former->second;
        }
    };
    struct Case {
        std::string group;
        std::string partition;
        std::pair<std::string, Owner> one;
        std::pair<std::string, Owner> other;
        sim::EventId event;
        /// True if both owners count as members only because their timeouts cannot have expired
        /// yet.
        bool is_by_timeouts = false;
    };

    void on(const model::PartitionAssigned& payload, const sim::Event& event);
    void on(const model::PartitionRevoked& payload, const sim::Event& event);
    void on(const model::ConsumerRebalanceEnded& payload, const sim::Event& event);
    void on(const model::CoordinatorLoaded& payload, const sim::Event& event);
    void on(const model::TopicCreated& event);
    void on(const model::GroupStateChanged& event);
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
    RecreatedTopics recreated_;
    std::vector<Case> cases_;
    std::int64_t assigned_ = 0;
    std::int64_t zombies_ = 0;
    // The next two fields are used only if the run has no events from the brokers. See on_view().
    std::set<std::string> of_consumer_protocol_;  // The processes that use the KIP-848 protocol.
    bool was_instance_fenced_ = false;
};

}  // namespace assize::checkers
