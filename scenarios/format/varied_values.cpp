#include "scenarios/format/varied_values.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "scenarios/format/read_scenario.h"
#include "scenarios/format/toml_text.h"

namespace assize::scenarios {

namespace {

/// Returns no position if the key is not in the file, but in an option.
format::SourceLocation location_of_varied(std::string_view key, std::string_view text,
                                          std::string_view path) {
    const auto whole = format::read_toml(text, path);
    const format::Table* table = whole ? &*whole : nullptr;
    const format::Entry* entry = nullptr;
    for (const std::string_view name : {std::string_view("hunt"), std::string_view("vary"), key}) {
        entry = table ? table->find(name) : nullptr;
        table = entry ? entry->value.table() : nullptr;
    }
    return entry ? entry->location : format::SourceLocation{};
}

}  // namespace

std::vector<FileError> check_varied_values(const HuntScenario& hunt, std::string_view text,
                                           std::string_view path,
                                           const std::vector<std::string>& settings,
                                           const BrokerFile& broker_file) {
    std::vector<std::pair<std::string, std::string>> all;  // Each key, and a setting of it.
    for (const auto& [key, values] : hunt.vary) {
        for (const std::string& value : values) all.emplace_back(key, key + "=" + value);
    }
    const auto read_with = [&](std::vector<std::string> more) {
        more.insert(more.begin(), settings.begin(), settings.end());
        return read_scenario(text, path, more, broker_file);
    };
    std::vector<FileError> errors;
    for (const auto& each : all) {
        const auto alone = read_with({each.second});
        const auto makes_it_valid = [&](const auto& other) {
            return other.first != each.first && read_with({each.second, other.second});
        };
        if (alone || std::ranges::any_of(all, makes_it_valid)) continue;
        const format::SourceLocation location = location_of_varied(each.first, text, path);
        errors.push_back(
            {.path = std::string(path),
             .line = location.line,
             .column = location.column,
             .message = fmt::format("{}: {}", each.second, alone.error().front().message)});
    }
    return errors;
}

}  // namespace assize::scenarios
