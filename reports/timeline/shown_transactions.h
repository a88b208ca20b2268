#pragma once

#include <cstddef>
#include <set>
#include <vector>

#include "reports/timeline/sources.h"

namespace assize::reports {

/// Decides which of the transactions in focus (see Focus) a timeline shows. A transaction is shown
/// if it contains a witness event. If there is no witness, all of them are shown.
/// A transaction is also shown if one of its requests arrives during a shown transaction. For
/// example, a producer's EndTxn for transaction 1 is delayed, and arrives during transaction 2.
/// Units: positions are event indexes.
class ShownTransactions {
public:
    /// `steps` holds the indexes of the witness events.
    /// Requires: `sources` outlives this object, and `steps` is sorted.
    ShownTransactions(const TimelineSources& sources, const std::vector<std::size_t>& steps);

    /// Returns true if the event belongs to a shown transaction. The event must be about a
    /// transaction in focus.
    bool contains(std::size_t index) const;
    /// Returns true for the event that writes a transaction's first record in a partition. Also
    /// returns true for the first event in which the transaction holds back the last stable offset.
    bool is_opening(std::size_t index) const { return openings_.contains(index); }
    /// Returns the smaller of two event indexes: `first`, and the start of the earliest shown
    /// transaction.
    std::size_t begin(std::size_t first) const;

private:
    /// The range of events that belongs to one transaction. It lasts from the transaction's start
    /// until the next transaction with the same transactional id starts.
    struct Span {
        std::size_t begin;
        /// The event at which the producer asked to end the transaction, or `end` if it never
        /// asked.
        std::size_t asked;
        std::size_t end;
        bool is_reported = false;
    };

    void learn_spans();
    void choose_spans(const std::vector<std::size_t>& steps);
    void learn_openings();
    Span* span_at(std::size_t index);

    const TimelineSources& sources_;
    std::vector<Span> spans_;
    std::set<std::size_t> openings_;
};

}  // namespace assize::reports
