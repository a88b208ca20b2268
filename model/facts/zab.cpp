#include "model/facts/zab.h"

namespace assize::model {

std::string_view to_string(ZabState state) {
    switch (state) {
        case ZabState::kLooking: return "looking";
        case ZabState::kFollowing: return "following";
        case ZabState::kLeading: return "leading";
    }
    return "unknown";
}

std::string_view to_string(ZabPhase phase) {
    switch (phase) {
        case ZabPhase::kElection: return "election";
        case ZabPhase::kDiscovery: return "discovery";
        case ZabPhase::kSynchronization: return "synchronization";
        case ZabPhase::kBroadcast: return "broadcast";
    }
    return "unknown";
}

std::string_view to_string(ZabReason reason) {
    switch (reason) {
        case ZabReason::kStarted: return "started";
        case ZabReason::kElected: return "elected";
        case ZabReason::kPhaseCompleted: return "phase_completed";
        case ZabReason::kLeaderUnreachable: return "leader_unreachable";
        case ZabReason::kConnectionLost: return "connection_lost";
        case ZabReason::kInitLimit: return "init_limit";
        case ZabReason::kSyncLimit: return "sync_limit";
        case ZabReason::kQuorumLost: return "quorum_lost";
        case ZabReason::kStaleLeader: return "stale_leader";
        case ZabReason::kBadPacket: return "bad_packet";
    }
    return "unknown";
}

std::string_view to_string(ZabSyncKind kind) {
    switch (kind) {
        case ZabSyncKind::kDiff: return "diff";
        case ZabSyncKind::kTrunc: return "trunc";
        case ZabSyncKind::kSnap: return "snap";
    }
    return "unknown";
}

}  // namespace assize::model
