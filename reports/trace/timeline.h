#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/enum_names.h"
#include "sim/trace.h"

namespace assize::reports {

/// A run as a space-time diagram, with lanes side by side and rows in time order. All output
/// formats (text, Mermaid, DOT, SVG, HTML) are drawn from this structure. It defines the content,
/// the order and the wording, but not the appearance.
///
/// Rows are sorted by time and then by event id, and are not spaced to scale. Ranges of rows are
/// half-open, [from, to). A range that lasts until the end has `to` equal to rows.size(). Each
/// element holds the ids of the events that it shows. Every event in the window is either shown or
/// counted in a break, so `shown_events` plus the events in all breaks equals `window_events`.
struct Timeline {
    using LaneIndex = std::size_t;
    using RowIndex = std::size_t;

    enum class Role : std::uint8_t {
        kClient,
        kController,
        kZooKeeper,
        kBroker,
        kGroup,
        /// The lane shows the coordinator of a transactional id, whichever broker that is.
        kTransaction,
        kPartition,  // The lane shows the leader of a partition, whichever broker that is.
    };
    struct Lane {
        /// The process name from the trace, such as "broker-1". A lane that shows a role instead of
        /// a process has a name such as "group billing", "transaction my-id" or "partition
        /// orders-0".
        std::string process;
        std::string name;  // The lane's heading, such as "broker-1".
        Role role;
        /// The period that the lane is in when the timeline starts, such as "generation 5".
        std::string first = {};
    };

    /// A moment of the run, with one or more events.
    struct Row {
        sim::Instant at;
        sim::EventId event;            // The main event, for `assize log --event`.
        std::optional<int> step = {};  // The witness step number, starting at 1.
        /// The text that is written in the margin, to the right of the lanes.
        std::string note = {};
        bool violation = false;  // True for the witness step that violates the guarantee.
        std::vector<sim::EventId> more = {};  // The other events of the row.
    };

    /// The kind of a mark, which is the label for an event. Each kind has a symbol and a colour.
    enum class MarkKind : std::uint8_t {
        kAppend,         // Records were appended to a log.
        kHighWatermark,  // The high watermark moved.
        kTruncate,       // Records were dropped from a log, or its truncation was decided.
        kLog,            // Any other log event, such as a load, a creation, a flush or retention.
        kIsr,            // An ISR was proposed, committed, rejected, or decided by the controller.
        kLeader,         // A leader of a partition was chosen, or took over.
        kFollower,       // A replica became a follower, or was stopped.
        kElection,       // An election of the active controller.
        /// Any other controller decision, such as fencing, or a topic or config change.
        kController,
        kCrash,  // A process crashed, or its host lost power.
        kStop,   // A process began or completed a clean shutdown.
        kRestart,
        kPause,
        kResume,
        kDiskFault,
        kClockFault,
        kNetworkFault,  // A fault of the network, or its effect on a connection.
        kFault,         // Any other fault of the plan, or an action of the simulated administrator.
        kRepair,        // A fault ended.
        kPhase,         // The run entered its next phase.
        kSend,      // An application gave a record to a producer, or the producer sent the record.
        kPromise,   // A client learned that a record was written.
        kRefusal,   // A client learned that a request failed.
        kUnknown,   // A request ended, but the client does not know whether it took effect.
        kDelivery,  // A consumer returned a record to its user, or read past its offset.
        kProcessing,   // The application of a consumer group processed a record.
        kCommit,       // A group's offset was committed, removed or fetched.
        kGroup,        // A group's members, generation or coordinator changed.
        kRebalance,    // A rebalance started.
        kAssignment,   // A partition was assigned to a consumer, or revoked.
        kTransaction,  // A transaction started, or a broker learned about it.
        kMarker,       // A transaction was decided, or its marker was written.
        kMessage,      // One end of a message whose other end is in another row.
        kConnection,   // Any other network event.
        kFile,         // Any other disk event.
        kViolation,    // The event that violates the guarantee.
        kOther,
    };
    struct Mark {
        RowIndex row;
        /// The mark's lane, or std::nullopt if the mark applies to all lanes or to the network.
        std::optional<LaneIndex> lane;
        MarkKind kind;
        std::string text;  // A short label, such as "appends @41", "ISR {1}" or "crash".
        sim::EventId event;
        std::optional<int> step = {};  // The witness step number, starting at 1.
    };

    enum class Fate : std::uint8_t {
        kArrived,   // The message arrived, and caused an event that is shown.
        kLost,      // The message never arrived.
        kDelayed,   // The message arrived late because of a fault.
        kRepeated,  // The message is a retry of a message that arrived earlier.
    };
    struct Arrow {
        RowIndex from_row;
        LaneIndex from_lane;
        /// The row in which the message arrived or was lost. It equals `from_row` if no other row
        /// comes between the send and the arrival.
        RowIndex to_row;
        LaneIndex to_lane;
        std::string label;  // For example, "Produce x=41 acks=all".
        Fate fate;
        sim::Instant sent_at;
        /// The time of the arrival. For a lost message, this equals `sent_at`.
        sim::Instant arrived_at;
        sim::EventId sent;
        std::optional<sim::EventId> arrived;
        /// The number of consecutive equal messages. It is shown as, for example, "6 times".
        std::int64_t count = 1;
    };

    /// The state of a lane's process, including its role for the partition that the timeline is
    /// about. ZooKeeper servers reuse the states of replicas. A server is kLeader or kInSync while
    /// it serves clients, and otherwise kOutOfSync.
    enum class LaneStateKind : std::uint8_t {
        kLeader,
        kInSync,
        kOutOfSync,  // A replica that is not in the ISR.
        kUp,         // A client, a controller, or a broker without a replica.
        kActive,     // The active controller.
        kOwner,      // A consumer to which its group has assigned the timeline's partition.
        kRebalance,  // A group between two generations.
        kPaused,
        kDown,
    };
    struct LaneState {
        LaneIndex lane;
        RowIndex from;
        RowIndex to;
        LaneStateKind state;
        /// The event that started this state, or std::nullopt if the lane had this state from the
        /// start.
        std::optional<sim::EventId> since = {};
    };

    /// The range of rows in which a fault is active.
    struct Band {
        RowIndex from;
        RowIndex to;
        /// The affected lanes, from left to right. Empty means all lanes.
        std::vector<LaneIndex> lanes;
        MarkKind kind;
        std::string text;  // "partition {broker-1} | {broker-2 broker-3}"
        sim::EventId began;
        std::map<std::string, std::size_t> sides = {};  // By process, counted from 1.
    };

    /// A period in the history of a group, a consumer, a transaction or a broker, drawn beside the
    /// state of the lane.
    enum class PeriodKind : std::uint8_t {
        kGeneration,  // A group is in a generation.
        kRebalance,   // A group is rebalancing.
        kPartitions,  // A consumer owns partitions.
        kController,  // A broker in ZooKeeper mode believes that it is the controller.
        kOpen,  // A transaction is open, and this lane's process or role never learns the outcome.
        kCommitted,   // A transaction is open, and will be committed.
        kAborted,     // A transaction is open, and will be aborted.
        kCommitting,  // A commit has been requested or decided, but is not complete.
        kAborting,    // An abort has been requested or decided, but is not complete.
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
        std::string kind;  // An event kind, or an API name such as "Fetch request".
        std::int64_t count;
    };
    /// The events that are left out between two rows.
    struct Break {
        RowIndex before;  // The break is drawn just above this row.
        sim::Instant from;
        sim::Instant to;
        std::int64_t events;
        /// The counts for each kind, most frequent first. They add up to `events`.
        std::vector<CountOfKind> by_kind;
        std::int64_t lost_messages = 0;  // How many of the omitted events are lost messages.
    };

    std::string title;  // "durability.acked-survives: record p1/41 of orders-0 was ..."
    /// The subject, such as "orders-0@41". Empty if the timeline is about the faults.
    std::string about;
    std::vector<Lane> lanes;  // Ordered as clients, controllers, brokers, and then readers.
    std::vector<Row> rows;
    std::vector<Mark> marks;    // Sorted by row, and then by lane.
    std::vector<Arrow> arrows;  // Sorted by the row in which they end.
    /// Sorted by lane, and then by row. The states of a lane have no gaps and do not overlap.
    std::vector<LaneState> states;
    std::vector<Band> bands;  // Sorted by the row in which they start.
    /// Sorted by lane, and then by row. Two periods on one lane can overlap in only two cases: they
    /// belong to different transactional ids, or only one of them belongs to a transaction.
    std::vector<Period> periods;
    /// Sorted by row. There is at most one break before each row, and one after the last row.
    std::vector<Break> breaks;

    // The following fields form the footer, which summarizes the omitted events and gives the
    // command that shows them.

    std::int64_t window_events = 0;  // The number of events in the window, whether shown or not.
    std::int64_t shown_events = 0;
    std::vector<CountOfKind> left_out;  // The counts of omitted events, most frequent first.
    std::vector<std::string> omitted;   // Descriptions of the lanes or rows that did not fit.
    std::string command;                // "assize timeline out/leader_crash-1 --all"

    /// The page number, from 1 to `pages`. Each page starts with the last row of the previous page.
    int page = 1;
    int pages = 1;
    sim::Instant time_zero = sim::Instant::origin();  // See EventLog::time_zero().
};

std::string_view to_string(Timeline::Role role);
ENUM_NAMES(Timeline::MarkKind);
ENUM_NAMES(Timeline::Fate);
ENUM_NAMES(Timeline::LaneStateKind);
ENUM_NAMES(Timeline::PeriodKind);
bool concerns_transaction(Timeline::PeriodKind kind);

/// Returns the row that covers the event at `index`. `last_of_row` holds the index of the last
/// event in each row.
Timeline::RowIndex row_of(const std::vector<std::size_t>& last_of_row, std::size_t index);

/// Formats the time since `zero` in milliseconds, such as "2192.880". All timelines use this
/// format.
std::string milliseconds(sim::Instant at, sim::Instant zero);
/// Formats a duration briefly, such as "28 ms", "1.4 s", "300 us" or "12 h".
std::string short_duration(sim::Duration duration);
/// Returns text such as "46 events: 31 Fetch request, 12 Fetch response, 3 others". At most `most`
/// kinds are named, starting with the most frequent kind.
std::string counted(std::int64_t events, const std::vector<Timeline::CountOfKind>& by_kind,
                    std::size_t most = 3);
/// Formats a number with thousands separators, such as "4,118".
std::string grouped(std::int64_t number);

}  // namespace assize::reports
