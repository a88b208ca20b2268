#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "checkers/core/run_config.h"
#include "model/wire/messages/fetch.h"
#include "scenarios/kafka/traffic/contents.h"
#include "scenarios/serve/recorder/record_names.h"
#include "sim/process.h"

namespace assize::scenarios::serve {

using checkers::app::FetchedRange;

/// Represents all real consumers of one program that have the same client id and isolation level.
/// The records in a Fetch response count as delivered, except for the records that a correct client
/// drops. If a fetch does not continue where the previous fetch ended, it counts as a new
/// assignment. The protocol does not show whether such a jump was a seek or a mistake.
class ObservedConsumer {
public:
    /// Requires: `names` and `topics` outlive this object.
    ObservedConsumer(sim::Incarnation incarnation, checkers::ConsumerSetup setup,
                     const RecordNames& names, const real::TopicNames& topics)
        : incarnation_(incarnation), setup_(std::move(setup)), names_(names), topics_(topics) {}

    /// Records a fetch, and returns a list of offset ranges. The list starts with the requested
    /// offsets, each as a range of length zero. The offset ranges that the response covers come
    /// after them.
    std::vector<FetchedRange> on_fetched(model::BrokerId broker,
                                         const model::wire::FetchRequest& request,
                                         const model::wire::FetchResponse& response);

    const sim::Incarnation& incarnation() const { return incarnation_; }
    /// Returns the description of this consumer for the checkers. It lists the topics from which
    /// the consumer has received records.
    const checkers::ConsumerSetup& setup() const { return setup_; }
    std::int64_t delivered() const { return delivered_; }
    /// Returns the offset after the last record that the consumer has received from the partition,
    /// or 0 if it has received no record. Returns std::nullopt if the consumer has not yet fetched
    /// everything up to `end`.
    std::optional<model::Offset> read_up_to(const model::TopicPartition& partition,
                                            model::Offset end) const;
    /// Returns true if the consumer last asked for `offset`, whether or not it has fetched the
    /// records before that offset.
    bool waits_at(const model::TopicPartition& partition, model::Offset offset) const {
        return last_asked_.contains(partition) && last_asked_.at(partition) == offset;
    }

private:
    using Positions = std::map<model::TopicPartition, model::Offset>;
    void deliver(const model::TopicPartition& partition, model::Offset from,
                 const model::wire::FetchResponse::Response::Partition& fetched);

    sim::Incarnation incarnation_;
    checkers::ConsumerSetup setup_;
    const RecordNames& names_;
    const real::TopicNames& topics_;
    /// The requested offsets of each fetch session. They are stored because incremental requests
    /// omit the offsets that have not changed (KIP-227).
    std::map<std::pair<model::BrokerId, std::int32_t>, Positions> asked_;
    Positions last_asked_;
    Positions next_;
    Positions after_last_record_;
    std::int64_t delivered_ = 0;
};

}  // namespace assize::scenarios::serve
