// This file defines the table [[app.service]].

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>

#include "model/events/names.h"
#include "scenarios/plan/format/settings_codec.h"
#include "scenarios/plan/format/shell_command_codec.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/target_text.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

constexpr std::array kServiceKindWords{"postgres", "mariadb", "connect"};

/// Returns true if the text starts with a letter, and has only letters, digits, '_' and '-'.
bool is_plain_word(std::string_view text) {
    const auto fits = [](unsigned char each) {
        return std::isalnum(each) || each == '_' || each == '-';
    };
    return !text.empty() && std::isalpha(static_cast<unsigned char>(text.front())) &&
           std::ranges::all_of(text, fits);
}

/// Returns why a service cannot have this name, or an empty string.
std::string validate_name_of_service(const std::string& name, const Scenario& scenario) {
    const auto target = parse_target(name);
    const bool is_taken = !target || target->kind != TargetText::Kind::kName ||
                          name == kAppTarget || name == "outside" ||
                          model::role_of_process(name) != model::ProcessRole::kOther ||
                          sim::contains(names_of_clients(scenario), name);
    if (is_taken) return fmt::format("'{}' is another target already; choose another name", name);
    if (std::ranges::count(scenario.app->services, name, &ServicePlan::name) == 1) return "";
    return fmt::format("two services have the name '{}'", name);
}

struct ServiceKindCodec : WordCodec<ServiceKind, kServiceKindWords> {
    static std::optional<ServiceKind> read(ParseContext& context, const Value& value) {
        if (!value.text() || sim::contains(kServiceKindWords, *value.text()))
            return EnumCodec::read(context, value);
        return context.expect(
            value, R"("postgres", "mariadb", "connect", or a 'command' instead of 'kind')");
    }
};

/// The settings of a server. The server itself rejects the keys that it does not know.
struct ServerSettingsCodec {
    using type = std::map<std::string, std::string>;
    /// These keys would move the server's data, its code or its socket, or open it to other
    /// machines.
    static constexpr std::string_view kOwnKeys[] = {"bind_address",
                                                    "data_directory",
                                                    "datadir",
                                                    "listen_addresses",
                                                    "pid_file",
                                                    "port",
                                                    "skip_networking",
                                                    "socket",
                                                    "unix_socket_directories",
                                                    "user",
                                                    "bootstrap_servers",
                                                    "listeners",
                                                    "admin_listeners",
                                                    "plugin_path",
                                                    "config_storage_topic",
                                                    "offset_storage_topic",
                                                    "status_storage_topic"};

    static std::optional<type> read(ParseContext& context, const Value& value) {
        if (!value.table()) return context.expect(value, "a table of the server's settings");
        const FlatSettings flat = read_flat(context, value).value();
        for (const auto& [key, text] : flat.settings) {
            std::string name = key;
            for (char& each : name)
                each = each == '-' || each == '.'
                           ? '_'
                           : static_cast<char>(std::tolower(static_cast<unsigned char>(each)));
            if (!is_plain_word(name) || text.contains('\0')) {
                context.reject(flat.locations.at(key),
                               "expected a setting such as work_mem = \"8MB\"");
            } else if (sim::contains(kOwnKeys, name)) {
                context.reject(
                    flat.locations.at(key),
                    fmt::format("Assize chooses '{}'; to set it, start the server with a "
                                "'command' instead of 'kind'",
                                key));
            }
        }
        return type(flat.settings.begin(), flat.settings.end());
    }
    static Value write(const type& settings) {
        return write_settings({settings.begin(), settings.end()});
    }
    static Table schema(Language) { return map_schema(Table()); }
};

/// Checks the keys of Kafka Connect. `is_first` is true for the first service of that kind.
void validate_worker(ParseContext& context, const Value& value, bool is_first) {
    if (is_first && !value.has("connectors"))
        context.reject(value.location, "the key 'connectors' is missing: their JSON files");
    for (const char* key : {"plugins", "connectors", "release"}) {
        if (is_first || !value.has(key)) continue;
        context.reject(
            location_of(value, key),
            fmt::format(R"(only the first service with kind = "connect" has '{}')", key));
    }
}

}  // namespace

Fields<ReadyPlan> fields_of(TableOf<ReadyPlan>) {
    return {field<&ReadyPlan::port, NumberCodec<std::int32_t, 1, 65'535>>(
                "port", "the TCP port on which the program listens"),
            field<&ReadyPlan::command, ShellCommandCodec>(
                "command", "a command that is repeated until it exits with 0")};
}

void validate_table(ParseContext& context, const Value& value, ReadyPlan&) {
    if (!value.has("port") && !value.has("command"))
        context.reject(value.location, "'ready' needs a 'port', a 'command' or both");
}

Fields<ServicePlan> fields_of(TableOf<ServicePlan>) {
    using S = ServicePlan;
    return {
        field<&S::name, TextCodec>("name", "its name, which faults use as a target",
                                   Presence::kRequired),
        field<&S::kind, ServiceKindCodec>(
            "kind",
            R"("postgres" or "mariadb" starts the installed server with an empty database, and )"
            R"("connect" a worker of Kafka Connect)"),
        field<&S::config, ServerSettingsCodec>("config", "with 'kind': the settings of the server"),
        field<&S::command, ShellCommandCodec>(
            "command", "instead of 'kind': a command that stays in the foreground"),
        field<&S::ready, StructCodec<ReadyPlan>>(
            "ready", "the signs that it is ready; default with 'command': it is ready at once"),
        field<&S::stop_within, DurationCodec<1'000'000>>(
            "stop_within", "the time after SIGTERM at which it is killed; default: up to 30s"),
        field<&S::plugins, TextCodec>("plugins", "for Kafka Connect: the folder of its plugins"),
        field<&S::connectors, OneOrListCodec<TextCodec>>(
            "connectors", "for Kafka Connect: the JSON file of each connector"),
        field<&S::release, TextCodec>(
            "release", "for Kafka Connect: the version of Kafka, or its folder; default: 4.4.0"),
    };
}

void validate_table(ParseContext& context, const Value& value, ServicePlan& service) {
    if (value.has("kind") == value.has("command")) {
        context.reject(value.location, value.has("kind")
                                           ? "'kind' and 'command' contradict each other"
                                           : "a service needs a 'kind' or a 'command'");
    } else if (service.kind && service.own_port()) {
        context.reject(location_of(value, "ready"), "with 'kind', Assize chooses the port");
    } else if (service.command && value.has("config")) {
        context.reject(location_of(value, "config"), "'config' is only allowed with 'kind'");
    }
    if (!value.has("name")) return;
    if (!is_plain_word(service.name) || service.name.size() > 32) {
        context.reject(location_of(value, "name"),
                       "expected a short name of letters and digits, such as \"db\"");
        return;
    }
    context.validate_later(location_of(value, "name"), validate_name_of_service, service.name);
}

void validate_service_message(ParseContext& context, SourceLocation location,
                              const std::string& service, const std::string& command) {
    if (!command.empty() && !is_plain_word(command)) {
        context.reject(location,
                       fmt::format(R"(expected the first word of a command, such as "COMMIT", )"
                                   "found '{}'",
                                   command));
        return;
    }
    context.validate_later(location, [service](const Scenario& scenario) -> std::string {
        if (const ServicePlan* found = find_service(scenario.app, service)) {
            if (found->has_port()) return "";
            return fmt::format("the service '{}' has no port; add ready = {{ port = N }}", service);
        }
        const auto known = sim::collect<std::string>(scenario.app.value_or(AppPlan()).services,
                                                     &ServicePlan::name);
        return fmt::format("there is no [[app.service]] with the name '{}'{}", service,
                           did_you_mean(service, known));
    });
}

void validate_services(ParseContext& context, const Value& list, const AppPlan& app) {
    if (app.services.size() > kMaxServices)
        context.reject(list.location, fmt::format("expected at most {} services", kMaxServices));
    if (!list.array() || list.array()->size() != app.services.size()) return;
    for (std::size_t i = 0; i < app.services.size(); ++i)
        validate_worker(context, (*list.array())[i], &app.services[i] == first_worker_of(app));
}

}  // namespace assize::scenarios::format
