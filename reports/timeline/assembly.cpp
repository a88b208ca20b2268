#include "reports/timeline/assembly.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "model/events.h"
#include "reports/timeline/bands.h"
#include "reports/timeline/breaks.h"
#include "reports/timeline/lane_states.h"
#include "reports/timeline/lanes.h"
#include "reports/timeline/periods.h"
#include "reports/words/fill.h"

namespace assize::reports {

namespace {

// If a message takes longer than this to arrive, its arrow starts in the row of the send and slants
// down to the row of the arrival. Faster messages get a horizontal arrow.
constexpr sim::Duration kLevel = sim::Duration::milliseconds(10);

// Returns the index of the last reassignment start before the controller's response at `responded`.
std::optional<std::size_t> begin_of_reassignment(const EventLog& log, std::size_t responded) {
    for (std::size_t i = responded; i > 0; --i) {
        if (log.is<model::PartitionChanged>(i - 1) &&
            log.text(i - 1, &model::PartitionChanged::reason) == "alter_partition_reassignments") {
            return i - 1;
        }
    }
    return std::nullopt;
}

bool is_moving(const EventLog& log, std::size_t index) {
    const auto adding = log.numbers(index, &model::PartitionChanged::adding);
    const auto removing = log.numbers(index, &model::PartitionChanged::removing);
    return (adding && !adding->empty()) || (removing && !removing->empty());
}

/// Returns a remark that says how a reassignment ended, such as "complete at 4493.026 ms". The
/// remark is needed because the controller responds before the replicas are moved. For example, the
/// controller accepts a reassignment to a broker that is down, although it never completes.
/// `responded` is the event in which the admin client learns that the reassignment was accepted.
/// For any other event, returns an empty string.
std::string remark_on_reassignment(const EventLog& log, std::size_t responded) {
    const bool is_accepted =
        log.is<model::OperatorRequestEnded>(responded) &&
        log.text(responded, &model::OperatorRequestEnded::action) == "reassign" &&
        log.text(responded, &model::OperatorRequestEnded::error) == "";
    const auto begin = is_accepted ? begin_of_reassignment(log, responded) : std::nullopt;
    if (!begin) return "";
    for (std::size_t i = *begin; i < log.size(); ++i) {
        if (!log.is<model::PartitionChanged>(i) || is_moving(log, i)) continue;
        if (log.text(i, &model::PartitionChanged::topic) !=
            log.text(*begin, &model::PartitionChanged::topic))
            continue;
        if (log.number(i, &model::PartitionChanged::partition) !=
            log.number(*begin, &model::PartitionChanged::partition))
            continue;
        const bool is_canceled =
            i != *begin && log.text(i, &model::PartitionChanged::reason) != "alter_partition";
        return fmt::format("{} at {} ms", is_canceled ? "canceled" : "complete",
                           milliseconds(log[i].at, log.time_zero()));
    }
    return "not complete when the run ended";
}

}  // namespace

Assembly::Assembly(const TimelineSources& sources, const TimelineOptions& options,
                   const Selection& selection)
    : sources_(sources),
      options_(options),
      names_(sources),
      selection_(selection),
      rows_(join_rows(sources.log, names_, selection)),
      shown_(selection.end - selection.begin) {
    if (!sources.property && !sources.focus.has_records() && !options.only) learn_sends();
}

// Fills `sends_` with the numbers of sends that had been invoked and acknowledged at each event.
void Assembly::learn_sends() {
    if (const RunOutline* outline = sources_.log.outline()) {
        for (const auto& [id, counts] : outline->sends) {
            const auto index = sources_.log.find(sim::EventId(id));
            if (index && counts.first > 0)
                sends_.emplace(*index, Sends{counts.first, counts.second});
        }
        return;
    }
    Sends sends;
    for (std::size_t i = 0; i < sources_.log.size(); ++i) {
        if (sources_.log.is<model::SendInvoked>(i)) sends.invoked += 1;
        if (sources_.log.is<model::SendEnded>(i) &&
            sources_.log.text(i, &model::SendEnded::outcome) == "ok") {
            sends.acknowledged += 1;
        }
        if (sources_.log.is<model::SendInvoked, model::SendEnded>(i)) sends_.emplace(i, sends);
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
    timeline_.about = sources_.focus.name();
    timeline_.time_zero = sources_.log.time_zero();
    timeline_.omitted = selection_.omitted;
    timeline_.command = options_.command;
    if (sources_.log.outline() && !timeline_.command.empty()) {
        timeline_.command += " --from TIME --to TIME";
    }
    add_lanes();
    add_rows();
    timeline_.states = lane_states(sources_, timeline_.lanes, last_of_row_);
    timeline_.bands = bands_of(sources_.log, sources_.describer, timeline_.lanes, last_of_row_);
    timeline_.periods = periods_of(sources_, timeline_.lanes, last_of_row_);
    name_periods(timeline_, sources_.log);
    timeline_.breaks =
        breaks_of(sources_.log, sources_.messages, selection_.begin, shown_, last_of_row_);
    return std::move(timeline_);
}

void Assembly::add_lanes() {
    Lanes lanes = lanes_for(sources_.log, names_, rows_, options_.max_lanes);
    timeline_.lanes = std::move(lanes.lanes);
    if (lanes.left_out.empty()) return;
    timeline_.omitted.push_back(fmt::format("the lanes of {}", fmt::join(lanes.left_out, ", ")));
    // Drop the rows whose events all belong to processes that did not get a lane.
    std::erase_if(rows_, [&](const RowParts& row) {
        return row.main().weight < Weight::kMust && std::ranges::all_of(
                                                        row.parts,
                                                        [&](const Shown* part) {
                                                            const std::string of =
                                                                names_.of(part->index);
                                                            return !of.empty() && !lane(of);
                                                        });
    });
}

std::optional<std::size_t> Assembly::lane(std::string_view process) const {
    return find_lane(timeline_.lanes, process);
}

// --- Rows.

void Assembly::add_rows() {
    // Keep the list sorted. If events have the same time, the last event of a row can come before
    // the last event of the previous row.
    for (const RowParts& row : rows_)
        last_of_row_.push_back(
            std::max(row.last(), last_of_row_.empty() ? 0 : last_of_row_.back()));
    for (const RowParts& row : rows_) add_row(row);
}

void Assembly::add_row(const RowParts& row) {
    const EventLog& log = sources_.log;
    const Shown& main = row.main();
    timeline_.rows.push_back({.at = log[main.index].at,
                              .event = log[main.index].id,
                              .step = main.step,
                              .note = note_of(row),
                              .more = {}});
    const bool last_step = main.step && sources_.property &&
                           *main.step == static_cast<int>(sources_.property->witness.size());
    timeline_.rows.back().violation = last_step && sources_.property->has_violation();
    shown_[main.index - selection_.begin] = true;
    for (const sim::EventId id : row.folded) show(*log.find(id));
    for (const Shown* part : row.parts) {
        show(part->index);
        if (part->lost) {
            add_lost(*part);
        } else if (is_fault_of_plan(log, part->index)) {
            add_fault(row, *part);
        } else {
            add_mark(*part);
            if (part->cause) add_arrow(*part);
        }
    }
}

/// Records that the last row shows this event.
void Assembly::show(std::size_t index) {
    if (index < selection_.begin || index >= selection_.end) return;
    if (shown_[index - selection_.begin]) return;
    shown_[index - selection_.begin] = true;
    timeline_.rows.back().more.push_back(sources_.log[index].id);
}

void Assembly::add_mark(const Shown& shown) {
    const std::string process = names_.of(shown.index);
    const auto on = lane(process);
    if (!process.empty() && !on) return;
    const std::size_t row = timeline_.rows.size() - 1;
    // A lane has room for only one label (Timeline::Mark) in each row. Keep an existing label,
    // because the most important event of a row is added first.
    for (auto mark = timeline_.marks.rbegin(); mark != timeline_.marks.rend(); ++mark) {
        if (mark->row != row) break;
        if (mark->lane == on) return;
    }
    const EventWords* words = sources_.describer.words().find(shown.index);
    std::string text = words && !words->lane.empty()
                           ? fill(words->lane, sources_.describer, shown.index)
                           : plain_name(sources_.log.kind_of(shown.index));
    Timeline::MarkKind kind = words ? words->mark : Timeline::MarkKind::kOther;
    if (shown.step && timeline_.rows.back().violation) kind = Timeline::MarkKind::kViolation;
    timeline_.marks.push_back({.row = row,
                               .lane = on,
                               .kind = kind,
                               .text = text,
                               .event = sources_.log[shown.index].id,
                               .step = shown.step});
}

/// Marks the lanes that a fault hits, unless the fault's effects already have marks. A network
/// fault becomes a caption across all lanes.
void Assembly::add_fault(const RowParts& row, const Shown& fault) {
    const EventLog& log = sources_.log;
    if (row.parts.size() > 1) return;
    const std::string_view action =
        log.text(fault.index, &model::FaultBegan::action).value_or("fault");
    const Timeline::MarkKind kind = mark_of_fault(log, fault.index);
    const bool began = log.is<model::FaultBegan>(fault.index);
    Timeline::Mark mark{
        .row = timeline_.rows.size() - 1,
        .lane = std::nullopt,
        .kind = kind,
        .text = began ? plain_name(action) : fmt::format("{} ends", plain_name(action)),
        .event = log[fault.index].id,
        .step = fault.step};
    const bool is_between =
        kind == Timeline::MarkKind::kNetworkFault || kind == Timeline::MarkKind::kFault;
    std::vector<std::size_t> affected;
    for (const std::string_view target : targets_of(log, fault.index)) {
        if (const auto on = lane(target)) affected.push_back(*on);
    }
    if (is_between || affected.empty()) {
        mark.text = words_of_fault(fault.index);
        timeline_.marks.push_back(mark);
        return;
    }
    if (!began) mark.kind = Timeline::MarkKind::kRepair;
    for (const std::size_t on : affected) {
        mark.lane = on;
        timeline_.marks.push_back(mark);
    }
}

// Describes a fault event. The end of a fault reuses the description of the fault's start.
std::string Assembly::words_of_fault(std::size_t index) const {
    const Describer& describer = sources_.describer;
    const auto began =
        sources_.log.is<model::FaultBegan>(index) ? std::nullopt : describer.start_of_fault(index);
    return began ? "ended: " + describer.line(*began) : describer.line(index);
}

std::string Assembly::note_of(const RowParts& row) const {
    const Shown& main = row.main();
    std::vector<std::string> said;
    if (!main.role.empty()) said.push_back(main.role);
    const EventWords* words = sources_.describer.words().find(main.index);
    if (words && !words->note.empty() && !main.lost && main.role.empty()) {
        said.push_back(plain_name(fill(words->note, sources_.describer, main.index)));
    }
    for (const Shown* part : row.parts) {
        // Add the description of each fault that starts in this row. Skip the faults that are drawn
        // as a caption across all lanes, because the caption already has this description.
        if (!is_fault_of_plan(sources_.log, part->index) || !main.role.empty()) continue;
        const Timeline::MarkKind kind = mark_of_fault(sources_.log, part->index);
        if (kind == Timeline::MarkKind::kNetworkFault || kind == Timeline::MarkKind::kFault)
            continue;
        if (sources_.log.is<model::FaultBegan>(part->index)) {
            said.push_back(sources_.describer.line(part->index));
        }
    }
    for (const Shown* part : row.parts) {
        if (part->alike > 1) {
            const auto until =
                milliseconds(sources_.log[part->last_alike].at, sources_.log.time_zero());
            const auto times = fmt::format("{} times, until {} ms", grouped(part->alike), until);
            if (!sim::contains(said, times)) said.push_back(times);
        }
        said.push_back(sources_.starts.remark_on(part->index));
        said.push_back(remark_on_reassignment(sources_.log, part->index));
    }
    const std::string_view kind = sources_.log.kind_of(main.index);
    if (kind == model::PhaseBegan::kName || kind == model::FaultBegan::kName)
        said.push_back(sends_until(main.index));
    std::erase(said, "");
    return fmt::format("{}", fmt::join(said, "; "));
}

// --- Arrows.

// Returns the label of an arrow. For an EndTxn request, the label adds the number of the
// transaction that the producer wanted to end. The request itself contains no such number. That is
// why a delayed EndTxn can end the producer's next transaction by mistake.
std::string Assembly::label_of(const Message& message) const {
    const bool ends = message.api == "EndTxn" && message.is_request;
    const std::int64_t which =
        ends ? sources_.transactions.transaction_of(message.from, message.sent) : 0;
    return fmt::format("{}{}{}{}{}", message.api, message.is_request ? "" : "Response",
                       which == 0 ? "" : fmt::format(" of transaction {}", which),
                       message.error.empty() ? "" : " ", message.error);
}

void Assembly::add_arrow(const Shown& shown) {
    const EventLog& log = sources_.log;
    const Message& message = *shown.cause;
    const auto from = lane(names_.sender_of(message, shown.index));
    const auto to = lane(names_.of(shown.index));
    if (!from || !to || from == to || !drawn_.insert(message.id).second) return;
    const std::size_t row = timeline_.rows.size() - 1;
    Timeline::Arrow arrow{.from_row = row,
                          .from_lane = *from,
                          .to_row = row,
                          .to_lane = *to,
                          .label = label_of(message),
                          .fate = Timeline::Fate::kArrived,
                          .sent_at = log[message.sent].at,
                          .arrived_at = log[*message.received].at,
                          .sent = log[message.sent].id,
                          .arrived = log[*message.received].id};
    if (sources_.messages.was_delayed(message)) {
        arrow.fate = Timeline::Fate::kDelayed;
    } else if (is_repeated(message)) {
        arrow.fate = Timeline::Fate::kRepeated;
    }
    // The arrow of a slow message starts in the row in which the message was sent.
    if (arrow.arrived_at - arrow.sent_at > kLevel && message.sent >= selection_.begin) {
        arrow.from_row = std::min(row, row_of_sending(message.sent));
    }
    timeline_.arrows.push_back(std::move(arrow));
    show(message.sent);
    show(*message.received);
}

void Assembly::add_lost(const Shown& shown) {
    const Message& message = *shown.lost;
    const auto from = lane(names_.sender_of(message));
    const auto to = lane(names_.receiver_of(message));
    if (!from || !to) return;
    const std::size_t row = timeline_.rows.size() - 1;
    const sim::Instant at = sources_.log[message.sent].at;
    timeline_.arrows.push_back({.from_row = row,
                                .from_lane = *from,
                                .to_row = row,
                                .to_lane = *to,
                                .label = label_of(message),
                                .fate = Timeline::Fate::kLost,
                                .sent_at = at,
                                .arrived_at = at,
                                .sent = sources_.log[message.sent].id,
                                .arrived = std::nullopt,
                                .count = shown.alike});
}

// Returns true for a Produce request whose batch was sent before.
bool Assembly::is_repeated(const Message& message) const {
    if (message.api != "Produce" || !message.is_request) return false;
    for (std::size_t back = 1; back <= std::min<std::size_t>(message.sent, 8); ++back) {
        const std::size_t i = message.sent - back;
        if (!sources_.log.is<model::ProducerBatchSent>(i)) continue;
        if (sources_.log.process_of(i) != message.from) continue;
        return sources_.log.number(i, &model::ProducerBatchSent::attempt).value_or(1) > 1;
    }
    return false;
}

// Returns the row in which the arrow starts for a message that the event `index` sent. This is the
// row that covers the event, or the row above it if that row has the same time as the event.
std::size_t Assembly::row_of_sending(std::size_t index) const {
    const std::size_t row = row_of(last_of_row_, index);
    const bool concerns_moment =
        row > 0 && sources_.log[last_of_row_[row - 1]].at == sources_.log[index].at;
    return concerns_moment ? row - 1 : row;
}

}  // namespace assize::reports
