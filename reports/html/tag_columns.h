#pragma once

#include <string>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// Returns the result of EventTagger as a JSON object, in the format that tags.js reads:
///   names    The names of the tags.
///   counts   The number of tags of each event.
///   events   The tags of all events, in order.
///   links    The two tags of each TagLink.
///   written  The two tags of each of RecordTagger::written().
/// A list of tags is the columns [name, begin, length]. `begin` is the difference from the previous
/// tag in the list that has the same name.
std::string tag_columns(const EventLog& log);

}  // namespace assize::reports
