#include "checkers/properties/witness_builder.h"

#include <fmt/format.h>

#include <utility>

#include "checkers/core/witness.h"

namespace assize::checkers {

using state::kNoEvent;
using state::kNoNumber;
using state::RecordLocation;
using state::Send;
using state::SendRef;
using state::SentBatch;

std::string WitnessBuilder::place(std::uint32_t partition, std::int64_t offset) const {
    return fmt::format("offset {} of {}", offset, ledger_.partition_name(partition));
}

std::string WitnessBuilder::location(std::uint32_t partition, std::int64_t offset) const {
    return fmt::format("{}@{}", ledger_.partition_name(partition), offset);
}

std::string WitnessBuilder::partition_of(SendRef send) const {
    const std::uint32_t partition = ledger_.sends().at(send).partition;
    return partition == kNoNumber ? "" : ledger_.partition_name(partition);
}

std::string WitnessBuilder::outcome(SendRef ref) const {
    const Send& send = ledger_.sends().at(ref);
    if (!send.has_ended) return "not ended";
    std::string text(to_string(send.reported));
    if (send.error != kNoNumber) text += " (" + ledger_.word(send.error) + ")";
    return text;
}

void WitnessBuilder::step(sim::EventId event, std::string role, StepKind kind, std::string record,
                          std::int64_t offset) {
    if (event != kNoEvent)
        verdict_.witness.push_back({event, std::move(role), kind, std::move(record), offset});
}

void WitnessBuilder::invoked(SendRef send) {
    step(ledger_.sends().at(send).invoked, name(send) + " is sent");
}

void WitnessBuilder::first_sent(SendRef send) {
    if (const SentBatch* batch = ledger_.sends().batch_of(send)) {
        step(batch->first_sent, name(send) + " goes out", StepKind::kFirstRequest);
    }
}

void WitnessBuilder::retried(SendRef send) {
    const SentBatch* batch = ledger_.sends().batch_of(send);
    if (!batch || batch->retried == kNoEvent) return;
    const std::string error =
        batch->retry_error == kNoNumber ? "" : " (" + ledger_.word(batch->retry_error) + ")";
    step(batch->retried, name(send) + " is to be sent again" + error);
}

void WitnessBuilder::ended(SendRef send) {
    const Send& known = ledger_.sends().at(send);
    const std::string_view how = known.acks == 0 ? " counts as sent" : " is acknowledged";
    step(known.ended, name(send) + (known.ok() ? std::string(how) : " ends: " + outcome(send)),
         known.ok() && known.acks == 0 ? StepKind::kSentWithoutAcks : StepKind::kOther);
}

void WitnessBuilder::written(SendRef send, const RecordLocation& at) {
    if (at.written == kNoNumber) {
        delivered(send, at);
        return;
    }
    const auto& batch = ledger_.logs().written()[at.written];
    step(batch.written, fmt::format("{} is written at {}", name(send), at.offset),
         StepKind::kWritten, name(send), at.offset);
}

void WitnessBuilder::delivered(SendRef send, const RecordLocation& at) {
    const sim::EventId event = at.final_read != kNoEvent ? at.final_read : at.delivered;
    step(event, fmt::format("{} is read at {}", name(send), at.offset), StepKind::kRead, name(send),
         at.offset);
}

void WitnessBuilder::lost(SendRef send, const RecordLocation& location) {
    if (location.written == kNoNumber) return;
    const state::WrittenBatch& batch = ledger_.logs().written()[location.written];
    const auto& log = ledger_.logs().at(location.partition);
    if (const auto* election = log.election_without(location.offset, batch.leader_epoch)) {
        step(election->event, fmt::format("broker {} leads, without it", election->leader.value()));
    }
    step(batch.cut, fmt::format("a replica drops {}", name(send)));
}

void WitnessBuilder::about(SendRef send) {
    verdict_.subjects.push_back({.kind = "send",
                                 .name = ledger_.sends().producer_name(send.producer),
                                 .begin = send.number,
                                 .end = std::int64_t{send.number} + 1});
}

void WitnessBuilder::about(std::uint32_t partition, std::int64_t offset) {
    verdict_.subjects.push_back({.kind = "records",
                                 .name = ledger_.partition_name(partition),
                                 .begin = offset,
                                 .end = offset + 1});
}

void WitnessBuilder::close() {
    keep_few(verdict_.witness);
}

}  // namespace assize::checkers
