// A checker that waits for an event which nothing emits can never fail. The tests of that checker
// do not notice, because they emit their events by hand.
//
// The runs are the scenarios in rare_events/ and in the library, and the kept plans, so the result
// does not depend on what the swarm draws for a seed. With $ASSIZE_SEEDS=500, so many runs of the
// swarm are used instead, which shows the events that the default hunt lacks.

#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/event_kinds.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/generate/swarm/swarm.h"
#include "scenarios/run/run.h"
#include "sim/native/os/input_file.h"
#include "sim/stable_sort.h"
#include "tests/scenarios/library/library_file.h"
#include "tests/source_path.h"

namespace assize::scenarios {
namespace {

using EventNames = std::set<std::string, std::less<>>;

/// The events that no simulated run has, with the reason.
const EventNames kOnlyOutsideHunts{
    // Only a real application under `assize serve` has these.
    "app_accepted",
    "app_command_ended",
    "app_ended",
    "app_exited",
    "app_line_damaged",
    "app_listed",
    "app_message",
    "app_processed",
    "app_signalled",
    "record_content_read",
    "record_identified",
    "service_connection_lost",
    "service_message",
    "status_invented",
    // No plan can ask for this. Only the request of a real admin client causes it.
    "broker_unregistered",
};

/// These runs come first, because together with rare_events/ they emit all events. The others run
/// only while an event is missing, so an outdated list makes the test slow but not wrong.
constexpr std::string_view kFirstRuns[]{
    "access_refused",
    "clocks",
    "compacted_log_keeps_one_batch",
    "coordinator_moves_slowly",
    "corrupt_record",
    "damaged_client_message",
    "deletion_repeated_to_new_coordinator",
    "invented_answer",
    "late_write_joins_next_transaction",
    "metadata_snapshot_missing_at_log_start",
    "password_rotated",
    "producer_id_expired",
    "quota_throttles",
    "record_committed_behind_group",
    "replaced_coordinator_repeats_markers",
    "restarted_log_loses_power",
    "single_controller_loses_metadata",
    "split_batch_overtaken",
    "stale_min_isr",
    "truncated_transaction_decision",
    "unclean_leader_election",
};

std::vector<std::filesystem::path> files_below(const char* folder) {
    std::vector<std::filesystem::path> files;
    const std::filesystem::path root = source_path(folder);
    for (const auto& entry : std::filesystem::recursive_directory_iterator(root)) {
        if (entry.is_regular_file()) files.push_back(entry.path());
    }
    std::ranges::sort(files);
    return files;
}

/// Returns "LogLoaded" for "log_loaded".
std::string struct_of_event(std::string_view name) {
    std::string type;
    for (std::size_t i = 0; i < name.size(); ++i) {
        if (name[i] == '_') continue;
        type += i == 0 || name[i - 1] == '_' ? static_cast<char>(std::toupper(name[i])) : name[i];
    }
    return type;
}

/// Returns the events whose types the code in checkers/ names. The Router knows fewer of them,
/// because some checkers receive all events, and others exist only in some runs.
EventNames awaited_events() {
    EventNames words;
    for (const auto& file : files_below("checkers")) {
        if (file.extension() != ".h" && file.extension() != ".cpp") continue;
        const std::string text = *os::read_whole_file(file);
        std::string word;
        for (const char letter : text) {
            if (std::isalnum(static_cast<unsigned char>(letter))) {
                word += letter;
            } else if (!word.empty()) {
                words.insert(word);
                word.clear();
            }
        }
    }
    EventNames events;
    for (const std::string& name : names_of_event_kinds()) {
        if (words.contains(struct_of_event(name))) events.insert(name);
    }
    return events;
}

/// Removes the kinds of the events of a run from a set.
class EventEraser final : public sim::TraceSubscriber {
public:
    EventEraser(sim::Trace& trace, EventNames& names) : trace_(trace), names_(names) {
        trace_.subscribe(*this);
    }
    ~EventEraser() override { trace_.unsubscribe(*this); }
    bool takes_run(const sim::Event&) override { return true; }
    void on_event(const sim::Event& event) override {
        if (const auto found = names_.find(event.kind.name); found != names_.end())
            names_.erase(found);
    }

private:
    sim::Trace& trace_;
    EventNames& names_;
};

void erase_emitted(const Plan& plan, EventNames& names) {
    RunOptions options;
    options.observers.push_back(
        [&](sim::Trace& trace) { return std::make_unique<EventEraser>(trace, names); });
    run(plan, options);
}

std::vector<std::filesystem::path> files_to_run() {
    std::vector<std::filesystem::path> files = files_below("scenarios/library");
    for (const auto& file : files_below("tests/scenarios/regressions")) files.push_back(file);
    std::erase_if(files, [](const auto& file) { return file.extension() != ".toml"; });
    sim::stable_partition(files, [](const auto& file) {
        return std::ranges::count(kFirstRuns, file.stem().string()) > 0;
    });
    const auto rare = files_below("tests/scenarios/library/rare_events");
    files.insert(files.begin(), rare.begin(), rare.end());
    return files;
}

Plan plan_in_file(const std::filesystem::path& file) {
    const std::string text = *os::read_whole_file(file);
    if (is_plan(text)) return *read_plan(text, file.string());
    const Scenario scenario = read_scenario_in(file.parent_path(), file.stem());
    return plan_of_single_run(scenario, scenario.seed);
}

TEST(AwaitedEvents, are_all_emitted_in_some_run) {
    EventNames missing = awaited_events();
    for (const std::string& name : kOnlyOutsideHunts) {
        EXPECT_TRUE(missing.contains(name)) << "no checker waits for " << name;
    }
    const auto is_done = [&] { return std::ranges::includes(kOnlyOutsideHunts, missing); };
    if (const char* seeds = std::getenv("ASSIZE_SEEDS")) {
        for (std::uint64_t seed = 1; seed <= std::stoull(seeds) && !is_done(); ++seed)
            erase_emitted(draw_plan(seed), missing);
    } else {
        for (const auto& file : files_to_run()) {
            if (!is_done()) erase_emitted(plan_in_file(file), missing);
        }
    }
    EXPECT_EQ(missing, kOnlyOutsideHunts)
        << "Emit the missing event, add a scenario to rare_events/, or delete the check.";
}

}  // namespace
}  // namespace assize::scenarios
