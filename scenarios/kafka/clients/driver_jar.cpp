#include "scenarios/kafka/clients/driver_jar.h"

#include <algorithm>

#include "scenarios/kafka/nodes/java.h"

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
    TRY(compile_java(clients, sources_of_driver(clients), folder));
    return run_to_end(java_command(clients, {"-m", "jdk.jartool/sun.tools.jar.Main", "cf0",
                                             "driver.jar", "-C", "classes", "."}),
                      logging_to(folder / "compiler.log"));
}

/// Adds the driver's jar to a JVM, and removes the jars that the clients do not need.
sim::Result<supervisor::Sandbox, std::string> jvm_of_driver(Distribution clients,
                                                            const std::filesystem::path& folder,
                                                            const std::filesystem::path& archive,
                                                            const std::filesystem::path& cache) {
    TRY(jvm_for(clients, folder, kNoArchive, supervisor::Clock::kVirtual));  // Copies all jars.
    std::erase_if(clients.jars, [](const std::filesystem::path& jar) {
        return std::ranges::none_of(kJarsOfClients, [&](std::string_view name) {
            return jar.filename().string().starts_with(name);
        });
    });
    TRY(write_logging_settings(folder));
    return jvm_for(clients, folder, archive, supervisor::Clock::kVirtual,
                   cache / "undated/driver.jar");
}

/// Compiles the driver, and runs it once so that Java writes the archive of its classes.
sim::Result<void, std::string> build_driver(const Distribution& clients,
                                            const std::filesystem::path& folder) {
    TRY(compile_driver(clients, folder));
    TRY(copy_without_dates({{"undated/driver.jar", folder / "driver.jar"}}, folder));
    supervisor::Sandbox jvm = TRY(jvm_of_driver(clients, folder, "", folder));
    jvm.command.emplace_back("Driver");
    jvm.output = folder / "archive.log";
    return run_alone(jvm).map_error(
        [](const std::string& why) { return "the driver for the Java clients failed. " + why; });
}

}  // namespace

std::map<std::string, std::string_view> sources_of_driver(const Distribution& clients) {
    std::map<std::string, std::string_view> sources{{"Driver.java", kSourceOfDriver}};
    if (clients.is_at_least(4, 1)) sources["ShareCalls.java"] = kSourceOfShareCalls;
    return sources;
}

sim::Result<supervisor::Sandbox, std::string> prepare_driver(const Distribution& clients,
                                                             const std::filesystem::path& folder) {
    const std::filesystem::path cache = clients.derived / "driver";
    TRY(make_once(cache, std::bind_front(build_driver, clients)));
    return jvm_of_driver(clients, folder, cache / kArchiveOfClasses, cache);
}

}  // namespace assize::scenarios::real
