#include "scenarios/search/batch/results/junit.h"

#include <fmt/format.h>

#include <initializer_list>
#include <pugixml.hpp>
#include <sstream>
#include <string_view>

#include "reports/story/run_document.h"
#include "reports/words/sentences.h"
#include "sim/unicode.h"

namespace assize::scenarios {

namespace {

/// Replaces the characters that XML 1.0 forbids, even in escaped form, with '?'. pugixml does not
/// filter these characters.
std::string legal_in_xml(std::string_view text) {
    const std::string valid = sim::replace_invalid_utf8(text, '?');
    std::string legal;
    for (std::string_view rest = valid; !rest.empty();) {
        const sim::Utf8Character next = sim::first_character(rest);
        const bool is_control = next.code < U' ' && next.code != U'\t' && next.code != U'\n';
        const bool is_illegal = is_control || next.code == 0xFFFE || next.code == 0xFFFF;
        sim::append_utf8(legal, is_illegal ? U'?' : next.code);
        rest.remove_prefix(next.bytes);
    }
    return legal;
}

using XmlAttributes = std::initializer_list<std::pair<const char*, std::string_view>>;

pugi::xml_node add_element(pugi::xml_node parent, const char* name, XmlAttributes attributes) {
    pugi::xml_node element = parent.append_child(name);
    for (const auto& [key, value] : attributes) {
        if (!value.empty()) element.append_attribute(key) = legal_in_xml(value).c_str();
    }
    return element;
}

std::string body_of(const FailureKind& kind) {
    std::string text = kind.story ? to_text(reports::story_document(*kind.story)) + "\n" : "";
    text += kind.failure.summary + "\n";
    const auto line = [&](std::string_view name, const std::string& value) {
        if (!value.empty()) text += fmt::format("{:<10} {}\n", name, value);
    };
    line("expected", kind.failure.expected);
    line("observed", kind.failure.observed);
    line("caveat", kind.failure.caveat);
    line("known as", kind.open_plan);
    line("signature", kind.failure.signature);
    line("runs", std::to_string(kind.runs));
    line("plan", kind.plan_file);
    line("reproduce", kind.reproduce);
    line("replay", kind.replay);
    return text;
}

/// A violated guarantee becomes a <failure>. A crash or a non-deterministic run becomes an <error>.
JunitCase::Outcome junit_outcome_of(const FailureKind& kind) {
    const Failure& failure = kind.failure;
    const bool is_error = ends_process(failure) || failure.property == kDeterminismProperty;
    return {is_error ? "error" : "failure",
            kind.story ? kind.story->headline.line() : failure.summary, failure.signature,
            body_of(kind)};
}

}  // namespace

std::string to_junit(const JunitSuite& suite) {
    pugi::xml_document document;
    pugi::xml_node root =
        add_element(document.append_child("testsuites"), "testsuite", {{"name", suite.name}});
    const pugi::xml_node values = root.append_child("properties");
    for (const auto& [name, value] : suite.properties) {
        add_element(values, "property", {{"name", name}}).append_attribute("value") =
            legal_in_xml(value).c_str();
    }
    for (const JunitCase& test : suite.cases) {
        const pugi::xml_node parent =
            add_element(root, "testcase", {{"classname", suite.name}, {"name", test.name}});
        for (const JunitCase::Outcome& outcome : test.outcomes) {
            const pugi::xml_node element = add_element(
                parent, outcome.element, {{"message", outcome.message}, {"type", outcome.type}});
            if (!outcome.body.empty()) element.text() = legal_in_xml(outcome.body).c_str();
        }
    }
    root.append_attribute("tests") = suite.cases.size();
    root.append_attribute("failures") = root.select_nodes("testcase[failure]").size();
    root.append_attribute("errors") = root.select_nodes("testcase[error]").size();
    root.append_attribute("skipped") = root.select_nodes("testcase[skipped]").size();
    if (suite.wall_ns) {
        const auto wall_ms = *suite.wall_ns / 1'000'000;
        root.append_attribute("time") =
            fmt::format("{}.{:03}", wall_ms / 1000, wall_ms % 1000).c_str();
    }
    std::ostringstream text;
    document.save(text, "  ");
    return text.str();
}

std::string to_junit(const HuntResult& result, const std::string& git, const std::string& trouble) {
    std::vector<std::string> names = sim::keys_of(result.violations);
    names.emplace_back(kCrashProperty);
    if (!result.sessions) names.emplace_back(kDeterminismProperty);
    for (const FailureKind& kind : result.kinds) {
        if (!sim::contains(names, kind.failure.property)) {
            names.push_back(kind.failure.property);
        }
    }
    JunitSuite suite{.name = "assize.hunt",
                     .properties = {{"seed", fmt::format("0x{:x}", result.seed)},
                                    {"runs", std::to_string(result.runs)},
                                    {"trace_hash", fmt::format("{:016x}", result.trace_hash)},
                                    {"git", git}},
                     .wall_ns = result.wall_ns};
    for (const auto& [id, runs] : result.caveats) {
        suite.properties.emplace_back("caveat." + id, std::to_string(runs));
    }
    for (const std::string& name : names) {
        auto& outcomes = suite.cases.emplace_back(JunitCase{name}).outcomes;
        for (const FailureKind& kind : result.kinds) {
            if (kind.failure.property == name) outcomes.push_back(junit_outcome_of(kind));
        }
        if (const auto runs = sim::value_or(result.violations, name, 0);
            outcomes.empty() && runs > 0) {
            outcomes.push_back(
                {"skipped",
                 fmt::format("violated in {}, which is accepted{}", reports::count_of(runs, "run"),
                             result.kinds.empty() ? "" : " or part of a failure")});
        }
        if (outcomes.empty() && !trouble.empty()) outcomes.push_back({"skipped", trouble});
    }
    for (const auto& [reason, open] : result.open) {
        const std::string message =
            fmt::format("{} of {} runs could not be fully checked", open.runs, result.runs);
        suite.cases.push_back({reason, {{"skipped", message, "", open.why}}});
    }
    if (!trouble.empty()) suite.cases.push_back({"hunt", {{"error", trouble}}});
    return to_junit(suite);
}

}  // namespace assize::scenarios
