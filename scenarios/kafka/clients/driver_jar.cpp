#include "scenarios/kafka/clients/driver_jar.h"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/kafka/nodes/java.h"
#include "sim/native/os/output_file.h"
#include "sim/running_hash.h"

namespace assize::scenarios::real {

namespace {

constexpr std::string_view kSourceOfDriver =
#include "scenarios/kafka/clients/Driver.java.inc"
    ;
constexpr std::string_view kSourceOfShareCalls =
#include "scenarios/kafka/clients/ShareCalls.java.inc"
    ;
/// The jars that the clients need. A JVM starts faster without the others.
constexpr std::string_view kJarsOfClients[] = {"kafka-clients-", "slf4j-",  "reload4j", "log4j-",
                                               "lz4-",           "snappy-", "zstd-"};

sim::Result<void, std::string> compile_driver(const Distribution& clients,
                                              const std::filesystem::path& folder) {
    std::map<std::string, std::string_view> sources{{"Driver.java", kSourceOfDriver}};
    if (clients.is_at_least(4, 1)) sources["ShareCalls.java"] = kSourceOfShareCalls;
    TRY(compile_java(clients, sources, folder));
    return run_to_end(java_command(clients, {"-m", "jdk.jartool/sun.tools.jar.Main", "cf0",
                                             "driver.jar", "-C", "classes", "."}),
                      logging_to(folder / "compiler.log"));
}

/// Compiles the driver, and runs it once so that Java writes the archive of its classes.
sim::Result<void, std::string> build_driver(const Distribution& clients,
                                            const std::filesystem::path& folder) {
    TRY(compile_driver(clients, folder));
    TRY(write_logging_settings(folder));
    supervisor::Sandbox jvm =
        jvm_for(clients, folder, "", supervisor::Clock::kVirtual, folder / "driver.jar");
    jvm.command.emplace_back("Driver");
    jvm.output = folder / "archive.log";
    const auto load_classes = [&](sim::Fiber& fiber, supervisor::Supervisor& supervisor) {
        return supervisor::Program(supervisor, jvm).run(fiber);
    };
    return run_alone(TRY(os::make_private_folder()), load_classes, 0)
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
    hash.add(kSourceOfShareCalls);
    const std::filesystem::path cache =
        clients.derived / fmt::format("driver-{:016x}", hash.value());
    TRY(make_once(cache, std::bind_front(build_driver, clients)));
    TRY(write_logging_settings(folder));
    return jvm_for(clients, folder, cache / kArchiveOfClasses, supervisor::Clock::kVirtual,
                   cache / "driver.jar");
}

}  // namespace assize::scenarios::real
