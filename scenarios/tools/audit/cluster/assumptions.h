#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/format/file_error.h"
#include "scenarios/tools/audit/deployment.h"

namespace assize::scenarios::audit {

/// Returns the deployment with a version, brokers, voters, a producer and a consumer, and with the
/// defaults of its release in their settings. `assumed` is replaced by the notes on all this, and
/// an assumed client has an index beyond `sources`. A second call changes only the notes.
Deployment with_assumptions(Deployment deployment);

/// Gives all brokers the weakest value of a topic default on which they disagree, and adds a note.
/// Requires: the values are canonical, as keep_simulated_keys() makes them.
void assume_weakest_broker(Deployment& deployment);

/// Returns the brokers or the controllers. A combined node is in both lists.
std::vector<const Node*> brokers_in(const Deployment& deployment);
std::vector<const Node*> controllers_in(const Deployment& deployment);

/// Adds nodes with exactly that role and the settings of the first broker, until `count` have the
/// role. New brokers take turns among the racks.
void grow_to(Deployment& deployment, model::config::ProcessRoles role, std::int64_t count);

/// Returns the value of a key, or its default in Kafka 4.4. Empty for null.
std::string value_in(const model::config::Settings& settings, model::config::Scope scope,
                     std::string_view key);
/// Returns 0 if the text is no number.
std::int64_t whole_number_in(std::string_view text);

/// Removes the keys that the simulation does not have, or that cannot change the answer, from all
/// nodes, topics and clients, and makes the other values canonical. `ignored` is replaced by one
/// note for each reason. Returns an error for each node, topic or client with an invalid value.
std::vector<FileError> keep_simulated_keys(Deployment& deployment);

}  // namespace assize::scenarios::audit
