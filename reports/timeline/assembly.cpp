#include "reports/timeline/assembly.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <tuple>

#include "reports/timeline/bands.h"
#include "reports/timeline/breaks.h"
#include "reports/timeline/lane_states.h"
#include "reports/timeline/lanes.h"
#include "reports/timeline/periods.h"
#include "reports/timeline/reassignment_remark.h"
#include "reports/words/fill.h"
#include "sim/stable_sort.h"

namespace assize::reports {

Assembly::Assembly(const Parts& parts, const Selection& selection)
    : parts_(parts),
      names_({.log = parts.log,
              .describer = parts.describer,
              .groups = parts.groups,
              .messages = parts.messages,
              .focus = parts.focus}),
      selection_(selection),
      rows_(join_rows(parts.log, names_, selection)),
      shown_(selection.end - selection.begin) {
    if (!parts.property && !parts.focus.has_records()) learn_sends();
}

// Counts sends and acknowledgements up to each place in the log where a count changes.
void Assembly::learn_sends() {
    if (const RunOutline* outline = parts_.log.outline()) {
        for (const auto& [id, counts] : outline->sends) {
            const auto index = parts_.log.find(sim::EventId(id));
            if (index && counts.first > 0)
                sends_.emplace(*index, Sends{counts.first, counts.second});
        }
        return;
    }
    const auto invoked = parts_.log.name_of("send_invoked");
    const auto ended = parts_.log.name_of("send_ended");
    Sends sends;
    for (std::size_t i = 0; i < parts_.log.size(); ++i) {
        if (parts_.log[i].kind == invoked) sends.invoked += 1;
        if (parts_.log[i].kind == ended && parts_.log.text(i, "outcome") == "ok") {
            sends.acknowledged += 1;
        }
        if (parts_.log[i].kind == invoked || parts_.log[i].kind == ended) sends_.emplace(i, sends);
    }
}

std::string Assembly::sends_until(std::size_t index) const {
    const auto after = sends_.upper_bound(index);
    if (after == sends_.begin()) return "";
    const Sends& sends = std::prev(after)->second;
    return fmt::format("{} of {} sends acknowledged", grouped(sends.acknowledged),
                       grouped(sends.invoked));
}

Timeline Assembly::assemble() {
    timeline_.about = parts_.focus.name();
    timeline_.omitted = selection_.omitted;
    timeline_.command = parts_.options.command;
    if (parts_.log.outline() && !timeline_.command.empty()) {
        timeline_.command += " --from TIME --to TIME";
    }
    add_lanes();
    add_rows();
    timeline_.states =
        lane_states(parts_.log, parts_.describer, parts_.groups, timeline_.lanes, last_of_row_,
                    parts_.focus.partitions().empty() ? "" : parts_.focus.partitions().front());
    timeline_.bands = bands_of(parts_.log, parts_.describer, timeline_.lanes, last_of_row_);
    timeline_.periods = periods_of({.log = parts_.log,
                                    .groups = parts_.groups,
                                    .transactions = parts_.transactions,
                                    .zookeeper = parts_.describer.zookeeper(),
                                    .focus = parts_.focus},
                                   timeline_.lanes, last_of_row_);
    name_periods(timeline_);
    timeline_.breaks =
        breaks_of(parts_.log, parts_.messages, selection_.begin, shown_, last_of_row_);
    return std::move(timeline_);
}

void Assembly::add_lanes() {
    Lanes lanes = lanes_for(parts_.log, names_, rows_, parts_.options.lanes_most);
    timeline_.lanes = std::move(lanes.lanes);
    for (std::size_t i = 0; i < timeline_.lanes.size(); ++i) {
        lanes_.emplace(timeline_.lanes[i].process, i);
    }
    if (lanes.left_out.empty()) return;
    timeline_.omitted.push_back(fmt::format("the lanes of {}", fmt::join(lanes.left_out, ", ")));
    // Events of these processes only have no lane.
    std::erase_if(rows_, [&](const RowParts& row) {
        return row.main().weight < Weight::kMust &&
               std::ranges::all_of(row.parts, [&](const Shown* part) {
                   const std::string of = names_.of(part->index);
                   return !of.empty() && !lane(of);
               });
    });
}

std::optional<std::size_t> Assembly::lane(std::string_view process) const {
    const auto found = lanes_.find(process);
    return found == lanes_.end() ? std::nullopt : std::optional(found->second);
}

// --- Rows.

void Assembly::add_rows() {
    for (const RowParts& row : rows_) last_of_row_.push_back(row.last());
    // Joined rows may overlap by a few events of the same moment.
    for (std::size_t i = 1; i < last_of_row_.size(); ++i) {
        last_of_row_[i] = std::max(last_of_row_[i], last_of_row_[i - 1]);
    }
    for (const RowParts& row : rows_) add_row(row);
    sim::stable_sort(timeline_.marks, [](const auto& a, const auto& b) {
        return std::tuple(a.row, a.lane) < std::tuple(b.row, b.lane);
    });
    sim::stable_sort(timeline_.arrows, {}, &Timeline::Arrow::to_row);
}

void Assembly::add_row(const RowParts& row) {
    const EventLog& log = parts_.log;
    const Shown& main = row.main();
    timeline_.rows.push_back({.at = log[main.index].at,
                              .event = log[main.index].id,
                              .step = main.step,
                              .note = note_of(row),
                              .more = {}});
    const bool last_step = main.step && parts_.property &&
                           *main.step == static_cast<int>(parts_.property->witness.size());
    timeline_.rows.back().violation = last_step && parts_.property->has_violation();
    shown_[main.index - selection_.begin] = true;
    for (const sim::EventId id : row.folded) show(*log.find(id));
    for (const Shown* part : row.parts) {
        show(part->index);
        add_part(row, *part);
    }
}

/// Counts an event as shown by the last row.
void Assembly::show(std::size_t index) {
    if (index < selection_.begin || index >= selection_.end) return;
    if (shown_[index - selection_.begin]) return;
    shown_[index - selection_.begin] = true;
    timeline_.rows.back().more.push_back(parts_.log[index].id);
}

void Assembly::add_part(const RowParts& row, const Shown& shown) {
    if (shown.lost) {
        add_lost(shown);
    } else if (is_fault_of_plan(parts_.log, shown.index)) {
        add_fault(row, shown);
    } else {
        add_mark(shown, names_.of(shown.index));
        if (shown.cause) add_arrow(shown);
    }
}

void Assembly::add_mark(const Shown& shown, std::string_view process) {
    const auto on = lane(process);
    if (!process.empty() && !on) return;
    const std::size_t row = timeline_.rows.size() - 1;
    // The event of most weight comes first, and is the only mark of its lane in the row.
    for (auto mark = timeline_.marks.rbegin(); mark != timeline_.marks.rend(); ++mark) {
        if (mark->row != row) break;
        if (mark->lane == on) return;
    }
    const EventWords* words = parts_.words.find(shown.index);
    std::string text = words && !words->lane.empty()
                           ? fill(words->lane, parts_.describer, shown.index)
                           : plain_name(parts_.log.kind_of(shown.index));
    Timeline::MarkKind kind = words ? words->mark : Timeline::MarkKind::kOther;
    if (shown.step && timeline_.rows.back().violation) kind = Timeline::MarkKind::kViolation;
    timeline_.marks.push_back({.row = row,
                               .lane = on,
                               .kind = kind,
                               .text = text,
                               .event = parts_.log[shown.index].id,
                               .step = shown.step});
}

/// Marks the lanes that a fault hits, unless they have marks for its effects. A fault of the
/// network is a caption across all lanes.
void Assembly::add_fault(const RowParts& row, const Shown& fault) {
    const EventLog& log = parts_.log;
    if (row.parts.size() > 1) return;
    const std::string_view action = log.text(fault.index, "action").value_or("fault");
    const Timeline::MarkKind kind = mark_of_fault(log, fault.index);
    const bool began = log.kind_of(fault.index) == "fault_began";
    Timeline::Mark mark{
        .row = timeline_.rows.size() - 1,
        .lane = std::nullopt,
        .kind = kind,
        .text = began ? plain_name(action) : fmt::format("{} ends", plain_name(action)),
        .event = log[fault.index].id,
        .step = fault.step};
    const bool is_between =
        kind == Timeline::MarkKind::kNetworkFault || kind == Timeline::MarkKind::kFault;
    std::vector<std::size_t> struck;
    for (const std::string_view target : targets_of(log, fault.index)) {
        if (const auto on = lane(target)) struck.push_back(*on);
    }
    if (is_between || struck.empty()) {
        mark.text = words_of_fault(fault.index);
        timeline_.marks.push_back(mark);
        return;
    }
    if (!began) mark.kind = Timeline::MarkKind::kRepair;
    for (const std::size_t on : struck) {
        mark.lane = on;
        timeline_.marks.push_back(mark);
    }
}

// Describes the end of a fault with the words of its beginning.
std::string Assembly::words_of_fault(std::size_t index) const {
    const EventLog& log = parts_.log;
    if (log.kind_of(index) == "fault_began") return parts_.describer.line(index);
    const auto number = log.number(index, "fault");
    const auto began = log.name_of("fault_began");
    for (std::size_t i = index; began && i > 0; --i) {
        if (log[i - 1].kind != *began || log.number(i - 1, "fault") != number) continue;
        return fmt::format("ended: {}", parts_.describer.line(i - 1));
    }
    return parts_.describer.line(index);
}

std::string Assembly::note_of(const RowParts& row) const {
    const Shown& main = row.main();
    std::vector<std::string> said;
    if (!main.role.empty()) said.push_back(main.role);
    const EventWords* words = parts_.words.find(main.index);
    if (words && !words->note.empty() && !main.lost && main.role.empty()) {
        said.push_back(plain_name(fill(words->note, parts_.describer, main.index)));
    }
    for (const Shown* part : row.parts) {
        // A caption across all lanes has the same words.
        if (!is_fault_of_plan(parts_.log, part->index) || !main.role.empty()) continue;
        const Timeline::MarkKind kind = mark_of_fault(parts_.log, part->index);
        if (kind == Timeline::MarkKind::kNetworkFault || kind == Timeline::MarkKind::kFault)
            continue;
        if (parts_.log.kind_of(part->index) == "fault_began") {
            said.push_back(parts_.describer.line(part->index));
        }
    }
    for (const Shown* part : row.parts) {
        if (part->alike > 1) {
            const auto until = milliseconds(parts_.log[part->last_alike].at);
            const auto times = fmt::format("{} times, until {} ms", grouped(part->alike), until);
            if (std::ranges::count(said, times) == 0) said.push_back(times);
        }
        said.push_back(parts_.starts.remark_on(part->index));
        said.push_back(remark_on_reassignment(parts_.log, part->index));
    }
    const std::string_view kind = parts_.log.kind_of(main.index);
    if (kind == "phase_began" || kind == "fault_began") said.push_back(sends_until(main.index));
    std::erase(said, "");
    return fmt::format("{}", fmt::join(said, "; "));
}

}  // namespace assize::reports
