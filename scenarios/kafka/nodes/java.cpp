#include "scenarios/kafka/nodes/java.h"

#include <fmt/format.h>
#include <poll.h>

#include <algorithm>
#include <fstream>
#include <iterator>

#include "sim/native/os/output_file.h"

namespace assize::scenarios::real {

std::vector<std::string> java_command(const Distribution& distribution,
                                      const std::vector<std::string>& arguments) {
    std::string class_path;
    for (const std::filesystem::path& jar : distribution.jars) {
        class_path += (class_path.empty() ? "" : ":") + jar.string();
    }
    std::vector<std::string> command = {
        distribution.java.string(), "-cp", class_path, "-XX:+IgnoreUnrecognizedVMOptions",
        // Turn off the optimizing JIT compiler and the parallel garbage collector. A node runs for
        // only about a minute, which is too short to benefit from them.
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms128m", "-Xmn64m", "-Xmx1g",
        "-XX:MetaspaceSize=128m",
        // Turn off the performance data file, because a killed JVM would leave that file behind.
        "-XX:-UsePerfData", "-Djava.net.preferIPv4Stack=true", "-Duser.timezone=UTC",
        "-Dlog4j.configuration=file:log4j.properties",
        "-Dlog4j2.configurationFile=log4j2.properties"};
    command.insert(command.end(), arguments.begin(), arguments.end());
    return command;
}

supervisor::Sandbox jvm_for(Distribution distribution, const std::filesystem::path& folder,
                            const std::filesystem::path& archive, supervisor::Clock clock,
                            const std::filesystem::path& own_jar) {
    supervisor::Sandbox jvm{.command = {}, .environment = {"LC_ALL=C.UTF-8"}};
    const auto shown = [&](const std::string& name, const std::filesystem::path& real) {
        jvm.mounts[name] = real;
        return clock == supervisor::Clock::kReal
                   ? real
                   : std::filesystem::path(supervisor::kMountFolder) / name;
    };
    jvm.working_folder = shown("nodes", folder);
    const auto jars = shown("kafka", distribution.jars.front().parent_path());
    for (std::filesystem::path& jar : distribution.jars) jar = jars / jar.filename();
    if (!own_jar.empty()) distribution.jars.push_back(shown(own_jar.filename(), own_jar));
    std::error_code ignored;
    std::vector<std::string> options;
    if (archive.empty()) options = {fmt::format("-XX:ArchiveClassesAtExit={}", kArchiveOfClasses)};
    if (std::filesystem::exists(archive, ignored))
        options = {"-XX:SharedArchiveFile=" + shown("classes.jsa", archive).string()};
    if (clock == supervisor::Clock::kVirtual) {
        // A JVM on one processor needs no second compiler thread, and no limits of a container.
        options.insert(options.end(), {"-XX:-UseContainerSupport", "-XX:CICompilerCount=1",
                                       "-XX:-UseDynamicNumberOfCompilerThreads"});
        // The compression libraries unpack their native code. In the shared /tmp, two runs with the
        // same seed would choose the same name for it.
        options.push_back(fmt::format("-Djava.io.tmpdir={}", supervisor::kMountFolder));
        distribution.java = std::filesystem::canonical(distribution.java, ignored);
    }
    jvm.command = java_command(distribution, options);
    return jvm;
}

sim::Result<void, std::string> run_alone(const os::PrivateFolder& sockets,
                                         const SupervisedBody& body, int expected) {
    sim::Simulation simulation({});
    supervisor::EventLoop loop(simulation, supervisor::Clock::kVirtual);
    supervisor::Supervisor supervisor(loop, {.sockets = sockets});
    sim::Result<int, std::string> status = sim::Failure(std::string("did not stop"));
    simulation.add_host({.name = "jvm"}).start("jvm", [&](sim::Fiber& fiber) {
        status = body(fiber, supervisor);
    });
    loop.run_until(simulation.now() + sim::Duration::seconds(120));
    simulation.end();
    if (TRY(status) == expected) return {};
    return sim::Failure(fmt::format("ended with status {}", *status));
}

os::ChildOptions logging_to(const std::filesystem::path& log) {
    return {.file = log.string(),
            .appends = true,
            .hidden_variables = kJavaOptionVariables,
            .folder = log.parent_path().string()};
}

sim::Result<void, std::string> write_logging_settings(const std::filesystem::path& folder) {
    const std::string pattern = "[%d{yyyy-MM-dd HH:mm:ss,SSS}] %p %m (%c)%n\n";
    // Write a configuration for both logging libraries. The distributions of Kafka 4 use Log4j 2.
    // Older distributions and our pom.xml use reload4j.
    TRY(os::write_whole_file(folder / "log4j.properties",
                             "log4j.rootLogger=INFO,out\n"
                             // If this logger were at INFO, it would write a line each time Assize
                             // polls the server.
                             "log4j.logger.org.apache.zookeeper.server.NIOServerCnxn=WARN\n"
                             "log4j.appender.out=org.apache.log4j.ConsoleAppender\n"
                             "log4j.appender.out.layout=org.apache.log4j.PatternLayout\n"
                             "log4j.appender.out.layout.ConversionPattern=" +
                                 pattern));
    return os::write_whole_file(folder / "log4j2.properties",
                                "rootLogger.level=INFO\n"
                                "rootLogger.appenderRef.out.ref=out\n"
                                "appender.out.type=Console\n"
                                "appender.out.name=out\n"
                                "appender.out.layout.type=PatternLayout\n"
                                "appender.out.layout.pattern=" +
                                    pattern);
}

sim::Result<void, std::string> run_to_end(const std::vector<std::string>& command,
                                          const os::ChildOptions& options) {
    os::ChildProcess program;
    TRY(program.start(command, options));
    while (!program.exit_status()) poll(nullptr, 0, 10);
    if (program.exit_status() == 0) return {};
    return sim::Failure(last_lines_of(options.file));
}

sim::Result<void, std::string> compile_java(const Distribution& distribution,
                                            const std::map<std::string, std::string_view>& sources,
                                            const std::filesystem::path& folder) {
    std::vector<std::string> arguments{"com.sun.tools.javac.Main", "-proc:none", "-d", "classes"};
    for (const auto& [name, text] : sources) {
        TRY(os::write_whole_file(folder / name, text));
        arguments.push_back(name);
    }
    return run_to_end(java_command(distribution, arguments), logging_to(folder / "compiler.log"))
        .map_error([&](const std::string& output) {
            return fmt::format(
                "cannot compile {} for Kafka {}. It needs intact jars and a JDK 17 or later, such "
                "as Debian's package default-jdk-headless. The compiler wrote:\n{}",
                sources.begin()->first, distribution.version, output);
        });
}

std::string last_lines_of(const std::filesystem::path& file) {
    constexpr std::streamoff kBytes = 8192;
    constexpr int kLines = 30;
    std::ifstream stream(file, std::ios::ate);
    stream.seekg(std::max<std::streamoff>(stream.tellg() - kBytes, 0));
    std::string text(std::istreambuf_iterator<char>(stream), {});
    if (text.ends_with('\n')) text.pop_back();
    int lines = 0;
    const auto begin = std::find_if(text.rbegin(), text.rend(),
                                    [&](char c) { return c == '\n' && ++lines == kLines; });
    return {begin.base(), text.end()};
}

}  // namespace assize::scenarios::real
