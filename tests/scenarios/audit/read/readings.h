#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>

#include <algorithm>
#include <sstream>

#include "scenarios/audit/read/read_files.h"
#include "sim/native/os/input_file.h"
#include "tests/source_path.h"

// Functions that the tests of the cluster readers share.
namespace assize::scenarios::audit::read_files_test {

inline FileText stored(const std::string& name) {
    const std::string path = source_path("tests/scenarios/audit/files/") + name;
    return {path, os::read_whole_file(path).value()};
}

inline Deployment understood(std::vector<FileText> files) {
    auto deployment = read_texts(std::move(files));
    EXPECT_TRUE(deployment) << to_string(deployment.error());
    return deployment.value_or(Deployment());
}

inline std::string rejection(std::vector<FileText> files) {
    const auto deployment = read_texts(std::move(files));
    return deployment ? "understood" : to_string(deployment.error());
}

/// Brokers (b), controllers (c), combined nodes (x) and ZooKeeper's servers (z); ! is no volume.
inline std::string nodes_in(const Deployment& deployment) {
    std::vector<std::string> nodes(static_cast<std::size_t>(deployment.zookeepers),
                                   deployment.zookeepers_have_volumes ? "z" : "z!");
    for (const Node& node : deployment.nodes) {
        nodes.push_back("bcx"[static_cast<int>(node.roles)] +
                        std::string(node.has_volume ? "" : "!"));
    }
    std::ranges::sort(nodes);
    return fmt::format("{}", fmt::join(nodes, " "));
}

inline std::string settings_in(const Deployment& deployment) {
    std::string text;
    for (const Node& node : deployment.nodes) {
        std::string own;
        for (const auto& [key, value] : node.config) own += fmt::format("{}={} ", key, value);
        if (text.find(own + "\n") == text.npos) text += own + "\n";
    }
    for (const Topic& topic : deployment.topics) {
        text += fmt::format("{}:{}:{} ", topic.name, topic.partitions, topic.replication_factor);
        for (const auto& [key, value] : topic.config) text += fmt::format("{}={} ", key, value);
    }
    return text;
}

inline std::string notes_in(const Deployment& deployment) {
    std::string text;
    for (const auto* notes : {&deployment.assumed, &deployment.ignored}) {
        for (const Note& note : *notes) {
            text += (note.weight == Note::Weight::kLoss ? "loss: " : "") + note.text + "\n";
        }
    }
    return text;
}

inline FileText with_edits(const FileText& file, const std::vector<Edit>& edits) {
    std::vector<std::string> lines;
    std::istringstream stream(file.text);
    for (std::string line; std::getline(stream, line);) lines.push_back(line);
    for (auto edit = edits.rbegin(); edit != edits.rend(); ++edit) {
        if (edit->kind == Edit::Kind::kManual) continue;
        auto at = lines.begin() + edit->line;
        if (edit->kind == Edit::Kind::kReplace) at = lines.erase(at - 1, at - 1 + edit->lines);
        lines.insert(at, edit->text);
    }
    return {file.path, fmt::format("{}\n", fmt::join(lines, "\n"))};
}

/// Returns the file with the first occurrence of `old` replaced.
inline FileText replaced(FileText file, std::string_view old, std::string_view text) {
    file.text.replace(file.text.find(old), old.size(), text);
    return file;
}

inline FileText edited(const FileText& file, const std::vector<Change>& changes) {
    return with_edits(file, edits_of(changes, understood({file})));
}

}  // namespace assize::scenarios::audit::read_files_test
