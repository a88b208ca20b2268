#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/cached_map.h"
#include "sim/ranges.h"

namespace assize::reports {

/// One or more things of a run that a reader can follow. A name that ends in "/" or "@" has
/// numbered things, so the name "producer-1/" with the range [41, 42) is the record producer-1/41.
/// Any other name stands for one thing, and has the range [0, 1).
struct EventTag {
    static constexpr std::int64_t kEndOfAll = std::int64_t{1} << 52;  // JavaScript can count it.

    std::uint32_t name;  // An index in TagNames.
    std::int64_t begin = 0;
    std::int64_t end = 1;

    static EventTag one(std::uint32_t name, std::int64_t number) {
        return {name, number, number + 1};
    }
    static EventTag all(std::uint32_t name) { return {name, 0, kEndOfAll}; }
    sim::Ranges::Range range() const { return {begin, end}; }
};

/// Says that the events of `to` also belong to `from`. If both have the same number of things, each
/// thing leads to the thing in the same place. Otherwise, each thing leads to all things of `to`.
struct TagLink {
    EventTag from;
    EventTag to;

    bool is_pairwise() const { return from.end - from.begin == to.end - to.begin; }
    /// Returns the things that a part of `from` leads to.
    EventTag target_of(sim::Ranges::Range part) const;
};

/// The things that a reader follows, by the index of their name.
using TagSet = std::map<std::uint32_t, sim::Ranges>;

/// The names of the things of a run, and the links between these things. The report gets this
/// table as data, and tags.js looks things up in it as parse() and expand() do.
class TagNames {
public:
    /// Returns the index of a name, which is added if it is new.
    std::uint32_t of(std::string_view name);
    std::optional<std::uint32_t> find(std::string_view name) const;
    const std::vector<std::string>& all() const { return names_; }

    void link(const EventTag& from, const EventTag& to);
    /// Returns the links, by the index of the name that they start at.
    const std::vector<std::vector<TagLink>>& links() const { return links_; }

    /// Returns the tag for a text such as "orders-0", "orders-0@41" or "orders-0@41..43". Returns
    /// std::nullopt if the run has no such name.
    std::optional<EventTag> parse(std::string_view text) const;
    /// Returns the text that parse() reads as this tag.
    std::string text_of(const EventTag& tag) const;
    /// Returns the tags, together with all things that their links lead to.
    TagSet expand(std::vector<EventTag> tags) const;

private:
    sim::CachedMap<std::string, std::uint32_t> indexes_;
    std::vector<std::string> names_;
    std::vector<std::vector<TagLink>> links_;
};

/// A text such as "orders-0@41..43", split into the name "orders-0@" and the range [41, 44).
struct NumberedName {
    std::string_view name;
    sim::Ranges::Range range;
};
/// Returns std::nullopt if the text does not end in "/" or "@" and a number or an ascending range.
std::optional<NumberedName> split_numbered_name(std::string_view text);

bool touches(const TagSet& set, const EventTag& tag);

}  // namespace assize::reports
