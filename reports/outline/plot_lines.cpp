#include "reports/outline/plot_lines.h"

#include <algorithm>

#include "model/events.h"

namespace assize::reports {

namespace {

constexpr std::int64_t kSampledSendsInStep = 8;

bool is_plot_of_counts(std::string_view plot) {
    return plot == "sends" || plot == "reads";
}

// Returns the entry for `name`, creating it if needed. Memory is allocated only for a new name.

}  // namespace

void PlotLines::on_event(const sim::Event& event) {
    now_ns_ = event.at.since_origin().nanoseconds();
    while (now_ns_ >= static_cast<std::int64_t>(step_ + 1) * step_ns_) next_step();
    if (!event.emitter) return;
    const std::size_t process = event.emitter->process.value();
    if (clients_.size() <= process) clients_.resize(process + 1);
    Client& client = clients_[process];
    if (const auto* invoked = event.as<model::SendInvoked>()) {
        on_invoked(client, *invoked, event.count);
    } else if (const auto* ended = event.as<model::SendEnded>()) {
        on_ended(client, *ended, event.count);
    } else if (const auto* delivered = event.as<model::RecordDelivered>()) {
        // Ignore the "reader" processes. They read all partitions at the end of the run, and are
        // not part of the workload.
        const std::string_view name = trace_.name(event.emitter->process);
        if (client.group || model::role_of_process(name) == model::ProcessRole::kFinalReader)
            return;
        on_read(sim::entry_named(consumers_, name), name, delivered->partition, delivered->offset);
    } else if (const auto* processed = event.as<model::RecordProcessed>()) {
        on_read(sim::entry_named(groups_, processed->group), processed->group, processed->partition,
                processed->offset);
    } else if (const auto* input = event.as<model::RecordTransformed>()) {
        on_read(sim::entry_named(groups_, input->group), input->group, input->partition,
                input->offset);
    } else {
        on_position(event, client);
        on_replica(event);
    }
}

void PlotLines::on_invoked(Client& client, const model::SendInvoked& event, std::int64_t count) {
    if (!sent_) sent_ = line("sends", "sent");
    (*sent_)[step_] += count;
    invoked_ += count;
    // The latency of a send counts from its first invocation.
    const std::int64_t first = std::max(event.send, client.invoked_end), end = event.send + count;
    if (end <= first) return;
    client.invoked_end = end;
    if (!client.sends.empty() && client.sends.rbegin()->second.at_ns == now_ns_) {
        client.sends.rbegin()->second.open += end - first;
    } else {
        client.sends.emplace_hint(client.sends.end(), first, OpenSends{now_ns_, end - first});
    }
}

void PlotLines::on_ended(Client& client, const model::SendEnded& event, std::int64_t count) {
    static constexpr const char* kOutcomes[] = {"acknowledged", "failed", "unknown"};
    const auto outcome = static_cast<std::size_t>(event.outcome);
    const bool is_acknowledged = event.outcome == model::SendOutcome::kOk;
    if (!ended_[outcome]) {
        ended_[outcome] = line("sends", is_acknowledged ? "acknowledged" : "failed or unknown");
        latency_[outcome] = line("latency", kOutcomes[outcome]);
    }
    (*ended_[outcome])[step_] += count;
    if (is_acknowledged) acknowledged_ += count;
    for (std::int64_t done = 0, part = 0; done < count; done += part) {
        auto sends = client.sends.upper_bound(event.send + done);
        part = count - done;
        if (sends != client.sends.end()) part = std::min(part, sends->first - event.send - done);
        if (sends == client.sends.begin()) continue;
        const OpenSends invoked = (--sends)->second;
        part = std::min(part, invoked.open);
        if ((sends->second.open -= part) == 0) client.sends.erase(sends);
        keep_larger(latency_[outcome], now_ns_ - invoked.at_ns);
        if (!event.offset) continue;
        on_offsets(event.partition, *event.offset + done, *event.offset + done + part,
                   invoked.at_ns);
    }
}

void PlotLines::on_offsets(std::string_view name, std::int64_t begin, std::int64_t end,
                           std::int64_t invoked_ns) {
    Partition& partition = partitions_[place_of(name)];
    partition.acknowledged_end = std::max(partition.acknowledged_end, end);
    if (now_ns_ < partition.next_sample_ns || samples_in_step_ == kSampledSendsInStep) return;
    partition.sampled[begin] = invoked_ns;
    partition.next_sample_ns = now_ns_ + step_ns_ / kSampledSendsInStep;
    samples_in_step_ += 1;
}

void PlotLines::on_read(Reader& reader, std::string_view name, std::string_view partition,
                        std::int64_t offset) {
    if (!reader.reads) {
        reader.reads = line("reads", name);
        reader.end_to_end = line("end_to_end", name);
    }
    if (reader.reads) (*reader.reads)[step_] += 1;
    const std::size_t place = place_of(partition);
    reader.read[place] = offset + 1;
    // We know the send times of only some records, so we use the next record whose time is known.
    // That record was sent no earlier than this record, so the computed latency is a lower bound.
    const auto& sampled = partitions_[place].sampled;
    const auto next = sampled.lower_bound(offset);
    if (next != sampled.end()) keep_larger(reader.end_to_end, now_ns_ - next->second);
}

void PlotLines::on_position(const sim::Event& event, Client& client) {
    if (const auto* assigned = event.as<model::PartitionAssigned>()) {
        client.group = &sim::entry_named(groups_, assigned->group);
    } else if (const auto* set = event.as<model::ConsumerPositionSet>()) {
        // Start measuring the partition's lag now, even if no record is read for a long time.
        const std::string_view name = trace_.name(event.emitter->process);
        if (model::role_of_process(name) == model::ProcessRole::kFinalReader) return;
        Reader& reader = client.group ? *client.group : sim::entry_named(consumers_, name);
        const std::size_t place = place_of(set->partition);
        reader.read.emplace(place, set->position_after.value());
        if (client.group) reader.committed.emplace(place, set->position_after.value());
    } else if (const auto* commit = event.as<model::OffsetCommitted>()) {
        sim::entry_named(groups_, commit->group).committed[place_of(commit->partition)] =
            commit->offset;
    } else if (const auto* pending = event.as<model::OffsetPending>()) {
        Reader& group = sim::entry_named(groups_, pending->group);
        group.pending[pending->producer_id][place_of(pending->partition)] = pending->offset;
    } else if (const auto* decided = event.as<model::PendingOffsetsDecided>()) {
        Reader& group = sim::entry_named(groups_, decided->group);
        const auto offsets = group.pending.extract(decided->producer_id);
        if (offsets.empty() || !decided->commit) return;
        for (const auto& [place, offset] : offsets.mapped()) group.committed[place] = offset;
    }
}

void PlotLines::on_replica(const sim::Event& event) {
    const auto* moved = event.as<model::HighWatermarkMoved>();
    const auto* stable = event.as<model::LastStableOffsetChanged>();
    const auto* leads = event.as<model::BecameLeader>();
    const auto* truncated = event.as<model::LogTruncated>();
    if ((!moved && !stable && !leads && !truncated) || event.about.subjects.empty()) return;
    const std::string_view name = trace_.name(event.about.subjects.front().name);
    Partition& partition = partitions_[place_of(name)];
    // Lost records must not count as lag, because no consumer can read them.
    if (leads || truncated) {
        const std::int64_t log_end = leads ? leads->start_offset.value() : truncated->to;
        partition.acknowledged_end = std::min(partition.acknowledged_end, log_end);
    }
    if (leads) partition.leader = event.emitter->process;
    if (partition.leader != event.emitter->process) return;
    if (moved) partition.high_watermark = moved->to;
    if (!stable) return;
    partition.high_watermark = stable->high_watermark;
    partition.stable = stable->last_stable_offset;
    if (stable->last_stable_offset >= stable->high_watermark) partition.stable.reset();
    if (!partition.unstable && !name.starts_with("__")) partition.unstable = line("stable", name);
}

void PlotLines::sample_lags() {
    const auto sample = [&](const char* plot, const std::string& name, const Positions& positions,
                            std::int64_t Partition::* end) {
        if (positions.empty()) return;
        std::int64_t lag = 0;
        for (const auto& [place, position] : positions) {
            if (!model::is_possible_offset(position)) continue;
            lag += std::max<std::int64_t>(0, partitions_[place].*end - position);
        }
        keep_larger(line(plot, name), lag);
    };
    for (const auto& [name, consumer] : consumers_) {
        sample("lag", name, consumer.read, &Partition::acknowledged_end);
    }
    for (const auto& [name, group] : groups_) {
        sample("groups", name + ": not committed", group.committed, &Partition::high_watermark);
        sample("groups", name + ": not processed", group.read, &Partition::high_watermark);
    }
    for (const Partition& each : partitions_) {
        keep_larger(each.unstable, each.high_watermark - each.stable.value_or(each.high_watermark));
    }
}

void PlotLines::next_step() {
    sample_lags();
    samples_in_step_ = 0;
    if (++step_ < kMaxSteps) return;
    step_ = kMaxSteps / 2;
    step_ns_ *= 2;
    for (auto& [plot, lines] : plots_) {
        const bool counts = is_plot_of_counts(plot);
        for (auto& [name, values] : lines) {
            for (std::size_t i = 0; i < step_; ++i) {
                const std::int64_t first = values[2 * i];
                const std::int64_t second = values[2 * i + 1];
                values[i] = counts ? first + second : std::max(first, second);
            }
            std::fill(values.begin() + kMaxSteps / 2, values.end(),
                      counts ? 0 : RunOutline::kNoValue);
        }
    }
}

void PlotLines::finish(RunOutline& outline) {
    sample_lags();
    for (auto& [plot, lines] : plots_) {
        for (auto& [name, values] : lines) values.resize(step_ + 1);
    }
    outline.step_ns = step_ns_;
    outline.plots = std::move(plots_);
}

void PlotLines::copy_ended_steps(RunOutline& outline) const {
    outline.step_ns = step_ns_;
    outline.plots = plots_;
    for (auto& [plot, lines] : outline.plots) {
        for (auto& [name, values] : lines) values.resize(step_);
    }
}

// Returns the named line, creating it if needed. Returns null if the plot has too many lines.
PlotLines::Line* PlotLines::line(const char* plot, std::string_view name) {
    auto& lines = plots_[plot];
    const std::string key(name);
    if (lines.size() == kMaxLines && !lines.contains(key)) return nullptr;
    const std::int64_t empty = is_plot_of_counts(plot) ? 0 : RunOutline::kNoValue;
    return &lines.try_emplace(key, kMaxSteps, empty).first->second;
}

void PlotLines::keep_larger(Line* values, std::int64_t value) const {
    if (values) (*values)[step_] = std::max((*values)[step_], value);
}

std::size_t PlotLines::place_of(std::string_view partition) {
    if (const auto found = places_.find(partition); found != places_.end()) return found->second;
    partitions_.emplace_back();
    return places_[std::string(partition)] = partitions_.size() - 1;
}

}  // namespace assize::reports
