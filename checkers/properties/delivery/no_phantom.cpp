#include <fmt/format.h>

#include <optional>
#include <string>
#include <vector>

#include "checkers/core/property_table.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/witness_builder.h"

namespace assize::checkers {
namespace {

using state::kNoEvent;
using state::kNoNumber;
using state::Ledger;
using state::Phantom;
using state::RecordLocation;
using state::SendRef;

/// A send whose record exists, although the producer reported that the record was definitely not
/// written.
struct FalseFailure {
    SendRef send;
    RecordLocation location;
};

/// Returns true if the record was read or committed. Records that were truncated before anyone read
/// them have no impact. Records of aborted transactions have no impact either.
bool is_there(const Ledger& ledger, const RecordLocation& location) {
    const state::TransactionFate fate = ledger.fate_of(location);
    if (fate == state::TransactionFate::kAborted) return false;
    if (fate == state::TransactionFate::kOpen && ledger.is_provisional()) return false;
    if (location.delivered != kNoEvent || location.final_read != kNoEvent) return true;
    if (location.written == kNoNumber) return false;
    return ledger.logs().written()[location.written].committed != kNoEvent;
}

std::vector<FalseFailure> find_false_failures(const Ledger& ledger) {
    std::vector<FalseFailure> found;
    ledger.sends().for_each([&](SendRef send) {
        if (!ledger.sends().at(send).failed()) return;
        std::optional<RecordLocation> where;
        ledger.record_index().for_each_location(send, [&](const RecordLocation& location) {
            if (is_there(ledger, location)) where = location;
        });
        if (where) found.push_back({send, *where});
    });
    return found;
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const FalseFailure& found) {
    WitnessBuilder builder(verdict, ledger);
    const std::string name = builder.name(found.send);
    verdict.summary =
        fmt::format("the send of record {} definitely failed, but the record is in {}", name,
                    builder.partition(found.location.partition));
    verdict.expected = fmt::format("no {} anywhere: {}", name, builder.outcome(found.send));
    verdict.observed = fmt::format("{} = {}", builder.location(found.location), name);
    builder.invoked(found.send);
    builder.first_sent(found.send);
    builder.written(found.send, found.location);
    builder.ended(found.send);
    builder.delivered(found.send, found.location);
    builder.about(found.send);
    builder.about(found.location.partition, found.location.offset);
    builder.close();
}

std::string key_text(const std::optional<std::string>& key) {
    return key ? fmt::format("the key '{}'", *key) : "no key";
}

void describe_never_sent(PropertyVerdict& verdict, WitnessBuilder& builder,
                         const std::string& reader, const Phantom& found) {
    verdict.summary = fmt::format("{} received '{}', which was never sent", reader, found.value);
    verdict.expected =
        fmt::format("a record of {} that was sent before", builder.partition(found.partition));
    verdict.observed =
        fmt::format("{} = '{}'", builder.location(found.partition, found.offset), found.value);
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Phantom& found) {
    WitnessBuilder builder(verdict, ledger);
    const std::string& reader = ledger.read_spans().reader_name(found.reader);
    if (found.kind == Phantom::Kind::kNeverSent) {
        describe_never_sent(verdict, builder, reader, found);
    } else {
        const std::string name = builder.name(found.send);
        const state::Send& send = ledger.sends().at(found.send);
        const std::string location = builder.location(found.partition, found.offset);
        if (found.kind == Phantom::Kind::kOtherKey) {
            const auto key =
                send.key == kNoNumber ? std::nullopt : std::optional(ledger.word(send.key));
            verdict.summary =
                fmt::format("record {} was read with a different key than it was sent with", name);
            verdict.expected = fmt::format("{} with {}", name, key_text(key));
            verdict.observed = fmt::format("{} = {} with {}", location, name, key_text(found.key));
        } else {
            verdict.summary = fmt::format(
                "record {} was read from a partition that it was not "
                "sent to",
                name);
            verdict.expected = fmt::format("{} in {}", name, builder.partition_of(found.send));
            verdict.observed = fmt::format("{} = {}", location, name);
        }
        builder.invoked(found.send);
        builder.first_sent(found.send);
        builder.ended(found.send);
        builder.about(found.send);
    }
    builder.step(found.event, fmt::format("{} reads it", reader));
    builder.about(found.partition, found.offset);
    builder.close();
}

}  // namespace

Findings check_no_phantom(const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    const auto& read_spans = ledger.read_spans();
    Findings findings{.property = Property::kNoPhantom, .was_tested = read_spans.delivered() > 0};
    findings.exposure["delivered"] = read_spans.delivered();
    const auto add = [&](Anomaly anomaly, const auto& found, const RecordLocation& location,
                         sim::EventId at) {
        findings.violations.push_back({.anomaly = anomaly,
                                       .scope = scope_of(ledger, found.send, location),
                                       .at = at,
                                       .describe = [&ledger, found](PropertyVerdict& verdict) {
                                           tell(verdict, ledger, found);
                                       }});
    };
    for (const Phantom& each : read_spans.phantoms()) {
        const bool is_intact = each.kind == Phantom::Kind::kOtherPartition;
        add(is_intact ? Anomaly::kWrongPartition : Anomaly::kUnexpectedRead, each,
            {.partition = each.partition, .offset = each.offset}, each.event);
        findings.violations.back().scope.peer = read_spans.reader_name(each.reader);
    }
    // The ledger stores only the first few phantom records, so we add the number of the other
    // phantom records to the last violation.
    if (!findings.violations.empty()) {
        findings.violations.back().cases +=
            read_spans.phantom_count() - std::ssize(findings.violations);
    }
    for (const FalseFailure& each : find_false_failures(ledger))
        add(Anomaly::kDeniedWrite, each, each.location, run.last_event());
    return findings;
}

}  // namespace assize::checkers
