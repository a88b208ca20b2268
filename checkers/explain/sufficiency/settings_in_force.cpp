#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "checkers/core/witness.h"
#include "checkers/explain/sufficiency/sufficient_causes.h"
#include "checkers/properties/loss_witness.h"

namespace assize::checkers {

namespace {

/// The time that a change may take to reach all brokers of an undisturbed cluster. A broker may
/// need two fetches of the metadata log, and the quorum's leader holds each for up to 500 ms.
constexpr sim::Duration kTimeToBind = sim::Duration::milliseconds(1500);

/// Returns true if a leader that obeys the topic's setting cannot append this batch of a client.
bool forbids_batch(const model::ConfigChanged& setting, const model::BatchAppended& batch) {
    if (!setting.value) return false;
    if (setting.key == "max.message.bytes") return batch.bytes > std::atoll(setting.value->c_str());
    return setting.key == "message.timestamp.type" && setting.value == "LogAppendTime" &&
           !batch.sent_crc;
}

}  // namespace

void SettingsInForce::on_event(const Events& event) {
    const RunState& run = evidence_.run;
    const auto* changed = event.as<model::ConfigChanged>();
    const auto* batch = event.as<model::BatchAppended>();
    const auto* metadata = event.as<model::MetadataApplied>();
    const auto* znode = event.as<model::ConfigZnodeApplied>();
    const auto* response = event.as<model::OperatorRequestEnded>();
    for (Change& each : changes_) {
        const model::ConfigChanged& payload = each.payload;
        if (changed && changed->resource == payload.resource && changed->key == payload.key) {
            each.span.to = std::min(each.span.to, event.at);
        } else if (metadata && metadata->end > payload.offset) {
            // A record of a later epoch may have replaced the change in the metadata log.
            if (each.applied.empty()) each.is_committed = metadata->epoch == payload.epoch;
            each.applied.emplace(metadata->node, event.at);
        } else if (znode && znode->resource == payload.resource && znode->zxid >= payload.offset) {
            each.applied.emplace(znode->broker, event.at);
        } else if (response && run.setup().has_zookeeper() &&
                   response->action.starts_with("alter_")) {
            // Brokers are notified by a second write, which a failed request may not have made.
            each.is_committed |=
                response->error.empty() && event.at - each.span.from < kNoticedWait;
        } else if (batch && batch->origin == model::AppendedBy::kClient && each.concerns_topic &&
                   event.at < each.span.to && forbids_batch(payload, *batch)) {
            const auto partition = partition_of(event);
            if (partition && topic_of(run.trace().name(*partition)) == payload.resource)
                each.ignored.insert_or_assign(batch->broker, event.at);
        }
    }
    if (!changed || evidence_.faults.is_before_faults(event.id)) return;
    // The settings with which a topic is created are no change.
    const bool concerns_topic = changed->resource_type == "topic";
    if (concerns_topic ? evidence_.outages.find(changed->resource + "-0") != nullptr
                       : changed->resource_type == "broker")
        changes_.push_back({*changed, concerns_topic, event.id, {event.at, sim::Instant::never()}});
}

std::string SettingsInForce::how_ignored(const Change& change, std::int32_t broker,
                                         TimeSpan calm) const {
    const model::ConfigChanged& event = change.payload;
    if (!change.applied.contains(broker) || change.applied.at(broker) > calm.from)
        return "had not received it";
    if (change.span.to <= calm.from || !change.concerns_topic) return "";
    const auto* ignored = sim::lookup(change.ignored, broker);
    if (ignored && *ignored > calm.from) return "still appended batches that the setting forbids";
    if (event.key != "min.insync.replicas" || !event.value) return "";
    for (const auto& [id, partition] : evidence_.outages.partitions()) {
        const Outages::State& state = partition.state_at(calm.from);
        if (topic_of(partition.name) != event.resource || state.leader != broker) continue;
        // Only a leader reports the value that it uses.
        if (state.led_until <= calm.from) continue;
        // A leader needs at most all replicas. After a reassignment, only the ISR is up to date.
        const std::int64_t wanted = std::atoll(event.value->c_str());
        const auto least = std::min({wanted, std::ssize(state.replicas), std::ssize(state.isr)});
        if (state.since <= calm.from && (state.min_isr > wanted || state.min_isr < least))
            return fmt::format("still led {} with the value {}", partition.name, state.min_isr);
    }
    return "";
}

void SettingsInForce::finish(const Disturbances& disturbances, Findings& findings) const {
    if (changes_.empty()) return;
    const RunState& run = evidence_.run;
    const Allowance allowance(disturbances, run.setup(), Allowance::Role::kNode, {});
    for (const Change& change : changes_) {
        const model::ConfigChanged& event = change.payload;
        if (!change.is_committed ||
            run.partition_history().deleted_topics().contains(event.resource))
            continue;
        // Prefer a time at which the value was current, because its effects can then be checked.
        TimeSpan calm =
            allowance.longest_excess({change.span.from, std::min(change.span.to, run.now())});
        if (calm.length() <= kTimeToBind)
            calm = allowance.longest_excess({change.span.from, run.now()});
        if (calm.length() <= kTimeToBind) continue;
        calm.from = calm.from + kTimeToBind;
        for (const NodeSetup& node : run.setup().nodes) {
            const bool is_meant = change.concerns_topic || event.resource.empty() ||
                                  event.resource == std::to_string(node.id);
            // A broker takes some time to start and to stop, and is not reachable meanwhile.
            const TimeSpan near{change.span.from - kOrdinaryWait, calm.from + kOrdinaryWait};
            if (!node.is_broker || !is_meant || evidence_.times.absence_of(node.name, near))
                continue;
            const std::string how = how_ignored(change, node.id, calm);
            if (how.empty()) continue;
            PropertyVerdict description;
            description.summary = fmt::format("{} was changed at {}, but at {} {} {}", event.key,
                                              in_ms(change.span.from, evidence_.run),
                                              in_ms(calm.from, evidence_.run), node.name, how);
            description.expected = fmt::format("{}={} on each reachable broker", event.key,
                                               event.value.value_or("its default"));
            description.observed = fmt::format("{} {}", node.name, how);
            description.witness = {{change.event, "the setting is changed"}};
            findings.violations.push_back({Anomaly::kRoleInvariant,
                                           {.node = node.name},
                                           run.last_event(),
                                           describe_as(std::move(description))});
        }
    }
}

}  // namespace assize::checkers
