#pragma once

#include <memory>
#include <string>

#include "scenarios/kafka/proxy/relay.h"
#include "sim/native/os/listening_port.h"

namespace assize::scenarios::real {

/// A real port that represents one service of a simulated host. Only one real process connects to
/// it, and its connections continue through the simulated network.
///
/// Departs: When the process opens a connection, the attempt succeeds immediately. This is because
/// the process really connects to this port. If the simulated network then refuses the connection,
/// the process gets a reset. If the simulated attempt gets no response, the process gets a reset
/// after 10 s, which is Kafka's default timeout.
class Exit : public std::enable_shared_from_this<Exit> {
public:
    /// Listens on `at`, which stands for the simulated port `port` of the host `target`.
    /// Fails: The port cannot be opened. The message contains the port and the system's error.
    static sim::Result<std::shared_ptr<Exit>, std::string> open(supervisor::EventLoop& loop,
                                                                const RealAddress& at,
                                                                std::string target, sim::Port port,
                                                                Service service);

    /// Relays connections from the simulated process that owns `fiber`, until that process ends.
    /// Discards the connections that have arrived before. Returns immediately.
    void serve(sim::Fiber& fiber, const RelayTaps& taps);

private:
    Exit(supervisor::EventLoop& loop, os::ListeningPort real, std::string target, sim::Port port,
         Service service)
        : loop_(loop),
          real_(std::move(real)),
          target_(std::move(target)),
          port_(port),
          service_(service) {}
    void forward(sim::Fiber& fiber, os::OwnedDescriptor accepted, const RelayTaps& taps);

    supervisor::EventLoop& loop_;
    os::ListeningPort real_;
    supervisor::EventLoop::Watch watch_{loop_, real_.descriptor()};
    const std::string target_;
    const sim::Port port_;
    const Service service_;
};

}  // namespace assize::scenarios::real
