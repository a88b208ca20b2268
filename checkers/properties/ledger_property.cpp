#include "checkers/properties/ledger_property.h"

#include <algorithm>

#include "checkers/properties/delivery/at_least_once.h"
#include "checkers/properties/delivery/at_most_once.h"
#include "checkers/properties/delivery/exactly_once.h"
#include "checkers/properties/delivery/no_phantom.h"
#include "checkers/properties/order/no_skip.h"
#include "checkers/properties/order/offset_stable.h"
#include "checkers/properties/order/partition_order.h"
#include "checkers/properties/order/producer_order.h"
#include "checkers/properties/transaction/atomicity.h"
#include "checkers/properties/transaction/read_committed.h"

namespace assize::checkers {

using ledger::Ledger;
using ledger::SendRef;

std::vector<std::unique_ptr<PropertyChecker>> ledger_properties(const Ledger& ledger,
                                                                const GroupDelivery& groups) {
    std::vector<std::unique_ptr<PropertyChecker>> all;
    all.push_back(std::make_unique<AtLeastOnce>(ledger, groups));
    all.push_back(std::make_unique<AtMostOnce>(ledger, groups));
    all.push_back(std::make_unique<ExactlyOnce>(ledger, groups));
    all.push_back(std::make_unique<Atomicity>(ledger));
    all.push_back(std::make_unique<ReadCommitted>(ledger));
    all.push_back(std::make_unique<NoPhantom>(ledger));
    all.push_back(std::make_unique<NoSkip>(ledger));
    all.push_back(std::make_unique<OffsetStable>(ledger));
    all.push_back(std::make_unique<PartitionOrder>(ledger));
    all.push_back(std::make_unique<ProducerOrder>(ledger));
    return all;
}

bool saw_records(const Ledger& ledger) {
    return !ledger.logs().written().empty() || ledger.read_spans().delivered() > 0;
}

PropertyVerdict initial_verdict(Property property, const Contract& contract, bool tested) {
    Guarantee guarantee = contract.of(property);
    return {.name = std::string(to_string(property)),
            .promise = guarantee.promise,
            .reason = std::move(guarantee.reason),
            .status = tested ? Status::kHeld : Status::kVacuous};
}

bool reads_committed(const Contract& contract, const Ledger& ledger,
                     const ledger::ReadSpan& read_span) {
    const ConsumerSetup* consumer =
        contract.setup().consumer(ledger.read_spans().reader_name(read_span.reader));
    return consumer && consumer->reads_committed;
}

Guarantee guarantee_for(const Contract& contract, Property property, const Ledger& ledger,
                        SendRef send) {
    const std::string& name = ledger.sends().producer_name(send.producer);
    const ProducerSetup* producer = contract.setup().producer(name);
    return producer ? contract.of(property, *producer) : contract.of(property);
}

Guarantee guarantee_for_location(const Contract& contract, Property property, const Ledger& ledger,
                                 SendRef send, const ledger::RecordLocation& location) {
    auto excuse = contract.excuse_for_loss(ledger.partition_name(location.partition),
                                           location.offset, epoch_of(ledger, location.written));
    if (excuse) return {.promise = Promise::kNone, .reason = std::move(*excuse)};
    return guarantee_for(contract, property, ledger, send);
}

Guarantee guarantee_for_offset(const Contract& contract, Property property, const Ledger& ledger,
                               std::uint32_t partition, std::int64_t offset,
                               std::optional<std::int32_t> leader_epoch) {
    auto excuse = contract.excuse_for_loss(ledger.partition_name(partition), offset, leader_epoch);
    if (excuse) return {.promise = Promise::kNone, .reason = std::move(*excuse)};
    return contract.of(property);
}

std::optional<std::string> excuse_by_unread_end(const Contract& contract, const Ledger& ledger,
                                                std::uint32_t records, sim::EventId event) {
    const auto& written = ledger.logs().written();
    const ledger::WrittenBatch& batch = written[records];
    const ledger::WrittenBatch* last =
        batch.closed_by == ledger::kNoNumber ? nullptr : &written[batch.closed_by];
    const std::size_t end = last ? std::size_t{batch.closed_by} + 1 : written.size();
    // A recovery cuts a damaged marker off, and the coordinator may write it again.
    for (std::size_t number = records + 1; number < end; ++number) {
        const ledger::WrittenBatch& marker = written[number];
        const bool is_own =
            marker.is_marker() && marker.shares_sequence_with(batch) && batch.base < marker.base;
        const bool is_like_last =
            !last || (marker.part == last->part && marker.producer_epoch == last->producer_epoch);
        if (!is_own || !is_like_last) continue;
        auto why =
            contract.excuse_by_unread_marker({.partition = ledger.partition_name(marker.partition),
                                              .offset = marker.base,
                                              .written = marker.written},
                                             event);
        if (why) return why;
    }
    return std::nullopt;
}

std::optional<std::string> excuse_by_unread_commit(const Contract& contract, const Ledger& ledger,
                                                   const ledger::OffsetRow& row,
                                                   sim::EventId event) {
    if (ledger.fate_of(row) != ledger::TransactionFate::kCommitted) return std::nullopt;
    return excuse_by_unread_end(contract, ledger, row.written, event);
}

std::optional<std::string> excuse_for_hidden_record(const Contract& contract, const Ledger& ledger,
                                                    const ledger::ReadSpan& read_span,
                                                    std::int64_t offset) {
    if (!reads_committed(contract, ledger, read_span)) return std::nullopt;
    const ledger::OffsetRow* row = ledger.record_index().offsets(read_span.partition).find(offset);
    const auto next = std::ranges::find_if(
        read_span.deliveries, [&](const ledger::Delivery& each) { return each.offset > offset; });
    if (!row || next == read_span.deliveries.end()) return std::nullopt;
    return excuse_by_unread_commit(contract, ledger, *row, next->event);
}

std::optional<std::int32_t> epoch_of(const Ledger& ledger, std::uint32_t written) {
    if (written == ledger::kNoNumber) return std::nullopt;
    return ledger.logs().written()[written].leader_epoch;
}

void count_risks(PropertyVerdict& verdict, const Ledger& ledger) {
    std::int64_t sends = 0;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        sends += static_cast<std::int64_t>(ledger.sends().of(producer).size());
    }
    std::int64_t retried = 0;
    std::int64_t lost = 0;
    for (const ledger::SentBatch& batch : ledger.sends().batches()) {
        if (batch.retried == ledger::kNoEvent) continue;
        retried += 1;
        // The connection was closed, or the request timed out: the batch may have been written.
        const std::string& error = ledger.word(batch.retry_error);
        if (error == "NETWORK_EXCEPTION" || error == "REQUEST_TIMED_OUT") lost += 1;
    }
    std::int64_t elections = 0;
    for (const auto& partition : ledger.logs().partitions()) {
        // The first leader replaced no other.
        const auto count = static_cast<std::int64_t>(partition.elections.size());
        elections += count > 0 ? count - 1 : 0;
    }
    verdict.exposure["sends"] = sends;
    verdict.exposure["batches_retried"] = retried;
    verdict.exposure["answers_lost"] = lost;
    verdict.exposure["elections"] = elections;
}

}  // namespace assize::checkers
