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

#include "model/events.h"
#include "sim/cached_map.h"
#include "sim/native/os/scratch_file.h"
#include "sim/trace.h"

namespace assize::scenarios {

/// Records the history of a run in Jepsen's format. The history lists the requests of client
/// applications and their results as op maps (see docs/reference/files.md).
///
/// A Jepsen process runs one operation at a time, but a producer has many concurrent sends. So each
/// send gets its own Jepsen process, which the producer reuses once the outcome is known. Offset
/// commits get their own processes in the same way. A consumer gets a new process each time it
/// restarts.
///
/// All records that a consumer returns at the same instant form one poll. The assignment of a group
/// member is an `assign` operation. Assignments and offset commits include the group and the
/// generation. A send in a transaction succeeds if the transaction is committed, and fails if the
/// transaction is aborted.
///
/// Later events can change earlier lines, so the operations are kept in a ScratchFile until the run
/// has ended. Only the open operations, the assignments, the faults and eight bytes for each send
/// are kept in memory.
class HistoryRecorder final : public sim::TraceSubscriber, sim::NonCopyable {
public:
    /// Subscribes to the trace. The recorder gives up after `sends_max` sends.
    /// Requires: `trace` must outlive this object.
    explicit HistoryRecorder(sim::Trace& trace, std::size_t sends_max = SIZE_MAX);
    ~HistoryRecorder() override;

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event& run) override;

    /// Returns false if the recorder has stopped recording because there were too many sends. The
    /// history must not be used then, because an incomplete history would show false anomalies.
    bool is_whole() const { return keys_of_sends_.size() <= sends_max_; }
    /// Passes each op map to `write` as a line. Omits polls that returned no records.
    /// Requires: is_whole() is true, and no more events will arrive.
    void write_lines(const std::function<void(std::string_view)>& write);

private:
    enum class Type : std::uint8_t { kInvoke, kOk, kFail, kInfo };
    enum class Kind : std::uint8_t { kSend, kPoll, kAssign, kCommit, kNemesis };
    /// An operation as it is stored in spool_, where it is followed by its text. The text is the
    /// value of a send, the records of a poll as JSON, or the offset of a commit as JSON.
    struct Operation {
        sim::Instant at;
        std::int64_t process;
        Type type;
        Kind kind;
        std::size_t what = 0;  // Index in keys_of_sends_, polls_ended_, assigns_ or nemeses_.
        std::optional<std::int64_t> offset = std::nullopt;  // The offset of a successful send.
        /// The number of consecutive sends that this entry represents. Their processes are in
        /// processes_of_sends_.
        std::size_t count = 1;
        std::size_t text_bytes = 0;
    };
    /// A single send, or a series of sends with consecutive indexes, values and offsets.
    struct Send {
        std::size_t index;  // The index in keys_of_sends_.
        std::string value;
        std::size_t count;
        std::optional<std::int64_t> transaction;
        std::optional<std::int64_t> offset = std::nullopt;
    };
    /// The group and generation of a consumer. `group` is empty if the consumer has no group.
    struct Membership {
        std::string group = {};
        std::int32_t generation = -1;
    };
    struct Assign {
        std::vector<std::string> keys = {};  // The partitions of a consumer without a group.
        std::set<std::string> owned = {};    // The partitions that the group has assigned.
        Membership membership = {};
    };
    struct Commit {
        std::string text;
        std::int64_t process;
    };
    /// The open operations of a client, including operations from before a restart.
    struct Client {
        /// The sends that have no outcome yet. An entry can hold several consecutive sends, and its
        /// key is the number of its first send.
        std::map<std::int64_t, Send> sends;
        /// Acknowledged sends of transactions that have not ended, by transaction.
        std::map<std::int64_t, std::vector<Send>> undecided;
        /// The offset commits that have no outcome yet. The key is the pair (commit number,
        /// partition).
        std::map<std::pair<std::int64_t, std::string>, Commit> commits;
        std::vector<std::int64_t> free_processes;
    };
    struct Nemesis {
        std::string f;
        std::string value;
    };
    /// The state of a consumer between two restarts of its process.
    struct Reader {
        std::int64_t process;
        /// The index in polls_ended_ of the poll that is in progress or has just ended.
        std::optional<std::size_t> poll = std::nullopt;
        /// The index in assigns_ of the assignment that has just completed.
        std::optional<std::size_t> assign = std::nullopt;
        sim::Instant at = sim::Instant::origin();  // The time of `poll` or `assign`.
    };
    using Incarnation = std::pair<std::string, std::uint32_t>;

    void on(const sim::Event& event, const model::SendInvoked& payload);
    void on(const sim::Event& event, const model::SendEnded& payload);
    void on(const sim::Event& event, const model::TransactionBegan& payload);
    void on(const sim::Event& event, const model::TransactionEnded& payload);
    void on(const sim::Event& event, const model::ReaderAssigned& payload);
    void on(const sim::Event& event, const model::RecordDelivered& payload);
    void on(const sim::Event& event, const model::PartitionAssigned& payload);
    void on(const sim::Event& event, const model::PartitionRevoked& payload);
    void on(const sim::Event& event, const model::ConsumerPositionSet& payload);
    void on(const sim::Event& event, const model::OffsetCommitBegan& payload);
    void on(const sim::Event& event, const model::OffsetCommitEnded& payload);
    std::set<std::string>& assign_owned(const sim::Event& event, Reader& reader,
                                        Membership membership);
    void add_assign(const sim::Event& event, Reader& reader, Assign assign);
    void on_fault(const sim::Event& event, std::string f, std::string value);
    /// If `send` belongs to an open series of sends, splits that series into single sends.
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

    /// Returns the first Jepsen process of a consumer, or std::nullopt if it has not read anything.
    std::optional<std::int64_t> process_of(std::string_view consumer) const;
    /// Returns the fields that follow the type in an operation's op map.
    std::string fields_of(const Operation& operation, std::string_view text) const;
    static std::string fields_of(const Membership& membership);

    sim::Trace& trace_;
    const std::size_t sends_max_;
    os::ScratchFile spool_;
    /// The operations at the latest instant. They are not yet in spool_, because a poll among them
    /// can still receive more records.
    std::vector<std::pair<Operation, std::string>> recent_;
    /// The records of each poll as JSON, by partition.
    std::map<std::size_t, std::map<std::string, std::string>> records_of_polls_;
    std::vector<bool> polls_ended_;
    std::vector<Assign> assigns_;
    std::vector<Nemesis> nemeses_;
    /// The partitions as JSON strings, such as "orders-0". An unknown partition is "orders-?".
    std::vector<std::string> keys_;
    sim::CachedMap<std::string, std::uint32_t> indexes_of_keys_;
    std::vector<std::uint32_t> keys_of_sends_;  // Indexes in keys_.
    std::vector<std::uint32_t> processes_of_sends_;
    /// The sends whose partition is not known yet, by record value.
    std::map<std::string, std::size_t, std::less<>> sends_without_key_;
    sim::CachedMap<std::string, Client> clients_;
    std::map<Incarnation, Reader> readers_;
    std::int64_t next_process_ = 0;
};

}  // namespace assize::scenarios
