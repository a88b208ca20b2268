#include "scenarios/run/target/world.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "model/broker/broker.h"
#include "model/broker/listeners.h"
#include "model/coordinator/java_text.h"
#include "model/metadata/topic_name.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/plan/target_text.h"
#include "scenarios/plan/topology.h"
#include "scenarios/run/target/external_clients.h"
#include "sim/invariant.h"
#include "sim/network/network.h"

namespace assize::scenarios {

World::World(sim::Simulation& simulation, const Plan& plan,
             std::unique_ptr<ClusterUnderTest> cluster, sim::Duration date_shift)
    : simulation_(simulation),
      plan_(plan),
      cluster_(std::move(cluster)),
      logins_(
          std::make_unique<Logins>(plan, cluster_->model_cluster(), sim::kWallEpoch + date_shift)) {
    for (const model::NodeConfig& node : plan.cluster.nodes) {
        const std::string& name = names_[node.id] = node.name();
        if (node.is_broker()) brokers_.push_back(name);
        if (node.is_controller()) controllers_.push_back(name);
    }
    zookeepers_ = format::names_of_zookeepers(plan.cluster.zookeepers);
    nodes_ = format::names_of_nodes(plan.cluster);
    copies_ = names_of_copies(plan.app);
    racks_ = format::racks_by_host(plan);
    for (const std::string& node : nodes_) {
        link_racks(node);
        simulation.network().names().set_cache_ttl(host(node).id(),
                                                   plan.dns_ttl.value_or(kDnsTtlOfJvm));
    }
    for (const FaultPlan& fault : plan.faults) {
        auto topic = topic_changed_by(fault.action);
        if (topic) changed_topics_.insert(std::move(*topic));
    }
    for (const TopicPlan& topic : topics_ever(plan.topics, plan.faults))
        most_partitions_.emplace(topic.name, topic.partitions);
    for (const TopicPlan& topic : plan.topics) {
        if (changed_topics_.contains(topic.name)) continue;
        std::ranges::move(partitions_ever(topic.name), std::back_inserter(fixed_partitions_));
    }
}

model::Cluster& World::model_cluster() const {
    INVARIANT(cluster_->model_cluster(), "only the model shows the inside of its nodes");
    return *cluster_->model_cluster();
}

model::BrokerId World::id_of(std::string_view node) const {
    return std::ranges::find(names_, node, &decltype(names_)::value_type::second)->first;
}

std::vector<sim::Address> World::bootstrap(const ClientHost& client) const {
    std::vector<sim::Address> addresses = cluster_->bootstrap();
    for (const std::string& broker : brokers_) {
        const auto own = std::ranges::find(addresses, host(broker).id(), &sim::Address::host);
        if (logins_->is_secure() || client.listener) *own = address_of(broker, client);
        const bool is_listed =
            client.bootstrap.empty() || sim::contains(client.bootstrap, id_of(broker).value());
        if (!is_listed && addresses.size() > 1) addresses.erase(own);
    }
    return addresses;
}

sim::Address World::address_of(const std::string& broker, const ClientHost& client) const {
    const model::config::Settings& file = model_cluster().config_of(broker).settings_of_file();
    const std::string listener = client.listener.value_or(client_listener(plan_));
    auto port = ports_.find(std::tie(broker, listener, file));
    if (port == ports_.end()) {
        const auto all = *model::broker::listeners_of(file, broker);
        port = ports_
                   .emplace(std::tuple(broker, listener, file),
                            format::listener_named(all, listener).port)
                   .first;
    }
    return {host(broker).id(), port->second};
}

void World::link_racks(const std::string& name) {
    const auto own = racks_.find(name);
    if (own == racks_.end()) return;
    for (const std::string& other : placed_) {
        const std::string& rack = racks_.at(other);
        if (rack == own->second) continue;
        sim::LinkProfile profile = plan_.link;
        for (const RackLink& link : plan_.rack_links) {
            const auto connects = [&](const std::string& one) {
                return link.racks.empty() || sim::contains(link.racks, one);
            };
            if (!connects(rack) || !connects(own->second)) continue;
            profile.latency = link.latency.value_or(profile.latency);
            profile.bytes_per_second = link.bytes_per_second.value_or(profile.bytes_per_second);
        }
        if (profile == plan_.link) continue;
        simulation_.network().set_link(host(name).id(), host(other).id(), profile);
        simulation_.network().set_link(host(other).id(), host(name).id(), profile);
    }
    placed_.push_back(name);
}

std::vector<std::string> World::in_rack(std::string_view rack) const {
    std::vector<std::string> names;
    std::ranges::copy_if(placed_, std::back_inserter(names),
                         [&](const std::string& name) { return racks_.at(name) == rack; });
    return names;
}

bool World::is_node(std::string_view name) const {
    return sim::contains(nodes_, name);
}

bool World::is_broker(std::string_view name) const {
    return sim::contains(brokers_, name);
}

bool World::is_client(std::string_view name) const {
    return sim::contains(clients_, name);
}

sim::Process& World::add_client(const std::string& name, const ClientHost& host, Workload& user) {
    clients_.push_back(name);
    users_[name] = &user;
    clocks_[name] = host.clock;
    sim::Process& process = add_helper(name, [&user](sim::Fiber& fiber) { user.run(fiber); }, host);
    simulation_.network().names().set_cache_ttl(process.host().id(),
                                                host.dns_ttl.value_or(kDnsTtlOfJvm));
    return process;
}

sim::Process& World::add_helper(const std::string& name, sim::FiberBody body,
                                const ClientHost& options) {
    // The new host may be added in the middle of the run. Advance its wall clock by the elapsed
    // simulation time, because the clocks of the existing hosts have already advanced that far.
    sim::ClockOptions clock = options.clock;
    clock.wall_at_start = clock.wall_at_start + simulation_.now().since_origin();
    sim::Host& host = simulation_.add_host({.name = name, .clock = clock});
    if (options.bandwidth) simulation_.network().limit_host(host.id(), *options.bandwidth);
    sim::Process& process = host.start(name, std::move(body));
    others_[name] = &process;
    link_racks(name);
    return process;
}

sim::Process& World::add_external_clients(const ExternalClients& external_clients) {
    external_clients_ = &external_clients;
    const std::string& name = clients_.emplace_back(kExternalClients);
    return add_helper(name, [](sim::Fiber& fiber) { fiber.wait(nullptr, sim::Deadline::never()); });
}

sim::HostId World::host_of_real_client(std::string_view client_id) const {
    const auto next = static_cast<std::uint32_t>(host_parts_.size() + 1);
    if (next < sim::kHostPartsMax) host_parts_.emplace(client_id, next);
    return sim::part_of_host(host(kExternalClients).id(),
                             sim::value_or(host_parts_, client_id, next));
}

sim::HostId World::host_of_real_client(std::string_view client_id, sim::HostId of) const {
    return sim::part_of_host(of, host_of_real_client(client_id).value() >> sim::kHostIdBits);
}

sim::HostId World::host_of_real_connection(std::string_view client_id, sim::HostId of) const {
    first_requests_.emplace(host_of_real_client(client_id), simulation_.now());
    return host_of_real_client(client_id, of);
}

bool World::is_absent_client(std::string_view name, sim::Instant until) const {
    if (!is_external_client(name) || name == kExternalClients) return false;
    // Return early for a client.id that has not been seen yet. Otherwise host_of_real_client()
    // would allocate a host id for this client.id, and the allocation would change the trace.
    const std::string id = format::parse_target(name)->name;
    if (!host_parts_.contains(id) && host_parts_.size() + 1 < sim::kHostPartsMax) return true;
    const auto first = first_requests_.find(host_of_real_client(id));
    return first == first_requests_.end() || first->second > until;
}

sim::Process& World::process(std::string_view name) const {
    const auto other = others_.find(is_external_client(name) ? kExternalClients : name);
    return other == others_.end() ? cluster_->process(name) : *other->second;
}

sim::Host& World::host(std::string_view name) const {
    return others_.contains(name) || is_external_client(name) ? process(name).host()
                                                              : cluster_->host(name);
}

sim::HostId World::host_id(std::string_view name) const {
    if (!is_external_client(name) || name == kExternalClients) return host(name).id();
    return host_of_real_client(format::parse_target(name)->name);
}

sim::HostSet World::hosts(const std::vector<std::string>& names) const {
    std::vector<sim::HostId> ids;
    for (const std::string& name : names) {
        ids.push_back(host_id(name));
        if (!name.starts_with("client(")) continue;
        for (const std::string& copy : copies_) {
            ids.push_back(host_of_real_client(format::parse_target(name)->name, host(copy).id()));
        }
    }
    return sim::HostSet(std::move(ids));
}

sim::ClockOptions World::clock_of(std::string_view name) const {
    for (const model::NodeConfig& node : plan_.cluster.nodes) {
        if (name_of(node.id) == name) return node.clock;
    }
    if (const auto id = format::parse_zookeeper_name(name)) {
        const auto& servers = plan_.cluster.ensemble.nodes;
        if (*id > std::ssize(servers)) return {};
        return servers[static_cast<std::size_t>(*id - 1)].clock;
    }
    const auto client = clocks_.find(name);
    INVARIANT(client != clocks_.end(), "no node or client has that name");
    return client->second;
}

void World::revive(std::string_view name) {
    sim::Process& one = process(name);
    if (one.alive() || has_finished(name)) return;
    one.host().restore_power();
    one.start();
}

bool World::shut_down(std::string_view name) {
    if (Workload* user = user_of(name)) return user->shut_down();
    cluster_->shut_down(name);
    return true;
}

Workload* World::user_of(std::string_view client) const {
    return sim::value_or(users_, client, nullptr);
}

std::vector<model::TopicPartition> World::partitions() const {
    if (const auto* image = external_clients_ ? cluster_->image() : nullptr) {
        std::vector<model::TopicPartition> existing;
        for (const auto& [name, id] : image->topics.ids_by_name()) {
            if (!is_checked_topic(name)) continue;
            std::ranges::move(partitions_now(name), std::back_inserter(existing));
        }
        return existing;
    }
    std::vector<model::TopicPartition> all = fixed_partitions_;
    for (const std::string& name : changed_topics_) {
        std::ranges::move(partitions_now(name), std::back_inserter(all));
    }
    return all;
}

std::vector<model::TopicPartition> World::partitions_now(std::string_view name) const {
    const auto* image = cluster_->image();
    const auto* topic = image ? image->topics.find(name) : nullptr;
    std::vector<model::TopicPartition> all;
    for (std::size_t i = 0; topic && i < topic->partitions.size(); ++i) {
        all.push_back({std::string(name), static_cast<std::int32_t>(i)});
    }
    return all;
}

std::vector<model::TopicPartition> World::partitions_ever(std::string_view name) const {
    std::vector<model::TopicPartition> all;
    for (std::int32_t i = 0; i < sim::value_or(most_partitions_, name, 0); ++i)
        all.push_back({std::string(name), i});
    return all;
}

std::vector<model::TopicPartition> World::internal_partitions() const {
    std::vector<model::TopicPartition> all = partitions_now(model::metadata::kOffsetsTopic);
    std::ranges::move(partitions_now(model::metadata::kTransactionsTopic), std::back_inserter(all));
    return all;
}

std::optional<model::TopicPartition> World::partition_with_state(std::string_view topic,
                                                                 std::string_view of) const {
    const std::vector<model::TopicPartition> all = partitions_now(topic);
    if (all.empty()) return std::nullopt;
    const auto count = static_cast<std::int32_t>(all.size());
    return all[static_cast<std::size_t>(model::coordinator::partition_for(of, count))];
}

const model::metadata::PartitionRegistration* World::registration(
    const model::TopicPartition& partition) const {
    const auto* image = cluster_->image();
    return image ? image->topics.find(partition) : nullptr;
}

const model::replication::Partition* World::replica_with_log(
    model::BrokerId broker, const model::TopicPartition& partition) const {
    const auto* node = cluster_->model_cluster() ? model_cluster().view(name_of(broker)) : nullptr;
    if (!node || !node->running_broker()) return nullptr;
    const auto found = node->running_broker()->replicas().find(partition);
    return found && (*found)->log() ? found->get() : nullptr;
}

}  // namespace assize::scenarios
