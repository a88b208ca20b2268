#include "checkers/invariants/log/retention_settings.h"

#include <algorithm>
#include <charconv>
#include <cstdlib>

#include "checkers/core/witness.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

/// Parses the value of a limit. Returns std::nullopt for -1, which means unlimited.
std::optional<std::int64_t> limit_of(std::string_view text) {
    std::int64_t number = -1;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number < 0 ? std::nullopt : std::optional(number);
}

std::optional<std::int64_t> lower_of(std::optional<std::int64_t> one,
                                     std::optional<std::int64_t> other) {
    if (!one || !other) return one ? one : other;
    return std::min(*one, *other);
}

}  // namespace

void RetentionSettings::on_event(const Events& event) {
    if (const auto* changed = event.as<model::ConfigChanged>()) return on(*changed);
    if (const auto* applied = event.as<model::MetadataApplied>()) return on(*applied, event.at);
    if (const auto* read = event.as<model::ConfigZnodeApplied>()) {
        znodes_[{read->broker, read->resource_type == "topic" ? read->resource : ""}].emplace(
            read->zxid, event.at);
        return;
    }
    if (const auto* started = event.as<sim::ProcessStarted>())
        return note_host(started->host, event);
    const auto* jumped = event.as<sim::WallClockJumped>();
    const auto* drifts = event.as<sim::WallDriftChanged>();
    if (!jumped && !drifts) return;
    largest_error_ms_ = largest_clock_error_ms(event.at);
    Clock& clock = clocks_[jumped ? jumped->host : drifts->host];
    clock.ahead = clock.ahead_at(event.at);
    clock.since = event.at;
    clock.was_wrong = true;
    if (jumped) {
        clock.ahead = clock.ahead + jumped->by;
    } else {
        clock.drift_ppb = drifts->parts_per_billion;
    }
}

// --- Clocks --------------------------------------------------------------------------------

void RetentionSettings::note_host(sim::HostId host, const sim::Event& event) {
    if (!event.emitter) return;
    const std::string_view process = trace_.name(event.emitter->process);
    const auto node = std::ranges::find(setup_.nodes, process, &NodeSetup::name);
    if (node == setup_.nodes.end()) return;
    host_of_.insert_or_assign(node->id, host);
    const bool is_wrong = node->clock_ahead != sim::Duration::zero() || node->clock_drift_ppb != 0;
    clocks_.try_emplace(host, Clock{.ahead = node->clock_ahead,
                                    .drift_ppb = node->clock_drift_ppb,
                                    .was_wrong = is_wrong});
}

sim::Duration RetentionSettings::Clock::ahead_at(sim::Instant at) const {
    // The calculation uses microseconds, because the drift times nanoseconds could overflow.
    const std::int64_t elapsed_us = (at - since) / sim::Duration::microseconds(1);
    return ahead + sim::Duration::microseconds(elapsed_us / 1000 * drift_ppb / 1'000'000);
}

std::int64_t RetentionSettings::clock_ahead_ms(std::int32_t broker, sim::Instant at) const {
    const auto host = host_of_.find(broker);
    const auto clock = host == host_of_.end() ? clocks_.end() : clocks_.find(host->second);
    if (clock == clocks_.end()) return 0;
    return sim::whole_ms(clock->second.ahead_at(at));
}

std::int64_t RetentionSettings::largest_clock_error_ms(sim::Instant now) const {
    std::int64_t largest = largest_error_ms_;
    for (const auto& each : host_of_)
        largest = std::max(largest, std::abs(clock_ahead_ms(each.first, now)));
    return largest;
}

// --- Settings ------------------------------------------------------------------------------

void RetentionSettings::on(const model::ConfigChanged& event) {
    const bool matters =
        event.key.find("retention.") != std::string::npos || event.key.ends_with("cleanup.policy");
    if (!matters) return;
    changes_.push_back({.offset = event.offset,
                        .epoch = event.epoch,
                        .topic = event.resource_type == "topic" ? event.resource : "",
                        .key = event.key,
                        .value = event.value});
    sim::stable_sort(changes_, {}, &Change::offset);
}

void RetentionSettings::on(const model::MetadataApplied& event, sim::Instant at) {
    // Drop each change of a setting whose offset now holds a record of another epoch. The
    // controller was replaced before it could commit that change, so the change never takes effect.
    for (std::size_t i = 0; i < event.epochs.size() && i < event.epoch_begins.size(); ++i) {
        const std::int64_t end =
            i + 1 < event.epoch_begins.size() ? event.epoch_begins[i + 1] : event.end;
        std::erase_if(changes_, [&](const Change& change) {
            return change.offset >= event.epoch_begins[i] && change.offset < end &&
                   change.epoch != event.epochs[i];
        });
    }
    Applied& applied = applied_[event.node];
    const bool changes_any = std::ranges::any_of(changes_, [&](const Change& change) {
        return change.offset >= applied.end && change.offset < event.end;
    });
    if (changes_any) {
        applied.end_before = applied.end;
        applied.changed_at = at;
    }
    applied.end = event.end;
}

/// Returns true if enough time has passed since the broker applied this znode change. After that
/// time, the broker's logs no longer use the old value.
bool RetentionSettings::has_settled(const Change& change, std::int32_t broker,
                                    sim::Instant at) const {
    const auto applied = znodes_.find({broker, change.topic});
    if (applied == znodes_.end()) return false;
    const auto first = applied->second.lower_bound(change.offset);
    return first != applied->second.end() && at - first->second >= kSettingsSettle;
}

void RetentionSettings::apply(const Change& change, std::string_view topic, Limits& limits) const {
    const std::string value = change.value.value_or("");
    const ClusterSetup& cluster = setup_.cluster;
    if (change.topic == topic) {
        if (change.key == "cleanup.policy") {
            limits.deletes = !change.value || value.find("delete") != std::string::npos;
        } else if (change.key == "retention.ms") {
            limits.ms = change.value ? limit_of(value) : cluster.retention_ms;
        } else if (change.key == "retention.bytes") {
            limits.bytes = change.value ? limit_of(value) : cluster.retention_bytes;
        }
    } else if (change.topic.empty() && change.value) {
        // The default for all topics has changed. The checker does not know whether this topic
        // overrides the default. Of the old and the new value, it uses the one that allows more
        // deletions.
        const auto number = limit_of(value);
        if (change.key == "log.retention.ms") limits.ms = lower_of(limits.ms, number);
        if (change.key == "log.retention.bytes") limits.bytes = lower_of(limits.bytes, number);
        if (change.key == "log.cleanup.policy") {
            limits.deletes = limits.deletes || value.find("delete") != std::string::npos;
        }
    }
}

std::optional<RetentionTerms> RetentionSettings::terms(std::string_view partition,
                                                       std::int32_t broker, sim::Instant at) const {
    const std::string_view topic = topic_of(partition);
    const TopicSetup* setup = setup_.topic_at(broker, topic);
    if (!setup) return std::nullopt;
    const Applied applied = sim::value_or(applied_, broker, Applied());
    const bool settles = at - applied.changed_at < kSettingsSettle;

    Limits limits{setup->retention_ms, setup->retention_bytes, setup->deletes};
    RetentionTerms in_force{.clock_ahead_ms = clock_ahead_ms(broker, at),
                            .date_shift = setup_.date_shift};
    const bool is_certain =
        std::ranges::none_of(clocks_, [](const auto& each) { return each.second.was_wrong; }) &&
        std::ranges::none_of(
            changes_, [](const Change& each) { return each.key.ends_with("delete.retention.ms"); });
    if (is_certain) in_force.marker_age = setup->delete_retention;
    const auto allow = [&] {
        if (!limits.deletes) return;
        in_force.ms = lower_of(in_force.ms, limits.ms);
        in_force.bytes = lower_of(in_force.bytes, limits.bytes);
    };
    for (const Change& each : changes_) {
        if (setup_.has_zookeeper()) {
            if (!has_settled(each, broker, at)) allow();
        } else {
            if (each.offset >= applied.end) break;
            if (settles && each.offset >= applied.end_before) allow();
        }
        apply(each, topic, limits);
    }
    allow();
    return in_force;
}

}  // namespace assize::checkers
