#include "checkers/caveats/trackers/unread_markers.h"

#include "checkers/core/witness.h"

namespace assize::checkers {

void UnreadMarkers::on_event(const Events& event) {
    const auto name = partition_of(event);
    if (!name) return;
    const std::string_view partition = trace_.name(*name);
    const auto note_read = [&](std::int32_t broker) {
        if (losses_.damaged_at(partition, broker))
            reads_.insert_or_assign({*name, broker}, event.id);
    };
    if (const auto* loaded = event.as<model::LogLoaded>()) {
        note_read(loaded->broker);
    } else if (const auto* truncated = event.as<model::LogTruncated>()) {
        note_read(truncated->broker);
    } else if (const auto* leader = event.as<model::BecameLeader>()) {
        const std::int32_t broker = leader->broker.value();
        const auto read = reads_.find({*name, broker});
        const auto damaged = losses_.damaged_at(partition, broker);
        if (read == reads_.end() || !damaged) return;
        leaders_.push_back({.partition = std::string(partition),
                            .broker = broker,
                            .damaged_at = *damaged,
                            .read_at = read->second,
                            .since = event.id});
    }
}

}  // namespace assize::checkers
