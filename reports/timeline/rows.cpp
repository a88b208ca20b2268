#include "reports/timeline/rows.h"

#include <algorithm>

#include "model/events.h"
#include "sim/containers.h"
#include "sim/events.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

/// Maps a category of faults (FaultBegan::area) to the kind of label that shows such a fault.
struct AreaMark {
    std::string_view area;
    Timeline::MarkKind mark;
};
constexpr AreaMark kAreaMarks[] = {
    {"death", Timeline::MarkKind::kCrash},          {"pause", Timeline::MarkKind::kPause},
    {"network", Timeline::MarkKind::kNetworkFault}, {"disk", Timeline::MarkKind::kDiskFault},
    {"clock", Timeline::MarkKind::kClockFault},     {"operator", Timeline::MarkKind::kFault},
    {"delay", Timeline::MarkKind::kPause},
};

// Decides which events share a row.
class Joining {
public:
    Joining(const EventLog& log, const LaneNames& lanes) : log_(log), lanes_(lanes) {}

    bool belongs_to(const Shown& shown, const RowParts& row) const {
        if (log_[shown.index].at != log_[row.main().index].at) return false;
        if (shown.step && row.main().step) return false;
        return std::ranges::any_of(row.parts,
                                   [&](const Shown* part) { return belong(*part, shown); });
    }

    // Returns true if `sending` sent the request that led to `arrival`.
    bool is_sending_of(const Shown& sending, const Shown& arrival) const {
        const Message* message = arrival.cause ? arrival.cause : arrival.lost;
        return message && !sending.step && log_.is<model::ProducerBatchSent>(sending.index) &&
               message->api == "Produce" && sending.index < message->sent &&
               message->from == log_.process_of(sending.index) &&
               log_[message->sent].at == log_[sending.index].at;
    }

private:
    bool belong(const Shown& one, const Shown& other) const {
        if (is_fault_of_plan(log_, one.index)) return hits(one, other);
        if (is_fault_of_plan(log_, other.index)) return hits(other, one);
        // A batch split gets its own row. The new batches are sent at the same instant, and would
        // hide the split if they shared the row.
        if (log_.is<model::ProducerBatchSplit>(one.index) ||
            log_.is<model::ProducerBatchSplit>(other.index))
            return false;
        const std::string lane = lanes_.of(one.index);
        return !lane.empty() && lane == lanes_.of(other.index);
    }
    bool hits(const Shown& fault, const Shown& other) const {
        if (log_.is<model::OperatorRequestEnded>(other.index)) {
            return log_.number(fault.index, &model::FaultBegan::fault) ==
                   log_.number(other.index, &model::FaultBegan::fault);
        }
        return log_.is<sim::ProcessDied, sim::ProcessStarted, sim::ProcessPaused,
                       sim::ProcessResumed, sim::HostLostPower, sim::WallClockJumped,
                       sim::HostWiped, sim::WallDriftChanged, model::BrokerStateChanged>(
                   other.index) &&
               sim::contains(targets_of(log_, fault.index), lanes_.of(other.index));
    }

    const EventLog& log_;
    const LaneNames& lanes_;
};

void join(RowParts& row, const Shown& shown) {
    row.parts.push_back(&shown);
    sim::stable_sort(row.parts,
                     [](const Shown* a, const Shown* b) { return a->weight > b->weight; });
}

std::vector<std::string_view> items_in(std::string_view list, char separator) {
    std::vector<std::string_view> items;
    while (!list.empty()) {
        const std::size_t end = std::min(list.find(separator), list.size());
        items.push_back(list.substr(0, end));
        list.remove_prefix(std::min(end + 1, list.size()));
    }
    return items;
}

}  // namespace

std::size_t RowParts::last() const {
    return std::ranges::max(parts, {}, &Shown::index)->index;
}

std::vector<RowParts> join_rows(const EventLog& log, const LaneNames& lanes,
                                const Selection& selection) {
    const Joining joining(log, lanes);
    std::vector<RowParts> rows;
    for (const Shown& shown : selection.events) {
        if (!rows.empty() && joining.belongs_to(shown, rows.back())) {
            join(rows.back(), shown);
            continue;
        }
        rows.push_back({.parts = {&shown}});
        // If this event is the arrival of a batch, merge the row of the batch's send into this row.
        // The send can be a few rows earlier, because other batches may be in flight.
        for (std::size_t back = 2; back <= std::min<std::size_t>(rows.size(), 6); ++back) {
            const auto before = rows.end() - static_cast<std::ptrdiff_t>(back);
            if (before->parts.size() > 1 || !joining.is_sending_of(before->main(), shown)) continue;
            rows.back().folded.push_back(log[before->main().index].id);
            rows.erase(before);
            break;
        }
    }
    return rows;
}

Timeline::MarkKind mark_of_fault(const EventLog& log, std::size_t index) {
    if (log.text(index, &model::FaultBegan::action) == "shut_down")
        return Timeline::MarkKind::kStop;
    const std::string_view area = log.text(index, &model::FaultBegan::area).value_or("");
    const AreaMark* found = std::ranges::find(kAreaMarks, area, &AreaMark::area);
    return found == std::end(kAreaMarks) ? Timeline::MarkKind::kFault : found->mark;
}

bool is_fault_of_plan(const EventLog& log, std::size_t index) {
    return log.is<model::FaultBegan, model::FaultEnded>(index);
}

std::vector<std::string_view> targets_of(const EventLog& log, std::size_t index) {
    return items_in(log.text(index, &model::FaultBegan::targets).value_or(""), ' ');
}

std::map<std::string, std::size_t> sides_of_fault(const EventLog& log, std::size_t index) {
    const auto lists = items_in(log.text(index, &model::FaultBegan::side_names).value_or(""), '\t');
    std::map<std::string, std::size_t> sides;
    if (lists.size() < 2) return sides;
    for (std::size_t side = 1; side <= lists.size(); ++side) {
        for (const std::string_view name : items_in(lists[side - 1], ' '))
            sides.emplace(name, side);
    }
    return sides;
}

}  // namespace assize::reports
