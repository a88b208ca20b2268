#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace assize::model::security {

/// A SASL mechanism. Those of SCRAM have Kafka's numbers.
enum class Mechanism : std::int8_t { kPlain = 0, kScramSha256 = 1, kScramSha512 = 2 };

/// Returns Kafka's name: "SCRAM-SHA-256".
std::string_view to_string(Mechanism mechanism);
/// Returns none for all other names, also for those in lower case.
std::optional<Mechanism> mechanism_named(std::string_view name);

// The functions of SCRAM (RFC 5802, section 3). Strings hold bytes, not base64.
// Requires, for all of them: the mechanism is not kPlain.

inline constexpr std::int32_t kScramIterationsMin = 4096;
inline constexpr std::int32_t kScramIterationsMax = 16384;

/// The data that a server stores for a password.
struct ScramCredential {
    std::string salt;
    std::string stored_key;
    std::string server_key;
    std::int32_t iterations = kScramIterationsMin;

    bool operator==(const ScramCredential&) const = default;
};

/// A user that a new cluster has, as with `kafka-storage format --add-scram`.
struct ScramUser {
    std::string name;
    std::string password;
    Mechanism mechanism = Mechanism::kScramSha256;
    std::int32_t iterations = kScramIterationsMin;

    /// Returns its credential. The salt depends on the name alone.
    ScramCredential credential() const;
    bool operator==(const ScramUser&) const = default;
};

/// Returns SaltedPassword. Recent results are cached, since PBKDF2 takes milliseconds.
/// Requires: `iterations` >= 1.
std::string salted_password(Mechanism mechanism, std::string_view password, std::string_view salt,
                            std::int32_t iterations);
ScramCredential scram_credential(Mechanism mechanism, std::string_view salted_password,
                                 std::string_view salt, std::int32_t iterations);

// `auth_message` is client-first-bare "," server-first "," client-final-without-proof.
std::string client_proof(Mechanism mechanism, std::string_view salted_password,
                         std::string_view auth_message);
bool is_valid_proof(Mechanism mechanism, const ScramCredential& credential,
                    std::string_view auth_message, std::string_view proof);
std::string server_signature(Mechanism mechanism, const ScramCredential& credential,
                             std::string_view auth_message);

/// Returns the value of the first attribute with that name: "abc" for 'r' in "n=a,r=abc".
std::optional<std::string_view> scram_attribute(std::string_view message, char name);
/// Writes "," as "=2C" and "=" as "=3D".
std::string to_sasl_name(std::string_view user);
/// Returns none if "=" begins neither of these.
std::optional<std::string> from_sasl_name(std::string_view name);

std::string to_base64(std::string_view bytes);
/// Returns none if the text is not base64 with padding.
std::optional<std::string> from_base64(std::string_view text);

}  // namespace assize::model::security
