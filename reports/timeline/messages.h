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

/// A request or a response, as the log has it.
struct Message {
    std::uint64_t id;                          // The frame's; with ZooKeeper any unique one.
    std::size_t sent;                          // Place in the log.
    std::optional<std::size_t> received = {};  // None: it never arrived.
    std::string_view from;                     // Processes; `to` is empty if unknown.
    std::string_view to;
    std::string_view api;
    bool is_request;
    std::string_view error = {};  // The first error of a response; empty if none.
};

/// All messages of a log, and the events that they led to.
/// Requires: the log is complete; log and describer outlive it.
class Messages {
public:
    Messages(const EventLog& log, const Describer& describer);

    /// Returns all messages, in the order in which they were sent.
    const std::vector<Message>& all() const { return messages_; }
    /// Returns the message in that frame; null if the log does not have it.
    const Message* find(std::uint64_t frame) const;

    /// Returns the message that led to an event; null if none did. It is the last message that its
    /// process had received of the API that leads to such events (cause_rules.h). The request of an
    /// appended batch is found by the checksum of the batch.
    const Message* cause_of(std::size_t index) const;
    /// Returns the first request of that API that the process of `index` sent to `to` (empty: to
    /// any process) shortly after it.
    const Message* sent_after(std::size_t index, std::string_view api, std::string_view to) const;
    /// Returns the delay by faults; none if there was none.
    std::optional<sim::Duration> delay_of(const Message& message) const;
    /// Returns true if a fault held it back as long as the fault lasted.
    bool was_held(const Message& message) const { return held_.contains(message.id); }

    /// Returns true if a rule of the network delayed, held, dropped or corrupted it.
    bool was_struck(const Message& message) const { return struck_.contains(message.id); }
    /// Returns the topic-partition that an event is about; empty if none.
    std::string partition_of(std::size_t index) const { return describer_.partition_of(index); }
    /// Return true if the leader of the partition, or a follower, stated the event about its log.
    bool is_by_leader(std::size_t index) const;
    bool is_by_follower(std::size_t index) const;
    /// Returns true if a process was down at the time of the event, or died right after it.
    bool is_down(std::string_view process, std::size_t index) const;

private:
    /// Leaders, each with the place in the log from which on it is known.
    using Leaders = std::vector<std::pair<std::size_t, std::string_view>>;
    /// The process that a message comes from, or its transactional id. Both empty: any process.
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
    const Message* last_received(std::size_t index, std::string_view api, bool is_request,
                                 const Sender& from) const;
    bool is_from(const Message& message, const Sender& sender) const;

    const EventLog& log_;
    const Describer& describer_;
    std::vector<Message> messages_;
    std::map<std::uint64_t, std::size_t> by_id_;              // By frame.
    std::map<std::uint32_t, std::vector<std::size_t>> sent_;  // By process, in order.
    std::map<std::uint32_t, std::vector<std::size_t>>
        taken_;  // Received messages, in the same way.
    std::map<std::int64_t, std::vector<std::size_t>> batches_;  // Places in the log, by checksum.
    std::map<std::uint64_t, std::int64_t> delays_;              // By frame, in ns.
    std::set<std::uint64_t> held_;
    std::set<std::uint64_t> struck_;
    std::map<std::string, std::vector<std::size_t>, std::less<>>
        starts_and_deaths_;  // Deaths and starts.
    /// Writes and watch events of ZooKeeper that arrived, by the event that they led to.
    std::map<std::size_t, Message> znode_messages_;
    Leaders controllers_;
    /// By the process that believes it (empty: the leader itself) and partition.
    std::map<std::pair<std::string, std::string>, Leaders> leaders_;
};

}  // namespace assize::reports
