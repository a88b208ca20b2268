#include "scenarios/run/runner/outcome_record.h"

#include <nlohmann/json.hpp>

#include "reports/json/run_impact_json.h"
#include "reports/json/verdict_json.h"
#include "scenarios/run/runner/failure_json.h"

namespace assize::scenarios {

// NOLINTBEGIN(misc-use-anonymous-namespace): JsonMembers finds them beside their types.
static void members(reports::JsonMembers& json, ObservedStep& step) {
    json.required("client", step.client);
    json.required("server", step.server);
    json.nanoseconds("at", step.at);
    json.nanoseconds("sent_by", step.sent_by);
}

static void members(reports::JsonMembers& json, StepSamples& samples) {
    json.required("type", samples.kind.type);
    json.required("api", samples.kind.api);
    json.required("name", samples.kind.name);
    json.required("client_role", samples.kind.client_role);
    json.required("server_role", samples.kind.server_role);
    json.required("steps", samples.steps);
}

static void members(reports::JsonMembers& json, Rerun& rerun) {
    json.required("has_verdict", rerun.has_verdict);
    json.required("is_conclusive", rerun.is_conclusive);
    json.required("shows_same_effect", rerun.shows_same_effect);
    json.required("writes_to_same_partitions", rerun.writes_to_same_partitions);
    json.required("effects", rerun.effects);
    json.required("events", rerun.events);
    json.required("passes", rerun.passes);
    json.required("statuses", rerun.statuses);
    json.required("size", rerun.size);
    json.required("advice", rerun.advice);
    json.required("other_reason", rerun.other_reason);
}

static void members(reports::JsonMembers& json, Outcome& outcome) {
    auto ending = static_cast<std::int64_t>(outcome.ending);
    json.required("ending", ending);
    outcome.ending = static_cast<Outcome::Ending>(ending);
    json.required("why", outcome.why);
    json.required("undecided", outcome.undecided);
    json.required("trace_hash", outcome.trace_hash);
    json.required("failures", outcome.failures);
    json.required("doubts", outcome.doubts);
    json.required("probes", outcome.probes);
    json.required("caveats", outcome.caveats);
    json.required("has_unscoped_caveat", outcome.has_unscoped_caveat);
    reports::impact_members(json, outcome.run_impact, outcome.advice);
    json.required("events", outcome.stats.events);
    json.nanoseconds("virtual_ns", outcome.stats.virtual_time);
    json.required("wall_ns", outcome.stats.wall_ns);
    json.required("records_acked", outcome.stats.records_acked);
    json.required("records_delivered", outcome.stats.records_delivered);
    json.required("faults", outcome.stats.faults);
    json.required("faults_idle", outcome.stats.faults_idle);
    json.required("idle_faults", outcome.idle_faults);
    json.required("fired", outcome.fired);
    json.required("has_random_faults", outcome.has_random_faults);
    json.required("steps", outcome.steps);
    json.required("coverage", outcome.coverage);
    json.required("effective_faults", outcome.effective_faults);
    json.required("held", outcome.held);
    json.required("violated", outcome.violated);
    json.required("unusual_errors", outcome.unusual_errors);
    json.if_any("rerun", outcome.rerun);
}
// NOLINTEND(misc-use-anonymous-namespace)

std::string to_record(Outcome outcome) {
    nlohmann::ordered_json json;
    reports::JsonMembers(json, reports::JsonMembers::Direction::kWrite).transfer(outcome);
    std::string record;
    nlohmann::ordered_json::to_cbor(json, record);
    return record;
}

std::optional<Outcome> read_record(std::string_view record) {
    auto json = nlohmann::ordered_json::from_cbor(record, true, false);
    try {
        Outcome outcome;
        reports::JsonMembers(json, reports::JsonMembers::Direction::kRead).transfer(outcome);
        return outcome;
    } catch (const reports::BadJsonMember&) {
        return std::nullopt;
    }
}

}  // namespace assize::scenarios
