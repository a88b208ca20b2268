#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "scenarios/plan/format/file_error.h"
#include "scenarios/plan/format/value.h"
#include "sim/result.h"

namespace assize::scenarios::format {

/// Parses a TOML text, and records the position of every key and value. `path` is used only in
/// error messages.
/// Fails: The text is not valid TOML, is not UTF-8, or is nested too deeply.
sim::Result<Table, FileError> read_toml(std::string_view text, std::string_view path);

/// Formats a table as TOML. Plain values come first, followed by [tables] and [[arrays of tables]].
/// Otherwise the entries keep their order.
std::string write_toml(const Table& table);

/// Writes a key and its value in one line, without a line feed.
std::string write_line(const Entry& entry);

/// Returns true if the text is not empty, and has only letters, digits, '_' and '-'.
bool is_bare_key(std::string_view key);

}  // namespace assize::scenarios::format
