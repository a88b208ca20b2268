#include "scenarios/audit/read/one_cluster.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/containers.h"

namespace assize::scenarios::audit {

namespace {

/// The parts of a list such as "1@a:9093,2@b:9093" or "a:2181,b:2181/kafka".
struct QuorumList {
    struct Server {
        std::string host;
        std::string port;
    };
    bool is_zookeeper;
    std::set<std::string> voter_ids = {};
    std::vector<Server> servers = {};  // Empty if the addresses are unknown.
    std::vector<std::string> chroot = {};

    explicit QuorumList(const Written& setting) : is_zookeeper(setting.key == "zookeeper.connect") {
        const std::string& text = setting.value;
        const std::size_t slash = is_zookeeper ? text.find('/') : text.npos;
        if (slash != text.npos) chroot = parts_of(text.substr(slash), '/');
        const bool is_resolved = unresolved_in(text).empty();
        for (const std::string& each : parts_of(text.substr(0, slash), ',')) {
            const std::size_t at = each.find('@');
            if (at != each.npos) voter_ids.insert(each.substr(0, at));
            const std::string address = each.substr(at + 1);
            const std::size_t colon = address.rfind(':');
            // The limit keeps the comparison of two lists cheap.
            if (!is_resolved || (colon == address.npos && !is_zookeeper) || servers.size() > 99)
                continue;
            servers.push_back({address.substr(0, colon),
                               colon == address.npos ? "2181" : address.substr(colon + 1)});
        }
    }
};

bool may_be_same_server(const QuorumList::Server& a, const QuorumList::Server& b) {
    const auto stands_for = [](const std::string& name, const std::string& other) {
        return (other + ".").starts_with(name + ".") || name == "localhost" ||
               name == "127.0.0.1" || name == "0.0.0.0";
    };
    return a.port == b.port && (stands_for(a.host, b.host) || stands_for(b.host, a.host));
}

/// Returns true if two lists can name one quorum. Only controller.quorum.voters must be complete.
bool may_be_same_quorum(const QuorumList& a, const QuorumList& b, const Reading& reading) {
    if (a.is_zookeeper != b.is_zookeeper) return false;
    if (!a.voter_ids.empty() && !b.voter_ids.empty() && a.voter_ids != b.voter_ids) return false;
    if (a.servers.empty() || b.servers.empty()) return true;
    const auto has_both = [&](const std::string& ensemble) {
        return has_any_part(ensemble, a.servers[0].host + ":") &&
               has_any_part(ensemble, b.servers[0].host + ":");
    };
    return a.chroot == b.chroot &&
           (std::ranges::find_first_of(a.servers, b.servers, may_be_same_server) !=
                a.servers.end() ||
            std::ranges::any_of(reading.ensembles, has_both));
}

/// Returns true if `other` has the replicas of `topic`, and all of its settings.
bool is_topic_part_of(const Topic& topic, const Topic& other) {
    return topic.replication_factor == other.replication_factor &&
           std::ranges::includes(other.config, topic.config) &&
           (topic.assignment.empty() || other.assignment.empty() ||
            topic.assignment == other.assignment);
}

std::string origin_of_topic(const Topic& topic) {
    return topic.path.empty() ? "the running cluster"
                              : fmt::format("line {} of {}", topic.line, topic.path);
}

}  // namespace

const Written* quorum_setting_of(const Configuration& node) {
    for (const char* key :
         {"controller.quorum.voters", "controller.quorum.bootstrap.servers", "zookeeper.connect"}) {
        if (!node[key].empty()) return &node.settings.at(key);
    }
    return nullptr;
}

void check_one_cluster(const std::vector<Configuration>& nodes, Reading& reading) {
    const auto reject = [&](const Written& own, const Written& other) {
        reading.reject(own.path, own.line,
                       fmt::format("{} contradicts {} in line {} of {}; {}", own.key, other.key,
                                   other.line, other.path, kExpectedOneCluster));
    };
    std::map<std::string, const Written*> identity;
    std::vector<const Written*> quorums;
    for (const Configuration& node : nodes) {
        if (node.nodes == 0) continue;
        if (const Written* quorum = quorum_setting_of(node)) quorums.push_back(quorum);
        for (const Written& own : node.identity) {
            if (own.value.empty() || !unresolved_in(own.value).empty()) continue;
            const Written& first = *identity.emplace(own.key, &own).first->second;
            if (first.value != own.value) return reject(own, first);
        }
    }
    if (quorums.empty()) return;
    const Written& longest = **std::ranges::max_element(
        quorums, {}, [](const Written* each) { return QuorumList(*each).servers.size(); });
    for (const Written* own : quorums) {
        const QuorumList one(*own), other(longest);
        if (may_be_same_quorum(one, other, reading)) continue;
        const auto is_partial = [](const QuorumList& each) {
            return !each.is_zookeeper && each.voter_ids.empty();
        };
        if (identity.empty() || !is_partial(one) || !is_partial(other))
            return reject(*own, longest);
        reading.doubt_cluster(
            "The nodes are simulated as one cluster, although their lists of bootstrap controllers "
            "have no server in common.",
            own->path, own->line);
    }
}

void note_unjoined_nodes(const std::vector<Configuration>& nodes, Reading& reading) {
    const auto is_controller = [](const Configuration& node) {
        return node.nodes > 0 && has_any_part(node["process.roles"], "controller");
    };
    // Separate properties files can belong to one machine, but each service has its own localhost.
    const auto has_own_quorum = [&](const Configuration& node) {
        const Written* quorum = quorum_setting_of(node);
        if (node.nodes == 0 || !quorum || node.path != nodes[0].path) return false;
        const std::vector<QuorumList::Server> servers = QuorumList(*quorum).servers;
        return servers.size() == 1 &&
               (servers[0].host == "localhost" || servers[0].host == "127.0.0.1");
    };
    if (std::ranges::count_if(nodes, has_own_quorum) > 1) {
        reading.doubt_cluster(
            "The nodes are simulated as one cluster, although several containers look for their "
            "quorum on localhost. If they are separate clusters, audit each cluster separately.",
            nodes[0].path, 0);
    }
    for (const Configuration& node : nodes) {
        if (!is_controller(node) || quorum_setting_of(node)) continue;
        // In Kubernetes, a script usually computes the voters from the pods of one StatefulSet.
        const bool has_peers = node.orchestration.is_kubernetes
                                   ? std::ranges::count_if(nodes, is_controller) > 1
                                   : nodes.size() > 1 || node.nodes > 1;
        if (!has_peers) continue;
        reading.doubt_cluster(
            "The nodes are simulated as one cluster, although a controller names no quorum. If "
            "they are separate clusters, audit each cluster separately.",
            node.path, node.line);
    }
    if (reading.deployment.zookeepers == 0 || reading.ensembles.size() < 2 ||
        !sim::contains(reading.ensembles, ""))
        return;
    reading.doubt_cluster(
        "The ZooKeeper servers are simulated as one ensemble, although a server does not list its "
        "peers. Leave out any server that Kafka does not use.",
        nodes[0].path, 0);
}

void merge_topics(Reading& reading) {
    const auto exists = [&](const Topic& topic) {
        const Source* source = sim::find_by(reading.deployment.sources, topic.path, &Source::path);
        return topic.path.empty() || (source && source->format == Format::kTopicDescriptions);
    };
    std::vector<Topic> kept;
    std::map<std::string, std::size_t> indexes;
    for (Topic& topic : reading.deployment.topics) {
        const auto [index, is_new] = indexes.emplace(topic.name, kept.size());
        if (is_new) {
            kept.push_back(std::move(topic));
            continue;
        }
        Topic& used = kept[index->second];
        if (exists(topic) != exists(used)) {
            if (exists(topic)) std::swap(topic, used);
            if (is_topic_part_of(topic, used)) continue;
            reading.ignore(
                Note::Weight::kLoss,
                fmt::format("The topic {} differs from its declaration, and is simulated as in {}.",
                            topic.name, origin_of_topic(used)),
                topic.path, topic.line);
        } else if (!is_topic_part_of(topic, used) || !is_topic_part_of(used, topic)) {
            reading.reject(
                topic.path, topic.line,
                fmt::format("the topic {} has other replicas or settings in {}; expected one "
                            "definition. Remove one of them, or audit each cluster separately",
                            topic.name, origin_of_topic(used)));
        } else if (used.assignment.empty()) {
            used = std::move(topic);
        }
    }
    reading.deployment.topics = std::move(kept);
}

}  // namespace assize::scenarios::audit
