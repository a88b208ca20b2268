#include "scenarios/audit/live/read_details.h"

#include <fmt/format.h>
#include <netdb.h>

#include <algorithm>
#include <span>

#include "model/wire/messages/api_versions.h"
#include "model/wire/messages/describe_log_dirs.h"
#include "model/wire/messages/describe_quorum.h"
#include "model/wire/messages/describe_topic_partitions.h"
#include "model/wire/messages/list_partition_reassignments.h"
#include "sim/containers.h"
#include "sim/native/os/owned_descriptor.h"

namespace assize::scenarios::audit {

namespace {

/// A connection to one broker, which sends only the requests that the broker offers.
class DetailsConnection {
public:
    explicit DetailsConnection(const BrokerLogin& login) : login_(login) {}

    sim::Result<void, std::string> open(const rd_kafka_metadata_broker_t& broker) {
        const std::string port = std::to_string(broker.port);
        addrinfo hints{};
        hints.ai_socktype = SOCK_STREAM;
        addrinfo* found = nullptr;
        if (const int error = getaddrinfo(broker.host, port.c_str(), &hints, &found))
            return sim::Failure<std::string>(gai_strerror(error));
        const std::unique_ptr<addrinfo, void (*)(addrinfo*)> addresses(found, freeaddrinfo);
        std::string reason;
        for (; found; found = found->ai_next) {
            socket_ = os::OwnedDescriptor(socket(found->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0));
            auto stream = login_.open(socket_.get(), found->ai_addr, found->ai_addrlen,
                                      fmt::format("{}:{}", broker.host, port));
            if (!stream) {
                reason = stream.error().reason;
                continue;
            }
            stream_ = std::move(*stream);
            offered_ = TRY(ask(model::wire::ApiVersionsRequest(), 0));
            return {};
        }
        return sim::Failure(reason);
    }

    template <class Request>
    bool offers(std::int16_t version) const {
        return std::ranges::any_of(offered_.api_keys, [&](const auto& each) {
            return each.api_key == static_cast<std::int16_t>(Request::kApiKey) &&
                   each.min_version <= version && version <= each.max_version;
        });
    }

    template <class Request>
    sim::Result<typename Request::Response, std::string> ask(const Request& request,
                                                             std::int16_t version) {
        auto response = login_.ask(*stream_, request, version);
        if (!response) return sim::Failure<std::string>("the broker sent no valid response");
        return std::move(*response);
    }

private:
    const BrokerLogin& login_;
    os::OwnedDescriptor socket_;
    OwnedStream stream_{nullptr, nullptr};
    model::wire::ApiVersionsResponse offered_;
};

using DetailOutcome = sim::Result<void, std::string>;

DetailOutcome without_error(model::wire::ErrorCode code) {
    if (is_error(code)) return sim::Failure(std::string(to_string(code)));
    return {};
}

PartitionState* reported_partition(ReportedState& state, const std::string& topic,
                                   std::int32_t number) {
    auto* partitions = sim::lookup(state.partitions, topic);
    if (!partitions || number < 0 || number >= std::ssize(*partitions)) return nullptr;
    return &(*partitions)[static_cast<std::size_t>(number)];
}

DetailOutcome read_live_sizes(DetailsConnection& broker, std::int32_t id, ReportedState& state) {
    using Request = model::wire::DescribeLogDirsRequest;
    if (!broker.offers<Request>(1)) return {};
    const auto response = TRY(broker.ask(Request{.topics = std::nullopt}, 1));
    if (response.results.empty())
        return sim::Failure<std::string>("the user may not describe the cluster");
    for (const auto& directory : response.results) {
        for (const auto& topic : directory.topics) {
            for (const auto& each : topic.partitions) {
                if (!each.is_future_key)
                    state.sizes[topic.name].push_back(
                        {each.partition_index, id, each.partition_size});
            }
        }
    }
    return {};
}

/// With ZooKeeper, only the controller responds without an error.
DetailOutcome read_live_reassignments(DetailsConnection& broker, ReportedState& state) {
    using Request = model::wire::ListPartitionReassignmentsRequest;
    if (!broker.offers<Request>(0)) return {};
    const auto response = TRY(broker.ask(Request{.timeout_ms = 4000}, 0));
    TRY(without_error(response.error_code));
    for (const auto& topic : response.topics) {
        for (const auto& each : topic.partitions) {
            PartitionState* partition = reported_partition(state, topic.name, each.partition_index);
            if (!partition || !std::ranges::is_permutation(partition->replicas, each.replicas))
                continue;
            partition->adding = each.adding_replicas;
            partition->removing = each.removing_replicas;
        }
    }
    return {};
}

bool is_short_of_replicas(const PartitionState& partition) {
    return partition.isr.size() < partition.replicas.size();
}

/// Only a partition with replicas outside its ISR can have an ELR.
DetailOutcome read_live_elrs(DetailsConnection& broker, ReportedState& state) {
    using Request = model::wire::DescribeTopicPartitionsRequest;
    if (!broker.offers<Request>(0)) return {};
    Request request;
    for (const auto& [topic, partitions] : state.partitions) {
        if (std::ranges::any_of(partitions, is_short_of_replicas))
            request.topics.push_back({topic});
    }
    while (!request.topics.empty()) {
        const auto response = TRY(broker.ask(request, 0));
        for (const auto& topic : response.topics) {
            for (const auto& each : topic.partitions) {
                PartitionState* partition =
                    reported_partition(state, topic.name.value_or(""), each.partition_index);
                if (partition) partition->elr = each.eligible_leader_replicas.value_or(BrokerIds());
            }
        }
        if (!response.next_cursor) break;
        const Request::Cursor next{response.next_cursor->topic_name,
                                   response.next_cursor->partition_index};
        if (std::exchange(request.cursor, next) == next) break;
    }
    return {};
}

DetailOutcome read_live_quorum(DetailsConnection& broker, ReportedState& state) {
    using Request = model::wire::DescribeQuorumRequest;
    if (!broker.offers<Request>(1)) return {};
    const auto response = TRY(broker.ask(Request{{{"__cluster_metadata", {{0}}}}}, 1));
    TRY(without_error(first_error(response)));
    if (response.topics.empty() || response.topics[0].partitions.empty()) return {};
    const auto& quorum = response.topics[0].partitions[0];
    std::int64_t now = 0;
    for (const auto& each : quorum.current_voters)
        now = std::max(now, each.last_caught_up_timestamp);
    state.active_controller = quorum.leader_id;
    state.voters.clear();
    for (const auto& each : quorum.current_voters) {
        state.voters[each.replica_id] = each.replica_id == quorum.leader_id ||
                                        each.last_caught_up_timestamp >= now - kLongestLagOfVoterMs;
    }
    return {};
}

}  // namespace

void read_details(AdminSettings settings, const rd_kafka_metadata_t& metadata, Reading& reading) {
    ReportedState& state = reading.deployment.state;
    struct Part {
        const char* name;
        DetailOutcome (*read)(DetailsConnection&, ReportedState&);
        DetailOutcome outcome = sim::Failure<std::string>("no broker accepted a connection");
    };
    Part parts[] = {{"The running reassignments", read_live_reassignments},
                    {"The eligible leader replicas", read_live_elrs},
                    {"The voters of the quorum", read_live_quorum}};
    const auto say = [&](std::string_view what, const std::string& why) {
        reading.ignore(Note::Weight::kOutage, fmt::format("{} could not be read ({}).", what, why));
    };
    BrokerLogin login;
    const DetailOutcome ready = login.take_over(std::move(settings));
    for (const auto& each : std::span(metadata.brokers, metadata.brokers + metadata.broker_cnt)) {
        DetailsConnection broker(login);
        const auto opened = ready.and_then([&] { return broker.open(each); });
        const auto sizes = opened.and_then([&] { return read_live_sizes(broker, each.id, state); });
        if (!sizes) say("The sizes of some replicas", sizes.error());
        for (Part& part : parts) {
            if (opened && !part.outcome) part.outcome = part.read(broker, state);
        }
    }
    for (const Part& part : parts) {
        if (!part.outcome) say(part.name, part.outcome.error());
    }
    const auto may_move = [](const auto& topic) {
        return std::ranges::any_of(topic.second, is_short_of_replicas);
    };
    if (!parts[0].outcome && std::ranges::any_of(state.partitions, may_move)) {
        reading.ask(
            "Pass the outputs of Kafka's tools instead of --bootstrap-server, because a "
            "reassignment may be running.");
    }
}

}  // namespace assize::scenarios::audit
