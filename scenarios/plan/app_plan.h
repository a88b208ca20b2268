#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/time.h"

namespace assize::scenarios {

/// The fault target that selects all running instances ("copies") of the user's application.
inline constexpr std::string_view kAppTarget = "app";
inline constexpr std::string_view kRandomApp = "random app";
inline constexpr std::int32_t kMaxAppCopies = 32;

/// The part of a record that identifies the record uniquely within its topic.
struct IdentityPlan {
    enum class Part : std::uint8_t { kKey, kValue, kHeader, kJson };
    Part part = Part::kValue;
    /// The name of the header, or the path of a field in the value, such as "order.id".
    std::string name = {};
    bool operator==(const IdentityPlan&) const = default;
};

enum class DeliveryGuarantee : std::uint8_t { kExactlyOnce, kAtLeastOnce, kAtMostOnce };
/// The inputs that must stay in order: those with the same key, or all inputs of a partition.
enum class DeliveryOrder : std::uint8_t { kKey, kPartition };

/// A delivery guarantee of the application. It states how often each input reaches the output.
/// Invariant: Exactly one of `to`, `to_command` and `group` is set, and at most one of `from` and
/// `from_command`. If `group` is set, `from` is set too. Otherwise AppPlan::identity has entries
/// for the input and output topics.
struct DeliveryPlan {
    /// The input topic. If this is empty, the inputs do not come from a topic. They are the ids
    /// that the application reports as accepted.
    std::optional<std::string> from = std::nullopt;
    std::vector<std::string> to = {};  // The output topics. An output in any of them counts.
    /// If this is set, the outputs are not records in a topic. Instead, an input counts as
    /// delivered when this consumer group reports it as processed.
    std::optional<std::string> group = std::nullopt;
    DeliveryGuarantee guarantee = DeliveryGuarantee::kExactlyOnce;
    std::optional<DeliveryOrder> order = std::nullopt;
    /// These commands take the place of a topic. They print one identity on each line.
    std::optional<std::string> from_command = std::nullopt;
    std::optional<std::string> to_command = std::nullopt;
    /// The time for which a missing output is waited for. The default is AppPlan::timeout.
    std::optional<sim::Duration> within = std::nullopt;
    /// True if tombstones and the delete events of change data capture are no inputs or outputs.
    bool ignores_deletes = false;
    bool keeps_duplicates = false;  // True if each copy of a duplicated input may have an output.
    bool operator==(const DeliveryPlan&) const = default;
};

enum class ResultComparison : std::uint8_t { kRecords, kDistinctRecords, kLastValuePerKey };

/// A result of the application that must be the same as in a run without faults.
/// Invariant: Exactly one of `topic` and `command` is set.
struct ResultPlan {
    std::optional<std::string> topic = std::nullopt;
    std::optional<std::string> command = std::nullopt;  // Each line that it prints is a record.
    ResultComparison compare = ResultComparison::kRecords;
    std::optional<sim::Duration> within = std::nullopt;  // See DeliveryPlan::within.
    bool operator==(const ResultPlan&) const = default;
};

/// The guarantee that a table has the same rows as a topic or another table when the session ends.
/// Invariant: Exactly one of `topic` and `other_command` is set. With `topic`, `columns` has
/// entries.
struct AgreementPlan {
    std::string command = {};  // It prints one row on each line.
    /// The last record of each key in this topic is a row, unless that record deletes the row.
    std::optional<std::string> topic = std::nullopt;
    std::optional<std::string> other_command = std::nullopt;
    std::vector<IdentityPlan> columns = {};              // The parts of a record that form its row.
    std::optional<sim::Duration> within = std::nullopt;  // See DeliveryPlan::within.
    bool operator==(const AgreementPlan&) const = default;
};

/// The signs that a program has started.
/// Invariant: At least one member is set.
struct ReadyPlan {
    std::optional<std::int32_t> port = std::nullopt;    // It listens on this TCP port of 127.0.0.1.
    std::optional<std::string> command = std::nullopt;  // This command exits with 0.
    bool operator==(const ReadyPlan&) const = default;
};

enum class ServiceKind : std::uint8_t { kPostgres, kMariaDb, kConnect };
inline constexpr std::size_t kMaxServices = 16;

/// A program that Assize starts before the application, such as its database.
/// Invariant: Exactly one of `kind` and `command` is set. Only with `command` can `ready` have a
/// port, and only with `kind` can `config` have entries. All services of the kind kConnect are
/// workers of one cluster, and only the first of them has `plugins`, `connectors` and `release`.
struct ServicePlan {
    std::string name = {};
    std::optional<ServiceKind> kind = std::nullopt;
    std::optional<std::string> command = std::nullopt;
    std::optional<ReadyPlan> ready = std::nullopt;
    std::map<std::string, std::string> config = {};  // The settings of the server.
    /// The time after SIGTERM at which it is killed.
    std::optional<sim::Duration> stop_within = std::nullopt;

    // The paths start at AppPlan::folder.
    std::optional<std::string> plugins = std::nullopt;  // A folder.
    std::vector<std::string> connectors = {};           // JSON files.
    std::optional<std::string> release = std::nullopt;  // A version of Kafka, or a folder.

    bool is_worker() const { return kind == ServiceKind::kConnect; }
    bool is_database() const { return kind && !is_worker(); }
    /// Returns the name of its simulated process and host, such as "service-db".
    std::string process() const { return "service-" + name; }
    std::optional<std::int32_t> own_port() const { return ready ? ready->port : std::nullopt; }
    bool has_port() const { return kind || own_port(); }
    bool operator==(const ServicePlan&) const = default;
};

/// The word that selects every request to a service, whatever its command is.
inline constexpr std::string_view kAnyCommand = "any";

/// When an `assize serve` session ends. A session always ends when all instances of the user's
/// application have exited. With kCaughtUp, it also ends when they have caught up with their input.
enum class AppUntil : std::uint8_t { kCaughtUp, kExit };

/// The table [app] of a scenario file. It describes the user's application, which is started by
/// `assize serve SCENARIO -- COMMAND`.
struct AppPlan {
    std::int32_t copies = 1;  // It is 0 if the services are the whole application.
    /// When `assize serve` stops. The default is kCaughtUp if the scenario has producers.
    std::optional<AppUntil> until = std::nullopt;
    /// The longest time that the application may make no progress while its brokers are available.
    sim::Duration timeout = sim::Duration::seconds(60);
    /// How the records of each topic are identified.
    std::map<std::string, IdentityPlan> identity = {};
    std::vector<DeliveryPlan> deliveries = {};
    /// The committed offsets that the application finds at its start, by group and by partition.
    std::map<std::string, std::map<std::string, std::int64_t>> offsets = {};
    std::vector<ServicePlan> services = {};
    std::vector<ResultPlan> results = {};
    std::vector<AgreementPlan> agreements = {};
    // All commands of a scenario are run by `sh -c`.
    std::optional<std::string> setup = std::nullopt;  // It runs before the application starts.
    std::optional<std::string> load = std::nullopt;   // It runs beside the application.
    std::optional<std::string> check = std::nullopt;  // It runs after the application has ended.
    std::optional<ReadyPlan> ready = std::nullopt;    // `load` waits for it.
    /// The time after SIGTERM at which a copy is killed. If it is set, such a kill is no failure.
    std::optional<sim::Duration> stop_within = std::nullopt;
    /// The working folder of the commands, which is the folder of the scenario. A relative path
    /// starts at the working folder of Assize, as the paths in COMMAND do.
    std::string folder = {};
    bool operator==(const AppPlan&) const = default;
};

/// Returns true if the table has a delivery, a result or an agreement.
inline bool has_expected_outputs(const AppPlan& app) {
    return !app.deliveries.empty() || !app.results.empty() || !app.agreements.empty();
}
/// Returns true if a service can be a client of Kafka, so that a session needs no COMMAND.
bool has_program(const AppPlan& app);
/// Returns the first service of the kind kConnect, or null.
const ServicePlan* first_worker_of(const AppPlan& app);
/// Returns the distinct commands that print the inputs, outputs or results of the application. The
/// number of a listing is its index.
std::vector<std::string> listings_of(const AppPlan& app);
/// Returns ServicePlan::config as options of the server, such as "--wal_level=replica".
std::vector<std::string> options_of_server(const ServicePlan& service);
/// Returns all commands of the table, which may run only with --allow-commands. A setting of a
/// server and a connector count as commands, because they can name a program or a file.
std::vector<std::string> commands_of(const AppPlan& app);
/// Returns the service that has this name, or whose process has this name, or null.
const ServicePlan* find_service(const std::optional<AppPlan>& app, std::string_view name);
/// Returns the name of an environment variable about a service, such as "DB_PORT" for "PORT".
std::string variable_of(const ServicePlan& service, std::string_view subject);
/// Returns true if `command`, which is in upper case, is the one that `wanted` selects.
bool is_wanted_command(std::string_view wanted, std::string_view command);

/// Returns the name of one instance ("copy") of the user's application, such as "app-1". Instances
/// are counted from 1. The instance's process and its host both have this name.
inline std::string name_of_copy(std::int32_t copy) {
    return std::string(kAppTarget) + "-" + std::to_string(copy);
}
inline std::vector<std::string> names_of_copies(const std::optional<AppPlan>& app) {
    std::vector<std::string> names;
    for (std::int32_t copy = 1; app && copy <= app->copies; ++copy) {
        names.push_back(name_of_copy(copy));
    }
    return names;
}
/// Returns true if `name` is "app-" followed by a number. Does not check that the user's
/// application has an instance with this number.
constexpr bool is_name_of_copy(std::string_view name) {
    return name.size() > 4 && name.starts_with("app-") &&
           name.find_first_not_of("0123456789", 4) == std::string_view::npos;
}

}  // namespace assize::scenarios
