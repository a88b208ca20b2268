#include "reports/story/step_words.h"

#include <variant>

#include "model/events.h"
#include "reports/words/fill.h"
#include "reports/words/sentences.h"
#include "sim/disk/events.h"
#include "sim/events.h"
#include "sim/network/events.h"

namespace assize::reports {

namespace {

using checkers::StepKind;

/// A sentence template for an event in a story. The first matching row is used. If no row matches,
/// the story uses the event's line from the event log (reports/words).
struct StepWords {
    std::string_view kind;  // The event kind. Empty matches any kind.
    /// The condition: a kind of step, "field=value", or the name of a field that the event must
    /// have. An empty text always matches.
    std::variant<std::string_view, StepKind> when;
    /// The template. It can use the placeholders of EventWords. $1 is the record of the witness
    /// step, and $2 its offset.
    std::string_view sentence;
    StepRank rank = StepRank::kMajor;
};

constexpr StepRank kUnreported = StepRank::kNever;
constexpr StepRank kMinor = StepRank::kMinor;
constexpr StepRank kContinues = StepRank::kContinues;

constexpr StepWords kStepSentences[] = {
    // Producers.
    {"", StepKind::kFirstRequest, "", kUnreported},
    {model::SendInvoked::kName, "", "{who} sends record {value} with acks={acks:acks}", kMinor},
    {model::SendEnded::kName, StepKind::kSentWithoutAcks, "{who} counts the record as sent",
     kContinues},
    {model::SendEnded::kName, StepKind::kOffsetObserved,
     "{who} receives the acknowledgement of record {value} for offset {offset}"},
    {model::SendEnded::kName, "outcome=ok",
     "{who} receives the acknowledgement[ for offset {offset}]", kContinues},
    {model::SendEnded::kName, "", "the send of record {value} fails[ with {error}]"},
    {model::ProducerBatchRetried::kName, StepKind::kNotRetried,
     "the request of {who} fails with {error}"},
    {model::ProducerBatchRetried::kName, "",
     "the request of {who} fails with {error}, so it retries"},
    {model::ResponseInvented::kName, "", "a fault makes {who} respond to {api} with {error}"},
    // Logs and replicas.
    {model::BatchAppended::kName, StepKind::kCommitMarker,
     "{who} writes a commit marker to {of} at offset {base}"},
    {model::BatchAppended::kName, StepKind::kAbortMarker,
     "{who} writes an abort marker to {of} at offset {base}"},
    {model::BatchAppended::kName, "control=true",
     "{who} ends the transaction in {of} at offset {base}"},
    {model::BatchAppended::kName, StepKind::kWritten,
     "{who} appends record $1 to {of} at offset $2"},
    {model::BatchAppended::kName, StepKind::kLostRecordWritten,
     "{who} appends a record to {of} at offset $2"},
    {model::BatchAppended::kName, "transactional=true",
     "{who} appends {base..end:offsets} to {of}, as a part of a transaction"},
    {model::BatchAppended::kName, "", "{who} appends {base..end:offsets} to {of}"},
    {model::TxnMarkerAppended::kName, "",
     "{who} writes the [?commit commit][!commit abort] marker to {of}, which ends the transaction"},
    {model::LogTruncated::kName, "", "{who} truncates {to..from:offsets} of {of}"},
    {model::LogLoaded::kName, "log_end=0", "{who} finds its log of {of} empty after the restart"},
    {model::LogLoaded::kName, "",
     "{who} finds after the restart that its log of {of} ends at offset {log_end:last}"},
    {model::LogCreated::kName, "", "{who} creates a new, empty log for {of}"},
    {model::LogStartMoved::kName, "", "{who} deletes {from..to:offsets} of {of} ({reason:words})"},
    {model::SegmentDeleted::kName, "largest_timestamp_ms=0",
     "{who} deletes {base..end:offsets} of {of}, whose segment has the timestamp 0"},
    {model::HighWatermarkMoved::kName, "",
     "{who} moves the high watermark of {of} from {from} to {to}"},
    {model::BecameLeader::kName, "start_offset=0",
     "{who} becomes the leader of {of} in epoch {leader_epoch}, with an empty log"},
    {model::BecameLeader::kName, "",
     "{who} becomes the leader of {of} in epoch {leader_epoch}. Its log ends at offset "
     "{start_offset:last}"},
    {model::IsrChangeProposed::kName, "",
     "{who} asks to change the ISR of {of} to {proposed:nodes}"},
    {model::IsrCommitted::kName, "", "the ISR of {of} changes to {isr:nodes}", kMinor},
    {model::PartitionChanged::kName, "leader=none",
     "the controller finds no leader for {of}[. It waits for {elr:nodes}]"},
    {model::PartitionChanged::kName, "unclean=true",
     "the controller elects {leader:node} as the leader of {of}. The election is unclean"},
    {model::PartitionChanged::kName, "leader_elected=true",
     "the controller elects {leader:node} as the leader of {of}"},
    {model::PartitionChanged::kName, "", "the ISR of {of} changes to {isr:nodes}"},
    {"", StepKind::kIsrShrunk, "the ISR shrinks to $1"},
    {"", StepKind::kElectedWithShortLog, "the controller elects a replica that has lost records"},
    {model::ZnodeChanged::kName, "", "ZooKeeper stores a change of {path}", kMinor},
    // Nodes.
    {sim::ProcessDied::kName, "death=crash", "{who} crashes"},
    {sim::ProcessDied::kName, "death=returned", "{who} stops"},
    {sim::ProcessDied::kName, "", "{who} stops ({death:words})"},
    {model::AppSignalled::kName, "", "{who} gets SIGTERM"},
    {model::AppExited::kName, "", "{who} exits with code {status}"},
    {model::BrokerFencingChanged::kName, "reason=broker_fenced",
     "the controller fences {broker:node}", kMinor},
    {model::BrokerFencingChanged::kName, "reason=polled",
     "the cluster no longer lists {broker:node} as a live broker", kMinor},
    {model::BrokerFencingChanged::kName, "", "the controller fences {broker:node} ({reason:words})",
     kMinor},
    {model::ControllerActivated::kName, "", "{who} becomes the active controller", kMinor},
    {model::ZkSessionExpired::kName, "", "the ZooKeeper session of {session:session} expires",
     kMinor},
    {model::LogDirectoryFailed::kName, "",
     "the log directory {path} of {who} goes offline ({error})"},
    {"", "why", "{who} stops with an error: {why}"},
    {model::MetadataApplied::kName, "", "{who} applies {from..end:offsets} of the metadata log"},
    {model::AclChanged::kName, "removed=true", "the controller removes the ACL"},
    {model::AccessDecided::kName, "allowed=true",
     "{who} still allows {principal} the operation {operation} on {resource}"},
    // Consumers.
    {model::StatusInvented::kName, "handled=true",
     "{client} gets the status {status} for `{text}`, although {service} has handled it"},
    {model::StatusInvented::kName, "",
     "{client} gets the status {status} for `{text}`, which does not reach {service}"},
    {model::ConnectorFailed::kName, "", "{what} fails"},
    {model::AppListed::kName, StepKind::kRead, "at the end, $1 prints `{line}`"},
    {model::AppCommandEnded::kName, StepKind::kRead, "at the end, $1 has no line for that record"},
    {"", StepKind::kRead, "{who} finds record $1 at offset $2", kMinor},
    {model::RecordDelivered::kName, StepKind::kLastDelivery,
     "{who} receives offset {offset} of {partition}, and no record after it"},
    {model::RecordDelivered::kName, "",
     "{who} receives record {value} from offset {offset} of {partition}"},
    {model::ReaderAssigned::kName, "", "{who} starts to read {partition}", kMinor},
    {model::FinalReadEnded::kName, StepKind::kMoreInLog,
     "the final read finds {from..end:offsets} in {partition}", kMinor},
    {model::FinalReadEnded::kName, "", "the final read of {partition} does not find the record",
     kMinor},
    {"", StepKind::kProcessedAgain, "{who} processes offset {offset} of {partition} a second time"},
    {model::RecordProcessed::kName, "", "{who} processes offset {offset} of {partition}"},
    {model::RecordTransformed::kName, "", "{who} processes offset {offset} of {partition}"},
    {model::ConsumerPositionSet::kName, "reason=committed",
     "{who} starts to read {partition} at the committed offset {position_after}"},
    {model::ConsumerPositionSet::kName, "reason=reset",
     "{who} has no valid offset for {partition}, so auto.offset.reset moves it to offset "
     "{position_after}"},
    {model::ConsumerPositionSet::kName, "",
     "{who} moves to offset {position_after} of {partition} ({reason:words})"},
    {model::ConsumerRebalanceBegan::kName, "", "{who} starts a rebalance ({reason})"},
    {model::PartitionAssigned::kName, "",
     "{who} gets {partition} in generation {generation} of its group"},
    {model::PartitionRevoked::kName, "lost=true", "{who} learns that it has lost {partition}"},
    {model::PartitionRevoked::kName, "", "{who} gives up {partition}"},
    {model::OffsetCommitBegan::kName, "", "{who} asks to commit offset {offset} of {partition}"},
    {model::OffsetCommitEnded::kName, "outcome=ok",
     "{who} learns that offset {offset} is committed", kContinues},
    {model::OffsetCommitEnded::kName, "", "the commit of offset {offset} fails[ with {error}]",
     kContinues},
    {model::OffsetCommitted::kName, "",
     "{who} stores offset {offset} of {partition} for group {group}"},
    {model::CommittedOffsetFetched::kName, "offset=none",
     "{who} reports that group {group} has no committed offset for {partition}"},
    {model::CommittedOffsetFetched::kName, "",
     "{who} reports {offset} as the committed offset of group {group} for {partition}"},
    {model::CommittedOffsetRemoved::kName, "",
     "{who} removes the committed offset of group {group} for {partition} ({reason:words})"},
    {model::GroupMemberRemoved::kName, "reason=left", "a member leaves group {group}"},
    {model::GroupMemberRemoved::kName, "",
     "the coordinator removes a member from group {group} ({reason:words})"},
    {model::GroupStateChanged::kName, "", "group {group} enters the state {to}[ ({reason})]"},
    // Transactions.
    {model::TransactionBegan::kName, "",
     "{who} starts transaction {transaction} of {transactional_id}"},
    {model::TransactionOffsetSent::kName, "",
     "{who} adds offset {offset} of {partition} to transaction {transaction}"},
    {model::OffsetPending::kName, "",
     "{who} stores offset {offset} of {partition} in an open transaction"},
    {model::TransactionEndBegan::kName, "",
     "{who} asks to [?commit commit][!commit abort] transaction {transaction}"},
    {model::TransactionEnded::kName, "outcome=done",
     "{who} learns that transaction {transaction} is [?commit committed][!commit aborted]"},
    {model::TransactionEnded::kName, "",
     "{who} tries to [?commit commit][!commit abort] transaction {transaction}, but gets {error}"},
    {model::TransactionStateChanged::kName, "reason=it timed out",
     "{who}, the coordinator, aborts the transaction of {transactional_id} at its timeout"},
    {model::TransactionStateChanged::kName, "",
     "{who}, the coordinator, moves the transaction of {transactional_id} to the state {to}"},
    {model::TransactionMarkersSent::kName, "",
     "{who}, the coordinator, sends the [?commit commit][!commit abort] marker for {partitions}"},
    {model::TransactionCoordinatorLoaded::kName, "", "{who} becomes the transaction coordinator"},
    {model::TransactionVerified::kName, "",
     "{who} verifies that the transaction includes {partition}"},
    {model::ProducerBatchSent::kName, "", "{who} sends a batch for {partition} to {broker:node}"},
    {model::AppAccepted::kName, "", "the application reports that it has accepted {identity}"},
    {model::ServiceMessage::kName, "side=request", "{who} is about to send `{text}` to {service}"},
    {model::ServiceMessage::kName, "",
     "{who} has executed `{text}` for {client}, and is about to respond"},
    {model::ServiceConnectionLost::kName, "",
     "{who} loses its connection to {service} before it gets the response to `{text}`"},
    {model::AppListed::kName, "", "at the end, the scenario's command prints `{line}`"},
    {model::AppCommandEnded::kName, "",
     "the {role} of the scenario ends[ with exit code {status}]"},
    {model::AppEnded::kName, "", "the test of the application ends"},
    {model::MessageSent::kName, "", "{who} sends the {api} {side}"},
    {model::MessageReceived::kName, "", "{who} receives the {api} {side}"},
    // The deployment and the application.
    {sim::LookupImpaired::kName, "fails=true", "{who} cannot resolve the name of {peer:host}"},
    {sim::LookupImpaired::kName, "", "{who} needs {delay_ns:time} to resolve {peer:host}"},
    {sim::NetworkSaturated::kName, "",
     "the network[ link to {peer:host}] of {host:host} is saturated"},
    {sim::DiskSaturated::kName, "", "the disk of {host:host} is saturated"},
    {model::QuotaCharged::kName, "", "{who} throttles {peer:host} for {throttle_ns:time}"},
    {model::LimitReached::kName, "value=none", "{key} expires in {who}"},
    {model::LimitReached::kName, "needed=none",
     "{who} reaches the limit {key}={value}[ of {owner}]"},
    {model::LimitReached::kName, "", "{who} rejects a request at the limit {key}={value}"},
    {model::CoordinatorLoaded::kName, "",
     "{who} has loaded the groups in {partition}, and is their coordinator from now on"},
    {sim::OldAddressUsed::kName, "", "{who} tries to connect to the old address of {peer:host}"},
    {sim::ForgottenConnectionUsed::kName, "",
     "{who} uses its idle connection to {peer:host} again, and gets no response"},
    {model::LogRecoveryBegan::kName, "",
     "{who} starts to recover its logs, and needs {takes_ns:time} for that"},
    {model::NodeKilled::kName, "reason=grace_period",
     "the grace period ends before {who} has shut down, so it gets SIGKILL"},
    {model::NodeKilled::kName, "", "{who} fails its {reason:words}, and is killed"},
    {model::NodeRolled::kName, "", "{who} is stopped before {previous} has caught up"},
    {model::ProcessingFailed::kName, "reaction=skip",
     "{who} fails to process offset {offset} of {partition}, and skips it"},
    {model::ProcessingFailed::kName, "", "{who} fails to process offset {offset} of {partition}"},
    {model::OffsetReset::kName, "",
     "the committed offset of {partition} changes[ from {from}] to {to}"},
    {"share_record_delivered", "",
     "{who} receives offset {offset} of {partition}, with the delivery count {count}"},
    {"share_record_acknowledged", "",
     "{who} {type}s offset {offset} of {partition}[, but gets {error}]"},
    // The end of the run.
    {model::PhaseBegan::kName, "", "the faults phase ends, and the cluster gets time to recover",
     kMinor},
    {model::QuietCheckEnded::kName, "problem=",
     "a check finds the cluster in order, and accounts for {records} acknowledged records"},
    {model::QuietCheckEnded::kName, "", "a check finds that {problem}, which ends the faults"},
    {model::HealingEnded::kName, "", "the cluster has still not recovered"},
    {model::ConsumersAwaited::kName, "", "the run ends"},
    {model::SendsAwaited::kName, "", "the run ends"},
};

/// These sentences follow the event's own sentence, and say why the event is in the witness.
constexpr std::pair<StepKind, std::string_view> kRoleSentences[] = {
    {StepKind::kUncleanElection, "The election is unclean: this broker was not in the ISR."},
    {StepKind::kDeletedTooYoung, "The records are younger than retention.ms."},
    {StepKind::kReadAsCommitted, "A read with read_committed receives it too."},
    {StepKind::kLogShortened, "It has lost records."},
    {StepKind::kEndedBeforeCommit, "It had not committed the offset of that record."},
    {StepKind::kEndedBeforeProcessing, "It had not processed that record."},
    {StepKind::kEarlierEndTxn, "It belongs to an earlier transaction."},
    {StepKind::kEndsWrongTransaction, "It takes effect late, and ends the wrong transaction."},
    {StepKind::kUncommittedDecision, "Its decision is not replicated yet."},
    {StepKind::kUncommittedChange, "This change is not replicated yet."},
    {StepKind::kChangeLoaded, "It loads that change nevertheless."},
    {StepKind::kDecisionMissing, "Its log does not have the decision."},
    {StepKind::kPartitionMissing, "Its log does not list the partition."},
    {StepKind::kWrittenLate, "The request has arrived late."},
    {StepKind::kChangeNotArrived, "The change has not reached this broker."},
    {StepKind::kLastState, "The state does not change again."},
    {StepKind::kBatchIsLateFromHere, "A late batch should now be rejected."},
};

bool applies_to(const StepWords& words, const EventLog& log, std::size_t event, StepKind kind) {
    if (!words.kind.empty() && words.kind != log.kind_of(event)) return false;
    if (const auto* wanted = std::get_if<StepKind>(&words.when)) return *wanted == kind;
    const std::string_view when = std::get<std::string_view>(words.when);
    if (when.empty()) return true;
    const std::size_t equals = when.find('=');
    const EventLog::Value* value = log.value(event, when.substr(0, equals));
    return value && (equals == when.npos || log.to_text(*value) == when.substr(equals + 1));
}

EventSentence main_sentence(const StoryEvents& events, std::size_t event,
                            const checkers::WitnessStep& step) {
    for (const StepWords& words : kStepSentences) {
        if (!applies_to(words, events.log, event, step.kind)) continue;
        // The parts are filled separately, because names and lines may contain a dollar sign.
        std::string text;
        std::string_view rest = words.sentence;
        for (std::size_t at = 0; (at = rest.find('$')) != rest.npos; rest.remove_prefix(at + 2)) {
            text += fill(rest.substr(0, at), events.describer, event);
            text += rest[at + 1] == '1' ? step.record : std::to_string(step.offset);
        }
        return {text + fill(rest, events.describer, event), words.rank};
    }
    const std::string who = events.describer.who(event);
    return {(who.empty() ? "" : who + ": ") + events.describer.line(event), StepRank::kMajor};
}

}  // namespace

EventSentence event_sentence(const StoryEvents& events, std::size_t event,
                             const checkers::WitnessStep* step) {
    EventSentence sentence = main_sentence(
        events, event, step ? *step : checkers::WitnessStep{events.log[event].id, ""});
    for (const auto& [kind, remark] : kRoleSentences) {
        if (step && step->kind == kind) sentence.remark = " " + std::string(remark);
    }
    sentence.text = as_sentence(sentence.text) + sentence.remark;
    return sentence;
}

std::string error_sentence(const checkers::ClientError& error) {
    return as_sentence("a " + error.call + " of " + error.client + " fails with " + error.error);
}

}  // namespace assize::reports
