#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "scenarios/format/file_error.h"
#include "scenarios/format/value.h"
#include "sim/result.h"

namespace assize::scenarios::format {

/// Larger texts are rejected without parsing.
inline constexpr std::size_t kTextBytesMost = 64u << 20;

/// Parses a TOML text, with the positions of all keys and values.
/// Fails: invalid TOML, not UTF-8, or too large. `path` is used in the message.
sim::Result<Table, FileError> read_toml(std::string_view text, std::string_view path);

/// Writes tables as TOML, in their order: scalars first, then [tables] and [[arrays of tables]].
std::string write_toml(const Table& table);

/// Writes a key and its value in one line, without a line feed.
std::string write_line(const Entry& entry);

/// Returns true if the text is not empty, and has only letters, digits, '_' and '-'.
bool is_bare_key(std::string_view key);

}  // namespace assize::scenarios::format
