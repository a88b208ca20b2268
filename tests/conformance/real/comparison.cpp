#include "tests/conformance/real/comparison.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "tests/conformance/player.h"
#include "tests/conformance/real/random_script.h"

namespace assize::conformance {

namespace {

constexpr std::int64_t kSettlesMs = 100;
constexpr std::int64_t kRespondsWithinMs = 2000;
constexpr std::string_view kMark = ".r-";  // Begins the suffix of each play.

std::string api_of(const Script& script, const Step& step) {
    if (step.has("ask")) return step.text("ask");
    const auto sent = std::ranges::find(script.steps, step.text("answer_to"),
                                        [](const Step& each) { return each.text("as"); });
    return sent == script.steps.end() ? "" : sent->text("send");
}

std::string kind_of(const std::string& api, const Difference& difference) {
    std::string field;  // The path without the indexes of lists.
    for (Json::json_pointer at(difference.path); !at.empty(); at.pop_back()) {
        if (at.back().front() > '9') field.insert(0, "/" + at.back());
    }
    if (field.empty()) field = "/";
    const auto shown = [&](const std::string& value) {
        for (const char* special : {"nothing", "null", "-1", "\"none\"", "\"closed\""}) {
            if (value == special) return value;
        }
        return field.ends_with("rrorCode") ? value : "_";
    };
    return fmt::format("{} {} {} {}", api, field, shown(difference.expected),
                       shown(difference.actual));
}

/// Removes the topics, groups and transactions of other plays from the lists of an answer.
void drop_foreign(Json& response, const std::string& suffix) {
    if (!response.is_object()) return;
    for (Json& list : response) {
        if (!list.is_array()) continue;
        std::erase_if(list.get_ref<Json::array_t&>(), [&](const Json& element) {
            const std::string text = to_line(element);
            return text.find(kMark) != std::string::npos && text.find(suffix) == std::string::npos;
        });
    }
}

/// Returns a step that has the model's answer with the times for a running node.
Step paced(Step step, Pace pace) {
    const auto percent = static_cast<std::int64_t>(pace);
    if (step.has("wait_ms")) step.keys["wait_ms"] = kSettlesMs * percent / 100;
    if (!step.has("until")) {
        const bool is_waiting = step.keys["answer"] == "none";
        step.keys["within_ms"] = (is_waiting ? kSettlesMs : kRespondsWithinMs) * percent / 100;
    }
    return step;
}

}  // namespace

BothTargets::BothTargets(const Json& rules, NodeAddress node, std::uint32_t first_name)
    : rules_(rules), node_(std::move(node)), next_name_(first_name) {}

bool BothTargets::is_ready() const {
    SocketCluster node(node_);
    Bindings bindings;
    const auto reported = Player(node, {}, bindings).take({0, {{"ask", "ApiVersions"}, {"v", 0}}});
    return reported && reported->is_object();
}

Script BothTargets::prepared(const Script& script, const std::string& suffix) const {
    Script whole = opening(rules_);
    const Json& settling = rules_.at("settling");
    for (const Step& step : script.steps) {
        std::string text = to_line(step.keys);
        for (std::size_t at = 0; (at = text.find(kOwnSuffix, at)) != std::string::npos;) {
            text.replace(at, kOwnSuffix.size(), suffix);
        }
        const Step& last = whole.steps.back();
        const Json last_api = last.text("ask", last.text("send").c_str());
        Json keys = Json::object();
        if (std::count(settling.begin(), settling.end(), last_api) > 0)
            keys["wait_ms"] = kSettlesMs;
        keys.update(Json::parse(text));
        whole.steps.push_back({0, std::move(keys)});
    }
    return whole;
}

std::optional<Divergence> BothTargets::compare(const Script& script, Pace pace) {
    const std::string suffix = fmt::format("{}{:08x}", kMark, next_name_++);
    Script whole = prepared(script, suffix);
    const std::size_t first = whole.steps.size() - script.steps.size();
    const auto of_model = record(whole, *TestCluster::make(whole.cluster).value());
    if (!of_model) return std::nullopt;

    std::optional<Divergence> found;
    SocketCluster node(node_);
    Bindings bindings;
    Player player(node, whole.cluster, bindings);
    for (std::size_t at = 0; at < whole.steps.size() && !found; ++at) {
        auto reported = player.take(paced(of_model->steps[at], pace));
        if (!reported) break;
        drop_foreign(*reported, suffix);
        const auto all = differences(*reported, of_model->steps[at].keys["answer"]);
        whole.steps[at].keys["answer"] = std::move(*reported);
        if (at < first) continue;
        ++responses_;
        if (all.empty()) continue;
        // The other fields of an answer follow from its error.
        const auto code = std::ranges::find_if(
            all, [](const Difference& each) { return each.path.ends_with("rrorCode"); });
        const Difference& main = code == all.end() ? all.front() : *code;
        found = {kind_of(api_of(whole, whole.steps[at]), main), main, script, whole};
        found->script.steps.resize(at + 1 - first);
        found->transcript.steps.resize(at + 1);
    }
    delete_topics();
    return found;
}

void BothTargets::delete_topics() const {
    SocketCluster node(node_);
    Bindings bindings;
    Player player(node, {}, bindings);
    const auto listed = player.take({0, {{"ask", "Metadata"}, {"v", 0}}});
    if (!listed || !listed->is_object()) return;
    Json body{{"topicNames", Json::array()}, {"timeoutMs", kRespondsWithinMs}};
    for (const Json& topic : listed->at("topics")) {
        if (as_text(topic["name"]).find(kMark) != std::string::npos)
            body["topicNames"].push_back(topic["name"]);
    }
    static_cast<void>(player.take({0, {{"ask", "DeleteTopics"}, {"v", 5}, {"body", body}}}));
}

std::optional<Divergence> BothTargets::confirm(const Script& script) {
    auto found = compare(script, Pace::kAsModel);
    for (const Pace pace : {Pace::kAsModel, Pace::kSlow}) {
        const auto repeated = found ? compare(found->script, pace) : std::nullopt;
        if (!repeated || repeated->kind != found->kind) return std::nullopt;
    }
    return found;
}

bool BothTargets::keeps_kind(const Script& candidate, Divergence& found) {
    auto smaller = compare(candidate, Pace::kQuick);
    if (!smaller || smaller->kind != found.kind) return false;
    found = std::move(*smaller);
    return true;
}

void BothTargets::shrink_value(Divergence& found, std::size_t step, const Json::json_pointer& at) {
    const auto value = [&]() -> Json {
        const bool is_left = step < found.script.steps.size();
        return is_left ? found.script.steps[step].keys.value(at, Json()) : Json();
    };
    const Json parts = value();
    if (!parts.is_structured()) return;
    std::vector<std::string> names;
    for (const auto& [name, part] : parts.items()) names.insert(names.begin(), name);
    for (const std::string& name : names) {
        if (value().is_null()) return;
        // Without its names, a request would use a group or topic that all plays share. Without a
        // timeout, its answer would depend on the speed of the node.
        if (parts.is_object() && (parts[name].is_string() || name.ends_with("imeoutMs"))) continue;
        Script candidate = found.script;
        Json& from = candidate.steps[step].keys[at];
        if (from.is_array()) {
            from.erase(std::stoul(name));
        } else {
            from.erase(name);
        }
        if (!keeps_kind(candidate, found)) shrink_value(found, step, at / name);
    }
}

void BothTargets::shrink_steps(Divergence& found) {
    for (std::size_t size = found.script.steps.size() / 2; size > 0; size /= 2) {
        for (std::size_t end = found.script.steps.size() - 1; end >= size; end -= size) {
            if (end >= found.script.steps.size()) continue;
            Script candidate = found.script;
            const auto last = candidate.steps.begin() + static_cast<std::ptrdiff_t>(end);
            candidate.steps.erase(last - static_cast<std::ptrdiff_t>(size), last);
            keeps_kind(candidate, found);
        }
    }
}

Divergence BothTargets::shrink(Divergence found) {
    const Divergence whole = found;
    shrink_steps(found);
    const Script with_fields = found.script;
    for (std::size_t step = found.script.steps.size(); step-- > 0;) {
        shrink_value(found, step, Json::json_pointer("/body"));
        shrink_steps(found);
    }
    // A quick play may have shown the kind by chance.
    for (const Script& script : {found.script, with_fields}) {
        auto confirmed = confirm(script);
        if (confirmed && confirmed->kind == whole.kind) return std::move(*confirmed);
    }
    return whole;
}

}  // namespace assize::conformance
