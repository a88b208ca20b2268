#pragma once

// score.py includes this header in the patched sources of its copy of the tree.

#include <cstdint>
#include <cstdlib>
#include <fstream>
#include <set>
#include <string>
#include <string_view>

struct MutantRun {
    std::uint64_t seed = 0;
    std::set<std::string_view> evaluated;  // The names of guards.
};
/// The run in progress in this process.
inline MutantRun mutant_run;

/// Returns true if the environment variable ASSIZE_MUTANT is `name`, a string literal.
///
/// If no mutant is selected and ASSIZE_MUTANT_SEEDS names a folder, appends the seed of the run to
/// the file `name` there, once in a run.
[[gnu::noinline]] inline bool mutant(std::string_view name) {
    static const char* const selected = std::getenv("ASSIZE_MUTANT");
    static const char* const folder = std::getenv("ASSIZE_MUTANT_SEEDS");
    if (selected) return name == selected;
    if (folder && mutant_run.evaluated.insert(name).second) {
        std::ofstream(std::string(folder) + '/' + name.data(), std::ios::app)
            << mutant_run.seed << '\n';
    }
    return false;
}

/// Is called before each run of a hunt (skip_runs.patch). Returns false if the folder
/// ASSIZE_MUTANT_SEEDS does not list the seed for the selected mutant. Such a run never evaluates
/// the guard, so it is the same as the run without the mutant.
inline bool begin_mutant_run(std::uint64_t seed) {
    mutant_run = {.seed = seed, .evaluated = {}};
    const char* const selected = std::getenv("ASSIZE_MUTANT");
    const char* const folder = std::getenv("ASSIZE_MUTANT_SEEDS");
    if (!selected || !folder) return true;
    std::ifstream file(std::string(folder) + '/' + selected);
    for (std::uint64_t listed = 0; file >> listed;) {
        if (listed == seed) return true;
    }
    return false;
}
