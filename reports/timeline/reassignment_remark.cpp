#include "reports/timeline/reassignment_remark.h"

#include <fmt/format.h>

#include <optional>

#include "reports/trace/timeline.h"

namespace assize::reports {

namespace {

bool is_change_of_partition(const EventLog& log, std::size_t index) {
    return log.kind_of(index) == "partition_changed";
}

// The last one before the answer.
std::optional<std::size_t> begin_of_reassignment(const EventLog& log, std::size_t answered) {
    for (std::size_t i = answered; i > 0; --i) {
        if (is_change_of_partition(log, i - 1) &&
            log.text(i - 1, "reason") == "alter_partition_reassignments") {
            return i - 1;
        }
    }
    return std::nullopt;
}

bool is_moving(const EventLog& log, std::size_t index) {
    const auto adding = log.numbers(index, "adding");
    const auto removing = log.numbers(index, "removing");
    return (adding && !adding->empty()) || (removing && !removing->empty());
}

}  // namespace

std::string remark_on_reassignment(const EventLog& log, std::size_t answered) {
    const bool is_accepted = log.kind_of(answered) == "operator_answered" &&
                             log.text(answered, "action") == "reassign" &&
                             log.text(answered, "error") == "";
    const auto begin = is_accepted ? begin_of_reassignment(log, answered) : std::nullopt;
    if (!begin) return "";
    for (std::size_t i = *begin; i < log.size(); ++i) {
        if (!is_change_of_partition(log, i) || is_moving(log, i)) continue;
        if (log.text(i, "topic") != log.text(*begin, "topic")) continue;
        if (log.number(i, "partition") != log.number(*begin, "partition")) continue;
        const bool is_canceled = i != *begin && log.text(i, "reason") != "alter_partition";
        return fmt::format("{} at {} ms", is_canceled ? "canceled" : "complete",
                           milliseconds(log[i].at));
    }
    return "not complete when the run ended";
}

}  // namespace assize::reports
