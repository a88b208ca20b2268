#include "checkers/share/share_groups.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/explain/accounts/record_classes.h"
#include "sim/containers.h"

namespace assize::checkers::share {

namespace {

/// Collects the cases of one guarantee.
struct Cases {
    Cases(Property property, Anomaly kind, const ShareGroupHistory& history)
        : findings{.property = property,
                   .guarantee = history.has_lost_data
                                    ? not_guaranteed("the cluster has lost acknowledged records")
                                    : guaranteed("KIP-932")},
          anomaly(kind) {}

    void count_check() {
        findings.exposure["records_checked"] += 1;
        findings.was_tested = true;
    }
    /// Requires: The last step of the witness shows the violation.
    Violation& add(const std::string& group, const Position& position, std::string_view what,
                   const std::vector<WitnessStep>& witness, bool is_certain = true) {
        const auto& [partition, offset] = position;
        PropertyVerdict description;
        description.summary =
            fmt::format("in share group {}, offset {} of {} {}", group, offset, partition, what);
        description.expected = find_property(to_string(findings.property))->meaning;
        description.observed = what;
        description.subjects = {{"records", partition, offset, offset + 1}};
        description.witness = witness;
        findings.reports_doubts_first |= !is_certain;
        return (is_certain ? findings.violations : findings.doubts)
            .emplace_back(Violation{
                .anomaly = anomaly,
                .scope = {.partition = partition, .offsets = Range::of(offset), .group = group},
                .at = witness.back().event,
                .describe = describe_as(std::move(description)),
                .guarantee = findings.guarantee});
    }

    Findings findings;
    Anomaly anomaly;
};

bool finishes(const ShareDelivery& delivery) {
    return delivery.type && delivery.type != Acknowledgement::kRelease;
}

bool is_hidden(const Position& position, const Group& group, const ShareGroupHistory& history) {
    return group.reads_committed && history.committed && history.log.contains(position) &&
           !history.committed->contains(position);
}

/// The deliveries of one group, by record.
struct Outcomes {
    Outcomes(const Group& of, const ShareGroupHistory& in) : group(of), history(in) {
        for (const ShareDelivery& each : group.deliveries) {
            last[each.position] = &each;
            if (finishes(each)) finished[each.position] += 1;
            if (each.count >= group.delivery_limit) used_up.insert(each.position);
            if (each.confirmed) stored.insert(each.position);
        }
    }

    /// Returns true if Kafka must deliver the record.
    bool is_owed(const Position& position) const {
        return group.starts_at_earliest ||
               position.second >= sim::value_or(stored, position.first, INT64_MAX);
    }
    /// Returns the class of a record that the final read has returned.
    RecordClass class_of(const Position& position) const {
        using enum RecordClass;
        if (finished.contains(position)) return kProcessed;
        if (is_hidden(position, group, history)) return kAborted;
        if (used_up.contains(position)) return kSkipped;
        if (is_owed(position)) return kPending;
        if (!group.began && !last.contains(position)) return kUnchecked;
        return last.contains(position) || group.began < history.log.at(position).sent
                   ? kSkipped
                   : kBeforeStart;
    }

    const Group& group;
    const ShareGroupHistory& history;
    std::map<Position, const ShareDelivery*> last;
    std::map<Position, std::int64_t> finished;  // How often a member accepted or rejected it.
    std::set<Position> used_up;                 // The records that have reached the delivery limit.
    /// Kafka stores the start of a group only with the state of a record. These are the offsets
    /// from which that has certainly happened.
    std::map<std::string, std::int64_t> stored;
};

void check_finishing(const std::string& name, const Outcomes& outcomes, Cases& cases) {
    using enum RecordClass;
    for (const auto& [position, record] : outcomes.history.log) {
        if (!outcomes.group.topics.contains(topic_of(position.first))) continue;
        const RecordClass found = outcomes.class_of(position);
        if (found != kProcessed && found != kSkipped && found != kPending) continue;
        cases.count_check();
        if (found == kProcessed || outcomes.used_up.contains(position)) continue;
        // A fault can use up a delivery that no application sees.
        const ShareDelivery* seen = sim::value_or(outcomes.last, position, nullptr);
        const sim::EventId since = seen ? seen->event : record.sent;
        const auto faults = std::ranges::count_if(outcomes.history.fault_ends,
                                                  [&](auto end) { return end > since; });
        const bool may_be_used_up =
            found == kPending && (seen ? seen->count : 0) + faults >= outcomes.group.delivery_limit;
        const bool may_be_deleted =
            found == kPending &&
            position.second < sim::value_or(outcomes.history.deletable_below, position.first, 0);
        std::string what =
            seen ? "was not finished, and was not delivered again" : "was never delivered";
        if (may_be_used_up) {
            what += ", but faults may have used up its deliveries";
        } else if (may_be_deleted) {
            what += ", but it may have been deleted after the final read";
        }
        Violation& added = cases.add(name, position, what,
                                     {{record.sent, "sent"},
                                      {since, "delivered"},
                                      {seen ? seen->confirmed.value_or(since) : since, "released"},
                                      {record.read, "violated here"}},
                                     !may_be_used_up && !may_be_deleted);
        if (found == kPending) continue;
        added.guarantee = not_guaranteed(
            "unless share.auto.offset.reset=earliest is set, a group chooses its start again until "
            "it has acknowledged a record");
    }
}

void add_to_account(state::SendRef send, const Outcomes& outcomes, const RunState& run,
                    const MissingRecords& without_offsets, ReaderAccount& account) {
    const auto position_of = [&](const state::RecordLocation& copy) {
        return Position(run.ledger().partition_name(copy.partition), copy.offset);
    };
    const auto& committed = outcomes.history.committed;
    std::int64_t times = 0;
    bool is_aborted = false;
    const state::WrittenBatches::Deletion* deletion = nullptr;
    const RecordClass unprocessed =
        class_by_copies(send, run, without_offsets, [&](const state::RecordLocation& copy) {
            const Position position = position_of(copy);
            if (copy.deleted)
                deletion = run.ledger().logs().at(copy.partition).deletion_of(copy.offset);
            times += sim::value_or(outcomes.finished, position, 0);
            if (!outcomes.history.log.contains(position))
                return copy.deleted ? RecordClass::kDeleted : RecordClass::kUnchecked;
            is_aborted |= committed && !committed->contains(position);
            return outcomes.class_of(position);
        });
    account.acknowledged += 1;
    account[times > 0 ? RecordClass::kProcessed : unprocessed] += 1;
    if (times == 0 && unprocessed == RecordClass::kDeleted && deletion &&
        outcomes.group.began < deletion->event)
        (deletion->is_by_retention() ? account.expired : account.removed) += 1;
    account.repeated += times > 1;
    account.aborted_reads += times > 0 && is_aborted;
}

}  // namespace

std::vector<Findings> check(const ShareGroupHistory& history) {
    Cases limit(Property::kShareDeliveryLimit, Anomaly::kRepeatedProcessing, history);
    Cases finishing(Property::kShareFinishes, Anomaly::kSkippedProcessing, history);
    Cases again(Property::kShareNoRedelivery, Anomaly::kRepeatedProcessing, history);
    Cases aborted(Property::kShareReadCommitted, Anomaly::kAbortedRead, history);
    for (const auto& [name, group] : history.groups) {
        check_finishing(name, Outcomes(group, history), finishing);
        std::map<Position, const ShareDelivery*> finished;
        for (const ShareDelivery& each : group.deliveries) {
            const WitnessStep here{each.event, "violated here"};
            limit.count_check();
            if (each.count < 1 || each.count > group.delivery_limit) {
                limit.add(name, each.position,
                          fmt::format("had the delivery count {}, with a limit of {}", each.count,
                                      group.delivery_limit),
                          {here});
            }
            // A lower count shows an older delivery that reached its application late.
            const ShareDelivery* earlier = sim::value_or(finished, each.position, nullptr);
            if (earlier && *earlier->confirmed < each.event && each.count >= earlier->count) {
                again.add(name, each.position,
                          fmt::format("was delivered again after it had been {}ed",
                                      to_string(*earlier->type)),
                          {{earlier->event, "delivered"}, {*earlier->confirmed, "finished"}, here});
            }
            if (finishes(each) && each.confirmed && finished.emplace(each.position, &each).second)
                again.count_check();
            if (group.reads_committed && history.committed) aborted.count_check();
            if (is_hidden(each.position, group, history))
                aborted.add(name, each.position,
                            "was delivered, although its transaction did not commit", {here});
        }
    }
    return {limit.findings, finishing.findings, again.findings, aborted.findings};
}

std::vector<ReaderAccount> accounts_of(const ShareGroupHistory& history, const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    const MissingRecords without_offsets = judge_without_offsets(run);
    std::vector<ReaderAccount> all;
    for (const auto& [name, group] : history.groups) {
        const Outcomes outcomes(group, history);
        for (const std::string& topic : group.topics) {
            all.push_back({ReaderKind::kShareGroup, name, topic});
            ledger.sends().for_each([&](state::SendRef ref) {
                const state::Send send = ledger.sends().at(ref);
                if (send.ok() && send.invoked_at_all() && ledger.word(send.topic) == topic)
                    add_to_account(ref, outcomes, run, without_offsets, all.back());
            });
        }
    }
    return all;
}

bool is_complete(const ShareGroupHistory& history) {
    return std::ranges::all_of(history.groups, [&](const auto& entry) {
        const Outcomes outcomes(entry.second, history);
        return entry.second.began && std::ranges::none_of(history.log, [&](const auto& each) {
                   return entry.second.topics.contains(topic_of(each.first.first)) &&
                          outcomes.class_of(each.first) == RecordClass::kPending;
               });
    });
}

}  // namespace assize::checkers::share
