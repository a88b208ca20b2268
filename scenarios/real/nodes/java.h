#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "scenarios/os/subprocess.h"
#include "scenarios/real/nodes/distribution.h"
#include "sim/result.h"

namespace assize::scenarios::real {

/// The environment variables that add options to every JVM. Our JVMs do not inherit them, because
/// the options could open a port for JMX or a debugger.
inline const std::vector<std::string> kJavaOptionVariables{"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS",
                                                           "_JAVA_OPTIONS"};

/// Returns the command for a JVM with Kafka's jars that is cheap to start. `arguments` are further
/// options, the main class and its arguments.
std::vector<std::string> java_command(const Distribution& distribution,
                                      const std::vector<std::string>& arguments);
/// Returns the options for a JVM that appends its output to `log`, and works in its folder.
ChildOptions logging_to(const std::filesystem::path& log);
/// Writes the files with which a JVM of java_command() in that folder logs at INFO, with the date
/// in UTC. Fails: like write_whole_file().
sim::Result<void, std::string> write_logging_settings(const std::filesystem::path& folder);

/// Runs a program, which ends at the latest with this process, and waits for it.
/// Fails: with the end of its output, or the error of the system.
sim::Result<void, std::string> run_to_end(const std::vector<std::string>& command,
                                          const ChildOptions& options);
/// Returns the last lines of a file, or nothing if it cannot be read.
std::string last_lines_of(const std::filesystem::path& file);

}  // namespace assize::scenarios::real
