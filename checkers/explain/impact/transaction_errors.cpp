#include "checkers/explain/impact/transaction_errors.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <tuple>
#include <utility>

#include "checkers/state/transaction_outcomes.h"

namespace assize::checkers {

using state::CommitRequest;
using state::CommittedOffset;
using state::kNoEvent;
using state::kNoNumber;
using state::Ledger;
using state::RecordLocation;
using state::Send;
using state::SendRef;
using state::Transaction;

namespace {

/// Says whether a request took effect. The value is std::nullopt if the run does not show whether
/// it did.
using Applied = std::optional<bool>;

/// Limits the search that matches a commit request with the coordinator's write. The search looks
/// past at most this many commits from other group members.
constexpr std::size_t kMaxCommitsInBetween = 50;

Applied was_written(const Ledger& ledger, SendRef ref) {
    bool is_known = false, is_there = false;
    ledger.record_index().for_each_location(ref, [&](const RecordLocation& location) {
        const bool is_aborted = ledger.fate_of(location) == state::TransactionFate::kAborted;
        const bool is_committed = location.written != kNoNumber &&
                                  ledger.logs().written()[location.written].committed != kNoEvent;
        is_known = true;
        if (is_aborted) return;
        is_there = is_there || location.survives || location.deleted || is_committed ||
                   location.delivered != kNoEvent;
    });
    if (is_known) return is_there;
    const Send& send = ledger.sends().at(ref);
    if (send.batch == kNoNumber) return send.failed() ? Applied(false) : std::nullopt;
    if (ledger.sends().batches()[send.batch].appends == 0) return false;
    return std::nullopt;
}

Applied was_done(const Transaction& transaction, const TransactionTally& tally) {
    const bool is_commit = transaction.asked == Transaction::End::kCommit;
    if (tally.is_committed()) return is_commit;
    // If the request to abort was rejected, an aborted transaction does not prove that the request
    // took effect. A coordinator or a new producer may have aborted the transaction earlier.
    const bool is_rejected = transaction.outcome == model::TransactionOutcome::kRefused;
    if (tally.is_aborted() && (is_commit || !is_rejected)) return !is_commit;
    return std::nullopt;
}

/// Returns another commit request for the same offset that is more likely to have caused the write.
/// Returns null if no such request exists.
const CommitRequest* other_writer(const std::vector<CommitRequest>& requests, std::size_t index,
                                  sim::EventId written) {
    const CommitRequest& own = requests[index];
    const auto is_open = [&](const CommitRequest& each) {
        return each.ended == kNoEvent || each.ended > written;
    };
    for (std::size_t i = index - std::min(index, kMaxCommitsInBetween);
         i < requests.size() && requests[i].began < written; ++i) {
        const CommitRequest& other = requests[i];
        if (i != index && other.offset == own.offset && is_open(other) &&
            (other.ok() || !is_open(own)))
            return &other;
    }
    return nullptr;
}

/// Returns whether the commit request at `index` took effect. The result can be unknown, because
/// consumers commit the same offset repeatedly, and the coordinator's write does not say which
/// request caused it.
Applied was_committed(const state::Commits::OfPartition& commits, std::size_t index) {
    const CommitRequest& request = commits.requests[index];
    const std::vector<CommittedOffset>& written = commits.written;
    Applied applied = false;
    auto next = std::ranges::upper_bound(written, request.began, {}, &CommittedOffset::written);
    for (std::size_t i = 0; i < kMaxCommitsInBetween && next != written.end(); ++i, ++next) {
        if (next->offset != request.offset) continue;
        const auto* other =
            request.ok() ? nullptr : other_writer(commits.requests, index, next->written);
        if (!other) return true;
        if (!other->ok() && !request.rejected()) applied = std::nullopt;
    }
    return applied;
}

std::string_view outcome_of(model::TransactionOutcome outcome) {
    switch (outcome) {
        case model::TransactionOutcome::kDone: return "ok";
        case model::TransactionOutcome::kRefused: return "fail";
        case model::TransactionOutcome::kUnknown: return "info";
    }
    return "?";
}

std::string_view outcome_of(model::CommitOutcome outcome) {
    return outcome == model::CommitOutcome::kUnknown ? "info" : to_string(outcome);
}

class ErrorTable {
public:
    explicit ErrorTable(const Ledger& ledger) : ledger_(ledger) {}

    std::vector<ErrorSummary> fill() {
        add_sends();
        add_transactions();
        add_offsets();
        std::vector<ErrorSummary> all;
        for (auto& [key, summary] : summaries_) all.push_back(std::move(summary));
        std::ranges::sort(all, {}, [](const ErrorSummary& each) {
            return std::tie(each.request, each.outcome, each.error);
        });
        return all;
    }

private:
    using Key = std::tuple<std::string_view, std::string_view, std::uint32_t>;

    void add(std::string_view request, std::string_view outcome, std::uint32_t error,
             Applied applied) {
        const auto [found, is_new] = summaries_.try_emplace(Key{request, outcome, error});
        ErrorSummary& summary = found->second;
        if (is_new) {
            summary.request = request;
            summary.outcome = outcome;
            if (error != kNoNumber) summary.error = ledger_.word(error);
        }
        std::int64_t& count = !applied   ? summary.undecided
                              : *applied ? summary.applied
                                         : summary.not_applied;
        count += 1;
    }

    void add_sends() {
        for (std::uint32_t producer = 0; producer < ledger_.sends().producers(); ++producer) {
            const auto& sends = ledger_.sends().of(producer);
            for (std::uint32_t number = 0; number < sends.size(); ++number) {
                const Send& send = sends[number];
                if (!send.has_ended) continue;
                add("send", to_string(send.reported), send.error,
                    was_written(ledger_, {producer, number}));
            }
        }
    }

    void add_transactions() {
        const std::vector<TransactionTally> tallies = tally_transactions(ledger_);
        for (std::size_t i = 0; i < tallies.size(); ++i) {
            const Transaction& transaction = ledger_.transactions().all()[i];
            if (!transaction.outcome) continue;
            const bool is_commit = transaction.asked == Transaction::End::kCommit;
            add(is_commit ? "commit_transaction" : "abort_transaction",
                outcome_of(*transaction.outcome), transaction.error,
                was_done(transaction, tallies[i]));
        }
    }

    void add_offsets() {
        ledger_.commits().for_each(
            [&](std::uint32_t, std::uint32_t, const state::Commits::OfPartition& commits) {
                for (std::size_t i = 0; i < commits.requests.size(); ++i) {
                    const CommitRequest& request = commits.requests[i];
                    if (!request.outcome || request.transaction != kNoNumber) continue;
                    add("commit_offset", outcome_of(*request.outcome), request.error,
                        was_committed(commits, i));
                }
            });
    }

    const Ledger& ledger_;
    std::map<Key, ErrorSummary> summaries_;
};

}  // namespace

std::vector<ErrorSummary> errors_of(const Ledger& ledger) {
    return ErrorTable(ledger).fill();
}

}  // namespace assize::checkers
