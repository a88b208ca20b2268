#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/run_config.h"
#include "model/events/trial.h"
#include "model/wire/record_batch_view.h"
#include "scenarios/serve/recorder/buffer_times.h"
#include "scenarios/serve/recorder/record_names.h"
#include "scenarios/serve/recorder/send_numbers.h"
#include "sim/process.h"

namespace assize::scenarios::serve {

/// Tracks the transactions of one real producer. A transaction starts with its first record, and
/// ends with a successful EndTxn. After an error, its outcome stays unknown.
///
/// With KIP-890, the Produce request itself opens the transaction. Suppose that all batches of a
/// transaction fail. The client can then abort without sending any request, and start a second
/// transaction in the same producer epoch. We cannot see this abort, so both transactions get the
/// same number. The sends of the first transaction are called "abandoned", unless the client sends
/// them again.
class ObservedTransactions {
public:
    ObservedTransactions(sim::Incarnation incarnation, std::string id)
        : incarnation_(incarnation), id_(std::move(id)) {}

    /// Returns the number of the transaction that a new record belongs to. Numbers start at 1.
    std::int64_t join(const model::wire::ProducerStamp& stamp);

    /// Called for each attempt to send a batch, but only for Produce versions in which the request
    /// itself opens the transaction (KIP-890).
    void on_attempt(const ObservedBatch& batch);
    /// One of these methods is called with the result of each attempt. A lost response counts as a
    /// failure.
    void on_acknowledged(const ObservedBatch& batch);
    void on_failed(const ObservedBatch& batch);
    /// Removes and returns the failed sends that the client did not retry in the transaction of
    /// `epoch` (see "abandoned" in the class comment). The result is keyed by send number.
    std::map<std::int64_t, const ObservedBatch*> take_abandoned(std::int64_t epoch);

    /// An EndTxn request.
    struct Ending {
        std::int64_t epoch;
        bool commits;
        std::int64_t transaction = 0;
    };
    /// Called for an EndTxn request. Returns `ending` with its `transaction` filled in, or
    /// std::nullopt if no transaction with records is open in the request's epoch.
    std::optional<Ending> begin_to_end(Ending ending);
    void on_ended(const Ending& ending);

    std::int64_t count() const { return count_; }

private:
    struct Open {
        std::int64_t number;
        bool is_ending = false;
        /// True once a batch of this transaction was acknowledged. From then on, the client cannot
        /// abort the transaction without sending an EndTxn request.
        bool has_acknowledged = false;
        // The attempts that are in flight before the first acknowledgement.
        std::vector<const ObservedBatch*> in_flight = {};
        /// The batches whose attempt failed while other batches were still in flight.
        std::vector<const ObservedBatch*> failed = {};
        /// The failed sends that the client has not retried, keyed by send number.
        std::map<std::int64_t, const ObservedBatch*> abandoned = {};
    };
    Open* transaction_of(const ObservedBatch& batch);
    template <class Payload>
    void emit(const Payload& event, std::int64_t epoch) const;

    sim::Incarnation incarnation_;
    std::string id_;
    /// The open transactions, keyed by epoch. There can be several, because a fenced producer may
    /// still be active.
    std::map<std::int64_t, Open> open_;
    std::int64_t count_ = 0;
};

/// Whether each ObservedProducer keeps a list of all its sends. standalone_plan() needs these
/// lists.
enum class SendList : std::uint8_t {
    kNone,
    kKept,
    /// The lists are kept until the session has more than kListedSendsOfLiveSession sends.
    kWhileShort,
};
inline constexpr std::int64_t kListedSendsOfLiveSession = 200'000;

/// A real producer, reconstructed from its requests. It emits the same events as a simulated
/// producer and its application would emit. A send starts with its first attempt, and ends with its
/// acknowledgement. The events for consecutive sends of a batch are emitted together as one
/// sim::EventRun.
class ObservedProducer {
public:
    /// A group of sends that started together.
    struct Sends {
        const ObservedBatch* batch;  // The batch in which these records were first sent.
        sim::Instant at;
        std::vector<std::int32_t> value_bytes;         // See SentRecords::value_bytes.
        std::vector<std::optional<std::string>> keys;  // See SentRecords::keys.
    };

    /// Requires: `names` outlives this object.
    ObservedProducer(sim::Incarnation incarnation, checkers::ProducerSetup setup,
                     RecordNames& names, SendList list);

    /// Records an attempt to send `bytes`, which is a valid batch that contains `records`.
    ///
    /// This method may modify `bytes`. The checkers identify batches by their checksums, but two
    /// different batches without a producer id can have identical bytes. In that case, this method
    /// writes a unique number into the base sequence of the later batch. Kafka ignores that field
    /// if there is no producer id. `copy` is the sender's RequestOrigin::copy.
    const ObservedBatch& on_sent(const model::TopicPartition& partition, model::BrokerId broker,
                                 std::span<std::byte> bytes, const SentRecords& records,
                                 std::int32_t copy);
    void on_acknowledged(const ObservedBatch& batch, std::optional<model::Offset> base);
    /// Records a failed attempt. The sends stay open, because the producer may retry.
    /// Requires: `error` is a string literal.
    void on_failed(const ObservedBatch& batch, std::string_view error);
    /// Called when the producer aborts a transaction. Forgets the sequence numbers of failed sends,
    /// because librdkafka reuses these numbers for new records after an abort.
    void on_abort();
    /// Called before a commit. Ends the abandoned sends (see ObservedTransactions) with an unknown
    /// outcome. This tells the checkers that the commit does not have to include these sends.
    void on_commit(std::int64_t epoch);
    /// Emits an unknown outcome for each send that has not ended yet. With `copy`, this concerns
    /// only the sends of that program, which has ended. Returns true if there were any.
    bool finish(std::optional<std::int32_t> copy = std::nullopt);
    void drop_send_list() {
        list_ = SendList::kNone;
        sends_ = std::vector<Sends>();
    }

    const sim::Incarnation& incarnation() const { return incarnation_; }
    const checkers::ProducerSetup& setup() const { return setup_; }
    /// Returns the sends in time order. The list is empty with SendList::kNone.
    const std::vector<Sends>& sends() const { return sends_; }
    std::int64_t acknowledged() const { return acknowledged_; }
    ObservedTransactions& transactions() { return transactions_; }
    const ObservedTransactions& transactions() const { return transactions_; }

private:
    ObservedBatch& store(ObservedBatch batch, std::span<std::byte> bytes);
    /// Selects the sends of a batch for which `is_wanted(number)` is true. Groups these sends into
    /// runs of consecutive numbers, and calls `visit` for each run. Long runs are split to fit into
    /// the trace.
    template <class Wanted, class Visit>
    static void for_each_run(const ObservedBatch& batch, Wanted is_wanted, Visit visit);
    /// Returns SendInvoked::buffered_ms for each record of a new batch, or nothing if all are 0.
    std::vector<std::int64_t> buffered_in(const ObservedBatch& batch,
                                          const model::wire::RecordBatchView& view);
    void invoke(SendRuns::Run run, const ObservedBatch& batch,
                const model::wire::RecordBatchView& view, const SentRecords& records);
    void acknowledge(SendRuns::Run run, const std::string& partition,
                     std::optional<model::Offset> base);
    void end_as_unknown(const std::map<std::int64_t, const ObservedBatch*>& sends);
    bool is_open(std::int64_t number) const;
    sim::Subject subject_of(std::int64_t number) const {
        return {"send", name_, number, number + 1};
    }
    template <class Payload>
    void emit(const Payload& event, const ObservedBatch& batch) const;
    /// Returns the record value that events show for a send. The view is valid until the next call.
    std::string_view value_of(std::int64_t number);
    std::int8_t acks() const { return static_cast<std::int8_t>(setup_.acks); }

    sim::Incarnation incarnation_;
    checkers::ProducerSetup setup_;
    sim::NameId name_;
    RecordNames& names_;
    SendNumbers numbers_;
    BufferTimes buffer_times_;
    ObservedTransactions transactions_;
    SendList list_;
    std::vector<Sends> sends_;
    std::vector<const ObservedBatch*> batches_;
    /// Indexed by send number. An entry is false if the number is reserved for a record that has
    /// not been seen yet.
    std::vector<bool> is_invoked_;
    std::vector<bool> has_ended_;
    std::int64_t acknowledged_ = 0;
    /// The error of the last attempt of each send that has not ended, keyed by send number.
    std::map<std::int64_t, std::string_view> errors_;
    std::string value_;
    /// The number of batches that on_sent() has modified to give them distinct checksums.
    std::int32_t marks_ = 0;
};

}  // namespace assize::scenarios::serve
