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
#include "model/facts.h"

namespace assize::checkers {

/// producer.sequence: in the log of each leader, the batches of a producer id and epoch have
/// sequence numbers without gaps and duplicates. The epochs of a producer increase and
/// begin with sequence number 0, even if a marker raises them. Batches recognized as
/// duplicates are in the log (`producer_state_matches_log`), and a producer has at most as many
/// batches in flight as a log can recognize (`at_most_five_in_flight`).
///
/// The first batch of a producer in a log may have any number, as may the first one after the log
/// has removed the state of the producer. After a truncation or a restart the numbers continue from
/// the state that the log has rebuilt, which `producer_state_matches_log` compares with its
/// batches. Vacuous if no batch has a producer id.
class ProducerSequence final : public PropertyChecker {
public:
    using Events =
        EventOf<model::BatchAppended, model::TxnMarkerAppended, model::DuplicateRecognized,
                model::LogTruncated, model::LogLoaded, model::LogCreated, model::LogRestarted,
                model::ProducersExpired, model::ProducerStatesRebuilt>;

    /// Requires: the arguments outlive this object; `box` handles each event before it does.
    ProducerSequence(const sim::Trace& trace, const WhiteBox& box) : trace_(trace), box_(box) {}

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;
    Answers answers() const override { return Answers::kAtOnce; }

private:
    struct Batch {
        std::int64_t base;
        std::int64_t epoch;
        std::int64_t first;  // The first sequence number.
        std::int64_t count;
        sim::EventId event;
    };
    using Producers = std::map<std::int64_t, Batch>;  // The last one, by producer id.
    using Log = std::tuple<std::string, std::string, std::int32_t>;  // Partition, topic id, broker.

    void append(const model::BatchAppended& fact, const sim::Event& event);
    void rebuild(const model::ProducerStatesRebuilt& fact, const sim::Event& event);
    void follow_lower_epoch(const model::BatchAppended& marker, const sim::Event& event);
    void raise_epoch(const model::TxnMarkerAppended& fact, const sim::Event& event);
    Log log_of(const sim::Event& event, std::string_view topic_id, std::int32_t broker) const;
    void violate(const Log& log, std::string expected, const Batch& before, const Batch& now,
                 std::int64_t producer);

    const sim::Trace& trace_;
    const WhiteBox& box_;
    std::map<Log, Producers> logs_;
    std::int64_t batches_ = 0;
    std::int64_t duplicates_ = 0;
    std::vector<Violation> violations_;
};

}  // namespace assize::checkers
