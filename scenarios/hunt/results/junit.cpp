#include "scenarios/hunt/results/junit.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <string_view>

namespace assize::scenarios {

namespace {

/// A character of a text, in UTF-8.
struct Utf8Character {
    std::size_t bytes;  // 0: the bytes are no UTF-8.
    std::uint32_t code;
};

Utf8Character character_at(std::string_view text) {
    constexpr std::uint32_t kLeast[]{0, 0, 0x80, 0x800, 0x10000};
    const auto first = static_cast<unsigned char>(text[0]);
    if (first < 0x80) return {.bytes = 1, .code = first};
    const std::size_t bytes = first >= 0xF0 ? 4 : first >= 0xE0 ? 3 : 2;
    if (first < 0xC2 || first > 0xF4 || text.size() < bytes) return {};
    std::uint32_t code = first & (0xFFU >> (bytes + 1));
    for (const char c : text.substr(1, bytes - 1)) {
        const auto next = static_cast<unsigned char>(c);
        if ((next & 0xC0U) != 0x80U) return {};
        code = code << 6U | (next & 0x3FU);
    }
    return code < kLeast[bytes] ? Utf8Character{} : Utf8Character{.bytes = bytes, .code = code};
}

/// Returns true for the characters of XML 1.0.
bool is_in_xml(const Utf8Character& character) {
    const std::uint32_t code = character.code;
    if (character.bytes == 0) return false;
    return code == '\t' || code == '\n' || (code >= ' ' && code < 0xD800) ||
           (code >= 0xE000 && code < 0xFFFE) || (code >= 0x10000 && code < 0x110000);
}

/// Escapes a text for XML. Characters that XML does not allow, not even escaped, become '?'.
std::string xml(std::string_view text) {
    std::string escaped;
    while (!text.empty()) {
        const Utf8Character character = character_at(text);
        const std::size_t bytes = std::max<std::size_t>(character.bytes, 1);
        if (!is_in_xml(character)) {
            escaped += '?';
        } else if (character.code == '&') {
            escaped += "&amp;";
        } else if (character.code == '<') {
            escaped += "&lt;";
        } else if (character.code == '>') {
            escaped += "&gt;";
        } else if (character.code == '"') {
            escaped += "&quot;";
        } else {
            escaped += text.substr(0, bytes);
        }
        text.remove_prefix(bytes);
    }
    return escaped;
}

std::string body_of(const FailureKind& kind) {
    std::string text = kind.failure.summary + "\n";
    const auto line = [&](std::string_view name, const std::string& value) {
        if (!value.empty()) text += fmt::format("{:<10} {}\n", name, value);
    };
    line("expected", kind.failure.expected);
    line("observed", kind.failure.observed);
    line("signature", kind.failure.signature);
    line("runs", std::to_string(kind.runs));
    line("plan", kind.plan_file);
    line("reproduce", kind.reproduce);
    return text;
}

/// Failures of promises are <failure>, crashes and differences are <error>.
std::string failure_element(const FailureKind& kind) {
    const Failure& failure = kind.failure;
    const bool is_error =
        failure.property == kCrashProperty || failure.property == kDeterminismProperty;
    const char* element = is_error ? "error" : "failure";
    return fmt::format("      <{0} message=\"{1}\" type=\"{2}\">{3}</{0}>\n", element,
                       xml(failure.summary), xml(failure.signature), xml(body_of(kind)));
}

std::string test_case(const std::string& name, const std::string& content) {
    return fmt::format("    <testcase classname=\"assize.hunt\" name=\"{}\">\n{}    </testcase>\n",
                       xml(name), content);
}

std::string case_of_property(const HuntResult& result, const std::string& property,
                             const std::string& trouble) {
    std::string content;
    for (const FailureKind& kind : result.kinds) {
        if (kind.failure.property == property) content += failure_element(kind);
    }
    if (content.empty() && !trouble.empty()) {
        content = fmt::format("      <skipped message=\"{}\"/>\n", xml(trouble));
    }
    return test_case(property, content);
}

std::string property_element(std::string_view name, std::string_view value) {
    return fmt::format("      <property name=\"{}\" value=\"{}\"/>\n", name, xml(value));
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
    std::string cases;
    std::size_t errors = 0;
    std::size_t failures = 0;
    std::size_t skipped = 0;
    for (const std::string& name : names) {
        const std::string element = case_of_property(result, name, trouble);
        errors += element.find("<error ") != std::string::npos;
        failures += element.find("<failure ") != std::string::npos;
        skipped += element.find("<skipped ") != std::string::npos;
        cases += element;
    }
    if (!trouble.empty()) {
        names.emplace_back("hunt");
        cases += test_case("hunt", fmt::format("      <error message=\"{}\"/>\n", xml(trouble)));
        errors += 1;
    }
    const std::string numbers =
        fmt::format("tests=\"{}\" failures=\"{}\" errors=\"{}\" skipped=\"{}\" time=\"{}.{:03}\"",
                    names.size(), failures, errors, skipped, result.wall_ns / 1'000'000'000,
                    result.wall_ns / 1'000'000 % 1000);
    return fmt::format(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n"
        "  <testsuite name=\"assize.hunt\" {}>\n    <properties>\n{}{}{}{}    </properties>\n{}"
        "  </testsuite>\n</testsuites>\n",
        numbers, property_element("seed", fmt::format("0x{:x}", result.seed)),
        property_element("runs", std::to_string(result.runs)),
        property_element("trace_hash", fmt::format("{:016x}", result.trace_hash)),
        property_element("git", git), cases);
}

}  // namespace assize::scenarios
