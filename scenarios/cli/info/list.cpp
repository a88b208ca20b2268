#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/caveat_list.h"
#include "checkers/core/property_table.h"
#include "model/planted_bug.h"
#include "reports/story/caveat_text.h"
#include "scenarios/cli/info/info_commands.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/launch/scenario_library.h"
#include "scenarios/plan/event_kinds.h"
#include "scenarios/plan/fault.h"
#include "scenarios/plan/format/schema.h"
#include "scenarios/plan/suggest.h"
#include "scenarios/search/batch/observers/probes/probes.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {
namespace {

using Json = nlohmann::ordered_json;

/// Starts the document for a list, with a sentence that introduces the entries.
reports::Document list_of(std::string introduction) {
    reports::Document document(reports::Tone::kGood, "", "");
    document.paragraph(std::move(introduction));
    document.footer();
    return document;
}

/// Adds the name and the meaning of each entry.
void add_meanings(reports::Document& document, const Json& entries) {
    std::vector<reports::Document::Row> rows;
    for (const Json& each : entries) {
        const std::string source = each.value("source", "");
        rows.push_back({each.value("name", ""),
                        each.value("meaning", "") + (source.empty() ? "" : " (" + source + ")")});
        if (each.contains("example")) rows.push_back({"", "Example: " + each.value("example", "")});
        for (const Json& field : each.value("fields", Json::array()))
            rows.push_back({"    " + field.value("name", ""), field.value("meaning", "")});
    }
    document.table({}, std::move(rows));
}

// --- Events.

Json events_json() {
    Json events = Json::array();
    for (const sim::LegendEntry& entry : event_kinds()) {
        Json fields = Json::array();
        for (const sim::LegendEntry::Field& field : entry.fields) {
            fields.push_back({{"name", field.name}, {"meaning", field.meaning}});
        }
        events.push_back({{"name", entry.name}, {"meaning", entry.meaning}, {"fields", fields}});
    }
    return events;
}

// --- Scenarios.

// Returns the path relative to the current directory, if possible.
std::string shown(const std::filesystem::path& path) {
    std::error_code error;
    const auto near = std::filesystem::proximate(path, error);
    return error || near.string().starts_with("..") ? path.string() : near.string();
}

std::string subject_of(const LibraryScenario& scenario) {
    return scenario.path.parent_path().filename();
}

/// The scenarios that a new user should try first, in the recommended order.
constexpr std::string_view kFirstScenarios[] = {"leader_crash", "acks_one_loses", "rolling_restart",
                                                "auto_commit_repeats", "exactly_once_pipeline"};

/// The folders of the scenario library, each with a description. The most common subjects come
/// first.
constexpr std::pair<const char*, const char*> kScenarioGroups[] = {
    {"gallery", "Ordinary failures with Kafka's default timeouts, each with a fix"},
    {"replication", "Crashes, restarts and network partitions of brokers"},
    {"producer", "How acks, retries and idempotence lose, duplicate or reorder records"},
    {"groups", "Consumer groups, with their rebalances and offset commits"},
    {"transactions", "Transactions and exactly-once pipelines"},
    {"storage", "Power loss, failing disks, retention and compaction"},
    {"controller", "Failures of the KRaft controllers"},
    {"operations", "Addresses, Kubernetes, offset resets and bad records"},
    {"security", "Certificates, passwords, ACLs and quotas"},
    {"throughput", "High load and backlogs; these take longer to run"},
    {"zookeeper", "Clusters that use ZooKeeper"},
    {"on_kafka", "Share groups, quorum changes, upgrades and tiered storage; need --on kafka"},
    {"kafka_bugs", "Bugs in Kafka that Assize has found"},
    {"random", "Random faults, as a starting point for assize hunt"},
    {"caveats", "Examples of the known causes of violations (see assize list caveats)"},
    {kOpenSubject, "Failures whose cause we do not understand yet"}};

std::vector<reports::Document::Row> scenarios_in(std::string_view group,
                                                 const std::vector<LibraryScenario>& all) {
    std::vector<reports::Document::Row> rows;
    for (const LibraryScenario& each : all) {
        if (subject_of(each) == group) rows.push_back({each.name, each.title});
    }
    return rows;
}

/// Returns the scenarios of one group, or an overview if `chosen` is empty.
reports::Document scenarios_document(const std::string& chosen) {
    using Level = reports::Document::Level;
    const std::vector<LibraryScenario> all = scenario_library();
    reports::Document document(reports::Tone::kGood, "", "");
    std::vector<reports::Document::Row> first;
    std::vector<reports::Document::Row> groups;
    for (const std::string_view name : kFirstScenarios) {
        const auto found = std::ranges::find(all, name, &LibraryScenario::name);
        if (found != all.end()) first.push_back({found->name, found->title});
    }
    for (const auto& [group, about] : kScenarioGroups) {
        const std::size_t count = scenarios_in(group, all).size();
        if (count > 0) groups.push_back({group, std::to_string(count), about});
    }
    if (chosen.empty()) {
        document.heading("Start with these scenarios");
        document.table({}, std::move(first));
        document.heading(fmt::format("The library has {} scenarios in these groups", all.size()));
        document.table({}, std::move(groups));
    }
    for (const auto& [group, about] : kScenarioGroups) {
        if (chosen.empty() ? scenarios_in(group, all).empty() : chosen != group) continue;
        document.heading(fmt::format("{}: {}", group, about),
                         chosen.empty() ? Level::kDetail : Level::kMain);
        document.table({}, scenarios_in(group, all));
    }
    document.footer();
    const auto listed = scenarios_in(chosen, all);
    document.code("Run one", "assize run " + (listed.empty() ? "leader_crash" : listed[0][0].text));
    if (chosen.empty()) document.code("List a group", "assize list scenarios replication");
    document.code("List all", "assize list scenarios -v");
    document.code("The files", shown(library_folder() / chosen));
    return document;
}

Json scenarios_json() {
    Json all = Json::array();
    for (const LibraryScenario& scenario : scenario_library()) {
        all.push_back({{"name", scenario.name},
                       {"title", scenario.title},
                       {"subject", subject_of(scenario)},
                       {"path", shown(scenario.path)},
                       {"expect_violated", scenario.expect_violated}});
    }
    return all;
}

// --- Properties and faults.

Json properties_json() {
    Json all = Json::array();
    for (const checkers::PropertyRow& each : checkers::all_properties()) {
        all.push_back({{"name", each.name}, {"meaning", each.meaning}});
    }
    return all;
}

Json faults_json() {
    Json all = Json::array();
    for (const FaultKind& kind : fault_kinds()) {
        all.push_back({{"name", kind.name},
                       {"meaning", kind.meaning},
                       {"example", kind.example},
                       {"area", to_string(kind.area)},
                       {"lasting", to_string(kind.lasting)}});
    }
    return all;
}

void add_delays(reports::Document& document, const Json&) {
    std::vector<reports::Document::Row> rows;
    for (const model::DelayPointInfo& each : model::kDelayPoints)
        rows.push_back(
            {std::string(each.name), fmt::format("{} (in Kafka: {})", each.work, each.thread)});
    document.table({}, std::move(rows));
    document.footer();
    document.code("Example", std::string(fault::Delay::kKind.example));
}

Json delays_json() {
    Json all = Json::array();
    for (const model::DelayPointInfo& each : model::kDelayPoints) {
        all.push_back({{"name", each.name}, {"work", each.work}, {"thread", each.thread}});
    }
    return all;
}

// --- Planted bugs, which --bug switches on in the simulated cluster.

Json bugs_json() {
    Json all = Json::array();
    for (const model::PlantedBug each : model::all_planted_bugs()) {
        all.push_back({{"name", to_string(each)},
                       {"meaning", describe(each)},
                       {"source", source_of(each)},
                       {"versions", versions_of(each)}});
    }
    return all;
}

// --- Coverage probes.

Json probes_json() {
    Json all = Json::array();
    for (const Probe& each : all_probes()) {
        all.push_back({{"name", each.name}, {"meaning", each.meaning}});
    }
    return all;
}

// --- Caveats.

void add_caveats(reports::Document& document, const Json&) {
    // These descriptions are in the order of checkers::Evidence.
    constexpr const char* kGrounds[] = {"seen only in the simulation",
                                        "follows from Kafka's source code", "documented by Kafka",
                                        "reproduced on a real Kafka"};
    std::vector<const checkers::CaveatInfo*> all = checkers::list_caveats();
    sim::stable_sort(all, reports::is_more_urgent);
    for (const checkers::CaveatInfo* each : all) {
        document.heading(fmt::format("{} ({}; {})", each->id, to_string(each->kind),
                                     kGrounds[static_cast<std::size_t>(each->evidence)]));
        document.paragraph(fmt::format("{}.", each->summary));
        document.code("Example", fmt::format("assize run {}{}", each->scenario,
                                             each->needs_real_nodes ? " --on kafka:4.4.0" : ""));
    }
}

Json caveats_json() {
    Json all = Json::array();
    for (const checkers::CaveatInfo* each : checkers::list_caveats()) {
        all.push_back({{"id", each->id},
                       {"kind", to_string(each->kind)},
                       {"evidence", to_string(each->evidence)},
                       {"summary", each->summary},
                       {"reference", each->reference},
                       {"versions", each->versions},
                       {"workaround", each->workaround_in_words()},
                       {"scenario", each->scenario}});
        if (each->needs_real_nodes) all.back()["needs_real_nodes"] = true;
        if (each->cause_in) all.back()["cause_in"] = to_string(*each->cause_in);
        if (!each->client_does.empty()) all.back()["client_does"] = each->client_does;
    }
    return all;
}

// --- The command.

struct ListKind {
    std::string name;
    Json (*entries)();
    const char* introduction;
    void (*add_entries)(reports::Document&, const Json&) = add_meanings;
};

const ListKind kLists[] = {
    // This list needs no introduction here, because scenarios_document() writes its whole text.
    {"scenarios", scenarios_json, ""},
    {"faults", faults_json,
     "These faults and operator actions can happen in a scenario. Write one in a [[fault]] table, "
     "with `at` for its start and `for` for its duration. \"The end\" is the end of that "
     "duration."},
    {"properties", properties_json,
     "Assize checks these guarantees in every run. The [expect] table of a scenario uses their "
     "names. \"After healing\" means after all faults have ended."},
    {"caveats", caveats_json,
     "These are the known causes of violations: bugs in Kafka, limits of its guarantees, and gaps "
     "in the simulation. Add --json for references, affected versions and workarounds.",
     add_caveats},
    {"bugs", bugs_json,
     "To see the effect of one of these bugs, switch it on: assize run SCENARIO --bug NAME"},
    {"events", events_json,
     "A run records these kinds of events, with the fields below each. Use their names in `assize "
     "log --kind`, or in the `when` of a fault."},
    {"probes", probes_json,
     "A hunt counts how often its runs reach these rare situations, to show what it has covered."},
    {"delays", delays_json, "A `delay` fault can hold up the work of a node at these points.",
     add_delays}};

}  // namespace

ExitCode run_list(const ListOptions& options, const CommonOptions& common) {
    const auto& [what, group, of_plan] = options;
    auto names = sim::collect<std::string>(kLists, &ListKind::name);
    names.emplace_back("schema");
    if (what.empty()) {
        return print_error(ExitCode::kUsage,
                           fmt::format("name one of these lists: {}", fmt::join(names, ", ")));
    }
    const std::string name = what == "variants"     ? "bugs"
                             : what == "guarantees" ? "properties"
                                                    : what;
    const auto* list = std::ranges::find(kLists, name, &ListKind::name);
    if (list == std::end(kLists) && what != "schema")
        return print_error(ExitCode::kUsage, unknown_word("list", what, names));
    if (what != "scenarios" && !group.empty())
        return print_error(ExitCode::kUsage,
                           fmt::format("list {} takes no argument '{}'", what, group));
    if (what == "schema") {
        fmt::print("{}\n",
                   json_schema(of_plan ? format::Language::kPlan : format::Language::kScenario));
        return ExitCode::kHeld;
    }
    if (of_plan) return print_error(ExitCode::kUsage, "--plan works only with list schema");
    std::vector<std::string> groups;
    for (const auto& each : kScenarioGroups) groups.emplace_back(each.first);
    if (!group.empty() && !sim::contains(groups, group))
        return print_error(ExitCode::kUsage, unknown_word("group", group, groups));
    if (what == "scenarios" && library_folder().empty()) {
        return print_error(ExitCode::kUnavailable,
                           "the folder of the scenario library was moved or deleted");
    }

    Json entries = Json::array();
    for (const Json& each : list->entries()) {
        if (group.empty() || each.at("subject") == group) entries.push_back(each);
    }
    reports::Document document =
        what == "scenarios" ? scenarios_document(group) : list_of(list->introduction);
    if (what != "scenarios") list->add_entries(document, entries);
    print_document(document, common);
    if (common.json) {
        const Json json = what == "caveats" ? entries : Json{{what, entries}};
        print_json(json);
    }
    return ExitCode::kHeld;
}

}  // namespace assize::scenarios
