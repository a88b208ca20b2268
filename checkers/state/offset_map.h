#pragma once

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "checkers/state/packed_vector.h"
#include "sim/containers.h"

namespace assize::checkers::state {

/// A map from offsets to values. Neighbouring offsets are stored together in pages, so an offset
/// that is far from all others costs only one more page. The values are stored in a PackedVector,
/// so the map returns copies and not references.
template <class T>
class OffsetMap {
public:
    std::optional<T> find(std::int64_t offset) const {
        const std::size_t page = page_of(offset);
        if (page == kNoPage || !known_[page][index_of(offset)]) return std::nullopt;
        return values_[page * kSize + index_of(offset)];
    }
    /// Returns the value at `offset`, or a default-constructed T if the offset was not set.
    T get(std::int64_t offset) const { return find(offset).value_or(T{}); }
    void set(std::int64_t offset, const T& value) {
        if (page_of(offset) == kNoPage) {
            pages_.emplace(offset >> kBits, known_.size());
            known_.emplace_back();
        }
        const std::size_t page = page_of(offset);
        known_[page][index_of(offset)] = true;
        const std::size_t index = page * kSize + index_of(offset);
        values_.grow_to(index + 1, value);
        values_.set(index, value);
    }
    /// Calls edit(T&) on the result of get(), and stores the edited value.
    template <class Edit>
    void update(std::int64_t offset, Edit edit) {
        T value = get(offset);
        edit(value);
        set(offset, value);
    }

    /// Calls visit(offset, value) for each entry, in offset order. `visit` may call set() for the
    /// offset that it is visiting.
    template <class Visit>
    void for_each(Visit visit) const {
        for (const auto& [number, page] : pages_) visit_page(number, page, 0, kSize, visit);
    }
    /// Like for_each(), but visits only the offsets in [begin, end).
    template <class Visit>
    void for_each_in(std::int64_t begin, std::int64_t end, Visit visit) const {
        if (begin >= end) return;
        const std::int64_t first = begin >> kBits, last = (end - 1) >> kBits;
        for (auto it = pages_.lower_bound(first); it != pages_.end() && it->first <= last; ++it) {
            visit_page(it->first, it->second, it->first == first ? index_of(begin) : 0,
                       it->first == last ? index_of(end - 1) + 1 : kSize, visit);
        }
    }

private:
    static constexpr int kBits = 9;
    static constexpr std::size_t kSize = std::size_t{1} << kBits;
    static constexpr std::size_t kNoPage = SIZE_MAX;

    template <class Visit>
    void visit_page(std::int64_t number, std::size_t page, std::size_t begin, std::size_t end,
                    Visit& visit) const {
        for (std::size_t i = begin; i < end; ++i) {
            if (!known_[page][i]) continue;
            visit((number << kBits) + static_cast<std::int64_t>(i), values_[page * kSize + i]);
        }
    }
    static std::size_t index_of(std::int64_t offset) {
        return static_cast<std::size_t>(offset) & (kSize - 1);
    }
    std::size_t page_of(std::int64_t offset) const {
        if (last_page_ == kNoPage || last_number_ != offset >> kBits) {
            last_number_ = offset >> kBits;
            last_page_ = sim::value_or(pages_, last_number_, kNoPage);
        }
        return last_page_;
    }

    /// Maps offset / kSize to a page number. Pages are numbered in the order of their creation.
    std::map<std::int64_t, std::size_t> pages_;
    std::vector<std::bitset<kSize>> known_;  // For each page, the offsets that were set.
    PackedVector<T> values_;  // Each page has kSize values, but the last page may have fewer.
    mutable std::int64_t last_number_ = 0;
    mutable std::size_t last_page_ = kNoPage;
};

}  // namespace assize::checkers::state
