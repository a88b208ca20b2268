#include "tests/conformance/script.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <limits>
#include <optional>
#include <utility>

#include "tests/conformance/message_layout.h"
#include "tests/conformance/znode_step.h"

namespace assize::conformance {

namespace {

using Form = bool (*)(const Json&);

bool is_text(const Json& value) {
    return value.is_string();
}
bool is_count(const Json& value) {
    return value.is_number_unsigned() && std::in_range<std::int32_t>(value.get<std::uint64_t>());
}
bool is_version(const Json& value) {
    return value.is_number_integer() && std::in_range<std::int16_t>(value.get<std::int64_t>());
}
bool is_object(const Json& value) {
    return value.is_object();
}
bool is_anything(const Json&) {
    return true;
}
bool is_list_of_texts(const Json& value) {
    return value.is_array() && std::all_of(value.begin(), value.end(), is_text);
}
bool is_by_pointer(const Json& value) {
    if (!value.is_object()) return false;
    for (const auto& [pointer, expected] : value.items()) {
        if (!is_pointer(pointer)) return false;
    }
    return true;
}
bool is_pointers_by_name(const Json& value) {
    return value.is_object() && std::all_of(value.begin(), value.end(), [](const Json& pointer) {
               return pointer.is_string() && is_pointer(pointer.get_ref<const std::string&>());
           });
}
bool is_node_command(const Json& value) {
    if (!value.is_string()) return false;
    const auto& text = value.get_ref<const std::string&>();
    const std::size_t space = text.find(' ');
    const std::string verb = text.substr(0, space);
    const std::string id = space == std::string::npos ? "" : text.substr(space + 1);
    const bool is_id =
        !id.empty() && id.size() < 4 && id.find_first_not_of("0123456789") == std::string::npos;
    return (is_id || id == "zk") &&
           (verb == "kill" || verb == "term" || verb == "stop" || verb == "cont" || verb == "up");
}
bool is_znode_command(const Json& value) {
    return value.is_string() && znode_request(value.get_ref<const std::string&>(), nullptr);
}
bool is_text_or_object(const Json& value) {
    return value.is_string() || value.is_object();
}

/// A key of a step, and the form of its value.
struct Key {
    std::string_view name;
    Form form;
    std::string_view expected;
};

constexpr std::array<Key, 21> kKeys{{
    {"wait_ms", is_count, "a number of milliseconds"},
    {"node", is_node_command, "kill, term, stop, cont or up and a node, as in \"kill 2\""},
    {"znode", is_znode_command, "a verb and a path, as in \"get /controller\""},
    {"data", is_text_or_object, "a text or an object"},
    {"close", is_text, "the name of a connection"},
    {"bytes", is_text, "hexadecimal digits"},
    {"ask", is_text, "the name of an API"},
    {"send", is_text, "the name of an API"},
    {"answer_to", is_text, "a name that was given by \"as\""},
    {"v", is_version, "a version"},
    {"claim_v", is_version, "a version"},
    {"answer_v", is_version, "a version"},
    {"on", is_text, "the name of a connection"},
    {"as", is_text, "a name"},
    {"body", is_object, "an object"},
    {"within_ms", is_count, "a number of milliseconds"},
    {"bind", is_pointers_by_name, "JSON pointers by name"},
    {"without", is_list_of_texts, "a list of fields"},
    {"until", is_by_pointer, "values by JSON pointer"},
    {"times", is_count, "a number"},
    {"answer", is_anything, ""},
}};

std::optional<std::string> check_keys(const Json& step) {
    for (const auto& [name, value] : step.items()) {
        const auto key = std::ranges::find(kKeys, std::string_view(name), &Key::name);
        if (key == kKeys.end()) return fmt::format("a step has no key {}", name);
        if (!key->form(value)) {
            return fmt::format("{}: expected {}, not {}", name, key->expected, to_line(value));
        }
    }
    return std::nullopt;
}

std::optional<std::string> check_request(const Step& step, const char* verb) {
    const std::string name = step.text(verb);
    const auto api = std::ranges::find(wire::all_apis(), std::string_view(name), &wire::Api::name);
    if (api == wire::all_apis().end() || !api->known) {
        return fmt::format("{}: Kafka has no API {}", verb, name);
    }
    if (!step.has("v")) return std::string("expected v, the version of the request");
    const auto check_version = [&](const char* key) -> std::optional<std::string> {
        if (!step.has(key)) return std::nullopt;
        const std::int64_t version = step.number(key, 0);
        if (api->known->contains(static_cast<std::int16_t>(version))) return std::nullopt;
        return fmt::format("{}: expected a version of {} from {} to {}, not {}", key, name,
                           api->known->min, api->known->max, version);
    };
    if (auto wrong = check_version("v")) return wrong;
    return check_version("answer_v");
}

std::optional<std::string> check_step(const Step& step, Responses responses) {
    if (auto wrong = check_keys(step.keys)) return wrong;
    for (const char* verb : {"ask", "send"}) {
        if (!step.has(verb)) continue;
        if (auto wrong = check_request(step, verb)) return wrong;
    }
    if (step.has("send") && !step.has("as")) return std::string("send: expected a name in \"as\"");
    const int waits =
        step.has("ask") + step.has("answer_to") + step.has("bytes") + step.has("znode");
    if (waits > 1 || (step.has("send") && waits > step.has("answer_to"))) {
        return std::string("expected one request and one answer in a step");
    }
    if (waits > 0 && responses == Responses::kRequired && !step.has("answer")) {
        return std::string("expected the answer of a real Kafka (a .transcript, not a .jsonl)");
    }
    return std::nullopt;
}

template <class Integer>
std::optional<Integer> number_of(std::string_view text) {
    Integer number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
    return number;
}

/// Reads a comment, which may describe the cluster. Returns the error, if any.
std::optional<std::string> read_comment(std::string_view line, WantedCluster& cluster) {
    const auto after = [&](std::string_view prefix) -> std::optional<std::string_view> {
        if (!line.starts_with(prefix)) return std::nullopt;
        return line.substr(prefix.size());
    };
    if (line == "# zookeeper") cluster.has_zookeeper = true;
    if (const auto nodes = after("# nodes: ")) {
        const auto count = number_of<std::int32_t>(*nodes);
        if (!count || *count < 1 || *count > 99) return std::string("# nodes: expected 1 to 99");
        cluster.nodes = *count;
    }
    if (const auto setting = after("# node: ")) {
        const std::size_t equals = setting->find('=');
        if (equals == std::string_view::npos) return std::string("# node: expected key=value");
        cluster.settings.push_back(
            {std::string(setting->substr(0, equals)), std::string(setting->substr(equals + 1))});
    }
    if (const auto feature = after("# feature: ")) {
        const std::size_t equals = std::min(feature->find('='), feature->size() - 1);
        const auto level = number_of<std::int16_t>(feature->substr(equals + 1));
        if (!level) return std::string("# feature: expected name=level");
        cluster.features.push_back({std::string(feature->substr(0, equals)), *level});
    }
    return std::nullopt;
}

}  // namespace

std::string Step::text(const char* key, const char* otherwise) const {
    const auto found = keys.find(key);
    return found == keys.end() ? otherwise : as_text(*found);
}

std::int64_t Step::number(const char* key, std::int64_t otherwise) const {
    const auto found = keys.find(key);
    return found == keys.end() ? otherwise : found->get<std::int64_t>();
}

sim::Result<Script, ScriptError> parse_script(std::string_view text, Responses responses) {
    Script script;
    for (std::size_t number = 1; !text.empty(); ++number) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        std::string_view line = text.substr(0, end);
        text.remove_prefix(std::min(end + 1, text.size()));
        if (line.ends_with('\r')) line.remove_suffix(1);
        if (line.find_first_not_of(" \t") == std::string_view::npos) continue;
        if (line.starts_with('#')) {
            if (auto wrong = read_comment(line, script.cluster)) {
                return sim::Failure(ScriptError{number, *wrong});
            }
            continue;
        }
        Step step{number, Json::parse(line, nullptr, /*allow_exceptions=*/false)};
        if (!step.keys.is_object()) {
            return sim::Failure(ScriptError{number, "expected a JSON object, or # and a comment"});
        }
        if (auto wrong = check_step(step, responses))
            return sim::Failure(ScriptError{number, *wrong});
        script.steps.push_back(std::move(step));
    }
    return script;
}

}  // namespace assize::conformance
