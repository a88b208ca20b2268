#include "model/security/scram.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <map>
#include <tuple>

#include "model/config/words.h"
#include "sim/invariant.h"

namespace assize::model::security {

namespace {

constexpr std::string_view kMechanismNames[] = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"};

const EVP_MD* hash_of(Mechanism mechanism) {
    INVARIANT(mechanism != Mechanism::kPlain, "only SCRAM has a hash function");
    return mechanism == Mechanism::kScramSha256 ? EVP_sha256() : EVP_sha512();
}

const unsigned char* input_of(std::string_view bytes) {
    return reinterpret_cast<const unsigned char*>(bytes.empty() ? "" : bytes.data());
}
unsigned char* output_of(std::string& bytes) {
    return reinterpret_cast<unsigned char*>(bytes.data());
}
int length_of(std::string_view bytes) {
    return static_cast<int>(bytes.size());
}
std::string digest_buffer(Mechanism mechanism) {
    return std::string(static_cast<std::size_t>(EVP_MD_get_size(hash_of(mechanism))), '\0');
}

std::string hashed(Mechanism mechanism, std::string_view bytes) {
    std::string digest = digest_buffer(mechanism);
    const int done = EVP_Digest(input_of(bytes), bytes.size(), output_of(digest), nullptr,
                                hash_of(mechanism), nullptr);
    INVARIANT(done == 1, "OpenSSL has SHA-2");
    return digest;
}

std::string hmac_of(Mechanism mechanism, std::string_view key, std::string_view bytes) {
    std::string digest = digest_buffer(mechanism);
    const auto* done = HMAC(hash_of(mechanism), input_of(key), length_of(key), input_of(bytes),
                            bytes.size(), output_of(digest), nullptr);
    INVARIANT(done, "OpenSSL has HMAC");
    return digest;
}

/// Requires: `mask` is at least as long as `bytes`.
std::string xored(std::string bytes, std::string_view mask) {
    for (std::size_t i = 0; i < bytes.size(); ++i) bytes[i] ^= mask[i];
    return bytes;
}

}  // namespace

std::string_view to_string(Mechanism mechanism) {
    return kMechanismNames[static_cast<std::size_t>(mechanism)];
}

std::optional<Mechanism> mechanism_named(std::string_view name) {
    for (std::size_t i = 0; i < std::size(kMechanismNames); ++i) {
        if (kMechanismNames[i] == name) return static_cast<Mechanism>(i);
    }
    return std::nullopt;
}

ScramCredential ScramUser::credential() const {
    const std::string salt = hashed(mechanism, name).substr(0, 16);
    return scram_credential(mechanism, salted_password(mechanism, password, salt, iterations), salt,
                            iterations);
}

std::string salted_password(Mechanism mechanism, std::string_view password, std::string_view salt,
                            std::int32_t iterations) {
    constexpr std::size_t kCachedMax = 256;
    using Arguments = std::tuple<Mechanism, std::string, std::string, std::int32_t>;
    thread_local std::map<Arguments, std::string> cache;
    if (cache.size() > kCachedMax) cache.clear();
    std::string& salted = cache[Arguments(mechanism, password, salt, iterations)];
    if (!salted.empty()) return salted;
    salted = digest_buffer(mechanism);
    const int done =
        PKCS5_PBKDF2_HMAC(password.data(), length_of(password), input_of(salt), length_of(salt),
                          iterations, hash_of(mechanism), length_of(salted), output_of(salted));
    INVARIANT(done == 1, "PBKDF2 has at least one iteration");
    return salted;
}

ScramCredential scram_credential(Mechanism mechanism, std::string_view salted_password,
                                 std::string_view salt, std::int32_t iterations) {
    return {.salt = std::string(salt),
            .stored_key = hashed(mechanism, hmac_of(mechanism, salted_password, "Client Key")),
            .server_key = hmac_of(mechanism, salted_password, "Server Key"),
            .iterations = iterations};
}

std::string client_proof(Mechanism mechanism, std::string_view salted_password,
                         std::string_view auth_message) {
    const std::string key = hmac_of(mechanism, salted_password, "Client Key");
    return xored(key, hmac_of(mechanism, hashed(mechanism, key), auth_message));
}

bool is_valid_proof(Mechanism mechanism, const ScramCredential& credential,
                    std::string_view auth_message, std::string_view proof) {
    const std::string signature = hmac_of(mechanism, credential.stored_key, auth_message);
    if (proof.size() != signature.size() || credential.stored_key.size() != proof.size()) {
        return false;
    }
    const std::string stored = hashed(mechanism, xored(signature, proof));
    return CRYPTO_memcmp(stored.data(), credential.stored_key.data(), stored.size()) == 0;
}

std::string server_signature(Mechanism mechanism, const ScramCredential& credential,
                             std::string_view auth_message) {
    return hmac_of(mechanism, credential.server_key, auth_message);
}

std::optional<std::string_view> scram_attribute(std::string_view message, char name) {
    for (const std::string_view each : config::Words(message, ',')) {
        if (each.size() >= 2 && each[0] == name && each[1] == '=') return each.substr(2);
    }
    return std::nullopt;
}

std::string to_sasl_name(std::string_view user) {
    std::string name;
    for (const char c : user) name += c == ',' ? "=2C" : c == '=' ? "=3D" : std::string(1, c);
    return name;
}

std::optional<std::string> from_sasl_name(std::string_view name) {
    std::string user;
    while (!name.empty()) {
        const bool is_escape = name.front() == '=';
        if (is_escape && !name.starts_with("=2C") && !name.starts_with("=3D")) return std::nullopt;
        user += name.starts_with("=2C") ? ',' : name.front();
        name.remove_prefix(is_escape ? 3 : 1);
    }
    return user;
}

std::string to_base64(std::string_view bytes) {
    std::string text((bytes.size() + 2) / 3 * 4 + 1, '\0');  // OpenSSL appends a zero.
    EVP_EncodeBlock(output_of(text), input_of(bytes), length_of(bytes));
    text.pop_back();
    return text;
}

std::optional<std::string> from_base64(std::string_view text) {
    std::string bytes(text.size(), '\0');
    const int size = EVP_DecodeBlock(output_of(bytes), input_of(text), length_of(text));
    const int padding = text.ends_with("==") ? 2 : text.ends_with('=') ? 1 : 0;
    if (size < padding) return std::nullopt;
    bytes.resize(static_cast<std::size_t>(size - padding));
    // OpenSSL also accepts blanks, and padding in the middle.
    return to_base64(bytes) == text ? std::optional(bytes) : std::nullopt;
}

}  // namespace assize::model::security
