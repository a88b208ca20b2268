#include "reports/json/verdict_json.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "reports/json/account_json.h"

namespace assize::reports {

namespace {

using Json = nlohmann::ordered_json;

Json to_json(const checkers::SubjectRange& subject) {
    return {{"kind", subject.kind},
            {"name", subject.name},
            {"begin", subject.begin},
            {"end", subject.end}};
}

Json to_json(const checkers::PropertyVerdict& property) {
    const WitnessLists witness(property.witness);
    Json subjects = Json::array();
    for (const checkers::SubjectRange& subject : property.subjects) {
        subjects.push_back(to_json(subject));
    }
    Json exposure = Json::object();
    for (const auto& [name, count] : property.exposure) exposure[name] = count;
    return {{"name", property.name},
            {"promised", property.promise == checkers::Promise::kPromised},
            {"status", checkers::to_string(property.status)},
            {"reason", property.reason},
            {"summary", property.summary},
            {"expected", property.expected},
            {"observed", property.observed},
            {"witness", witness.events},
            {"roles", witness.roles},
            {"subjects", subjects},
            {"cases", property.cases},
            {"exposure", exposure}};
}

Json to_json(const checkers::Expectation& expectation) {
    return {{"property", expectation.property},
            {"expected", checkers::to_string(expectation.expected)},
            {"met", expectation.met}};
}

Json to_json(const RunStats& stats) {
    return {{"events", stats.events},
            {"virtual_ns", stats.virtual_ns},
            {"wall_ns", stats.wall_ns},
            {"records_acked", stats.records_acked},
            {"records_delivered", stats.records_delivered},
            {"faults", stats.faults},
            {"faults_idle", stats.faults_idle}};
}

template <class T>
Json list_of(const std::vector<T>& all) {
    Json list = Json::array();
    for (const T& each : all) list.push_back(to_json(each));
    return list;
}

}  // namespace

std::string hash_text(std::uint64_t hash) {
    return fmt::format("{:016x}", hash);
}

std::string to_verdict_json(const RunSummary& run) {
    const Json json{
        {"schema", kVerdictSchema},
        {"scenario", run.scenario},
        {"seed", run.seed},
        {"git", run.git},
        {"result", checkers::to_string(run.verdict.result)},
        {"trace_hash", hash_text(run.trace_hash)},
        {"path", run.path},
        {"title", run.title},
        {"version", run.version},
        {"cluster", run.cluster},
        {"faults", run.faults},
        {"variant", run.bug},
        {"determinism_checked", run.determinism == Determinism::kChecked},
        {"expectations", list_of(run.verdict.expectations)},
        {"properties", list_of(run.verdict.properties)},
        {"account", account_json(run.verdict.account)},
        {"advice", accounts_json(run.verdict.advice)},
        {"groups", accounts_json(run.verdict.groups)},
        {"pipelines", accounts_json(run.verdict.pipelines)},
        {"errors", accounts_json(run.verdict.errors)},
        {"stats", to_json(run.stats)},
        {"folder", run.folder},
        {"files", run.files},
        {"notes", run.notes},
        {"reproduce", run.reproduce},
    };
    return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace assize::reports
