#include "model/security/sasl_server.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "model/config/words.h"
#include "model/planted_bug_list.h"

namespace assize::model::security {

namespace {

/// Returns the first parts of a token: enough to see that there are too many.
std::vector<std::string_view> fields_of(std::string_view token, char separator) {
    std::vector<std::string_view> fields;
    for (const std::string_view each : config::Words(token, separator)) {
        if (fields.size() == 4) break;
        fields.push_back(each);
    }
    return fields;
}

bool is_nonce(std::string_view text) {
    return !text.empty() && std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
}

}  // namespace

sim::Result<std::string, LoginFailure> SaslServer::evaluate(std::string_view token) {
    if (mechanism() == Mechanism::kPlain) return on_plain(token);
    return nonce_sent_.empty() ? on_client_first(token) : on_client_final(token);
}

// [authzid] NUL user NUL password
sim::Result<std::string, LoginFailure> SaslServer::on_plain(std::string_view token) {
    const auto fields = fields_of(token, '\0');
    if (fields.size() != 3 || fields[1].empty() || fields[2].empty()) {
        return sim::Failure(LoginFailure::kBadToken);
    }
    const auto& passwords = options_.listener.plain_passwords;
    const auto known = passwords.find(fields[1]);
    if (known != passwords.end()) user_ = known->first;
    if (known == passwords.end() || known->second != fields[2]) {
        return sim::Failure(LoginFailure::kWrongPassword);
    }
    if (!fields[0].empty() && fields[0] != user_) return sim::Failure(LoginFailure::kBadToken);
    is_complete_ = true;
    return std::string();
}

// n,[a=authzid],n=user,r=nonce[,extensions]
sim::Result<std::string, LoginFailure> SaslServer::on_client_first(std::string_view token) {
    const auto fields = fields_of(token, ',');
    if (fields.size() < 4 || fields[0] != "n" || !fields[2].starts_with("n=") ||
        !fields[3].starts_with("r=") || !is_nonce(fields[3].substr(2))) {
        return sim::Failure(LoginFailure::kBadToken);
    }
    const std::string_view name = fields[2].substr(2);
    const auto user = from_sasl_name(name);
    // The extension `tokenauth` names a delegation token instead of a user.
    if (!user || (!fields[1].empty() && fields[1] != fmt::format("a={}", name)) ||
        token.find(",tokenauth=true") != token.npos) {
        return sim::Failure(LoginFailure::kBadToken);
    }
    const ScramCredential* credential = options_.find_credential(*user, mechanism());
    if (!credential) return sim::Failure(LoginFailure::kWrongPassword);

    user_ = *user;
    credential_ = *credential;
    nonce_sent_ = fmt::format("{}{}", fields[3].substr(2), options_.nonce);
    std::string first = fmt::format("r={},s={},i={}", nonce_sent_, to_base64(credential_.salt),
                                    credential_.iterations);
    first_messages_ = fmt::format("{},{},", token.substr(fields[1].size() + 3), first);
    return first;
}

// c=binding,r=nonce[,extensions],p=proof
sim::Result<std::string, LoginFailure> SaslServer::on_client_final(std::string_view token) {
    const auto fields = fields_of(token, ',');
    const std::size_t end = token.rfind(",p=");
    const auto proof = end == token.npos ? std::nullopt : from_base64(token.substr(end + 3));
    if (!proof || fields.size() < 3 || !fields[0].starts_with("c=") ||
        !fields[1].starts_with("r=")) {
        return sim::Failure(LoginFailure::kBadToken);
    }
    nonce_returned_ = fields[1].substr(2);
    // Kafka 4 requires equal nonces, so it rejects librdkafka before 2.6.1, which repeats its own
    // nonce. Kafka 3.9 accepts that, but the model has no SCRAM in ZooKeeper mode.
    if (nonce_returned_ != nonce_sent_ && options_.bug != PlantedBug::kScramNonceNotChecked) {
        return sim::Failure(LoginFailure::kBadToken);
    }
    const std::string signed_text = fmt::format("{}{}", first_messages_, token.substr(0, end));
    if (!is_valid_proof(mechanism(), credential_, signed_text, *proof)) {
        return sim::Failure(LoginFailure::kWrongPassword);
    }
    is_complete_ = true;
    return "v=" + to_base64(server_signature(mechanism(), credential_, signed_text));
}

}  // namespace assize::model::security
