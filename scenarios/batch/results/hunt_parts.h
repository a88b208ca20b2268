#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/batch/shard.h"

namespace assize::scenarios {

/// A hunt, or one shard of it, whose runs are in a result.
struct HuntPart {
    std::string command;  // The whole hunt, without its limits: "assize hunt --seed 0x2a".
    Shard shard = {};
    std::int64_t runs = 0;
    bool has_ended = false;  // False while it runs, and if it was killed.

    bool has_seeds_of(const HuntPart& other) const {
        return command == other.command && shard == other.shard;
    }
};

/// Returns the shards that are missing or have not ended, in words. Empty if there are none.
std::string gaps_in(const std::vector<HuntPart>& parts);

/// Returns the commands that run all seeds of the parts again: one for each hunt.
std::vector<std::string> commands_of(const std::vector<HuntPart>& parts);

}  // namespace assize::scenarios
