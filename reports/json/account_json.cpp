#include "reports/json/account_json.h"

#include <optional>

namespace assize::reports {

namespace {

nlohmann::ordered_json causes_json(const std::vector<checkers::GroupCause>& causes) {
    nlohmann::ordered_json all = nlohmann::ordered_json::array();
    for (const checkers::GroupCause& cause : causes) {
        const WitnessLists witness(cause.witness);
        all.push_back({{"anomaly", checkers::to_string(cause.anomaly)},
                       {"records", cause.records},
                       {"kind", cause.kind},
                       {"cause", cause.cause},
                       {"promised", cause.promise == checkers::Promise::kPromised},
                       {"witness", witness.events},
                       {"roles", witness.roles}});
    }
    return all;
}

nlohmann::ordered_json in_ms(sim::Duration duration) {
    return static_cast<double>(duration.nanoseconds()) / 1e6;
}

nlohmann::ordered_json in_ms(const std::optional<sim::Instant>& at) {
    return at ? in_ms(at->since_origin()) : nlohmann::ordered_json(nullptr);
}

// "[[5460.0, 5496.8]]"
nlohmann::ordered_json in_ms(const std::vector<checkers::TimeSpan>& spans) {
    nlohmann::ordered_json all = nlohmann::ordered_json::array();
    for (const checkers::TimeSpan& span : spans) {
        all.push_back({in_ms(span.from.since_origin()), in_ms(span.to.since_origin())});
    }
    return all;
}

// --- Parts of the account of a run.

nlohmann::ordered_json part_json(const checkers::ImpactTotal& harm) {
    return {{"harm", checkers::to_string(harm.harm)},
            {"records", harm.records},
            {"of", harm.of},
            {"what", harm.what},
            {"property", harm.property},
            {"sentence", harm.sentence}};
}

nlohmann::ordered_json part_json(const checkers::DeletedUnread& deleted) {
    return {{"limit", deleted.limit}, {"records", deleted.records}};
}

nlohmann::ordered_json part_json(const checkers::FailedSends& failed) {
    return {{"error", failed.error}, {"records", failed.records}, {"in_log", failed.in_log}};
}

nlohmann::ordered_json part_json(const checkers::PartitionOutage& outage) {
    return {{"partition", outage.partition},
            {"longest_without_leader_ms", in_ms(outage.longest_without_leader)},
            {"leaderless_since_ms", in_ms(outage.leaderless_since)},
            {"longest_below_min_isr_ms", in_ms(outage.longest_below_min_isr)},
            {"below_min_isr_since_ms", in_ms(outage.below_min_isr_since)},
            {"without_leader_ms", in_ms(outage.without_leader)},
            {"below_min_isr_ms", in_ms(outage.below_min_isr)},
            {"elections", outage.elections},
            {"unclean_elections", outage.unclean_elections}};
}

nlohmann::ordered_json part_json(const checkers::LatencyAccount& latency) {
    return {{"period", checkers::to_string(latency.period)},
            {"sends", latency.sends},
            {"median_ms", in_ms(latency.median)},
            {"p99_ms", in_ms(latency.p99)},
            {"worst_ms", in_ms(latency.worst)}};
}

template <class Part>
nlohmann::ordered_json parts_json(const std::vector<Part>& parts) {
    nlohmann::ordered_json all = nlohmann::ordered_json::array();
    for (const Part& part : parts) all.push_back(part_json(part));
    return all;
}

}  // namespace

WitnessLists::WitnessLists(const std::vector<checkers::WitnessStep>& witness) {
    for (const checkers::WitnessStep& step : witness) {
        events.push_back(step.event.value());
        roles.push_back(step.role);
    }
}

nlohmann::ordered_json account_json(const checkers::GroupAccount& account) {
    return {{"group", account.group},
            {"processed_once", account.processed_once},
            {"repeated", account.repeated},
            {"skipped", account.skipped},
            {"never_seen", account.never_seen},
            {"behind", account.behind},
            {"causes", causes_json(account.causes)}};
}

nlohmann::ordered_json account_json(const checkers::PipelineAccount& account) {
    return {{"group", account.group},
            {"output", account.output},
            {"processed_once", account.processed_once},
            {"repeated", account.repeated},
            {"lost", account.lost},
            {"behind", account.behind},
            {"wrong_folds", account.wrong_folds},
            {"committed", account.committed},
            {"aborted", account.aborted},
            {"causes", causes_json(account.causes)}};
}

nlohmann::ordered_json account_json(const checkers::ErrorAccount& account) {
    return {{"request", account.request},         {"error", account.error},
            {"outcome", account.outcome},         {"applied", account.applied},
            {"not_applied", account.not_applied}, {"undecided", account.undecided}};
}

nlohmann::ordered_json account_json(const checkers::Advice& advice) {
    return {{"property", advice.property}, {"where", advice.where},       {"key", advice.key},
            {"present", advice.present},   {"proposed", advice.proposed}, {"cost", advice.cost}};
}

nlohmann::ordered_json account_json(const checkers::RunImpact& account) {
    return {{"sent", account.sent},
            {"acknowledged", account.acknowledged},
            {"unanswered", account.unanswered},
            {"lost", account.lost},
            {"repeated", account.repeated},
            {"reordered", account.reordered},
            {"skipped", account.skipped},
            {"deleted_unread", parts_json(account.deleted_unread)},
            {"failed", parts_json(account.failed)},
            {"outages", parts_json(account.outages)},
            {"elections", account.elections},
            {"latency", parts_json(account.latency)},
            {"harms", parts_json(account.harms)}};
}

}  // namespace assize::reports
