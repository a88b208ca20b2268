#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "model/types.h"

namespace assize::model::kraft {

/// A replica of the metadata log: a node, and the directory of its log. A node with a replaced disk
/// is another replica.
struct ReplicaKey {
    BrokerId id;
    std::optional<Uuid> directory_id = std::nullopt;  // None: unknown, matches any.

    bool operator==(const ReplicaKey&) const = default;
};

/// Returns true if `known` can be the replica `asked`: an unknown directory matches
/// any.
bool matches(const ReplicaKey& known, const ReplicaKey& asked);

/// The voters of the quorum. A value type: it could change with the log (KIP-853), but is constant
/// in this model (kraft.version 0).
/// Invariant: ids ascend, without duplicates.
class VoterSet {
public:
    VoterSet() = default;
    /// Requires: no duplicate ids.
    explicit VoterSet(std::vector<ReplicaKey> voters);
    static VoterSet of(const std::vector<BrokerId>& ids);

    const std::vector<ReplicaKey>& voters() const { return voters_; }
    std::size_t size() const { return voters_.size(); }
    std::size_t majority() const { return voters_.size() / 2 + 1; }
    bool contains(BrokerId id) const;
    /// Requires: contains(id).
    const ReplicaKey& key_of(BrokerId id) const;
    bool is_only_voter(BrokerId id) const { return size() == 1 && contains(id); }
    std::vector<BrokerId> ids() const;

    bool operator==(const VoterSet&) const = default;

private:
    std::vector<ReplicaKey> voters_;
};

/// Votes and rejections in one election.
class VoteTally {
public:
    /// The candidate votes for itself.
    VoteTally(const VoterSet& voters, BrokerId self);

    /// Records the first answer of a voter. Returns false for later ones, and for non-voters.
    bool record(BrokerId voter, bool granted);

    bool won() const { return granted_.size() >= voters_.majority(); }
    /// Returns true if the remaining voters cannot form a majority.
    bool lost() const { return voters_.size() - rejected_.size() < voters_.majority(); }
    std::vector<BrokerId> granted() const { return {granted_.begin(), granted_.end()}; }
    std::vector<BrokerId> unanswered() const;

private:
    VoterSet voters_;
    std::set<BrokerId> granted_;
    std::set<BrokerId> rejected_;
};

}  // namespace assize::model::kraft
