#pragma once

#include <optional>

#include "model/metadata/control_plane.h"
#include "model/types.h"
#include "sim/fiber.h"
#include "sim/time.h"

namespace assize::model::wire {
struct AssignReplicasToDirsRequest;
struct AssignReplicasToDirsResponse;
struct BrokerHeartbeatRequest;
struct BrokerHeartbeatResponse;
struct BrokerRegistrationRequest;
struct BrokerRegistrationResponse;
}  // namespace assize::model::wire

namespace assize::model::broker {

/// The control plane of KRaft, with the operations that only the broker's membership uses.
/// The node implements it, so that the broker does not depend on the controller.
class BrokerControlPlane : public metadata::ControlPlane {
public:
    virtual metadata::ControlPlaneResult<wire::BrokerRegistrationResponse> register_broker(
        sim::Fiber& fiber, const wire::BrokerRegistrationRequest& request,
        sim::Deadline deadline) = 0;
    virtual metadata::ControlPlaneResult<wire::BrokerHeartbeatResponse> heartbeat(
        sim::Fiber& fiber, const wire::BrokerHeartbeatRequest& request, sim::Deadline deadline) = 0;
    /// Registers a publisher, which is called after earlier ones. Its first delta leads from the
    /// empty image to the current one, if there is one.
    /// Requires: the publisher outlives this object.
    virtual void publish_to(metadata::MetadataPublisher& publisher) = 0;
    /// Returns the last offset of the metadata that all publishers have received.
    virtual std::optional<Offset> applied() const = 0;
    /// Reports the log directories of replicas (KIP-858).
    virtual metadata::ControlPlaneResult<wire::AssignReplicasToDirsResponse> assign_directories(
        sim::Fiber& fiber, const wire::AssignReplicasToDirsRequest& request,
        sim::Deadline deadline) = 0;
    /// Makes all further calls fail with kStopped.
    virtual void stop() = 0;
};

}  // namespace assize::model::broker
