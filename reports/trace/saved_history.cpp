#include "reports/trace/saved_history.h"

#include "sim/containers.h"

namespace assize::reports {

std::vector<checkers::Stamp> SavedHistory::of_kind(std::string_view kind) const {
    std::vector<checkers::Stamp> stamps;
    for (const std::size_t i : log_.of_kind(kind)) {
        const EventLog::Event& event = log_[i];
        checkers::Stamp& stamp = stamps.emplace_back(
            checkers::Stamp{event.id, event.at, std::string(log_.process_of(i))});
        if (event.message) stamp.message = sim::MessageId(*event.message);
        for (const EventLog::Subject& each : log_.subjects_of(i)) {
            if (!sim::contains(checkers::kKindsOfMainSubjects, log_.text(each.kind))) continue;
            stamp.subject = log_.text(each.name);
            break;
        }
    }
    return stamps;
}

std::optional<checkers::saved_events::Field> SavedHistory::field(sim::EventId event,
                                                                 std::string_view name) const {
    const std::size_t index = index_of(event);
    const EventLog::Value* value = log_.value(index, name);
    if (value == nullptr || value->type == EventLog::Value::Type::kNothing) return std::nullopt;
    if (const auto text = log_.text(index, name)) return {{.text = *text}};
    if (const auto numbers = log_.numbers(index, name)) return {{.numbers = *numbers}};
    return {{.number = value->number}};
}

}  // namespace assize::reports
