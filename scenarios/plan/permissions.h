#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/result.h"

namespace assize::scenarios {

/// The files and programs that input files may name. Input files are untrusted, so only the command
/// line can extend these permissions (see SECURITY.md).
struct Permissions {
    std::vector<std::string> files = {};     // The values of --allow-files.
    std::vector<std::string> jars = {};      // The values of --allow-jars.
    std::vector<std::string> settings = {};  // The values of --allow-setting.
    bool commands = false;                   // True with --allow-commands.
    /// The values of --on and --clients, by the keys "on" and "clients". Their folders are allowed.
    std::map<std::string, std::string> targets = {};
};

/// Returns the permissions of this process. They must be set before the first input is read.
Permissions& permissions();

/// Checks a path that an input file names. The path does not have to exist.
/// Fails: After links are resolved, the path is below none of `folders`, or is in a `.git` there,
/// and --allow-files does not cover it. The message names that option.
sim::Result<void, std::string> confine_path(const std::filesystem::path& path,
                                            const std::vector<std::filesystem::path>& folders);

/// Returns true for texts such as "4.4.0" and "4.5.0-rc1".
bool is_version_of_kafka(const std::string& text);

/// Checks a release of Kafka that an input file names.
/// Fails: It is a folder that the command line does not name. The message names --allow-jars.
sim::Result<void, std::string> confine_release(const std::string& release);

/// Checks a folder of jars that an input file names.
/// Fails: The command line does not name the folder. The message names --allow-jars.
sim::Result<void, std::string> confine_jars(const std::filesystem::path& jars);

/// Returns true if appending `name` to a folder cannot lead out of that folder.
bool is_file_name(std::string_view name);

/// Returns the arguments with which a child process can read the plans that this process writes.
std::vector<std::string> permission_arguments();
/// Returns the same arguments for a printed command. Each one is quoted, and follows a space.
std::string permission_options();
/// Like permission_options(), for a command that also repeats --on and --clients.
std::string given_permission_options();

}  // namespace assize::scenarios
