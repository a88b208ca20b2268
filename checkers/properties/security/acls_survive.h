#pragma once

#include <string>
#include <vector>

#include "checkers/core/property_table.h"
#include "checkers/properties/security/security_property.h"

namespace assize::checkers {

/// Checks security.acls-survive, which consists of these rules:
///
/// - Each acknowledged change of an ACL or a SCRAM credential is committed.
/// - Each node has exactly the ACLs and credentials from the part of the metadata log that it has
///   applied, even after loading a snapshot.
/// - After healing, each running node has all the changes.
/// - No committed record removes an ACL that does not exist, because Kafka's nodes fail on such a
///   record.
/// - No node fails on a committed ACL record.
class AclsSurvive final : public SecurityProperty {
public:
    using Events =
        EventOf<model::SecurityLoaded, model::SecurityChangeAcknowledged, model::MetadataRejected>;

    explicit AclsSurvive(const RunState& run)
        : SecurityProperty(Property::kAclsSurvive, "ACLs or SCRAM credentials", run) {}

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;
    Decides decides() const override { return Decides::kOnlyAtTheEnd; }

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
