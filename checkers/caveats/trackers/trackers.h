#pragma once

#include "checkers/caveats/trackers/blocked_registrations.h"
#include "checkers/caveats/trackers/client_failures.h"
#include "checkers/caveats/trackers/damaged_messages.h"
#include "checkers/caveats/trackers/held_high_watermarks.h"
#include "checkers/caveats/trackers/invented_errors.h"
#include "checkers/caveats/trackers/late_heartbeats.h"
#include "checkers/caveats/trackers/late_markers.h"
#include "checkers/caveats/trackers/late_metadata_updates.h"
#include "checkers/caveats/trackers/node_failures.h"
#include "checkers/caveats/trackers/outside_view.h"
#include "checkers/caveats/trackers/received_responses.h"
#include "checkers/caveats/trackers/recreated_replicas.h"
#include "checkers/caveats/trackers/rejected_tombstones.h"
#include "checkers/caveats/trackers/revived_members.h"
#include "checkers/caveats/trackers/stale_assignments.h"
#include "checkers/caveats/trackers/stale_end_offsets.h"
#include "checkers/caveats/trackers/stale_partition_counts.h"
#include "checkers/caveats/trackers/stale_verifications.h"
#include "checkers/caveats/trackers/transaction_requests.h"
#include "checkers/caveats/trackers/uncached_partitions.h"
#include "checkers/caveats/trackers/unread_markers.h"
#include "checkers/caveats/trackers/white_box_trackers.h"
#include "checkers/caveats/trackers/withdrawals.h"
#include "checkers/core/router.h"
#include "checkers/properties/run_state.h"

namespace assize::checkers {

/// The trackers, which record the events that caveats need and that no checker keeps.
struct Trackers {
    /// Requires: `state` outlives this object and receives each event first.
    Trackers(const RunState& state, WhiteBox& box) : run(state), white_box(box) {}

    /// Adds the trackers that are relevant for the configuration of the run to the router.
    void add_to(Router& router);

    const RunState& run;
    WhiteBoxTrackers white_box;
    DamagedMessages damaged_messages{run};
    InventedErrors invented_errors{run.trace()};
    NodeFailures node_failures{run.trace(), run.processes()};
    ClientFailures client_failures{run};
    HeldHighWatermarks held_high_watermarks{run};
    ReceivedResponses responses = {};
    StaleEndOffsets stale_end_offsets{run.trace(), run.partition_history()};
    StalePartitionCounts stale_partition_counts = {};
    UnreadMarkers unread_markers{run.trace(), run.losses()};
    TransactionRequests transaction_requests = {};
    LateMarkers late_markers{run.trace(), white_box.checked.transactions()};
    StaleVerifications stale_verifications{run.trace(), white_box.checked.transactions()};
    UncachedPartitions uncached_partitions{run};
    RecreatedReplicas recreated_replicas{run};
    BlockedRegistrations blocked_registrations = {};
    StaleAssignments stale_assignments = {};
    RejectedTombstones rejected_tombstones{run};
    LateHeartbeats late_heartbeats = {};
    Withdrawals withdrawals{run, late_heartbeats};
    LateMetadataUpdates late_metadata_updates = {};
    RevivedMembers revived_members{run};
    OutsideView outside{run};
};

}  // namespace assize::checkers
