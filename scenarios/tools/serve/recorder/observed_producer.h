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
#include "model/facts/trial.h"
#include "model/wire/record_batch_view.h"
#include "scenarios/tools/serve/recorder/record_names.h"
#include "scenarios/tools/serve/recorder/send_numbers.h"
#include "sim/process.h"

namespace assize::scenarios::serve {

/// The transactions of one real producer. Each begins with its first record, and ends with a
/// successful EndTxn. After an error its outcome stays unknown.
///
/// Produce itself opens the transaction with KIP-890, so a client whose batches have all failed can
/// abort without any request, and begin the next transaction in the same epoch. The two then have
/// one number here, and the sends of the first one are called abandoned unless they are sent again.
class ObservedTransactions {
public:
    ObservedTransactions(sim::Incarnation incarnation, std::string id)
        : incarnation_(incarnation), id_(std::move(id)) {}

    /// Returns the number of the transaction that a new record belongs to, from 1.
    std::int64_t join(const model::wire::ProducerStamp& stamp);

    /// Called for each attempt in a Produce request of a version that opens transactions.
    void on_attempt(const ObservedBatch& batch);
    /// Called for the result of any attempt. A lost response counts as a failure.
    void on_acknowledged(const ObservedBatch& batch);
    void on_failed(const ObservedBatch& batch);
    /// Returns the abandoned sends of the transaction of an epoch, by number, and forgets them.
    std::map<std::int64_t, const ObservedBatch*> take_abandoned(std::int64_t epoch);

    /// An EndTxn request.
    struct Ending {
        std::int64_t epoch;
        bool commits;
        std::int64_t transaction = 0;
    };
    /// Returns `ending` with its transaction, or none if no record is waiting for it.
    std::optional<Ending> begin_to_end(Ending ending);
    void on_ended(const Ending& ending);

    std::int64_t count() const { return count_; }

private:
    struct Open {
        std::int64_t number;
        bool is_ending = false;
        bool has_acknowledged = false;  // From then on, an abort needs an EndTxn.
        // The attempts before that.
        std::vector<const ObservedBatch*> in_flight = {};
        std::vector<const ObservedBatch*> failed = {};  // While others were in flight.
        std::map<std::int64_t, const ObservedBatch*> abandoned = {};  // By the number of the send.
    };
    Open* transaction_of(const ObservedBatch& batch);
    template <class Fact>
    void emit(const Fact& fact, std::int64_t epoch) const;

    sim::Incarnation incarnation_;
    std::string id_;
    std::map<std::int64_t, Open> open_;  // By epoch: a fenced producer may still be at work.
    std::int64_t count_ = 0;
};

/// Whether producers keep an entry for each send, which a standalone plan needs.
enum class SendList : std::uint8_t {
    kNone,
    kKept,
    kWhileShort,  // Kept until the session has more than kListedSendsOfLiveSession.
};
inline constexpr std::int64_t kListedSendsOfLiveSession = 200'000;

/// A real producer as its requests show it. Emits the facts that a simulated one and its
/// application would. A send begins with its first attempt, and ends with its acknowledgement.
/// The facts about consecutive sends of a batch are runs (sim::EventRun).
class ObservedProducer {
public:
    /// Sends that began together.
    struct Sends {
        const ObservedBatch* batch;  // Of their first attempt.
        sim::Instant at;
        std::vector<std::int32_t> value_bytes;         // As in SentRecords.
        std::vector<std::optional<std::string>> keys;  // As in SentRecords.
    };

    /// Requires: `names` outlives this object.
    ObservedProducer(sim::Incarnation incarnation, checkers::ProducerSetup setup,
                     RecordNames& names, SendList list);

    /// Notes an attempt to send `bytes`, a valid batch with these records.
    /// Checkers tell batches apart by their checksums. So a batch without a producer id that
    /// equals one of other sends gets a number in its base sequence, which Kafka ignores.
    const ObservedBatch& on_sent(const model::TopicPartition& partition, model::BrokerId broker,
                                 std::span<std::byte> bytes, const SentRecords& records);
    void on_acknowledged(const ObservedBatch& batch, std::optional<model::Offset> base);
    /// Leaves the sends open: the producer may try again. Requires: `error` is a literal.
    void on_failed(const ObservedBatch& batch, std::string_view error);
    /// Called for an abort. librdkafka then gives the sequences of failed sends to new records.
    void on_abort();
    /// Called before a commit. Ends the abandoned sends (see ObservedTransactions) with an unknown
    /// outcome, which shows checkers that the commit need not include them.
    void on_commit(std::int64_t epoch);
    /// Ends the open sends with an unknown outcome.
    void finish();
    void drop_send_list() {
        list_ = SendList::kNone;
        sends_ = std::vector<Sends>();
    }

    const sim::Incarnation& incarnation() const { return incarnation_; }
    const checkers::ProducerSetup& setup() const { return setup_; }
    /// Returns the sends in order of time. Empty with SendList::kNone.
    const std::vector<Sends>& sends() const { return sends_; }
    std::int64_t acknowledged() const { return acknowledged_; }
    ObservedTransactions& transactions() { return transactions_; }
    const ObservedTransactions& transactions() const { return transactions_; }

private:
    ObservedBatch& store(ObservedBatch batch, std::span<std::byte> bytes);
    /// Calls visit(SendRuns::Run) for the sends of a batch that `is_wanted(number)`, in runs that
    /// are short enough for the trace.
    template <class Wanted, class Visit>
    static void for_each_run(const ObservedBatch& batch, Wanted is_wanted, Visit visit);
    void invoke(SendRuns::Run run, const ObservedBatch& batch,
                const model::wire::RecordBatchView& view, const SentRecords& records);
    void acknowledge(SendRuns::Run run, const std::string& partition,
                     std::optional<model::Offset> base);
    void end_as_unknown(const std::map<std::int64_t, const ObservedBatch*>& sends);
    bool is_open(std::int64_t number) const;
    sim::Subject subject_of(std::int64_t number) const {
        return {"send", name_, number, number + 1};
    }
    template <class Fact>
    void emit(const Fact& fact, const ObservedBatch& batch) const;
    /// Returns the value that facts have for a send. It is valid until the next call.
    std::string_view value_of(std::int64_t number);
    std::int8_t acks() const { return static_cast<std::int8_t>(setup_.acks); }

    sim::Incarnation incarnation_;
    checkers::ProducerSetup setup_;
    sim::NameId name_;
    RecordNames& names_;
    SendNumbers numbers_;
    ObservedTransactions transactions_;
    SendList list_;
    std::vector<Sends> sends_;
    std::vector<const ObservedBatch*> batches_;
    std::vector<bool> is_invoked_;  // By number. False: the number is reserved.
    std::vector<bool> has_ended_;
    std::int64_t acknowledged_ = 0;
    std::map<std::int64_t, std::string_view> errors_;  // Of the last attempts of open sends.
    std::string value_;
    std::int32_t marks_ = 0;  // Numbers that were put into equal batches.
};

}  // namespace assize::scenarios::serve
