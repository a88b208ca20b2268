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

/// The requests of real clients that a broker rejected by closing the connection, because it does
/// not support their API or version. Such a client cannot do its work, so the session says nothing
/// about it. It keeps at most 100 combinations of client id, API and version.
class RejectedRequests {
public:
    /// Notes the rejection if it is about the request with this header, and returns true then.
    /// A request that a fault has damaged does not match its header.
    bool on_refused(const model::wire::RequestHeader& header, const model::RequestRefused& refusal,
                    sim::EventId event);
    /// Forgets the client's rejections for this API: it has found a version that works.
    void on_response(const model::wire::RequestHeader& header);

    /// Returns a sentence for each client id, API and version, in printable ASCII.
    std::vector<std::string> in_words() const;
    /// Adds the undecided property client.understood if there are rejections, and updates the
    /// result of the verdict.
    void add_to(checkers::Verdict& verdict) const;

private:
    struct Rejection {
        std::string sentence;
        sim::EventId first;
        std::int64_t times = 0;
    };
    using Key = std::tuple<std::string, model::wire::ApiKey, std::int16_t>;

    std::map<Key, Rejection> rejections_;  // By client id, API and version.
};

}  // namespace assize::scenarios::serve
