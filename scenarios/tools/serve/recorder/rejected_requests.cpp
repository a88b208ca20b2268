#include "scenarios/tools/serve/recorder/rejected_requests.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "scenarios/tools/serve/app/record_identity.h"

namespace assize::scenarios::serve {

bool RejectedRequests::on_refused(const model::wire::RequestHeader& header,
                                  const model::RequestRefused& refusal, sim::EventId event) {
    using enum model::RefusalReason;
    constexpr std::size_t kRejectionsMax = 100;
    const auto key = static_cast<std::int16_t>(header.api_key);
    const bool is_unsupported =
        refusal.reason == kUnsupportedApi || refusal.reason == kUnsupportedVersion;
    if (!is_unsupported || refusal.api_key != key || refusal.api_version != header.api_version)
        return false;

    const std::string client = header.client_id.value_or("");
    const Key kind{client, header.api_key, header.api_version};
    if (rejections_.size() >= kRejectionsMax && !rejections_.contains(kind)) return true;
    std::string sentence = fmt::format(
        "{} sent {} v{}, and the brokers do not support that {}",
        client.empty() ? "a client" : "the client \"" + printable_identity(client) + '"',
        to_string(header.api_key), header.api_version,
        refusal.reason == kUnsupportedVersion ? "version" : "API");
    rejections_.try_emplace(kind, Rejection{std::move(sentence), event}).first->second.times += 1;
    return true;
}

void RejectedRequests::on_response(const model::wire::RequestHeader& header) {
    std::erase_if(rejections_, [&](const auto& each) {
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

void RejectedRequests::add_to(checkers::Verdict& verdict) const {
    if (rejections_.empty()) return;
    checkers::PropertyVerdict property{
        .name = "client.understood",
        .promise = checkers::Promise::kPromised,
        .reason = "a client whose requests are rejected cannot be checked",
        .status = checkers::Status::kUndecided,
        .expected = "the brokers support each request of a real client",
        .observed = fmt::format("{}", fmt::join(in_words(), "; ")),
        .cases = std::ssize(rejections_)};
    const Rejection* earliest = &rejections_.begin()->second;
    for (const auto& [kind, rejection] : rejections_) {
        property.exposure["rejected"] += rejection.times;
        if (rejection.first < earliest->first) earliest = &rejection;
    }
    property.summary = earliest->sentence;
    property.witness = {{earliest->first, "the first rejected request"}};
    verdict.properties.push_back(std::move(property));
    checkers::settle(verdict);
}

}  // namespace assize::scenarios::serve
