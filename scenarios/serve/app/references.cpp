#include "scenarios/serve/app/references.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "scenarios/console/interrupt.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/serve/app/calm_session.h"
#include "sim/native/os/input_file.h"

namespace assize::scenarios::serve {

namespace {

/// Waits for the run, and returns its results as JSON.
std::string results_of_run(CalmSession& run) {
    const int status = run.wait();
    const auto results = os::read_whole_file(run.folder() / kResultsFile);
    return results ? *results
                   : to_results_json({fmt::format("assize serve ended with exit code {}", status)});
}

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
    std::array<CalmSession, 2> runs;
    std::array<std::string, 2> results;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        // The producers have their own seeds. With these, the results do not depend on the session.
        calm.seed = i + 1;
        const auto started = InterruptGuard::is_interrupt_requested()
                                 ? sim::Failure(std::string("it was interrupted"))
                                 : runs[i].start(calm, options, command);
        if (!started) results[i] = to_results_json({"Assize could not start: " + started.error()});
        // In real time, two sessions would compete for the application's ports and files.
        if (started && !has_virtual_time) results[i] = results_of_run(runs[i]);
    }
    for (std::size_t i = 0; i < runs.size(); ++i) {
        if (results[i].empty()) results[i] = results_of_run(runs[i]);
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
