#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "tests/checkers/state/script.h"

namespace assize::checkers {

/// A Script with the consumer group "billing": its members consumer-1 and consumer-2 read orders-0,
/// which has the records 0, 1, ... of producer-1 at the same offsets.
class GroupScript : public Script {
public:
    static RunConfig members(CommitTime commits, bool processes_before_poll = true,
                             bool from_earliest = true);

    explicit GroupScript(CommitTime commits = CommitTime::kAfterProcessing)
        : GroupScript(members(commits)) {}
    explicit GroupScript(RunConfig setup) : Script(std::move(setup)) {
        start("consumer-1");
        start("consumer-2");
    }

    void start(std::string_view process);
    /// Crashes, and starts again at once.
    void restart(std::string_view process);

    /// Writes records [0, count), which are committed and acknowledged.
    void write(std::int64_t count);
    /// A consumer is assigned the partition in the next generation, and begins at that position.
    void take(std::string_view consumer, std::int64_t position,
              model::PositionReason reason = model::PositionReason::kCommitted);
    /// A consumer gives the partition back; `lost`: the group had taken it away.
    void give_back(std::string_view consumer);
    void lose(std::string_view consumer);
    /// poll() returns the records [from, end), and the application processes them.
    void work(std::string_view consumer, std::int64_t from, std::int64_t end);
    void poll(std::string_view consumer, std::int64_t from, std::int64_t end);
    void process(std::string_view consumer, std::int64_t from, std::int64_t end);

    // --- Commits, as the consumer and the coordinator state them.

    /// The whole way: the coordinator writes the offset, and the consumer is told so.
    void commit(std::string_view consumer, std::int64_t offset);
    std::int64_t begin_commit(std::string_view consumer, std::int64_t offset);
    void end_commit(std::string_view consumer, std::int64_t commit, std::int64_t offset,
                    model::CommitOutcome outcome, std::string_view error = "");
    void write_offset(std::int64_t offset, std::int32_t generation, std::int32_t epoch = 0,
                      std::string_view coordinator = "broker-1");
    void remove_offset(model::OffsetRemoval reason);
    struct Fetch {
        std::int32_t epoch = 0;
        std::string_view coordinator = "broker-1";
        bool require_stable = false;
    };
    void fetch_offset(std::optional<std::int64_t> offset, const Fetch& fetch);
    void fetch_offset(std::optional<std::int64_t> offset) { fetch_offset(offset, Fetch{}); }
    /// The high watermark of __consumer_offsets-0 at a broker.
    void offsets_high_watermark(std::string_view broker, std::int64_t to);

    /// The final read finds the records [0, count). Returns the account of the group.
    GroupSummary end(std::int64_t count);

private:
    std::int32_t generation_ = 0;
    std::int64_t commits_ = 0;
    std::int64_t written_ = 0;  // In __consumer_offsets-0.
};

}  // namespace assize::checkers
