#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/serve/connect/connect_status.h"
#include "scenarios/serve/connect/connector_files.h"
#include "sim/native/os/owned_descriptor.h"
#include "sim/time.h"

namespace assize::scenarios::serve {

/// Registers connectors with the REST API of a worker, one after the other. No method blocks,
/// because in virtual time the worker runs only between two calls.
class Registration {
public:
    /// See os::begin_connecting() for `address` and `port`.
    Registration(std::vector<Connector> connectors, std::string address, std::uint16_t port)
        : connectors_(std::move(connectors)), address_(std::move(address)), port_(port) {}

    /// Does whatever is due. Returns true once the tasks of all connectors run. `now` is the time
    /// since the first call.
    /// Fails: The worker rejects a connector, a task fails, or `timeout` has passed.
    sim::Result<bool, std::string> advance(const ConnectStatus& status, sim::Duration now,
                                           sim::Duration timeout);

private:
    void send_request(const Connector& connector);
    /// Returns the response once the worker has closed the connection.
    std::optional<std::string> take_response();

    const std::vector<Connector> connectors_;
    const std::string address_;
    const std::uint16_t port_;
    os::OwnedDescriptor socket_;  // It is open while a request waits for its response.
    const Connector* requested_ = nullptr;
    std::string unwritten_;
    std::string received_;
    std::string last_error_;
    sim::Duration next_try_ = sim::Duration::zero();
};

}  // namespace assize::scenarios::serve
