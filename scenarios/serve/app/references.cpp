#include "scenarios/serve/app/references.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <poll.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <utility>

#include "scenarios/console/interrupt.h"
#include "scenarios/launch/saved_run.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/run/run_folder.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"
#include "sim/native/os/private_folder.h"
#include "sim/native/os/subprocess.h"

namespace assize::scenarios::serve {

namespace {

/// One run without faults.
class ReferenceRun {
public:
    sim::Result<void, std::string> start(const Plan& plan, const std::vector<std::string>& options,
                                         const std::vector<std::string>& command) {
        folder_ = TRY(os::make_private_folder());
        TRY(os::write_whole_file(*folder_ / kPlanFile, to_toml(plan)));
        std::error_code ignored;
        std::vector<std::string> words{std::filesystem::read_symlink("/proc/self/exe", ignored),
                                       "serve",
                                       *folder_ / kPlanFile,
                                       "--as-reference",
                                       "--quiet",
                                       "--port=0",
                                       "--out=" + folder_->string()};
        if (permissions().commands) words.emplace_back("--allow-commands");
        for (const auto& more : {permission_arguments(), options, {"--"}, command})
            words.insert(words.end(), more.begin(), more.end());
        return child_.start(words, {.file = *folder_ / "output.txt"});
    }

    /// Waits for the run, and returns its results as JSON.
    std::string finish() {
        for (bool was_told = false; !child_.exit_status(); poll(nullptr, 0, 10)) {
            if (InterruptGuard::is_interrupt_requested() && !std::exchange(was_told, true))
                child_.signal(SIGTERM);
        }
        const auto results = os::read_whole_file(latest_run_in(*folder_) / kResultsFile);
        return results ? *results
                       : to_results_json({fmt::format("assize serve ended with exit code {}",
                                                      *child_.exit_status())});
    }

private:
    os::PrivateFolder folder_;
    os::ChildProcess child_;
};

checkers::ObservedResults results_in(const nlohmann::json& json) {
    checkers::ObservedResults read{json.at("problem"), json.at("input")};
    for (const nlohmann::json& result : json.at("results")) {
        auto& records = read.results.emplace_back();
        for (const nlohmann::json& each : result) records.push_back({each.at(0), each.at(1)});
        std::ranges::sort(records);
    }
    return read;
}

}  // namespace

std::string to_results_json(const checkers::ObservedResults& observed) {
    nlohmann::json results = nlohmann::json::array();
    for (const auto& result : observed.results) {
        nlohmann::json& records = results.emplace_back(nlohmann::json::array());
        for (const auto& [key, value] : result)
            records.push_back(nlohmann::json::array({key, value}));
    }
    const nlohmann::json all{
        {"problem", observed.problem}, {"input", observed.input}, {"results", results}};
    return all.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

std::string run_references(const Plan& plan, const std::vector<std::string>& options,
                           const std::vector<std::string>& command, bool has_virtual_time) {
    Plan calm = plan;
    calm.faults.clear();
    calm.expect.clear();
    calm.expected_caveats.clear();
    std::array<ReferenceRun, 2> runs;
    std::array<std::string, 2> results;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        // The producers have their own seeds. With these, the results do not depend on the session.
        calm.seed = i + 1;
        const auto started = InterruptGuard::is_interrupt_requested()
                                 ? sim::Failure(std::string("it was interrupted"))
                                 : runs[i].start(calm, options, command);
        if (!started) results[i] = to_results_json({"Assize could not start: " + started.error()});
        // In real time, two sessions would compete for the application's ports and files.
        if (started && !has_virtual_time) results[i] = runs[i].finish();
    }
    for (std::size_t i = 0; i < runs.size(); ++i) {
        if (results[i].empty()) results[i] = runs[i].finish();
    }
    return fmt::format("[{}]", fmt::join(results, ","));
}

std::vector<checkers::ObservedResults> references_in(std::string_view json, std::size_t results) {
    std::vector<checkers::ObservedResults> all;
    try {
        for (const nlohmann::json& each : nlohmann::json::parse(json))
            all.push_back(results_in(each));
    } catch (const nlohmann::json::exception&) {
        all.clear();
    }
    const auto is_damaged = [&](const checkers::ObservedResults& each) {
        return each.problem.empty() && each.results.size() != results;
    };
    if (all.empty() || std::ranges::any_of(all, is_damaged)) return {{"the results were damaged"}};
    return all;
}

}  // namespace assize::scenarios::serve
