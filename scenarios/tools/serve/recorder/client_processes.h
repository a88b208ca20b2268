#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/host.h"
#include "sim/process.h"
#include "sim/sync/condition.h"

namespace assize::scenarios::serve {

/// The simulated processes that emit the facts of real clients, named after their `client.id`.
/// Clients often share an id, so further producers or consumers of "rdkafka" are "rdkafka.2" ...
/// A long id loses its middle: "wordco~Thread-1-producer". Different ids get different names.
class ClientProcesses {
public:
    explicit ClientProcesses(sim::Host& host) : host_(host) {}

    /// Keeps real clients from getting the name of a simulated one.
    void reserve(const std::string& name) { reserved_.insert(name); }

    /// Returns the first process of a client id.
    sim::Incarnation of(std::string_view client_id) { return nth(client(client_id), 0); }
    /// Returns a process of a client id that has no producer yet, or no consumer.
    sim::Incarnation add_producer(std::string_view client_id);
    sim::Incarnation add_consumer(std::string_view client_id);
    /// Returns the client id of one of these processes.
    const std::string& id_of(const std::string& process) const {
        return clients_.at(process.substr(0, process.find('.'))).id;
    }

    /// Returns the ids that differ from their names, by name.
    std::map<std::string, std::string> changed_ids() const;

    /// Returns true if no more producers may be added.
    bool is_full() const;
    /// Ends all processes in order.
    void end();

private:
    struct Client {
        std::string name;
        std::string id;  // The first one with that name.
        std::vector<sim::Incarnation> incarnations = {};
        std::size_t producers = 0;
        std::size_t consumers = 0;
    };
    Client& client(std::string_view client_id);
    sim::Incarnation nth(Client& client, std::size_t index);

    sim::Host& host_;
    std::map<std::string, Client> clients_;  // By name.
    std::map<std::string, Client*, std::less<>> by_id_;
    std::set<std::string> reserved_;
    bool ended_ = false;
    sim::Condition ending_;
};

}  // namespace assize::scenarios::serve
