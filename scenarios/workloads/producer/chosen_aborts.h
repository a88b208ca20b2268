#pragma once

#include <cstdint>
#include <string>

#include "sim/random.h"

namespace assize::scenarios {

/// Selects the transactions that an application aborts although it could commit them. The selection
/// depends only on the seed of the run.
class ChosenAborts {
public:
    ChosenAborts(std::uint64_t seed, const std::string& process, sim::Chance ratio)
        : random_(sim::Random(seed).split("aborts").split(process)), ratio_(ratio) {}

    /// Returns true if the next transaction that could be committed is to be aborted.
    bool next() { return random_.happens(ratio_); }

private:
    sim::Random random_;
    sim::Chance ratio_;
};

}  // namespace assize::scenarios
