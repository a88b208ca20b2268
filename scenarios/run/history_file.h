#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "model/facts.h"
#include "sim/trace.h"

namespace assize::scenarios {

/// The history of a run in Jepsen's format: requests of client applications and their results, as
/// op maps (docs/reports.md).
///
/// A Jepsen process runs one operation at a time, but a producer has many concurrent sends. So each
/// send has a process, which the producer reuses once its outcome is known. Each incarnation of a
/// consumer is a process. All records that a consumer returns at the same time form one poll. The
/// assignment of a group's member is an `assign` operation with the group and generation. Commits
/// of offsets have these, too, and processes of their own like sends. A send in a transaction
/// succeeds if the transaction is committed, and fails if it is aborted.
/// Memory: about 200 bytes per operation.
class HistoryRecorder final : public sim::TraceSubscriber {
public:
    /// Subscribes to the trace. Requires: `trace` outlives this object.
    explicit HistoryRecorder(sim::Trace& trace);
    ~HistoryRecorder() override;
    HistoryRecorder(const HistoryRecorder&) = delete;
    HistoryRecorder& operator=(const HistoryRecorder&) = delete;

    void on_event(const sim::Event& event) override;

    /// Returns one op map per line. Omits polls that returned no records.
    std::string to_json_lines() const;

private:
    enum class Type : std::uint8_t { kInvoke, kOk, kFail, kInfo };
    enum class Kind : std::uint8_t { kSend, kPoll, kAssign, kCommit, kNemesis };
    struct Operation {
        sim::Instant at;
        std::int64_t process;
        Type type;
        Kind kind;
        std::size_t what;  // Index in sends_, polls_, assigns_, commits_ or nemeses_.
    };
    struct Send {
        std::string producer;
        std::string topic;
        std::string key;  // "orders-0"; empty if not known yet.
        std::string value;
        std::optional<std::int64_t> offset = std::nullopt;
        std::int64_t process;
        std::optional<std::int64_t> transaction = std::nullopt;
    };
    struct Message {
        std::int64_t offset;
        std::string value;
    };
    struct Poll {
        std::map<std::string, std::vector<Message>> messages = {};  // By key.
        bool ended = false;
    };
    /// The group and generation of a consumer; the group is empty if it is in none.
    struct Membership {
        std::string group = {};
        std::int32_t generation = -1;
    };
    struct Assign {
        std::vector<std::string> keys;
        Membership membership = {};
    };
    struct Commit {
        std::string key;
        std::int64_t offset;
        Membership membership;
        std::string consumer;
        std::int64_t process;
    };
    struct Nemesis {
        std::string f;
        std::string value;
    };
    /// One incarnation of a consumer.
    struct Reader {
        std::int64_t process;
        std::optional<std::size_t> poll = std::nullopt;    // In progress, or just ended.
        std::optional<std::size_t> assign = std::nullopt;  // Just completed.
        sim::Instant at = sim::Instant::origin();          // Time of that operation.
        std::set<std::string> owned = {};                  // Assigned by its group.
    };
    using Incarnation = std::pair<std::string, std::uint32_t>;

    void on(const sim::Event& event, const model::SendInvoked& fact);
    void on(const sim::Event& event, const model::SendEnded& fact);
    void on(const sim::Event& event, const model::TransactionBegan& fact);
    void on(const sim::Event& event, const model::TransactionEnded& fact);
    void on(const sim::Event& event, const model::ReaderAssigned& fact);
    void on(const sim::Event& event, const model::RecordDelivered& fact);
    void on(const sim::Event& event, const model::PartitionAssigned& fact);
    void on(const sim::Event& event, const model::PartitionRevoked& fact);
    void on(const sim::Event& event, const model::ConsumerPositionSet& fact);
    void on(const sim::Event& event, const model::OffsetCommitBegan& fact);
    void on(const sim::Event& event, const model::OffsetCommitEnded& fact);
    void assign_owned(const sim::Event& event, Reader& reader, Membership membership);
    void on_fault(const sim::Event& event, std::string f, std::string value);
    void end_send(const sim::Event& event, std::size_t send, Type type);
    std::string name_of(const sim::Event& event) const;
    Reader& reader_of(const sim::Event& event);
    void begin_poll(const sim::Event& event, Reader& reader);
    std::int64_t take_process(const std::string& producer);

    /// Returns the process of the first incarnation of a consumer, if it has read.
    std::optional<std::int64_t> process_of(std::string_view consumer) const;
    /// Returns the fields that only operations of group members have.
    std::string membership_of(const Operation& operation) const;
    std::string value_of(const Operation& operation) const;
    std::string value_of(const Send& send, bool with_offset) const;
    std::string value_of(const Poll& poll, bool ended) const;

    sim::Trace& trace_;
    std::vector<Operation> operations_;
    std::vector<Send> sends_;
    std::vector<Poll> polls_;
    std::vector<Assign> assigns_;
    std::vector<Commit> commits_;
    std::vector<Nemesis> nemeses_;
    std::map<std::pair<std::string, std::int64_t>, std::size_t> open_sends_;
    /// Acknowledged sends of transactions that have not ended, by producer and transaction.
    std::map<std::pair<std::string, std::int64_t>, std::vector<std::size_t>> undecided_sends_;
    /// By consumer, commit number and partition.
    std::map<std::tuple<std::string, std::int64_t, std::string>, std::size_t> open_commits_;
    std::map<std::string, std::size_t, std::less<>> sends_by_value_;
    std::map<std::string, std::vector<std::int64_t>> free_processes_;  // By producer.
    std::map<Incarnation, Reader> readers_;
    std::int64_t next_process_ = 0;
};

}  // namespace assize::scenarios
