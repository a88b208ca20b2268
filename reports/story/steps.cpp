#include "reports/story/steps.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <tuple>

#include "model/events.h"
#include "reports/story/fault_words.h"
#include "reports/story/followers.h"
#include "reports/story/replica_logs.h"
#include "reports/story/step_words.h"
#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"
#include "sim/events.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

class StepFinder {
public:
    StepFinder(const RunSummary& run, const Headline& headline, const StoryEvents& events)
        : run_(run), headline_(headline), events_(events) {}

    void fill(Story& story) {
        add_witness();
        add_outage();
        add_obstacles();
        add_reasons_for_stall();
        // An uncaught exception or a fatal error in a real node matters, whatever the result is.
        if (const auto logged = events_.of({"node_error_logged"}); !logged.empty())
            add(logged.front(), event_sentence(events_, logged.front()));
        add_client_error();
        add_deletion();
        add_checks();
        story.about_steps = add_faults();
        add_followers();
        add_start_of_outage();
        add_other_stops();
        add_exits();
        sim::stable_sort(candidates_, {}, [](const Candidate& each) {
            return std::pair(each.step.at_ns, each.event);
        });
        join_continuations();
        // If there are enough steps, drop the step about the read at the end of the run. That read
        // only confirms what the other steps show.
        if (candidates_.size() > kStepsEnough && candidates_.back().rank == StepRank::kMinor &&
            model::role_of_process(candidates_.back().step.process) ==
                model::ProcessRole::kFinalReader)
            candidates_.pop_back();
        while (candidates_.size() > kUsualSteps && drop_minor_step()) {
        }
        while (candidates_.size() > Story::kMaxSteps) join_closest_steps();
        for (Candidate& each : candidates_) story.steps.push_back(std::move(each.step));
        if (story.steps.empty() || story.steps.front().at_ns >= 0) return;
        story.about_steps += story.about_steps.empty() ? "" : " ";
        story.about_steps += "Times count from the start of the faults phase.";
    }

private:
    using Fault = StoryEvents::Fault;
    static constexpr std::size_t kUsualSteps = 10;
    static constexpr std::size_t kStepsEnough = 5;
    /// Steps that are closer than this (in nanoseconds) count as simultaneous.
    static constexpr std::int64_t kMoment = 100'000'000;

    struct Candidate {
        StoryStep step;
        StepRank rank;
        /// The index of the step's first event, or the size of the log if the step has no event.
        std::size_t event;
        /// Among minor steps, the last of these kinds is left out first.
        Follower::Kind kind = Follower::Kind::kController;
    };

    void add(std::size_t event, EventSentence sentence) {
        if (sentence.rank == StepRank::kNever || event < first_event_) return;
        if (std::ranges::count(candidates_, event, &Candidate::event) > 0) return;
        candidates_.push_back({{.at_ns = events_.time(event) - events_.origin_ns,
                                .sentence = std::move(sentence.text),
                                .process = std::string(events_.log.process_of(event)),
                                .events = {events_.log[event].id}},
                               sentence.rank,
                               event});
    }

    /// Ensures that the fault becomes a step of the story. Returns a string to which the caller can
    /// append sentences. They are shown after the sentence that describes the fault.
    std::string& remark_about(const Fault& fault) {
        return remarks_[static_cast<std::size_t>(&fault - events_.faults.data())];
    }

    /// Returns the fault behind a process_died or process_paused event, or null.
    const Fault* fault_behind(std::size_t event) const {
        const Fault* found = nullptr;
        const bool is_pause = events_.log.is<sim::ProcessPaused>(event);
        if (!is_pause && !events_.log.is<sim::ProcessDied>(event)) return found;
        for (const Fault& each : events_.faults) {
            const bool is_active = each.began < event && event < each.ended.value_or(event + 1);
            const bool fits = is_pause
                                  ? events_.text(each.began, &model::FaultBegan::area) == "pause"
                                  : each.stops_targets;
            if (fits && is_active && sim::contains(each.targets, events_.log.process_of(event)))
                found = &each;
        }
        return found;
    }

    void add_witness() {
        for (const auto& [event, role] : events_.witness) {
            const std::string_view kind = events_.log.kind_of(event);
            // Skip faults here, because add_faults() decides which faults become steps.
            if (kind == model::FaultBegan::kName) continue;
            EventSentence sentence = event_sentence(events_, event, &role);
            if (const Fault* fault = fault_behind(event)) {
                // The remark refers to a record whose step a story about an outage may leave out.
                remark_about(*fault) +=
                    headline_.is_about_service ? "" : std::string(sentence.remark);
                continue;
            }
            if (kind.ends_with("_awaited"))
                sentence.text = "The run ends. " + as_sentence(headline_.about->summary);
            // If the headline is about an outage, the steps about the violation are less important.
            // Mark them as minor, so that they are dropped first if the story is too long.
            if (headline_.is_about_service)
                sentence.rank = std::min(sentence.rank, StepRank::kMinor);
            add(event, std::move(sentence));
        }
        if (headline_.is_about_service) return;
        for (Candidate& each : candidates_) each.kind = Follower::Kind::kFailure;
    }

    /// Returns true if faults have hit the process, and the effect needs none of them.
    bool has_only_unneeded_faults(std::string_view process) const {
        if (!run_.needed_faults || events_.faults.size() <= kFewFaults) return false;
        bool is_hit = false;
        for (const Fault& each : events_.faults) {
            if (!sim::contains(each.targets, process)) continue;
            if (sim::contains(*run_.needed_faults, each.number)) return false;
            is_hit = true;
        }
        return is_hit;
    }

    /// Adds a step for the transaction marker that ended the wait. Every replica appends this
    /// marker. The step uses the leader's append, which comes first in the trace.
    void add_last_marker(checkers::TimeSpan wait) {
        std::optional<std::size_t> last;
        for (const std::size_t each : events_.of_partition({model::TxnMarkerAppended::kName})) {
            if (events_.log[each].at > wait.to) break;
            if (!last || events_.number(each, &model::TxnMarkerAppended::base) !=
                             events_.number(*last, &model::TxnMarkerAppended::base))
                last = each;
        }
        if (last && wait.to - events_.log[*last].at < sim::Duration::seconds(1))
            add(*last, event_sentence(events_, *last));
    }

    /// Returns the outage that the steps describe, or null if they describe no outage. A story
    /// about records that a consumer skipped (for example, because retention deleted them)
    /// describes no outage, because the consumer's outage is not its main point.
    const checkers::ClientOutage* reported_outage() const {
        const bool is_background = !headline_.is_about_service && headline_.impact &&
                                   headline_.impact->impact == checkers::Impact::kSkipped;
        return is_background || events_.log.empty() ? nullptr : events_.outage;
    }

    void add_outage() {
        const checkers::ClientOutage* outage = reported_outage();
        if (!outage) return;
        if (outage->kind == checkers::OutageKind::kOpenTransaction) add_last_marker(outage->span);
        const bool lasts = outage->span.to >= events_.log[events_.log.size() - 1].at;
        const std::string sentence = fmt::format(
            fmt::runtime(lasts             ? "the run ends. The {} outage of {} has lasted {}"
                         : outage->resumes ? "the {} outage of {} ends after {}"
                                           : "the {} outage of {} has lasted {}, and the client "
                                             "makes no progress afterwards"),
            to_string(outage->activity), outage->partition, short_duration(outage->length()));
        const std::int64_t end = outage->span.to.since_origin().nanoseconds();
        candidates_.push_back({{end - events_.origin_ns, as_sentence(sentence), outage->client},
                               StepRank::kMajor,
                               events_.log.size()});
    }

    void add_followers() {
        if (events_.log.empty()) return;
        std::vector<const Fault*> faults;
        for (const auto& [place, remark] : remarks_) faults.push_back(&events_.faults[place]);
        for (Follower& each : followers_of(faults, reported_outage(), run_, events_)) {
            if (each.event && std::ranges::count(candidates_, *each.event, &Candidate::event) > 0)
                continue;
            candidates_.push_back(
                {{each.time - events_.origin_ns, std::move(each.sentence), std::move(each.process)},
                 each.kind <= Follower::Kind::kFailure ? StepRank::kMajor : StepRank::kMinor,
                 each.event.value_or(events_.log.size()),
                 each.kind});
            if (each.event) candidates_.back().step.events = {events_.log[*each.event].id};
        }
    }

    /// Adds a step for the start of a long outage, unless the story already has a step at about
    /// that time. Usually it has one, namely the fault that caused the outage.
    void add_start_of_outage() {
        const checkers::ClientOutage* outage = reported_outage();
        if (!outage || outage->length() <= kOrdinaryFailover) return;
        const std::int64_t start =
            outage->span.from.since_origin().nanoseconds() - events_.origin_ns;
        const auto is_near = [&](const Candidate& each) {
            return std::abs(each.step.at_ns - start) < 20 * kMoment;
        };
        if (std::ranges::any_of(candidates_, is_near)) return;
        const std::string sentence =
            fmt::format("the {} outage of {} begins for {}", to_string(outage->activity),
                        outage->partition, outage->client);
        candidates_.push_back(
            {{start, as_sentence(sentence), outage->client}, StepRank::kMinor, events_.log.size()});
    }

    /// Adds the rejections and node failures that explain a stall. They are needed because the
    /// witness of a stall shows only how the stall ended.
    void add_reasons_for_stall() {
        const bool is_stall =
            headline_.impact && headline_.impact->impact >= checkers::Impact::kStuck;
        if (!is_stall && !headline_.is_about_service) return;
        const auto& rejections = run_.verdict.run_impact.rejections;
        if (!rejections.empty()) {
            // The sentence under the result gives the reason, and a step has only the fact.
            // A verdict of format 1 does not have the fact apart from its reason.
            const checkers::AccessRejection& first = rejections.front();
            if (const auto event = events_.log.find(first.first))
                add(*event, {as_sentence(first.what.empty() ? first.reason : first.what),
                             StepRank::kMajor});
        }
        const auto failures = events_.of(
            {model::NodeFailed::kName, model::KraftFailed::kName, model::ControllerFailed::kName,
             model::MetadataRejected::kName, model::LogDirectoryFailed::kName});
        if (!failures.empty()) add(failures.front(), event_sentence(events_, failures.front()));
    }

    /// Uses the remaining steps for the stops of nodes that no fault names, such as those in a
    /// rolling restart or after a full disk. A story about a violation shows only its witness.
    void add_other_stops() {
        if (!events_.witness.empty()) return;
        const std::size_t healing = events_.start_of_healing().value_or(events_.log.size());
        const auto failures = events_.of({model::NodeFailed::kName});
        for (const std::size_t event : events_.of({sim::ProcessDied::kName})) {
            const std::string_view name = events_.log.process_of(event);
            if (candidates_.size() >= kUsualSteps || event > healing) return;
            if (!is_node(model::role_of_process(name))) continue;
            if (has_only_unneeded_faults(name)) continue;
            const auto is_its_own = [&](std::size_t each) {
                return events_.log.process_of(each) == name &&
                       std::abs(events_.time(event) - events_.time(each)) < kMoment;
            };
            const auto failure = std::ranges::find_if(failures, is_its_own);
            const bool is_reported = std::ranges::any_of(events_.faults, [&](const Fault& each) {
                const bool is_roll =
                    events_.text(each.began, &model::FaultBegan::action) == "rolling_restart";
                return (each.stops_targets || (is_roll && each.targets.size() > 3)) &&
                       each.began < event && sim::contains(each.targets, name);
            });
            const std::size_t reported = failure == failures.end() ? event : *failure;
            if (!is_reported || reported != event)
                add(reported, {event_sentence(events_, reported).text, StepRank::kMinor});
        }
    }

    /// Adds the first exit of each program that has failed by itself. A service must never exit.
    void add_exits() {
        std::set<std::string_view> programs;
        for (const std::size_t event : events_.of({model::AppExited::kName})) {
            const std::string_view name = events_.log.process_of(event);
            const bool has_failed = events_.number(event, &model::AppExited::status) != 0 ||
                                    model::role_of_process(name) == model::ProcessRole::kService;
            if (has_failed && events_.log.flag(event, &model::AppExited::was_signalled) == false &&
                programs.insert(name).second)
                add(event, event_sentence(events_, event));
        }
    }

    /// Adds the check that has found a problem. If nobody knows which of many faults matter, the
    /// story starts at the last check before the harm, because everything was in order then.
    void add_checks() {
        std::vector<std::size_t> checks = events_.of({model::QuietCheckEnded::kName});
        if (checks.empty()) return;
        if (!events_.text(checks.back(), &model::QuietCheckEnded::problem).empty())
            add(checks.back(), event_sentence(events_, checks.back()));
        std::erase_if(checks, [&, from = window().first](std::size_t each) {
            return events_.time(each) > from;
        });
        if (checks.empty() || run_.needed_faults || events_.faults.size() <= kFewFaults) return;
        first_event_ = checks.back();
        std::erase_if(candidates_, [&](const Candidate& each) {
            return each.step.at_ns + events_.origin_ns < events_.time(first_event_);
        });
        add(first_event_, event_sentence(events_, first_event_));
    }

    void add_obstacles() {
        for (const checkers::Obstacle* each : main_obstacles(run_.verdict, headline_)) {
            const auto event = events_.log.find(each->first);
            // The step of an operator's request already gives its result.
            if (!event || events_.log.is<model::OperatorRequestEnded>(*event) ||
                (!each->is_saturation() && has_only_unneeded_faults(each->process)))
                continue;
            EventSentence sentence = event_sentence(events_, *event);
            if (each->times > 1)
                sentence.text += fmt::format(" This happens {} times.", each->times);
            add(*event, std::move(sentence));
        }
    }

    /// Returns true if a client error is relevant to the story. If the headline is about an outage,
    /// failed sends or a limit, every error is relevant. If clients are stuck or rejected, errors
    /// caused by the configuration are relevant. Otherwise, only a failed commit is relevant, and
    /// only if the same consumer has a step at about that time.
    bool is_relevant(const checkers::ClientError& error, std::size_t event) const {
        if (headline_.is_about_service) return true;
        if (!headline_.impact) return false;
        if (headline_.impact->impact >= checkers::Impact::kStuck) return error.is_rejection;
        bool is_near = false;
        for (const auto& [each, role] : events_.witness) {
            if (events_.log.process_of(each) != error.client ||
                std::abs(events_.time(event) - events_.time(each)) >= kMoment)
                continue;
            // The story already has a step for the failed commit, so do not add a second step.
            if (events_.log.is<model::OffsetCommitEnded>(each)) return false;
            is_near = true;
        }
        return is_near && error.call == "commit" && !error.cause.empty();
    }

    /// Adds a step for the first client error that is relevant to the story.
    void add_client_error() {
        for (const checkers::ClientError& each : run_.verdict.run_impact.client_errors) {
            const auto event = events_.log.find(each.first);
            if (!event || !is_relevant(each, *event)) continue;
            add(*event, {error_sentence(each), StepRank::kMinor});
            candidates_.back().kind = Follower::Kind::kError;
            return;
        }
    }

    /// Adds a step for the deletion of records that a consumer had not read yet. This is needed if
    /// there is no witness (the events that show a violation) from which the step could come.
    void add_deletion() {
        const bool is_skip =
            headline_.impact && headline_.impact->impact == checkers::Impact::kSkipped;
        if (!is_skip || headline_.about || run_.verdict.run_impact.deleted_unread.empty()) return;
        const auto moves = events_.of_partition({model::LogStartMoved::kName});
        const auto reads = events_.of_partition({model::RecordDelivered::kName});
        const std::size_t* move = sim::find_where(moves, [&](std::size_t each) {
            const auto next = std::ranges::upper_bound(reads, each);
            return next == reads.begin() ||
                   events_.number(*std::prev(next), &model::RecordDelivered::offset) + 1 <
                       events_.number(each, &model::LogStartMoved::to);
        });
        if (move) add(*move, event_sentence(events_, *move));
    }

    /// Returns the start and the end of the period that the story's main steps cover, as trace
    /// times in nanoseconds. A fault that is active in this period may have contributed to the
    /// result.
    std::pair<std::int64_t, std::int64_t> window() const {
        std::vector<std::int64_t> times;
        if (events_.outage) times.push_back(events_.outage->span.from.since_origin().nanoseconds());
        for (const Candidate& each : candidates_) {
            if (each.rank != StepRank::kMinor) times.push_back(each.step.at_ns + events_.origin_ns);
        }
        if (times.empty()) return {0, events_.time(events_.log.size() - 1)};
        return {std::ranges::min(times) - kMoment, std::ranges::max(times)};
    }

    /// Returns the faults that were active during the story. Faults that hit the story's processes
    /// come first.
    std::vector<const Fault*> active_faults() const {
        const auto [from, to] = window();
        std::vector<const Fault*> faults;
        for (const Fault& each : events_.faults) {
            if (each.began < first_event_) continue;
            if (events_.time(each.began) <= to || headline_.tone == Tone::kGood)
                faults.push_back(&each);
        }
        sim::stable_sort(faults, {}, [&, start = from](const Fault* fault) {
            const bool is_involved = std::ranges::any_of(candidates_, [&](const Candidate& each) {
                return sim::contains(fault->targets, each.step.process);
            });
            const std::int64_t since_end = fault->ended ? start - events_.time(*fault->ended) : 0;
            return std::pair(std::max<std::int64_t>(since_end, 0), !is_involved);
        });
        faults.resize(std::min(faults.size(), kFewFaults));
        return faults;
    }

    /// Returns the faults that are needed to cause the headline. A fault of the plan can occur
    /// several times. In that case, its last occurrence before the end of the story is returned.
    std::vector<const Fault*> needed_faults() const {
        const std::int64_t end = window().second;
        std::map<std::int64_t, const Fault*> by_number;
        for (const Fault& each : events_.faults) {
            if (!sim::contains(*run_.needed_faults, each.number)) continue;
            if (!by_number.contains(each.number) || events_.time(each.began) <= end)
                by_number[each.number] = &each;
        }
        std::vector<const Fault*> faults;
        for (const auto& [number, fault] : by_number) {
            if (const Fault* earlier = stop_that_continues_with(*fault)) faults.push_back(earlier);
            faults.push_back(fault);
        }
        return faults;
    }

    /// A needed crash may find its target down already. In this run, the earlier fault has then
    /// stopped the process, so the story is incomplete without it. Returns null if there is none.
    const Fault* stop_that_continues_with(const Fault& fault) const {
        return sim::find_where(events_.faults, [&](const Fault& each) {
            return fault.stops_targets && each.stops_targets && each.targets == fault.targets &&
                   each.began < fault.began && each.ended.value_or(fault.began) >= fault.began;
        });
    }

    /// Returns a sentence about the records that existed only on the broker that the fault stopped.
    std::string unreplicated_at(const Fault& fault) const {
        const bool is_loss =
            headline_.impact && headline_.impact->impact == checkers::Impact::kLost;
        if (!is_loss || !fault.stops_targets || fault.targets.size() != 1) return "";
        ReplicaLog own;
        std::int64_t others = 0;
        for (const auto& [broker, replica] : replica_logs_after(events_, fault.began)) {
            if (broker == fault.targets.front()) {
                own = replica;
            } else {
                others = std::max(others, replica.end());
            }
        }
        if (own.ranges.empty()) return "";
        // Until the next leader starts, a response that is on its way can still reach a follower.
        for (const std::size_t event :
             events_.of_partition({model::BatchAppended::kName, model::BecameLeader::kName})) {
            if (event < fault.began) continue;
            if (events_.log.is<model::BecameLeader>(event)) break;
            if (events_.log.process_of(event) != fault.targets.front() &&
                events_.number(event, &model::BatchAppended::leader_epoch) <=
                    own.ranges.back().epoch)
                others = std::max(others, events_.number(event, &model::BatchAppended::end));
        }
        if (own.end() <= others) return "";
        return fmt::format(" It is the only replica that has {}.",
                           offsets_in_words(others, own.end()));
    }

    /// Adds the faults as steps. Returns a remark that says how the faults were selected.
    std::string add_faults() {
        if (events_.faults.empty()) return "";
        if (events_.faults.size() <= kFewFaults) {
            for (const Fault& each : events_.faults) remark_about(each);
        } else {
            for (const Fault* each : run_.needed_faults ? needed_faults() : active_faults())
                remark_about(*each);
        }
        std::erase_if(remarks_, [&](const auto& each) {
            return events_.faults[each.first].began < first_event_;
        });
        for (const auto& [place, remark] : remarks_) {
            const Fault* fault = &events_.faults[place];
            add(fault->began, {fault_sentence(events_, *fault, unreplicated_at(*fault) + remark),
                               StepRank::kMajor});
            candidates_.back().step.faults = {fault->number};
            const bool is_on_process =
                fault->stops_targets ||
                events_.text(fault->began, &model::FaultBegan::action) == "pause";
            if (is_on_process && !fault->targets.empty())
                candidates_.back().step.process = fault->targets.front();
        }
        if (remarks_.size() == events_.faults.size()) return "";
        if (run_.needed_faults && run_.needed_faults->empty())
            return "The same effect also occurs without the faults.";
        if (run_.needed_faults)
            return fmt::format(
                "Without the other faults, a further run{} had about the same effect.",
                run_.target ? " on the model" : "");
        return fmt::format("The steps show {} of the {} faults, chosen by their times.{}",
                           remarks_.size(), events_.faults.size(),
                           headline_.tone == Tone::kGood
                               ? ""
                               : " Assize has not established which faults are needed.");
    }

    /// Merges the step at index `second` into the step before it.
    void join(std::size_t second) {
        StoryStep& first = candidates_[second - 1].step;
        const StoryStep next = candidates_[second].step;
        const bool is_later = next.at_ns - first.at_ns >= kMoment;
        if (is_later) first.sentence += fmt::format(" At {}:", story_time(next.at_ns));
        first.sentence += " " + next.sentence;
        first.events.insert(first.events.end(), next.events.begin(), next.events.end());
        first.faults.insert(first.faults.end(), next.faults.begin(), next.faults.end());
        candidates_[second - 1].rank = StepRank::kMajor;
        candidates_.erase(candidates_.begin() + static_cast<std::ptrdiff_t>(second));
    }

    std::int64_t gap_before(std::size_t step) const {
        return candidates_[step].step.at_ns - candidates_[step - 1].step.at_ns;
    }

    void join_continuations() {
        for (std::size_t i = candidates_.size(); i-- > 1;) {
            if (candidates_[i].rank == StepRank::kContinues && gap_before(i) < kMoment &&
                candidates_[i - 1].step.faults.empty())
                join(i);
        }
        // A timer and what its process then does are one step.
        for (std::size_t i = candidates_.size(); i-- > 1;) {
            const Candidate before = candidates_[i - 1];
            if (before.kind != Follower::Kind::kLimit || gap_before(i) >= kMoment ||
                candidates_[i].rank != StepRank::kMinor ||
                before.step.process != candidates_[i].step.process)
                continue;
            join(i);
            candidates_[i - 1].rank = before.rank;
        }
    }

    /// Removes the least important minor step. Returns false if there is none.
    bool drop_minor_step() {
        const auto least = std::ranges::max_element(candidates_, {}, [](const Candidate& each) {
            return std::tuple(each.rank == StepRank::kMinor, each.kind, each.step.at_ns);
        });
        if (least->rank != StepRank::kMinor) return false;
        candidates_.erase(least);
        return true;
    }

    void join_closest_steps() {
        const auto cost = [&](std::size_t i) {
            // Prefer steps that have not been merged yet, so that no step becomes too long.
            return std::pair(
                candidates_[i].step.events.size() + candidates_[i - 1].step.events.size(),
                gap_before(i));
        };
        std::size_t best = 1;
        for (std::size_t i = 2; i < candidates_.size(); ++i) {
            if (cost(i) < cost(best)) best = i;
        }
        join(best);
    }

    const RunSummary& run_;
    const Headline& headline_;
    const StoryEvents& events_;
    std::vector<Candidate> candidates_;
    std::size_t first_event_ = 0;  // Earlier events get no step.
    /// The faults that become steps, keyed by their index in `events_.faults`. Each value holds
    /// additional sentences for the fault's step, and can be empty.
    std::map<std::size_t, std::string> remarks_;
};

}  // namespace

void find_steps(Story& story, const RunSummary& run, const StoryEvents& events) {
    StepFinder(run, story.headline, events).fill(story);
}

}  // namespace assize::reports
