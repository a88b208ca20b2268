#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/event_kind.h"
#include "sim/id.h"
#include "sim/trace.h"

namespace assize::scenarios::probes {

/// A map whose keys are small numbers, such as name ids or process ids. A key that was never set
/// has a default-constructed value.
template <class Key, class T>
class DenseMap {
public:
    T& operator[](Key key) {
        if (values_.size() <= key.value()) values_.resize(key.value() + 1);
        return values_[key.value()];
    }
    const T& at(Key key) const {
        static const T kNone{};
        return key.value() < values_.size() ? values_[key.value()] : kNone;
    }
    auto begin() { return values_.begin(); }
    auto end() { return values_.end(); }
    auto begin() const { return values_.begin(); }
    auto end() const { return values_.end(); }

private:
    std::vector<T> values_;
};

/// The information from earlier events that the probe rules need.
struct ProbeState {
    struct Partition {
        /// The processes that believe that they are the leader.
        std::vector<sim::ProcessId> leaders = {};
        std::int32_t leader_epoch = -1;      // The newest epoch in which a replica was the leader.
        std::int64_t consumed = 0;           // The highest position of a consumer.
        std::vector<std::int32_t> isr = {};  // The latest ISR that a controller has decided.
        std::vector<std::int32_t> elr = {};
    };
    struct Transaction {
        enum class State : std::uint8_t { kIdle, kOngoing, kDecided };
        State state = State::kIdle;
        std::int64_t producer_id = -1;
    };
    /// The host of a process, and the offset commits that the process has not finished.
    struct Process {
        std::optional<sim::HostId> host = std::nullopt;
        std::optional<sim::NameId> group = std::nullopt;
        std::int64_t commits = 0;
    };

    DenseMap<sim::NameId, Partition> partitions = {};      // By "topic-partition".
    DenseMap<sim::NameId, Transaction> transactions = {};  // By transactional id.
    DenseMap<sim::ProcessId, Process> processes = {};
    /// The brokers that are fenced, according to the latest decisions of the controllers.
    std::vector<std::int32_t> fenced_brokers = {};
    std::vector<sim::HostId> power_losses = {};  // Hosts that lost power at any time.
    /// The controllers that became active and have not resigned.
    std::vector<sim::ProcessId> active_controllers = {};
    std::int32_t metadata_epoch = 0;  // The newest epoch of the metadata quorum that had a leader.

    bool is_fenced(std::int32_t broker) const;
    bool has_lost_power(sim::ProcessId process) const;
    /// Returns true if a consumer of the group has an offset commit in progress.
    bool is_committing(sim::NameId group) const;
};

/// A function that updates the ProbeState for one kind of event.
struct Memory {
    const sim::EventKind* kind;
    void (*add)(const sim::Event& event, ProbeState& probe_state);
};
std::span<const Memory> memories();

/// Returns the name of the event's first subject of the given kind, if there is one.
std::optional<sim::NameId> subject_of(const sim::Event& event, std::string_view kind);

}  // namespace assize::scenarios::probes
