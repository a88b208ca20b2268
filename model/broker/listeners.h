#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "model/config/parse.h"
#include "model/metadata/registration.h"
#include "model/security/listener_security.h"
#include "sim/network/address.h"
#include "sim/result.h"

namespace assize::model::broker {

/// The listener of controllers for brokers and other controllers.
inline constexpr std::string_view kControllerListener = "CONTROLLER";

/// The keys that define the listeners of a broker.
inline constexpr std::array<const char*, 4> kListenerKeys{"listeners", "advertised.listeners",
                                                          "listener.security.protocol.map",
                                                          "inter.broker.listener.name"};

/// A port on which a broker accepts clients, and the address that it registers for it.
struct BrokerListener {
    sim::Port port;
    metadata::Endpoint advertised;
    security::ListenerSecurity security = {};
};

/// Returns the listeners in the server.properties of a broker on `host`, without that of a
/// controller. The first one is for other brokers.
/// Fails: if Kafka would not start with them, or like security::listener_security().
/// Source: docs/internals/rules.md#listeners. Departs: a host has one network interface, so the
/// host in `listeners` is only the default for `advertised.listeners`.
sim::Result<std::vector<BrokerListener>, config::ConfigError> listeners_of(
    const config::Settings& file, const std::string& host);

/// Returns the names of the brokers' listeners in settings for a whole cluster, beginning with that
/// for other brokers. Returns no names if these and the controllers' listener are all PLAINTEXT.
std::vector<std::string> secure_listener_names(const config::Settings& settings);

/// Gives the listener kControllerListener the protocol and the keys of the one that the file names
/// in `controller.listener.names`.
void rename_controller_listener(config::Settings& file);

}  // namespace assize::model::broker
