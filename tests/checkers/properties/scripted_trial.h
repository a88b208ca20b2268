#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tests/checkers/judged_history.h"

namespace assize::checkers {

/// A trial that is told by hand, event by event, to a CheckerSet: brokers 1 to 3, which are voters
/// of the quorum too, producers, consumers and a reader. It is about one partition, orders-0,
/// unless said otherwise. Records are numbered: record n is the nth send of producer-1,
/// "producer-1/n".
class ScriptedTrial : public JudgedHistory {
public:
    using Brokers = std::vector<std::int32_t>;

    /// One topic with acks=all, min.insync.replicas=2, and no unclean elections. No replicas have
    /// to be eligible outside of the ISR (`elr`).
    static RunConfig usual();

    explicit ScriptedTrial(RunConfig setup = usual(), CheckerSetOptions options = {});

    // --- What befalls hosts.

    /// The disk has that fault during a sync of orders-0.
    void fire_at_sync(std::string_view process, std::string_view effect = "lies");
    void jump_clock(std::string_view process, sim::Duration by);

    // --- The cluster.

    /// The next events are about that partition. Requires: no record was written yet.
    void use_partition(const char* partition) { partition_ = partition; }
    /// The next events are about another topic of the same name. begin() creates its logs.
    void use_topic(const char* topic_id);
    /// Three empty logs; broker 1 leads in epoch 0 with all in sync.
    void begin();
    struct State {
        std::optional<std::int32_t> leader = 1;
        std::int32_t leader_epoch = 0;
        Brokers isr = {1, 2, 3};
        Brokers elr = {};
        bool unclean = false;
        Brokers last_known_elr = {};
        Brokers replicas = {1, 2, 3};
        Brokers adding = {};
        Brokers removing = {};
    };
    /// A controller decides it, and a broker applies it.
    sim::EventId decide(State state, const char* partition = nullptr);
    /// The leader asks the controller for that ISR.
    void propose(std::int32_t leader, std::int32_t epoch, const Brokers& isr);
    sim::EventId lead(std::int32_t broker, std::int32_t epoch, Brokers isr = {1, 2, 3});
    /// The decision, and that it leads.
    sim::EventId elect(std::int32_t broker, std::int32_t epoch, Brokers isr = {1, 2, 3});
    sim::EventId append(std::int32_t broker, std::int64_t offset, std::int32_t epoch,
                        model::AppendedBy origin = model::AppendedBy::kClient);
    void copy(std::int32_t broker, std::int64_t offset, std::int32_t epoch);
    void high_watermark(std::int32_t leader, std::int64_t to);
    void flush(std::int32_t broker, std::int64_t to);
    sim::EventId truncate(std::int32_t broker, std::int64_t to);
    /// After a restart: its log ends there.
    sim::EventId load(std::int32_t broker, std::int64_t end);
    /// The broker loses power, and starts again without its records from that offset on.
    void lose_from(std::int32_t broker, std::int64_t offset);
    void delete_below(std::int64_t offset, model::LogStartReason reason) {
        move_log_start(0, offset, reason);
    }
    /// The broker removes one record from its log below `end`.
    void compact(std::int32_t broker, std::int64_t end);

    /// Bits flip in a response between two processes, and it is accepted.
    void damage_message(std::string_view sender, std::string_view receiver,
                        std::string_view api = "Fetch");

    /// Broker 1 coordinates a transaction of the id "pay" that has orders-0.
    void open_transaction();

    // --- Clients.

    void invoke(std::int64_t send, std::int8_t acks = -1, std::string_view producer = "producer-1");
    sim::EventId end_send(std::int64_t send, std::optional<std::int64_t> offset,
                          model::SendOutcome outcome = model::SendOutcome::kOk,
                          std::string_view error = "", std::string_view producer = "producer-1",
                          const char* partition = kPartition);
    /// Record n is sent, written at offset n by the leader and the others of `isr`, committed and
    /// acknowledged. Returns the acknowledgement.
    sim::EventId write(std::int64_t n, std::int32_t leader = 1, std::int32_t epoch = 0,
                       Brokers isr = {1, 2, 3});
    /// Record n is written at offset n by the leader alone, and acknowledged for acks=1.
    sim::EventId write_one(std::int64_t n, std::int32_t leader = 1, std::int32_t epoch = 0);
    void assign(std::string_view consumer, std::optional<std::int64_t> from = std::nullopt,
                const char* partition = kPartition);
    void deliver(std::string_view consumer, std::int64_t offset, std::string_view value,
                 const char* partition = kPartition);

    // --- The course of the trial.

    void fault(std::string action = "crash", std::string targets = "broker-1");
    void phase(model::Phase phase);
    /// The brokers and the partition that `lacks` names have not recovered.
    void healed(bool whole, std::string lacks = "");
    void awaited(bool caught_up);
    /// The reader gets record n at offset n, for each n of `records`, and ends.
    sim::EventId read(const std::vector<std::int64_t>& records, std::int64_t end,
                      std::int64_t from = 0, const char* partition = kPartition);
    void read_end(std::int64_t end, std::int64_t from = 0, const char* partition = kPartition);

    /// The answer about one property; ends the trial.
    PropertyVerdict about(Property property) { return verdict(property); }
    /// Returns caveats() for the loss of a record that was written in that epoch; -1 if that is
    /// unknown.
    std::string caveats_of_loss(std::int64_t offset, std::int32_t epoch = -1,
                                const char* partition = kPartition) const {
        return caveats(Anomaly::kLostWrite, {partition, Range::of(offset), Range::of(epoch)});
    }

    static std::string value_of(std::int64_t n) { return "producer-1/" + std::to_string(n); }

private:
    std::map<std::int32_t, std::int64_t> log_ends_;
    std::map<std::int32_t, std::int64_t> high_watermarks_;
    std::int64_t metadata_end_ = 0;
    std::int32_t partition_epoch_ = 0;
    std::optional<std::int32_t> leader_;  // As it was decided last.
};

}  // namespace assize::checkers
