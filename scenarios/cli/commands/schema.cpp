#include "scenarios/format/schema.h"

#include <fmt/format.h>

#include <memory>

#include "scenarios/cli/command.h"

namespace assize::scenarios {

Command add_schema(CLI::App& line, const CommonOptions&) {
    CLI::App* parser =
        line.add_subcommand("schema", "Print the JSON Schema of scenario files, for your editor");
    parser->footer("Example:\n  assize schema > scenario.schema.json");
    const auto plan = std::make_shared<bool>(false);
    parser->add_flag("--plan", *plan, "Print the schema of plan files (plan.toml) instead");
    return Command{.parser = parser, .run = [plan] {
                       const auto language =
                           *plan ? format::Language::kPlan : format::Language::kScenario;
                       fmt::print("{}\n", json_schema(language));
                       return ExitCode::kHeld;
                   }};
}

}  // namespace assize::scenarios
