#include "checkers/properties/order/partition_order.h"

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <utility>

#include "checkers/properties/witness_builder.h"
#include "checkers/state/clients/segments.h"

namespace assize::checkers {
namespace {

using ledger::Delivery;
using ledger::Ledger;
using ledger::ReadSpan;

struct OffsetRegression {
    const ReadSpan* read_span;
    Delivery delivery;
    std::optional<Delivery> before;
    std::int64_t at_least;
};

void tell(PropertyVerdict& verdict, const Ledger& ledger, const OffsetRegression& found) {
    WitnessBuilder builder(verdict, ledger);
    const std::string& reader = builder.reader(*found.read_span);
    const std::string& partition = builder.partition(found.read_span->partition);
    builder.step(found.read_span->assigned, fmt::format("{} begins to read {}", reader, partition));
    verdict.expected = fmt::format("{} at {} or above", partition, found.at_least);
    if (found.before) {
        verdict.summary = fmt::format("{} read {} of {} after {}", reader, found.delivery.offset,
                                      partition, found.before->offset);
        verdict.observed = fmt::format("{} read {} and then {}", reader, found.before->offset,
                                       found.delivery.offset);
        builder.step(found.before->event, fmt::format("{} reads {}", reader, found.before->offset));
        builder.about(found.read_span->partition, found.before->offset);
    } else {
        verdict.summary = fmt::format("{} was to begin at {} of {} and read {}", reader,
                                      found.at_least, partition, found.delivery.offset);
        verdict.observed = fmt::format("{} read {} first", reader, found.delivery.offset);
    }
    for (const ReadSpan::Turn& turn : found.read_span->turns) {
        if (turn.event < found.delivery.event && !found.before) {
            builder.step(turn.event, fmt::format("{} is to go on at {}", reader, turn.position));
        }
    }
    builder.step(found.delivery.event, fmt::format("{} reads {}", reader, found.delivery.offset));
    builder.about(found.read_span->partition, found.delivery.offset);
    builder.close();
}

Guarantee guarantee_of_order(const std::string& partition, sim::EventId delivered,
                             const Contract& contract) {
    auto excuse = contract.excuse_for_second_topic(partition, delivered);
    if (excuse) return {.promise = Promise::kNone, .reason = std::move(*excuse)};
    return contract.of(Property::kOrderPartition);
}

}  // namespace

PropertyVerdict PartitionOrder::finish(const Contract& contract) {
    Cases<OffsetRegression> cases;
    for (const ReadSpan& read_span : ledger_.read_spans().all()) {
        for_each_delivery(read_span, [&](const Delivery& delivery, std::int64_t at_least,
                                         const Delivery* before) {
            if (delivery.offset >= at_least) return;
            OffsetRegression found{.read_span = &read_span,
                                   .delivery = delivery,
                                   .before = std::nullopt,
                                   .at_least = at_least};
            if (before) found.before = *before;
            cases.add(guarantee_of_order(ledger_.partition_name(read_span.partition),
                                         delivery.event, contract),
                      found);
        });
    }
    PropertyVerdict verdict =
        initial_verdict(Property::kOrderPartition, contract, ledger_.read_spans().delivered() > 0);
    verdict.exposure["delivered"] = ledger_.read_spans().delivered();
    verdict.exposure["readings"] = static_cast<std::int64_t>(ledger_.read_spans().all().size());
    if (cases.first()) {
        mark_violated(verdict, cases);
        tell(verdict, ledger_, *cases.first());
    }
    return verdict;
}

}  // namespace assize::checkers
