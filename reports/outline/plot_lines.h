#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/events.h"
#include "reports/trace/run_outline.h"
#include "sim/cached_map.h"
#include "sim/trace.h"

namespace assize::reports {

/// Computes the plots of a run (RunOutline::plots) from its events. Each line of a plot has one
/// value for each time step. Lag is sampled at the end of each step, and end-to-end latency is
/// measured on a sample of the records.
///
/// When a line would exceed kMaxSteps values, the time step doubles, and adjacent values are
/// merged in pairs. The merged value is the sum if the line counts records, and otherwise the
/// maximum.
class PlotLines {
public:
    static constexpr std::size_t kMaxSteps = 512;
    /// The maximum number of lines in a plot. Once a plot has this many, new lines are ignored.
    static constexpr std::size_t kMaxLines = 128;

    /// Requires: the trace outlives this object.
    explicit PlotLines(const sim::Trace& trace) : trace_(trace) {}

    /// Processes an event. Also accepts a sim::EventRun of send_invoked or send_ended events.
    void on_event(const sim::Event& event);
    /// Returns the numbers of invoked and of acknowledged sends so far.
    std::pair<std::int64_t, std::int64_t> sends() const { return {invoked_, acknowledged_}; }
    /// Moves the plots into the outline. Requires: on_event() is not called afterwards.
    void finish(RunOutline& outline);
    /// Copies the plots into the outline, excluding the current, incomplete time step.
    void copy_ended_steps(RunOutline& outline) const;

private:
    using Line = RunOutline::Line;
    /// Offsets, keyed by the index into `partitions_`.
    using Positions = std::map<std::size_t, std::int64_t>;

    struct Partition {
        std::int64_t acknowledged_end = 0;
        std::int64_t high_watermark = 0;
        /// The last stable offset. Set only while it is behind the high watermark.
        std::optional<std::int64_t> stable;
        std::optional<sim::ProcessId> leader;
        Line* unstable = nullptr;
        /// The send times of sampled records, keyed by offset.
        std::map<std::int64_t, std::int64_t> sampled;
        std::int64_t next_sample_ns = 0;
    };
    /// A consumer group, or a consumer that has no group.
    struct Reader {
        Positions read;
        Positions committed;
        /// The consumer offsets that open transactions will commit, keyed by producer id.
        std::map<std::int64_t, Positions> pending;
        Line* reads = nullptr;
        Line* end_to_end = nullptr;
    };
    /// Consecutive sends that were invoked at the time `at_ns`. `open` is the number of these sends
    /// that have not ended yet.
    struct OpenSends {
        std::int64_t at_ns;
        std::int64_t open;
    };
    struct Client {
        std::map<std::int64_t, OpenSends> sends;  // Keyed by the number of the first send.
        std::int64_t invoked_end = 0;             // The highest invoked send, plus one.
        Reader* group = nullptr;
    };

    void on_invoked(Client& client, const model::SendInvoked& event, std::int64_t count);
    void on_ended(Client& client, const model::SendEnded& event, std::int64_t count);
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
    Line* ended_[3] = {};          // Indexed by SendOutcome.
    Line* latency_[3] = {};        // Indexed by SendOutcome.
    std::vector<Client> clients_;  // Indexed by ProcessId.
    std::vector<Partition> partitions_;
    sim::CachedMap<std::string, std::size_t> places_;
    std::map<std::string, Reader, std::less<>> consumers_;
    std::map<std::string, Reader, std::less<>> groups_;
};

}  // namespace assize::reports
