#include "scenarios/kafka/clients/java_clients.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/socket.h>

#include <algorithm>

#include "model/config/parse.h"
#include "model/config/unsupported.h"
#include "model/wire/messages/metadata.h"
#include "scenarios/kafka/clients/client_jvm.h"
#include "scenarios/kafka/nodes/java.h"
#include "scenarios/kafka/proxy/exit.h"
#include "scenarios/plan/withheld_keys.h"
#include "sim/native/os/output_file.h"
#include "sim/simulation.h"

namespace assize::scenarios::real {

namespace {

constexpr std::uint16_t kPortOfDriver = 9000;

/// Returns the request that creates a client.
template <class Config>
DriverMessage creation_of(sim::Fiber& fiber, std::string_view kind,
                          const ClientRecipe<Config>& recipe) {
    auto settings =
        settings_for_java(fiber, model::config::kScope<Config>, recipe.settings, recipe.bootstrap);
    settings.emplace("client.id", recipe.config.client_id);
    if constexpr (requires { recipe.config.partition_assignment_strategy; }) {
        // A plan may use the short names of the assignors. The last spelling is the class.
        std::vector<std::string_view> classes;
        for (const auto assignor : recipe.config.partition_assignment_strategy) {
            classes.emplace_back();
            for (const auto& [value, text] : spellings(assignor)) {
                if (value == assignor) classes.back() = text;
            }
        }
        if (auto* found = sim::lookup(settings, "partition.assignment.strategy"))
            *found = fmt::to_string(fmt::join(classes, ","));
    }
    DriverMessage creation(kind);
    for (const auto& [key, value] : settings) {
        creation.add(key);
        creation.add(value);
    }
    return creation;
}

/// serve::is_listened_on() would already be true between the calls bind() and listen().
bool accepts_connections(const RealAddress& address) {
    const os::OwnedDescriptor probe(socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    return os::connect_socket(probe, address.ip, address.port) == 0;
}

OnResponse watch_request(const std::shared_ptr<ClientJvm>& jvm, model::BrokerId broker,
                         const RequestFrame& request) {
    if (!request.header()) return {};
    if (request.header()->api_key == model::wire::ApiKey::kMetadata) {
        return [jvm](const ResponseFrame& frame) {
            if (const auto response = frame.as<model::wire::MetadataResponse>())
                jvm->topics.add(*response);
        };
    }
    OnResponse of_producer = jvm->producer ? jvm->producer(broker, request) : nullptr;
    return of_producer || !jvm->consumer ? of_producer : jvm->consumer(broker, request);
}

}  // namespace

model::config::Settings settings_for_java(sim::Fiber& fiber, model::config::Scope scope,
                                          model::config::Settings settings,
                                          const std::vector<sim::Address>& bootstrap) {
    std::erase_if(settings, [&](const auto& each) {
        if (is_allowed_setting(each.first)) return false;
        return model::config::reason_without_effect(scope, each.first) ||
               may_name_code(scope, each.first);
    });
    std::vector<std::string> servers;
    for (const sim::Address& each : bootstrap)
        servers.push_back(fmt::format("{}:{}", fiber.host().simulation().host(each.host).name(),
                                      each.port.value()));
    settings.insert({{"bootstrap.servers", fmt::to_string(fmt::join(servers, ","))},
                     {"metric.reporters", ""},
                     {"enable.metrics.push", "false"}});
    return settings;
}

std::unique_ptr<ProducerClient> JavaClients::open(sim::Fiber& fiber, const ProducerRecipe& recipe) {
    const auto creation = creation_of(fiber, "producer", recipe);
    return open_in_jvm(fiber, jvm_of(fiber, recipe.bootstrap), recipe, creation);
}

std::unique_ptr<ConsumerClient> JavaClients::open(sim::Fiber& fiber, const ConsumerRecipe& recipe) {
    const auto creation = creation_of(fiber, "consumer", recipe);
    return open_in_jvm(fiber, jvm_of(fiber, recipe.bootstrap), recipe, creation);
}

std::shared_ptr<ClientJvm> JavaClients::jvm_of(sim::Fiber& fiber,
                                               const std::vector<sim::Address>& brokers) {
    const std::string& name = fiber.process().name();
    std::shared_ptr<ClientJvm>& latest = jvms_[name];
    if (latest && latest->incarnation.alive()) return latest;
    // Each JVM has its own addresses. The first is the driver's, and the others stand for brokers.
    const std::string subnet = fmt::format("127.{}.{}.", 16 + started_ / 256, started_ % 256);
    started_ += 1;
    const auto give_up = [this, name](const std::string& what) {
        if (!error_) error_ = fmt::format("{} {}", name, what);
    };
    if (!latest) std::ignore = os::write_whole_file(folder_ / (name + ".log"), "");
    const auto jvm = latest = std::make_shared<ClientJvm>(
        ClientJvm{supervisor_->loop,
                  fiber.incarnation(),
                  {*supervisor_->options.sockets / (subnet + "0"), kPortOfDriver},
                  give_up});
    fiber.spawn([=, this](sim::Fiber& own) {
        const auto status = run_jvm(own, jvm, subnet, brokers);
        give_up(!status ? "cannot start its JVM: " + status.error()
                        : fmt::format(
                              "lost its JVM, which ended with status {}. Its log ends with:\n{}",
                              *status, last_lines_of(folder_ / (name + ".log"))));
    });
    while (!accepts_connections(jvm->driver)) fiber.sleep(sim::Duration::milliseconds(2));
    return jvm;
}

sim::Result<int, std::string> JavaClients::run_jvm(sim::Fiber& fiber,
                                                   const std::shared_ptr<ClientJvm>& jvm,
                                                   const std::string& subnet,
                                                   const std::vector<sim::Address>& brokers) {
    std::string hosts = "127.0.0.1 localhost\n";
    for (int number = 0; const sim::Address& broker : brokers) {
        const std::string& name = fiber.host().simulation().host(broker.host).name();
        const std::string ip = subnet + std::to_string(++number);
        hosts += fmt::format("{} {}\n", ip, name);
        const model::BrokerId id =
            std::ranges::find(plan_.cluster.nodes, name, &model::NodeConfig::name)->id;
        const auto exit =
            TRY(Exit::open(jvm->loop, {*supervisor_->options.sockets / ip, broker.port.value()},
                           name, broker.port, Service::kBroker));
        exit->serve(fiber, {.on_request = std::bind_front(watch_request, jvm, id)});
    }
    const std::string& name = fiber.process().name();
    TRY(os::write_whole_file(folder_ / (name + ".hosts"), hosts));
    const std::vector<std::string> main{"Driver", subnet + "0", std::to_string(kPortOfDriver)};
    return supervisor::Program(*supervisor_, with_main_class(driver_, folder_, name, main))
        .run(fiber);
}

}  // namespace assize::scenarios::real
