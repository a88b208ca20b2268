#pragma once

#include <cstdint>
#include <span>
#include <string>

namespace assize::model {

/// The kinds of epochs with which a node recognizes a stale request. The comments say what
/// CarriedEpoch::of contains.
enum class EpochKind : std::uint8_t {
    kBroker,      // The id of the broker that sends the request.
    kIsrMember,   // The id of a broker in a proposed ISR.
    kLeader,      // "orders-0". A request to a controller has the topic id instead of the name.
    kPartition,   // As for kLeader.
    kQuorum,      // Nothing.
    kGeneration,  // The group id.
    kMember,      // "member-1 of billing".
    kProducer,    // The producer id.
};

/// An epoch or a generation, as it is in the bytes of a request.
struct CarriedEpoch {
    EpochKind kind;
    std::string of;
    std::int64_t epoch;
};
using CarriedEpochs = std::span<const CarriedEpoch>;

}  // namespace assize::model
