#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/audit/read/shell.h"

namespace assize::scenarios::audit {

/// A Docker Compose service, after `extends` and override files have been applied.
/// Source: the Compose Specification, and its implementation in compose-spec/compose-go.
/// Departs: variables are never taken from the environment of the process.
struct ComposeService {
    /// The source that mounts() reports for a tmpfs or a ramfs.
    static constexpr const char* kInMemory = "<memory>";

    struct Part {
        std::shared_ptr<const InputFile> file;
        std::shared_ptr<Yaml> node;  // Without the keys that later parts reset or override.
        /// The folder at which relative paths start, relative to the folder of `file`.
        std::filesystem::path folder = {};
    };

    struct Mount {
        std::string source;  // Empty for an anonymous volume.
        Part part;
        int line;

        /// Reads the mounted file, or the file at the path `below` in the mounted folder.
        std::optional<InputFile> read(const std::string& below, Reading& reading) const;
    };

    std::string name;
    /// All definitions of this service, from `extends` and from override files. A later definition
    /// overrides an earlier definition. A service that !reset removes has only a null definition.
    std::vector<Part> parts;
    std::map<std::string, std::string> variables;  // The variables from the .env file.
    std::set<std::string> volumes_in_memory;       // Named volumes of the type tmpfs or ramfs.
    std::vector<Part> lent_parts = {};  // The parts of the services that `volumes_from` names.

    /// Returns the last part that has the key. If no part has the key, returns the last part.
    Part with(std::string_view key) const;
    /// Returns the value of a key in the part that with() selects.
    const Yaml& operator[](std::string_view key) const { return (*with(key).node)[key]; }
    /// Returns the text with its variables expanded. A variable without a value remains as ${NAME}.
    std::string resolved(std::string_view text, Reading& reading) const {
        return with_variables(text, variables, reading);
    }
    /// Returns the value of a key with its variables expanded. List items are joined with spaces.
    std::string text_of(std::string_view key, Reading& reading) const;
    /// Returns the items of a list in all parts, with their variables expanded.
    std::vector<std::string> items_of(std::string_view key, Reading& reading) const;
    /// Returns the variables of `env_file` and `environment`. Reports an error for a missing file.
    std::map<std::string, Variable> environment(Reading& reading) const;
    /// Returns the place in the file at which a new variable can be added.
    Place place_of_new(const std::string& variable) const;
    /// Returns the mounts by their paths in the container.
    std::map<std::string, Mount> mounts(Reading& reading) const;
    /// Returns the places to edit in order to mount a new named volume at `folder`.
    std::vector<Place> places_of_volume(const std::string& folder) const;
};

/// Returns the services in the order in which the files define them. Like `docker compose up`, adds
/// the override file that is next to a single file with a default name.
/// Requires: each file contains a YAML document.
std::vector<ComposeService> compose_services(const std::vector<InputFile>& files, Reading& reading);

}  // namespace assize::scenarios::audit
