#include "checkers/explain/impact/client_outages.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "checkers/core/witness.h"
#include "checkers/state/offset_map.h"

namespace assize::checkers {

namespace {

/// The waits and the progress of one client on one partition.
struct ClientWaits {
    explicit ClientWaits(Waits counted)
        : ignores(counted == Waits::kAll ? sim::Duration::zero() : kNoticedWait) {}

    sim::Duration ignores;  // Stalls up to this length are ignored.
    std::vector<TimeSpan> waits = {};
    std::vector<sim::Instant> progress = {};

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

/// A client whose waits are measured: a producer, a consumer without a group, or a whole group.
struct WaitingClient {
    std::string name;     // The client's name, as used in ClientOutage.
    std::string subject;  // The client's subject, as used in Outage.
    std::vector<std::string> processes = {};
    bool reads_committed = false;
    /// The time that the application needs to process the records of one poll().
    sim::Duration busy_for = sim::Duration::zero();
    bool is_real = false;
    bool is_reader = false;
};

/// Keeps the longest stall that counts as an outage.
class LongestStall : OutageEvidence {
public:
    LongestStall(const OutageEvidence& evidence, const std::vector<OutageTime>& outage_times,
                 Waits counted)
        : OutageEvidence(evidence), outage_times_(outage_times), counted_(counted) {}

    /// Updates `longest` if `waits` contains a longer outage. `partition` is an empty string if the
    /// client has not chosen a partition.
    void offer(const WaitingClient& client, std::string_view topic, std::string_view partition,
               ClientWaits& waits) {
        for (const TimeSpan span : waits.stalls()) {
            if (longest && span.length() <= longest->length()) continue;
            ClientOutage outage{span, client.name, std::string(topic),
                                std::string(partition.empty() ? topic : partition), ""};
            outage.resumes = !waits.progress.empty() && waits.progress.back() >= span.to;
            if (ended) {
                if (!outage.resumes) continue;
                ended->push_back({std::move(outage), client.processes, client.is_reader,
                                  client.reads_committed, client.subject});
                continue;
            }
            explain(outage, client);
            add_obstacles(outage, client);
            if (outage.cause.empty() && counted_ == Waits::kNoticed) continue;
            // If the client only waited for its own application, report an outage of length zero.
            // This shows that the client was measured.
            if (outage.cause.empty() && span.length() <= client.busy_for)
                outage.span.to = span.from;
            if (!longest || outage.length() > longest->length()) longest = std::move(outage);
        }
    }

    std::optional<ClientOutage> longest;
    /// If this list is set, offer() adds all stalls that ended to it, and leaves `longest` empty.
    std::optional<std::vector<Stall>> ended;

private:
    static bool holds_up(const OutageTime& time, const WaitingClient& client,
                         const ClientOutage& wait) {
        const bool is_there = time.partition.empty() || time.partition == wait.partition ||
                              topic_of(time.partition) == wait.partition;
        switch (time.outage.kind) {
            case OutageKind::kNoController: return false;
            case OutageKind::kNoLeader:
            case OutageKind::kBelowMinIsr:
            case OutageKind::kStalledIsr: return is_there;
            case OutageKind::kOpenTransaction: return is_there && client.reads_committed;
            default: return is_there && time.outage.subject == client.subject;
        }
    }

    /// Returns the partition's leader at the start of the wait. If the client had not chosen a
    /// partition, returns the leaders of all partitions of the topic.
    std::vector<std::int32_t> leaders_of(const ClientOutage& wait) const {
        std::vector<std::int32_t> leaders;
        for (const std::string& name : wait.partition == wait.topic
                                           ? run.setup().partitions_of(wait.topic)
                                           : std::vector{wait.partition}) {
            if (const Outages::Partition* partition = outages.find(name))
                leaders.push_back(partition->state_at(wait.span.from).leader);
        }
        return leaders;
    }

    /// Returns why the client could not connect or was rejected, or an empty string if no reason is
    /// known.
    std::string why_shut_out(const ClientOutage& wait, const WaitingClient& client) const {
        for (const std::string& name : client.processes) {
            for (const std::int32_t leader : leaders_of(wait)) {
                if (const WrongAddress* wrong = run.setup().wrong_address(name, leader))
                    return client.name + " could not connect to " + wrong->broker_in_words();
            }
            if (const auto* rejection = times.rejection_of(name, wait.topic, wait.span))
                return rejection->text;
        }
        return "";
    }

    /// Explains a wait that a client spent mostly on one request to an unresponsive leader. The
    /// request must have timed out after `since`. Returns an empty string for any other wait.
    std::string request_timeout_of(const std::string& process, const ClientOutage& wait,
                                   sim::Instant since) const {
        const ProducerSetup* producer = run.setup().producer(wait.client);
        const std::string of_consumer =
            run.setup().value_of(KeyOwner::kConsumer, process, "request.timeout.ms");
        const sim::Duration timeout =
            producer ? producer->request_timeout
                     : sim::Duration::milliseconds(std::atoll(of_consumer.c_str()));
        for (const std::int32_t leader : leaders_of(wait)) {
            const std::string name = run.setup().node_name(leader);
            const auto at = times.last_timeout(process, name, {since, wait.span.to});
            if (!at || std::min(*at - wait.span.from, timeout) * 2 < wait.length()) continue;
            return fmt::format(
                "{} waited for a response from {} until request.timeout.ms={} had passed", process,
                name, sim::whole_ms(timeout));
        }
        return "";
    }

    void explain(ClientOutage& wait, const WaitingClient& client) const {
        const bool follows_fault = faults.period_of(wait.span.to) != FaultPeriod::kBefore;
        const Outage* most = nullptr;
        sim::Duration shared = wait.length() / 4;
        for (const OutageTime& time : outage_times_) {
            const sim::Duration its = overlap(time.outage.longest, wait.span);
            if (its <= shared || !holds_up(time, client, wait)) continue;
            // An outage that is too short to be listed in the report can still explain a wait that
            // follows a fault. For any other wait, accept such a short outage only if it is a
            // rebalance or a dead member.
            const bool is_rebalance = time.outage.kind == OutageKind::kRebalance ||
                                      time.outage.kind == OutageKind::kDeadMember;
            if (!follows_fault && !time.is_listed() &&
                !(is_rebalance && wait.length() > client.busy_for))
                continue;
            most = &time.outage;
            shared = its;
        }
        const bool was_absent = std::ranges::all_of(client.processes, [&](const std::string& name) {
            return times.was_mostly_absent(name, wait.span);
        });
        if (!was_absent) wait.cause = why_shut_out(wait, client);
        if (!wait.cause.empty()) return;
        if (most && (!was_absent || most->kind == OutageKind::kDeadMember)) {
            wait.kind = most->kind;
            const bool is_partial = shared * 4 < wait.length() * 3;
            wait.cause = fmt::format("{}{}, because {}", most->what,
                                     is_partial ? " for a part of that time" : "", most->cause);
            const std::string timeout =
                request_timeout_of(wait.client, wait, most->longest.to + kNoticedWait);
            wait.request_timed_out = !timeout.empty() && !client.is_reader;
            if (wait.request_timed_out) wait.cause += "; " + timeout;
        } else if (was_absent) {
            wait.cause = times.absence_of(client.processes.front(), wait.span)->text;
        } else if (const TimeSpan absence = last_absence(wait, outages);
                   overlap(absence, wait.span) * 2 >= wait.length()) {
            const bool is_deleted = absence.from != sim::Instant::origin();
            wait.cause = fmt::format("{}{} {}", wait.partition == wait.topic ? "topic " : "",
                                     wait.partition, is_deleted ? "was deleted" : "did not exist");
        } else if (follows_fault && wait.length() > client.busy_for) {
            std::string timeout;
            for (const std::string& name : client.processes) {
                if (timeout.empty()) timeout = request_timeout_of(name, wait, wait.span.from);
            }
            wait.request_timed_out = !timeout.empty();
            wait.cause = timeout.empty() ? std::string(kWaitWithoutState) + faults.during(wait.span)
                                         : timeout + "," + faults.during(wait.span);
        }
    }

    /// Adds the obstacles that lasted for a good part of the wait. An obstacle of the client itself
    /// replaces a cause that names no state of the cluster.
    void add_obstacles(ClientOutage& wait, const WaitingClient& client) const {
        std::set<ObstacleKind> told;
        for (const Obstacle& each : obstacles_) {
            const bool is_own = sim::contains(client.processes, each.process);
            if (!is_own && (wait.cause.empty() || !run.setup().is_node(each.process))) continue;
            if (overlap(each.span, wait.span) * 3 < wait.length()) continue;
            // The reason why a node exited is already a part of the text about its absence.
            if (each.kind == ObstacleKind::kWrongId &&
                wait.cause.find(each.process + " was down (its") != wait.cause.npos)
                continue;
            if (!told.insert(each.kind).second) continue;
            const bool is_first = told.size() == 1;
            if (is_own && is_first && (!wait.kind || each.kind == ObstacleKind::kPoisonRecord)) {
                wait.kind.reset();
                wait.request_timed_out = false;
                wait.cause = each.cause;
            } else {
                wait.cause += (is_first ? ". In addition, " : ". ") + each.cause;
            }
        }
    }

    const std::vector<Obstacle> obstacles_ = run.obstacles().all(run.now());
    const std::vector<OutageTime>& outage_times_;
    const Waits counted_;
};

/// Returns the time at which a call ended, or the time at which its producer died if that was
/// earlier.
sim::Instant end_of_wait(const OutageEvidence& evidence, const std::string& producer,
                         sim::EventId began, sim::EventId ended) {
    const RunTimes& times = evidence.times;
    return std::min(times.of(ended), times.death_of(producer, times.of(began)));
}

void add_send(ClientWaits& waits, const state::Send& send, const state::Send& before,
              const std::string& producer, const OutageEvidence& evidence) {
    const RunTimes& times = evidence.times;
    const sim::Instant ended = end_of_wait(evidence, producer, send.invoked, send.ended);
    TimeSpan wait{times.of(send.invoked), ended};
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
    waits.add_wait({times.of(transaction.end_began),
                    end_of_wait(evidence, producer, transaction.end_began, transaction.ended)});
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
    if (!transaction.is_told(state::Transaction::End::kCommit)) return std::nullopt;
    return evidence.times.of(transaction.ended);
}

/// Returns, for each partition, the periods in which a producer wrote in vain. All records that
/// were acknowledged to the producer in such a period were lost later.
std::map<std::uint32_t, std::vector<TimeSpan>> times_of_lost_records(
    const OutageEvidence& evidence) {
    const state::Ledger& ledger = evidence.run.ledger();
    std::map<std::uint32_t, std::vector<TimeSpan>> found;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        std::map<std::uint32_t, sim::Instant> first_lost;
        std::uint32_t number = 0;
        for (const state::Send& send : ledger.sends().of(producer)) {
            const state::SendRef ref{producer, number++};
            if (!send.ok()) continue;
            if (!ledger.record_index().is_lost(ref)) {
                first_lost.erase(send.partition);
                continue;
            }
            const sim::Instant acknowledged = evidence.times.of(send.ended);
            const auto first = first_lost.emplace(send.partition, acknowledged).first;
            found[send.partition].push_back({first->second, acknowledged});
        }
    }
    return found;
}

ClientWaits waits_of_reader(const WaitingClient& client, std::uint32_t partition,
                            const std::vector<const state::ReadSpan*>& read_spans,
                            const std::vector<TimeSpan>& losses, const OutageEvidence& evidence,
                            Waits counted) {
    const RunTimes& times = evidence.times;
    sim::Instant began = evidence.run.now();
    for (const std::string& name : client.processes) began = std::min(began, times.start_of(name));
    if (!read_spans.empty() && read_spans.front()->is_of_group()) {
        const sim::Instant joined = times.of(read_spans.front()->assigned);
        if (joined - began <= kOrdinaryWait) began = joined;
    }
    // Stop measuring a real consumer when the cluster starts to heal at the end of the run. We see
    // such a consumer only through its fetches, and it no longer fetches at that point.
    const Healing& healing = evidence.run.healing();
    const sim::Instant ended =
        client.is_real && healing.began ? healing.began_at : evidence.run.now();
    ClientWaits found(counted);
    const auto add = [&](state::SendRef send, sim::Instant until) {
        const std::optional<sim::Instant> due = due_at(send, client, evidence);
        if (due && *due < until) found.add_wait({std::max(*due, began), until});
    };
    state::OffsetMap<state::SendRef> given;
    std::int64_t position = 0;
    for (const state::ReadSpan* span : read_spans) {
        for (const state::Delivery& each : span->deliveries) {
            const sim::Instant delivered = times.of(each.event);
            found.add_progress(delivered);
            if (given.get(each.offset) != each.send) add(each.send, delivered);
            given.set(each.offset, each.send);
            position = std::max(position, each.offset + 1);
        }
        for (const auto& each : span->turns) position = std::max(position, each.position);
        for (const auto& each : span->processed) found.add_progress(times.of(each.event));
        for (const auto& each : span->transformed) found.add_progress(times.of(each.event));
    }
    const state::RecordIndex& index = evidence.run.ledger().record_index();
    if (partition >= index.partitions()) return found;
    for (const TimeSpan loss : losses) {
        const sim::Instant from = std::max(began, loss.from);
        if (from < loss.to) found.add_wait({from, loss.to});
    }
    index.offsets(partition).for_each_in(
        position, INT64_MAX, [&](auto, const state::OffsetRow& row) {
            using enum state::OffsetFate;
            const bool is_in_log = row.fate == kRead || row.fate == kNotCommitted ||
                                   (row.fate == kUnread && counted == Waits::kAll);
            if (is_in_log) add(row.send, ended);
        });
    return found;
}

void offer_writes(LongestStall& stall, const OutageEvidence& evidence, Waits counted) {
    const state::Ledger& ledger = evidence.run.ledger();
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        const std::string& name = ledger.sends().producer_name(producer);
        // The waits and the last send, by incarnation, topic and partition.
        std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>,
                 std::pair<ClientWaits, state::Send>>
            streams;
        // A send that expired before it was sent has no partition. Use the partition of other sends
        // with the same key.
        std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t> of_key;
        for (const state::Send& send : ledger.sends().of(producer)) {
            if (send.key == state::kNoNumber || send.partition == state::kNoNumber) continue;
            of_key[{send.topic, send.key}] = send.partition;
        }
        for (const state::Send& send : ledger.sends().of(producer)) {
            if (!send.invoked_at_all()) continue;
            std::uint32_t partition = send.partition;
            if (partition == state::kNoNumber && of_key.contains({send.topic, send.key})) {
                partition = of_key.at({send.topic, send.key});
            }
            auto& [waits, last] = streams
                                      .try_emplace({send.incarnation, send.topic, partition},
                                                   ClientWaits(counted), state::Send())
                                      .first->second;
            if (stall.ended) {
                add_pending_send(waits, send, name, evidence);
            } else {
                add_send(waits, send, std::exchange(last, send), name, evidence);
            }
        }
        // Sends without a known partition are sorted last. They are measured together with all
        // other sends to the same topic.
        std::map<std::uint32_t, ClientWaits> of_topics;
        for (auto& [key, stream] : streams) {
            const auto [incarnation, topic, partition] = key;
            ClientWaits& all = of_topics.try_emplace(topic, counted).first->second;
            std::ranges::copy(stream.first.waits, std::back_inserter(all.waits));
            std::ranges::copy(stream.first.progress, std::back_inserter(all.progress));
            const bool is_placed = partition != state::kNoNumber;

            stall.offer({name, name, {name}}, ledger.word(topic),
                        is_placed ? std::string_view(ledger.partition_name(partition)) : "",
                        is_placed ? stream.first : all);
        }
    }
}

void offer_reads(LongestStall& stall, const OutageEvidence& evidence, Waits counted) {
    const RunConfig& setup = evidence.run.setup();
    const state::Ledger& ledger = evidence.run.ledger();
    // The group events of real consumers are not visible. A partition that moved to another member
    // would therefore look like a partition whose consumer is waiting.
    if (setup.has_real_clients && counted == Waits::kNoticed) return;
    struct WaitingReader {
        WaitingClient client;
        std::map<std::uint32_t, std::vector<const state::ReadSpan*>> partitions = {};
    };
    std::map<std::string, WaitingReader> readers;
    std::map<std::string_view, WaitingReader*> of_process;
    for (const ConsumerSetup& each : setup.consumers) {
        if (each.name == setup.reader || each.name == kCommittedReader) continue;
        const std::string name = each.is_real      ? "the real consumers"
                                 : each.membership ? "group " + each.membership->group
                                                   : each.name;
        WaitingReader& reader = *(of_process[each.name] = &readers[name]);
        reader.client.name = name;
        reader.client.is_reader = true;
        reader.client.processes.push_back(each.name);
        reader.client.reads_committed |= each.reads_committed;
        reader.client.is_real = each.is_real;
        if (!each.membership) continue;
        reader.client.subject = each.membership->group;
        reader.client.busy_for =
            std::max(reader.client.busy_for, each.membership->longest_processing);
        for (const std::string& topic : each.topics) {
            for (const std::string& partition : setup.partitions_of(topic)) {
                reader.partitions[ledger.find_partition(partition)];
            }
        }
    }
    for (const state::ReadSpan& span : ledger.read_spans().all()) {
        const auto found = of_process.find(ledger.read_spans().reader_name(span.reader));
        if (found == of_process.end()) continue;
        // Ignore the reads that a group member makes outside its group. A pipeline worker makes
        // such a read of its own output, once, to restore its state.
        const bool is_input = span.is_of_group() || found->second->client.subject.empty();
        if (is_input) found->second->partitions[span.partition].push_back(&span);
    }
    std::map<std::uint32_t, std::vector<TimeSpan>> losses;
    if (counted == Waits::kAll) losses = times_of_lost_records(evidence);
    for (const auto& [name, reader] : readers) {
        for (const auto& [partition, read_spans] : reader.partitions) {
            if (partition == state::kNoNumber) continue;
            const std::string& label = ledger.partition_name(partition);
            ClientWaits waits = waits_of_reader(reader.client, partition, read_spans,
                                                losses[partition], evidence, counted);
            stall.offer(reader.client, topic_of(label), label, waits);
        }
    }
}

}  // namespace

std::optional<ClientOutage> longest_write_outage(const OutageEvidence& evidence,
                                                 const std::vector<OutageTime>& times,
                                                 Waits counted) {
    LongestStall stall(evidence, times, counted);
    offer_writes(stall, evidence, counted);
    return stall.longest;
}

std::optional<ClientOutage> longest_read_outage(const OutageEvidence& evidence,
                                                const std::vector<OutageTime>& times,
                                                Waits counted) {
    LongestStall stall(evidence, times, counted);
    offer_reads(stall, evidence, counted);
    return stall.longest;
}

TimeSpan last_absence(const ClientOutage& wait, const Outages& outages) {
    return outages.last_absence(wait.partition + (wait.partition == wait.topic ? "-0" : ""),
                                wait.span.to);
}

std::vector<Stall> find_ended_stalls(const OutageEvidence& evidence) {
    const std::vector<OutageTime> no_causes;
    LongestStall stall(evidence, no_causes, Waits::kNoticed);
    stall.ended.emplace();
    offer_writes(stall, evidence, Waits::kNoticed);
    offer_reads(stall, evidence, Waits::kNoticed);
    return std::move(*stall.ended);
}

}  // namespace assize::checkers
