#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/batch/attempt.h"
#include "scenarios/batch/outcome.h"
#include "scenarios/console/common_options.h"
#include "scenarios/os/cores.h"
#include "scenarios/plan/plan.h"
#include "sim/result.h"

namespace assize::scenarios {

// The corpus: a folder with one plan file for each kind of failure that hunts have found:
// `<folder>/<property>/<signature>.toml`. While the failure is open, the plan expects the property
// to be violated, or the caveat of the failure, so that `assize run` of the file ends with exit
// code 0. The plan of an application expects nothing: it fails until the application is mended.

/// A plan file of the corpus.
struct CorpusEntry {
    std::string path;
    Plan plan;
    Failure failure;               // As recorded in the header of the file.
    bool is_marked_fixed = false;  // By a line "# fixed" in the header.
    /// Why this version of Assize cannot read the plan, which is then empty. Empty: it can.
    std::string error = {};

    /// Returns false if the failure was fixed: then the plan is a regression test, and must hold.
    bool is_open() const;
    /// Returns the violations that count in a run of the plan: all, if it was found with --strict.
    Judged judged() const { return failure.unpromised.empty() ? Judged::kPromises : Judged::kAll; }
    /// Returns the limits of such a run. They deny the caveat of the failure.
    AttemptLimits limits() const;
};

/// Returns the place of a failure in a corpus: "<property>/<signature>.toml".
std::string place_in_corpus(const Failure& failure);

/// Returns all files of a corpus, sorted by path. A folder that does not exist is empty.
/// Fails: it is no folder; a file cannot be read, or lacks the comment that says which failure it
/// is.
sim::Result<std::vector<CorpusEntry>, std::string> read_corpus(const std::string& folder);

/// Returns the plan of the open failure with the same signature; null if there is none.
const CorpusEntry* find_open(const std::vector<CorpusEntry>& corpus, const Failure& failure);

/// Writes the plan of an open failure, and returns its path. Replaces an older file of the same
/// signature; no incomplete file is ever visible. `note` is added to the header as comments; it
/// can have several lines.
/// Fails: with an error message that names the file.
sim::Result<std::string, std::string> keep(const std::string& folder, const Plan& plan,
                                           const Failure& failure, const std::string& note = {});

/// Turns a file into a regression test: from now on its plan must hold. Fails: like keep().
sim::Result<void, std::string> mark_fixed(const CorpusEntry& corpus_entry);

/// The result of a plan of the corpus, compared with its file.
enum class CorpusStatus : std::uint8_t {
    kStillFails,  // An open failure happens as recorded.
    kFixed,       // An open failure does not happen any more, and nothing else fails.
    kStillHolds,  // A fixed failure stays fixed.
    kFailsAgain,  // A fixed failure happens again, or another one.
    kFailsAnew,   // An open failure was replaced by one with another signature.
    kStale,       // The run has no verdict: the plan does not fit this version of Assize.
};
std::string_view to_string(CorpusStatus corpus_status);

/// Compares the outcome of the plan with the file.
CorpusStatus corpus_status_of(const CorpusEntry& corpus_entry, const Outcome& outcome);

/// The options of `assize corpus`.
struct CorpusOptions {
    std::string action;
    std::string plan;
    std::string folder = "corpus";
    int workers = number_of_cores();
    bool update = false;
    Judged judged = Judged::kPromises;
};

/// Adds a failure to a corpus, lists the failures of a corpus, or runs its plans again.
ExitCode run_corpus(const CorpusOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios
