#include "scenarios/search/batch/shard.h"

#include <fmt/format.h>

#include <cstdlib>

#include "sim/numbers.h"

namespace assize::scenarios {
namespace {

std::optional<std::uint64_t> variable(const char* name) {
    const char* value = std::getenv(name);
    return value ? sim::parse_number<std::uint64_t>(value) : std::nullopt;
}

std::optional<Shard> shard_of(std::optional<std::uint64_t> index,
                              std::optional<std::uint64_t> count) {
    if (!index || !count || *count == 0 || *index > *count) return std::nullopt;
    return Shard{.index = *index % *count, .count = *count};
}

struct ShardVariables {
    const char* index;
    const char* count;
};

constexpr ShardVariables kShardVariables[]{
    {"GTEST_SHARD_INDEX", "GTEST_TOTAL_SHARDS"},
    {"OMPI_COMM_WORLD_RANK", "OMPI_COMM_WORLD_SIZE"},
    {"SLURM_ARRAY_TASK_ID", "SLURM_ARRAY_TASK_COUNT"},
    {"SLURM_PROCID", "SLURM_NTASKS"},
    {"CI_NODE_INDEX", "CI_NODE_TOTAL"},
    {"JOB_COMPLETION_INDEX", "JOB_COMPLETIONS"},
};

}  // namespace

std::optional<Shard> parse_shard(std::string_view text) {
    const std::size_t slash = text.find('/');
    if (slash == std::string_view::npos) return std::nullopt;
    return shard_of(sim::parse_number<std::uint64_t>(text.substr(0, slash)),
                    sim::parse_number<std::uint64_t>(text.substr(slash + 1)));
}

std::optional<Shard> shard_of_environment() {
    for (const ShardVariables& each : kShardVariables) {
        if (const auto shard = shard_of(variable(each.index), variable(each.count))) return shard;
    }
    return shard_of(variable("JOB_COMPLETION_INDEX"), kUnknownShardCount);
}

std::string to_string(const Shard& shard) {
    return fmt::format("{}of{}", shard.number(), shard.count);
}

}  // namespace assize::scenarios
