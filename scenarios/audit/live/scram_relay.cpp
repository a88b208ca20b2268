#include "scenarios/audit/live/scram_relay.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/ssl.h>

#include <cstring>
#include <system_error>

#include "model/config/value.h"
#include "model/wire/frame.h"
#include "model/wire/messages/sasl_authenticate.h"
#include "model/wire/messages/sasl_handshake.h"
#include "sim/native/os/key_store.h"

namespace assize::scenarios::audit {

namespace {

using RelayProblem = ScramRelay::Problem;
using OwnedStream = std::unique_ptr<BIO, void (*)(BIO*)>;

constexpr int kLibrdkafkaWithCorrectNonce = 0x02060100;
// These two limits are librdkafka's.
constexpr std::size_t kRelayedFrameBytesMax = 100'000'000;
constexpr std::int64_t kLoginIterationsMax = 1'000'000;

std::string librdkafka_setting(const rd_kafka_conf_t& conf, const char* key) {
    std::size_t size = 0;
    if (rd_kafka_conf_get(&conf, key, nullptr, &size) != RD_KAFKA_CONF_OK) return {};
    std::string value(size, '\0');
    rd_kafka_conf_get(&conf, key, value.data(), &size);
    return value.substr(0, value.find('\0'));
}

/// Appends `count` bytes of a blocking stream to `bytes`. Returns false if the stream ends first.
bool receive_bytes(BIO& stream, std::size_t count, std::vector<std::byte>& bytes) {
    bytes.resize(bytes.size() + count);
    for (std::size_t done = 0; count > 0; count -= done) {
        if (!BIO_read_ex(&stream, &bytes[bytes.size() - count], count, &done)) return false;
    }
    return true;
}

/// Returns the next frame including its size, or no bytes if the stream has no valid frame.
std::vector<std::byte> receive_frame(BIO& stream) {
    std::vector<std::byte> frame;
    if (!receive_bytes(stream, model::wire::kFramePrefixSize, frame)) return {};
    std::size_t size = 0;
    for (const std::byte each : frame) size = size << 8 | std::to_integer<std::size_t>(each);
    if (size > kRelayedFrameBytesMax || !receive_bytes(stream, size, frame)) return {};
    return frame;
}

/// Returns false if the frame is empty or could not be sent.
bool send_whole_frame(BIO& stream, std::span<const std::byte> frame) {
    for (std::size_t sent = 0, done = 0; sent < frame.size(); sent += done) {
        if (!BIO_write_ex(&stream, &frame[sent], frame.size() - sent, &done)) return false;
    }
    return !frame.empty();
}

template <class Request>
sim::Result<typename Request::Response, RelayProblem> ask_during_login(
    BIO& stream, const Request& request, std::int16_t version, const std::string& client_id) {
    using namespace model::wire;
    send_whole_frame(stream, encode_request({Request::kApiKey, version, 0, client_id}, request));
    if (const Bytes frame(receive_frame(stream)); !frame.empty()) {
        auto response = decode_response_frame<typename Request::Response>(frame, version);
        if (response) return std::move(*response);
    }
    return sim::Failure(RelayProblem{"the login got no valid response; check security.protocol"});
}

}  // namespace

bool ScramRelay::is_needed(const rd_kafka_conf_t& conf) {
    const std::string name = librdkafka_setting(conf, "sasl.mechanisms");
    return rd_kafka_version() < kLibrdkafkaWithCorrectNonce && name != "PLAIN" &&
           model::security::mechanism_named(name) &&
           librdkafka_setting(conf, "security.protocol").starts_with("sasl_");
}

sim::Result<AdminSettings, std::string> ScramRelay::take_over(AdminSettings conf) {
    const auto setting = [&](const char* key) { return librdkafka_setting(*conf, key); };
    mechanism_ = *model::security::mechanism_named(setting("sasl.mechanisms"));
    user_ = setting("sasl.username");
    password_ = setting("sasl.password");
    client_id_ = setting("client.id");
    checks_host_ = setting("ssl.endpoint.identification.algorithm") != "none";
    const bool uses_tls = setting("security.protocol") == "sasl_ssl";

    // Let librdkafka build the TLS context, so that each ssl.* key has the same effect as without
    // the relay. librdkafka has no getter for the context, but OpenSSL passes each new context to
    // the constructors of application data.
    const auto remember = [](void* context, void*, CRYPTO_EX_DATA*, int, long, void* self) {
        static_cast<ScramRelay*>(self)->tls_ = static_cast<SSL_CTX*>(context);
    };
    const int index = SSL_CTX_get_ex_new_index(0, this, remember, nullptr, nullptr);
    char error[512] = "";
    tls_owner_.reset(rd_kafka_new(RD_KAFKA_PRODUCER, conf.get(), error, sizeof error));
    CRYPTO_free_ex_index(CRYPTO_EX_INDEX_SSL_CTX, index);
    if (!tls_owner_) return sim::Failure<std::string>(error);
    [[maybe_unused]] const rd_kafka_conf_t* owned_by_handle = conf.release();
    if (uses_tls && !tls_) {
        return sim::Failure<std::string>(
            "SCRAM over TLS needs librdkafka 2.6.1, or one that uses the system's OpenSSL");
    }
    AdminSettings plain(rd_kafka_conf_new(), rd_kafka_conf_destroy);
    rd_kafka_conf_set(plain.get(), "client.id", client_id_.c_str(), nullptr, 0);
    return plain;
}

int ScramRelay::connect(int socket, const sockaddr* address, int size, const std::string& name) {
    const std::scoped_lock lock(mutex_);
    if (is_stopped_) return ECANCELED;
    Link link{.name = name, .address_size = static_cast<socklen_t>(size)};
    std::memcpy(&link.address, address, link.address_size);
    link.broker = os::OwnedDescriptor(::socket(address->sa_family, SOCK_STREAM | SOCK_CLOEXEC, 0));
    int pair[2];
    if (link.broker.get() < 0 || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair) != 0) {
        return errno;
    }
    link.client = os::OwnedDescriptor(pair[0]);
    const os::OwnedDescriptor other(pair[1]);
    if (fcntl(pair[1], F_SETFL, O_NONBLOCK) < 0 || dup3(pair[1], socket, O_CLOEXEC) < 0)
        return errno;
    // The thread inherits the signal mask of librdkafka's thread, which blocks SIGPIPE.
    Link& own = links_.emplace_back(std::move(link));
    own.thread = std::thread([this, &own] {
        const auto done = relay(own);
        const std::scoped_lock ended(mutex_);
        if (!done && !problem_.is_rejection) {
            problem_ = {own.name + ": " + done.error().reason, done.error().is_rejection};
        }
        own.client = {};
        own.broker = {};
    });
    return 0;
}

void ScramRelay::stop() {
    std::unique_lock lock(mutex_);
    if (std::exchange(is_stopped_, true)) return;
    for (const Link& link : links_) {
        for (const int each : {link.client.get(), link.broker.get()}) shutdown(each, SHUT_RDWR);
    }
    lock.unlock();
    for (Link& link : links_) link.thread.join();
}

ScramRelay::Problem ScramRelay::problem() {
    const std::scoped_lock lock(mutex_);
    return problem_;
}

void ScramRelay::forget_problem() {
    const std::scoped_lock lock(mutex_);
    problem_ = {};
}

sim::Result<void, RelayProblem> ScramRelay::relay(const Link& link) const {
    // librdkafka enforces the deadlines. This timeout only ends a thread that nobody waits for.
    const timeval timeout{.tv_sec = 5, .tv_usec = 0};
    for (const int option : {SO_SNDTIMEO, SO_RCVTIMEO}) {
        setsockopt(link.broker.get(), SOL_SOCKET, option, &timeout, sizeof timeout);
    }
    const auto* address = reinterpret_cast<const sockaddr*>(&link.address);
    if (::connect(link.broker.get(), address, link.address_size) != 0) {
        const int code = errno == EINPROGRESS ? ETIMEDOUT : errno;
        return sim::Failure(Problem{std::generic_category().message(code)});
    }
    const OwnedStream client(BIO_new_socket(link.client.get(), BIO_NOCLOSE), BIO_free_all);
    BIO* socket = BIO_new_socket(link.broker.get(), BIO_NOCLOSE);
    const OwnedStream broker(tls_ ? BIO_push(BIO_new_ssl(tls_, 1), socket) : socket, BIO_free_all);
    if (tls_) TRY(start_tls(*broker, link.name));
    TRY(log_in(*broker));
    // Each request of the audit has exactly one response.
    while (send_whole_frame(*broker, receive_frame(*client)) &&
           send_whole_frame(*client, receive_frame(*broker))) {
    }
    return {};
}

sim::Result<void, RelayProblem> ScramRelay::start_tls(BIO& stream, const std::string& name) const {
    std::string host = name.substr(0, name.rfind(':'));
    std::erase_if(host, [](char each) { return each == '[' || each == ']'; });
    SSL* session = nullptr;
    BIO_get_ssl(&stream, &session);
    const bool is_address = host.contains(':') || !host[strspn(host.c_str(), ".0123456789")];
    // The macro SSL_set_tlsext_host_name has a cast about which g++ warns.
    if (std::string server = host; !is_address)
        SSL_ctrl(session, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, server.data());
    const bool is_ready = !checks_host_ || (!host.empty() && SSL_set1_host(session, host.c_str()));
    if (is_ready && BIO_do_handshake(&stream) == 1) return {};
    const long verdict = SSL_get_verify_result(session);
    return sim::Failure(Problem{
        verdict == X509_V_OK ? fmt::format("the TLS handshake failed ({}); check security.protocol",
                                           os::take_openssl_error())
                             : fmt::format("the broker's certificate is not accepted ({})",
                                           X509_verify_cert_error_string(verdict))});
}

sim::Result<void, RelayProblem> ScramRelay::log_in(BIO& stream) const {
    using namespace model::security;
    const auto rejected = [](const std::string& why) { return sim::Failure(Problem{why, true}); };
    const auto exchange = [&](const std::string& token) -> sim::Result<std::string, Problem> {
        const model::wire::SaslAuthenticateRequest request{model::wire::Bytes::copy_of(token)};
        const auto response = TRY(ask_during_login(stream, request, 0, client_id_));
        if (!is_error(response.error_code)) return std::string(response.auth_bytes.text());
        return rejected(response.error_message.value_or("invalid credentials"));
    };
    const model::wire::SaslHandshakeRequest handshake{std::string(to_string(mechanism_))};
    const auto offer = TRY(ask_during_login(stream, handshake, 1, client_id_));
    if (is_error(offer.error_code)) {
        return rejected(fmt::format("the listener does not offer {}; its mechanisms are [{}]",
                                    handshake.mechanism, fmt::join(offer.mechanisms, ", ")));
    }
    const std::string nonce = os::random_password();
    const std::string first = fmt::format("n={},r={}", to_sasl_name(user_), nonce);
    const std::string challenge = TRY(exchange("n,," + first));
    const std::string_view nonces = scram_attribute(challenge, 'r').value_or("");
    const auto salt = from_base64(scram_attribute(challenge, 's').value_or("?"));
    const auto count = model::config::read_number(scram_attribute(challenge, 'i').value_or(""));
    if (!nonces.starts_with(nonce) || !salt || count < kScramIterationsMin ||
        count > kLoginIterationsMax) {
        return rejected("the broker sent an invalid SCRAM message");
    }
    const auto iterations = static_cast<std::int32_t>(*count);
    const std::string salted = salted_password(mechanism_, password_, *salt, iterations);
    const std::string last = fmt::format("c=biws,r={}", nonces);
    const std::string all = fmt::format("{},{},{}", first, challenge, last);
    const std::string verdict =
        TRY(exchange(last + ",p=" + to_base64(client_proof(mechanism_, salted, all))));
    const auto credential = scram_credential(mechanism_, salted, *salt, iterations);
    if (scram_attribute(verdict, 'v') == to_base64(server_signature(mechanism_, credential, all)))
        return {};
    return rejected("the broker did not prove that it knows the password");
}

}  // namespace assize::scenarios::audit
