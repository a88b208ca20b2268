#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "checkers/core/property_table.h"
#include "checkers/properties/security/security_property.h"

namespace assize::checkers {

/// Checks security.authorized: each authorization decision must be correct for the principal of the
/// request. A node may lag behind the metadata log, so the decision may use an older version of the
/// committed ACLs. Each effect of a request must be allowed by a decision.
///
/// A listener must never go back to an older version of the ACLs. For ordinary users, the version
/// must include everything that was committed when the node started. If a broker forwards a
/// request, the request must have the principal of one of the broker's clients. A broker may use
/// its own principal only to create internal topics.
///
/// The checked effects are appends, returned or deleted records, committed offsets, and new group
/// members. They also include changes of topics, topic settings, replicas, leaders, ACLs and
/// credentials. The event for an effect does not identify its request. We therefore accept a
/// decision for the latest request on any connection to the node. For an appended batch, the
/// connection must come from the producer's host.
class Authorized final : public SecurityProperty {
public:
    using Events = EventOf<model::ChannelOpened, model::ChannelClosed, model::RequestAdmitted,
                           model::AccessDecided, model::ProducerBatchSent, model::BatchAppended,
                           model::RecordsReturned, model::OffsetCommitted, model::GroupMemberAdded,
                           model::CoordinatorLoaded, model::TopicCreated, model::TopicDeleted,
                           model::AclChanged, model::CredentialChanged, model::ConfigChanged,
                           model::PartitionChanged, model::LogStartMoved>;

    explicit Authorized(const RunState& run)
        : SecurityProperty(Property::kAuthorized, "an authorizer", run) {}

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;

private:
    /// A permission for an operation on a resource. An empty name means any resource of the type.
    struct Right {
        model::AclAction operation;
        model::AclResource type;
        std::string name = {};
    };
    /// The most recent request on a connection.
    struct Request {
        sim::Port port;
        std::string api = {};
        std::string principal = {};
        sim::EventId admitted_at{0};
        std::vector<Right> allowed = {};
        sim::EventId denied_at{0};

        bool has(const Right& right) const;
    };

    void on(const model::RequestAdmitted& payload, const Events& event);
    void on(const model::AccessDecided& payload, const Events& event);
    /// Checks that the decision is about the correct principal. Returns true if a broker is
    /// creating a topic with its own principal.
    bool check_principal(const model::AccessDecided& payload, const Request& request,
                         const Events& event);
    void check_response(const model::AccessDecided& payload, const Events& event);
    void on_effect(const Events& event);
    void on_administration(const Events& event);
    /// Checks that an effect was authorized, and reports a violation if it was not. Some request to
    /// the node that emitted `event` must have been granted all of `rights`. Alternatively, the
    /// single permission `instead` is enough.
    void require(const Events& event, std::string_view effect, const std::vector<Right>& rights,
                 const std::optional<Right>& instead = std::nullopt,
                 std::optional<sim::HostId> host = std::nullopt,
                 std::optional<sim::Port> port = std::nullopt);
    sim::HostId host_of(const Events& event) const;

    std::map<Link, Request> requests_;
    /// The metadata offset that the most recent decision used, for each process, incarnation and
    /// listener.
    std::map<std::tuple<sim::ProcessId, sim::IncarnationId, sim::Port>, std::int64_t> ends_;
    /// The requests that brokers may forward. Each entry contains the broker's host, the API and
    /// the principal.
    std::set<std::tuple<sim::HostId, std::string, std::string>> forwardable_;
    /// The checksums of recent batches, each with the host of its producer. The index is the
    /// checksum modulo the size of the vector.
    std::vector<std::optional<std::pair<std::uint32_t, sim::HostId>>> senders_;
    /// The coordinator that most recently loaded its groups, and the time of that loading. While
    /// loading, a coordinator reports the existing members as added, although they sent no request.
    std::optional<std::pair<sim::ProcessId, sim::Instant>> loaded_;
    /// The name and creation time of the newest topic. We use them to recognize the topic's initial
    /// settings, which need no AlterConfigs permission.
    std::optional<std::pair<std::string, sim::Instant>> created_;
    /// False during the bootstrap, when ACLs and credentials are created without a request.
    bool is_past_bootstrap_ = false;
    std::int64_t decisions_ = 0;
    std::int64_t effects_ = 0;
};

}  // namespace assize::checkers
