// Request handlers of QuorumController.

#include <utility>

#include "model/controller/cluster_control.h"
#include "model/controller/decisions.h"
#include "model/controller/leadership_updates.h"
#include "model/controller/quorum_controller.h"
#include "model/controller/topic_control.h"
#include "model/delay.h"
#include "model/events/controller.h"
#include "model/metadata/rejected_responses.h"

namespace assize::model::controller {

template <class Response, class Decide>
Decision<Response> QuorumController::write(sim::Fiber& fiber, Operation operation,
                                           sim::Deadline deadline, Decide decide) {
    pass_event_queue(fiber);
    if (!is_active()) {
        emit_outcome(operation, 0, Offset(0), ErrorCode::kNotController);
        return reject(ErrorCode::kNotController, "This is not the correct controller.");
    }
    if (deadline.instant() <= fiber.now()) {
        emit_outcome(operation, 0, Offset(0), ErrorCode::kRequestTimedOut);
        return reject(ErrorCode::kRequestTimedOut, "The time of the request was over.");
    }
    Decision<ControllerResult<Response>> decided = decide(view());
    if (!decided) {
        emit_outcome(operation, 0, Offset(0), decided.error().code);
        return sim::Failure(std::move(decided.error()));
    }
    operation.reason = decided->reason;
    operation.atomic = decided->atomic;
    const auto end = append(operation, decided->records);
    const ErrorCode error = end ? wait_until_committed(fiber, *end, deadline) : end.error();
    emit_outcome(operation, decided->records.size(), end.value_or(Offset(0)), error);
    if (error != ErrorCode::kNone) {
        return reject(error, error == ErrorCode::kNotController
                                 ? "This is not the correct controller."
                                 : "The records were not committed in time.");
    }
    return std::move(decided->response);
}

template <class Request, class Decide>
typename Request::Response QuorumController::respond(sim::Fiber& fiber, std::string_view name,
                                                     const Request& request, sim::Deadline deadline,
                                                     Decide decide) {
    using Response = typename Request::Response;
    auto response = write<Response>(fiber, Operation{.name = name, .reason = {}}, deadline, decide);
    if (!response) return metadata::rejected(request, response.error());
    return std::move(*response);
}

wire::BrokerRegistrationResponse QuorumController::handle(
    sim::Fiber& fiber, const wire::BrokerRegistrationRequest& request, sim::Deadline deadline) {
    return respond(fiber, "register_broker", request, deadline, [&](const ClusterView& view) {
        auto decided =
            register_broker(view, heartbeats_, now(), options_.cluster_id, next_offset(), request);
        const BrokerRegistration* known = view.image.broker(BrokerId(request.broker_id));
        const bool is_new = !known || known->incarnation_id != request.incarnation_id;
        if (decided && is_new) heartbeats_.on_registered(BrokerId(request.broker_id));
        return decided;
    });
}

wire::BrokerHeartbeatResponse QuorumController::handle(sim::Fiber& fiber,
                                                       const wire::BrokerHeartbeatRequest& request,
                                                       sim::Deadline deadline) {
    const BrokerId broker(request.broker_id);
    const Operation operation{.name = "broker_heartbeat",
                              .reason = {},
                              .broker_metadata_offset = request.current_metadata_offset};
    // Kafka renews the session before the queue, so that a backlog fences no broker.
    if (event_queue_.locked() || is_delayed(fiber, DelayPoint::kControllerEvent)) {
        const BrokerRegistration* known = latest_image().broker(broker);
        if (known && known->epoch.value() == request.broker_epoch) heartbeats_.renew(broker, now());
    }
    // Counted at the decision: before that is committed, a late heartbeat may unfence the broker.
    std::int64_t leads = 0;
    auto response = write<wire::BrokerHeartbeatResponse>(
        fiber, operation, deadline,
        [&](const ClusterView& view) -> Decision<ControllerResult<wire::BrokerHeartbeatResponse>> {
            auto decided = process_heartbeat(view, heartbeats_, request);
            if (!decided) return decided;
            decided->atomic = false;
            if (decided->response.should_shut_down) {
                for_each_partition(view.image, [&](const PartitionRef& partition) {
                    leads += partition.registration.leader == broker ? 1 : 0;
                });
            }
            heartbeats_.touch(broker, Offset(request.current_metadata_offset), now());
            if (view.image.broker(broker)->fenced) heartbeats_.end_controlled_shutdown(broker);
            const bool goes = request.want_shut_down && !decided->response.is_fenced;
            if (goes && !decided->records.empty()) {
                const Offset begin = next_offset();
                heartbeats_.on_controlled_shutdown(
                    broker, begin + RecordCount(std::ssize(decided->records) - 1));
            }
            return decided;
        });
    if (!response) return metadata::rejected(request, response.error());
    if (response->should_shut_down) emit_shutdown_granted(request, leads);
    return std::move(*response);
}

void QuorumController::emit_shutdown_granted(const wire::BrokerHeartbeatRequest& request,
                                             std::int64_t leads) {
    const BrokerRegistration* registration = latest_image().broker(BrokerId(request.broker_id));
    incarnation_.emit(
        BrokerShutdownGranted{.controller = node().value(),
                              .epoch = active_epoch_->value(),
                              .broker = request.broker_id,
                              .broker_epoch = request.broker_epoch,
                              .controlled = registration && registration->in_controlled_shutdown,
                              .leads = leads},
        {.changed = sim::Changed::kNo});
}

wire::UnregisterBrokerResponse QuorumController::handle(
    sim::Fiber& fiber, const wire::UnregisterBrokerRequest& request, sim::Deadline deadline) {
    return respond(fiber, "unregister_broker", request, deadline, [&](const ClusterView& view) {
        auto decided = unregister_broker(view, request);
        if (decided) heartbeats_.forget(BrokerId(request.broker_id));
        return decided;
    });
}

wire::ControllerRegistrationResponse QuorumController::handle(
    sim::Fiber& fiber, const wire::ControllerRegistrationRequest& request, sim::Deadline deadline) {
    return respond(fiber, "register_controller", request, deadline,
                   [&](const ClusterView& view) { return register_controller(view, request); });
}

wire::AssignReplicasToDirsResponse QuorumController::handle(
    sim::Fiber& fiber, const wire::AssignReplicasToDirsRequest& request, sim::Deadline deadline) {
    return respond(
        fiber, "assign_replicas_to_dirs", request, deadline,
        [&](const ClusterView& view) { return assign_replicas_to_directories(view, request); });
}

wire::AlterPartitionResponse QuorumController::handle(sim::Fiber& fiber,
                                                      const wire::AlterPartitionRequest& request,
                                                      sim::Deadline deadline) {
    return respond(fiber, "alter_partition", request, deadline, [&](const ClusterView& view) {
        auto decided = alter_partition(view, request);
        if (decided) decided->atomic = false;
        return decided;
    });
}

wire::AllocateProducerIdsResponse QuorumController::handle(
    sim::Fiber& fiber, const wire::AllocateProducerIdsRequest& request, sim::Deadline deadline) {
    return respond(fiber, "allocate_producer_ids", request, deadline,
                   [&](const ClusterView& view) { return allocate_producer_ids(view, request); });
}

wire::CreateTopicsResponse QuorumController::handle(sim::Fiber& fiber,
                                                    const wire::CreateTopicsRequest& request,
                                                    sim::Deadline deadline,
                                                    const MutationQuota& quota) {
    return respond(fiber, "create_topics", request, deadline, [&](const ClusterView& view) {
        return create_topics(view, request, random_, quota);
    });
}

wire::DeleteTopicsResponse QuorumController::handle(sim::Fiber& fiber,
                                                    const wire::DeleteTopicsRequest& request,
                                                    sim::Deadline deadline,
                                                    const MutationQuota& quota) {
    return respond(fiber, "delete_topics", request, deadline,
                   [&](const ClusterView& view) { return delete_topics(view, request, quota); });
}

wire::CreatePartitionsResponse QuorumController::handle(
    sim::Fiber& fiber, const wire::CreatePartitionsRequest& request, sim::Deadline deadline,
    const MutationQuota& quota) {
    return respond(fiber, "create_partitions", request, deadline, [&](const ClusterView& view) {
        return create_partitions(view, request, random_, quota);
    });
}

wire::AlterConfigsResponse QuorumController::handle(sim::Fiber& fiber,
                                                    const wire::AlterConfigsRequest& request,
                                                    sim::Deadline deadline) {
    return respond(fiber, "alter_configs", request, deadline,
                   [&](const ClusterView& view) { return alter_configs(view, request); });
}

wire::IncrementalAlterConfigsResponse QuorumController::handle(
    sim::Fiber& fiber, const wire::IncrementalAlterConfigsRequest& request,
    sim::Deadline deadline) {
    return respond(
        fiber, "incremental_alter_configs", request, deadline,
        [&](const ClusterView& view) { return incremental_alter_configs(view, request); });
}

wire::UpdateFeaturesResponse QuorumController::handle(sim::Fiber& fiber,
                                                      const wire::UpdateFeaturesRequest& request,
                                                      sim::Deadline deadline) {
    return respond(fiber, "update_features", request, deadline,
                   [&](const ClusterView& view) { return update_features(view, request); });
}

wire::ElectLeadersResponse QuorumController::handle(sim::Fiber& fiber,
                                                    const wire::ElectLeadersRequest& request,
                                                    sim::Deadline deadline) {
    return respond(fiber, "elect_leaders", request, deadline, [&](const ClusterView& view) {
        auto decided = elect_leaders(view, request);
        if (decided) decided->atomic = false;
        return decided;
    });
}

wire::AlterPartitionReassignmentsResponse QuorumController::handle(
    sim::Fiber& fiber, const wire::AlterPartitionReassignmentsRequest& request,
    sim::Deadline deadline) {
    return respond(
        fiber, "alter_partition_reassignments", request, deadline,
        [&](const ClusterView& view) { return alter_partition_reassignments(view, request); });
}

wire::ListPartitionReassignmentsResponse QuorumController::handle(
    sim::Fiber&, const wire::ListPartitionReassignmentsRequest& request, sim::Deadline) {
    if (!is_active()) {
        return metadata::rejected(
            request, Rejection{ErrorCode::kNotController, "This is not the correct controller."});
    }
    return list_partition_reassignments(committed_image(), request);
}

wire::AlterClientQuotasResponse QuorumController::handle(
    sim::Fiber& fiber, const wire::AlterClientQuotasRequest& request, sim::Deadline deadline) {
    return respond(fiber, "alter_client_quotas", request, deadline,
                   [&](const ClusterView& view) { return alter_client_quotas(view, request); });
}

wire::AlterUserScramCredentialsResponse QuorumController::handle(
    sim::Fiber& fiber, const wire::AlterUserScramCredentialsRequest& request,
    sim::Deadline deadline) {
    return respond(fiber, "alter_user_scram_credentials", request, deadline,
                   [&](const ClusterView& view) { return alter_scram_credentials(view, request); });
}

wire::CreateAclsResponse QuorumController::handle(sim::Fiber& fiber,
                                                  const wire::CreateAclsRequest& request,
                                                  sim::Deadline deadline) {
    return respond(fiber, "create_acls", request, deadline,
                   [&](const ClusterView& view) { return create_acls(view, request, random_); });
}

wire::DeleteAclsResponse QuorumController::handle(sim::Fiber& fiber,
                                                  const wire::DeleteAclsRequest& request,
                                                  sim::Deadline deadline) {
    return respond(fiber, "delete_acls", request, deadline,
                   [&](const ClusterView& view) { return delete_acls(view, request); });
}

}  // namespace assize::model::controller
