#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "checkers/state/ledger.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Describes the content of the ledger for users, and collects the events that prove it.
class WitnessBuilder {
public:
    /// Requires: the arguments outlive this object.
    WitnessBuilder(PropertyVerdict& verdict, const state::Ledger& ledger)
        : verdict_(verdict), ledger_(ledger) {}

    // --- Text.

    /// Returns a name such as "producer-1/41".
    std::string name(state::SendRef send) const { return ledger_.name_of(send); }
    /// Returns a place such as "orders-0@57".
    std::string location(std::uint32_t partition, std::int64_t offset) const;
    std::string location(const state::RecordLocation& location) const {
        return this->location(location.partition, location.offset);
    }
    /// Returns a place such as "offset 57 of orders-0".
    std::string place(std::uint32_t partition, std::int64_t offset) const;
    const std::string& partition(std::uint32_t partition) const {
        return ledger_.partition_name(partition);
    }
    /// Returns a name such as "orders-0", or "" if unknown.
    std::string partition_of(state::SendRef send) const;
    const std::string& reader(const state::ReadSpan& read_span) const {
        return ledger_.read_spans().reader_name(read_span.reader);
    }
    /// Returns "ok", "fail (NOT_ENOUGH_REPLICAS)", "info (...)" or "not ended".
    std::string outcome(state::SendRef send) const;

    // --- The witness, and the subjects for the timeline.

    void step(sim::EventId event, std::string role);
    /// Adds the call to send().
    void invoked(state::SendRef send);
    /// Adds the first request with the record, and its first failure.
    void first_sent(state::SendRef send);
    void retried(state::SendRef send);
    /// Adds the result that the producer returned.
    void ended(state::SendRef send);
    /// Adds the append by a leader, or the first delivery if the append is unknown.
    void written(state::SendRef send, const state::RecordLocation& location);
    void delivered(state::SendRef send, const state::RecordLocation& location);
    /// Adds the events that removed the record from its place.
    void lost(state::SendRef send, const state::RecordLocation& location);
    void about(state::SendRef send);
    void about(std::uint32_t partition, std::int64_t offset);
    /// Called last. Sorts the witness and limits it to seven steps.
    void close();

private:
    PropertyVerdict& verdict_;
    const state::Ledger& ledger_;
};

}  // namespace assize::checkers
