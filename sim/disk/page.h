#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>

#include "sim/disk/page_pool.h"

namespace assize::sim {

inline constexpr std::size_t kSectorBytes = 512;  // Unit that a device writes atomically.

// Conversion of offsets in a file, which are not negative, to pages.

constexpr std::size_t page_of(std::int64_t offset) {
    return static_cast<std::size_t>(offset) / kPageBytes;
}
constexpr std::size_t place_in_page(std::int64_t offset) {
    return static_cast<std::size_t>(offset) % kPageBytes;
}
constexpr std::int64_t begin_of_page(std::size_t page) {
    return static_cast<std::int64_t>(page * kPageBytes);
}
constexpr std::int64_t end_of_page(std::size_t page) {
    return begin_of_page(page + 1);
}
/// Returns the number of pages of a file of that size.
constexpr std::size_t pages_in(std::int64_t size) {
    return (static_cast<std::size_t>(size) + kPageBytes - 1) / kPageBytes;
}
/// Returns how many bytes of a page belong to a file of that size.
constexpr std::size_t used_of(std::size_t page, std::int64_t size) {
    return static_cast<std::size_t>(
        std::clamp<std::int64_t>(size - begin_of_page(page), 0, begin_of_page(1)));
}

/// Set of sectors of a page, one bit each.
using SectorMask = std::uint8_t;
inline constexpr SectorMask kNoSector = 0;
inline constexpr SectorMask kAllSectors = 0xff;

/// Layers of data that are not yet durable, in the order in which they would become durable.
enum class UnsyncedLayer : std::uint8_t {
    kWriteback,  // Being written by a sync in flight.
    kCached,     // Written since then.
};

/// One page of a file in up to three versions: the cached one, which reads return; the one in
/// writeback, as of the start of the sync; and the durable one.
///
/// Reads and writes use only the cached version. The others use memory only if they differ from it
/// by more than a missing tail: appending copies nothing.
class Page {
public:
    /// Requires, for all positions in a page: within kPageBytes.
    void read(std::size_t from, std::span<std::byte> into) const;
    /// Marks the page dirty.
    void write(PagePool& pool, std::size_t from, std::span<const std::byte> bytes);
    /// Fills the rest of the cached version with zeros, like a truncation. Marks the page dirty.
    void zero_from(PagePool& pool, std::size_t from);
    /// Changes a byte in all versions, without marking the page dirty.
    void corrupt(PagePool& pool, std::size_t at, std::byte mask);
    /// Shares the memory of the cached version with equal pages of any disk, until it changes. A
    /// write that reaches the end of the page calls this.
    void share() {
        if (cached_) cached_.share();
    }

    /// True if it uses space. Otherwise it reads as zeros.
    bool held() const { return static_cast<bool>(cached_); }
    bool dirty() const { return dirty_; }
    bool in_writeback() const { return in_writeback_; }
    /// True if reading it does not need the device.
    bool resident() const { return resident_; }
    void make_resident() { resident_ = true; }

    /// Starts writing the cached version; the page is then clean. `used` is the part of the page
    /// within the file: the rest is zeros.
    /// Requires: not in writeback.
    void begin_writeback(std::size_t used);
    /// Makes the written version durable. Requires: in writeback.
    void end_writeback();
    /// Drops the written version: the page stays clean, but the durable version is the old one.
    void lose_writeback();

    /// True if the durable version differs in the first `used` bytes.
    bool differs_from_durable(std::size_t used) const {
        return durable_.own || (cached_ && durable_.used < used);
    }

    // Called after a power loss: first for each layer, in order, then for the whole page.

    /// Makes some sectors of a layer durable.
    void make_durable(PagePool& pool, UnsyncedLayer layer, SectorMask sectors);
    /// Fills the durable version with zeros from `from` on.
    void cut_durable(std::size_t from);
    /// Keeps only the durable version, which is no longer resident.
    void forget_all_but_durable();

private:
    /// The first `used` bytes of `own`, or of the cached version if null; then zeros.
    struct Version {
        PagePool::Buffer own;
        std::uint16_t used = 0;
    };

    // Returns the bytes without the zeros that follow.
    std::span<const std::byte> bytes_of(const Version& version) const;
    std::span<const std::byte> bytes_of_layer(UnsyncedLayer layer) const;
    void keep(PagePool& pool, Version& version, std::size_t from);

    PagePool::Buffer cached_;  // Null: zeros. Also zeros beyond the end of the file.
    Version durable_;
    Version writeback_;  // Valid only if in_writeback_.
    bool dirty_ = false;
    bool in_writeback_ = false;
    bool resident_ = true;
};

}  // namespace assize::sim
