#include "model/zookeeper/write_validator.h"

#include <fmt/format.h>

#include <span>
#include <utility>

namespace assize::model::zookeeper {

namespace {

// ZooKeeper checks only this before it looks for the parent.
bool has_parent(std::string_view path) {
    return path.find('/') != path.npos && path.find('\0') == path.npos;
}

std::vector<Change> results_of_failure(std::size_t count, std::size_t failed, Error error) {
    std::vector<Change> changes(failed, Change{.op = OpCode::kError});
    changes.push_back({.op = OpCode::kError, .error = error});
    changes.resize(count, {.op = OpCode::kError, .error = Error::kRuntimeInconsistency});
    return changes;
}

}  // namespace

TreeTransaction WriteValidator::validate(std::int64_t session, const Request& request) {
    std::vector<Request> deletions;
    std::span<const Request> operations(&request, 1);
    if (request.op == OpCode::kMulti) operations = request.operations;
    if (request.op == OpCode::kCloseSession) {
        deletions = deletions_of_ephemerals(session);
        operations = deletions;
    }

    TreeTransaction transaction{.session = session, .op = request.op};
    current_.clear();
    for (const Request& operation : operations) {
        Outcome change = validate_operation(session, operation);
        if (!change) {
            transaction.error = change.error();
            transaction.changes =
                results_of_failure(operations.size(), transaction.changes.size(), change.error());
            return transaction;
        }
        transaction.changes.push_back(std::move(*change));
    }
    for (const auto& [path, summary] : current_) proposed_.insert_or_assign(path, summary);
    return transaction;
}

std::vector<Request> WriteValidator::deletions_of_ephemerals(std::int64_t session) const {
    PathSet paths = tree_.ephemerals_of(session);
    for (const auto& [path, summary] : proposed_) {
        if (summary && summary->owner == session) {
            paths.insert(path);
        } else {
            paths.erase(path);
        }
    }
    std::vector<Request> deletions;
    for (const std::string& path : paths) deletions.push_back(Request::remove(path));
    return deletions;
}

WriteValidator::Outcome WriteValidator::validate_operation(std::int64_t session,
                                                           const Request& operation) {
    const OpCode op = operation.op;
    const std::string& path = operation.path;
    if (op == OpCode::kCreate || op == OpCode::kCreate2) return create(session, operation);
    const bool is_valid =
        op == OpCode::kDelete ? has_parent(path) && !is_reserved_path(path) : is_valid_path(path);
    if (!is_valid) return sim::Failure(Error::kBadArguments);
    std::optional<Summary> znode = find(path);
    if (!znode) return sim::Failure(Error::kNoNode);
    if (operation.version != kAnyVersion && operation.version != znode->version) {
        return sim::Failure(Error::kBadVersion);
    }
    if (op == OpCode::kDelete) {
        if (znode->children > 0) return sim::Failure(Error::kNotEmpty);
        remove(path);
    }
    if (op == OpCode::kSetData) {
        znode->version += 1;
        current_.insert_or_assign(path, znode);
    }
    return Change{.op = op, .path = path, .data = operation.data, .version = znode->version};
}

WriteValidator::Outcome WriteValidator::create(std::int64_t session, const Request& operation) {
    const CreateMode mode = operation.mode;
    const bool is_known =
        mode == CreateMode::kPersistent || is_ephemeral(mode) || is_sequential(mode);
    if (!is_known || !has_parent(operation.path)) return sim::Failure(Error::kBadArguments);
    if (operation.acl.empty()) return sim::Failure(Error::kInvalidAcl);
    std::optional<Summary> parent = find(parent_of(operation.path));
    if (!parent) return sim::Failure(Error::kNoNode);
    std::string path = operation.path;
    if (is_sequential(mode)) path += fmt::format("{:010}", parent->children_created);
    if (!is_valid_path(path)) return sim::Failure(Error::kBadArguments);
    if (find(path)) return sim::Failure(Error::kNodeExists);
    if (parent->owner != 0) return sim::Failure(Error::kNoChildrenForEphemerals);

    const std::int64_t owner = is_ephemeral(mode) ? session : 0;
    parent->children += 1;
    parent->children_created += 1;
    current_.insert_or_assign(std::string(parent_of(path)), parent);
    current_.insert_or_assign(path, Summary{.owner = owner});
    return Change{.op = operation.op,
                  .path = std::move(path),
                  .data = operation.data,
                  .acl = operation.acl,
                  .owner = owner};
}

void WriteValidator::remove(const std::string& path) {
    Summary parent = find(parent_of(path)).value();
    parent.children -= 1;
    current_.insert_or_assign(std::string(parent_of(path)), parent);
    current_.insert_or_assign(path, std::nullopt);
}

std::optional<WriteValidator::Summary> WriteValidator::find(std::string_view path) const {
    for (const Overlay* overlay : {&current_, &proposed_}) {
        if (const auto found = overlay->find(path); found != overlay->end()) return found->second;
    }
    const Znode* znode = tree_.find(path);
    if (!znode) return std::nullopt;
    return Summary{.version = znode->stat.version,
                   .children = znode->stat.num_children,
                   .children_created = znode->children_created,
                   .owner = znode->stat.ephemeral_owner};
}

}  // namespace assize::model::zookeeper
