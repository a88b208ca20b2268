#pragma once

#include <optional>
#include <vector>

#include "model/client/consumer.h"
#include "model/client/rebalance_listener.h"
#include "model/config/client_config.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "scenarios/plan/plan.h"
#include "scenarios/workloads/group_member/record_processor.h"
#include "scenarios/workloads/group_member/restarting_member.h"
#include "sim/fiber.h"
#include "sim/network/address.h"

namespace assize::scenarios {

/// The application of a group member while it uses one consumer: polls, processes the records, and
/// commits offsets as its MembershipPlan requires.
///
/// Before a partition is revoked, it commits the offsets of all processed records, if it commits
/// after processing. If a commit before processing fails, it does not process the records, but
/// reads them again.
class GroupMember final : private model::client::RebalanceListener {
public:
    struct Setup {
        const ConsumerPlan& plan;  // With a membership.
        const model::config::ConsumerConfig& config;
        const std::vector<sim::Address>& bootstrap;
        std::optional<model::PlantedBug> bug;
    };

    /// Requires: the arguments and the objects in `setup` outlive this object.
    GroupMember(sim::Fiber& fiber, const Setup& setup, MemberState& state);

    /// Returns after it has closed its consumer: it was asked to stop, or poll() returned an error
    /// that does not concern a partition, such as FENCED_INSTANCE_ID.
    void run(sim::Fiber& fiber);

private:
    using Partitions = std::vector<model::TopicPartition>;
    using Records = std::vector<model::client::PartitionRecords>;

    void on_partitions_assigned(sim::Fiber& fiber, const Partitions& partitions) override;
    void on_partitions_revoked(sim::Fiber& fiber, const Partitions& partitions) override;
    void on_partitions_lost(sim::Fiber& fiber, const Partitions& partitions) override;

    void subscribe();
    void poll(sim::Fiber& fiber);
    void deliver(const sim::Incarnation& incarnation, const Records& records);
    bool commit_first(sim::Fiber& fiber, const Records& records);
    void read_again(const Records& records);
    bool commits_processed() const;
    void commit_processed(sim::Fiber& fiber);
    void note_progress(sim::Fiber& fiber);

    const ConsumerPlan& plan_;
    const MembershipPlan& membership_;
    MemberState& state_;
    RecordProcessor processor_;
    model::client::Offsets committed_;  // Including commits in progress.
    bool has_failed_ = false;
    model::client::Consumer consumer_;
};

}  // namespace assize::scenarios
