#pragma once

#include "sim/quantity_text.h"

namespace assize::scenarios {

using sim::to_words;

}  // namespace assize::scenarios
