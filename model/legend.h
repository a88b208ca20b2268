#pragma once

#include <vector>

#include "sim/legend.h"

namespace assize::model {

/// Returns all kinds of events of this folder, including those about trials.
std::vector<sim::LegendEntry> legend();

}  // namespace assize::model
