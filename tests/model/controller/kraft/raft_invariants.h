#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checkers/invariants/invariant_table.h"
#include "checkers/invariants/kraft/kraft_checker.h"
#include "checkers/invariants/violation.h"
#include "sim/trace.h"

namespace assize::model::kraft {

/// The checks of the metadata quorum, for a simulation with only a quorum. A violation is a line
/// that begins with its invariant.
class RaftInvariants final : public sim::TraceSubscriber {
public:
    void on_event(const sim::Event& event) override {
        found_.set_event(event.id);
        checker_.on_event(event);
    }
    /// Called when the disk of a node was replaced by an empty one.
    void wiped(int node) { checker_.wiped(node); }

    const std::vector<std::string>& violations() const { return lines_; }
    /// Returns the end of the committed records.
    std::int64_t committed_end() const { return checker_.committed_end(); }

private:
    std::vector<std::string> lines_;
    checkers::Violations found_{[this](const checkers::InvariantViolation& violation) {
        lines_.push_back(std::string(to_string(violation.invariant)) + ": " + violation.about +
                         ": " + violation.observed);
    }};
    checkers::KraftChecker checker_{found_};
};

}  // namespace assize::model::kraft
