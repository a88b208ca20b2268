#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>

#include "scenarios/faults/request_items.h"
#include "scenarios/plan/faults/message_faults.h"
#include "scenarios/target/world.h"
#include "sim/network/host_set.h"
#include "sim/random.h"

namespace assize::scenarios {

/// Chooses the messages that one fault affects, and counts them.
class MessageChoice {
public:
    /// Unset hosts stand for any. Requires: `world` outlives all calls.
    MessageChoice(const World& world, fault::Message message, std::optional<sim::HostSet> from,
                  std::optional<sim::HostSet> to, sim::Random random)
        : world_(world),
          message_(std::move(message)),
          from_(std::move(from)),
          to_(std::move(to)),
          random_(random) {}

    const fault::Message& message() const { return message_; }

    /// Each returns true if the keys of the fault allow its arguments.
    bool selects(sim::HostId from, sim::HostId to) const;
    bool selects(const model::wire::RequestHeader& header) const;
    bool selects(const RequestItem& item) const;
    /// The same for the frame of a request: for its header, and for any of its items.
    bool selects_request(std::span<const std::byte> frame) const;

    /// Counts a selected message. Returns true if it is affected, by `nth`, `count` and `chance`.
    bool takes();
    /// Returns true if takes() will never be true again.
    bool is_over() const;
    /// Sets the function that takes() calls with the last message that it affects.
    void on_last(std::function<void()> notify) { on_last_ = std::move(notify); }
    void end() { has_ended_ = true; }
    std::uint64_t hits() const { return hits_; }

    /// Returns "orders-0" or "orders", or none if the item has no topic. An id that no running node
    /// knows stands for the name.
    std::optional<std::string> partition_of(const RequestItem& item) const;

private:
    std::optional<std::string> topic_of(const RequestItem& item) const;

    const World& world_;
    const fault::Message message_;
    const std::optional<sim::HostSet> from_;
    const std::optional<sim::HostSet> to_;
    sim::Random random_;
    std::function<void()> on_last_;
    std::uint64_t selected_ = 0;
    std::uint64_t hits_ = 0;
    bool has_ended_ = false;
};

}  // namespace assize::scenarios
