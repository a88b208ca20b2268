#include "scenarios/tools/hunt/corpus.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "scenarios/batch/results/plan_comment.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/os/input_file.h"
#include "scenarios/os/output_file.h"
#include "scenarios/plan/property_names.h"

namespace assize::scenarios {

namespace fs = std::filesystem;

namespace {

/// Line of the comment in the file of a failure that was fixed.
constexpr std::string_view kFixed = "# fixed\n";

sim::Result<CorpusEntry, std::string> read_corpus_entry(const std::string& path) {
    const auto text = TRY(read_whole_file(path));
    const std::string comment = comment_at_top(text);
    auto failure = read_failure(comment);
    if (!failure) {
        return sim::Failure(fmt::format(
            "{}: the comment at the top does not say which failure this is; see assize corpus add",
            path));
    }
    CorpusEntry corpus_entry{.path = path,
                             .plan = {},
                             .failure = std::move(*failure),
                             .is_marked_fixed = comment.find(kFixed) != std::string::npos};
    if (auto plan = read_plan(text, path)) {
        corpus_entry.plan = std::move(*plan);
    } else {
        corpus_entry.error = to_string(plan.error());
    }
    return corpus_entry;
}

/// Returns false for failures that are no violation of a property, such as crashes.
bool can_be_expected(const Failure& failure) {
    const std::vector<std::string>& names = format::property_names();
    return std::ranges::find(names, failure.property) != names.end();
}

std::vector<std::string> plan_files_in(const std::string& folder) {
    std::vector<std::string> paths;
    std::error_code ignored;
    for (auto it = fs::recursive_directory_iterator(folder, ignored);
         it != fs::recursive_directory_iterator(); it.increment(ignored)) {
        if (it->path().extension() == ".toml") paths.push_back(it->path().string());
    }
    std::ranges::sort(paths);
    return paths;
}

}  // namespace

std::string place_in_corpus(const Failure& failure) {
    return fmt::format("{}/{}.toml", failure.property, failure.signature);
}

bool CorpusEntry::is_open() const {
    if (is_marked_fixed) return false;
    if (!error.empty() || plan.app || !can_be_expected(failure) || !failure.caveat.empty())
        return true;
    const auto expected = plan.expect.find(failure.property);
    return expected != plan.expect.end() && expected->second == checkers::Status::kViolated;
}

AttemptLimits CorpusEntry::limits() const {
    AttemptLimits of_run{.judged = judged(), .strict = judged() == Judged::kAll};
    if (!failure.caveat.empty()) of_run.caveats.denied = {failure.caveat};
    return of_run;
}

sim::Result<std::vector<CorpusEntry>, std::string> read_corpus(const std::string& folder) {
    std::error_code ignored;
    if (fs::is_regular_file(folder, ignored)) {
        return sim::Failure(fmt::format("{} is a file; a corpus is a folder", folder));
    }
    std::vector<CorpusEntry> corpus;
    for (const std::string& path : plan_files_in(folder)) {
        auto corpus_entry = TRY(read_corpus_entry(path));
        corpus.push_back(std::move(corpus_entry));
    }
    return corpus;
}

const CorpusEntry* find_open(const std::vector<CorpusEntry>& corpus, const Failure& failure) {
    const auto found = std::ranges::find_if(corpus, [&](const CorpusEntry& corpus_entry) {
        return corpus_entry.failure.signature == failure.signature && corpus_entry.error.empty() &&
               corpus_entry.is_open();
    });
    return found == corpus.end() ? nullptr : &*found;
}

sim::Result<std::string, std::string> keep(const std::string& folder, const Plan& plan,
                                           const Failure& failure, const std::string& note) {
    const fs::path path = fs::path(folder) / place_in_corpus(failure);
    Plan open = plan;
    if (!failure.caveat.empty()) {
        std::erase(open.expected_caveats, failure.caveat);
        open.expected_caveats.push_back(failure.caveat);
    } else if (can_be_expected(failure) && !plan.app) {
        open.expect[failure.property] = checkers::Status::kViolated;
    }
    TRY(write_whole_file(path, commented_plan(open, failure, note)));
    return path.string();
}

sim::Result<void, std::string> mark_fixed(const CorpusEntry& corpus_entry) {
    const auto text = TRY(read_whole_file(corpus_entry.path));
    Plan plan = corpus_entry.plan;
    plan.expect.erase(corpus_entry.failure.property);
    std::erase(plan.expected_caveats, corpus_entry.failure.caveat);
    return write_whole_file(corpus_entry.path, fmt::format("{}{}\n{}", comment_at_top(text), kFixed,
                                                           to_toml(plan, Defaults::kOmitted)));
}

std::string_view to_string(CorpusStatus corpus_status) {
    switch (corpus_status) {
        case CorpusStatus::kStillFails: return "still fails";
        case CorpusStatus::kFixed: return "fixed";
        case CorpusStatus::kStillHolds: return "still holds";
        case CorpusStatus::kFailsAgain: return "fails again";
        case CorpusStatus::kFailsAnew: return "fails in another way";
        case CorpusStatus::kStale: return "stale";
    }
    return "";
}

CorpusStatus corpus_status_of(const CorpusEntry& corpus_entry, const Outcome& outcome) {
    if (!corpus_entry.error.empty() || outcome.ending == Outcome::Ending::kNoVerdict)
        return CorpusStatus::kStale;
    const bool fails = !outcome.failures.empty();
    if (!corpus_entry.is_open())
        return fails ? CorpusStatus::kFailsAgain : CorpusStatus::kStillHolds;
    if (!fails) return CorpusStatus::kFixed;
    const auto same =
        std::ranges::find(outcome.failures, corpus_entry.failure.signature, &Failure::signature);
    return same == outcome.failures.end() ? CorpusStatus::kFailsAnew : CorpusStatus::kStillFails;
}

}  // namespace assize::scenarios
