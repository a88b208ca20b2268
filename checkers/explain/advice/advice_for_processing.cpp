#include <algorithm>
#include <array>

#include "checkers/core/property_table.h"
#include "checkers/explain/advice/advice_row.h"
#include "checkers/properties/group/incident.h"
#include "model/events.h"

namespace assize::checkers::advice_rules {

// The advice for transactions that took effect only in part, for records that were skipped,
// repeated or reordered, and for slow consumers.

namespace {

/// Returns false for the consumers that Assize itself adds for the final check.
bool concerns_user(const ConsumerSetup& consumer) {
    return model::role_of_process(consumer.name) != model::ProcessRole::kFinalReader;
}

bool is_violated(const Situation& run, Property property) {
    const PropertyVerdict* found = run.verdict.find(property);
    return found && found->status == Status::kViolated;
}

/// Returns true if the verdict on at-least-once delivery has a counter with the given name.
bool has_exposure(const Situation& run, const std::string& name) {
    const PropertyVerdict* delivery = run.verdict.find(Property::kAtLeastOnce);
    return delivery && delivery->exposure.contains(name);
}

/// Returns true if a group or pipeline repeated or skipped records for the given kind of cause.
bool has_group_cause(const Situation& run, CauseKind kind) {
    const auto has_it = [&](const auto& each) {
        return std::ranges::count(each.causes, to_string(kind), &GroupCause::kind) > 0;
    };
    return std::ranges::any_of(run.verdict.groups, has_it) ||
           std::ranges::any_of(run.verdict.pipelines, has_it);
}

enum class SkippedBy : bool { kOffsetReset, kCommit };

/// Returns true if the group skipped records in the given way. A record that the application left
/// out does not count, because no setting prevents that.
bool has_skipped(const Situation& run, const std::string& group, SkippedBy way) {
    const auto& groups = run.verdict.groups;
    const auto found = std::ranges::find(groups, group, &GroupSummary::group);
    return found != groups.end() && std::ranges::any_of(found->causes, [&](const GroupCause& each) {
               const bool is_reset = each.kind == to_string(CauseKind::kNoOffset) ||
                                     each.kind == to_string(CauseKind::kOutOfRange);
               return each.anomaly == GroupAnomaly::kSkipped &&
                      each.kind != to_string(CauseKind::kNotProcessed) &&
                      is_reset == (way == SkippedBy::kOffsetReset);
           });
}

// --- Transactions.

void isolation_level(Situation& run) {
    if (!is_violated(run, Property::kReadCommitted)) return;
    for (const ConsumerSetup& consumer : run.setup.consumers) {
        const auto has_read_aborted = [&](const ReaderAccount& each) {
            return each.aborted_reads > 0 &&
                   each.reader ==
                       (consumer.membership ? consumer.membership->group : consumer.name);
        };
        if (!consumer.reads_committed && std::ranges::any_of(run.verdict.readers, has_read_aborted))
            run.propose(consumer.name, "read_uncommitted", "read_committed");
    }
}

void offsets_in_transaction(Situation& run) {
    for (const PipelineSetup& each : run.setup.pipelines) {
        if (!each.offsets_in_transaction) run.propose("pipeline " + each.group, "not used", "used");
    }
}

void group_metadata(Situation& run) {
    for (const PipelineSetup& each : run.setup.pipelines) {
        if (!each.names_member) run.propose("pipeline " + each.group, "not passed", "passed");
    }
}

// --- Consumers.

void auto_offset_reset(Situation& run) {
    for (const ConsumerSetup& consumer : run.setup.consumers) {
        if (!concerns_user(consumer) || consumer.from_earliest) continue;
        const bool was_reset = consumer.membership ? has_skipped(run, consumer.membership->group,
                                                                 SkippedBy::kOffsetReset)
                                                   : has_exposure(run, "passed_by_consumers");
        if (was_reset) run.propose(consumer.name, "latest", "earliest");
    }
}

/// Proposes another time for commits, such as after processing instead of before. The proposal goes
/// to each member that has the CommitTime `commits` and whose group skipped records. Records that
/// auto.offset.reset skipped do not count, because the time of commits does not affect them.
void change_commits(Situation& run, CommitTime commits, const char* present, const char* proposed) {
    for (const ConsumerSetup& consumer : run.setup.consumers) {
        if (!consumer.membership || consumer.membership->commits != commits) continue;
        const std::string& group = consumer.membership->group;
        if (!run.setup.pipeline(group) && has_skipped(run, group, SkippedBy::kCommit))
            run.propose(consumer.name, present, proposed);
    }
}

void commit_time(Situation& run) {
    change_commits(run, CommitTime::kBeforeProcessing, "before processing", "after processing");
}

void auto_commit(Situation& run) {
    change_commits(run, CommitTime::kAutomatic, "true", "false");
}

/// Returns the members that left their group because their application took too long.
std::vector<const ConsumerSetup*> slow_members(const Situation& run) {
    const PropertyVerdict* progress = run.verdict.find(Property::kConsumersCatchUp);
    const bool is_stuck =
        progress && std::ranges::count(progress->caveats, "processing-exceeds-poll-interval",
                                       &CaveatInfo::id) > 0;
    std::vector<const ConsumerSetup*> slow;
    for (const ConsumerSetup& each : run.setup.consumers) {
        if (each.membership &&
            each.membership->longest_processing >= each.membership->max_poll_interval &&
            (is_stuck || run.has_error_by(each.name, "max.poll.records")))
            slow.push_back(&each);
    }
    return slow;
}

/// Returns the number of records that the member can process in half of max.poll.interval.ms.
std::int64_t records_in_time(const MembershipSetup& member) {
    return member.max_poll_interval / (member.processing * 2);
}

void max_poll_records(Situation& run) {
    for (const ConsumerSetup* consumer : slow_members(run)) {
        const MembershipSetup& member = *consumer->membership;
        const std::int64_t present = member.longest_processing / member.processing;
        const std::int64_t proposed = std::max<std::int64_t>(records_in_time(member), 1);
        if (proposed < present) run.propose(consumer->name, present, proposed);
    }
}

void max_poll_interval(Situation& run) {
    for (const ConsumerSetup* consumer : slow_members(run)) {
        const MembershipSetup& member = *consumer->membership;
        if (records_in_time(member) > 0) continue;
        run.propose(consumer->name, member.max_poll_interval, member.processing * 2);
    }
}

// --- Retention.

/// Returns the topics from `expired` in which records were deleted before a consumer read them.
std::vector<const TopicSetup*> read_too_late(const Situation& run,
                                             const std::set<std::string>& expired) {
    std::set<std::string> topics = run.affected.unread;
    for (const ConsumerSetup& consumer : run.setup.consumers) {
        if (!consumer.membership && has_exposure(run, "expired_for_consumers"))
            topics.insert(consumer.topics.begin(), consumer.topics.end());
    }
    std::erase_if(topics, [&](const std::string& topic) { return !expired.contains(topic); });
    return run.topics(topics);
}

void retention_ms(Situation& run) {
    constexpr std::int64_t kDefaultMs = std::int64_t{7} * 24 * 3600 * 1000;
    for (const TopicSetup* topic : read_too_late(run, run.affected.expired_by_time)) {
        if (const auto ms = topic->retention_ms)
            run.propose("topic " + topic->name, *ms, *ms < kDefaultMs ? kDefaultMs : -1);
    }
}

void retention_bytes(Situation& run) {
    for (const TopicSetup* topic : read_too_late(run, run.affected.expired_by_size)) {
        if (const auto bytes = topic->retention_bytes)
            run.propose("topic " + topic->name, *bytes, "-1");
    }
}

// --- Committed offsets.

void offsets_retention(Situation& run) {
    constexpr std::int64_t kDefaultMinutes = 10'080;
    if (!has_group_cause(run, CauseKind::kOffsetExpired)) return;
    const std::int64_t present = run.setup.cluster.offsets_retention / sim::Duration::seconds(60);
    run.propose("brokers", present, std::max(kDefaultMinutes, 2 * present));
}

void more_offsets_replicas(Situation& run) {
    const TopicSetup* topic = run.setup.topic("__consumer_offsets");
    if (!topic || topic->replication_factor >= 3 || !has_group_cause(run, CauseKind::kOffsetLost))
        return;
    run.propose("brokers", topic->replication_factor, "3");
}

void flush_offsets(Situation& run) {
    const TopicSetup* topic = run.setup.topic("__consumer_offsets");
    const auto took_offsets = [&](const Loss& loss) {
        return loss.partition.starts_with("__consumer_offsets-") && run.is_by_power_loss(loss);
    };
    if (!topic || topic->flush_messages == 1 || !has_group_cause(run, CauseKind::kOffsetLost) ||
        std::ranges::none_of(run.state.losses().losses(), took_offsets))
        return;
    run.propose("brokers", topic->flush_messages ? ValueText(*topic->flush_messages) : "unlimited",
                "1");
}

// --- Producers.

void idempotence(Situation& run) {
    for (const ProducerSetup* producer : run.producers(run.affected.repeated.producers)) {
        if (!producer->enable_idempotence) run.propose(producer->name, "false", "true");
    }
}

void acks_for_idempotence(Situation& run) {
    for (const ProducerSetup* producer : run.producers(run.affected.repeated.producers)) {
        if (!producer->enable_idempotence && producer->acks >= 0)
            run.propose(producer->name, producer->acks, "all");
    }
}

void producer_id_expiration(Situation& run) {
    constexpr std::int64_t kDefaultMs = 86'400'000;
    if (std::ranges::count(run.verdict.caveats(), "producer-id-expired", &CaveatInfo::id) == 0)
        return;
    const std::string present = run.setup.value_of(KeyOwner::kBrokers, "", run.key);
    if (present.empty() || std::atoll(present.c_str()) >= kDefaultMs) return;
    run.propose("brokers", present, kDefaultMs);
}

void max_in_flight(Situation& run) {
    if (!is_violated(run, Property::kOrderProducer)) return;
    for (const ProducerSetup& producer : run.setup.producers) {
        // Skip producers with acks=0. Their requests are complete as soon as they are sent, so
        // max.in.flight.requests.per.connection has no effect. Also skip real producers, because
        // their requests do not show the setting.
        if (!producer.enable_idempotence && producer.max_in_flight != 1 && producer.acks != 0 &&
            !producer.is_real)
            run.propose(producer.name, producer.max_in_flight, "1");
    }
}

/// Idempotence keeps the order without the cost of a single request in flight.
void idempotence_for_order(Situation& run) {
    if (!is_violated(run, Property::kOrderProducer)) return;
    for (const ProducerSetup& producer : run.setup.producers) {
        if (!producer.enable_idempotence && producer.acks == -1 && producer.max_in_flight > 1 &&
            producer.max_in_flight <= 5 && !producer.is_real)
            run.propose(producer.name, "false", "true");
    }
}

constexpr auto kProcessingRows = std::to_array<AdviceRow>({
    // --- Torn transactions, and records from aborted transactions.
    {Impact::kTorn, Property::kReadCommitted, "isolation.level", isolation_level},

    // --- Skipped records: a consumer passed over them, or they were deleted before it read them.
    {Impact::kSkipped, Property::kAtLeastOnce, "auto.offset.reset", auto_offset_reset},
    {Impact::kSkipped, Property::kAtLeastOnce, "commitSync()", commit_time},
    {Impact::kSkipped, Property::kAtLeastOnce, "enable.auto.commit", auto_commit},
    {Impact::kSkipped, kAnyProperty, "retention.ms", retention_ms},
    {Impact::kSkipped, kAnyProperty, "retention.bytes", retention_bytes},

    // --- Repeated records: they are in the log twice, or have two results.
    {Impact::kRepeated, Property::kAtMostOnce, "enable.idempotence", idempotence},
    {Impact::kRepeated, Property::kAtMostOnce, "acks", acks_for_idempotence},
    {Impact::kRepeated, Property::kExactlyOnce, "sendOffsetsToTransaction()",
     offsets_in_transaction},
    {Impact::kRepeated, Property::kExactlyOnce, "ConsumerGroupMetadata", group_metadata},
    {Impact::kRepeated, kAnyProperty, "max.poll.records", max_poll_records},
    {Impact::kRepeated, kAnyProperty, "max.poll.interval.ms", max_poll_interval},
    {Impact::kRepeated, kAnyProperty, "offsets.retention.minutes", offsets_retention},
    {Impact::kRepeated, kAnyProperty, "offsets.topic.replication.factor", more_offsets_replicas},
    {Impact::kRepeated, kAnyProperty, "log.flush.interval.messages", flush_offsets},
    {Impact::kRepeated, Property::kAtMostOnce, "producer.id.expiration.ms", producer_id_expiration},

    // --- Reordered.
    {Impact::kReordered, Property::kOrderProducer, "enable.idempotence", idempotence_for_order},
    {Impact::kReordered, Property::kOrderProducer, "max.in.flight.requests.per.connection",
     max_in_flight},

    // --- Stuck.
    {Impact::kStuck, Property::kConsumersCatchUp, "max.poll.records", max_poll_records},
    {Impact::kStuck, Property::kConsumersCatchUp, "max.poll.interval.ms", max_poll_interval},
});

}  // namespace

std::span<const AdviceRow> processing_rows() {
    return kProcessingRows;
}

}  // namespace assize::checkers::advice_rules
