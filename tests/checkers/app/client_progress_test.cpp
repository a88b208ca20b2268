#include "checkers/app/client_progress.h"

#include <gtest/gtest.h>

#include "tests/checkers/judged_history.h"
#include "tests/model/text_equality.h"

namespace assize::checkers::app {
namespace {

using namespace sim::literals;

/// A session in which one client has made a step at its begin, and has work left.
struct ProgressHistory {
    explicit ProgressHistory(std::int32_t copy = 0) {
        work = {.what = "waits", .key = "w", .origin = {"shop", copy, 7}, .advanced = moment()};
        progress.on_request(work->origin);
        advance();
    }
    Moment moment() const { return {now, sim::EventId(1)}; }
    void advance() {
        work->advanced = moment();
        progress.on_progress(now, work->origin.copy);
    }
    void pass(sim::Duration time,
              ClientProgress::Cluster cluster = ClientProgress::Cluster::kAvailable) {
        for (const sim::Instant end = now + time; now < end; now = now + 1_s) {
            progress.observe(now, cluster,
                             work ? std::vector{*work} : std::vector<UnfinishedWork>());
        }
    }
    Status stop(ClientProgress::Command command = ClientProgress::Command::kRuns) {
        progress.stop(now, 60_s, command);
        return decided(progress.findings(Guaranteed::kNo)).status;
    }

    sim::Instant now = sim::Instant::origin() + 1_s;
    ClientProgress progress;
    std::optional<UnfinishedWork> work;
};

TEST(ClientProgress, work_that_waits_for_the_timeout_on_a_healthy_cluster_is_stuck) {
    ProgressHistory history;
    history.pass(60_s);
    EXPECT_EQ(history.progress.stalled_for(history.now), 60_s);
    EXPECT_EQ(history.stop(), Status::kViolated);
    const PropertyVerdict verdict = decided(history.progress.findings(Guaranteed::kNo));
    EXPECT_EQ(verdict.name, "app.progress");
    EXPECT_EQ(verdict.summary, "shop waits");
    note_fired(verdict);
}

TEST(ClientProgress, work_that_waits_for_less_is_undecided) {
    ProgressHistory history;
    history.pass(59_s);
    EXPECT_EQ(history.stop(), Status::kUndecided);
}

TEST(ClientProgress, the_wait_for_a_coordinator_does_not_count) {
    ProgressHistory history;
    history.pass(90_s, ClientProgress::Cluster::kHolding);
    EXPECT_EQ(history.progress.stalled_for(history.now), 0_s);
    history.pass(59_s);
    EXPECT_EQ(history.progress.stalled_for(history.now), 59_s);
}

TEST(ClientProgress, an_endless_series_of_short_rebalances_counts) {
    ProgressHistory history;
    for (int i = 0; i < 21; ++i) {
        history.pass(3_s, ClientProgress::Cluster::kHolding);
        history.progress.on_group_changed();
    }
    EXPECT_EQ(history.stop(), Status::kViolated);
}

TEST(ClientProgress, a_coordinator_excuses_only_half_an_hour_without_progress) {
    ProgressHistory history;
    history.pass(1'861_s, ClientProgress::Cluster::kHolding);
    EXPECT_EQ(history.stop(), Status::kViolated);
}

TEST(ClientProgress, an_idle_client_is_not_stuck) {
    ProgressHistory history;
    history.work.reset();
    history.pass(600_s);
    EXPECT_EQ(history.stop(), Status::kHeld);
}

TEST(ClientProgress, the_wait_for_new_work_does_not_count) {
    ProgressHistory history;
    const auto later = std::exchange(history.work, std::nullopt);
    history.pass(600_s);
    history.work = later;
    history.pass(2_s);
    EXPECT_EQ(history.stop(), Status::kHeld);
}

TEST(ClientProgress, a_slow_client_that_advances_is_not_stuck) {
    ProgressHistory history;
    for (int step = 0; step < 5; ++step) {
        history.pass(59_s);
        history.advance();
    }
    history.pass(1_s);
    EXPECT_EQ(history.stop(), Status::kHeld);
}

TEST(ClientProgress, the_time_of_a_fault_or_of_an_impaired_cluster_does_not_count) {
    for (const sim::Duration healthy : {59_s, 60_s}) {
        ProgressHistory history;
        history.pass(30_s);
        history.progress.on_fault_began(0);
        history.pass(100_s);
        EXPECT_EQ(history.progress.stalled_for(history.now), 0_s);
        history.progress.on_fault_ended(0, history.moment());
        history.pass(100_s, ClientProgress::Cluster::kImpaired);
        history.pass(healthy);
        EXPECT_EQ(history.stop(), healthy == 60_s ? Status::kViolated : Status::kUndecided);
    }
}

TEST(ClientProgress, a_client_that_has_closed_or_ended_is_not_stuck) {
    ProgressHistory closed, crashed(1), exited;
    closed.progress.on_closed(7, ClientProgress::ClosedBy::kClient);
    crashed.progress.on_copy_ended(1);
    for (ProgressHistory* each : {&closed, &crashed, &exited}) each->pass(600_s);
    EXPECT_EQ(closed.stop(), Status::kHeld);
    EXPECT_EQ(crashed.stop(), Status::kHeld);
    EXPECT_EQ(decided(exited.progress.findings(Guaranteed::kNo)).status, Status::kHeld);
}

TEST(ClientProgress, a_client_that_lost_its_connection_is_stuck_only_in_a_command_that_hangs) {
    ProgressHistory hangs, goes_on, unknown;
    for (ProgressHistory* each : {&hangs, &goes_on, &unknown}) {
        each->progress.on_closed(7, ClientProgress::ClosedBy::kCluster);
        each->pass(600_s);
    }
    goes_on.progress.on_progress(goes_on.now);
    EXPECT_EQ(hangs.stop(), Status::kViolated);
    EXPECT_EQ(goes_on.stop(), Status::kHeld);
    EXPECT_EQ(unknown.stop(ClientProgress::Command::kNone), Status::kHeld);
}

TEST(ClientProgress, only_the_progress_of_its_own_copy_counts_for_a_client) {
    for (const std::int32_t copy : {1, 2}) {
        ProgressHistory history(1);
        history.pass(600_s);
        history.progress.on_progress(history.now, copy);
        EXPECT_EQ(history.stop(), copy == 1 ? Status::kHeld : Status::kViolated);
    }
}

TEST(ClientProgress, work_that_a_correct_client_may_leave_is_undecided) {
    ProgressHistory history;
    history.work->is_certain = false;
    history.pass(600_s);
    EXPECT_EQ(history.stop(), Status::kUndecided);
}

TEST(ClientProgress, the_wait_of_one_copy_is_not_hidden_by_the_progress_of_another) {
    for (const bool is_certain : {true, false}) {
        ProgressHistory history(1);
        history.work->is_certain = is_certain;
        history.pass(60_s);
        history.progress.on_progress(history.now, 2);
        EXPECT_EQ(history.progress.stalled_for(history.now), 0_s);
        EXPECT_EQ(history.progress.longest_wait(history.now), is_certain ? 60_s : 0_s);
    }
}

TEST(ClientProgress, a_lost_member_is_awaited_while_its_client_has_any_connection) {
    for (const std::string client : {"shop", "another"}) {
        ProgressHistory history(1);
        history.work->is_awaited = true;
        history.progress.on_request({client, 1, 8});
        history.progress.on_closed(7, ClientProgress::ClosedBy::kClient);
        history.pass(60_s);
        EXPECT_EQ(history.progress.has(ClientProgress::Work::kAwaited), client == "shop");
        EXPECT_EQ(history.stop(), client == "shop" ? Status::kViolated : Status::kHeld);
    }
}

TEST(ClientProgress, an_application_that_never_catches_up_is_stuck_without_any_request) {
    ClientProgress progress;
    progress.give_up("it has not read orders-0");
    const PropertyVerdict verdict = decided(progress.findings(Guaranteed::kYes));
    EXPECT_EQ(verdict.status, Status::kViolated);
    EXPECT_EQ(verdict.summary, "it has not read orders-0");
}

}  // namespace
}  // namespace assize::checkers::app
