#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "reports/trace/run_summary.h"

namespace assize::reports {

/// The version of the members of verdict.json and their meaning.
constexpr int kVerdictSchema = 1;

/// Returns the text of verdict.json (docs/reports.md). It also has what a later report of the run
/// needs: `title`, `cluster`, `expectations`, each property's `summary`, `reason`, `roles` ...
std::string to_verdict_json(const RunSummary& run);

/// Returns the document of which to_verdict_json() returns the text.
nlohmann::ordered_json verdict_document(RunSummary run);

class JsonMembers;
/// Writes or reads the members `account` and `advice`, for other documents that have them.
void impact_members(JsonMembers& json, checkers::RunImpact& run_impact,
                    std::vector<checkers::Advice>& advice);

/// What to_verdict_json() wrote; members that only it writes may be missing.
/// Fails: with a sentence that names the member that makes no sense and what it may be, or the
/// place where the text is no JSON; `name` is what the file is called. Ids of caveats are looked up
/// in `catalogue`.
tl::expected<RunSummary, std::string> read_verdict_json(
    std::string_view text, std::string_view name,
    const std::vector<const checkers::CaveatInfo*>& catalogue = {});

}  // namespace assize::reports
