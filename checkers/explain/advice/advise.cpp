#include "checkers/explain/advice/advise.h"

#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "checkers/explain/advice/advice_row.h"

namespace assize::checkers {

std::vector<Advice> advise(const Verdict& verdict, const RunState& state,
                           const AffectedSends& affected, const ImpactCollector& impacts) {
    std::vector<Advice> all;
    std::set<std::tuple<std::string, std::string_view, std::string>> given;
    std::set<Impact> treated;
    for (const ImpactTotal& impact : verdict.run_impact.impacts) {
        if (!treated.insert(impact.impact).second) continue;
        // Each refusal by security has its own remedy, and no timeout helps against it.
        if (impact.impact == Impact::kRefused && !verdict.run_impact.refusals.empty()) continue;
        for (const AdviceRow& row : advice_table()) {
            if (row.impact != impact.impact) continue;
            for (Change& change :
                 row.find({verdict, state.setup(), affected, state, impacts, row.key})) {
                if (!given.emplace(change.where, row.key, change.present).second) continue;
                all.push_back(
                    {.property = std::string(row.property ? to_string(*row.property) : ""),
                     .where = std::move(change.where),
                     .key = std::string(row.key),
                     .present = std::move(change.present),
                     .proposed = std::move(change.proposed),
                     .cost = std::string(row.cost)});
            }
        }
    }
    return all;
}

}  // namespace assize::checkers
