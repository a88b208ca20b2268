#include "scenarios/real/clients/driver_jar.h"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/os/output_file.h"
#include "scenarios/real/nodes/java.h"
#include "sim/running_hash.h"

namespace assize::scenarios::real {

namespace {

constexpr std::string_view kSourceOfDriver =
#include "scenarios/real/clients/Driver.java.inc"
    ;
/// The jars that the clients need. A JVM starts faster without the others.
constexpr std::string_view kJarsOfClients[] = {"kafka-clients-", "slf4j-",  "reload4j", "log4j-",
                                               "lz4-",           "snappy-", "zstd-"};

sim::Result<void, std::string> compile_driver(const Distribution& clients,
                                              const std::filesystem::path& folder) {
    TRY(write_whole_file(folder / "Driver.java", kSourceOfDriver));
    const auto run_tool = [&](const std::vector<std::string>& arguments) {
        return run_to_end(java_command(clients, arguments), logging_to(folder / "compiler.log"));
    };
    return run_tool({"com.sun.tools.javac.Main", "-proc:none", "-d", "classes", "Driver.java"})
        .and_then([&] {
            return run_tool({"-m", "jdk.jartool/sun.tools.jar.Main", "cf0", "driver.jar", "-C",
                             "classes", "."});
        })
        .map_error([&](const std::string& output) {
            return fmt::format(
                "cannot compile the driver for the Java clients {}. It needs intact jars and a JDK "
                "17 or later, "
                "such "
                "as Debian's package default-jdk-headless. The compiler wrote:\n{}",
                clients.version, output);
        });
}

/// Compiles the driver, and runs it once so that Java writes the archive of its classes.
sim::Result<void, std::string> build_driver(const Distribution& clients,
                                            const std::filesystem::path& folder) {
    TRY(compile_driver(clients, folder));
    TRY(write_logging_settings(folder));
    supervisor::Sandbox jvm = jvm_for(clients, folder, "", Clock::kVirtual, folder / "driver.jar");
    jvm.command.emplace_back("Driver");
    jvm.output = folder / "archive.log";
    const auto load_classes = [&](sim::Fiber& fiber, supervisor::Supervisor& supervisor) {
        return supervisor::Program(supervisor, jvm).run(fiber);
    };
    return run_alone(TRY(make_private_folder()), load_classes, 0)
        .map_error([&](const std::string& why) {
            return fmt::format("the driver for the Java clients {}:\n{}", why,
                               last_lines_of(jvm.output));
        });
}

}  // namespace

sim::Result<supervisor::Sandbox, std::string> prepare_driver(Distribution clients,
                                                             const std::filesystem::path& folder) {
    std::erase_if(clients.jars, [](const std::filesystem::path& jar) {
        return std::ranges::none_of(kJarsOfClients, [&](std::string_view name) {
            return jar.filename().string().starts_with(name);
        });
    });
    sim::RunningHash hash;
    hash.add(kSourceOfDriver);
    const std::filesystem::path cache =
        clients.derived / fmt::format("driver-{:016x}", hash.value());
    TRY(make_once(cache, std::bind_front(build_driver, clients)));
    TRY(write_logging_settings(folder));
    return jvm_for(clients, folder, cache / kArchiveOfClasses, Clock::kVirtual,
                   cache / "driver.jar");
}

}  // namespace assize::scenarios::real
