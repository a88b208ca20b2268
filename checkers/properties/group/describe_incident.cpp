#include "checkers/properties/group/describe_incident.h"

#include <fmt/format.h>

#include <string_view>

#include "checkers/core/witness.h"

namespace assize::checkers {

using state::Ledger;
using state::ReadSpan;
using state::ReadSpanEnd;

namespace {

/// The names and phrases that are used in the description of one incident.
struct Words {
    Words(const Incident& incident, const Ledger& ledger)
        : partition(ledger.partition_name(incident.partition)),
          records(incident.first == incident.last
                      ? fmt::format("offset {} of {}", incident.first, partition)
                      : fmt::format("offsets {} to {} of {}", incident.first, incident.last,
                                    partition)),
          one(name_of(incident.one, ledger)),
          other(name_of(incident.other, ledger)),
          committer(incident.request ? ledger.read_spans().reader_name(incident.request->reader)
                                     : one),
          commit(incident.request   ? incident.request->offset
                 : incident.written ? incident.written->offset
                                    : 0),
          transaction(name_of_transaction(incident, ledger)) {}

    static std::string name_of_transaction(const Incident& incident, const Ledger& ledger) {
        if (incident.transaction == state::kNoNumber) return "no transaction";
        const state::Transaction& found = ledger.transactions().all()[incident.transaction];
        return fmt::format("transaction {} of {}", found.number,
                           ledger.transactions().producer_name(found));
    }

    static std::string name_of(const ReadSpan* read_span, const Ledger& ledger) {
        return read_span ? ledger.read_spans().reader_name(read_span->reader) : "nobody";
    }

    std::string partition;
    std::string records;
    std::string one;
    std::string other;
    std::string committer;
    std::int64_t commit;
    std::string transaction;
};

std::string_view how_it_ended(const ReadSpan* read_span) {
    if (!read_span) return "ended";
    switch (read_span->end) {
        case ReadSpanEnd::kDied: return "crashed";
        case ReadSpanEnd::kStopped: return "stopped";
        case ReadSpanEnd::kRevoked: return "gave up the partition";
        case ReadSpanEnd::kLost: return "lost the partition";
        case ReadSpanEnd::kAssigned: return "was assigned the partition again";
        case ReadSpanEnd::kNone: break;
    }
    return "was replaced";
}

/// Returns the witness step at which a consumer stopped reading the partition.
WitnessStep step_of_end(sim::EventId event, CauseKind kind) {
    switch (kind) {
        case CauseKind::kCrashBeforeCommit:
        case CauseKind::kMovedBeforeCommit:
            return {event, "before it committed", StepKind::kEndedBeforeCommit};
        case CauseKind::kCommitBeforeProcessing:
            return {event, "before it processed the record", StepKind::kEndedBeforeProcessing};
        case CauseKind::kZombie: return {event, "it learns that the partition is not its own"};
        default: return {event, "the end of its reading"};
    }
}

std::string repeat_in_words(const Incident& incident, const Ledger& ledger, const Words& words) {
    const std::string_view end = how_it_ended(incident.one);
    const std::string next = fmt::format("{} started at offset {}", words.other, incident.began_at);
    switch (incident.kind) {
        case CauseKind::kCrashBeforeCommit:
            return fmt::format("{} {} after it had processed {} and before it committed", words.one,
                               end, words.records);
        case CauseKind::kMovedBeforeCommit:
            if (words.one == words.other) {
                return fmt::format(
                    "{} was assigned {} again after it had processed {} and before it committed",
                    words.one, words.partition, words.records);
            }
            return fmt::format(
                "{} moved from {} to {} after {} had processed {} and before it "
                "committed",
                words.partition, words.one, words.other, words.one, words.records);
        case CauseKind::kNeverCommits:
            return fmt::format("group {} commits no offsets, and {} although {} had processed {}",
                               ledger.group_name(incident.group), next, words.one, words.records);
        case CauseKind::kCommitRefused:
            return fmt::format("{} had processed {}, and its commit of offset {} was rejected ({})",
                               words.one, words.records, words.commit,
                               incident.request->error == state::kNoNumber
                                   ? "no error"
                                   : ledger.word(incident.request->error));
        case CauseKind::kCommitUnanswered:
            return fmt::format(
                "{} had processed {}, and its commit of offset {} had not succeeded before {}",
                words.one, words.records, words.commit, next);
        case CauseKind::kZombie:
            return fmt::format("{} processed {} after {} had taken over {}", words.one,
                               words.records, words.other, words.partition);
        case CauseKind::kOffsetLost:
            return fmt::format("the committed offset {} was lost, and {}", words.commit, next);
        case CauseKind::kOffsetExpired:
            return fmt::format("the committed offset {} had expired, and {}", words.commit, next);
        case CauseKind::kOffsetDeleted:
            return fmt::format("the committed offset {} was deleted, and {}", words.commit, next);
        case CauseKind::kOffsetWentBack:
            return fmt::format("a lower offset was committed after offset {}, and {}", words.commit,
                               next);
        case CauseKind::kPositionSetBack:
            return fmt::format("the position of {} was set back to offset {} ({})", words.other,
                               incident.began_at, to_string(*incident.position_by));
        case CauseKind::kTornTransaction:
            return fmt::format("{} was torn: the result of {} is committed, and its offset is not",
                               words.transaction, words.records);
        case CauseKind::kResultTwice:
            return fmt::format("the result of {} in {} was written twice", words.records,
                               words.transaction);
        default:
            return fmt::format("{} processed {} twice, and nothing set its position back",
                               words.one, words.records);
    }
}

std::string skip_in_words(const Incident& incident, const Words& words) {
    const std::string next =
        incident.other ? fmt::format("{} started at offset {}", words.other, incident.began_at)
                       : std::string("no member will read these records again");
    switch (incident.kind) {
        case CauseKind::kCommitBeforeProcessing:
            return fmt::format("{} committed offset {}, and {} before it had processed {}",
                               words.committer, words.commit, how_it_ended(incident.one),
                               words.records);
        case CauseKind::kCommitAhead:
            return fmt::format("{} committed offset {} although it had not received {}, and {}",
                               words.committer, words.commit, words.records, next);
        case CauseKind::kCommittedFromOutside:
            return fmt::format("no member committed offset {}, and {}", incident.began_at, next);
        case CauseKind::kNoOffset:
            return fmt::format("{} found no committed offset, and started at offset {}",
                               words.other, incident.began_at);
        case CauseKind::kOutOfRange:
            return fmt::format("the position of {} was out of range, and it continued at offset {}",
                               words.other, incident.began_at);
        case CauseKind::kPositionMoved:
            return fmt::format("the position of {} was set to offset {} ({})", words.other,
                               incident.began_at, to_string(*incident.position_by));
        case CauseKind::kNotProcessed:
            return fmt::format("{} read but never processed {}", words.one, words.records);
        case CauseKind::kTornTransaction:
            return fmt::format(
                "{} was torn: the offset past {} is committed, and its result "
                "is not",
                words.transaction, words.records);
        case CauseKind::kResultAborted:
            return fmt::format(
                "{} with the result of {} was aborted, and the offset past it was still committed",
                words.transaction, words.records);
        case CauseKind::kResultLost:
            return fmt::format("{} had the result of {}, which is in no log", words.transaction,
                               words.records);
        default: return fmt::format("{} read only records after {}", words.one, words.records);
    }
}

}  // namespace

std::string cause_in_words(const Incident& incident, const Ledger& ledger) {
    const Words words(incident, ledger);
    return incident.anomaly == GroupAnomaly::kRepeated ? repeat_in_words(incident, ledger, words)
                                                       : skip_in_words(incident, words);
}

std::vector<WitnessStep> witness_of(const Incident& incident) {
    const bool repeated = incident.anomaly == GroupAnomaly::kRepeated;
    std::vector<WitnessStep> steps;
    const auto add = [&](sim::EventId event, std::string_view role) {
        steps.push_back({event, std::string(role)});
    };
    // The second argument of add() is a label. Reports print the event itself next to the label, so
    // the label only needs to say why the event matters.
    add(incident.processed, repeated ? "the first time" : "delivered");
    if (const state::CommitRequest* request = incident.request) {
        const bool is_passed = request->offset > incident.first;
        add(request->began, is_passed ? "a commit past the record" : "a commit before the record");
        add(request->ended, request->ok()         ? "in force from here on"
                            : request->rejected() ? "refused"
                                                  : "no answer in time");
    }
    if (incident.written) add(incident.written->removed, "the committed offset is gone");
    if (incident.one) steps.push_back(step_of_end(incident.one->over, incident.kind));
    if (incident.other) add(incident.began, repeated ? "begins before it" : "begins past it");
    add(incident.again, repeated ? "again" : "the consumer moves on");
    if (repeated) steps.back().kind = StepKind::kProcessedAgain;
    keep_few(steps);
    return steps;
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Incident& incident) {
    const bool repeated = incident.anomaly == GroupAnomaly::kRepeated;
    const std::string& group = ledger.group_name(incident.group);
    const std::string& partition = ledger.partition_name(incident.partition);
    const std::string record =
        incident.send.known()
            ? fmt::format("record {} of {}", ledger.name_of(incident.send), partition)
            : fmt::format("offset {} of {}", incident.first, partition);
    verdict.group = group;
    verdict.summary = repeated ? fmt::format("group {} processed {} more than once", group, record)
                               : fmt::format("group {} skipped {}", group, record);
    verdict.expected = fmt::format("{}@{} processed {} by group {}", partition, incident.first,
                                   repeated ? "once" : "at least once", group);
    verdict.observed = cause_in_words(incident, ledger);
    verdict.witness = witness_of(incident);
    verdict.subjects = {{"records", partition, incident.first, incident.last + 1}};
    const ReadSpan* read_span = incident.other ? incident.other : incident.one;
    if (read_span) {
        verdict.subjects.push_back(
            {"group", group, read_span->generation, std::int64_t{read_span->generation} + 1});
    }
    if (incident.send.known()) {
        verdict.subjects.push_back({"send", ledger.sends().producer_name(incident.send.producer),
                                    incident.send.number, std::int64_t{incident.send.number} + 1});
    }
}

}  // namespace assize::checkers
