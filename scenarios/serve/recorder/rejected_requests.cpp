#include "scenarios/serve/recorder/rejected_requests.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "checkers/app/client_error.h"
#include "checkers/core/property_table.h"
#include "scenarios/serve/app/record_identity.h"

namespace assize::scenarios::serve {

bool RejectedRequests::on_rejected(const model::wire::RequestHeader& header,
                                   const model::RequestRejected& rejection, sim::EventId event) {
    using enum model::RejectionReason;
    const auto key = static_cast<std::int16_t>(header.api_key);
    const bool is_unsupported =
        rejection.reason == kUnsupportedApi || rejection.reason == kUnsupportedVersion;
    if (!is_unsupported || rejection.api_key != key || rejection.api_version != header.api_version)
        return false;
    add(header, {fmt::format("the brokers do not support that {}",
                             rejection.reason == kUnsupportedVersion ? "version" : "API"),
                 event});
    return true;
}

void RejectedRequests::on_missing_feature(const model::wire::RequestHeader& header,
                                          const std::string& feature, sim::EventId event) {
    add(header,
        {.sentence = fmt::format("the model does not support {}, although Kafka does", feature),
         .first = event,
         .is_permanent = true});
}

void RejectedRequests::add(const model::wire::RequestHeader& header, Rejection rejection) {
    constexpr std::size_t kRejectionsMax = 100;
    const std::string client = header.client_id.value_or("");
    const Key kind{client, header.api_key, header.api_version};
    if (rejections_.size() >= kRejectionsMax && !rejections_.contains(kind)) return;
    latest_ = rejection.first;
    rejection.sentence = fmt::format(
        "{} sent {} v{}, and {}",
        client.empty() ? "a client" : "the client \"" + printable_identity(client) + '"',
        to_string(header.api_key), header.api_version, rejection.sentence);
    rejections_.try_emplace(kind, std::move(rejection)).first->second.times += 1;
}

void RejectedRequests::on_response(const model::wire::RequestHeader& header) {
    std::erase_if(rejections_, [&](const auto& each) {
        if (each.second.is_permanent) return false;
        const auto& [client, api, version] = each.first;
        // An empty client id matches any client, because SecretFilter removes the client id from a
        // request whose version is unknown to Kafka.
        return api == header.api_key && (client.empty() || client == header.client_id);
    });
}

std::vector<std::string> RejectedRequests::in_words() const {
    std::vector<std::string> sentences;
    for (const auto& [kind, rejection] : rejections_) sentences.push_back(rejection.sentence);
    return sentences;
}

checkers::Findings RejectedRequests::findings() const {
    checkers::Findings found{.property = checkers::Property::kClientUnderstood,
                             .was_tested = true,
                             .guarantee = checkers::guaranteed(
                                 "a client whose requests are rejected cannot be checked")};
    if (rejections_.empty()) return found;
    const Rejection* earliest = &rejections_.begin()->second;
    for (const auto& [kind, rejection] : rejections_) {
        found.exposure["rejected"] += rejection.times;
        if (rejection.first < earliest->first) earliest = &rejection;
    }
    checkers::PropertyVerdict description;
    description.summary = earliest->sentence;
    description.expected = "the brokers support each request of a real client";
    description.observed = fmt::format("{}", fmt::join(in_words(), "; "));
    description.witness = {{earliest->first, "the first rejected request"}};
    found.doubts = {
        checkers::app::client_error(description, *found.guarantee, std::ssize(rejections_))};
    return found;
}

}  // namespace assize::scenarios::serve
