#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/disk/error.h"
#include "sim/disk/page.h"
#include "sim/disk/power_cut.h"
#include "sim/disk/space.h"
#include "sim/result.h"
#include "sim/time.h"
#include "sim/trace.h"

namespace assize::sim {

/// Maximum size of a file. A Kafka segment has at most 2 GiB.
inline constexpr std::int64_t kFileBytesMax = 4ll << 30;

/// Result of a sync for the pages that it writes.
enum class SyncOutcome : std::uint8_t {
    kDurable,
    kLost,  // They are clean nevertheless: no later sync writes them.
};

/// The content of a file, in the page cache and on the device.
///
/// No function waits: a writeback returns its time of completion when it begins, and completes at
/// that time even if no fiber waits for it. Units: offsets and sizes are bytes.
/// Source: Linux's page cache; fsync(2); Rebello et al., "Can Applications Recover from fsync
/// Failures?" (2020). Departs: data is written back only by a sync; after a power loss, unsynced
/// data survives at random.
class CachedFile : NonCopyable {
public:
    /// A file that a path refers to.
    CachedFile(Space& space, std::string path)
        : space_(space), path_(std::move(path)), counted_in_(space.count()) {}

    /// Returns the path of the file, or its last path if it was unlinked.
    const std::string& path() const { return path_; }
    void move_to(std::string path);
    /// Name of the file in facts; cleared when it moves.
    std::optional<NameId>& name() { return name_; }

    std::int64_t size() const { return size_; }
    /// Reads up to the end of the file. Returns the number of bytes.
    std::size_t read(std::int64_t offset, std::span<std::byte> into) const;
    /// Writes all bytes or none. Fails: kBadOffset, kTooLarge, kNoSpace.
    Result<void, DiskError> write(std::int64_t offset, std::span<const std::byte> bytes);
    /// Shortens the file, or extends it by a hole, which reads as zeros. Fails: kBadOffset,
    /// kTooLarge.
    Result<void, DiskError> truncate(std::int64_t size);
    /// Changes a byte in the cache and on the device. Requires: `offset` is in the file.
    void corrupt(std::int64_t offset, std::byte mask);

    /// Returns how many pages of a range have to be read from the device.
    std::size_t pages_not_resident(std::int64_t offset, std::size_t bytes) const;
    void make_resident(std::int64_t offset, std::size_t bytes);

    /// True if a sync has something to write.
    bool dirty() const { return size_is_dirty_ || !dirty_pages_.empty(); }
    /// Returns how many bytes a writeback would write if it began now.
    std::int64_t dirty_bytes() const {
        return static_cast<std::int64_t>(dirty_pages_.size() * kPageBytes);
    }
    /// Ends the writeback in flight if it is due by `now`. Returns true if none is in flight then.
    bool finish_writeback(Instant now);
    /// Returns when the writeback in flight is due. Requires: one is in flight.
    Instant writeback_end() const { return writeback_.until; }
    /// Writes the pages that are dirty now, but none that become dirty later.
    /// Requires: dirty(), and no writeback in flight.
    void begin_writeback(Instant until, SyncOutcome fate);

    /// Keeps what survives a power loss. Afterwards nothing is unsynced and no page is resident.
    /// Returns none if there was nothing to lose.
    std::optional<PowerLossEffect> lose_power(Instant now, PowerCut& cut);

    // References to the file: paths and open handles. A file without any uses no space.

    void unlink();
    void open() { handles_ += 1; }
    void close();
    /// Called when a path refers to the file again. Requires: Space::give_back_all() was just
    /// called.
    void link_again();

private:
    struct Writeback {
        std::vector<std::uint32_t> pages;
        std::int64_t size;
        std::int64_t min_size;
        Instant until;
        SyncOutcome fate;
    };
    /// Unsynced data of a file; `min_size` is the smallest size that the file had since.
    struct Layer {
        UnsyncedLayer which;
        const std::vector<std::uint32_t>& pages;
        std::int64_t size;
        std::int64_t min_size;
    };

    std::size_t pages_to_take(std::int64_t offset, std::size_t bytes) const;
    void grow(std::int64_t size);
    void cut(std::int64_t size);
    void mark_dirty(std::size_t page);
    void end_writeback();
    void drop_unused_pages();

    void cut_durable(std::int64_t size);
    std::uint64_t clean_but_lost_pages() const;
    void survive(const Layer& layer, PowerCut& cut, PowerLossEffect& toll);
    static void count(SectorMask sectors, PowerLossEffect& toll);
    void forget_all_but_durable();
    void hold(std::size_t more_pages);
    void release(std::size_t pages);
    bool counted() const { return counted_in_ == space_.count(); }
    void stop_counting_if_unreachable();

    Space& space_;
    std::string path_;
    std::optional<NameId> name_;

    std::vector<Page> pages_;  // Covers the cached, the durable and the writeback size.
    std::int64_t size_ = 0;
    std::int64_t min_size_ = 0;  // Smallest size since the last sync began.
    std::int64_t durable_size_ = 0;
    bool size_is_dirty_ = false;
    std::vector<std::uint32_t> dirty_pages_;  // Without duplicates, in the order of becoming dirty.
    bool writeback_in_flight_ = false;
    Writeback writeback_{{}, 0, 0, Instant::origin(), SyncOutcome::kDurable};
    bool all_resident_ = true;

    std::size_t held_pages_ = 0;
    std::optional<std::uint64_t> counted_in_;  // Last count of Space that includes the pages.
    bool linked_ = true;
    std::uint32_t handles_ = 0;
};

}  // namespace assize::sim
