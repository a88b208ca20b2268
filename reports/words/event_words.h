#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "reports/trace/event_log.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// The importance of an event for a timeline: those of less weight are left out first.
enum class Weight : std::uint8_t {
    kNone,  // Shown only if all events are asked for.
    kLow,   // Shown if there is room.
    kMiddle,
    kHigh,  // The fate of the records that a timeline is about.
    kMust,  // Faults; changes of role, epoch and ISR of the partition.
    kWitness,
};

/// The timelines that an event of a kind belongs to.
enum class Scope : std::uint8_t {
    kNever,
    kAlways,
    kCluster,      // Decisions of controllers about the whole cluster.
    kPartition,    // Events about the partition that the timeline is about.
    kRecords,      // Events about the records or sends that it is about.
    kGroup,        // Events about the consumer group that it is about.
    kOwnership,    // Events about the partition in that group.
    kTransaction,  // Events about the transactional ids that were named.
    kProducer,     // The same; if none was named, events about all of them.
};

/// The words and the look of one kind of event: the only place to change when the trace gets a new
/// fact. All reports take theirs from here: the terminal, pictures and the page.
///
/// `sentence`, `lane` and `note` are text with places for fields:
///     {base}          the field as it is; a list of numbers in braces
///     {leader:node}   a node's id as its name: broker-2
///     {host:host}     a host's number as its name
///     {producer_id:producer}  a producer id as the transactional id, or the process, that has it
///     {session:session}  a ZooKeeper session as the process that opened it
///     {zxid:zxid}     a zxid in hexadecimal: 0x100000001
///     {by_ns:time}    nanoseconds as a time with its unit
///     {acks:acks}     -1 as "all"
///     {reason:words}  an identifier as words: "session expired" of session_expired
///     {isr:was}       the value that the same field had before, if it had another one
///     {leader:node_was}  the same as a node
///     {base..end}     the offsets of [base, end): @41, or @41..43
///     {first..=last}  the same of [first, last]
///     {of}            the topic-partition that the fact is about
///     {began}         the description of the fault that the fact ends
///     {moved}         the replicas of a partition whose reassignment the fact completes
///     {who}, {isr:nodes}, {end:last}, {base..end:offsets}   only in stories: the process, a list
///                     of names, the offset before `end`, and "offsets 41 to 43"
///     [... {x} ...]   left out if {x} holds nothing, is empty or zero-length
///     [?flag ...]     left out unless the flag is set;  [!flag ...]  unless it is not
struct EventWords {
    std::string_view kind;
    std::string_view when;      // "field=value", several joined by "&". Empty: always.
                                // A value that ends in "*" is a prefix.
    std::string_view sentence;  // After the name of the process. Empty: that of the next row that
                                // applies.
    std::string_view lane;      // So few words that they fit on a lane. Empty: the kind's name.
    Timeline::MarkKind mark;
    Weight weight = Weight::kNone;
    Scope scope = Scope::kNever;
    std::string_view note = {};  // At the margin of a timeline.
};

/// A table of words, and the name of the group under which the page shows or hides its events.
struct EventGroup {
    std::string_view name;
    std::span<const EventWords> words;
};

/// Returns all tables. Rows of one kind stand together, in the order in which they are tried.
std::span<const EventGroup> all_event_words();

/// Finds the words for the events of one log.
/// Requires: the log is complete, and outlives the table.
class EventWordsTable {
public:
    explicit EventWordsTable(const EventLog& log);

    /// Returns the first row that applies; null if there is none for the kind of the event.
    const EventWords* find(std::size_t index) const;
    /// Returns the sentence for an event; empty if there is none.
    std::string_view sentence_of(std::size_t index) const;

private:
    bool applies(const EventWords& words, std::size_t index) const;
    std::span<const EventWords> rows_of(std::size_t index) const;

    const EventLog& log_;
    std::vector<std::span<const EventWords>> words_;  // By the Name of the kind.
};

}  // namespace assize::reports
