#include "reports/trace/replica_state.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "model/events.h"
#include "sim/events.h"

namespace assize::reports {

ReplicaHistory::ReplicaHistory(const EventLog& log, std::string_view process,
                               std::string_view partition)
    : log_(log), process_(log.name_of(process)), partition_(log.name_of(partition)) {}

const ReplicaState& ReplicaHistory::after(std::size_t index) {
    for (; next_ <= index; ++next_) take(next_);
    return state_;
}

bool ReplicaHistory::is_about_it(std::size_t index) const {
    return std::ranges::any_of(log_.subjects_of(index), [&](const EventLog::Subject& subject) {
        return partition_ && subject.name == *partition_;
    });
}

void ReplicaHistory::take(std::size_t index) {
    // If the log omits events before this event, they may have changed the log end offset and the
    // high watermark. Both values are then unknown.
    if (index > 0 && log_.missing_between(index - 1, index) > 0) {
        state_.log_end.reset();
        state_.high_watermark.reset();
    }
    if (!process_ || log_[index].process != process_) return;
    const std::string_view kind = log_.kind_of(index);
    if (kind == sim::ProcessDied::kName) {
        // Only the log end offset survives, because the other state was held in memory.
        state_ = {.log_end = state_.log_end};
        return;
    }
    if (!is_about_it(index)) return;
    const auto number = [&](FieldName field) { return log_.number(index, field); };
    if (kind == model::BatchAppended::kName) state_.log_end = number(&model::BatchAppended::end);
    if (kind == model::LogLoaded::kName) {
        state_.log_end = number(&model::LogLoaded::log_end);
        state_.high_watermark = number(&model::LogLoaded::high_watermark);
    }
    if (kind == model::LogTruncated::kName) {
        state_.log_end = number(&model::LogTruncated::to);
        state_.high_watermark = number(&model::LogTruncated::high_watermark);
    }
    // A real broker does not log its appends.
    if (kind == model::BecameFollower::kName && state_.log_end)
        state_.log_end = number(&model::BecameFollower::log_end);
    if (kind == model::LogRestarted::kName) state_.log_end = number(&model::LogRestarted::at);
    if (kind == model::HighWatermarkMoved::kName)
        state_.high_watermark = number(&model::HighWatermarkMoved::to);
    if (kind == model::BecameLeader::kName || kind == model::BecameFollower::kName) {
        state_.leader_epoch = number(&model::BecameLeader::leader_epoch);
        state_.role = kind == model::BecameLeader::kName ? "leader" : "follower";
        state_.isr.clear();
    }
    if (const auto isr = log_.numbers(index, &model::BecameLeader::isr);
        isr && (kind == model::BecameLeader::kName || kind == model::IsrCommitted::kName)) {
        state_.isr = fmt::format("{{{}}}", fmt::join(*isr, ","));
    }
}

std::vector<StateChange> changes_of(const EventLog& log, std::size_t index,
                                    std::string_view partition) {
    ReplicaHistory history(log, log.process_of(index), partition);
    const ReplicaState before = index == 0 ? ReplicaState() : history.after(index - 1);
    const ReplicaState after = history.after(index);
    std::vector<StateChange> changes;
    const auto add = [&](std::string_view what, const std::string& was, const std::string& is) {
        if (was != is) changes.push_back({std::string(what), was, is});
    };
    const auto text = [](const std::optional<std::int64_t>& number) {
        return number ? fmt::format("{}", *number) : std::string();
    };
    add("role", before.role, after.role);
    add("leader epoch", text(before.leader_epoch), text(after.leader_epoch));
    add("ISR", before.isr, after.isr);
    add("log end", text(before.log_end), text(after.log_end));
    add("high watermark", text(before.high_watermark), text(after.high_watermark));
    return changes;
}

}  // namespace assize::reports
