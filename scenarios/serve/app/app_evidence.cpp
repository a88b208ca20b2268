#include "scenarios/serve/app/app_evidence.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "checkers/app/app_verdict.h"
#include "checkers/app/results.h"
#include "model/metadata/topic_name.h"
#include "scenarios/plan/hidden_text.h"
#include "scenarios/plan/records/send_stream.h"
#include "scenarios/serve/app/record_identity.h"
#include "scenarios/serve/app/references.h"
#include "sim/numbers.h"
#include "sim/running_hash.h"
#include "sim/simulation.h"

namespace assize::scenarios::serve {

namespace {

/// Removes the last word and the space before it from `text`. Returns the word.
std::string_view take_last_word(std::string_view& text) {
    const std::size_t space = text.rfind(' ');
    const std::string_view word = text.substr(space + 1);
    text = text.substr(0, space == text.npos ? 0 : space);
    return word;
}

std::string identity_in_words(const IdentityPlan& plan) {
    using enum IdentityPlan::Part;
    if (plan.part == kHeader) return "header " + plan.name;
    if (plan.part == kJson) return "JSON field " + plan.name;
    return plan.part == kKey ? "key" : "value";
}

/// Returns a command in backticks, on one short line. Its end stays, because a query is there.
std::string command_in_words(std::string_view script) {
    std::string text = without_secrets(script, TextKind::kShell);
    constexpr std::size_t kColumnsOfStart = 12, kColumnsOfEnd = 48;
    if (text.size() > kColumnsOfStart + kColumnsOfEnd + 3)
        text.replace(kColumnsOfStart, text.size() - kColumnsOfStart - kColumnsOfEnd, "...");
    std::ranges::replace_if(text, [](char each) { return each < ' ' || each > '~'; }, ' ');
    return fmt::format("`{}`", text);
}

/// The checkers tell listings apart by these names, so equal names get a number.
std::string name_of_listing(const AppPlan& app, const std::string& command) {
    const std::string name = command_in_words(command);
    int number = 1;
    for (const std::string& each : listings_of(app)) {
        if (each == command) break;
        number += command_in_words(each) == name ? 1 : 0;
    }
    return number == 1 ? name : fmt::format("{} ({})", name, number);
}

std::optional<std::int32_t> listing_of(const AppPlan& app,
                                       const std::optional<std::string>& command) {
    if (!command) return std::nullopt;
    const std::vector<std::string> all = listings_of(app);
    return static_cast<std::int32_t>(std::ranges::find(all, *command) - all.begin());
}

checkers::app::ResultRule rule_of_result(const ResultPlan& result, const AppPlan& app) {
    using enum checkers::app::ResultRule::Comparison;
    return {.of = result.command ? name_of_listing(app, *result.command) : *result.topic,
            .compare = result.compare == ResultComparison::kRecords           ? kRecords
                       : result.compare == ResultComparison::kDistinctRecords ? kDistinctRecords
                                                                              : kLastValuePerKey,
            .listing = listing_of(app, result.command)};
}

std::vector<checkers::app::AgreementRule> rules_of_agreements(const AppPlan& app) {
    return sim::collect<checkers::app::AgreementRule>(
        app.agreements, [&](const AgreementPlan& each) {
            return checkers::app::AgreementRule{
                {name_of_listing(app, each.command), listing_of(app, each.command)},
                {each.topic ? *each.topic : name_of_listing(app, *each.other_command),
                 listing_of(app, each.other_command)}};
        });
}

std::string target_of(const AppPlan& app, const DeliveryPlan& delivery) {
    if (delivery.to_command) return name_of_listing(app, *delivery.to_command);
    return delivery.group
               ? *delivery.group + " " + *delivery.from
               : fmt::format("{}", fmt::join(delivery.to, checkers::app::DeliveryRule::kOr));
}

std::uint64_t hash_of_content(std::string_view topic, const model::wire::Record& record) {
    std::uint64_t hash = sim::hash_with_seed(topic, 0);
    for (const auto* part : {&record.key, &record.value})
        hash = sim::hash_with_seed(*part ? (*part)->text() : "", hash);
    return hash;
}

/// Finds the records that the producer's plan contains, but that the producer never started to
/// send. Adds their topics to `topics`.
void add_partly_fed(const ProducerPlan& producer, const checkers::state::Sends& sends,
                    std::set<std::string>& topics) {
    using checkers::state::kNoNumber;
    SendStream rest(producer);
    if (const std::uint32_t number = sends.find_producer(producer.name); number != kNoNumber) {
        for (const checkers::state::Send& send : sends.of(number)) {
            if (send.repeats == kNoNumber && rest.peek()) rest.pop();
        }
    }
    for (; rest.peek(); rest.pop()) {
        topics.insert(rest.peek()->topic);
        // If the sends are generated (see SendRule), they all go to the same topic. Stop after the
        // first send, because there can be very many.
        if (producer.rule) break;
    }
}

}  // namespace

AppEvidence::AppEvidence(const Plan& plan, const checkers::RunConfig& setup, sim::Process& process)
    : plan_(plan.app),
      feed_(plan.producers),
      process_(process),
      history_(process.simulation().trace()),
      tables_(plan_ ? &*plan_ : nullptr, rules_of_agreements(plan_.value_or(AppPlan()))) {
    for (const auto& each : setup.producers) simulated_producers_.insert(each.name);
    for (const auto& each : setup.consumers) {
        setup_.simulated_consumers.insert(each.name);
        if (each.membership) setup_.simulated_groups.insert(each.membership->group);
    }
    router_.add(history_);
    router_.add(history_.protocol);
    process.simulation().trace().subscribe(*this);
    if (!plan_) return;
    for (const auto& [topic, part] : plan_->identity)
        setup_.identities[topic] = identity_in_words(part);
    setup_.start_offsets = plan_->offsets;
    setup_.has_connectors = first_worker_of(*plan_) != nullptr;
    setup_.timeout = plan_->timeout;
    if (plan_->check) setup_.check = command_in_words(*plan_->check);
    for (const ResultPlan& each : plan_->results) {
        setup_.results.push_back(rule_of_result(each, *plan_));
        if (each.topic) written_records_.try_emplace(*each.topic);
    }
    for (const DeliveryPlan& each : plan_->deliveries) {
        using enum checkers::app::DeliveryRule::Order;
        results_.try_emplace(target_of(*plan_, each));
        setup_.deliveries.push_back(
            {.from = each.from_command ? name_of_listing(*plan_, *each.from_command)
                                       : each.from.value_or(""),
             .to = each.group ? "" : target_of(*plan_, each),
             .group = each.group.value_or(""),
             .at_least_once = each.guarantee != DeliveryGuarantee::kAtMostOnce,
             .at_most_once = each.guarantee != DeliveryGuarantee::kAtLeastOnce,
             .order = !each.order                         ? kNone
                      : each.order == DeliveryOrder::kKey ? kKey
                                                          : kPartition,
             .from_listing = listing_of(*plan_, each.from_command),
             .to_listing = listing_of(*plan_, each.to_command),
             .within = each.within,
             .ignores_deletes = each.ignores_deletes,
             .keeps_duplicates = each.keeps_duplicates});
    }
}

void AppEvidence::check(checkers::CheckerSet& checked, checkers::OutsideEvidence& outside,
                        sim::Duration usual_within, std::optional<sim::Duration> calm_for) const {
    checkers::app::AppSetup setup = setup_;
    setup.agreements = tables_.rules();
    setup.usual_within = usual_within;
    setup.calm_for = calm_for;
    for (const ProducerPlan& each : feed_) {
        if (plan_) add_partly_fed(each, checked.run_state().ledger().sends(), setup.partly_fed);
    }
    checkers::app::check_application(setup, history_, checked, outside);
}

std::int64_t AppEvidence::results_of(const DeliveryPlan& delivery) const {
    return results_.at(target_of(*plan_, delivery)).size();
}

bool AppEvidence::has_result(const DeliveryPlan& delivery, std::string_view line) const {
    return results_.at(target_of(*plan_, delivery)).find(printable_identity(line)) !=
           checkers::state::kNoNumber;
}

std::optional<std::int64_t> AppEvidence::identities_sent_to(const std::string& topic) const {
    if (!identity_plan_of(topic)) return std::nullopt;
    return sim::value_or_empty(sent_identities_, topic).size();
}

bool AppEvidence::may_lack_result(std::size_t index,
                                  const std::vector<std::string_view>& lines) const {
    if (setup_.references.empty()) return true;
    const checkers::ObservedResults& expected = setup_.references.front();
    if (!expected.problem.empty()) return false;
    const checkers::app::ResultRule& rule = setup_.results[index];
    ResultSoFar listed;
    for (const std::string_view each : lines)
        listed.add(record_of_line(printable_line(*rule.listing, each), rule.compare));
    const ResultSoFar& found = rule.listing ? listed : written_records_.at(rule.of);
    const auto& needed = expected.results[index];
    return std::ranges::any_of(needed, [&](const checkers::ResultRecord& each) {
        if (rule.compare != checkers::app::ResultRule::Comparison::kLastValuePerKey)
            return sim::value_or(found.counts, each, 0) <
                   std::ssize(std::ranges::equal_range(needed, each));
        const std::string* last = sim::lookup(found.last_values, each.key);
        return !last || *last != each.value;
    });
}

/// Returns the form in which events show a line of a listing. Long lines are shortened. In a
/// result, the first column is shortened separately, because it may be the key (see
/// record_of_line()). In a delivery, the line is shortened as a whole, because it must equal the
/// identity of a record.
std::string AppEvidence::printable_line(std::int32_t listing, std::string_view line) const {
    const bool is_identity = std::ranges::any_of(setup_.deliveries, [&](const auto& each) {
        return each.from_listing == listing || each.to_listing == listing;
    });
    const std::size_t end = line.find_first_of("|\t");
    std::string whole = printable_identity(line);
    if (is_identity || end == line.npos || whole.size() >= line.size()) return whole;
    return printable_identity(line.substr(0, end)) + "|" + printable_identity(line.substr(end + 1));
}

void AppEvidence::note_result(const std::string& target, std::string_view result) {
    if (const auto found = results_.find(target); found != results_.end()) found->second.of(result);
}

// --- Kafka Connect.

void AppEvidence::on_event(const sim::Event& event) {
    router_.on_event(event);
    if (!connect_.failure() || !event.as<sim::ProcessDied>()) return;
    const auto name = process_.simulation().trace().name(event.emitter->process);
    if (const ServicePlan* service = find_service(plan_, name))
        connect_.on_worker_ended(kFirstService +
                                 static_cast<int>(service - plan_->services.data()));
}

void AppEvidence::on_unchecked(std::string_view topic, const model::wire::RecordBatchView& view,
                               std::int32_t copy) {
    if (topic != kConnectConfigs && topic != kConnectStatus) return;
    const auto records = view.records();
    if (!records) return;
    for (const model::wire::Record& record : *records) {
        if (topic == kConnectConfigs) {
            connect_.on_config(record);
        } else if (auto* failure = connect_.on_status(record, copy)) {
            failure->event =
                process_.simulation().emit(model::ConnectorFailed{failure->what, failure->reason},
                                           {.changed = sim::Changed::kYes});
        }
    }
}

// --- Identities.

void AppEvidence::on_sent(const ObservedBatch& batch, const model::wire::RecordBatchView& view) {
    const IdentityPlan* plan = identity_plan_of(batch.partition.topic);
    const bool is_of_result = written_records_.contains(batch.partition.topic);
    if (batch.attempts > 1) return;
    if (!plan && !is_of_result && !tables_.concerns(batch.partition.topic)) return;
    const bool is_input =
        sim::find_by(plan_->deliveries, batch.partition.topic, &DeliveryPlan::from) != nullptr;
    Outputs& outputs = unwritten_[batch.first_record];
    const auto records = view.records();
    for (std::size_t i = 0; i < records->size(); ++i) {
        const model::wire::Record& record = (*records)[i];
        tables_.on_sent(batch.partition.topic, record);
        if (is_of_result)
            outputs.records.push_back(
                {printable_content(record.key), printable_content(record.value)});
        if (!plan) continue;
        auto identity = identity_in(record, *plan);
        const std::string send = fmt::format("{}/{}", batch.producer, batch.sends[i]);
        if (!note_deletion(batch.partition.topic, send, record) && identity)
            sent_identities_[batch.partition.topic].of(outputs.identities.emplace_back(*identity));
        if (is_input &&
            !input_contents_.insert(hash_of_content(batch.partition.topic, record)).second)
            setup_.equal_sends.insert(send);
        identify(send, std::move(identity));
    }
}

void AppEvidence::on_written(const ObservedBatch& batch) {
    if (sim::find_by(setup_.deliveries, batch.partition.topic, &checkers::app::DeliveryRule::from))
        input_batches_ += 1;
    const auto outputs = unwritten_.extract(batch.first_record);
    if (!outputs) return;
    for (const auto& each : outputs.mapped().records)
        written_records_.at(batch.partition.topic).add(each);
    for (const DeliveryPlan& delivery : plan_->deliveries) {
        if (!sim::contains(delivery.to, batch.partition.topic)) continue;
        const std::string target = target_of(*plan_, delivery);
        for (const std::string& each : outputs.mapped().identities) note_result(target, each);
    }
}

void AppEvidence::on_final_read(const std::string& topic, std::string_view send,
                                const model::wire::Record& record) {
    tables_.on_final_read(topic, send, record);
    const bool is_simulated = simulated_producers_.contains(send.substr(0, send.rfind('/')));
    if (written_records_.contains(topic) || (is_simulated && !setup_.results.empty())) {
        const std::string key = printable_content(record.key),
                          value = printable_content(record.value);
        process_.simulation().emit(model::RecordContentRead{send, key, value},
                                   {.changed = sim::Changed::kNo});
    }
    if (const IdentityPlan* plan = identity_plan_of(topic)) {
        if (!is_simulated) return;
        note_deletion(topic, send, record);
        identify(send, identity_in(record, *plan));
    } else if (!is_simulated && !history_.accepted().empty()) {
        // The scenario does not say whether the accepted IDs are in the key or in the value, so try
        // both.
        auto value = identity_in(record, {IdentityPlan::Part::kValue});
        auto key = identity_in(record, {IdentityPlan::Part::kKey});
        const bool is_key =
            key && history_.was_accepted(*key) && !(value && history_.was_accepted(*value));
        identify(send, is_key ? std::move(key) : std::move(value));
    }
}

bool AppEvidence::note_deletion(const std::string& topic, std::string_view send,
                                const model::wire::Record& record) {
    const auto ignores_it = [&](const DeliveryPlan& each) {
        return each.ignores_deletes && (each.from == topic || sim::contains(each.to, topic));
    };
    if (std::ranges::none_of(plan_->deliveries, ignores_it) || !is_deletion(record)) return false;
    setup_.deletions.emplace(send);
    return true;
}

const IdentityPlan* AppEvidence::identity_plan_of(const std::string& topic) const {
    return plan_ && plan_->identity.contains(topic) ? &plan_->identity.at(topic) : nullptr;
}

void AppEvidence::identify(std::string_view send, std::optional<std::string> identity) {
    process_.simulation().emit(model::RecordIdentified{send, std::move(identity)},
                               {.changed = sim::Changed::kNo});
}

// --- The commands of the scenario.

void AppEvidence::on_command_ended(const CommandOutcome& outcome) {
    sim::Simulation& simulation = process_.simulation();
    const auto listing = static_cast<std::int32_t>(outcome.listing);
    if (outcome.role == model::AppCommand::kListing) tables_.on_listed(outcome);
    for (const std::string_view each : outcome.lines()) {
        const std::string line = printable_line(listing, each);
        simulation.emit(model::AppListed{listing, line}, {.changed = sim::Changed::kNo});
    }
    simulation.emit(model::AppCommandEnded{outcome.role, listing, outcome.status, outcome.message},
                    {.changed = sim::Changed::kYes});
}

void AppEvidence::on_references(std::string_view json) {
    setup_.references = references_in(json, setup_.results.size());
}

// --- The report.

void AppEvidence::on_report(const Input& input) {
    std::int64_t number = input.socket;
    const auto news = static_cast<ReportNews>(input.detail);
    if (news == ReportNews::kTruncated)
        on_damaged(number, "the file has become shorter; expected: it is opened for appending");
    // Emit AppEnded only if the plan has no [app] table. If the plan has this table, the class
    // Application emits the event.
    if (news == ReportNews::kCommandSucceeded && !plan_) {
        process_.simulation().emit(model::AppEnded{model::AppEnd::kExited, true},
                                   {.changed = sim::Changed::kYes});
    }
    for (std::string_view rest = input.frame.text(); !rest.empty(); ++number) {
        const std::size_t end = rest.find('\n');
        std::string_view line = rest.substr(0, end);
        rest.remove_prefix(end == rest.npos ? rest.size() : end + 1);
        if (line.ends_with('\r')) line.remove_suffix(1);
        if (line.empty()) continue;
        const auto expected = end == rest.npos ? "a line feed at its end" : on_line(line);
        if (!expected) continue;
        on_damaged(number,
                   fmt::format("expected {}, found \"{}\"", *expected, printable_identity(line)));
    }
}

std::optional<std::string_view> AppEvidence::on_line(std::string_view line) {
    const std::string_view verb = line.substr(0, line.find(' '));
    std::string_view rest = line.substr(std::min(line.size(), verb.size() + 1));
    if (verb == "accepted") {
        if (rest.empty()) return "`accepted ID`";
        const std::string identity = printable_identity(rest);
        process_.incarnation().emit(model::AppAccepted{identity}, {.changed = sim::Changed::kYes});
        return std::nullopt;
    }
    if (verb == "sending") {
        if (rest.empty()) return "`sending ID`";
        setup_.sending.emplace(printable_identity(rest), std::ssize(setup_.sending));
        return std::nullopt;
    }
    if (verb != "processed")
        return "`sending ID`, `accepted ID` or `processed GROUP TOPIC PARTITION OFFSET`";
    // Parse from the end, because the name of a group can contain spaces.
    const auto offset = sim::parse_number<std::int64_t>(take_last_word(rest)).value_or(-1);
    const auto index = sim::parse_number<std::int32_t>(take_last_word(rest)).value_or(-1);
    const std::string_view topic = take_last_word(rest);
    const auto is_control = [](unsigned char each) { return each < ' ' || each == 0x7f; };
    // A crash can leave half a line in the file, and the next line is then appended to that half.
    // The last condition detects such a joined line.
    if (offset < 0 || offset == INT64_MAX || index < 0 ||
        !model::metadata::is_valid_topic_name(topic) || rest.empty() ||
        std::ranges::any_of(rest, is_control) || rest.find("processed ") != rest.npos)
        return "`processed GROUP TOPIC PARTITION OFFSET`";
    const std::string partition = fmt::format("{}-{}", topic, index);
    note_result(fmt::format("{} {}", rest, topic), line);
    const sim::NameId name = process_.simulation().trace().intern(partition);
    process_.incarnation().emit(
        model::AppProcessed{rest, partition, offset},
        {.changed = sim::Changed::kYes, .subjects = {{"records", name, offset, offset + 1}}});
    return std::nullopt;
}

void AppEvidence::on_damaged(std::int64_t line, const std::string& why) {
    constexpr std::size_t kMaxNamed = 3;
    process_.incarnation().emit(model::AppLineDamaged{line, why}, {.changed = sim::Changed::kNo});
    if (errors_.size() == kMaxNamed) return;
    errors_.push_back({.what = fmt::format("ASSIZE_REPORT, line {}: {}", line, why),
                       .kind = RunError::Kind::kDamagedReport});
}

}  // namespace assize::scenarios::serve
