#pragma once

#include <vector>

#include "sim/id.h"
#include "sim/network/tcp/backlog.h"
#include "sim/network/tcp/tcp_state.h"

namespace assize::sim::tcp {

/// Network objects that each process holds, so that they are found when it ends. Constant time if
/// there are none.
class ProcessSockets {
public:
    void add(ProcessId process, End& end);
    void remove(ProcessId process, End& end);
    void add(ProcessId process, BacklogKey backlog) { of(process).backlogs.push_back(backlog); }
    void remove(ProcessId process, BacklogKey backlog) {
        std::erase(of(process).backlogs, backlog);
    }

    /// Returns the end that it has held longest, or null if there is none.
    End* first_end(ProcessId process) const {
        return process.value() < held_.size() ? held_[process.value()].first : nullptr;
    }
    const BacklogKey* first_backlog(ProcessId process) const {
        if (process.value() >= held_.size()) return nullptr;
        const std::vector<BacklogKey>& backlogs = held_[process.value()].backlogs;
        return backlogs.empty() ? nullptr : &backlogs[0];
    }

private:
    struct Held {
        End* first = nullptr;  // Linked in the order in which they were added.
        End* last = nullptr;
        std::vector<BacklogKey> backlogs;
    };

    Held& of(ProcessId process);

    std::vector<Held> held_;  // By ProcessId, up to the highest that ever held an end.
};

}  // namespace assize::sim::tcp
