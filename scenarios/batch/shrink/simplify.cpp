#include "scenarios/batch/shrink/simplify.h"

#include <array>

namespace assize::scenarios {

std::span<const Simplification> shortening_simplifications() {
    static constexpr std::array kAll{
        Simplification{.name = "end earlier", .candidates = end_earlier},
        Simplification{.name = "begin earlier", .candidates = begin_earlier},
        Simplification{.name = "send less", .candidates = send_less},
    };
    return kAll;
}

std::span<const Simplification> clarifications() {
    static constexpr std::array kAll{
        Simplification{
            .name = "one partition", .candidates = keep_one_partition, .runs_plan = true},
        Simplification{.name = "clients", .candidates = simplify_clients},
        Simplification{.name = "cluster", .candidates = reset_cluster},
        Simplification{.name = "targets", .candidates = name_targets, .runs_plan = true},
        Simplification{.name = "single messages", .candidates = narrow_rules},
        Simplification{.name = "times of faults", .candidates = round_fault_times},
        Simplification{.name = "times of records", .candidates = round_send_times},
        Simplification{.name = "other seeds", .candidates = remove_faults_and_reseed},
    };
    return kAll;
}

}  // namespace assize::scenarios
