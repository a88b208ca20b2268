#include "reports/html/tag_columns.h"

#include <fmt/format.h>

#include <cstdint>
#include <iterator>
#include <utility>
#include <vector>

#include "reports/about/event_tagger.h"
#include "reports/html/json_column.h"

namespace assize::reports {

namespace {

class TagList {
public:
    void add(const EventTag& tag) {
        if (begins_.size() <= tag.name) begins_.resize(tag.name + 1);
        columns_[0].number(tag.name);
        columns_[1].number(tag.begin - std::exchange(begins_[tag.name], tag.begin));
        columns_[2].number(tag.end - tag.begin);
    }
    void add(const std::vector<TagLink>& links) {
        for (const TagLink& link : links) {
            add(link.from);
            add(link.to);
        }
    }
    std::string json() { return array_of(columns_); }

private:
    Column columns_[3];
    std::vector<std::int64_t> begins_;  // Of the previous tag, by its name.
};

}  // namespace

std::string tag_columns(const EventLog& log) {
    EventTagger tagger;
    Column counts;
    TagList events;
    for (std::size_t i = 0; i < log.size(); ++i) {
        const std::vector<EventTag>& tags = tagger.take(log, i);
        counts.number(std::ssize(tags));
        for (const EventTag& tag : tags) events.add(tag);
    }
    tagger.finish();
    Column names;
    for (const std::string& name : tagger.names().all()) names.raw(json_string(name));
    TagList links;
    for (const std::vector<TagLink>& each : tagger.names().links()) links.add(each);
    TagList written;
    written.add(tagger.records().written());
    return fmt::format(R"({{"names":{},"counts":{},"events":{},"links":{},"written":{}}})",
                       names.json(), counts.json(), events.json(), links.json(), written.json());
}

}  // namespace assize::reports
