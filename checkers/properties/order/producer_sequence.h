#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/white_box.h"
#include "checkers/properties/property.h"
#include "model/events.h"
#include "sim/cached_map.h"

namespace assize::checkers {

/// Checks producer.sequence, which consists of these rules for each leader's log:
/// - The sequence numbers for a producer id and producer epoch have no gaps and no duplicates.
/// - A producer's epochs increase. Each epoch starts with sequence number 0, even if a marker
///   started the epoch.
/// - If the leader treats a batch as a duplicate, the batch is in the log
///   (`producer_state_matches_log`).
/// - A producer has no more batches in flight than the leader remembers for detecting duplicates
///   (`at_most_five_in_flight`).
///
/// A producer's first batch in a log may have any sequence number. This also applies after the log
/// has removed the producer's state. After a truncation or a restart, the sequence numbers continue
/// from the state that the log has rebuilt. `producer_state_matches_log` compares that state with
/// the batches in the log. The guarantee is not exercised if no batch has a producer id.
class ProducerSequence final : public PropertyChecker {
public:
    using Events =
        EventOf<model::BatchAppended, model::TxnMarkerAppended, model::DuplicateRecognized,
                model::LogTruncated, model::LogLoaded, model::LogCreated, model::LogRestarted,
                model::ProducersExpired, model::ProducerStatesRebuilt>;

    /// Requires: The arguments must outlive this object. `box` must receive each event before this
    /// object does.
    ProducerSequence(const sim::Trace& trace, const WhiteBox& box) : trace_(trace), box_(box) {}

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;
    Decides decides() const override { return Decides::kAtOnce; }

private:
    struct Batch {
        std::int64_t base;
        std::int64_t epoch;
        std::int64_t first;  // The first sequence number.
        std::int64_t count;
        sim::EventId event;
    };
    using Producers = std::map<std::int64_t, Batch>;  // The last batch of each producer id.
    using Log = std::tuple<std::string, std::string, std::int32_t>;  // Partition, topic id, broker.

    void append(const model::BatchAppended& payload, const sim::Event& event);
    void rebuild(const model::ProducerStatesRebuilt& payload, const sim::Event& event);
    void follow_lower_epoch(const model::BatchAppended& marker, const sim::Event& event);
    void raise_epoch(const model::TxnMarkerAppended& payload, const sim::Event& event);
    Log log_of(const sim::Event& event, std::string_view topic_id, std::int32_t broker) const;
    void violate(const Log& log, std::string expected, const Batch& before, const Batch& now,
                 std::int64_t producer);

    const sim::Trace& trace_;
    const WhiteBox& box_;
    sim::CachedMap<Log, Producers> logs_;
    std::int64_t batches_ = 0;
    std::int64_t duplicates_ = 0;
    std::vector<Violation> violations_;
};

}  // namespace assize::checkers
