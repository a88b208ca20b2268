#include "scenarios/serve/connect/connect_status.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include "scenarios/serve/app/error_lines.h"
#include "scenarios/serve/app/record_identity.h"
#include "sim/containers.h"
#include "sim/numbers.h"

namespace assize::scenarios::serve {

namespace {

constexpr std::string_view kTaskKey = "status-task-";
constexpr std::string_view kConnectorKey = "status-connector-";

std::string field_of(const model::wire::Record& record, const char* name) {
    return part_of(record, {IdentityPlan::Part::kJson, name}).value_or("");
}

/// The first line of a sink's trace is always the same, so the last cause is added.
std::string reason_in_trace(std::string_view trace) {
    constexpr std::string_view kCause = "\nCaused by: ";
    const auto line_at = [&](std::size_t at) {
        return shown_error_line(trace.substr(at, trace.find('\n', at) - at));
    };
    const std::size_t cause = trace.rfind(kCause);
    if (cause == trace.npos) return line_at(0);
    static const RE2 kPackage(R"(^([a-z]\w*\.)+)");
    std::string last = line_at(cause + kCause.size());
    RE2::Replace(&last, kPackage, "");
    return fmt::format("{} (caused by {})", line_at(0), last);
}

std::string subject_of_key(std::string_view key) {
    if (key.starts_with(kConnectorKey))
        return "the connector " + printable_identity(key.substr(kConnectorKey.size()));
    key.remove_prefix(kTaskKey.size());
    const std::size_t dash = key.rfind('-');
    return fmt::format("task {} of the connector {}", printable_identity(key.substr(dash + 1)),
                       printable_identity(key.substr(0, dash)));
}

}  // namespace

void ConnectStatus::on_config(const model::wire::Record& record) {
    constexpr std::string_view kSettings = "connector-", kCommit = "commit-";
    const std::string key = part_of(record, {IdentityPlan::Part::kKey}).value_or("");
    if (key.starts_with(kSettings)) registered_.insert(key.substr(kSettings.size()));
    if (key.starts_with(kCommit)) {
        tasks_[key.substr(kCommit.size())] =
            sim::parse_number<std::int64_t>(field_of(record, "tasks")).value_or(0);
    }
}

ConnectStatus::Failure* ConnectStatus::on_status(const model::wire::Record& record,
                                                 std::int32_t worker) {
    const std::string key = part_of(record, {IdentityPlan::Part::kKey}).value_or("");
    if (!key.starts_with(kTaskKey) && !key.starts_with(kConnectorKey)) return nullptr;
    const std::string state = field_of(record, "state");
    running_.erase(key);
    if (state == "RUNNING") running_.insert(key);
    if (state != "FAILED") lasting_.erase(key);
    // A worker sends the record again if its request fails.
    if (state != "FAILED" || !lasting_.try_emplace(key, failures_.size()).second) return nullptr;
    failures_.push_back({subject_of_key(key), reason_in_trace(field_of(record, "trace")), worker});
    return &failures_.back();
}

void ConnectStatus::on_worker_ended(std::int32_t worker) {
    std::erase_if(lasting_,
                  [&](const auto& each) { return failures_[each.second].worker == worker; });
}

bool ConnectStatus::runs(const std::string& connector) const {
    const std::int64_t tasks = sim::value_or(tasks_, connector, 0);
    for (std::int64_t task = 0; task < tasks; ++task) {
        if (!running_.contains(fmt::format("{}{}-{}", kTaskKey, connector, task))) return false;
    }
    return tasks > 0;
}

}  // namespace assize::scenarios::serve
