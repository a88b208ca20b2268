#include "reports/outline/excerpt.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <limits>
#include <memory>
#include <numeric>
#include <string>

#include "reports/json/outline_json.h"
#include "reports/outline/outline_recorder.h"
#include "reports/story/run_document.h"
#include "reports/timeline/make_timeline.h"
#include "reports/timeline/messages.h"
#include "sim/trace_file.h"
#include "tests/model/text_equality.h"
#include "tests/reports/sample_events.h"
#include "tests/reports/sample_run.h"
#include "tests/reports/teller.h"

namespace assize::reports {
namespace {

class ALongRun : public testing::Test {
protected:
    static constexpr int kGoodSends = 4000;
    static constexpr const char* kThreeProcesses[] = {"broker-1", "producer-1", "consumer-1"};

    ~ALongRun() override { std::filesystem::remove(file_); }

    template <class Story>
    void record(Story&& tell) {
        sim::Trace trace;
        const auto file = sim::TraceFile::create(file_, trace);
        const OutlineRecorder recorder(trace, *outline_);
        tell(trace);
        ASSERT_TRUE((*file)->finish());
    }
    void record_loss() {
        record([](sim::Trace& trace) { tell_losing_run(trace, kGoodSends); });
    }
    Excerpt excerpt(const checkers::Verdict& verdict, const Interest& interest) const {
        return read_excerpt({.file = file_, .outline = outline_}, verdict, interest).value();
    }
    const RunOutline::Line& line(const char* plot, const char* name) const {
        return outline_->plots.at(plot).at(name);
    }

    const std::filesystem::path file_ =
        std::filesystem::temp_directory_path() / ("assize-excerpt-" + std::to_string(getpid()));
    const std::shared_ptr<RunOutline> outline_ = std::make_shared<RunOutline>();
};

std::vector<std::string> rows_in_words(const Timeline& page) {
    std::vector<std::string> rows;
    for (const auto& row : page.rows) rows.push_back(std::to_string(row.event.value()) + row.note);
    for (const auto& mark : page.marks) rows.push_back(mark.text);
    return rows;
}

TEST_F(ALongRun, tells_of_a_lost_record_as_all_its_events_do) {
    record_loss();
    const RunSummary run = losing_run(kGoodSends);
    const EventLog whole = losing_events(kGoodSends);
    const EventLog few = excerpt(run.verdict, {.near = 0, .far = 10}).log;
    EXPECT_LT(few.size(), 40u);
    // Only the whole log shows which replicas have a record.
    std::string expected = to_text(run_document(run, whole));
    const std::size_t remark = expected.find(" It is the only replica");
    ASSERT_NE(remark, std::string::npos) << expected;
    EXPECT_EQ(to_text(run_document(run, few)).substr(0, remark), expected.substr(0, remark));
    EXPECT_EQ(make_story(run, few).steps.size(), make_story(run, whole).steps.size());
    EXPECT_EQ(rows_in_words(make_timelines(few, run.verdict).front()),
              rows_in_words(make_timelines(whole, run.verdict).front()));
}

TEST_F(ALongRun, that_held_counts_all_sends_and_events_in_its_timeline) {
    record_loss();
    const checkers::Verdict held = quiet_run().verdict;
    const Timeline few = make_timelines(excerpt(held, {.near = 0}).log, held).front();
    const Timeline whole = make_timelines(losing_events(kGoodSends), held).front();
    EXPECT_EQ(rows_in_words(few), rows_in_words(whole));
    EXPECT_EQ(few.window_events, whole.window_events);
}

TEST_F(ALongRun, is_searched_in_parts_that_leave_out_no_event) {
    record_loss();
    Interest interest{
        .filter = EventFilter{.kinds = {"record_delivered"}}, .near = 0, .max_found = 1};
    std::size_t found = 0;
    int parts = 1;
    for (;; ++parts) {
        const Excerpt part = excerpt({}, interest);
        found += matching(part.log, *interest.filter).size();
        if (!part.filtered_until) break;
        interest.after = *part.filtered_until;
    }
    EXPECT_GT(parts, 2);
    EXPECT_EQ(found, std::size_t{kGoodSends});
}

TEST_F(ALongRun, whose_trace_is_cut_off_cannot_be_read) {
    record_loss();
    const TraceFrames::Frame second = TraceFrames::open(file_)->frames().at(1);
    for (const std::uint64_t size : {second.position + second.size, second.position + 1}) {
        std::filesystem::resize_file(file_, size);
        const auto cut = read_excerpt({.file = file_, .outline = outline_}, {});
        ASSERT_FALSE(cut);
        EXPECT_EQ(cut.error().cause, TraceReadError::Cause::kDamaged);
    }
}

TEST_F(ALongRun, has_an_outline_that_is_read_as_it_was_written) {
    record_loss();
    EXPECT_TRUE(read_outline_json(to_outline_json(*outline_)).value() == *outline_);
    EXPECT_TRUE(read_outline_json(R"({"events":"many"})").error().starts_with("events: "));
}

TEST_F(ALongRun, has_no_lag_of_records_that_are_lost) {
    record([&](sim::Trace& trace) {
        Teller story(trace, kThreeProcesses);
        story.tell(0, 1, model::SendInvoked{0, "t", 0, std::nullopt, "v", 1});
        story.tell(1, 1, model::SendEnded{0, "v", model::SendOutcome::kOk, "t-0", 9, ""});
        story.tell(2, 2, model::RecordDelivered{"t-0", 4, std::nullopt, "v"});
        model::LogTruncated truncated{};
        truncated.to = 5;
        story.tell(500, 0, truncated, {story.subject("records", "t-0", 5, 10)});
    });
    EXPECT_EQ(line("lag", "consumer-1").front(), 5);
    EXPECT_EQ(line("lag", "consumer-1").back(), 0);
}

TEST_F(ALongRun, has_no_lag_because_of_a_negative_committed_offset) {
    record([&](sim::Trace& trace) {
        Teller story(trace, kThreeProcesses);
        constexpr std::int64_t kLowest = std::numeric_limits<std::int64_t>::min();
        const model::BecameLeader leads{model::BrokerId(1),
                                        "",
                                        model::LeaderEpoch(0),
                                        model::PartitionEpoch(0),
                                        model::Offset(0),
                                        {},
                                        {},
                                        1};
        model::HighWatermarkMoved moved{};
        moved.to = 5;
        story.tell(0, 0, leads, {story.subject("records", "t-0", 0, 5)});
        story.tell(0, 0, moved, {story.subject("records", "t-0", 0, 5)});
        story.tell(0, 0, model::OffsetCommitted{"g", "t-0", -7, "", 0, 0, 0});
        story.tell(500, 0, model::OffsetCommitted{"g", "t-0", kLowest, "", 0, 0, 0});
        story.tell(1000, 1, model::SendInvoked{0, "t", 0, std::nullopt, "v", 1});
    });
    EXPECT_EQ(std::ranges::max(line("groups", "g: not committed")), 0);
}

TEST_F(ALongRun, has_plots_with_every_send_and_with_its_one_slow_send) {
    constexpr std::int64_t kSeconds = 3600;
    record([&](sim::Trace& trace) {
        Teller story(trace, kThreeProcesses);
        for (std::int64_t i = 0; i < kSeconds; ++i) {
            story.tell(i * 1000, 1, model::SendInvoked{i, "t", 0, std::nullopt, "v", -1});
            story.tell(i * 1000 + (i == 1800 ? 700 : 2), 1,
                       model::SendEnded{i, "v", model::SendOutcome::kOk, "t-0", i, ""});
            // The consumer takes one record in two seconds.
            if (i % 2 == 0) {
                story.tell(i * 1000 + 800, 2,
                           model::RecordDelivered{"t-0", i / 2, std::nullopt, "v"});
            }
        }
    });
    const RunOutline::Line& acknowledged = line("sends", "acknowledged");
    EXPECT_LE(acknowledged.size(), PlotLines::kMaxSteps);
    EXPECT_EQ(std::accumulate(acknowledged.begin(), acknowledged.end(), std::int64_t{0}), kSeconds);
    const RunOutline::Line& latency = line("latency", "acknowledged");
    EXPECT_EQ(latency.at(static_cast<std::size_t>(1'800'700'000'000 / outline_->step_ns)),
              700'000'000);
    EXPECT_EQ(std::ranges::count(latency, 2'000'000), std::ssize(latency) - 1);
    EXPECT_EQ(line("lag", "consumer-1").back(), kSeconds / 2);
    const std::int64_t age_s = line("end_to_end", "consumer-1").back() / 1'000'000'000;
    EXPECT_TRUE(age_s > kSeconds / 2 - 5 && age_s <= kSeconds / 2) << age_s;
}

TEST_F(ALongRun, keeps_the_first_and_the_last_events_of_a_frequent_kind) {
    record([&](sim::Trace& trace) {
        Teller story(trace, kThreeProcesses);
        for (int i = 0; i < 5000; ++i) story.tell(i, 0, sim::ProcessDied{sim::Death::kCrash});
    });
    EXPECT_EQ(outline_->key_events.size(), 3 + OutlineRecorder::kMaxNeededEvents);
    EXPECT_TRUE(outline_->key_events.contains(4) && outline_->key_events.contains(5003));
    EXPECT_TRUE(outline_->cut_kinds.contains("process_died"));
}

TEST_F(ALongRun, calls_no_message_lost_that_arrived_among_the_missing_events) {
    record([&](sim::Trace& trace) {
        Teller story(trace, kThreeProcesses);
        const std::uint64_t slow = story.leave(1, 1, 0, "Produce", true);  // Event 4.
        story.leave(2, 2, 0, "Fetch", true);
        story.arrive(3, 1, 0, "Produce", true, slow);
        story.tell(4, 0, sim::ProcessDied{sim::Death::kCrash});
    });
    const EventLog log = excerpt({}, {.events = {4, 5}, .near = 0}).log;
    const Describer describer(log);
    const Messages messages(log, describer);
    ASSERT_EQ(messages.all().size(), 1u);
    EXPECT_EQ(messages.all().front().api, "Fetch");
}

}  // namespace
}  // namespace assize::reports
