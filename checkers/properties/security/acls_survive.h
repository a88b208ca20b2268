#pragma once

#include <string>
#include <vector>

#include "checkers/properties/security/security_property.h"

namespace assize::checkers {

/// security.acls-survive: each acknowledged change of an ACL or a SCRAM credential is committed,
/// each node holds exactly those of its prefix of the metadata log, also after a snapshot, and each
/// running node has them all after healing. No committed record removes an ACL that does not exist:
/// Kafka's nodes fail on it. No node fails on a committed record of an ACL.
class AclsSurvive final : public SecurityProperty {
public:
    using Events =
        EventOf<model::SecurityLoaded, model::SecurityChangeAcknowledged, model::MetadataRefused>;

    explicit AclsSurvive(const RunState& run)
        : SecurityProperty(Property::kAclsSurvive, "ACLs or SCRAM credentials", run) {}

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;
    Answers answers() const override { return Answers::kOnlyAtTheEnd; }

private:
    struct Acknowledged {
        bool is_acl;
        std::string principal;
        std::string resource;
        bool removed;
        sim::EventId at;
    };

    bool is_committed(const Acknowledged& change) const;
    void check_nodes();

    std::vector<Acknowledged> acknowledged_;
};

}  // namespace assize::checkers
