#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// A kind of facts, and the value of an enum that stands for it.
template <class Kind>
struct KindRow {
    std::string_view name;
    Kind kind;
};

/// Finds for the events of one log which value of an enum stands for their kind.
/// Requires: the log is complete, and outlives it.
template <class Kind>
class KindTable {
public:
    KindTable(const EventLog& log, std::span<const KindRow<Kind>> rows) : log_(log) {
        for (const KindRow<Kind>& row : rows) {
            const auto name = log.name_of(row.name);
            if (!name) continue;
            if (kinds_.size() <= name->value()) kinds_.resize(name->value() + 1);
            kinds_[name->value()] = row.kind;
        }
    }

    /// Returns none if there is no row for the kind of the event.
    std::optional<Kind> of(std::size_t index) const {
        const std::size_t name = log_[index].kind.value();
        return name < kinds_.size() ? kinds_[name] : std::nullopt;
    }

private:
    const EventLog& log_;
    std::vector<std::optional<Kind>> kinds_;  // By the Name of the kind.
};

}  // namespace assize::reports
