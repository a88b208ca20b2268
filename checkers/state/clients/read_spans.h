#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checkers/state/clients/entries.h"
#include "checkers/state/clients/names.h"
#include "checkers/state/clients/sends.h"
#include "model/events.h"
#include "sim/cached_map.h"
#include "sim/events.h"
#include "sim/trace.h"

namespace assize::checkers::state {

/// Tracks the records that readers received, grouped into one ReadSpan per assignment. Also tracks
/// which of these records the applications of consumer groups processed.
class ReadSpans {
public:
    /// Requires: The arguments must outlive this object.
    ReadSpans(const sim::Trace& trace, Names& partitions, const Names& words, const Sends& sends,
              Names& groups, Names& readers)
        : trace_(trace),
          partitions_(partitions),
          words_(words),
          sends_(sends),
          groups_(groups),
          readers_(readers) {}

    void on(const model::ReaderAssigned& payload, const sim::Event& event);
    void on(const model::RecordDelivered& payload, const sim::Event& event);
    void on(const model::ConsumerPositionSet& payload, const sim::Event& event);
    void on(const model::FinalReadEnded& payload, const sim::Event& event);
    void on(const model::PartitionAssigned& payload, const sim::Event& event);
    void on(const model::PartitionRevoked& payload, const sim::Event& event);
    void on(const model::RecordProcessed& payload, const sim::Event& event);
    void on(const model::RecordTransformed& payload, const sim::Event& event);
    void on(const sim::ProcessDied& payload, const sim::Event& event);

    /// Returns all read spans in the order in which they started.
    const std::vector<ReadSpan>& all() const { return all_; }
    /// Returns the indexes in all() of the spans of one partition, in ascending order.
    const std::vector<std::uint32_t>& of_partition(std::uint32_t partition) const {
        return sim::value_or_empty(by_partition_, partition);
    }
    const std::string& reader_name(std::uint32_t reader) const { return readers_[reader]; }
    /// Returns the latest span that contains a final read of the partition, or null.
    const ReadSpan* final_of(std::uint32_t partition) const;

    /// A phantom is a record that should never have been delivered. All phantoms are counted, but
    /// only the first kMaxPhantoms are stored.
    static constexpr std::size_t kMaxPhantoms = 100;
    const std::vector<Phantom>& phantoms() const { return phantoms_; }
    std::int64_t phantom_count() const { return phantom_count_; }
    std::int64_t delivered() const { return delivered_; }
    std::int64_t processed() const { return processed_; }

private:
    void take_turn_of_later_topic(ReadSpan& read_span, std::string_view name);
    ReadSpan* read_span_of(const sim::Event& event, std::uint32_t partition);
    /// Returns the partition that a record was delivered from. If several partitions had this name,
    /// returns the partition in which the send was written at `offset`.
    std::uint32_t partition_of(std::string_view name, std::int64_t offset, SendRef send) const;
    ReadSpan& begin(const sim::Event& event, std::uint32_t reader, std::uint32_t partition);
    /// Called when the application processes the record at `offset`. Returns the latest read span
    /// that delivered this record, or `current` if no span delivered it.
    ReadSpan& processed_by(ReadSpan& current, std::int64_t offset);
    std::uint32_t& current(std::uint32_t reader, std::uint32_t partition);
    void check(const model::RecordDelivered& event, const ReadSpan& read_span,
               const Delivery& delivery);
    void add_phantom(Phantom::Kind kind, const model::RecordDelivered& event,
                     const ReadSpan& read_span, const Delivery& delivery);

    const sim::Trace& trace_;
    Names& partitions_;
    const Names& words_;
    const Sends& sends_;
    Names& groups_;
    Names& readers_;
    std::vector<ReadSpan> all_;
    sim::CachedMap<std::uint32_t, std::vector<std::uint32_t>> by_partition_;
    /// The index of the current span for each reader and partition, or kNoNumber.
    std::vector<std::vector<std::uint32_t>> current_;
    std::vector<Phantom> phantoms_;
    std::int64_t phantom_count_ = 0;
    std::int64_t delivered_ = 0;
    std::int64_t processed_ = 0;
};

}  // namespace assize::checkers::state
