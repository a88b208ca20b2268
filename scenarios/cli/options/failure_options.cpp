#include "scenarios/cli/options/failure_options.h"

#include "scenarios/plan/caveat_names.h"

namespace assize::scenarios {

void add_strict(CLI::App& parser, bool& strict) {
    parser.add_flag("--strict", strict,
                    "Also fail (exit code 1) if records were lost, duplicated, skipped or "
                    "reordered, a transaction was torn, or a client is stuck, even if Kafka allows "
                    "that with these settings");
}

void add_caveat_policy(CLI::App& parser, checkers::CaveatPolicy& policy) {
    const auto add = [&](const char* name, checkers::CaveatPolicy::Ids& ids, const char* meaning) {
        const auto insert = [&ids](const std::vector<std::string>& given) {
            ids.insert(given.begin(), given.end());
        };
        parser.add_option_function<std::vector<std::string>>(name, insert, meaning)
            ->type_name("ID[,ID]")
            ->delimiter(',')
            ->allow_extra_args(false)
            ->check([](const std::string& id) { return check_caveat_id(id).value_or(""); });
    };
    add("--allow", policy.allowed,
        "Accept violations that have this known cause (see assize list caveats)");
    add("--deny", policy.denied,
        "Fail on violations that have this known cause, even if it is allowed");
}

void add_all_probes(CLI::App& parser, bool& all_probes) {
    parser.add_flag("--all-probes", all_probes,
                    "Also fail if there is a coverage probe that no run reached");
}

}  // namespace assize::scenarios
