#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "model/metadata/delta.h"
#include "model/metadata/image.h"
#include "model/metadata/record.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "sim/process.h"
#include "sim/result.h"
#include "sim/trace.h"

namespace assize::model::metadata {

/// A committed batch of the metadata log. Control batches of the quorum have offsets, but no
/// records.
struct CommittedRecords {
    Offset base_offset;
    Offset last_offset;
    LeaderEpoch epoch;
    std::span<const wire::Bytes> records;
};

/// Builds images from the metadata log, step by step: add() takes committed records,
/// take_step() applies them. The records of a metadata transaction form one step, or none if it
/// was aborted.
/// Invariant: image() is the state of the log up to image().end_offset().
class MetadataLoader {
public:
    /// `node` is the node in facts.
    explicit MetadataLoader(BrokerId node, std::optional<PlantedBug> bug = std::nullopt)
        : node_(node), bug_(bug), delta_(MetadataImage()) {}

    /// Fails: a record that is invalid or does not match the image; a batch that does not begin at
    /// the end of the last one. Then the log is corrupt, or a controller has a bug: the node cannot
    /// continue (Kafka's fatal fault handler ends its process).
    sim::Result<void, ReplayError> add(const CommittedRecords& batch);
    /// Restarts from a snapshot. `position` is that of the last record in it.
    sim::Result<void, ReplayError> load(LogPosition position, std::span<const wire::Bytes> records);

    /// Returns true if there are new records. False within a metadata transaction.
    bool has_step() const;
    /// Returns the changes since the last step. Their image is then image().
    /// Requires: has_step(). Emits MetadataApplied, and SecurityLoaded if ACLs or credentials
    /// changed.
    MetadataDelta take_step(const sim::Incarnation& incarnation);

    /// Returns the image of the last step.
    const MetadataImage& image() const { return delta_.before(); }
    bool in_transaction() const { return before_transaction_.has_value(); }

private:
    sim::Result<void, ReplayError> add(const MetadataRecord& record);

    BrokerId node_;
    std::optional<PlantedBug> bug_;
    MetadataDelta delta_;  // Changes since the last step.
    std::optional<MetadataDelta> before_transaction_ = std::nullopt;
    bool from_snapshot_ = false;
    std::vector<std::int64_t> epochs_;  // Epochs since the last step, and their first offsets.
    std::vector<std::int64_t> epoch_begins_;
    std::optional<sim::NameId> log_name_ = std::nullopt;
};

}  // namespace assize::model::metadata
