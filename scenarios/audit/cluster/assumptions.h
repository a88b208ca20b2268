#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/audit/deployment.h"
#include "scenarios/plan/format/file_error.h"

namespace assize::scenarios::audit {

/// Fills in what the inputs do not specify: a version, brokers, voters, a producer, a consumer, and
/// the defaults of the deployment's release. Replaces Deployment::assumed with notes on these
/// assumptions.
///
/// An assumed client comes from no file, so its Client::source is not a valid index in
/// Deployment::sources. Calling this function on its own result changes only the notes.
Deployment with_assumptions(Deployment deployment);

/// Returns only the notes of with_assumptions() about the release and the clients.
std::vector<Note> assumptions_about_software(Deployment deployment);

/// Returns Deployment::questions together with the questions about the brokers, the racks and the
/// clients that the inputs do not describe. with_assumptions() chooses the safest usual value for
/// each of them, so a risk does not depend on these choices, but a pass would.
/// Requires: `deployment` was not returned by with_assumptions().
std::set<std::string> questions_about(const Deployment& deployment);

/// If the brokers disagree on a topic default, gives all brokers the least safe value and adds a
/// note.
/// Requires: keep_simulated_keys() has converted the values to their canonical form.
void assume_weakest_broker(Deployment& deployment);

/// Returns the brokers or the controllers. A combined node is in both lists.
std::vector<const Node*> brokers_in(const Deployment& deployment);
std::vector<const Node*> controllers_in(const Deployment& deployment);

/// Adds nodes until `count` nodes have the role. A new node has only this role, and copies the
/// settings of the first broker. New brokers are assigned to the racks round-robin.
void grow_to(Deployment& deployment, model::config::ProcessRoles role, std::int64_t count);

/// Returns the value of a key in `settings`. If the key is not set, returns its default in Kafka
/// 4.4. A null value is returned as an empty string.
std::string value_in(const model::config::Settings& settings, model::config::Scope scope,
                     std::string_view key);
/// Parses an integer. Returns 0 if the text is not a number.
std::int64_t whole_number_in(std::string_view text);

/// Cleans up the settings of all nodes, topics and clients. Removes the keys that are not simulated
/// or cannot change the audit's result. Converts the remaining values to their canonical form.
/// Replaces Deployment::ignored with notes that say why keys were removed. Returns an error for
/// each node, topic or client that has an invalid value.
std::vector<FileError> keep_simulated_keys(Deployment& deployment);

}  // namespace assize::scenarios::audit
