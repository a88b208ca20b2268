#pragma once

#include <string>
#include <vector>

#include "scenarios/audit/read/reader.h"

namespace assize::scenarios::audit {

// Functions that find the places to edit in properties files and YAML files. They never copy a
// value from the file, so a place cannot contain a secret.

/// Returns the place that replaces a property, including its continuation lines.
Place place_of(const InputFile& file, const BrokerFile::Property& property);

/// Returns the place that appends a line to the file. `text` is a template such as "{key}={value}".
Place place_at_end(const InputFile& file, std::string text);

/// Returns a place whose edit is an instruction that the user must follow by hand.
Place manual_place(std::string text, const std::string& path = {}, int line = 0);

/// Returns true if the node is a literal block (`key: |`), whose lines match the lines of the file.
bool is_block_of_text(const InputFile& file, const Yaml& node);

/// Returns a place whose edit sets a YAML node to `value`. The node is found by starting at `from`
/// and following `keys`. The edit replaces the node, or adds the node together with any missing
/// parent maps.
///
/// The last key can be "{key}". The key "-" adds an item to a list, and the key "|" adds a line to
/// a block of text. If `keys` is empty, the edit replaces `from`. If the node is inside brackets or
/// braces, the edit is a manual instruction.
Place place_in(const InputFile& file, const Yaml& from, const std::vector<std::string>& keys,
               const std::string& value = "{value}");

/// Returns a hash of the text that ignores spaces, line feeds and quotes.
std::size_t fingerprint_of(std::string text);

}  // namespace assize::scenarios::audit
