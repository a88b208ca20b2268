#include "checkers/explain/accounts/time_account.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "checkers/core/changelog_topic.h"
#include "checkers/core/witness.h"
#include "checkers/explain/accounts/reader_history.h"
#include "checkers/explain/accounts/wait_reasons.h"
#include "checkers/state/offset_map.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

/// The waits and the progress of one client on one partition.
struct ClientWaits {
    sim::Duration ignores = kNoticedWait;  // Stalls up to this length are ignored.
    std::vector<TimeSpan> waits = {};
    std::vector<sim::Instant> progress = {};
    /// The end of the last successful commit, after which a producer may have no more records.
    sim::Instant last_commit = sim::Instant::origin();

    /// Adds a wait. If the new wait starts within the previous wait, extends the previous wait.
    void add_wait(TimeSpan wait) {
        if (waits.empty() || wait.from < waits.back().from || wait.from > waits.back().to)
            return waits.push_back(wait);
        waits.back().to = std::max(waits.back().to, wait.to);
    }
    /// Records progress. To save memory, drops the previous entry if the resulting gap is too short
    /// to count as a stall.
    void add_progress(sim::Instant at) {
        const std::size_t size = progress.size();
        const bool is_between =
            size > 1 && progress[size - 2] <= progress.back() && progress.back() <= at;
        if (is_between && at - progress[size - 2] <= ignores) progress.pop_back();
        progress.push_back(at);
    }

    void add(const ClientWaits& other) {
        std::ranges::copy(other.waits, std::back_inserter(waits));
        std::ranges::copy(other.progress, std::back_inserter(progress));
        last_commit = std::max(last_commit, other.last_commit);
    }
    /// Requires: stalls() was called.
    bool resumes_after(TimeSpan stall) const {
        return last_commit >= stall.to || (!progress.empty() && progress.back() >= stall.to);
    }

    /// Returns the periods longer than `ignores` in which records waited and the client made no
    /// progress.
    std::vector<TimeSpan> stalls() {
        std::ranges::sort(waits, {}, &TimeSpan::from);
        std::ranges::sort(progress);
        std::vector<TimeSpan> found;
        for (auto wait = waits.begin(); wait != waits.end();) {
            TimeSpan all = *wait++;
            for (; wait != waits.end() && wait->from <= all.to; ++wait) {
                all.to = std::max(all.to, wait->to);
            }
            if (all.length() <= ignores) continue;
            for (auto next = std::ranges::upper_bound(progress, all.from); all.from < all.to;) {
                const sim::Instant to = next == progress.end() ? all.to : std::min(*next++, all.to);
                if (to - all.from > ignores) found.push_back({all.from, to});
                all.from = to;
            }
        }
        return found;
    }
};

struct PartitionWaits {
    ClientWaits all;
    ClientWaits unanswered = {};  // See Wait::unanswered.
};

/// Returns the time at which a call ended, or the time at which its producer died if that was
/// earlier.
sim::Instant end_of_wait(const OutageEvidence& evidence, const std::string& producer,
                         sim::EventId began, sim::EventId ended) {
    const RunTimes& times = evidence.times;
    return std::min(times.of(ended), times.death_of(producer, times.of(began)));
}

sim::Instant start_of_send(const state::Send& send, const OutageEvidence& evidence) {
    return evidence.faults.start_of_send(evidence.times.of(send.invoked),
                                         evidence.times.buffered_ms(send.invoked));
}

/// Returns the time until which a producer waited for the end of a transaction. A real producer
/// has no event for a result that it never gets, and its process outlives the program. It waits no
/// more once that program has ended, or once it ends a later transaction.
sim::Instant end_of_ending(const OutageEvidence& evidence, const std::string& producer,
                           std::uint32_t number) {
    const auto& all = evidence.run.ledger().transactions().all();
    const state::Transaction& own = all[number];
    const sim::Instant end = end_of_wait(evidence, producer, own.end_began, own.ended);
    const ProducerSetup* setup = evidence.run.setup().producer(producer);
    if (own.ended != state::kNoEvent || !setup || !setup->is_real) return end;
    const auto next = std::find_if(all.begin() + number + 1, all.end(), [&](const auto& each) {
        return each.producer == own.producer && each.end_began != state::kNoEvent &&
               each.end_began > own.end_began;
    });
    const RunTimes& times = evidence.times;
    std::string_view program;
    for (const ProducerSetup::Program& each : setup->programs) {
        if (each.after < own.end_began) program = each.name;
    }
    return std::min({end, times.death_of(program, times.of(own.end_began)),
                     next == all.end() ? end : times.of(next->end_began)});
}

void add_send(ClientWaits& waits, const state::Send& send, const state::Send& before,
              const std::string& producer, const OutageEvidence& evidence,
              sim::Instant latest_end) {
    const RunTimes& times = evidence.times;
    const sim::Instant ended =
        std::min(end_of_wait(evidence, producer, send.invoked, send.ended), latest_end);
    TimeSpan wait{start_of_send(send, evidence), ended};
    // The time between a failed send and the next send counts as waiting, unless the next send
    // succeeds immediately.
    if (before.has_ended && !before.ok() && (!send.ok() || wait.length() > kNoticedWait)) {
        const sim::Instant failed = times.of(before.ended);
        if (wait.from - failed <= kOrdinaryWait) wait.from = std::min(wait.from, failed);
    }
    waits.add_wait(wait);
    if (send.ok()) waits.add_progress(ended);
    if (send.transaction == state::kNoNumber) return;
    if (before.transaction == send.transaction) return;
    const auto& transaction = evidence.run.ledger().transactions().all()[send.transaction];
    if (transaction.end_began == state::kNoEvent) return;
    waits.add_wait(
        {times.of(transaction.end_began), end_of_ending(evidence, producer, send.transaction)});
    if (transaction.is_reported(state::Transaction::End::kCommit))
        waits.last_commit = std::max(waits.last_commit, times.of(transaction.ended));
}

/// Like add_send(), but counts only the time in which the producer waits for the cluster. Each
/// result other than a timeout is progress, because the application itself may abort its sends.
void add_pending_send(ClientWaits& waits, const state::Send& send, const std::string& producer,
                      const OutageEvidence& evidence) {
    const state::Ledger& ledger = evidence.run.ledger();
    const auto add = [&](sim::EventId began, sim::EventId ended, bool is_progress) {
        const sim::Instant end = end_of_wait(evidence, producer, began, ended);
        waits.add_wait({evidence.times.of(began), end});
        if (is_progress) waits.add_progress(end);
    };
    const bool has_timed_out =
        send.error != state::kNoNumber && ledger.word(send.error) == "REQUEST_TIMED_OUT";
    add(send.invoked, send.ended, send.has_ended && !has_timed_out);
    if (send.transaction == state::kNoNumber) return;
    const auto& transaction = ledger.transactions().all()[send.transaction];
    if (transaction.end_began != state::kNoEvent)
        add(transaction.end_began, transaction.ended, transaction.ended != state::kNoEvent);
}

/// Returns the time from which the client could receive a record. Returns std::nullopt if the
/// record was not acknowledged.
std::optional<sim::Instant> due_at(state::SendRef ref, const WaitingClient& client,
                                   const OutageEvidence& evidence) {
    const state::Ledger& ledger = evidence.run.ledger();
    if (!ref.known() || !ledger.sends().at(ref).ok()) return std::nullopt;
    const state::Send& send = ledger.sends().at(ref);
    if (!client.reads_committed || send.transaction == state::kNoNumber) {
        return evidence.times.of(send.ended);
    }
    const state::Transaction& transaction = ledger.transactions().all()[send.transaction];
    if (!transaction.is_reported(state::Transaction::End::kCommit)) return std::nullopt;
    return evidence.times.of(transaction.ended);
}

/// The sends of one producer to one partition that were acknowledged in a row, and lost later.
using LostSeries = std::vector<state::SendRef>;

std::map<std::uint32_t, std::vector<LostSeries>> lost_series_by_partition(
    const state::Ledger& ledger) {
    std::map<std::uint32_t, std::vector<LostSeries>> found;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        std::set<std::uint32_t> in_series;
        std::uint32_t number = 0;
        for (const state::Send& send : ledger.sends().of(producer)) {
            const state::SendRef ref{producer, number++};
            if (!send.ok()) continue;
            if (!ledger.record_index().is_lost(ref)) {
                in_series.erase(send.partition);
                continue;
            }
            if (in_series.insert(send.partition).second) found[send.partition].emplace_back();
            found[send.partition].back().push_back(ref);
        }
    }
    return found;
}

/// Returns true if a real client may have had no work. Only Wait::blocked is then reported.
bool is_uncertain(const Wait& wait) {
    return wait.reason == WaitReason::kSilence ||
           (wait.of->is_real && wait.activity == Activity::kRead && !wait.resumes);
}

/// Finds the waits of all clients, but not their reasons.
class WaitSearch : OutageEvidence {
public:
    WaitSearch(const OutageEvidence& evidence, const std::vector<OutageTime>& outage_times,
               std::deque<WaitingClient>& clients)
        : OutageEvidence(evidence), outage_times_(outage_times), clients_(clients) {}

    std::vector<Wait> search() && {
        for (std::uint32_t producer = 0; producer < ledger_.sends().producers(); ++producer)
            find_writes(producer);
        for (const ReaderHistory& each : reader_histories(run, times)) find_reads(each);
        return std::move(found_);
    }

private:
    /// Adds a wait of the latest client. `partition` is kNoNumber if it has not chosen a partition.
    Wait& add(TimeSpan span, std::string_view topic, std::uint32_t partition) {
        const WaitingClient& client = clients_.back();
        const std::string name =
            partition == state::kNoNumber ? std::string(topic) : ledger_.partition_name(partition);
        Wait& wait =
            found_.emplace_back(Wait{{span, client.name, std::string(topic), name, ""}, &client});
        wait.activity = client.activity;
        return wait;
    }

    void add_all(PartitionWaits& waits, std::string_view topic, std::uint32_t partition) {
        const std::vector<TimeSpan> stalls = waits.all.stalls();
        const std::vector<TimeSpan> parts = waits.unanswered.stalls();
        const auto longest = std::ranges::max_element(stalls, {}, &TimeSpan::length);
        auto part = parts.begin();
        for (const TimeSpan span : stalls) {
            if (span.length() <= kNoticedWait && span != *longest) continue;
            Wait& wait = add(span, topic, partition);
            wait.resumes = waits.all.resumes_after(span);
            for (; part != parts.end() && part->to <= span.to; ++part) {
                if (waits.unanswered.resumes_after(*part)) wait.unanswered.push_back(*part);
            }
            // A real consumer without a group may just have ended. A real group that has no record
            // of a partition may have started at its end.
            const bool may_be_done = wait.of->subject.empty() || waits.all.progress.empty();
            if (wait.resumes || !wait.of->is_real || wait.activity == Activity::kWrite ||
                !may_be_done)
                continue;
            wait.reason = WaitReason::kSilence;
            wait.at_most = span.length();
        }
    }

    void find_writes(std::uint32_t producer) {
        const std::string& name = ledger_.sends().producer_name(producer);
        const auto& sends = ledger_.sends().of(producer);
        const ProducerSetup* setup = run.setup().producer(name);
        clients_.push_back({name, name, {name}, Activity::kWrite, setup && setup->is_real});
        // The waits and the last send, by incarnation, topic and partition.
        std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>,
                 std::pair<PartitionWaits, state::Send>>
            streams;
        // A send that expired before it was sent has no partition. Use the partition of other sends
        // with the same key.
        std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t> of_key;
        for (const state::Send& send : sends) {
            if (send.key == state::kNoNumber || send.partition == state::kNoNumber) continue;
            of_key[{send.topic, send.key}] = send.partition;
        }
        const std::pair start{none_, state::Send()};
        // No request shows when a real producer gives up, and the time after its last attempt is
        // therefore a silence. If it writes later records, it has been waiting until then.
        std::map<std::uint32_t, sim::EventId> last_acknowledged;  // The send, by partition.
        for (const state::Send& send : sends) {
            if (clients_.back().is_real && send.ok())
                last_acknowledged.insert_or_assign(send.partition, send.invoked);
        }
        const auto latest_end = [&](const state::Send& send) {
            if (!clients_.back().is_real || send.ok()) return sim::Instant::never();
            const sim::EventId* later = sim::lookup(last_acknowledged, send.partition);
            return times.of(later && send.invoked < *later ? *later
                                                           : ledger_.sends().last_failure_of(send));
        };
        for (const state::Send& send : sends) {
            if (!send.invoked_at_all()) continue;
            std::uint32_t partition =
                send.partition != state::kNoNumber
                    ? send.partition
                    : sim::value_or(of_key, {send.topic, send.key}, state::kNoNumber);
            // A wait continues if the topic is created again.
            while (partition != state::kNoNumber &&
                   ledger_.logs().at(partition).before != state::kNoNumber)
                partition = ledger_.logs().at(partition).before;
            auto& [waits, last] =
                streams.try_emplace({send.incarnation, send.topic, partition}, start).first->second;
            add_send(waits.all, send, std::exchange(last, send), name, *this, latest_end(send));
            if (!clients_.back().is_real) add_pending_send(waits.unanswered, send, name, *this);
        }
        // Sends without a known partition are sorted last. They are measured together with all
        // other sends to the same topic.
        std::map<std::pair<std::uint32_t, std::uint32_t>, PartitionWaits> of_topics;
        for (auto& [key, stream] : streams) {
            const auto [incarnation, topic, partition] = key;
            if (setup)
                add_initialisations(stream.first.all, *setup, times.of(stream.second.invoked));
            PartitionWaits& sum = of_topics.try_emplace({incarnation, topic}, none_).first->second;
            sum.all.add(stream.first.all);
            sum.unanswered.add(stream.first.unanswered);
            add_all(partition == state::kNoNumber ? sum : stream.first, ledger_.word(topic),
                    partition);
        }
        if (clients_.back().is_real) find_silences(producer);
    }

    /// Adds the calls of initTransactions() that a fault may have held up, in the incarnation that
    /// ran at the time `alive`. The application cannot start a send during such a call.
    void add_initialisations(ClientWaits& waits, const ProducerSetup& producer,
                             sim::Instant alive) const {
        if (producer.is_real || producer.transactional_id.empty() ||
            run.setup().consumer(producer.name))
            return;
        for (TimeSpan each : times.without_id(producer.name)) {
            if (each.to > run.now()) each.to = session_end_;
            if (each.length() > kNoticedWait && faults.period_of(each.to) != FaultPeriod::kBefore &&
                times.death_of(producer.name, each.from + kNoticedWait) ==
                    times.death_of(producer.name, alive))
                waits.add_wait(
                    {each.from, each.to + kHandover});  // The next sends continue the wait.
        }
    }

    /// Finds the periods from a fault to the next send of a real producer to one of its partitions.
    /// A real producer that cannot write often sends no request, so it may have been waiting.
    void find_silences(std::uint32_t producer) {
        sim::Duration shortest = kNoticedWait;
        for (const ServiceLimit& each : run.setup().limits) {
            if (each.unit == ServiceLimit::Unit::kNanoseconds)
                shortest = std::min(shortest, sim::Duration::nanoseconds(each.most));
        }
        std::map<std::uint32_t, sim::Instant> acknowledged;  // The last time, by partition.
        for (const state::Send& send : ledger_.sends().of(producer)) {
            if (send.partition == state::kNoNumber) continue;
            sim::Instant& last =
                acknowledged.try_emplace(send.partition, sim::Instant::origin()).first->second;
            if (!send.ok()) continue;
            const TimeSpan gap{last, times.of(send.ended)};
            last = std::max(last, gap.to);
            if (gap.length() <= shortest) continue;
            const sim::Instant created =
                times.of(send.invoked) -
                sim::Duration::milliseconds(times.buffered_ms(send.invoked));
            add_silence({std::min(faults.first_active(gap), std::max(created, gap.from)),
                         start_of_send(send, *this)},
                        ledger_.partition_name(send.partition), gap.to);
        }
        std::set<std::string_view> topics;
        for (const auto& [partition, last] : acknowledged) {
            const std::string& name = ledger_.partition_name(partition);
            topics.insert(topic_of(name));
            add_silence({faults.first_active({last, session_end_}), session_end_}, name, {});
        }
        // An outage may be the reason why a partition never got a record.
        for (const auto& [outage, name, listed_above] : outage_times_) {
            if (outage.subject == name && topics.contains(topic_of(name)) &&
                !acknowledged.contains(ledger_.find_partition(name)))
                add_silence({outage.longest.from, std::min(outage.longest.to, session_end_)}, name,
                            {});
        }
    }

    /// `resumed` is the time of the next acknowledgement.
    void add_silence(TimeSpan span, const std::string& partition,
                     std::optional<sim::Instant> resumed) {
        if (span.from >= span.to) return;
        Wait& wait = add(span, topic_of(partition), state::kNoNumber);
        wait.partition = partition;
        wait.reason = WaitReason::kSilence;
        wait.resumes = resumed.has_value();
        wait.at_most = resumed.value_or(span.to) - span.from;
    }

    void find_reads(const ReaderHistory& reader) {
        const bool is_group = reader.kind != ReaderKind::kConsumer;
        clients_.push_back({is_group ? "group " + reader.name : reader.name,
                            is_group ? reader.name : "", reader.processes, Activity::kRead,
                            reader.is_real, reader.reads_committed, reader.busy_for});
        std::map<std::uint32_t, std::vector<const state::ReadSpan*>> partitions;
        for (const std::string& topic : reader.topics) {
            for (const std::string& name : run.setup().partitions_of(topic)) {
                if (is_group || reader.is_real) partitions[ledger_.find_partition(name)];
            }
        }
        partitions.erase(state::kNoNumber);
        for (const state::ReadSpan* span : reader.spans)
            partitions[span->partition].push_back(span);
        if (!losses_) losses_ = lost_series_by_partition(ledger_);
        // The work on the records of a deleted topic is also progress for its successor.
        std::map<std::string_view, std::vector<sim::Instant>> progress;
        for (const auto& [partition, spans] : partitions) {
            const std::string& name = ledger_.partition_name(partition);
            if (reader.is_real && !is_group && is_changelog_topic(topic_of(name))) continue;
            PartitionWaits waits = waits_of_reader(reader, partition, spans);
            std::ranges::copy(progress[name], std::back_inserter(waits.all.progress));
            add_all(waits, topic_of(name), partition);
            if (reader.is_real) add_late_start(name, spans);
            if (ledger_.find_partition(name) != partition) progress[name] = waits.all.progress;
        }
    }

    /// A real consumer may have tried to start since a fault, although it sent no Fetch request.
    void add_late_start(const std::string& partition,
                        const std::vector<const state::ReadSpan*>& spans) {
        const WaitingClient& client = clients_.back();
        const sim::Instant began = start_of(client, spans);
        const sim::Instant fault =
            faults.first_active({times.start_of(client.processes.front()), began});
        if (fault < began && began - fault > kOrdinaryWait)
            add_silence({fault, began}, partition, began);
    }

    /// Returns the start of a reader, after an ordinary wait for its first assignment.
    sim::Instant start_of(const WaitingClient& client,
                          const std::vector<const state::ReadSpan*>& spans) const {
        sim::Instant began = run.now(), joined = sim::Instant::never();
        for (const std::string& name : client.processes) {
            began = std::min(began, times.start_of(name));
            joined = std::min(joined, run.setup().consumer(name)->first_fetch);
        }
        // A real producer with the same client id may have started long before.
        if (client.is_real && run.setup().producer(client.processes.front())) return joined;
        if (!spans.empty() && spans.front()->concerns_group())
            joined = times.of(spans.front()->assigned);
        return joined <= began + kOrdinaryWait ? joined : began;
    }

    /// Calls visit(offset, send, time) for the records that were due for a simulated reader when
    /// its position was set beyond them.
    void for_each_passed(const ReaderHistory& reader, std::uint32_t partition, auto visit) const {
        const ReaderHistory::Path* path = sim::lookup(reader.paths, partition);
        if (!path || reader.is_real || partition >= ledger_.record_index().partitions() ||
            run.may_compact(ledger_.partition_name(partition)))
            return;
        std::int64_t passed = path->is_initial ? path->positions.front().offset : 0;
        for (const ReaderHistory::Position& next : path->positions) {
            if (next.offset <= passed) continue;
            const auto visit_if_due = [&](std::int64_t offset, const state::OffsetRow& row) {
                if (row.send.known() &&
                    (reader.from_earliest || ledger_.sends().at(row.send).invoked > reader.started))
                    visit(offset, row.send, next.at);
            };
            ledger_.record_index().offsets(partition).for_each_in(passed, next.offset,
                                                                  visit_if_due);
            passed = next.offset;
        }
    }

    PartitionWaits waits_of_reader(const ReaderHistory& reader, std::uint32_t partition,
                                   const std::vector<const state::ReadSpan*>& spans) {
        const WaitingClient& client = clients_.back();
        const sim::Instant began = start_of(client, spans);
        PartitionWaits found = none_;
        const auto add_wait = [&](state::SendRef send, sim::Instant until) {
            const std::optional<sim::Instant> due = due_at(send, client, *this);
            if (due && std::max(*due, began) < until)
                found.all.add_wait({std::max(*due, began), until});
        };
        state::OffsetMap<state::SendRef> given;
        std::int64_t position = 0;
        for (const state::ReadSpan* span : spans) {
            for (const state::Delivery& each : span->deliveries) {
                const sim::Instant delivered = times.of(each.event);
                found.all.add_progress(delivered);
                if (given.get(each.offset) != each.send) add_wait(each.send, delivered);
                given.set(each.offset, each.send);
                position = std::max(position, each.offset + 1);
            }
            for (const auto& each : span->turns) position = std::max(position, each.position);
            for (const auto& each : span->processed) found.all.add_progress(times.of(each.event));
            for (const auto& each : span->transformed) found.all.add_progress(times.of(each.event));
        }
        if (partition < ledger_.record_index().partitions()) {
            ledger_.record_index().offsets(partition).for_each_in(
                position, INT64_MAX, [&](auto, const state::OffsetRow& row) {
                    using enum state::OffsetFate;
                    if (row.fate == kRead || row.fate == kNotCommitted || row.fate == kUnread)
                        add_wait(row.send, client.is_real ? session_end_ : run.now());
                });
        }
        found.unanswered.add(found.all);
        // A reader also waits for the records that it skips in the end.
        for_each_passed(reader, partition,
                        [&](std::int64_t offset, state::SendRef send, sim::Instant at) {
                            if (!given.find(offset)) add_wait(send, at);
                        });
        // A reader waits for a lost record until the next lost record is due.
        for (const LostSeries& series : (*losses_)[partition]) {
            state::SendRef missed;
            for (const state::SendRef each : series) {
                const std::optional<sim::Instant> due = due_at(each, client, *this);
                if (!due) continue;
                add_wait(missed, *due);
                const auto copies = ledger_.record_index().locations_of(each);
                const bool was_read = std::ranges::any_of(
                    copies, [](const auto& copy) { return copy.delivered != state::kNoEvent; });
                missed = was_read ? state::SendRef() : each;
            }
        }
        return found;
    }

    const std::vector<OutageTime>& outage_times_;
    std::deque<WaitingClient>& clients_;
    const state::Ledger& ledger_ = run.ledger();
    /// Short waits matter only for limits.
    const PartitionWaits none_{{run.setup().limits.empty() ? kNoticedWait : sim::Duration::zero()}};
    /// Real clients have ended when the cluster starts to heal.
    const sim::Instant session_end_ = run.healing().began ? run.healing().began_at : run.now();
    std::optional<std::map<std::uint32_t, std::vector<LostSeries>>> losses_;
    std::vector<Wait> found_;
};

}  // namespace

TimeAccount::TimeAccount(const OutageEvidence& evidence, const std::vector<ClientError>& errors)
    : evidence_(evidence),
      outage_times_(find_outage_times(evidence)),
      waits_(WaitSearch(evidence, outage_times_, clients_).search()) {
    explain_waits(waits_, evidence_, outage_times_, errors);
}

bool TimeAccount::is_reported(const Wait& wait) const {
    using enum WaitReason;
    if (wait.length() <= kNoticedWait || wait.reason == kProcessing ||
        wait.reason == kOtherPartitions)
        return false;
    if (is_uncertain(wait))
        return wait.blocked.length() > (wait.resumes ? kNoticedWait : kOrdinaryFailover);
    // Without a fault, a real reader that pauses has only a lag.
    if (wait.of->is_real && wait.activity == Activity::kRead)
        return evidence_.faults.first_active({wait.span.from - kOrdinaryWait, wait.span.to}) !=
               sim::Instant::never();
    return wait.reason != kUnknown || wait.length() > kOrdinaryWait ||
           evidence_.faults.period_of(wait.span.to) != FaultPeriod::kBefore;
}

std::optional<ClientOutage> TimeAccount::longest_reported(Activity activity) const {
    std::optional<ClientOutage> longest;
    for (const Wait& each : waits_) {
        if (each.activity != activity || !is_reported(each)) continue;
        const TimeSpan span = is_uncertain(each) ? each.blocked : each.span;
        if (!longest || span.length() > longest->length()) longest.emplace(each).span = span;
    }
    return longest;
}

std::vector<ClientOutage> TimeAccount::longest_of_each_client() const {
    constexpr std::int64_t kMaxWaitsOfClient = 100;
    std::vector<ClientOutage> all(waits_.begin(), waits_.end());
    sim::stable_sort(all, std::greater(), &ClientOutage::length);
    std::map<std::string, std::int64_t> counts;
    std::erase_if(all, [&](const ClientOutage& each) {
        return each.length() <= kNoticedWait || ++counts[each.client] > kMaxWaitsOfClient;
    });
    return all;
}

}  // namespace assize::checkers
