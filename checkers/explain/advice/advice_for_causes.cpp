#include <algorithm>
#include <cstdlib>

#include "checkers/explain/advice/advice_row.h"

namespace assize::checkers::advice_rules {

namespace {

/// Returns a timeout in whole minutes that outlasts the longest outage, and at least doubles.
std::int64_t outlasting_outage(const Situation& run, std::int64_t present) {
    constexpr std::int64_t kMinute = 60'000;
    const ClientOutage* outage = longest_outage(run.verdict.run_impact);
    const std::int64_t length = outage ? sim::whole_ms(outage->length()) : 0;
    return std::max(2 * present, (length * 11 / 10 / kMinute + 1) * kMinute);
}

/// A change of one of the settings that an error names.
struct ChangeForError {
    ClientErrorKind kind;
    std::string_view key;
    std::int64_t (*propose)(const Situation& run, std::int64_t present);
};

constexpr ChangeForError kChangesForErrors[] = {
    {ClientErrorKind::kBlocked, "max.block.ms", outlasting_outage},
    {ClientErrorKind::kDeliveryTimeout, "delivery.timeout.ms", outlasting_outage},
    {ClientErrorKind::kTransactionTimeout, "transaction.timeout.ms", outlasting_outage},
    {ClientErrorKind::kNoRetries, "retries",
     [](const Situation&, std::int64_t) { return std::int64_t{2147483647}; }},
    {ClientErrorKind::kLatePoll, "max.poll.records",
     [](const Situation&, std::int64_t present) {
         return std::max<std::int64_t>(present / 100, 1);
     }},
    {ClientErrorKind::kLatePoll, "max.poll.interval.ms", outlasting_outage},
};

void add_changes_for_errors(std::vector<Advice>& advice, const Situation& run) {
    for (const ChangeForError& row : kChangesForErrors) {
        for (const ClientError& error : run.verdict.run_impact.client_errors) {
            const KeySetting* setting = sim::find_by(error.settings, row.key, &KeySetting::key);
            if (error.kind != row.kind || !setting || setting->value.empty()) continue;
            const std::int64_t proposed = row.propose(run, std::atoll(setting->value.c_str()));
            add_if_new(advice, {"", setting->where, setting->key, setting->value,
                                std::to_string(proposed)});
        }
    }
}

/// A member that commits automatically repeats the records of up to one interval.
void add_commit_intervals(std::vector<Advice>& advice, const Situation& run) {
    const std::string key = "auto.commit.interval.ms";
    for (const ConsumerSetup& each : run.setup.consumers) {
        if (!each.membership || each.membership->commits != CommitTime::kAutomatic) continue;
        const auto* group =
            sim::find_by(run.verdict.groups, each.membership->group, &GroupSummary::group);
        const std::string present = run.setup.value_of(KeyOwner::kConsumer, each.name, key);
        if (group && group->repeated > 0 && std::atoll(present.c_str()) > 500)
            add_if_new(advice, {"", each.name, key, present, "500"});
    }
}

/// The settings that CaveatInfo::setting can name. A feature of the cluster has no owner.
struct Workaround {
    std::string_view key;
    std::optional<KeyOwner> owner;
};

constexpr Workaround kWorkarounds[] = {
    {"transaction.version", std::nullopt},
    {"group.consumer.migration.policy", KeyOwner::kBrokers},
    {"max.in.flight.requests.per.connection", KeyOwner::kProducer},
    {"metadata.recovery.strategy", KeyOwner::kProducer},
};

void add_workaround(std::vector<Advice>& advice, const RunConfig& setup,
                    const PropertyVerdict& violated) {
    const CaveatInfo::Setting& setting = violated.caveat->setting;
    const Workaround* row = sim::find_by(kWorkarounds, setting.key, &Workaround::key);
    if (!row) return;
    const auto add = [&](const std::string& where, const std::string& present) {
        if (present.empty()) return;  // The settings of a real client are not known.
        add_if_new(advice, {violated.name, where, std::string(setting.key), present,
                            std::string(setting.value)});
    };
    if (!row->owner && !setup.has_zookeeper())
        add("cluster", std::to_string(setup.transaction_version));
    if (row->owner == KeyOwner::kBrokers) add("brokers", setup.value_of(*row->owner, "", row->key));
    if (row->owner != KeyOwner::kProducer) return;
    for (const ProducerSetup& each : setup.producers)
        add(each.name, setup.value_of(*row->owner, each.name, row->key));
}

void add_change_for(std::vector<Advice>& advice, const Obstacle& obstacle, const RunConfig& setup) {
    using enum ObstacleKind;
    const std::string& name = obstacle.process;
    const std::int64_t limit = obstacle.limit;
    const auto add = [&](std::string where, std::string key, ValueText present,
                         ValueText proposed) {
        add_if_new(advice, {.property = "",
                            .where = std::move(where),
                            .key = std::move(key),
                            .present = present.text,
                            .proposed = proposed.text,
                            .identity = obstacle.identity});
    };
    if (limit == 0) return;
    if (obstacle.kind == kPoisonRecord) return add(name, "dead-letter topic", "not used", "used");
    if (obstacle.span.length() <= sim::Duration::seconds(10)) return;
    if (obstacle.kind == kExceededQuota) {
        add(name, obstacle.subject, limit, limit * 10);
    } else if (obstacle.is_saturation()) {
        add(name, obstacle.kind == kSaturatedDisk ? "disk.bandwidth" : "bandwidth",
            rate_in_words(limit), rate_in_words(limit * 10));
    } else if (obstacle.kind == kLogRecovery) {
        add("brokers", "num.recovery.threads.per.data.dir", limit, limit * 4);
    } else if (obstacle.kind == kIdleConnection) {
        const std::string key = "connections.max.idle.ms";
        const bool is_node = setup.is_node(name);
        const KeyOwner owner = is_node                ? KeyOwner::kBrokers
                               : setup.producer(name) ? KeyOwner::kProducer
                                                      : KeyOwner::kConsumer;
        add(is_node ? "brokers" : name, key, setup.value_of(owner, is_node ? "" : name, key),
            limit * 3 / 4);
    }
}

}  // namespace

void add_advice_for_causes(std::vector<Advice>& advice, const Situation& situation) {
    for (const PropertyVerdict& each : situation.verdict.properties) {
        if (each.caveat) add_workaround(advice, situation.setup, each);
    }
    // A longer timeout does not help a client that has no access.
    if (situation.verdict.run_impact.rejections.empty()) add_changes_for_errors(advice, situation);
    add_commit_intervals(advice, situation);
    for (const ReaderAccount& each : situation.verdict.readers) {
        if (each.starts_over && each.repeated > 0)
            add_if_new(advice, {"", each.reader, "group.id", "", each.reader});
    }
    for (const Obstacle& each : situation.verdict.run_impact.obstacles)
        add_change_for(advice, each, situation.setup);
    for (const ClientError& each : situation.verdict.run_impact.client_errors) {
        if (each.kind == ClientErrorKind::kAborted && !situation.setup.consumer(each.client))
            add_if_new(advice, {"", each.client, "flush()", "not called", "called"});
    }
}

}  // namespace assize::checkers::advice_rules
