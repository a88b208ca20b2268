#include "scenarios/format/template_codecs.h"

#include <algorithm>
#include <filesystem>
#include <sstream>
#include <utility>

#include "scenarios/format/tables.h"
#include "scenarios/os/input_file.h"
#include "sim/unicode.h"

namespace assize::scenarios::format {

namespace {

sim::Result<std::vector<std::string>, std::string> record_lines_of(const std::string& path) {
    constexpr std::uintmax_t kFileBytesMost = 16 << 20;
    if (auto file = open_input(path); !file) return sim::Failure(std::move(file.error()));
    std::error_code not_regular;
    if (std::filesystem::file_size(path, not_regular) > kFileBytesMost) {
        return sim::Failure(path + ": expected a regular file of at most 16 MiB");
    }
    const auto text = TRY(read_whole_file(path));
    std::istringstream stream(text.starts_with("\xEF\xBB\xBF") ? text.substr(3) : text);
    std::vector<std::string> lines;
    int number = 1;
    for (std::string line; std::getline(stream, line); ++number) {
        if (line.ends_with('\r')) line.pop_back();
        if (line.size() > kStringBytesMost || !sim::is_utf8(line)) {
            return sim::Failure(
                fmt::format("{}:{}: expected a line of at most 16 KiB in UTF-8", path, number));
        }
        if (!line.empty()) lines.push_back(std::move(line));
    }
    if (lines.empty()) return sim::Failure(path + " is empty; expected a line for each record");
    return lines;
}

}  // namespace

std::optional<std::string> TemplateCodec::read(ParseContext& context, const Value& value) {
    auto text = TextCodec::read(context, value);
    if (!text) return std::nullopt;
    for (const std::string_view each : placeholders_in(*text)) {
        if (std::ranges::count(kPlaceholders, each) > 0) continue;
        const std::vector<std::string> known(kPlaceholders.begin(), kPlaceholders.end());
        context.refuse(value.location, unknown_word("placeholder", each, known));
    }
    return text;
}

void HeaderName::validate(ParseContext& context, const Entry& header) {
    if (header.key != kSendHeader) return;
    context.refuse(header.location,
                   fmt::format("expected another name: Assize adds the header {}", kSendHeader));
}

std::optional<FileLinesCodec::type> FileLinesCodec::read(ParseContext& context,
                                                         const Value& value) {
    const auto name = TextCodec::read(context, value);
    if (!name) return std::nullopt;
    // A path of --set is relative to the working directory, like any path on a command line.
    const std::filesystem::path scenario = value.location.option > 0 ? "" : context.path();
    auto lines = record_lines_of((scenario.parent_path() / *name).string());
    if (lines) return std::move(*lines);
    context.refuse(value.location, std::move(lines.error()));
    return std::nullopt;
}

void validate_templates(ParseContext& context, const Value& value, ProducerScenario& producer) {
    const auto has = [&](std::string_view key) { return value.table()->find(key) != nullptr; };
    const bool has_lines = has("file") || has("lines");
    for (const auto& [one, other] : {std::pair("key", "keys"),
                                     {"value", "value_bytes"},
                                     {"file", "lines"},
                                     {"file", "value_bytes"},
                                     {"lines", "value_bytes"}}) {
        if (!has(one) || !has(other)) continue;
        context.refuse(location_of(value, other),
                       fmt::format("expected '{}' or '{}', not both", one, other));
    }
    if (has_lines && !producer.value) producer.value = "{line}";
    if (!producer.lines.empty() && !producer.records) producer.records = std::ssize(producer.lines);

    std::string_view with_line;
    const auto note = [&](std::string_view key, const std::optional<std::string>& text) {
        if (text && text->find("{line}") != text->npos) with_line = key;
    };
    note("key", producer.key);
    note("value", producer.value);
    for (const auto& header : producer.headers) note("headers", header.second);
    if (!with_line.empty() && !has_lines) {
        context.refuse(location_of(value, with_line), "{line} needs the key 'file' or 'lines'");
    }
    if (with_line.empty() && has_lines) {
        context.refuse(location_of(value, "value"),
                       "the lines are not used: expected {line} in 'key', 'value' or 'headers'");
    }
}

}  // namespace assize::scenarios::format
