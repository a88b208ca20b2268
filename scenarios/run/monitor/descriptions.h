#pragma once

// Converts the descriptions that a simulated or a real coordinator gives.

#include "model/wire/messages/consumer_group_describe.h"
#include "model/wire/messages/describe_groups.h"
#include "model/wire/messages/describe_transactions.h"
#include "scenarios/run/monitor/cluster_status.h"

namespace assize::scenarios::monitor {

/// Returns the members of a group. The description for the protocol that it does not use is empty.
std::vector<MemberStatus> members_in(
    const model::wire::DescribeGroupsResponse::Group& classic,
    const model::wire::ConsumerGroupDescribeResponse::Group& modern);

/// `now` is the time on the coordinator's clock.
TransactionStatus status_of(
    const model::wire::DescribeTransactionsResponse::TransactionState& described,
    model::BrokerId coordinator, sim::WallInstant now);

/// The states of the transactions that a ClusterStatus lists.
inline const std::vector<std::string> kUnfinishedStates{"Ongoing", "PrepareCommit", "PrepareAbort",
                                                        "PrepareEpochFence"};

}  // namespace assize::scenarios::monitor
