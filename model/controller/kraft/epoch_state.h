#pragma once

#include <cstdint>
#include <set>
#include <string_view>
#include <variant>
#include <vector>

#include "model/controller/kraft/leader_progress.h"
#include "model/controller/kraft/quorum_state_file.h"
#include "model/controller/kraft/voter_set.h"
#include "model/events/kraft.h"
#include "model/types.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::kraft {

/// No leader is known; waits for one or for an election.
struct Unattached {
    sim::MonotonicInstant election_deadline;  // Never for an observer.
};
/// Asks for pre-votes in its current epoch.
struct Prospective {
    VoteTally tally;
    sim::MonotonicInstant election_deadline;
};
/// Asks for votes in a new epoch.
struct Candidate {
    VoteTally tally;
    sim::MonotonicInstant election_deadline;  // Also applies after a lost vote.
};
struct LeaderRole {
    LeaderProgress progress;
};
struct FollowerRole {
    sim::MonotonicInstant fetch_deadline;
    bool has_fetched = false;  // Has fetched from this leader.
};
/// Was the leader of this epoch, and will not lead in it again.
struct Resigned {
    sim::MonotonicInstant election_deadline;
    std::set<BrokerId> unacknowledged;  // Voters that were not yet told.
    std::vector<ReplicaKey> preferred_successors;
};

using RoleState =
    std::variant<Unattached, Prospective, Candidate, LeaderRole, FollowerRole, Resigned>;

/// State of a node in the quorum.
/// Invariant: election.leader is this node only if it is leader or resigned; a follower has a
/// leader, a candidate none; an unattached node has not both a vote and a leader.
struct EpochState {
    ElectionState election;
    RoleState role;

    LeaderEpoch epoch() const { return election.epoch; }
    KraftRole role_name() const { return static_cast<KraftRole>(role.index()); }
};

/// Identity of the node.
struct RaftIdentity {
    ReplicaKey self;
    VoterSet voters;

    bool is_voter() const { return voters.contains(self.id); }
    bool is_only_voter() const { return voters.is_only_voter(self.id); }
};

/// Reason why a transition is not allowed.
struct IllegalTransition {
    std::string_view why;
};
using Transition = sim::Result<EpochState, IllegalTransition>;

/// Deadlines of a state that begins now.
struct Deadlines {
    sim::MonotonicInstant election;
    sim::MonotonicInstant fetch;
};

// Transitions (docs/internals/rules.md#quorum-states; QuorumState). Each returns the new state, or
// the reason why it is not allowed.

/// Returns the state after a start, from the stored state and the epoch of the last log record.
EpochState initial_state(const RaftIdentity& node, const ElectionState& stored,
                         LeaderEpoch log_epoch, const Deadlines& deadlines);

/// A greater epoch was received, or a pre-vote was lost in the same epoch.
Transition to_unattached(const RaftIdentity& node, const EpochState& from, LeaderEpoch epoch,
                         const Deadlines& deadlines);
/// Votes for another node, and restarts the election timeout.
Transition to_voted(const RaftIdentity& node, const EpochState& from, const ReplicaKey& candidate,
                    const Deadlines& deadlines);
/// The leader was received.
Transition to_follower(const RaftIdentity& node, const EpochState& from, LeaderEpoch epoch,
                       BrokerId leader, const Deadlines& deadlines);
Transition to_prospective(const RaftIdentity& node, const EpochState& from,
                          const Deadlines& deadlines);
/// Starts the next epoch, and votes for itself.
Transition to_candidate(const RaftIdentity& node, const EpochState& from,
                        const Deadlines& deadlines);
Transition to_leader(const RaftIdentity& node, const EpochState& from,
                     const LeaderProgress& progress);
Transition to_resigned(const RaftIdentity& node, const EpochState& from,
                       const Deadlines& deadlines);

enum class VoteKind : std::uint8_t { kStandard, kPreVote };

/// Returns true if a node grants its vote to a candidate of its own epoch, or its pre-vote to one
/// of its own or a greater epoch.
/// Source: canGrantVote of Kafka's states; docs/internals/rules.md#quorum-votes.
bool can_grant_vote(const RaftIdentity& node, const EpochState& state, VoteKind kind,
                    const ReplicaKey& candidate, const LogPosition& candidate_log,
                    const LogPosition& own_log);

/// Returns how long a follower waits before it becomes a candidate, after its leader has resigned
/// and listed these preferred successors.
sim::Duration wait_as_successor(const std::vector<ReplicaKey>& successors, const ReplicaKey& self,
                                sim::Duration backoff_max);

}  // namespace assize::model::kraft
