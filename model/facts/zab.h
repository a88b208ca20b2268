#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "sim/enum_names.h"

namespace assize::model {

// Facts about ZAB, the protocol that replicates the transactions of a ZooKeeper ensemble. A zxid
// has the epoch of its leader in the upper 32 bits, and a counter from 1 in the lower 32; zxid 0 is
// the empty history. A digest is the CRC-32C of the bytes of a transaction.
// Subjects, both of "zookeeper": "zab_epoch", and "zxids" for facts about transactions.

/// State of a server in ZAB.
enum class ZabState : std::uint8_t { kLooking, kFollowing, kLeading };
ENUM_NAMES(ZabState);

/// Phase of ZAB. A looking server is in kElection. A server serves clients only in kBroadcast.
enum class ZabPhase : std::uint8_t { kElection, kDiscovery, kSynchronization, kBroadcast };
ENUM_NAMES(ZabPhase);

/// Reason why a server's state or phase changed.
enum class ZabReason : std::uint8_t {
    kStarted,            // The process started.
    kElected,            // The election ended.
    kPhaseCompleted,     // The previous phase ended normally.
    kLeaderUnreachable,  // No connection to the elected leader.
    kConnectionLost,     // The connection to the leader ended.
    kInitLimit,          // Discovery or synchronization took longer than initLimit.
    kSyncLimit,          // The leader was silent for syncLimit.
    kQuorumLost,         // The leader has no quorum of followers.
    kStaleLeader,        // The leader's epoch or history is older than that of a follower.
    kBadPacket,          // A packet was damaged, or out of order.
};
ENUM_NAMES(ZabReason);

/// Way in which a leader brings a follower up to date.
enum class ZabSyncKind : std::uint8_t {
    kDiff,   // Sends the missing transactions.
    kTrunc,  // Has it remove transactions that the leader lacks, then sends the missing ones.
    kSnap,   // Sends a snapshot, then the transactions after it.
};
ENUM_NAMES(ZabSyncKind);

/// Its history is the snapshot and the log up to `last_zxid`, all of it durable.
struct ZabStarted {
    static constexpr std::string_view kName = "zab_started";
    static constexpr std::string_view kMeaning = "a ZooKeeper server started and read its disk";
    std::int32_t server;
    std::int32_t servers;
    std::int64_t snapshot_zxid;
    std::int64_t last_zxid;
    std::int32_t accepted_epoch;
    std::int32_t current_epoch;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabStarted::server, "the server");
        field("servers", &ZabStarted::servers, "size of the ensemble");
        field("snapshot_zxid", &ZabStarted::snapshot_zxid,
              "last zxid in the snapshot that it loaded, or 0");
        field("last_zxid", &ZabStarted::last_zxid, "last zxid of its history");
        field("accepted_epoch", &ZabStarted::accepted_epoch, "its stored acceptedEpoch");
        field("current_epoch", &ZabStarted::current_epoch, "its stored currentEpoch");
    }
};

/// A leader is established when it enters kBroadcast.
struct ZabStateChanged {
    static constexpr std::string_view kName = "zab_state_changed";
    static constexpr std::string_view kMeaning = "a ZooKeeper server changed its state or phase";
    std::int32_t server;
    ZabState state;
    ZabPhase phase;
    std::optional<std::int32_t> leader;
    std::int32_t epoch;
    std::int64_t last_zxid;
    ZabReason reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabStateChanged::server, "the server");
        field("state", &ZabStateChanged::state, "new state");
        field("phase", &ZabStateChanged::phase, "new phase");
        field("leader", &ZabStateChanged::leader, "its leader; none while looking");
        field("epoch", &ZabStateChanged::epoch,
              "epoch of that leader; its own currentEpoch until discovery has ended");
        field("last_zxid", &ZabStateChanged::last_zxid, "last zxid of its history");
        field("reason", &ZabStateChanged::reason, "reason for the change");
    }
};

struct ZabEpochStored {
    static constexpr std::string_view kName = "zab_epoch_stored";
    static constexpr std::string_view kMeaning = "a ZooKeeper server stored an epoch durably";
    std::int32_t server;
    std::int32_t accepted_epoch;
    std::int32_t current_epoch;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabEpochStored::server, "the server");
        field("accepted_epoch", &ZabEpochStored::accepted_epoch,
              "newest epoch that a leader proposed to it");
        field("current_epoch", &ZabEpochStored::current_epoch,
              "newest epoch whose initial history it has");
    }
};

struct ZabSyncBegan {
    static constexpr std::string_view kName = "zab_sync_began";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper leader began to bring a follower up to date";
    std::int32_t server;
    std::int32_t follower;
    std::int32_t epoch;
    ZabSyncKind kind;
    std::int64_t follower_zxid;
    std::int64_t from_zxid;
    std::int64_t last_zxid;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabSyncBegan::server, "the leader");
        field("follower", &ZabSyncBegan::follower, "the follower");
        field("epoch", &ZabSyncBegan::epoch, "epoch of the leader");
        field("kind", &ZabSyncBegan::kind, "kind of synchronization");
        field("follower_zxid", &ZabSyncBegan::follower_zxid, "last zxid of the follower");
        field("from_zxid", &ZabSyncBegan::from_zxid,
              "zxid after which the leader sends transactions");
        field("last_zxid", &ZabSyncBegan::last_zxid, "last zxid of the leader");
    }
};

struct ZabProposed {
    static constexpr std::string_view kName = "zab_proposed";
    static constexpr std::string_view kMeaning = "a ZooKeeper leader proposed a transaction";
    std::int32_t server;
    std::int64_t zxid;
    std::uint32_t digest;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabProposed::server, "the leader");
        field("zxid", &ZabProposed::zxid, "zxid of the transaction");
        field("digest", &ZabProposed::digest, "checksum of its bytes");
    }
};

/// It is not durable before a ZabLogSynced covers it.
struct ZabLogged {
    static constexpr std::string_view kName = "zab_logged";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper server added a transaction to its history";
    std::int32_t server;
    std::int64_t zxid;
    std::uint32_t digest;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabLogged::server, "the server");
        field("zxid", &ZabLogged::zxid, "zxid of the transaction");
        field("digest", &ZabLogged::digest, "checksum of its bytes");
    }
};

struct ZabLogSynced {
    static constexpr std::string_view kName = "zab_log_synced";
    static constexpr std::string_view kMeaning = "a ZooKeeper server synced its transaction log";
    std::int32_t server;
    std::int64_t zxid;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabLogSynced::server, "the server");
        field("zxid", &ZabLogSynced::zxid, "its history is durable up to this zxid");
    }
};

struct ZabAcknowledged {
    static constexpr std::string_view kName = "zab_acknowledged";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper follower acknowledged its history to its leader";
    std::int32_t server;
    std::int32_t epoch;
    std::int64_t zxid;
    bool new_leader;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabAcknowledged::server, "the follower");
        field("epoch", &ZabAcknowledged::epoch, "epoch of the leader");
        field("zxid", &ZabAcknowledged::zxid, "last zxid that it acknowledges");
        field("new_leader", &ZabAcknowledged::new_leader,
              "true if it answers NEWLEADER, false if proposals");
    }
};

struct ZabTruncated {
    static constexpr std::string_view kName = "zab_truncated";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper server removed the end of its history";
    std::int32_t server;
    std::int64_t from_zxid;
    std::int64_t zxid;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabTruncated::server, "the server");
        field("from_zxid", &ZabTruncated::from_zxid, "last zxid before");
        field("zxid", &ZabTruncated::zxid, "last zxid from now on");
    }
};

/// Emitted for each proposal, and once for the initial history when a quorum has acknowledged
/// NEWLEADER.
struct ZabCommitted {
    static constexpr std::string_view kName = "zab_committed";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper leader committed its history up to a zxid";
    std::int32_t server;
    std::int32_t epoch;
    std::int64_t zxid;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabCommitted::server, "the leader");
        field("epoch", &ZabCommitted::epoch, "epoch of the leader");
        field("zxid", &ZabCommitted::zxid, "last committed zxid");
    }
};

/// After a start or a ZabSnapshotInstalled, a server continues after the zxid of the snapshot.
struct ZabApplied {
    static constexpr std::string_view kName = "zab_applied";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper server applied a committed transaction";
    std::int32_t server;
    std::int64_t zxid;
    std::uint32_t digest;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabApplied::server, "the server");
        field("zxid", &ZabApplied::zxid, "zxid of the transaction");
        field("digest", &ZabApplied::digest, "checksum of its bytes");
    }
};

struct ZabSnapshotTaken {
    static constexpr std::string_view kName = "zab_snapshot_taken";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper server stored a snapshot of its state";
    std::int32_t server;
    std::int64_t zxid;
    std::int64_t bytes;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabSnapshotTaken::server, "the server");
        field("zxid", &ZabSnapshotTaken::zxid, "last zxid in the snapshot");
        field("bytes", &ZabSnapshotTaken::bytes, "size of the state");
    }
};

/// The snapshot is durable, and the log is empty.
struct ZabSnapshotInstalled {
    static constexpr std::string_view kName = "zab_snapshot_installed";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper server replaced its history with its leader's snapshot";
    std::int32_t server;
    std::int32_t leader;
    std::int64_t zxid;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabSnapshotInstalled::server, "the server");
        field("leader", &ZabSnapshotInstalled::leader, "the leader");
        field("zxid", &ZabSnapshotInstalled::zxid, "last zxid in the snapshot");
    }
};

struct ZabExited {
    static constexpr std::string_view kName = "zab_exited";
    static constexpr std::string_view kMeaning = "a ZooKeeper server exits because of its disk";
    std::int32_t server;
    std::string reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZabExited::server, "the server");
        field("reason", &ZabExited::reason, "the error, and the file");
    }
};

using ZabFacts = std::tuple<ZabStarted, ZabStateChanged, ZabEpochStored, ZabSyncBegan, ZabProposed,
                            ZabLogged, ZabLogSynced, ZabAcknowledged, ZabTruncated, ZabCommitted,
                            ZabApplied, ZabSnapshotTaken, ZabSnapshotInstalled, ZabExited>;

}  // namespace assize::model
