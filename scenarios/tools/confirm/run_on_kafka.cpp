#include "scenarios/tools/confirm/run_on_kafka.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "scenarios/real/real_cluster.h"
#include "scenarios/real/refusals.h"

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

sim::Result<real::Distribution, LoadError> find_kafka(const std::string& on, const Plan& plan,
                                                      const CommonOptions& common) {
    const auto choice = TRY(real::parse_kafka_choice(on).map_error(bad_usage));
    auto found = real::find_distribution(choice, plan.cluster,
                                         [&](const std::string& step) { say_step(common, step); });
    if (!found) {
        const ExitCode code =
            real::is_wrong_choice(choice, plan.cluster) ? ExitCode::kUsage : ExitCode::kInternal;
        return sim::Failure(LoadError{code, found.error()});
    }
    if (!found->is_at_least(4, 4) && commits_offsets_by_topic_id(plan)) {
        return sim::Failure(bad_input(
            "a pipeline sends TxnOffsetCommit in version 6, which needs Kafka 4.4: use that, or "
            "set \"transaction.version\" = 1 in [cluster.features]"));
    }
    return std::move(*found);
}

sim::Result<RealRun, LoadError> prepare_real_run(const std::string& on, const Plan& plan,
                                                 const std::string& path,
                                                 const CommonOptions& common) {
    const auto choice = TRY(real::parse_kafka_choice(on).map_error(bad_usage));
    std::vector<std::string> refusals;
    for (const FileError& each : real::refusals_of(plan, path)) refusals.push_back(to_string(each));
    if (!refusals.empty())
        return sim::Failure(bad_input(fmt::format("{}", fmt::join(refusals, "\n"))));
    const auto found = TRY(find_kafka(on, plan, common));
    const auto run_on_kafka = [kafka = found, &common](const Plan& given,
                                                       const std::filesystem::path& folder,
                                                       RunOptions options) {
        say_step(common, fmt::format("starting Kafka {}; the run takes real time", kafka.version));
        RunResult result = real::run_on(given, kafka, folder, std::move(options));
        for (std::string& note : real::notes_on_ignored_settings(given))
            result.notes.push_back(std::move(note));
        return result;
    };
    return RealRun{.on = to_string(choice),
                   .target = {.version = found.version, .java = found.java_version},
                   .run = run_on_kafka};
}

}  // namespace assize::scenarios
