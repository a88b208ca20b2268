#pragma once

#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/check.h"
#include "tests/checkers/fired.h"
#include "tests/checkers/outcomes.h"
#include "tests/checkers/scripted_history.h"

namespace assize::checkers {

/// A history that is told by hand to a CheckerSet. Its brokers are "broker-1" and so on.
class JudgedHistory : public ScriptedHistory {
public:
    JudgedHistory(RunConfig setup, CheckerSetOptions options, sim::Duration step)
        : ScriptedHistory(step), judge_(std::move(setup), trace_, std::move(options)) {}
    ~JudgedHistory() {
        note_fired(judge_.white_box());
        if (!verdict_) return;
        for (const PropertyVerdict& each : verdict_->properties) note_fired(each);
    }

    static std::string broker_name(std::int32_t broker) {
        return "broker-" + std::to_string(broker);
    }

    /// Tells an event of a broker about its log of the current partition.
    template <class F>
    sim::EventId tell_log(std::int32_t broker, const F& event) {
        return tell(broker_name(broker), event);
    }

    CheckerSet& judge() { return judge_; }
    /// Returns the caveats that would explain a violation now. The history goes on.
    std::string caveats(Anomaly anomaly, Scope scope, sim::EventId at = kEndOfRun) const {
        return caveats_for(judge_, anomaly, std::move(scope), at);
    }

    // --- The end. Nothing may be told after a call of these functions.

    /// Only the arguments of the first call count.
    const Verdict& finish(const std::vector<Expectation>& expectations = {},
                          OutsideEvidence outside = {}) {
        if (!verdict_) verdict_ = judge_.finish({expectations}, std::move(outside));
        return *verdict_;
    }
    const PropertyVerdict& verdict(Property property) {
        const PropertyVerdict* found = finish().find(property);
        if (!found) throw std::invalid_argument(std::string(to_string(property)));
        return *found;
    }
    std::string status(Property property) { return in_short(verdict(property)); }

protected:
    /// Broker 1 moves the start of its log. For retention, it first deletes a segment.
    sim::EventId move_log_start(std::int64_t from, std::int64_t to, model::LogStartReason reason) {
        if (reason == model::LogStartReason::kRetention) {
            tell_log(1, model::SegmentDeleted{.broker = 1,
                                              .topic_id = topic_id_,
                                              .base = from,
                                              .end = to,
                                              .bytes = 100,
                                              .largest_timestamp_ms = 0,
                                              .now_ms = 0,
                                              .reason = model::RetentionReason::kSize});
        }
        return tell_log(
            1, model::LogStartMoved{
                   .broker = 1, .topic_id = topic_id_, .from = from, .to = to, .reason = reason});
    }

    /// Returns the event that broker 3 has applied the metadata record at that offset.
    static model::MetadataApplied metadata_applied(std::int64_t offset, std::int32_t epoch) {
        return {.node = 3,
                .from = offset,
                .end = offset + 1,
                .epoch = epoch,
                .snapshot = false,
                .epochs = {epoch},
                .epoch_begins = {offset},
                .digest = 7};
    }

    CheckerSet judge_;

private:
    std::optional<Verdict> verdict_;
};

/// Returns the verdict on findings from outside the trace, in a run without known causes.
inline PropertyVerdict decided(const Findings& findings) {
    sim::Trace trace;
    const CheckerSet cluster({}, trace);
    return Decision(cluster.contract(), cluster.attribution(), {}).verdict_on(findings);
}

/// Gives the events of a history to collectors that are no part of its checkers.
class Tap final : public sim::TraceSubscriber {
public:
    explicit Tap(ScriptedHistory& history) : trace_(history.trace()) { trace_.subscribe(*this); }
    template <class Collector>
    Tap(ScriptedHistory& history, Collector& collector) : Tap(history) {
        router_.add(collector);
    }
    ~Tap() override { trace_.unsubscribe(*this); }

    Router& router() { return router_; }
    void on_event(const sim::Event& event) override { router_.on_event(event); }

private:
    sim::Trace& trace_;
    Router router_;
};

}  // namespace assize::checkers
