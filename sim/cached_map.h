#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iterator>
#include <map>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/running_hash.h"

namespace assize::sim {

/// Returns a hash of a text, a number, an id, a tuple of these, or a struct with two such members.
template <class Key>
std::uint64_t hash_of_key(const Key& key) {
    constexpr std::uint64_t kGoldenRatio = 0x9e3779b97f4a7c15;
    const auto combine = [](const auto&... parts) {
        std::uint64_t hash = 0;
        ((hash = (hash + hash_of_key(parts)) * kGoldenRatio), ...);
        return hash;
    };
    if constexpr (std::is_convertible_v<const Key&, std::string_view>) {
        return hash_with_seed(key, 0);
    } else if constexpr (std::is_integral_v<Key>) {
        return static_cast<std::uint64_t>(key) * kGoldenRatio;
    } else if constexpr (requires { key.value(); }) {
        return hash_of_key(key.value());
    } else if constexpr (requires { key.least_significant(); }) {
        return hash_of_key(key.least_significant());
    } else if constexpr (requires { std::tuple_size<Key>::value; }) {
        return std::apply(combine, key);
    } else {
        const auto& [first, second] = key;
        return combine(first, second);
    }
}

/// A std::map for a table that is searched for each event, and that grows with the cluster. It
/// keeps the results of recent searches by their hashes, so most searches do not walk the tree. The
/// keys decide the order of iteration, so a hash cannot change a run.
/// Requires: Only one thread uses the map, even if it only reads.
template <class Key, class Value>
class CachedMap : std::map<Key, Value, std::less<>> {
    using Map = std::map<Key, Value, std::less<>>;

public:
    using Map::at, Map::emplace, Map::insert, Map::insert_or_assign;
    using Map::begin, Map::end, Map::empty, Map::size, Map::lower_bound, Map::upper_bound;
    using typename Map::iterator, typename Map::const_iterator;
    using typename Map::key_type, typename Map::mapped_type, typename Map::value_type;

    CachedMap() = default;
    CachedMap(const CachedMap& other) : Map(other) {}
    CachedMap(CachedMap&& other) noexcept { swap(other); }
    CachedMap& operator=(CachedMap other) noexcept {
        swap(other);
        return *this;
    }
    ~CachedMap() = default;

    template <class Sought = Key>
    iterator find(const Sought& key) {
        if (size() < kFewEntries) return Map::find(key);
        if (recent_.size() < kSlotsOfEntry * size())
            recent_.assign(std::bit_ceil(kSlotsOfEntry * size()), iterator());
        const iterator known = slot_of(key);
        if (known != iterator() && known->first == key) return known;
        const iterator found = Map::find(key);
        if (found != end()) slot_of(found->first) = found;
        return found;
    }
    template <class Sought = Key>
    const_iterator find(const Sought& key) const {
        // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): only `recent_` changes.
        return const_cast<CachedMap&>(*this).find(key);
    }
    template <class Sought = Key>
    bool contains(const Sought& key) const {
        return find(key) != end();
    }

    template <class... Arguments>
    std::pair<iterator, bool> try_emplace(const Key& key, Arguments&&... arguments) {
        if (const iterator found = find(key); found != end()) return {found, false};
        return Map::try_emplace(key, std::forward<Arguments>(arguments)...);
    }
    Value& operator[](const Key& key) { return try_emplace(key).first->second; }

    iterator erase(iterator entry) { return Map::erase(forget(entry)); }
    std::size_t erase(const Key& key) {
        const iterator found = find(key);
        if (found == end()) return 0;
        erase(found);
        return 1;
    }
    template <class Predicate>
    void erase_if(Predicate matches) {
        for (iterator each = begin(); each != end();)
            each = matches(*each) ? erase(each) : std::next(each);
    }
    Map::node_type extract(iterator entry) { return Map::extract(forget(entry)); }
    void clear() { *this = CachedMap(); }

private:
    static constexpr std::size_t kFewEntries = 4;
    static constexpr std::size_t kSlotsOfEntry = 4;

    void swap(CachedMap& other) noexcept {
        Map::swap(other);
        recent_.swap(other.recent_);
    }
    template <class Sought>
    iterator& slot_of(const Sought& key) {
        return recent_[hash_of_key(key) >> (std::countl_zero(std::uint64_t{recent_.size()}) + 1)];
    }
    iterator forget(iterator entry) {
        if (!recent_.empty()) slot_of(entry->first) = iterator();
        return entry;
    }

    /// Its size is zero or a power of two. An entry can only be in the slot of its own key.
    mutable std::vector<iterator> recent_;
};

}  // namespace assize::sim
