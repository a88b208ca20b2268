#pragma once

#include <cstdint>
#include <string_view>
#include <tuple>

#include "sim/enum_names.h"
#include "sim/fact.h"

namespace assize::model {

// Facts about transactions, emitted by producers. Subjects: as in transaction.h. `producer_id` and
// `producer_epoch` are those that the producer knows.

struct ProducerIdObtained {
    static constexpr std::string_view kName = "producer_id_obtained";
    static constexpr std::string_view kMeaning = "a producer received a new producer id or epoch";
    std::string_view transactional_id;
    std::int64_t producer_id;
    std::int64_t producer_epoch;
    std::string_view reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("transactional_id", &ProducerIdObtained::transactional_id,
              "transactional.id; empty if only idempotent");
        field("producer_id", &ProducerIdObtained::producer_id, "producer id");
        field("producer_epoch", &ProducerIdObtained::producer_epoch, "producer epoch");
        field("reason", &ProducerIdObtained::reason, "reason for the change");
    }
};

struct TransactionBegan {
    static constexpr std::string_view kName = "transaction_began";
    static constexpr std::string_view kMeaning = "the application began a transaction";
    std::string_view transactional_id;
    std::int64_t transaction;
    std::int64_t producer_id;
    std::int64_t producer_epoch;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("transactional_id", &TransactionBegan::transactional_id, "transactional.id");
        field("transaction", &TransactionBegan::transaction,
              "number of the producer's transaction, from 1");
        field("producer_id", &TransactionBegan::producer_id, "producer id");
        field("producer_epoch", &TransactionBegan::producer_epoch, "producer epoch");
    }
};

struct TransactionOffsetSent {
    static constexpr std::string_view kName = "transaction_offset_sent";
    static constexpr std::string_view kMeaning =
        "the application sent an offset of a group to a transaction";
    std::string_view transactional_id;
    std::int64_t transaction;
    std::string_view group;
    std::string_view partition;
    std::int64_t offset;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("transactional_id", &TransactionOffsetSent::transactional_id, "transactional.id");
        field("transaction", &TransactionOffsetSent::transaction,
              "number of the producer's transaction, from 1");
        field("group", &TransactionOffsetSent::group, "group id");
        field("partition", &TransactionOffsetSent::partition, "topic-partition");
        field("offset", &TransactionOffsetSent::offset, "offset of the next record to read");
    }
};

struct TransactionEndBegan {
    static constexpr std::string_view kName = "transaction_end_began";
    static constexpr std::string_view kMeaning = "the application asked to end a transaction";
    std::string_view transactional_id;
    std::int64_t transaction;
    bool commit;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("transactional_id", &TransactionEndBegan::transactional_id, "transactional.id");
        field("transaction", &TransactionEndBegan::transaction,
              "number of the producer's transaction, from 1");
        field("commit", &TransactionEndBegan::commit, "true for a commit; false for an abort");
    }
};

/// The result of ending a transaction, as reported to the application.
enum class TransactionOutcome : std::uint8_t {
    kDone,     // Committed or aborted, as requested.
    kRefused,  // Definitely not committed.
    kUnknown,  // Timed out: may be committed or not.
};
ENUM_NAMES(TransactionOutcome);

struct TransactionEnded {
    static constexpr std::string_view kName = "transaction_ended";
    static constexpr std::string_view kMeaning =
        "a producer reported the result of ending a transaction";
    std::string_view transactional_id;
    std::int64_t transaction;
    bool commit;
    TransactionOutcome outcome;
    std::string_view error;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("transactional_id", &TransactionEnded::transactional_id, "transactional.id");
        field("transaction", &TransactionEnded::transaction,
              "number of the producer's transaction, from 1");
        field("commit", &TransactionEnded::commit, "true for a commit; false for an abort");
        field("outcome", &TransactionEnded::outcome, "done, refused, or unknown (timeout)");
        field("error", &TransactionEnded::error, "Kafka's name of the error; empty if done");
    }
};

struct ProducerFailed {
    static constexpr std::string_view kName = "producer_failed";
    static constexpr std::string_view kMeaning =
        "a producer failed: its transaction must be aborted, or the producer closed";
    std::string_view transactional_id;
    bool fatal;
    std::string_view error;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("transactional_id", &ProducerFailed::transactional_id,
              "transactional.id; empty if only idempotent");
        field("fatal", &ProducerFailed::fatal, "true if the producer must be closed");
        field("error", &ProducerFailed::error, "Kafka's name of the error");
    }
};

using TransactionClientFacts =
    std::tuple<ProducerIdObtained, TransactionBegan, TransactionOffsetSent, TransactionEndBegan,
               TransactionEnded, ProducerFailed>;

}  // namespace assize::model
