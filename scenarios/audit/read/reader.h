#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/audit/deployment.h"
#include "scenarios/audit/read/yaml.h"
#include "scenarios/plan/format/java_properties.h"

namespace assize::scenarios::audit {

/// A text file, parsed in every syntax in which it is valid.
struct InputFile {
    std::string path;
    std::vector<std::string> lines = {};  // The lines, without line endings.
    /// The YAML documents whose root is a map. The list is empty if the file is not YAML.
    std::vector<Yaml> documents = {};
    /// The file's properties. The list is empty if the file is not a valid properties file.
    std::vector<BrokerFile::Property> properties = {};
    std::size_t source = 0;  // Index in Deployment::sources.
};

/// A Kubernetes resource, or an entry of a ConfigMap.
struct Manifest {
    const InputFile& file;
    const Yaml& node;
};

/// Returns the Kubernetes resources in the files, including the items of a `kind: List`.
std::vector<Manifest> manifests_in(std::span<const InputFile> files);

/// A setting as it is written in a file. Its value may be a secret.
struct Written {
    std::string key;  // Kafka's name of the key.
    std::string value;
    std::string path;
    int line;
};

/// An environment variable, and the place to edit its value.
struct Variable {
    Written setting;
    Place place;
};

/// Everything that the readers have collected so far.
struct Reading {
    Deployment deployment = {};
    std::vector<FileError> errors = {};
    /// The names of ignored keys and variables, grouped by the reason for ignoring them. Each group
    /// becomes one note, which consists of the reason followed by the names.
    std::map<std::string, std::set<std::string>> ignored_names = {};
    std::set<std::string> defaulted_variables = {};
    /// For each ZooKeeper container, the text that lists the servers of its ensemble. May be empty.
    std::vector<std::string> ensembles = {};

    void reject(const std::string& path, int line, std::string message);
    /// assume() and ignore() add a note, unless a note with the same text already exists.
    void assume(Note::Weight weight, std::string text, const std::string& path = {}, int line = 0);
    void ignore(Note::Weight weight, std::string text, const std::string& path = {}, int line = 0);
    /// Like assume(), for a note that has Note::guess.
    void guess(Note::Guess part, std::string text, const std::string& path = {}, int line = 0);
    /// Stores a rack in Deployment::state. Reports an error if the broker has another rack there.
    void report_rack(std::int32_t broker, const std::string& rack, const std::string& path,
                     int line);

    /// Adds a sentence to Deployment::questions, so that the audit cannot pass.
    void ask(std::string question) { deployment.questions.insert(std::move(question)); }

    /// Adds notes about the keys of a YAML map that a reader does not use. Reports an error if an
    /// unused key contains replication settings. `read` lists the paths that the reader uses, such
    /// as "spec.roles spec.storage.type". `prefix` is either empty or the path of `map` followed by
    /// a dot.
    void ignore_unread(const InputFile& file, const Yaml& map, std::string_view read,
                       const std::string& prefix = {});
    /// Lists a line by its number, because its text may be a secret.
    void ignore_line(const std::string& path, int line);
    /// Adds a note that a line is overridden by a later line with the same key.
    void ignore_overridden(const std::string& path, int line);
    /// Adds a note if two definitions of a setting or variable have different values.
    void note_override(const Written& earlier, const Written& later);
    /// Adds a note that has Note::doubts_cluster.
    void doubt_cluster(std::string text, const std::string& path, int line);

    /// Adds a setting to `config` in its canonical form. Drops secrets, listener keys and security
    /// keys. For an unknown key, adds a note that suggests a similar key. Reports an error for an
    /// invalid value. An unresolved variable or template is an error if the key affects data loss,
    /// and otherwise causes only a note.
    void set(model::config::Scope scope, const Written& setting, model::config::Settings& config);
    /// Parses a number from `least` to 100 000. For any other value, reports an error and returns
    /// `least`.
    std::int32_t count(const Written& setting, std::int32_t least);
};

/// The reader for one file format.
struct Reader {
    Format format;
    std::string_view name;  // The name shown in error messages that list the formats.
    bool (*recognises)(const InputFile& file);
    /// Reads all files of this format, in command-line order. `files` is never empty.
    void (*read)(const std::vector<InputFile>& files, Reading& reading);
};

/// The output of a tool is recognized within this many lines. Prompts and warnings may precede it.
inline constexpr std::size_t kLinesOfHeading = 200;

// The readers that are listed in kReaders in read_files.cpp.
extern const Reader kComposeReader;
extern const Reader kStrimziReader;
extern const Reader kKubernetesReader;
extern const Reader kTerraformReader;
extern const Reader kHelmReader;
extern const Reader kServerPropertiesReader;
extern const Reader kTopicDescriptionsReader;
extern const Reader kLogDirsReader;
extern const Reader kBrokerListReader;
extern const Reader kQuorumReader;
extern const Reader kSpringBootReader;
extern const Reader kLibrdkafkaReader;
extern const Reader kJavaClientReader;

/// Turns `ignored_names` and `defaulted_variables` into notes. Called after the last reader.
void add_listed_notes(Reading& reading);

/// A mounted file may well be binary or large.
enum class Unreadable : std::uint8_t { kIsError, kIsMissing };

/// Reads a file that `from` refers to, and adds it to Deployment::side_files. `name` is relative to
/// the folder of `from`. Returns std::nullopt unless the file is a regular text file. Reports
/// an error at `line` of `from` if the file is outside its project.
std::optional<InputFile> read_beside(const InputFile& from, int line, const std::string& name,
                                     Reading& reading,
                                     Unreadable unreadable = Unreadable::kIsError);

/// Returns the known word of which `word` is probably a misspelling, or an empty string.
std::string meant_by(std::string_view word, std::span<const std::string_view> known);

/// Converts a variable name to a key, for example "LOG_DIRS" to "log.dirs".
std::string key_of_variable(std::string_view name);

/// Returns true if the key affects whether records can be lost.
bool decides_loss(std::string_view key);

/// Returns true if the text mentions the replication factor, the minimum ISR or unclean elections.
/// Case, dots and underscores are ignored. Spellings with hyphens, such as --replication-factor, do
/// not match.
bool names_replication(std::string_view text);

inline constexpr std::string_view kVariableLetters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";

/// Returns true if the text contains any of the space-separated `words`.
bool has_any_part(std::string_view text, std::string_view words);

/// Returns the first variable or template in a value, such as "${RF}". Returns an empty string if
/// the value contains neither.
std::string unresolved_in(std::string_view value);

/// Splits the text at the separator, trims the parts, and drops empty parts.
std::vector<std::string> parts_of(std::string_view text, char separator);

}  // namespace assize::scenarios::audit
