#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/tools/audit/read/reader.h"

namespace assize::scenarios::audit {

// Places in properties and YAML. None copies a value of the file, so none has a secret.

/// Returns the place that replaces a property, with its continuation lines.
Place place_of(const InputFile& file, const BrokerFile::Property& property);

/// Returns the place after the last line: `text` is like "{key}={value}".
Place place_at_end(const InputFile& file, std::string text);

/// Returns a place whose edit is an instruction.
Place manual_place(std::string text, const std::string& path = {}, int line = 0);

/// Returns true for `key: |`, whose lines are those of the file.
bool is_block_of_text(const InputFile& file, const Yaml& node);

/// Returns the place that sets the node at `keys` below `from` to `value`. It replaces the node, or
/// adds it together with the maps that are missing above it. The last key can be "{key}". The key
/// "-" adds an item to a list, and "|" adds a line to a block of text. Without keys, it replaces
/// `from`. Between brackets or braces, the edit is manual.
Place place_in(const InputFile& file, const Yaml& from, const std::vector<std::string>& keys,
               const std::string& value = "{value}");

/// Returns a number that is equal for texts that differ only in blanks, line feeds and quotes.
std::size_t fingerprint_of(std::string text);

}  // namespace assize::scenarios::audit
