#pragma once

#include <cstdint>
#include <utility>

#include "sim/disk/fault_set.h"

namespace assize::sim {

/// Keeps a fault installed on a disk until destroyed.
/// Requires: destroyed before the simulation.
class [[nodiscard]] DiskFaultGuard {
public:
    DiskFaultGuard(DiskFaultSet& faults, DiskFaultId id) : faults_(&faults), id_(id) {}
    DiskFaultGuard(DiskFaultGuard&& other) noexcept
        : faults_(std::exchange(other.faults_, nullptr)), id_(other.id_) {}
    DiskFaultGuard& operator=(DiskFaultGuard&&) = delete;
    ~DiskFaultGuard() {
        if (faults_) faults_->remove(id_);
    }

    DiskFaultId id() const { return id_; }
    /// Returns how many operations the fault has affected.
    std::uint64_t hits() const { return faults_->hits(id_); }
    /// Releases the blocked operations; later ones are blocked again.
    void release() { faults_->release(id_); }

private:
    DiskFaultSet* faults_;  // Null if moved from.
    DiskFaultId id_;
};

}  // namespace assize::sim
