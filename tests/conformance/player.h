#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/wire/api_key.h"
#include "sim/result.h"
#include "tests/conformance/responses.h"
#include "tests/conformance/script.h"
#include "tests/conformance/test_cluster.h"
#include "tests/conformance/values.h"

namespace assize::conformance {

/// A difference between Kafka's answer and ours, and the line of the script.
struct StepDifference {
    std::size_t line;
    Difference difference;
};

/// The result of a script.
struct Played {
    std::vector<StepDifference> differences;  // Empty if all answers are the same.
    std::vector<std::string> notes;  // Settings and features that the simulated cluster lacks.
};

/// Takes the steps of one script. The cluster and the bindings must outlive it.
class Player {
public:
    Player(ScriptCluster& cluster, const WantedCluster& wanted, Bindings& bindings)
        : cluster_(cluster), has_zookeeper_(wanted.has_zookeeper), bindings_(bindings) {}

    /// Returns the answer as a transcript has it, or null if the step waits for none.
    /// Fails: if the step cannot be done, with the reason.
    sim::Result<Json, ScriptError> take(const Step& step);

private:
    /// A request whose answer is awaited.
    struct Request {
        std::string connection;
        const model::wire::Api* api;
        std::int16_t response_version;
        std::int32_t correlation_id;
    };
    using Reported = sim::Result<Json, ScriptError>;

    Reported execute(const Step& step);
    Reported exchange_bytes(const Step& step, const std::string& on);
    Reported ask(const Step& step, const std::string& on);
    Reported ask_zookeeper(const Step& step);
    sim::Result<Request, ScriptError> send(const Step& step, const std::string& name,
                                           const std::string& on);
    /// Waits for the answer, binds the values that the step names, and makes the answer comparable.
    Json respond(const Step& step, const Request& sent);
    void bind(const Step& step, const Json& message);

    ScriptCluster& cluster_;
    bool has_zookeeper_;
    Bindings& bindings_;
    std::map<std::string, Request> sent_;  // By their names in the script.
    std::int32_t correlation_id_ = 0;
};

/// Plays a script to a new cluster and compares the answers.
/// Fails: a step that cannot be done, such as a request with a field that Kafka does not have.
sim::Result<Played, ScriptError> play(const Script& script);

/// Like play(), to a cluster that exists. Adds the values that the steps bind to `bindings`.
sim::Result<std::vector<StepDifference>, ScriptError> play(const Script& script,
                                                           ScriptCluster& cluster,
                                                           Bindings& bindings);

/// Returns the script with the answers of this cluster in place of its own. Fails: like play().
sim::Result<Script, ScriptError> record(Script script, ScriptCluster& cluster);

}  // namespace assize::conformance
