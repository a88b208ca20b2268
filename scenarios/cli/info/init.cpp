#include <fmt/format.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <nlohmann/json.hpp>
#include <string>

#include "reports/words/quoting.h"
#include "scenarios/cli/info/info_commands.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "sim/native/os/subprocess.h"

namespace assize::scenarios {
namespace {

/// The example scenario that `assize init` writes. The text comes from init.toml.
constexpr const char* kFirstScenario =
#include "scenarios/cli/info/init.toml.inc"
    ;

/// The scenario that `assize init --app` writes.
constexpr const char* kFirstAppScenario =
#include "scenarios/cli/info/init_app.toml.inc"
    ;

void describe_first_scenario(reports::Document& document, const std::string& file) {
    document.paragraph(
        "In this scenario, the leader of a partition crashes while a producer writes with "
        "acks=all. Its comments show what you can change.");
    document.footer();
    document.code("Run it", "assize run " + file);
}

void describe_first_app_scenario(reports::Document& document, const std::string& file) {
    document.paragraph(
        "In this scenario, your service reads orders from Kafka, writes bills to PostgreSQL, and "
        "crashes once. Adapt the topic and the table to your service. Then replace COMMAND with "
        "the command that starts it.");
    document.footer();
    const std::string arguments = file + " --allow-commands --virtual-time -- COMMAND";
    document.code("Run it", "assize serve " + arguments);
    document.code("Try other faults", "assize hunt " + arguments);
}

}  // namespace

ExitCode run_init(const InitOptions& options, const CommonOptions& common) {
    const std::string& path = options.path;
    std::FILE* const stream = std::fopen(path.c_str(), "wx");  // "x" fails if the file exists.
    if (!stream && errno == EEXIST) {
        return print_error(ExitCode::kCannotWrite,
                           path + " already exists; choose another name: assize init FILE");
    }
    const char* const text = options.is_for_app ? kFirstAppScenario : kFirstScenario;
    const bool is_written = stream && std::fputs(text, stream) >= 0;
    if (!stream || std::fclose(stream) != 0 || !is_written) {
        const std::string why = fmt::format("cannot write {}: {}", path, std::strerror(errno));
        if (stream) std::remove(path.c_str());
        return print_error(ExitCode::kCannotWrite, why);
    }
    reports::Document document(reports::Tone::kGood, "", "Created " + path);
    const auto describe =
        options.is_for_app ? describe_first_app_scenario : describe_first_scenario;
    describe(document, reports::for_shell(path));
    print_document(document, common);
    if (common.json) print_json({{"path", path}});
    return ExitCode::kHeld;
}

}  // namespace assize::scenarios
