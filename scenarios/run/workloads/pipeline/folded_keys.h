#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/types.h"

namespace assize::scenarios {

/// The state that a pipeline keeps for each key of an input partition. The state consists of the
/// number of records, and a digest that depends on their order. A missing, repeated or reordered
/// record therefore changes all later outputs for its key.
///
/// The digest is a 64-bit FNV-1a hash, written as 16 hexadecimal digits. The input of the hash is
/// the previous digest, followed by the identity of the new record. For the first record, the
/// previous digest is empty.
class FoldedKeys {
public:
    struct Input {
        model::TopicPartition partition;
        model::Offset offset;
        std::string key;  // Empty if the record has no key.
        std::string_view identity;
    };

    /// Adds a record within a transaction. Returns the text of its output:
    /// "<partition>@<offset>/<count>/<digest>", as in "orders-0@5/3/0123456789abcdef".
    std::string fold(const Input& input);
    /// Called when the transaction has ended. commit() keeps its changes, and abort() discards
    /// them.
    void commit();
    void abort() { open_.clear(); }

    /// Restores the state of a key from the text of an output, unless a later state is known.
    /// Ignores the output if its input record came from a partition that is not in `partitions`.
    void restore(const std::vector<model::TopicPartition>& partitions, std::string_view key,
                 std::string_view output);
    /// Removes the states of the keys in these partitions.
    /// Requires: No transaction is open.
    void forget(const std::vector<model::TopicPartition>& partitions);

private:
    struct State {
        std::int64_t count = 0;
        std::string digest = {};
    };
    using Key = std::pair<std::string, std::string>;  // Partition and key.

    std::map<Key, State> committed_;
    std::map<Key, State> open_;  // The states that the open transaction has changed.
};

}  // namespace assize::scenarios
