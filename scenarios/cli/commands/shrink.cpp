#include "scenarios/batch/shrink/shrink.h"

#include <fmt/format.h>

#include <filesystem>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "reports/json/json_text.h"
#include "reports/words/sentences.h"
#include "scenarios/batch/results/plan_comment.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/options/failure_options.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/os/cores.h"
#include "scenarios/os/output_file.h"
#include "scenarios/os/stopwatch.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/tools/hunt/corpus.h"
#include "scenarios/tools/hunt/failing_plan.h"
#include "scenarios/tools/run/exit_status.h"

namespace assize::scenarios {

namespace {

struct ShrinkCommandOptions {
    std::string path;
    std::string out;
    std::string property;
    int workers = number_of_cores();
    int seconds = 60;
    AttemptLimits limits = {.caveats = {}};  // A bug of Kafka is a failure, as for `assize run`.
};

/// Writes the smallest plan so far, so that an interrupted search can continue with it.
class PlanWriter {
public:
    PlanWriter(std::string path, const Plan& original)
        : path_(std::move(path)), original_(original) {}

    void write(const Shrunk& shrunk) {
        const auto written = write_whole_file(
            path_, commented_plan(shrunk.plan, shrunk.failure, note_of(shrunk, original_)));
        error_ = written ? "" : written.error();
    }
    /// Returns the error of the last write, or an empty text.
    const std::string& error() const { return error_; }

private:
    const std::string path_;
    const Plan& original_;
    std::string error_;
};

/// Returns shrunk.toml in the folder of a run, or x-shrunk.toml beside the plan x.toml. A plan of a
/// corpus is replaced, because a corpus has one file for each kind of failure.
std::string default_output(const FailingPlan& failing) {
    const std::filesystem::path path = failing.path;
    const std::string stem = path.stem().string();
    if (failing.path.ends_with(place_in_corpus(failing.failure))) return failing.path;
    return path.parent_path() / (stem == "plan" ? "shrunk.toml" : stem + "-shrunk.toml");
}

std::string how_far(const Plan& original, const Shrunk& so_far) {
    return fmt::format("{} of {} faults left, {} of {} events, {} runs", so_far.plan.faults.size(),
                       original.faults.size(), so_far.events, so_far.events_at_first, so_far.tries);
}

Shrunk shrink_live(const FailingPlan& failing, const ShrinkCommandOptions& options,
                   PlanWriter& writer, const CommonOptions& common) {
    ProgressLine progress(common, "shrinking");
    Shrunk so_far{.plan = failing.plan, .failure = failing.failure};
    ShrinkOptions how{
        .workers = options.workers, .limits = options.limits, .wall_seconds = options.seconds};
    how.judged = options.limits.judged;
    how.interrupted = [&] {
        progress.show([&] { return how_far(failing.plan, so_far); });
        return InterruptGuard::is_interrupt_requested();
    };
    how.on_progress = [&](const Shrunk& smaller) {
        so_far = smaller;
        writer.write(smaller);
    };
    return shrink(failing.plan, failing.failure, how);
}

using Json = nlohmann::ordered_json;

void print_shrunk_json(const Shrunk& shrunk, const Plan& original, const std::string& out,
                       std::int64_t wall_ns) {
    Json needed = Json::array();
    for (const NeededFault& each : shrunk.needed) {
        needed.push_back({{"fault", each.fault},
                          {"earliest_ns", each.earliest.nanoseconds()},
                          {"latest_ns", each.latest.nanoseconds()}});
    }
    const Json json{{"plan", out},
                    {"property", shrunk.failure.property},
                    {"signature", shrunk.failure.signature},
                    {"caveat", shrunk.failure.caveat},
                    {"summary", shrunk.failure.summary},
                    {"runs", shrunk.tries},
                    {"wall_ns", wall_ns},
                    {"faults", {original.faults.size(), shrunk.plan.faults.size()}},
                    {"events", {shrunk.events_at_first, shrunk.events}},
                    {"needed", needed}};
    fmt::print("{}", reports::json_text(json, reports::JsonLayout::kDocument));
}

reports::Document shrunk_document(const Shrunk& shrunk, const Plan& original,
                                  const std::string& out, const std::string& policy) {
    reports::Document document(
        reports::Tone::kBad, "SHRUNK",
        fmt::format("the failure still occurs with {} of {}", shrunk.plan.faults.size(),
                    reports::count_of(std::ssize(original.faults), "fault")));
    document.paragraph(sentence_about(shrunk.failure));
    if (!shrunk.failure.caveat.empty())
        document.paragraph(fmt::format("It has the known cause {}.", shrunk.failure.caveat));
    document.paragraph(reduction_of(shrunk, original));
    document.footer();
    if (!shrunk.needed.empty())
        document.code("The failure needs these faults", needed_faults_of(shrunk));
    if (out.empty()) return document;
    document.footer();
    document.code("Plan", out);
    document.code("Reproduce", "assize run " + for_shell(out) + policy);
    return document;
}

ExitCode run_shrink(const ShrinkCommandOptions& options, const CommonOptions& common) {
    const Stopwatch stopwatch;
    const auto failing = find_failing_plan(options.path, options.property, options.limits);
    if (!failing) return print_error_lines(failing.error().code, failing.error().why);
    const std::string out = options.out.empty() ? default_output(*failing) : options.out;
    if (const auto file = OutputFile::create(out); !file && !is_out_of_space(file.error())) {
        return print_error(ExitCode::kCannotWrite, file.error());
    }
    const InterruptGuard interrupt_guard;
    PlanWriter writer(out, failing->plan);
    const Shrunk shrunk = shrink_live(*failing, options, writer, common);
    writer.write(shrunk);
    const std::string saved = writer.error().empty() ? out : "";
    const std::string policy = policy_options(options.limits.caveats, options.limits.strict);
    if (common.json) print_shrunk_json(shrunk, failing->plan, saved, stopwatch.elapsed_ns());
    print_document(shrunk_document(shrunk, failing->plan, saved, policy), common);
    if (saved.empty()) return print_error(ExitCode::kCannotWrite, writer.error());
    if (!InterruptGuard::is_interrupt_requested()) return ExitCode::kHeld;
    return print_error(
        ExitCode::kInterrupted,
        fmt::format("interrupted. To continue, run: assize shrink {}{}", for_shell(out), policy));
}

}  // namespace

Command add_shrink(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser =
        line.add_subcommand("shrink", "Reduce a failing run to the smallest plan that still fails");
    const auto options = std::make_shared<ShrinkCommandOptions>();
    parser->add_option("run", options->path, "The folder of a run, such as out/latest, or a plan")
        ->type_name("RUN|PLAN")
        ->required();
    parser
        ->add_option("-o,--out", options->out,
                     "Write the plan to this file (default: beside the original)")
        ->type_name("FILE");
    parser->add_option("-j,--jobs", options->workers, "Parallel runs (default: one per core)")
        ->type_name("N")
        ->check(CLI::Range(1, kWorkersMost));
    parser
        ->add_option("--property", options->property,
                     "Keep the violation of this guarantee (default: the main violation)")
        ->type_name("NAME");
    parser->add_option("--seconds", options->seconds, "Stop after N seconds (default: 60)")
        ->type_name("N")
        ->check(CLI::Range(1, 86'400));
    parser->add_flag_callback(
        "--strict",
        [options] {
            options->limits.judged = Judged::kAll;
            options->limits.strict = true;
        },
        "Also shrink a failure that Kafka allows, such as a loss with acks=1");
    add_caveat_policy(*parser, options->limits.caveats);
    return Command{.parser = parser,
                   .run = [options, &common] { return run_shrink(*options, common); }};
}

}  // namespace assize::scenarios
