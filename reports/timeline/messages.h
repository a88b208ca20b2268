#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reports/timeline/cause_rules.h"
#include "reports/trace/event_log.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// A request or a response, reconstructed from the event log.
struct Message {
    /// The id of the network frame that carried the message. A ZooKeeper message has no frame id in
    /// the trace, so it gets a synthetic, unique id.
    std::uint64_t id;
    std::size_t sent;  // The index of the event that sent the message.
    /// The index of the receive event. Empty if the message never arrived.
    std::optional<std::size_t> received = {};
    /// The names of the sending and the receiving process. `to` is empty if it is unknown.
    std::string_view from;
    std::string_view to;
    std::string_view api;
    bool is_request;
    std::string_view error = {};  // The first error in a response, if any.
};

/// An index of all messages in a log, which can find the message that caused an event.
/// Requires: the log is complete. The log and the describer outlive this object.
class Messages {
public:
    Messages(const EventLog& log, const Describer& describer);

    /// Returns all messages, in the order in which they were sent.
    const std::vector<Message>& all() const { return messages_; }
    /// Returns the message with this frame id, or null if the log does not contain the message.
    const Message* find(std::uint64_t frame) const;

    /// Returns the message that caused an event, or null if no message did. The table in
    /// cause_rules.cpp says which API causes each kind of event. The cause is the last message of
    /// that API that the event's process received. As an exception, the Produce request that caused
    /// an append is found by the batch's checksum.
    const Message* cause_of(std::size_t index) const;
    /// Returns true if a fault delayed the message, or held it back until the fault ended.
    bool was_delayed(const Message& message) const { return delayed_.contains(message.id); }
    /// Returns true if a network rule delayed, held, dropped or corrupted the message.
    bool was_affected(const Message& message) const { return affected_.contains(message.id); }
    /// is_by_leader() returns true if the event is about a replica's log, and the replica was the
    /// leader at that time. is_by_follower() does the same for a follower.
    bool is_by_leader(std::size_t index) const;
    bool is_by_follower(std::size_t index) const;
    /// Returns true if a process was down at the time of the event, or died right after it.
    bool is_down(std::string_view process, std::size_t index) const;

private:
    /// A history of leaders. Each entry has the event index at which the leader became known.
    using Leaders = std::vector<std::pair<std::size_t, std::string_view>>;
    /// Identifies a sender by process name or by transactional id. If both are empty, any sender
    /// matches.
    struct Sender {
        std::string_view process = {};
        std::string_view transactional_id = {};
    };

    void learn_sent(std::size_t index);
    void learn_received(std::size_t index);
    void learn_fault(std::size_t index);
    void learn_batch(std::size_t index);
    void learn_znode_message(std::size_t sent, std::size_t received);
    void learn_leader(std::size_t index);
    bool is_leader_now(std::size_t index) const;
    std::string_view leader_for(std::size_t index) const;
    const Message* cause_by(const CauseRule& rule, std::size_t index) const;
    std::optional<Sender> sender_by(const CauseRule& rule, std::size_t index) const;
    std::optional<std::size_t> follower_update_before(std::size_t index) const;
    const Message* produce_request_of(std::size_t append) const;
    const Message* produce_request_after(std::size_t index, std::string_view to) const;
    const Message* last_received(std::size_t index, std::string_view api, bool is_request,
                                 const Sender& from) const;
    bool is_from(const Message& message, const Sender& sender) const;

    const EventLog& log_;
    const Describer& describer_;
    std::vector<Message> messages_;
    std::map<std::uint64_t, std::size_t> by_id_;  // Maps a frame id to an index into `messages_`.
    /// The messages that each process sent, in order.
    std::map<std::uint32_t, std::vector<std::size_t>> sent_;
    /// The messages that each process received, in order.
    std::map<std::uint32_t, std::vector<std::size_t>> taken_;
    /// The indexes of the events that sent each batch, keyed by the batch's checksum.
    std::map<std::int64_t, std::vector<std::size_t>> batches_;
    std::set<std::uint64_t> delayed_;
    std::set<std::uint64_t> affected_;
    /// The indexes of the events that started or ended each process.
    std::map<std::string, std::vector<std::size_t>, std::less<>> starts_and_deaths_;
    /// The ZooKeeper writes and watch notifications that arrived, keyed by the index of the event
    /// that they caused.
    std::map<std::size_t, Message> znode_messages_;
    Leaders controllers_;
    /// The history of each partition's leaders as each process sees it, keyed by (process,
    /// partition). The key ("", partition) holds the brokers that actually led the partition.
    std::map<std::pair<std::string, std::string>, Leaders> leaders_;
};

}  // namespace assize::reports
