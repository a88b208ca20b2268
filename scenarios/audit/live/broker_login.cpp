#include "scenarios/audit/live/broker_login.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/ssl.h>

#include <cstring>
#include <system_error>

#include "model/config/value.h"
#include "model/wire/messages/sasl_authenticate.h"
#include "model/wire/messages/sasl_handshake.h"
#include "sim/native/os/key_store.h"

namespace assize::scenarios::audit {

namespace {

// These two limits are librdkafka's.
constexpr std::size_t kLoginFrameBytesMax = 100'000'000;
constexpr std::int64_t kLoginIterationsMax = 1'000'000;

/// Appends `count` bytes of a blocking stream to `bytes`. Returns false if the stream ends first.
bool receive_bytes(BIO& stream, std::size_t count, std::vector<std::byte>& bytes) {
    bytes.resize(bytes.size() + count);
    for (std::size_t done = 0; count > 0; count -= done) {
        if (!BIO_read_ex(&stream, &bytes[bytes.size() - count], count, &done)) return false;
    }
    return true;
}

}  // namespace

std::string librdkafka_setting(const rd_kafka_conf_t& conf, const char* key) {
    std::size_t size = 0;
    if (rd_kafka_conf_get(&conf, key, nullptr, &size) != RD_KAFKA_CONF_OK) return {};
    std::string value(size, '\0');
    rd_kafka_conf_get(&conf, key, value.data(), &size);
    return value.substr(0, value.find('\0'));
}

std::vector<std::byte> receive_frame(BIO& stream) {
    std::vector<std::byte> frame;
    if (!receive_bytes(stream, model::wire::kFramePrefixSize, frame)) return {};
    std::size_t size = 0;
    for (const std::byte each : frame) size = size << 8 | std::to_integer<std::size_t>(each);
    if (size > kLoginFrameBytesMax || !receive_bytes(stream, size, frame)) return {};
    return frame;
}

bool send_whole_frame(BIO& stream, std::span<const std::byte> frame) {
    for (std::size_t sent = 0, done = 0; sent < frame.size(); sent += done) {
        if (!BIO_write_ex(&stream, &frame[sent], frame.size() - sent, &done)) return false;
    }
    return !frame.empty();
}

sim::Result<void, std::string> BrokerLogin::take_over(AdminSettings conf) {
    const auto setting = [&](const char* key) { return librdkafka_setting(*conf, key); };
    if (setting("security.protocol").starts_with("sasl_")) {
        sasl_ = model::security::mechanism_named(setting("sasl.mechanisms"));
        if (!sasl_)
            return sim::Failure("these requests do not support " + setting("sasl.mechanisms"));
    }
    user_ = setting("sasl.username");
    password_ = setting("sasl.password");
    client_id_ = setting("client.id");
    checks_host_ = setting("ssl.endpoint.identification.algorithm") != "none";
    const bool uses_tls = setting("security.protocol").ends_with("ssl");

    // Let librdkafka build the TLS context, so that each ssl.* key has the same effect as in its
    // own connections. librdkafka has no getter for the context, but OpenSSL passes each new
    // context to the constructors of application data.
    const auto remember = [](void* context, void*, CRYPTO_EX_DATA*, int, long, void* self) {
        static_cast<BrokerLogin*>(self)->tls_ = static_cast<SSL_CTX*>(context);
    };
    const int index = SSL_CTX_get_ex_new_index(0, this, remember, nullptr, nullptr);
    char error[512] = "";
    tls_owner_.reset(rd_kafka_new(RD_KAFKA_PRODUCER, conf.get(), error, sizeof error));
    CRYPTO_free_ex_index(CRYPTO_EX_INDEX_SSL_CTX, index);
    if (!tls_owner_) return sim::Failure<std::string>(error);
    [[maybe_unused]] const rd_kafka_conf_t* owned_by_handle = conf.release();
    if (uses_tls && !tls_)
        return sim::Failure<std::string>("this needs a librdkafka that uses the system's OpenSSL");
    return {};
}

sim::Result<OwnedStream, BrokerLogin::Problem> BrokerLogin::open(int socket,
                                                                 const sockaddr* address,
                                                                 socklen_t size,
                                                                 const std::string& name) const {
    const timeval timeout{.tv_sec = 5, .tv_usec = 0};
    for (const int option : {SO_SNDTIMEO, SO_RCVTIMEO})
        setsockopt(socket, SOL_SOCKET, option, &timeout, sizeof timeout);
    if (connect(socket, address, size) != 0) {
        const int code = errno == EINPROGRESS ? ETIMEDOUT : errno;
        return sim::Failure(Problem{std::generic_category().message(code)});
    }
    BIO* plain = BIO_new_socket(socket, BIO_NOCLOSE);
    OwnedStream stream(tls_ ? BIO_push(BIO_new_ssl(tls_, 1), plain) : plain, BIO_free_all);
    if (tls_) TRY(start_tls(*stream, name));
    if (sasl_) TRY(log_in(*stream));
    return stream;
}

sim::Result<void, BrokerLogin::Problem> BrokerLogin::start_tls(BIO& stream,
                                                               const std::string& name) const {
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

sim::Result<void, BrokerLogin::Problem> BrokerLogin::log_in(BIO& stream) const {
    using namespace model::security;
    const auto rejected = [](const std::string& why) { return sim::Failure(Problem{why, true}); };
    const Mechanism mechanism = *sasl_;
    const auto no_response =
        sim::Failure(Problem{"the login got no valid response; check security.protocol"});
    const auto exchange = [&](const std::string& token) -> sim::Result<std::string, Problem> {
        const model::wire::SaslAuthenticateRequest request{model::wire::Bytes::copy_of(token)};
        const auto response = ask(stream, request, 0);
        if (!response) return no_response;
        if (!is_error(response->error_code)) return std::string(response->auth_bytes.text());
        return rejected(response->error_message.value_or("invalid credentials"));
    };
    const model::wire::SaslHandshakeRequest handshake{std::string(to_string(mechanism))};
    const auto offer = ask(stream, handshake, 1);
    if (!offer) return no_response;
    if (is_error(offer->error_code)) {
        return rejected(fmt::format("the listener does not offer {}; its mechanisms are [{}]",
                                    handshake.mechanism, fmt::join(offer->mechanisms, ", ")));
    }
    if (mechanism == Mechanism::kPlain)
        return exchange(fmt::format("{0}{1}{0}{2}", '\0', user_, password_)).map([](auto&&) {});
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
    const std::string salted = salted_password(mechanism, password_, *salt, iterations);
    const std::string last = fmt::format("c=biws,r={}", nonces);
    const std::string all = fmt::format("{},{},{}", first, challenge, last);
    const std::string verdict =
        TRY(exchange(last + ",p=" + to_base64(client_proof(mechanism, salted, all))));
    const auto credential = scram_credential(mechanism, salted, *salt, iterations);
    if (scram_attribute(verdict, 'v') == to_base64(server_signature(mechanism, credential, all)))
        return {};
    return rejected("the broker did not prove that it knows the password");
}

}  // namespace assize::scenarios::audit
