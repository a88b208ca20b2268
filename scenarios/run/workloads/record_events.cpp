#include "scenarios/run/workloads/record_events.h"

#include <fmt/format.h>

#include <string>
#include <vector>

#include "model/events/trial.h"
#include "sim/running_hash.h"
#include "sim/simulation.h"
#include "sim/unicode.h"

namespace assize::scenarios {

namespace {

sim::Subject subject_of(const sim::Incarnation& incarnation, const std::string& partition,
                        model::Offset offset) {
    sim::Trace& trace = incarnation.process().simulation().trace();
    return {"records", trace.intern(partition), offset.value(), offset.value() + 1};
}

}  // namespace

std::string_view identity(const model::wire::Record& record) {
    const auto& named = record.headers.empty() ? record.value : record.headers.back().value;
    const std::string_view value = named ? named->text() : std::string_view();
    return value.substr(0, value.find(' '));
}

std::string_view text_of(const model::wire::Record& record) {
    const std::string_view value = record.value ? record.value->text() : std::string_view();
    const std::size_t space = value.find(' ');
    if (space == std::string_view::npos) return {};
    return value.substr(space + 1, value.find(' ', space + 1) - space - 1);
}

std::string key_in_events(std::string_view key) {
    if (sim::is_utf8(key)) return std::string(key);
    sim::RunningHash hash;
    hash.add(key);
    return fmt::format("#{:016x}", hash.value());
}

void emit_assigned(const sim::Incarnation& incarnation, const model::TopicPartition& partition,
                   std::optional<model::Offset> from) {
    const std::string name = to_string(partition);
    model::ReaderAssigned event{.partition = name, .from = std::nullopt};
    std::vector<sim::Subject> subjects;
    if (from) {
        event.from = from->value();
        subjects.push_back(subject_of(incarnation, name, *from));
    }
    incarnation.emit(event, {.changed = sim::Changed::kYes, .subjects = subjects});
}

void emit_delivered(const sim::Incarnation& incarnation, const model::TopicPartition& partition,
                    const model::wire::Record& record) {
    const std::string name = to_string(partition);
    model::RecordDelivered event{.partition = name,
                                 .offset = record.offset.value(),
                                 .key = std::nullopt,
                                 .value = identity(record)};
    if (record.key) event.key = key_in_events(record.key->text());
    incarnation.emit(event, {.changed = sim::Changed::kYes,
                             .subjects = {subject_of(incarnation, name, record.offset)}});
}

void emit_poll_failed(const sim::Incarnation& incarnation,
                      const model::client::ConsumerError& error) {
    const std::string partition = error.partition ? to_string(*error.partition) : "";
    incarnation.emit(model::CallFailed{"poll", to_string(error.code), partition},
                     {.changed = sim::Changed::kNo});
}

void emit_processed(const sim::Incarnation& incarnation, std::string_view group,
                    const model::TopicPartition& partition, model::Offset offset,
                    std::string_view value) {
    const std::string name = to_string(partition);
    incarnation.emit(
        model::RecordProcessed{
            .group = group, .partition = name, .offset = offset.value(), .value = value},
        {.changed = sim::Changed::kYes, .subjects = {subject_of(incarnation, name, offset)}});
}

void emit_transformed(const sim::Incarnation& incarnation, const Transformation& made) {
    const std::string name = to_string(made.partition);
    sim::Trace& trace = incarnation.process().simulation().trace();
    incarnation.emit(model::RecordTransformed{.group = made.group,
                                              .partition = name,
                                              .offset = made.record.offset.value(),
                                              .value = identity(made.record),
                                              .output = made.output,
                                              .send = made.send,
                                              .transaction = made.transaction},
                     {.changed = sim::Changed::kYes,
                      .subjects = {subject_of(incarnation, name, made.record.offset),
                                   {"send", trace.intern(incarnation.process().name()), made.send,
                                    made.send + 1}}});
}

}  // namespace assize::scenarios
