#include "scenarios/run/workloads/producer/send_journal.h"
#include "scenarios/run/workloads/record_events.h"
#include "sim/simulation.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <vector>

namespace assize::scenarios {

using model::SendEnded;
using model::SendInvoked;
using model::SendOutcome;
using namespace sim::literals;

namespace {

/// Appends a space, and then dots up to the requested size: "producer-1/41 ....".
model::wire::Bytes padded(std::string_view text, std::int32_t bytes) {
    const auto size = static_cast<std::size_t>(std::max(bytes, 0));
    std::vector<std::byte> value(std::max(size, text.size() + 1), std::byte{'.'});
    std::memcpy(value.data(), text.data(), text.size());
    value[text.size()] = std::byte{' '};
    return model::wire::Bytes(std::move(value));
}

/// Returns the timestamp of a record in milliseconds since 1970. Returns std::nullopt if the
/// producer should use its own clock.
std::optional<std::int64_t> timestamp_of(const ProducerPlan& plan, std::size_t record,
                                         sim::WallInstant now) {
    if (plan.timestamps.empty()) return std::nullopt;
    const RecordTimestamp& timestamp = plan.timestamps[record % plan.timestamps.size()];
    const bool by_clock = timestamp.origin == RecordTimestamp::Origin::kWallClock;
    const sim::Duration since = by_clock ? now.since_origin() : sim::Duration::zero();
    return (since + timestamp.distance) / 1_ms;
}

void add_content(const TemplatedRecord& from, std::string_view identity,
                 model::client::ProducerRecord& record) {
    using model::wire::Bytes;
    if (from.content.value) record.value = Bytes::copy_of(from.expand(*from.content.value));
    for (const auto& [name, text] : from.content.headers) {
        record.headers.push_back({name, Bytes::copy_of(from.expand(text))});
    }
    if (const BinaryRecord* binary = from.binary()) {
        if (binary->value) record.value = Bytes::copy_of(*binary->value);
        for (const auto& [name, bytes] : binary->headers) {
            record.headers.push_back({name, Bytes::copy_of(bytes)});
        }
    }
    record.headers.push_back({std::string(kSendHeader), Bytes::copy_of(identity)});
}

}  // namespace

JournalSend send_of(const ProducerPlan& plan, const SendPlan& send, std::size_t record,
                    std::int64_t number, sim::WallInstant now) {
    JournalSend made{.number = number,
                     .topic = send.topic,
                     .partition = send.partition,
                     .key = send.key,
                     .value_bytes = send.value_bytes,
                     .timestamp_ms = timestamp_of(plan, record, now)};
    if (made.timestamp_ms) made.age_ms = now.since_origin() / 1_ms - *made.timestamp_ms;
    if (plan.content) {
        made.templated.emplace(TemplatedRecord{*plan.content, plan.name, record});
        if (plan.content->key) made.key = made.templated->expand(*plan.content->key);
        if (const BinaryRecord* binary = made.templated->binary()) {
            made.key = binary->key;
            if (!binary->value) made.value_bytes = kTombstone;
        }
    }
    return made;
}

std::string SendJournal::identity_of(std::int64_t number) const {
    const fmt::format_int digits(number);
    std::string identity(process_.size() + 1 + digits.size(), '/');
    process_.copy(identity.data(), process_.size());
    std::memcpy(identity.data() + process_.size() + 1, digits.data(), digits.size());
    return identity;
}

bool SendJournal::send(sim::Fiber& fiber, ProducerClient& producer, JournalSend send, Done done) {
    const sim::Incarnation incarnation = fiber.incarnation();
    std::string value = identity_of(send.number);
    emit_invoked(incarnation, send, value);
    model::client::ProducerRecord record{.topic = std::move(send.topic),
                                         .partition = send.partition};
    if (send.key) record.key = model::wire::Bytes::copy_of(*send.key);
    if (send.templated) {
        add_content(*send.templated, value, record);
    } else if (send.value_bytes == kTombstone) {
        record.headers.push_back({"send", model::wire::Bytes::copy_of(value)});
    }
    if (send.value_bytes == kTombstone) {
        record.value.reset();
    } else if (!record.value) {
        if (!send.text.empty()) value += " " + send.text;
        record.value = padded(value, send.value_bytes);
    }
    record.timestamp_ms = send.timestamp_ms;
    record.number = send.number;
    std::string& partition = open_.try_emplace(open_.end(), send.number)->second;
    if (send.partition) partition = to_string(model::TopicPartition{record.topic, *send.partition});
    const auto on_end = [this, incarnation, number = send.number,
                         done = std::move(done)](const model::client::SendResult& result) {
        if (!incarnation.alive()) return;
        on_result(incarnation, number, result);
        if (done) done(result);
    };
    const auto error = producer.send(fiber, record, on_end);
    if (error) on_end(sim::Failure(*error));
    return !error;
}

void SendJournal::emit_invoked(const sim::Incarnation& incarnation, const JournalSend& send,
                               std::string_view value) const {
    const sim::NameId name = incarnation.process().simulation().trace().intern(process_);
    incarnation.emit(SendInvoked{.send = send.number,
                                 .topic = send.topic,
                                 .partition = send.partition,
                                 .key = send.key ? key_in_events(*send.key) : send.key,
                                 .value = value,
                                 .acks = static_cast<std::int8_t>(acks_),
                                 .repeats = send.repeats,
                                 .transaction = send.transaction,
                                 .is_tombstone = send.value_bytes == kTombstone,
                                 .age_ms = send.age_ms},
                     {.changed = sim::Changed::kYes,
                      .subjects = {{"send", name, send.number, send.number + 1}}});
}

void SendJournal::on_result(const sim::Incarnation& incarnation, std::int64_t number,
                            const model::client::SendResult& result) {
    const std::string value = identity_of(number);
    SendEnded event{.send = number,
                    .value = value,
                    .outcome = SendOutcome::kOk,
                    .partition = {},
                    .offset = std::nullopt,
                    .error = {}};
    const auto open = open_.try_emplace(number).first;
    std::string& partition = open->second;
    if (result) {
        partition = to_string(result->partition);
        if (result->offset) event.offset = result->offset->value();
        acknowledged_ += 1;
    } else {
        const bool may_be_written = result.error().fate == model::client::Fate::kMaybeWritten;
        event.outcome = may_be_written ? SendOutcome::kInfo : SendOutcome::kFail;
        event.error = model::wire::to_string(result.error().code);
    }
    event.partition = partition;
    emit_ended(incarnation, event);
    open_.erase(open);
}

void SendJournal::give_up_open(const sim::Incarnation& incarnation) {
    for (const auto& [number, partition] : std::exchange(open_, {})) {
        const std::string value = identity_of(number);
        emit_ended(incarnation, {.send = number,
                                 .value = value,
                                 .outcome = SendOutcome::kInfo,
                                 .partition = partition,
                                 .offset = std::nullopt,
                                 .error = "CLIENT_CRASHED"});
    }
}

void SendJournal::emit_ended(const sim::Incarnation& incarnation, const SendEnded& event) const {
    sim::Trace& trace = incarnation.process().simulation().trace();
    const sim::Subject send{"send", trace.intern(process_), event.send, event.send + 1};
    if (!event.offset) {
        incarnation.emit(event, {.changed = sim::Changed::kYes, .subjects = {send}});
        return;
    }
    const sim::Subject record{"records", trace.intern(event.partition), *event.offset,
                              *event.offset + 1};
    incarnation.emit(event, {.changed = sim::Changed::kYes, .subjects = {send, record}});
}

}  // namespace assize::scenarios
