#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/types.h"

namespace assize::scenarios {

/// The state of a pipeline for each key of an input partition: the number of records, and a digest
/// that depends on their order. A missing, repeated or misplaced record therefore changes all later
/// outputs of its key.
///
/// The digest after a record is FNV-1a (64 bits, as 16 hexadecimal digits) of the previous digest,
/// which is empty for the first record, followed by the record's identity.
class FoldedKeys {
public:
    struct Input {
        model::TopicPartition partition;
        model::Offset offset;
        std::string key;  // Empty if it has none.
        std::string_view identity;
    };

    /// Adds a record within a transaction. Returns the text of its output:
    /// "<partition>@<offset>/<count>/<digest>", as in "orders-0@5/3/0123456789abcdef".
    std::string fold(const Input& input);
    /// Called when the transaction has ended: keeps its changes, or discards them.
    void commit();
    void abort() { open_.clear(); }

    /// Restores the state of a key from the text of an output, unless a later state is known.
    /// Ignores outputs of inputs in other partitions.
    void restore(const std::vector<model::TopicPartition>& partitions, std::string_view key,
                 std::string_view output);
    /// Removes the states of the keys in these partitions. Requires: no transaction is open.
    void forget(const std::vector<model::TopicPartition>& partitions);

private:
    struct State {
        std::int64_t count = 0;
        std::string digest = {};
    };
    using Key = std::pair<std::string, std::string>;  // Partition and key.

    std::map<Key, State> committed_;
    std::map<Key, State> open_;  // Changed by the open transaction.
};

}  // namespace assize::scenarios
