#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "checkers/properties/property.h"

namespace assize::checkers {

/// The common part of the checkers of security. Keeps the first violation of each node, and the
/// longest time for which it used a revoked right. The others are only counted.
class SecurityProperty : public PropertyChecker {
public:
    /// `lacks` is that of Findings until the checker sees this part. Requires: `run` outlives this.
    SecurityProperty(Property property, std::string_view lacks, const RunState& run)
        : run_(run), log_(run.security()), findings_{.property = property, .lacks = lacks} {}

    Findings finish(const RunState& run) override;
    Answers answers() const override { return Answers::kAtOnce; }

protected:
    /// A connection at a node: process, incarnation, and the address of the client.
    using Link = std::tuple<sim::ProcessId, sim::IncarnationId, sim::HostId, sim::Port>;
    template <class Fact>
    static Link link_of(const Fact& fact, const sim::Event& event) {
        return {event.emitter->process, event.emitter->incarnation, fact.peer, fact.peer_port};
    }

    /// Reports that the emitter of `event` did `what` instead of `expected`.
    void report(const sim::Event& event, const std::string& what, std::string expected,
                std::vector<WitnessStep> witness = {});
    /// Reports that it did `what`, although `revocation` is committed. Ignores the time that a
    /// record needs to reach a node without faults.
    void report_stale(const sim::Event& event, const std::string& what,
                      const SecurityLog::Change& revocation);
    /// Adds a violation that only the end of the run shows.
    void add(Anomaly anomaly, std::string node, std::string summary, std::string expected,
             std::vector<WitnessStep> witness);

    const RunState& run_;
    const SecurityLog& log_;
    Findings findings_;

private:
    std::map<sim::ProcessId, std::size_t> first_;  // Indexes in findings_.violations.
    sim::Duration stale_for_ = sim::Duration::zero();
    std::optional<Violation> stale_;
};

}  // namespace assize::checkers
