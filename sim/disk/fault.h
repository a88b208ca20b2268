#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "sim/disk/error.h"
#include "sim/id.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::sim {

/// Selects the operations that a fault affects, among those that match it.
class FaultTiming {
public:
    static constexpr FaultTiming always() { return by(Chance::always()); }
    /// Only the nth matching operation, counted from 1 since the fault was installed.
    static constexpr FaultTiming nth(std::uint64_t n) { return FaultTiming(n, Chance::always()); }
    static constexpr FaultTiming by(Chance chance) { return FaultTiming(std::nullopt, chance); }

    /// True if the fault affects the operation with that number. Draws only if a chance is given.
    bool hits(std::uint64_t number, Random& random) const;

    /// Returns the n of nth(), if it was used.
    std::optional<std::uint64_t> only() const { return only_; }
    Chance chance() const { return chance_; }
    bool operator==(const FaultTiming&) const = default;

private:
    constexpr FaultTiming(std::optional<std::uint64_t> only, Chance chance)
        : only_(only), chance_(chance) {}

    std::optional<std::uint64_t> only_;
    Chance chance_;
};

/// Effects of a fault. Each applies to some operations only; see suits().
namespace disk_fault {

/// The operation has no effect and returns this error. Any operation.
struct Fails {
    DiskError error = DiskError::kIo;
    bool operator==(const Fails&) const = default;
};
/// Returns kIo and marks the pages clean, but does not write them: reads return the new content
/// until power is lost, and later syncs succeed without writing it. Syncs of files.
struct LosesPages {
    bool operator==(const LosesPages&) const = default;
};
/// Returns success, but nothing is durable: the device ignored the flush. Dirty pages stay dirty,
/// and the next correct sync writes them. Syncs of files and of directories.
struct Lies {
    bool operator==(const Lies&) const = default;
};
/// Delays the operation. Any operation.
struct Slow {
    Duration by;
    bool operator==(const Slow&) const = default;
};
/// Blocks the operation until the fault is released or removed. Any operation.
struct Stuck {
    bool operator==(const Stuck&) const = default;
};
/// Flips one bit of the data that is read, permanently. Reads.
struct RotsBit {
    bool operator==(const RotsBit&) const = default;
};
/// Writes the bytes to another page of the file, at the same offset in the page; or to another file
/// whose path matches `onto`, if that is not empty. Bytes beyond the end of that file, or without
/// another page, are lost. The file grows as usual. Writes.
struct Misdirects {
    std::string onto = {};
    bool operator==(const Misdirects&) const = default;
};

}  // namespace disk_fault

using DiskFaultEffect =
    std::variant<disk_fault::Fails, disk_fault::LosesPages, disk_fault::Lies, disk_fault::Slow,
                 disk_fault::Stuck, disk_fault::RotsBit, disk_fault::Misdirects>;
std::string_view name_of(const DiskFaultEffect& effect);
bool suits(const DiskFaultEffect& effect, DiskOperation operation);

/// A rule: the effect of a fault, and the operations that it applies to.
struct DiskFault {
    std::string path;  // A glob as in fnmatch(3): `*` matches slashes, too. Renames: the old path.
    DiskOperation operation;
    FaultTiming when = FaultTiming::always();
    DiskFaultEffect effect = disk_fault::Fails{};

    bool operator==(const DiskFault&) const = default;
};

/// True if a path matches the pattern of a fault.
bool matches(const std::string& pattern, const std::string& path);

/// Id of a fault of a disk, counted from 1.
using DiskFaultId = Id<struct DiskFaultIdTag, std::uint64_t>;

}  // namespace assize::sim
