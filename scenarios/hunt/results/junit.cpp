#include "scenarios/hunt/results/junit.h"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <pugixml.hpp>
#include <sstream>
#include <string_view>
#include <utility>

#include "sim/unicode.h"

namespace assize::scenarios {

namespace {

/// Replaces the characters that XML 1.0 does not allow, not even escaped, by '?'. pugixml would
/// write them.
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
        element.append_attribute(key) = legal_in_xml(value).c_str();
    }
    return element;
}

std::string body_of(const FailureKind& kind) {
    std::string text = kind.failure.summary + "\n";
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
    return text;
}

pugi::xml_node add_test_case(pugi::xml_node suite, std::string_view name) {
    return add_element(suite, "testcase", {{"classname", "assize.hunt"}, {"name", name}});
}

/// Failures of promises are <failure>, crashes and differences are <error>.
void add_failure_element(pugi::xml_node test_case, const FailureKind& kind) {
    const Failure& failure = kind.failure;
    const bool is_error =
        failure.property == kCrashProperty || failure.property == kDeterminismProperty;
    pugi::xml_node element =
        add_element(test_case, is_error ? "error" : "failure",
                    {{"message", failure.summary}, {"type", failure.signature}});
    element.text() = legal_in_xml(body_of(kind)).c_str();
}

}  // namespace

std::string to_junit(const HuntResult& result, const std::vector<std::string>& properties,
                     const std::string& git, const std::string& trouble) {
    std::vector<std::string> names = properties;
    names.insert(names.end(), {kCrashProperty, kDeterminismProperty});
    for (const FailureKind& kind : result.kinds) {
        if (std::ranges::find(names, kind.failure.property) == names.end()) {
            names.push_back(kind.failure.property);
        }
    }
    pugi::xml_document document;
    pugi::xml_node suite =
        add_element(document.append_child("testsuites"), "testsuite", {{"name", "assize.hunt"}});
    const pugi::xml_node values = suite.append_child("properties");
    const auto add_value = [&](std::string_view name, std::string_view value) {
        add_element(values, "property", {{"name", name}, {"value", value}});
    };
    add_value("seed", fmt::format("0x{:x}", result.seed));
    add_value("runs", std::to_string(result.runs));
    add_value("trace_hash", fmt::format("{:016x}", result.trace_hash));
    add_value("git", git);
    for (const auto& [id, runs] : result.caveats) add_value("caveat." + id, std::to_string(runs));
    for (const std::string& name : names) {
        const pugi::xml_node test_case = add_test_case(suite, name);
        for (const FailureKind& kind : result.kinds) {
            if (kind.failure.property == name) add_failure_element(test_case, kind);
        }
        if (!test_case.first_child() && !trouble.empty()) {
            add_element(test_case, "skipped", {{"message", trouble}});
        }
    }
    if (!trouble.empty())
        add_element(add_test_case(suite, "hunt"), "error", {{"message", trouble}});
    suite.append_attribute("tests") = suite.select_nodes("testcase").size();
    suite.append_attribute("failures") = suite.select_nodes("testcase[failure]").size();
    suite.append_attribute("errors") = suite.select_nodes("testcase[error]").size();
    suite.append_attribute("skipped") = suite.select_nodes("testcase[skipped]").size();
    const auto wall_ms = result.wall_ns / 1'000'000;
    suite.append_attribute("time") =
        fmt::format("{}.{:03}", wall_ms / 1000, wall_ms % 1000).c_str();
    std::ostringstream text;
    document.save(text, "  ");
    return text.str();
}

}  // namespace assize::scenarios
