#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/facts.h"
#include "reports/trace/run_outline.h"
#include "sim/trace.h"

namespace assize::reports {

/// Aggregates the plots of a run (RunOutline::plots) from its events. When a line is full, the step
/// doubles and neighbours are joined: counts are added, and of other values the larger one stays.
/// Lags are sampled at the end of each step. Latency from end to end is that of sampled records.
class PlotLines {
public:
    static constexpr std::size_t kStepsMost = 512;
    static constexpr std::size_t kLinesMost = 128;  // Of a plot: those that begin first.

    /// Requires: the trace outlives this.
    explicit PlotLines(const sim::Trace& trace) : trace_(trace) {}

    /// Also takes runs of send_invoked and send_ended.
    void on_event(const sim::Event& event);
    /// Returns the numbers of invoked and of acknowledged sends so far.
    std::pair<std::int64_t, std::int64_t> sends() const { return {invoked_, acknowledged_}; }
    /// Moves the plots into the outline. Requires: no event follows.
    void finish(RunOutline& outline);
    /// Copies the plots into the outline, without the step that has not ended.
    void copy_ended_steps(RunOutline& outline) const;

private:
    using Line = RunOutline::Line;
    using Positions = std::map<std::size_t, std::int64_t>;  // By the place in partitions_.

    struct Partition {
        std::int64_t acknowledged_end = 0;
        std::int64_t high_watermark = 0;
        std::optional<std::int64_t> stable;  // The last stable offset, while it is behind.
        std::optional<sim::ProcessId> leader;
        Line* unstable = nullptr;
        std::map<std::int64_t, std::int64_t> sampled;  // The time of a send, by its offset.
        std::int64_t next_sample_ns = 0;
    };
    /// A consumer without a group, or a group.
    struct Reader {
        Positions read;
        Positions committed;
        std::map<std::int64_t, Positions> pending;  // Offsets in transactions, by producer id.
        Line* reads = nullptr;
        Line* end_to_end = nullptr;
    };
    /// Consecutive sends that were invoked at the same time.
    struct OpenSends {
        std::int64_t at_ns;
        std::int64_t open;
    };
    struct Client {
        std::map<std::int64_t, OpenSends> sends;  // By the number of the first one.
        Reader* group = nullptr;
    };

    void on_invoked(Client& client, const model::SendInvoked& fact, std::int64_t count);
    void on_ended(Client& client, const model::SendEnded& fact, std::int64_t count);
    void on_offsets(std::string_view name, std::int64_t begin, std::int64_t end,
                    std::int64_t invoked_ns);
    void on_read(Reader& reader, std::string_view name, std::string_view partition,
                 std::int64_t offset);
    void on_position(const sim::Event& event, Client& client);
    void on_replica(const sim::Event& event);
    void sample_lags();
    void next_step();
    Line* line(const char* plot, std::string_view name);
    void keep_larger(Line* values, std::int64_t value) const;
    std::size_t place_of(std::string_view partition);

    const sim::Trace& trace_;
    std::int64_t now_ns_ = 0;
    std::int64_t step_ns_ = 50'000'000;
    std::size_t step_ = 0;
    std::int64_t samples_in_step_ = 0;
    std::int64_t invoked_ = 0;
    std::int64_t acknowledged_ = 0;
    std::map<std::string, std::map<std::string, Line>> plots_;
    Line* sent_ = nullptr;
    Line* ended_[3] = {};          // By SendOutcome.
    Line* latency_[3] = {};        // By SendOutcome.
    std::vector<Client> clients_;  // By ProcessId.
    std::vector<Partition> partitions_;
    std::map<std::string, std::size_t, std::less<>> places_;
    std::map<std::string, Reader, std::less<>> consumers_;
    std::map<std::string, Reader, std::less<>> groups_;
};

}  // namespace assize::reports
