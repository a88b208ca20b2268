#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "checkers/properties/property.h"

namespace assize::checkers {

/// The base class of the security checkers. It stores the first violation of each node, and the
/// longest time for which a revoked permission was still used. Other violations are only counted.
class SecurityProperty : public PropertyChecker {
public:
    /// `lacks` names the feature that the guarantee needs, such as "an authorizer". The feature
    /// counts as missing (Findings::lacks) until the checker sees that the cluster has it.
    /// Requires: `run` must outlive this object.
    SecurityProperty(Property property, std::string_view lacks, const RunState& run)
        : run_(run), log_(run.security()), findings_{.property = property, .lacks = lacks} {}

    Findings finish(const RunState& run) override;
    Decides decides() const override { return Decides::kAtOnce; }

protected:
    /// Identifies a connection by the node's process and incarnation, and by the client's host and
    /// port.
    using Link = std::tuple<sim::ProcessId, sim::IncarnationId, sim::HostId, sim::Port>;
    template <class Payload>
    static Link link_of(const Payload& payload, const sim::Event& event) {
        return {event.emitter->process, event.emitter->incarnation, payload.peer,
                payload.peer_port};
    }

    /// Reports that the emitter of `event` did `what` instead of `expected`.
    void report(const sim::Event& event, const std::string& what, std::string expected,
                std::vector<WitnessStep> witness = {});
    /// Reports that the node that emitted `event` did `what`, although the permission had already
    /// been revoked by `revocation`. Nothing is reported shortly after the revocation was
    /// committed, because a metadata record needs some time to reach the node.
    void report_stale(const sim::Event& event, const std::string& what,
                      const SecurityLog::Change& revocation);
    /// Adds a violation without calling the Alarm callback. Use this function for violations that
    /// are detected only at the end of the run.
    void add(Anomaly anomaly, std::string node, std::string summary, std::string expected,
             std::vector<WitnessStep> witness);

    const RunState& run_;
    const SecurityLog& log_;
    Findings findings_;

private:
    /// For each process, the index of its first violation in findings_.violations.
    std::map<sim::ProcessId, std::size_t> first_;
    sim::Duration stale_for_ = sim::Duration::zero();
    std::optional<Violation> stale_;
};

}  // namespace assize::checkers
