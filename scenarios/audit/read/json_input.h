#pragma once

#include <simdjson.h>

#include <algorithm>
#include <string>
#include <string_view>

#include "scenarios/plan/format/file_error.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// A JSON object that may be too large for a tree. It is read once, from its start to its end.
class JsonInput {
public:
    using Object = simdjson::ondemand::object;

    /// `text` starts in line `first_line` of the file.
    JsonInput(std::string_view text, std::string path, int first_line)
        : text_(text), path_(std::move(path)), first_line_(first_line) {}

    /// Calls `visit` with the object. `expected` describes the format in an error message.
    /// Fails: The syntax is invalid, or `visit` asks for a member that is missing or has another
    /// type.
    template <class Visit>
    sim::Result<void, FileError> read(std::string_view expected, Visit visit) {
        const auto invalid = [&](std::string_view why) {
            return sim::Failure(error_at(last_mark_, std::string(why) + "; expected " += expected));
        };
        if (parser_.iterate(text_).get(document_) != simdjson::SUCCESS)
            return invalid("the text is not JSON");
        try {
            visit(Object(document_.get_object()));
        } catch (const simdjson::simdjson_error& error) {
            const simdjson::error_code code = error.error();
            if (code == simdjson::NO_SUCH_FIELD) return invalid("a member is missing");
            mark();
            return invalid(code == simdjson::INCORRECT_TYPE ? "a value has the wrong type"
                                                            : "the JSON is invalid or incomplete");
        }
        if (document_.current_location().error() != simdjson::SUCCESS) return {};
        mark();
        return invalid("more text follows the JSON");
    }

    /// Returns the present position. A later error about a missing member is reported there.
    const char* mark() {
        if (const char* at = nullptr; document_.current_location().get(at) == simdjson::SUCCESS)
            last_mark_ = at;
        return last_mark_;
    }

    FileError error_at(const char* mark, std::string message) const {
        const std::string_view before(text_.data(), mark);
        return {path_, first_line_ + static_cast<int>(std::ranges::count(before, '\n')),
                static_cast<int>(before.size() - before.rfind('\n')), std::move(message)};
    }

private:
    const simdjson::padded_string text_;
    const std::string path_;
    const int first_line_;
    simdjson::ondemand::parser parser_;
    simdjson::ondemand::document document_;
    const char* last_mark_ = text_.data();
};

}  // namespace assize::scenarios::audit
