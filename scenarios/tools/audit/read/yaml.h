#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/format/file_error.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// A node of a YAML document. Aliases and merge keys are resolved; the nodes that they bring in
/// have the positions at which they are written.
struct Yaml {
    enum class Kind : std::uint8_t { kNull, kScalar, kList, kMap };

    Kind kind = Kind::kNull;
    std::string key = {};             // Empty unless the parent is a map.
    std::string text = {};            // Of a scalar.
    std::vector<Yaml> children = {};  // In a map, their keys are unique.
    int line = 0;                     // Of the key, or else of the node. From 1; 0: it is missing.
    int column = 0;                   // From 0.
    bool is_in_flow = false;          // It stands between brackets or braces.
    bool is_merged = false;           // A merge key has added it to its parent.
    int overridden_line = 0;          // Of an earlier entry with the same key; 0 if there is none.

    /// Returns a null node with line 0 if there is no such key.
    const Yaml& operator[](std::string_view name) const;
    /// True unless the node is null or missing.
    explicit operator bool() const { return kind != Kind::kNull; }
    /// True if the node has neither a text nor children.
    bool is_empty() const { return text.empty() && children.empty(); }
    /// Returns the texts of the children, with a separator between them.
    std::string items(std::string_view separator) const;
};

/// Returns the documents that are not empty.
/// Fails: bad syntax, or too many nodes after aliases are expanded. The error
/// quotes nothing.
sim::Result<std::vector<Yaml>, FileError> read_yaml(const std::string& text,
                                                    const std::string& path);

}  // namespace assize::scenarios::audit
