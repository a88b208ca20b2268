#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/core/delivery_summary.h"

namespace assize::checkers::app {

/// The effect of one record of a topic on a table. The key of a row is its first column.
struct RowChange {
    std::optional<std::string> record_key;
    std::optional<ResultRecord> row;  // It is not set if the record deletes the row.
    std::string problem = {};         // Says why the record has neither effect, as in "has no key".
};

/// The table that a series of changes leaves behind.
class RowsByKey {
public:
    /// A record without a key stands for the row with the same first column.
    void apply(const RowChange& change) {
        const std::string key = change.record_key.value_or(change.row ? change.row->key : "");
        if (change.row) rows_[key] = *change.row;
        if (!change.row) rows_.erase(key);
    }
    /// Returns the rows, sorted.
    std::vector<ResultRecord> rows() const {
        std::vector<ResultRecord> all;
        for (const auto& [key, row] : rows_) all.push_back(row);
        std::ranges::sort(all);
        return all;
    }

private:
    std::map<std::string, ResultRecord> rows_;
};

/// A table that must have the same rows as a topic or another table, and the evidence about both.
struct AgreementRule {
    struct Side {
        std::string name;  // A topic, or the command of `listing` in backticks.
        std::optional<std::int32_t> listing = std::nullopt;
        std::vector<ResultRecord> rows = {};  // The rows of the listing, sorted.
    };
    Side of;
    Side with;
    /// The records that the final read found in the topic, by their sends, such as "shop/41".
    std::map<std::string, RowChange> changes = {};
};

}  // namespace assize::checkers::app
