#include "reports/story/step_words.h"

#include "model/facts.h"
#include "reports/words/fill.h"
#include "reports/words/sentences.h"
#include "sim/facts.h"
#include "sim/network/facts.h"

namespace assize::reports {

namespace {

/// A sentence template for an event in a story. The first matching row is used. If no row matches,
/// the story uses the event's line from the event log (reports/words).
struct StepWords {
    std::string_view kind;  // The event kind. Empty matches any kind.
    /// The condition, either "field=pattern" or "role=pattern" (see sentences.h for patterns). An
    /// empty condition always matches.
    std::string_view when;
    /// The template. It can use the placeholders of EventWords, and $1 for the text that a wildcard
    /// in `when` matched.
    std::string_view sentence;
    StepRank rank = StepRank::kMajor;
};

constexpr StepRank kUntold = StepRank::kNever;
constexpr StepRank kMinor = StepRank::kMinor;
constexpr StepRank kContinues = StepRank::kContinues;

constexpr StepWords kStepSentences[] = {
    // Producers.
    {"", "role=* goes out", "", kUntold},
    {model::SendInvoked::kName, "", "{who} sends record {value} with acks={acks:acks}", kMinor},
    {model::SendEnded::kName, "role=* counts as sent", "{who} counts the record as sent",
     kContinues},
    {model::SendEnded::kName, "role=* observes *",
     "{who} receives the acknowledgement of record {value} for offset {offset}"},
    {model::SendEnded::kName, "outcome=ok",
     "{who} receives the acknowledgement[ for offset {offset}]", kContinues},
    {model::SendEnded::kName, "", "the send of record {value} fails[ with {error}]"},
    {model::ProducerBatchRetried::kName, "",
     "the request of {who} fails with {error}, so it retries"},
    {model::AnswerInvented::kName, "", "a fault makes {who} respond to {api} with {error}"},
    // Logs and replicas.
    {model::BatchAppended::kName, "role=the marker there: committed",
     "{who} writes a commit marker to {of} at offset {base}"},
    {model::BatchAppended::kName, "role=the marker there: aborted",
     "{who} writes an abort marker to {of} at offset {base}"},
    {model::BatchAppended::kName, "role=its transaction is aborted there",
     "{who} writes an abort marker to {of} at offset {base}"},
    {model::BatchAppended::kName, "control=true",
     "{who} ends the transaction in {of} at offset {base}"},
    {model::BatchAppended::kName, "role=* is written at *",
     "{who} appends record $1 to {of} at offset $2"},
    {model::BatchAppended::kName, "role=* writes it at *",
     "{who} appends a record to {of} at offset $2"},
    {model::BatchAppended::kName, "transactional=true",
     "{who} appends {base..end:offsets} to {of}, as a part of a transaction"},
    {model::BatchAppended::kName, "", "{who} appends {base..end:offsets} to {of}"},
    {model::TxnMarkerAppended::kName, "",
     "{who} writes the [?commit commit][!commit abort] marker to {of}, which ends the transaction"},
    {model::LogTruncated::kName, "", "{who} truncates {to..from:offsets} of {of}"},
    {model::LogLoaded::kName, "log_end=0", "{who} restarts, and its log of {of} is empty"},
    {model::LogLoaded::kName, "",
     "{who} restarts, and its log of {of} ends at offset {log_end:last}"},
    {model::LogCreated::kName, "", "{who} creates a new, empty log for {of}"},
    {model::LogStartMoved::kName, "", "{who} deletes {from..to:offsets} of {of} ({reason:words})"},
    {model::HighWatermarkMoved::kName, "",
     "{who} moves the high watermark of {of} from {from} to {to}"},
    {model::BecameLeader::kName, "start_offset=0",
     "{who} becomes the leader of {of} in epoch {leader_epoch}, with an empty log"},
    {model::BecameLeader::kName, "",
     "{who} becomes the leader of {of} in epoch {leader_epoch}. Its log ends at offset "
     "{start_offset:last}"},
    {model::IsrCommitted::kName, "", "the ISR of {of} changes to {isr:nodes}", kMinor},
    {model::PartitionChanged::kName, "leader=none",
     "the controller finds no leader for {of}[. It waits for {elr:nodes}]"},
    {model::PartitionChanged::kName, "unclean=true",
     "the controller elects {leader:node} as the leader of {of}. The election is unclean"},
    {model::PartitionChanged::kName, "leader_elected=true",
     "the controller elects {leader:node} as the leader of {of}"},
    {model::PartitionChanged::kName, "", "the ISR of {of} changes to {isr:nodes}"},
    {"", "role=ISR * -> []", "the ISR becomes empty"},
    {"", "role=ISR * -> *", "the ISR shrinks from $1 to $2"},
    {"", "role=elected with that log", "the controller elects a replica that has lost records"},
    {model::ZnodeChanged::kName, "", "ZooKeeper stores a change of {path}", kMinor},
    // Nodes.
    {sim::ProcessDied::kName, "death=crash", "{who} crashes"},
    {sim::ProcessDied::kName, "death=returned", "{who} stops"},
    {sim::ProcessDied::kName, "", "{who} stops ({death:words})"},
    {model::BrokerFencingChanged::kName, "reason=broker_fenced",
     "the controller fences {broker:node}", kMinor},
    {model::BrokerFencingChanged::kName, "", "the controller fences {broker:node} ({reason:words})",
     kMinor},
    {model::ControllerActivated::kName, "", "{who} becomes the active controller", kMinor},
    {model::ZkSessionExpired::kName, "", "the ZooKeeper session of {session:session} expires",
     kMinor},
    {model::LogDirectoryFailed::kName, "", "the log directory {path} of {who} goes offline"},
    {"", "why=*", "{who} stops with an error: $1"},
    {model::MetadataApplied::kName, "", "{who} applies {from..end:offsets} of the metadata log"},
    {model::AclChanged::kName, "removed=true", "the controller removes the ACL"},
    {model::AccessDecided::kName, "allowed=true",
     "{who} still allows {principal} the operation {operation} on {resource}"},
    // Consumers.
    {"", "role=* is read at *", "{who} finds record $1 at offset $2", kMinor},
    {model::RecordDelivered::kName, "role=the last record it got",
     "{who} receives offset {offset} of {partition}, and no record after it"},
    {model::RecordDelivered::kName, "",
     "{who} receives record {value} from offset {offset} of {partition}"},
    {model::ReaderAssigned::kName, "", "{who} starts to read {partition}", kMinor},
    {model::FinalReadEnded::kName, "role=the final read finds more",
     "the final read finds {from..end:offsets} in {partition}", kMinor},
    {model::FinalReadEnded::kName, "", "the final read of {partition} does not find the record",
     kMinor},
    {"", "role=again", "{who} processes offset {offset} of {partition} a second time"},
    {model::RecordProcessed::kName, "", "{who} processes offset {offset} of {partition}"},
    {model::RecordTransformed::kName, "", "{who} processes offset {offset} of {partition}"},
    {model::ConsumerPositionSet::kName, "reason=committed",
     "{who} starts to read {partition} at the committed offset {position_after}"},
    {model::ConsumerPositionSet::kName, "reason=reset",
     "{who} has no valid offset for {partition}, so auto.offset.reset moves it to offset "
     "{position_after}"},
    {model::ConsumerPositionSet::kName, "",
     "{who} moves to offset {position_after} of {partition} ({reason:words})"},
    {model::PartitionAssigned::kName, "",
     "{who} gets {partition} in generation {generation} of its group"},
    {model::PartitionRevoked::kName, "lost=true", "{who} learns that it has lost {partition}"},
    {model::PartitionRevoked::kName, "", "{who} gives up {partition} in a rebalance"},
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
    {model::TransactionStateChanged::kName, "",
     "{who}, the coordinator, moves the transaction of {transactional_id} to the state {to}"},
    {model::TransactionMarkersSent::kName, "",
     "{who}, the coordinator, sends the [?commit commit][!commit abort] marker for {partitions}"},
    {model::TransactionCoordinatorLoaded::kName, "", "{who} becomes the transaction coordinator"},
    {model::TransactionVerified::kName, "",
     "{who} verifies that the transaction includes {partition}"},
    {model::ProducerBatchSent::kName, "", "{who} sends a batch for {partition} to {broker:node}"},
    {model::AppAccepted::kName, "", "the application reports that it has accepted {identity}"},
    {model::MessageSent::kName, "", "{who} sends the {api} {side}"},
    {model::MessageReceived::kName, "", "{who} receives the {api} {side}"},
    // The deployment and the application.
    {sim::LookupImpaired::kName, "fails=true", "{who} cannot resolve the name of {peer:host}"},
    {sim::LookupImpaired::kName, "", "{who} needs {delay_ns:time} to resolve {peer:host}"},
    {sim::OldAddressUsed::kName, "", "{who} tries to connect to the old address of {peer:host}"},
    {sim::ForgottenConnectionUsed::kName, "",
     "{who} uses its idle connection to {peer:host} again, and gets no response"},
    {model::LogRecoveryBegan::kName, "",
     "{who} starts to recover its logs, and needs {takes_ns:time} for that"},
    {model::NodeKilled::kName, "reason=grace_period",
     "the grace period ends before {who} has shut down, so it gets SIGKILL"},
    {model::NodeKilled::kName, "", "{who} fails its {reason:words}, and is killed"},
    {model::NodeRolled::kName, "", "{who} is stopped before {previous} has caught up"},
    {model::ProcessingFailed::kName, "", "{who} fails to process offset {offset} of {partition}"},
    {model::OffsetReset::kName, "",
     "the committed offset of {partition} changes[ from {from}] to {to}"},
    {model::OperatorAnswered::kName, "action=reset_offsets", "the reset is rejected. {message}"},
    {"share_record_delivered", "",
     "{who} receives offset {offset} of {partition}, with the delivery count {count}"},
    {"share_record_acknowledged", "",
     "{who} {type}s offset {offset} of {partition}[, but gets {error}]"},
    // The end of the run.
    {model::PhaseBegan::kName, "", "the faults phase ends, and the cluster gets time to recover",
     kMinor},
    {model::HealingEnded::kName, "", "the cluster has still not recovered"},
    {model::ConsumersAwaited::kName, "", "the run ends"},
    {model::SendsAwaited::kName, "", "the run ends"},
};

/// Each event of a witness has a role, which says why the event matters. If the role matches a
/// pattern in this table, the table's sentence is added after the event's own sentence.
constexpr std::pair<std::string_view, std::string_view> kRoleSentences[] = {
    {"* without it: UNCLEAN", "The election is unclean, because this broker was not in the ISR."},
    {"* before retention.ms asks for that", "The records are younger than retention.ms."},
    {"* is in the log, committed", "A read with read_committed receives it too."},
    {"has lost records", "It has lost records."},
    {"before it committed", "It had not committed the offset of that record."},
    {"before it processed the record", "It had not processed that record."},
    {"the EndTxn of an earlier transaction", "It belongs to an earlier transaction."},
    {"it arrives late, and ends this one", "It arrives late, and ends the wrong transaction."},
    {"the decision is not committed", "Its decision is not replicated yet."},
    {"this record is not committed", "This change is not replicated yet."},
    {"it loads the record", "It loads that change nevertheless."},
    {"it lacks the decision", "Its log does not have the decision."},
    {"it lacks the partition", "Its log does not list the partition."},
    {"it is written late", "The request has arrived late."},
    {"it has not arrived", "The change has not reached this broker."},
    {"the last state at its coordinator", "The state does not change again."},
    {"its last change of state", "The state does not change again."},
    {"from here on the leader has to refuse the batch", "A late batch should now be rejected."},
};

std::optional<std::vector<std::string>> matches_of(const StepWords& words, const EventLog& log,
                                                   std::size_t event, std::string_view role) {
    if (!words.kind.empty() && words.kind != log.kind_of(event)) return std::nullopt;
    if (words.when.empty()) return std::vector<std::string>();
    const std::string_view field = words.when.substr(0, words.when.find('='));
    const std::string_view pattern = words.when.substr(field.size() + 1);
    if (field == "role") return match_pattern(pattern, role);
    const EventLog::Value* value = log.value(event, field);
    return value ? match_pattern(pattern, log.to_text(*value)) : std::nullopt;
}

EventSentence main_sentence(const StoryEvents& events, std::size_t event, std::string_view role) {
    for (const StepWords& words : kStepSentences) {
        const auto matches = matches_of(words, events.log, event, role);
        if (!matches) continue;
        return {with_matches(fill(words.sentence, events.describer, event), *matches), words.rank};
    }
    const std::string who = events.describer.who(event);
    return {(who.empty() ? "" : who + ": ") + events.describer.line(event), StepRank::kMajor};
}

}  // namespace

EventSentence event_sentence(const StoryEvents& events, std::size_t event, std::string_view role) {
    EventSentence sentence = main_sentence(events, event, role);
    sentence.text = as_sentence(sentence.text);
    for (const auto& [pattern, more] : kRoleSentences) {
        if (match_pattern(pattern, role)) sentence.text.append(" ").append(more);
    }
    return sentence;
}

}  // namespace assize::reports
