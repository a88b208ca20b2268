#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/tools/audit/read/reader.h"

namespace assize::scenarios::audit {

/// A service of Docker Compose, after `extends` and later files are applied.
/// Source: the Compose Specification. Departs: the process's environment sets no variable.
struct ComposeService {
    static constexpr const char* kInMemory = "<memory>";  // The source of a tmpfs or a ramfs.

    struct Part {
        std::shared_ptr<const InputFile> file;
        const Yaml* node;  // In that file.
    };
    struct Variable {
        Written setting;
        Place place;
    };

    std::string name;
    std::vector<Part> parts;                       // The strongest is the last.
    std::map<std::string, std::string> variables;  // Of the file .env.
    std::set<std::string> volumes_in_memory;       // Named volumes of the type tmpfs or ramfs.

    /// Returns the strongest part that has the key, or else the last one.
    Part with(std::string_view key) const;
    /// Returns the value of a key in that part.
    const Yaml& operator[](std::string_view key) const { return (*with(key).node)[key]; }
    /// Returns the text with its variables replaced. Those without a value remain as ${NAME}.
    std::string resolved(std::string_view text, Reading& reading) const;
    /// Returns the resolved value of a key. Blanks separate the items of a list.
    std::string text_of(std::string_view key, Reading& reading) const;
    /// Returns the variables of `env_file` and `environment`. Refuses a missing file.
    std::map<std::string, Variable> environment(Reading& reading) const;
    /// Returns the place that adds a variable.
    Place place_of_new(const std::string& variable, const std::string& value = "{value}") const;
    /// Returns the sources by their paths in the container. An anonymous volume has no source.
    std::map<std::string, std::string> mounts(Reading& reading) const;
    /// Returns the places that mount a new named volume.
    std::vector<Place> places_of_volume(const std::string& folder) const;
};

/// Returns the services in the order of their files.
/// Requires: each file has a document.
std::vector<ComposeService> compose_services(const std::vector<InputFile>& files, Reading& reading);

}  // namespace assize::scenarios::audit
