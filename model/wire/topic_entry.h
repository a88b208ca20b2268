#pragma once

#include <type_traits>
#include <vector>

namespace assize::model::wire {

/// Returns the entry of a topic in a request or response that lists partitions by topic. Appends it
/// if the last entry is of another topic. `topic_of`: the field with the topic's name or id.
/// Requires: partitions are added in the order of their topics.
template <class Entry, class Topic>
Entry& topic_in(std::vector<Entry>& entries, const std::type_identity_t<Topic>& topic,
                Topic Entry::* topic_of) {
    if (entries.empty() || entries.back().*topic_of != topic) {
        entries.emplace_back();
        entries.back().*topic_of = topic;
    }
    return entries.back();
}

}  // namespace assize::model::wire
