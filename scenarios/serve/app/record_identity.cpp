#include "scenarios/serve/app/record_identity.h"

#include <fmt/format.h>
#include <simdjson.h>

#include <cstddef>

#include "sim/running_hash.h"

namespace assize::scenarios::serve {

namespace {

/// Returns a JSON pointer (RFC 6901).
std::string pointer_to(std::string_view path) {
    std::string pointer = "/";
    for (const char each : path)
        pointer += each == '.'   ? "/"
                   : each == '/' ? "~1"
                   : each == '~' ? "~0"
                                 : std::string(1, each);
    return pointer;
}

std::optional<std::string> json_field_in(std::string_view text, std::string_view path) {
    using simdjson::ondemand::json_type;
    const std::string pointer = pointer_to(path);
    const simdjson::padded_string padded(text);
    simdjson::ondemand::parser parser;
    simdjson::ondemand::document document;
    simdjson::ondemand::value field;
    json_type type{};
    if (parser.iterate(padded).get(document) || document.at_pointer(pointer).get(field) ||
        field.type().get(type))
        return std::nullopt;
    if (type == json_type::number || type == json_type::boolean) {
        const std::string_view token = field.raw_json_token();
        return std::string(token.substr(0, token.find_first_of(" \t\r\n")));
    }
    std::string_view string;
    if (field.get_string().get(string)) return std::nullopt;
    return std::string(string);
}

}  // namespace

std::string printable_identity(std::string_view bytes) {
    constexpr std::size_t kMaxColumns = 64;
    constexpr std::size_t kColumnsBeforeHash = 24;
    std::string text;
    for (const char each : bytes.substr(0, kMaxColumns + 1)) {
        if (each >= ' ' && each <= '~' && each != '\\') {
            text += each;
        } else {
            text += fmt::format("\\x{:02x}", static_cast<unsigned char>(each));
        }
    }
    if (text.size() <= kMaxColumns) return text;
    return fmt::format("{}...#{:016x}", text.substr(0, kColumnsBeforeHash),
                       sim::hash_with_seed(bytes, 0));
}

std::optional<std::string> part_of(const model::wire::Record& record, const IdentityPlan& plan) {
    using enum IdentityPlan::Part;
    std::optional<model::wire::Bytes> part = plan.part == kKey ? record.key : record.value;
    if (plan.part == kHeader) {
        part.reset();
        for (const model::wire::RecordHeader& each : record.headers) {
            if (each.key == plan.name) part = each.value;
        }
    }
    if (!part) return std::nullopt;
    if (plan.part == kJson) return json_field_in(part->text(), plan.name);
    return std::string(part->text());
}

bool is_json_container(const model::wire::Record& record, const IdentityPlan& plan) {
    if (plan.part != IdentityPlan::Part::kJson || !record.value) return false;
    const std::string_view text = record.value->text();
    simdjson::dom::parser parser;
    const auto field = parser.parse(text.data(), text.size()).at_pointer(pointer_to(plan.name));
    return field.is_object() || field.is_array();
}

bool is_deletion(const model::wire::Record& record) {
    if (!record.value) return true;
    const std::string_view text = record.value->text();
    simdjson::dom::parser parser;
    simdjson::dom::element event;
    if (parser.parse(text.data(), text.size()).get(event)) return false;
    if (simdjson::dom::element payload;
        !event["schema"].error() && !event["payload"].get(payload)) {
        if (payload.is_null()) return true;
        event = payload;
    }
    const auto has = [&](const char* field, std::string_view wanted) {
        std::string_view found;
        return !event[field].get(found) && found == wanted;
    };
    // The event of a TRUNCATE has no row "after" either.
    if (!event["after"].error() && event["after"].is_null())
        return has("op", "d") || (event["op"].error() && event["before"].is_object());
    return has("__deleted", "true");
}

std::string printable_content(const std::optional<model::wire::Bytes>& bytes) {
    if (!bytes) return "(null)";
    const std::string_view text = bytes->text();
    if ((text.size() != 4 && text.size() != 8) || text.front() != '\0')
        return printable_identity(text);
    std::uint64_t number = 0;
    for (const char each : text) number = number << 8U | static_cast<unsigned char>(each);
    return fmt::format("{} (int{})", number, text.size() * 8);
}

}  // namespace assize::scenarios::serve
