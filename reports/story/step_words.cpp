#include "reports/story/step_words.h"

#include "reports/words/fill.h"
#include "reports/words/sentences.h"

namespace assize::reports {

namespace {

/// The words for an event in a story. The first row that applies is used. An event without a row
/// gets its line of the event log (reports/words).
struct StepWords {
    std::string_view kind;  // Empty: any.
    /// "field=pattern" or "role=pattern" (sentences.h). Empty: always.
    std::string_view when;
    std::string_view sentence;  // With the places of EventWords, and $1 for a match of `when`.
    StepRank rank = StepRank::kMajor;
};

constexpr StepRank kUntold = StepRank::kNever;
constexpr StepRank kMinor = StepRank::kMinor;
constexpr StepRank kContinues = StepRank::kContinues;

constexpr StepWords kStepSentences[] = {
    // Producers.
    {"", "role=* goes out", "", kUntold},
    {"send_invoked", "", "{who} sends record {value} with acks={acks:acks}", kMinor},
    {"send_ended", "role=* counts as sent", "{who} counts the record as sent", kContinues},
    {"send_ended", "role=* observes *",
     "{who} receives the acknowledgement of record {value} for offset {offset}"},
    {"send_ended", "outcome=ok", "{who} receives the acknowledgement[ for offset {offset}]",
     kContinues},
    {"send_ended", "", "the send of record {value} fails[ with {error}]"},
    {"producer_batch_retried", "", "the request of {who} fails with {error}, so it retries"},
    {"answer_invented", "", "a fault makes {who} respond to {api} with {error}"},
    // Logs and replicas.
    {"batch_appended", "role=the marker there: committed",
     "{who} writes a commit marker to {of} at offset {base}"},
    {"batch_appended", "role=the marker there: aborted",
     "{who} writes an abort marker to {of} at offset {base}"},
    {"batch_appended", "role=its transaction is aborted there",
     "{who} writes an abort marker to {of} at offset {base}"},
    {"batch_appended", "control=true", "{who} ends the transaction in {of} at offset {base}"},
    {"batch_appended", "role=* is written at *", "{who} appends record $1 to {of} at offset $2"},
    {"batch_appended", "role=* writes it at *", "{who} appends a record to {of} at offset $2"},
    {"batch_appended", "transactional=true",
     "{who} appends {base..end:offsets} to {of}, as a part of a transaction"},
    {"batch_appended", "", "{who} appends {base..end:offsets} to {of}"},
    {"txn_marker_appended", "",
     "{who} writes the [?commit commit][!commit abort] marker to {of}, which ends the transaction"},
    {"log_truncated", "", "{who} truncates {to..from:offsets} of {of}"},
    {"log_loaded", "log_end=0", "{who} restarts, and its log of {of} is empty"},
    {"log_loaded", "", "{who} restarts, and its log of {of} ends at offset {log_end:last}"},
    {"log_created", "", "{who} creates a new, empty log for {of}"},
    {"log_start_moved", "", "{who} deletes {from..to:offsets} of {of} ({reason:words})"},
    {"high_watermark_moved", "", "{who} moves the high watermark of {of} from {from} to {to}"},
    {"became_leader", "start_offset=0",
     "{who} becomes the leader of {of} in epoch {leader_epoch}, with an empty log"},
    {"became_leader", "",
     "{who} becomes the leader of {of} in epoch {leader_epoch}. Its log ends at offset "
     "{start_offset:last}"},
    {"isr_committed", "", "the ISR of {of} changes to {isr:nodes}", kMinor},
    {"partition_changed", "leader=none",
     "the controller finds no leader for {of}[. It waits for {elr:nodes}]"},
    {"partition_changed", "unclean=true",
     "the controller elects {leader:node} as the leader of {of}. The election is unclean"},
    {"partition_changed", "leader_elected=true",
     "the controller elects {leader:node} as the leader of {of}"},
    {"partition_changed", "", "the ISR of {of} changes to {isr:nodes}"},
    {"", "role=ISR * -> []", "the ISR becomes empty"},
    {"", "role=ISR * -> *", "the ISR shrinks from $1 to $2"},
    {"", "role=elected with that log", "the controller elects a replica that has lost records"},
    {"znode_changed", "", "ZooKeeper stores a change of {path}", kMinor},
    // Nodes.
    {"process_died", "death=crash", "{who} crashes"},
    {"process_died", "death=returned", "{who} stops"},
    {"process_died", "", "{who} stops ({death:words})"},
    {"broker_fencing_changed", "reason=broker_fenced", "the controller fences {broker:node}",
     kMinor},
    {"broker_fencing_changed", "", "the controller fences {broker:node} ({reason:words})", kMinor},
    {"controller_activated", "", "{who} becomes the active controller", kMinor},
    {"zk_session_expired", "", "the ZooKeeper session of {session:session} expires", kMinor},
    {"log_directory_failed", "", "the log directory {path} of {who} goes offline"},
    {"", "why=*", "{who} stops with an error: $1"},
    {"metadata_applied", "", "{who} applies {from..end:offsets} of the metadata log"},
    {"acl_changed", "removed=true", "the controller removes the ACL"},
    {"access_decided", "allowed=true",
     "{who} still allows {principal} the operation {operation} on {resource}"},
    // Consumers.
    {"", "role=* is read at *", "{who} finds record $1 at offset $2", kMinor},
    {"record_delivered", "role=the last record it got",
     "{who} receives offset {offset} of {partition}, and no record after it"},
    {"record_delivered", "", "{who} receives record {value} from offset {offset} of {partition}"},
    {"reader_assigned", "", "{who} starts to read {partition}", kMinor},
    {"final_read_ended", "role=the final read finds more",
     "the final read finds {from..end:offsets} in {partition}", kMinor},
    {"final_read_ended", "", "the final read of {partition} does not find the record", kMinor},
    {"", "role=again", "{who} processes offset {offset} of {partition} a second time"},
    {"record_processed", "", "{who} processes offset {offset} of {partition}"},
    {"record_transformed", "", "{who} processes offset {offset} of {partition}"},
    {"consumer_position_set", "reason=committed",
     "{who} starts to read {partition} at the committed offset {position_after}"},
    {"consumer_position_set", "reason=reset",
     "{who} has no valid offset for {partition}, so auto.offset.reset moves it to offset "
     "{position_after}"},
    {"consumer_position_set", "",
     "{who} moves to offset {position_after} of {partition} ({reason:words})"},
    {"partition_assigned", "", "{who} gets {partition} in generation {generation} of its group"},
    {"partition_revoked", "lost=true", "{who} learns that it has lost {partition}"},
    {"partition_revoked", "", "{who} gives up {partition} in a rebalance"},
    {"offset_commit_began", "", "{who} asks to commit offset {offset} of {partition}"},
    {"offset_commit_ended", "outcome=ok", "{who} learns that offset {offset} is committed",
     kContinues},
    {"offset_commit_ended", "", "the commit of offset {offset} fails[ with {error}]", kContinues},
    {"offset_committed", "", "{who} stores offset {offset} of {partition} for group {group}"},
    {"committed_offset_fetched", "offset=none",
     "{who} reports that group {group} has no committed offset for {partition}"},
    {"committed_offset_fetched", "",
     "{who} reports {offset} as the committed offset of group {group} for {partition}"},
    {"committed_offset_removed", "",
     "{who} removes the committed offset of group {group} for {partition} ({reason:words})"},
    {"group_member_removed", "reason=left", "a member leaves group {group}"},
    {"group_member_removed", "",
     "the coordinator removes a member from group {group} ({reason:words})"},
    {"group_state_changed", "", "group {group} enters the state {to}[ ({reason})]"},
    // Transactions.
    {"transaction_began", "", "{who} starts transaction {transaction} of {transactional_id}"},
    {"transaction_offset_sent", "",
     "{who} adds offset {offset} of {partition} to transaction {transaction}"},
    {"offset_pending", "", "{who} stores offset {offset} of {partition} in an open transaction"},
    {"transaction_ended", "outcome=done",
     "{who} learns that transaction {transaction} is [?commit committed][!commit aborted]"},
    {"transaction_ended", "",
     "{who} tries to [?commit commit][!commit abort] transaction {transaction}, but gets {error}"},
    {"transaction_state_changed", "",
     "{who}, the coordinator, moves the transaction of {transactional_id} to the state {to}"},
    {"transaction_markers_sent", "",
     "{who}, the coordinator, sends the [?commit commit][!commit abort] marker for {partitions}"},
    {"transaction_coordinator_loaded", "", "{who} becomes the transaction coordinator"},
    {"transaction_verified", "", "{who} verifies that the transaction includes {partition}"},
    {"message_sent", "", "{who} sends the {api} {side}"},
    {"message_received", "", "{who} receives the {api} {side}"},
    // The end of the run.
    {"phase_began", "", "the faults phase ends, and the cluster gets time to recover", kMinor},
    {"healing_ended", "", "the cluster has still not recovered"},
    {"consumers_awaited", "", "the run ends"},
    {"sends_awaited", "", "the run ends"},
};

/// A second sentence for the roles that say more than their events.
constexpr std::pair<std::string_view, std::string_view> kRoleSentences[] = {
    {"* without it: UNCLEAN", "The election is unclean, because this broker was not in the ISR."},
    {"* before retention.ms asks for that", "The records are younger than retention.ms."},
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
