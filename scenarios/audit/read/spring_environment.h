#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/audit/read/clients.h"

// Loads the files of a Spring Boot application, and selects the documents of its active profiles.
// Source: ConfigDataEnvironment, Profiles and StandardConfigDataLocationResolver of Spring Boot 3.
namespace assize::scenarios::audit {

/// Normalizes a name for Spring's relaxed binding, in which "Group_ID", "groupId" and "group-id"
/// are all equal.
std::string relaxed_name(std::string_view name);

/// One YAML document, or the properties between two "#---" lines. The keys are Spring's names. The
/// items of a list "a" have the keys "a.0", "a.1" and so on.
struct SpringDocument {
    const InputFile* file;
    std::vector<ClientSetting> settings = {};
    /// The YAML maps of the document, keyed by their relaxed_name(). A properties file has no maps.
    std::map<std::string, const Yaml*> maps = {};
    int last_line = 0;  // The document's last line. Used only for a properties file.
    std::vector<int> repeated_lines = {};  // The properties that a later line repeats.

    /// Returns a property by its relaxed name. The items of a list are joined with commas.
    std::optional<Written> find(const std::string& name) const;
    /// Returns true if the relaxed name of a property starts with `prefix`.
    bool has(std::string_view prefix) const;
    /// Returns the place at which to add a property. In YAML, that is the deepest map that already
    /// exists on its path. For example, "a.b.c" goes into the map "a" if "a.b" does not exist.
    Place place_for(const std::string& name) const;
};

/// Returns no documents if the file is empty or has another format.
std::vector<SpringDocument> spring_documents_of(const InputFile& file);

/// Returns "prod" for application-prod.yml, and "" for application.yml. Returns std::nullopt if
/// Spring does not search for a file with this name.
std::optional<std::string> profile_in_name(const InputFile& file);

/// Returns the folder from which Spring finds the file, either directly or below `config`.
std::string folder_of_application(const InputFile& file);

/// The documents that apply to an application. A later document overrides an earlier document.
struct SpringEnvironment {
    std::vector<SpringDocument> documents = {};
    /// A sentence that names the last inactive profile with Kafka's settings. May be empty.
    std::string inactive = {};

    /// Returns a property from the last document that has it.
    std::optional<Written> find(const std::string& name) const;
    /// Expands each placeholder "${name:default}" that can be resolved. Returns the text, and the
    /// name of the last property for which the default was used.
    std::pair<std::string, std::string> resolved(std::string text) const;
};

/// Reports an error if Spring would reject the files, or would load a file that is not among them.
/// Requires: `files` is one file, or all files have the same folder_of_application().
SpringEnvironment load_spring_environment(const std::vector<const InputFile*>& files,
                                          Reading& reading);

}  // namespace assize::scenarios::audit
