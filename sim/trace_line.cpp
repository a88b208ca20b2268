#include "sim/trace_line.h"

#include <fmt/compile.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <nlohmann/json.hpp>

namespace assize::sim {

namespace {

bool is_plain_in_json(std::string_view text) {
    static constexpr std::array<bool, 256> kIsPlain = [] {
        std::array<bool, 256> plain{};
        for (std::size_t c = ' '; c <= '~'; ++c) plain[c] = c != '"' && c != '\\';
        return plain;
    }();
    return std::ranges::all_of(text, [](unsigned char c) { return kIsPlain[c]; });
}

/// Appends the parts of a line to a buffer. It copies them itself: format strings would take most
/// of the time of a served record.
class TraceLineWriter final : public FieldReader {
public:
    struct Quoted {
        std::string_view text;
    };

    explicit TraceLineWriter(fmt::memory_buffer& out) : out_(out) {}

    template <class... Parts>
    [[gnu::always_inline]] void put(const Parts&... parts) {
        out_.reserve(out_.size() + (bytes_max(parts) + ...));
        char* at = out_.data() + out_.size();
        ((at = write(at, parts)), ...);
        out_.resize(static_cast<std::size_t>(at - out_.data()));
    }
    /// Puts a comma before the parts, unless they follow an opening bracket.
    template <class... Parts>
    [[gnu::always_inline]] void put_item(const Parts&... parts) {
        const char last = out_[out_.size() - 1];
        if (last != '{' && last != '[') put(",");
        put(parts...);
    }

    void number(std::string_view field, std::int64_t value) override { put_field(field, value); }
    void text(std::string_view field, std::string_view value) override {
        put_field(field, Quoted{value});
    }
    void flag(std::string_view field, bool value) override {
        value ? put_field(field, "true") : put_field(field, "false");
    }
    void numbers(std::string_view field, const std::vector<std::int64_t>& values) override {
        put_field(field, "[");
        for (const std::int64_t value : values) put_item(value);
        put("]");
    }
    void nothing(std::string_view field) override { put_field(field, "null"); }

private:
    [[gnu::always_inline]] void put_field(std::string_view field, const auto& value) {
        put_item("\"", field, "\":", value);
    }

    static std::size_t bytes_max(std::string_view part) { return part.size(); }
    static std::size_t bytes_max(std::integral auto) { return 20; }
    static std::size_t bytes_max(Quoted part) { return 6 * part.text.size() + 2; }

    /// Returns the end of the part. A short text is two copies that overlap, which need no call.
    [[gnu::always_inline]] static char* write(char* at, std::string_view part) {
        const std::size_t size = part.size();
        if (size >= 8 && size <= 16) {
            std::memcpy(at, part.data(), 8);
            std::memcpy(at + size - 8, part.data() + size - 8, 8);
        } else if (size >= 4 && size < 8) {
            std::memcpy(at, part.data(), 4);
            std::memcpy(at + size - 4, part.data() + size - 4, 4);
        } else {
            std::copy_n(part.data(), size, at);
        }
        return at + size;
    }
    static char* write(char* at, std::integral auto value) {
        return fmt::format_to(at, FMT_COMPILE("{}"), value);
    }
    static char* write(char* at, Quoted part) {
        if (!is_plain_in_json(part.text)) return write(at, json_quoted(part.text));
        return write(write(write(at, "\""), part.text), "\"");
    }

    fmt::memory_buffer& out_;
};

void put_run(TraceLineWriter& out, const Event& event) {
    using Quoted = TraceLineWriter::Quoted;
    out.put("\"run\":{\"count\":", event.count, ",\"counting\":[");
    for (const std::string_view field : event.run->counting) out.put_item(Quoted{field});
    if (!event.run->texts.empty())
        out.put("],\"listed\":", Quoted{event.run->listed}, ",\"texts\":[");
    for (const auto& text : event.run->texts) {
        text ? out.put_item(Quoted{*text}) : out.put_item("null");
    }
    out.put("]},");
}

}  // namespace

std::string json_quoted(std::string_view text) {
    if (is_plain_in_json(text)) return std::string("\"").append(text).append("\"");
    return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

void append_trace_line(fmt::memory_buffer& buffer, const Event& event, const Trace& trace) {
    using Quoted = TraceLineWriter::Quoted;
    TraceLineWriter out(buffer);
    out.put("{");
    if (event.run) put_run(out, event);
    out.put("\"id\":", event.id.value(), ",\"t\":", event.at.since_origin().nanoseconds());
    if (event.emitter) {
        out.put(",\"process\":", Quoted{trace.name(event.emitter->process)},
                ",\"incarnation\":", event.emitter->incarnation.value());
    }
    const About& about = event.about;
    out.put(",\"kind\":\"", event.kind.name, "\"");
    out.flag("changed", about.changed == Changed::kYes);
    if (!about.causes.empty()) {
        out.put(",\"causes\":[");
        for (const EventId cause : about.causes) out.put_item(cause.value());
        out.put("]");
    }
    if (about.message) out.put(",\"message\":", about.message->value());
    if (!about.subjects.empty()) {
        out.put(",\"subjects\":[");
        for (const Subject& each : about.subjects) {
            out.put_item("{\"kind\":\"", each.kind, "\",\"name\":", Quoted{trace.name(each.name)},
                         ",\"begin\":", each.begin, ",\"end\":", each.end, "}");
        }
        out.put("]");
    }
    out.put(",\"fact\":{");
    event.kind.read_fields(event.payload, out);
    out.put("}}\n");
}

}  // namespace assize::sim
