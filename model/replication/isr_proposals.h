#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "model/metadata/registration.h"
#include "model/types.h"
#include "model/wire/error_code.h"

namespace assize::model::replication {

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
