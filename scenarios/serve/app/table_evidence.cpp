#include "scenarios/serve/app/table_evidence.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "scenarios/serve/app/record_identity.h"
#include "sim/containers.h"

namespace assize::scenarios::serve {

namespace {

using checkers::ResultRecord;

/// psql separates the columns with a vertical bar, and MariaDB's client with a tab. The first
/// prints nothing for a null, and the second NULL.
ResultRecord row_of_line(std::string_view line) {
    std::string text = "|" + std::string(line) + "|";
    std::ranges::replace(text, '\t', '|');
    for (std::size_t at = 0; (at = text.find("|NULL|", at)) != text.npos;) text.erase(at + 1, 4);
    text = text.substr(1, text.size() - 2);
    const std::size_t end = std::min(text.find('|'), text.size());
    return {printable_identity(text.substr(0, end)),
            printable_identity(text.substr(std::min(end + 1, text.size())))};
}

std::vector<ResultRecord> rows_of_listing(const CommandOutcome& listing) {
    auto rows = sim::collect<ResultRecord>(listing.lines(), row_of_line);
    std::ranges::sort(rows);
    return rows;
}

/// A part that is missing or null becomes an empty column, unless it is the first column.
checkers::app::RowChange change_in(const model::wire::Record& record, const AgreementPlan& plan) {
    const auto key = identity_in(record, {IdentityPlan::Part::kKey});
    if (is_deletion(record)) return {key, std::nullopt, key ? "" : "deletes a row, but has no key"};
    std::string line;
    for (const IdentityPlan& column : plan.columns) {
        const auto part = part_of(record, column);
        if (!part && (line.empty() || is_json_container(record, column))) {
            return {key, std::nullopt,
                    fmt::format("has no text or number for column {}; check 'columns'",
                                &column - plan.columns.data() + 1)};
        }
        line += part.value_or("") + "|";
    }
    line.pop_back();
    return {key, row_of_line(line)};
}

}  // namespace

TableEvidence::TableEvidence(const AppPlan* plan, std::vector<checkers::app::AgreementRule> rules)
    : plan_(plan), rules_(std::move(rules)), sent_(rules_.size()) {}

bool TableEvidence::concerns(const std::string& topic) const {
    return plan_ && sim::find_by(plan_->agreements, topic, &AgreementPlan::topic);
}

void TableEvidence::on_sent(const std::string& topic, const model::wire::Record& record) {
    for (std::size_t i = 0; i < rules_.size(); ++i) {
        const AgreementPlan& plan = plan_->agreements[i];
        if (plan.topic == topic) sent_[i].apply(change_in(record, plan));
    }
}

void TableEvidence::on_final_read(const std::string& topic, std::string_view send,
                                  const model::wire::Record& record) {
    for (std::size_t i = 0; i < rules_.size(); ++i) {
        const AgreementPlan& plan = plan_->agreements[i];
        if (plan.topic == topic) rules_[i].changes.emplace(send, change_in(record, plan));
    }
}

void TableEvidence::on_listed(const CommandOutcome& listing) {
    for (checkers::app::AgreementRule& rule : rules_) {
        for (checkers::app::AgreementRule::Side* side : {&rule.of, &rule.with}) {
            if (side->listing == static_cast<std::int32_t>(listing.listing))
                side->rows = rows_of_listing(listing);
        }
    }
}

bool TableEvidence::agree_so_far(std::size_t index,
                                 const std::map<std::string, CommandOutcome>& listings) const {
    const AgreementPlan& plan = plan_->agreements[index];
    return rows_of_listing(listings.at(plan.command)) ==
           (plan.topic ? sent_[index].rows() : rows_of_listing(listings.at(*plan.other_command)));
}

}  // namespace assize::scenarios::serve
