#include "reports/words/describe.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>

#include "model/events.h"
#include "reports/words/fill.h"
#include "reports/words/quoting.h"
#include "reports/words/sentences.h"
#include "sim/events.h"
#include "sim/numbers.h"

namespace assize::reports {

namespace {

constexpr std::string_view kMetadataLog = "__cluster_metadata-0";

// Returns the id in a process name, such as 2 for "broker-2".
std::optional<std::int64_t> id_in(std::string_view process, std::string_view role) {
    if (!process.starts_with(role)) return std::nullopt;
    return sim::parse_number<std::int64_t>(process.substr(role.size()));
}

bool same(const EventLog& log, const EventLog::Value& a, const EventLog::Value& b) {
    if (a.type != b.type) return false;
    if (a.type != EventLog::Value::Type::kNumbers) return a.number == b.number;
    return std::ranges::equal(log.numbers_of(a), log.numbers_of(b));
}

// Formats nanoseconds as a duration with a sign, such as "1.5 s" or "-1.5 s".
std::string signed_duration(std::int64_t nanoseconds) {
    const auto duration = sim::Duration::nanoseconds(std::abs(nanoseconds));
    return (nanoseconds < 0 ? "-" : "") + short_duration(duration);
}

}  // namespace

Describer::Describer(const EventLog& log)
    : log_(log), producers_(log), zookeeper_(log), words_(log) {
    learn_names();
    learn_changes();
}

void Describer::learn_names() {
    for (const std::size_t i : log_.of_kind(sim::ProcessStarted::kName)) {
        const std::string_view process = log_.process_of(i);
        if (const auto host = log_.number(i, &sim::ProcessStarted::host))
            hosts_.emplace(*host, process);
        for (const std::string_view role : {"broker-", "controller-"}) {
            if (const auto id = id_in(process, role)) nodes_.emplace(*id, process);
        }
    }
}

// Indexes the events that report the leader and the ISR of a partition.
void Describer::learn_changes() {
    for (std::size_t i = 0; i < log_.size(); ++i) {
        if (log_.is<model::PartitionChanged, model::IsrCommitted, model::BecameLeader>(i))
            changes_[view_of(i)].push_back(i);
    }
}

Describer::View Describer::view_of(std::size_t index) const {
    const EventLog::Event& event = log_[index];
    const bool is_decision = log_.is<model::PartitionChanged>(index);
    return {is_decision ? event.kind : event.process.value_or(event.kind), partition_of(index)};
}

// --- Describing one event.

std::string Describer::line(std::size_t index) const {
    const std::string_view sentence = words_.sentence_of(index);
    return on_one_line(sentence.empty() ? by_fields(index) : fill(sentence, *this, index));
}

bool Describer::tells_of_history(std::size_t index) const {
    const std::string_view sentence = words_.sentence_of(index);
    const auto has = [&](std::string_view place) { return sentence.find(place) != sentence.npos; };
    return has("was}") || has("{moved}") || has("{began}") || has(":session}");
}

// Describes an event by listing its fields, such as "some kind: field=1 other=[2 3]".
std::string Describer::by_fields(std::size_t index) const {
    std::string text(log_.kind_of(index));
    std::ranges::replace(text, '_', ' ');
    char separator = ':';
    for (const EventLog::Field& field : log_.fields_of(index)) {
        text += fmt::format("{} {}={}", separator == ':' ? ":" : "", log_.text(field.name),
                            log_.to_text(field.value));
        separator = ' ';
    }
    return text;
}

std::string Describer::who(std::size_t index) const {
    const std::string process(log_.process_of(index));
    const std::string_view kind = log_.kind_of(index);
    const auto peer = log_.number(index, &model::MessageSent::peer);
    if (peer && kind == model::MessageSent::kName) return process + " -> " + host_name(*peer);
    if (peer && kind == model::MessageReceived::kName) return host_name(*peer) + " -> " + process;
    if (!process.empty()) return process;
    const auto host = log_.number(index, "host");
    return host ? host_name(*host) : "";
}

std::string Describer::partition_of(std::size_t index) const {
    if (const auto partition = log_.text(index, "partition")) return std::string(*partition);
    const auto topic = log_.text(index, "topic");
    const auto partition = log_.number(index, "partition");
    if (topic && partition) return fmt::format("{}-{}", *topic, *partition);
    std::string name;
    for (const EventLog::Subject& subject : log_.subjects_of(index)) {
        const std::string_view kind = log_.text(subject.kind);
        if (kind != "records" && kind != "leader_epoch" && kind != "file") continue;
        name = log_.text(subject.name);
        if (name != kMetadataLog) break;
    }
    return name;
}

std::string Describer::node_name(std::int64_t id) const {
    const auto found = nodes_.find(id);
    return found == nodes_.end() ? fmt::format("{}", id) : found->second;
}

std::string Describer::host_name(std::int64_t host) const {
    const auto found = hosts_.find(host);
    return found == hosts_.end() ? fmt::format("host {}", host) : found->second;
}

// --- Placeholders.

bool Describer::flag(FieldName field, std::size_t index) const {
    return log_.flag(index, field).value_or(false);
}

std::optional<std::string> Describer::place(std::string_view place, std::size_t index) const {
    if (place == "of") {
        std::string partition = partition_of(index);
        return partition.empty() ? std::nullopt : std::optional(std::move(partition));
    }
    if (place == "who") {
        const std::string_view process = log_.process_of(index);
        if (process == model::kCommittedReader) return "the final read with read_committed";
        return model::role_of_process(process) == model::ProcessRole::kFinalReader
                   ? "the final read"
                   : std::string(process);
    }
    if (place == "began") {
        const auto began = start_of_fault(index);
        return began ? this->place("what", *began) : std::nullopt;
    }
    if (place == "moved") return moved_to(index);
    if (const std::size_t dots = place.find(".."); dots != std::string_view::npos) {
        return range(place.substr(0, dots), place.substr(dots + 2), index);
    }
    const std::size_t colon = place.find(':');
    const std::string_view field = place.substr(0, colon);
    const std::string_view form = colon == place.npos ? "" : place.substr(colon + 1);
    if (form == "was") return was(field, "", index);
    if (form == "node_was") return was(field, "node", index);
    const EventLog::Value* found = log_.value(index, field);
    return found ? shown(*found, form) : std::nullopt;
}

std::optional<std::string> Describer::range(std::string_view from, std::string_view to,
                                            std::size_t index) const {
    const bool in_words = to.ends_with(":offsets");
    to = to.substr(0, to.find(':'));
    const bool closed = to.starts_with('=');
    const auto begin = log_.number(index, from);
    auto last = log_.number(index, closed ? to.substr(1) : to);
    if (!begin || !last) return std::nullopt;
    if (!closed) *last -= 1;
    if (in_words) return offsets_in_words(*begin, *last + 1);
    return *begin >= *last ? fmt::format("@{}", *begin) : fmt::format("@{}..{}", *begin, *last);
}

std::optional<std::string> Describer::shown(const EventLog::Value& value,
                                            std::string_view form) const {
    using Type = EventLog::Value::Type;
    if (value.type == Type::kNothing) return std::nullopt;
    if (value.type == Type::kNumbers) {
        const auto numbers = log_.numbers_of(value);
        if (numbers.empty()) return std::nullopt;
        if (form != "nodes") return fmt::format("{{{}}}", fmt::join(numbers, ","));
        std::vector<std::string> names;
        for (const std::int64_t each : numbers) names.push_back(node_name(each));
        return listed(names);
    }
    if (value.type == Type::kNumber) {
        if (form == "node") return node_name(value.number);
        if (form == "last") return std::to_string(value.number - 1);
        if (form == "host") return host_name(value.number);
        if (form == "producer") return producers_.name(value.number);
        if (form == "session") return zookeeper_.owner_of(value.number);
        if (form == "zxid") return fmt::format("{:#x}", value.number);
        if (form == "acks" && value.number == -1) return "all";
        if (form == "time") return signed_duration(value.number);
    }
    std::string text = log_.to_text(value);
    if (form == "words") std::ranges::replace(text, '_', ' ');
    return text.empty() ? std::nullopt : std::optional(std::move(text));
}

std::optional<std::string> Describer::was(std::string_view field, std::string_view form,
                                          std::size_t index) const {
    const EventLog::Value* now = log_.value(index, field);
    const auto changes = changes_.find(view_of(index));
    if (!now || changes == changes_.end()) return std::nullopt;
    const auto here = std::ranges::lower_bound(changes->second, index);
    if (here == changes->second.begin()) return std::nullopt;
    const EventLog::Value* before = log_.value(*std::prev(here), field);
    if (!before || same(log_, *before, *now)) return std::nullopt;
    return shown(*before, form);
}

std::optional<std::size_t> Describer::start_of_fault(std::size_t index) const {
    const auto fault = log_.number(index, &model::FaultEnded::fault);
    for (std::size_t i = index; i-- > 0;) {
        if (log_.is<model::FaultBegan>(i) && log_.number(i, &model::FaultBegan::fault) == fault)
            return i;
    }
    return std::nullopt;
}

// Returns the new replicas if the event completes a reassignment. A reassignment completes when all
// added replicas have joined the ISR. Until then, the partition lists replicas to add or remove.
std::optional<std::string> Describer::moved_to(std::size_t index) const {
    const bool is_by_isr = log_.text(index, &model::PartitionChanged::reason) == "alter_partition";
    const bool was_moving = was("adding", "", index) || was("removing", "", index);
    const EventLog::Value* replicas = log_.value(index, &model::PartitionChanged::replicas);
    const auto is_empty = [&](FieldName field) {
        const auto numbers = log_.numbers(index, field);
        return numbers && numbers->empty();
    };
    if (!is_by_isr || !was_moving || !is_empty(&model::PartitionChanged::adding) ||
        !is_empty(&model::PartitionChanged::removing)) {
        return std::nullopt;
    }
    return replicas ? shown(*replicas, "") : std::nullopt;
}

}  // namespace assize::reports
