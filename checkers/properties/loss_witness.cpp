#include "checkers/properties/loss_witness.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace assize::checkers {

namespace {

/// Finds the last ISR change before `until`, and returns it as a step of the explanation (witness).
/// Returns std::nullopt if that change did not shrink the ISR. ISR changes that are part of an
/// election are ignored, because elections have their own step.
std::optional<WitnessStep> shrunken_isr(const PartitionEvents& of_partition, sim::EventId until) {
    const PartitionEvents::IsrChange* last = nullptr;
    for (const auto& change : of_partition.isr_changes) {
        if (change.event >= until) break;
        if (!change.elects) last = &change;
    }
    if (!last || last->now.size() >= last->before.size()) return std::nullopt;
    return WitnessStep{
        last->event,
        fmt::format("ISR [{}] -> [{}]", fmt::join(numbers_of_brokers(last->before), " "),
                    fmt::join(numbers_of_brokers(last->now), " ")),
        StepKind::kIsrShrunk, fmt::format("[{}]", fmt::join(numbers_of_brokers(last->now), ", "))};
}

/// Returns the leadership in which the record was acknowledged, with the event of the append if
/// that is known.
std::optional<Leadership> writer_of(const PartitionEvents& of_partition, const LostRecord& lost) {
    if (const auto& append = lost.append)
        return {{append->broker, append->leader_epoch, append->begin, append->event}};
    const Leadership* found = of_partition.leadership_of(lost.acked_by, lost.acked_at);
    return found ? std::optional(*found) : std::nullopt;
}

/// Returns the election that may have lost the record. This is the first election after the append
/// whose new leader did not have the record.
const Leadership* fatal_lead(const PartitionEvents& of_partition, const LostRecord& lost,
                             const RunState& run) {
    const auto& losses = run.losses().losses();
    const auto writer = writer_of(of_partition, lost);
    for (const auto& lead : of_partition.leaderships) {
        if (lead.event > lost.missed_at ||
            (writer ? lead.epoch <= writer->epoch : lead.event < lost.acked_at))
            continue;
        const bool lacks = lead.log_end.value() <= lost.offset ||
                           std::ranges::any_of(losses, [&](const Loss& loss) {
                               return loss.elected_at == lead.event && lost.offset >= loss.begin;
                           });
        if (lacks) return &lead;
    }
    return nullptr;
}

/// Returns a truncation that removed the record after its append. The truncation on the broker that
/// wrote the record is preferred. Otherwise, the first truncation is returned.
const PartitionEvents::Drop* drop_of(const PartitionEvents& of_partition, const LostRecord& lost) {
    const sim::EventId since = lost.append ? lost.append->event : lost.acked_at;
    const PartitionEvents::Drop* first = nullptr;
    for (const auto& drop : of_partition.drops) {
        const bool takes = drop.to.value() <= lost.offset && lost.offset < drop.from.value();
        if (!takes || drop.event < since || drop.event > lost.missed_at) continue;
        if (drop.broker.value() == lost.acked_by) return &drop;
        if (!first) first = &drop;
    }
    return first;
}

std::string words_of(const PartitionEvents::Drop& drop, const RunState& run) {
    const std::string who = run.setup().node_name(drop.broker.value());
    const std::int64_t from = drop.from.value(), to = drop.to.value();
    switch (drop.how) {
        case PartitionEvents::HowDropped::kTruncated:
            return fmt::format("{} truncates {} -> {}: drops it", who, from, to);
        case PartitionEvents::HowDropped::kNotRecovered:
            return fmt::format("{} finds its log end at {}, not {}", who, to, from);
        case PartitionEvents::HowDropped::kRestarted:
            return fmt::format("{} begins its log anew: drops it", who);
    }
    return who;
}

WitnessStep step_of(const Leadership& lead, const PartitionEvents& of_partition,
                    const RunState& run) {
    const auto* named =
        sim::find_by(of_partition.named_epochs, lead.epoch, &PartitionEvents::NamedEpoch::epoch);
    const bool is_unclean =
        (named && named->is_unclean) ||
        std::ranges::any_of(run.losses().losses(), [&](const Loss& loss) {
            return loss.elected_at == lead.event && loss.cause == Loss::Cause::kUncleanElection;
        });
    return {
        lead.event,
        fmt::format("{} leads in epoch {} without it{}", run.setup().node_name(lead.leader.value()),
                    lead.epoch.value(), is_unclean ? ": UNCLEAN" : ""),
        is_unclean ? StepKind::kUncleanElection : StepKind::kOther};
}

std::string words_of(sim::Death death) {
    if (death == sim::Death::kCrash) return "crashed";
    std::string how(to_string(death));
    std::ranges::replace(how, '_', ' ');
    return "stopped: " + how;
}

}  // namespace

std::string in_ms(sim::Instant at, const RunState& run) {
    const std::int64_t us = (at - run.time_zero()) / sim::Duration::microseconds(1);
    return fmt::format("{:.3f} ms", static_cast<double>(us) / 1000);
}

std::vector<WitnessStep> witness_of_loss(const LostRecord& lost, const RunState& run) {
    const PartitionEvents& of_partition = run.partition_history().events_of(lost.partition);
    std::vector<WitnessStep> steps;
    const auto* lead = fatal_lead(of_partition, lost, run);
    const auto* drop = drop_of(of_partition, lost);
    const sim::EventId until = lead ? lead->event : drop ? drop->event : lost.missed_at;
    if (const auto isr = shrunken_isr(of_partition, until)) steps.push_back(*isr);
    if (lost.append) {
        steps.push_back(
            {lost.append->event,
             fmt::format("{} writes it at {}", run.setup().node_name(lost.append->broker.value()),
                         lost.offset),
             StepKind::kLostRecordWritten, "", lost.offset});
    }
    steps.push_back({lost.acked_at, std::string(kTheGuarantee), StepKind::kPromise});
    if (const auto writer = writer_of(of_partition, lost)) {
        // If the leader that wrote the record died before the next election, add its death as a
        // step.
        const std::string leader = run.setup().node_name(writer->leader.value());
        const auto& deaths = run.processes().find(leader).deaths;
        const auto next =
            std::ranges::upper_bound(deaths, until, {}, &ProcessHistory::Death::event);
        if (next != deaths.begin() && std::prev(next)->event >= writer->event) {
            steps.push_back(
                {std::prev(next)->event, leader + " " + words_of(std::prev(next)->how)});
        }
    }
    if (lead) steps.push_back(step_of(*lead, of_partition, run));
    if (drop) steps.push_back({drop->event, words_of(*drop, run)});
    const Deletion* const deletion = run.deletion_of(lost.partition, lost.offset);
    if (deletion && !deletion->is_due) {
        steps.push_back(
            {deletion->event,
             fmt::format("{} deletes it, before {} asks for that",
                         run.setup().node_name(deletion->broker), to_string(deletion->limit)),
             deletion->limit == Deletion::Limit::kTime ? StepKind::kDeletedTooYoung
                                                       : StepKind::kOther});
    }
    steps.push_back({lost.missed_at, "violated here"});
    keep_few(steps);
    return steps;
}

}  // namespace assize::checkers
