#pragma once

#include <cstddef>
#include <set>
#include <vector>

#include "reports/timeline/sources.h"

namespace assize::reports {

/// The transactions that a timeline shows: those in focus that have a step of the witness, and
/// those whose late request to end them ended one of these. Without a witness, all transactions in
/// focus. Units: places in the log.
class ShownTransactions {
public:
    /// Requires: `sources` outlives this object; `steps` are in order.
    ShownTransactions(const TimelineSources& sources, const std::vector<std::size_t>& steps);

    /// Returns true if an event about a transaction in focus belongs to one of these transactions.
    bool contains(std::size_t index) const;
    /// Returns true for the first record of a transaction in a partition, and for the first last
    /// stable offset that it holds back.
    bool is_opening(std::size_t index) const { return openings_.contains(index); }
    /// Returns the begin of the first of these transactions, or `first` if that is earlier.
    std::size_t begin(std::size_t first) const;

private:
    /// From the begin of one transaction of a transactional id to the begin of the next.
    struct Span {
        std::size_t begin;
        std::size_t asked;  // Its producer asked to end it, or never did: the end.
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
