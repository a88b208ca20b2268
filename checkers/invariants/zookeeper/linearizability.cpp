#include "checkers/invariants/zookeeper/linearizability.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "checkers/invariants/invariant_table.h"
#include "checkers/invariants/zookeeper/zab_checker.h"

namespace assize::checkers {

using namespace model;

namespace {

/// The errors that do not depend on the state of the tree.
constexpr auto kErrorsOfRequests = std::to_array<std::string_view>(
    {"SESSIONMOVED", "SESSIONEXPIRED", "BADARGUMENTS", "INVALIDACL", "UNIMPLEMENTED"});

std::string outcome_text(std::string_view error, const std::vector<ZnodeChange>& changes) {
    std::string text(error);
    for (const ZnodeChange& each : changes) text += fmt::format(", {}", to_string(each));
    return text;
}

std::string state_text(bool exists, std::int32_t version, std::int64_t mzxid,
                       std::int32_t children) {
    if (!exists) return "no znode";
    return fmt::format("the data of {}, v{}, {} children", zxid_text(mzxid), version, children);
}

/// Returns the operations of a request that would make these changes.
std::vector<ZnodeWriteSent> operations_for(const ZkTransaction& transaction) {
    using enum ZnodeChange::Kind;
    std::vector<ZnodeWriteSent> operations;
    for (const ZnodeChange& each : transaction.changes) {
        const std::string_view op = each.kind == kCreate   ? "create"
                                    : each.kind == kDelete ? "delete"
                                                           : "setData";
        operations.push_back({transaction.payload.session, transaction.payload.xid, 0, 0, op,
                              each.path, each.data, -1, each.owner != 0, false});
    }
    return operations;
}

}  // namespace

void Linearizability::violate(Invariant invariant, std::int64_t session, std::string expected,
                              std::string observed, std::vector<sim::EventId> witnesses) {
    violations_.add(invariant, {fmt::format("session {:#x}", session)}, std::move(expected),
                    std::move(observed), std::move(witnesses));
}

// --- Transactions --------------------------------------------------------------------------

void Linearizability::on_committed(const ZkTransaction& transaction) {
    const ZkTransactionApplied& event = transaction.payload;
    Session& session = sessions_[event.session];
    if (transaction.has_expired) {
        check_close(transaction);
        session.is_open = false;
    } else if (event.op == "createSession") {
        session.is_open = true;
    } else if (event.op != "closeSession") {
        check_write(transaction, session);
    }
    last_zxid_ = event.zxid;
    for (const ZnodeChange& change : transaction.changes) {
        tree_.apply(change, event.zxid);
        if (change.kind == ZnodeChange::Kind::kDelete) {
            // Cancel the expected notification about the creation of this znode. If a znode is
            // created and deleted again while a client is disconnected, the client gets no watch
            // event.
            for (auto& [id, each] : sessions_) {
                const auto due = each.due.find({change.path, Watched::kData});
                if (due != each.due.end() && !tree_.at(change.path, due->second - 1).exists)
                    each.due.erase(due);
            }
            fire({change.path, Watched::kChildren}, event.zxid);
        }
        fire({change.path, Watched::kData}, event.zxid);
        if (change.kind == ZnodeChange::Kind::kSetData) continue;
        fire({std::string(parent_of_znode(change.path)), Watched::kChildren}, event.zxid);
    }
}

void Linearizability::check_close(const ZkTransaction& transaction) {
    std::vector<ZnodeChange> deleted = transaction.changes;
    std::ranges::sort(deleted, {}, &ZnodeChange::path);
    const std::vector<ZnodeChange> owned = tree_.deletions_for(transaction.payload.session);
    if (deleted == owned) return;
    violate(Invariant::kEphemeralsFollowSessions, transaction.payload.session,
            outcome_text("its end", owned), outcome_text("its end", deleted));
}

void Linearizability::check_write(const ZkTransaction& transaction, Session& session) {
    const ZkTransactionApplied& event = transaction.payload;
    const bool is_ok = event.error == "OK";
    const auto sent = session.writes.find(event.xid);
    const bool is_sent = sent != session.writes.end() && sent->second.zxid == 0;
    if (is_ok && !session.is_open) {
        violate(Invariant::kEphemeralsFollowSessions, event.session,
                "no write of a session that is not open",
                outcome_text(event.error, transaction.changes));
    }
    if (is_ok && session.is_simulated && (!is_sent || event.xid <= session.last_applied_xid)) {
        violate(Invariant::kLinearizableWrites, event.session,
                fmt::format("a request that it sent after xid {}", session.last_applied_xid),
                fmt::format("xid {} is applied", event.xid));
    }
    if (is_ok) session.last_applied_xid = event.xid;
    ZnodeTree::Outcome expected{.error = std::string(event.error)};
    if (is_sent && !sim::contains(kErrorsOfRequests, event.error)) {
        expected = tree_.try_out(sent->second.operations);
    } else if (is_ok) {
        expected = tree_.try_out(operations_for(transaction));
    }
    if (expected.error != event.error || expected.changes != transaction.changes) {
        const std::string wanted = outcome_text(expected.error, expected.changes);
        const std::string found = outcome_text(event.error, transaction.changes);
        violate(Invariant::kLinearizableWrites, event.session, wanted,
                found == wanted ? "other data" : found,
                {is_sent ? sent->second.sent_at : transaction.changed_at});
    }
    if (is_sent) sent->second = {{}, sent->second.sent_at, event.zxid, std::move(expected)};
}

// --- Clients -------------------------------------------------------------------------------

void Linearizability::on_event(const Events& event) {
    if (const auto* sent = event.as<ZnodeWriteSent>()) {
        if (sent->op == "closeSession") return;
        Write& write = sessions_[sent->session].writes[sent->xid];
        if (sent->index == 0) write = {.sent_at = event.id};
        write.operations.push_back(*sent);
    } else if (const auto* responded = event.as<ZnodeWriteEnded>()) {
        on(*responded, sessions_[responded->session]);
    } else if (const auto* read = event.as<ZnodeRead>()) {
        on(*read, sessions_[read->session]);
    } else if (const auto* notified = event.as<WatchNotified>()) {
        auto& due = sessions_[notified->session].due;
        const bool concerns_children = notified->type == "NodeChildrenChanged";
        if (!concerns_children) due.erase({notified->path, Watched::kData});
        if (concerns_children || notified->type == "NodeDeleted")
            due.erase({notified->path, Watched::kChildren});
    } else if (const auto* changed = event.as<ZkClientStateChanged>()) {
        sessions_[changed->session].is_simulated = true;
    }
}

void Linearizability::on(const ZnodeWriteEnded& event, Session& session) {
    const auto found = session.writes.find(event.xid);
    // If the request failed without a response from a server, keep the write pending, because it
    // may still take effect.
    if (found == session.writes.end() || (event.zxid == 0 && event.error != "OK")) return;
    const Write write = std::move(session.writes.extract(found).mapped());
    if (write.zxid == 0 && sim::contains(kErrorsOfRequests, event.error)) return;
    std::vector<std::int32_t> versions;
    std::string created;
    for (const ZnodeChange& each : write.outcome.changes) {
        if (each.kind == ZnodeChange::Kind::kSetData) versions.push_back(each.version);
        if (each.kind == ZnodeChange::Kind::kCreate) created = each.path;
    }
    if (write.zxid == 0 || event.zxid != write.zxid || event.error != write.outcome.error ||
        event.versions != versions || event.created != created) {
        violate(Invariant::kLinearizableWrites, event.session,
                write.zxid == 0
                    ? "no answer before the write is committed"
                    : fmt::format("the answer of {}: {}", zxid_text(write.zxid),
                                  outcome_text(write.outcome.error, write.outcome.changes)),
                fmt::format("an answer of {}: {}", zxid_text(event.zxid), event.error),
                {write.sent_at});
    }
    see(event.session, session, event.zxid);
}

void Linearizability::on(const ZnodeRead& event, Session& session) {
    see(event.session, session, event.zxid);
    const ZnodeTree::State& state = tree_.at(event.path, event.zxid);
    const bool is_same_znode =
        event.op == "getChildren"  // That response has no Stat.
            ? state.children == event.children
            : std::tie(state.children, state.version, state.mzxid, state.pzxid) ==
                      std::tie(event.children, event.version, event.mzxid, event.pzxid) &&
                  (event.op != "getData" || state.data.value_or("") == event.data.value_or(""));
    if (event.zxid > last_zxid_ || state.exists != event.found || (event.found && !is_same_znode)) {
        violate(
            Invariant::kLinearizableWrites, event.session,
            fmt::format("{} as of {}: {}", event.path, zxid_text(std::min(event.zxid, last_zxid_)),
                        state_text(state.exists, state.version, state.mzxid, state.children)),
            fmt::format("as of {}: {}", zxid_text(event.zxid),
                        state_text(event.found, event.version, event.mzxid, event.children)));
    }
    if (event.watch) set_watch(event, session);
}

/// Checks that the zxids that a client sees never decrease. Also checks that the client has been
/// notified of all watches that fired up to `zxid`.
void Linearizability::see(std::int64_t id, Session& session, std::int64_t zxid) {
    if (zxid < session.seen) {
        violate(Invariant::kLinearizableWrites, id,
                fmt::format("a zxid of at least {}", zxid_text(session.seen)),
                fmt::format("an answer of {}", zxid_text(zxid)), {session.seen_at});
    }
    session.seen = zxid;
    session.seen_at = violations_.event();
    std::erase_if(session.due, [&](const auto& due) {
        if (due.second > zxid) return false;
        violate(Invariant::kLinearizableWrites, id,
                fmt::format("the event of its watch of {} first, which {} fired", due.first.first,
                            zxid_text(due.second)),
                fmt::format("an answer of {}", zxid_text(zxid)));
        return true;
    });
}

/// Registers the watch that a read request sets. The read may have returned stale data. In that
/// case, a transaction that is already committed may fire the watch.
void Linearizability::set_watch(const ZnodeRead& event, Session& session) {
    const Watched what = event.op.starts_with("getChildren") ? Watched::kChildren : Watched::kData;
    const Watch watch(event.path, what);
    const auto later = tree_.after(event.path, event.zxid);
    const auto change = std::ranges::find_if(later, [&](const ZnodeTree::State& each) {
        return !each.exists || (what == Watched::kData ? each.mzxid : each.pzxid) > event.zxid;
    });
    if (change == later.end()) {
        watches_[watch].insert(event.session);
    } else if (event.found || later.back().exists) {
        session.due.emplace(watch, change->zxid);
    }
}

void Linearizability::fire(const Watch& watch, std::int64_t zxid) {
    const auto fired = watches_.extract(watch);
    if (fired.empty()) return;
    for (const std::int64_t id : fired.mapped()) sessions_[id].due.emplace(watch, zxid);
}

}  // namespace assize::checkers
