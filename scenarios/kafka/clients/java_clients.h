#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "scenarios/plan/plan.h"
#include "scenarios/run/workloads/client_library.h"
#include "sim/native/supervisor/supervisor.h"

namespace assize::scenarios::real {

struct ClientJvm;

/// Returns the settings of a Java client. The keys that have no effect on the model's clients are
/// left out, because many of them name a class or a file.
model::config::Settings settings_for_java(sim::Fiber& fiber, model::config::Scope scope,
                                          model::config::Settings settings,
                                          const std::vector<sim::Address>& bootstrap);

/// Kafka's own clients. Each incarnation of an application gets a JVM when it opens its first
/// client. The JVM runs inside the application's simulated process, so the faults of that process
/// and of its host apply to the JVM. Its connections pass through the simulated network.
class JavaClients final : public ClientLibrary {
public:
    /// `driver` is the result of prepare_driver() or warm_jvm() for `folder`. The folder gets the
    /// files NAME.log and NAME.hosts for each application.
    JavaClients(const Plan& plan, supervisor::Sandbox driver, std::filesystem::path folder)
        : plan_(plan), driver_(std::move(driver)), folder_(std::move(folder)) {}

    /// Requires: This is called before open(), and the supervisor outlives the simulation's fibers.
    void use(supervisor::Supervisor& supervisor) { supervisor_ = &supervisor; }
    std::unique_ptr<ProducerClient> open(sim::Fiber& fiber, const ProducerRecipe& recipe) override;
    std::unique_ptr<ConsumerClient> open(sim::Fiber& fiber, const ConsumerRecipe& recipe) override;

    /// Returns the first failure of a JVM or of the driver. The run then has no verdict.
    const std::optional<std::string>& error() const { return error_; }
    /// Returns the JVM of the fiber's process, and starts it if necessary.
    std::shared_ptr<ClientJvm> jvm_of(sim::Fiber& fiber, const std::vector<sim::Address>& brokers);

private:
    sim::Result<int, std::string> run_jvm(sim::Fiber& fiber, const std::shared_ptr<ClientJvm>& jvm,
                                          const std::string& subnet,
                                          const std::vector<sim::Address>& brokers);

    const Plan& plan_;
    const supervisor::Sandbox driver_;
    const std::filesystem::path folder_;
    supervisor::Supervisor* supervisor_ = nullptr;
    std::map<std::string, std::shared_ptr<ClientJvm>> jvms_;  // The latest one of each application.
    int started_ = 0;
    std::optional<std::string> error_;
};

}  // namespace assize::scenarios::real
