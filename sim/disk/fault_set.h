#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <variant>

#include "sim/disk/error.h"
#include "sim/disk/fault.h"
#include "sim/fiber.h"
#include "sim/kernel/wait_queue.h"
#include "sim/random.h"
#include "sim/result.h"

namespace assize::sim {

class Host;

/// Fault that distorts an operation beyond delay and failure; null if there is none.
using DataFault = std::shared_ptr<const DiskFault>;

template <class Effect>
const Effect* effect_in(const DataFault& distortion) {
    return distortion ? std::get_if<Effect>(&distortion->effect) : nullptr;
}

/// Installed faults of a disk. They apply in order of installation.
class DiskFaultSet {
public:
    DiskFaultSet(Host& host, Random random) : host_(host), random_(random) {}

    DiskFaultId install(DiskFault fault);
    void remove(DiskFaultId id);
    /// Releases the blocked operations; later ones are blocked again.
    void release(DiskFaultId id);
    std::uint64_t hits(DiskFaultId id) const;

    bool empty() const { return faults_.empty(); }
    /// Counts an operation and admits it, possibly after a delay. Returns the fault that distorts
    /// it.
    /// Fails: the error of a fault; kDead if the process has ended meanwhile.
    Result<DataFault, DiskError> let_through(Fiber& fiber, DiskOperation operation,
                                             std::string path);

    Random& random() { return random_; }

private:
    struct Installed {
        std::shared_ptr<const DiskFault> fault;
        std::uint64_t seen = 0;
        std::uint64_t hits = 0;
        std::uint64_t releases = 0;
        kernel::WaitQueue stuck = {};
    };

    Wake wait_while_stuck(Fiber& fiber, DiskFaultId id);

    Host& host_;
    Random random_;
    std::map<DiskFaultId, Installed> faults_;
    std::uint64_t installed_ever_ = 0;
};

}  // namespace assize::sim
