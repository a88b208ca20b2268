#pragma once

#include <string>

#include "checkers/history/read.h"
#include "checkers/jepsen/check.h"

namespace assize::scenarios {

/// The result of `assize check`.
struct HistoryReport {
    const std::string& path;
    const checkers::HistoryFile& file;
    const checkers::Setting& setting;
    const checkers::HistoryVerdict& verdict;
};

/// Prints a few lines for each kind of anomaly, with at most two examples.
void print_text(const HistoryReport& report);

/// Prints {"valid", "anomalies", "info", ...}, with the first 32 anomalies of each kind.
void print_json(const HistoryReport& report);

}  // namespace assize::scenarios
