#pragma once

// Searches in containers that return a pointer or a value instead of an iterator. A pointer is
// valid as long as a reference to the element is.

#include <functional>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace assize::sim {

/// Returns the value of a key, or null if the map does not have the key.
template <class Map, class Key = typename Map::key_type>
auto* lookup(Map& map, const Key& key) {
    const auto found = map.find(key);
    return found == map.end() ? nullptr : &found->second;
}

/// Returns a copy of the value of a key, or nothing if the map does not have the key.
template <class Map, class Key = typename Map::key_type>
std::optional<typename Map::mapped_type> optional_at(const Map& map, const Key& key) {
    if (const auto* value = sim::lookup(map, key)) return *value;
    return std::nullopt;
}

/// Returns a copy of the value of a key, or `other` if the map does not have the key.
template <class Map, class Key = typename Map::key_type>
auto value_or(const Map& map, const Key& key, const typename Map::mapped_type& other) {
    const auto* value = sim::lookup(map, key);
    return value ? *value : other;
}

/// Returns the value of a key, or a default-constructed value if the map does not have the key.
template <class Map, class Key = typename Map::key_type>
const typename Map::mapped_type& value_or_empty(const Map& map, const Key& key) {
    static const typename Map::mapped_type kEmpty = {};
    const auto* value = sim::lookup(map, key);
    return value ? *value : kEmpty;
}

/// Returns `map[name]`, but copies the name only if the entry is new.
template <class Map>
typename Map::mapped_type& entry_named(Map& map, std::string_view name) {
    auto* value = sim::lookup(map, name);
    return value ? *value : map[std::string(name)];
}

/// Returns the first element for which `matches` is true, or null.
template <class Range, class Predicate>
auto find_where(Range&& range, Predicate matches) -> decltype(&*std::begin(range)) {
    for (auto& each : range) {
        if (std::invoke(matches, each)) return &each;
    }
    return nullptr;
}

/// Returns the first element whose member equals `value`, or null:
/// `find_by(topics, "orders", &Topic::name)`.
template <class Range, class Value, class Member>
auto find_by(Range&& range, const Value& value, Member member) -> decltype(&*std::begin(range)) {
    for (auto& each : range) {
        if (std::invoke(member, each) == value) return &each;
    }
    return nullptr;
}

/// Returns true if an element equals `value`.
template <class Range, class Value>
constexpr bool contains(const Range& range, const Value& value) {
    for (const auto& each : range) {
        if (each == value) return true;
    }
    return false;
}

/// Returns the keys of a map or of a list of pairs, in their order.
template <class Map>
auto keys_of(const Map& map) {
    std::vector<std::decay_t<decltype(std::begin(map)->first)>> keys;
    for (const auto& each : map) keys.push_back(each.first);
    return keys;
}

/// Returns a member of each element, or the result of a function for it, converted to `T`:
/// `collect<std::string>(topics, &Topic::name)`. The elements are visited in their order.
template <class T, class Range, class Function>
std::vector<T> collect(const Range& range, Function function) {
    std::vector<T> all;
    all.reserve(std::size(range));
    for (const auto& each : range) all.emplace_back(std::invoke(function, each));
    return all;
}

}  // namespace assize::sim
