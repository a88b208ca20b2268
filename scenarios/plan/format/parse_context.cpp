#include "scenarios/plan/format/parse_context.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/stable_sort.h"

namespace assize::scenarios::format {

ParseContext::ParseContext(Language language, std::string path, std::vector<std::string> options,
                           std::size_t broker_file_lines)
    : language_(language),
      path_(std::move(path)),
      options_(std::move(options)),
      broker_file_lines_(broker_file_lines) {}

void ParseContext::reject(SourceLocation location, std::string message) {
    Error error{.location = location, .message = std::move(message)};
    if (!sim::contains(errors_, error)) errors_.push_back(std::move(error));
}

std::nullopt_t ParseContext::expect(const Value& value, std::string_view what,
                                    std::string_view meant) {
    reject(value.location, fmt::format("expected {}, found {}{}", what, describe(value), meant));
    return std::nullopt;
}

void ParseContext::limit_texts(const Value& value) {
    if (const std::string* text = value.text()) limit_text(value.location, *text);
    if (const Array* array = value.array()) {
        for (const Value& each : *array) limit_texts(each);
    }
    if (const Table* table = value.table()) {
        for (const Entry& each : table->entries) {
            limit_text(each.location, each.key);
            limit_texts(each.value);
        }
    }
}

void ParseContext::limit_text(SourceLocation location, std::string_view text) {
    if (text.size() > kMaxStringBytes) reject(location, "expected a text of at most 16 KiB");
}

void ParseContext::validate_later(SourceLocation location, Validator validate) {
    pending_.push_back({location, std::move(validate), is_in_fault});
}

void ParseContext::validate_once(const std::string& key, SourceLocation location,
                                 Validator validate) {
    if (once_.insert(key).second) validate_later(location, std::move(validate));
}

void ParseContext::validate(const Scenario& scenario) {
    if (!names_are_certain_) return;
    std::optional<Scenario> closed;
    if (scenario.real_clients) closed.emplace(scenario).real_clients.reset();
    for (const Pending& each : pending_) {
        const Scenario& known = closed && !each.concerns_fault ? *closed : scenario;
        if (std::string wrong = each.validate(known); !wrong.empty()) {
            reject(each.location, std::move(wrong));
        }
    }
    pending_.clear();
}

std::vector<FileError> ParseContext::errors() const {
    std::vector<Error> sorted = errors_;
    sim::stable_sort(sorted, {}, [](const Error& error) {
        // Errors in options have line 0, so they come first.
        return std::tuple(error.location.line, error.location.column, error.location.option);
    });
    std::vector<FileError> errors;
    for (Error& error : sorted) {
        const SourceLocation& location = error.location;
        const bool of_option = location.option > 0;
        errors.push_back({
            .path = of_option ? options_[static_cast<std::size_t>(location.option - 1)] : path_,
            .line = location.line,
            .column = location.column,
            .message = std::move(error.message),
        });
    }
    return errors;
}

}  // namespace assize::scenarios::format
