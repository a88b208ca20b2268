#include "checkers/invariants/kraft/kraft_checker.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

namespace {

constexpr std::string_view kMetadataTopicIdText = "AAAAAAAAAAAAAAAAAAAAAQ";

bool may_follow_in_epoch(KraftRole from, KraftRole to) {
    using enum KraftRole;
    switch (from) {
        case kUnattached: return to == kUnattached || to == kProspective || to == kFollower;
        case kProspective: return to == kProspective || to == kUnattached || to == kFollower;
        case kCandidate: return to == kLeader || to == kProspective || to == kFollower;
        case kLeader: return to == kResigned;
        case kFollower: return to == kProspective;
        case kResigned: return false;
    }
    return false;
}

bool may_follow_in_greater_epoch(KraftRole from, KraftRole to) {
    using enum KraftRole;
    if (to == kCandidate) return from == kProspective;
    return to == kUnattached || to == kFollower;
}

}  // namespace

void KraftChecker::on_event(const Events& event) {
    const auto handle = [&](const auto* payload) {
        if (!payload) return;
        // Events about logs have a topic id. This checker ignores all logs except the metadata log.
        if constexpr (requires { payload->topic_id; }) {
            if (payload->topic_id != kMetadataTopicIdText) return;
        }
        on(*payload);
    };
    [&]<class... Payloads>(const EventOf<Payloads...>& any) {
        (handle(any.template as<Payloads>()), ...);
    }(event);
}

// --- Voters that lost synced data.

void KraftChecker::wiped(std::int32_t node) {
    const bool was_voter = nodes_[node].is_voter;
    nodes_[node] = Node();
    nodes_[node].is_voter = was_voter;
    lost_synced(node);
}

void KraftChecker::lost_synced(std::int32_t node) {
    nodes_[node].forgetful_up_to = epoch_max_;
    nodes_[node].leader.reset();  // The node may also have forgotten its leader.
}

/// Checks whether a node is still forgetful, which means that it has not recovered from a loss of
/// synced data. A recovered node has all committed records again, and can no longer vote in an
/// epoch in which it may have voted before. A node cannot vote in an epoch whose leader it knows.
/// Clears `forgetful_up_to` if the node has recovered. Returns true if the node is still forgetful.
bool KraftChecker::is_forgetful(std::int32_t id) {
    Node& node = nodes_[id];
    if (!node.forgetful_up_to) return false;
    const bool may_vote_again =
        node.epoch < *node.forgetful_up_to || (node.epoch == *node.forgetful_up_to && !node.leader);
    if (may_vote_again || !holds(node, committed_end_)) return true;
    node.forgetful_up_to.reset();
    return false;
}

void KraftChecker::note_forgetful_majority(const KraftElectionWon& event) {
    std::size_t sound = 0;
    std::optional<std::int32_t> forgetful;
    for (const std::int32_t voter : std::set(event.granted.begin(), event.granted.end())) {
        const bool is_own = voter == event.node;
        const bool forgets =
            is_own ? is_forgetful(voter) : forgetful_grants_.contains({event.epoch, voter});
        if (forgets) forgetful = voter;
        sound += forgets ? 0 : 1;
    }
    if (!forgetful || sound >= majority() || risky_election_) return;
    risky_election_ = FatalElection{.voter = *forgetful,
                                    .leader = event.node,
                                    .epoch = event.epoch,
                                    .won_at = violations_.event(),
                                    .seen_at = violations_.event()};
}

// --- Elections.

void KraftChecker::on(const KraftStarted& event) {
    Node& node = nodes_[event.node];
    const std::set<std::int32_t> voters(event.voters.begin(), event.voters.end());
    // The model never changes the set of voters. Kafka can change the set by one voter at a time.
    if (!voters_.empty() && voters != voters_) {
        violate(Invariant::kVoterListsMatch, event.node,
                fmt::format("names the voters {}, others {}", fmt::join(voters, ","),
                            fmt::join(voters_, ",")));
    }
    voters_ = voters;
    node.is_voter = voters_.contains(event.node);
    if (node.forgetful_up_to) {
        node.stored.reset();
        node.votes.clear();
    }
    learn_stored(event, node);
    if (event.log_end != node.log_end) {
        violate(Invariant::kMetadataLogsMatch, event.node,
                fmt::format("log end {} is said to be {}", node.log_end, event.log_end));
    }
    node.started = node.are_snapshots_known = true;
    node.role = KraftRole::kUnattached;
    node.epoch = event.stored_epoch;
    node.leader = std::nullopt;
    node.voted = std::nullopt;
    node.writable = false;
    node.high_watermark = std::nullopt;
    node.won = std::nullopt;
    node.snapshots = {event.snapshot_ends.begin(), event.snapshot_ends.end()};
    check_snapshot_at_log_start(event.node);
}

/// Takes the epoch, vote and leader from the quorum-state file that the node found at startup.
/// These values may be new to the checker, because a node can crash between writing the file and
/// emitting the event for that write.
void KraftChecker::learn_stored(const KraftStarted& event, Node& node) {
    const KraftElectionStored found{.node = event.node,
                                    .epoch = event.stored_epoch,
                                    .leader = event.stored_leader,
                                    .voted = event.stored_vote,
                                    .voted_directory = {}};
    const auto& known = node.stored;
    const bool forgot_vote = known && known->epoch == found.epoch && known->voted &&
                             !found.leader && found.voted != known->voted;
    if (forgot_vote) {
        violate(Invariant::kOneValidVote, event.node,
                fmt::format("forgot its vote for {} in epoch {}", *known->voted, found.epoch));
    }
    if (!known && found.epoch == 0 && !found.leader && !found.voted) return;
    on(found);
}

void KraftChecker::on(const KraftElectionStored& event) {
    Node& node = nodes_[event.node];
    if (node.stored && event.epoch < node.stored->epoch) {
        violate(Invariant::kQuorumEpochStored, event.node,
                fmt::format("stores epoch {} after {}", event.epoch, node.stored->epoch));
    }
    check_one_leader(event.node, event.epoch, event.leader);
    if (event.voted) {
        const auto [vote, is_new] = node.votes.try_emplace(event.epoch, *event.voted);
        if (!is_new && vote->second != *event.voted) {
            violate(Invariant::kOneValidVote, event.node,
                    fmt::format("votes for {} and for {} in epoch {}", vote->second, *event.voted,
                                event.epoch));
        }
    }
    node.stored = event;
}

void KraftChecker::on(const KraftStateChanged& event) {
    Node& node = nodes_[event.node];
    check_one_leader(event.node, event.epoch, event.leader);
    const bool is_first = event.reason == KraftReason::kStarted;
    const bool nothing_stored = !node.stored && event.epoch == 0 && !event.voted && !event.leader;
    const bool as_stored = node.stored && node.stored->epoch == event.epoch &&
                           node.stored->voted == event.voted && node.stored->leader == event.leader;
    // The first state after a start need not match the stored state that the checker knows. The
    // node may have crashed after it replaced the quorum-state file, but before it emitted the
    // event for that write.
    if (!as_stored && !nothing_stored && !is_first) {
        violate(Invariant::kQuorumEpochStored, event.node,
                fmt::format("is in epoch {} and has not stored it", event.epoch));
    }
    if (!is_first) {
        if (event.from != node.role || event.from_epoch != node.epoch) {
            violate(Invariant::kValidQuorumRoles, event.node,
                    "comes from a state that it was not in");
        }
        check_transition(event);
        check_epoch_raise(event);
    }
    if (!node.is_voter && event.to != KraftRole::kUnattached && event.to != KraftRole::kFollower) {
        violate(Invariant::kValidQuorumRoles, event.node,
                fmt::format("an observer is {}", to_string(event.to)));
    }
    if (event.to == KraftRole::kUnattached && event.voted && event.leader) {
        violate(Invariant::kValidQuorumRoles, event.node,
                "is unattached, voted, and knows the leader");
    }
    node.role = event.to;
    node.epoch = event.epoch;
    node.leader = event.leader;
    node.voted = event.voted;
    if (event.to != KraftRole::kLeader) node.writable = false;
    epoch_max_ = std::max(epoch_max_, event.epoch);
    if (event.to == KraftRole::kLeader) check_leader_completeness(event.node);
}

void KraftChecker::check_one_leader(std::int32_t node, std::int32_t epoch,
                                    const std::optional<std::int32_t>& leader) {
    if (!leader) return;
    const auto [known, is_new] = leaders_.try_emplace(epoch, *leader);
    if (!is_new && known->second != *leader) {
        violate(Invariant::kOneQuorumLeader, node,
                fmt::format("epoch {} has the leaders {} and {}", epoch, known->second, *leader));
    }
}

void KraftChecker::check_transition(const KraftStateChanged& event) {
    const bool legal =
        event.epoch == event.from_epoch
            ? may_follow_in_epoch(event.from, event.to)
            : event.epoch > event.from_epoch && may_follow_in_greater_epoch(event.from, event.to);
    if (!legal) {
        violate(Invariant::kValidQuorumRoles, event.node,
                fmt::format("goes from {} in epoch {} to {} in epoch {}", to_string(event.from),
                            event.from_epoch, to_string(event.to), event.epoch));
    }
    const Node& node = nodes_[event.node];
    if (event.to == KraftRole::kLeader &&
        !(node.won && !node.won->pre_vote && node.won->epoch == event.epoch)) {
        violate(Invariant::kValidQuorumRoles, event.node, "leads without an election");
    }
}

/// Checks who starts a new epoch. Only a candidate that won the pre-vote or a leader that resigned
/// may start an epoch. All other nodes may only move to an epoch that already exists.
void KraftChecker::check_epoch_raise(const KraftStateChanged& event) {
    if (event.epoch <= event.from_epoch) return;
    const Node& node = nodes_[event.node];
    if (event.to == KraftRole::kCandidate) {
        const bool would_win =
            node.won && node.won->pre_vote && node.won->epoch == event.from_epoch;
        if (!would_win || event.epoch != event.from_epoch + 1) {
            violate(Invariant::kEpochNeedsPreVote, event.node,
                    fmt::format("begins epoch {} without a majority that would "
                                "vote for it",
                                event.epoch));
        }
    } else if (event.from == KraftRole::kResigned && event.epoch == event.from_epoch + 1) {
        return;
    } else if (event.epoch > epoch_max_) {
        violate(Invariant::kEpochNeedsPreVote, event.node,
                fmt::format("learns of epoch {}, in which no node is", event.epoch));
    }
}

void KraftChecker::on(const KraftVoteDecided& event) {
    Node& node = nodes_[event.node];
    if (!event.granted) return;
    grants_[{event.epoch, event.candidate, event.pre_vote}].insert(event.node);
    if (!event.pre_vote && is_forgetful(event.node)) {
        forgetful_grants_.insert({event.epoch, event.node});
    }
    const bool behind = std::tie(event.candidate_last_epoch, event.candidate_log_end) <
                        std::tie(event.own_last_epoch, event.own_log_end);
    if (behind)
        violate(Invariant::kOneValidVote, event.node, "votes for a candidate that has less");
    if (event.own_log_end != node.log_end)
        violate(Invariant::kOneValidVote, event.node, "has another log than it says");
    if (event.pre_vote) {
        if (event.own_epoch != node.epoch)
            violate(Invariant::kEpochNeedsPreVote, event.node, "a pre-vote changed its epoch");
        return;
    }
    if (!node.stored || node.stored->epoch != event.epoch ||
        node.stored->voted != event.candidate) {
        violate(Invariant::kOneValidVote, event.node, "grants a vote that it has not stored");
    }
}

void KraftChecker::on(const KraftVoteCounted& event) {
    const Node& node = nodes_[event.node];
    const KraftRole needed = event.pre_vote ? KraftRole::kProspective : KraftRole::kCandidate;
    if (node.role != needed || node.epoch != event.epoch) {
        violate(Invariant::kValidQuorumRoles, event.node, "counts a vote though it does not run");
    }
}

void KraftChecker::on(const KraftElectionWon& event) {
    Node& node = nodes_[event.node];
    std::set<std::int32_t> granted(event.granted.begin(), event.granted.end());
    if (granted.size() < majority()) {
        violate(Invariant::kOneQuorumLeader, event.node,
                fmt::format("wins with {} votes", granted.size()));
    }
    const auto& given = grants_[{event.epoch, event.node, event.pre_vote}];
    for (const std::int32_t voter : granted) {
        if (voter != event.node && !given.contains(voter)) {
            violate(Invariant::kOneValidVote, event.node,
                    fmt::format("counts a vote that {} did not give", voter));
        }
    }
    if (!event.pre_vote) note_forgetful_majority(event);
    node.won = event;
}

// --- Replication.

void KraftChecker::on(const KraftReplicaProgressed& event) {
    const Node& node = nodes_[event.node];
    if (node.role != KraftRole::kLeader || node.epoch != event.epoch) {
        violate(Invariant::kValidQuorumRoles, event.node,
                "counts replicas though it does not lead");
    }
}

void KraftChecker::on(const KraftHighWatermarkAdvanced& event) {
    Node& node = nodes_[event.node];
    if (node.high_watermark && event.to <= *node.high_watermark) {
        violate(Invariant::kValidQuorumHighWatermark, event.node,
                fmt::format("high watermark {} became {}", *node.high_watermark, event.to));
    }
    if (event.to > node.log_end)
        violate(Invariant::kValidQuorumHighWatermark, event.node, "high watermark beyond the log");
    if (event.as_leader && node.role != KraftRole::kLeader) {
        violate(Invariant::kValidQuorumRoles, event.node, "commits though it does not lead");
    }
    if (event.as_leader) {
        std::int64_t& committed = committed_by_[event.epoch];
        committed = std::max(committed, event.to);
        high_watermark_max_ = std::max(high_watermark_max_.value_or(0), event.to);
        auto& last = leader_high_watermark_;
        if (last && event.epoch >= last->first && event.to < last->second) {
            violate(
                Invariant::kValidQuorumHighWatermark, event.node,
                fmt::format("the leader's high watermark {} became {}", last->second, event.to));
        }
        if (!last || event.epoch >= last->first) last = {event.epoch, event.to};
    }
    const std::int64_t from = std::max(node.high_watermark.value_or(0), node.log_start);
    node.high_watermark = event.to;
    if (!event.as_leader && event.to > committed_end_) {
        violate(Invariant::kMetadataLogsMatch, event.node,
                "a follower knows of something committed that no leader did");
    }
    check_committed(event.node, from, event.to);
    if (!event.as_leader) return;
    check_majority_holds_committed(event.node);
    // A record from an earlier epoch is not safe just because a majority has the record.
    // Source: Raft, 5.4.2.
    const auto next = node.log.lower_bound(event.to);
    if (next != node.log.begin() && std::prev(next)->second.epoch < event.epoch) {
        violate(
            Invariant::kMajorityHasCommitted, event.node,
            fmt::format("commits below {} without a record of epoch {}", event.to, event.epoch));
    }
}

/// Checks that a node's committed records match the records that other nodes have committed.
void KraftChecker::check_committed(std::int32_t id, std::int64_t from, std::int64_t to) {
    const Node& node = nodes_[id];
    for (auto it = node.log.lower_bound(from); it != node.log.end() && it->second.end <= to; ++it) {
        const auto [known, is_new] = committed_.try_emplace(it->first, it->second);
        if (!is_new && known->second != it->second) {
            violate(Invariant::kMetadataLogsMatch, id,
                    fmt::format("another batch is committed at {}", it->first));
        }
        committed_end_ = std::max(committed_end_, it->second.end);
    }
}

void KraftChecker::check_leader_completeness(std::int32_t id) {
    const Node& node = nodes_[id];
    // Only records from epochs before the leader's own epoch are required. The leader may have been
    // paused while newer leaders committed more records.
    std::int64_t end = 0;
    for (const auto& [epoch, committed] : committed_by_) {
        if (epoch < node.epoch) end = std::max(end, committed);
    }
    end = std::min(end, committed_end_);
    if (!holds(node, end)) {
        violate(Invariant::kQuorumLeaderHasCommitted, id,
                fmt::format("leads without all of what is committed below {}", end));
    }
}

bool KraftChecker::holds(const Node& node, std::int64_t end) const {
    if (node.log_start >= end) return true;
    if (node.log_end < end) return false;
    const auto last = node.log.lower_bound(end);
    if (last == node.log.begin()) return false;
    const auto committed = committed_.find(std::prev(last)->first);
    return committed != committed_.end() && committed->second == std::prev(last)->second;
}

void KraftChecker::check_majority_holds_committed(std::int32_t about) {
    if (committed_end_ == 0) return;
    // A voter that lost synced data ("forgetful") counts as having the records, because it may have
    // had them before the loss.
    const auto holders = std::count_if(voters_.begin(), voters_.end(), [&](std::int32_t voter) {
        return holds(nodes_[voter], committed_end_) || is_forgetful(voter);
    });
    const bool is_lost = std::none_of(voters_.begin(), voters_.end(), [&](std::int32_t voter) {
        return is_forgetful(voter) ||
               (nodes_[voter].started && holds(nodes_[voter], committed_end_));
    });
    if (is_lost)
        violate(Invariant::kSomeVoterHasCommitted, about,
                fmt::format("no voter has all below {}", committed_end_));
    if (static_cast<std::size_t>(holders) < majority()) {
        violate(Invariant::kMajorityHasCommitted, about,
                fmt::format("all records below {} are on only {} of {} voters", committed_end_,
                            holders, voters_.size()));
    }
}

std::size_t KraftChecker::majority() const {
    return voters_.size() / 2 + 1;
}

// --- Logs.

/// Handles a node that starts with a snapshot but no log segment. The checker treats the new log
/// like an empty log that was loaded from the disk.
void KraftChecker::on(const LogCreated& event) {
    if (event.log_start == 0) return;
    LogLoaded empty{};
    empty.broker = event.broker;
    empty.log_start = empty.log_end = event.log_start;
    on(empty);
}

void KraftChecker::on(const LogLoaded& event) {
    Node& node = nodes_[event.broker];
    node.are_snapshots_known = false;
    const std::int64_t truncated_end = std::exchange(node.truncated_end, 0);
    const bool is_undone = event.log_end > node.log_end || event.log_start < node.log_start;
    if (is_undone && event.log_end <= truncated_end) {
        node.log.merge(node.truncated);
    } else if (event.log_end > std::max(node.log_end, event.log_start) && !node.forgetful_up_to) {
        // A damaged base offset can lengthen a log. The LogChecker verifies that there is damage.
        violate(Invariant::kMetadataLogsMatch, event.broker,
                "finds records that it never appended");
    }
    const std::int64_t before = node.log_end;
    node.log.erase(node.log.lower_bound(event.log_end), node.log.end());
    node.log_end = event.log_end;
    node.log_start = event.log_start;
    node.high_watermark = std::nullopt;
    if (event.log_end >= before) return;
    const bool is_single_voter = voters_.size() == 1 && voters_.contains(event.broker);
    if (is_single_voter && node.forgetful_up_to && event.log_end < committed_end_) {
        // The only voter of a quorum commits records before they are on its disk, so it can lose
        // committed records without any election. Stop counting the lost records as committed.
        committed_.erase(committed_.lower_bound(event.log_end), committed_.end());
        committed_end_ = event.log_end;
        if (leader_high_watermark_) {
            leader_high_watermark_->second =
                std::min(leader_high_watermark_->second, event.log_end);
        }
        const FatalElection lost{.voter = event.broker,
                                 .leader = event.broker,
                                 .epoch = epoch_max_,
                                 .won_at = violations_.event(),
                                 .seen_at = violations_.event()};
        metadata_lost_ = metadata_lost_.value_or(lost);
    }
    check_majority_holds_committed(event.broker);
}

void KraftChecker::on(const BatchAppended& event) {
    Node& node = nodes_[event.broker];
    node.truncated_end = 0;
    if (event.base != node.log_end) {
        violate(Invariant::kMetadataLogsMatch, event.broker,
                fmt::format("appends at {} behind {}", event.base, node.log_end));
    }
    if (!node.log.empty() && node.log.rbegin()->second.epoch > event.leader_epoch) {
        violate(Invariant::kMetadataLogsMatch, event.broker, "appends a batch of an older epoch");
    }
    node.log[event.base] = {.end = event.end, .epoch = event.leader_epoch, .crc = event.crc};
    node.log_end = event.end;
    if (node.forgetful_up_to) (void)is_forgetful(event.broker);
    if (event.origin == AppendedBy::kRaftLeader &&
        (node.role != KraftRole::kLeader || node.epoch != event.leader_epoch)) {
        violate(Invariant::kValidQuorumRoles, event.broker, "appends though it does not lead");
    }
}

void KraftChecker::on(const LogTruncated& event) {
    Node& node = nodes_[event.broker];
    if (node.high_watermark && event.to < *node.high_watermark) {
        violate(Invariant::kQuorumKeepsCommitted, event.broker,
                fmt::format("drops down to {} what is committed below {}", event.to,
                            *node.high_watermark));
    }
    node.truncated = Log(node.log.lower_bound(event.to), node.log.end());
    node.truncated_end = node.log_end;
    node.log.erase(node.log.lower_bound(event.to), node.log.end());
    node.log_end = event.to;
    check_majority_holds_committed(event.broker);
}

void KraftChecker::on(const LogRestarted& event) {
    Node& node = nodes_[event.broker];
    node.truncated = std::exchange(node.log, {});
    node.truncated_end = node.log_end;
    node.log_start = event.at;
    node.log_end = event.at;
    check_majority_holds_committed(event.broker);
    check_snapshot_at_log_start(event.broker);
}

void KraftChecker::on(const LogStartMoved& event) {
    Node& node = nodes_[event.broker];
    node.log_start = event.to;
    check_snapshot_at_log_start(event.broker);
}

// --- Snapshots.

void KraftChecker::on(const KraftSnapshotCreated& event) {
    Node& node = nodes_[event.node];
    if (!event.fetched && (!node.high_watermark || event.end > *node.high_watermark)) {
        violate(Invariant::kSnapshotIsCommitted, event.node,
                "takes a snapshot of what is not committed");
    }
    if (event.end > committed_end_) {
        violate(Invariant::kSnapshotIsCommitted, event.node,
                "has a snapshot of what is not committed");
    }
    node.snapshots.insert(event.end);
}

void KraftChecker::on(const KraftSnapshotDeleted& event) {
    nodes_[event.node].snapshots.erase(event.end);
    check_snapshot_at_log_start(event.node);
}

void KraftChecker::check_snapshot_at_log_start(std::int32_t id) {
    const Node& node = nodes_[id];
    if (node.are_snapshots_known && node.log_start > 0 &&
        !node.snapshots.contains(node.log_start)) {
        violate(Invariant::kSnapshotIsCommitted, id,
                fmt::format("has no snapshot at its log start {}", node.log_start));
    }
}

void KraftChecker::on(const KraftSnapshotLoaded& event) {
    const Node& node = nodes_[event.node];
    if (node.writable || event.writable) {
        violate(Invariant::kLeaderLoadsNoSnapshot, event.node,
                "a leader that may append loads a snapshot");
    }
    if (!node.snapshots.contains(event.end)) {
        violate(Invariant::kSnapshotIsCommitted, event.node,
                "loads a snapshot that it does not have");
    }
}

void KraftChecker::on(const KraftLeadershipClaimed& event) {
    Node& node = nodes_[event.node];
    if (node.role != KraftRole::kLeader || node.epoch != event.epoch) {
        violate(Invariant::kValidQuorumRoles, event.node,
                "claims leadership though it does not lead");
    }
    if (event.applied <= event.epoch_start ||
        node.high_watermark.value_or(0) <= event.epoch_start) {
        violate(Invariant::kQuorumLeaderHasCommitted, event.node,
                "claims leadership before it has all that was committed");
    }
    node.writable = true;
}

void KraftChecker::on(const KraftFailed& event) {
    if (event.truncates_committed) {
        violate(Invariant::kQuorumKeepsCommitted, event.node, event.why);
    }
}

void KraftChecker::violate(Invariant invariant, std::int32_t node, const std::string& what) {
    if (risky_election_) {
        if (metadata_lost_) return;
        metadata_lost_ = risky_election_;
        metadata_lost_->seen_at = violations_.event();
        return;
    }
    violations_.add(
        invariant, {.text = fmt::format("node {}", node), .partition = std::string(kMetadataLabel)},
        std::string(row_of(invariant).meaning), what);
}

}  // namespace assize::checkers
