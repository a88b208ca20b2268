#include "reports/timeline/periods.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "model/events.h"
#include "reports/timeline/lane_names.h"
#include "reports/timeline/lanes.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

using Phase = GroupHistory::Phase;
using PeriodKind = Timeline::PeriodKind;

constexpr std::string_view kHas = "has ";

Timeline::MarkKind mark_of(PeriodKind kind) {
    switch (kind) {
        case PeriodKind::kGeneration: return Timeline::MarkKind::kGroup;
        case PeriodKind::kRebalance: return Timeline::MarkKind::kRebalance;
        case PeriodKind::kPartitions: return Timeline::MarkKind::kAssignment;
        case PeriodKind::kController: return Timeline::MarkKind::kElection;
        default: break;
    }
    return Timeline::MarkKind::kOther;
}

// Returns true if the label `mark` only repeats what the start of `period` already shows. For
// example, the label of an assignment repeats the start of the period in which the consumer owns
// the partition. The label of a revocation is never redundant.
bool says_less(const Timeline::Mark& mark, const Timeline::Period& period, const EventLog& log) {
    if (mark.kind != mark_of(period.kind)) return false;
    const auto event = log.find(mark.event);
    return period.kind != PeriodKind::kPartitions ||
           (event && log.is<model::PartitionAssigned>(*event));
}

}  // namespace

std::vector<Timeline::Period> periods_of(const TimelineSources& sources,
                                         const std::vector<Timeline::Lane>& lanes,
                                         const std::vector<std::size_t>& last_of_row) {
    const Focus& focus = sources.focus;
    std::vector<Timeline::Period> periods;
    const auto add = [&](std::string_view process, std::size_t from, std::size_t to,
                         PeriodKind kind, std::string text) {
        const auto lane = find_lane(lanes, process);
        if (!lane) return;
        const Timeline::Period period{.lane = *lane,
                                      .from = row_of(last_of_row, from),
                                      .to = row_of(last_of_row, to),
                                      .kind = kind,
                                      .text = std::move(text),
                                      .began = sources.log[from].id};
        if (period.from < period.to) periods.push_back(period);
    };
    for (const GroupHistory::Period& each : sources.groups.periods()) {
        const bool is_rebalance = each.phase == Phase::kRebalance;
        if (!focus.has_group(each.group) || (!is_rebalance && each.phase != Phase::kStable))
            continue;
        add(LaneNames::of_group(each.group), each.from, each.to,
            is_rebalance ? PeriodKind::kRebalance : PeriodKind::kGeneration,
            period_in_words(sources.log, each));
    }
    for (const GroupHistory::Holding& each : sources.groups.holdings()) {
        if (!focus.has_group(sources.groups.group_of(each.process))) continue;
        add(each.process, each.from, each.to, PeriodKind::kPartitions,
            std::string(kHas) + partitions_in_words(each.partitions));
    }
    for (const TransactionHistory::Period& each : sources.transactions.periods()) {
        if (!focus.has_transaction(each.transactional_id)) continue;
        add(lane_of(each), each.from, each.to, each.phase, period_in_words(each));
    }
    for (const auto& each : sources.describer.zookeeper().controllers())
        add(each.process, each.from, each.to, PeriodKind::kController, period_in_words(each));
    sim::stable_sort(periods, [](const auto& a, const auto& b) {
        return std::pair(a.lane, a.from) < std::pair(b.lane, b.from);
    });
    return periods;
}

std::string period_in_words(const EventLog& log, const GroupHistory::Period& period) {
    switch (period.phase) {
        case Phase::kStable: return fmt::format("generation {}", period.generation);
        case Phase::kEmpty: return "no members";
        case Phase::kNoCoordinator: return "no coordinator";
        case Phase::kRebalance: break;
    }
    if (period.to >= log.size()) return "rebalance";
    return "rebalance, " + short_duration(log[period.to].at - log[period.from].at);
}

// --- Transactions.

std::string period_in_words(const TransactionHistory::Period& period) {
    using Party = TransactionHistory::Party;
    if (period.party == Party::kProducer) return fmt::format("transaction {}", period.transaction);
    if (period.party == Party::kGroup) return "offsets are pending";
    switch (period.phase) {
        case PeriodKind::kCommitting: return "committing";
        case PeriodKind::kAborting: return "aborting";
        default: return "open";
    }
}

std::string lane_of(const TransactionHistory::Period& period) {
    switch (period.party) {
        case TransactionHistory::Party::kProducer: break;
        case TransactionHistory::Party::kCoordinator: return LaneNames::of_transaction(period.name);
        case TransactionHistory::Party::kPartition: return LaneNames::of_partition(period.name);
        case TransactionHistory::Party::kGroup: return LaneNames::of_group(period.name);
    }
    return std::string(period.name);
}

// --- Names.

std::string text_below_head(const Timeline::Period& period) {
    return period.kind == PeriodKind::kPartitions ? period.text.substr(kHas.size()) : period.text;
}

void name_periods(Timeline& timeline, const EventLog& log) {
    for (const Timeline::Period& period : timeline.periods) {
        if (period.from == 0 && period.began < timeline.rows.front().event) {
            // Only one period is named below the lane's heading. If a consumer both owns partitions
            // and has an open transaction, name the partitions.
            std::string& first = timeline.lanes[period.lane].first;
            if (first.empty() || !concerns_transaction(period.kind))
                first = text_below_head(period);
            continue;
        }
        if (concerns_transaction(period.kind)) continue;
        const auto mark = std::ranges::find_if(timeline.marks, [&](const Timeline::Mark& each) {
            return each.row == period.from && each.lane == period.lane;
        });
        if (mark == timeline.marks.end()) {
            timeline.marks.push_back({.row = period.from,
                                      .lane = period.lane,
                                      .kind = mark_of(period.kind),
                                      .text = period.text,
                                      .event = period.began});
        } else if (says_less(*mark, period, log)) {
            mark->text = period.text;
        }
    }
    sim::stable_sort(timeline.marks, [](const auto& a, const auto& b) {
        return std::tuple(a.row, a.lane) < std::tuple(b.row, b.lane);
    });
}

}  // namespace assize::reports
