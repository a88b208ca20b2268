#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "checkers/verdict.h"
#include "model/facts/rpc.h"
#include "model/wire/frame.h"
#include "sim/trace.h"

namespace assize::scenarios::serve {

/// Tracks the requests of real clients that a broker rejected because it does not support their API
/// or version. The broker closes the connection in this case. Such a client cannot do its work, so
/// the session cannot judge the client. At most 100 combinations of client id, API and version are
/// stored.
class RejectedRequests {
public:
    /// Records the rejection if it is about an unsupported API or version, and if it names the API
    /// and version in `header`. They can differ if a fault has corrupted the request. Returns true
    /// if both conditions hold.
    bool on_refused(const model::wire::RequestHeader& header, const model::RequestRefused& refusal,
                    sim::EventId event);
    /// Forgets the client's rejections for this API, because the client has found a version that
    /// works.
    void on_response(const model::wire::RequestHeader& header);

    /// Returns a sentence for each client id, API and version, in printable ASCII.
    std::vector<std::string> in_words() const;
    /// If there are rejections, adds the guarantee client.understood as undecided, and updates the
    /// result of the verdict.
    void add_to(checkers::Verdict& verdict) const;

private:
    struct Rejection {
        std::string sentence;
        sim::EventId first;
        std::int64_t times = 0;
    };
    using Key = std::tuple<std::string, model::wire::ApiKey, std::int16_t>;

    std::map<Key, Rejection> rejections_;  // Keyed by client id, API and version.
};

}  // namespace assize::scenarios::serve
