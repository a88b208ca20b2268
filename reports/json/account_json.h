#pragma once

#include <nlohmann/json.hpp>
#include <vector>

#include "checkers/verdict.h"

namespace assize::reports {

/// The events of a witness and their roles, as lists beside each other.
struct WitnessLists {
    nlohmann::ordered_json events = nlohmann::ordered_json::array();
    nlohmann::ordered_json roles = nlohmann::ordered_json::array();

    explicit WitnessLists(const std::vector<checkers::WitnessStep>& witness);
};

// Accounts with the members that they have in verdict.json, and in the data of report.html.

nlohmann::ordered_json account_json(const checkers::GroupAccount& account);
nlohmann::ordered_json account_json(const checkers::PipelineAccount& account);
nlohmann::ordered_json account_json(const checkers::ErrorAccount& account);
nlohmann::ordered_json account_json(const checkers::Advice& advice);

/// Returns the account of a run. Its members have the names of the fields; those that hold a time
/// end in "_ms" and have milliseconds, with fractions.
nlohmann::ordered_json account_json(const checkers::RunImpact& account);

/// Returns a list of accounts.
template <class Account>
nlohmann::ordered_json accounts_json(const std::vector<Account>& accounts) {
    nlohmann::ordered_json all = nlohmann::ordered_json::array();
    for (const Account& account : accounts) all.push_back(account_json(account));
    return all;
}

}  // namespace assize::reports
