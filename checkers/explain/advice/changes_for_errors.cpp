#include <algorithm>
#include <cstdlib>
#include <functional>
#include <string>

#include "checkers/explain/advice/changes.h"

namespace assize::checkers {

bool has_error_by(const Situation& run, std::string_view client, std::string_view key) {
    return std::ranges::any_of(run.verdict.run_impact.client_errors, [&](const ClientError& each) {
        return each.client == client &&
               std::ranges::count(each.settings, key, &KeySetting::key) > 0;
    });
}

namespace changes_for_errors {

namespace {

/// Proposes a value for the row's key wherever it is behind a refusal.
std::vector<Change> for_refusals(const Situation& run,
                                 const std::function<std::string(const ClientError&)>& propose) {
    std::vector<Change> changes;
    for (const ClientError& error : run.verdict.run_impact.client_errors) {
        const auto setting = std::ranges::find(error.settings, run.key, &KeySetting::key);
        if (!error.is_refusal || setting == error.settings.end()) continue;
        Change change{setting->where, setting->value, propose(error)};
        if (change.proposed != change.present) changes.push_back(std::move(change));
    }
    return changes;
}

}  // namespace

std::vector<Change> to_value(const Situation& run, std::string_view value) {
    return for_refusals(run, [&](const ClientError&) { return std::string(value); });
}

std::vector<Change> to_name_of_client(const Situation& run) {
    return for_refusals(run, [](const ClientError& error) { return error.client; });
}

std::vector<Change> to_other_setting(const Situation& run) {
    return for_refusals(run, [](const ClientError& error) { return error.settings.back().value; });
}

std::vector<Change> to_nearest_limit(const Situation& run) {
    return for_refusals(run, [](const ClientError& error) {
        const auto number = [&](std::size_t i) {
            return std::atoll(error.settings.at(i).value.c_str());
        };
        return std::to_string(std::min(std::max(number(0), number(1)), number(2)));
    });
}

}  // namespace changes_for_errors

}  // namespace assize::checkers
