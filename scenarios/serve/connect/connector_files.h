#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "scenarios/launch/load_plan.h"

namespace assize::scenarios::serve {

struct Connector {
    std::string name;
    std::string file;     // The path for messages.
    std::string type;     // The value of connector.class, as JSON.
    std::string request;  // The body of POST /connectors.
};

/// Reads the JSON of connectors. A file has "name" and "config", as for POST /connectors, or only
/// the settings. The default name is the name of the file.
/// Fails: A file cannot be read, has neither form, or repeats a name.
sim::Result<std::vector<Connector>, LoadError> read_connectors(
    const std::filesystem::path& folder, const std::vector<std::string>& files);

}  // namespace assize::scenarios::serve
