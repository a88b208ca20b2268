#include "scenarios/plan/app_plan.h"

#include <algorithm>
#include <cctype>

#include "sim/containers.h"

namespace assize::scenarios {

namespace {

char upper_case_of(char letter) {
    return static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
}

void add_command(std::vector<std::string>& all, const std::optional<std::string>& command) {
    if (command && !sim::contains(all, *command)) all.push_back(*command);
}

}  // namespace

bool has_program(const AppPlan& app) {
    return !std::ranges::all_of(app.services, &ServicePlan::is_database);
}

const ServicePlan* first_worker_of(const AppPlan& app) {
    return sim::find_by(app.services, true, &ServicePlan::is_worker);
}

std::vector<std::string> listings_of(const AppPlan& app) {
    std::vector<std::string> all;
    for (const DeliveryPlan& each : app.deliveries) {
        add_command(all, each.from_command);
        add_command(all, each.to_command);
    }
    for (const ResultPlan& each : app.results) add_command(all, each.command);
    for (const AgreementPlan& each : app.agreements) {
        add_command(all, each.command);
        add_command(all, each.other_command);
    }
    return all;
}

std::vector<std::string> options_of_server(const ServicePlan& service) {
    std::vector<std::string> all;
    for (const auto& [key, value] : service.config) {
        // MariaDB would take "true" for a file name in an option such as --log-bin.
        const bool is_flag =
            service.kind == ServiceKind::kMariaDb && (value == "true" || value == "false");
        all.push_back(!is_flag          ? "--" + key + "=" + value
                      : value == "true" ? "--" + key
                                        : "--skip-" + key);
    }
    return all;
}

std::vector<std::string> commands_of(const AppPlan& app) {
    std::vector<std::string> all;
    for (const ServicePlan& each : app.services) {
        add_command(all, each.command);
        const std::string server = each.is_worker()                      ? "connect-distributed "
                                   : each.kind == ServiceKind::kPostgres ? "postgres "
                                                                         : "mariadbd ";
        for (const std::string& option : options_of_server(each)) add_command(all, server + option);
        for (const std::string& file : each.connectors) add_command(all, server + file);
        if (each.ready) add_command(all, each.ready->command);
    }
    add_command(all, app.setup);
    if (app.ready) add_command(all, app.ready->command);
    add_command(all, app.load);
    for (const std::string& each : listings_of(app)) add_command(all, each);
    add_command(all, app.check);
    return all;
}

const ServicePlan* find_service(const std::optional<AppPlan>& app, std::string_view name) {
    if (!app) return nullptr;
    return sim::find_where(app->services, [&](const ServicePlan& each) {
        return each.name == name || each.process() == name;
    });
}

std::string variable_of(const ServicePlan& service, std::string_view subject) {
    std::string name = service.name + "_" + std::string(subject);
    for (char& each : name) each = each == '-' ? '_' : upper_case_of(each);
    return name;
}

bool is_wanted_command(std::string_view wanted, std::string_view command) {
    return wanted == kAnyCommand || std::ranges::equal(wanted, command, {}, upper_case_of);
}

}  // namespace assize::scenarios
