#include "reports/about/followed.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <string_view>

#include "reports/about/event_tagger.h"

namespace assize::reports {

namespace {

using TagVisitor = std::function<void(std::uint64_t id, const std::vector<EventTag>& tags)>;

/// Passes all events of the run to the tagger, and their tags to `visit`.
tl::expected<void, TraceReadError> tag_whole_run(const EventLog& log, EventTagger& tagger,
                                                 const TagVisitor& visit) {
    const auto take = [&](const EventLog& part) {
        for (std::size_t i = 0; i < part.size(); ++i)
            visit(part[i].id.value(), tagger.take(part, i));
    };
    if (!log.outline()) {
        take(log);
        return {};
    }
    auto file = TraceFrames::open(log.origin().file);
    if (!file) return tl::unexpected(file.error());
    for (std::size_t frame = 0; frame < file->frames().size(); ++frame) {
        const auto part = file->read(frame, {});
        if (!part) return tl::unexpected(part.error());
        take(*part);
    }
    return {};
}

/// Returns the subjects that decide which lanes a timeline has, and whose leader it shows.
std::vector<checkers::SubjectRange> subjects_of_tags(const TagNames& names, const TagSet& set) {
    std::vector<checkers::SubjectRange> subjects;
    for (const auto& [index, ranges] : set) {
        const std::string& name = names.all()[index];
        const std::string partition = name.substr(0, name.find_first_of(":@"));
        if (name.starts_with("group:")) {
            subjects.push_back({"group", name.substr(name.find(':') + 1), 0, 1});
        } else if (name.starts_with("transaction:") && !name.ends_with('/')) {
            subjects.push_back({"transaction", name.substr(name.find(':') + 1), 0, 1});
        } else if (names.find(partition + '@')) {
            subjects.push_back({"leader_epoch", partition, 0, 1});
        }
    }
    return subjects;
}

std::vector<std::string> others_at_offsets(const EventTagger& tagger,
                                           const std::vector<EventTag>& named, const TagSet& set) {
    TagSet offsets;
    for (const EventTag& tag : named) offsets[tag.name].add(tag.range());
    std::vector<std::string> others;
    for (const TagLink& link : tagger.records().written()) {
        for (const auto& part : offsets[link.from.name].within(link.from.range())) {
            if (!touches(set, link.target_of(part)))
                others.push_back(tagger.names().text_of(link.target_of(part)));
        }
    }
    return others;
}

}  // namespace

tl::expected<Followed, TraceReadError> follow(const EventLog& log,
                                              const std::vector<std::string>& texts) {
    // A send comes before the event that links it to an offset, so the links need a pass of their
    // own. Both passes give each name the same index.
    EventTagger linker;
    if (const auto read = tag_whole_run(log, linker, [](auto, const auto&) {}); !read)
        return tl::unexpected(read.error());
    linker.finish();
    const TagNames& names = linker.names();

    std::vector<EventTag> named;
    std::map<std::string_view, TagSet> unmet;
    Followed followed;
    for (const std::string& text : texts) {
        const auto tag = names.parse(text);
        if (tag) named.push_back(*tag);
        unmet[text] = tag ? names.expand({*tag}) : TagSet();
    }
    const TagSet set = names.expand(named);
    const auto is_in = [](const TagSet& wanted, const std::vector<EventTag>& tags) {
        return std::ranges::any_of(tags, [&](const EventTag& tag) { return touches(wanted, tag); });
    };
    const auto take = [&](std::uint64_t id, const std::vector<EventTag>& tags) {
        if (!is_in(set, tags)) return;
        followed.events.push_back(id);
        std::erase_if(unmet, [&](const auto& each) { return is_in(each.second, tags); });
    };
    EventTagger tagger;
    if (const auto read = tag_whole_run(log, tagger, take); !read)
        return tl::unexpected(read.error());

    followed.subjects = subjects_of_tags(names, set);
    followed.others = others_at_offsets(linker, named, set);
    for (const auto& [text, wanted] : unmet) followed.unknown.emplace_back(text);
    std::ranges::copy_if(names.all(), std::back_inserter(followed.names), [](const auto& name) {
        return name.find_first_of(":@") == name.npos && !name.ends_with('/');
    });
    return followed;
}

}  // namespace assize::reports
