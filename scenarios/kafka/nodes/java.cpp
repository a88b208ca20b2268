#include "scenarios/kafka/nodes/java.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <poll.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <iterator>

#include "sim/native/os/output_file.h"

namespace assize::scenarios::real {

namespace {

constexpr const char* kCopiedJars = "jars";

constexpr std::array kOptionsInVirtualTime{
    // A JVM on one processor needs no second compiler thread, and no limits of a container.
    "-XX:-UseContainerSupport", "-XX:CICompilerCount=1", "-XX:-UseDynamicNumberOfCompilerThreads",
    // This matters only on a machine that cannot hide its processor.
    "-XX:UseAVX=0",
    // The compression libraries unpack their native code, and the root folder has no /tmp.
    "-Djava.io.tmpdir=/srv"};

supervisor::Sandbox java_in(const std::filesystem::path& root) {
    return {.command = {kJavaInRoot},
            .environment = {"LC_CTYPE=C.UTF-8", "LD_LIBRARY_PATH=/lib64", "MALLOC_ARENA_MAX=1",
                            "GLIBC_TUNABLES=glibc.cpu.hwcap_mask=0:glibc.cpu.hwcaps=-AVX512F,"
                            "-AVX512CD,-AVX512BW,-AVX512DQ,-AVX512VL,-AVX2,-AVX"},
            .root = root,
            .processor = supervisor::Processor::kFixed};
}

/// Copies the JDK and the jars to the cache, so that neither their places nor their dates matter.
sim::Result<void, std::string> make_root(const Distribution& distribution) {
    if (!distribution.jdk) {
        return sim::Failure(fmt::format(
            "virtual time needs the folder of a JDK, but {} is not in one. Set JAVA_HOME",
            distribution.java.string()));
    }
    const auto fill = [&](const std::filesystem::path& part) -> sim::Result<void, std::string> {
        TRY(fill_root(*distribution.jdk, part));
        // The archives of Kafka's classes extend this one of the JDK's classes.
        supervisor::Sandbox dump = java_in(part);
        dump.command.insert(dump.command.end(), {"-XX:+UseSerialGC", "-Xshare:dump"});
        dump.output = part / "archive.log";
        return run_alone(dump);
    };
    TRY(make_once(distribution.jdk->root, fill));
    return make_once(distribution.derived / kCopiedJars,
                     std::bind_front(copy_without_dates, distribution.named_jars()));
}

}  // namespace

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

sim::Result<supervisor::Sandbox, std::string> jvm_for(Distribution distribution,
                                                      const std::filesystem::path& folder,
                                                      const std::filesystem::path& archive,
                                                      supervisor::Clock clock,
                                                      const std::filesystem::path& own_jar) {
    const bool is_virtual = clock == supervisor::Clock::kVirtual;
    supervisor::Sandbox jvm{.command = {}};
    const auto shown = [&](const std::string& name, const std::filesystem::path& real) {
        jvm.mounts[name] = real;
        return is_virtual ? std::filesystem::path(supervisor::kMountFolder) / name : real;
    };
    std::vector<std::string> options;
    if (is_virtual) {
        TRY(make_root(distribution));
        jvm = java_in(distribution.jdk->root);
        distribution.java = kJavaInRoot;
        options.assign(kOptionsInVirtualTime.begin(), kOptionsInVirtualTime.end());
        const auto jars = shown("kafka", distribution.derived / kCopiedJars);
        for (std::filesystem::path& jar : distribution.jars) jar = jars / jar.filename();
    }
    jvm.working_folder = shown("nodes", folder);
    if (!own_jar.empty()) distribution.jars.push_back(shown(own_jar.filename(), own_jar));
    std::error_code ignored;
    if (archive.empty())
        options.push_back(fmt::format("-XX:ArchiveClassesAtExit={}", kArchiveOfClasses));
    if (std::filesystem::exists(archive, ignored))
        options.push_back("-XX:SharedArchiveFile=" + shown("classes.jsa", archive).string());
    jvm.command = java_command(distribution, options);
    return jvm;
}

supervisor::Sandbox with_main_class(supervisor::Sandbox jvm, const std::filesystem::path& folder,
                                    const std::string& name, const std::vector<std::string>& main) {
    jvm.output = folder / (name + ".log");
    jvm.texts["name"] = name;  // See Hooks.java.
    if (jvm.image.empty()) {
        jvm.command.push_back("-Djdk.net.hosts.file=" + name + ".hosts");
        jvm.command.insert(jvm.command.end(), main.begin(), main.end());
    } else {  // See WarmJvm.java.
        jvm.mounts["hosts"] = folder / (name + ".hosts");
        jvm.texts["arguments"] = fmt::to_string(fmt::join(main, "\n"));
    }
    return jvm;
}

sim::Result<void, std::string> run_alone(const SupervisedBody& body, int expected,
                                         sim::Duration limit) {
    const os::PrivateFolder sockets = TRY(os::make_private_folder());
    sim::Simulation simulation({});
    supervisor::EventLoop loop(simulation, supervisor::Clock::kVirtual);
    supervisor::Supervisor supervisor(loop, {.sockets = sockets});
    sim::Result<int, std::string> status = sim::Failure(std::string("did not stop"));
    // The files and caches that this JVM leaves behind must be older than every run.
    const sim::ClockOptions clock{.wall_at_start =
                                      sim::kWallEpoch - sim::Duration::seconds(86'400)};
    simulation.add_host({.name = "jvm", .clock = clock}).start("jvm", [&](sim::Fiber& fiber) {
        status = body(fiber, supervisor);
    });
    loop.run_until(simulation.now() + limit);
    simulation.end();
    if (TRY(status) != expected) return sim::Failure(fmt::format("ended with status {}", *status));
    if (supervisor.is_repeatable) return {};
    return sim::Failure(std::string("computed for too long without a system call"));
}

sim::Result<void, std::string> run_alone(const supervisor::Sandbox& jvm) {
    const auto run = [&](sim::Fiber& fiber, supervisor::Supervisor& supervisor) {
        return supervisor::Program(supervisor, jvm).run(fiber);
    };
    return run_alone(run, 0).map_error([&](const std::string& why) {
        return fmt::format("Java {}:\n{}", why, last_lines_of(jvm.output));
    });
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
                             // The driver of the clients replaces System.out in a warm JVM.
                             "log4j.appender.out.follow=true\n"
                             "log4j.appender.out.layout=org.apache.log4j.PatternLayout\n"
                             "log4j.appender.out.layout.ConversionPattern=" +
                                 pattern));
    return os::write_whole_file(folder / "log4j2.properties",
                                "rootLogger.level=INFO\n"
                                "rootLogger.appenderRef.out.ref=out\n"
                                "appender.out.type=Console\n"
                                "appender.out.name=out\n"
                                "appender.out.follow=true\n"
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
