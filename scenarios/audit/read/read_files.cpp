#include "scenarios/audit/read/read_files.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <span>
#include <utility>

#include "model/config/key_text.h"
#include "reports/words/sentences.h"
#include "scenarios/audit/read/nodes.h"
#include "scenarios/audit/read/one_cluster.h"
#include "scenarios/audit/read/reader.h"
#include "scenarios/plan/permissions.h"
#include "sim/containers.h"
#include "sim/native/os/input_file.h"
#include "sim/unicode.h"

namespace assize::scenarios::audit {

namespace {

/// The readers of all formats. The first reader in this list that recognizes a file determines the
/// file's format. Once all formats are known, the readers in kClusterReaders read their files
/// first. The other readers follow in the order of this list.
const std::array kReaders = {
    &kLogDirsReader,          &kBrokerListReader, &kQuorumReader,     &kTopicDescriptionsReader,
    &kComposeReader,          &kStrimziReader,    &kKubernetesReader, &kTerraformReader,
    &kSpringBootReader,       &kHelmReader,       &kLibrdkafkaReader, &kJavaClientReader,
    &kServerPropertiesReader,
};
/// The readers of the outputs of Kafka's tools. These files can be large, and need only their
/// lines.
const auto kToolReaders = std::span(kReaders).first<4>();
const std::array kClusterReaders = {&kComposeReader,   &kStrimziReader, &kKubernetesReader,
                                    &kTerraformReader, &kHelmReader,    &kServerPropertiesReader};

constexpr std::size_t kMaxLines = 2'000'000;

struct ParsedFile {
    InputFile file;
    /// The error from parsing the file in the syntax that it appears to use.
    std::optional<FileError> syntax_error = std::nullopt;
    int stray_line = 0;            // The line of a YAML document that is not a map, or 0.
    const Reader* tool = nullptr;  // Set for the output of a tool, which is not parsed further.
};

/// Returns true if more lines look like "key: value" than like "key=value".
bool has_mostly_colons(const std::vector<std::string>& lines) {
    const auto count = [&](char sign) {
        return std::ranges::count_if(lines, [&](const std::string& line) {
            const std::size_t first = line.find_first_of(":=#");
            return first != line.npos && line[first] == sign;
        });
    };
    return count(':') > count('=');
}

/// Parses the text as YAML. A syntax error counts only if the file seems to be meant as YAML.
void parse_as_yaml(const std::string& text, ParsedFile& parsed) {
    InputFile& file = parsed.file;
    auto documents = read_yaml(text, file.path);
    if (documents) file.documents = std::move(*documents);
    const std::string suffix = std::filesystem::path(file.path).extension();
    if (!documents && (suffix == ".json" || suffix == ".yaml" || suffix == ".yml" ||
                       (suffix != ".properties" && has_mostly_colons(file.lines))))
        parsed.syntax_error = documents.error();
    std::erase_if(file.documents, [&](const Yaml& each) {
        if (each.kind != Yaml::Kind::kMap) parsed.stray_line = each.line;
        return each.kind != Yaml::Kind::kMap;
    });
}

void parse_as_properties(const std::string& text, ParsedFile& parsed) {
    InputFile& file = parsed.file;
    auto properties = read_properties(text, file.path);
    if (!properties) {
        parsed.syntax_error = properties.error();
    } else if (const auto line = line_of_other_format(text)) {
        parsed.syntax_error = FileError{file.path, *line, 1, "this line is not a key with a value"};
    } else {
        file.properties = std::move(properties->properties);
    }
    // The YAML parser takes a line such as "a=b" for a key without a value.
    if (parsed.syntax_error && !has_mostly_colons(file.lines)) file.documents.clear();
}

sim::Result<ParsedFile, std::string> parse_input(const std::string& path, std::string_view bytes) {
    const std::string decoded = TRY(sim::text_of_file(bytes));
    ParsedFile parsed{.file = {.path = path}};
    for (std::string_view rest = decoded; !rest.empty();) {
        if (parsed.file.lines.size() == kMaxLines)
            return sim::Failure(std::string("it has more than 2,000,000 lines"));
        const std::string& line = parsed.file.lines.emplace_back(rest.substr(0, rest.find('\n')));
        rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    }
    for (const Reader* each : kToolReaders) {
        if (!each->recognises(parsed.file)) continue;
        if (parsed.tool) {
            return sim::Failure(fmt::format("it has both {} and {}; save each in its own file",
                                            parsed.tool->name, each->name));
        }
        parsed.tool = each;
    }
    if (parsed.tool) return parsed;
    std::string text;
    for (const std::string& line : parsed.file.lines) {
        text.append(line) += '\n';
        // Maven replaces placeholders such as "@project.name@" during the build. They are not valid
        // YAML, so mark them as variables instead.
        if (const std::size_t at = line.find(": @"); at != line.npos) {
            text[text.size() - line.size() + at + 1] = '$';
        }
    }
    parse_as_yaml(text, parsed);
    // The properties parser accepts almost any text, so keep nested or invalid YAML from it.
    const bool is_nested = std::ranges::any_of(parsed.file.documents, [](const Yaml& document) {
        return std::ranges::any_of(document.children,
                                   [](const Yaml& each) { return !each.children.empty(); });
    });
    if (!parsed.syntax_error && !is_nested) parse_as_properties(text, parsed);
    if (auto& error = parsed.syntax_error)
        error = likely_cause(text, path, error->line).value_or(*error);
    return parsed;
}

FileError not_understood(const std::string& path, int line, std::string_view why) {
    const auto names = sim::collect<std::string_view>(kReaders, &Reader::name);
    return {path, line, line == 0 ? 0 : 1,
            fmt::format("{}; expected one of: {}", why, fmt::join(names, "; "))};
}

FileError why_not_understood(const ParsedFile& parsed) {
    const InputFile& file = parsed.file;
    int first = 0;
    for (int line = 1; const std::string& each : file.lines) {
        const std::string_view text = model::config::trimmed(each);
        if (first == 0 && !text.empty() && text[0] != '#' && text != "---") first = line;
        if (parsed.syntax_error && (text.starts_with("{{") || text.starts_with("{%"))) {
            return not_understood(
                file.path, line,
                "the template " + unresolved_in(text) +
                    " is not rendered (for a chart, pass the output of `helm template`)");
        }
        ++line;
    }
    if (!file.documents.empty() && !file.documents[0]["partitions"].children.empty() &&
        file.documents[0]["partitions"].children[0]["replicas"]) {
        return {file.path, first, 1,
                "this is the input of kafka-reassign-partitions; pass it with --reassign"};
    }
    if (file.path.ends_with(".toml")) {
        return {file.path, first, first == 0 ? 0 : 1,
                "the audit reads no TOML; if this is a scenario, use `assize run`"};
    }
    if (reports::is_name_of_log(file.path)) return {file.path, first, 1, reports::kLogsAreNotRead};
    if (const auto& error = parsed.syntax_error) {
        return not_understood(error->path, error->line, error->message);
    }
    return not_understood(file.path, first,
                          first == 0 ? "the file is empty" : "the format is not recognised");
}

/// Returns an error with a hint if the file is Terraform source code or a CloudFormation template.
std::optional<FileError> why_infrastructure_code(const InputFile& file) {
    for (int line = 1; const std::string& text : file.lines) {
        if (file.path.ends_with(".tf") || file.path.ends_with(".tf.json") ||
            file.path.ends_with(".tfvars") || text.starts_with("resource \"") ||
            text.starts_with("module \"")) {
            return FileError{file.path, line, 1,
                             "Terraform source files are not read; expected the output of "
                             "`terraform show -json`, for the state or for a saved plan"};
        }
        if (text.find("AWS::MSK::") < text.find('#') && !has_any_part(text, "terraform_version")) {
            return FileError{file.path, line, 1,
                             "CloudFormation templates are not read; use --bootstrap-server to "
                             "read the running cluster"};
        }
        ++line;
    }
    return std::nullopt;
}

void note_repeated_keys(const std::string& path, const Yaml& node, Reading& reading) {
    if (node.overridden_line > 0) reading.ignore_overridden(path, node.overridden_line);
    for (const Yaml& child : node.children) note_repeated_keys(path, child, reading);
}

/// Returns true if a resource of Flux or Argo CD installs a chart with the name "kafka".
bool installs_kafka(const Yaml& node) {
    return ((node.key == "chart" || node.key == "path") && ("/" + node.text).ends_with("/kafka")) ||
           std::ranges::any_of(node.children, installs_kafka);
}

/// Rejects a document that kubectl would reject, and a resource of Kafka that no reader takes.
void check_resource(const std::string& path, const Yaml& resource, Reading& reading) {
    const std::string& kind = resource["kind"].text;
    const std::string& group = resource["apiVersion"].text;
    const bool is_strimzi = group.starts_with("kafka.strimzi.io/");
    const auto is_one_of = [&](std::string_view kinds) {
        return sim::contains(parts_of(kinds, ' '), kind);
    };
    if (kind.empty() || group.empty()) {
        reading.reject(path, resource.line, "expected a resource with apiVersion and kind");
    } else if (is_one_of("HelmRelease HelmChart Application ApplicationSet") &&
               installs_kafka(resource["spec"])) {
        reading.reject(path, resource.line,
                       "this " + kind +
                           " installs Kafka; expected its values in a file of their "
                           "own, or the output of `helm template`");
    } else if (is_strimzi
                   ? !is_one_of("Kafka KafkaNodePool KafkaTopic KafkaUser KafkaConnect "
                                "KafkaConnectS2I KafkaConnector "
                                "KafkaBridge KafkaMirrorMaker KafkaMirrorMaker2 KafkaRebalance")
                   : is_one_of("Kafka KafkaNodePool KafkaTopic KafkaCluster Template") ||
                         (kind == "Topic" && has_any_part(group, "kafka")) || resource["items"]) {
        reading.reject(path, resource.line,
                       fmt::format("a {} of {} cannot be read; expected a resource of "
                                   "kafka.strimzi.io, plain manifests, "
                                   "or the output of `kafka-topics --describe`",
                                   kind, group));
    }
}

/// Rejects the parts of a file that its reader would not see.
void check_documents(const ParsedFile& parsed, const Reader& reader, Reading& reading) {
    const InputFile& file = parsed.file;
    if (parsed.syntax_error && file.documents.empty())
        return reading.errors.push_back(why_not_understood(parsed));
    if (parsed.stray_line > 0 && !file.documents.empty())
        reading.reject(file.path, parsed.stray_line,
                       "this YAML document is a list or a text; expected a map");
    if (&reader != &kStrimziReader && &reader != &kKubernetesReader) return;
    for (const Yaml& root : file.documents) {
        const bool is_list = root["items"].line > 0;
        for (const Yaml& each : is_list ? std::span(root["items"].children) : std::span(&root, 1))
            check_resource(file.path, each, reading);
    }
}

/// Returns the reader of a file, or null. A file that follows Helm values and overrides a few of
/// them has no sign of its own.
const Reader* reader_of(const InputFile& file, const std::vector<Source>& earlier) {
    for (const Reader* each : kReaders) {
        if (each->recognises(file)) return each;
    }
    if (std::ranges::count(earlier, Format::kHelmValues, &Source::format) == 0 ||
        file.documents.size() != 1)
        return nullptr;
    const auto is_value = [](const Yaml& each) {
        return has_any_part(each.key,
                            "kafka controller broker persistence replicaCount Config extraEnvVars "
                            "provisioning image resources metrics listeners externalAccess "
                            "logsDirs logPersistence logRetention logFlush logSegment");
    };
    return std::ranges::any_of(file.documents[0].children, is_value) &&
                   file.documents[0]["apiVersion"].line == 0
               ? &kHelmReader
               : nullptr;
}

/// Notes that several Compose files or Helm values files are merged, as these tools merge them.
void note_merged_files(const std::vector<InputFile>& files, Reading& reading) {
    if (files.size() < 2) return;
    reading.assume(
        Note::Weight::kLoss,
        fmt::format("These files describe one cluster, and a later file overrides an earlier file: "
                    "{}. If they describe different clusters, audit each file separately.",
                    fmt::join(sim::collect<std::string>(files, &InputFile::path), ", ")));
}

/// Returns the folders of the given files of Compose and Spring Boot, and the git repositories that
/// contain them. A repository of the whole home folder is not a project.
std::vector<std::filesystem::path> projects_of(const Deployment& deployment) {
    namespace fs = std::filesystem;
    const char* home = std::getenv("HOME");
    std::vector<fs::path> folders;
    std::error_code ignored;
    for (const Source& source : deployment.sources) {
        if (source.format != Format::kCompose && source.format != Format::kSpringBoot) continue;
        fs::path at = fs::canonical(fs::absolute(source.path).parent_path(), ignored);
        if (!at.empty()) folders.push_back(at);
        while (at.has_relative_path() && !fs::exists(at / ".git", ignored)) at = at.parent_path();
        if (at.has_relative_path() && !fs::equivalent(at, home ? home : "/", ignored))
            folders.push_back(at);
    }
    return folders;
}

}  // namespace

void add_listed_notes(Reading& reading) {
    for (const auto& [sentence, names] : reading.ignored_names) {
        reading.ignore(Note::Weight::kNone,
                       fmt::format("{}: {}.", sentence, fmt::join(names, ", ")));
    }
    if (reading.defaulted_variables.empty()) return;
    reading.assume(Note::Weight::kLoss,
                   fmt::format("Variables that no file sets have their defaults: {}.",
                               fmt::join(reading.defaulted_variables, ", ")));
}

std::optional<InputFile> read_beside(const InputFile& from, int line, const std::string& name,
                                     Reading& reading, Unreadable unreadable) {
    const auto path = (std::filesystem::path(from.path).parent_path() / name).lexically_normal();
    std::error_code error;
    if (!std::filesystem::is_regular_file(path, error)) return std::nullopt;
    if (const auto allowed = confine_path(path, projects_of(reading.deployment)); !allowed) {
        reading.reject(from.path, line, allowed.error());
        return std::nullopt;
    }
    reading.deployment.side_files.insert(path);
    const auto text = os::read_text_file(path);
    if (!text && unreadable == Unreadable::kIsError) reading.reject(from.path, line, text.error());
    auto parsed = text.and_then([&](const std::string& each) { return parse_input(path, each); });
    return parsed ? std::optional(std::move(parsed->file)) : std::nullopt;
}

sim::Result<Deployment, std::vector<FileError>> read_files(std::span<const std::string> paths,
                                                           Deployment start) {
    std::vector<FileText> texts;
    std::vector<FileError> errors;
    for (const std::string& path : paths) {
        auto text = os::read_whole_file(path, os::kMaxTextBytes);
        if (text)
            texts.push_back({path, std::move(*text)});
        else
            errors.push_back({.message = text.error()});
    }
    if (!errors.empty()) return sim::Failure(errors);
    return read_texts(std::move(texts), std::move(start));
}

sim::Result<Deployment, std::vector<FileError>> read_texts(std::vector<FileText> texts,
                                                           Deployment start) {
    Reading reading{.deployment = std::move(start)};
    std::vector<Source>& sources = reading.deployment.sources;
    std::map<Format, std::vector<InputFile>> files;
    const auto add = [&](InputFile& file, Format format) {
        file.source = sources.size();
        sources.push_back({file.path, format});
        files[format].push_back(std::move(file));
    };
    for (auto& [path, text] : texts) {
        if (std::ranges::count(sources, path, &Source::path) > 0) continue;
        auto parsed = parse_input(path, text);
        if (!parsed) {
            reading.errors.push_back({.path = path, .message = parsed.error()});
            continue;
        }
        if (parsed->tool) {
            std::string().swap(text);
            add(parsed->file, parsed->tool->format);
            continue;
        }
        if (const auto error = why_infrastructure_code(parsed->file)) {
            reading.errors.push_back(*error);
            continue;
        }
        const Reader* reader = reader_of(parsed->file, sources);
        if (!reader) {
            reading.errors.push_back(why_not_understood(*parsed));
            continue;
        }
        check_documents(*parsed, *reader, reading);
        for (const Yaml& each : parsed->file.documents) note_repeated_keys(path, each, reading);
        // Warn about repeated keys in properties files. Skip Spring Boot files, because such a file
        // can contain several documents that set the same key on purpose.
        if (reader != &kSpringBootReader && !parsed->file.properties.empty() &&
            parsed->file.documents.empty()) {
            for (const int line : overridden_lines(*sim::text_of_file(text)))
                reading.ignore_overridden(path, line);
        }
        // Values such as extraDeploy can have a Job that creates topics.
        const auto creates = [](const std::string& line) { return has_any_part(line, "--create"); };
        if (reader == &kHelmReader && std::ranges::any_of(parsed->file.lines, creates))
            reading.ask("Pass the output of helm template instead of " + path +
                        ", because it has a script that creates topics.");
        add(parsed->file, reader->format);
    }
    if (!reading.errors.empty()) return sim::Failure(reading.errors);

    for (const Format format : {Format::kCompose, Format::kHelmValues}) {
        if (files.contains(format)) note_merged_files(files[format], reading);
    }
    for (const Reader* reader : kClusterReaders) {
        if (auto own = files.extract(reader->format)) reader->read(own.mapped(), reading);
    }
    for (const Reader* reader : kReaders) {
        if (auto own = files.extract(reader->format)) reader->read(own.mapped(), reading);
    }
    merge_topics(reading);
    if (reading.errors.empty()) match_brokers_with_replicas(reading);
    if (reading.errors.empty()) give_reported_racks(reading);
    if (reading.errors.empty()) check_stated_brokers(reading);
    if (!reading.errors.empty()) return sim::Failure(reading.errors);
    add_listed_notes(reading);
    return std::move(reading.deployment);
}

}  // namespace assize::scenarios::audit
