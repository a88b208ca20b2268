#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "scenarios/tools/audit/audit_result.h"
#include "scenarios/tools/audit/cluster/changes.h"
#include "scenarios/tools/audit/search/row_runs.h"

namespace assize::scenarios::audit {

/// The search for the smallest change that clears each harmed cell.
///
/// A cell gets the cheapest single candidate that clears it. If there is none, candidates are added
/// in their order until the cell is clear, and those that it does not need are removed again. A set
/// is tried on the runs that refuted earlier sets, and only then on all runs of the row. A set
/// clears nothing if it brings loss to a row without loss, or if a run no longer recovers or can no
/// longer be checked. At the end all fixes are tried together.
/// A sync of each write is tried only if no set clears the cell without it, since it costs the most
/// and is no help against a lost disk.
///
/// The search is a function of the results in RowRuns. It begins anew after each batch of runs, and
/// asks for the first results that it lacks. So it can be stopped and continued at any time, and
/// its answer does not depend on the number of workers.
class FixSearch {
public:
    /// Requires: `runs` outlives this.
    explicit FixSearch(RowRuns& runs) : runs_(runs) {}

    /// Sets `remedy` and `fix` of the harmed cells, and `all_fixes`. The most urgent cell gets
    /// its runs first. Returns false if it was stopped.
    /// Requires: the cells count the runs of RowRuns::unchanged().
    bool search(AuditResult& result, const RowRuns::Stop& stop);

private:
    using Set = std::vector<std::size_t>;  // Indexes in `candidates_`, in the order of application.
    using Runs = std::vector<std::size_t>;  // Values of RowRuns::Job::run.
    struct Goal {
        std::size_t row;
        Harm harm;
        Set candidates;
        Runs runs = {};         // All of the row; those with the harm come first.
        bool has_loss = false;  // In its row.
        Cell::Remedy remedy = Cell::Remedy::kOutOfTime;
        Set fix = {};  // Empty unless the remedy is kFound.
    };

    void set_goals(const AuditResult& result);
    void fix_each();
    void reconcile();
    void resolve_conflict(Goal& goal, const Set& all);
    Set smallest_fix(const Goal& goal, const Set& others);
    std::optional<std::size_t> refuting_run(const Goal& goal, const Set& set, const Runs& runs);
    bool refutes(const Goal& goal, const RowRuns::Job& job) const;
    Set all_fixes() const;
    std::vector<Change> changes_in(const Set& set) const;
    std::optional<std::size_t> cluster_with(const Set& set);
    Fix fix_of(const Set& set, const std::vector<std::size_t>& rows);
    void fill(AuditResult& result);

    RowRuns& runs_;
    std::vector<Candidate> candidates_;
    std::map<Set, std::optional<std::size_t>> clusters_;
    std::vector<Goal> goals_;  // In the order of urgency_of().
    /// The fixes and their union as of the last search, which may have had fewer runs.
    std::map<std::pair<std::size_t, Harm>, Set> earlier_fixes_;
    Set reconciled_;
    std::vector<RowRuns::Job> wanted_;
    /// A result is missing. Until this is reset nothing is refuted, and answers are void.
    bool is_waiting_ = false;
};

}  // namespace assize::scenarios::audit
