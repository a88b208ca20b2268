#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sim/result.h"

// Forward declarations of OpenSSL's types X509 and EVP_PKEY.
struct x509_st;
struct evp_pkey_st;

namespace assize::os {

/// The contents of a real (not simulated) keystore or truststore.
struct KeyStore {
    std::shared_ptr<evp_pkey_st> key = nullptr;
    /// The first certificate belongs to `key`.
    std::vector<std::shared_ptr<x509_st>> certificates = {};

    /// Returns the unencrypted key and the certificates in PEM format.
    std::string pem() const;
};

inline bool is_pem(std::string_view bytes) {
    return bytes.find("-----BEGIN") != bytes.npos;
}

/// Reads a store in PEM or PKCS#12 format, and detects the format automatically. `path` is used
/// only in error messages.
/// Fails: The store is in JKS format, the password is wrong, or the store has no certificate.
sim::Result<KeyStore, std::string> read_key_store(std::string_view bytes, const std::string& path,
                                                  const std::string& password);

/// Returns a new certificate authority. The authority and the certificates that it issues are valid
/// for one year.
KeyStore make_authority();
/// Returns a new key and a certificate with the subject "CN=name". The certificate is valid for the
/// host names and IP addresses in `hosts`.
KeyStore issue_certificate(const KeyStore& authority, const std::string& name,
                           const std::vector<std::string>& hosts = {});

/// Returns 128 random bits as text.
std::string random_password();

/// Returns the description of the oldest error in OpenSSL's error queue, and clears the queue.
std::string take_openssl_error();

}  // namespace assize::os
