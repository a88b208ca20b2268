#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "model/wire/bytes.h"
#include "sim/fiber.h"
#include "sim/network/connection.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::rpc {

/// Reason why no frame was returned.
enum class FrameError : std::uint8_t {
    kTimedOut,  // The received bytes are kept for the next call.
    kEnded,     // The stream ended or broke, possibly within a frame.
    kBadSize,   // The size of the frame is negative or too large.
};

/// Splits the received bytes of a connection into Kafka's frames: a 4-byte size, and that many
/// bytes. A frame that arrives as it was sent is not copied. Memory is limited by the bytes
/// received and by the maximum size.
class FrameReader {
public:
    explicit FrameReader(std::size_t frame_bytes_max) : frame_bytes_max_(frame_bytes_max) {}

    /// Changes the maximum size, from the next frame on.
    void limit_to(std::size_t frame_bytes_max) { frame_bytes_max_ = frame_bytes_max; }

    /// Returns the next frame, without its size.
    sim::Result<wire::Bytes, FrameError> next(sim::Fiber& fiber, sim::Connection& connection,
                                              sim::Deadline deadline);

    /// Returns the first received bytes that are not yet a complete frame, in hex, for events.
    std::string first_bytes() const;

private:
    std::size_t frame_bytes_max_;
    std::vector<std::byte> received_;  // Not yet returned.
};

/// Returns the first bytes, at most 16, in hex.
std::string hex_of_first(std::span<const std::byte> bytes);

}  // namespace assize::model::rpc
