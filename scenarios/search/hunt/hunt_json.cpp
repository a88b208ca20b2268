#include "scenarios/search/hunt/hunt_json.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "reports/json/json_text.h"
#include "scenarios/plan/generate/swarm/races.h"
#include "scenarios/run/runner/failure_json.h"

#include <algorithm>

namespace assize::scenarios {

namespace {

using Json = nlohmann::ordered_json;
using reports::JsonMembers;

constexpr std::int64_t kSchema = 1;
constexpr double kNsInSecond = 1e9;

}  // namespace

// These functions must not be in an anonymous namespace, because JsonMembers finds them by
// argument-dependent lookup.

static void members(JsonMembers& json, ColdRuns& runs) {
    json.required("runs", runs.ended);
    json.if_any("seed", runs.seed);
}

static void members(JsonMembers& json, FailureKind& kind) {
    members(json, kind.failure);
    json.required("runs", kind.runs);
    json.required("seeds", kind.seeds);
    json.required("also", kind.also);
    json.hash("trace_hash", kind.trace_hash);
    json.required("reproduce", kind.reproduce);
    json.required("plan", kind.plan_file);
    json.required("scenario", kind.scenario);
    json.required("known", kind.was_known);
    json.optional("open_plan", kind.open_plan);
    json.required("faults", kind.faults);
    json.required("faults_found", kind.faults_found);
    json.required("shrink_runs", kind.shrink_runs);
    json.optional("first_run", kind.first_run);
    json.optional("fault_lines", kind.fault_lines);
    if (json.is_reading() || !kind.hint.empty()) json.optional("hint", kind.hint);
    json.if_any("cold_jvms", kind.cold_runs);
    json.optional("cold_plan", kind.cold_plan_file, !kind.cold_plan_file.empty());
    if (!json.is_reading() && kind.run_folder.empty()) return;
    json.optional("run", kind.run_folder);
    json.optional("replay", kind.replay);
    json.optional("tries", kind.tries);
    json.optional("failed_tries", kind.failed_tries);
}

static void members(JsonMembers& json, SessionCounts& sessions) {
    json.optional("app_unchecked", sessions.is_app_unchecked, sessions.is_app_unchecked);
    json.optional("gap", sessions.gap, !sessions.gap.empty());
    json.optional("cpu_ns", sessions.cpu_ns, !sessions.cpu_ns.empty());
    for (const auto& [name, set] :
         {std::pair("unchecked", &sessions.unchecked), {"notes", &sessions.notes}}) {
        std::vector<std::string> list(set->begin(), set->end());
        json.required(name, list);
        set->insert(list.begin(), list.end());
    }
}

static void members(JsonMembers& json, CaseEffect& effect) {
    json.required("state", effect.state);
    json.if_any("impact", effect.impact);
    if (effect.impact && !has_total(*effect.impact))
        json.member("impact").reject("a harm that has a total");
    json.optional("records", effect.records, effect.records > 0);
    json.optional("reprocessed", effect.reprocessed, effect.reprocessed > 0);
    json.optional("failed_sends", effect.failed_sends, effect.failed_sends > 0);
    json.optional("outage_ms", effect.outage, effect.outage > sim::Duration::zero());
}

static void members(JsonMembers& json, CaseResult& one) {
    json.required("step", one.step);
    json.required("fault", one.fault);
    json.optional("after", one.after, one.after > 0);
    members(json, one.effect);
}

static void members(JsonMembers& json, CaseResults& results) {
    std::int64_t cases = std::ssize(results.cases);
    std::int64_t tried = results.tried();
    bool is_complete = results.is_complete();
    json.required("depth", results.depth);
    json.required("cases", cases);
    json.required("tried", tried);
    json.required("complete", is_complete);
    json.required("command", results.command);
    json.optional("plan_hash", results.plan_hash);
    json.required("required", results.is_required);
    json.required("lacks_second_faults", results.lacks_second_faults);
    json.required("random_runs", results.random_runs);
    json.required("not_varied", results.not_varied);
    json.optional("untried", results.untried, !results.untried.empty());
    json.required("without_faults", results.without_faults);
    json.required("results", results.cases);
    for (const CaseResult& each : results.cases) {
        if (each.after < 0 || each.after > std::ssize(results.cases))
            json.member("results").reject("a list of cases that follow one another");
    }
}

static void members(JsonMembers& json, OpenRuns& open) {
    json.required("runs", open.runs);
    json.required("seed", open.seed);
    json.required("why", open.why);
}

static void members(JsonMembers& json, ExampleRun& example) {
    json.required("seed", example.seed);
    json.required("reproduce", example.reproduce);
}

static void members(JsonMembers& json, SingleFault& fault) {
    json.required("runs", fault.runs);
    json.required("runs_with_loss", fault.runs_with_loss);
    json.required("advice", fault.advice);
}

static void members(JsonMembers& json, HuntPart& part) {
    json.required("command", part.command);
    json.required("shard", part.shard.index);
    json.required("shards", part.shard.count);
    json.required("runs", part.runs);
    json.required("ended", part.has_ended);
}

static void members(JsonMembers& json, HuntResult& result) {
    const double seconds = static_cast<double>(result.wall_ns) / kNsInSecond;
    double runs_per_s = seconds > 0 ? static_cast<double>(result.runs) / seconds : 0;
    json.required("seed", result.seed);
    json.required("runs", result.runs);
    json.required("replayed", result.replayed);
    json.required("repeated", result.repeated);
    json.optional("runs_per_s", runs_per_s);
    json.required("kinds", result.kinds);
    json.required("endings", result.endings);
    json.optional("best_exit_codes", result.best_exit_codes);
    json.required("open", result.open);
    json.optional("caveats", result.caveats);
    json.optional("caveat_seeds", result.caveat_seeds);
    json.optional("runs_with_unscoped_caveat", result.runs_with_unscoped_caveat);
    json.optional("runs_with_loss", result.runs_with_loss);
    json.optional("loss_seeds", result.loss_seeds);
    json.optional("single_faults", result.single_faults);
    json.optional("examples", result.examples);
    json.optional("violations", result.violations);
    json.required("corpus", result.corpus);
    json.optional("corpus_examples", result.corpus_examples, !result.corpus_examples.empty());
    json.required("probes", result.probes);
    json.hash("trace_hash", result.trace_hash);
    json.required("events", result.events);
    json.nanoseconds("virtual_ns", result.virtual_time);
    json.required("wall_ns", result.wall_ns);
    json.required("last_new_run", result.last_new_run);
    json.required("errors", result.errors);
    json.required("interrupted", result.interrupted);
    json.required("parts", result.parts);
    json.optional("fired", result.fired);
    json.optional("fired_in_scenarios", result.fired_in_scenarios);
    json.optional("effects", result.effects);
    json.optional("unusual_errors", result.unusual_errors, !result.unusual_errors.empty());
    json.optional("skipped_records", result.skipped_records);
    json.optional("has_random_faults", result.has_random_faults);
    json.if_any("sessions", result.sessions);
    if (result.sessions) json.member("sessions").required("fired", result.fired);
    json.if_any("systematic", result.systematic);
}

std::string to_hunt_json(HuntResult result, const std::string& git) {
    const bool is_complete =
        !result.interrupted && std::ranges::all_of(result.parts, &HuntPart::has_ended);
    Json json{{"schema", kSchema}, {"git", git}, {"completed", is_complete}};
    JsonMembers document(json, JsonMembers::Direction::kWrite);
    members(document, result);
    for (const races::Step& step : races::all_steps()) {
        for (const std::string_view change : races::missing_changes(step, result.probes)) {
            if (!result.sessions) json["missing_races"][step.name].push_back(change);
        }
    }
    return reports::json_text(json, reports::JsonLayout::kDocument);
}

sim::Result<HuntResult, std::string> read_hunt_json(std::string_view text,
                                                    const std::string& path) {
    if (reports::exceeds_limits(text)) return sim::Failure(path + ": " + reports::kLimitsOfJson);
    try {
        Json json = Json::parse(text);
        if (json.at("schema") != kSchema) {
            return sim::Failure(
                fmt::format("{}: schema {} is not supported; this version reads schema {}", path,
                            json.at("schema").dump(), kSchema));
        }
        HuntResult result;
        JsonMembers(json, JsonMembers::Direction::kRead).transfer(result);
        return result;
    } catch (const std::exception& error) {  // A JSON library error or BadJsonMember.
        return sim::Failure(fmt::format("{} is not the result of a hunt: {}", path, error.what()));
    }
}

}  // namespace assize::scenarios
