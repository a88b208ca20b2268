#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "reports/about/record_tagger.h"
#include "reports/about/tags.h"
#include "reports/about/transaction_tagger.h"
#include "reports/trace/event_log.h"

namespace assize::reports {

/// Decides what each event of a run is about. `assize log`, `assize timeline` and report.html all
/// select events by these tags.
///   orders-0           a partition
///   topic:orders       its partitions
///   group:billing      a consumer group
///   process:broker-1   the events of a process, and the faults that have it as a target
///   /controller        a znode
/// RecordTagger and TransactionTagger have the other names. A name without its prefix, such as
/// "billing", leads to the first process, group, topic or transactional id that has this name.
class EventTagger : sim::NonCopyable {
public:
    /// Returns the tags of an event, which are valid until the next call. Must be called for all
    /// events in order. They may be spread over several logs.
    const std::vector<EventTag>& take(const EventLog& log, std::size_t index);
    /// Adds the links that need all events. Must be called after the last event.
    void finish();

    const TagNames& names() const { return names_; }
    const RecordTagger& records() const { return records_; }

private:
    void add(std::string_view prefix, std::string_view name);
    void add_partition(std::string_view name);

    TagNames names_;
    std::vector<EventTag> tags_;
    RecordTagger records_{names_, tags_};
    TransactionTagger transactions_{names_, tags_};
    std::string text_;  // It is reused, so that building a name allocates nothing.
};

}  // namespace assize::reports
