#include "scenarios/launch/saved_run.h"

#include <fmt/format.h>

#include <memory>
#include <utility>

#include "checkers/caveat_list.h"
#include "checkers/verdict.h"
#include "reports/json/outline_json.h"
#include "reports/json/verdict_json.h"
#include "reports/trace/trace_reader.h"
#include "reports/words/quoting.h"
#include "reports/words/sentences.h"
#include "scenarios/run/run_folder.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/subprocess.h"

namespace assize::scenarios {

namespace {

namespace fs = std::filesystem;

std::string why_no_folder(const std::string& folder) {
    std::error_code ignored;
    if (!fs::exists(folder, ignored)) {
        return fmt::format("there is no run folder {}; `assize run` creates one in out/", folder);
    }
    if (reports::is_name_of_log(folder))
        return fmt::format("{}: {}", folder, reports::kLogsAreNotRead);
    return fmt::format("{} is not a run folder; name the folder that assize run wrote", folder);
}

std::string why_no_trace(const fs::path& path, const reports::TraceReadError& error) {
    using Cause = reports::TraceReadError::Cause;
    const std::string what = fmt::format("{}: {}", path.string(), error.what);
    switch (error.cause) {
        case Cause::kCannotOpen: return what + "; run the scenario again to create it";
        case Cause::kDamaged: return what + "; run the scenario again";
        case Cause::kVersion: return what + "; another version of Assize wrote it";
    }
    return what;
}

sim::Result<reports::RunSummary, std::string> read_summary_in(const std::string& folder) {
    std::error_code ignored;
    if (!fs::is_directory(folder, ignored)) return sim::Failure(why_no_folder(folder));
    const fs::path path(folder);
    TRY(confine_run_folder(path));
    const std::string verdict = (path / "verdict.json").string();
    const auto text = TRY(os::read_text_file(verdict));
    auto summary = TRY(reports::read_verdict_json(text, verdict, checkers::list_caveats()));
    return summary;
}

}  // namespace

sim::Result<reports::Excerpt, std::string> read_events(const reports::EventLog::Origin& origin,
                                                       const checkers::Verdict& verdict,
                                                       const reports::Interest& interest) {
    auto excerpt = reports::read_excerpt(origin, verdict, interest);
    if (!excerpt) return sim::Failure(why_no_trace(origin.file, excerpt.error()));
    return std::move(*excerpt);
}

sim::Result<reports::Excerpt, std::string> read_events_in(const fs::path& folder,
                                                          const checkers::Verdict& verdict,
                                                          const reports::Interest& interest) {
    reports::EventLog::Origin origin{.file = folder / kTraceFile};
    const std::string path = (folder / kOutlineFile).string();
    if (std::error_code ignored; fs::exists(path, ignored)) {
        const auto text = TRY(os::read_text_file(path));
        auto outline = reports::read_outline_json(text);
        if (!outline) {
            return sim::Failure(
                fmt::format("{}: {}; run the scenario again", path, outline.error()));
        }
        origin.outline = std::make_shared<const reports::RunOutline>(std::move(*outline));
    }
    return read_events(origin, verdict, interest);
}

sim::Result<reports::Followed, std::string> follow_in(const SavedRun& run,
                                                      const std::vector<std::string>& texts) {
    auto followed = reports::follow(run.log, texts);
    if (!followed) return sim::Failure(why_no_trace(run.log.origin().file, followed.error()));
    return std::move(*followed);
}

std::optional<LoadError> reject_unrepeatable_run(const fs::path& folder) {
    std::error_code ignored;
    const fs::path plan = folder / kPlanFile;
    if (!fs::is_directory(folder / kNodesFolder, ignored) || !fs::exists(plan, ignored))
        return std::nullopt;
    const std::string verdict = (folder / kVerdictFile).string();
    const auto summary = reports::read_verdict_json(os::read_text_file(verdict).value_or(""),
                                                    verdict, checkers::list_caveats());
    if (summary && summary->is_replayable()) return std::nullopt;
    return bad_input(fmt::format(
        "{} is a run on a real Kafka that {}, so it cannot be repeated exactly; "
        "use timeline or log to read its events, or run its plan again with: assize run {}",
        folder.string(), summary ? "depended on real time" : "did not end with a verdict",
        reports::for_shell(plan.string())));
}

sim::Result<SavedRun, std::string> read_saved_run(const std::string& folder,
                                                  const reports::Interest& interest) {
    const fs::path path(folder);
    auto summary = TRY(read_summary_in(folder));
    auto excerpt = TRY(read_events_in(path, summary.verdict, interest));
    return SavedRun{.folder = folder,
                    .summary = std::move(summary),
                    .log = std::move(excerpt.log),
                    .plan = os::read_text_file((path / "plan.toml").string()).value_or("")};
}

sim::Instant time_zero_of(const std::string& folder) {
    const auto summary = read_summary_in(folder);
    return summary ? summary->verdict.time_zero : sim::Instant::origin();
}

std::string plan_path_of(const std::string& run_or_plan) {
    std::error_code ignored;
    if (!fs::is_directory(run_or_plan, ignored)) return run_or_plan;
    return (fs::path(run_or_plan) / kPlanFile).string();
}

fs::path latest_run_in(const fs::path& out) {
    std::error_code error;
    const fs::path name = fs::read_symlink(out / "latest", error);
    return error ? name : out / name;
}

}  // namespace assize::scenarios
