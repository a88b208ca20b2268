#include "scenarios/audit/read/compose_services.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <span>

#include "model/config/key_text.h"
#include "scenarios/audit/read/places.h"
#include "sim/containers.h"

namespace assize::scenarios::audit {

namespace {

/// Reads the NAME=value lines of a .env file or an env_file.
std::vector<Variable> variables_in(const InputFile& file) {
    std::vector<Variable> variables;
    for (int number = 0; const std::string& line : file.lines) {
        ++number;
        const std::size_t equals = line.find('=');
        // The name is the last word before the "=", because the line can start with "export".
        const auto words = parts_of(line.substr(0, equals), ' ');
        if (equals == line.npos || words.empty() || words[0][0] == '#') continue;
        const std::string_view value = model::config::trimmed({line.data() + equals + 1});
        const bool is_quoted = value.starts_with('"') || value.starts_with('\'');
        variables.push_back({{words.back(),
                              std::string(is_quoted ? value.substr(1, value.find(value[0], 1) - 1)
                                                    : value.substr(0, value.find(" #"))),
                              file.path, number},
                             {{Edit::Kind::kReplace, words.back() + "={value}", file.path, number},
                              0,
                              fingerprint_of(line)}});
    }
    return variables;
}

/// Returns the items of a list, or the scalar itself.
std::span<const Yaml> items_or_scalar(const Yaml& node) {
    return node.kind == Yaml::Kind::kScalar ? std::span(&node, 1) : std::span(node.children);
}

/// Appends the definitions that `part` extends, and then `part` itself. Follows at most `depth`
/// levels of `extends`.
void add_service_parts(const ComposeService::Part& part, int depth,
                       std::vector<ComposeService::Part>& parts, Reading& reading) {
    if (const Yaml& base = (*part.node)["extends"]) {
        auto file = part.file;
        if (base["file"]) {
            file = std::make_shared<const InputFile>(
                read_beside(*file, base.line, base["file"].text, reading).value_or(InputFile()));
        }
        const std::string name = base.text + base["service"].text;
        if (depth == 0 || file->documents.empty() || !file->documents[0]["services"][name]) {
            reading.reject(part.file->path, base.line,
                           fmt::format("cannot find the service {} in {}", name,
                                       base["file"] ? base["file"].text : "this file"));
        } else {
            add_service_parts({file, &file->documents[0]["services"][name]}, depth - 1, parts,
                              reading);
        }
    }
    parts.push_back(part);
}

}  // namespace

ComposeService::Part ComposeService::with(std::string_view key) const {
    const auto found = std::find_if(parts.rbegin(), parts.rend(),
                                    [&](const Part& part) { return (*part.node)[key].line != 0; });
    return found == parts.rend() ? parts.back() : *found;
}

std::string ComposeService::text_of(std::string_view key, Reading& reading) const {
    return resolved((*this)[key].text + (*this)[key].items(" "), reading);
}

std::map<std::string, Variable> ComposeService::environment(Reading& reading) const {
    std::map<std::string, Variable> all;
    const auto add = [&](Variable variable) {
        variable.setting.value = resolved(variable.setting.value, reading);
        if (const Variable* earlier = sim::lookup(all, variable.setting.key))
            reading.note_override(earlier->setting, variable.setting);
        all.insert_or_assign(std::string(variable.setting.key), std::move(variable));
    };
    for (const auto& [file, node] : parts) {
        for (const Yaml& each : items_or_scalar((*node)["env_file"])) {
            const std::string path = resolved(each.text + each["path"].text, reading);
            if (const auto other = read_beside(*file, each.line, path, reading)) {
                std::ranges::for_each(variables_in(*other), add);
            } else if (each["required"].text != "false") {
                reading.reject(file->path, each.line,
                               fmt::format("cannot read {}, the env_file of {}", path, name));
            }
        }
    }
    for (const auto& [file, node] : parts) {
        for (const Yaml& entry : (*node)["environment"].children) {
            // Also accept a list item of the form "- NAME: value".
            const Yaml& each =
                entry.key.empty() && entry.children.size() == 1 ? entry.children[0] : entry;
            const bool is_item = each.key.empty();
            const std::size_t equals = is_item ? each.text.find('=') : each.text.npos;
            const std::string key = is_item ? each.text.substr(0, equals) : each.key;
            // An entry without a value takes its value from the variable with the same name.
            const bool has_value = is_item ? equals != each.text.npos : bool(each);
            add({{key,
                  has_value ? each.text.substr(equals + 1) + each.items(",") : "${" + key + "}",
                  file->path, each.line},
                 place_in(*file, each, {}, is_item ? key + "={value}" : "\"{value}\"")});
        }
    }
    return all;
}

Place ComposeService::place_of_new(const std::string& variable) const {
    const auto [file, node] = with("environment");
    return (*node)["environment"].kind == Yaml::Kind::kList
               ? place_in(*file, *node, {"environment", "-"}, variable + "={value}")
               : place_in(*file, *node, {"environment", variable}, "\"{value}\"");
}

std::map<std::string, std::string> ComposeService::mounts(Reading& reading) const {
    std::map<std::string, std::string> sources;
    for (const Part& part : parts) {
        for (const Yaml& each : (*part.node)["volumes"].children) {
            auto words = parts_of(resolved(each.text, reading), ':');
            if (each["target"]) words = {each["source"].text, each["target"].text};
            if (words.size() == 1) words.insert(words.begin(), "");
            // The full syntax is [drive:]source:target[:mode]. Drop the mode, so that the target is
            // the last word.
            if (words.size() > 2 && !words.back().starts_with('/')) words.pop_back();
            if (words.empty()) continue;
            std::string target = resolved(words.back(), reading);
            if (target.ends_with('/')) target.pop_back();
            const std::string& source = words[words.size() - 2];
            const bool is_tmpfs =
                each["type"].text == "tmpfs" || volumes_in_memory.contains(source);
            sources[target] = is_tmpfs ? kInMemory : source;
        }
        for (const Yaml& each : items_or_scalar((*part.node)["tmpfs"])) {
            sources[each.text.substr(0, each.text.find(':'))] = kInMemory;
        }
    }
    return sources;
}

std::vector<Place> ComposeService::places_of_volume(const std::string& folder) const {
    const auto [file, node] = parts.back();
    const std::string volume = name + "-" + folder.substr(folder.rfind('/') + 1) + "-volume";
    Place mount = place_in(*file, *node, {"volumes", "-"}, volume + ":" + folder);
    for (const Yaml& each : (*node)["volumes"].children) {
        if (!sim::contains(parts_of(each.text + each["target"].text, ':'), folder)) continue;
        mount = place_in(*file, each, {}, volume + ":" + folder);
    }
    // A list that starts above this service is shared through a YAML anchor. Editing such a list
    // would give all services the same volume, so return a manual instruction.
    if (mount.edit.line < node->line) {
        return {manual_place(fmt::format("Mount a volume of its own at {} in {}", folder, name))};
    }
    return {mount, place_in(*file, file->documents[0], {"volumes", volume}, "{}")};
}

std::vector<ComposeService> compose_services(const std::vector<InputFile>& files,
                                             Reading& reading) {
    std::map<std::string, std::string> variables;
    if (const auto file = read_beside(files[0], 0, ".env", reading)) {
        for (const auto& each : variables_in(*file))
            variables[each.setting.key] = each.setting.value;
    }
    std::set<std::string> in_memory;
    for (const InputFile& file : files) {
        for (const Yaml& each : file.documents[0]["volumes"].children) {
            if (has_any_part(each["driver_opts"]["type"].text, "tmpfs ramfs"))
                in_memory.insert(each.key);
        }
    }
    std::vector<ComposeService> services;
    for (const InputFile& given : files) {
        const auto file = std::make_shared<const InputFile>(given);
        const Yaml& all = file->documents[0]["services"];
        for (const Yaml& each : file->documents[0]["include"].children) {
            for (const Yaml& name : items_or_scalar(each["path"] ? each["path"] : each)) {
                const auto path = std::filesystem::path(file->path).parent_path() / name.text;
                const auto is_it = [&](const InputFile& other) {
                    return std::filesystem::path(other.path).lexically_normal() ==
                           path.lexically_normal();
                };
                if (std::ranges::any_of(files, is_it)) continue;
                reading.reject(
                    file->path, name.line,
                    "an included file may have nodes; expected it on the command line too");
            }
        }
        if (all.children.size() > 1000) {
            reading.reject(file->path, all.line, "too many services; expected at most 1000");
            break;
        }
        for (const Yaml& node : all.children) {
            auto service = std::ranges::find(services, node.key, &ComposeService::name);
            if (service == services.end()) {
                service = services.insert(service, {node.key, {}, variables, in_memory});
            }
            add_service_parts({file, &node}, 20, service->parts, reading);
        }
    }
    return services;
}

}  // namespace assize::scenarios::audit
