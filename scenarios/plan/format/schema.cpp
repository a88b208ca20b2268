#include "scenarios/plan/format/schema.h"

#include <nlohmann/json.hpp>

#include "scenarios/plan/format/tables.h"

namespace assize::scenarios {

namespace {

using Json = nlohmann::ordered_json;

struct JsonOf {
    Json operator()(bool flag) const { return flag; }
    Json operator()(std::int64_t number) const { return number; }
    Json operator()(const format::Fraction& fraction) const { return fraction.text; }
    Json operator()(const std::string& text) const { return text; }
    Json operator()(const format::Moment&) const { return nullptr; }
    Json operator()(const format::Array& array) const {
        Json json = Json::array();
        for (const format::Value& each : array) json.push_back(json_of(each));
        return json;
    }
    Json operator()(const format::Table& table) const {
        Json json = Json::object();
        for (const format::Entry& each : table.entries) json[each.key] = json_of(each.value);
        return json;
    }
};

}  // namespace

Json json_of(const format::Value& value) {
    return std::visit(JsonOf{}, value.is);
}

std::string json_schema(format::Language language) {
    Json schema{
        {"$schema", "https://json-schema.org/draft/2020-12/schema"},
        {"title",
         language == format::Language::kPlan ? "A plan of Assize" : "A scenario of Assize"},
    };
    schema.update(JsonOf{}(format::schema_of_fields<Scenario>(language)));
    return schema.dump(2);
}

}  // namespace assize::scenarios
