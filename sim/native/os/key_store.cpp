#include "sim/native/os/key_store.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include <array>
#include <cstdint>
#include <utility>

#include "sim/invariant.h"
#include "sim/native/os/listening_port.h"

namespace assize::os {

namespace {

using Bio = std::unique_ptr<BIO, decltype(&BIO_free)>;

Bio reader_of(std::string_view bytes) {
    return {BIO_new_mem_buf(bytes.data(), static_cast<int>(bytes.size())), BIO_free};
}

sim::Result<KeyStore, std::string> read_pem(std::string_view text, std::string password) {
    KeyStore store;
    // Always pass a password, even an empty one, so that OpenSSL does not prompt on the terminal.
    const Bio all = reader_of(text);
    while (X509* next = PEM_read_bio_X509(all.get(), nullptr, nullptr, password.data())) {
        store.certificates.emplace_back(next, X509_free);
    }
    if (text.find("PRIVATE KEY-----") == text.npos) return store;
    store.key.reset(
        PEM_read_bio_PrivateKey(reader_of(text).get(), nullptr, nullptr, password.data()),
        EVP_PKEY_free);
    if (store.key) return store;
    return sim::Failure<std::string>(text.find("ENCRYPTED") == text.npos
                                         ? "its private key is damaged"
                                         : "ssl.key.password does not open its private key");
}

sim::Result<KeyStore, std::string> read_pkcs12(std::string_view bytes,
                                               const std::string& password) {
    const std::unique_ptr<PKCS12, decltype(&PKCS12_free)> file(
        d2i_PKCS12_bio(reader_of(bytes).get(), nullptr), PKCS12_free);
    if (!file) return sim::Failure<std::string>("expected PEM or PKCS#12");
    EVP_PKEY* key = nullptr;
    X509* first = nullptr;
    STACK_OF(X509)* others = nullptr;
    if (PKCS12_parse(file.get(), password.c_str(), &key, &first, &others) != 1) {
        if (ERR_GET_REASON(ERR_peek_last_error()) == PKCS12_R_MAC_VERIFY_FAILURE) {
            return sim::Failure<std::string>("the password of the store is wrong or missing");
        }
        return sim::Failure("OpenSSL cannot decrypt it: " + take_openssl_error());
    }
    KeyStore store{.key = {key, EVP_PKEY_free}};
    if (first) store.certificates.emplace_back(first, X509_free);
    while (X509* next = sk_X509_shift(others)) store.certificates.emplace_back(next, X509_free);
    sk_X509_free(others);
    return store;
}

using Extensions = std::vector<std::pair<const char*, std::string>>;

/// Creates a key and its certificate. If `authority` is null, the certificate is self-signed.
KeyStore make_certificate(const KeyStore* authority, const std::string& name,
                          Extensions extensions) {
    constexpr long kSecondsPerDay = 24 * 3600;
    KeyStore made{.key = {EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"), EVP_PKEY_free}};
    X509* certificate = made.certificates.emplace_back(X509_new(), X509_free).get();
    const KeyStore& signer = authority ? *authority : made;
    X509* issuer = signer.certificates.front().get();
    std::uint64_t serial = 0;
    RAND_bytes(reinterpret_cast<unsigned char*>(&serial), sizeof serial);
    X509_set_version(certificate, X509_VERSION_3);
    ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate), serial);
    X509_gmtime_adj(X509_getm_notBefore(certificate), -kSecondsPerDay);
    X509_gmtime_adj(X509_getm_notAfter(certificate), 365 * kSecondsPerDay);
    X509_NAME_add_entry_by_txt(X509_get_subject_name(certificate), "CN", V_ASN1_UTF8STRING,
                               reinterpret_cast<const unsigned char*>(name.c_str()), -1, -1, 0);
    X509_set_issuer_name(certificate, X509_get_subject_name(issuer));
    X509_set_pubkey(certificate, made.key.get());
    X509V3_CTX context;
    X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
    extensions.emplace_back("subjectKeyIdentifier", "hash");
    extensions.emplace_back("authorityKeyIdentifier", "keyid");
    for (const auto& [kind, value] : extensions) {
        X509_EXTENSION* extension = X509V3_EXT_conf(nullptr, &context, kind, value.c_str());
        if (extension) X509_add_ext(certificate, extension, -1);
        X509_EXTENSION_free(extension);
    }
    const int size = X509_sign(certificate, signer.key.get(), EVP_sha256());
    INVARIANT(size > 0, "OpenSSL signs a certificate");
    return made;
}

}  // namespace

std::string KeyStore::pem() const {
    const Bio out(BIO_new(BIO_s_mem()), BIO_free);
    if (key) PEM_write_bio_PrivateKey(out.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
    for (const auto& each : certificates) PEM_write_bio_X509(out.get(), each.get());
    std::string text(BIO_ctrl_pending(out.get()), '\0');
    BIO_read(out.get(), text.data(), static_cast<int>(text.size()));
    return text;
}

sim::Result<KeyStore, std::string> read_key_store(std::string_view bytes, const std::string& path,
                                                  const std::string& password) {
    if (bytes.starts_with("\xfe\xed\xfe\xed") || bytes.starts_with("\xce\xce\xce\xce")) {
        return sim::Failure(
            fmt::format("{0}: JKS is not supported; convert it to PKCS#12: keytool -importkeystore "
                        "-srckeystore {0} -destkeystore {0}.p12 -deststoretype PKCS12",
                        path));
    }
    auto store = is_pem(bytes) ? read_pem(bytes, password) : read_pkcs12(bytes, password);
    ERR_clear_error();
    if (store && !store->certificates.empty()) return store;
    return sim::Failure(path + ": " + (store ? "it has no certificate" : store.error()));
}

KeyStore make_authority() {
    return make_certificate(
        nullptr, "Assize session CA",
        {{"basicConstraints", "critical,CA:TRUE"}, {"keyUsage", "critical,keyCertSign"}});
}

KeyStore issue_certificate(const KeyStore& authority, const std::string& name,
                           const std::vector<std::string>& hosts) {
    std::string names;
    for (const std::string& host : hosts) {
        const bool is_name = kind_of_address(host) == AddressKind::kInvalid;
        names += fmt::format("{}{}:{}", names.empty() ? "" : ",", is_name ? "DNS" : "IP", host);
    }
    Extensions extensions{{"basicConstraints", "CA:FALSE"}};
    if (!names.empty()) extensions.emplace_back("subjectAltName", names);
    return make_certificate(&authority, name, std::move(extensions));
}

std::string random_password() {
    std::array<unsigned char, 16> bytes{};
    const int done = RAND_bytes(bytes.data(), static_cast<int>(bytes.size()));
    INVARIANT(done == 1, "OpenSSL has random numbers");
    return fmt::format("{:02x}", fmt::join(bytes, ""));
}

std::string take_openssl_error() {
    const char* reason = ERR_reason_error_string(ERR_get_error());
    ERR_clear_error();
    return reason ? reason : "no reason given";
}

}  // namespace assize::os
