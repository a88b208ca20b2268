#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reports/about/reader_progress.h"
#include "reports/about/tags.h"
#include "reports/trace/event_log.h"
#include "reports/trace/held_offsets.h"

namespace assize::reports {

/// Tags the events in the life of each record, from its send to its last delivery or its deletion.
///
/// An offset does not identify a record, because another leader can write to it after a truncation.
/// A record therefore has up to three names, which are linked:
///   producer-1/41  its send. Producers and consumers use this name.
///   orders-0:5@41  its entry, which is offset 41 in leader epoch 5. Replicas use this name. If the
///                  topic was created again, the epoch follows the topic's number: orders-0:2.0@41.
///   orders-0@41    its offset. This is the first record that a client saw at that offset, or else
///                  the first one that a leader wrote there.
///
/// The cleaner reports only ranges, so each cleaning that removes a record concerns its whole
/// range.
///
/// Real nodes do not report their appends. The entry of a record then has the leader epoch in which
/// a client first saw it, and a truncation concerns the entries of all earlier epochs.
class RecordTagger {
public:
    /// Both arguments must outlive this object. take() appends to `tags`.
    RecordTagger(TagNames& names, std::vector<EventTag>& tags) : names_(names), tags_(tags) {}

    /// Must be called for all events in order. They may be spread over several logs.
    void take(const EventLog& log, std::size_t index);
    /// Must be called after the last event.
    void finish();

    /// Returns the entries that leaders have written, each with its offsets as TagLink::from.
    std::vector<TagLink> written() const;

private:
    struct Replica {
        HeldOffsets held = {};
        std::size_t topic = 0;  // An index in Partition::topic_ids.
    };
    struct Partition {
        std::string name;
        std::uint32_t offsets;  // The name of its offsets.
        std::int64_t leader_epoch = 0;
        std::vector<std::string> topic_ids = {};  // Empty if no replica has reported an append.
        Replica leader = {};  // The records that the latest leaders have written.
        std::map<std::string, Replica, std::less<>> replicas = {};
        std::map<std::int64_t, std::vector<EventTag>> sends_by_crc = {};
        std::map<std::pair<std::size_t, std::int64_t>, std::uint32_t> entries = {};
        std::vector<TagLink> written = {};
    };

    void on_client(const EventLog& log, std::size_t index);
    void on_seen(Partition& partition, std::int64_t offset, const EventTag& send);
    void on_append(const EventLog& log, std::size_t index, Partition& partition);
    void on_replica(const EventLog& log, std::size_t index, Partition& partition,
                    sim::Ranges::Range offsets);
    void on_process(const EventLog& log, std::size_t index);

    Partition& partition_named(std::string_view name);
    std::uint32_t entries_of(Partition& partition, std::size_t topic, std::int64_t epoch);
    std::vector<EventTag> entries_in(Partition& partition, const Replica& replica,
                                     sim::Ranges::Range offsets);
    void tag(const std::vector<EventTag>& tags);
    void write(Partition& partition, std::size_t topic, const HeldOffsets::Range& range);
    void join(const EventTag& send, const EventTag& entry);

    TagNames& names_;
    std::vector<EventTag>& tags_;
    sim::CachedMap<std::string, Partition> partitions_;
    ReaderProgress readers_;
    std::map<std::int64_t, std::string> process_on_host_;
    /// The sends that have an entry, the entries that have a send, and the offsets that lead to a
    /// record.
    TagSet linked_;
};

}  // namespace assize::reports
