#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/disk/page.h"
#include "sim/disk/profile.h"
#include "sim/random.h"

namespace assize::sim {

/// Effect of a power loss on the unsynced part of one file.
struct PowerLossEffect {
    std::int64_t size_before;
    std::int64_t size;
    std::uint64_t pages_kept;
    std::uint64_t pages_torn;
    std::uint64_t pages_lost;
};

/// One power loss of a disk: decides which unsynced data survives.
class PowerCut {
public:
    PowerCut(const DiskProfile& profile, Random& random);

    /// Returns how many of `pending` directory changes survive: the first ones.
    std::size_t surviving_changes(std::size_t pending);
    /// Returns the surviving sectors of an unsynced page: kAllSectors, kNoSector, or some.
    SectorMask surviving_sectors();
    /// True if an unsynced truncation survives.
    bool truncation_survives();
    /// Returns the surviving size of a file that grew from `from` to `to`. `reached` has the ends
    /// of its surviving pages that lie beyond `from`.
    std::int64_t surviving_size(std::int64_t from, std::int64_t to,
                                const std::vector<std::int64_t>& reached);

private:
    enum class Extent : std::uint8_t { kNothing, kSome, kEverything };

    static Extent draw_extent(const DiskProfile& profile, Random& random);

    const DiskProfile& profile_;
    Random& random_;
    const Extent extent_;
};

}  // namespace assize::sim
