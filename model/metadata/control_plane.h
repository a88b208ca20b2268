#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/metadata/delta.h"
#include "model/metadata/image.h"
#include "model/security/principal.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "sim/enum_names.h"
#include "sim/fiber.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::wire {
enum class ApiKey : std::int16_t;
struct AllocateProducerIdsRequest;
struct AllocateProducerIdsResponse;
struct AlterPartitionRequest;
struct AlterPartitionResponse;
}  // namespace assize::model::wire

namespace assize::model::metadata {

/// Error of a call to the control plane. Responses contain Kafka's error codes themselves.
enum class ControlPlaneError : std::uint8_t {
    kTimedOut,  // No controller responded in time. The request may have been executed.
    kStopped,   // The broker is shutting down.
};
ENUM_NAMES(ControlPlaneError);

template <class T>
using ControlPlaneResult = sim::Result<T, ControlPlaneError>;

/// The client on whose behalf a broker sends a request to the controller.
struct Requester {
    security::Principal principal;
    std::optional<std::string> client_id;
};

/// Receives each change of the metadata, in order and without gaps.
class MetadataPublisher {
public:
    virtual ~MetadataPublisher() = default;
    /// Called for each step; the next one follows when this returns. `image` is delta.image().
    virtual void on_metadata(sim::Fiber& fiber, const MetadataDelta& delta,
                             const MetadataImage& image) = 0;
};

/// Interface between the components of a broker and the controller, with KRaft or with ZooKeeper.
///
/// Each call finds the active controller. If that does not respond or returns NOT_CONTROLLER, the
/// call looks for another one until the deadline. Any number of fibers can call it concurrently.
class ControlPlane {
public:
    virtual ~ControlPlane() = default;

    virtual ControlPlaneResult<wire::AlterPartitionResponse> alter_partition(
        sim::Fiber& fiber, const wire::AlterPartitionRequest& request, sim::Deadline deadline) = 0;
    virtual ControlPlaneResult<wire::AllocateProducerIdsResponse> allocate_producer_ids(
        sim::Fiber& fiber, const wire::AllocateProducerIdsRequest& request,
        sim::Deadline deadline) = 0;

    /// Forwards a client's admin request unchanged and returns the controller's response. Both are
    /// bodies without a header, in that version of that API. The controller checks the rights of
    /// `client`, or without one those of this broker. Fails with ZooKeeper: kStopped.
    virtual ControlPlaneResult<wire::Bytes> forward(sim::Fiber& fiber, wire::ApiKey api,
                                                    std::int16_t version, wire::Bytes request,
                                                    const std::optional<Requester>& client,
                                                    sim::Deadline deadline) = 0;

    /// Returns the active controller, if known.
    virtual std::optional<BrokerId> active_controller() const = 0;
    /// Returns the broker's metadata cache. With ZooKeeper it can disagree with the roles of the
    /// broker's replicas, and has only the live brokers.
    virtual const MetadataImage& image() const = 0;
};

}  // namespace assize::model::metadata
