#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "model/client/producer/record.h"
#include "model/types.h"
#include "sim/trace.h"

namespace assize::model {

/// The calls of clients and their results, and the checks that must hold with acks=all and without
/// unclean elections: an independent oracle that knows nothing about brokers.
///
/// It applies to topics whose records have unique values, and are neither compacted nor deleted,
/// and are read from their beginning.
class ClientHistory final : public sim::TraceSubscriber {
public:
    using SendId = std::size_t;

    // --- Events.

    /// Called before a producer sends. Requires: the value was never sent before.
    SendId on_send(const std::string& value, TopicPartition partition);
    /// Called with the result, also if the producer rejected the record.
    void on_result(SendId send, const client::SendResult& result);
    void on_read(const std::string& consumer, const TopicPartition& partition, Offset offset,
                 std::string_view value);
    /// Called when a client detects a violation.
    void on_complaint(std::string complaint) { violations_.push_back(std::move(complaint)); }
    /// Receives the facts of producers about completed and retried batches.
    void on_event(const sim::Event& event) override;

    /// Allows the loss of acknowledged records of the partition from that offset on: of records
    /// sent or read there, only their origin is checked.
    void note_legal_loss(const std::string& partition, Offset from);

    // --- Results.

    std::size_t sends() const { return sends_.size(); }
    std::size_t unresolved() const { return unresolved_; }
    std::size_t acknowledged() const { return acknowledged_; }
    /// Returns true if a consumer has read all acknowledged records.
    bool has_read_all(const std::string& consumer) const;
    /// Returns all violations so far, and those that are only certain at the end of the run.
    std::vector<std::string> judge() const;
    std::string summary() const;

private:
    enum class State : std::uint8_t { kUnresolved, kAcknowledged, kNotWritten, kMaybeWritten };
    struct Send {
        std::string value;
        TopicPartition partition;
        State state = State::kUnresolved;
        std::optional<Offset> offset = std::nullopt;  // When acknowledged.
        bool sent_again = false;                      // There was more than one attempt.
    };
    /// A producer's process, a partition and the number of the batch.
    using BatchKey = std::tuple<std::uint32_t, std::string, std::uint64_t>;
    using Reads = std::map<std::int64_t, std::string>;  // Values by offset.

    bool is_legally_lost(const TopicPartition& partition, std::int64_t offset) const;
    void settles(const sim::Event& event, std::string_view partition, std::uint64_t batch);
    void judge_consumer(const std::string& consumer, std::vector<std::string>& wrong) const;
    void judge_reads(const std::string& reader, const TopicPartition& partition, const Reads& reads,
                     std::vector<std::string>& wrong) const;
    void judge_agreement(std::vector<std::string>& wrong) const;

    std::vector<Send> sends_;
    std::map<std::string, SendId, std::less<>> send_of_value_;
    std::size_t unresolved_ = 0;
    std::size_t acknowledged_ = 0;
    std::map<TopicPartition, std::int64_t> acknowledged_up_to_;     // The greatest offset.
    std::map<std::string, std::map<TopicPartition, Reads>> reads_;  // By consumer.
    std::set<BatchKey> sent_again_;
    bool settling_was_sent_again_ = false;  // The batch that is being settled.
    std::vector<std::string> violations_;
    /// Reads that did not continue after the last one: position, and description.
    std::vector<std::tuple<TopicPartition, std::int64_t, std::string>> jumps_;
    std::map<std::string, std::int64_t> legally_lost_from_;  // By partition.
};

}  // namespace assize::model
