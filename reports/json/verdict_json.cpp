#include "reports/json/verdict_json.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "checkers/core/property_table.h"
#include "reports/json/experiments_json.h"
#include "reports/json/json_members.h"
#include "reports/json/json_text.h"
#include "reports/json/responsibility_json.h"
#include "reports/json/run_impact_json.h"

namespace assize::reports {

namespace {

void schema_member(JsonMembers& json) {
    std::int64_t schema = kVerdictSchema;
    json.required("schema", schema);
    if (schema == kVerdictSchema) return;
    throw BadJsonMember(fmt::format(
        "schema is {}, and this program reads schema {}: another version of Assize wrote it; "
        "run the scenario again",
        schema, kVerdictSchema));
}

void guarantee_member(JsonMembers& json, checkers::Guaranteed& guaranteed) {
    bool is_guaranteed = guaranteed == checkers::Guaranteed::kYes;
    json.required("promised", is_guaranteed);
    guaranteed = is_guaranteed ? checkers::Guaranteed::kYes : checkers::Guaranteed::kNo;
}

void names_member(JsonMembers& json, const char* key, checkers::CaveatPolicy::Ids& names) {
    std::vector<std::string> list(names.begin(), names.end());
    json.optional(key, list, !list.empty());
    names.insert(list.begin(), list.end());
}

// Names each reason for a failure after its effect, limit or guarantee.
std::map<std::string, std::int64_t> cases_of_objections(const checkers::Verdict& verdict) {
    std::map<std::string, std::int64_t> cases;
    for (const checkers::Objection& each : objections_to(verdict)) {
        const std::string_view name = !each.effect.empty() ? each.effect
                                      : each.limit         ? to_string(each.limit->limit.measure)
                                      : each.property      ? std::string_view(each.property->name)
                                      : each.expectation   ? "expect"
                                                           : "command";
        cases[std::string(name)] += each.impact ? each.impact->records
                                    : each.property
                                        ? std::max<std::int64_t>(each.property->cases, 1)
                                        : 1;
    }
    return cases;
}

// Writes or reads a witness as parallel lists, one for each field of its steps.
void witness_members(JsonMembers& json, std::vector<checkers::WitnessStep>& witness) {
    std::vector<sim::EventId> events;
    std::vector<std::string> roles;
    for (const checkers::WitnessStep& step : witness) {
        events.push_back(step.event);
        roles.push_back(step.role);
    }
    json.required("witness", events);
    json.optional("roles", roles);
    if (roles.size() > events.size()) {
        json.member("roles").element(events.size()).reject("a text for a step of the witness");
    }
    roles.resize(events.size());
    for (std::size_t i = witness.size(); i < events.size(); ++i)
        witness.push_back({events[i], roles[i]});
    const auto column = [&]<class T>(const char* name, T checkers::WitnessStep::* member) {
        std::vector<T> values = sim::collect<T>(witness, member);
        json.optional(name, values, !witness.empty());
        for (std::size_t i = 0; i < std::min(values.size(), witness.size()); ++i)
            witness[i].*member = values[i];
    };
    column("step_kinds", &checkers::WitnessStep::kind);
    column("step_records", &checkers::WitnessStep::record);
    column("step_offsets", &checkers::WitnessStep::offset);
}

using Catalogue = std::vector<const checkers::CaveatInfo*>;

// A caveat is written as its id.
void transfer_caveat(JsonMembers json, const checkers::CaveatInfo*& caveat,
                     const Catalogue& catalogue) {
    std::string id(caveat ? caveat->id : "");
    json.transfer(id);
    if (!json.is_reading() || id.empty()) return;
    const auto found = std::ranges::find(catalogue, id, &checkers::CaveatInfo::id);
    if (found == catalogue.end()) json.reject("a caveat of this version of Assize");
    caveat = *found;
}

void caveat_members(JsonMembers json, checkers::PropertyVerdict& property,
                    const Catalogue& catalogue) {
    std::vector<std::string> ids(property.caveats.size());
    json.optional("caveats", ids);
    if (ids.empty()) return;
    property.caveats.resize(ids.size());
    for (std::size_t i = 0; i < ids.size(); ++i) {
        JsonMembers element = json.member("caveats").element(i);
        transfer_caveat(element, property.caveats[i], catalogue);
        if (!property.caveats[i]) element.reject("the id of a caveat");
    }
    transfer_caveat(json.member("caveat"), property.caveat, catalogue);
    using enum checkers::CaveatChoice;
    bool is_allowed = property.choice == kAllowed;
    bool is_denied = property.choice == kDenied;
    json.required("allowed", is_allowed);
    json.required("denied", is_denied);
    property.choice = is_denied ? kDenied : is_allowed ? kAllowed : kNone;
}

}  // namespace

// --- The members of verdict.json, in file order. These functions are not in an anonymous
// namespace, because JsonMembers could not find them there by argument-dependent lookup.

static void members(JsonMembers& json, checkers::SubjectRange& subject) {
    json.required("kind", subject.kind);
    json.required("name", subject.name);
    json.required("begin", subject.begin);
    json.required("end", subject.end);
}

static void members(JsonMembers& json, checkers::PropertyVerdict& property) {
    json.required("name", property.name);
    guarantee_member(json, property.guaranteed);
    json.required("status", property.status);
    json.optional("reason", property.reason);
    json.optional("summary", property.summary);
    json.required("expected", property.expected);
    json.required("observed", property.observed);
    witness_members(json, property.witness);
    json.required("subjects", property.subjects);
    json.optional("cases", property.cases);
    json.optional("exposure", property.exposure);
    json.optional("anomalies", property.anomalies, !property.anomalies.empty());
    json.optional("only_allowed_causes", property.has_only_allowed_causes,
                  property.has_only_allowed_causes);
    json.if_any("responsible", property.responsible);
}

static void members(JsonMembers& json, checkers::Expectation& expectation) {
    json.required("property", expectation.property);
    json.required("expected", expectation.expected);
    json.required("met", expectation.met);
    json.optional("caveat", expectation.caveat, !expectation.caveat.empty());
}

static void members(JsonMembers& json, checkers::LimitVerdict& verdict) {
    // For each ServiceLimit::Unit, the unit that the file uses, and the divisor that converts a
    // value to that unit. For example, nanoseconds are divided by 1e6 and written as "ms".
    constexpr std::pair<std::string_view, double> kUnits[] = {
        {"count", 1}, {"percent", 1e4}, {"ms", 1e6}};
    json.required("name", verdict.limit.measure);
    std::string name(kUnits[static_cast<std::size_t>(verdict.limit.unit)].first);
    json.required("unit", name);
    const auto* unit = std::ranges::find(kUnits, name, [](auto& each) { return each.first; });
    if (unit == std::end(kUnits)) json.member("unit").reject("count, percent or ms");
    verdict.limit.unit = static_cast<checkers::ServiceLimit::Unit>(unit - kUnits);
    const auto figure = [&](const char* key, std::int64_t& value) {
        if (unit == kUnits) return json.required(key, value);
        double scaled = static_cast<double>(value) / unit->second;
        json.required(key, scaled);
        value = std::llround(scaled * unit->second);
    };
    figure("limit", verdict.limit.most);
    if (json.has_value_or_null("observed", verdict.observed)) figure("observed", *verdict.observed);
    bool is_met = verdict.is_met();
    json.required("met", is_met);
    json.required("detail", verdict.detail);
}

static void members(JsonMembers& json, checkers::GroupCause& cause) {
    json.required("anomaly", cause.anomaly);
    json.required("records", cause.records);
    json.required("kind", cause.kind);
    json.required("cause", cause.cause);
    guarantee_member(json, cause.guaranteed);
    witness_members(json, cause.witness);
}

static void members(JsonMembers& json, checkers::Backlog& backlog) {
    json.required("needs_ms", backlog.needs);
    json.required("written_per_second", backlog.written_per_second);
    json.required("processed_per_second", backlog.processed_per_second);
    json.optional("retention", backlog.retention);
    json.optional("retention_after_ms", backlog.retention_after);
    json.optional("is_overtaken", backlog.is_overtaken);
}

static void members(JsonMembers& json, checkers::ReaderAccount& account) {
    json.required("reader", account.reader);
    json.required("kind", account.kind);
    json.required("topic", account.topic);
    json.required("repeated", account.repeated);
    json.required("aborted_reads", account.aborted_reads);
    json.required("longest_delay_ms", account.longest_delay);
    json.required("lag", account.lag);
    json.optional("busy_ms", account.busy, account.busy > sim::Duration::zero());
    json.optional("expired", account.expired);
    json.optional("removed", account.removed);
    json.optional("gone_at_restart", account.gone_at_restart, account.gone_at_restart > 0);
    json.optional("real", account.is_real);
    json.required("acknowledged", account.acknowledged);
    for (std::size_t i = 0; i < checkers::kRecordClasses; ++i) {
        const std::string name(to_string(static_cast<checkers::RecordClass>(i)));
        json.required(name.c_str(), account.records[i]);
    }
}

static void members(JsonMembers& json, checkers::GroupSummary& summary) {
    json.required("group", summary.group);
    json.required("processed_once", summary.processed_once);
    json.required("repeated", summary.repeated);
    json.required("skipped", summary.skipped);
    json.required("never_seen", summary.never_seen);
    json.required("behind", summary.behind);
    json.optional("before_start", summary.before_start);
    json.optional("backlog", summary.backlog, summary.backlog.needs > sim::Duration::zero());
    json.required("causes", summary.causes);
}

static void members(JsonMembers& json, checkers::PipelineSummary& summary) {
    json.required("group", summary.group);
    json.required("output", summary.output);
    json.required("processed_once", summary.processed_once);
    json.required("repeated", summary.repeated);
    json.required("lost", summary.lost);
    json.required("behind", summary.behind);
    json.optional("backlog", summary.backlog, summary.backlog.needs > sim::Duration::zero());
    json.required("wrong_folds", summary.wrong_folds);
    json.required("committed", summary.committed);
    json.required("aborted", summary.aborted);
    json.required("causes", summary.causes);
}

static void members(JsonMembers& json, checkers::ErrorSummary& summary) {
    json.required("request", summary.request);
    json.required("error", summary.error);
    json.required("outcome", summary.outcome);
    json.required("applied", summary.applied);
    json.required("not_applied", summary.not_applied);
    json.required("undecided", summary.undecided);
}

static void members(JsonMembers& json, checkers::DeliverySummary& summary) {
    json.required("from", summary.from);
    json.required("to", summary.to);
    json.required("group", summary.group);
    json.required("guarantee", summary.guarantee);
    json.required("records", summary.records);
    json.required("once", summary.once);
    json.required("repeated", summary.repeated);
    json.required("lost", summary.lost);
    json.required("behind", summary.behind);
    json.required("unchecked", summary.unchecked);
    json.required("extra_copies", summary.extra_copies);
    json.required("lost_by_cluster", summary.lost_by_cluster);
    json.required("without_identity", summary.without_identity);
    json.required("without_input", summary.without_input);
    json.required("causes", summary.causes);
}

static void members(JsonMembers& json, checkers::ResultSummary& summary) {
    json.required("of", summary.of);
    json.required("records", summary.records);
    json.required("differing", summary.differing);
    json.required("examples", summary.examples);
    json.optional("table", summary.table, !summary.table.empty());
}

static void members(JsonMembers& json, checkers::MissingCheck& check) {
    json.required("sentence", check.sentence);
    json.required("lines", check.lines);
}

static void members(JsonMembers& json, checkers::StepPair& pair) {
    json.required("after", pair.after);
    json.required("api", pair.api);
    json.required("times", pair.times);
}

static void members(JsonMembers& json, checkers::RealGroup& group) {
    json.required("group", group.group);
    json.required("members", group.members);
    json.required("members_most", group.max_members);
    json.required("rebalances", group.rebalances);
    json.required("committed", group.committed);
    json.required("lag", group.lag);
    json.required("before_start", group.before_start);
}

static void members(JsonMembers& json, checkers::TransactionCount& count) {
    json.required("transactions", count.transactions);
    json.required("records", count.records);
}

static void members(JsonMembers& json, checkers::RealTransactions& transactions) {
    json.required("transactional_id", transactions.transactional_id);
    json.required("timeout_ms", transactions.timeout_ms);
    json.required("outcomes", transactions.outcomes);
}

static void members(JsonMembers& json, checkers::ClientWarning& warning) {
    json.required("kind", warning.kind);
    json.required("group", warning.group);
    json.required("records", warning.records);
    json.required("text", warning.text);
    json.optional("pause_ms", warning.pause, warning.pause > sim::Duration::zero());
}

static void members(JsonMembers& json, checkers::ClientsSummary& clients) {
    json.required("began_ms", clients.began);
    json.required("ended_ms", clients.ended);
    json.required("first_request_ms", clients.first_request);
    json.required("last_request_ms", clients.last_request);
    json.required("requests", clients.requests);
    json.required("steps", clients.steps);
    json.required("pairs", clients.pairs);
    json.required("read", clients.read);
    json.required("written", clients.written);
    json.required("groups", clients.groups);
    json.required("transactions", clients.transactions);
    json.required("warnings", clients.warnings);
    json.required("ids", clients.ids);
}

static void members(JsonMembers& json, checkers::CommandFailure& failure) {
    std::int64_t status = failure.exit_status;
    json.required("exit_code", status);
    failure.exit_status = static_cast<int>(status);
    json.required("what", failure.what);
    json.required("stopped", failure.was_stopped);
}

static void members(JsonMembers& json, ProgramCost& cost) {
    json.required("name", cost.name);
    json.required("cpu_ns", cost.cpu_ns);
    json.required("timeouts_per_second", cost.timeouts_per_second);
}

static void members(JsonMembers& json, RunStats& stats) {
    json.required("events", stats.events);
    json.required("virtual_ns", stats.virtual_ns);
    json.required("wall_ns", stats.wall_ns);
    json.required("records_acked", stats.records_acked);
    json.required("records_delivered", stats.records_delivered);
    json.required("faults", stats.faults);
    json.optional("faults_idle", stats.faults_idle);
    json.optional("programs", stats.programs, !stats.programs.empty());
}

static void members(JsonMembers& json, RealTarget& target) {
    std::string name = target.version.empty() ? "model" : "kafka";
    json.required("name", name);
    json.required("version", target.version);
    json.optional("java_clients", target.clients, !target.clients.empty());
    json.required("java", target.java);
    json.optional("jars_sha256", target.jars_sha256, !target.jars_sha256.empty());
    json.optional("warm_jvms", target.has_warm_jvms);
    json.optional("unusual_errors", target.unusual_errors, !target.unusual_errors.empty());
    json.required("replayable", target.is_replayable);
    json.required("nodes_cpu_ns", target.nodes_cpu_ns);
    json.required("assize_cpu_ns", target.assize_cpu_ns);
}

static void members(JsonMembers& json, LoggedError& error) {
    json.required("at_ms", error.at);
    json.required("line", error.line);
}

static void members(JsonMembers& json, IdleFault& idle) {
    json.required("fault", idle.fault);
    json.required("optional", idle.is_optional);
    json.required("what", idle.what);
}

static void cause_members(JsonMembers& json, RunSummary& run) {
    json.optional("rejected_advice", run.rejected_advice, !run.rejected_advice.empty());
    experiment_members(json, run.experiments);
    json.optional("logged_errors", run.logged_errors, !run.logged_errors.empty());
}

static void members(JsonMembers& json, RunSummary& run) {
    schema_member(json);
    json.required("scenario", run.scenario);
    json.required("seed", run.seed);
    json.required("git", run.git);
    json.required("result", run.verdict.result);
    std::vector<std::string> effects = effects_of(run.verdict);
    json.optional("effects", effects);
    std::map<std::string, std::int64_t> objections = cases_of_objections(run.verdict);
    json.optional("objections", objections, !objections.empty());
    json.optional("completed", run.completed);
    json.hash("trace_hash", run.trace_hash);
    json.optional("path", run.path);
    json.optional("title", run.title);
    json.optional("version", run.version);
    json.if_any("target", run.target);
    if (run.target) {
        std::string clock = run.target->has_virtual_time ? "virtual" : "real";
        json.optional("clock", clock);
        run.target->has_virtual_time = clock == "virtual";
        json.optional("environment", run.target->environment, !run.target->environment.empty());
    }
    json.optional("cluster", run.cluster);
    json.optional("faults", run.faults);
    json.optional("faults_fired", run.faults_fired, !run.faults_fired.empty());
    json.optional("idle_faults", run.idle_faults, !run.idle_faults.empty());
    json.if_any("needed_faults", run.needed_faults);
    json.optional("variant", run.bug);
    bool is_checked = run.determinism == Determinism::kChecked;
    json.optional("determinism_checked", is_checked);
    run.determinism = is_checked ? Determinism::kChecked : Determinism::kNotChecked;
    json.optional("expectations", run.verdict.expectations);
    json.optional("limits", run.verdict.limits);
    json.optional("unknowns", run.verdict.unknowns);
    json.optional("strict", run.verdict.is_strict);
    names_member(json, "allow", run.verdict.policy.allowed);
    names_member(json, "deny", run.verdict.policy.denied);
    json.optional("nothing_acknowledged", run.verdict.has_acknowledged_nothing,
                  run.verdict.has_acknowledged_nothing);
    json.required("properties", run.verdict.properties);
    const bool is_partial = !run.verdict.not_checked.empty();
    json.optional("not_checked", run.verdict.not_checked, is_partial);
    json.optional("has_unscoped_caveat", run.verdict.has_unscoped_caveat);
    impact_members(json, run.verdict.run_impact, run.verdict.advice);
    cause_members(json, run);
    json.optional("time_zero_ms", run.verdict.time_zero);
    if (run.verdict.time_zero < sim::Instant::origin())
        json.member("time_zero_ms").reject("a time of the run");
    json.optional("readers", run.verdict.readers);
    json.optional("waits", run.verdict.waits);
    json.if_any("command_failure", run.verdict.command_failure);
    json.optional("groups", run.verdict.groups);
    json.optional("pipelines", run.verdict.pipelines);
    if (json.is_reading() || is_partial || run.verdict.find(checkers::Property::kAppAtLeastOnce)) {
        json.optional("deliveries", run.verdict.deliveries);
        json.optional("missing_checks", run.verdict.missing_checks);
    }
    json.optional("results", run.verdict.results, !run.verdict.results.empty());
    json.optional("app_unchecked", run.verdict.is_app_unchecked, run.verdict.is_app_unchecked);
    json.optional("errors", run.verdict.errors);
    json.if_any("clients", run.verdict.clients);
    json.required("stats", run.stats);
    json.optional("folder", run.folder);
    json.optional("files", run.files);
    json.optional("notes", run.notes);
    json.required("reproduce", run.reproduce);
    json.optional("permissions", run.permissions, !run.permissions.empty());
    json.optional("stopped_early", run.stopped_early, run.stopped_early);
}

static void transfer_run(JsonMembers json, RunSummary& run, const Catalogue& catalogue) {
    json.transfer(run);
    for (std::size_t i = 0; i < run.verdict.properties.size(); ++i) {
        caveat_members(json.member("properties").element(i), run.verdict.properties[i], catalogue);
    }
}

std::string hash_text(std::uint64_t hash) {
    return fmt::format("{:016x}", hash);
}

nlohmann::ordered_json verdict_document(RunSummary run) {
    nlohmann::ordered_json json;
    transfer_run({json, JsonMembers::Direction::kWrite}, run, {});
    return json;
}

std::string to_verdict_json(const RunSummary& run) {
    return json_text(verdict_document(run), JsonLayout::kDocument);
}

tl::expected<RunSummary, std::string> read_verdict_json(std::string_view text,
                                                        std::string_view name,
                                                        const Catalogue& catalogue) {
    if (exceeds_limits(text)) return tl::unexpected(fmt::format("{}: {}", name, kLimitsOfJson));
    try {
        nlohmann::ordered_json json = nlohmann::ordered_json::parse(text);
        RunSummary run;
        transfer_run({json, JsonMembers::Direction::kRead}, run, catalogue);
        return run;
    } catch (const BadJsonMember& bad) {
        return tl::unexpected(fmt::format("{}: {}", name, bad.what()));
    } catch (const nlohmann::ordered_json::parse_error& bad) {
        // Skip the library's error code, which precedes "parse error at line 3, column 5".
        const std::string_view what = bad.what();
        const std::size_t begin = what.find("parse error");
        return tl::unexpected(
            fmt::format("{}: {}", name, what.substr(begin == std::string_view::npos ? 0 : begin)));
    }
}

}  // namespace assize::reports
