#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "checkers/app/client_request.h"
#include "checkers/properties/property.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers::app {

/// Tracks the requests of real clients that a broker rejected because it does not support their API
/// or version. The broker closes the connection in this case. Such a client cannot do its work, so
/// the session cannot judge the client. At most 100 combinations of client id, API and version are
/// stored.
class RejectedRequests {
public:
    struct Header {
        std::string client_id;
        std::string printable_id;  // The client id as reports show it.
        RequestApi api;
        std::int16_t api_version;
    };

    /// Records the rejection and returns true, if the broker rejected the API and version in
    /// `header` as unsupported. Otherwise returns false. The broker may have seen another API or
    /// version if a fault has corrupted the request.
    bool on_rejected(const Header& header, const model::RequestRejected& rejection,
                     sim::EventId event);
    /// Records a request that needs a feature of Kafka 3.9 that the model does not have. The broker
    /// responds with an error, so on_response() does not forget this rejection.
    void on_missing_feature(const Header& header, const std::string& feature, sim::EventId event);
    /// Forgets the client's rejections for this API, because the client has found a version that
    /// works.
    void on_response(const std::optional<std::string>& client_id, RequestApi api);

    /// Returns true if the latest rejection was recorded for this event.
    bool is_latest(sim::EventId event) const { return latest_ == event; }
    /// Returns a sentence for each client id, API and version, in printable ASCII.
    std::vector<std::string> in_words() const;
    /// Returns the findings of client.understood, which is undecided if any request was rejected.
    Findings findings() const;

private:
    struct Rejection {
        std::string sentence;
        sim::EventId first;
        std::int64_t times = 0;
        bool is_permanent = false;
    };
    using Key = std::tuple<std::string, std::int16_t, std::int16_t>;

    /// Counts a rejection. Its sentence must contain only the reason.
    void add(const Header& header, Rejection rejection);

    std::map<Key, Rejection> rejections_;  // Keyed by client id, API and version.
    std::optional<sim::EventId> latest_;
};

}  // namespace assize::checkers::app
