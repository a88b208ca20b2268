#pragma once

#include <cstdint>
#include <optional>

#include "model/types.h"
#include "sim/process.h"
#include "sim/trace.h"

namespace assize::model::kraft {

/// The topic-partition of the metadata log.
inline constexpr const char* kMetadataTopic = "__cluster_metadata";
inline TopicPartition metadata_partition() {
    return {.topic = kMetadataTopic, .partition = 0};
}

// Subjects of events about the quorum.

sim::Subject epoch_subject(const sim::Incarnation& incarnation, LeaderEpoch epoch);
/// Returns the subject for the records [begin, end).
sim::Subject records_subject(const sim::Incarnation& incarnation, Offset begin, Offset end);

/// Returns the id of a node for events, if there is one.
inline std::optional<std::int32_t> number_of(const std::optional<BrokerId>& id) {
    return id ? std::optional(id->value()) : std::nullopt;
}

}  // namespace assize::model::kraft
