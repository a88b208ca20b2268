// The candidates among the settings that choose a behaviour. No event shows that such a setting
// took part, so a table says against which effects its safest value is worth an experiment.

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/explain/advice/candidates.h"
#include "checkers/explain/advice/fixes.h"
#include "sim/numbers.h"

namespace assize::checkers {

namespace {

namespace choice_table {

using namespace prevents;
using enum KeyOwner;
using enum FixRule::If;

/// The key is a candidate only if the cause of an error names it.
constexpr unsigned kIfNamed = 0;

struct Choice {
    unsigned against;
    KeyOwner owner;
    std::string_view key;
    FixRule::If when;
    std::string_view value;  // Empty for the name of the client.
    bool needs_power_loss = false;
};

constexpr Choice kChoices[] = {
    {kLoss, kProducer, "acks", kOther, "all"},
    {kDuplicates | kReordering, kProducer, "enable.idempotence", kOther, "true"},
    {kReordering, kProducer, "max.in.flight.requests.per.connection", kMore, "1"},
    {kFailedSends, kProducer, "retries", kLess, "2147483647"},
    {kLoss, kTopic, "unclean.leader.election.enable", kOther, "false"},
    {kLoss, kTopic, "min.insync.replicas", kLess, "2"},
    {kLoss, kTopic, "flush.messages", kMore, "1", true},
    {kSkips, kTopic, "retention.bytes", kOther, "-1"},
    {kIfNamed, kTopic, "cleanup.policy", kOther, "delete"},
    {kIfNamed, kTopic, "message.timestamp.type", kOther, "LogAppendTime"},
    {kTorn, kConsumer, "isolation.level", kOther, "read_committed"},
    {kSkips, kConsumer, "auto.offset.reset", kOther, "earliest"},
    {kIfNamed, kConsumer, "auto.offset.reset", kOther, "earliest"},
    {kIfNamed, kConsumer, "group.remote.assignor", kOther, "uniform"},
    {kIfNamed, kConsumer, "group.instance.id", kOther, ""},
    {kTorn | kNoRecovery, kBrokers, "transaction.partition.verification.enable", kOther, "true"},
};

}  // namespace choice_table

using choice_table::Choice;

bool differs(const Choice& choice, const std::string& present) {
    if (choice.when == FixRule::If::kOther) return choice.key != "acks" || present != "-1";
    const std::int64_t now = sim::parse_number<std::int64_t>(present).value_or(0),
                       then = sim::parse_number<std::int64_t>(choice.value).value_or(0);
    return choice.when == FixRule::If::kLess ? now < then : now > then;
}

bool has_had_power_loss(const Candidates& found) {
    return std::ranges::any_of(found.setup.nodes, [&](const NodeSetup& node) {
        return found.run.processes().find(node.name).lost_power_at.has_value();
    });
}

/// Returns true if retention has taken records for older than the run.
bool has_deleted_by_old_timestamps(const Candidates& found) {
    return found.run.history().has<model::SegmentDeleted>({}, [](const auto& each) {
        return each->reason == model::RetentionReason::kTime &&
               each->now_ms - each->largest_timestamp_ms > sim::whole_ms(each.at.since_origin());
    });
}

/// Returns the value in force. Only the requests of a real client show some of its settings, and
/// other settings of a producer can switch idempotence off.
std::string value_in_force(const RunConfig& setup, const Choice& choice, const std::string& name) {
    if (const auto* producer =
            choice.owner == KeyOwner::kProducer ? setup.producer(name) : nullptr) {
        if (choice.key == "acks") return std::to_string(producer->acks);
        if (choice.key == "enable.idempotence")
            return producer->enable_idempotence ? "true" : "false";
    }
    const auto* consumer = choice.key == "isolation.level" ? setup.consumer(name) : nullptr;
    if (consumer) return consumer->reads_committed ? "read_committed" : "read_uncommitted";
    return setup.value_of(choice.owner, name, choice.key);
}

std::vector<std::string> owners_of(const Choice& choice, const Candidates& found) {
    if (choice.owner == KeyOwner::kBrokers) return {""};
    if (choice.owner == KeyOwner::kTopic)
        return sim::collect<std::string>(found.topics(), [](auto* each) { return each->name; });
    if (choice.owner == KeyOwner::kConsumer)
        return sim::collect<std::string>(found.consumers(), [](auto* each) { return each->name; });
    std::set<std::string> harmed;
    for (const auto& [key, harm] : found.verdict.run_impact.harms) {
        if ((choice.against & prevents::bit_of(key.impact)) && found.setup.producer(key.client))
            harmed.insert(key.client);
    }
    if (!harmed.empty() || !found.has(choice.against & ~prevents::kDuplicates))
        return {harmed.begin(), harmed.end()};
    return sim::collect<std::string>(found.setup.producers, [](auto& each) { return each.name; });
}

void add_choice(const Choice& choice, Candidates& found) {
    const std::string key(choice.key);
    const auto add = [&](const std::string& where, const std::string& present) {
        if (present.empty() || !differs(choice, present)) return;
        const bool is_for_loss = choice.against == prevents::kLoss;
        found.advise({is_for_loss ? std::string(to_string(Property::kAckedSurvives)) : "", where,
                      key,
                      present == "9223372036854775807" ? std::string(kUnlimitedValue) : present,
                      choice.value.empty() ? where : std::string(choice.value)});
    };
    if (choice.against == choice_table::kIfNamed) {
        for (const ClientError& error : found.verdict.run_impact.client_errors) {
            const KeySetting* named = sim::find_by(error.settings, key, &KeySetting::key);
            if (named && error.is_rejection) add(named->where, named->value);
        }
    }
    if (!found.has(choice.against) || (choice.needs_power_loss && !has_had_power_loss(found)))
        return;
    for (const std::string& name : owners_of(choice, found)) {
        add(name.empty() ? "brokers" : (choice.owner == KeyOwner::kTopic ? "topic " : "") + name,
            value_in_force(found.setup, choice, name));
    }
}

void add_choices_of_member(const ConsumerSetup& consumer, Candidates& found) {
    using namespace prevents;
    const MembershipSetup& member = *consumer.membership;
    const auto value_of = [&](const char* key) {
        const std::string value = found.setup.value_of(KeyOwner::kConsumer, consumer.name, key);
        return sim::parse_number<std::int64_t>(value).value_or(0);
    };
    const auto lower = [&](const char* key, std::int64_t proposed) {
        if (value_of(key) > proposed) found.advise(consumer.name, key, value_of(key), proposed);
    };
    const bool is_automatic = member.commits == CommitTime::kAutomatic;
    if (found.has(kSkips) && !found.setup.pipeline(member.group)) {
        if (member.commits == CommitTime::kBeforeProcessing)
            found.advise(
                {"", consumer.name, "commitSync()", "before processing", "after processing"});
        if (is_automatic && !member.processes_before_poll)
            found.advise({"", consumer.name, "enable.auto.commit", "true", "false"});
    }
    if (found.has(kDuplicates) && is_automatic) lower("auto.commit.interval.ms", 500);
    const sim::Duration short_poll =
        std::min(member.max_poll_interval / 2, sim::Duration::seconds(1));
    if (!found.has(kDuplicates | kNoRecovery | kReadOutage | bit_of(Impact::kLag))) return;
    const auto is_late_poll = [](const auto& each) { return each->key == "max.poll.interval.ms"; };
    if (member.longest_processing > short_poll) {
        lower("max.poll.records", std::max<std::int64_t>(short_poll / member.processing, 1));
    } else if (found.run.history().has<model::LimitReached>({.process = consumer.name},
                                                            is_late_poll)) {
        lower("max.poll.records", 10);
    }
}

void add_choices_of_applications(Candidates& found) {
    using namespace prevents;
    for (const ConsumerSetup* each : found.consumers()) {
        if (each->membership && !each->is_real) add_choices_of_member(*each, found);
    }
    for (const PipelineSetup& each : found.setup.pipelines) {
        if (!found.has(kDuplicates | kSkips | bit_of(Impact::kWrong))) break;
        const std::string where = "pipeline " + each.group;
        if (!each.offsets_in_transaction)
            found.advise({"", where, "sendOffsetsToTransaction()", "not used", "used"});
        if (!each.names_member)
            found.advise({"", where, "ConsumerGroupMetadata", "not passed", "passed"});
    }
    for (const ReaderAccount& each : found.verdict.readers) {
        if (each.starts_over && each.repeated > 0)
            found.advise({"", each.reader, "group.id", "", each.reader});
    }
    for (const ClientError& each : found.verdict.run_impact.client_errors) {
        if (each.kind == ClientErrorKind::kAborted && !found.setup.consumer(each.client))
            found.advise({"", each.client, "flush()", "not called", "called"});
    }
}

}  // namespace

void add_choices(Candidates& candidates) {
    using namespace prevents;
    for (const Choice& each : choice_table::kChoices) add_choice(each, candidates);
    add_choices_of_applications(candidates);
    const RunConfig& setup = candidates.setup;
    if (candidates.has(kLoss) && !setup.elr && !setup.has_zookeeper())
        candidates.advise("cluster", "eligible.leader.replicas.version", 0, 1);
    for (const TopicSetup* each : candidates.topics()) {
        const std::string key = "message.timestamp.type";
        if (candidates.has(kSkips) && has_deleted_by_old_timestamps(candidates))
            candidates.advise({"", "topic " + each->name, key,
                               setup.value_of(KeyOwner::kTopic, each->name, key), "LogAppendTime"});
    }
    const TopicSetup* offsets = setup.topic("__consumer_offsets");
    if (candidates.has(kDuplicates | kSkips) && offsets && offsets->flush_messages != 1 &&
        !candidates.verdict.groups.empty() && has_had_power_loss(candidates))
        candidates.advise(
            {"", "brokers", "log.flush.interval.messages", std::string(kUnlimitedValue), "1"});
}

}  // namespace assize::checkers
