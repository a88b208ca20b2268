#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "reports/trace/run_summary.h"

namespace assize::reports {

/// The schema version of verdict.json.
constexpr int kVerdictSchema = 1;

/// Returns the text of verdict.json (docs/reference/files.md). The file also contains what is
/// needed to generate a report later, such as `title`, `cluster`, `expectations`, and the
/// `summary`, `reason` and `roles` of each guarantee.
std::string to_verdict_json(const RunSummary& run);

/// Returns the content of verdict.json as a JSON value instead of as text.
nlohmann::ordered_json verdict_document(RunSummary run);

class JsonMembers;
/// Writes or reads the members `account` (the run's impact) and `advice`. Other JSON documents use
/// this function to store these members in the same format as verdict.json.
void impact_members(JsonMembers& json, checkers::RunImpact& run_impact,
                    std::vector<checkers::Advice>& advice);

/// Parses the output of to_verdict_json(). The additional members for reports, such as `title`, may
/// be missing. Caveat ids are looked up in `catalogue`. `name` is the file name for error messages.
/// Fails: the text is not valid JSON, or a member is invalid. The error gives the position of the
/// syntax error, or names the member and its allowed values.
tl::expected<RunSummary, std::string> read_verdict_json(
    std::string_view text, std::string_view name,
    const std::vector<const checkers::CaveatInfo*>& catalogue = {});

}  // namespace assize::reports
