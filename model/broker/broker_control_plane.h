#pragma once

#include <optional>

#include "model/metadata/control_plane.h"
#include "model/types.h"
#include "sim/fiber.h"
#include "sim/time.h"

namespace assize::model::wire {
struct AssignReplicasToDirsRequest;
struct AssignReplicasToDirsResponse;
}  // namespace assize::model::wire

namespace assize::model::broker {

/// The control plane with the operations that only the broker itself uses, not its components.
/// The node implements it, so that the broker does not depend on the controller.
class BrokerControlPlane : public metadata::ControlPlane {
public:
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
