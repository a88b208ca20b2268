#include "reports/json/run_account_read.h"

#include <cmath>
#include <optional>
#include <vector>

namespace assize::reports {

namespace {

std::optional<sim::Instant> read_moment(JsonMembers& members, std::string_view name) {
    if (!members.has(name) || members.json().find(name)->is_null()) return std::nullopt;
    return sim::Instant::origin() + members.milliseconds(name);
}

// Reads a list of pairs of milliseconds: [[5460.0, 5496.8]].
std::vector<checkers::TimeSpan> read_spans(JsonMembers& members, std::string_view name) {
    std::vector<checkers::TimeSpan> spans;
    if (!members.has(name)) return spans;
    members.each(name, [&](const nlohmann::ordered_json& json, const std::string&) {
        if (!json.is_array() || json.size() != 2 || !json[0].is_number() || !json[1].is_number()) {
            return members.complain(name, "a list of pairs of milliseconds");
        }
        const auto moment = [](const nlohmann::ordered_json& at) {
            return sim::Instant::origin() +
                   sim::Duration::nanoseconds(std::llround(at.get<double>() * 1e6));
        };
        spans.push_back({moment(json[0]), moment(json[1])});
    });
    return spans;
}

checkers::ImpactTotal read_harm(JsonMembers& members) {
    using enum checkers::Harm;
    return {.harm = members.word("harm", {kLost, kTorn, kSkipped, kRepeated, kWrong, kReordered,
                                          kStuck, kRefused, kUnstable}),
            .records = members.number("records"),
            .of = members.number("of"),
            .what = members.text("what"),
            .property = members.text("property"),
            .sentence = members.text("sentence")};
}

checkers::DeletedUnread read_deleted(JsonMembers& members) {
    return {.limit = members.text("limit"), .records = members.number("records")};
}

checkers::FailedSends read_failed(JsonMembers& members) {
    return {.error = members.text("error"),
            .records = members.number("records"),
            .in_log = members.number("in_log")};
}

checkers::PartitionOutage read_outage(JsonMembers& members) {
    return {.partition = members.text("partition"),
            .longest_without_leader = members.milliseconds("longest_without_leader_ms"),
            .leaderless_since = read_moment(members, "leaderless_since_ms"),
            .longest_below_min_isr = members.milliseconds("longest_below_min_isr_ms"),
            .below_min_isr_since = read_moment(members, "below_min_isr_since_ms"),
            .without_leader = read_spans(members, "without_leader_ms"),
            .below_min_isr = read_spans(members, "below_min_isr_ms"),
            .elections = members.number("elections"),
            .unclean_elections = members.number("unclean_elections")};
}

checkers::LatencyAccount read_latency(JsonMembers& members) {
    using enum checkers::FaultPeriod;
    return {.period = members.word("period", {kBefore, kDuring, kAfter}),
            .sends = members.number("sends"),
            .median = members.milliseconds("median_ms"),
            .p99 = members.milliseconds("p99_ms"),
            .worst = members.milliseconds("worst_ms")};
}

template <class Part>
std::vector<Part> read_parts(JsonMembers& account, std::string_view name,
                             Part (*read)(JsonMembers&), std::string& error) {
    std::vector<Part> parts;
    account.each(name, [&](const nlohmann::ordered_json& json, const std::string& where) {
        JsonMembers members(json, where, error);
        parts.push_back(read(members));
    });
    return parts;
}

}  // namespace

checkers::RunImpact read_run_account(JsonMembers& members, std::string& error) {
    JsonMembers account(members.json()["account"], members.path_of("account"), error);
    return {.sent = account.number("sent"),
            .acknowledged = account.number("acknowledged"),
            .unanswered = account.number("unanswered"),
            .lost = account.number("lost"),
            .repeated = account.number("repeated"),
            .reordered = account.number("reordered"),
            .skipped = account.number("skipped"),
            .deleted_unread = read_parts(account, "deleted_unread", read_deleted, error),
            .failed = read_parts(account, "failed", read_failed, error),
            .outages = read_parts(account, "outages", read_outage, error),
            .elections = account.number("elections"),
            .latency = read_parts(account, "latency", read_latency, error),
            .harms = read_parts(account, "harms", read_harm, error)};
}

checkers::Advice read_advice(const nlohmann::ordered_json& json, const std::string& where,
                             std::string& error) {
    JsonMembers members(json, where, error);
    return {.property = members.text("property"),
            .where = members.text("where"),
            .key = members.text("key"),
            .present = members.text("present"),
            .proposed = members.text("proposed"),
            .cost = members.text("cost")};
}

}  // namespace assize::reports
