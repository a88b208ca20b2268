#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <iterator>
#include <memory>
#include <type_traits>
#include <utility>
#include <vector>

#include "checkers/core/checker_assert.h"

namespace assize::checkers::state {

/// The sizes of a PackedVector. They decide on memory and time only, never on a value.
struct Packing {
    unsigned block_bits = 8;        // A block has 2^block_bits entries.
    std::size_t plain_blocks = 32;  // At least 1. The most blocks that are unpacked.
};
/// The sizes of the vectors that are made from now on. Only tests change them.
inline Packing packing_of_new_vectors;

/// A sequence of structs of integers, which stores runs: entries whose fields all differ from those
/// of their predecessors by the same steps, as those of the records of a batch do. A run takes some
/// tens of bytes, however long it is; an entry that fits no run, 1 to 3 bytes for each field that
/// changes its step; a block, 100 bytes.
///
/// The blocks that were opened last stay plain. Reading or writing there is as fast as in a
/// std::vector. Elsewhere it takes up to some microseconds, in which one block is packed and
/// another unpacked. So entries go in and out by value, and nothing can refer into the storage.
template <class T>
class PackedVector {
    static_assert(std::has_unique_object_representations_v<T>, "padding would break the runs");

public:
    /// Stays valid when entries are set or added.
    struct Iterator {
        using iterator_category = std::input_iterator_tag;
        using difference_type = std::ptrdiff_t;
        using value_type = T;

        T operator*() const { return (*vector)[index]; }
        Iterator& operator++() { return ++index, *this; }
        Iterator operator++(int) { return {vector, index++}; }
        bool operator==(const Iterator&) const = default;

        const PackedVector* vector = nullptr;
        std::size_t index = 0;
    };

    PackedVector() = default;
    /// Keeps `times` as many blocks plain, for entries that are used out of order.
    explicit PackedVector(std::size_t times) { packing_.plain_blocks *= times; }

    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }
    Iterator begin() const { return {this, 0}; }
    Iterator end() const { return {this, size_}; }
    /// Requires: `index` < size().
    T operator[](std::size_t index) const { return open(index).entries[index_in_block(index)]; }
    T front() const { return (*this)[0]; }
    T back() const { return (*this)[size_ - 1]; }

    /// Requires: `index` < size().
    void set(std::size_t index, const T& entry) { change(index)[index_in_block(index)] = entry; }
    /// Calls edit(T&) on a copy of an entry, and stores the copy.
    template <class Edit>
    void update(std::size_t index, Edit edit) {
        T entry = (*this)[index];
        edit(entry);
        set(index, entry);
    }
    /// Calls edit(T&) on each entry of [begin, end) in order, in place, which is much faster.
    /// Requires: `end` <= size(); `edit` does not use this vector.
    template <class Edit>
    void update_each(std::size_t begin, std::size_t end, Edit edit) {
        CHECKER_ASSERT(begin >= end || end <= size_, "a range is within its vector");
        while (begin < end) {
            T* entry = change(begin).data() + index_in_block(begin);
            const std::size_t count = std::min(end - begin, block_size() - index_in_block(begin));
            for (T* const last = entry + count; entry != last; ++entry) edit(*entry);
            begin += count;
        }
    }
    void push_back(const T& entry) {
        if (index_in_block(size_) == 0) blocks_.emplace_back();
        change(size_++).push_back(entry);
    }
    /// Adds copies of `entry` until there are at least `size` entries.
    void grow_to(std::size_t size, const T& entry) {
        while (size_ < size) {
            if (size - size_ >= 2 * block_size() && index_in_block(size_) == 0) [[unlikely]] {
                add_blocks((size - size_) / block_size(), entry);
            } else {
                push_back(entry);
            }
        }
    }

private:
    /// An entry, or a step, as words of 32 bits; arithmetic is modulo 2^32. One instruction adds
    /// four of them, which makes packing and unpacking three times as fast.
    using FourWords [[gnu::vector_size(16)]] = std::uint32_t;
    struct Words {
        FourWords fours[(sizeof(T) + 15) / 16] = {};

        std::uint32_t get(int word) const { return fours[word / 4][word % 4]; }
        void set(int word, std::uint32_t value) { fours[word / 4][word % 4] = value; }
    };
    using Bytes = std::vector<std::uint8_t>;
    static constexpr int kWords = sizeof(T) / 4, kFours = sizeof(Words) / 16;
    static_assert(sizeof(T) % 4 == 0 && kWords <= 32);
    static constexpr std::size_t kPacked = SIZE_MAX;

    /// Invariant: a block without runs is plain. If it has both forms, they are equal.
    struct Block {
        /// For each run: a mask of the words whose steps differ from those of the run before, these
        /// steps, and the number of entries. The first run begins from an entry of zeros.
        Bytes runs = {};
        std::size_t plain = kPacked;  // In plain_.
    };
    struct Plain {
        std::size_t block;
        std::vector<T> entries = {};
    };

    std::size_t block_size() const { return std::size_t{1} << packing_.block_bits; }
    std::size_t index_in_block(std::size_t index) const { return index & (block_size() - 1); }
    [[gnu::noinline]] void add_blocks(std::size_t count, const T& entry) {
        CHECKER_ASSERT(size_ == blocks_.size() * block_size(), "all earlier blocks are full");
        blocks_.insert(blocks_.end(), count, Block{pack(std::vector<T>(block_size(), entry))});
        size_ += count * block_size();
    }
    Plain& open(std::size_t index) const {
        CHECKER_ASSERT(index < size_, "an index is within its vector");
        const std::size_t number = index >> packing_.block_bits;
        if (blocks_[number].plain == kPacked) [[unlikely]]
            make_plain(number);
        return plain_[blocks_[number].plain];
    }
    std::vector<T>& change(std::size_t index) {
        Plain& plain = open(index);
        blocks_[plain.block].runs.clear();
        return plain.entries;
    }

    /// Unpacks a block in place of the one that was opened first.
    [[gnu::noinline]] void make_plain(std::size_t number) const {
        const std::size_t slot = opened_++ % packing_.plain_blocks;
        if (slot == plain_.size()) {
            plain_.push_back({number});
        } else {
            Block& oldest = blocks_[plain_[slot].block];
            if (oldest.runs.empty()) oldest.runs = pack(plain_[slot].entries);
            oldest.plain = kPacked;
            plain_[slot].block = number;
        }
        blocks_[number].plain = slot;
        unpack(blocks_[number].runs, plain_[slot].entries);
        CHECKER_ASSERT(number + 1 == blocks_.size() || plain_[slot].entries.size() == block_size(),
                       "unpacking restores all entries of a block");
    }

    /// Returns true if the words of `entry` are those of `before` plus `step`, and then moves both
    /// on to `entry`.
    static bool follows(const T& entry, Words& before, Words& step) {
        Words words;
        std::memcpy(static_cast<void*>(words.fours), std::addressof(entry), sizeof(T));
        FourWords differs = {};
#pragma GCC unroll 8
        for (int i = 0; i < kFours; ++i) {
            differs |= (words.fours[i] - before.fours[i]) ^ step.fours[i];
            step.fours[i] = words.fours[i] - before.fours[i];
            before.fours[i] = words.fours[i];
        }
        return (differs[0] | differs[1] | differs[2] | differs[3]) == 0;
    }

    static Bytes pack(const std::vector<T>& entries) {
        Bytes runs;
        Words before, step, last;
        std::uint32_t count = 0;
        for (const T& entry : entries) {
            if (!follows(entry, before, step) || count == 0) {
                if (count > 0) put_number(runs, std::exchange(count, 0));
                put_step(runs, step, std::exchange(last, step));
            }
            count += 1;
        }
        put_number(runs, count);
        return Bytes(runs.begin(), runs.end());  // Without spare capacity.
    }

    static void put_step(Bytes& runs, const Words& step, const Words& last) {
        std::uint32_t mask = 0;
        for (int i = 0; i < kWords; ++i) mask |= step.get(i) != last.get(i) ? 1U << i : 0U;
        put_number(runs, mask);
        for (; mask != 0; mask &= mask - 1) {
            const std::uint32_t word = step.get(std::countr_zero(mask));
            put_number(runs, (word << 1) ^ (0U - (word >> 31)));  // The sign is the lowest bit.
        }
    }

    static void unpack(const Bytes& runs, std::vector<T>& entries) {
        const auto zeros = std::bit_cast<T>(std::array<char, sizeof(T)>());
        Words entry, step;
        std::size_t size = 0;
        for (auto next = runs.begin(); next != runs.end();) {
            for (std::uint32_t mask = take_number(next); mask != 0; mask &= mask - 1) {
                const std::uint32_t word = take_number(next);
                step.set(std::countr_zero(mask), (word >> 1) ^ (0U - (word & 1)));
            }
            const std::size_t end = size + take_number(next);
            if (entries.size() < end) entries.resize(end, zeros);
            for (T* const all = entries.data(); size < end; ++size) {
#pragma GCC unroll 8
                for (int i = 0; i < kFours; ++i) entry.fours[i] += step.fours[i];
                std::memcpy(static_cast<void*>(all + size), entry.fours, sizeof(T));
            }
        }
        entries.resize(size, zeros);
    }

    /// Writes seven bits to a byte, the lowest first. The eighth bit says that more follow.
    static void put_number(Bytes& bytes, std::uint32_t number) {
        for (; number > 0x7f; number >>= 7)
            bytes.push_back(static_cast<std::uint8_t>(number | 0x80));
        bytes.push_back(static_cast<std::uint8_t>(number));
    }
    static std::uint32_t take_number(Bytes::const_iterator& next) {
        std::uint32_t number = 0;
        for (int shift = 0;; shift += 7) {
            const std::uint32_t byte = *next++;
            number |= (byte & 0x7f) << shift;
            if (byte <= 0x7f) return number;
        }
    }

    Packing packing_ = packing_of_new_vectors;
    std::size_t size_ = 0;
    mutable std::vector<Block> blocks_;
    mutable std::vector<Plain> plain_;
    mutable std::size_t opened_ = 0;  // The number of calls of make_plain().
};

}  // namespace assize::checkers::state
