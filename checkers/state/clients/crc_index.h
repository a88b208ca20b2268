#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "checkers/core/checker_assert.h"
#include "checkers/state/clients/entries.h"

namespace assize::checkers::state {

/// A hash table that finds sent batches by partition and checksum. Batches with the same key form a
/// list, newest first, that is linked by SentBatch::alike. The table uses open addressing and needs
/// 8 bytes per batch.
class CrcIndex {
public:
    /// Adds the last element of `batches` to the index.
    /// Requires: This batch must not be in the index yet.
    void add(std::vector<SentBatch>& batches) {
        CHECKER_ASSERT(!batches.empty() && batches.back().alike == kNoNumber,
                       "a batch is added once");
        if ((used_ + 1) * 2 > slots_.size()) grow(batches);
        const auto number = static_cast<std::uint32_t>(batches.size() - 1);
        std::uint32_t& slot =
            slots_[location(batches, batches.back().partition, batches.back().crc)];
        if (slot == kNoNumber) used_ += 1;
        batches.back().alike = slot;
        slot = number;
    }
    /// Returns the latest batch with that checksum, or kNoNumber.
    std::uint32_t find(const std::vector<SentBatch>& batches, std::uint32_t partition,
                       std::uint32_t crc) const {
        return slots_.empty() ? kNoNumber : slots_[location(batches, partition, crc)];
    }

private:
    std::size_t location(const std::vector<SentBatch>& batches, std::uint32_t partition,
                         std::uint32_t crc) const {
        const std::uint64_t mixed =
            (std::uint64_t{partition} << 32 | crc) * std::uint64_t{0x9e3779b97f4a7c15};
        std::size_t at = static_cast<std::size_t>(mixed >> 20) & (slots_.size() - 1);
        while (slots_[at] != kNoNumber) {
            const SentBatch& there = batches[slots_[at]];
            if (there.partition == partition && there.crc == crc) break;
            at = (at + 1) & (slots_.size() - 1);
        }
        return at;
    }
    void grow(const std::vector<SentBatch>& batches) {
        const std::vector<std::uint32_t> before = std::move(slots_);
        slots_.assign(before.empty() ? 64 : before.size() * 2, kNoNumber);
        for (const std::uint32_t number : before) {
            if (number == kNoNumber) continue;
            slots_[location(batches, batches[number].partition, batches[number].crc)] = number;
        }
    }

    std::vector<std::uint32_t> slots_;
    std::size_t used_ = 0;
};

}  // namespace assize::checkers::state
