#pragma once

#include <sys/socket.h>

#include <list>
#include <mutex>
#include <string>
#include <thread>

#include "scenarios/audit/live/broker_login.h"
#include "sim/native/os/owned_descriptor.h"
#include "sim/non_copyable.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// Logs in with SCRAM on behalf of librdkafka. Before 2.6.1, librdkafka repeats its nonce in the
/// final message, and Kafka 4 rejects that. With the relay, librdkafka uses PLAINTEXT on a socket
/// pair. For each connection, a thread connects to the broker, performs the TLS handshake and the
/// login, and then copies requests and responses. The relay does not listen on any port.
/// Source: librdkafka, CHANGELOG.md of 2.6.1.
class ScramRelay : sim::NonCopyable {
public:
    using Problem = BrokerLogin::Problem;

    /// Returns true if `conf` selects SCRAM, and the loaded librdkafka repeats its nonce.
    static bool is_needed(const rd_kafka_conf_t& conf);
    ~ScramRelay() { stop(); }

    /// Takes over the TLS and SASL settings, and returns the settings for the relay's client.
    /// Requires: `conf` names no broker. Fails: librdkafka rejects the settings.
    sim::Result<AdminSettings, std::string> take_over(AdminSettings conf);
    /// Implements librdkafka's connect_cb. `name` is "host:port". Returns 0 or an errno value.
    int connect(int socket, const sockaddr* address, int size, const std::string& name);
    /// Closes all connections, waits for their threads, and refuses further connections.
    void stop();

    /// Returns the most recent problem. Its reason is empty if there was no problem.
    Problem problem();
    void forget_problem();

private:
    struct Link {
        std::string name;
        sockaddr_storage address = {};
        socklen_t address_size = 0;
        os::OwnedDescriptor client = {}, broker = {};
        std::thread thread = {};
    };
    sim::Result<void, Problem> relay(const Link& link) const;

    BrokerLogin login_;
    std::mutex mutex_;  // Protects the following members.
    std::list<Link> links_;
    Problem problem_;
    bool is_stopped_ = false;
};

}  // namespace assize::scenarios::audit
