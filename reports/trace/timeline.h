#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/enum_names.h"
#include "sim/trace.h"

namespace assize::reports {

/// A run as a space-time diagram: lanes side by side, and rows in the order of time.
/// All drawers share this value (text, Mermaid, DOT, SVG, HTML). It has the contents, their order
/// and their words, and nothing about their look.
///
/// Rows are in order of time and of event id, whatever the time between them.
/// Intervals of rows are half-open, [from, to), and `to` may be rows.size(): up to the end.
/// Each part has the ids of the events that it shows, and all events of the window are either shown
/// or counted in a break (`shown_events` + the breaks' events = `window_events`).
struct Timeline {
    using LaneIndex = std::size_t;
    using RowIndex = std::size_t;

    enum class Role : std::uint8_t {
        kClient,
        kController,
        kZooKeeper,
        kBroker,
        kGroup,
        kTransaction,  // The coordinator of a transactional id.
        kPartition,    // The leader of a partition, whatever broker that is.
        kOther,
    };
    struct Lane {
        std::string process;  // As in the trace: "broker-1". Of what is no process: "group
                              // billing", "transaction ledger", "partition orders-0". Empty for
                              // kOther: the network.
        std::string name;     // As at the head of the lane: "broker-1".
        Role role;
        std::string first = {};  // The text of the period in which the timeline begins.
    };

    /// A moment of the run, with one or more events.
    struct Row {
        sim::Instant at;
        sim::EventId event;                   // The main event, for `assize show`.
        std::optional<int> step = {};         // Of the witness, from 1.
        std::string note = {};                // At the margin.
        bool violation = false;               // The witness step that breaks the guarantee.
        std::vector<sim::EventId> more = {};  // The other events of the row.
    };

    /// The kind of a mark. Drawers have a glyph and a colour for each.
    enum class MarkKind : std::uint8_t {
        kAppend,         // Records were appended to a log.
        kHighWatermark,  // The high watermark moved.
        kTruncate,       // Records were dropped from a log, or its truncation was decided.
        kLog,            // Anything else about a log: loaded, created, flushed, retention.
        kIsr,            // An ISR was proposed, committed, refused, or decided by the controller.
        kLeader,         // A leader of a partition was chosen, or took over.
        kFollower,       // A replica follows, or stopped.
        kElection,       // An election of the active controller.
        kController,     // Anything else that a controller decided: fencing, topics, config.
        kCrash,          // A process crashed, or its host lost power.
        kStop,           // A process stopped in good order, or begins to.
        kRestart,
        kPause,
        kResume,
        kDiskFault,
        kClockFault,
        kNetworkFault,  // A fault of the network, or its effect on a connection.
        kFault,         // Another fault of the plan, or an operator's act.
        kRepair,        // A fault ended.
        kPhase,         // The run entered its next phase.
        kSend,          // A user gave a record to a producer, or the producer sent it.
        kPromise,       // A client learned that a record is written.
        kRefusal,       // A client learned that a request failed.
        kUnknown,       // A client learned that a request may have failed.
        kDelivery,      // A consumer returned a record to its user, or read past its offset.
        kProcessing,    // The application of a consumer group processed a record.
        kCommit,        // An offset was committed for a group, or removed, or returned.
        kGroup,         // A group changed: its members, its generation, its coordinator.
        kRebalance,     // A rebalance began.
        kAssignment,    // A consumer was given a partition, or gave it up.
        kTransaction,   // A transaction began, or a broker learned of it.
        kMarker,        // A transaction was decided, or its marker was written.
        kMessage,       // One end of a message whose other end is in another row.
        kConnection,    // Anything else about the network.
        kFile,          // Anything else about a disk.
        kViolation,     // The guarantee is broken here.
        kOther,
    };
    struct Mark {
        RowIndex row;
        std::optional<LaneIndex> lane;  // None: about all lanes, or about the network.
        MarkKind kind;
        std::string text;  // Short: "appends @41", "ISR {1}", "crash".
        sim::EventId event;
        std::optional<int> step = {};  // Of the witness, from 1.
    };

    enum class Fate : std::uint8_t {
        kArrived,         // It arrived, and led to an event that is shown.
        kChangedNothing,  // It arrived, and changed nothing.
        kLost,            // It never arrived.
        kDelayed,         // It arrived late because of a fault.
        kRepeated,        // A copy of a message that arrived before: a retry.
    };
    struct Arrow {
        RowIndex from_row;
        LaneIndex from_lane;
        RowIndex to_row;  // Equal to from_row if no row lies between. For a lost message: the
                          // row in which it was lost.
        LaneIndex to_lane;
        std::string label;  // "Produce x=41 acks=all"
        Fate fate;
        sim::Instant sent_at;
        sim::Instant arrived_at;  // For a lost message: the time at which it was lost or sent.
        sim::EventId sent;
        std::optional<sim::EventId> arrived;
        std::optional<std::uint64_t> message = {};  // The frame's id.
        std::int64_t count = 1;                     // Equal messages in a row, shown as "6 times".
    };

    /// The state of a lane's process, with its role for the partition that the timeline is about.
    /// A ZooKeeper server is kLeader or kInSync while it serves, and otherwise kOutOfSync.
    enum class LaneStateKind : std::uint8_t {
        kLeader,
        kInSync,
        kOutOfSync,  // A replica, not in the ISR.
        kUp,         // A client, a controller, or a broker without a replica.
        kActive,     // The active controller.
        kOwner,      // A consumer that reads the partition for its group.
        kRebalance,  // A group between two generations.
        kPaused,
        kDown,
    };
    struct LaneState {
        LaneIndex lane;
        RowIndex from;
        RowIndex to;
        LaneStateKind state;
        std::optional<sim::EventId> since =
            {};  // The event that began it; none: since the beginning.
    };

    /// A fault that lasts.
    struct Band {
        RowIndex from;
        RowIndex to;
        std::vector<LaneIndex> lanes;  // The lanes that it affects, from left to right; empty: all.
        MarkKind kind;
        std::string text;  // "partition {broker-1} | {broker-2 broker-3}"
        sim::EventId began;
        std::optional<sim::EventId> ended;  // None: not before the end of the timeline.
    };

    /// A period in the history of a group, a consumer, a transaction or a broker, drawn beside the
    /// state of the lane.
    enum class PeriodKind : std::uint8_t {
        kGeneration,  // A group is in a generation.
        kRebalance,   // A group changes to the next one.
        kPartitions,  // A consumer has partitions.
        kController,  // A broker of a cluster with ZooKeeper believes that it is the controller.
        kOpen,        // A transaction whose end is not known on the lane.
        kCommitted,   // A transaction, until it is committed.
        kAborted,     // A transaction, until it is aborted.
        kCommitting,  // The commit is asked for or decided, and not complete.
        kAborting,    // The same for an abort.
    };
    struct Period {
        LaneIndex lane;
        RowIndex from;
        RowIndex to;
        PeriodKind kind;
        std::string text;  // "generation 5", "rebalance, 3.2 s", "has orders-0,1", "transaction 7"
        sim::EventId began;
    };

    struct CountOfKind {
        std::string kind;  // A fact's name, or an API's: "Fetch request".
        std::int64_t count;
    };
    /// The events that are left out between two rows.
    struct Break {
        RowIndex before;  // It lies between row before - 1 and row before.
        sim::Instant from;
        sim::Instant to;
        std::int64_t events;
        std::vector<CountOfKind> by_kind;  // The most frequent first; they add up to `events`.
        std::int64_t lost_messages = 0;    // Of these.
    };

    std::string title;        // "durability.acked-survives: record p1/41 of orders-0 was ..."
    std::string about;        // Its subject: "orders-0@41"; empty: the faults.
    std::vector<Lane> lanes;  // Clients, controllers, brokers, then readers.
    std::vector<Row> rows;
    std::vector<Mark> marks;        // By row, then by lane.
    std::vector<Arrow> arrows;      // By the row where they end.
    std::vector<LaneState> states;  // Of each lane without gap or overlap; by lane, then by row.
    std::vector<Band> bands;        // By the row where they begin.
    std::vector<Period> periods;    // By lane, then by row. Those of one transactional id do not
                                    // overlap on a lane, nor do those of no transaction.
    std::vector<Break> breaks;      // By row; at most one before each row, and one after the last.

    // The footer: all events that were left out, and the command that shows them.

    std::int64_t window_events = 0;  // In all, shown or not.
    std::int64_t shown_events = 0;
    std::vector<CountOfKind> left_out;  // The most frequent first.
    std::vector<std::string> omitted;   // Lanes or rows that had no room, in words.
    std::string command;                // "assize timeline out/leader_crash-1 --all"

    int page = 1;  // Of `pages`; each page begins with the last row of the one before.
    int pages = 1;
};

std::string_view to_string(Timeline::Role role);
ENUM_NAMES(Timeline::MarkKind);
ENUM_NAMES(Timeline::Fate);
ENUM_NAMES(Timeline::LaneStateKind);
ENUM_NAMES(Timeline::PeriodKind);
bool is_of_transaction(Timeline::PeriodKind kind);

/// Returns the row that shows a place in the log. `last_of_row` has the place where each row ends.
Timeline::RowIndex row_of(const std::vector<std::size_t>& last_of_row, std::size_t index);

/// Returns milliseconds of virtual time, as all drawers show times: "2192.880".
std::string milliseconds(sim::Instant at);
/// Returns a duration in few digits: "28 ms", "1.4 s", "300 us", "12 h".
std::string short_duration(sim::Duration duration);
/// Returns "46 events: 31 Fetch request, 12 Fetch response, 3 others", with the names of the `most`
/// most frequent kinds.
std::string counted(std::int64_t events, const std::vector<Timeline::CountOfKind>& by_kind,
                    std::size_t most = 3);
/// Returns 4118 as "4 118".
std::string grouped(std::int64_t number);

}  // namespace assize::reports
