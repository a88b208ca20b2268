#pragma once

#include "model/replication/partition.h"

namespace assize::model::replication {

/// Emits a fact about the records [begin, end) of the partition and its leader epoch. Only needed
/// by the source files of Partition, and therefore in a separate header.
template <class F>
void Partition::emit(const F& fact, sim::Changed changed, Offset begin, Offset end) const {
    const std::int64_t epoch = leader_epoch_ ? leader_epoch_->value() : 0;
    context_.incarnation.emit(
        fact, {.changed = changed,
               .subjects = {sim::Subject{"records", name_, begin.value(), end.value()},
                            sim::Subject{"leader_epoch", name_, epoch, epoch + 1}}});
}

}  // namespace assize::model::replication
