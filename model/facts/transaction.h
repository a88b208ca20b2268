#pragma once

#include <cstdint>
#include <string_view>
#include <tuple>

#include "sim/fact.h"

namespace assize::model {

// Facts about transactions, emitted by brokers: by coordinators, by leaders of the partitions in a
// transaction, and by coordinators of groups with offsets in one. Subjects: the transaction (kind
// "transaction", name the transactional id, interval [producer epoch, producer epoch + 1)), and
// the records (kind "records", name "topic-partition") if offsets are known. `coordinator_epoch`
// is the leader epoch of the partition of __transaction_state, and for offsets that of
// __consumer_offsets.

struct TransactionCoordinatorLoaded {
    static constexpr std::string_view kName = "transaction_coordinator_loaded";
    static constexpr std::string_view kMeaning =
        "a broker became the coordinator of the transactions in a partition, and has loaded them";
    std::string_view partition;
    std::int32_t coordinator_epoch;
    std::int64_t end;
    std::int64_t transactions;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &TransactionCoordinatorLoaded::partition,
              "partition of __transaction_state");
        field("coordinator_epoch", &TransactionCoordinatorLoaded::coordinator_epoch,
              "leader epoch of the coordinator's partition");
        field("end", &TransactionCoordinatorLoaded::end, "log end up to which it was read");
        field("transactions", &TransactionCoordinatorLoaded::transactions,
              "number of transactional ids in it");
    }
};

struct TransactionCoordinatorUnloaded {
    static constexpr std::string_view kName = "transaction_coordinator_unloaded";
    static constexpr std::string_view kMeaning =
        "a broker is no longer the coordinator of the transactions in a partition";
    std::string_view partition;
    std::int32_t coordinator_epoch;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &TransactionCoordinatorUnloaded::partition,
              "partition of __transaction_state");
        field("coordinator_epoch", &TransactionCoordinatorUnloaded::coordinator_epoch,
              "leader epoch of the coordinator's partition");
    }
};

/// The values of TransactionStateChanged::reason that checkers and probes compare with.
inline constexpr char kEndedByProducerReason[] = "its producer ended it";
inline constexpr char kTransactionTimeoutReason[] = "it timed out";

struct TransactionStateChanged {
    static constexpr std::string_view kName = "transaction_state_changed";
    static constexpr std::string_view kMeaning = "a coordinator wrote a new state of a transaction";
    std::string_view transactional_id;
    std::int64_t producer_id;
    std::int64_t producer_epoch;
    std::int32_t coordinator_epoch;
    std::string_view from;
    std::string_view to;
    std::string_view partitions;
    std::int64_t timeout_ms;
    std::string_view reason;
    std::int64_t written_at;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("transactional_id", &TransactionStateChanged::transactional_id, "transactional.id");
        field("producer_id", &TransactionStateChanged::producer_id, "producer id after the change");
        field("producer_epoch", &TransactionStateChanged::producer_epoch,
              "producer epoch after the change");
        field("coordinator_epoch", &TransactionStateChanged::coordinator_epoch,
              "leader epoch of the coordinator's partition");
        field("from", &TransactionStateChanged::from,
              "Kafka's name of the old state; empty if the id is new");
        field("to", &TransactionStateChanged::to, "Kafka's name of the new state");
        field("partitions", &TransactionStateChanged::partitions,
              "topic-partitions of the transaction, separated by spaces");
        field("timeout_ms", &TransactionStateChanged::timeout_ms, "transaction.timeout.ms");
        field("reason", &TransactionStateChanged::reason, "reason for the change");
        field("written_at", &TransactionStateChanged::written_at,
              "offset of this record in __transaction_state");
    }
};

struct TransactionMarkersSent {
    static constexpr std::string_view kName = "transaction_markers_sent";
    static constexpr std::string_view kMeaning =
        "a coordinator sent the markers of a transaction to the leader of its partitions";
    std::string_view transactional_id;
    std::int64_t producer_id;
    std::int64_t producer_epoch;
    std::int32_t coordinator_epoch;
    bool commit;
    std::string_view partitions;
    std::int32_t broker;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("transactional_id", &TransactionMarkersSent::transactional_id, "transactional.id");
        field("producer_id", &TransactionMarkersSent::producer_id, "producer id");
        field("producer_epoch", &TransactionMarkersSent::producer_epoch,
              "producer epoch of the markers");
        field("coordinator_epoch", &TransactionMarkersSent::coordinator_epoch,
              "leader epoch of the coordinator's partition");
        field("commit", &TransactionMarkersSent::commit, "true for a commit; false for an abort");
        field("partitions", &TransactionMarkersSent::partitions,
              "topic-partitions separated by spaces");
        field("broker", &TransactionMarkersSent::broker, "the leader");
    }
};

struct TransactionVerified {
    static constexpr std::string_view kName = "transaction_verified";
    static constexpr std::string_view kMeaning =
        "a leader verified whether its partition is part of a transaction";
    std::string_view transactional_id;
    std::int64_t producer_id;
    std::int64_t producer_epoch;
    std::string_view partition;
    std::string_view error;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("transactional_id", &TransactionVerified::transactional_id, "transactional.id");
        field("producer_id", &TransactionVerified::producer_id, "producer id");
        field("producer_epoch", &TransactionVerified::producer_epoch, "producer epoch");
        field("partition", &TransactionVerified::partition, "topic-partition");
        field("error", &TransactionVerified::error,
              "Kafka's name of the error; empty if it is part");
    }
};

struct OffsetPending {
    static constexpr std::string_view kName = "offset_pending";
    static constexpr std::string_view kMeaning =
        "a coordinator wrote an offset of a group that is pending in a transaction";
    std::string_view group;
    std::string_view partition;
    std::int64_t offset;
    std::string_view member;
    std::int32_t generation;
    std::int64_t producer_id;
    std::int64_t producer_epoch;
    std::int32_t coordinator_epoch;
    std::int64_t written_at;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &OffsetPending::group, "group id");
        field("partition", &OffsetPending::partition, "topic-partition");
        field("offset", &OffsetPending::offset, "offset of the next record to read");
        field("member", &OffsetPending::member, "id of the member that commits; empty if none");
        field("generation", &OffsetPending::generation, "generation in the request; -1 if none");
        field("producer_id", &OffsetPending::producer_id, "producer id");
        field("producer_epoch", &OffsetPending::producer_epoch, "producer epoch");
        field("coordinator_epoch", &OffsetPending::coordinator_epoch,
              "leader epoch of the coordinator's partition");
        field("written_at", &OffsetPending::written_at,
              "offset of this record in __consumer_offsets");
    }
};

struct PendingOffsetsDecided {
    static constexpr std::string_view kName = "pending_offsets_decided";
    static constexpr std::string_view kMeaning =
        "the pending offsets of a transaction were committed or dropped";
    std::string_view group;
    std::int64_t producer_id;
    std::int64_t producer_epoch;
    bool commit;
    std::int32_t coordinator_epoch;
    std::int64_t written_at;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &PendingOffsetsDecided::group, "group id");
        field("producer_id", &PendingOffsetsDecided::producer_id, "producer id");
        field("producer_epoch", &PendingOffsetsDecided::producer_epoch,
              "producer epoch of the marker");
        field("commit", &PendingOffsetsDecided::commit, "true for a commit; false for an abort");
        field("coordinator_epoch", &PendingOffsetsDecided::coordinator_epoch,
              "leader epoch of the coordinator's partition");
        field("written_at", &PendingOffsetsDecided::written_at,
              "offset of the marker in __consumer_offsets");
    }
};

using TransactionFacts = std::tuple<TransactionCoordinatorLoaded, TransactionCoordinatorUnloaded,
                                    TransactionStateChanged, TransactionMarkersSent,
                                    TransactionVerified, OffsetPending, PendingOffsetsDecided>;

}  // namespace assize::model
