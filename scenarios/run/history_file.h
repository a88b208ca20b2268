#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/facts.h"
#include "scenarios/os/scratch_file.h"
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
///
/// Later facts change earlier lines, so operations wait in a ScratchFile until the run has ended.
/// Memory: the open operations, the assignments and faults, and eight bytes for each send.
class HistoryRecorder final : public sim::TraceSubscriber {
public:
    /// Subscribes to the trace, and gives up after `sends_max` sends.
    /// Requires: `trace` outlives this object.
    explicit HistoryRecorder(sim::Trace& trace, std::size_t sends_max = SIZE_MAX);
    ~HistoryRecorder() override;
    HistoryRecorder(const HistoryRecorder&) = delete;
    HistoryRecorder& operator=(const HistoryRecorder&) = delete;

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event& run) override;

    /// Returns false if it has given up. A part of a history would show anomalies that are none.
    bool is_whole() const { return keys_of_sends_.size() <= sends_max_; }
    /// Passes each op map to `write` as a line. Omits polls that returned no records.
    /// Requires: is_whole(); no more facts follow.
    void write_lines(const std::function<void(std::string_view)>& write);

private:
    enum class Type : std::uint8_t { kInvoke, kOk, kFail, kInfo };
    enum class Kind : std::uint8_t { kSend, kPoll, kAssign, kCommit, kNemesis };
    /// An operation in spool_, where its text follows: the value of a send, or the JSON of the
    /// records of a poll or of the offset of a commit.
    struct Operation {
        sim::Instant at;
        std::int64_t process;
        Type type;
        Kind kind;
        std::size_t what = 0;  // Index in keys_of_sends_, polls_ended_, assigns_ or nemeses_.
        std::optional<std::int64_t> offset = std::nullopt;  // Of a send that succeeded.
        std::size_t count = 1;  // Of a run of sends, whose processes are in processes_of_sends_.
        std::size_t text_bytes = 0;
    };
    /// A send, or a run of them, whose indexes, values and offsets count up.
    struct Send {
        std::size_t index;  // In keys_of_sends_.
        std::string value;
        std::size_t count;
        std::optional<std::int64_t> transaction;
        std::optional<std::int64_t> offset = std::nullopt;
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
        std::string text;
        std::int64_t process;
    };
    /// The open operations of a client, in all its incarnations.
    struct Client {
        std::map<std::int64_t, Send> sends;  // By the number of the first.
        /// Acknowledged sends of transactions that have not ended, by transaction.
        std::map<std::int64_t, std::vector<Send>> undecided;
        std::map<std::pair<std::int64_t, std::string>, Commit> commits;  // By number, partition.
        std::vector<std::int64_t> free_processes;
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
    void add_assign(const sim::Event& event, Reader& reader, Assign assign);
    void on_fault(const sim::Event& event, std::string f, std::string value);
    /// Replaces the open run that has this send, if any, by its single sends.
    static void split_run(Client& client, std::int64_t send);
    void end_send(const sim::Event& event, Client& client, const Send& send, Type type);
    std::uint32_t index_of_key(std::string_view key);
    std::string_view name_of(const sim::Event& event) const;
    Client& client_of(const sim::Event& event);
    Reader& reader_of(const sim::Event& event);
    void begin_poll(const sim::Event& event, Reader& reader);
    std::int64_t take_process(Client& client);
    void add(const Operation& operation, std::string text = {});
    void spool_recent();

    /// Returns the process of the first incarnation of a consumer, if it has read.
    std::optional<std::int64_t> process_of(std::string_view consumer) const;
    /// Returns the fields of an operation after its type.
    std::string fields_of(const Operation& operation, std::string_view text) const;
    static std::string fields_of(const Membership& membership);

    sim::Trace& trace_;
    const std::size_t sends_max_;
    ScratchFile spool_;
    /// The operations of the latest instant, whose polls can still get records.
    std::vector<std::pair<Operation, std::string>> recent_;
    std::map<std::size_t, std::map<std::string, std::string>> records_of_polls_;  // JSON, by key.
    std::vector<bool> polls_ended_;
    std::vector<Assign> assigns_;
    std::vector<Nemesis> nemeses_;
    std::vector<std::string> keys_;  // As JSON: "orders-0", or "orders-?" for no known partition.
    std::map<std::string, std::uint32_t, std::less<>> indexes_of_keys_;
    std::vector<std::uint32_t> keys_of_sends_;  // Indexes in keys_.
    std::vector<std::uint32_t> processes_of_sends_;
    std::map<std::string, std::size_t, std::less<>> sends_without_key_;  // By value.
    std::map<std::string, Client, std::less<>> clients_;
    std::map<Incarnation, Reader> readers_;
    std::int64_t next_process_ = 0;
};

}  // namespace assize::scenarios
