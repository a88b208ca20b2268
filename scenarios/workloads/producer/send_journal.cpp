#include "scenarios/workloads/producer/send_journal.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/simulation.h"

namespace assize::scenarios {

using model::SendEnded;
using model::SendInvoked;
using model::SendOutcome;
using namespace sim::literals;

namespace {

/// Appends a space, and then dots up to the requested size: "producer-1/41 ....".
std::string padded(std::string value, std::int32_t bytes) {
    value += ' ';
    const auto size = static_cast<std::size_t>(std::max(bytes, 0));
    if (value.size() < size) value.resize(size, '.');
    return value;
}

/// Returns the timestamp of a record in ms since 1970. Unset: that of the producer's clock.
std::optional<std::int64_t> timestamp_of(const ProducerPlan& plan, std::size_t record,
                                         sim::WallInstant now) {
    if (plan.timestamps.empty()) return std::nullopt;
    const RecordTimestamp& timestamp = plan.timestamps[record % plan.timestamps.size()];
    const bool by_clock = timestamp.origin == RecordTimestamp::Origin::kWallClock;
    const sim::Duration since = by_clock ? now.since_origin() : sim::Duration::zero();
    return (since + timestamp.distance) / 1_ms;
}

}  // namespace

JournalSend send_of(const ProducerPlan& plan, const SendPlan& send, std::size_t record,
                    std::int64_t number, sim::WallInstant now) {
    return {.number = number,
            .topic = send.topic,
            .partition = send.partition,
            .key = send.key,
            .value_bytes = send.value_bytes,
            .timestamp_ms = timestamp_of(plan, record, now)};
}

std::string SendJournal::identity_of(std::int64_t number) const {
    return fmt::format("{}/{}", process_, number);
}

bool SendJournal::send(sim::Fiber& fiber, model::client::Producer& producer, JournalSend send,
                       Done done) {
    const sim::Incarnation incarnation = fiber.incarnation();
    emit_invoked(incarnation, send);
    std::string value = identity_of(send.number);
    if (!send.text.empty()) value += " " + send.text;
    model::client::ProducerRecord record{.topic = std::move(send.topic),
                                         .partition = send.partition};
    if (send.key) record.key = model::wire::Bytes::copy_of(*send.key);
    record.value = model::wire::Bytes::copy_of(padded(std::move(value), send.value_bytes));
    record.timestamp_ms = send.timestamp_ms;
    record.number = send.number;
    std::string& partition = open_[send.number];
    if (send.partition) partition = to_string(model::TopicPartition{record.topic, *send.partition});
    const auto on_end = [this, incarnation, number = send.number,
                         done = std::move(done)](const model::client::SendResult& result) {
        if (!incarnation.alive()) return;
        on_result(incarnation, number, result);
        if (done) done(result);
    };
    const auto taken = producer.send(fiber, record, on_end);
    if (!taken) on_end(sim::Failure(taken.error()));
    return taken.has_value();
}

void SendJournal::emit_invoked(const sim::Incarnation& incarnation, const JournalSend& send) const {
    const std::string value = identity_of(send.number);
    const sim::NameId name = incarnation.process().simulation().trace().intern(process_);
    incarnation.emit(SendInvoked{.send = send.number,
                                 .topic = send.topic,
                                 .partition = send.partition,
                                 .key = send.key,
                                 .value = value,
                                 .acks = static_cast<std::int8_t>(acks_),
                                 .repeats = send.repeats,
                                 .transaction = send.transaction},
                     {.changed = sim::Changed::kYes,
                      .subjects = {{"send", name, send.number, send.number + 1}}});
}

void SendJournal::on_result(const sim::Incarnation& incarnation, std::int64_t number,
                            const model::client::SendResult& result) {
    const std::string value = identity_of(number);
    SendEnded fact{.send = number,
                   .value = value,
                   .outcome = SendOutcome::kOk,
                   .partition = {},
                   .offset = std::nullopt,
                   .error = {}};
    std::string partition = open_[number];
    if (result) {
        partition = to_string(result->partition);
        if (result->offset) fact.offset = result->offset->value();
        acknowledged_ += 1;
    } else {
        const bool may_be_written = result.error().fate == model::client::Fate::kMaybeWritten;
        fact.outcome = may_be_written ? SendOutcome::kInfo : SendOutcome::kFail;
        fact.error = model::wire::to_string(result.error().code);
    }
    fact.partition = partition;
    end(incarnation, fact);
}

void SendJournal::give_up_open(const sim::Incarnation& incarnation) {
    while (!open_.empty()) {
        const auto [number, partition] = *open_.begin();
        const std::string value = identity_of(number);
        end(incarnation, {.send = number,
                          .value = value,
                          .outcome = SendOutcome::kInfo,
                          .partition = partition,
                          .offset = std::nullopt,
                          .error = "CLIENT_CRASHED"});
    }
}

void SendJournal::end(const sim::Incarnation& incarnation, const SendEnded& fact) {
    sim::Trace& trace = incarnation.process().simulation().trace();
    std::vector<sim::Subject> subjects{{"send", trace.intern(process_), fact.send, fact.send + 1}};
    if (fact.offset) {
        subjects.push_back(
            {"records", trace.intern(fact.partition), *fact.offset, *fact.offset + 1});
    }
    incarnation.emit(fact, {.changed = sim::Changed::kYes, .subjects = subjects});
    open_.erase(fact.send);
}

}  // namespace assize::scenarios
