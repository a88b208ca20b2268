#pragma once

#include <string>
#include <vector>

#include "reports/document/document.h"
#include "scenarios/search/confirm/confirmation.h"

namespace assize::scenarios::confirm {

/// Returns a sentence for each statement of Kafka's documentation that the anomaly contradicts. A
/// sentence has the exact text and its place, from guarantees.tsv.
std::vector<std::string> quotations_for(const Anomaly& anomaly);

/// Adds the sections that a maintainer of Kafka needs: the documented guarantee, the known cause,
/// the setup, the steps, the log lines, and what is required. The last four describe
/// Confirmation::example(), and are missing if it is null. `evidence` is the level of the setup and
/// of the log lines.
void add_bug_report(reports::Document& page, const Confirmation& all,
                    reports::Document::Level evidence);

}  // namespace assize::scenarios::confirm
