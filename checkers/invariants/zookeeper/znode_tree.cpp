#include "checkers/invariants/zookeeper/znode_tree.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace assize::checkers {

std::string to_string(const ZnodeChange& change) {
    constexpr auto kNames = std::to_array<std::string_view>({"create", "setData", "delete"});
    return fmt::format("{} {} v{}", kNames.at(static_cast<std::size_t>(change.kind)), change.path,
                       change.version);
}

std::string_view parent_of_znode(std::string_view path) {
    return path.substr(0, std::max<std::size_t>(path.rfind('/'), 1));
}

ZnodeTree::ZnodeTree() {
    znodes_["/"] = {{.exists = true, .children = 1}};
    znodes_["/zookeeper"] = {{.exists = true, .children = 2}};
    znodes_["/zookeeper/config"] = znodes_["/zookeeper/quota"] = {{.exists = true}};
}

std::span<const ZnodeTree::State> ZnodeTree::after(std::string_view path, std::int64_t zxid) const {
    const auto found = znodes_.find(path);
    if (found == znodes_.end()) return {};
    return {std::ranges::upper_bound(found->second, zxid, {}, &State::zxid), found->second.end()};
}

const ZnodeTree::State& ZnodeTree::at(std::string_view path, std::int64_t zxid) const {
    static const State kMissing;
    const auto found = znodes_.find(path);
    if (found == znodes_.end()) return kMissing;
    const auto later = std::ranges::upper_bound(found->second, zxid, {}, &State::zxid);
    return later == found->second.begin() ? kMissing : *(later - 1);
}

ZnodeTree::State& ZnodeTree::add_state(std::string_view path, std::int64_t zxid) {
    std::vector<State>& states = znodes_[std::string(path)];
    states.push_back(states.empty() ? State() : states.back());
    states.back().zxid = zxid;
    return states.back();
}

void ZnodeTree::apply(const ZnodeChange& change, std::int64_t zxid) {
    State& state = add_state(change.path, zxid);
    if (change.kind == ZnodeChange::Kind::kSetData) {
        state.data = change.data;
        state.version += 1;
        state.mzxid = zxid;
        return;
    }
    const bool creates = change.kind == ZnodeChange::Kind::kCreate;
    state = creates ? State{zxid, true, change.data, 0, change.owner, zxid, zxid} : State{zxid};
    State& parent = add_state(parent_of_znode(change.path), zxid);
    parent.pzxid = zxid;
    parent.children += creates ? 1 : -1;
    parent.children_ever += creates ? 1 : 0;
}

std::string_view ZnodeTree::error_of(const model::ZnodeWriteSent& operation,
                                     std::string_view path) const {
    const State& state = latest(path);
    if (operation.op.starts_with("create")) {
        const State& parent = latest(parent_of_znode(path));
        if (!parent.exists) return "NONODE";
        if (state.exists) return "NODEEXISTS";
        return parent.owner != 0 ? "NOCHILDRENFOREPHEMERALS" : "OK";
    }
    if (!state.exists) return "NONODE";
    if (operation.version != -1 && operation.version != state.version) return "BADVERSION";
    return operation.op == "delete" && state.children > 0 ? "NOTEMPTY" : "OK";
}

ZnodeTree::Outcome ZnodeTree::try_out(std::span<const model::ZnodeWriteSent> operations) {
    using enum ZnodeChange::Kind;
    Outcome outcome;
    for (const model::ZnodeWriteSent& each : operations) {
        std::string path = each.path;
        if (each.sequential) {
            path += fmt::format("{:010}", latest(parent_of_znode(path)).children_ever);
        }
        outcome.error = error_of(each, path);
        if (outcome.error != "OK") break;
        if (each.op == "check") continue;
        const State& old = latest(path);
        outcome.changes.push_back(
            each.op == "delete" ? ZnodeChange{kDelete, path, std::nullopt, old.version, old.owner}
            : each.op == "setData"
                ? ZnodeChange{kSetData, path, each.data, old.version + 1, old.owner}
                : ZnodeChange{kCreate, path, each.data, 0, each.ephemeral ? each.session : 0});
        // Apply the change temporarily, because the next operation of a multi request must see it.
        apply(outcome.changes.back(), INT64_MAX);
    }
    for (const ZnodeChange& each : outcome.changes) {
        znodes_.find(each.path)->second.pop_back();
        if (each.kind != kSetData) znodes_.find(parent_of_znode(each.path))->second.pop_back();
    }
    if (outcome.error != "OK") outcome.changes.clear();
    return outcome;
}

std::vector<ZnodeChange> ZnodeTree::deletions_for(std::int64_t session) const {
    std::vector<ZnodeChange> deletions;
    for (const auto& [path, states] : znodes_) {
        if (states.empty() || states.back().owner != session) continue;
        deletions.push_back(
            {ZnodeChange::Kind::kDelete, path, std::nullopt, states.back().version, session});
    }
    return deletions;
}

}  // namespace assize::checkers
