#include "scenarios/serve/http/client.h"

#include <httplib.h>

namespace assize::scenarios::http {

ApiClient::ApiClient(const std::string& url, const std::string& token)
    : client_(std::make_unique<httplib::Client>(url)) {
    constexpr time_t kConnectSeconds = 10;
    constexpr time_t kWeekSeconds = 7 * 24 * 3600;
    client_->set_bearer_token_auth(token);
    client_->set_connection_timeout(kConnectSeconds);
    client_->set_read_timeout(kWeekSeconds);
    client_->set_keep_alive(true);
    client_->set_tcp_nodelay(true);
}

ApiClient::~ApiClient() = default;

sim::Result<Reply, std::string> ApiClient::send(const std::string& method, const std::string& path,
                                                const std::string& body) {
    httplib::Request request;
    request.method = method;
    request.path = path;
    request.body = body;
    request.set_header("Content-Type", kJsonType);
    const httplib::Result result = client_->send(request);
    if (result)
        return Reply{result->body, result->status, result->get_header_value("Content-Type")};
    return sim::Failure(result.error() == httplib::Error::Connection ? "nothing listens there"
                                                                     : "it sent no reply");
}

}  // namespace assize::scenarios::http
