#include "reports/json/run_impact_json.h"

#include "reports/json/verdict_json.h"

namespace assize::reports {

void members(JsonMembers& json, checkers::EffectSizes& sizes) {
    constexpr std::int64_t kLargest = std::int64_t{1} << 40;
    for (const checkers::Impact kind : checkers::kImpactsByPriority) {
        std::string name(kind == checkers::Impact::kRefused ? "rejected" : to_string(kind));
        if (is_duration(kind)) name += "_ms";
        json.optional(name.c_str(), sizes[kind], sizes[kind] > 0);
        if (json.is_reading() && (sizes[kind] < 0 || sizes[kind] > kLargest))
            json.member(name).reject("the size of an effect");
    }
}

void members(JsonMembers& json, checkers::Advice& advice) {
    json.required("property", advice.property);
    json.required("where", advice.where);
    json.required("key", advice.key);
    json.required("present", advice.present);
    json.required("proposed", advice.proposed);
    json.required("cost", advice.cost);
    json.optional("set", advice.set);
    json.optional("tested", advice.tested);
    json.optional("before", advice.before, advice.tested);
    json.optional("after", advice.after, advice.tested);
    json.optional("further_seeds", advice.further_seeds, advice.tested);
    json.optional("passes", advice.passes, advice.tested);
}

static void members(JsonMembers& json, checkers::ImpactTotal& total) {
    json.required("harm", total.impact);
    if (!has_total(total.impact)) json.member("harm").reject("a harm that has a total");
    json.required("records", total.records);
    json.required("of", total.of);
    json.required("what", total.what);
    json.required("property", total.property);
    json.required("sentence", total.sentence);
    json.optional("group", total.group, !total.group.empty());
    json.optional("unit", total.unit, total.unit != checkers::ImpactUnit::kOther);
}

static void members(JsonMembers& json, checkers::DeletedUnread& deleted) {
    json.required("limit", deleted.limit);
    json.required("records", deleted.records);
}

static void members(JsonMembers& json, checkers::Obstacle& obstacle) {
    json.required("kind", obstacle.kind);
    json.required("process", obstacle.process);
    json.required("subject", obstacle.subject);
    json.required("cause", obstacle.cause);
    json.required("fix", obstacle.fix);
    json.required("from_ns", obstacle.span.from);
    json.required("to_ns", obstacle.span.to);
    json.required("first", obstacle.first);
    json.required("times", obstacle.times);
}

static void members(JsonMembers& json, checkers::AccessRejection& rejection) {
    json.required("principal", rejection.principal);
    json.required("operation", rejection.operation);
    json.required("resource", rejection.resource);
    json.optional("what", rejection.what, !rejection.what.empty());
    json.required("reason", rejection.reason);
    json.required("remedy", rejection.fix);
    json.required("times", rejection.times);
    json.required("first", rejection.first);
    json.optional("has_command", rejection.has_command, rejection.has_command);
}

static void members(JsonMembers& json, checkers::KeySetting& setting) {
    json.required("where", setting.where);
    json.required("key", setting.key);
    json.required("value", setting.value);
}

static void members(JsonMembers& json, checkers::ClientError& error) {
    json.required("client", error.client);
    json.required("call", error.call);
    json.required("error", error.error);
    json.required("topic", error.topic);
    json.required("cause", error.cause);
    json.required("settings", error.settings);
    json.required("times", error.times);
    json.required("first", error.first);
    json.required("refusal", error.is_rejection);
    json.optional("kind", error.kind, error.kind != checkers::ClientErrorKind::kOther);
}

static void members(JsonMembers& json, checkers::FailedSends& failed) {
    json.required("error", failed.error);
    json.required("records", failed.records);
    json.required("in_log", failed.in_log);
}

static void members(JsonMembers& json, checkers::PartitionOutage& outage) {
    json.required("partition", outage.partition);
    json.required("longest_without_leader_ms", outage.longest_without_leader);
    json.optional("leaderless_since_ms", outage.leaderless_since);
    json.required("longest_below_min_isr_ms", outage.longest_below_min_isr);
    json.optional("below_min_isr_since_ms", outage.below_min_isr_since);
    json.optional("without_leader_ms", outage.without_leader);
    json.optional("below_min_isr_ms", outage.below_min_isr);
    json.required("elections", outage.elections);
    json.required("unclean_elections", outage.unclean_elections);
}

static void members(JsonMembers& json, checkers::Outage& outage) {
    json.required("kind", outage.kind);
    json.required("subject", outage.subject);
    json.required("longest_ms", outage.longest);
    json.required("what", outage.what);
    json.required("cause", outage.cause);
    json.required("setting", outage.setting);
    json.required("times", outage.times);
    json.optional("processes", outage.processes);
}

void members(JsonMembers& json, checkers::ClientOutage& outage) {
    json.required("span_ms", outage.span);
    json.required("client", outage.client);
    json.required("topic", outage.topic);
    json.required("partition", outage.partition);
    json.required("cause", outage.cause);
    json.optional("activity", outage.activity);
    json.optional("reason", outage.reason);
    json.if_any("kind", outage.kind);
    json.optional("processes", outage.processes);
    json.optional("resumes", outage.resumes, !outage.resumes);
}

static void members(JsonMembers& json, checkers::SplitKeys& split) {
    json.required("keys", split.keys);
    json.required("example", split.example);
    json.required("partitions", split.partitions);
}

static void members(JsonMembers& json, checkers::TopicImpact& topic) {
    json.required("topic", topic.topic);
    json.required("lost", topic.lost);
    json.required("repeated_in_log", topic.repeated_in_log);
    json.required("processed_twice", topic.processed_twice);
    json.required("reordered", topic.reordered);
    json.required("skipped", topic.skipped);
}

static void members(JsonMembers& json, checkers::LatencySummary& latency) {
    json.required("period", latency.period);
    json.required("sends", latency.sends);
    json.required("median_ms", latency.median);
    json.required("p99_ms", latency.p99);
    json.required("worst_ms", latency.worst);
}

static void members(JsonMembers& json, checkers::Throughput& throughput) {
    json.required("acknowledged_per_second", throughput.acknowledged_per_second);
    json.required("processed_per_second", throughput.processed_per_second);
    json.required("lag", throughput.lag);
}

static void members(JsonMembers& json, checkers::ThrottledClient& client) {
    json.required("user", client.user);
    json.required("client_id", client.client_id);
    json.required("quota", client.quota);
    json.required("requests", client.requests);
    json.required("total_ms", client.total);
    json.required("longest_ms", client.longest);
}

void members(JsonMembers& json, checkers::RunImpact& run_impact) {
    json.required("sent", run_impact.sent);
    json.required("acknowledged", run_impact.acknowledged);
    json.required("unanswered", run_impact.unanswered);
    json.required("lost", run_impact.lost);
    json.required("repeated", run_impact.repeated);
    json.required("reordered", run_impact.reordered);
    json.required("skipped", run_impact.skipped);
    json.optional("deleted", run_impact.deleted);
    json.required("deleted_unread", run_impact.deleted_unread);
    json.required("failed", run_impact.failed);
    json.required("outages", run_impact.outages);
    json.required("elections", run_impact.elections);
    json.optional("cluster_outages", run_impact.cluster_outages);
    json.if_any("longest_write_outage", run_impact.longest_write_outage);
    json.if_any("longest_read_outage", run_impact.longest_read_outage);
    json.if_any("longest_commit_outage", run_impact.longest_commit_outage);
    json.if_any("split_keys", run_impact.split_keys);
    json.optional("topics", run_impact.topics);
    json.required("latency", run_impact.latency);
    json.optional("end_to_end", run_impact.end_to_end);
    json.optional("rebalances", run_impact.rebalances);
    json.optional("throughput", run_impact.throughput);
    json.optional("throttled", run_impact.throttled);
    json.optional("refusals", run_impact.rejections);
    json.optional("obstacles", run_impact.obstacles);
    json.optional("client_errors", run_impact.client_errors);
    json.optional("restarting_nodes", run_impact.restarting_nodes);
    json.optional("restarting_consumers", run_impact.restarting_consumers);
    json.optional("stopped_clients", run_impact.stopped_clients);
    json.required("harms", run_impact.impacts);
}

void impact_members(JsonMembers& json, checkers::RunImpact& run_impact,
                    std::vector<checkers::Advice>& advice) {
    json.optional("account", run_impact);
    json.optional("advice", advice);
}

}  // namespace assize::reports
