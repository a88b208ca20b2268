#include "checkers/properties/order/producer_order.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "checkers/core/property_table.h"
#include "checkers/properties/witness_builder.h"

namespace assize::checkers {
namespace {

using state::kNoEvent;
using state::kNoNumber;
using state::Ledger;
using state::OffsetFate;
using state::OffsetRow;
using state::RecordLocation;
using state::Send;
using state::SendRef;

/// Scans each partition in offset order to find reorderings. For each producer (or key), the scan
/// remembers the highest send number so far. A record with a lower send number is out of order.
class ReorderingSearch {
public:
    ReorderingSearch(const Ledger& ledger, OrderOf order) : ledger_(ledger), order_(order) {
        for (std::uint32_t producer = 0; producer < ledger_.sends().producers(); ++producer) {
            met_.emplace_back(ledger_.sends().of(producer).size(), false);
        }
    }

    std::vector<Reordering> search() {
        const auto& record_index = ledger_.record_index();
        for (std::uint32_t partition = 0; partition < record_index.partitions(); ++partition) {
            latest_.clear();
            record_index.offsets(partition).for_each([&](std::int64_t offset,
                                                         const OffsetRow& row) {
                const bool is_aborted = ledger_.fate_of(row) == state::TransactionFate::kAborted;
                if (!row.send.known() || is_aborted) return;
                if (is_there(row)) return look_at(partition, offset, row.send);
                // The record at this offset may have been deleted before anyone read it. We still
                // mark the send as seen. If a retry wrote the record again at a higher offset, that
                // record then counts as a duplicate and not as a reordering.
                const bool was_kept =
                    row.written != kNoNumber && ledger_.logs().written()[row.written].survives;
                if (row.fate == OffsetFate::kDeleted && was_kept) {
                    met_[row.send.producer][row.send.number] = true;
                }
            });
        }
        return std::move(found_);
    }

private:
    /// Identifies the sends that must stay in order: the producer, its incarnation, and the record
    /// key (0 unless the order is checked by key).
    using Stream = std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>;
    struct Latest {
        std::uint32_t number;
        std::int64_t offset;
    };

    /// Returns true if log truncation removed the record. `row.fate` does not show this, because it
    /// can be kDeleted even if the record was truncated before the offset was deleted.
    bool was_cut_off(const OffsetRow& row) const {
        if (row.written == kNoNumber) return false;
        const state::WrittenBatch& batch = ledger_.logs().written()[row.written];
        return batch.cut != kNoEvent && !batch.survives;
    }

    bool is_there(const OffsetRow& row) const {
        if (row.fate == OffsetFate::kDeleted) return row.seen != kNoEvent && !was_cut_off(row);
        return row.fate == OffsetFate::kRead || row.fate == OffsetFate::kUnread ||
               row.fate == OffsetFate::kNotCommitted;
    }

    void look_at(std::uint32_t partition, std::int64_t offset, SendRef ref) {
        const Send& send = ledger_.sends().at(ref);
        if (order_ == OrderOf::kKey && send.key == kNoNumber) return;
        if (met_[ref.producer][ref.number]) return;
        met_[ref.producer][ref.number] = true;
        const Stream stream{ref.producer, send.incarnation, order_ == OrderOf::kKey ? send.key : 0};
        const auto [latest, is_new] = latest_.try_emplace(stream, Latest{ref.number, offset});
        if (is_new) return;
        if (ref.number > latest->second.number) {
            latest->second = {ref.number, offset};
            return;
        }
        const SendRef later{ref.producer, latest->second.number};
        found_.push_back({.earlier = ref,
                          .earlier_at = location_of(ledger_, ref, partition, offset),
                          .later = later,
                          .later_at = location_of(ledger_, later, partition, latest->second.offset),
                          .order = order_});
    }

    const Ledger& ledger_;
    OrderOf order_;
    std::vector<std::vector<bool>> met_;
    std::map<Stream, Latest> latest_;
    std::vector<Reordering> found_;
};

/// Sets `found.later` to the earliest send that overtook `found.earlier`.
void choose_closest(Reordering& found, const Ledger& ledger) {
    const Send& earlier = ledger.sends().at(found.earlier);
    SendRef next = found.earlier;
    for (next.number += 1; next.number < found.later.number; ++next.number) {
        const Send& send = ledger.sends().at(next);
        if (send.incarnation != earlier.incarnation) continue;
        if (found.order == OrderOf::kKey && send.key != earlier.key) continue;
        for (const RecordLocation& at : ledger.record_index().locations_of(next)) {
            const bool ahead =
                at.partition == found.earlier_at.partition && at.offset < found.earlier_at.offset;
            if (!ahead || !(at.survives || at.deleted)) continue;
            found.later = next;
            found.later_at = at;
            return;
        }
    }
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, Reordering found) {
    choose_closest(found, ledger);
    WitnessBuilder builder(verdict, ledger);
    const std::string earlier = builder.name(found.earlier);
    const std::string later = builder.name(found.later);
    const std::string& partition = builder.partition(found.earlier_at.partition);
    verdict.summary = fmt::format("record {} of {} overtook {}, which was sent before it", later,
                                  partition, earlier);
    verdict.expected = fmt::format("{} before {} in {}", earlier, later, partition);
    verdict.observed = fmt::format("{} at {}, {} at {}", later, found.later_at.offset, earlier,
                                   found.earlier_at.offset);
    builder.invoked(found.earlier);
    builder.invoked(found.later);
    builder.first_sent(found.earlier);
    builder.first_sent(found.later);
    builder.retried(found.earlier);
    builder.written(found.later, found.later_at);
    builder.written(found.earlier, found.earlier_at);
    builder.about(found.earlier);
    builder.about(found.later);
    builder.about(found.earlier_at.partition, found.earlier_at.offset);
    builder.about(found.later_at.partition, found.later_at.offset);
    builder.close();
}

}  // namespace

std::vector<Reordering> find_reorderings(const Ledger& ledger, OrderOf order) {
    std::vector<Reordering> found = ReorderingSearch(ledger, order).search();
    if (!ledger.is_provisional()) return found;
    const auto may_be_undone = [&](const RecordLocation& at) {
        return at.delivered == kNoEvent || ledger.fate_of(at) == state::TransactionFate::kOpen;
    };
    std::erase_if(found, [&](const Reordering& each) {
        return may_be_undone(each.earlier_at) || may_be_undone(each.later_at);
    });
    return found;
}

Violation violation_of(const Reordering& found, const Ledger& ledger) {
    return {
        .anomaly = Anomaly::kReorderedWrite,
        .scope = scope_of(ledger, found.earlier, found.earlier_at),
        .at = std::max(appearance_of(ledger, found.earlier_at),
                       appearance_of(ledger, found.later_at)),
        .describe = [&ledger, found](PropertyVerdict& verdict) { tell(verdict, ledger, found); },
        .producer = producer_of(ledger, found.earlier)};
}

Findings check_producer_order(const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    Findings findings{.property = Property::kOrderProducer, .was_tested = saw_records(ledger)};
    for (const Reordering& each : find_reorderings(ledger, OrderOf::kPartition)) {
        findings.violations.push_back(violation_of(each, ledger));
    }
    count_risks(findings, ledger);
    return findings;
}

}  // namespace assize::checkers
