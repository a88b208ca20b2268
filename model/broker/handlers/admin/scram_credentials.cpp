#include "model/broker/handlers/admin/handlers.h"

#include <map>
#include <string>

#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

/// Returns how often the request lists each user. A request without users requests all.
std::map<std::string, int> asked_users(const metadata::MetadataImage& image,
                                       const wire::DescribeUserScramCredentialsRequest& request) {
    std::map<std::string, int> users;
    if (request.users && !request.users->empty()) {
        for (const auto& user : *request.users) users[user.name] += 1;
    } else {
        for (const auto& [user, credential] : *image.scram_users) users[user.first] = 1;
    }
    return users;
}

}  // namespace

wire::DescribeUserScramCredentialsResponse on_describe_user_scram_credentials(
    sim::Fiber&, BrokerServices& broker, const rpc::RequestContext&,
    const wire::DescribeUserScramCredentialsRequest& request) {
    const metadata::MetadataImage& image = broker.image();
    wire::DescribeUserScramCredentialsResponse response{.error_message = std::nullopt};
    for (const auto& [name, count] : asked_users(image, request)) {
        auto& result = response.results.emplace_back();
        result.user = name;
        result.error_message.reset();
        if (count > 1) {
            result.error_code = wire::ErrorCode::kDuplicateResource;
            result.error_message = "The request names the user more than once.";
            continue;
        }
        for (const auto& [user, credential] : *image.scram_users) {
            if (user.first != name) continue;
            result.credential_infos.push_back({user.second, credential.iterations});
        }
        if (!result.credential_infos.empty()) continue;
        result.error_code = wire::ErrorCode::kResourceNotFound;
        result.error_message = "The user has no credentials.";
    }
    return response;
}

}  // namespace assize::model::broker
