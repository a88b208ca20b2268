#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/format/java_properties.h"
#include "scenarios/tools/audit/deployment.h"
#include "scenarios/tools/audit/read/yaml.h"

namespace assize::scenarios::audit {

/// A text file, parsed in each syntax that it has.
struct InputFile {
    std::string path;
    std::vector<std::string> lines = {};                // Without their endings.
    std::vector<Yaml> documents = {};                   // Empty unless it is YAML with maps.
    std::vector<BrokerFile::Property> properties = {};  // Empty unless it can be read so.
    std::size_t source = 0;                             // Index in Deployment::sources.
};

/// A setting as a file has it. Its value may be a secret.
struct Written {
    std::string key;  // Kafka's.
    std::string value;
    std::string path;
    int line;
};

/// The result of the readers so far.
struct Reading {
    Deployment deployment = {};
    std::vector<FileError> errors = {};
    /// Names of keys or variables, by the sentence that introduces them in one note about all.
    std::map<std::string, std::set<std::string>> ignored_names = {};
    std::set<std::string> defaulted_variables = {};

    void refuse(const std::string& path, int line, std::string message);
    /// Both add a note, unless there is one with the same text.
    void assume(Note::Weight weight, std::string text, const std::string& path = {}, int line = 0);
    void ignore(Note::Weight weight, std::string text, const std::string& path = {}, int line = 0);

    /// Lists the keys of a map that a reader does not use, and rejects one that contains settings
    /// of replication. `read` has the paths that it uses, such as "spec.roles spec.storage.type".
    /// `prefix` is the path of `map` with a final dot, or empty.
    void ignore_unread(const InputFile& file, const Yaml& map, std::string_view read,
                       const std::string& prefix = {});
    /// Notes that a later line with the same key takes the place of a line.
    void ignore_overridden(const std::string& path, int line);

    /// Adds a setting to `config` in its canonical form. Drops secrets and the keys of listeners
    /// and security. Notes unknown keys, with a similar one. Refuses invalid values. An unresolved
    /// variable or template is refused if the key decides about loss, and is noted otherwise.
    void set(model::config::Scope scope, const Written& setting, model::config::Settings& config);
    /// Returns a number from `least` to 100 000. Refuses other values, and returns `least` then.
    std::int32_t count(const Written& setting, std::int32_t least);
};

/// A format of files.
struct Reader {
    Format format;
    std::string_view name;  // For the list in an error.
    bool (*recognises)(const InputFile& file);
    /// Reads all files of the format, in the order of the command line. There is at least one.
    void (*read)(const std::vector<InputFile>& files, Reading& reading);
};

// The rows of the table in read_files.cpp.
extern const Reader kComposeReader;
extern const Reader kStrimziReader;
extern const Reader kHelmReader;
extern const Reader kServerPropertiesReader;
extern const Reader kTopicDescriptionsReader;
extern const Reader kSpringBootReader;
extern const Reader kLibrdkafkaReader;
extern const Reader kJavaClientReader;

/// Turns `ignored_names` and `defaulted_variables` into notes. Called after the last reader.
void add_listed_notes(Reading& reading);

/// Reads a file that `from` names, relative to its folder. Returns none unless it is a regular
/// file with text. Adds it to Deployment::side_files.
std::optional<InputFile> read_beside(const InputFile& from, const std::string& name,
                                     Reading& reading);

/// Returns true if the key decides whether records can be lost.
bool decides_loss(std::string_view key);

/// Returns true if the text names the replication factor, the minimum ISR or unclean elections, in
/// any usual spelling except as a command-line option.
bool names_replication(std::string_view text);

inline constexpr std::string_view kVariableLetters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";

/// Returns true if the text contains one of the words, which blanks separate.
bool has_any_part(std::string_view text, std::string_view words);

/// Returns the name of the first variable or template in a value, such as "${RF}". Empty if it has
/// none.
std::string unresolved_in(std::string_view value);

/// Returns the parts between the separators, trimmed, without the empty ones.
std::vector<std::string> parts_of(std::string_view text, char separator);

}  // namespace assize::scenarios::audit
