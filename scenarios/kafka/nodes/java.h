#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "scenarios/kafka/nodes/distribution.h"
#include "sim/native/os/subprocess.h"
#include "sim/native/supervisor/supervisor.h"
#include "sim/result.h"

namespace assize::scenarios::real {

/// The environment variables that add options to every JVM. Our JVMs do not inherit them, because
/// the options could open a port for JMX or a debugger.
inline const std::vector<std::string> kJavaOptionVariables{"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS",
                                                           "_JAVA_OPTIONS"};

/// Returns the command line for a JVM that has Kafka's jars and is tuned to start quickly.
/// `arguments` contains additional JVM options, the main class and its arguments.
std::vector<std::string> java_command(const Distribution& distribution,
                                      const std::vector<std::string>& arguments);

inline constexpr std::string_view kArchiveOfClasses = "classes.jsa";

/// Returns a JVM that runs in `folder`, without its main class. It uses the class archive
/// `archive`. If that path is empty, the JVM writes an archive to `folder` when it exits. `own_jar`
/// is added to the class path. In virtual time, the JVM sees its files under the same paths on
/// every machine, because the paths appear in its log and influence the order of its hash tables.
/// Fails: In virtual time, Java is only a script, or its root folder cannot be made.
/// Requires: In virtual time, no simulation exists in this thread.
sim::Result<supervisor::Sandbox, std::string> jvm_for(Distribution distribution,
                                                      const std::filesystem::path& folder,
                                                      const std::filesystem::path& archive,
                                                      supervisor::Clock clock,
                                                      const std::filesystem::path& own_jar = {});
/// A value of `archive` for a JVM that neither reads nor writes one.
inline constexpr const char* kNoArchive = "/dev/null/none";

/// Completes a cold or warm JVM. `main` has the class and its arguments. The JVM resolves names
/// with FOLDER/NAME.hosts, and appends its output to FOLDER/NAME.log.
supervisor::Sandbox with_main_class(supervisor::Sandbox jvm, const std::filesystem::path& folder,
                                    const std::string& name, const std::vector<std::string>& main);

/// Runs a program, and returns its exit status (see supervisor::Program::run()).
using SupervisedBody =
    std::function<sim::Result<int, std::string>(sim::Fiber&, supervisor::Supervisor&)>;
/// Calls `body` in a simulation of its own, for at most `limit` of virtual time.
/// Fails: The body fails, does not return in time, or returns another status than `expected`, or
/// the simulation is not repeatable.
/// Requires: No simulation exists in this thread.
sim::Result<void, std::string> run_alone(const SupervisedBody& body, int expected,
                                         sim::Duration limit = sim::Duration::seconds(120));
/// Runs a JVM that must succeed. The message of a failure has the end of its output.
sim::Result<void, std::string> run_alone(const supervisor::Sandbox& jvm);

/// Returns the options for a JVM that appends its output to `log`. The JVM's working directory is
/// the folder of `log`.
os::ChildOptions logging_to(const std::filesystem::path& log);
/// Writes the Log4j configuration for a JVM that java_command() starts in `folder`. The JVM then
/// logs at level INFO, with dates in UTC.
/// Fails: write_whole_file() fails.
sim::Result<void, std::string> write_logging_settings(const std::filesystem::path& folder);

/// Runs a program and waits for it to finish. The program is killed if this process ends first.
/// Fails: The program fails or cannot be started. The message contains the end of the program's
/// output, or the system's error.
sim::Result<void, std::string> run_to_end(const std::vector<std::string>& command,
                                          const os::ChildOptions& options);
/// Compiles Java sources, given by their file names, against Kafka's jars into FOLDER/classes.
/// Fails: There is no JDK, or the jars do not suit the sources.
sim::Result<void, std::string> compile_java(const Distribution& distribution,
                                            const std::map<std::string, std::string_view>& sources,
                                            const std::filesystem::path& folder);

/// Returns the last lines of a file, or an empty string if the file cannot be read.
std::string last_lines_of(const std::filesystem::path& file);

}  // namespace assize::scenarios::real
