#include "reports/about/tags.h"

#include <fmt/format.h>

#include <utility>

#include "sim/containers.h"
#include "sim/numbers.h"

namespace assize::reports {

namespace {

bool has_numbers(std::string_view name) {
    return name.size() > 1 && (name.ends_with('/') || name.ends_with('@'));
}

}  // namespace

EventTag TagLink::target_of(sim::Ranges::Range part) const {
    if (!is_pairwise()) return to;
    return {to.name, to.begin + part.begin - from.begin, to.begin + part.end - from.begin};
}

std::uint32_t TagNames::of(std::string_view name) {
    if (const auto known = find(name)) return *known;
    const auto index = static_cast<std::uint32_t>(names_.size());
    indexes_.emplace(name, index);
    names_.emplace_back(name);
    links_.emplace_back();
    return index;
}

std::optional<std::uint32_t> TagNames::find(std::string_view name) const {
    const auto found = indexes_.find(name);
    return found == indexes_.end() ? std::nullopt : std::optional(found->second);
}

void TagNames::link(const EventTag& from, const EventTag& to) {
    const TagLink added{from, to};
    std::vector<TagLink>& links = links_[from.name];
    if (!links.empty() && added.is_pairwise()) {
        TagLink& last = links.back();
        if (last.is_pairwise() && last.from.end == from.begin && last.to.name == to.name &&
            last.to.end == to.begin) {
            last.from.end = from.end;
            last.to.end = to.end;
            return;
        }
    }
    links.push_back(added);
}

std::optional<EventTag> TagNames::parse(std::string_view text) const {
    if (const auto numbered = split_numbered_name(text)) {
        if (const auto name = find(numbered->name))
            return EventTag{*name, numbered->range.begin, numbered->range.end};
    }
    const auto name = find(text);
    // Users choose the names of groups and transactional ids, which can end in any character.
    const bool is_chosen = text.starts_with("group:") || text.starts_with("transaction:");
    if (!name || (has_numbers(text) && !is_chosen)) return std::nullopt;
    return EventTag{*name};
}

std::string TagNames::text_of(const EventTag& tag) const {
    const std::string& name = names_[tag.name];
    if (!has_numbers(name)) return name;
    return tag.end == tag.begin + 1 ? fmt::format("{}{}", name, tag.begin)
                                    : fmt::format("{}{}..{}", name, tag.begin, tag.end - 1);
}

TagSet TagNames::expand(std::vector<EventTag> tags) const {
    TagSet found;
    while (!tags.empty()) {
        TagSet added;
        for (const EventTag& tag : std::exchange(tags, {})) {
            for (const auto& part : found[tag.name].add(tag.range())) added[tag.name].add(part);
        }
        for (const auto& [name, ranges] : added) {
            for (const TagLink& link : links_[name]) {
                for (const auto& part : ranges.within(link.from.range()))
                    tags.push_back(link.target_of(part));
            }
        }
    }
    return found;
}

std::optional<NumberedName> split_numbered_name(std::string_view text) {
    const std::size_t sign = text.find_last_of("/@");
    if (sign == text.npos || sign == 0) return std::nullopt;
    const std::string_view numbers = text.substr(sign + 1);
    const std::size_t dots = numbers.find("..");
    const auto first = sim::parse_number<std::int64_t>(numbers.substr(0, dots));
    const auto last =
        dots == numbers.npos ? first : sim::parse_number<std::int64_t>(numbers.substr(dots + 2));
    if (!first || !last || *first < 0 || *last < *first || *last >= EventTag::kEndOfAll)
        return std::nullopt;
    return NumberedName{text.substr(0, sign + 1), {*first, *last + 1}};
}

bool touches(const TagSet& set, const EventTag& tag) {
    const sim::Ranges* ranges = sim::lookup(set, tag.name);
    return ranges && ranges->touches(tag.range());
}

}  // namespace assize::reports
