#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "model/metadata/registration.h"
#include "model/types.h"
#include "model/wire/error_code.h"

namespace assize::model::replication {

/// The kind of an ISR change.
enum class IsrChange : std::uint8_t { kExpand, kShrink };

using metadata::BrokerIds;

/// The in-sync replicas of a partition as its leader knows them: the ISR that the controller
/// committed last, and at most one pending change.
///
///     committed --propose--> pending --commit--> committed
///                               |----revert----> the last committed
///
/// Invariant: maximal() contains committed(). While a change is pending, the leader uses the larger
/// of both sets, so that it never acknowledges more than either allows.
/// Source: Kafka, PartitionState in Partition.scala; KIP-497.
class IsrState {
public:
    IsrState(BrokerIds committed, PartitionEpoch partition_epoch);

    const BrokerIds& committed() const { return committed_; }
    /// The replicas that the high watermark must wait for.
    const BrokerIds& maximal() const { return maximal_; }
    PartitionEpoch partition_epoch() const { return partition_epoch_; }

    bool pending() const { return pending_.has_value(); }
    std::optional<IsrChange> pending_change() const { return pending_; }
    /// Returns the proposed ISR. Requires: pending().
    const BrokerIds& proposed() const;

    /// Proposes one more member. Requires: no change is pending, and it is not a member.
    void propose_expand(BrokerId joining);
    /// Proposes the committed ISR without these members. Requires: no change is pending.
    void propose_shrink(const BrokerIds& leaving);
    /// Stores the ISR from a response or from the metadata, and ends the pending change. Requires:
    /// `partition_epoch` is not older than the known one.
    void commit(BrokerIds isr, PartitionEpoch partition_epoch);
    /// Returns to the committed ISR after the controller rejected the change. Requires: pending().
    void revert();

private:
    BrokerIds committed_;
    BrokerIds proposed_;  // Empty if no change is pending.
    BrokerIds maximal_;
    PartitionEpoch partition_epoch_;
    std::optional<IsrChange> pending_;
};

class Partition;

/// A change of the ISR that a leader proposes to the controller.
struct IsrProposal {
    struct Member {
        BrokerId broker;
        std::optional<BrokerEpoch> epoch;  // The epoch of its fetches, if known.
    };
    std::shared_ptr<Partition> requester;
    LeaderEpoch leader_epoch;
    PartitionEpoch partition_epoch;  // The epoch that the change is based on.
    std::vector<Member> isr;
};

/// The controller's response to a proposal: an error, or the committed state.
struct IsrResponse {
    wire::ErrorCode error;
    LeaderEpoch proposed_in;       // Leader epoch of the proposal.
    PartitionEpoch proposed_upon;  // Partition epoch of the proposal.
    LeaderEpoch leader_epoch;
    PartitionEpoch partition_epoch;
    metadata::BrokerIds isr = {};
};

/// Tells whether a proposal is sent again.
enum class Resend : bool { kNo, kYes };

/// Sends proposals to the controller, and passes the responses to Partition::on_isr_response().
class IsrProposals {
public:
    virtual ~IsrProposals() = default;
    /// Does not wait. Requires: no proposal of this partition is in progress.
    virtual void submit(IsrProposal proposal) = 0;
};

}  // namespace assize::model::replication
