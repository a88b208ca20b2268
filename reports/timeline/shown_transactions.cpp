#include "reports/timeline/shown_transactions.h"

#include <algorithm>
#include <map>
#include <string>
#include <string_view>

#include "model/events.h"

namespace assize::reports {

ShownTransactions::ShownTransactions(const TimelineSources& sources,
                                     const std::vector<std::size_t>& steps)
    : sources_(sources) {
    if (!sources.focus.names_transactions()) return;
    learn_spans();
    choose_spans(steps);
    learn_openings();
}

void ShownTransactions::learn_spans() {
    using Period = TransactionHistory::Period;
    // For each transactional id, its latest transaction: the index in `spans_`, and the first
    // period.
    std::map<std::string_view, std::pair<std::size_t, const Period*>> last;
    for (const Period& period : sources_.transactions.periods()) {
        const bool is_ours = period.party == TransactionHistory::Party::kProducer &&
                             sources_.focus.has_transaction(period.transactional_id);
        if (!is_ours) continue;
        if (auto* before = sim::lookup(last, period.transactional_id)) {
            auto& [which, reported] = *before;
            const bool goes_on =
                reported->name == period.name && reported->transaction == period.transaction;
            if (goes_on) continue;
            spans_[which].end = period.from;
        }
        last[period.transactional_id] = {spans_.size(), &period};
        spans_.push_back({.begin = period.from, .asked = period.to, .end = sources_.log.size()});
    }
}

// Decides which transactions are shown (see the class comment). Some transactions are shown only
// because one of their requests arrived late. The timeline omits the first part of such a
// transaction, and starts where the producer asked to commit or abort.
void ShownTransactions::choose_spans(const std::vector<std::size_t>& steps) {
    for (Span& span : spans_) span.is_reported = steps.empty();
    for (const std::size_t step : steps) {
        if (Span* span = span_at(step)) span->is_reported = true;
    }
    for (const Message& message : sources_.messages.all()) {
        if (!is_transaction_api(message.api) || !message.received) continue;
        if (!sources_.messages.was_affected(message)) continue;
        Span* sent = span_at(message.sent);
        const Span* received = span_at(*message.received);
        if (!sent || !received || sent == received || !received->is_reported) continue;
        const auto first = std::ranges::lower_bound(steps, sent->begin);
        if (first == steps.end() || *first >= sent->asked) sent->begin = sent->asked;
        sent->is_reported = true;
    }
    std::erase_if(spans_, [](const Span& span) { return !span.is_reported; });
}

void ShownTransactions::learn_openings() {
    for (const TransactionHistory::Period& period : sources_.transactions.periods()) {
        if (period.party == TransactionHistory::Party::kPartition &&
            sources_.focus.has_transaction(period.transactional_id) && contains(period.from)) {
            openings_.insert(period.from);
        }
    }
    const EventLog& log = sources_.log;
    const auto moved = log.name_of(model::LastStableOffsetChanged::kName);
    std::set<std::string> open;  // The partitions that have an open transaction.
    for (std::size_t i = 0; moved && i < log.size(); ++i) {
        if (openings_.contains(i)) open.insert(sources_.describer.partition_of(i));
        if (log[i].kind != *moved || !sources_.messages.is_by_leader(i)) continue;
        if (log.number(i, &model::LastStableOffsetChanged::last_stable_offset) ==
            log.number(i, &model::LastStableOffsetChanged::high_watermark))
            continue;
        if (open.erase(sources_.describer.partition_of(i)) > 0) openings_.insert(i);
    }
}

ShownTransactions::Span* ShownTransactions::span_at(std::size_t index) {
    return sim::find_where(
        spans_, [&](const Span& span) { return span.begin <= index && index < span.end; });
}

bool ShownTransactions::contains(std::size_t index) const {
    return std::ranges::any_of(
        spans_, [&](const Span& span) { return span.begin <= index && index < span.end; });
}

std::size_t ShownTransactions::begin(std::size_t first) const {
    for (const Span& span : spans_) first = std::min(first, span.begin);
    return first;
}

}  // namespace assize::reports
