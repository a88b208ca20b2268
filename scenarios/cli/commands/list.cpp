#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/caveat_list.h"
#include "checkers/core/property_table.h"
#include "model/planted_bug.h"
#include "reports/json/json_text.h"
#include "reports/story/caveat_text.h"
#include "reports/document/text_wrapper.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/options/scenario_library.h"
#include "scenarios/cli/output/print_error.h"
#include "scenarios/hunt/probes.h"
#include "scenarios/plan/event_kinds.h"
#include "scenarios/plan/fault.h"
#include "scenarios/plan/suggest.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {

namespace {

using Json = nlohmann::ordered_json;

const std::vector<std::string> kLists{"scenarios", "properties", "faults",  "variants",
                                      "events",    "probes",     "caveats", "delays"};

// --- Events.

void print_events() {
    for (const sim::LegendEntry& entry : event_kinds()) {
        fmt::print("{:<28} {}\n", entry.name, entry.meaning);
        for (const sim::LegendEntry::Field& field : entry.fields) {
            fmt::print("    {:<24} {}\n", field.name, field.meaning);
        }
    }
}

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

/// The scenarios for a first look, in the order in which to run them.
constexpr std::string_view kFirstScenarios[] = {
    "leader_crash",      "acks_one_loses",      "min_isr_guards",       "rolling_restart",
    "retries_duplicate", "auto_commit_repeats", "exactly_once_pipeline"};

/// The folders of the library with their headings, the most common subjects first.
constexpr std::pair<std::string_view, std::string_view> kSubjectHeadings[] = {
    {"replication", "Replication"},
    {"producer", "Producers"},
    {"groups", "Consumer groups"},
    {"transactions", "Transactions"},
    {"storage", "Disks and logs"},
    {"controller", "Controllers"},
    {"security", "Security and quotas"},
    {"throughput", "Throughput"},
    {"zookeeper", "ZooKeeper"},
    {"kafka_bugs", "Defects of Kafka"},
    {"random", "Random faults, for assize hunt"}};

void print_scenario(const LibraryScenario& scenario) {
    fmt::print("  {:<28} {}\n", scenario.name, scenario.title);
    if (scenario.expect_violated.empty()) return;
    fmt::print("  {:<28} expects violations of {}\n", "",
               fmt::join(scenario.expect_violated, ", "));
}

void print_scenarios() {
    const std::vector<LibraryScenario> all = scenario_library();
    fmt::print("Start here\n");
    for (const std::string_view name : kFirstScenarios) {
        const auto found = std::ranges::find(all, name, &LibraryScenario::name);
        if (found != all.end()) print_scenario(*found);
    }
    for (const auto& [folder, heading] : kSubjectHeadings) {
        fmt::print("\n{}\n", heading);
        for (const LibraryScenario& each : all) {
            if (subject_of(each) == folder) print_scenario(each);
        }
    }
    fmt::print("\nFolder: {}; run one with: assize run leader_crash\n", shown(library_folder()));
    fmt::print("More scenarios show the known causes of violations: assize list caveats\n");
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

void print_properties() {
    for (const checkers::PropertyRow& each : checkers::all_properties()) {
        fmt::print("{:<32} {}\n", each.name, each.meaning);
    }
}

Json properties_json() {
    Json all = Json::array();
    for (const checkers::PropertyRow& each : checkers::all_properties()) {
        all.push_back({{"name", each.name}, {"meaning", each.meaning}});
    }
    return all;
}

void print_faults() {
    for (const FaultKind& kind : fault_kinds()) {
        fmt::print("{:<16} {}\n{:<16} {}\n", kind.name, kind.meaning, "", kind.example);
    }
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

void print_delays() {
    for (const model::DelayPointInfo& each : model::kDelayPoints) {
        fmt::print("{:<26} {}\n{:<26} Kafka: {}\n", each.name, each.work, "", each.thread);
    }
    fmt::print("\nIn a [[fault]]: {}\n", fault::Delay::kKind.example);
}

Json delays_json() {
    Json all = Json::array();
    for (const model::DelayPointInfo& each : model::kDelayPoints) {
        all.push_back({{"name", each.name}, {"work", each.work}, {"thread", each.thread}});
    }
    return all;
}

// --- Planted bugs: historical bugs that can be enabled.

void print_bugs() {
    for (const model::PlantedBug each : model::all_planted_bugs()) {
        const std::string_view source = source_of(each);
        fmt::print("{:<38} {}{}\n", to_string(each), describe(each),
                   source.empty() ? "" : fmt::format(" ({})", source));
    }
    fmt::print("\nEnable one of these bugs with: assize run SCENARIO --bug NAME\n");
}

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

void print_probes() {
    for (const Probe& each : all_probes()) fmt::print("{:<44} {}\n", each.name, each.meaning);
}

Json probes_json() {
    Json all = Json::array();
    for (const Probe& each : all_probes()) {
        all.push_back({{"name", each.name}, {"meaning", each.meaning}});
    }
    return all;
}

// --- Caveats.

void print_caveats() {
    std::vector<const checkers::CaveatInfo*> all = checkers::list_caveats();
    sim::stable_sort(all, reports::is_more_urgent);
    reports::TextWrapper page(100);
    for (const checkers::CaveatInfo* each : all) {
        page.line(
            fmt::format("{}   {}, {}", each->id, to_string(each->kind), to_string(each->evidence)));
        page.text("    ", each->summary);
        page.line(fmt::format("    assize run {}", each->scenario));
    }
    fmt::print("{}\n\nWith --json: references, versions and workarounds.\n",
               fmt::join(page.lines(), "\n"));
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
                       {"workaround", each->workaround},
                       {"scenario", each->scenario}});
        if (each->cause_in) all.back()["cause_in"] = to_string(*each->cause_in);
        if (!each->client_does.empty()) all.back()["client_does"] = each->client_does;
    }
    return all;
}

// --- The command.

Json json_of(const std::string& what) {
    if (what == "scenarios") return scenarios_json();
    if (what == "properties") return properties_json();
    if (what == "faults") return faults_json();
    if (what == "delays") return delays_json();
    if (what == "events") return events_json();
    if (what == "probes") return probes_json();
    return bugs_json();
}

void print(const std::string& what) {
    if (what == "scenarios") return print_scenarios();
    if (what == "properties") return print_properties();
    if (what == "faults") return print_faults();
    if (what == "delays") return print_delays();
    if (what == "events") return print_events();
    if (what == "probes") return print_probes();
    if (what == "caveats") return print_caveats();
    print_bugs();
}

ExitCode run_list(const std::string& what, const CommonOptions& common) {
    if (what.empty()) {
        return print_error(ExitCode::kUsage,
                           fmt::format("which list? {}", fmt::join(kLists, ", ")));
    }
    if (std::ranges::find(kLists, what) == kLists.end()) {
        return print_error(ExitCode::kUsage, unknown_word("list", what, kLists));
    }
    if (what == "scenarios" && library_folder().empty()) {
        return print_error(ExitCode::kInternal,
                           "the folder of the scenario library was moved or deleted");
    }
    if (common.json) {
        const Json json = what == "caveats" ? caveats_json() : Json{{what, json_of(what)}};
        fmt::print("{}", reports::json_text(json, reports::JsonLayout::kDocument));
    } else {
        print(what);
    }
    return ExitCode::kHeld;
}

}  // namespace

Command add_list(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser = line.add_subcommand(
        "list",
        "List scenarios, guarantees, faults, planted bugs (variants), events, probes, caveats "
        "or points of delays");
    const auto what = std::make_shared<std::string>();
    parser->add_option("what", *what, fmt::format("The list: {}", fmt::join(kLists, ", ")));
    return Command{.parser = parser, .run = [what, &common] { return run_list(*what, common); }};
}

}  // namespace assize::scenarios
