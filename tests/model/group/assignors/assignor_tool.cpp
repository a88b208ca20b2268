// Runs the assignors of clients, line by line. Each line and its result are JSON:
//
//     {"assignor": "sticky", "partitions": {"orders": 3},
//      "members": {"a": {"topics": ["orders"], "owned": [["orders", 0]], "generation": 1}}}
//     {"a": [["orders", 0], ["orders", 1], ["orders", 2]]}

#include <fmt/format.h>

#include <iostream>
#include <nlohmann/json.hpp>
#include <string>

#include "model/group/assignors/client_assignor.h"

namespace {

namespace group = assize::model::group;
using nlohmann::json;

group::MemberSubscription subscription_of(const json& member) {
    group::MemberSubscription subscription{
        .topics = member.at("topics"), .instance_id = {}, .owned_partitions = {}, .generation = {}};
    for (const json& owned : member.at("owned")) {
        subscription.owned_partitions.push_back({owned.at(0), owned.at(1)});
    }
    if (!member.at("generation").is_null()) subscription.generation = member.at("generation");
    return subscription;
}

json response_to(const json& question) {
    const std::string name = question.at("assignor");
    group::Subscriptions subscriptions;
    for (const auto& [id, member] : question.at("members").items()) {
        subscriptions.emplace(id, subscription_of(member));
    }
    const group::PartitionCounts partitions = question.at("partitions");
    json response = json::object();
    for (const auto& [member, assigned] :
         group::find_client_assignor(name)->assign(partitions, subscriptions)) {
        response[member] = json::array();
        for (const auto& each : assigned) response[member].push_back({each.topic, each.partition});
    }
    return response;
}

}  // namespace

int main() {
    for (std::string line; std::getline(std::cin, line);) {
        fmt::print("{}\n", response_to(json::parse(line)).dump());
    }
    return 0;
}
