#pragma once

#include <string>
#include <utility>

#include "checkers/core/run_config.h"
#include "checkers/core/violation.h"
#include "checkers/properties/run_state.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Whether Kafka's documentation promises a property, with the reason in a sentence.
struct Guarantee {
    Promise promise;
    std::string reason;

    bool is_promised() const { return promise == Promise::kPromised; }
};

inline Guarantee promised(std::string reason) {
    return {.promise = Promise::kPromised, .reason = std::move(reason)};
}
inline Guarantee not_promised(std::string reason) {
    return {.promise = Promise::kNone, .reason = std::move(reason)};
}

/// The guarantees that Kafka's documentation gives for a configuration. Faults change none of them,
/// except that progress is promised only after they have ended.
class Contract {
public:
    /// Requires: both outlive this.
    Contract(const RunConfig& setup, const Healing& healing) : setup_(setup), healing_(healing) {}

    /// Returns the guarantee for the whole run: promised if it is promised to any client.
    Guarantee of(Property property) const;
    /// Returns the guarantee for the clients and records of a violation.
    Guarantee of(Property property, const Violation& violation) const;

private:
    Guarantee of_producers(Property property) const;
    Guarantee of_cluster(Property property) const;
    Guarantee of_progress(Property property) const;
    bool verifies_writes() const;

    const RunConfig& setup_;
    const Healing& healing_;
};

}  // namespace assize::checkers
