#include "model/controller/decisions.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <limits>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "model/metadata/image.h"

#include "model/metadata/delta.h"

namespace assize::model::controller {

namespace {

using metadata::QuotaEntity;

// --- Quotas.

/// A quota, and its maximum if it has to be an integer.
struct QuotaKey {
    std::string_view name;
    std::optional<std::int64_t> whole_max = std::nullopt;
};
constexpr QuotaKey kClientKeys[] = {
    {"producer_byte_rate", std::numeric_limits<std::int64_t>::max()},
    {"consumer_byte_rate", std::numeric_limits<std::int64_t>::max()},
    {"request_percentage"},
    {"controller_mutation_rate"},
};
constexpr QuotaKey kIpKeys[] = {
    {"connection_creation_rate", std::numeric_limits<std::int32_t>::max()},
};

bool is_ip_address(std::string_view text) {
    if (text.find(':') != text.npos) {
        return text.find_first_not_of("0123456789abcdefABCDEF:.") == text.npos;
    }
    int parts = 0;
    const char* next = text.data();
    const char* const end = next + text.size();
    for (;;) {
        std::uint8_t part = 0;
        const auto read = std::from_chars(next, end, part);
        if (read.ec != std::errc()) return false;
        parts += 1;
        if (read.ptr == end) return parts == 4;
        if (*read.ptr != '.') return false;
        next = read.ptr + 1;
    }
}

Decision<std::span<const QuotaKey>> keys_of(const QuotaEntity& entity) {
    const auto invalid = [](std::string why) {
        return reject(ErrorCode::kInvalidRequest, std::move(why));
    };
    if (entity.empty()) return invalid("Invalid empty client quota entity");
    for (const auto& [type, name] : entity) {
        if (type != "user" && type != "client-id" && type != "ip") {
            return invalid(fmt::format("Unhandled client quota entity type: {}", type));
        }
        if (name && name->empty()) return invalid(fmt::format("Empty {} not supported", type));
    }
    const auto ip = entity.find("ip");
    if (ip == entity.end()) return std::span<const QuotaKey>(kClientKeys);
    if (entity.size() > 1) return invalid("An ip entity cannot be combined with others.");
    if (ip->second && !is_ip_address(*ip->second)) {
        return invalid(fmt::format("{} is not a valid IP address.", *ip->second));
    }
    return std::span<const QuotaKey>(kIpKeys);
}

Decision<void> check_quota(std::span<const QuotaKey> keys, std::string_view name,
                           wire::Float64 value) {
    const auto invalid = [](std::string why) {
        return reject(ErrorCode::kInvalidRequest, std::move(why));
    };
    const auto key = std::ranges::find(keys, name, &QuotaKey::name);
    if (key == keys.end()) return invalid(fmt::format("Invalid configuration key {}", name));
    if (value <= 0) return invalid(fmt::format("Quota {} must be greater than 0", name));
    if (key->whole_max && !wire::is_whole(value, *key->whole_max)) {
        return invalid(fmt::format("{} has to be a whole number up to {}.", name, *key->whole_max));
    }
    return {};
}

using QuotaAlteration = wire::AlterClientQuotasRequest::Entry;

/// Returns the records that change the quotas of an entity.
Decision<std::vector<MetadataRecord>> alter_quotas(const MetadataImage& image,
                                                   const QuotaEntity& entity,
                                                   const QuotaAlteration& alteration) {
    const auto keys = TRY(keys_of(entity));
    const auto known = image.client_quotas->find(entity);
    const std::map<std::string, wire::Float64> none;
    const auto& current = known == image.client_quotas->end() ? none : known->second;
    std::map<std::string, const QuotaAlteration::Op*> operations;
    std::vector<MetadataRecord> records;
    for (const auto& operation : alteration.ops) {
        if (!operations.emplace(operation.key, &operation).second) {
            return reject(ErrorCode::kInvalidRequest,
                          fmt::format("Duplicate quota key {}", operation.key));
        }
    }
    for (const auto& [key, operation] : operations) {
        const auto old = current.find(key);
        if (!operation->remove) TRY(check_quota(keys, key, operation->value));
        const bool changes = operation->remove
                                 ? old != current.end()
                                 : old == current.end() || old->second != operation->value;
        if (!changes) continue;
        wire::ClientQuotaRecord record;
        for (const auto& [type, name] : entity) record.entity.push_back({type, name});
        record.key = key;
        record.value = operation->remove ? 0 : operation->value;
        record.remove = operation->remove;
        records.push_back(std::move(record));
    }
    return records;
}

}  // namespace

ControllerResult<wire::AlterClientQuotasResponse> alter_client_quotas(
    const ClusterView& view, const wire::AlterClientQuotasRequest& request) {
    ControllerResult<wire::AlterClientQuotasResponse> result;
    std::map<QuotaEntity, Rejection> outcomes;
    for (const QuotaAlteration& alteration : request.entries) {
        QuotaEntity entity;
        for (const auto& each : alteration.entity) {
            entity.insert_or_assign(each.entity_type, each.entity_name);
        }
        if (outcomes.contains(entity)) {  // Only the first alteration counts, as in Kafka.
            outcomes[entity] = {ErrorCode::kInvalidRequest, "Ignoring duplicate entity"};
            continue;
        }
        auto records = alter_quotas(view.image, entity, alteration);
        outcomes[entity] = records ? Rejection{ErrorCode::kNone} : records.error();
        if (records) std::ranges::move(*records, std::back_inserter(result.records));
    }
    for (const auto& [entity, outcome] : outcomes) {
        auto& response = result.response.entries.emplace_back();
        response.error_code = outcome.code;
        response.error_message.reset();
        if (outcome.code != ErrorCode::kNone) response.error_message = outcome.message;
        for (const auto& [type, name] : entity) response.entity.push_back({type, name});
    }
    if (request.validate_only) result.records.clear();
    return result;
}

// --- Credentials.

namespace {

constexpr std::int8_t kMechanisms = 2;  // SCRAM-SHA-256 and SCRAM-SHA-512, from 1.

Decision<void> check_user(const std::string& name, std::int8_t mechanism) {
    if (name.empty()) {
        return reject(ErrorCode::kUnacceptableCredential, "Username must not be empty");
    }
    if (mechanism >= 1 && mechanism <= kMechanisms) return {};
    return reject(ErrorCode::kUnsupportedSaslMechanism, "Unknown SCRAM mechanism");
}

using Deletion = wire::AlterUserScramCredentialsRequest::Deletion;
using Upsertion = wire::AlterUserScramCredentialsRequest::Upsertion;

Decision<MetadataRecord> alter_credential(const MetadataImage& image, const Deletion& deletion) {
    TRY(check_user(deletion.name, deletion.mechanism));
    if (!image.scram_users->contains({deletion.name, deletion.mechanism})) {
        return reject(ErrorCode::kResourceNotFound, "The user has no such credential.");
    }
    wire::RemoveUserScramCredentialRecord record{.name = deletion.name,
                                                 .mechanism = deletion.mechanism};
    return MetadataRecord(std::move(record));
}

Decision<MetadataRecord> alter_credential(const MetadataImage&, const Upsertion& upsertion) {
    TRY(check_user(upsertion.name, upsertion.mechanism));
    if (upsertion.iterations < security::kScramIterationsMin ||
        upsertion.iterations > security::kScramIterationsMax) {
        return reject(ErrorCode::kUnacceptableCredential,
                      fmt::format("The iterations must be between {} and {}.",
                                  security::kScramIterationsMin, security::kScramIterationsMax));
    }
    return MetadataRecord(metadata::to_record(
        metadata::ScramCredentialKey(upsertion.name, upsertion.mechanism),
        security::scram_credential(static_cast<security::Mechanism>(upsertion.mechanism),
                                   upsertion.salted_password.text(), upsertion.salt.text(),
                                   upsertion.iterations)));
}

using CredentialChanges = std::map<std::string, Decision<MetadataRecord>>;  // By user.

/// Keeps the first error of a user, and rejects a second change after a valid one.
template <class Alterations>
void alter_credentials(const MetadataImage& image, const Alterations& alterations,
                       CredentialChanges& changes) {
    for (const auto& alteration : alterations) {
        const auto known = changes.find(alteration.name);
        if (known == changes.end()) {
            changes.emplace(alteration.name, alter_credential(image, alteration));
        } else if (known->second) {
            known->second = reject(ErrorCode::kDuplicateResource,
                                   "A user credential cannot be altered twice in one request");
        }
    }
}

}  // namespace

ControllerResult<wire::AlterUserScramCredentialsResponse> alter_scram_credentials(
    const ClusterView& view, const wire::AlterUserScramCredentialsRequest& request) {
    CredentialChanges changes;
    alter_credentials(view.image, request.deletions, changes);
    alter_credentials(view.image, request.upsertions, changes);
    ControllerResult<wire::AlterUserScramCredentialsResponse> result;
    for (const auto& [user, change] : changes) {
        auto& response = result.response.results.emplace_back();
        response.user = user;
        response.error_message.reset();
        if (change) {
            result.records.push_back(*change);
        } else {
            response.error_code = change.error().code;
            response.error_message = change.error().message;
        }
    }
    return result;
}

}  // namespace assize::model::controller
