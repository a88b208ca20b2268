#include "checkers/properties/liveness/sends_end.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/properties/loss_witness.h"
#include "checkers/properties/rejections.h"
#include "checkers/properties/unchecked_records.h"

namespace assize::checkers {

namespace {

constexpr sim::Duration kGrace = sim::Duration::seconds(1);
/// The error for sends whose producer has crashed. The producer itself never returns this error.
constexpr std::string_view kProducerDied = "CLIENT_CRASHED";
/// A placeholder for the partition of a stuck send that was never assigned to a partition.
constexpr const char* kEachPartition = "each partition";

/// Returns true if a partition has been writable since before the event. The cluster counts as
/// recovered even if a partition has too few replicas for acks=all.
bool was_writable_at(sim::EventId event, const std::string& partition, const RunState& run) {
    // If the topic was recreated, the batch may be waiting for a partition of the old topic.
    if (run.partition_history().with_label(partition).size() > 1) return false;
    // After a loss of records, the producer may give a batch new sequence numbers, and the leader
    // can reject the batch until it expires.
    // Source: TransactionManager.canRetry.
    const auto concerns_it = [&](const Loss& loss) { return loss.is_in(partition); };
    if (std::ranges::any_of(run.losses().losses(), concerns_it)) return false;
    const LossOracle::PartitionState* state = run.losses().in_force(partition);
    // A new cluster does not have the partitions of the cluster that it has replaced.
    const auto& replacements = run.obstacles().cluster_replacements;
    if (!state || (!replacements.empty() && state->decided_at < replacements.back())) return false;
    return state->leader && std::ssize(state->isr) >= state->min_isr && state->decided_at < event;
}

sim::Duration time_to_resume(const ProducerSetup& producer) {
    return std::max(producer.request_timeout * 2, SendsEnd::kTimeToResume);
}

}  // namespace

bool SendsEnd::is_from_real_producer(const sim::Event& event) const {
    if (!event.emitter) return false;
    const ProducerSetup* known = setup_.producer(trace_.name(event.emitter->process));
    return known && known->is_real;
}

sim::Duration SendsEnd::bound_of(const std::string& producer) const {
    const ProducerSetup* setup = setup_.producer(producer);
    const ProducerSetup by_default{.name = producer};
    const ProducerSetup& known = setup ? *setup : by_default;
    return known.max_block + known.delivery_timeout + kGrace;
}

sim::Duration SendsEnd::paused(const std::string& producer) const {
    const ProcessHistory::Process& process = processes_.find(producer);
    const sim::Duration under_way =
        process.paused ? clock_.now() - process.paused_since : sim::Duration::zero();
    return process.paused_for + under_way +
           sim::value_or(stalls_, producer, Stalls()).until(clock_.now());
}

void SendsEnd::note_stall(const auto& fault, std::int32_t change, sim::Instant at) {
    if (fault.action != "stall_thread") return;
    Stalls& stalls = stalls_[fault.targets];
    stalls = {stalls.active + change, at, stalls.until(at)};
}

sim::Duration SendsEnd::took(const std::string& producer, const Send& send) const {
    return clock_.now() - send.invoked - (paused(producer) - send.paused_before);
}

void SendsEnd::on_event(const Events& event) {
    if (const auto* healed = event.as<model::HealingEnded>()) {
        if (healed->whole) recovered_at_ = event.at;
        return;
    }
    if (const auto* fault = event.as<model::FaultBegan>()) return note_stall(*fault, 1, event.at);
    if (const auto* fault = event.as<model::FaultEnded>()) return note_stall(*fault, -1, event.at);
    if (const auto* failed = event.as<model::ProducerBatchFailed>())
        return note_partition(*failed, event);
    const auto* invoked = event.as<model::SendInvoked>();
    const auto* ended = event.as<model::SendEnded>();
    if (!invoked && !ended) return note_start(event);
    if (!event.emitter || (ended && open_.empty())) return;
    const std::string producer(trace_.name(event.emitter->process));
    if (invoked) {
        if (is_from_real_producer(event)) return;
        open_.insert_or_assign(Key(producer, invoked->send),
                               Send{.invoked_at = event.id,
                                    .invoked = event.at,
                                    .paused_before = paused(producer),
                                    .value = std::string(invoked->value)});
        return;
    }
    const auto open = open_.find({producer, ended->send});
    if (open == open_.end()) return;
    ended_ += 1;
    const sim::Duration took_in_all = took(producer, open->second);
    if (took_in_all > bound_of(producer) && ended->error != kProducerDied) {
        late_.push_back({open->second, producer, ended->send, event.id, took_in_all});
        raise(Property::kSendsEnd, violation_of(late_.back()));
    } else if (recovered_at_) {
        check_progress(*ended, {open->second, producer, ended->send, event.id, took_in_all});
    }
    open_.erase(open);
}

/// Stores the partition of a failed batch in each send of that batch. We cannot use the Ledger for
/// this, because it knows a send's partition only if the application chose the partition or the
/// batch was sent.
void SendsEnd::note_partition(const model::ProducerBatchFailed& payload, const sim::Event& event) {
    for (const sim::Subject& subject : event.about.subjects) {
        if (subject.kind != "send") continue;
        const std::string producer(trace_.name(subject.name));
        const auto last = open_.lower_bound(Key(producer, subject.end));
        for (auto each = open_.lower_bound(Key(producer, subject.begin)); each != last; ++each)
            each->second.failed_in = payload.partition;
    }
}

void SendsEnd::check_progress(const model::SendEnded& event, Late send) {
    const ProducerSetup* setup = setup_.producer(send.producer);
    if (!setup || !setup->transactional_id.empty()) return;
    if (event.outcome == model::SendOutcome::kOk) {
        progress_.insert_or_assign({send.producer, std::string(event.partition)}, clock_.now());
        return;
    }
    // A failed send does not report its partition, so we use the producer's latest progress in any
    // partition.
    sim::Instant progress = *recovered_at_;
    for (const auto& [key, at] : progress_) {
        if (key.first == send.producer) progress = std::max(progress, at);
    }
    const sim::Duration longest_wait = time_to_resume(*setup);
    const bool has_timed_out = send.took + kGrace >= setup->delivery_timeout;
    if (has_timed_out && std::min(send.took, clock_.now() - progress) >= longest_wait) {
        stuck_.push_back(std::move(send));
    }
}

void SendsEnd::note_start(const Events& event) {
    if (const auto* changed = event.as<model::TransactionStateChanged>()) {
        if (changed->to == "Ongoing" || changed->to.starts_with("Prepare")) {
            in_transaction_.emplace(changed->transactional_id);
        } else {
            in_transaction_.erase(std::string(changed->transactional_id));
        }
    } else if (event.emitter) {
        const std::string producer(trace_.name(event.emitter->process));
        const auto* call = event.as<model::CallFailed>();
        const auto* failed = event.as<model::ProducerFailed>();
        if (failed && failed->fatal) started_.erase(producer);
        if (event.as<model::ProducerIdObtained>()) started_.insert_or_assign(producer, event.at);
        if (!call) starting_.erase(producer);
        if (call && call->call == "initTransactions")
            starting_.insert_or_assign(producer, event.id);
    }
}

std::optional<sim::Duration> SendsEnd::time_to_start(const ProducerSetup& producer,
                                                     sim::EventId since,
                                                     const RunState& run) const {
    const ProcessHistory::Process& process = processes_.find(producer.name);
    const auto is_usable = [&](const std::string& partition) {
        return was_writable_at(since, partition, run) && !damage_at_leader(partition, run) &&
               !setup_.wrong_address(producer.name, *run.losses().in_force(partition)->leader);
    };
    // A transaction that does not end is a matter of liveness.transactions-close.
    if (!recovered_at_ || !process.alive || process.paused ||
        in_transaction_.contains(producer.transactional_id) || run.white_box().metadata_lost() ||
        why_producer_is_rejected(producer, run) ||
        run.access_rejections().why_rejected(producer.name, processes_) ||
        !std::ranges::all_of(run.partitions(), is_usable))
        return std::nullopt;
    return clock_.now() - std::max(*recovered_at_, process.starts.back());
}

bool SendsEnd::is_pending(const RunState& run) const {
    return std::ranges::any_of(setup_.producers, [&](const ProducerSetup& each) {
        const auto& starts = processes_.find(each.name).starts;
        if (each.transactional_id.empty() || each.is_real || starts.empty()) return false;
        const sim::Instant* started = sim::lookup(started_, each.name);
        if (started && *started >= starts.back()) return false;
        // A call that never ends has no event until it times out after max.block.ms.
        const auto waited = time_to_start(each, run.last_event(), run);
        return waited && *waited < std::max(time_to_resume(each), each.max_block) + kGrace;
    });
}

void SendsEnd::add_stuck_starts(const RunState& run, Findings& findings) const {
    for (const auto& entry : starting_) {
        const auto& producer = entry.first;
        const auto& failed_at = entry.second;
        const ProducerSetup* setup = setup_.producer(producer);
        const auto waited = setup ? time_to_start(*setup, failed_at, run) : std::nullopt;
        if (!waited || *waited < time_to_resume(*setup)) continue;
        const auto describe = [producer, failed_at, waited](PropertyVerdict& verdict) {
            verdict.summary = fmt::format(
                "initTransactions of {} still times out long after the cluster has recovered",
                producer);
            verdict.expected = "a producer that writes again after healing";
            verdict.observed = fmt::format("no producer id after {} ms", sim::whole_ms(*waited));
            verdict.witness = {{failed_at, "violated here"}};
        };
        const Scope scope{.client = producer, .transactional_id = setup->transactional_id};
        findings.violations.push_back({Anomaly::kLateSend, scope, failed_at, describe});
    }
}

Violation SendsEnd::violation_of(const Late& late) const {
    return {.anomaly = Anomaly::kLateSend,
            .scope = {.partition =
                          late.stuck_in == kEachPartition ? late.send.failed_in : late.stuck_in,
                      .client = late.producer},
            .at = late.ended_at.value_or(clock_.last_event()),
            .describe = [this, late](PropertyVerdict& verdict) { explain(late, verdict); }};
}

Findings SendsEnd::finish(const RunState& run) {
    for (Late& each : stuck_) {
        // A producer without access learns no leader, so the batches that it has already accepted
        // wait until they expire. Only new sends fail at once.
        // Source: Metadata.handleMetadataResponse.
        const sim::Instant since = each.send.invoked + each.took - kTimeToResume;
        if (run.access_rejections().why_rejected(each.producer, processes_, since)) continue;
        const state::Sends& sends = run.ledger().sends();
        const state::SendRef send = sends.find(each.send.value);
        const std::uint32_t number = send.known() ? sends.at(send).partition : state::kNoNumber;
        const bool is_known = number != state::kNoNumber;
        each.stuck_in = is_known ? run.ledger().partition_name(number) : kEachPartition;
        const auto* failed_in =
            run.losses().in_force(is_known ? each.stuck_in : each.send.failed_in);
        if (const auto* wrong = setup_.wrong_address(
                each.producer, failed_in ? failed_in->leader.value_or(-1) : -1))
            each.unreachable = wrong->broker_in_words();
        const auto is_writable = [&](const std::string& partition) {
            return was_writable_at(*each.ended_at, partition, run);
        };
        if (is_known ? is_writable(each.stuck_in)
                     : std::ranges::all_of(run.partitions(), is_writable))
            late_.push_back(each);
    }
    std::int64_t not_due = 0;
    const Send* first_not_due = nullptr;
    for (const auto& [key, send] : open_) {
        const auto& [producer, number] = key;
        const sim::Duration so_far = took(producer, send);
        if (processes_.find(producer).is_dead()) continue;
        if (so_far > bound_of(producer)) {
            late_.push_back({send, producer, number, std::nullopt, so_far});
        } else {
            not_due += 1;
            if (!first_not_due || send.invoked_at < first_not_due->invoked_at) {
                first_not_due = &send;
            }
        }
    }
    Findings findings{
        .property = Property::kSendsEnd,
        .was_tested = ended_ > 0,
        .exposure = {{"ended", ended_}, {"late", std::ssize(late_)}, {"open", std::ssize(open_)}}};
    std::ranges::sort(late_, {}, [](const Late& late) { return late.send.invoked_at; });
    for (const Late& late : late_) findings.violations.push_back(violation_of(late));
    add_stuck_starts(run, findings);
    if (!first_not_due) return findings;
    const auto describe = [this, first_not_due, &run](PropertyVerdict& verdict) {
        verdict.summary =
            fmt::format("the run ended while the send of {} was in flight", first_not_due->value);
        verdict.expected = "an end of it in time";
        verdict.observed = fmt::format("none by {}", in_ms(clock_.now(), run));
        verdict.witness = {{first_not_due->invoked_at, "the send"}};
    };
    findings.doubts.push_back({Anomaly::kLateSend, {}, state::kNoEvent, describe, not_due});
    return findings;
}

void SendsEnd::explain(const Late& late, PropertyVerdict& verdict) const {
    verdict.summary = fmt::format("the send of {} {}", late.send.value,
                                  late.ended_at ? "ended too late" : "never ended");
    verdict.expected =
        fmt::format("an end of it within {} ms: max.block.ms and delivery.timeout.ms",
                    sim::whole_ms(bound_of(late.producer)));
    verdict.observed = late.ended_at ? fmt::format("an end after {} ms", sim::whole_ms(late.took))
                                     : fmt::format("none after {} ms", sim::whole_ms(late.took));
    if (!late.stuck_in.empty()) {
        const std::string& partition =
            late.stuck_in == kEachPartition ? late.send.failed_in : late.stuck_in;
        verdict.summary =
            late.unreachable.empty()
                ? fmt::format(
                      "the sends of {}{} still time out long after the cluster has recovered",
                      late.producer, partition.empty() ? "" : " to " + partition)
                : fmt::format("{} cannot connect to {}", late.producer, late.unreachable);
        verdict.expected = "a producer that writes again after healing";
    }
    verdict.witness = {{late.send.invoked_at, "the send"},
                       {late.ended_at.value_or(clock_.last_event()), "violated here"}};
    verdict.subjects = {{"send", late.producer, late.number, late.number + 1}};
}

}  // namespace assize::checkers
