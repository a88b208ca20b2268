#include "checkers/explain/impact/open_transactions.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>

#include "checkers/core/witness.h"
#include "checkers/explain/impact/cause_of_outage.h"

namespace assize::checkers {

namespace {

class OpenTransactionSearch : OutageEvidence {
    using Kind = OutageKind;

public:
    OpenTransactionSearch(const OutageEvidence& evidence, std::vector<OutageTime>& found)
        : OutageEvidence(evidence), found_(found) {}

    void find_all() {
        std::set<std::string_view> topics;
        for (const ConsumerSetup& each : setup_.consumers) {
            if (!each.reads_committed || each.name == kCommittedReader) continue;
            topics.insert(each.topics.begin(), each.topics.end());
        }
        if (topics.empty()) return;
        std::set<std::tuple<std::uint32_t, std::int64_t, std::uint32_t>> seen;
        for (const state::WrittenBatch& batch : ledger_.logs().written()) {
            if (batch.part != state::TransactionPart::kRecords || !batch.survives) continue;
            if (!topics.contains(topic_of(ledger_.partition_name(batch.partition)))) continue;
            const bool is_first =
                seen.emplace(batch.partition, batch.producer_id, batch.closed_by).second;
            if (is_first && batch.sent != state::kNoNumber) find_open_transaction(batch);
        }
    }

private:
    /// Returns the time at which the application asked to end the batch's transaction. Returns the
    /// current time if the application has not asked.
    sim::Instant end_requested_at(const state::WrittenBatch& batch) const {
        const auto& all = ledger_.transactions().all();
        const auto own = std::find_if(
            std::make_reverse_iterator(
                std::ranges::upper_bound(all, batch.written, {}, &state::Transaction::began)),
            all.rend(), [&](const auto& each) { return each.producer_id == batch.producer_id; });
        const bool has_asked = own != all.rend() && own->end_began != state::kNoEvent;
        return has_asked ? times.of(own->end_began) : run.now();
    }

    /// Returns true if another producer wrote to the partition before the transaction's marker.
    bool has_other_writers(const state::WrittenBatch& first) const {
        const auto& all = ledger_.logs().written();
        for (auto i = first.closed_by; all[i].written > first.written; --i) {
            if (all[i].partition == first.partition && all[i].producer_id != first.producer_id)
                return true;
        }
        return false;
    }

    bool is_mostly(OutageKind kind, std::string_view subject, TimeSpan span) const {
        return time_of_outages(found_, kind, subject, span) * 2 >= span.length();
    }

    void find_open_transaction(const state::WrittenBatch& first) {
        const bool is_closed = first.closed_by != state::kNoNumber;
        const auto* marker = is_closed ? &ledger_.logs().written()[first.closed_by] : nullptr;
        const auto* deletion = ledger_.logs().at(first.partition).topic_deletion();
        const TimeSpan span{times.of(first.written), marker     ? times.of(marker->written)
                                                     : deletion ? times.of(deletion->event)
                                                                : run.now()};
        if (span.length() <= kNoticedWait) return;
        const std::string& partition = ledger_.partition_name(first.partition);
        const std::string& name =
            ledger_.sends().producer_name(ledger_.sends().batches()[first.sent].producer);
        const ProducerSetup* producer = setup_.producer(name);
        const auto* absence =
            times.was_mostly_absent(name, span) ? times.absence_of(name, span) : nullptr;
        OutageCause cause =
            absence ? cause_by(*absence) : OutageCause{name + " did not end the transaction"};
        const TimeSpan wait{end_requested_at(first), span.to};
        const auto timeout =
            producer ? times.transaction_timeout(producer->transactional_id, span) : std::nullopt;
        const bool is_committed = marker && marker->part == state::TransactionPart::kCommitMarker;
        // Nobody waits for aborted records, so some other records must have followed them.
        if (marker && !is_committed && !has_other_writers(first)) return;
        // A producer that waits for its sends has not asked its coordinator yet.
        const bool is_sending =
            std::ranges::any_of(times.server_waits(name, span), [&](const auto& each) {
                return each.api == "Produce" && overlap(each.span, span) * 4 >= span.length() * 3;
            });
        if (is_sending)
            cause.text = name + " was still waiting for the response to a Produce request";
        if (!is_sending && is_mostly(Kind::kNoTransactionCoordinator, name, span)) {
            cause = {fmt::format("{} had no coordinator that could end the transaction", name)};
        } else if (is_mostly(Kind::kNoLeader, partition, span) ||
                   is_mostly(Kind::kBelowMinIsr, partition, span) ||
                   is_mostly(Kind::kStalledIsr, partition, span)) {
            return;
        } else if (!marker) {
            cause = {fmt::format("no marker ever ended the transaction of {}", name)};
        } else if (timeout) {
            if (!absence && wait.from < times.of(*timeout))
                cause.text = fmt::format("{} could not end the transaction", name);
            cause =
                until_timeout(cause + ", and the coordinator aborted the transaction only after",
                              "transaction.timeout.ms", producer->transaction_timeout);
            cause.events.push_back(*timeout);
        } else if (!absence && !is_sending && wait.length() > kOrdinaryWait) {
            cause.text = fmt::format(
                "the marker was written {} ms after {} had started to end the transaction",
                sim::whole_ms(wait.length()), name);
            cause.setting = "transaction.timeout.ms";
        } else if (producer && !is_committed) {
            cause = until_timeout(cause + ", and a transaction stays open for up to",
                                  "transaction.timeout.ms", producer->transaction_timeout);
        }
        found_.push_back(
            {{Kind::kOpenTransaction, name, span,
              fmt::format("read_committed consumers of {} waited for an open transaction",
                          partition),
              cause.text, cause.setting, 1, cause.processes, cause.events},
             partition,
             absence ? kNoticedWait : kOrdinaryWait});
    }

    const RunConfig& setup_ = run.setup();
    const state::Ledger& ledger_ = run.ledger();
    std::vector<OutageTime>& found_;
};

}  // namespace

void find_open_transactions(const OutageEvidence& evidence, std::vector<OutageTime>& found) {
    OpenTransactionSearch(evidence, found).find_all();
}

}  // namespace assize::checkers
