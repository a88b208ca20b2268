#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace assize::scenarios {

/// The part of a hunt that one of several machines or processes does: every `count`th seed.
/// Invariant: 0 <= index < count.
struct Shard {
    std::uint64_t index = 0;
    std::uint64_t count = 1;

    /// Returns the number of the part from 1 to `count`: 0/4 is the same part as 4/4.
    std::uint64_t number() const { return index == 0 ? count : index; }
    bool operator==(const Shard&) const = default;
};

inline constexpr std::uint64_t kUnknownShardCount = 65'536;

/// Reads "2/4". The parts can be numbered from 1 to 4 or from 0 to 3: either way they cover all
/// seeds. Returns none if it is no part.
std::optional<Shard> parse_shard(std::string_view text);

/// Returns the part that the environment names: GTEST_SHARD_INDEX of GTEST_TOTAL_SHARDS, the rank
/// of Open MPI or Slurm, the task of a Slurm array, CI_NODE_INDEX of GitLab, or
/// JOB_COMPLETION_INDEX of a Kubernetes job. Returns none if there is no such variable.
///
/// Kubernetes does not tell a job the number of its parts. Without a variable JOB_COMPLETIONS it is
/// kUnknownShardCount, so that no two parts have a seed in common.
std::optional<Shard> shard_of_environment();

/// Returns "2of4" for 2/4, for names of folders.
std::string to_string(const Shard& shard);

}  // namespace assize::scenarios
