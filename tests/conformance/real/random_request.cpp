#include "tests/conformance/real/random_request.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <utility>

namespace assize::conformance {

namespace {

std::int64_t number_at(const Json& value, const std::string& pointer, std::int64_t otherwise) {
    const Json* found = find_at(value, pointer);
    return found && found->is_number() ? found->get<std::int64_t>() : otherwise;
}

}  // namespace

RandomRequests::RandomRequests(const Json& rules, sim::Random& random)
    : rules_(rules), random_(random) {
    choose_actors();
}

void RandomRequests::choose_actors() {
    for (const auto& [actor, names] : rules_.at("actors").items()) {
        actors_[actor] = resolve(pick(names));
    }
}

Json RandomRequests::draw(const std::string& api, std::int64_t number) {
    const wire::VersionRange versions =
        *std::ranges::find(wire::all_apis(), std::string_view(api), &wire::Api::name)->offered;
    const bool is_newest = random_.happens(sim::Chance::percent(30));
    version_ = static_cast<std::int16_t>(
        random_.between(is_newest ? versions.max : versions.min, versions.max));
    is_odd_ = random_.happens(sim::Chance::percent(40));
    Json step{{"ask", api}, {"v", version_}};
    step["body"] = draw_struct(find_layout(api + "Request")->fields, api);
    for (const auto& [name, value] : rules_.at("live").items()) {
        const Json* pointer = find_at(value, "/from/" + api);
        // The order of several topics in an answer is not defined.
        if (api == "CreateTopics" && find_at(step, "/body/topics/1")) continue;
        if (!pointer || !value.contains("is_bound")) continue;
        step["bind"][fmt::format("{}{}", name, number)] = *pointer;
    }
    if (const Json* without = find_at(rules_, "/without/" + api)) step["without"] = *without;
    return step;
}

Json RandomRequests::draw_struct(std::span<const FieldLayout> fields, const std::string& path) {
    Json object = Json::object();
    for (const FieldLayout& field : fields) {
        if (!field.versions.contains(version_)) continue;
        const std::string name(field.name);
        const auto value = field.plurality == Plurality::kArray
                               ? draw_list(field, path + "." + name)
                               : draw_value(field, path + "." + name);
        const bool may_be_null = field.nullable && field.nullable->contains(version_);
        if (value && (may_be_null || !value->is_null())) object[name] = *value;
    }
    return object;
}

Json RandomRequests::draw_list(const FieldLayout& field, const std::string& path) {
    const Json size = by_rule(path + "#").value();
    if (!size.is_number()) return size;
    const Json first_actors = actors_;
    Json list = Json::array();
    while (list.size() < size) {
        list.push_back(draw_value(field, path).value_or(0));
        if (is_odd_now()) continue;  // The next element names the same things again.
        const bool has_partitions = field.name.starts_with("partition");
        for (const auto& [actor, names] : rules_.at("actors").items()) {
            if (has_partitions != (actor == "partition")) continue;
            const Json last = actors_[actor];
            while (actors_[actor] == last) actors_[actor] = resolve(pick(names));
        }
    }
    actors_ = first_actors;
    return list;
}

std::optional<Json> RandomRequests::draw_value(const FieldLayout& field, const std::string& path) {
    if (auto value = by_rule(path)) return value;
    if (field.type == FieldType::kStruct) return draw_struct(field.fields, path);
    if (field.type == FieldType::kBool) return Json(random_.happens(sim::Chance::percent(50)));
    if (!is_odd_now()) return std::nullopt;
    if (field.type == FieldType::kString) return pick(Json::array({"", "x", nullptr}));
    if (field.type > FieldType::kInt64) return std::nullopt;
    return pick(Json::array({-2, -1, 0, 1, 127}));
}

std::optional<Json> RandomRequests::by_rule(const std::string& path) {
    for (const Json& rule : rules_.at("fields")) {
        if (fnmatch(as_text(rule.at(0)).c_str(), path.c_str(), FNM_EXTMATCH) != 0) continue;
        const bool is_odd = rule.size() > 2 && is_odd_now();
        return resolve(pick(rule.at(is_odd ? 2 : 1)));
    }
    return std::nullopt;
}

Json RandomRequests::resolve(const Json& value) {
    if (value.contains("$one")) return resolve(pick(value["$one"]));
    if (value.is_structured()) {
        Json all = value;
        for (Json& each : all) each = resolve(each);
        return all;
    }
    const std::string text = as_text(value);
    const std::size_t open = text.find('{');
    if (open == std::string::npos) return value;
    const std::size_t close = text.find('}', open);
    const Json found = value_of(text.substr(open + 1, close - open - 1));
    if (open == 0 && close + 1 == text.size()) return found;
    return text.substr(0, open) + as_text(found) + as_text(resolve(text.substr(close + 1)));
}

Json RandomRequests::value_of(const std::string& term) {
    const std::size_t sign = term.find_first_of("+-");
    const std::string name = term.substr(0, sign);
    Json value = actors_.contains(name) ? actors_[name] : Json();
    if (value.is_null())
        value = actors_["config"].contains(name) ? actors_["config"][name] : live(name);
    if (sign == std::string::npos) return value;
    // A stale value is never -1, which means none.
    return std::max<std::int64_t>(0, value.get<std::int64_t>() + std::stoi(term.substr(sign)));
}

Json& RandomRequests::live(const std::string& name) {
    const Json& rule = rules_.at("live").at(name);
    const std::string key = name + " " + as_text(resolve(rule.at("of")));
    if (!live_.contains(key)) live_[key] = resolve(rule.at("first"));
    return live_.at(key);
}

void RandomRequests::learn(Json actors, const Json& step) {
    constexpr std::int64_t kMemberIdRequired = 79;
    const Json& response = step.at("answer");
    const std::int64_t error = number_at(response, "/errorCode", 0);
    if (!response.is_object() || (error != 0 && error != kMemberIdRequired)) return;
    std::swap(actors_, actors);
    const std::string api = as_text(step.at("ask"));
    for (const auto& [name, value] : rules_.at("live").items()) {
        const Json* pointer = find_at(value, "/from/" + api);
        const Json* reported = pointer ? find_at(response, as_text(*pointer)) : nullptr;
        if (reported && !reported->is_null() && *reported != "*" && *reported != -1)
            live(name) = *reported;
    }
    // Answers do not tell the next sequence, or the next epoch of a fetch session.
    const Json* records =
        find_at(step, "/body/topicData/0/partitionData/0/records/$batches/0/records");
    const std::int64_t offset =
        number_at(response, "/responses/0/partitionResponses/0/baseOffset", -1);
    if (records && offset >= 0) {
        const auto count = static_cast<std::int64_t>(records->size());
        const std::int64_t sequence = number_at(
            step, "/body/topicData/0/partitionData/0/records/$batches/0/baseSequence", -1);
        live("end") = offset + count;
        if (sequence >= 0) live("sequence") = sequence + count;
    }
    if (api == "Fetch") live("sessionEpoch") = number_at(step, "/body/sessionEpoch", -1) + 1;
    std::swap(actors_, actors);
}

}  // namespace assize::conformance
