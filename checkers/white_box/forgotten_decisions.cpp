#include "checkers/white_box/forgotten_decisions.h"

#include <algorithm>
#include <utility>

namespace assize::checkers {

void ForgottenDecisions::on_sent_uncommitted(Decision decision) {
    if (std::ranges::count(decisions_, decision.written, &Decision::written) > 0) return;
    decisions_.push_back(std::move(decision));
}

void ForgottenDecisions::on_absent(sim::EventId written, sim::EventId loaded) {
    for (Decision& each : decisions_) {
        if (each.written == written && !each.forgotten) each.forgotten = loaded;
    }
}

const ForgottenDecisions::Decision* ForgottenDecisions::find(std::string_view id) const {
    const auto found = std::ranges::find_if(decisions_, [&](const Decision& each) {
        return each.forgotten && (id.empty() || id == each.id);
    });
    return found == decisions_.end() ? nullptr : &*found;
}

}  // namespace assize::checkers
