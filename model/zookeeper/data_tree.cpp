#include "model/zookeeper/data_tree.h"

#include <algorithm>
#include <utility>

#include "sim/running_hash.h"

namespace assize::model::zookeeper {

namespace {

std::string name_of_znode(std::string_view path) {
    return std::string(path.substr(path.rfind('/') + 1));
}

std::int32_t length_of_data(const Data& data) {
    return data ? static_cast<std::int32_t>(data->size()) : 0;
}

void transfer_znode(auto& archive, auto& path, auto& znode) {
    archive(path, znode.data, znode.acl, znode.stat, znode.children_created);
}

}  // namespace

DataTree::DataTree() {
    // ZooKeeper does not count these children as created, so its root has cversion -1.
    for (const std::string_view path : kReservedPaths) {
        const auto is_child = [&](std::string_view other) {
            return other != path && parent_of(other) == path;
        };
        const auto children =
            static_cast<std::int32_t>(std::ranges::count_if(kReservedPaths, is_child));
        insert(std::string(path), {.data = "",
                                   .acl = {Acl{}},
                                   .stat = {.cversion = -children, .num_children = children}});
    }
}

const Znode* DataTree::find(std::string_view path) const {
    return sim::lookup(znodes_, path);
}

PathSet DataTree::ephemerals_of(std::int64_t session) const {
    return sim::value_or(ephemerals_, session, PathSet());
}

Reply DataTree::read(const Request& request) const {
    const Znode* znode = find(request.path);
    if (!znode) return {.op = request.op, .error = Error::kNoNode, .zxid = zxid_};
    Reply reply{.op = request.op, .zxid = zxid_, .stat = znode->stat};
    if (request.op == OpCode::kGetData) reply.data = znode->data;
    if (request.op == OpCode::kGetAcl) reply.acl = znode->acl;
    if (lists_children(request.op)) {
        reply.children.assign(znode->children.begin(), znode->children.end());
    }
    return reply;
}

// --- Transactions.

std::vector<Reply> DataTree::apply(std::int64_t zxid, const TreeTransaction& transaction) {
    zxid_ = zxid;
    std::vector<Reply> results;
    results.reserve(transaction.changes.size());
    for (const Change& change : transaction.changes) {
        switch (change.op) {
            case OpCode::kCreate:
            case OpCode::kCreate2: results.push_back(create(change, transaction.time_ms)); break;
            case OpCode::kSetData: results.push_back(set_data(change, transaction.time_ms)); break;
            case OpCode::kDelete: results.push_back(remove(change)); break;
            default: results.push_back({.op = change.op, .error = change.error});
        }
    }
    if (transaction.error != Error::kOk) return results;
    if (transaction.op == OpCode::kCreateSession) {
        set_session(transaction.session, transaction.timeout_ms);
    }
    if (transaction.op == OpCode::kCloseSession) set_session(transaction.session, std::nullopt);
    return results;
}

Reply DataTree::create(const Change& change, std::int64_t time_ms) {
    const Stat stat{.czxid = zxid_,
                    .mzxid = zxid_,
                    .ctime = time_ms,
                    .mtime = time_ms,
                    .ephemeral_owner = change.owner,
                    .data_length = length_of_data(change.data),
                    .pzxid = zxid_};
    if (!insert(change.path, {.data = change.data, .acl = change.acl, .stat = stat})) {
        return {.op = OpCode::kError,
                .error = find(change.path) ? Error::kNodeExists : Error::kNoNode};
    }
    count_child(change.path, +1);
    return {.op = change.op, .path = change.path, .stat = stat};
}

Reply DataTree::set_data(const Change& change, std::int64_t time_ms) {
    const auto found = znodes_.find(change.path);
    if (found == znodes_.end()) return {.op = OpCode::kError, .error = Error::kNoNode};
    Znode& znode = found->second;
    toggle_in_digest(*found);
    znode.data = change.data;
    znode.stat.mzxid = zxid_;
    znode.stat.mtime = time_ms;
    znode.stat.version = change.version;
    znode.stat.data_length = length_of_data(change.data);
    toggle_in_digest(*found);
    return {.op = change.op, .stat = znode.stat};
}

Reply DataTree::remove(const Change& change) {
    const auto found = znodes_.find(change.path);
    if (found == znodes_.end()) return {.op = OpCode::kError, .error = Error::kNoNode};
    if (!found->second.children.empty()) return {.op = OpCode::kError, .error = Error::kNotEmpty};
    const Stat stat = found->second.stat;
    if (stat.ephemeral_owner != 0) {
        PathSet& owned = ephemerals_.at(stat.ephemeral_owner);
        owned.erase(change.path);
        if (owned.empty()) ephemerals_.erase(stat.ephemeral_owner);
    }
    toggle_in_digest(*found);
    znodes_.erase(found);
    znodes_.find(parent_of(change.path))->second.children.erase(name_of_znode(change.path));
    count_child(change.path, -1);
    return {.op = change.op, .stat = stat};
}

// Adds a znode, without a change of its parent's Stat. Returns false if it does not fit.
bool DataTree::insert(const std::string& path, Znode znode) {
    const auto parent = znodes_.find(parent_of(path));
    if (parent == znodes_.end() && path != "/") return false;
    const auto [entry, is_new] = znodes_.try_emplace(path, std::move(znode));
    if (!is_new) return false;
    if (path != "/") parent->second.children.insert(name_of_znode(path));
    if (const auto owner = entry->second.stat.ephemeral_owner) ephemerals_[owner].insert(path);
    toggle_in_digest(*entry);
    return true;
}

// Updates the parent of a znode that was created (+1) or deleted (-1).
void DataTree::count_child(std::string_view path, std::int32_t added) {
    const auto parent = znodes_.find(parent_of(path));
    Znode& znode = parent->second;
    toggle_in_digest(*parent);
    if (added > 0) znode.children_created += 1;
    znode.stat.cversion += 1;
    znode.stat.num_children += added;
    znode.stat.pzxid = zxid_;
    toggle_in_digest(*parent);
}

void DataTree::set_session(std::int64_t session, std::optional<std::int32_t> timeout_ms) {
    const auto toggle = [&](std::int32_t timeout) {
        sim::RunningHash hash;
        hash.add(static_cast<std::uint64_t>(session));
        hash.add(static_cast<std::uint64_t>(timeout));
        digest_ ^= hash.value();
    };
    if (const auto old = sessions_.extract(session)) toggle(old.mapped());
    if (!timeout_ms) return;
    sessions_.emplace(session, *timeout_ms);
    toggle(*timeout_ms);
}

void DataTree::toggle_in_digest(const Znodes::value_type& entry) {
    const auto& [path, znode] = entry;
    const Stat& stat = znode.stat;
    sim::RunningHash hash;
    hash.add(path);
    if (znode.data) hash.add(*znode.data);
    for (const std::int64_t number :
         {stat.czxid, stat.mzxid, stat.pzxid, stat.ctime, stat.mtime, stat.ephemeral_owner,
          std::int64_t{stat.version}, std::int64_t{stat.cversion}}) {
        hash.add(static_cast<std::uint64_t>(number));
    }
    digest_ ^= hash.value();
}

// --- Snapshots: the sessions, then the znodes, each parent before its children.

wire::Bytes DataTree::snapshot() const {
    OutputArchive archive;
    archive(static_cast<std::int32_t>(sessions_.size()));
    for (const auto& [session, timeout_ms] : sessions_) archive(session, timeout_ms);
    archive(static_cast<std::int32_t>(znodes_.size()));
    for (const auto& [path, znode] : znodes_) transfer_znode(archive, path, znode);
    return wire::Bytes(archive.take());
}

std::optional<DataTree> DataTree::restore(std::int64_t zxid, const wire::Bytes& snapshot) {
    DataTree tree;
    tree.znodes_.clear();
    tree.digest_ = 0;
    tree.zxid_ = zxid;
    InputArchive archive(snapshot);
    std::int32_t count = 0;
    for (archive(count); count > 0 && archive.ok(); --count) {
        std::int64_t session = 0;
        std::int32_t timeout_ms = 0;
        archive(session, timeout_ms);
        tree.set_session(session, timeout_ms);
    }
    for (archive(count); count > 0; --count) {
        std::string path;
        Znode znode;
        transfer_znode(archive, path, znode);
        if (!is_valid_path(path) || !tree.insert(path, std::move(znode))) return std::nullopt;
    }
    if (!archive.is_complete() || !tree.find("/")) return std::nullopt;
    return tree;
}

}  // namespace assize::model::zookeeper
