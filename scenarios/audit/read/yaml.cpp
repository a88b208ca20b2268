#include "scenarios/audit/read/yaml.h"

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <map>
#include <span>
#include <sstream>
#include <utility>

namespace assize::scenarios::audit {

namespace {

/// Builds YAML trees from the parser's events. To stop the parser, it throws the exception type
/// that the parser itself uses.
class YamlBuilder : public YAML::EventHandler {
public:
    std::vector<Yaml> take_documents() { return std::move(open_.front().node.children); }

    void OnDocumentStart(const YAML::Mark& mark) override {
        // Stop if this document starts at the same position as the previous document. Without this
        // check, a stray comma would make the parser start new documents forever.
        if (mark.pos == std::exchange(start_, mark.pos)) stop(mark, "unexpected character");
        anchors_.clear();
    }
    void OnDocumentEnd() override {}
    void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override { add({}, mark, anchor); }
    void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
        if (!anchors_.contains(anchor)) stop(mark, "an alias is inside of its own anchor");
        charge(anchors_[anchor], mark, open_.size());
        add(anchors_[anchor], mark, YAML::NullAnchor);
    }
    void OnScalar(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                  const std::string& text) override {
        add({.kind = Yaml::Kind::kScalar, .text = text}, mark, anchor);
    }
    void OnSequenceStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                         YAML::EmitterStyle::value style) override {
        open({{.kind = Yaml::Kind::kList}, mark, anchor, style == YAML::EmitterStyle::Flow});
    }
    void OnMapStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                    YAML::EmitterStyle::value style) override {
        open({{.kind = Yaml::Kind::kMap}, mark, anchor, style == YAML::EmitterStyle::Flow});
    }
    void OnSequenceEnd() override { close(); }
    void OnMapEnd() override { close(); }

private:
    static constexpr std::size_t kMaxDepth = 100;
    static constexpr std::size_t kMaxBytes = 100'000'000;

    struct Open {
        Yaml node;  // The children of an open map alternate between keys and values.
        YAML::Mark mark;
        YAML::anchor_t anchor;
        bool is_flow;
    };

    [[noreturn]] static void stop(const YAML::Mark& mark, const std::string& why) {
        throw YAML::ParserException(mark, why);
    }

    void charge(const Yaml& node, const YAML::Mark& mark, std::size_t depth) {
        bytes_ += sizeof(Yaml) + node.key.size() + node.text.size();
        if (bytes_ > kMaxBytes || depth > kMaxDepth) stop(mark, "too large with its aliases");
        for (const Yaml& child : node.children) charge(child, mark, depth + 1);
    }

    void open(Open opened) {
        if (open_.size() > kMaxDepth) stop(opened.mark, "nested too deeply");
        open_.push_back(std::move(opened));
    }

    void add(Yaml node, const YAML::Mark& mark, YAML::anchor_t anchor) {
        charge({}, mark, 0);
        if (anchor != YAML::NullAnchor) charge(anchors_[anchor] = node, mark, 0);
        node.line = mark.line + 1;
        node.column = mark.column;
        node.is_in_flow = open_.back().is_flow;
        // Drop an empty list item. Its position would be wrong, because the parser reports the
        // position of the next item.
        Yaml& parent = open_.back().node;
        if (node || parent.kind == Yaml::Kind::kMap) parent.children.push_back(std::move(node));
    }

    void close() {
        Open closed = std::move(open_.back());
        open_.pop_back();
        if (closed.node.kind == Yaml::Kind::kMap) closed.node = paired(closed.node.children);
        add(std::move(closed.node), closed.mark, closed.anchor);
    }

    static Yaml paired(std::span<Yaml> parts) {
        Yaml map{.kind = Yaml::Kind::kMap};
        std::map<std::string, std::size_t> indexes;
        std::vector<Yaml> merged;
        for (std::size_t i = 0; i + 1 < parts.size(); i += 2) {
            const Yaml& key = parts[i];
            Yaml& value = parts[i + 1];
            // Turn a template such as {{ name }} back into text. The YAML parser reads it as a map
            // whose key is another map.
            if (key.kind == Yaml::Kind::kMap && key.is_in_flow && !key.children.empty()) {
                return {.kind = Yaml::Kind::kScalar, .text = "{{" + key.children[0].key + "}}"};
            }
            if (key.text.empty()) continue;
            if (key.text == "<<") {
                if (value.kind == Yaml::Kind::kMap)
                    merged.push_back(std::move(value));
                else
                    std::ranges::move(value.children, std::back_inserter(merged));
                continue;
            }
            value.key = key.text;
            value.line = key.line;
            value.column = key.column;
            // Helm and docker-compose accept a repeated key, and take its last value.
            const auto [index, is_new] = indexes.emplace(key.text, map.children.size());
            value.overridden_line = is_new ? 0 : map.children[index->second].line;
            (is_new ? map.children.emplace_back() : map.children[index->second]) = std::move(value);
        }
        for (Yaml& other : merged) {
            for (Yaml& child : other.children) {
                child.is_merged = true;
                if (indexes.emplace(child.key, 0).second) map.children.push_back(std::move(child));
            }
        }
        return map;
    }

    /// The stack of lists and maps whose end the parser has not reached yet. The first entry is the
    /// list of documents.
    std::vector<Open> open_ = std::vector<Open>(1);
    std::map<YAML::anchor_t, Yaml> anchors_;
    std::size_t bytes_ = 0;
    int start_ = -1;  // The offset in the text at which the current document starts.
};

}  // namespace

const Yaml& Yaml::operator[](std::string_view name) const {
    static const Yaml missing;
    const auto found = std::ranges::find(children, name, &Yaml::key);
    return found == children.end() ? missing : *found;
}

std::string Yaml::items(std::string_view separator) const {
    std::string all;
    for (const Yaml& each : children)
        all.append(&each == children.data() ? "" : separator) += each.text;
    return all;
}

sim::Result<std::vector<Yaml>, FileError> read_yaml(const std::string& text,
                                                    const std::string& path) {
    std::istringstream stream(text);
    YamlBuilder builder;
    try {
        YAML::Parser parser(stream);
        while (parser.HandleNextDocument(builder)) {
        }
    } catch (const YAML::Exception& error) {
        // Cut the parser's message at its colon, because the rest quotes the file.
        return sim::Failure(FileError{path, error.mark.line + 1, error.mark.column + 1,
                                      "invalid YAML: " + error.msg.substr(0, error.msg.find(':'))});
    }
    return builder.take_documents();
}

}  // namespace assize::scenarios::audit
