#include "scenarios/launch/first_difference.h"

#include <fmt/format.h>

#include <algorithm>

#include "reports/trace/trace_reader.h"
#include "sim/native/os/call_log.h"

namespace assize::scenarios {

namespace {

using reports::EventLog;

/// Returns a text with all properties of an event, so that only equal events have equal texts.
std::string text_of(const EventLog& log, std::size_t i) {
    const EventLog::Event& event = log[i];
    std::string text = fmt::format("{} ns {}.{} {}", event.at.since_origin().nanoseconds(),
                                   log.process_of(i), event.incarnation, log.kind_of(i));
    for (const EventLog::Field& field : log.fields_of(i)) {
        text += fmt::format(" {}={}", log.text(field.name), log.to_text(field.value));
    }
    for (const EventLog::Subject& subject : log.subjects_of(i)) {
        text += fmt::format(" {} {}[{},{})", log.text(subject.kind), log.text(subject.name),
                            subject.begin, subject.end);
    }
    for (const std::uint64_t cause : log.causes_of(i)) text += fmt::format(" <-#{}", cause);
    if (event.message) text += fmt::format(" message {}", *event.message);
    return text;
}

std::string shown(const EventLog& log, std::size_t i) {
    if (i >= log.size()) return "no event";
    const std::int64_t ns = log[i].at.since_origin().nanoseconds();
    std::string text = fmt::format("at {}.{:06} ms {} {}", ns / 1'000'000, ns % 1'000'000,
                                   log.process_of(i), log.kind_of(i));
    for (const EventLog::Field& field : log.fields_of(i)) {
        text += fmt::format(" {}={}", log.text(field.name), log.to_text(field.value));
    }
    return text;
}

std::optional<FirstDifference> difference_in(const EventLog& one, const EventLog& other,
                                             std::size_t before) {
    const std::size_t both = std::min(one.size(), other.size());
    std::size_t i = 0;
    while (i < both && text_of(one, i) == text_of(other, i)) ++i;
    if (i == one.size() && i == other.size()) return std::nullopt;
    return FirstDifference{before + i, shown(one, i), shown(other, i)};
}

sim::Result<EventLog, reports::TraceReadError> frame_or_nothing(reports::TraceFrames& file,
                                                                std::size_t frame) {
    return frame < file.frames().size() ? file.read(frame, {}) : EventLog();
}

}  // namespace

sim::Result<std::optional<FirstDifference>, std::string> find_first_difference(
    const EventLog& one, const EventLog& other) {
    if (!one.outline() && !other.outline()) return difference_in(one, other, 0);
    const auto unreadable = [](const EventLog& log, const reports::TraceReadError& error) {
        return sim::Failure(fmt::format("{}: {}", log.origin().file.string(), error.what));
    };
    auto first = reports::TraceFrames::open(one.origin().file);
    if (!first) return unreadable(one, first.error());
    auto second = reports::TraceFrames::open(other.origin().file);
    if (!second) return unreadable(other, second.error());
    // A trace file consists of compressed frames. The frame boundaries depend only on the content,
    // so both files have identical frames up to the first difference.
    const std::size_t both = std::min(first->frames().size(), second->frames().size());
    std::size_t before = 0;
    for (std::size_t i = 0; i <= both; ++i) {
        if (i + 1 < both && first->bytes_of(i) == second->bytes_of(i)) {
            before = first->frames()[i + 1].first_id - 1;
            continue;
        }
        const auto here = frame_or_nothing(*first, i);
        if (!here) return unreadable(one, here.error());
        const auto there = frame_or_nothing(*second, i);
        if (!there) return unreadable(other, there.error());
        if (auto difference = difference_in(*here, *there, before)) return difference;
        before += here->size();
    }
    return std::nullopt;
}

std::optional<std::string> first_difference(const EventLog& one, const EventLog& other) {
    const auto found = find_first_difference(one, other);
    if (!found) return "the events cannot be compared: " + found.error();
    if (!*found) return std::nullopt;
    return fmt::format("event #{} is the first that differs\n  first   {}\n  second  {}",
                       (*found)->same + 1, (*found)->one, (*found)->other);
}

std::string difference_in_nodes(const std::filesystem::path& earlier, const LiveRun& run) {
    if (!run.nodes_folder) return "";
    const auto call =
        os::first_different_call(earlier / kCallsFile, *run.nodes_folder / kCallsFile);
    return call ? "\n  in the nodes, " + *call : "";
}

}  // namespace assize::scenarios
