#pragma once

#include <cstddef>
#include <set>
#include <vector>

#include "reports/timeline/sources.h"

namespace assize::reports {

/// The transactions that a timeline shows. A transaction in focus is shown if it contains a step of
/// the witness. If there is no witness, all transactions in focus are shown.
/// A delayed request can add a transaction. For example, a producer sends EndTxn for transaction 1,
/// and the request arrives during transaction 2. If transaction 2 is shown, transaction 1 is shown
/// too.
/// Units: positions are event indexes.
class ShownTransactions {
public:
    /// Requires: `sources` outlives this object, and `steps` is sorted.
    ShownTransactions(const TimelineSources& sources, const std::vector<std::size_t>& steps);

    /// Returns true if the event belongs to a shown transaction. The event must be about a
    /// transaction in focus.
    bool contains(std::size_t index) const;
    /// Returns true for the event that writes a transaction's first record in a partition. Also
    /// returns true for the first event in which the transaction holds back the last stable offset.
    bool is_opening(std::size_t index) const { return openings_.contains(index); }
    /// Returns the start of the earliest shown transaction, or `first` if `first` is earlier.
    std::size_t begin(std::size_t first) const;

private:
    /// The events from the start of one transaction to the start of the next transaction with the
    /// same transactional id.
    struct Span {
        std::size_t begin;
        /// The event at which the producer asked to end the transaction, or `end` if it never
        /// asked.
        std::size_t asked;
        std::size_t end;
        bool is_told = false;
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
