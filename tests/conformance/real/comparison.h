#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "tests/conformance/real/socket_cluster.h"
#include "tests/conformance/responses.h"
#include "tests/conformance/script.h"

namespace assize::conformance {

/// The first answer of a script that differs between a running node and the model.
struct Divergence {
    /// The API, the field and, for codes and missing values, Kafka's value and the model's:
    /// "EndTxn /errorCode 47 90".
    std::string kind;
    Difference difference;
    Script script;      // The drawn steps up to this answer.
    Script transcript;  // The same as they were played, with the opening and the node's answers.
};

/// The time that a running node gets for its answers and for the effects that follow them, in
/// percent of the model's.
enum class Pace : std::uint16_t { kQuick = 15, kAsModel = 100, kSlow = 600 };

/// Plays drawn scripts to one running node, each time with new names, and to new simulated nodes.
class BothTargets {
public:
    /// The rules (requests.json) must outlive it. `first_name` counts up for each play, and must
    /// not reach the numbers of an earlier program. No other program may use the node meanwhile.
    BothTargets(const Json& rules, NodeAddress node, std::uint32_t first_name);

    /// Returns true if the node answers a request.
    bool is_ready() const;
    /// Returns none if all answers are the same, or if the script uses a name that nothing binds.
    std::optional<Divergence> compare(const Script& script, Pace pace);
    /// Returns the divergence of a script if three plays with more time show the same kind.
    std::optional<Divergence> confirm(const Script& script);
    /// Removes steps, and then fields and elements of requests, while the kind stays the same.
    Divergence shrink(Divergence found);

    /// Returns the number of answers that compare() has compared.
    std::size_t responses() const { return responses_; }

private:
    Script prepared(const Script& script, const std::string& suffix) const;
    bool keeps_kind(const Script& candidate, Divergence& found);
    void shrink_steps(Divergence& found);
    void shrink_value(Divergence& found, std::size_t step, const Json::json_pointer& at);
    /// Deletes the topics of all plays: the node may not have listed the newest one last time.
    void delete_topics() const;

    const Json& rules_;
    NodeAddress node_;
    std::uint32_t next_name_;
    std::size_t responses_ = 0;
};

}  // namespace assize::conformance
