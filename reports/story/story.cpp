#include "reports/story/story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdlib>

#include "model/facts.h"
#include "reports/story/reasons.h"
#include "reports/story/run_impact_text.h"
#include "reports/story/steps.h"
#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"

namespace assize::reports {

namespace {

/// Retention goes by the timestamps of records. Adds the reason and the advice if it deleted unread
/// records whose timestamps were older than the cluster itself.
void add_old_timestamps(Story& story, const checkers::Verdict& verdict, const StoryEvents& events) {
    const checkers::ImpactTotal* impact = story.headline.impact;
    if (!impact || impact->impact != checkers::Impact::kSkipped || story.headline.about) return;
    for (const std::size_t each : events.of_partition({model::SegmentDeleted::kName})) {
        const auto age = sim::Duration::milliseconds(
            events.number(each, &model::SegmentDeleted::now_ms) -
            events.number(each, &model::SegmentDeleted::largest_timestamp_ms));
        if (events.text(each, &model::SegmentDeleted::reason) != "time" ||
            age.nanoseconds() <= events.time(each))
            continue;
        story.reasons.push_back(
            fmt::format("The records were written during this run, but by the clock of {} their "
                        "timestamps were {} old.",
                        events.log.process_of(each), short_duration(age)));
        if (!verdict.caveats().empty()) return;  // The clock of the broker is wrong.
        story.advice.insert(story.advice.begin(),
                            "Correct the timestamps that the producer sets, or set "
                            "message.timestamp.type=LogAppendTime on the topic.");
        return;
    }
}

}  // namespace

Story make_story(const RunSummary& run, const EventLog& log) {
    Story story{.headline = headline_of(run.verdict)};
    const StoryEvents events(log, run.verdict, story.headline);
    story.origin_ns = events.origin_ns;
    story.partition = events.partition;
    story.reasons = reasons_for(run, story.headline);
    story.about_exit_code = exit_code_sentence(run, story.headline);
    if (story.reasons.empty() && has_effect(story.headline)) {
        // No guarantee or outage explains the result, so the errors of the clients have to.
        story.reasons = main_errors(run.verdict);
    }
    find_steps(story, run, events);
    std::string told = fmt::format("{} {}", story.headline.sentence, fmt::join(story.reasons, " "));
    for (const StoryStep& step : story.steps) told += step.sentence;
    // Without its events, the summary of the first case is all that is known about a violation.
    const checkers::PropertyVerdict* about = story.headline.about;
    if (about && events.witness.empty() && told.find(about->summary) == std::string::npos)
        story.reasons.insert(story.reasons.begin(), as_sentence(about->summary));
    story.clients = seen_by_clients(run.verdict, told);
    story.advice = advice_for(run.verdict, story.headline);
    add_old_timestamps(story, run.verdict, events);
    return story;
}

std::string story_time(std::int64_t at_ns) {
    const std::int64_t ms = (std::abs(at_ns) + 500'000) / 1'000'000;
    return fmt::format("{}{}.{:03} s", at_ns < 0 && ms > 0 ? "-" : "", ms / 1000, ms % 1000);
}

}  // namespace assize::reports
