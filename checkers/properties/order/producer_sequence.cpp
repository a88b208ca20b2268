#include "checkers/properties/order/producer_sequence.h"

#include <fmt/format.h>

#include <utility>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/properties/white_box_property.h"

namespace assize::checkers {

namespace {

/// Sequence numbers wrap around to 0 at this value.
constexpr std::int64_t kSequences = std::int64_t{1} << 31;

}  // namespace

void ProducerSequence::on_event(const Events& event) {
    if (const auto* appended = event.as<model::BatchAppended>()) {
        const bool is_data = appended->producer_id && appended->base_sequence && !appended->control;
        if (is_data) append(*appended, event);
        if (appended->control) follow_lower_epoch(*appended, event);
    } else if (const auto* marker = event.as<model::TxnMarkerAppended>()) {
        raise_epoch(*marker, event);
    } else if (event.as<model::DuplicateRecognized>()) {
        duplicates_ += 1;
    } else if (const auto* truncated = event.as<model::LogTruncated>()) {
        logs_.erase(log_of(event, truncated->topic_id, truncated->broker));
    } else if (const auto* loaded = event.as<model::LogLoaded>()) {
        logs_.erase(log_of(event, loaded->topic_id, loaded->broker));
    } else if (const auto* created = event.as<model::LogCreated>()) {
        logs_.erase(log_of(event, created->topic_id, created->broker));
    } else if (const auto* restarted = event.as<model::LogRestarted>()) {
        logs_.erase(log_of(event, restarted->topic_id, restarted->broker));
    } else if (const auto* rebuilt = event.as<model::ProducerStatesRebuilt>()) {
        rebuild(*rebuilt, event);
    } else if (const auto* expired = event.as<model::ProducersExpired>()) {
        const auto log = logs_.find(log_of(event, expired->topic_id, expired->broker));
        if (log == logs_.end()) return;
        for (const std::int64_t id : expired->producer_ids) log->second.erase(id);
    }
}

ProducerSequence::Log ProducerSequence::log_of(const sim::Event& event, std::string_view topic_id,
                                               std::int32_t broker) const {
    const auto partition = partition_of(event);
    return {std::string(partition ? trace_.name(*partition) : std::string_view()),
            std::string(topic_id), broker};
}

void ProducerSequence::rebuild(const model::ProducerStatesRebuilt& payload,
                               const sim::Event& event) {
    Producers& producers = logs_[log_of(event, payload.topic_id, payload.broker)];
    for (std::size_t i = 0; i < payload.producer_ids.size(); ++i) {
        producers.insert_or_assign(payload.producer_ids[i],
                                   Batch{.base = payload.at,
                                         .epoch = payload.producer_epochs.at(i),
                                         .first = payload.last_sequences.at(i),
                                         .count = 1,
                                         .event = event.id});
    }
}

void ProducerSequence::append(const model::BatchAppended& payload, const sim::Event& event) {
    const Log log = log_of(event, payload.topic_id, payload.broker);
    const Batch now{.base = payload.base,
                    .epoch = payload.producer_epoch.value_or(0),
                    .first = *payload.base_sequence,
                    .count = payload.end - payload.base,
                    .event = event.id};
    batches_ += 1;
    const auto [last, is_first] = logs_[log].try_emplace(*payload.producer_id, now);
    const Batch before = std::exchange(last->second, now);
    // Replicated batches are not checked, because a follower may copy a log that has already been
    // compacted.
    if (!is_first && payload.origin != model::AppendedBy::kReplication) {
        const std::int64_t next = (before.first + before.count) % kSequences;
        if (now.epoch < before.epoch) {
            violate(log, fmt::format("an epoch of at least {}", before.epoch), before, now,
                    *payload.producer_id);
        } else if (now.epoch > before.epoch && now.first != 0) {
            violate(log, fmt::format("sequence number 0 in epoch {}", now.epoch), before, now,
                    *payload.producer_id);
        } else if (now.epoch == before.epoch && now.first != next) {
            violate(log, fmt::format("sequence number {} in epoch {}", next, now.epoch), before,
                    now, *payload.producer_id);
        }
    }
}

/// Handles a replicated marker whose producer epoch is lower than the last epoch in the follower's
/// log. The follower accepts such a marker, because the producer's state may have expired on the
/// leader. We then forget the producer's last batch.
/// Source: Kafka, ProducerAppendInfo.checkProducerEpoch.
void ProducerSequence::follow_lower_epoch(const model::BatchAppended& marker,
                                          const sim::Event& event) {
    if (marker.origin != model::AppendedBy::kReplication || !marker.producer_id) return;
    Producers& producers = logs_[log_of(event, marker.topic_id, marker.broker)];
    const auto last = producers.find(*marker.producer_id);
    if (last != producers.end() && marker.producer_epoch < last->second.epoch)
        producers.erase(last);
}

/// Handles a transaction marker. If the marker has a higher epoch, the sequence numbers restart at
/// 0.
void ProducerSequence::raise_epoch(const model::TxnMarkerAppended& payload,
                                   const sim::Event& event) {
    const Batch marker{.base = payload.base,
                       .epoch = payload.producer_epoch,
                       .first = 0,
                       .count = 0,
                       .event = event.id};
    Producers& producers = logs_[log_of(event, payload.topic_id, payload.broker)];
    Batch& last = producers.try_emplace(payload.producer_id, marker).first->second;
    if (last.epoch < marker.epoch) last = marker;
}

void ProducerSequence::violate(const Log& log, std::string expected, const Batch& before,
                               const Batch& now, std::int64_t producer) {
    const auto describe = [=, partition = std::get<0>(log),
                           broker = std::get<2>(log)](PropertyVerdict& verdict) {
        const bool again = now.epoch == before.epoch && now.first <= before.first;
        verdict.summary =
            again
                ? fmt::format("{} has a batch of producer id {} twice", partition, producer)
                : fmt::format("{} has a gap in the batches of producer id {}", partition, producer);
        verdict.expected = expected;
        verdict.observed = fmt::format("sequence number {} in epoch {}, in the log of broker {}",
                                       now.first, now.epoch, broker);
        verdict.witness = {{before.event, "the batch before"}, {now.event, "violated here"}};
        verdict.subjects = {{"records", partition, before.base, now.base + now.count}};
    };
    violations_.push_back({.anomaly = Anomaly::kReplicaInvariant,
                           .scope = {.partition = std::get<0>(log)},
                           .at = now.event,
                           .describe = describe});
    raise(Property::kProducerSequence, violations_.back());
}

Findings ProducerSequence::finish(const RunState&) {
    Findings findings{.property = Property::kProducerSequence,
                      .was_tested = batches_ + duplicates_ > 0,
                      .exposure = {{"batches", batches_}, {"duplicates_recognized", duplicates_}},
                      .violations = violations_};
    add_invariants(findings, box_);
    return findings;
}

}  // namespace assize::checkers
