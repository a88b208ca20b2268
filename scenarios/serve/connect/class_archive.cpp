#include "scenarios/serve/connect/class_archive.h"

#include "scenarios/kafka/nodes/java.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/serve/app/calm_session.h"

namespace assize::scenarios::serve {

namespace {

/// The session waits for no late output, and the JVM gets the time to write its archive at its end.
Plan plan_for_archive(Plan plan) {
    AppPlan& app = *plan.app;
    app.results.clear();
    app.agreements.clear();
    app.check.reset();
    for (DeliveryPlan& each : app.deliveries) each.within = sim::Duration::seconds(1);
    for (ServicePlan& each : app.services) {
        if (each.kind) each.stop_within = sim::Duration::seconds(60);
    }
    return plan;
}

}  // namespace

std::filesystem::path archive_of_classes(const ConnectCluster& connect, const Plan& plan,
                                         const std::vector<std::string>& command,
                                         const real::Progress& progress) {
    const auto fill = [&](const std::filesystem::path& part) -> sim::Result<void, std::string> {
        if (progress) progress("running the scenario once, to store the classes of its plugins");
        CalmSession session;
        TRY(session.start(
            plan_for_archive(plan),
            {"--virtual-time", "--archive-classes=" + (part / real::kArchiveOfClasses).string()},
            command));
        if (session.wait() <= static_cast<int>(ExitCode::kUndecided)) return {};
        return sim::Failure(std::string("the connectors did not run"));
    };
    const std::filesystem::path folder = connect.cache_folder();
    return real::make_once(folder, fill) ? folder / real::kArchiveOfClasses : "";
}

}  // namespace assize::scenarios::serve
