#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace assize::scenarios {

/// A message between rank 0 and another rank. A rank is one process of a distributed hunt, and rank
/// 0 coordinates the hunt.
struct RankMessage {
    enum class Kind : std::uint8_t {
        kAlive,  // Sent regularly in both directions. `number` is the sender's number of workers.
        kJob,    // Sent by rank 0. `number` is the seed to run.
        /// Sent to rank 0. `number` is the seed, and `record` is the outcome (see
        /// outcome_record.h).
        kOutcome,
        kStop,  // Sent by rank 0.
    };
    int peer;  // The receiver in Ranks::send(), the sender in Ranks::receive().
    Kind kind;
    std::uint64_t number = 0;
    std::string record = {};
};

/// The connection to the other processes of a hunt, which `mpirun` may have started. No method
/// blocks.
class Ranks {
public:
    virtual ~Ranks() = default;

    virtual int own() const = 0;
    virtual int count() const = 0;
    /// Sends a message. A message to a rank that has been lost is dropped.
    virtual void send(const RankMessage& message) = 0;
    virtual std::optional<RankMessage> receive() = 0;
};

/// The interval at which a rank looks for messages.
inline constexpr int kRankPollMs = 2;
/// The interval between two messages of the kind RankMessage::Kind::kAlive.
inline constexpr std::int64_t kRankAliveNs = 1'000'000'000;

}  // namespace assize::scenarios
