#include "reports/timeline/focus.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "model/events.h"

namespace assize::reports {

namespace {

// A range with more records than this is not shown record by record.
constexpr std::int64_t kMaxRecords = 64;

std::string name_of(const checkers::SubjectRange& range) {
    if (range.kind == "records") {
        return range.end - range.begin == 1
                   ? fmt::format("{}@{}", range.name, range.begin)
                   : fmt::format("{}@{}..{}", range.name, range.begin, range.end - 1);
    }
    if (range.kind == "send") return fmt::format("{}/{}", range.name, range.begin);
    if (range.kind == "znode") return range.name;
    if (range.kind == "zxids") return fmt::format("zxid {:#x}", range.begin);
    return fmt::format("{} of {}", range.kind, range.name);
}

bool stands_for_partition(const checkers::SubjectRange& range) {
    if (range.kind == "leader_epoch") return true;
    return range.kind == "records" &&
           (range.end <= range.begin || range.begin < range.end - kMaxRecords);
}

// Narrows the range to its first record. This is used for records that a group processed twice.
// These duplicates all have the same cause, so it is enough to show one of them.
checkers::SubjectRange first_of(checkers::SubjectRange range) {
    range.end = std::min(range.end, range.begin + 1);
    return range;
}

// Adds the group or the transactional id that a field of an event names.
void add_named(const EventLog& log, std::size_t index, std::string_view field,
               std::string_view kind, std::vector<checkers::SubjectRange>& subjects) {
    const std::string_view name = log.text(index, field).value_or("");
    const bool is_known = std::ranges::any_of(subjects, [&](const checkers::SubjectRange& each) {
        return each.kind == kind && each.name == name;
    });
    if (name.empty() || is_known) return;
    subjects.push_back({std::string(kind), std::string(name), 0, 1});
}

}  // namespace

const checkers::PropertyVerdict* shown_property(const checkers::Verdict& verdict) {
    const checkers::PropertyVerdict* leading = verdict.leading();
    if (!leading || (leading->witness.empty() && leading->subjects.empty())) return nullptr;
    return leading;
}

std::vector<checkers::SubjectRange> shown_subjects(const EventLog& log,
                                                   const checkers::PropertyVerdict& property) {
    std::vector<checkers::SubjectRange> subjects = property.subjects;
    for (const checkers::WitnessStep& step : property.witness) {
        const auto index = log.find(step.event);
        if (!index) continue;
        add_named(log, *index, "group", "group", subjects);
        add_named(log, *index, "transactional_id", "transaction", subjects);
    }
    return subjects;
}

Focus::Focus(const EventLog& log, const ProducerIds& producers,
             const std::vector<checkers::SubjectRange>& subjects)
    : log_(log), producers_(producers), is_about_all_(subjects.empty()) {
    const bool is_about_groups = std::ranges::any_of(
        subjects, [](const checkers::SubjectRange& range) { return range.kind == "group"; });
    for (const checkers::SubjectRange& range : subjects) {
        add(is_about_groups ? first_of(range) : range);
    }
    if (name_.empty() && !partitions_.empty()) name_ = partitions_.front();
    if (name_.empty() && !groups_.empty()) name_ = "group " + groups_.front();
    add_counterparts();
    if (partitions_.empty() && subjects_.empty()) add_partition_that_changed_most();
}

void Focus::add(const checkers::SubjectRange& range) {
    if (range.kind == "records" || range.kind == "leader_epoch") add_partition(range.name);
    if (range.kind == "group") {
        groups_.push_back(range.name);
        return;
    }
    if (range.kind == "transaction") {
        if (name_.empty()) name_ = "the transactions of " + range.name;
        transactional_ids_.push_back(range.name);
        return;
    }
    if (stands_for_partition(range)) return;
    if (name_.empty()) name_ = name_of(range);
    const auto kind = log_.name_of(range.kind);
    const auto name = log_.name_of(range.name);
    if (kind && name) subjects_.push_back({*kind, *name, range.begin, range.end});
}

void Focus::add_partition(const std::string& partition) {
    if (!sim::contains(partitions_, partition)) {
        partitions_.push_back(partition);
    }
}

// For each send in focus, adds the record that the send wrote. For each record in focus, adds the
// send that wrote the record. Only the send_ended event links the two, because it has both the
// send's number and the record's offset.
void Focus::add_counterparts() {
    const auto ended = log_.name_of(model::SendEnded::kName);
    const auto records = log_.name_of("records");
    if (!ended || subjects_.empty()) return;
    const std::vector<EventLog::Subject> named = subjects_;
    for (std::size_t i = 0; i < log_.size(); ++i) {
        if (log_[i].kind != *ended) continue;
        const auto about = log_.subjects_of(i);
        const bool touches = std::ranges::any_of(about, [&](const EventLog::Subject& subject) {
            return std::ranges::any_of(
                named, [&](const EventLog::Subject& each) { return each.touches(subject); });
        });
        if (!touches) continue;
        for (const EventLog::Subject& subject : about) {
            subjects_.push_back(subject);
            if (subject.kind == records) add_partition(std::string(log_.text(subject.name)));
        }
    }
}

void Focus::add_partition_that_changed_most() {
    const auto epoch = log_.name_of("leader_epoch");
    std::map<std::string, int> changes;
    for (std::size_t i = 0; i < log_.size(); ++i) {
        if (!log_.is<model::PartitionChanged>(i)) continue;
        for (const EventLog::Subject& subject : log_.subjects_of(i)) {
            if (subject.kind == epoch) ++changes[std::string(log_.text(subject.name))];
        }
    }
    // If the numbers of changes are equal, prefer a user topic to an internal topic.
    const auto rank = [](const auto& each) {
        return std::pair(each.second, !each.first.starts_with("__"));
    };
    const auto most = std::ranges::max_element(changes, {}, rank);
    if (most != changes.end()) add_partition(most->first);
}

bool Focus::is_about_partition(std::size_t index) const {
    const auto is_in_focus = [&](std::string_view name) {
        return sim::contains(partitions_, name);
    };
    for (const EventLog::Subject& subject : log_.subjects_of(index)) {
        if (is_in_focus(log_.text(subject.name))) return true;
    }
    const auto partition = log_.text(index, "partition");
    return partition && is_in_focus(*partition);
}

bool Focus::has_group(std::string_view group) const {
    return is_about_all_ || sim::contains(groups_, group);
}

// Returns true if the event is about a group in focus. Group events name the group in a field,
// while coordinator events list the group as a subject, so we check both.
bool Focus::is_about_group(std::size_t index) const {
    if (const auto group = log_.text(index, "group")) return has_group(*group);
    return std::ranges::any_of(log_.subjects_of(index), [&](const EventLog::Subject& subject) {
        return log_.text(subject.kind) == "group" && has_group(log_.text(subject.name));
    });
}

bool Focus::has_transaction(std::string_view transactional_id) const {
    if (transactional_id.empty()) return false;
    return is_about_all_ || sim::contains(transactional_ids_, transactional_id);
}

bool Focus::is_about_transaction(std::size_t index) const {
    if (has_transaction(producers_.transactional_id_of(index))) return true;
    return std::ranges::any_of(log_.subjects_of(index), [&](const EventLog::Subject& subject) {
        return log_.text(subject.kind) == "transaction" && has_transaction(log_.text(subject.name));
    });
}

bool Focus::is_about_records(std::size_t index) const {
    return std::ranges::any_of(log_.subjects_of(index), [&](const EventLog::Subject& subject) {
        return std::ranges::any_of(
            subjects_, [&](const EventLog::Subject& each) { return each.touches(subject); });
    });
}

bool Focus::is_about_ownership(std::size_t index) const {
    return is_about_group(index) && (is_about_all_ || is_about_partition(index));
}

}  // namespace assize::reports
