#pragma once

#include <cstdint>
#include <string>

#include "checkers/state/ledger.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Formats the content of the ledger for users, and builds a witness: a short list of events that
/// show how a violation happened.
class WitnessBuilder {
public:
    /// Requires: The arguments must outlive this object.
    WitnessBuilder(PropertyVerdict& verdict, const state::Ledger& ledger)
        : verdict_(verdict), ledger_(ledger) {}

    // --- Text.

    /// Returns a name such as "producer-1/41".
    std::string name(state::SendRef send) const { return ledger_.name_of(send); }
    /// Returns a location such as "orders-0@57".
    std::string location(std::uint32_t partition, std::int64_t offset) const;
    std::string location(const state::RecordLocation& location) const {
        return this->location(location.partition, location.offset);
    }
    /// Returns a location such as "offset 57 of orders-0".
    std::string place(std::uint32_t partition, std::int64_t offset) const;
    const std::string& partition(std::uint32_t partition) const {
        return ledger_.partition_name(partition);
    }
    /// Returns the name of the send's partition, such as "orders-0", or "" if the partition is
    /// unknown.
    std::string partition_of(state::SendRef send) const;
    const std::string& reader(const state::ReadSpan& read_span) const {
        return ledger_.read_spans().reader_name(read_span.reader);
    }
    /// Returns "ok", "fail (NOT_ENOUGH_REPLICAS)", "info (...)" or "not ended".
    std::string outcome(state::SendRef send) const;

    // --- These functions add events to the explanation of a violation (the witness). The about()
    // functions select the records that the timeline shows.

    void step(sim::EventId event, std::string role, StepKind kind = StepKind::kOther,
              std::string record = {}, std::int64_t offset = -1);
    /// Adds the call to send().
    void invoked(state::SendRef send);
    /// first_sent() adds the first request that contained the record. retried() adds the event at
    /// which the producer first decided to send the record again.
    void first_sent(state::SendRef send);
    void retried(state::SendRef send);
    /// Adds the result that the producer returned.
    void ended(state::SendRef send);
    /// Adds the append by a leader, or the first delivery if the append is unknown.
    void written(state::SendRef send, const state::RecordLocation& location);
    void delivered(state::SendRef send, const state::RecordLocation& location);
    /// Adds the events that removed the record from `location`.
    void lost(state::SendRef send, const state::RecordLocation& location);
    void about(state::SendRef send);
    void about(std::uint32_t partition, std::int64_t offset);
    /// Sorts the witness and limits it to seven steps. Must be called last.
    void close();

private:
    PropertyVerdict& verdict_;
    const state::Ledger& ledger_;
};

}  // namespace assize::checkers
