#include "scenarios/plan/permissions.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <system_error>

#include "reports/words/quoting.h"
#include "sim/containers.h"

namespace assize::scenarios {

namespace fs = std::filesystem;

namespace {

/// Returns the absolute path without links and without a final slash, or an empty path on failure.
fs::path without_links(const fs::path& path) {
    // The operating system would ignore the part after a zero byte.
    if (path.native().find('\0') != std::string::npos) return {};
    std::error_code error;
    const fs::path real = fs::weakly_canonical("." / path, error);
    return real.has_filename() ? real : real.parent_path();
}

std::vector<std::string> allowed_jar_folders() {
    std::vector<std::string> folders = permissions().jars;
    for (const auto& [key, target] : permissions().targets) {
        const std::string release = target.substr(target.find(':') + 1);
        if (release == target || release.empty() || is_version_of_kafka(release)) continue;
        if (!sim::contains(folders, release)) folders.push_back(release);
    }
    return folders;
}

std::vector<std::string> arguments_that_allow(const std::vector<std::string>& jars) {
    std::vector<std::string> words;
    for (const std::string& each : permissions().files) words.push_back("--allow-files=" + each);
    for (const std::string& each : jars) words.push_back("--allow-jars=" + each);
    for (const std::string& each : permissions().settings)
        words.push_back("--allow-setting=" + each);
    return words;
}

std::string options_that_allow(const std::vector<std::string>& jars) {
    std::string text;
    for (const std::string& word : arguments_that_allow(jars))
        text += " " + reports::for_shell(word);
    return text;
}

}  // namespace

Permissions& permissions() {
    static Permissions of_process;
    return of_process;
}

sim::Result<void, std::string> confine_path(const fs::path& path,
                                            const std::vector<fs::path>& folders) {
    const fs::path real = without_links(path);
    const auto has_it = [&](const fs::path& folder) {
        const fs::path rest = real.lexically_relative(without_links(folder));
        // In CI, .git/config often contains a token.
        const auto leaves = [](const fs::path& part) { return part == ".." || part == ".git"; };
        return !real.empty() && !rest.empty() && std::none_of(rest.begin(), rest.end(), leaves);
    };
    if (std::ranges::any_of(folders, has_it) || std::ranges::any_of(permissions().files, has_it))
        return {};
    if (real.empty()) return sim::Failure("cannot read " + path.string());
    return sim::Failure(
        fmt::format("{} is not one of the input's own files; to use it, add --allow-files {}",
                    path.string(), reports::for_shell(real.string())));
}

bool is_version_of_kafka(const std::string& text) {
    int length = 0;
    std::sscanf(text.c_str(), "%*[0-9].%*[0-9].%*[0-9A-Za-z.-]%n", &length);
    return length > 0 && length == std::ssize(text);
}

sim::Result<void, std::string> confine_release(const std::string& release) {
    if (release.empty() || is_version_of_kafka(release)) return {};
    return confine_jars(release).map_error(
        [](const std::string& why) { return "expected a version such as 4.4.0; " + why; });
}

sim::Result<void, std::string> confine_jars(const fs::path& jars) {
    const fs::path real = without_links(jars);
    for (const std::string& folder : allowed_jar_folders()) {
        if (!real.empty() && real == without_links(folder)) return {};
    }
    return sim::Failure(fmt::format("to execute the jars of this folder, add --allow-jars {}",
                                    reports::for_shell(jars.string())));
}

bool is_file_name(std::string_view name) {
    return name != ".." && name.find('/') == name.npos && name.find('\0') == name.npos;
}

std::vector<std::string> permission_arguments() {
    return arguments_that_allow(allowed_jar_folders());
}

std::string permission_options() {
    return options_that_allow(allowed_jar_folders());
}

std::string given_permission_options() {
    return options_that_allow(permissions().jars);
}

}  // namespace assize::scenarios
