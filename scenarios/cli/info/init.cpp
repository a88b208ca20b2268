#include <fmt/format.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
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

}  // namespace

ExitCode run_init(const InitOptions& options, const CommonOptions& common) {
    const std::string& path = options.path;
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
    document.code("Run it", "assize run " + reports::for_shell(path));
    print_document(document, common);
    if (common.json) print_json({{"path", path}});
    return ExitCode::kHeld;
}

}  // namespace assize::scenarios
