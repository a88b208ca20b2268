#include "scenarios/hunt/results/hunt_json.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "scenarios/hunt/results/failure_json.h"

namespace assize::scenarios {

namespace {

using Json = nlohmann::ordered_json;

constexpr int kSchema = 1;
constexpr double kNsInSecond = 1e9;

std::string hex(std::uint64_t hash) {
    return fmt::format("{:016x}", hash);
}

Json kind_json(const FailureKind& kind) {
    Json json = failure_json(kind.failure);
    json.update({{"runs", kind.runs},
                 {"seeds", kind.seeds},
                 {"also", kind.also},
                 {"trace_hash", hex(kind.trace_hash)},
                 {"reproduce", kind.reproduce},
                 {"plan", kind.plan_file},
                 {"scenario", kind.scenario},
                 {"known", kind.was_known},
                 {"faults", kind.faults},
                 {"faults_found", kind.faults_found},
                 {"shrink_runs", kind.shrink_runs}});
    return json;
}

FailureKind read_kind(const Json& from) {
    return {.failure = read_failure(from),
            .runs = from.at("runs"),
            .seeds = from.at("seeds"),
            .also = from.at("also"),
            .trace_hash = std::stoull(from.at("trace_hash").get<std::string>(), nullptr, 16),
            .reproduce = from.at("reproduce"),
            .plan_file = from.at("plan"),
            .scenario = from.at("scenario"),
            .was_known = from.at("known"),
            .faults = from.at("faults"),
            .faults_found = from.at("faults_found"),
            .shrink_runs = from.at("shrink_runs")};
}

Json open_json(const std::map<std::string, OpenRuns>& open) {
    Json all = Json::object();
    for (const auto& [reason, runs] : open) {
        all[reason] = {{"runs", runs.runs}, {"seed", runs.seed}, {"why", runs.why}};
    }
    return all;
}

Json parts_json(const std::vector<HuntPart>& parts) {
    Json all = Json::array();
    for (const HuntPart& part : parts) {
        all.push_back({{"command", part.command},
                       {"shard", part.shard.index},
                       {"shards", part.shard.count},
                       {"runs", part.runs},
                       {"ended", part.has_ended}});
    }
    return all;
}

HuntPart read_hunt_part(const Json& from) {
    return {.command = from.at("command"),
            .shard = {.index = from.at("shard"), .count = from.at("shards")},
            .runs = from.at("runs"),
            .has_ended = from.at("ended")};
}

HuntResult read_result(const Json& from) {
    HuntResult result{
        .seed = from.at("seed"),
        .runs = from.at("runs"),
        .replayed = from.at("replayed"),
        .repeated = from.at("repeated"),
        .endings = from.at("endings"),
        .corpus = from.at("corpus"),
        .probes = from.at("probes"),
        .trace_hash = std::stoull(from.at("trace_hash").get<std::string>(), nullptr, 16),
        .events = from.at("events"),
        .virtual_time = sim::Duration::nanoseconds(from.at("virtual_ns").get<std::int64_t>()),
        .wall_ns = from.at("wall_ns"),
        .last_new_run = from.at("last_new_run"),
        .errors = from.at("errors"),
        .interrupted = from.at("interrupted")};
    for (const auto& [reason, open] : from.at("open").items()) {
        result.open[reason] = {
            .runs = open.at("runs"), .seed = open.at("seed"), .why = open.at("why")};
    }
    for (const Json& kind : from.at("kinds")) result.kinds.push_back(read_kind(kind));
    for (const Json& part : from.at("parts")) result.parts.push_back(read_hunt_part(part));
    return result;
}

}  // namespace

std::string to_hunt_json(const HuntResult& result, const std::string& git) {
    const double seconds = static_cast<double>(result.wall_ns) / kNsInSecond;
    Json kinds = Json::array();
    for (const FailureKind& kind : result.kinds) kinds.push_back(kind_json(kind));
    const Json json{{"schema", kSchema},
                    {"git", git},
                    {"seed", result.seed},
                    {"runs", result.runs},
                    {"replayed", result.replayed},
                    {"repeated", result.repeated},
                    {"runs_per_s", seconds > 0 ? static_cast<double>(result.runs) / seconds : 0},
                    {"kinds", std::move(kinds)},
                    {"endings", result.endings},
                    {"open", open_json(result.open)},
                    {"corpus", result.corpus},
                    {"probes", result.probes},
                    {"trace_hash", hex(result.trace_hash)},
                    {"events", result.events},
                    {"virtual_ns", result.virtual_time.nanoseconds()},
                    {"wall_ns", result.wall_ns},
                    {"last_new_run", result.last_new_run},
                    {"errors", result.errors},
                    {"interrupted", result.interrupted},
                    {"parts", parts_json(result.parts)}};
    return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

sim::Result<HuntResult, std::string> read_hunt_json(std::string_view text,
                                                    const std::string& path) {
    try {
        const Json json = Json::parse(text);
        if (json.at("schema") != kSchema) {
            return sim::Failure(fmt::format("{}: schema {} is not supported; this is {}", path,
                                            json.at("schema").dump(), kSchema));
        }
        return read_result(json);
    } catch (const std::exception& error) {  // Of the library for JSON, or of std::stoull.
        return sim::Failure(fmt::format("{} is no result of a hunt: {}", path, error.what()));
    }
}

}  // namespace assize::scenarios
