#include "tests/conformance/message_json.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>

#include "model/wire/writer.h"
#include "sim/invariant.h"

namespace assize::conformance {

using wire::Format;

const MessageLayout* find_layout(std::string_view name) {
    const auto found = std::ranges::find(message_layouts(), name, &MessageLayout::name);
    return found == message_layouts().end() ? nullptr : &*found;
}

namespace {

using Fields = std::span<const FieldLayout>;

Format format_of(const MessageLayout& message, std::int16_t version) {
    INVARIANT(message.versions.contains(version), "only versions of the schema have a JSON form");
    return version >= message.flexible_from ? Format::kFlexible : Format::kPlain;
}

bool may_be_null(const FieldLayout& field, std::int16_t version) {
    return field.nullable && field.nullable->contains(version);
}

Json default_of(const FieldLayout& field) {
    if (!field.default_value) return nullptr;
    if (field.plurality == Plurality::kArray) return Json::array();
    switch (field.type) {
        case FieldType::kBool: return *field.default_value != 0;
        case FieldType::kUuid: return to_string(model::Uuid());
        case FieldType::kString: return "";
        case FieldType::kBytes:
        case FieldType::kRecords: return Json::binary(Json::binary_t::container_type());
        case FieldType::kStruct: return Json::object();
        default: return *field.default_value;
    }
}

std::string_view expected_text(FieldType type) {
    switch (type) {
        case FieldType::kBool: return "true or false";
        case FieldType::kInt8: return "a number of 8 bits";
        case FieldType::kInt16: return "a number of 16 bits";
        case FieldType::kInt32: return "a number of 32 bits";
        case FieldType::kInt64: return "a number of 64 bits";
        case FieldType::kUint16: return "a number from 0 to 65535";
        case FieldType::kFloat64: return "a number";
        case FieldType::kUuid: return "a uuid of 22 letters";
        case FieldType::kString: return "a text of at most 32767 bytes";
        case FieldType::kBytes:
        case FieldType::kRecords: return "bytes";
        case FieldType::kStruct: return "an object";
    }
    return "?";
}

/// Encodes JSON, and keeps the first error.
class Encoder {
public:
    Encoder(std::int16_t version, Format format) : version_(version), format_(format) {}

    const std::optional<std::string>& error() const { return error_; }

    void write_struct(Fields fields, const Json& object, const std::string& path,
                      wire::Writer& writer) {
        reject_unknown(fields, object, path);
        for (const FieldLayout& field : fields) {
            if (field.versions.contains(version_) && !field.tag) {
                write_field(field, value_in(object, field), path, writer);
            }
        }
        if (format_ == Format::kFlexible) write_tags(fields, object, path, writer);
    }

private:
    static Json value_in(const Json& object, const FieldLayout& field) {
        const auto found = object.find(std::string(field.name));
        return found == object.end() ? default_of(field) : *found;
    }

    void fail(const std::string& path, std::string_view expected, const Json& value) {
        if (error_) return;
        std::string text = to_line(value);
        if (text.size() > 60) text = text.substr(0, 60) + "...";
        error_ = fmt::format("{}: expected {}, not {}", path, expected, text);
    }

    void reject_unknown(Fields fields, const Json& object, const std::string& path) {
        for (const auto& [name, value] : object.items()) {
            if (std::ranges::find(fields, std::string_view(name), &FieldLayout::name) ==
                    fields.end() &&
                !error_) {
                error_ = fmt::format("{} has no field {}", path, name);
            }
        }
    }

    std::vector<std::byte> encoded(const FieldLayout& field, const Json& value,
                                   const std::string& path) {
        wire::Writer writer;
        write_field(field, value, path, writer);
        return writer.take();
    }

    void write_tags(Fields fields, const Json& object, const std::string& path,
                    wire::Writer& writer) {
        std::vector<std::pair<std::uint32_t, std::vector<std::byte>>> tagged;
        for (const FieldLayout& field : fields) {
            if (!field.tag || !field.versions.contains(version_)) continue;
            auto bytes = encoded(field, value_in(object, field), path);
            if (bytes != encoded(field, default_of(field), path)) {
                tagged.emplace_back(*field.tag, std::move(bytes));
            }
        }
        std::ranges::sort(tagged);
        writer.uvarint(tagged.size());
        for (const auto& [tag, bytes] : tagged) {
            writer.uvarint(tag);
            writer.uvarint(bytes.size());
            writer.raw(bytes);
        }
    }

    void write_field(const FieldLayout& field, const Json& value, const std::string& parent,
                     wire::Writer& writer) {
        const std::string path = parent + "." + std::string(field.name);
        const bool is_array = field.plurality == Plurality::kArray;
        if (value.is_null()) {
            if (!may_be_null(field, version_)) {
                fail(path, is_array ? "a list" : expected_text(field.type), value);
            }
            return write_null(field, writer);
        }
        if (!is_array) {
            if (field.type == FieldType::kStruct && field.nullable) writer.presence(true);
            return write_value(field, value, path, writer);
        }
        if (!value.is_array()) return fail(path, "a list", value);
        writer.array_size(format_, value.size());
        for (std::size_t i = 0; i < value.size(); ++i) {
            write_value(field, value[i], fmt::format("{}[{}]", path, i), writer);
        }
    }

    void write_null(const FieldLayout& field, wire::Writer& writer) {
        if (field.plurality == Plurality::kArray) return writer.null_array(format_);
        if (field.type == FieldType::kString) return writer.nullable_string(format_, std::nullopt);
        if (field.type == FieldType::kStruct) return writer.presence(false);
        writer.null_array(format_);
    }

    void write_value(const FieldLayout& field, const Json& value, const std::string& path,
                     wire::Writer& writer) {
        if (field.type == FieldType::kStruct) {
            if (!value.is_object()) return fail(path, expected_text(field.type), value);
            return write_struct(field.fields, value, path, writer);
        }
        if (!write_scalar(field.type, value, writer)) fail(path, expected_text(field.type), value);
    }

    /// Returns false if the value is not of that type.
    bool write_scalar(FieldType type, const Json& value, wire::Writer& writer) const {
        switch (type) {
            case FieldType::kBool:
                if (value.is_boolean()) writer.boolean(value.get<bool>());
                return value.is_boolean();
            case FieldType::kInt8: return write_integer<std::int8_t>(value, writer);
            case FieldType::kInt16: return write_integer<std::int16_t>(value, writer);
            case FieldType::kInt32: return write_integer<std::int32_t>(value, writer);
            case FieldType::kInt64: return write_integer<std::int64_t>(value, writer);
            case FieldType::kUint16: return write_integer<std::uint16_t>(value, writer);
            case FieldType::kFloat64:
                if (value.is_number()) writer.float64(value.get<wire::Float64>());
                return value.is_number();
            case FieldType::kUuid: return write_uuid(value, writer);
            case FieldType::kString: return write_string(value, writer);
            case FieldType::kBytes:
            case FieldType::kRecords: return write_bytes(value, writer);
            case FieldType::kStruct: break;
        }
        return false;
    }

    template <class Integer>
    static bool write_integer(const Json& value, wire::Writer& writer) {
        if (!value.is_number_integer()) return false;
        const auto wide = value.get<std::int64_t>();
        const bool overflows = value.is_number_unsigned() && wide < 0;
        if (overflows || !std::in_range<Integer>(wide)) return false;
        if constexpr (sizeof(Integer) == 1) writer.int8(static_cast<Integer>(wide));
        if constexpr (std::is_same_v<Integer, std::int16_t>)
            writer.int16(static_cast<Integer>(wide));
        if constexpr (std::is_same_v<Integer, std::uint16_t>)
            writer.uint16(static_cast<Integer>(wide));
        if constexpr (sizeof(Integer) == 4) writer.int32(static_cast<Integer>(wide));
        if constexpr (sizeof(Integer) == 8) writer.int64(wide);
        return true;
    }

    static bool write_uuid(const Json& value, wire::Writer& writer) {
        const auto uuid = value.is_string()
                              ? model::uuid_from_string(value.get_ref<const std::string&>())
                              : std::nullopt;
        if (uuid) writer.uuid(*uuid);
        return uuid.has_value();
    }

    bool write_string(const Json& value, wire::Writer& writer) const {
        if (!value.is_string()) return false;
        const auto& text = value.get_ref<const std::string&>();
        if (!std::in_range<std::int16_t>(text.size())) return false;
        writer.string(format_, text);
        return true;
    }

    bool write_bytes(const Json& value, wire::Writer& writer) const {
        if (value.is_string()) {
            const auto bytes = from_base64(value.get_ref<const std::string&>());
            return bytes && write_bytes(Json::binary(*bytes), writer);
        }
        if (!value.is_binary()) return false;
        const auto& bytes = value.get_binary();
        writer.array_size(format_, bytes.size());
        writer.raw(std::as_bytes(std::span(bytes.data(), bytes.size())));
        return true;
    }

    std::int16_t version_;
    Format format_;
    std::optional<std::string> error_;
};

/// Decodes bytes into JSON. The reader keeps the first error.
class Decoder {
public:
    Decoder(std::int16_t version, Format format, RecordsForm records, wire::Reader& reader)
        : version_(version), format_(format), records_(records), reader_(reader) {}

    Json read_struct(Fields fields) {
        std::vector<std::optional<Json>> values(fields.size());
        for (std::size_t i = 0; i < fields.size(); ++i) {
            if (fields[i].tag || !fields[i].versions.contains(version_)) continue;
            values[i] = read_field(fields[i]);
        }
        if (format_ == Format::kFlexible) read_tags(fields, values);
        Json object = Json::object();
        for (std::size_t i = 0; i < fields.size(); ++i) {
            if (values[i]) object[std::string(fields[i].name)] = std::move(*values[i]);
        }
        return object;
    }

private:
    void read_tags(Fields fields, std::vector<std::optional<Json>>& values) {
        for (wire::TaggedFields tags(reader_); tags.next();) {
            const auto field = std::ranges::find_if(fields, [&](const FieldLayout& each) {
                return each.tag == tags.tag() && each.versions.contains(version_);
            });
            if (field == fields.end()) {
                tags.skip();
                continue;
            }
            Json value = read_field(*field);
            if (value != whole_default(*field)) {
                values[static_cast<std::size_t>(field - fields.begin())] = std::move(value);
            }
        }
    }

    /// Returns the default as in a decoded answer, where a struct has all its fields.
    Json whole_default(const FieldLayout& field) const {
        Json value = default_of(field);
        if (field.type != FieldType::kStruct || !value.is_object()) return value;
        for (const FieldLayout& inner : field.fields) {
            if (inner.tag || !inner.versions.contains(version_)) continue;
            value[std::string(inner.name)] = whole_default(inner);
        }
        return value;
    }

    Json read_field(const FieldLayout& field) {
        if (field.plurality == Plurality::kSingle) return read_single(field);
        const auto size = reader_.nullable_array_size(format_, 1);
        if (!size) return null_for(field);
        Json array = Json::array();
        for (std::size_t i = 0; i < *size && reader_.ok(); ++i) array.push_back(read_value(field));
        return array;
    }

    Json null_for(const FieldLayout& field) {
        if (!may_be_null(field, version_)) reader_.fail(wire::DecodeError::What::kUnexpectedNull);
        return nullptr;
    }

    Json read_single(const FieldLayout& field) {
        switch (field.type) {
            case FieldType::kString: {
                const auto text = reader_.nullable_string(format_);
                return text ? Json(*text) : null_for(field);
            }
            case FieldType::kBytes:
            case FieldType::kRecords: {
                const auto bytes = reader_.nullable_bytes(format_);
                return bytes ? to_json(field, *bytes) : null_for(field);
            }
            case FieldType::kStruct:
                if (field.nullable && !reader_.presence()) return null_for(field);
                return read_struct(field.fields);
            default: return read_value(field);
        }
    }

    Json read_value(const FieldLayout& field) {
        switch (field.type) {
            case FieldType::kBool: return reader_.boolean();
            case FieldType::kInt8: return reader_.int8();
            case FieldType::kInt16: return reader_.int16();
            case FieldType::kInt32: return reader_.int32();
            case FieldType::kInt64: return reader_.int64();
            case FieldType::kUint16: return reader_.uint16();
            case FieldType::kFloat64: return reader_.float64();
            case FieldType::kUuid: return to_string(reader_.uuid());
            case FieldType::kString: return reader_.string(format_);
            case FieldType::kBytes:
            case FieldType::kRecords: return to_json(field, reader_.bytes(format_));
            case FieldType::kStruct: return read_struct(field.fields);
        }
        return nullptr;
    }

    Json to_json(const FieldLayout& field, const wire::Bytes& bytes) const {
        Json::binary_t::container_type octets;
        if (field.type == FieldType::kBytes || records_ == RecordsForm::kWhole) {
            for (const std::byte each : bytes.span())
                octets.push_back(std::to_integer<std::uint8_t>(each));
        }
        return Json::binary(std::move(octets));
    }

    std::int16_t version_;
    Format format_;
    RecordsForm records_;
    wire::Reader& reader_;
};

}  // namespace

sim::Result<std::vector<std::byte>, std::string> encode_json(const MessageLayout& message,
                                                             const Json& value,
                                                             std::int16_t version) {
    if (!value.is_object()) {
        return sim::Failure(fmt::format("{}: expected an object", message.name));
    }
    Encoder encoder(version, format_of(message, version));
    wire::Writer writer;
    encoder.write_struct(message.fields, value, std::string(message.name), writer);
    if (encoder.error()) return sim::Failure(*encoder.error());
    return writer.take();
}

sim::Result<Json, wire::DecodeError> decode_json(const MessageLayout& message, wire::Reader& reader,
                                                 std::int16_t version, RecordsForm records) {
    Json value =
        Decoder(version, format_of(message, version), records, reader).read_struct(message.fields);
    if (!reader.ok()) return sim::Failure(reader.error());
    return value;
}

}  // namespace assize::conformance
