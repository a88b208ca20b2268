#include "scenarios/kafka/operations.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/rpc/client.h"
#include "model/rpc/resolve.h"
#include "model/wire/messages/add_raft_voter.h"
#include "model/wire/messages/alter_replica_log_dirs.h"
#include "model/wire/messages/api_versions.h"
#include "model/wire/messages/describe_log_dirs.h"
#include "model/wire/messages/describe_quorum.h"
#include "model/wire/messages/remove_raft_voter.h"
#include "model/wire/messages/update_features.h"
#include "scenarios/kafka/nodes/remote_store.h"

namespace assize::scenarios::real {

using namespace sim::literals;

namespace {

/// The reason why an operation is not complete after one attempt.
struct Setback {
    std::string text;
    bool is_final = false;
};
using Attempted = sim::Result<void, Setback>;

template <class Request>
sim::Result<typename Request::Response, Setback> ask_active(sim::Fiber& fiber,
                                                            model::rpc::Client& controller,
                                                            const Request& request,
                                                            std::int16_t version) {
    using enum model::wire::ErrorCode;
    auto response = controller.call(fiber, request, version);
    if (!response) return sim::Failure(Setback{"the active controller did not respond"});
    const model::wire::ErrorCode error = first_error(*response);
    if (error == kNone) return std::move(*response);
    Setback setback{std::string(to_string(error)), error == kInvalidUpdateVersion ||
                                                       error == kInvalidRequest ||
                                                       error == kUnsupportedVersion};
    if constexpr (requires { response->error_message; }) {
        if (response->error_message > "") setback.text += ": " + *response->error_message;
    }
    return sim::Failure(std::move(setback));
}

}  // namespace

template <class Attempt>
Operations::Outcome Operations::retry(sim::Fiber& fiber, Attempt attempt) {
    Setback last{"no controller was active"};
    for (const auto end = fiber.now() + 120_s; fiber.now() < end && !last.is_final;
         fiber.sleep(200_ms)) {
        const auto active = cluster_.active_controller();
        if (!active) continue;
        const std::string name =
            sim::find_by(plan_.cluster.nodes, *active, &model::NodeConfig::id)->name();
        model::rpc::Client controller({cluster_.host(name).id(), model::rpc::kControllerPort},
                                      {.client_id = "operator", .request_timeout = 6_s});
        const Attempted done = attempt(controller);
        if (done) return {};
        last = done.error();
    }
    return sim::Failure(last.text);
}

// A response can be lost, so the quorum's own description decides. It shows a change before the
// change is committed, so the high watermark must then pass the end of that leader's log.
Operations::Outcome Operations::change_voter(sim::Fiber& fiber, const std::string& node,
                                             Role wanted) {
    namespace wire = model::wire;
    const std::int32_t id =
        sim::find_by(plan_.cluster.nodes, node, &model::NodeConfig::name)->id.value();
    bool has_asked = false;
    std::map<std::int32_t, std::int64_t> ends_by_epoch;
    return retry(fiber, [&](model::rpc::Client& controller) -> Attempted {
        const wire::DescribeQuorumRequest describe{
            .topics = {
                {.topic_name = "__cluster_metadata", .partitions = {{.partition_index = 0}}}}};
        const auto described = TRY(ask_active(fiber, controller, describe, 2));
        const auto& quorum = described.topics.at(0).partitions.at(0);
        std::map<std::int32_t, model::Uuid> voters;
        std::int64_t end = 0;
        for (const auto& each : quorum.current_voters) {
            voters[each.replica_id] = each.replica_directory_id;
            end = std::max(end, each.log_end_offset);
        }
        std::map<std::int64_t, model::Uuid> disks;  // By the time of their last fetch.
        for (const auto& each : quorum.observers) {
            if (each.replica_id == id) disks[each.last_fetch_timestamp] = each.replica_directory_id;
            end = std::max(end, each.log_end_offset);
        }
        if (voters.contains(id) == (wanted == Role::kVoter)) {
            if (!has_asked)
                return sim::Failure(Setback{
                    node + (voters.contains(id) ? " is already a voter" : " is not a voter"),
                    true});
            notes_["voters"] = fmt::format("after the last change, the voters were {}",
                                           fmt::join(sim::keys_of(voters), ", "));
            if (quorum.high_watermark >=
                ends_by_epoch.emplace(quorum.leader_epoch, end).first->second)
                return {};
        } else if (has_asked = true; wanted == Role::kObserver) {
            TRY(ask_active(
                fiber, controller,
                wire::RemoveRaftVoterRequest{plan_.cluster.cluster_id, id, voters.at(id)}, 0));
        } else {
            if (disks.empty()) return sim::Failure(Setback{node + " does not follow the quorum"});
            const wire::AddRaftVoterRequest add{
                plan_.cluster.cluster_id,
                5000,
                id,
                disks.rbegin()->second,
                {{"CONTROLLER", node, model::rpc::kControllerPort.value()}}};
            TRY(ask_active(fiber, controller, add, 0));
        }
        return sim::Failure(Setback{"the change was not committed"});
    });
}

Operations::Outcome Operations::set_feature(sim::Fiber& fiber, const fault::SetFeature& feature) {
    namespace wire = model::wire;
    constexpr std::int8_t kUpgrade = 1, kSafeDowngrade = 2;
    const auto is_it = [&](const auto& each) { return each.name == feature.name; };
    return retry(fiber, [&](model::rpc::Client& controller) -> Attempted {
        const wire::ApiVersionsRequest describe{.client_software_name = "assize",
                                                .client_software_version = "1"};
        const auto known = TRY(ask_active(fiber, controller, describe, 4));
        const auto* supported = sim::find_where(known.supported_features, is_it);
        if (!supported)
            return sim::Failure(
                Setback{"the active controller has no feature " + feature.name, true});
        const auto* present = sim::find_where(known.finalized_features, is_it);
        const std::int16_t level = feature.level.value_or(supported->max_version);
        const bool is_lower = present && level < present->max_version_level;
        wire::UpdateFeaturesRequest update{.timeout_ms = 5000};
        update.feature_updates.push_back(
            {feature.name, level, false, is_lower ? kSafeDowngrade : kUpgrade});
        TRY(ask_active(fiber, controller, update, 1));
        notes_[feature.name] =
            fmt::format("the controller has set {} to level {}", feature.name, level);
        return {};
    });
}

Operations::Outcome Operations::move_log(sim::Fiber& fiber, const std::string& broker,
                                         const model::TopicPartition& partition) {
    namespace wire = model::wire;
    const std::vector<sim::Address> all = cluster_.bootstrap();
    model::rpc::Client client(*sim::find_by(all, cluster_.host(broker).id(), &sim::Address::host),
                              {.client_id = "operator", .request_timeout = 2_s});
    wire::DescribeLogDirsRequest describe;
    describe.topics.emplace().push_back({partition.topic, {partition.partition}});
    const auto described = client.call(fiber, describe, 2);
    if (!described) return sim::Failure(broker + " did not respond");
    bool has_replica = false;
    std::string other;
    for (const auto& directory : described->results) {
        const bool has_it = std::ranges::any_of(
            directory.topics, [](const auto& topic) { return !topic.partitions.empty(); });
        has_replica = has_replica || has_it;
        if (!has_it && directory.error_code == wire::ErrorCode::kNone) other = directory.log_dir;
    }
    if (!has_replica) return sim::Failure(broker + " has no such replica in a usable directory");
    if (other.empty()) return sim::Failure(broker + " has no other usable directory in log.dirs");
    const auto moved = client.call(
        fiber,
        wire::AlterReplicaLogDirsRequest{{{other, {{partition.topic, {partition.partition}}}}}}, 2);
    if (!moved) return sim::Failure(broker + " did not respond");
    const wire::ErrorCode error = moved->results.at(0).partitions.at(0).error_code;
    if (error == wire::ErrorCode::kNone) return {};
    return sim::Failure(fmt::format("{} responded with {}", broker, to_string(error)));
}

std::function<void()> Operations::impair_store(const std::vector<std::string>& brokers,
                                               const fault::RemoteStore& fault) {
    const std::string effect = fault.by
                                   ? std::to_string(sim::whole_ms(*fault.by))
                                   : fault.kEffectWords[static_cast<std::size_t>(fault.effect)];
    const auto lines = store_faults_.emplace(store_faults_.end());
    for (const std::string& broker : brokers) *lines += fmt::format("{} {}\n", broker, effect);
    publish_store_faults();
    return [this, lines] {
        store_faults_.erase(lines);
        publish_store_faults();
    };
}

void Operations::publish_store_faults() {
    if (published_)
        published_ =
            write_store_faults(nodes_.folder(), fmt::to_string(fmt::join(store_faults_, "")));
}

std::vector<std::string> Operations::report(std::vector<std::string>& unknowns) const {
    std::vector<std::string> notes;
    for (const auto& each : notes_) notes.push_back(each.second);
    if (plan_.kafka.tiered_storage == true)
        notes.push_back(report_on_remote_store(nodes_.folder(), unknowns));
    if (!published_) unknowns.push_back(published_.error());
    return notes;
}

}  // namespace assize::scenarios::real
