#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "checkers/state/clients/entries.h"
#include "checkers/state/clients/names.h"
#include "checkers/state/clients/sends.h"
#include "model/facts.h"
#include "sim/facts.h"
#include "sim/trace.h"

namespace assize::checkers::state {

/// The records that readers received, from assignment to assignment, and those of them that the
/// applications of consumer groups processed.
class ReadSpans {
public:
    /// Requires: all outlive this.
    ReadSpans(const sim::Trace& trace, Names& partitions, const Names& words, const Sends& sends,
              Names& groups, Names& readers)
        : trace_(trace),
          partitions_(partitions),
          words_(words),
          sends_(sends),
          groups_(groups),
          readers_(readers) {}

    void on(const model::ReaderAssigned& fact, const sim::Event& event);
    void on(const model::RecordDelivered& fact, const sim::Event& event);
    void on(const model::ConsumerPositionSet& fact, const sim::Event& event);
    void on(const model::FinalReadEnded& fact, const sim::Event& event);
    void on(const model::PartitionAssigned& fact, const sim::Event& event);
    void on(const model::PartitionRevoked& fact, const sim::Event& event);
    void on(const model::RecordProcessed& fact, const sim::Event& event);
    void on(const model::RecordTransformed& fact, const sim::Event& event);
    void on(const sim::ProcessDied& fact, const sim::Event& event);

    /// In the order in which they began.
    const std::vector<ReadSpan>& all() const { return all_; }
    const std::string& reader_name(std::uint32_t reader) const { return readers_[reader]; }
    /// The last read of all that a partition holds. Null when there was none.
    const ReadSpan* final_of(std::uint32_t partition) const;

    /// What should never have been delivered: the first of them, and how many there are.
    static constexpr std::size_t kMaxPhantoms = 100;
    const std::vector<Phantom>& phantoms() const { return phantoms_; }
    std::int64_t phantom_count() const { return phantom_count_; }
    std::int64_t delivered() const { return delivered_; }
    std::int64_t processed() const { return processed_; }

private:
    void take_turn_of_later_topic(ReadSpan& read_span, std::string_view name);
    ReadSpan* read_span_of(const sim::Event& event, std::uint32_t partition);
    /// Returns the partition that a record was delivered from. If several have that name, it is the
    /// one to which the send was written at that offset.
    std::uint32_t partition_of(std::string_view name, std::int64_t offset, SendRef send) const;
    ReadSpan& begin(const sim::Event& event, std::uint32_t reader, std::uint32_t partition);
    /// Returns the read span by which a record was delivered that is processed now: the latest one
    /// that has it, or else the current one.
    ReadSpan& processed_by(ReadSpan& current, std::int64_t offset);
    std::uint32_t& current(std::uint32_t reader, std::uint32_t partition);
    void check(const model::RecordDelivered& fact, const ReadSpan& read_span,
               const Delivery& delivery);
    void add_phantom(Phantom::Kind kind, const model::RecordDelivered& fact,
                     const ReadSpan& read_span, const Delivery& delivery);

    const sim::Trace& trace_;
    Names& partitions_;
    const Names& words_;
    const Sends& sends_;
    Names& groups_;
    Names& readers_;
    std::vector<ReadSpan> all_;
    std::vector<std::vector<std::uint32_t>> current_;  // By reader and partition; kNoNumber: none.
    std::vector<Phantom> phantoms_;
    std::int64_t phantom_count_ = 0;
    std::int64_t delivered_ = 0;
    std::int64_t processed_ = 0;
};

}  // namespace assize::checkers::state
