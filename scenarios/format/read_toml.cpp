#include <fmt/format.h>
#include <toml++/toml.h>

#include <algorithm>

#include "scenarios/format/toml_text.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::format {

namespace {

SourceLocation location_of(const toml::source_region& source) {
    return {.line = static_cast<int>(source.begin.line),
            .column = static_cast<int>(source.begin.column)};
}

Value value_of(const toml::node& node);

Table table_of(const toml::table& from) {
    Table table;
    for (const auto& [key, node] : from) {
        table.entries.push_back(Entry{.key = std::string(key.str()),
                                      .location = location_of(key.source()),
                                      .value = value_of(node)});
    }
    // Restores the order of the file: toml++ sorts by name.
    sim::stable_sort(table.entries, {}, &Entry::location);
    return table;
}

Array array_of(const toml::array& from) {
    Array array;
    array.reserve(from.size());
    for (const toml::node& node : from) array.push_back(value_of(node));
    return array;
}

// Adds a point or an exponent, so that the number stays a fraction.
std::string text_of(double number) {
    std::string text = fmt::format("{}", number);
    return text;
}

Value value_of(const toml::node& node) {
    Value value{.is = false, .location = location_of(node.source())};
    if (const auto* table = node.as_table()) {
        value.is = table_of(*table);
    } else if (const auto* array = node.as_array()) {
        value.is = array_of(*array);
    } else if (const auto* text = node.as_string()) {
        value.is = text->get();
    } else if (const auto* number = node.as_integer()) {
        value.is = number->get();
    } else if (const auto* fraction = node.as_floating_point()) {
        value.is = Fraction{text_of(fraction->get())};
    } else if (const auto* flag = node.as_boolean()) {
        value.is = flag->get();
    } else {
        value.is = Moment{};
    }
    return value;
}

}  // namespace

sim::Result<Table, FileError> read_toml(std::string_view text, std::string_view path) {
    if (text.size() > kTextBytesMost) {
        return sim::Failure(
            FileError{.path = std::string(path),
                      .message = fmt::format("the file has {} bytes; the maximum is {}",
                                             text.size(), kTextBytesMost)});
    }
    // The packaged library reports errors only by exceptions.
    try {
        return table_of(toml::parse(text, path));
    } catch (const toml::parse_error& error) {
        const SourceLocation location = location_of(error.source());
        return sim::Failure(FileError{.path = std::string(path),
                                      .line = location.line,
                                      .column = location.column,
                                      .message = std::string(error.description())});
    }
}

}  // namespace assize::scenarios::format
