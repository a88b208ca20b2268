#include "scenarios/run/history_file.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>

#include "checkers/jepsen/check.h"
#include "checkers/jepsen/history/read.h"
#include "scenarios/run/run.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

/// What `assize check` says of a history file.
struct Checked {
    checkers::Validity validity;
    std::vector<std::string> anomalies;
};

Checked check(const std::string& text) {
    std::istringstream stream(text);
    const auto file = checkers::read_history(stream);
    if (!file) {
        ADD_FAILURE() << "line " << file.error().place.line << ": " << file.error().what;
        return {checkers::Validity::kUnknown, {}};
    }
    const checkers::HistoryVerdict verdict =
        checkers::check_history(file->history, {.sub_via = checkers::SubVia::kAssign});
    Checked checked{verdict.validity, {}};
    for (const auto& [kind, group] : verdict.findings.forbidden()) {
        checked.anomalies.emplace_back(to_string(kind));
    }
    return checked;
}

std::string lines_of(HistoryRecorder& recorder) {
    std::string text;
    recorder.write_lines([&](std::string_view line) { text += line; });
    return text;
}

std::string history_of(const Plan& plan) {
    std::string text;
    RunOptions options;
    class Keeper final : public sim::TraceSubscriber {
    public:
        Keeper(sim::Trace& trace, std::string& text) : recorder_(trace), text_(text) {}
        ~Keeper() override { text_ = lines_of(recorder_); }
        void on_event(const sim::Event&) override {}

    private:
        HistoryRecorder recorder_;
        std::string& text_;
    };
    options.observers.push_back(
        [&](sim::Trace& trace) { return std::make_unique<Keeper>(trace, text); });
    run(plan, options);
    return text;
}

TEST(HistoryFile, of_a_quiet_run_is_valid) {
    EXPECT_EQ(check(history_of(small_plan())).validity, checkers::Validity::kValid);
}

TEST(HistoryFile, of_a_run_with_a_crash_is_valid) {
    Plan plan = small_plan();
    plan.faults = {fault_at(1_s, fault::Crash{"leader(orders-0)"}, 1_s),
                   fault_at(2_s, fault::Crash{"producer-1"}, 500_ms)};
    const std::string history = history_of(plan);
    const Checked checked = check(history);
    EXPECT_NE(checked.validity, checkers::Validity::kUnknown);
    for (const std::string& anomaly : checked.anomalies) EXPECT_EQ(anomaly, "duplicate");
    EXPECT_NE(history.find(R"("process":"nemesis","type":"info","f":"crash")"), std::string::npos);
}

TEST(HistoryFile, of_members_of_a_group_has_their_rebalances_as_assignments) {
    Plan plan = plan_with_group(Commits::kAfter);
    plan.consumers.back().membership->joins = 1_s;
    const std::string history = history_of(plan);
    EXPECT_EQ(check(history).validity, checkers::Validity::kValid);
    EXPECT_NE(history.find(R"("f":"assign","value":["orders-0","orders-1"])"), std::string::npos);
    EXPECT_NE(history.find(R"("f":"assign","value":["orders-1"])"), std::string::npos);
}

TEST(HistoryFile, of_a_pipeline_that_aborts_is_valid) {
    Plan plan = plan_with_pipeline();
    plan.pipelines.front().abort_ratio = sim::Chance::percent(40);
    EXPECT_EQ(check(history_of(plan)).anomalies, std::vector<std::string>());
}

/// States events by hand, as the users of clients would.
class Events {
public:
    explicit Events(std::size_t sends_max = SIZE_MAX) : recorder_(trace_, sends_max) {
        for (const char* name : {"producer-1", "reader-1"}) trace_.add_process(name);
    }

    void send(std::int64_t number, std::optional<std::int32_t> partition = 0,
              std::optional<std::int64_t> repeats = std::nullopt) {
        emit(0, model::SendInvoked{.send = number,
                                   .topic = "orders",
                                   .partition = partition,
                                   .key = std::nullopt,
                                   .value = value(number),
                                   .acks = -1,
                                   .repeats = repeats});
    }
    void end(std::int64_t number, model::SendOutcome outcome, std::optional<std::int64_t> offset,
             std::string_view partition = "orders-0") {
        emit(0, model::SendEnded{.send = number,
                                 .value = value(number),
                                 .outcome = outcome,
                                 .partition = partition,
                                 .offset = offset,
                                 .error = ""});
    }
    void assign() { emit(1, model::ReaderAssigned{.partition = "orders-0", .from = 0}); }
    void deliver(std::int64_t offset, std::int64_t number) {
        emit(1, model::RecordDelivered{.partition = "orders-0",
                                       .offset = offset,
                                       .key = std::nullopt,
                                       .value = value(number)});
    }
    std::string history() { return lines_of(recorder_); }
    bool is_whole() const { return recorder_.is_whole(); }

private:
    static std::string value(std::int64_t number) { return fmt::format("producer-1/{}", number); }

    template <class Payload>
    void emit(std::uint32_t process, const Payload& event) {
        now_ += 1_ms;
        trace_.emit(sim::Instant::at(now_),
                    sim::Emitter{sim::ProcessId(process), sim::IncarnationId(1)}, event,
                    {.changed = sim::Changed::kYes});
    }

    sim::Trace trace_;
    HistoryRecorder recorder_;
    sim::Duration now_ = 0_ms;
};

TEST(HistoryFile, shows_a_lost_write) {
    Events events;
    for (const std::int64_t number : {0, 1}) events.send(number);
    for (const std::int64_t number : {0, 1}) events.end(number, model::SendOutcome::kOk, number);
    events.assign();
    events.deliver(1, 1);

    const Checked checked = check(events.history());
    EXPECT_EQ(checked.validity, checkers::Validity::kInvalid);
    EXPECT_NE(std::ranges::find(checked.anomalies, "lost-write"), checked.anomalies.end());
}

TEST(HistoryFile, gives_each_send_in_flight_a_process_of_its_own) {
    Events events;
    events.send(0);
    events.send(1);
    events.end(0, model::SendOutcome::kOk, 0);
    events.send(2);
    const auto line = [](int index, int ms, int process, const char* type, const char* send) {
        return fmt::format(R"({{"index":{},"time":{}000000,"process":{},"type":"{}",)"
                           R"("f":"send","value":[["send","orders-0",{}]]}})"
                           "\n",
                           index, ms, process, type, send);
    };
    EXPECT_EQ(events.history(), line(0, 1, 0, "invoke", R"("producer-1/0")") +
                                    line(1, 2, 1, "invoke", R"("producer-1/1")") +
                                    line(2, 3, 0, "ok", R"([0,"producer-1/0"])") +
                                    line(3, 4, 0, "invoke", R"("producer-1/2")"));
}

TEST(HistoryFile, of_many_sends_has_what_it_learned_after_their_lines_went_to_disk) {
    Events events;
    events.send(0, std::nullopt);
    for (std::int64_t number = 1; number < 30'000; ++number) {
        events.send(number);
        events.end(number, model::SendOutcome::kOk, number);
    }
    events.assign();
    for (std::int64_t number = 0; number < 30'000; ++number) events.deliver(number, number);
    const std::string history = events.history();
    EXPECT_EQ(std::ranges::count(history, '\n'), 120'001);
    EXPECT_EQ(history.find("orders-?"), std::string::npos);
    EXPECT_EQ(check(history).anomalies, std::vector<std::string>{});
}

TEST(HistoryFile, is_not_whole_beyond_its_limit_of_sends) {
    Events events(1);
    events.send(0);
    EXPECT_TRUE(events.is_whole());
    events.send(1);
    EXPECT_FALSE(events.is_whole());
}

TEST(HistoryFile, learns_from_a_reader_where_a_resend_went) {
    Events events;
    events.send(0);
    events.end(0, model::SendOutcome::kFail, std::nullopt);
    events.send(1, std::nullopt, 0);
    events.end(1, model::SendOutcome::kInfo, std::nullopt, "");
    events.assign();
    events.deliver(0, 1);

    EXPECT_EQ(events.history().find("orders-?"), std::string::npos);
}

TEST(HistoryFile, learns_from_a_reader_where_a_record_went_that_nobody_answered_for) {
    Events events;
    events.send(0, std::nullopt);
    events.end(0, model::SendOutcome::kInfo, std::nullopt, "");
    events.send(1);
    events.end(1, model::SendOutcome::kFail, std::nullopt);
    events.assign();
    events.deliver(0, 0);

    EXPECT_EQ(check(events.history()).anomalies, std::vector<std::string>{});
    EXPECT_EQ(events.history().find("orders-?"), std::string::npos);
    EXPECT_NE(events.history().find(R"([["poll",{"orders-0":[[0,"producer-1/0"]]}]])"),
              std::string::npos);
}

}  // namespace
}  // namespace assize::scenarios
