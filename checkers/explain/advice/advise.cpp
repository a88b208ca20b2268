#include "checkers/explain/advice/advise.h"

#include <set>
#include <string>
#include <utility>

#include "checkers/explain/advice/situation.h"

namespace assize::checkers {

std::vector<Advice> advise(const Verdict& verdict, const RunConfig& setup,
                           const HarmedSends& harmed) {
    std::vector<Advice> all;
    std::set<std::pair<std::string, std::string_view>> given;
    std::set<Harm> treated;
    for (const ImpactTotal& harm : verdict.account.harms) {
        if (!treated.insert(harm.harm).second) continue;
        for (const AdviceRow& row : advice_table()) {
            if (row.harm != harm.harm) continue;
            for (Change& change : row.find({verdict, setup, harmed})) {
                if (!given.emplace(change.where, row.key).second) continue;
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
