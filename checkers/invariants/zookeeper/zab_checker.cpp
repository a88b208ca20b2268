#include "checkers/invariants/zookeeper/zab_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

namespace {

std::int32_t epoch_of_zxid(std::int64_t zxid) {
    return static_cast<std::int32_t>(zxid >> 32);
}
std::size_t counter_of_zxid(std::int64_t zxid) {
    return static_cast<std::uint32_t>(zxid);
}

}  // namespace

std::string zxid_text(std::int64_t zxid) {
    return fmt::format("{:#x}", zxid);
}

void ZabChecker::on_event(const Events& event) {
    const auto handle = [&]<class... Payloads>() {
        const auto one = [&](const auto* payload) {
            if (payload) on(*payload, servers_[payload->server]);
            return payload != nullptr;
        };
        return (one(event.as<Payloads>()) || ...);
    };
    handle.operator()<ZabLogged, ZabLogSynced, ZabAcknowledged, ZabApplied, ZabProposed,
                      ZabCommitted, ZabStateChanged, ZabEpochStored, ZabTruncated,
                      ZabSnapshotInstalled, ZabSyncBegan, ZabStarted>();
}

void ZabChecker::violate(Invariant invariant, std::int32_t id, std::string expected,
                         std::string observed, std::vector<sim::EventId> witnesses) {
    if (metadata_lost_) return;
    violations_.add(invariant, {fmt::format("zookeeper-{}", id)}, std::move(expected),
                    std::move(observed), std::move(witnesses));
}

bool ZabChecker::includes(std::int64_t history, std::int64_t zxid) const {
    while (epoch_of_zxid(history) > epoch_of_zxid(zxid)) {
        const auto epoch = epochs_.find(epoch_of_zxid(history));
        if (epoch == epochs_.end() || epoch->second.base >= history) return zxid == 0;
        history = epoch->second.base;
    }
    return zxid <= history;
}

bool ZabChecker::follows_from_lost_data(std::int32_t leader) {
    const auto forgetful =
        std::ranges::find_if(servers_, [](const auto& each) { return each.second.is_forgetful; });
    if (!metadata_lost_ && forgetful != servers_.end()) {
        metadata_lost_ = FatalElection{.voter = forgetful->first,
                                       .leader = leader,
                                       .epoch = servers_[leader].accepted_epoch,
                                       .won_at = servers_[leader].elected_at,
                                       .seen_at = violations_.event()};
    }
    return metadata_lost_.has_value();
}

// --- Disks ---------------------------------------------------------------------------------

void ZabChecker::on(const ZabStarted& event, Server& server) {
    size_ = event.servers;
    const bool may_be_replaced =
        std::exchange(server.awaits_snapshot, false) && !includes(committed_, server.durable);
    const bool has_all = (may_be_replaced || includes(event.last_zxid, server.durable)) &&
                         event.accepted_epoch >= server.accepted_epoch &&
                         event.current_epoch >= server.current_epoch;
    const ProcessHistory::Node& disk = processes_.zookeeper(event.server);
    if (!has_all && (disk.wiped_at > sim::EventId(server.started_at) || disk.disk_erred_at)) {
        server.is_forgetful = true;
    } else if (!has_all) {
        violate(Invariant::kZabStateIsDurable, event.server,
                fmt::format("a history up to {}, and epochs {} and {}", zxid_text(server.durable),
                            server.accepted_epoch, server.current_epoch),
                fmt::format("one up to {}, and epochs {} and {}", zxid_text(event.last_zxid),
                            event.accepted_epoch, event.current_epoch),
                {server.logged_at});
    }
    server.last = server.durable = event.last_zxid;
    server.applied = event.snapshot_zxid;
    server.accepted_epoch = event.accepted_epoch;
    server.current_epoch = event.current_epoch;
    server.started_at = violations_.event().value();
}

void ZabChecker::on(const ZabEpochStored& event, Server& server) {
    if (event.accepted_epoch < server.accepted_epoch ||
        event.current_epoch < server.current_epoch) {
        violate(Invariant::kZabStateIsDurable, event.server,
                fmt::format("epochs of at least {} and {}", server.accepted_epoch,
                            server.current_epoch),
                fmt::format("{} and {}", event.accepted_epoch, event.current_epoch));
    }
    // A server must sync an epoch's transactions before it stores that epoch as its currentEpoch,
    // because a later currentEpoch wins elections.
    if (event.current_epoch > server.current_epoch) {
        check_durable(event.server, server.last, "stores currentEpoch");
    }
    if (event.accepted_epoch > server.accepted_epoch) server.accepted_at = violations_.event();
    server.accepted_epoch = event.accepted_epoch;
    server.current_epoch = event.current_epoch;
}

void ZabChecker::on(const ZabLogSynced& event, Server& server) {
    server.durable = std::min(event.zxid, server.last);
}

void ZabChecker::check_durable(std::int32_t id, std::int64_t zxid, std::string_view action) {
    const Server& server = servers_[id];
    if (zxid <= server.durable) return;
    violate(Invariant::kZabSyncsBeforeAck, id,
            fmt::format("a log that is synced up to {}", zxid_text(zxid)),
            fmt::format("it {} with one synced up to {}", action, zxid_text(server.durable)),
            {server.logged_at});
}

// --- Histories -----------------------------------------------------------------------------

void ZabChecker::on(const ZabStateChanged& event, Server& server) {
    server.leader = event.leader;
    if (event.phase == ZabPhase::kDiscovery) server.elected_at = violations_.event();
    if (event.state == ZabState::kFollowing && event.phase == ZabPhase::kBroadcast) {
        server.is_forgetful = false;
    }
}

/// Checks that a leader proposed a transaction with this zxid and digest, directly after `last`.
void ZabChecker::check_next(Invariant invariant, std::int32_t id, std::int64_t last,
                            std::int64_t zxid, std::uint32_t digest) {
    const auto* epoch = sim::lookup(epochs_, epoch_of_zxid(zxid));
    const std::size_t counter = counter_of_zxid(zxid);
    const bool is_proposed = epoch && counter >= 1 && counter <= epoch->digests.size() &&
                             epoch->digests[counter - 1] == digest;
    if (!is_proposed) {
        return violate(invariant, id, "a transaction that a leader proposed",
                       fmt::format("{} with checksum {}", zxid_text(zxid), digest));
    }
    const std::int64_t before = counter == 1 ? epoch->base : zxid - 1;
    if (last == before) return;
    violate(invariant, id, fmt::format("{} after {}", zxid_text(zxid), zxid_text(before)),
            fmt::format("after {}", zxid_text(last)));
}

void ZabChecker::on(const ZabLogged& event, Server& server) {
    check_next(Invariant::kZabLogsInOrder, event.server, server.last, event.zxid, event.digest);
    server.last = event.zxid;
    server.logged_at = violations_.event();
}

/// Checks that a server whose history now ends at `zxid` has dropped no committed transaction.
void ZabChecker::check_kept(std::int32_t id, std::int64_t zxid) {
    const Server& server = servers_[id];
    if (!includes(server.last, committed_) || includes(zxid, committed_)) return;
    if (follows_from_lost_data(server.leader.value_or(id))) return;
    violate(Invariant::kZabKeepsCommitted, id,
            fmt::format("to keep the committed {}", zxid_text(committed_)),
            fmt::format("its history is cut to {}", zxid_text(zxid)), {committed_at_});
}

void ZabChecker::on(const ZabTruncated& event, Server& server) {
    check_kept(event.server, event.zxid);
    server.last = event.zxid;
    server.durable = std::min(server.durable, event.zxid);
}

void ZabChecker::on(const ZabSyncBegan& event, Server&) {
    servers_[event.follower].awaits_snapshot |= event.kind == ZabSyncKind::kSnap;
}

/// Handles a server that replaces its data with a snapshot from the leader. The snapshot may be
/// older than the server's own data, because the leader sends the newer transactions afterwards.
void ZabChecker::on(const ZabSnapshotInstalled& event, Server& server) {
    if (!includes(committed_, event.zxid) && !follows_from_lost_data(event.leader)) {
        violate(Invariant::kZabAppliesInOrder, event.server, "a snapshot of committed transactions",
                fmt::format("one up to {}", zxid_text(event.zxid)), {committed_at_});
    }
    server.last = server.durable = server.applied = event.zxid;
    server.awaits_snapshot = false;
}

void ZabChecker::on(const ZabApplied& event, Server& server) {
    check_next(Invariant::kZabAppliesInOrder, event.server, server.applied, event.zxid,
               event.digest);
    if (!includes(committed_, event.zxid)) {
        violate(Invariant::kZabAppliesInOrder, event.server,
                fmt::format("committed transactions, up to {}", zxid_text(committed_)),
                fmt::format("it applies {}", zxid_text(event.zxid)), {committed_at_});
    }
    server.applied = event.zxid;
}

// --- Leaders -------------------------------------------------------------------------------

void ZabChecker::on(const ZabProposed& event, Server& server) {
    const auto found = epochs_.find(epoch_of_zxid(event.zxid));
    if (found == epochs_.end() || found->second.leader != event.server ||
        counter_of_zxid(event.zxid) != found->second.digests.size() + 1) {
        return violate(Invariant::kOneZabLeader, event.server,
                       "the next zxid of an epoch of which it is the established leader",
                       fmt::format("it proposes {}", zxid_text(event.zxid)));
    }
    Epoch& epoch = found->second;
    if (server.applied < epoch.base) {
        violate(Invariant::kZabAppliesInOrder, event.server,
                fmt::format("all up to {} applied before it proposes", zxid_text(epoch.base)),
                fmt::format("applied up to {}", zxid_text(server.applied)), {epoch.established_at});
    }
    epoch.digests.push_back(event.digest);
}

void ZabChecker::on(const ZabAcknowledged& event, Server& server) {
    check_durable(event.server, event.zxid,
                  event.new_leader ? "acknowledges NEWLEADER" : "acknowledges it");
    if (event.epoch < server.accepted_epoch) {
        violate(Invariant::kOneZabLeader, event.server,
                fmt::format("no leader before epoch {}, which it accepted", server.accepted_epoch),
                fmt::format("it acknowledges to that of epoch {}", event.epoch));
    }
    server.acknowledged_epoch = event.epoch;
    server.acknowledged = event.zxid;
}

void ZabChecker::establish(const ZabCommitted& event) {
    const auto same = epochs_.find(event.epoch);
    if (same != epochs_.end() && !follows_from_lost_data(event.server)) {
        violate(Invariant::kOneZabLeader, event.server,
                fmt::format("zookeeper-{} alone to lead in epoch {}, and once", same->second.leader,
                            event.epoch),
                "it is established in that epoch", {same->second.established_at});
    }
    // If acknowledgements arrive late, a leader may be established after its successor. Such a
    // leader is not required to have all committed transactions.
    const auto later = epochs_.upper_bound(event.epoch);
    const bool is_replaced = !metadata_lost_ && later != epochs_.end() &&
                             servers_[event.server].accepted_at < later->second.established_at;
    if (!is_replaced && !includes(event.zxid, committed_)) {
        if (!follows_from_lost_data(event.server)) {
            violate(Invariant::kZabKeepsCommitted, event.server,
                    fmt::format("a leader with the committed {}", zxid_text(committed_)),
                    fmt::format("its history ends at {}", zxid_text(event.zxid)), {committed_at_});
        }
        setbacks_ += 1;
        committed_ = restart_ = event.zxid;
        epochs_.erase(epochs_.upper_bound(event.epoch), epochs_.end());
    }
    epochs_.insert_or_assign(event.epoch, Epoch{event.server, event.zxid, violations_.event()});
    servers_[event.server].is_forgetful = false;
}

void ZabChecker::on(const ZabCommitted& event, Server& server) {
    if (epoch_of_zxid(event.zxid) < event.epoch) establish(event);
    const auto has_it = [&](const auto& each) {
        const Server& other = each.second;
        if (&other == &server) return server.durable >= event.zxid;
        // A follower that has acknowledged a later epoch counts too. It may have moved to the later
        // leader while its acknowledgement to this leader was in flight.
        return other.acknowledged_epoch > event.epoch ||
               (other.acknowledged_epoch == event.epoch && other.acknowledged >= event.zxid);
    };
    if (const auto copies = std::ranges::count_if(servers_, has_it); copies * 2 <= size_) {
        violate(Invariant::kZabMajorityHasCommitted, event.server,
                fmt::format("{} synced by most of {} servers", zxid_text(event.zxid), size_),
                fmt::format("it is committed with {}", copies));
    }
    if (includes(event.zxid, committed_)) {
        committed_ = event.zxid;
        committed_at_ = violations_.event();
    } else if (!includes(committed_, event.zxid) && !follows_from_lost_data(event.server)) {
        violate(Invariant::kZabKeepsCommitted, event.server,
                fmt::format("a commit in the history of {}", zxid_text(committed_)),
                fmt::format("one of {}", zxid_text(event.zxid)), {committed_at_});
    }
}

}  // namespace assize::checkers
