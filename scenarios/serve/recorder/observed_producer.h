#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/run_config.h"
#include "model/facts/trial.h"
#include "scenarios/serve/recorder/observed_transactions.h"
#include "scenarios/serve/recorder/send_numbers.h"

namespace assize::scenarios::serve {

/// A real producer as its requests show it. Emits the facts that a simulated one and its
/// application would. A send begins with its first attempt, and ends with its acknowledgement.
class ObservedProducer {
public:
    struct Send {
        const ObservedBatch* batch =
            nullptr;  // Of its first attempt. Null: the number is reserved.
        sim::Instant at = sim::Instant::origin();
        std::optional<std::string> key = std::nullopt;
        std::int32_t value_bytes = 0;
        bool acknowledged = false;
        std::string_view error = {};  // Of the last failed attempt.
    };

    /// Requires: `names` outlives this object.
    ObservedProducer(sim::Incarnation incarnation, checkers::ProducerSetup setup,
                     RecordNames& names);

    /// Notes an attempt to send `bytes`, a valid batch with these records.
    /// Checkers tell batches apart by their checksums. So a batch without a producer id that
    /// equals one of other sends gets a number in its base sequence, which Kafka ignores.
    const ObservedBatch& on_sent(const model::TopicPartition& partition, model::BrokerId broker,
                                 std::span<std::byte> bytes,
                                 const std::vector<model::wire::Record>& records);
    void on_acknowledged(const ObservedBatch& batch, std::optional<model::Offset> base);
    /// Leaves the sends open: the producer may try again. Requires: `error` is a literal.
    void on_failed(const ObservedBatch& batch, std::string_view error);
    /// Called for an abort. librdkafka then gives the sequences of failed sends to new records.
    void on_abort();
    /// Ends the open sends with an unknown outcome.
    void finish();

    const sim::Incarnation& incarnation() const { return incarnation_; }
    const checkers::ProducerSetup& setup() const { return setup_; }
    const std::vector<Send>& sends() const { return sends_; }
    ObservedTransactions& transactions() { return transactions_; }
    const ObservedTransactions& transactions() const { return transactions_; }

private:
    ObservedBatch& store(ObservedBatch batch, std::span<std::byte> bytes);
    void invoke(std::int64_t number, const ObservedBatch& batch,
                const model::wire::RecordBatchView& view, const model::wire::Record& record);
    void end(std::int64_t number, std::optional<std::int64_t> offset);
    template <class Fact>
    void emit(const Fact& fact, const ObservedBatch& batch) const;
    Send& send_at(std::int64_t number);
    std::int8_t acks() const { return static_cast<std::int8_t>(setup_.acks); }

    sim::Incarnation incarnation_;
    checkers::ProducerSetup setup_;
    sim::NameId name_;
    RecordNames& names_;
    SendNumbers numbers_;
    ObservedTransactions transactions_;
    std::vector<Send> sends_;  // By number.
    std::uint64_t batches_ = 0;
    std::int32_t marks_ = 0;  // Numbers that were put into equal batches.
};

}  // namespace assize::scenarios::serve
