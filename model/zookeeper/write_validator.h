#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "model/zookeeper/data_tree.h"
#include "sim/result.h"

namespace assize::model::zookeeper {

/// Turns writes into transactions on the leader. It validates each against the tree as it will be
/// after all open proposals, so that a write does not wait for the commit of earlier ones.
/// Source: ZooKeeper 3.8, PrepRequestProcessor.
class WriteValidator {
public:
    explicit WriteValidator(const DataTree& tree) : tree_(tree) {}

    /// Returns the transaction of a write, without its xid and time.
    /// Requires: is_write(request.op); the caller proposes the result.
    TreeTransaction validate(std::int64_t session, const Request& request);
    /// Must be called only when the tree has all proposed transactions.
    void forget_proposals() { proposed_.clear(); }

private:
    /// The part of a znode that validation needs.
    struct Summary {
        std::int32_t version = 0;
        std::int32_t children = 0;
        std::int32_t children_created = 0;
        std::int64_t owner = 0;
    };
    using Overlay = std::map<std::string, std::optional<Summary>, std::less<>>;  // None: deleted.
    using Outcome = sim::Result<Change, Error>;

    std::vector<Request> deletions_of_ephemerals(std::int64_t session) const;
    Outcome validate_operation(std::int64_t session, const Request& operation);
    Outcome create(std::int64_t session, const Request& operation);
    void remove(const std::string& path);
    std::optional<Summary> find(std::string_view path) const;

    const DataTree& tree_;
    Overlay proposed_;  // Changes that the tree may lack.
    Overlay current_;   // Changes of the request under validation.
};

}  // namespace assize::model::zookeeper
