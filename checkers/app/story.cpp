#include "checkers/app/story.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/app/chain_story.h"
#include "checkers/app/client_protocol.h"
#include "checkers/app/listed_story.h"
#include "checkers/core/witness.h"

namespace assize::checkers::app {

namespace {

using state::kNoEvent;
using state::kNoNumber;

class Story {
public:
    Story(const Case& one, const DeliveryRule& delivery, const Traffic& traffic,
          PropertyVerdict& verdict)
        : case_(one), delivery_(delivery), traffic_(traffic), verdict_(verdict) {
        add_subject(input_);
        for (const Item& each : one.outputs) add_subject(each);
    }

    std::string tell_loss() {
        const std::string& to = delivery_.to;
        verdict_.summary = to.empty() ? fmt::format("group {} never processed {}", delivery_.group,
                                                    name_of_input())
                                      : fmt::format("{} never reached {}", name_of_input(), to);
        verdict_.expected = fmt::format("{} at least once", output_in_words());
        if (delivery_.from.empty())
            step(input_.event, std::string(kTheGuarantee), StepKind::kPromise);
        if (!fetches_.empty()) step(fetches_.back().event, "the application gets it");
        const auto attempt =
            std::find_if(case_.outputs.rbegin(), case_.outputs.rend(),
                         [](const Item& each) { return each.presence > Presence::kUnknown; });
        const Item* of_cluster = lost_by_cluster(case_, traffic_);
        const sim::EventId commit = add_commit();
        blame(Party::kUnknown, "the requests do not show what the library told the application");
        std::string cause = of_cluster                        ? why_cut(*of_cluster)
                            : attempt != case_.outputs.rend() ? why_failed(*attempt)
                            : delivery_.from.empty()          ? why_unsent()
                                                              : why_passed(commit);
        add_final_read(case_, delivery_, traffic_, verdict_);
        if (const auto breach = breach_behind(case_, delivery_, traffic_)) return tell(*breach);
        keep_few(verdict_.witness);
        const bool is_skipped = !delivery_.from.empty() && fetches_.empty();
        if (!of_cluster && commit == kNoEvent && traffic_.history.was_stopped_idle() && !is_skipped)
            cause += ". Assize stopped the idle application: raise app.timeout if it needs longer";
        if (delivery_.to_listing) return cause;
        const bool lacks_topic = !to.empty() && !traffic_.run.setup().topic(delivery_.topics()[0]);
        if (lacks_topic && case_.outputs.empty()) return "the topic " + to + " never existed";
        std::vector<std::string> written = traffic_.topics_written();
        const auto is_output = [&](auto& each) { return sim::contains(delivery_.topics(), each); };
        if (to.empty() || std::ranges::any_of(written, is_output)) return cause;
        // A topic that the scenario names, such as the input, is no misspelt output.
        std::erase_if(written, [&](const std::string& topic) {
            return is_framework_topic(topic) ||
                   std::ranges::any_of(traffic_.setup.deliveries, [&](const DeliveryRule& each) {
                       return each.from == topic || sim::contains(each.topics(), topic);
                   });
        });
        if (written.empty()) return cause;
        return fmt::format("the application wrote to {}, but never to {}: check the topic's name",
                           written.front(), to);
    }

    std::string tell_repeat() {
        const Item& first = case_.outputs[0];
        const Item& second = case_.outputs[1];
        const std::size_t times = case_.outputs.size();
        const bool concerns_group = delivery_.to.empty();
        verdict_.summary = concerns_group ? fmt::format("group {} processed {} {} times",
                                                        delivery_.group, name_of_input(), times)
                                          : fmt::format("{} is in {} {} times", name_of_input(),
                                                        delivery_.to, times);
        verdict_.expected = output_in_words() + (concerns_group || delivery_.from.empty()
                                                     ? " only once"
                                                     : " no more often than in the input");
        verdict_.observed = concerns_group
                                ? fmt::format("{} such lines", times)
                                : fmt::format("it is at {} and at {}", traffic_.name_of(first),
                                              traffic_.name_of(second));
        blame(Party::kUnknown, "both the application and its library can repeat work");
        std::string cause = !concerns_group && first.send == second.send
                                ? why_retried(first, second)
                                : why_redone(first, second);
        if (const Breach* breach = traffic_.breach_of(first)) return tell(*breach);
        keep_few(verdict_.witness);
        return cause;
    }

    std::string tell_aborted() {
        const Item& output = case_.outputs.front();
        verdict_.summary =
            fmt::format("{} has a result, but its transaction was not committed", name_of_input());
        verdict_.expected = output_in_words() + " only for a committed input";
        verdict_.observed =
            delivery_.to.empty() ? "such a line" : "it is at " + traffic_.name_of(output);
        const state::WrittenBatch& batch = batch_of(input_);
        step(batch.written, "the input");
        if (batch.closed_by != kNoNumber)
            step(book_.logs().written()[batch.closed_by].written, "the input is aborted");
        if (!fetches_.empty()) step(fetches_.front().event, "the application gets it");
        step(output.event, "its result");
        keep_few(verdict_.witness);
        blame(Party::kUnknown, "no fetch of the application returned the record");
        const auto& spans = traffic_.spans_of(input_.partition);
        const auto reader_of = [&](const state::ReadSpan* span) {
            return traffic_.run.setup().consumer(book_.read_spans().reader_name(span->reader));
        };
        if (spans.empty() ||
            !std::ranges::all_of(spans, &ConsumerSetup::reads_committed, reader_of)) {
            if (!fetches_.empty()) blame(Party::kApplication, "it fetches with read_uncommitted");
            return "the application worked on aborted records: set isolation.level=read_committed";
        }
        verdict_.responsible =
            fetches_.empty()
                ? Responsibility{Party::kLibrary,
                                 "with read_committed, the library must drop the records that the "
                                 "Fetch response marks as aborted",
                                 reader_of(spans.front())->name}
                : Responsibility{Party::kCluster, "no Fetch response marked the record as aborted"};
        return "the application got an aborted record although it fetches with read_committed";
    }

private:
    // --- The responsible party.

    void blame(Party party, std::string evidence) {
        verdict_.responsible = {party, std::move(evidence)};
    }

    /// Blames the application if it usually accepts its inputs too early. One early line
    /// proves nothing, because the library may have misled the application. Returns `fix` as the
    /// end of a sentence, unless the application evidently waits already.
    std::string unless_it_waits(std::string_view fix) {
        const Habit habit = habit_of(delivery_, traffic_);
        const std::string early =
            fmt::format("{} of {} other records before {}", habit.early, habit.all,
                        delivery_.to.empty() ? "it had processed them"
                                             : "a broker had acknowledged their output");
        if (habit.is_hasty() && delivery_.from.empty())
            blame(Party::kApplication, "it accepted " + early);
        if (habit.is_hasty() && !delivery_.from.empty())
            blame(Party::kUnknown,
                  "the client committed the offsets of " + early +
                      ", and a commit can come from the application or from its library");
        if (!habit.waits()) return fmt::format(": {}", fix);
        return ". It did wait for all other records: check what it does after an error or a "
               "restart";
    }

    /// Replaces the likely cause, whose advice assumes a correct client, with a breach.
    std::string tell(const Breach& breach) {
        verdict_.responsible = breach.as_cause();
        std::vector<WitnessStep>& witness = verdict_.witness;
        keep_few(witness);
        // Keep the end of the story, and give the breach priority over the other steps.
        if (witness.size() + breach.witness.size() > kMaxWitness)
            witness.erase(witness.begin(), witness.end() - 3);
        witness.insert(witness.begin(), breach.witness.begin(), breach.witness.end());
        keep_few(witness);
        return "the client violated client.protocol, which requires " +
               std::string(breach.expected);
    }

    // --- Losses.

    std::string why_cut(const Item& output) {
        const state::Send send = book_.sends().at(output.send);
        step(send.ended, "its output is acknowledged");
        if (output.written != kNoNumber) step(batch_of(output).cut, "drops the output");
        verdict_.observed =
            fmt::format("{} was acknowledged, and is in no log", book_.name_of(output.send));
        blame(Party::kCluster, "a broker had acknowledged the output");
        if (send.acks == 1)
            blame(Party::kApplication, "it writes with acks=1, which allows losses");
        return fmt::format("the cluster lost its output after the acknowledgement{}",
                           send.acks == 1 ? ": write with acks=all"
                                          : ", not the application: see durability.acked-survives");
    }

    std::string why_failed(const Item& output) {
        const std::string name = book_.name_of(output.send);
        step(output.event, "its output");
        if (output.presence != Presence::kAborted) {
            const state::SentBatch* batch = book_.sends().batch_of(output.send);
            const sim::EventId failed = batch ? batch->retried : kNoEvent;
            verdict_.observed = fmt::format("its output {} was sent, and is in no log", name);
            if (batch && is_overtaken(*batch) && habit_of(delivery_, traffic_).waits()) {
                step(failed, "it is not written", StepKind::kNotRetried);
                blame(Party::kCluster,
                      "the leader accepted a later batch while the producer's first batch was "
                      "missing (the known bug first-batch-overtaken)");
                return "a later batch overtook its batch, and a library can take that "
                       "acknowledgement for both: set max.in.flight.requests.per.connection=1";
            }
            if (const AppHistory::Stop* stop = first_stop_between(output.event, failed)) {
                add_stop(stop);
                return stop->what + " before its output was acknowledged" +
                       unless_it_waits("flush before a record counts as done");
            }
            step(failed, "it is not written", StepKind::kNotRetried);
            if (book_.sends().at(output.send).acks == 0) {
                blame(Party::kApplication, "it writes with acks=0, which allows losses");
                return "with acks=0 a failed send goes unnoticed: write with acks=all";
            }
            return "the application went on without an acknowledgement" +
                   unless_it_waits(
                       "wait for the result of each send, and send again after an error");
        }
        const state::WrittenBatch& batch = batch_of(output);
        const bool is_open = batch.closed_by == kNoNumber;
        verdict_.observed =
            fmt::format("its output {} is in a transaction that {}", traffic_.name_of(output),
                        is_open ? "is still open" : "was aborted");
        if (is_open)
            return "the transaction was never committed: commit it before the input counts as done";
        const sim::EventId marker = book_.logs().written()[batch.closed_by].written;
        step(marker, "its output is aborted");
        const state::Send send = book_.sends().at(output.send);
        if (send.ok() && send.transaction != kNoNumber &&
            book_.transactions().all()[send.transaction].is_reported(
                state::Transaction::End::kCommit)) {
            blame(Party::kCluster, "the coordinator had confirmed the commit");
            return "the cluster aborted a committed transaction: see atomicity.transaction";
        }
        const auto timeouts = traffic_.history.timeouts().equal_range(batch.producer_id);
        for (auto each = timeouts.first; each != timeouts.second; ++each) {
            if (each->second < batch.written || each->second > marker) continue;
            step(each->second, "before its commit");
            return "the transaction timed out, and its work was not done again: raise "
                   "transaction.timeout.ms, or go back to the input after a refused commit";
        }
        add_stop(first_stop_between(output.event, marker));
        return fmt::format(
            "the transaction was aborted, and its work was not done again: after an abort, {}{}",
            delivery_.from.empty() ? "send the records again" : "go back to the committed offsets",
            delivery_.from.empty() || commits_in_transactions()
                ? ""
                : ", and commit them only in the transaction");
    }

    /// Returns true if the producer's oldest batch in the partition has a higher sequence number
    /// than `batch`. A leader accepts such a gap only from a producer that it does not know.
    bool is_overtaken(const state::SentBatch& batch) const {
        const auto& written = book_.logs().written();
        const auto first = std::ranges::find_if(written, [&](const state::WrittenBatch& each) {
            return each.partition == batch.partition && each.producer_id == batch.producer_id;
        });
        return batch.producer_id >= 0 && first != written.end() &&
               first->producer_epoch == batch.producer_epoch &&
               first->base_sequence > batch.base_sequence;
    }

    std::string why_unsent() {
        // Assize reads the application's report file with a short delay. In the trace, the last
        // lines that an instance of the application wrote can therefore appear after that instance
        // stopped.
        constexpr sim::Duration kMoment = sim::Duration::seconds(1);
        const AppHistory& history = traffic_.history;
        const sim::Instant at =
            std::ranges::find(history.accepted(), input_.identity, &AppHistory::Accepted::identity)
                ->line.at;
        const auto is_near = [&](const Moment& moment) {
            return moment.at + kMoment / 10 >= at && moment.at <= at + kMoment;
        };
        verdict_.observed = "no request to a broker had it";
        const auto stop = std::ranges::find_if(history.stops(), is_near, &AppHistory::Stop::moment);
        const bool is_at_end = history.completed() && is_near(*history.completed());
        if (stop != history.stops().end() || is_at_end) {
            const bool is_stop = stop != history.stops().end();
            step(is_stop ? stop->moment.event : history.completed()->event, "before it was sent");
            return fmt::format(
                "it never reached the producer, or was still in its buffer when {}{}",
                is_stop ? stop->what : "the application ended",
                unless_it_waits("flush, and accept a record only after its acknowledgement"));
        }
        const auto later =
            std::ranges::upper_bound(history.faults(), at + kMoment, {}, &Moment::at);
        if (later != history.faults().begin())
            step(std::prev(later)->event, "the last fault before it");
        return "its send failed or stayed inside the client" +
               unless_it_waits(
                   "look at the result of each send, and accept a record only after its "
                   "acknowledgement");
    }

    /// Returns the likely reason why the application produced no output for the input. `commit` is
    /// the first commit of an offset past the input, or kNoEvent.
    std::string why_passed(sim::EventId commit) {
        verdict_.observed = commit == kNoEvent ? "none until the end of the application"
                                               : "none, and an offset past it is committed";
        if (std::ranges::count(fetches_, input_.send, &Fetch::send) == 0) {
            step(input_.event, "the input");
            if (!fetches_.empty()) {
                blame(Party::kCluster, "it stored two different records at one offset");
                return "the cluster gave the application another record at that offset, and lost "
                       "it later";
            }
            if (is_passed_by_reset(input_, traffic_)) {
                if (!has_earlier_commit())
                    blame(Party::kApplication,
                          "it asked where to start, and started past the record");
                return "the application reset its position to an offset past it: set "
                       "auto.offset.reset=earliest, and do not seek to the end";
            }
            if (commit == kNoEvent && traffic_.history.has_passed_all())
                return "the application moved its position past it, and never fetched it";
            if (commit == kNoEvent) return "the application ended without fetching it";
            return "the application never fetched it: commit only the offsets of records that were "
                   "processed";
        }
        const sim::EventId fetch = fetches_.back().event;
        const AppHistory::Stop* stop = first_stop_between(commit, next_commit_);
        const bool follows_commit = stop && commit != kNoEvent;
        if (!follows_commit) stop = first_stop_between(fetch, sim::EventId(UINT64_MAX));
        add_stop(stop);
        if (commit == kNoEvent) {
            return fmt::format("the application fetched it, and {} without a result",
                               stop ? "then " + stop->what : "stayed");
        }
        constexpr std::string_view kGuess = "it may have ignored an error, or filtered the record";
        if (is_passed_over(case_, delivery_, traffic_)) return why_passed_over(case_);
        if (!stop) return fmt::format("the application went on without a result: {}", kGuess);
        if (!reads_input(*stop)) {
            return fmt::format(
                "{} after the fetch, but that program does not read {}. A delivery for each topic "
                "in between shows where the record is lost",
                stop->what, delivery_.from);
        }
        add_resumption(stop->moment.event, "goes on past it");
        const std::string advice = unless_it_waits(
            delivery_.to.empty() ? "commit only after the processing"
                                 : "commit only after the outputs are acknowledged");
        if (follows_commit)
            return fmt::format("its offset was committed first, and then {}{}", stop->what, advice);
        return fmt::format(
            "{} after the fetch, and the offset was committed without a result{}. Or else {}",
            stop->what, advice, kGuess);
    }

    /// Adds the first commit of an offset past the input to the witness, and returns that commit,
    /// or kNoEvent if there is none. Sets `next_commit_` to the next commit of a different offset.
    sim::EventId add_commit() {
        const std::vector<std::uint32_t> groups = traffic_.groups_of(delivery_);
        if (input_.partition == kNoNumber || !traffic_.is_committed(input_, groups))
            return kNoEvent;
        const auto& all = book_.commits().find(groups.front(), input_.partition).written;
        const auto first = std::ranges::find_if(all, [&](const state::CommittedOffset& each) {
            return each.offset > input_.offset && each.written > input_.event;
        });
        const auto next = std::find_if(first, all.end(), [&](const state::CommittedOffset& each) {
            return each.offset != first->offset;
        });
        if (next != all.end()) next_commit_ = next->written;
        step(first->written, "commits an offset past it");
        return first->written;
    }

    /// Returns true if the group had a committed offset at or before the input. A reset is then not
    /// explained by the application's settings alone.
    bool has_earlier_commit() const {
        return std::ranges::any_of(traffic_.groups_of(delivery_), [&](std::uint32_t group) {
            const auto& all = book_.commits().find(group, input_.partition).written;
            return !all.empty() && all.front().offset <= input_.offset;
        });
    }

    // --- Repetitions.

    std::string why_retried(const Item& first, const Item& second) {
        step(first.event, "the only send");
        step(batch_of(first).written, "the first copy");
        const state::SentBatch& sent = *book_.sends().batch_of(first.send);
        step(sent.retried, "the producer does not know of it");
        step(batch_of(second).written, "the second copy");
        if (sent.producer_id < 0) {
            blame(Party::kApplication, "its producer retries, and is not idempotent");
            return "a retry of the producer wrote it again: set enable.idempotence=true";
        }
        blame(Party::kUnknown,
              "Kafka does not always recognize the retry of an idempotent producer");
        return "the producer sent it again in a new epoch, in which the broker sees no duplicate: "
               "raise delivery.timeout.ms, or use transactions";
    }

    std::string why_redone(const Item& first, const Item& second) {
        const bool is_in_transaction = add_output(first, "the first");
        add_output(second, "the second");
        if (first.is_assumed) return "the application went back behind the offset in app.offsets";
        const auto is_between = [&](const Fetch& each) {
            return each.event > fetches_.front().event && each.event < second.event;
        };
        const auto again = std::find_if(fetches_.rbegin(), fetches_.rend(), is_between);
        const bool is_fetched_again = again != fetches_.rend();
        // There can be many fetches between the two outputs. Start at the one behind the first.
        sim::EventId fetched = is_fetched_again ? fetches_.front().event : first.event;
        for (const Fetch& each : fetches_) {
            if (is_fetched_again && each.event < std::min(first.event, again->event))
                fetched = each.event;
        }
        const AppHistory::Stop* stop =
            first_stop_between(fetched, is_fetched_again ? again->event : second.event);
        add_stop(stop);
        if (!is_fetched_again) {
            if (stop)
                return fmt::format("{}, and the application then did that work again", stop->what);
            const state::SentBatch* batch =
                first.send.known() ? book_.sends().batch_of(first.send) : nullptr;
            if (!batch) return "the application processed one fetched record twice";
            const state::Send send = book_.sends().at(first.send);
            if (batch->retried == kNoEvent && send.ok() && send.ended < second.event) {
                step(send.ended, "the first copy is acknowledged");
                return "the client sent it again as a new record, although the first send had "
                       "succeeded";
            }
            step(batch->retried, "no acknowledgement yet", StepKind::kNotRetried);
            if (batch->producer_id < 0)
                return "the client sent it again as a new record: a send that timed out may still "
                       "be written, so leave retries to a producer with enable.idempotence=true";
            if (!send.ok() || send.ended < second.event)
                return "the client sent it again as a new record: if the application repeats "
                       "failed "
                       "sends, note that a send that timed out may still be written";
            blame(Party::kApplication,
                  "it sent the record again while its idempotent producer was still handling the "
                  "first send");
            return "the application sent it again itself: a send that timed out may still be "
                   "written, so leave retries to the idempotent producer";
        }
        step(fetched, "the application gets it");
        step(again->event, "it gets it again");
        const std::string how = stop ? stop->what : "its consumer went back or lost the partition";
        if (is_in_transaction && commits_in_transactions()) {
            return fmt::format(
                "its output was committed, and then {}: after a commit with an unknown result or "
                "a rebalance, continue at the committed offsets",
                how);
        }
        if (stop || is_in_transaction)
            blame(Party::kApplication, "it does not commit its results and its offsets together");
        if (is_in_transaction) {
            return fmt::format(
                "its output was committed without its offset, and then {}: send the "
                "offsets in the transaction",
                how);
        }
        return fmt::format("{} before its offset was committed: {}", how,
                           delivery_.to.empty()
                               ? "skip a record whose result is already stored, and write no "
                                 "`processed` line for it"
                               : "only a transaction with outputs and offsets prevents that");
    }

    /// Adds the output to the witness. If a transaction marker follows the output, adds the marker
    /// too and returns true.
    bool add_output(const Item& output, std::string_view which) {
        step(output.event, fmt::format("{} {}", which, delivery_.to.empty() ? "time" : "copy"));
        if (output.written == kNoNumber || batch_of(output).closed_by == kNoNumber) return false;
        step(book_.logs().written()[batch_of(output).closed_by].written,
             fmt::format("commits {} copy", which));
        return true;
    }

    // --- Helpers for both losses and repetitions.

    bool commits_in_transactions() const {
        return std::ranges::any_of(traffic_.groups_of(delivery_), [&](std::uint32_t group) {
            return traffic_.history.protocol.commits_in_transactions(book_.group_name(group));
        });
    }

    /// Returns the first crash, pause or shutdown of a program between the two events, or null if
    /// there was none. A program that has read the input's partition comes before any other.
    const AppHistory::Stop* first_stop_between(sim::EventId after, sim::EventId before) const {
        const AppHistory::Stop* first = nullptr;
        for (const AppHistory::Stop& each : traffic_.history.stops()) {
            if (each.moment.event <= after || each.moment.event >= before) continue;
            if (reads_input(each)) return &each;
            if (!first) first = &each;
        }
        return first;
    }

    /// Returns false if only other programs have read the partition of the input. The copies of the
    /// application count as one program.
    bool reads_input(const AppHistory::Stop& stop) const {
        if (input_.partition == kNoNumber) return true;
        const auto& readers =
            traffic_.history.protocol.readers_of(book_.partition_name(input_.partition));
        const auto is_copy = [](const std::string& program) {
            return model::role_of_process(program) == model::ProcessRole::kApplication;
        };
        return readers.empty() || readers.contains(stop.program) ||
               (is_copy(stop.program) && std::ranges::any_of(readers, is_copy));
    }

    void add_stop(const AppHistory::Stop* stop) {
        if (stop) add_steps_of(*stop, verdict_);
    }

    void add_resumption(sim::EventId after, std::string role) {
        for (const state::ReadSpan* span : traffic_.spans_of(input_.partition)) {
            if (span->assigned > after) return step(span->assigned, std::move(role));
        }
    }

    void step(sim::EventId event, std::string role, StepKind kind = StepKind::kOther) {
        verdict_.witness.push_back({event, std::move(role), kind});
    }

    void add_subject(const Item& item) {
        if (item.partition == kNoNumber || verdict_.subjects.size() > 2) return;
        const SubjectRange place{"records", book_.partition_name(item.partition), item.offset,
                                 item.offset + 1};
        if (std::ranges::count(verdict_.subjects, place) == 0) verdict_.subjects.push_back(place);
    }

    const state::WrittenBatch& batch_of(const Item& item) const {
        return book_.logs().written().at(item.written);
    }

    std::string identity() const {
        return traffic_.history.text_of(static_cast<std::uint32_t>(input_.identity));
    }

    std::string name_of_input() const {
        if (delivery_.to.empty()) return traffic_.name_of(input_);
        if (!delivery_.reads_topic()) return fmt::format("record \"{}\"", identity());
        return fmt::format("record \"{}\" at {}", identity(), traffic_.name_of(input_));
    }

    std::string output_in_words() const {
        if (delivery_.to_listing) return fmt::format("the line {} in {}", identity(), delivery_.to);
        if (!delivery_.to.empty())
            return fmt::format("a committed record \"{}\" in {}", identity(), delivery_.to);
        const std::string& partition = book_.partition_name(input_.partition);
        return fmt::format("the line `processed {} {} {} {}`", delivery_.group, delivery_.from,
                           partition.substr(delivery_.from.size() + 1), input_.offset);
    }

    const Case& case_;
    const DeliveryRule& delivery_;
    const Traffic& traffic_;
    PropertyVerdict& verdict_;
    const state::Ledger& book_ = traffic_.book;
    const Item& input_ = case_.input;
    const std::vector<Fetch> fetches_ =
        delivery_.from.empty() ? std::vector<Fetch>() : traffic_.fetches_of(input_);
    sim::EventId next_commit_{UINT64_MAX};
};

}  // namespace

std::string tell_loss(const Case& lost, const DeliveryRule& delivery, const Traffic& traffic,
                      PropertyVerdict& verdict) {
    // A loss in the cluster and a record that was never fetched do not depend on the commands.
    const bool is_in_kafka = lost_by_cluster(lost, traffic) ||
                             (delivery.reads_topic() && traffic.fetches_of(lost.input).empty());
    const std::string cause = delivery.has_listing() && !is_in_kafka
                                  ? tell_listed_loss(lost, delivery, traffic, verdict)
                                  : Story(lost, delivery, traffic, verdict).tell_loss();
    if (!is_in_kafka && delivery.reads_topic() && !delivery.to.empty() && lost.outputs.empty() &&
        !breach_behind(lost, delivery, traffic)) {
        if (const auto forwarded = traffic.forwarded_as(lost.input, delivery))
            return tell_forwarded_loss(lost, *forwarded, traffic, verdict) + ". Otherwise, " +
                   cause;
    }
    if (is_in_kafka || is_passed_over(lost, delivery, traffic) ||
        !sim::find_by(lost.outputs, Presence::kPresent, &Item::presence))
        return cause;
    return cause +
           ". Its identity is in the output, but less often than in the input, so the application "
           "may also remove duplicates on purpose";
}

std::string tell_repeat(const Case& repeated, const DeliveryRule& delivery, const Traffic& traffic,
                        PropertyVerdict& verdict) {
    const std::string cause = delivery.to_listing
                                  ? tell_listed_repeat(repeated, delivery, traffic, verdict)
                                  : Story(repeated, delivery, traffic, verdict).tell_repeat();
    return repeated.duplicate ? tell_duplicated_input(repeated, delivery, traffic, verdict) : cause;
}

std::string tell_aborted(const Case& aborted, const DeliveryRule& delivery, const Traffic& traffic,
                         PropertyVerdict& verdict) {
    return Story(aborted, delivery, traffic, verdict).tell_aborted();
}

}  // namespace assize::checkers::app
