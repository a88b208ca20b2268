#pragma once

#include <librdkafka/rdkafka.h>
#include <openssl/types.h>
#include <sys/socket.h>

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/security/scram.h"
#include "model/wire/frame.h"
#include "sim/non_copyable.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

using AdminSettings = std::unique_ptr<rd_kafka_conf_t, void (*)(rd_kafka_conf_t*)>;
using OwnedStream = std::unique_ptr<BIO, void (*)(BIO*)>;

std::string librdkafka_setting(const rd_kafka_conf_t& conf, const char* key);

/// Returns the next frame including its size, or no bytes if the stream has no valid frame.
std::vector<std::byte> receive_frame(BIO& stream);
/// Returns false if the frame is empty or could not be sent.
bool send_whole_frame(BIO& stream, std::span<const std::byte> frame);

/// Opens blocking connections to brokers with the TLS and SASL settings of librdkafka, for what
/// librdkafka cannot do itself. It supports PLAIN and SCRAM.
/// Source: RFC 4616; RFC 5802; Kafka, ScramSaslServer.
class BrokerLogin : sim::NonCopyable {
public:
    struct Problem {
        std::string reason;
        bool is_rejection = false;  // True if the login itself failed.
    };

    /// This call must succeed before any other method is called.
    /// Requires: `conf` names no broker. Fails: The settings are rejected or not supported.
    sim::Result<void, std::string> take_over(AdminSettings conf);
    const std::string& client_id() const { return client_id_; }

    /// Connects the socket, and logs in. `name` is "host:port". The stream does not own the socket.
    /// Each call on it fails after five seconds without progress.
    sim::Result<OwnedStream, Problem> open(int socket, const sockaddr* address, socklen_t size,
                                           const std::string& name) const;

    /// Sends a request, and returns its response unless that is missing or invalid.
    template <class Request>
    std::optional<typename Request::Response> ask(BIO& stream, const Request& request,
                                                  std::int16_t version) const {
        using namespace model::wire;
        send_whole_frame(stream,
                         encode_request({Request::kApiKey, version, 0, client_id_}, request));
        const Bytes frame(receive_frame(stream));
        if (frame.empty()) return std::nullopt;
        return decode_response_frame<typename Request::Response>(frame, version);
    }

private:
    sim::Result<void, Problem> start_tls(BIO& stream, const std::string& name) const;
    sim::Result<void, Problem> log_in(BIO& stream) const;

    std::optional<model::security::Mechanism> sasl_;
    std::string user_, password_, client_id_;
    bool checks_host_ = true;
    /// A handle without brokers. It owns `tls_`, which is null without TLS.
    std::unique_ptr<rd_kafka_t, void (*)(rd_kafka_t*)> tls_owner_{nullptr, rd_kafka_destroy};
    SSL_CTX* tls_ = nullptr;
};

}  // namespace assize::scenarios::audit
