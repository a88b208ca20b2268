#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/app/agreement.h"
#include "model/wire/record.h"
#include "scenarios/plan/app_plan.h"
#include "scenarios/serve/gateway/session_inputs.h"

namespace assize::scenarios::serve {

/// Converts the records and the lines of each AgreementPlan to rows that can be compared.
class TableEvidence {
public:
    /// Requires: `plan` outlives this object, and `rules` has an entry for each of its agreements.
    TableEvidence(const AppPlan* plan, std::vector<checkers::app::AgreementRule> rules);

    bool concerns(const std::string& topic) const;
    void on_sent(const std::string& topic, const model::wire::Record& record);
    void on_final_read(const std::string& topic, std::string_view send,
                       const model::wire::Record& record);
    /// Takes the output of a listing after the end of the test.
    void on_listed(const CommandOutcome& listing);

    /// Returns true if the latest `listings`, by command, and the records that were sent agree.
    /// That only says whether to wait, because a record that was sent may be lost.
    bool agree_so_far(std::size_t index,
                      const std::map<std::string, CommandOutcome>& listings) const;
    const std::vector<checkers::app::AgreementRule>& rules() const { return rules_; }

private:
    const AppPlan* plan_;
    std::vector<checkers::app::AgreementRule> rules_;
    std::vector<checkers::app::RowsByKey> sent_;  // By agreement.
};

}  // namespace assize::scenarios::serve
