#include "checkers/app/rejected_requests.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "checkers/app/client_error.h"
#include "checkers/core/property_table.h"

namespace assize::checkers::app {

bool RejectedRequests::on_rejected(const Header& header, const model::RequestRejected& rejection,
                                   sim::EventId event) {
    using enum model::RejectionReason;
    const bool is_unsupported =
        rejection.reason == kUnsupportedApi || rejection.reason == kUnsupportedVersion;
    if (!is_unsupported || rejection.api_key != header.api.key ||
        rejection.api_version != header.api_version)
        return false;
    add(header, {fmt::format("the brokers do not support that {}",
                             rejection.reason == kUnsupportedVersion ? "version" : "API"),
                 event});
    return true;
}

void RejectedRequests::on_missing_feature(const Header& header, const std::string& feature,
                                          sim::EventId event) {
    add(header,
        {.sentence = fmt::format("the model does not support {}, although Kafka does", feature),
         .first = event,
         .is_permanent = true});
}

void RejectedRequests::add(const Header& header, Rejection rejection) {
    constexpr std::size_t kRejectionsMax = 100;
    const std::string& client = header.client_id;
    const Key kind{client, header.api.key, header.api_version};
    if (rejections_.size() >= kRejectionsMax && !rejections_.contains(kind)) return;
    latest_ = rejection.first;
    rejection.sentence =
        fmt::format("{} sent {} v{}, and {}",
                    client.empty() ? "a client" : "the client \"" + header.printable_id + '"',
                    std::string_view(header.api.name), header.api_version, rejection.sentence);
    rejections_.try_emplace(kind, std::move(rejection)).first->second.times += 1;
}

void RejectedRequests::on_response(const std::optional<std::string>& client_id, RequestApi api) {
    std::erase_if(rejections_, [&](const auto& each) {
        if (each.second.is_permanent) return false;
        const auto& [client, key, version] = each.first;
        // An empty client id matches any client, because SecretFilter removes the client id from a
        // request whose version is unknown to Kafka.
        return key == api.key && (client.empty() || client == client_id);
    });
}

std::vector<std::string> RejectedRequests::in_words() const {
    std::vector<std::string> sentences;
    for (const auto& [kind, rejection] : rejections_) sentences.push_back(rejection.sentence);
    return sentences;
}

Findings RejectedRequests::findings() const {
    Findings found{
        .property = Property::kClientUnderstood,
        .was_tested = true,
        .guarantee = guaranteed("a client whose requests are rejected cannot be checked")};
    if (rejections_.empty()) return found;
    const Rejection* earliest = &rejections_.begin()->second;
    for (const auto& [kind, rejection] : rejections_) {
        found.exposure["rejected"] += rejection.times;
        if (rejection.first < earliest->first) earliest = &rejection;
    }
    PropertyVerdict description;
    description.summary = earliest->sentence;
    description.expected = "the brokers support each request of a real client";
    description.observed = fmt::format("{}", fmt::join(in_words(), "; "));
    description.witness = {{earliest->first, "the first rejected request"}};
    found.doubts = {client_error(description, *found.guarantee, std::ssize(rejections_))};
    return found;
}

}  // namespace assize::checkers::app
