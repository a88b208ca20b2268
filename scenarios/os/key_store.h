#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sim/result.h"

// OpenSSL's X509 and EVP_PKEY.
struct x509_st;
struct evp_pkey_st;

namespace assize::scenarios {

/// The real content of a keystore or a truststore.
struct KeyStore {
    std::shared_ptr<evp_pkey_st> key = nullptr;
    std::vector<std::shared_ptr<x509_st>> certificates = {};  // That of the key is the first.

    /// Returns the key, which is not encrypted, and the certificates as PEM.
    std::string pem() const;
};

inline bool is_pem(std::string_view bytes) {
    return bytes.find("-----BEGIN") != bytes.npos;
}

/// Reads PEM or PKCS#12, whichever `bytes` are. `path` is for messages.
/// Fails: with a description, for JKS, a wrong password, or bytes without a certificate.
sim::Result<KeyStore, std::string> read_key_store(std::string_view bytes, const std::string& path,
                                                  const std::string& password);

/// Returns a new certificate authority. It and its certificates are valid for a year.
KeyStore make_authority();
/// Returns a new key with the certificate "CN=name", for these host names and IP addresses.
KeyStore issue_certificate(const KeyStore& authority, const std::string& name,
                           const std::vector<std::string>& hosts = {});

/// Returns 128 random bits as text.
std::string random_password();

/// Returns the reason of OpenSSL's oldest error, and clears its errors.
std::string take_openssl_error();

}  // namespace assize::scenarios
