#include <fmt/format.h>

#include <algorithm>

#include "checkers/attribution/stalls.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_quorum_stays_down(Observation& seen) {
    if (seen.run().has_quorum()) return;
    const auto& nodes = seen.setup().nodes;
    const auto is_down = [&](const NodeSetup& node) {
        return node.is_voter && !seen.run().is_running(node.id);
    };
    const Cause cause = seen.after_healing(fmt::format(
        "no majority of controllers: {} of {} are down", std::ranges::count_if(nodes, is_down),
        std::ranges::count(nodes, true, &NodeSetup::is_voter)));
    seen.add({Anomaly::kNoRecovery}, {.partition = std::string(kMetadataLabel)}, cause);
    for (const NodeSetup& node : nodes) add_stuck_node(seen, node.name, cause);
}

}  // namespace

const Caveat kQuorumStaysDown{
    .info = {.id = "quorum-stays-down",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary = "No majority of the controllers runs, so no metadata can change: no leader "
                        "is elected, and no broker joins",
             .reference = "Kafka's documentation, Operations: KRaft, Controllers",
             .versions = "all",
             .workaround = "restart a majority of the controllers",
             .scenario = "quorum_stays_down"},
    .explains = {Anomaly::kNoRecovery},
    .observe = observe_quorum_stays_down};

}  // namespace assize::checkers
