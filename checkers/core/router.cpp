#include "checkers/core/router.h"

#include <algorithm>
#include <iterator>

namespace assize::checkers {

const std::vector<Router::Route>& Router::find_routes(const sim::EventKind& kind) {
    RoutesOfKind& found = by_kind_[kind.name_hash % by_kind_.size()].emplace_front();
    found.kind = &kind;
    std::ranges::copy_if(routes_, std::back_inserter(found.routes),
                         [&](const Route& route) { return route.wants(kind); });
    return found.routes;
}

void Router::on_run(const sim::Event& run) {
    for (const Route& route : routes_for(run.kind)) {
        if (route.takes_run && route.takes_run(route.to, run)) {
            route.give(route.to, run);
        } else {
            run.run->expand(run, [&](const sim::Event& event) { route.give(route.to, event); });
        }
    }
}

}  // namespace assize::checkers
