#include "scenarios/serve/sockets/live_report.h"

namespace assize::scenarios::serve {

void LiveReport::attach(const sim::Trace& trace, reports::OutlineRecorder& outline) {
    last_ = {};
    timeline_.emplace(trace);
    outline_ = &outline;
    outline.set_listener([this](const sim::Event& event) { timeline_->on_event(event); });
}

std::string LiveReport::verdict(Freshness freshness) {
    const bool is_exact = freshness == Freshness::kExact;
    std::int64_t began = stopwatch_.elapsed_ns();
    if (!is_exact && began < last_.due_ns) return last_.json;
    const auto pause_until = [&] {
        const std::int64_t now = stopwatch_.elapsed_ns();
        return now + (now - std::exchange(began, now)) * kPauseFactor;
    };

    const RunResult figures = run_->figures();
    const std::int64_t records = figures.stats.records_acked + figures.stats.records_delivered;
    if (is_exact || (records <= kMaxRecentRecords && began >= last_.search_due_ns)) {
        last_.searched = run_->decide(nullptr);
        last_.searched_at_ns = figures.stats.virtual_time.nanoseconds();
        last_.search_due_ns = pause_until();
        respond(figures, *last_.searched);
    } else {
        const checkers::Verdict none{};
        respond(figures, run_->decide(last_.searched ? &last_.searched->verdict : &none));
    }
    last_.due_ns = pause_until();
    return last_.json;
}

void LiveReport::respond(RunResult figures, const checkers::VerdictSoFar& so_far) {
    if (auto ids = reports::story_of(so_far.verdict); ids != last_.story_ids) {
        run_->lend_trace_file([&](const std::filesystem::path& file) {
            last_.story = reports::read_story(ids, file, *timeline_);
        });
        last_.story_ids = std::move(ids);
    }
    figures.verdict = so_far.verdict;
    last_.json = reports::live_verdict_json(summarize_(figures), so_far, last_.searched_at_ns,
                                            static_cast<int>(exit_code_of(figures)), last_.story);
}

std::string LiveReport::timeline(std::uint64_t after) const {
    return reports::live_timeline_json(*timeline_, after, outline_->plots_so_far());
}

}  // namespace assize::scenarios::serve
