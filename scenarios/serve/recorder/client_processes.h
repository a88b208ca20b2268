#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/wire/messages/api_versions.h"
#include "sim/host.h"
#include "sim/process.h"
#include "sim/sync/condition.h"

namespace assize::scenarios::serve {

/// The simulated processes that emit the events of real clients. Each process is named after the
/// `client.id`. Clients often share an id, so further producers or consumers with the id "rdkafka"
/// are named "rdkafka.2", "rdkafka.3" and so on. A long id is shortened in the middle, as in
/// "wordco~Thread-1-producer". Different ids get different names.
class ClientProcesses {
public:
    explicit ClientProcesses(sim::Host& host) : host_(host) {}

    /// Reserves the name of a simulated client, so that no real client gets this name.
    void reserve(const std::string& name) { reserved_.insert(name); }

    /// Returns the first of the simulated processes that represent the clients with this client id.
    sim::Incarnation of(std::string_view client_id) { return nth(client(client_id), 0); }
    /// These methods return a simulated process to represent a new producer or a new consumer with
    /// this client id. Each process represents at most one producer and one consumer.
    sim::Incarnation add_producer(std::string_view client_id);
    sim::Incarnation add_consumer(std::string_view client_id);
    /// Returns the client id that the simulated process with this name represents.
    const std::string& id_of(const std::string& process) const {
        return clients_.at(process.substr(0, process.find('.'))).id;
    }

    /// Returns a map from process name to client id, for the ids that differ from their names.
    std::map<std::string, std::string> changed_ids() const;

    /// Records the library that a client names in its ApiVersions request (KIP-511).
    void on_software(std::string_view client_id, const model::wire::ApiVersionsRequest& request);
    /// Returns the library of the simulated process with this name, or of all clients if the name
    /// is empty. Returns an empty string if the library is unknown, or if there are several.
    /// A client whose requests do not show its library is assumed to use the library `imported`.
    std::string library_of(const std::string& process, const std::string& imported) const;

    /// Returns true if no more producers may be added.
    bool is_full() const;
    /// Ends all simulated processes that represent real clients, without a crash.
    void end();

private:
    struct Client {
        std::string name;
        std::string id;  // The first client id that got this name.
        std::vector<sim::Incarnation> incarnations = {};
        std::size_t producers = 0;
        std::size_t consumers = 0;
        std::set<std::string> libraries = {};
    };
    Client& client(std::string_view client_id);
    sim::Incarnation nth(Client& client, std::size_t index);

    sim::Host& host_;
    std::map<std::string, Client> clients_;  // Keyed by name.
    std::map<std::string, Client*, std::less<>> by_id_;
    std::set<std::string> reserved_;
    bool ended_ = false;
    sim::Condition ending_;
};

}  // namespace assize::scenarios::serve
