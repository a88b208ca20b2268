#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace assize::scenarios {

/// A message between rank 0, which leads a hunt, and another rank.
struct RankMessage {
    enum class Kind : std::uint8_t {
        kAlive,    // Sent regularly in both directions. `number`: the workers of the sender.
        kJob,      // From rank 0. `number`: a seed.
        kOutcome,  // To rank 0. `number`: the seed; `record`: see outcome_record.h.
        kStop,     // From rank 0.
    };
    int peer;  // The receiver in Ranks::send(), the sender in Ranks::receive().
    Kind kind;
    std::uint64_t number = 0;
    std::string record = {};
};

/// The connection to the other processes of one hunt, such as those of `mpirun`. No call waits.
class Ranks {
public:
    virtual ~Ranks() = default;

    virtual int own() const = 0;
    virtual int count() const = 0;
    /// Messages to a lost rank are dropped.
    virtual void send(const RankMessage& message) = 0;
    virtual std::optional<RankMessage> receive() = 0;
};

/// The interval at which a rank looks for messages.
inline constexpr int kRankPollMs = 2;
/// The interval of RankMessage::Kind::kAlive.
inline constexpr std::int64_t kRankAliveNs = 1'000'000'000;

}  // namespace assize::scenarios
