#include <fmt/format.h>

#include <cstdint>
#include <string>

#include "checkers/core/property_table.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/witness_builder.h"
#include "checkers/state/clients/segments.h"

namespace assize::checkers {
namespace {

using state::Delivery;
using state::Ledger;
using state::ReadSpan;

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
        verdict.summary = fmt::format("{} read offset {} of {} after offset {}", reader,
                                      found.delivery.offset, partition, found.before->offset);
        verdict.observed = fmt::format("{} read {} and then {}", reader, found.before->offset,
                                       found.delivery.offset);
        builder.step(found.before->event, fmt::format("{} reads {}", reader, found.before->offset));
        builder.about(found.read_span->partition, found.before->offset);
    } else {
        verdict.summary = fmt::format("{} had to start at offset {} of {}, but read offset {}",
                                      reader, found.at_least, partition, found.delivery.offset);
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

}  // namespace

Findings check_partition_order(const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    const std::int64_t delivered = ledger.read_spans().delivered();
    Findings findings{.property = Property::kOrderPartition,
                      .was_tested = delivered > 0,
                      .exposure = {{"delivered", delivered},
                                   {"readings", std::ssize(ledger.read_spans().all())}}};
    for (const ReadSpan& read_span : ledger.read_spans().all()) {
        for_each_delivery(read_span, [&](const Delivery& delivery, std::int64_t at_least,
                                         const std::optional<Delivery>& before) {
            if (delivery.offset >= at_least) return;
            const OffsetRegression found{.read_span = &read_span,
                                         .delivery = delivery,
                                         .before = before,
                                         .at_least = at_least};
            findings.violations.push_back(
                {.anomaly = Anomaly::kNonmonotonicPoll,
                 .scope = {.partition = ledger.partition_name(read_span.partition),
                           .offsets = Range::of(delivery.offset),
                           .client = ledger.read_spans().reader_name(read_span.reader)},
                 .at = delivery.event,
                 .describe = [&ledger, found](PropertyVerdict& verdict) {
                     tell(verdict, ledger, found);
                 }});
        });
    }
    return findings;
}

}  // namespace assize::checkers
