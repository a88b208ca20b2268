#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/config/broker_config.h"
#include "model/controller/broker_heartbeats.h"
#include "model/controller/cluster_view.h"
#include "model/controller/kraft/listener.h"
#include "model/controller/raft_client.h"
#include "model/controller/topic_control.h"
#include "model/metadata/loader.h"
#include "model/types.h"
#include "model/wire/messages/allocate_producer_ids.h"
#include "model/wire/messages/alter_client_quotas.h"
#include "model/wire/messages/alter_configs.h"
#include "model/wire/messages/alter_partition.h"
#include "model/wire/messages/alter_partition_reassignments.h"
#include "model/wire/messages/alter_user_scram_credentials.h"
#include "model/wire/messages/assign_replicas_to_dirs.h"
#include "model/wire/messages/broker_heartbeat.h"
#include "model/wire/messages/broker_registration.h"
#include "model/wire/messages/controller_registration.h"
#include "model/wire/messages/create_acls.h"
#include "model/wire/messages/create_partitions.h"
#include "model/wire/messages/create_topics.h"
#include "model/wire/messages/delete_acls.h"
#include "model/wire/messages/delete_topics.h"
#include "model/wire/messages/elect_leaders.h"
#include "model/wire/messages/incremental_alter_configs.h"
#include "model/wire/messages/list_partition_reassignments.h"
#include "model/wire/messages/unregister_broker.h"
#include "model/wire/messages/update_features.h"
#include "sim/fiber.h"
#include "sim/process.h"
#include "sim/random.h"
#include "sim/sync/condition.h"
#include "sim/sync/mutex.h"
#include "sim/time.h"

namespace assize::model::controller {

/// Receives each step of a node's committed image. For a node that is also a broker: both share the
/// metadata.
class CommittedSteps {
public:
    virtual ~CommittedSteps() = default;
    /// Must not wait.
    virtual void on_step(const metadata::MetadataDelta& delta) = 0;
};

struct ControllerOptions {
    std::string cluster_id;
    config::BrokerConfig config = {};  // Its node_id is the controller's id.
    /// The levels of a new cluster. The first active controller writes them to the metadata log.
    metadata::FeatureLevels features = metadata::initial_levels({});
    /// The ACLs, credentials and quotas of a new cluster, which are written after the levels.
    metadata::MetadataImage bootstrap = {};
};

/// One of the controllers. The leader of the metadata log is active: it makes decisions and writes
/// them to the log. All controllers apply the committed records.
///
/// Later decisions see earlier ones at once; a response is sent when its records are committed. If
/// the leadership ends first, all decisions not known to be committed are reverted: their clients
/// get NOT_CONTROLLER, and the next controller knows the result.
/// Requests are handled one at a time, between two waits: they queue only behind a delayed event.
/// Source: QuorumController. Departs: reads (ListPartitionReassignments) are answered by the active
/// controller only; no metadata transactions are written.
class QuorumController final : public kraft::RaftListener, sim::NonCopyable {
public:
    QuorumController(sim::Incarnation incarnation, ControllerOptions options);

    /// Requires: called once, before the log delivers records; the log outlives the controller.
    void write_to(RaftClient& log) { log_ = &log; }
    void tell(CommittedSteps& observer) { observers_.push_back(&observer); }

    /// Does periodic work: fences brokers with expired sessions, balances leaders, writes no-op
    /// records, takes snapshots. Returns when the controller has failed or the log has ended: then
    /// the process should end.
    void run(sim::Fiber& fiber);

    bool is_active() const { return active_epoch_.has_value(); }
    /// Returns the active controller, if known to this node.
    std::optional<BrokerId> active_controller() const { return leader_.leader; }
    BrokerId node() const { return options_.config.node_id; }
    /// Returns the committed image, as known to this node.
    const metadata::MetadataImage& committed_image() const { return loader_.image(); }
    /// Returns the committed image with all later decisions applied.
    const metadata::MetadataImage& latest_image() const;

    // --- Requests. The response is sent when all records are committed, or is REQUEST_TIMED_OUT at
    // the deadline; the records can be committed later.

    /// The type of the overloads of handle(), unless a quota applies to the request.
    template <class Request>
    using Method = typename Request::Response(sim::Fiber& fiber, const Request& request,
                                              sim::Deadline deadline);

    Method<wire::BrokerRegistrationRequest> handle;
    Method<wire::BrokerHeartbeatRequest> handle;
    Method<wire::UnregisterBrokerRequest> handle;
    Method<wire::ControllerRegistrationRequest> handle;
    Method<wire::AssignReplicasToDirsRequest> handle;
    Method<wire::AlterPartitionRequest> handle;
    Method<wire::AllocateProducerIdsRequest> handle;
    wire::CreateTopicsResponse handle(sim::Fiber& fiber, const wire::CreateTopicsRequest& request,
                                      sim::Deadline deadline, const MutationQuota& quota = {});
    wire::DeleteTopicsResponse handle(sim::Fiber& fiber, const wire::DeleteTopicsRequest& request,
                                      sim::Deadline deadline, const MutationQuota& quota = {});
    wire::CreatePartitionsResponse handle(sim::Fiber& fiber,
                                          const wire::CreatePartitionsRequest& request,
                                          sim::Deadline deadline, const MutationQuota& quota = {});
    Method<wire::AlterConfigsRequest> handle;
    Method<wire::IncrementalAlterConfigsRequest> handle;
    Method<wire::UpdateFeaturesRequest> handle;
    Method<wire::ElectLeadersRequest> handle;
    Method<wire::AlterPartitionReassignmentsRequest> handle;
    Method<wire::ListPartitionReassignmentsRequest> handle;
    Method<wire::AlterClientQuotasRequest> handle;
    Method<wire::AlterUserScramCredentialsRequest> handle;
    Method<wire::CreateAclsRequest> handle;
    Method<wire::DeleteAclsRequest> handle;

    // --- Implementation of kraft::RaftListener.

    void on_commit(const std::vector<kraft::CommittedBatch>& batches) override;
    void on_load_snapshot(const kraft::SnapshotContents& snapshot) override;
    void on_leader_change(const kraft::LeaderAndEpoch& leader) override;
    void on_end() override;

private:
    /// A decision that is not known to be committed, with the image after it.
    struct Uncommitted {
        Offset end;
        metadata::MetadataImage image;
    };
    struct Operation {
        std::string_view name;
        std::string_view reason;  // Reason in facts about partitions.
        std::optional<std::int64_t> broker_metadata_offset = std::nullopt;
        bool atomic = true;
    };
    /// Periodic work of the active controller.
    struct Periodic {
        std::optional<sim::Duration> interval;  // None: never.
        sim::MonotonicInstant next = sim::MonotonicInstant::never();
    };

    ClusterView view() const { return {.image = latest_image(), .config = options_.config}; }
    sim::MonotonicInstant now() const;

    /// Waits behind the events that a fault delays, and for the delay of this one.
    void pass_event_queue(sim::Fiber& fiber);
    void activate(LeaderEpoch epoch);
    std::vector<MetadataRecord> activation_records() const;
    void deactivate();
    void fail(std::string why);
    void take_step();
    void drop_committed();

    /// Decides, appends the records, and waits until they are committed. See requests.cpp.
    template <class Response, class Decide>
    Decision<Response> write(sim::Fiber& fiber, Operation operation, sim::Deadline deadline,
                             Decide decide);
    template <class Request, class Decide>
    typename Request::Response respond(sim::Fiber& fiber, std::string_view name,
                                       const Request& request, sim::Deadline deadline,
                                       Decide decide);
    /// Applies the records to the latest image and appends them to the log. Returns the offset up
    /// to which the log must be committed for that.
    /// Fails: kNotController; kRequestTimedOut if the log is too slow; kUnknownServerError if the
    /// records are too large.
    sim::Result<Offset, ErrorCode> append(const Operation& operation,
                                          const std::vector<MetadataRecord>& records);
    void emit_decisions(const Operation& operation, const std::vector<MetadataRecord>& records,
                        metadata::MetadataDelta& delta);
    ErrorCode wait_until_committed(sim::Fiber& fiber, Offset end, sim::Deadline deadline);
    void emit_outcome(const Operation& operation, std::size_t records, Offset end, ErrorCode error);

    /// Returns the offset of the next record. Requires: active.
    Offset next_offset() const {
        return uncommitted_.empty() ? committed_end_ : uncommitted_.back().end;
    }
    void emit_shutdown_granted(const wire::BrokerHeartbeatRequest& request, std::int64_t leads);

    void run_due_tasks(sim::MonotonicInstant now);
    bool is_due(Periodic& periodic, sim::MonotonicInstant now) const;
    sim::MonotonicInstant next_due() const;
    void fence_stale_broker(sim::MonotonicInstant now);
    void take_snapshot(sim::Fiber& fiber);
    bool is_snapshot_due() const;

    const sim::Incarnation incarnation_;
    const ControllerOptions options_;
    sim::Random random_;
    RaftClient* log_ = nullptr;
    std::vector<CommittedSteps*> observers_;

    metadata::MetadataLoader loader_;
    Offset committed_end_{0};  // End of the committed records, as far as known.
    std::int64_t last_timestamp_ms_ = 0;
    kraft::LeaderAndEpoch leader_{.epoch = LeaderEpoch(0)};

    // Valid while active.
    std::optional<LeaderEpoch> active_epoch_;
    std::deque<Uncommitted> uncommitted_;  // In the order of their ends.
    BrokerHeartbeats heartbeats_;
    Periodic no_op_;
    Periodic fencing_;
    Periodic balance_;
    Periodic unclean_election_;

    std::int64_t bytes_since_snapshot_ = 0;
    sim::MonotonicInstant last_snapshot_;
    bool ended_ = false;
    sim::Mutex event_queue_;    // Held by an event while it is delayed.
    sim::Condition committed_;  // Notified when records were committed, or leadership ended.
    sim::Condition wake_;       // Wakes the fiber of run().
};

}  // namespace assize::model::controller
