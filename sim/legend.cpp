#include "sim/legend.h"

#include <utility>

#include "sim/disk/events.h"
#include "sim/events.h"
#include "sim/network/events.h"

namespace assize::sim {

std::vector<LegendEntry> legend() {
    using Events =
        decltype(std::tuple_cat(std::declval<ProcessAndHostEvents>(), std::declval<NetworkEvents>(),
                                std::declval<DiskEvents>()));
    return legend_of(std::type_identity<Events>());
}

}  // namespace assize::sim
