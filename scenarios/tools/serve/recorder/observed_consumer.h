#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "checkers/core/run_config.h"
#include "model/wire/messages/fetch.h"
#include "scenarios/tools/serve/recorder/reading_account.h"
#include "scenarios/tools/serve/recorder/record_names.h"
#include "sim/process.h"

namespace assize::scenarios::serve {

/// The real consumers of one client id and isolation level. The records of a Fetch response count
/// as delivered, except those that a correct client drops. A fetch that does not continue the last
/// one counts as a new assignment: the wire does not distinguish a seek from a mistake.
class ObservedConsumer {
public:
    /// Requires: `names` and `topics` outlive this object.
    ObservedConsumer(sim::Incarnation incarnation, checkers::ConsumerSetup setup,
                     const RecordNames& names, const TopicNames& topics)
        : incarnation_(incarnation), setup_(std::move(setup)), names_(names), topics_(topics) {}

    /// Returns an empty range for each offset in the request, and then those of the response.
    std::vector<FetchedRange> on_fetched(model::BrokerId broker,
                                         const model::wire::FetchRequest& request,
                                         const model::wire::FetchResponse& response);

    const sim::Incarnation& incarnation() const { return incarnation_; }
    /// Its topics are those of which it has got records.
    const checkers::ConsumerSetup& setup() const { return setup_; }
    std::int64_t delivered() const { return delivered_; }
    /// Returns the offset after the last record that it has got of a partition, or 0 without one.
    /// Returns none unless it has fetched all up to `end`.
    std::optional<model::Offset> read_up_to(const model::TopicPartition& partition,
                                            model::Offset end) const;

private:
    using Positions = std::map<model::TopicPartition, model::Offset>;
    void deliver(const model::TopicPartition& partition, model::Offset from,
                 const model::wire::FetchResponse::Response::Partition& fetched);

    sim::Incarnation incarnation_;
    checkers::ConsumerSetup setup_;
    const RecordNames& names_;
    const TopicNames& topics_;
    /// By fetch session, whose requests leave out the offsets that have not changed (KIP-227).
    std::map<std::pair<model::BrokerId, std::int32_t>, Positions> asked_;
    Positions next_;
    Positions after_last_record_;
    std::int64_t delivered_ = 0;
};

}  // namespace assize::scenarios::serve
