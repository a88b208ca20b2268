#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "sim/id.h"
#include "sim/time.h"

namespace assize::sim::tcp {

/// Type of a packet.
enum class Segment : std::uint8_t {
    kConnect,         // Requests a connection (SYN).
    kSynAck,          // Accepts the request (SYN-ACK).
    kConnectConfirm,  // Confirms it; only now does the listening host keep state.
    kData,            // A frame.
    kEnd,             // End of stream (FIN).
    kReset,           // The connection is unknown here (RST).
};

/// Unit of transport.
struct Packet {
    Segment segment = Segment::kData;
    bool held = false;     // A rule held the frame when it was sent.
    bool dropped = false;  // Both ends are reset when it arrives; `bytes` holds the part kept.
    bool passed = false;   // Has passed the network interface of the receiving host.
    Instant departs = Instant::origin();  // Time at which it has left completely.
    Instant due = Instant::origin();      // Time of arrival, unless an earlier packet is later.
    std::vector<std::byte> bytes = {};
    std::optional<MessageId> message = std::nullopt;  // Set for frames.
};

/// Packets of one direction of a connection, in the order of sending: first those that have arrived
/// and are not completely read, then those in flight.
/// Units: bytes are those of frames. Invariant: arrived_bytes() <= unread_bytes().
class Stream {
public:
    void send(Packet packet);

    bool nothing_in_flight() const { return arrived_ == tail_; }
    /// Returns the first or the last packet in flight. Requires: there is one.
    Packet& first_in_flight() { return at(arrived_); }
    Packet& last_in_flight() { return at(tail_ - 1); }

    /// Makes the first packet in flight readable.
    void arrive();
    /// Removes the first packet in flight. Requires: all packets before it were read.
    void consume();
    void drop_last_in_flight();

    /// True if a frame, or a part of it, can be read.
    bool readable() const { return arrived_bytes_ != 0; }
    /// True if all bytes were read up to the end of stream.
    bool at_end() const { return head_ != arrived_ && arrived_bytes_ == 0; }
    std::size_t arrived_bytes() const { return arrived_bytes_; }
    std::size_t unread_bytes() const { return unread_bytes_; }
    /// Returns the frame of the next byte to read. Requires: readable().
    MessageId next_message() const { return *at(head_).message; }

    /// Returns at most so many bytes of the next frame; without a copy if that is the whole frame.
    /// Requires: readable().
    std::vector<std::byte> take(std::size_t at_most);
    void drop_arrived();

private:
    Packet& at(std::size_t position) { return ring_[position & (ring_.size() - 1)]; }
    const Packet& at(std::size_t position) const { return ring_[position & (ring_.size() - 1)]; }
    void grow();

    std::vector<Packet> ring_;  // The size is a power of two and grows as needed.
    std::size_t head_ = 0;      // Positions count up and are taken modulo the size.
    std::size_t arrived_ = 0;
    std::size_t tail_ = 0;
    std::size_t read_of_head_ = 0;  // Number of bytes read of the first frame.
    std::size_t arrived_bytes_ = 0;
    std::size_t unread_bytes_ = 0;
};

}  // namespace assize::sim::tcp
