#include "checkers/state/clients/read_spans.h"

#include <string_view>

#include "checkers/core/checker_assert.h"
#include "checkers/state/clients/provenance.h"

namespace assize::checkers::state {

namespace {

/// Ends the read span, unless it has ended already.
void end_span(ReadSpan& read_span, ReadSpanEnd how, const sim::Event& event) {
    if (read_span.over != kNoEvent) return;
    read_span.over = event.id;
    read_span.over_at = event.at;
    read_span.end = how;
}

}  // namespace

void ReadSpans::on(const model::ReaderAssigned& payload, const sim::Event& event) {
    if (!event.emitter) return;
    const std::uint32_t reader = readers_.of(trace_.name(event.emitter->process));
    const std::uint32_t partition = partitions_.of(payload.partition);
    ReadSpan& read_span = begin(event, reader, partition);
    read_span.assigned = event.id;
    if (payload.from) read_span.from = *payload.from;
}

void ReadSpans::on(const model::RecordDelivered& payload, const sim::Event& event) {
    const SendRef send = sends_.find(payload.value);
    ReadSpan* read_span =
        read_span_of(event, partition_of(payload.partition, payload.offset, send));
    if (!read_span) return;
    if (partitions_.has_renewed()) take_turn_of_later_topic(*read_span, payload.partition);
    delivered_ += 1;
    const Delivery delivery{.offset = payload.offset, .event = event.id, .send = send};
    read_span->deliveries.push_back(delivery);
    check(payload, *read_span, delivery);
}

/// Handles a consumer that reads a topic that has reappeared after a loss of metadata. The consumer
/// keeps one position per partition name, so it continues at the position that it had in the newer
/// topic with the same name. We therefore copy the last position change from the newer topic into
/// `read_span`.
void ReadSpans::take_turn_of_later_topic(ReadSpan& read_span, std::string_view name) {
    const std::uint32_t latest = current(read_span.reader, partitions_.of(name));
    if (latest == kNoNumber || &all_[latest] == &read_span) return;
    const ReadSpan& later = all_[latest];
    if (later.incarnation != read_span.incarnation || later.turns.empty()) return;
    auto turn = later.turns.back();
    if (!read_span.deliveries.empty() && turn.event < read_span.deliveries.back().event) return;
    if (later.deliveries.size() > turn.index) turn.position = later.deliveries.back().offset + 1;
    turn.index = read_span.deliveries.size();
    read_span.turns.push_back(turn);
}

void ReadSpans::on(const model::ConsumerPositionSet& payload, const sim::Event& event) {
    ReadSpan* read_span = read_span_of(event, partitions_.of(payload.partition));
    if (!read_span || read_span->end == ReadSpanEnd::kRevoked) return;
    read_span->turns.push_back({.index = read_span->deliveries.size(),
                                .event = event.id,
                                .position = payload.position_after.value(),
                                .reason = payload.reason,
                                .at = event.at,
                                .had_position = payload.position_before.has_value()});
}

void ReadSpans::on(const model::FinalReadEnded& payload, const sim::Event& event) {
    ReadSpan* read_span = read_span_of(event, partitions_.of(payload.partition));
    if (!read_span) return;
    read_span->final_read = event.id;
    read_span->final_from = payload.from;
    read_span->final_end = payload.end;
    read_span->final_at = event.at;
}

void ReadSpans::on(const model::PartitionAssigned& payload, const sim::Event& event) {
    if (!event.emitter) return;
    const std::uint32_t reader = readers_.of(trace_.name(event.emitter->process));
    const std::uint32_t partition = partitions_.of(payload.partition);
    const std::uint32_t before = current(reader, partition);
    ReadSpan& read_span = begin(event, reader, partition);
    read_span.assigned = event.id;
    read_span.group = groups_.of(payload.group);
    read_span.generation = payload.generation;
    if (before != kNoNumber && all_[before].incarnation == read_span.incarnation)
        read_span.before = before;
}

/// Marks the consumer's reading of the partition (its ReadSpan) as ended. The span stays in
/// `current_`, because the application may still process records that it has already received.
void ReadSpans::on(const model::PartitionRevoked& payload, const sim::Event& event) {
    ReadSpan* read_span = read_span_of(event, partitions_.of(payload.partition));
    if (read_span)
        end_span(*read_span, payload.lost ? ReadSpanEnd::kLost : ReadSpanEnd::kRevoked, event);
}

void ReadSpans::on(const model::RecordProcessed& payload, const sim::Event& event) {
    const SendRef send = sends_.find(payload.value);
    ReadSpan* read_span =
        read_span_of(event, partition_of(payload.partition, payload.offset, send));
    if (!read_span) return;
    processed_ += 1;
    if (!read_span->concerns_group()) read_span->group = groups_.of(payload.group);
    processed_by(*read_span, payload.offset)
        .processed.push_back({.offset = payload.offset, .event = event.id, .send = send});
}

void ReadSpans::on(const model::RecordTransformed& payload, const sim::Event& event) {
    const SendRef input = sends_.find(payload.value);
    ReadSpan* read_span =
        read_span_of(event, partition_of(payload.partition, payload.offset, input));
    if (!read_span) return;
    if (!read_span->concerns_group()) read_span->group = groups_.of(payload.group);
    Transformation made{.offset = payload.offset,
                        .event = event.id,
                        .input = input,
                        .output = static_cast<std::uint32_t>(payload.send),
                        .count = 0,
                        .fold = 0};
    const auto origin = Provenance::parse(payload.output);
    if (origin && origin->partition == payload.partition && origin->offset == payload.offset) {
        made.count = origin->count;
        made.fold = origin->fold;
    }
    processed_by(*read_span, payload.offset).transformed.push_back(made);
}

ReadSpan& ReadSpans::processed_by(ReadSpan& current, std::int64_t offset) {
    for (ReadSpan* read_span = &current;; read_span = &all_[read_span->before]) {
        const PackedVector<Delivery>& given = read_span->deliveries;
        std::size_t& next = read_span->processed_next;
        if (next >= given.size() || given[next].offset != offset) {
            std::size_t end = given.size();
            while (end > 0 && given[end - 1].offset != offset) --end;
            if (end == 0) {
                if (read_span->before == kNoNumber) return current;
                CHECKER_ASSERT(&all_[read_span->before] < read_span,
                               "a read span follows an older one");
                continue;
            }
            next = end - 1;
        }
        next += 1;
        return *read_span;
    }
}

void ReadSpans::on(const sim::ProcessDied& payload, const sim::Event& event) {
    if (!event.emitter) return;
    const std::uint32_t reader = readers_.find(trace_.name(event.emitter->process));
    if (reader == kNoNumber || reader >= current_.size()) return;
    const bool in_order = payload.death == sim::Death::kReturned;
    for (std::uint32_t& number : current_[reader]) {
        if (number == kNoNumber) continue;
        end_span(all_[number], in_order ? ReadSpanEnd::kStopped : ReadSpanEnd::kDied, event);
        number = kNoNumber;
    }
}

const ReadSpan* ReadSpans::final_of(std::uint32_t partition) const {
    const std::vector<std::uint32_t>& spans = of_partition(partition);
    for (auto it = spans.rbegin(); it != spans.rend(); ++it) {
        if (all_[*it].is_final()) return &all_[*it];
    }
    return nullptr;
}

std::uint32_t ReadSpans::partition_of(std::string_view name, std::int64_t offset,
                                      SendRef send) const {
    const std::uint32_t latest = partitions_.of(name);
    if (!partitions_.has_renewed() || !send.known()) return latest;
    const std::uint32_t written = sends_.partition_at(sends_.at(send), offset);
    const bool same_name =
        written != kNoNumber && partitions_.first_of(written) == partitions_.first_of(latest);
    return same_name ? written : latest;
}

ReadSpan* ReadSpans::read_span_of(const sim::Event& event, std::uint32_t partition) {
    if (!event.emitter) return nullptr;
    const std::uint32_t reader = readers_.of(trace_.name(event.emitter->process));
    const std::uint32_t known = current(reader, partition);
    const std::uint32_t incarnation = event.emitter->incarnation.value();
    if (known != kNoNumber && all_[known].incarnation == incarnation) return &all_[known];
    return &begin(event, reader, partition);
}

ReadSpan& ReadSpans::begin(const sim::Event& event, std::uint32_t reader, std::uint32_t partition) {
    std::uint32_t& now = current(reader, partition);
    CHECKER_ASSERT(
        now == kNoNumber || (all_[now].reader == reader && all_[now].partition == partition),
        "the current read span is of its reader and partition");
    if (now != kNoNumber) end_span(all_[now], ReadSpanEnd::kAssigned, event);
    now = static_cast<std::uint32_t>(all_.size());
    by_partition_[partition].push_back(now);
    return all_.emplace_back(ReadSpan{.reader = reader,
                                      .partition = partition,
                                      .incarnation = event.emitter->incarnation.value()});
}

std::uint32_t& ReadSpans::current(std::uint32_t reader, std::uint32_t partition) {
    if (current_.size() <= reader) current_.resize(reader + 1);
    auto& of_reader = current_[reader];
    if (of_reader.size() <= partition) of_reader.resize(partition + 1, kNoNumber);
    return of_reader[partition];
}

void ReadSpans::check(const model::RecordDelivered& event, const ReadSpan& read_span,
                      const Delivery& delivery) {
    if (!delivery.send.known()) {
        add_phantom(Phantom::Kind::kNeverSent, event, read_span, delivery);
        return;
    }
    const Send& send = sends_.at(delivery.send);
    const bool same_key =
        event.key ? send.key != kNoNumber && words_[send.key] == *event.key : send.key == kNoNumber;
    if (!same_key) add_phantom(Phantom::Kind::kOtherKey, event, read_span, delivery);
    if (send.partition != kNoNumber &&
        partitions_.first_of(send.partition) != partitions_.first_of(read_span.partition)) {
        add_phantom(Phantom::Kind::kOtherPartition, event, read_span, delivery);
    }
}

void ReadSpans::add_phantom(Phantom::Kind kind, const model::RecordDelivered& event,
                            const ReadSpan& read_span, const Delivery& delivery) {
    phantom_count_ += 1;
    if (phantoms_.size() == kMaxPhantoms) return;
    phantoms_.push_back({.kind = kind,
                         .reader = read_span.reader,
                         .partition = read_span.partition,
                         .offset = delivery.offset,
                         .event = delivery.event,
                         .send = delivery.send,
                         .value = std::string(event.value),
                         .key = event.key});
}

}  // namespace assize::checkers::state
