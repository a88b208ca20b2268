#include "scenarios/plan/faults/message_faults.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "model/wire/api_key.h"
#include "model/zookeeper/protocol.h"
#include "model/zookeeper/zab/packet.h"
#include "scenarios/plan/faults/api_errors.h"

namespace assize::scenarios::fault {

namespace {

/// Returns the names of the APIs whose requests can be selected by `key`. If `key` is empty,
/// returns all APIs in all_api_errors().
std::string apis_with_selector(std::string_view key) {
    std::vector<std::string_view> names;
    for (const ApiErrors& each : all_api_errors()) {
        if (key.empty() || each.has_selector(key)) names.push_back(to_string(each.api));
    }
    return fmt::format("{}", fmt::join(names, ", "));
}

void check_error(const Message& message, KeyErrors& found) {
    const ApiErrors* api = find_api_errors(message.api);
    if (!api) {
        return found.push_back(
            {"api", fmt::format("{} cannot be answered with an error; these requests can: {}",
                                message.api, apis_with_selector(""))});
    }
    if (message.error && api->find(*message.error)) return;
    const std::string known = fmt::format("{}", fmt::join(api->names(), ", "));
    if (!message.error) {
        return found.push_back({"", fmt::format("the key 'error' is missing: one of {}", known)});
    }
    found.push_back({"error", fmt::format("Kafka never answers {} with '{}', but with {}",
                                          message.api, *message.error, known)});
}

void check_service(const Message& message, KeyErrors& found) {
    if (!message.api.empty()) found.push_back({"api", "'api' and 'service' contradict each other"});
    if (message.fate == Message::Fate::kThrottle || message.fate == Message::Fate::kCorrupt)
        found.push_back(
            {"fate", R"(a message of a service has the fate "drop", "delay", "hold" or "error")"});
    if (message.error) {
        found.push_back({"error", "the error of a service is an HTTP status, as in status = 503"});
    } else if (message.fate == Message::Fate::kError && !message.status) {
        found.push_back({"", "the key 'status' is missing: an HTTP status such as 503"});
    }
    if (message.client_id || message.topic || message.partition || message.group ||
        message.transactional_id)
        found.push_back(
            {"service", "only 'command', 'from' and 'to' select messages of a service"});
}

}  // namespace

const std::vector<std::string>& api_names() {
    static const std::vector<std::string> kNames = [] {
        std::vector<std::string> names;
        for (const model::wire::Api& api : model::wire::all_apis()) {
            if (api.known) names.emplace_back(api.name);
        }
        for (const auto name : {kZooKeeperApi, kZabApi, kZabElectionApi}) names.emplace_back(name);
        const auto add = [&](std::string_view api, std::string_view operation) {
            names.push_back(fmt::format("{}.{}", api, operation));
        };
        add(kZooKeeperApi, kZooKeeperNotification);
        using Op = model::zookeeper::OpCode;
        for (const Op op :
             {Op::kCreateSession, Op::kCreate, Op::kDelete, Op::kExists, Op::kGetData, Op::kSetData,
              Op::kGetChildren2, Op::kPing, Op::kMulti, Op::kSetWatches, Op::kCloseSession}) {
            add(kZooKeeperApi, to_string(op));
        }
        using enum model::zookeeper::zab::PacketType;
        for (const auto type : {kFollowerInfo, kLeaderInfo, kAckEpoch, kDiff, kTrunc, kSnap,
                                kNewLeader, kUpToDate, kProposal, kAck, kCommit, kRequest}) {
            add(kZabApi, to_string(type));
        }
        return names;
    }();
    return kNames;
}

KeyErrors Message::errors() const {
    KeyErrors found;
    const bool has_time = fate == Fate::kDelay || fate == Fate::kThrottle;
    if (has_time && by == sim::Duration::zero()) {
        found.push_back({"", "the key 'by' is missing: the duration of the delay"});
    }
    if (!has_time && by != sim::Duration::zero()) {
        found.push_back({"by", "'by' is only allowed with fate = \"delay\" or \"throttle\""});
    }
    if (fate != Fate::kError && error) {
        found.push_back({"error", "'error' is only allowed with fate = \"error\""});
    }
    if (status && (fate != Fate::kError || !service))
        found.push_back({"status", "'status' is only allowed with 'service' and fate = \"error\""});
    if (topic && partition) found.push_back({"topic", "'partition' already names the topic"});
    if (service) check_service(*this, found);
    if (command && !service)
        found.push_back({"command", "'command' is only allowed with 'service'"});
    // Skip the remaining checks if the API is unknown. That error is reported by the code that
    // reads the key 'api' from the TOML file.
    if (std::ranges::count(api_names(), api) == 0) return found;
    const bool concerns_kafka = !api.starts_with(kZooKeeperApi) && !api.starts_with(kZabApi);
    if (client_id && !concerns_kafka) found.push_back({"client_id", api + " has no client.id"});
    const ApiErrors* own = find_api_errors(api);
    for (const auto& [key, value] :
         {std::pair("topic", &topic), std::pair("partition", &partition),
          std::pair("group", &group), std::pair("transactional_id", &transactional_id)}) {
        if (!*value || (own && own->has_selector(key))) continue;
        found.push_back({key, fmt::format("{} cannot be selected by '{}'; these requests can: {}",
                                          api, key, apis_with_selector(key))});
    }
    if (fate == Fate::kError) check_error(*this, found);
    if (fate == Fate::kThrottle && (!own || api == "WriteTxnMarkers"))
        found.push_back({"fate", api + " cannot be throttled"});
    return found;
}

}  // namespace assize::scenarios::fault
