#pragma once

#include <functional>
#include <optional>

#include "model/log/cleaner/log_cleaning.h"

namespace assize::model::log {

/// Cleans all segments but the last one. `checkpoint_recovery_point` is called before any of them
/// is replaced. Requires: what is in them is committed.
inline PartitionLog::Result<std::optional<Offset>> clean_all(
    sim::Fiber& fiber, PartitionLog& log, Offset first_dirty,
    const std::function<void()>& checkpoint_recovery_point,
    const std::optional<PlantedBug>& bug = std::nullopt) {
    const Cleanable part{.first_dirty = first_dirty, .end = log.segments().back()->base()};
    const auto checkpoint = [&](sim::Fiber&) { checkpoint_recovery_point(); };
    return LogCleaning(log, part, {.checkpoint_recovery_point = checkpoint, .bug = bug}).run(fiber);
}

}  // namespace assize::model::log
