#include "model/transaction/transaction_metadata.h"

#include <algorithm>
#include <array>

#include "model/wire/messages/transaction_log_key.h"
#include "model/wire/messages/transaction_log_value.h"
#include "model/wire/topic_entry.h"
#include "sim/invariant.h"

namespace assize::model::transaction {

namespace {

using enum TransactionState;

constexpr std::array kAllStates = {
    kEmpty,          kOngoing,       kPrepareCommit, kPrepareAbort,
    kCompleteCommit, kCompleteAbort, kDead,          kPrepareEpochFence,
};

// Fields of the record, where -1 stands for none.

template <class Id>
std::optional<Id> id_of(typename Id::rep value) {
    return value < 0 ? std::nullopt : std::optional(Id(value));
}
template <class Id>
typename Id::rep number_of(const std::optional<Id>& id) {
    return id ? id->value() : typename Id::rep{-1};
}

using Partitions = std::vector<wire::TransactionLogValue::TransactionPartition>;

Partitions by_topic(const std::set<TopicPartition>& partitions) {
    Partitions topics;
    for (const TopicPartition& each : partitions) {
        wire::topic_in(topics, each.topic, &Partitions::value_type::topic)
            .partition_ids.push_back(each.partition);
    }
    return topics;
}

TransactionMetadata moved(const TransactionMetadata& from, TransactionState to,
                          std::int64_t now_ms) {
    INVARIANT(is_legal(from.state, to), "a transactional id goes from one state to the next");
    TransactionMetadata metadata = from;
    metadata.state = to;
    metadata.previous_producer_id = from.producer_id;
    metadata.updated_at_ms = now_ms;
    return metadata;
}

TransactionMetadata emptied(const TransactionMetadata& from, const ProducerStart& start,
                            std::int64_t now_ms) {
    TransactionMetadata metadata = moved(from, TransactionState::kEmpty, now_ms);
    metadata.timeout_ms = start.timeout_ms;
    metadata.partitions.clear();
    metadata.started_at_ms.reset();
    return metadata;
}

}  // namespace

std::string_view to_string(TransactionState state) {
    switch (state) {
        case kEmpty: return "Empty";
        case kOngoing: return "Ongoing";
        case kPrepareCommit: return "PrepareCommit";
        case kPrepareAbort: return "PrepareAbort";
        case kCompleteCommit: return "CompleteCommit";
        case kCompleteAbort: return "CompleteAbort";
        case kDead: return "Dead";
        case kPrepareEpochFence: return "PrepareEpochFence";
    }
    return "?";
}

std::optional<TransactionState> state_of_name(std::string_view name) {
    const auto found = std::ranges::find_if(
        kAllStates, [&](TransactionState state) { return to_string(state) == name; });
    return found == kAllStates.end() ? std::nullopt : std::optional(*found);
}

std::optional<TransactionState> state_of_number(std::int8_t number) {
    const auto found = std::ranges::find(kAllStates, static_cast<TransactionState>(number));
    return found == kAllStates.end() ? std::nullopt : std::optional(*found);
}

bool is_legal(TransactionState from, TransactionState to) {
    switch (to) {
        case kEmpty:
        case kDead: return is_idle(from);
        case kOngoing: return from == kOngoing || is_idle(from);
        case kPrepareCommit:
        case kPrepareEpochFence: return from == kOngoing;
        // Without a transaction: EndTxn from version 5 on increments the epoch.
        case kPrepareAbort: return from == kOngoing || from == kPrepareEpochFence || is_idle(from);
        case kCompleteCommit: return from == kPrepareCommit;
        case kCompleteAbort: return from == kPrepareAbort;
    }
    return false;
}

coordinator::CoordinatorRecord record_of(const std::string& transactional_id,
                                         const TransactionMetadata& metadata,
                                         TransactionVersion version) {
    wire::TransactionLogValue value;
    value.producer_id = metadata.producer_id.value();
    value.producer_epoch = number_of(metadata.producer_epoch);
    value.transaction_timeout_ms = metadata.timeout_ms;
    value.transaction_status = static_cast<std::int8_t>(metadata.state);
    value.transaction_partitions.reset();
    if (metadata.state != TransactionState::kEmpty) {
        value.transaction_partitions = by_topic(metadata.partitions);
    }
    value.transaction_last_update_timestamp_ms = metadata.updated_at_ms;
    value.transaction_start_timestamp_ms = metadata.started_at_ms.value_or(-1);
    const bool is_flexible = version != TransactionVersion::k0;
    if (is_flexible) {
        value.previous_producer_id = number_of(metadata.previous_producer_id);
        value.next_producer_id = number_of(metadata.next_producer_id);
        value.client_transaction_version = static_cast<std::int16_t>(metadata.client_version);
    }
    return coordinator::make_record(wire::TransactionLogKey{transactional_id}, value,
                                    is_flexible ? std::int16_t{1} : std::int16_t{0});
}

std::optional<TransactionMetadata> metadata_of(const wire::Bytes& bytes) {
    const auto value = coordinator::decode_value<wire::TransactionLogValue>(bytes);
    const auto state = value ? state_of_number(value->transaction_status) : std::nullopt;
    if (!state) return std::nullopt;
    TransactionMetadata metadata{
        .state = *state,
        .producer_id = ProducerId(value->producer_id),
        .producer_epoch = id_of<ProducerEpoch>(value->producer_epoch),
        .previous_producer_id = id_of<ProducerId>(value->previous_producer_id),
        .next_producer_id = id_of<ProducerId>(value->next_producer_id),
        .timeout_ms = value->transaction_timeout_ms,
        .updated_at_ms = value->transaction_last_update_timestamp_ms,
        .client_version = static_cast<TransactionVersion>(value->client_transaction_version)};
    if (value->transaction_start_timestamp_ms >= 0) {
        metadata.started_at_ms = value->transaction_start_timestamp_ms;
    }
    for (const auto& topic : value->transaction_partitions.value_or(Partitions())) {
        for (const std::int32_t partition : topic.partition_ids) {
            metadata.partitions.insert({topic.topic, partition});
        }
    }
    return metadata;
}

sim::Result<TransactionMetadata, wire::ErrorCode> started(const TransactionMetadata& from,
                                                          const ProducerStart& start,
                                                          std::int64_t now_ms) {
    const std::optional<ProducerEpoch> current = from.producer_epoch;
    if (current && is_exhausted(*current))
        return sim::Failure(wire::ErrorCode::kUnknownServerError);
    TransactionMetadata metadata = emptied(from, start, now_ms);
    const bool is_next = !start.expected || !current || start.expected == current;
    if (is_next) {
        metadata.producer_epoch = current ? next(*current) : start.first_epoch;
        metadata.last_producer_epoch = start.expected ? current : std::nullopt;
        return metadata;
    }
    if (start.expected != from.last_producer_epoch) {
        return sim::Failure(wire::ErrorCode::kProducerFenced);
    }
    return metadata;
}

TransactionMetadata started_with(ProducerId id, const TransactionMetadata& from,
                                 const ProducerStart& start, std::int64_t now_ms) {
    TransactionMetadata metadata = emptied(from, start, now_ms);
    metadata.producer_id = id;
    metadata.producer_epoch = ProducerEpoch(0);
    metadata.last_producer_epoch = start.expected ? from.producer_epoch : std::nullopt;
    return metadata;
}

TransactionMetadata with_partitions(const std::set<TopicPartition>& added,
                                    const TransactionMetadata& from, TransactionVersion client,
                                    std::int64_t now_ms) {
    TransactionMetadata metadata = moved(from, TransactionState::kOngoing, now_ms);
    metadata.partitions.insert(added.begin(), added.end());
    if (from.state != TransactionState::kOngoing) metadata.started_at_ms = now_ms;
    metadata.client_version = client;
    return metadata;
}

TransactionMetadata prepared(const Ending& ending, const TransactionMetadata& from,
                             std::int64_t now_ms) {
    const auto to =
        ending.commit ? TransactionState::kPrepareCommit : TransactionState::kPrepareAbort;
    TransactionMetadata metadata = moved(from, to, now_ms);
    // An abort without a transaction needs a start time, too.
    if (from.state != TransactionState::kOngoing) metadata.started_at_ms = now_ms;
    metadata.client_version = ending.version;
    metadata.next_producer_id = ending.next_producer_id;
    if (has_epoch_per_transaction(ending.version)) {
        metadata.producer_epoch = next(*from.producer_epoch);
        metadata.last_producer_epoch = from.producer_epoch;
    }
    return metadata;
}

TransactionMetadata completed(const TransactionMetadata& from, std::int64_t now_ms) {
    const auto to = from.state == TransactionState::kPrepareCommit
                        ? TransactionState::kCompleteCommit
                        : TransactionState::kCompleteAbort;
    TransactionMetadata metadata = moved(from, to, now_ms);
    const ProducerIdentity producer = from.producer_afterwards();
    metadata.producer_id = producer.id;
    metadata.producer_epoch = producer.epoch;
    metadata.next_producer_id.reset();
    metadata.partitions.clear();
    return metadata;
}

}  // namespace assize::model::transaction
