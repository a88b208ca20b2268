#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "reports/json/json_members.h"
#include "reports/json/run_account_read.h"
#include "reports/json/verdict_json.h"

namespace assize::reports {

namespace {

using Json = nlohmann::ordered_json;

checkers::Status read_status(JsonMembers& members, std::string_view name) {
    using enum checkers::Status;
    return members.word(name, {kHeld, kViolated, kVacuous, kUndecided});
}

// The ids, and beside them what each has to do with it.
std::vector<checkers::WitnessStep> read_witness(JsonMembers& members, std::string& error) {
    std::vector<checkers::WitnessStep> steps;
    members.each("witness", [&](const Json& id, const std::string& where) {
        if (id.is_number_unsigned()) {
            steps.push_back({.event = sim::EventId(id.get<std::uint64_t>()), .role = {}});
        } else if (error.empty()) {
            error = where + " is not the id of an event";
        }
    });
    if (!members.has("roles")) return steps;
    std::size_t next = 0;
    members.each("roles", [&](const Json& role, const std::string& where) {
        if (role.is_string() && next < steps.size()) {
            steps[next++].role = role.get<std::string>();
        } else if (error.empty()) {
            error = where + " is not a text for a step of the witness";
        }
    });
    return steps;
}

checkers::PropertyVerdict read_property(const Json& json, const std::string& where,
                                        std::string& error) {
    JsonMembers members(json, where, error);
    checkers::PropertyVerdict property{.name = members.text("name"),
                                       .promise = members.flag("promised")
                                                      ? checkers::Promise::kPromised
                                                      : checkers::Promise::kNone,
                                       .reason = members.text_or_none("reason"),
                                       .status = read_status(members, "status"),
                                       .summary = members.text_or_none("summary"),
                                       .expected = members.text("expected"),
                                       .observed = members.text("observed"),
                                       .witness = read_witness(members, error),
                                       .cases = members.has("cases") ? members.number("cases") : 0};
    members.each("subjects", [&](const Json& subject, const std::string& at) {
        JsonMembers range(subject, at, error);
        property.subjects.push_back({.kind = range.text("kind"),
                                     .name = range.text("name"),
                                     .begin = range.number("begin"),
                                     .end = range.number("end")});
    });
    if (!members.has("exposure")) return property;
    JsonMembers exposure(json["exposure"], members.path_of("exposure"), error);
    for (const auto& [name, count] : exposure.json().items()) {
        property.exposure[name] = exposure.number(name);
    }
    return property;
}

checkers::GroupCause read_cause(const Json& json, const std::string& where, std::string& error) {
    using enum checkers::GroupAnomaly;
    JsonMembers members(json, where, error);
    return {.anomaly = members.word("anomaly", {kRepeated, kSkipped}),
            .records = members.number("records"),
            .cause = members.text("cause"),
            .witness = read_witness(members, error),
            .kind = members.text("kind"),
            .promise =
                members.flag("promised") ? checkers::Promise::kPromised : checkers::Promise::kNone};
}

std::vector<checkers::GroupCause> read_causes(JsonMembers& members, std::string& error) {
    std::vector<checkers::GroupCause> causes;
    members.each("causes", [&](const Json& cause, const std::string& at) {
        causes.push_back(read_cause(cause, at, error));
    });
    return causes;
}

checkers::GroupAccount read_group(const Json& json, const std::string& where, std::string& error) {
    JsonMembers members(json, where, error);
    return {.group = members.text("group"),
            .processed_once = members.number("processed_once"),
            .repeated = members.number("repeated"),
            .skipped = members.number("skipped"),
            .never_seen = members.number("never_seen"),
            .behind = members.number("behind"),
            .causes = read_causes(members, error)};
}

checkers::PipelineAccount read_pipeline(const Json& json, const std::string& where,
                                        std::string& error) {
    JsonMembers members(json, where, error);
    return {.group = members.text("group"),
            .output = members.text("output"),
            .processed_once = members.number("processed_once"),
            .repeated = members.number("repeated"),
            .lost = members.number("lost"),
            .behind = members.number("behind"),
            .wrong_folds = members.number("wrong_folds"),
            .committed = members.number("committed"),
            .aborted = members.number("aborted"),
            .causes = read_causes(members, error)};
}

checkers::ErrorAccount read_error(const Json& json, const std::string& where, std::string& error) {
    JsonMembers members(json, where, error);
    return {.request = members.text("request"),
            .error = members.text("error"),
            .outcome = members.text("outcome"),
            .applied = members.number("applied"),
            .not_applied = members.number("not_applied"),
            .undecided = members.number("undecided")};
}

// None when there is no such member.
template <class Account, class Read>
std::vector<Account> read_accounts(JsonMembers& members, std::string_view name, const Read& read,
                                   std::string& error) {
    std::vector<Account> accounts;
    if (!members.has(name)) return accounts;
    members.each(name, [&](const Json& json, const std::string& where) {
        accounts.push_back(read(json, where, error));
    });
    return accounts;
}

checkers::Verdict read_verdict(JsonMembers& members, std::string& error) {
    using enum checkers::Result;
    checkers::Verdict verdict{.result = members.word("result", {kHeld, kViolated, kUndecided}),
                              .properties = {}};
    members.each("properties", [&](const Json& json, const std::string& where) {
        verdict.properties.push_back(read_property(json, where, error));
    });
    if (members.has("account")) verdict.account = read_run_account(members, error);
    verdict.advice = read_accounts<checkers::Advice>(members, "advice", read_advice, error);
    verdict.groups = read_accounts<checkers::GroupAccount>(members, "groups", read_group, error);
    verdict.pipelines =
        read_accounts<checkers::PipelineAccount>(members, "pipelines", read_pipeline, error);
    verdict.errors = read_accounts<checkers::ErrorAccount>(members, "errors", read_error, error);
    if (!members.has("expectations")) return verdict;
    members.each("expectations", [&](const Json& json, const std::string& where) {
        JsonMembers expectation(json, where, error);
        verdict.expectations.push_back({.property = expectation.text("property"),
                                        .expected = read_status(expectation, "expected"),
                                        .met = expectation.flag("met")});
    });
    return verdict;
}

RunStats read_stats(JsonMembers& members, std::string& error) {
    static const Json kNothing;
    JsonMembers stats(members.has("stats") ? members.json()["stats"] : kNothing, "stats", error);
    return {.events = stats.number("events"),
            .virtual_ns = stats.number("virtual_ns"),
            .wall_ns = stats.number("wall_ns"),
            .records_acked = stats.number("records_acked"),
            .records_delivered = stats.number("records_delivered"),
            .faults = stats.number("faults"),
            .faults_idle = stats.has("faults_idle") ? stats.number("faults_idle") : 0};
}

// None when there is no such member.
std::vector<std::string> read_texts(JsonMembers& members, std::string_view name,
                                    std::string& error) {
    std::vector<std::string> texts;
    if (!members.has(name)) return texts;
    members.each(name, [&](const Json& text, const std::string& where) {
        if (text.is_string()) {
            texts.push_back(text.get<std::string>());
        } else if (error.empty()) {
            error = where + " is not a text";
        }
    });
    return texts;
}

std::uint64_t read_hash(JsonMembers& members) {
    const std::string text = members.text("trace_hash");
    const bool good =
        text.size() == 16 && text.find_first_not_of("0123456789abcdef") == std::string::npos;
    if (good) return std::stoull(text, nullptr, 16);
    members.complain("trace_hash", "16 hex digits");
    return 0;
}

RunSummary read_summary(const Json& json, std::string& error) {
    JsonMembers members(json, "", error);
    if (const auto schema = members.number("schema"); error.empty() && schema != kVerdictSchema) {
        error = fmt::format(
            "schema is {}, and this program reads schema {}: another version of Assize wrote it; "
            "run the scenario again",
            schema, kVerdictSchema);
    }
    RunSummary run{.scenario = members.text("scenario"),
                   .path = members.text_or_none("path"),
                   .title = members.text_or_none("title"),
                   .seed = members.unsigned_number("seed"),
                   .version = members.text_or_none("version"),
                   .git = members.text("git"),
                   .cluster = members.text_or_none("cluster"),
                   .faults = members.text_or_none("faults"),
                   .bug = members.text_or_none("variant"),
                   .stats = read_stats(members, error),
                   .trace_hash = read_hash(members),
                   .folder = members.text_or_none("folder"),
                   .files = read_texts(members, "files", error),
                   .notes = read_texts(members, "notes", error),
                   .reproduce = members.text("reproduce"),
                   .determinism = members.flag_or_no("determinism_checked")
                                      ? Determinism::kChecked
                                      : Determinism::kNotChecked,
                   .verdict = read_verdict(members, error)};
    return run;
}

// "parse error at line 3, column 5: ..." out of what the library says of it.
std::string json_place(std::string_view what) {
    const std::size_t begin = what.find("parse error");
    return std::string(begin == std::string_view::npos ? what : what.substr(begin));
}

}  // namespace

tl::expected<RunSummary, std::string> read_verdict_json(std::string_view text,
                                                        std::string_view name) {
    std::string error;
    try {
        const Json json = Json::parse(text);
        RunSummary run = read_summary(json, error);
        if (error.empty()) return run;
    } catch (const Json::parse_error& bad) {
        error = json_place(bad.what());
    }
    return tl::unexpected(fmt::format("{}: {}", name, error));
}

}  // namespace assize::reports
