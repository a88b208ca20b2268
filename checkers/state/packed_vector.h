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

/// The size parameters of a PackedVector. They affect only memory use and speed, never the stored
/// values.
struct Packing {
    unsigned block_bits = 8;        // A block has 2^block_bits entries.
    std::size_t plain_blocks = 32;  // The maximum number of unpacked blocks. Must be at least 1.
};
/// The parameters that newly created vectors use. Only tests change them.
inline Packing packing_of_new_vectors;

/// A compressed vector of structs that consist of integers. The vector stores runs of entries.
/// Within a run, each field changes by a constant step from one entry to the next, as it does for
/// the records of a batch. A run of any length takes some tens of bytes. An entry that fits no run
/// takes 1 to 3 bytes for each field whose step changes. Each block of entries takes another 100
/// bytes.
///
/// The most recently opened blocks stay unpacked ("plain"), and access to them is as fast as in a
/// std::vector. Access to any other block takes up to a few microseconds, because one block is
/// packed and another is unpacked. Entries are therefore passed by value, and callers cannot keep
/// references to them.
template <class T>
class PackedVector {
    static_assert(std::has_unique_object_representations_v<T>, "padding would break the runs");

public:
    /// An iterator that stays valid when entries are changed or added.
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
    /// Creates a vector that keeps `times` times as many blocks unpacked as usual. Use this
    /// constructor if the entries are accessed out of order.
    explicit PackedVector(std::size_t times) { packing_.plain_blocks *= times; }

    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }
    Iterator begin() const { return {this, 0}; }
    Iterator end() const { return {this, size_}; }
    /// Requires: `index` must be less than size().
    T operator[](std::size_t index) const { return open(index).entries[index_in_block(index)]; }
    T front() const { return (*this)[0]; }
    T back() const { return (*this)[size_ - 1]; }

    /// Requires: `index` must be less than size().
    void set(std::size_t index, const T& entry) { change(index)[index_in_block(index)] = entry; }
    /// Calls edit(T&) on a copy of an entry, and stores the copy.
    template <class Edit>
    void update(std::size_t index, Edit edit) {
        T entry = (*this)[index];
        edit(entry);
        set(index, entry);
    }
    /// Calls edit(T&) on each entry in [begin, end), in order. The entries are edited in place,
    /// which is much faster than update().
    /// Requires: `end` must be at most size(), and `edit` must not use this vector.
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
    /// An entry, or the difference between two entries, represented as 32-bit words. Arithmetic is
    /// modulo 2^32. One SIMD instruction adds four words, which makes packing and unpacking three
    /// times as fast.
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

    /// Invariant: If `runs` is empty, the block is unpacked. If a block has both a packed and an
    /// unpacked form, the two forms contain the same entries.
    struct Block {
        /// The packed form. Each run consists of a bit mask, some steps, and the number of entries.
        /// The mask marks the words whose step differs from the previous run, and only these steps
        /// are stored. The first run starts from an entry in which all words are zero.
        Bytes runs = {};
        std::size_t plain = kPacked;  // The index of the unpacked form in plain_, or kPacked.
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

    /// Unpacks a block. If all slots are in use, first packs the block that has been unpacked the
    /// longest.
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

    /// Returns true if `entry` equals `before` plus `step`. In either case, sets `step` to the
    /// actual difference and `before` to `entry`.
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
        return Bytes(runs.begin(), runs.end());  // The copy has no spare capacity.
    }

    static void put_step(Bytes& runs, const Words& step, const Words& last) {
        std::uint32_t mask = 0;
        for (int i = 0; i < kWords; ++i) mask |= step.get(i) != last.get(i) ? 1U << i : 0U;
        put_number(runs, mask);
        for (; mask != 0; mask &= mask - 1) {
            const std::uint32_t word = step.get(std::countr_zero(mask));
            put_number(runs, (word << 1) ^ (0U - (word >> 31)));  // The lowest bit stores the sign.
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

    /// Writes a number with seven bits in each byte, starting with the lowest bits. The eighth bit
    /// of a byte is set if more bytes follow.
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
    mutable std::size_t opened_ = 0;  // The number of calls to make_plain().
};

}  // namespace assize::checkers::state
