#include "checkers/explain/impact/impact_totals.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <initializer_list>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/properties/delivery/missing_batches.h"
#include "checkers/properties/rejections.h"
#include "checkers/properties/unchecked_records.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

std::int64_t exposure_of(const PropertyVerdict& verdict, std::string_view name) {
    return sim::value_or(verdict.exposure, std::string(name), 0);
}

std::int64_t exposure_of(const Verdict& verdict, Property property, std::string_view name) {
    const PropertyVerdict* found = verdict.find(property);
    return found ? exposure_of(*found, name) : 0;
}

/// Returns the number of violations of a guarantee, or 0 if the guarantee is not violated.
std::int64_t violations_of(const Verdict& verdict, Property property) {
    const PropertyVerdict* found = verdict.find(property);
    return found && found->has_violation() ? found->cases : 0;
}

/// Returns the skipped records in the accounts of one reader, or of all readers of a kind. The
/// guarantees can have another count: they include records that were not acknowledged, and they
/// exclude skips about which Kafka promises nothing. The larger count is the impact.
std::int64_t skipped_in_accounts(const Verdict& verdict, ReaderKind kind,
                                 std::string_view reader = {}) {
    std::int64_t skipped = 0;
    for (const ReaderAccount& each : verdict.readers) {
        if (each.kind == kind && !each.is_real && (reader.empty() || each.reader == reader))
            skipped += each[RecordClass::kSkipped];
    }
    return skipped;
}

/// Returns the number of records that were skipped by consumers without a group.
std::int64_t skipped_by_consumers(const Verdict& verdict) {
    return std::max({exposure_of(verdict, Property::kAtLeastOnce, "passed_by_consumers"),
                     violations_of(verdict, Property::kNoSkip),
                     skipped_in_accounts(verdict, ReaderKind::kConsumer)});
}

std::int64_t skipped_by(const GroupSummary& group, const Verdict& verdict) {
    return std::max(group.skipped, skipped_in_accounts(verdict, ReaderKind::kGroup, group.group));
}

std::int64_t skipped_by(const PipelineSummary& pipeline, const Verdict& verdict) {
    return std::max(pipeline.lost,
                    skipped_in_accounts(verdict, ReaderKind::kPipeline, pipeline.group));
}

ImpactTotal missed_by(const ReaderAccount& reader, std::int64_t records, const std::string& why) {
    using enum RecordClass;
    return {.impact = Impact::kSkipped,
            .records = records,
            .of = reader.acknowledged - reader[kBeforeStart] - reader[kAborted],
            .what = fmt::format("records that {} had to process", name_of_reader(reader)),
            .sentence = why};
}

/// Returns the skips of share groups and of real groups, which have no GroupSummary. A real
/// consumer without a group may seek wherever it likes.
std::vector<ImpactTotal> skips_of_other_groups(const Verdict& verdict) {
    std::vector<ReaderAccount> certain = verdict.readers;
    for (ReaderAccount& group : certain) {
        // A client whose group is not known may have fetched the records for the group.
        const auto may_be_member = [&](const ReaderAccount& each) {
            return each.is_real && each.kind == ReaderKind::kConsumer && each.topic == group.topic;
        };
        if (group.is_real && std::ranges::any_of(verdict.readers, may_be_member))
            group[RecordClass::kSkipped] = 0;
    }
    std::map<std::string, ImpactTotal> by_group;
    for (const ReaderAccount& each : sum_over_topics(certain)) {
        if (each.kind != (each.is_real ? ReaderKind::kGroup : ReaderKind::kShareGroup)) continue;
        by_group[each.reader] =
            missed_by(each, each[RecordClass::kSkipped],
                      name_of_reader(each) + " moved past these records without processing them");
    }
    for (const ClientWarning& each :
         verdict.clients ? verdict.clients->warnings : std::vector<ClientWarning>()) {
        ImpactTotal& total =
            by_group.try_emplace(each.group, missed_by({.reader = each.group}, 0, ""))
                .first->second;
        if (each.records < total.records) continue;
        total.records = each.records;
        total.sentence = each.text;
    }
    for (auto& [group, total] : by_group) total.group = group;
    return sim::collect<ImpactTotal>(by_group, [](const auto& each) { return each.second; });
}

/// A liveness guarantee, and the kind of item that it checks, such as sends or partitions.
struct Progress {
    Property property;
    /// The verdict's counter for the total number of checked items, such as sends or partitions.
    std::string_view exposure;
    std::string_view what;
};
constexpr auto kProgress = std::to_array<Progress>({
    {Property::kSendsEnd, "ended", "sends"},
    {Property::kClusterRecovers, "partitions", "partitions"},
    {Property::kConsumersCatchUp, "positions", "partitions of consumers"},
    {Property::kTransactionsClose, "opened_in_partitions", "transactions in partitions"},
    {Property::kGroupStabilises, "groups", "consumer groups"},
});

class ImpactSearch {
public:
    ImpactSearch(const RunImpact& run_impact, const Verdict& verdict)
        : run_impact_(run_impact), verdict_(verdict) {}

    std::vector<ImpactTotal> search() {
        find_lost();
        find_torn();
        find_skipped();
        find_repeated();
        find_reordered();
        for (const GroupSummary& group : verdict_.groups) find_in(group);
        for (const PipelineSummary& pipeline : verdict_.pipelines) find_in(pipeline);
        find_repeated_reads();
        for (const Progress& progress : kProgress) find_stuck(progress);
        return std::move(impacts_);
    }

private:
    void add(ImpactTotal impact) {
        if (impact.records == 0) return;
        impact.of = std::max(impact.of, impact.records);
        impacts_.push_back(std::move(impact));
    }

    /// Returns the name of the first guarantee in `properties` whose verdict describes a violation
    /// that is not specific to a group or pipeline. Returns an empty string if there is none.
    std::string explained_by(std::initializer_list<Property> properties) const {
        for (const Property property : properties) {
            const PropertyVerdict* found = verdict_.find(property);
            if (!found || !found->has_violation()) continue;
            if (found->group.empty()) return found->name;
        }
        return {};
    }

    void find_lost() {
        add({.impact = Impact::kLost,
             .records = run_impact_.lost,
             .of = run_impact_.acknowledged,
             .what = "acknowledged records",
             .property = explained_by(
                 {Property::kAckedSurvives, Property::kAtLeastOnce, Property::kExactlyOnce}),
             .sentence = "the records were acknowledged, but no log contains them"});
    }

    void find_torn() {
        const std::int64_t broken = violations_of(verdict_, Property::kAtomicity);
        const bool are_aborted =
            broken == exposure_of(verdict_, Property::kAtomicity, "aborted_but_read");
        add({.impact = Impact::kTorn,
             .records = broken,
             .of = are_aborted ? broken + exposure_of(verdict_, Property::kAtomicity, "aborted")
                               : exposure_of(verdict_, Property::kAtomicity, "transactions"),
             .what = are_aborted ? "aborted transactions" : "transactions",
             .property = std::string(to_string(Property::kAtomicity)),
             .unit = are_aborted ? ImpactUnit::kAbortedTransactions : ImpactUnit::kOther});
        const PropertyVerdict* isolation = verdict_.find(Property::kReadCommitted);
        if (!isolation || !isolation->has_violation()) return;
        // With read_uncommitted, it is normal to read a record before it is committed. In that
        // case, count only the records whose transaction was aborted.
        const bool is_guaranteed = isolation->guaranteed == Guaranteed::kYes || isolation->caveat;
        add({.impact = Impact::kTorn,
             .records = is_guaranteed ? isolation->cases : exposure_of(*isolation, "aborted"),
             .of = exposure_of(*isolation, "delivered"),
             .what = is_guaranteed ? "records that consumers got, from aborted or open transactions"
                                   : "records that consumers got, from aborted transactions",
             .property = isolation->name});
    }

    void find_skipped() {
        std::int64_t due = 0;
        for (const ReaderAccount& each : verdict_.readers) {
            using enum RecordClass;
            if (each.kind == ReaderKind::kConsumer && !each.is_real)
                due += each[kProcessed] + each[kSkipped] + each[kPending];
        }
        add({.impact = Impact::kSkipped,
             .records = skipped_by_consumers(verdict_),
             .of = std::max(due, exposure_of(verdict_, Property::kAtLeastOnce, "for_consumers")),
             .what = "records that consumers had to read",
             .property = explained_by({Property::kNoSkip, Property::kAtLeastOnce}),
             .sentence = "consumers moved past these records without receiving them"});
        for (ImpactTotal& each : skips_of_other_groups(verdict_)) add(std::move(each));
        for (const ReaderAccount& each : sum_over_topics(verdict_.readers)) {
            const std::string rest =
                fmt::format(" deleted them before {} read them", name_of_reader(each));
            add(missed_by(each, each.expired, "retention" + rest));
            add(missed_by(each, each.removed, "an operator" + rest));
        }
    }

    void find_repeated() {
        add({.impact = Impact::kRepeated,
             .records = run_impact_.repeated,
             .of = run_impact_.sent,
             .what = "records sent",
             .property = explained_by({Property::kAtMostOnce, Property::kExactlyOnce}),
             .sentence = "the records are in the log more than once"});
        add({.impact = Impact::kRepeated,
             .records = exposure_of(verdict_, Property::kAtMostOnce, "written_twice_for_that"),
             .of = exposure_of(verdict_, Property::kAtMostOnce, "sent_again_by_application"),
             .what = "records that the application sent again",
             .sentence = "a send that had failed was written nevertheless. For Kafka, each call of "
                         "send() is a new record, even with enable.idempotence=true"});
    }

    /// Adds the duplicates that no guarantee covers. For example, a consumer without a group reads
    /// its partitions again after a restart.
    void find_repeated_reads() {
        if (sim::find_by(impacts_, Impact::kRepeated, &ImpactTotal::impact)) return;
        for (const ReaderAccount& each : sum_over_topics(verdict_.readers)) {
            add({.impact = Impact::kRepeated,
                 .records = each.repeated,
                 .of = each[RecordClass::kProcessed],
                 .what = fmt::format("records that {} processed", name_of_reader(each)),
                 .sentence = name_of_reader(each) +
                             (each.starts_over ? " has no group that stores its offsets, so it "
                                                 "began at the earliest offset after its restart"
                                               : " received these records more than once")});
        }
    }

    void find_reordered() {
        const std::int64_t delivered =
            exposure_of(verdict_, Property::kOrderPartition, "delivered");
        const auto add_order = [&](Property property, std::int64_t of, std::string_view what) {
            add({.impact = Impact::kReordered,
                 .records = violations_of(verdict_, property),
                 .of = of,
                 .what = std::string(what),
                 .property = std::string(to_string(property))});
        };
        const bool by_producer = violations_of(verdict_, Property::kOrderProducer) > 0;
        add_order(by_producer ? Property::kOrderProducer : Property::kOrderKey, run_impact_.sent,
                  "records sent");
        add_order(Property::kOrderPartition, delivered, "records delivered");
        add({.impact = Impact::kReordered,
             .records = exposure_of(verdict_, Property::kOrderKey, "overtaken_in_new_partition"),
             .of = run_impact_.sent,
             .what = "records sent",
             .sentence = "the number of partitions changed, so keys moved to other partitions, and "
                         "their new records were read before their old ones. Kafka keeps the order "
                         "only within a partition"});
        // When a record is lost, readers can see different records at its offset. That is only a
        // consequence of the loss, so do not report it as a reordering.
        if (run_impact_.lost == 0)
            add_order(Property::kOffsetStable, delivered, "records delivered");
    }

    void find_in(const GroupSummary& group) {
        const std::int64_t skipped = skipped_by(group, verdict_);
        const std::int64_t all =
            group.processed_once + group.repeated + skipped + group.never_seen + group.behind;
        const std::string what = fmt::format("records that group {} had to process", group.group);
        const std::string& name = group.group;
        add_incidents(Impact::kSkipped, skipped, all, what, name, Property::kAtLeastOnce,
                      group.causes);
        add_incidents(Impact::kRepeated, group.repeated, all, what, name, Property::kAtMostOnce,
                      group.causes);
    }

    void find_in(const PipelineSummary& pipeline) {
        const std::int64_t skipped = skipped_by(pipeline, verdict_);
        const std::int64_t all =
            pipeline.processed_once + pipeline.repeated + skipped + pipeline.behind;
        const std::string what = fmt::format("inputs of pipeline {}", pipeline.group);
        const std::string& name = pipeline.group;
        add_incidents(Impact::kSkipped, skipped, all, what, name, Property::kExactlyOnce,
                      pipeline.causes);
        add_incidents(Impact::kRepeated, pipeline.repeated, all, what, name, Property::kExactlyOnce,
                      pipeline.causes);
        // Wrong results are only a consequence of lost or repeated records, so do not report both.
        if (pipeline.lost + pipeline.repeated > 0) return;
        add_incidents(Impact::kWrong, pipeline.wrong_folds, all,
                      fmt::format("results of pipeline {}", pipeline.group), name,
                      Property::kExactlyOnce, {});
    }

    /// Adds an impact for the group or pipeline `name`. If the verdict on `property` is about this
    /// group or pipeline, the impact refers to that verdict. The impact's sentence is taken from
    /// the first matching entry of `causes`.
    void add_incidents(Impact impact, std::int64_t records, std::int64_t of,
                       const std::string& what, std::string_view name, Property property,
                       const std::vector<GroupCause>& causes) {
        ImpactTotal found{impact, records, of, what};
        found.group = name;
        const PropertyVerdict* verdict = verdict_.find(property);
        const bool is_described = verdict && verdict->has_violation() && verdict->group == name;
        if (is_described) found.property = verdict->name;
        const GroupAnomaly anomaly =
            impact == Impact::kSkipped ? GroupAnomaly::kSkipped : GroupAnomaly::kRepeated;
        const auto cause = std::ranges::find(causes, anomaly, &GroupCause::anomaly);
        if (impact == Impact::kSkipped)
            found.sentence =
                fmt::format("group {} moved past these records without processing them", name);
        if (cause != causes.end()) found.sentence = cause->cause;
        add(std::move(found));
    }

    /// Adds an impact for the items, such as sends or partitions, that are stuck. They count even
    /// if Kafka does not guarantee recovery in this run.
    void find_stuck(const Progress& progress) {
        const PropertyVerdict* found = verdict_.find(progress.property);
        if (!found) return;
        const bool is_not_guaranteed =
            found->status == Status::kUndecided && found->guaranteed == Guaranteed::kNo;
        if (!found->has_violation() && !is_not_guaranteed) return;
        std::string what(progress.what);
        if (!found->group.empty())
            what += fmt::format(" ({}group {})", found->cases > 1 ? "first: " : "", found->group);
        add({.impact = Impact::kStuck,
             .records = found->cases,
             .of = exposure_of(*found, progress.exposure),
             .what = std::move(what),
             .property = found->name});
    }

    const RunImpact& run_impact_;
    const Verdict& verdict_;
    std::vector<ImpactTotal> impacts_;
};

using state::kNoEvent;
using state::kNoNumber;
using state::OffsetFate;
using state::OffsetRow;

/// Returns the text for DeletedUnread::limit.
std::string_view limit_of(state::WrittenBatches::DeletedBy by) {
    switch (by) {
        case state::WrittenBatches::DeletedBy::kRetentionMs: return "retention.ms";
        case state::WrittenBatches::DeletedBy::kRetentionBytes: return "retention.bytes";
        case state::WrittenBatches::DeletedBy::kDeleteRecords: return "DeleteRecords";
        case state::WrittenBatches::DeletedBy::kTopicDeletion: return "topic deletion";
    }
    return "?";
}

/// Returns true if the record was readable, but no consumer read it. The final read does not count.
bool is_unread(const state::Ledger& ledger, const OffsetRow& row) {
    if (row.written == kNoNumber || row.was_consumed || row.compacted_elsewhere) return false;
    if (row.seen == kNoEvent && row.fate != OffsetFate::kDeleted) return false;
    const state::WrittenBatch& batch = ledger.logs().written()[row.written];
    return batch.by_client && batch.committed != kNoEvent &&
           ledger.logs().fate_of(batch) != state::TransactionFate::kAborted;
}

using state::Ledger;
using state::Send;

/// Counts the non-transactional sends that failed with `error` before the first fault. A send was
/// not rejected if it only waited in vain for a topic that was created later.
std::int64_t rejected_sends(const OutageEvidence& evidence, const ClientError& error) {
    const Ledger& ledger = evidence.run.ledger();
    const sim::Instant created =
        evidence.outages.last_absence(error.topic + "-0", sim::Instant::origin()).to;
    const auto& sends = ledger.sends().of(ledger.sends().find_producer(error.client));
    return std::ranges::count_if(sends, [&](const Send& send) {
        const bool was_early =
            evidence.times.of(send.ended) < created && created != sim::Instant::never();
        if (was_early && error.error == "REQUEST_TIMED_OUT") return false;
        return send.transaction == kNoNumber && send.error != kNoNumber &&
               evidence.faults.is_before_faults(send.ended) &&
               ledger.word(send.error) == error.error && ledger.word(send.topic) == error.topic;
    });
}

std::string reported_in_words(const ClientError& error) {
    return error.client + " got the error " + error.error + (error.cause.empty() ? "" : ": ") +
           error.cause;
}

}  // namespace

void count_by_verdict(RunImpact& run_impact, const Verdict& verdict) {
    // The verdict can have a higher count of lost records, because it includes the records that
    // were deleted too early.
    run_impact.lost += exposure_of(verdict, Property::kAckedSurvives, "lost_without_offset");
    run_impact.lost = std::max(
        run_impact.lost, violations_of(verdict, Property::kAckedSurvives) -
                             exposure_of(verdict, Property::kAckedSurvives, "at_another_offset"));
    run_impact.deleted = exposure_of(verdict, Property::kAckedSurvives, "deleted") +
                         exposure_of(verdict, Property::kAckedSurvives, "also_deleted");
    run_impact.skipped = skipped_by_consumers(verdict);
    for (const GroupSummary& group : verdict.groups)
        run_impact.skipped += skipped_by(group, verdict);
    for (const PipelineSummary& pipeline : verdict.pipelines)
        run_impact.skipped += skipped_by(pipeline, verdict);
    for (const ImpactTotal& each : skips_of_other_groups(verdict))
        run_impact.skipped += each.records;
    // Take the maximum, because a record that is reordered within its key is also reordered within
    // its partition.
    run_impact.reordered = std::max(violations_of(verdict, Property::kOrderProducer),
                                    violations_of(verdict, Property::kOrderKey)) +
                           violations_of(verdict, Property::kOrderPartition);
    if (run_impact.lost == 0)
        run_impact.reordered += violations_of(verdict, Property::kOffsetStable);
}

std::vector<ImpactTotal> impacts_of(const RunImpact& run_impact, const Verdict& verdict) {
    return ImpactSearch(run_impact, verdict).search();
}

void sort_worst_first(std::vector<ImpactTotal>& impacts) {
    sim::stable_sort(impacts, [](const ImpactTotal& a, const ImpactTotal& b) {
        return std::tie(a.impact, b.records) < std::tie(b.impact, a.records);
    });
}

std::vector<DeletedUnread> find_deleted_unread(const state::Ledger& ledger) {
    std::map<state::WrittenBatches::DeletedBy, std::int64_t> records;
    const state::RecordIndex& record_index = ledger.record_index();
    const auto& logs = ledger.logs().partitions();
    for (std::uint32_t i = 0; i < record_index.partitions() && i < logs.size(); ++i) {
        if (logs[i].deletions.empty()) continue;
        const bool has_consumer = std::ranges::any_of(
            ledger.read_spans().all(),
            [&](const auto& span) { return span.partition == i && !span.is_final(); });
        record_index.offsets(i).for_each([&](std::int64_t offset, const OffsetRow& row) {
            if (!is_unread(ledger, row) || (row.seen != kNoEvent && !has_consumer)) return;
            if (const state::WrittenBatches::Deletion* deletion = logs[i].deletion_of(offset)) {
                records[deletion->by] += 1;
            }
        });
    }
    std::vector<DeletedUnread> all;
    for (const auto& [by, count] : records) {
        all.push_back({.limit = std::string(limit_of(by)), .records = count});
    }
    return all;
}

std::vector<ImpactTotal> find_rejections(const OutageEvidence& evidence,
                                         const RunImpact& run_impact) {
    // The errors of consumers are stored under the empty key.
    std::map<std::string_view, ImpactTotal> by_error;
    std::set<std::string_view> consumers;
    const auto add = [&](std::string_view key, ImpactTotal total) {
        const auto [known, is_new] = by_error.try_emplace(key, total);
        if (!is_new) known->second.records += total.records;
    };
    std::set<std::tuple<std::string_view, std::string_view, std::string_view>> counted;
    const auto all_consumers = std::ranges::count_if(
        evidence.run.setup().consumers,
        [](const ConsumerSetup& each) { return each.name != kCommittedReader; });
    for (const ClientError& error : run_impact.client_errors) {
        if (error.call == "send") {
            // The same error can have several entries, one for each cause. rejected_sends() counts
            // the sends of all these entries, so use only the first entry, which is the earliest.
            if (!error.is_rejection &&
                !counted.emplace(error.client, error.error, error.topic).second)
                continue;
            const std::int64_t records =
                error.is_rejection ? error.times : rejected_sends(evidence, error);
            if (records == 0) continue;
            add(error.error, {Impact::kRefused, records, run_impact.sent, "records sent", "",
                              reported_in_words(error)});
        } else if (error.is_rejection && error.call == "poll" &&
                   consumers.insert(error.client).second) {
            add("", {Impact::kRefused, 1, all_consumers, "consumers", "", reported_in_words(error),
                     "", ImpactUnit::kConsumers});
        }
    }
    std::vector<ImpactTotal> impacts;
    for (auto& [error, total] : by_error) impacts.push_back(std::move(total));
    return impacts;
}

std::optional<ImpactTotal> find_rejected_producers(const RunState& run) {
    ImpactTotal impact{.impact = Impact::kRefused,
                       .records = 0,
                       .of = std::ssize(run.setup().producers),
                       .what = "producers"};
    for (const ProducerSetup& producer : run.setup().producers) {
        auto why = why_producer_is_rejected(producer, run);
        if (why && ++impact.records == 1) impact.sentence = std::move(*why);
    }
    return impact.records > 0 ? std::optional(impact) : std::nullopt;
}

std::vector<ImpactTotal> find_access_impacts(const Verdict& verdict, const RunState& run) {
    std::vector<ImpactTotal> impacts;
    for (const auto& [property, what] : {std::pair(Property::kAuthenticated, "logins"),
                                         std::pair(Property::kAuthorized, "decisions")}) {
        const PropertyVerdict* found = verdict.find(property);
        if (found && found->has_violation() && found->guaranteed == Guaranteed::kNo &&
            !found->caveat)
            impacts.push_back(
                {Impact::kStale, found->cases, exposure_of(*found, what), what, found->name, ""});
    }
    // Add one total for all rejected logins and requests. RunImpact::refusals lists their reasons.
    if (const std::int64_t rejected = run.access_rejections().count(); rejected > 0) {
        const std::int64_t all = exposure_of(verdict, Property::kAuthenticated, "connections") +
                                 exposure_of(verdict, Property::kAuthorized, "decisions");
        impacts.push_back({Impact::kRefused, rejected, std::max(all, rejected),
                           "connections and requests", "", ""});
    }
    return impacts;
}

std::vector<TopicImpact> topic_impacts(const RunState& run,
                                       const std::vector<GroupDelivery::Part>& parts,
                                       const std::vector<Findings>& findings,
                                       const std::vector<ReaderAccount>& readers) {
    const state::Ledger& ledger = run.ledger();
    std::map<std::string_view, TopicImpact> topics;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        const auto& sends = ledger.sends().of(producer);
        for (std::uint32_t number = 0; number < sends.size(); ++number) {
            if (!sends[number].invoked_at_all()) continue;
            const std::string& topic = ledger.word(sends[number].topic);
            if (ledger.record_index().is_lost({producer, number}) &&
                !may_survive_unread({producer, number}, run) &&
                !may_have_unseen_tombstone({producer, number}, run))
                topics[topic].lost += 1;
            if (ledger.record_index().is_duplicated({producer, number}))
                topics[topic].repeated_in_log += 1;
        }
    }
    std::map<std::string, std::map<Property, std::int64_t>> violations;
    for (const Findings& each : findings) {
        each.for_each_violation([&](const Violation& violation) {
            // The other violations of at-least-once are losses and skips by groups, which are
            // counted separately.
            if (each.property == Property::kAtLeastOnce && violation.anomaly != Anomaly::kPollSkip)
                return;
            if (violation.scope.partition.empty()) return;
            violations[std::string(topic_of(violation.scope.partition))][each.property] +=
                violation.cases;
        });
    }
    for (auto& [name, cases] : violations) {
        TopicImpact& topic = topics[name];
        topic.lost = std::max(topic.lost, cases[Property::kAckedSurvives]);
        topic.skipped = std::max(cases[Property::kAtLeastOnce], cases[Property::kNoSkip]);
        topic.reordered = std::max(cases[Property::kOrderProducer], cases[Property::kOrderKey]) +
                          cases[Property::kOrderPartition] +
                          (topic.lost == 0 ? cases[Property::kOffsetStable] : 0);
    }
    for (const GroupDelivery::Part& part : parts) {
        TopicImpact& topic = topics[topic_of(part.partition)];
        topic.processed_twice += part.repeats.repeated;
        topic.skipped += part.skips.skipped;
    }
    std::map<std::string_view, std::int64_t> skipped;
    for (const ReaderAccount& each : readers)
        skipped[each.topic] += each.is_real ? 0 : each[RecordClass::kSkipped];
    for (const auto& [name, records] : skipped)
        topics[name].skipped = std::max(topics[name].skipped, records);
    std::vector<TopicImpact> affected;
    for (auto& [name, topic] : topics) {
        topic.topic = name;
        const std::int64_t records = topic.lost + topic.repeated_in_log + topic.processed_twice +
                                     topic.reordered + topic.skipped;
        if (records > 0) affected.push_back(std::move(topic));
    }
    return affected;
}

}  // namespace assize::checkers
