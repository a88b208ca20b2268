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
    WitnessBuilder(PropertyVerdict& verdict, const ledger::Ledger& ledger)
        : verdict_(verdict), ledger_(ledger) {}

    // --- Text.

    /// Returns a name such as "producer-1/41".
    std::string name(ledger::SendRef send) const { return ledger_.name_of(send); }
    /// Returns a place such as "orders-0@57".
    std::string location(std::uint32_t partition, std::int64_t offset) const;
    std::string location(const ledger::RecordLocation& location) const {
        return this->location(location.partition, location.offset);
    }
    /// Returns a place such as "offset 57 of orders-0".
    std::string place(std::uint32_t partition, std::int64_t offset) const;
    const std::string& partition(std::uint32_t partition) const {
        return ledger_.partition_name(partition);
    }
    /// Returns a name such as "orders-0", or "" if unknown.
    std::string partition_of(ledger::SendRef send) const;
    const std::string& reader(const ledger::ReadSpan& read_span) const {
        return ledger_.read_spans().reader_name(read_span.reader);
    }
    /// Returns "ok", "fail (NOT_ENOUGH_REPLICAS)", "info (...)" or "not ended".
    std::string outcome(ledger::SendRef send) const;

    // --- The witness, and the subjects for the timeline.

    void step(sim::EventId event, std::string role);
    /// Adds the call to send().
    void invoked(ledger::SendRef send);
    /// Adds the first request with the record, and its first failure.
    void first_sent(ledger::SendRef send);
    void retried(ledger::SendRef send);
    /// Adds the result that the producer returned.
    void ended(ledger::SendRef send);
    /// Adds the append by a leader, or the first delivery if the append is unknown.
    void written(ledger::SendRef send, const ledger::RecordLocation& location);
    void delivered(ledger::SendRef send, const ledger::RecordLocation& location);
    /// Adds the events that removed the record from its place.
    void lost(ledger::SendRef send, const ledger::RecordLocation& location);
    void about(ledger::SendRef send);
    void about(std::uint32_t partition, std::int64_t offset);
    /// Called last. Sorts the witness and limits it to seven steps.
    void close();

private:
    PropertyVerdict& verdict_;
    const ledger::Ledger& ledger_;
};

}  // namespace assize::checkers
