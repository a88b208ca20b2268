#include "checkers/explain/advice/candidates.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "checkers/core/field.h"
#include "checkers/core/witness.h"
#include "checkers/explain/advice/fixes.h"

namespace assize::checkers {

namespace {

void add_if_new(std::vector<Advice>& all, Advice change) {
    const auto is_same = [&](const Advice& each) {
        return each.where == change.where && each.key == change.key &&
               (change.key == change::kReplicas ? each.present == change.present
                                                : is_raised(each) == is_raised(change));
    };
    if (change.present != change.proposed && std::ranges::none_of(all, is_same))
        all.push_back(std::move(change));
}

/// Adds the settings that work around the known causes of violations.
void add_workarounds(Candidates& found) {
    const RunConfig& setup = found.setup;
    for (const PropertyVerdict& violated : found.verdict.properties) {
        if (!violated.caveat || violated.caveat->setting.key.empty()) continue;
        const std::string key(violated.caveat->setting.key);
        const auto add = [&](const std::string& where, const std::string& present) {
            if (present.empty()) return false;
            found.advise(
                {violated.name, where, key, present, std::string(violated.caveat->setting.value)});
            return true;
        };
        if (key == "transaction.version") {
            if (!setup.has_zookeeper()) add("cluster", std::to_string(setup.transaction_version));
            continue;
        }
        bool is_of_producers = false;
        for (const ProducerSetup& each : setup.producers)
            is_of_producers |= add(each.name, setup.value_of(KeyOwner::kProducer, each.name, key));
        if (!is_of_producers) add("brokers", setup.value_of(KeyOwner::kBrokers, "", key));
    }
}

void add_change_for(const Obstacle& obstacle, Candidates& found) {
    using enum ObstacleKind;
    const RunConfig& setup = found.setup;
    const std::string& name = obstacle.process;
    const std::int64_t limit = obstacle.limit;
    if (limit == 0) return;
    if (obstacle.kind == kPoisonRecord) {
        found.advise({"", name, std::string(change::kDeadLetters), "not used", "used"});
    } else if (obstacle.span.length() <= sim::Duration::seconds(3) ||
               !found.takes_part(obstacle.span)) {
        return;
    } else if (obstacle.kind == kExceededQuota) {
        found.advise({.property = "",
                      .where = name,
                      .key = obstacle.subject,
                      .present = std::to_string(limit),
                      .proposed = std::to_string(limit * 10),
                      .identity = obstacle.identity});
    } else if (obstacle.is_saturation()) {
        found.advise({"", name, obstacle.kind == kSaturatedDisk ? "disk.bandwidth" : "bandwidth",
                      rate_in_words(limit), rate_in_words(limit * 10)});
        if (setup.is_node(name))
            found.advise(
                {"", "brokers", std::string(change::kThrottle), "", std::to_string(limit / 4)});
    } else if (obstacle.kind == kLogRecovery) {
        found.advise("brokers", "num.recovery.threads.per.data.dir", limit, limit * 4);
    } else if (obstacle.kind == kIdleConnection) {
        const std::string key = "connections.max.idle.ms";
        const bool is_node = setup.is_node(name);
        const KeyOwner owner = is_node                ? KeyOwner::kBrokers
                               : setup.producer(name) ? KeyOwner::kProducer
                                                      : KeyOwner::kConsumer;
        found.advise({"", is_node ? "brokers" : name, key,
                      setup.value_of(owner, is_node ? "" : name, key),
                      std::to_string(limit * 3 / 4)});
    }
}

/// Adds a restart of each process that kept running through a fault of its own, if the effect comes
/// or lasts well after the end of that fault.
void add_restarts(Candidates& found) {
    if (!found.has(prevents::kOutages | prevents::kNoRecovery)) return;
    const History& history = found.run.history();
    for (const auto& fault : history.faults()) {
        const auto& ended = history.with_id<model::FaultEnded>(fault.ended);
        const std::string& target = fault.began->targets;
        if (fault.ended == kEndOfRun || fault.began->area == model::FaultArea::kDeath ||
            names_in(target).size() != 1 || ended.at >= found.run.healing().began_at ||
            (!found.waits.empty() && found.waits[0]->span.to <= ended.at + kOrdinaryFailover * 3))
            continue;
        const std::int64_t second = sim::whole_ms(ended.at - found.verdict.time_zero) / 1000 + 1;
        const sim::Instant at = found.verdict.time_zero + sim::Duration::seconds(second);
        // The shutdown of a process that another fault keeps down would restart nothing.
        const auto& lives = found.run.processes().find(target);
        if (std::ranges::count_if(lives.starts, [&](sim::Instant each) { return each <= at; }) ==
            std::ranges::count_if(lives.deaths, [&](const auto& each) { return each.at <= at; }))
            continue;
        found.advise({"", target, std::string(change::kRestart), "", fmt::format("{}s", second)});
    }
}

void add_addresses(Candidates& found) {
    const std::string key = "advertised.listeners";
    for (const WrongAddress& each : found.setup.wrong_addresses) {
        const std::string name = found.setup.node_name(each.broker);
        found.advise(
            {"", name, key, found.setup.value_of(KeyOwner::kBrokers, name, key), each.proposed});
    }
}

}  // namespace

Candidates::Candidates(Verdict& found_in, Effect effect, const RunState& state)
    : verdict(found_in),
      run(state),
      setup(state.setup()),
      main(std::move(effect)),
      found_in_(found_in) {
    const RunImpact& impact = verdict.run_impact;
    kinds_ = prevents::bit_of(main.kind);
    for (const ImpactTotal& each : impact.impacts) kinds_ |= prevents::bit_of(each.impact);
    if (const ClientOutage* wait = main_wait(verdict)) waits.push_back(wait);
    const bool is_on_records = main.kind < Impact::kStuck && main.kind != Impact::kSkipped;
    for (const auto* each : {&impact.longest_write_outage, &impact.longest_read_outage}) {
        if (is_on_records || !*each || (*each)->length() <= kOrdinaryFailover) continue;
        if (!sim::contains(waits, &**each)) waits.push_back(&**each);
    }
    for (const ClientOutage* each : waits)
        kinds_ |=
            each->activity == Activity::kWrite ? prevents::kWriteOutage : prevents::kReadOutage;
}

bool Candidates::takes_part(TimeSpan period) const {
    const auto overlaps = [&](const ClientOutage* each) {
        return overlap(each->span, period) >= sim::Duration::zero();
    };
    return main.partition.empty() ? main.kind >= Impact::kStuck || main.kind == Impact::kSkipped
                                  : std::ranges::any_of(waits, overlaps);
}

std::vector<const TopicSetup*> Candidates::topics() const {
    std::set<std::string_view> names;
    for (const auto& [key, harm] : verdict.run_impact.harms)
        names.insert(setup.topic(key.partition) ? key.partition : topic_of(key.partition));
    for (const ClientOutage* each : waits) names.insert(each->topic);
    std::vector<const TopicSetup*> all;
    for (const TopicSetup& each : setup.topics) {
        if (names.empty() ? !each.name.starts_with("__") : names.contains(each.name))
            all.push_back(&each);
    }
    return all;
}

std::vector<const ConsumerSetup*> Candidates::consumers() const {
    std::vector<const ConsumerSetup*> all;
    for (const ConsumerSetup& each : setup.consumers) {
        if (model::role_of_process(each.name) != model::ProcessRole::kFinalReader)
            all.push_back(&each);
    }
    return all;
}

void Candidates::advise(Advice change) {
    change.cost = cost_of_change(change.key, is_raised(change));
    add_if_new(found_in_.advice, std::move(change));
}

void Candidates::advise(std::string where, std::string_view key, std::int64_t present,
                        std::int64_t proposed) {
    advise({"", std::move(where), std::string(key), std::to_string(present),
            std::to_string(proposed)});
}

void Candidates::probe(std::string where, std::string_view key, std::int64_t present,
                       std::int64_t proposed) {
    add_if_new(found_in_.probes, {"", std::move(where), std::string(key), std::to_string(present),
                                  std::to_string(proposed)});
}

void add_candidates(Verdict& verdict, const RunState& run) {
    const std::optional<Effect> effect = main_effect(verdict);
    if (!effect) return;
    // No setting of Kafka helps against a new cluster.
    if (!run.obstacles().cluster_replacements.empty()) return;
    Candidates found(verdict, *effect, run);
    add_workarounds(found);
    add_choices(found);
    add_addresses(found);
    for (const Obstacle& each : verdict.run_impact.obstacles) add_change_for(each, found);
    add_redundancy(found);
    if (effect->kind != Impact::kAbandonedSends) add_limits(found);
    add_restarts(found);
}

}  // namespace assize::checkers
