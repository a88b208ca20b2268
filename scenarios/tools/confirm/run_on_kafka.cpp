#include "scenarios/tools/confirm/run_on_kafka.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "scenarios/real/refusals.h"
#include "scenarios/supervisor/sandbox.h"

namespace assize::scenarios {

namespace {

void say_step(const CommonOptions& common, const std::string& sentence) {
    if (!common.quiet && common.progress != "none") fmt::print(stderr, "assize: {}\n", sentence);
}

bool commits_offsets_by_topic_id(const Plan& plan) {
    const auto level = plan.cluster.features.find(model::metadata::kTransactionVersion);
    return plan.cluster.zookeepers == 0 &&
           (level == plan.cluster.features.end() || level->second >= 2) &&
           std::ranges::count(plan.pipelines, PipelineOffsets::kInTransaction,
                              &PipelinePlan::offsets) > 0;
}

}  // namespace

sim::Result<real::Distribution, LoadError> find_kafka(std::string& on, const Plan& plan,
                                                      const CommonOptions& common,
                                                      bool is_for_clients) {
    auto choice = TRY(real::parse_kafka_choice(on, is_for_clients).map_error(bad_usage));
    auto found = real::find_distribution(choice, plan.cluster,
                                         [&](const std::string& step) { say_step(common, step); });
    if (!found) {
        const ExitCode code =
            real::is_wrong_choice(choice, plan.cluster) ? ExitCode::kUsage : ExitCode::kInternal;
        return sim::Failure(LoadError{code, found.error()});
    }
    if (!is_for_clients && !plan.clients && !found->is_at_least(4, 4) &&
        commits_offsets_by_topic_id(plan)) {
        return sim::Failure(bad_input(
            "a pipeline sends TxnOffsetCommit in version 6, which needs Kafka 4.4: use that, or "
            "set \"transaction.version\" = 1 in [cluster.features]"));
    }
    if (choice.version.empty()) choice.folder = std::filesystem::absolute(choice.folder);
    on = to_string(choice);
    return std::move(*found);
}

Clock choose_clock(bool real_time) {
    if (real_time) return Clock::kReal;
    const auto obstacle = supervisor::find_obstacle();
    if (!obstacle) return Clock::kVirtual;
    fmt::print(
        stderr,
        "assize: Kafka runs in real time, so the seed does not determine the run. Assize {}\n",
        *obstacle);
    return Clock::kReal;
}

sim::Result<void, LoadError> prepare_real_run(Plan& plan, bool& real_time, const std::string& path,
                                              const CommonOptions& common) {
    const Clock clock = choose_clock(real_time);
    real_time = clock == Clock::kReal;
    if (const auto refusals = real::refusals_of_real_parts(plan, path, clock); !refusals.empty())
        return sim::Failure(bad_input(to_string(refusals)));
    std::vector<std::string> parts;
    if (plan.on) parts.push_back("Kafka " + TRY(find_kafka(*plan.on, plan, common)).version);
    if (plan.clients)
        parts.push_back("the Java clients " +
                        TRY(find_kafka(*plan.clients, plan, common, true)).version);
    say_step(common, fmt::format("starting {} in {} time", fmt::join(parts, " and "),
                                 real_time ? "real" : "virtual"));
    return {};
}

}  // namespace assize::scenarios
