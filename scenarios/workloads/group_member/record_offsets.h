#pragma once

#include <optional>

#include "model/client/offsets.h"
#include "model/types.h"
#include "model/wire/record.h"

namespace assize::scenarios {

/// The offsets that an application commits or seeks to for a record that it has polled.
class RecordOffsets {
public:
    explicit RecordOffsets(bool with_leader_epoch) : with_leader_epoch_(with_leader_epoch) {}

    model::client::OffsetAndMetadata at(const model::wire::Record& record) const {
        return {.offset = record.offset, .leader_epoch = epoch_of(record)};
    }
    model::client::OffsetAndMetadata after(const model::wire::Record& record) const {
        return {.offset = next(record.offset), .leader_epoch = epoch_of(record)};
    }

private:
    std::optional<model::LeaderEpoch> epoch_of(const model::wire::Record& record) const {
        return with_leader_epoch_ ? record.leader_epoch : std::nullopt;
    }

    bool with_leader_epoch_;
};

}  // namespace assize::scenarios
