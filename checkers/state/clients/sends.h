#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/checker_assert.h"
#include "checkers/state/clients/crc_index.h"
#include "checkers/state/clients/entries.h"
#include "checkers/state/clients/names.h"
#include "checkers/state/clients/transactions.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers::state {

/// The sends of applications, their results, and the batches that carried them.
class Sends {
public:
    /// Requires: The arguments must outlive this object.
    Sends(const sim::Trace& trace, Names& partitions, Names& words,
          const Transactions& transactions)
        : trace_(trace), partitions_(partitions), words_(words), transactions_(transactions) {}

    // The handlers for SendInvoked and SendEnded also accept a single sim::Event that stands for
    // several consecutive events (a "run" of events). is_run_of_sends() must be true for that
    // event.

    void on(const model::SendInvoked& payload, const sim::Event& event);
    void on(const model::SendEnded& payload, const sim::Event& event);
    void on(const model::ProducerBatchSent& payload, const sim::Event& event);
    void on(const model::ProducerBatchAcknowledged& payload, const sim::Event& event);
    void on(const model::ProducerBatchRetried& payload, const sim::Event& event);
    void on(const model::ProducerBatchFailed& payload, const sim::Event& event);
    void on(const model::ProducerBatchSplit& payload, const sim::Event& event);

    /// Notes that a leader wrote a batch. Returns the sent batch with that checksum and size, or
    /// kNoNumber if no producer sent such a batch to that partition.
    std::uint32_t note_append(std::uint32_t partition, std::int64_t base, std::uint32_t crc,
                              std::uint32_t records);
    /// Returns the partition of a send. The record may have been written to several topics with the
    /// same name. In this case, the newest topic that has the record at `offset` is chosen. If no
    /// topic has it at `offset`, the newest of these topics is chosen.
    std::uint32_t partition_at(const Send& send, std::int64_t offset) const;

    std::uint32_t producers() const { return names_.size(); }
    const std::string& producer_name(std::uint32_t producer) const { return names_[producer]; }
    /// Returns the number of a producer, or kNoNumber if it has sent nothing.
    std::uint32_t find_producer(std::string_view name) const { return names_.find(name); }
    /// Returns a producer's sends, indexed by number. Unused numbers have blank entries.
    const PackedVector<Send>& of(std::uint32_t producer) const {
        CHECKER_ASSERT(producer < producers_.size(), "a send has a known producer");
        return producers_[producer].sends;
    }
    Send at(SendRef send) const { return of(send.producer)[send.number]; }
    /// Calls visit(send) for all sends of all producers. This includes the blank entries for send
    /// numbers that a producer did not use.
    template <class Visit>
    void for_each(Visit visit) const {
        for (std::uint32_t producer = 0; producer < producers(); ++producer) {
            for (SendRef send{producer, 0}; send.number < of(producer).size(); ++send.number)
                visit(send);
        }
    }
    /// Returns the send that has this value, or an unknown SendRef if the value has not been sent
    /// yet.
    SendRef find(std::string_view value) const;

    /// Returns the sends with a null value, and the times at which they began.
    const std::map<SendRef, sim::Instant>& tombstones() const { return tombstones_; }

    /// Returns one entry for each batch, even if it was sent in several producer epochs.
    const std::vector<SentBatch>& batches() const { return batches_; }
    /// Returns null for a record that was never sent.
    const SentBatch* batch_of(SendRef send) const {
        return at(send).batch == kNoNumber ? nullptr : &batches_[at(send).batch];
    }
    /// Returns the last sign that a real producer was trying to write a record that it never got
    /// acknowledged. No request shows when it gives up, so the send itself ends with its process.
    sim::EventId last_failure_of(const Send& send) const {
        const bool has_failed =
            send.batch != kNoNumber && batches_[send.batch].last_failure != kNoEvent;
        return has_failed ? batches_[send.batch].last_failure : send.ended;
    }
    const std::vector<OutOfOrder>& out_of_order() const { return out_of_order_; }
    /// Calls visit(index in the batch, number of the send) for each known send in the batch.
    template <class Visit>
    void for_each_send_in(const SentBatch& batch, Visit visit) const {
        std::uint32_t index = 0;
        for (std::uint32_t i = 0; i < batch.run_count; ++i) {
            const SendRun run = runs_[batch.first_run + i];
            for (std::uint32_t number = run.begin; number < run.end; ++number) {
                visit(index++, number);
            }
        }
    }
    /// Returns true if the send of every record in the batch is known.
    bool is_itemised(const SentBatch& batch) const;

private:
    /// One incarnation of a producer. Batch numbers restart in each incarnation.
    struct Incarnation {
        std::uint32_t incarnation;
        /// Maps the producer's batch number to an index into `batches_`, or to kNoNumber if that
        /// batch was not sent.
        std::vector<std::uint32_t> batches = {};
    };
    /// A place at which a leader wrote a batch.
    struct Append {
        std::uint32_t partition;
        std::uint32_t before;  // The previous append of the same batch, or kNoNumber.
        std::int64_t base;
    };
    struct Producer {
        /// The producer's sends to all partitions. The sends to one partition may be far apart, so
        /// the vector keeps 8 times the usual number of blocks unpacked.
        PackedVector<Send> sends = PackedVector<Send>(8);
        std::vector<Incarnation> incarnations = {};
    };

    std::uint32_t producer(std::string_view name);
    /// Calls edit(send, index) for `count` consecutive sends, starting at `first`. The index starts
    /// at 0. Missing sends are added.
    template <class Edit>
    void update_run(SendRef first, std::int64_t count, Edit edit);
    /// Returns the send that a value refers to, and adds its producer if the producer is new.
    /// Returns an unknown SendRef if the value is malformed.
    SendRef slot(std::string_view value);
    Incarnation* incarnation_of(const sim::Event& event, std::uint32_t& producer);
    SentBatch* batch_of(const sim::Event& event, std::uint64_t number);
    SentBatch& new_batch(const model::ProducerBatchSent& payload, const sim::Event& event,
                         std::uint32_t producer);

    const sim::Trace& trace_;
    Names& partitions_;
    Names& words_;
    const Transactions& transactions_;
    Names names_;
    std::vector<Producer> producers_;
    std::vector<SentBatch> batches_;
    std::vector<SendRun> runs_;
    std::vector<Append> appends_;
    std::vector<OutOfOrder> out_of_order_;
    std::map<SendRef, sim::Instant> tombstones_;
    CrcIndex by_crc_;  // By the checksum of the first attempt.
    /// The batches that were resent in a new producer epoch, by partition and new checksum.
    std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t> renumbered_;
};

}  // namespace assize::checkers::state
