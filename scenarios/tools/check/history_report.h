#pragma once

#include "checkers/jepsen/check.h"
#include "checkers/jepsen/history/read.h"
#include "reports/document/document.h"

namespace assize::scenarios {

/// The result of `assize check`.
struct HistoryReport {
    const checkers::HistoryFile& file;
    const checkers::Setting& setting;
    const checkers::HistoryVerdict& verdict;
};

/// Returns the result with a section for each kind of anomaly, which has at most two examples.
reports::Document history_document(const HistoryReport& report);

/// Prints {"valid", "anomalies", "info", ...}, with the first 32 anomalies of each kind.
void print_json(const HistoryReport& report);

}  // namespace assize::scenarios
