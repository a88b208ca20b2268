#include "scenarios/serve/sockets/tls.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <algorithm>
#include <array>
#include <cstdint>

namespace assize::scenarios::serve {

namespace {

sim::WallInstant instant_of(const ASN1_TIME* time) {
    // Treat very late dates as "never", because a 64-bit count of nanoseconds since 1970 overflows
    // in the year 2262.
    constexpr std::int64_t kDaysMax = 100'000;
    const std::unique_ptr<ASN1_TIME, decltype(&ASN1_TIME_free)> origin(ASN1_TIME_set(nullptr, 0),
                                                                       ASN1_TIME_free);
    int days = 0;
    int seconds = 0;
    ASN1_TIME_diff(&days, &seconds, origin.get(), time);
    if (days < 0) return sim::WallInstant::origin();
    if (days > kDaysMax) return sim::WallInstant::never();
    return sim::WallInstant::at(sim::Duration::seconds(std::int64_t{days} * 86'400 + seconds));
}

/// Moves the content of the memory BIO `from` to the end of `to`.
void drain(BIO* from, auto& to) {
    const std::size_t before = to.size();
    to.resize(before + BIO_ctrl_pending(from));
    BIO_read(from, to.data() + before, static_cast<int>(to.size() - before));
}

}  // namespace

sim::Result<TlsContext, std::string> make_tls_context(const os::KeyStore& own,
                                                      const os::KeyStore& trusted,
                                                      model::config::SslClientAuth client_auth,
                                                      const std::vector<std::string>& protocols) {
    using model::config::SslClientAuth;
    const bool has_12 = std::ranges::count(protocols, "TLSv1.2") > 0;
    const bool has_13 = std::ranges::count(protocols, "TLSv1.3") > 0;
    const TlsContext context(SSL_CTX_new(TLS_server_method()), SSL_CTX_free);
    SSL_CTX* const raw = context.get();
    SSL_CTX_set_min_proto_version(raw, has_12 ? TLS1_2_VERSION : TLS1_3_VERSION);
    SSL_CTX_set_max_proto_version(raw, has_13 ? TLS1_3_VERSION : TLS1_2_VERSION);
    SSL_CTX_set_options(raw, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
    SSL_CTX_set_session_cache_mode(raw, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(raw, 0);
    bool is_valid = SSL_CTX_use_cert_and_key(raw, own.certificates.front().get(), own.key.get(),
                                             nullptr, 1) == 1;
    for (const auto& each : std::span(own.certificates).subspan(1)) {
        is_valid = is_valid && SSL_CTX_add1_chain_cert(raw, each.get()) == 1;
    }
    if (!is_valid) return sim::Failure("OpenSSL refuses the keystore: " + os::take_openssl_error());
    if (client_auth == SslClientAuth::kNone) return context;
    for (const auto& each : trusted.certificates) {
        X509_STORE_add_cert(SSL_CTX_get_cert_store(raw), each.get());
    }
    // Java trusts every certificate in a truststore, even if it is not a root. Do the same.
    X509_STORE_set_flags(SSL_CTX_get_cert_store(raw), X509_V_FLAG_PARTIAL_CHAIN);
    const int need = client_auth == SslClientAuth::kRequired ? SSL_VERIFY_FAIL_IF_NO_PEER_CERT : 0;
    SSL_CTX_set_verify(raw, SSL_VERIFY_PEER | need, nullptr);
    return context;
}

TlsSession::TlsSession(const TlsContext& context) : ssl_(SSL_new(context.get()), SSL_free) {
    SSL_set_bio(ssl_.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    SSL_set_accept_state(ssl_.get());
}

void TlsSession::decrypt(std::span<const std::byte> received, std::vector<std::byte>& plain) {
    if (failure_ || has_ended_) return;
    BIO_write(SSL_get_rbio(ssl_.get()), received.data(), static_cast<int>(received.size()));
    std::array<std::byte, SSL3_RT_MAX_PLAIN_LENGTH> record;
    std::size_t size = 0;
    ERR_clear_error();
    while (SSL_read_ex(ssl_.get(), record.data(), record.size(), &size) == 1) {
        plain.insert(plain.end(), record.data(), record.data() + size);
        is_established_ = true;
    }
    const int error = SSL_get_error(ssl_.get(), 0);
    if (SSL_is_init_finished(ssl_.get())) is_established_ = true;
    has_ended_ = error == SSL_ERROR_ZERO_RETURN;
    if (!has_ended_ && error != SSL_ERROR_WANT_READ) note_failure();
}

void TlsSession::note_failure() {
    const long verdict = SSL_get_verify_result(ssl_.get());
    const int code = ERR_GET_REASON(ERR_peek_error());
    failure_ = {DropReason::kTlsFailed, os::take_openssl_error()};
    if (verdict != X509_V_OK) {
        const bool is_date =
            verdict == X509_V_ERR_CERT_HAS_EXPIRED || verdict == X509_V_ERR_CERT_NOT_YET_VALID;
        failure_ = {is_date ? DropReason::kCertificateExpired : DropReason::kCertificateNotTrusted,
                    X509_verify_cert_error_string(verdict)};
    } else if (code == SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE) {
        failure_->reason = DropReason::kNoCertificate;
    } else if (code == SSL_R_TLSV1_ALERT_UNKNOWN_CA || code == SSL_R_SSLV3_ALERT_BAD_CERTIFICATE ||
               code == SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN ||
               code == SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED) {
        failure_->reason = DropReason::kRefusedByClient;
    } else if (code == SSL_R_WRONG_VERSION_NUMBER || code == SSL_R_HTTP_REQUEST ||
               code == SSL_R_PACKET_LENGTH_TOO_LONG) {
        if (!is_established_) failure_->reason = DropReason::kNotTls;
    }
}

std::vector<std::byte> TlsSession::encrypt(std::span<const std::byte> plain) {
    // Encrypt in small parts, because a BIO never releases the memory that it has allocated.
    constexpr std::size_t kPartBytes = 64 * 1024;
    std::vector<std::byte> encrypted;
    encrypted.reserve(plain.size() + plain.size() / 256 + 64);
    do {
        const std::size_t size = std::min(plain.size(), kPartBytes);
        if (size > 0 && !failure_) SSL_write(ssl_.get(), plain.data(), static_cast<int>(size));
        plain = plain.subspan(size);
        drain(SSL_get_wbio(ssl_.get()), encrypted);
    } while (!plain.empty());
    return encrypted;
}

std::optional<model::security::Certificate> TlsSession::client_certificate() const {
    const X509* real = SSL_get0_peer_certificate(ssl_.get());
    if (!real) return std::nullopt;
    model::security::Certificate certificate{.subject = {},
                                             .issuer = {},
                                             .not_before = instant_of(X509_get0_notBefore(real)),
                                             .not_after = instant_of(X509_get0_notAfter(real))};
    const std::unique_ptr<BIO, decltype(&BIO_free)> text(BIO_new(BIO_s_mem()), BIO_free);
    // Do not escape UTF-8 bytes, because Java does not escape them.
    X509_NAME_print_ex(text.get(), X509_get_subject_name(real), 0,
                       XN_FLAG_RFC2253 & ~ASN1_STRFLGS_ESC_MSB);
    drain(text.get(), certificate.subject);
    return certificate;
}

}  // namespace assize::scenarios::serve
