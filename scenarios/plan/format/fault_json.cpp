#include "scenarios/plan/format/fault_json.h"

#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "scenarios/plan/format/overrides.h"
#include "scenarios/plan/format/schema.h"
#include "scenarios/plan/format/tables.h"

namespace assize::scenarios {

namespace {

/// Reads one JSON value with the converters (codecs) that read TOML values. The converters report
/// errors by line, but parsed JSON has no lines. The reader therefore numbers the fields from 1,
/// and uses these numbers as line numbers. A nested field gets a lower number than its parent, so
/// that the most specific error comes first.
class JsonTableReader {
public:
    JsonTableReader(const nlohmann::ordered_json& json, format::Language language)
        : context_(language, "", {}), value_(value_of(json, "", 0)) {
        context_.limit_texts(value_);
    }

    format::Value& value() { return value_; }

    template <class Codec>
    sim::Result<typename Codec::type, FieldError> read(const Scenario& scenario) {
        context_.is_in_fault = true;
        context_.cluster_config = scenario.cluster.config;
        auto made = context_.has_failed() ? std::nullopt : Codec::read(context_, value_);
        if (!context_.has_failed()) context_.validate(scenario);
        if (!context_.has_failed()) return std::move(*made);
        const FileError first = context_.errors().front();
        FieldError error{first.message};
        const auto index = static_cast<std::size_t>(first.line - 1);
        if (index < fields_.size() && !fields_[index].empty()) error.field = fields_[index];
        return sim::Failure(std::move(error));
    }

private:
    format::Value value_of(const nlohmann::ordered_json& json, const std::string& field,
                           int depth) {
        constexpr int kMaxDepth = 8;
        const std::string prefix = field.empty() ? "" : field + ".";
        format::Value made = format::Value::of(json.is_boolean() && json.get<bool>());
        if (json.is_object() && depth < kMaxDepth) {
            format::Table& table = made.is.emplace<format::Table>();
            for (auto each = json.begin(); each != json.end(); ++each) {
                format::Value inner = value_of(each.value(), prefix + each.key(), depth + 1);
                table.entries.push_back({each.key(), inner.location, std::move(inner)});
            }
        } else if (json.is_array() && depth < kMaxDepth) {
            format::Array& array = made.is.emplace<format::Array>();
            for (const auto& each : json) {
                array.push_back(value_of(each, prefix + std::to_string(array.size()), depth + 1));
            }
        } else if (json.is_string()) {
            made.is = json.get<std::string>();
        } else if (json.is_number_integer() &&
                   !(json.is_number_unsigned() && json.get<std::int64_t>() < 0)) {
            made.is = json.get<std::int64_t>();
        } else if (json.is_number()) {
            made.is = format::Fraction{json.dump()};
        }
        fields_.push_back(field);
        made.location.line = static_cast<int>(fields_.size());
        if (json.is_null()) context_.reject(made.location, "expected a value, found null");
        if (json.is_structured() && depth == kMaxDepth) {
            context_.reject(made.location, "expected a text, a number, true or false");
        }
        return made;
    }

    format::ParseContext context_;
    std::vector<std::string> fields_;
    format::Value value_;
};

}  // namespace

sim::Result<FaultPlan, FieldError> read_fault(const nlohmann::ordered_json& fault,
                                              const Scenario& scenario, Secrets& secrets) {
    JsonTableReader reader(fault, format::Language::kScenario);
    format::Table* table = reader.value().table();
    if (table && !table->find("at") && !table->find("when")) {
        table->add("at", format::Value::of("0s"));
    }
    format::hide_passwords(reader.value(), secrets);
    auto read = reader.read<format::FaultCodec>(scenario);
    if (read) read->line = 0;
    return read;
}

std::optional<FaultPlan> read_fault_text(std::string_view json, const Scenario& scenario) {
    Secrets none;
    auto read = read_fault(nlohmann::ordered_json::parse(json, nullptr, false), scenario, none);
    return read ? std::optional(std::move(*read)) : std::nullopt;
}

sim::Result<EventPattern, FieldError> read_event_pattern(const nlohmann::ordered_json& pattern,
                                                         const Scenario& scenario) {
    return JsonTableReader(pattern, format::Language::kPlan)
        .read<format::StructCodec<EventPattern>>(scenario);
}

nlohmann::ordered_json fault_json(const FaultPlan& fault) {
    return json_of(format::FaultCodec::write(fault));
}

nlohmann::ordered_json actions_json() {
    const nlohmann::ordered_json keys = fault_schema()["properties"];
    auto all = nlohmann::ordered_json::array();
    for (const FaultKind& kind : fault_kinds()) {
        all.push_back({{"name", kind.name},
                       {"meaning", kind.meaning},
                       {"example", kind.example},
                       {"area", to_string(kind.area)},
                       {"at_once", kind.lasting == model::Lasting::kAtOnce},
                       {"schema", keys[std::string(kind.name)]}});
    }
    return all;
}

nlohmann::ordered_json fault_schema() {
    return json_of(format::Value::of(
        format::schema_of_fields<format::FaultTable>(format::Language::kScenario)));
}

}  // namespace assize::scenarios
