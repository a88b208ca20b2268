#include "scenarios/serve/sockets/secret_filter.h"

#include <fmt/format.h>

#include <algorithm>

#include "model/config/words.h"
#include "model/wire/messages/alter_configs.h"
#include "model/wire/messages/alter_user_scram_credentials.h"
#include "model/wire/messages/incremental_alter_configs.h"
#include "model/wire/messages/sasl_authenticate.h"
#include "model/wire/messages/sasl_handshake.h"
#include "model/zookeeper/jute.h"
#include "scenarios/kafka/traffic/frames.h"
#include "scenarios/plan/format/overrides.h"
#include "sim/numbers.h"

namespace assize::scenarios::serve {

namespace {

namespace security = model::security;
namespace wire = model::wire;

/// Replaces an unknown secret. This text differs from the placeholders (stand-ins) of all known
/// passwords, so a login with it fails.
constexpr std::string_view kUnknownSecret = "[unknown]";
/// A SCRAM message is searched only for passwords of at least this length, because its random nonce
/// can contain a shorter password by chance.
constexpr std::size_t kUnlikelyBytes = 8;

bool is_allowed(const SessionSecrets::Salting& salting) {
    const auto& [mechanism, salt, iterations] = salting;
    return (mechanism == security::Mechanism::kScramSha256 ||
            mechanism == security::Mechanism::kScramSha512) &&
           iterations >= security::kScramIterationsMin &&
           iterations <= security::kScramIterationsMax;
}

std::string salt_with(const SessionSecrets::Salting& salting, std::string_view password) {
    const auto& [mechanism, salt, iterations] = salting;
    return security::salted_password(mechanism, password, salt, iterations);
}

/// Hides the secrets in a SASL/PLAIN token, which has the form "authzid NUL user NUL password". A
/// malformed token is replaced with a placeholder that is malformed too.
std::string hide_plain(std::string_view token, SessionSecrets& secrets) {
    const auto separators = std::ranges::count(token, '\0');
    if (separators != 2) {
        std::string hidden(kUnknownSecret);
        return hidden.append(static_cast<std::size_t>(std::min<std::ptrdiff_t>(separators, 3)), 0);
    }
    const std::string_view password = token.substr(token.rfind('\0') + 1);
    const std::string_view names = token.substr(0, token.rfind('\0'));
    std::string hidden;
    for (const std::string_view name : model::config::Words(names, '\0')) {
        hidden.append(secrets.is_shown_by(name) ? kUnknownSecret : name).push_back('\0');
    }
    if (password.empty()) return hidden;
    const Secrets::Table& all = secrets.passwords().stand_ins();
    const auto known = all.find(password);
    return hidden.append(known == all.end() ? kUnknownSecret : known->second);
}

void hide_salted_passwords(wire::AlterUserScramCredentialsRequest& request,
                           SessionSecrets& secrets) {
    for (auto& each : request.upsertions) {
        secrets.add_user(each.name);
        if (each.salted_password.empty()) continue;
        const SessionSecrets::Salting salting{static_cast<security::Mechanism>(each.mechanism),
                                              each.salt.text(), each.iterations};
        std::string hidden(kUnknownSecret);
        if (is_allowed(salting)) {
            std::string& known = secrets.salted(salting)[std::string(each.salted_password.text())];
            if (known.empty()) known = secrets.passwords().add_stand_in();
            hidden = salt_with(salting, known);
        }
        each.salted_password = wire::Bytes::copy_of(hidden);
    }
}

/// Decodes the request, applies `change`, and returns the encoded frame. Returns std::nullopt if
/// the request is malformed.
template <class Request>
std::optional<wire::Bytes> rewritten(const real::RequestFrame& frame, const auto& change) {
    auto request = frame.as<Request>();
    if (!request) return std::nullopt;
    change(*request);
    return wire::Bytes(wire::encode_request(*frame.header(), *request));
}

/// Decodes a response. Returns std::nullopt if the frame is malformed or has an error code.
template <class Response>
std::optional<Response> success_in(const wire::Bytes& frame, std::int16_t version) {
    auto response = wire::decode_response_frame<Response>(frame, version);
    if (!response || is_error(response->error_code)) return std::nullopt;
    return response;
}

}  // namespace

bool SessionSecrets::is_shown_by(std::string_view text, std::size_t bytes_min) const {
    return std::ranges::any_of(passwords_.stand_ins(), [&](const auto& entry) {
        const auto has_it = [&](std::string_view in) { return in.find(entry.first) != in.npos; };
        return entry.first.size() >= bytes_min && has_it(text) &&
               std::ranges::none_of(users_, has_it);
    });
}

Secrets::Table& SessionSecrets::salted(const Salting& salting) {
    const auto [entry, is_new] = salted_.try_emplace(salting);
    if (!is_new) return entry->second;
    for (const auto& [password, hidden] : passwords_.stand_ins()) {
        entry->second.emplace(salt_with(salting, password), hidden);
    }
    return entry->second;
}

// --- Requests.

wire::Bytes SecretFilter::on_request(const wire::Bytes& frame) {
    using wire::ApiKey;
    const wire::Bytes content = frame.slice(wire::kFramePrefixSize);
    if (dialogue_ && dialogue_->has_bare_tokens) {
        awaited_ = wire::RequestPeek{ApiKey::kSaslAuthenticate, 0, 0};
        return wire::Bytes(wire::encode_frame(hide_token(content.text())));
    }
    const real::RequestFrame sent(frame);
    const auto& header = sent.header();
    if (!header) return wire::Bytes(wire::encode_frame(kUnknownSecret));
    const ApiKey key = header->api_key;
    if (key == ApiKey::kSaslHandshake || key == ApiKey::kSaslAuthenticate) {
        awaited_ = wire::peek_request(frame.span());
    }
    const auto hide_settings = [&](auto& request) {
        for (auto& resource : request.resources) {
            for (auto& each : resource.configs) {
                if (!each.value) continue;
                each.value =
                    format::without_passwords(each.name, *each.value, secrets_.passwords());
            }
        }
    };
    std::optional<wire::Bytes> safe;
    if (key == ApiKey::kApiVersions) {
        safe = frame;
    } else if (key == ApiKey::kSaslHandshake) {
        safe = rewritten<wire::SaslHandshakeRequest>(sent, [&](const auto& request) {
            offered_.reset();
            const auto mechanism = security::mechanism_named(request.mechanism);
            if (mechanism) offered_ = Dialogue{*mechanism, header->api_version == 0};
        });
    } else if (key == ApiKey::kSaslAuthenticate) {
        safe = rewritten<wire::SaslAuthenticateRequest>(sent, [&](auto& request) {
            request.auth_bytes = wire::Bytes::copy_of(hide_token(request.auth_bytes.text()));
        });
    } else if (needs_login_ || key == ApiKey::kEnvelope) {
        safe = std::nullopt;
    } else if (key == ApiKey::kAlterUserScramCredentials) {
        safe = rewritten<wire::AlterUserScramCredentialsRequest>(
            sent, [&](auto& request) { hide_salted_passwords(request, secrets_); });
    } else if (key == ApiKey::kAlterConfigs) {
        safe = rewritten<wire::AlterConfigsRequest>(sent, hide_settings);
    } else if (key == ApiKey::kIncrementalAlterConfigs) {
        safe = rewritten<wire::IncrementalAlterConfigsRequest>(sent, hide_settings);
    } else if (is_known(key, header->api_version)) {
        safe = frame;
    }
    if (safe) return *safe;
    wire::RequestHeader rest = *header;
    // If the API version is unknown, remove the other fields of the header, because they may
    // contain a secret. This happens if a client sends a SASL token where a request is expected,
    // and we parse the token as a request header.
    if (!is_known(key, header->api_version)) rest = {key, header->api_version, 0, std::nullopt};
    wire::Writer writer(encoded_size(rest));
    encode(rest, writer);
    return wire::Bytes(wire::encode_frame(wire::Bytes(writer.take()).text()));
}

wire::Bytes without_zookeeper_credentials(const wire::Bytes& frame) {
    using model::zookeeper::OpCode;
    constexpr std::size_t kHeaderSize = 8;
    const auto op = model::zookeeper::op_of_request(frame.span());
    if (!op || op == OpCode::kCreateSession || is_implemented(*op)) return frame;
    const wire::Bytes content = frame.slice(wire::kFramePrefixSize);
    return wire::Bytes(wire::encode_frame(content.text().substr(0, kHeaderSize)));
}

std::string SecretFilter::hide_token(std::string_view token) {
    if (token.empty()) return {};
    if (!dialogue_) return std::string(kUnknownSecret);
    if (dialogue_->mechanism == security::Mechanism::kPlain) {
        return hide_plain(token, secrets_);
    }
    if (!dialogue_->client_first.empty()) return hide_proof(token);
    const std::size_t bare = token.find(",n=");
    const bool is_first = token.starts_with("n,") && bare != token.npos &&
                          token.find('\0') == token.npos && token.find(",p=") == token.npos;
    if (!is_first) return std::string(kUnknownSecret);
    dialogue_->client_first = token.substr(bare + 1);
    const auto shows_secret = [&](std::string_view name) {
        return secrets_.is_shown_by(name) ||
               secrets_.is_shown_by(security::from_sasl_name(name).value_or(""));
    };
    if (shows_secret(security::scram_attribute(token, 'n').value_or("")) ||
        shows_secret(security::scram_attribute(token, 'a').value_or("")) ||
        secrets_.is_shown_by(token, kUnlikelyBytes)) {
        return fmt::format("n,,n={0},r={0}", kUnknownSecret);
    }
    return std::string(token);
}

std::string SecretFilter::hide_proof(std::string_view client_final) {
    constexpr std::string_view kProof = ",p=";
    Dialogue& login = *dialogue_;
    const std::size_t end = client_final.find(kProof);
    const auto attribute = [&](char name) {
        return security::scram_attribute(login.server_first, name).value_or("");
    };
    const auto iterations = sim::parse_number<std::int32_t>(attribute('i')).value_or(0);
    const std::string salt = security::from_base64(attribute('s')).value_or("");
    const SessionSecrets::Salting salting{login.mechanism, salt, iterations};
    if (!client_final.starts_with("c=") || end == client_final.npos || !is_allowed(salting) ||
        secrets_.is_shown_by(client_final, kUnlikelyBytes)) {
        return std::string(kUnknownSecret);
    }
    const std::string_view rest = client_final.substr(0, end);
    const std::string message =
        fmt::format("{},{},{}", login.client_first, login.server_first, rest);
    const std::string proof =
        security::from_base64(client_final.substr(end + kProof.size())).value_or("");
    std::string_view hidden = kUnknownSecret;
    for (const auto& [salted, each] : secrets_.salted(salting)) {
        const auto real = security::scram_credential(login.mechanism, salted, salt, iterations);
        if (!is_valid_proof(login.mechanism, real, message, proof)) continue;
        login.real_signature = server_signature(login.mechanism, real, message);
        hidden = each;
    }
    return fmt::format(
        "{}{}{}", rest, kProof,
        security::to_base64(client_proof(login.mechanism, salt_with(salting, hidden), message)));
}

// --- Responses.

wire::Bytes SecretFilter::on_response(const wire::Bytes& frame) {
    if (!awaited_ || frame.size() < wire::kFramePrefixSize) return frame;
    if (dialogue_ && dialogue_->has_bare_tokens) {
        awaited_.reset();
        return wire::Bytes(
            wire::encode_frame(on_server_token(frame.slice(wire::kFramePrefixSize).text())));
    }
    if (wire::peek_correlation_id(frame.span()) != awaited_->correlation_id) return frame;
    const wire::RequestPeek asked = *std::exchange(awaited_, std::nullopt);
    if (asked.api_key == wire::ApiKey::kSaslHandshake) {
        const auto accepted = success_in<wire::SaslHandshakeResponse>(frame, asked.api_version);
        dialogue_ = accepted ? offered_ : std::nullopt;
        return frame;
    }
    auto response = success_in<wire::SaslAuthenticateResponse>(frame, asked.api_version);
    if (!response || !dialogue_) return frame;
    response->auth_bytes = wire::Bytes::copy_of(on_server_token(response->auth_bytes.text()));
    return wire::Bytes(wire::encode_response(asked.correlation_id, asked.api_version, *response));
}

/// Translates a SASL token from the broker into the token to send to the real client.
/// Requires: the broker has accepted the client's token.
std::string SecretFilter::on_server_token(std::string_view token) {
    const bool is_scram = dialogue_->mechanism != security::Mechanism::kPlain;
    if (is_scram && dialogue_->server_first.empty()) return dialogue_->server_first = token;
    needs_login_ = false;
    const std::string signature = std::exchange(dialogue_, std::nullopt)->real_signature;
    return is_scram ? "v=" + security::to_base64(signature) : std::string(token);
}

}  // namespace assize::scenarios::serve
