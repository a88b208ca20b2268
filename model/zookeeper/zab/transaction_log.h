#pragma once

#include <optional>
#include <set>
#include <span>
#include <vector>

#include "model/zookeeper/zab/data_directory.h"
#include "model/zookeeper/zab/types.h"

namespace assize::model::zookeeper::zab {

/// The files `log.<zxid>` of a server. The zxid in a name is greater than all in earlier files, and
/// at most the first in this one. A record has a transaction and the zxid before it.
///
/// One fiber at a time may use the log. Each change is durable when the call returns.
/// Source: ZooKeeper 3.8, FileTxnLog. Departs: files are not preallocated. A gap or a damaged size
/// stops the server; ZooKeeper may start without the transactions.
class TransactionLog {
public:
    explicit TransactionLog(DataDirectory& directory) : directory_(directory) {}

    /// Returns the transactions after `snapshot`, and removes an end that a power loss has torn.
    /// Other damage is a failure of the directory. Must be called first.
    std::vector<Transaction> load(sim::Fiber& fiber, Zxid snapshot);

    void append(sim::Fiber& fiber, std::span<const Transaction> transactions);
    /// Makes the next append start a new file.
    void roll() { file_.reset(); }
    /// Removes all transactions after `last`. The next append continues after `last`.
    void truncate(sim::Fiber& fiber, Zxid last);
    /// Deletes the files that have no transaction after `snapshot`, except the one in use.
    void purge(sim::Fiber& fiber, Zxid snapshot);

private:
    /// Opens the newest file, and cuts it to `size` bytes.
    void continue_at(sim::Fiber& fiber, std::size_t size);

    DataDirectory& directory_;
    std::set<Zxid> files_;
    std::optional<sim::File> file_;  // The newest of files_, if appends go there.
    Zxid last_{0};                   // The zxid before the next append.
};

}  // namespace assize::model::zookeeper::zab
