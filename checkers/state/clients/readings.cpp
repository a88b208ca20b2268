#include "checkers/state/clients/readings.h"

#include <algorithm>
#include <string_view>

#include "checkers/core/field.h"
#include "checkers/state/clients/provenance.h"

namespace assize::checkers::ledger {

void Readings::on(const model::ReaderAssigned& fact, const sim::Event& event) {
    if (!event.emitter) return;
    const std::uint32_t reader = readers_.of(trace_.name(event.emitter->process));
    const std::uint32_t partition = partitions_.of(fact.partition);
    Reading& reading = begin(event, reader, partition);
    reading.assigned = event.id;
    if (fact.from) reading.from = *fact.from;
}

void Readings::on(const model::RecordDelivered& fact, const sim::Event& event) {
    const SendRef send = sends_.find(fact.value);
    Reading* reading = reading_of(event, partition_of(fact.partition, send));
    if (!reading) return;
    if (partitions_.has_renewed()) take_turn_of_later_topic(*reading, fact.partition);
    delivered_ += 1;
    const Delivery delivery{.offset = fact.offset, .event = event.id, .send = send};
    reading->deliveries.push_back(delivery);
    check(fact, *reading, delivery);
}

/// Copies the last change of the position from the latest topic of that name. A consumer has one
/// position for a name, and an earlier topic can return after metadata was lost.
void Readings::take_turn_of_later_topic(Reading& reading, std::string_view name) {
    const std::uint32_t latest = current(reading.reader, partitions_.of(name));
    if (latest == kNoNumber || &all_[latest] == &reading) return;
    const Reading& later = all_[latest];
    if (later.life != reading.life || later.turns.empty()) return;
    auto turn = later.turns.back();
    if (!reading.deliveries.empty() && turn.event < reading.deliveries.back().event) return;
    if (later.deliveries.size() > turn.index) turn.position = later.deliveries.back().offset + 1;
    turn.index = reading.deliveries.size();
    reading.turns.push_back(turn);
}

void Readings::on(const model::ConsumerPositionSet& fact, const sim::Event& event) {
    Reading* reading = reading_of(event, partitions_.of(fact.partition));
    if (!reading || reading->end == ReadingEnd::kRevoked) return;
    reading->turns.push_back({.index = reading->deliveries.size(),
                              .event = event.id,
                              .position = fact.position_after.value(),
                              .reason = fact.reason});
}

void Readings::on(const model::FinalReadEnded& fact, const sim::Event& event) {
    Reading* reading = reading_of(event, partitions_.of(fact.partition));
    if (!reading) return;
    reading->final_read = event.id;
    reading->final_from = fact.from;
    reading->final_end = fact.end;
}

void Readings::on(const model::PartitionAssigned& fact, const sim::Event& event) {
    if (!event.emitter) return;
    const std::uint32_t reader = readers_.of(trace_.name(event.emitter->process));
    const std::uint32_t partition = partitions_.of(fact.partition);
    const std::uint32_t before = current(reader, partition);
    Reading& reading = begin(event, reader, partition);
    reading.assigned = event.id;
    reading.group = groups_.of(fact.group);
    reading.generation = fact.generation;
    if (before != kNoNumber && all_[before].life == reading.life) reading.before = before;
}

/// Keeps the reading as the current one: its records may still be processed.
void Readings::on(const model::PartitionRevoked& fact, const sim::Event& event) {
    Reading* reading = reading_of(event, partitions_.of(fact.partition));
    if (!reading || reading->over != kNoEvent) return;
    reading->over = event.id;
    reading->end = fact.lost ? ReadingEnd::kLost : ReadingEnd::kRevoked;
}

void Readings::on(const model::RecordProcessed& fact, const sim::Event& event) {
    const SendRef send = sends_.find(fact.value);
    Reading* reading = reading_of(event, partition_of(fact.partition, send));
    if (!reading) return;
    processed_ += 1;
    if (!reading->is_of_group()) reading->group = groups_.of(fact.group);
    processed_by(*reading, fact.offset)
        .processed.push_back({.offset = fact.offset, .event = event.id, .send = send});
}

void Readings::on(const model::RecordTransformed& fact, const sim::Event& event) {
    const SendRef input = sends_.find(fact.value);
    Reading* reading = reading_of(event, partition_of(fact.partition, input));
    if (!reading) return;
    if (!reading->is_of_group()) reading->group = groups_.of(fact.group);
    Transformation made{.offset = fact.offset,
                        .event = event.id,
                        .input = input,
                        .output = static_cast<std::uint32_t>(fact.send),
                        .count = 0,
                        .fold = 0};
    const auto origin = Provenance::parse(fact.output);
    if (origin && origin->partition == fact.partition && origin->offset == fact.offset) {
        made.count = origin->count;
        made.fold = origin->fold;
    }
    processed_by(*reading, fact.offset).transformed.push_back(made);
}

Reading& Readings::processed_by(Reading& current, std::int64_t offset) {
    for (Reading* reading = &current;; reading = &all_[reading->before]) {
        const std::vector<Delivery>& given = reading->deliveries;
        std::size_t& next = reading->processed_next;
        if (next >= given.size() || given[next].offset != offset) {
            const auto found = std::ranges::find(given.rbegin(), given.rend(), offset,
                                                 [](const Delivery& each) { return each.offset; });
            if (found == given.rend()) {
                if (reading->before == kNoNumber) return current;
                continue;
            }
            next = static_cast<std::size_t>(given.rend() - found) - 1;
        }
        next += 1;
        return *reading;
    }
}

void Readings::on_process_died(const sim::Event& event) {
    if (!event.emitter) return;
    const std::uint32_t reader = readers_.find(trace_.name(event.emitter->process));
    if (reader == kNoNumber || reader >= current_.size()) return;
    const bool in_order = text_in(event, "death") == "returned";
    for (std::uint32_t& number : current_[reader]) {
        if (number == kNoNumber) continue;
        Reading& reading = all_[number];
        number = kNoNumber;
        if (reading.over != kNoEvent) continue;
        reading.over = event.id;
        reading.end = in_order ? ReadingEnd::kStopped : ReadingEnd::kDied;
    }
}

const Reading* Readings::final_of(std::uint32_t partition) const {
    for (auto it = all_.rbegin(); it != all_.rend(); ++it) {
        if (it->partition == partition && it->is_final()) return &*it;
    }
    return nullptr;
}

std::uint32_t Readings::partition_of(std::string_view name, SendRef send) const {
    const std::uint32_t latest = partitions_.of(name);
    if (!partitions_.has_renewed() || !send.known()) return latest;
    const std::uint32_t written = sends_.at(send).partition;
    const bool same_name =
        written != kNoNumber && partitions_.first_of(written) == partitions_.first_of(latest);
    return same_name ? written : latest;
}

Reading* Readings::reading_of(const sim::Event& event, std::uint32_t partition) {
    if (!event.emitter) return nullptr;
    const std::uint32_t reader = readers_.of(trace_.name(event.emitter->process));
    const std::uint32_t known = current(reader, partition);
    const std::uint32_t life = event.emitter->incarnation.value();
    if (known != kNoNumber && all_[known].life == life) return &all_[known];
    return &begin(event, reader, partition);
}

Reading& Readings::begin(const sim::Event& event, std::uint32_t reader, std::uint32_t partition) {
    std::uint32_t& now = current(reader, partition);
    if (now != kNoNumber && all_[now].over == kNoEvent) {
        all_[now].over = event.id;
        all_[now].end = ReadingEnd::kAssigned;
    }
    now = static_cast<std::uint32_t>(all_.size());
    return all_.emplace_back(Reading{
        .reader = reader, .partition = partition, .life = event.emitter->incarnation.value()});
}

std::uint32_t& Readings::current(std::uint32_t reader, std::uint32_t partition) {
    if (current_.size() <= reader) current_.resize(reader + 1);
    auto& of_reader = current_[reader];
    if (of_reader.size() <= partition) of_reader.resize(partition + 1, kNoNumber);
    return of_reader[partition];
}

void Readings::check(const model::RecordDelivered& fact, const Reading& reading,
                     const Delivery& delivery) {
    if (!delivery.send.known()) {
        add_phantom(Phantom::Kind::kNeverSent, fact, reading, delivery);
        return;
    }
    const Send& send = sends_.at(delivery.send);
    const bool same_key =
        fact.key ? send.key != kNoNumber && words_[send.key] == *fact.key : send.key == kNoNumber;
    if (!same_key) add_phantom(Phantom::Kind::kOtherKey, fact, reading, delivery);
    if (send.partition != kNoNumber && send.partition != reading.partition) {
        add_phantom(Phantom::Kind::kOtherPartition, fact, reading, delivery);
    }
}

void Readings::add_phantom(Phantom::Kind kind, const model::RecordDelivered& fact,
                           const Reading& reading, const Delivery& delivery) {
    phantom_count_ += 1;
    if (phantoms_.size() == kMaxPhantoms) return;
    phantoms_.push_back({.kind = kind,
                         .reader = reading.reader,
                         .partition = reading.partition,
                         .offset = delivery.offset,
                         .event = delivery.event,
                         .send = delivery.send,
                         .value = std::string(fact.value),
                         .key = fact.key});
}

}  // namespace assize::checkers::ledger
