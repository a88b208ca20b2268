#include "scenarios/hunt/workers/outcome_record.h"

#include <nlohmann/json.hpp>

#include "scenarios/hunt/results/failure_json.h"

namespace assize::scenarios {

namespace {

using Json = nlohmann::ordered_json;

Json stats_json(const RunStats& stats) {
    return {stats.events,        stats.virtual_time.nanoseconds(), stats.wall_ns,
            stats.records_acked, stats.records_delivered,          stats.faults,
            stats.faults_idle};
}

RunStats read_stats(const Json& from) {
    return {.events = from.at(0),
            .virtual_time = sim::Duration::nanoseconds(from.at(1).get<std::int64_t>()),
            .wall_ns = from.at(2),
            .records_acked = from.at(3),
            .records_delivered = from.at(4),
            .faults = from.at(5),
            .faults_idle = from.at(6)};
}

}  // namespace

std::string to_record(const Outcome& outcome) {
    Json failures = Json::array();
    for (const Failure& failure : outcome.failures) failures.push_back(failure_json(failure));
    const Json all{static_cast<int>(outcome.ending),
                   outcome.why,
                   outcome.trace_hash,
                   std::move(failures),
                   outcome.probes,
                   stats_json(outcome.stats)};
    std::string record;
    Json::to_cbor(all, record);
    return record;
}

std::optional<Outcome> read_record(std::string_view record) {
    const Json all = Json::from_cbor(record, true, false);
    if (!all.is_array() || all.size() != 6) return std::nullopt;
    Outcome outcome{.ending = static_cast<Outcome::Ending>(all[0].get<int>()),
                    .why = all[1],
                    .trace_hash = all[2],
                    .probes = all[4],
                    .stats = read_stats(all[5])};
    for (const Json& failure : all[3]) outcome.failures.push_back(read_failure(failure));
    return outcome;
}

}  // namespace assize::scenarios
