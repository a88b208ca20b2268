// Faults that affect disks.

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "scenarios/plan/quantity_text.h"
#include "scenarios/run/faults/effect.h"
#include "sim/disk/disk.h"
#include "sim/host.h"

namespace assize::scenarios {

namespace {

/// Injects faults into the disk of each target. When the faults end, nodes that have shut down
/// because of a disk failure are restarted.
Effect of_faults(const FaultTools& tools, Names targets, FaultDescription what,
                 std::vector<sim::DiskFault> faults) {
    const World& world = tools.world;
    DownCounts& down_counts = tools.down_counts;
    struct Installed {
        std::vector<sim::DiskFaultGuard> guards;
        std::uint64_t affected = 0;  // How often the faults that have already ended had an effect.
    };
    const auto installed = std::make_shared<Installed>();
    const auto hits = [installed] {
        std::uint64_t sum = installed->affected;
        for (const sim::DiskFaultGuard& guard : installed->guards) sum += guard.hits();
        return sum;
    };
    return Effect{
        .targets = targets,
        .what = std::move(what),
        .act =
            [&world, installed, targets, faults = std::move(faults)] {
                for (const std::string& name : targets) {
                    for (const sim::DiskFault& fault : faults) {
                        installed->guards.push_back(world.host(name).disk().install(fault));
                    }
                }
            },
        .revert =
            [&down_counts, installed, hits, targets] {
                installed->affected = hits();
                installed->guards.clear();
                for (const std::string& name : targets) down_counts.revive_if_dead(name);
            },
        .hits = hits};
}

constexpr FaultWords kFailingDiskWords{"disk of $1: $2 of $3: $5", "disk fault",
                                       "on the disk of $1, the $2 of $4 $5(for)"};
constexpr FaultWords kRottingDiskWords{"disk of $1: $2 of $3: rots bit", "disk fault",
                                       "the disk of $1 flips a bit in $4 during one $2"};
constexpr FaultWords kLyingDiskWords{
    "disk of $1: $2 of $3: lies", "disk fault",
    "the disk of $1 confirms each $2 of $4 without storing the data(for)"};
constexpr FaultWords kStuckDiskWords{"disk of $1: $2 of $3: stuck", "stuck disk",
                                     "the disk of $1 hangs at each $2 of $4(for)"};
constexpr FaultWords kMisdirectingDiskWords{
    "disk of $1: $2 of $3: misdirects", "disk fault",
    "the disk of $1 writes data of $4 to the wrong place(for)"};
constexpr FaultWords kSlowDiskWords{"disk of $1: $2 of $3: slow by $5", "slow disk",
                                    "the disk of $1 needs $5 longer for each $2 of $4(for)"};

FaultDescription description_of(const sim::DiskFault& fault, const Names& hosts) {
    namespace effects = sim::disk_fault;
    std::string detail(sim::name_of(fault.effect));
    std::ranges::replace(detail, '_', ' ');
    FaultWords words = kFailingDiskWords;
    if (std::holds_alternative<effects::RotsBit>(fault.effect)) words = kRottingDiskWords;
    if (std::holds_alternative<effects::Lies>(fault.effect)) words = kLyingDiskWords;
    if (std::holds_alternative<effects::Stuck>(fault.effect)) words = kStuckDiskWords;
    if (std::holds_alternative<effects::Misdirects>(fault.effect)) words = kMisdirectingDiskWords;
    if (const auto* slow = std::get_if<effects::Slow>(&fault.effect)) {
        words = kSlowDiskWords;
        detail = to_words(slow->by);
    }
    if (const auto* fails = std::get_if<effects::Fails>(&fault.effect))
        detail += fmt::format(" ({})", to_string(fails->error));
    return described(words, in_words(hosts), to_string(fault.operation), fault.path,
                     fault.path == "*" ? "any file" : "the files " + fault.path, detail);
}

/// The last byte of a partition's log on a host.
struct LastByte {
    std::string path;
    std::int64_t offset;
};
std::optional<LastByte> last_byte(const World& world, const std::string& name,
                                  const std::string& partition) {
    const sim::Disk& disk = world.host(name).disk();
    std::optional<LastByte> last;
    for (const std::string& directory : world.model_cluster().config_of(name).log_dirs) {
        for (const std::string& path : disk.paths_below(directory + "/" + partition)) {
            const auto status = disk.stat(path);
            if (!path.ends_with(".log") || !status || status->size == 0) continue;
            // The paths are sorted by base offset, so `last` ends up in the newest non-empty
            // segment.
            last = LastByte{path, status->size - 1};
        }
    }
    return last;
}

EffectResult make_effect(const fault::Disk& disk, const FaultTools& tools) {
    const auto names = TRY(resolve(tools.world, disk.target));
    return of_faults(tools, names, description_of(disk.fault, names), {disk.fault});
}

constexpr FaultWords kFullDiskWords{"disk of $1 is full", "full disk",
                                    "the disk of $1 is full(for)"};

EffectResult make_effect(const fault::DiskFull& full, const FaultTools& tools) {
    const auto names = TRY(resolve(tools.world, full.target));
    const sim::disk_fault::Fails no_space{.error = sim::DiskError::kNoSpace};
    return of_faults(
        tools, names, described(kFullDiskWords, in_words(names)),
        {{.path = "*", .operation = sim::DiskOperation::kWrite, .effect = no_space},
         {.path = "*", .operation = sim::DiskOperation::kCreateDirectory, .effect = no_space}});
}

constexpr FaultWords kRotLogWords{"flip a bit at the end of $1 on $2", "corrupt log",
                                  "a bit flips at the end of $1 on $2"};

EffectResult make_effect(const fault::RotLog& rot, const FaultTools& tools) {
    const World& world = tools.world;
    const auto names = TRY(resolve_brokers(world, rot.target));
    for (const std::string& name : names) {
        if (!last_byte(world, name, rot.partition)) {
            return sim::Failure(fmt::format("{} has no records of {}", name, rot.partition));
        }
    }
    return Effect{.targets = names,
                  .what = described(kRotLogWords, rot.partition, in_words(names)),
                  .act = [&world, names, partition = rot.partition] {
                      for (const std::string& name : names) {
                          const auto last = last_byte(world, name, partition);
                          static_cast<void>(world.host(name).disk().corrupt(
                              last->path, last->offset, std::byte{0x10}));
                      }
                  }};
}

}  // namespace

EffectResult effect_in_family(const fault::DiskFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
