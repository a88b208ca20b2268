#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "model/controller/kraft/batch_accumulator.h"
#include "model/controller/kraft/listener.h"
#include "model/controller/kraft/options.h"
#include "model/controller/kraft/transport.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "sim/fiber.h"
#include "sim/non_copyable.h"
#include "sim/result.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::model::log {
class LogDirectory;
}

namespace assize::model::wire {
enum class ErrorCode : std::int16_t;
struct DescribeQuorumRequest;
struct DescribeQuorumResponse;
}  // namespace assize::model::wire

namespace assize::model::kraft {

class RaftMachine;

/// A node of the quorum of the metadata log: a voter, or an observer (a broker).
///
/// run() drives the node. Any fiber of the same incarnation can pass requests of other nodes
/// to handle(); the node sends its own requests through a Transport, and delivers committed
/// records to the listener. Its files are in `<directory>/__cluster_metadata-0`: the log,
/// `quorum-state`, and snapshots `<offset>-<epoch>.checkpoint`.
/// Requires: destroyed after all fibers that use it, and before its process.
/// Source: KafkaRaftClient of Kafka 4.x (KIP-595, KIP-630, KIP-996), kraft.version 0.
/// Departs: a pre-vote with a greater epoch does not change the voter; a candidate that lost
/// waits as in 3.9, then becomes prospective; a leader that resigned informs its listener,
/// and starts a new epoch when its time is over (so a disconnected node bumps its epoch
/// only once); no reconfiguration (KIP-853): a voter is identified by its id, and still
/// counts with a new disk; the transport knows the endpoints of the voters, so none are
/// missing.
class RaftNode : sim::NonCopyable {
public:
    /// Reads the state from disk. Fails: the error of the directory.
    /// Requires: the directory and the listener outlive the node.
    static sim::Result<std::unique_ptr<RaftNode>, wire::ErrorCode> open(
        sim::Fiber& fiber, log::LogDirectory& directory, RaftOptions options,
        RaftListener& listener);
    ~RaftNode();

    enum class End : std::uint8_t {
        kShutDown,  // After shut_down().
        kFailed,    // A disk error or a broken invariant. The process should end.
    };
    /// Takes part in the quorum until the node ends. Requires: called once.
    End run(sim::Fiber& fiber, Transport& transport);

    // --- Functions for the state machine. None of them waits.

    /// Queues records to be appended, all or none. They are written and replicated soon after, and
    /// are committed when on_commit() receives them. If the leader changes before that, they may be
    /// committed or lost.
    /// Requires: at least one record.
    sim::Result<AppendedAt, RaftAppendError> append(LeaderEpoch epoch,
                                                    std::vector<wire::Bytes> records,
                                                    Atomicity atomicity);
    /// Resigns, if this node is the leader of that epoch.
    void resign(LeaderEpoch epoch);
    /// Ends run(). A leader informs the voters first, and stays until one of them is elected or
    /// `patience` is over.
    void shut_down(sim::Duration patience);

    BrokerId node() const;
    LeaderAndEpoch leader_and_epoch() const;
    /// Returns none until it is known in this incarnation.
    std::optional<Offset> high_watermark() const;
    Offset log_start_offset() const;
    Offset log_end_offset() const;
    std::optional<LogPosition> latest_snapshot() const;

    // --- Snapshots.

    /// Writes a snapshot with the state of all records up to and including `last_contained`;
    /// durable when it returns. Returns false if there is one with the same or a greater
    /// offset.
    /// Requires: the listener has received `last_contained`, which has that epoch.
    /// Fails: a disk error.
    sim::Result<bool, wire::ErrorCode> create_snapshot(sim::Fiber& fiber, Offset last_contained,
                                                       LeaderEpoch epoch,
                                                       std::int64_t last_contained_timestamp_ms,
                                                       const std::vector<wire::Bytes>& records);

    // --- Requests of other nodes and of clients. A fetch waits for records as long as it asks to.

    wire::FetchResponse handle(sim::Fiber& fiber, const wire::FetchRequest& request);
    /// Passes a Vote, BeginQuorumEpoch, EndQuorumEpoch, FetchSnapshot or DescribeQuorum request to
    /// the fiber of run() and waits for the response. The response is BROKER_NOT_AVAILABLE if the
    /// node does not run, or ends meanwhile.
    template <class Request>
    typename Request::Response handle(sim::Fiber& fiber, const Request& request);

private:
    RaftNode(std::unique_ptr<RaftMachine> machine, RaftListener& listener);

    /// Returns true if a fetch without a result would have one now.
    bool needs_early_heartbeat(const wire::FetchRequest& request) const;
    void step(sim::Fiber& fiber);

    std::unique_ptr<RaftMachine> machine_;
    RaftListener& listener_;
    std::deque<std::function<void(sim::Fiber&)>> inbox_;
    sim::Condition wake_;  // Wakes run() for new requests or records.
    bool running_ = false;
};

}  // namespace assize::model::kraft
