#include <fmt/format.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <memory>
#include <string>

#include "reports/json/json_text.h"
#include "scenarios/cli/command.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/os/subprocess.h"

namespace assize::scenarios {

namespace {

/// The text of init.toml.
constexpr const char* kFirstScenario =
#include "scenarios/cli/commands/init.toml.inc"
    ;

ExitCode run_init(const std::string& path, const CommonOptions& common) {
    std::FILE* const stream = std::fopen(path.c_str(), "wx");  // "x" fails if the file exists.
    if (!stream && errno == EEXIST) {
        return print_error(ExitCode::kCannotWrite,
                           path + " already exists; choose another name: assize init FILE");
    }
    const bool is_written = stream && std::fputs(kFirstScenario, stream) >= 0;
    if (!stream || std::fclose(stream) != 0 || !is_written) {
        const std::string why = fmt::format("cannot write {}: {}", path, std::strerror(errno));
        if (stream) std::remove(path.c_str());
        return print_error(ExitCode::kCannotWrite, why);
    }
    reports::Document document(reports::Tone::kGood, "", "Created " + path);
    document.paragraph(
        "In this scenario, the leader of a partition crashes while a producer writes with "
        "acks=all. Its comments show what you can change.");
    document.footer();
    document.code("Run it", "assize run " + for_shell(path));
    print_document(document, common);
    if (common.json)
        fmt::print("{}", reports::json_text({{"path", path}}, reports::JsonLayout::kDocument));
    return ExitCode::kHeld;
}

}  // namespace

Command add_init(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser = line.add_subcommand("init", "Write a commented scenario file to start from");
    const auto path = std::make_shared<std::string>("scenario.toml");
    parser
        ->add_option("file", *path,
                     "The file to create (default: scenario.toml). It must not exist yet")
        ->type_name("FILE");
    return Command{.parser = parser, .run = [path, &common] { return run_init(*path, common); }};
}

}  // namespace assize::scenarios
