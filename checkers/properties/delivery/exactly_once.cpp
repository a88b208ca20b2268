#include <fmt/format.h>

#include <array>
#include <cstddef>

#include "checkers/core/property_table.h"
#include "checkers/properties/delivery/at_least_once.h"
#include "checkers/properties/delivery/at_most_once.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/properties/ledger_property.h"

namespace assize::checkers {
namespace {

using state::Ledger;
using state::OffsetFate;
using state::OffsetRow;
using state::SendFate;

constexpr std::size_t kFates = 8;
using Counts = std::array<std::int64_t, kFates>;

Counts count_sends(const Ledger& ledger) {
    Counts counts = {};
    ledger.sends().for_each([&](state::SendRef send) {
        if (!ledger.sends().at(send).invoked_at_all()) return;
        counts[static_cast<std::size_t>(ledger.record_index().row_of(send).fate)] += 1;
    });
    return counts;
}

Counts count_offsets(const Ledger& ledger) {
    Counts counts = {};
    const state::RecordIndex& record_index = ledger.record_index();
    for (std::uint32_t partition = 0; partition < record_index.partitions(); ++partition) {
        record_index.offsets(partition).for_each([&](std::int64_t, const OffsetRow& row) {
            counts[static_cast<std::size_t>(row.fate)] += 1;
        });
    }
    for (const auto& hole : record_index.holes()) {
        counts[static_cast<std::size_t>(OffsetFate::kHole)] += hole.end - hole.begin;
    }
    return counts;
}

void add_balance(Findings& findings, const Ledger& ledger) {
    const Counts sends = count_sends(ledger);
    const Counts offsets = count_offsets(ledger);
    for (std::size_t fate = 0; fate < kFates; ++fate) {
        if (sends[fate] > 0) {
            const auto name = to_string(static_cast<SendFate>(fate));
            findings.exposure[fmt::format("sends_{}", name)] = sends[fate];
        }
        if (offsets[fate] > 0) {
            const auto name = to_string(static_cast<OffsetFate>(fate));
            findings.exposure[fmt::format("offsets_{}", name)] = offsets[fate];
        }
    }
}

}  // namespace

Findings check_exactly_once(const RunState& run, const GroupDelivery& groups) {
    const state::Ledger& ledger = run.ledger();
    Findings findings{.property = Property::kExactlyOnce};
    // Losses are added first, because a loss is worse than a duplicate.
    add_missing_sends(findings, run);
    for (const Duplicate& each : find_duplicates(ledger)) {
        findings.violations.push_back(violation_of(each, ledger));
    }
    check_pipelines(findings, groups, run);
    add_balance(findings, ledger);
    return findings;
}

}  // namespace assize::checkers
