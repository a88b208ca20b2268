#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/fact.h"
#include "sim/id.h"
#include "sim/trace.h"

namespace assize::scenarios::probes {

/// Values by a small number, such as that of a name or a process. Numbers without a value have a
/// default one.
template <class Key, class T>
class Table {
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

/// The parts of earlier events that rules refer to.
struct ProbeState {
    struct Partition {
        std::vector<sim::ProcessId> leaders = {};  // Those that have not learned of another one.
        std::int32_t leader_epoch = -1;            // The newest epoch in which a replica led.
        std::int64_t consumed = 0;                 // The highest position of a consumer.
        std::vector<std::int32_t> isr = {};        // By the last decision of a controller.
        std::vector<std::int32_t> elr = {};
    };
    struct Transaction {
        enum class State : std::uint8_t { kIdle, kOngoing, kDecided };
        State state = State::kIdle;
        std::int64_t producer_id = -1;
    };
    /// The host and the unfinished offset commits of a process.
    struct Process {
        std::optional<sim::HostId> host = std::nullopt;
        std::optional<sim::NameId> group = std::nullopt;
        std::int64_t commits = 0;
    };

    Table<sim::NameId, Partition> partitions = {};      // By "topic-partition".
    Table<sim::NameId, Transaction> transactions = {};  // By transactional id.
    Table<sim::ProcessId, Process> processes = {};
    std::vector<std::int32_t> fenced_brokers = {};        // By the last decision of a controller.
    std::vector<sim::HostId> power_losses = {};           // Hosts that lost power at any time.
    std::vector<sim::ProcessId> active_controllers = {};  // Those that have not resigned.
    std::int32_t metadata_epoch = 0;                      // The newest one with a leader.

    bool is_fenced(std::int32_t broker) const;
    bool has_lost_power(sim::ProcessId process) const;
    /// Returns true if a consumer of the group waits for the end of an offset commit.
    bool is_committing(sim::NameId group) const;
};

/// Adds one kind of events to the past.
struct Memory {
    const sim::FactKind* kind;
    void (*add)(const sim::Event& event, ProbeState& probe_state);
};
std::span<const Memory> memories();

/// Returns the name of the first subject of that kind, if any.
std::optional<sim::NameId> subject_of(const sim::Event& event, std::string_view kind);

}  // namespace assize::scenarios::probes
