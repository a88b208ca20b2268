// Writes what is kept of a run that was made by hand, for tests that are scripts.
//
//     write_sample_report losing|quiet FILE [SENDS]   report.html; so many sends that go well first
//     write_sample_report harmed FILE                 report.html of a run with a full account
//     write_sample_report repeating FILE              report.html of a run with a consumer group
//     write_sample_report torn FILE                   report.html of a run with transactions
//     write_sample_report folder FOLDER               verdict.json, trace.jsonl.zst and plan.toml

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

#include "reports/html/html_report.h"
#include "reports/json/verdict_json.h"
#include "sim/time.h"
#include "sim/trace_file.h"
#include "tests/reports/sample_events.h"
#include "tests/reports/sample_group.h"
#include "tests/reports/sample_run.h"
#include "tests/reports/sample_transaction.h"

namespace assize::reports {
namespace {

constexpr const char* kPlan = "plan = 1\n# </script> <!-- & \"quotes\"\n";

sim::Instant at_ms(std::int64_t milliseconds) {
    return sim::Instant::origin() + sim::Duration::milliseconds(milliseconds);
}

// All that the account of a run can say.
RunSummary affected_run() {
    using checkers::FaultPeriod;
    using sim::Duration;
    RunSummary run = losing_run();
    run.verdict.run_impact = {
        .sent = 48,
        .acknowledged = 42,
        .unanswered = 1,
        .lost = 12,
        .deleted_unread = {{"retention.ms", 7}},
        .failed = {{"NOT_ENOUGH_REPLICAS", 5, 2}},
        .outages = {{.partition = "orders-0",
                     .longest_without_leader = Duration::milliseconds(505),
                     .leaderless_since = at_ms(2195),
                     .longest_below_min_isr = Duration::seconds(2),
                     .below_min_isr_since = at_ms(1000),
                     .without_leader = {{at_ms(2195), at_ms(2700)}},
                     .below_min_isr = {{at_ms(1000), at_ms(3000)}},
                     .elections = 1,
                     .unclean_elections = 1}},
        .elections = 1,
        .latency = {{FaultPeriod::kBefore, 20, Duration::microseconds(1200),
                     Duration::milliseconds(3), Duration::milliseconds(4)},
                    {FaultPeriod::kDuring, 22, Duration::microseconds(1500),
                     Duration::milliseconds(250), Duration::milliseconds(1200)}},
        .impacts = {{checkers::Impact::kLost, 12, 42, "acknowledged records",
                     "durability.acked-survives", ""}}};
    run.verdict.run_impact.cluster_outages = {{checkers::OutageKind::kNoLeader,
                                               "orders-0",
                                               {at_ms(2195), at_ms(2700)},
                                               "orders-0 had no leader",
                                               "broker-1 was down (crashed)"}};
    run.verdict.run_impact.longest_read_outage = {
        {at_ms(1000), at_ms(3000)}, "consumer-1", "orders", "orders-0", "consumer-1 was paused"};
    run.verdict.advice = {{"durability.acked-survives", "producer-1", "acks", "1", "all",
                           "a send waits for all in-sync replicas"}};
    return run;
}

bool write(const std::filesystem::path& path, const std::string& text) {
    std::ofstream out(path, std::ios::binary);
    out << text;
    return out.good();
}

bool write_report(const std::string& which, const std::filesystem::path& path, int sends) {
    if (which == "repeating") {
        return write(path, html_report(repeating_run(), repeating_events(), kPlan));
    }
    if (which == "harmed") return write(path, html_report(affected_run(), losing_events(), kPlan));
    if (which == "torn") return write(path, html_report(torn_run(), torn_events(), kPlan));
    RunSummary run = which == "quiet" ? quiet_run() : losing_run(sends);
    run.title = "A title with </script><script>document.title = 'broken'</script> in it";
    run.permissions = " --allow-jars=kafka";
    return write(path, html_report(run, losing_events(sends), kPlan));
}

bool write_folder(const std::filesystem::path& folder) {
    std::filesystem::create_directories(folder);
    sim::Trace trace;
    auto file = sim::TraceFile::create(folder / "trace.jsonl.zst", trace);
    if (!file) return false;
    tell_losing_run(trace);
    return (*file)->finish() && write(folder / "plan.toml", kPlan) &&
           write(folder / "verdict.json", to_verdict_json(losing_run()));
}

}  // namespace
}  // namespace assize::reports

int main(int count, char** arguments) {
    using namespace assize::reports;
    if (count < 3) return 64;
    const std::string which = arguments[1];
    const int sends = count > 3 ? std::atoi(arguments[3]) : 2;
    const bool done =
        which == "folder" ? write_folder(arguments[2]) : write_report(which, arguments[2], sends);
    return done ? 0 : 74;
}
