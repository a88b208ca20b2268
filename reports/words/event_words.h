#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "reports/trace/event_log.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// The importance of an event for a timeline. Events with a lower weight are dropped first.
enum class Weight : std::uint8_t {
    kNone,  // Shown only if the user asks for all events.
    kLow,   // Shown if there is room.
    kMiddle,
    kHigh,  // Shows what happened to the records that the timeline is about.
    kMust,  // Faults, and changes of the partition's roles, leader epoch and ISR.
    kWitness,
};

/// Determines which timelines show the events of a kind.
enum class Scope : std::uint8_t {
    kNever,
    kAlways,
    kCluster,      // Decisions of controllers about the whole cluster.
    kPartition,    // Events about the partition that the timeline is about.
    kRecords,      // Events about the records or sends that the timeline is about.
    kGroup,        // Events about the consumer group that the timeline is about.
    kOwnership,    // Events about which group member owns the timeline's partition.
    kTransaction,  // Events about the transactions that the timeline shows (ShownTransactions).
    kProducer,     // Events about the timeline's transactional ids, in any transaction.
};

/// The wording and the appearance of one kind of event. The terminal output, the pictures and the
/// HTML report all use these tables, so a new kind of event needs a change only here.
///
/// `sentence`, `lane` and `note` are templates with these placeholders:
///   {base}                  the field's value; a list of numbers is shown in braces
///   {leader:node}           a node id as a name, such as broker-2
///   {host:host}             a host number as a name
///   {producer_id:producer}  a producer id as its transactional id or its process
///   {session:session}       a ZooKeeper session as the process that opened it
///   {zxid:zxid}             a zxid in hexadecimal, such as 0x100000001
///   {by_ns:time}            nanoseconds as a duration with a unit
///   {acks:acks}             the acks setting, with -1 shown as "all"
///   {reason:words}          an identifier as words, so session_expired is "session expired"
///   {isr:was}               the field's previous value, if the value has changed
///   {leader:node_was}       like :was, but shown as a node name
///   {base..end}             the offsets [base, end), such as @41 or @41..43
///   {first..=last}          the offsets [first, last], in the same format
///   {of}                    the partition that the event is about
///   {began}                 the description of the fault that the event ends
///   {moved}                 the new replicas, if the event completes a reassignment
/// These placeholders are available only in stories:
///   {who}                   the event's process
///   {isr:nodes}             a list of node names
///   {end:last}              the offset before `end`
///   {base..end:offsets}     a range in words, such as "offsets 41 to 43"
/// Square brackets mark optional text:
///   [... {x} ...]           omitted if {x} has no value, is empty, or has zero length
///   [?flag ...]             included only if the flag is set
///   [!flag ...]             included only if the flag is not set
struct EventWords {
    std::string_view kind;
    /// The conditions for this row, in the form "field=value" and joined by "&". A value that ends
    /// in "*" matches as a prefix. An empty string always matches.
    std::string_view when;
    /// The template for the text that follows the process name. If this string is empty, the
    /// sentence comes from the next table row that matches the event.
    std::string_view sentence;
    /// A label that is short enough to fit on a lane. If empty, the kind's name is used.
    std::string_view lane;
    Timeline::MarkKind mark;
    Weight weight = Weight::kNone;
    Scope scope = Scope::kNever;
    std::string_view note = {};  // The text in the margin of a timeline.
};

/// A named table of EventWords. The HTML report lets the user show or hide events by group.
struct EventGroup {
    std::string_view name;
    std::span<const EventWords> words;
};

/// Returns all tables. The rows for one event kind are adjacent, and are tried in order.
std::span<const EventGroup> all_event_words();

/// Looks up the EventWords for the events of one log.
/// Requires: the log is complete, and outlives this object.
class EventWordsTable {
public:
    explicit EventWordsTable(const EventLog& log);

    /// Returns the first row that matches the event, or null if no row matches.
    const EventWords* find(std::size_t index) const;
    /// Returns the sentence template for an event, or an empty string if it has no template.
    std::string_view sentence_of(std::size_t index) const;

private:
    bool applies(const EventWords& words, std::size_t index) const;
    std::span<const EventWords> rows_of(std::size_t index) const;

    const EventLog& log_;
    /// Indexed by the EventLog::Name of the event kind.
    std::vector<std::span<const EventWords>> words_;
};

}  // namespace assize::reports
