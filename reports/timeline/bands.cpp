#include "reports/timeline/bands.h"

#include <algorithm>
#include <map>
#include <optional>

#include "model/events.h"
#include "reports/timeline/lanes.h"
#include "reports/timeline/rows.h"
#include "sim/network/events.h"

namespace assize::reports {

namespace {

/// The indexes of the events that started and ended a fault.
struct FaultInterval {
    std::size_t began;
    std::optional<std::size_t> ended = {};
};

std::vector<FaultInterval> lasting_faults(const EventLog& log, std::string_view begins,
                                          std::string_view ends, FieldName number) {
    const auto begin = log.name_of(begins);
    const auto end = log.name_of(ends);
    std::vector<FaultInterval> faults;
    // Maps the number of each active fault to its index in `faults`.
    std::map<std::int64_t, std::size_t> open;
    for (std::size_t i = 0; begin && i < log.size(); ++i) {
        const std::int64_t which =
            log[i].kind == *begin || log[i].kind == end ? log.number(i, number).value_or(-1) : -1;
        if (which < 0) continue;
        if (log[i].kind == *begin) {
            if (log.text(i, &model::FaultBegan::lasting) == "at_once") continue;
            open[which] = faults.size();
            faults.push_back({.began = i});
        } else if (const auto found = open.find(which); found != open.end()) {
            faults[found->second].ended = i;
            open.erase(found);
        }
    }
    return faults;
}

}  // namespace

std::vector<Timeline::Band> bands_of(const EventLog& log, const Describer& describer,
                                     const std::vector<Timeline::Lane>& lanes,
                                     const std::vector<std::size_t>& last_of_row) {
    std::vector<FaultInterval> faults = lasting_faults(
        log, model::FaultBegan::kName, model::FaultEnded::kName, &model::FaultBegan::fault);
    const bool by_plan = log.name_of(model::FaultBegan::kName).has_value();
    if (!by_plan)
        faults = lasting_faults(log, sim::RuleInstalled::kName, sim::RuleRemoved::kName,
                                &sim::RuleInstalled::rule);
    std::vector<Timeline::Band> bands;
    for (const FaultInterval& fault : faults) {
        Timeline::Band band{
            .from = row_of(last_of_row, fault.began),
            .to = fault.ended ? row_of(last_of_row, *fault.ended) : last_of_row.size(),
            .lanes = {},
            .kind = by_plan ? mark_of_fault(log, fault.began) : Timeline::MarkKind::kNetworkFault,
            .text = describer.line(fault.began),
            .began = log[fault.began].id,
            .sides = sides_of_fault(log, fault.began)};
        if (band.from >= band.to) continue;
        for (const std::string_view target : targets_of(log, fault.began)) {
            if (const auto lane = find_lane(lanes, target)) band.lanes.push_back(*lane);
        }
        std::ranges::sort(band.lanes);
        bands.push_back(std::move(band));
    }
    return bands;
}

}  // namespace assize::reports
