#include "checkers/state/packed_vector.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "checkers/state/offset_map.h"
#include "sim/random.h"
#include "tests/checkers/state/scoped_packing.h"

namespace assize::checkers {
namespace {

struct PackedEntry {
    std::uint64_t wide = 0;
    std::int32_t narrow = 0;
    std::uint32_t other = 0;

    bool operator==(const PackedEntry&) const = default;
};

RC_GTEST_PROP(PackedVector, it_has_the_entries_of_a_vector_after_any_changes,
              (std::uint64_t seed)) {
    sim::Random random(seed);
    const auto bits = static_cast<unsigned>(random.below(5));
    const ScopedPacking packing({.block_bits = bits, .plain_blocks = 1 + random.below(3)});
    state::PackedVector<PackedEntry> packed;
    std::vector<PackedEntry> plain;
    PackedEntry entry;
    std::uint64_t step = 0;
    for (int i = 0; i < 300; ++i) {
        if (random.below(6) == 0) step = random.below(UINT64_MAX);
        if (random.below(6) == 0) step >>= random.below(64);
        entry = {entry.wide + step, static_cast<std::int32_t>(0 - entry.wide), entry.other - 1};
        packed.push_back(entry);
        plain.push_back(entry);
        const std::size_t index = random.below(plain.size());
        RC_ASSERT(packed[index] == plain[index]);
        if (random.below(4) > 0) continue;
        packed.update(index, [](PackedEntry& each) { each.narrow ^= INT32_MIN; });
        plain[index].narrow ^= INT32_MIN;
        plain.resize(plain.size() + random.below(60), entry);
        packed.grow_to(plain.size(), entry);
        const std::size_t end = index + random.below(plain.size() - index + 1);
        std::uint32_t next = 0;
        packed.update_each(index, end, [&](PackedEntry& each) { each.other += next++; });
        for (std::uint32_t place = 0; index + place < end; ++place)
            plain[index + place].other += place;
    }
    RC_ASSERT(std::ranges::equal(packed, plain));
}

RC_GTEST_PROP(OffsetMap, it_has_the_entries_of_a_map_after_any_changes, (std::uint64_t seed)) {
    sim::Random random(seed);
    const ScopedPacking packing({.block_bits = 4, .plain_blocks = 1});
    const auto any_offset = [&] {
        const auto offset = static_cast<std::int64_t>(random.below(1500)) - 100;
        return random.below(20) == 0 ? INT64_MAX - 1400 + offset : offset;
    };
    state::OffsetMap<std::uint64_t> packed;
    std::map<std::int64_t, std::uint64_t> plain, visited;
    for (int i = 0; i < 200; ++i) {
        const std::int64_t offset = any_offset();
        RC_ASSERT(packed.find(offset).has_value() == plain.contains(offset));
        RC_ASSERT(packed.get(offset) == plain[offset]);
        packed.set(offset, plain[offset] = random.below(1000));
    }
    const std::int64_t begin = any_offset();
    const std::int64_t end = any_offset();
    packed.for_each_in(begin, end, [&](auto offset, auto value) { visited[offset] = value; });
    std::erase_if(plain, [&](const auto& each) { return each.first < begin || each.first >= end; });
    RC_ASSERT(visited == plain);
}

}  // namespace
}  // namespace assize::checkers
