#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace assize::scenarios {

/// The part of a hunt that one of several machines or processes runs. A shard takes one seed out of
/// every `count` seeds.
/// Invariant: 0 <= index < count.
struct Shard {
    std::uint64_t index = 0;
    std::uint64_t count = 1;

    /// Returns the number of the shard, from 1 to `count`. Users may number shards from 0 or from
    /// 1, so index 0 has the number `count`: shard 0/4 is the same as shard 4/4.
    std::uint64_t number() const { return index == 0 ? count : index; }
    bool operator==(const Shard&) const = default;
};

inline constexpr std::uint64_t kUnknownShardCount = 65'536;

/// Parses a text such as "2/4". Four shards can be numbered from 1 to 4 or from 0 to 3, and both
/// numberings cover all seeds. Returns std::nullopt if the text is not a valid shard.
std::optional<Shard> parse_shard(std::string_view text);

/// Returns the shard that environment variables specify, or std::nullopt if none of them is set.
/// The sources are GTEST_SHARD_INDEX with GTEST_TOTAL_SHARDS, the rank in Open MPI or Slurm, the
/// task of a Slurm array, GitLab's CI_NODE_INDEX, and JOB_COMPLETION_INDEX of a Kubernetes job.
///
/// Kubernetes does not tell a job how many shards there are. If JOB_COMPLETIONS is not set, this
/// function uses kUnknownShardCount as the count. This large count ensures that no two shards have
/// a seed in common.
std::optional<Shard> shard_of_environment();

/// Returns a text for folder names, such as "2of4" for shard 2/4.
std::string to_string(const Shard& shard);

}  // namespace assize::scenarios
