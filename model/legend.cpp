#include "model/legend.h"

#include <type_traits>

#include "model/events.h"

namespace assize::model {

std::vector<sim::LegendEntry> legend() {
    return sim::legend_of(std::type_identity<AllEvents>());
}

}  // namespace assize::model
