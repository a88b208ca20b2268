#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <list>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/os/subprocess.h"
#include "scenarios/tools/audit/audit_result.h"
#include "scenarios/tools/audit/search/row_runs.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// Writes a plan. If the disk is full, it only sets AuditResult::file_error.
sim::Result<void, std::string> write_plan(const std::string& path, const Plan& plan,
                                          AuditResult& result);

/// The example of each harmed cell: a shrunk plan, and the folder that `assize run` writes for it.
/// Cells share an example if they choose the same run. Shrinking keeps the user's cluster, topics
/// and clients, and all violations with their causes; it removes faults, records and time.
class Examples {
public:
    /// `program` is the path of `assize`; if it is empty, only plans are written.
    /// Requires: `runs` and `result` outlive this, and the cells count RowRuns::unchanged().
    Examples(const RowRuns& runs, AuditResult& result, std::filesystem::path folder,
             std::string program, int workers);

    std::size_t left() const { return chosen_.size(); }
    /// Shrinks the next example with at most so many runs, until `stop_shrinking`; then writes its
    /// plan. The worst harm comes first. Requires: left() > 0. Fails: the plan cannot be written.
    sim::Result<void, std::string> write_next(std::int64_t tries,
                                              const RowRuns::Stop& stop_shrinking,
                                              const RowRuns::Stop& stop);
    /// Begins to draw written plans, in other processes, and gives finished timelines and reports
    /// to their cells. Does not wait. Returns the number of unfinished drawings.
    std::size_t draw();

private:
    struct Example {
        RowRuns::Job job;
        std::vector<Harm> harms;
    };
    /// A command of `program_` that writes files.
    struct Drawing {
        std::vector<std::string> arguments;
        std::function<void()> on_written;
    };

    void queue_timeline(Cell& cell, const RunHarm::Column& shown, const std::filesystem::path& run);

    const RowRuns& runs_;
    AuditResult& result_;
    const std::filesystem::path folder_;
    const std::string program_;
    const int workers_;
    std::deque<Example> chosen_;
    std::deque<Drawing> waiting_;
    std::list<std::pair<Drawing, ChildProcess>> running_;
};

}  // namespace assize::scenarios::audit
