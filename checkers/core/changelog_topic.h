#pragma once

#include <string_view>

namespace assize::checkers {

/// Returns true if the topic has the name that Kafka Streams gives to the changelog of a state
/// store. An application reads such a topic only while it restores the store.
constexpr bool is_changelog_topic(std::string_view topic) {
    return topic.ends_with("-changelog");
}

}  // namespace assize::checkers
