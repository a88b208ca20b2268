#include "reports/trace/trace_reader.h"

#include <fmt/format.h>
#include <simdjson.h>
#include <zstd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <memory>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

namespace assize::reports {

namespace {

namespace json = simdjson::ondemand;
using Cause = TraceReadError::Cause;
using Read = tl::expected<void, TraceReadError>;

/// Parses trace lines into an EventLog. JSON exceptions are caught in this class, and never leave
/// this file.
class LineReader {
public:
    using Wanted = std::function<bool(std::uint64_t)>;
    /// `wanted` is called with the id of each line's event, and says whether to read the line. If
    /// `wanted` is an empty function, all lines are read.
    LineReader(EventLog& log, std::int64_t lines_before, Wanted wanted)
        : log_(log), wanted_(std::move(wanted)), line_(lines_before) {}

    /// Requires: at least SIMDJSON_PADDING bytes after the end of the line are readable.
    Read read(std::string_view line, std::size_t capacity) {
        line_ += 1;
        if (!is_wanted() && !line.starts_with(R"({"run")")) return {};
        try {
            json::document document = parser_.iterate(line.data(), line.size(), capacity);
            return read_event(document.get_object());
        } catch (const simdjson::simdjson_error& error) {
            return fail(Cause::kDamaged, fmt::format("this is no event ({})", error.what()));
        }
    }

    std::int64_t line() const { return line_; }
    tl::unexpected<TraceReadError> fail(Cause cause, std::string_view what) const {
        return tl::unexpected(
            TraceReadError{cause, line_, fmt::format("line {}: {}", line_, what)});
    }

private:
    using Type = EventLog::Value::Type;
    static constexpr EventLog::Value kNoValue{Type::kNothing, 0};

    /// A parsed sim::EventRun. An EventRun stores a series of similar events in one line of the
    /// file.
    struct Run {
        std::int64_t count = 0;
        std::vector<EventLog::Name> counting;
        std::optional<EventLog::Name> listed;
        std::vector<EventLog::Value> texts;
    };
    struct Head {
        std::optional<std::uint64_t> id;
        std::optional<std::int64_t> at;
        std::optional<EventLog::Name> process;
        std::int64_t incarnation = 0;
        std::optional<EventLog::Name> kind;
        std::optional<bool> changed;
        std::optional<std::uint64_t> message;
        std::optional<Run> run;
    };

    bool is_wanted() const { return !wanted_ || wanted_(static_cast<std::uint64_t>(line_)); }

    Read read_event(json::object object) {
        Head head;
        causes_.clear();
        subjects_.clear();
        bool complete = false;
        for (auto field : object) {
            const std::string_view key = field.unescaped_key();
            if (complete) return fail(Cause::kVersion, another_version("a key after the fact"));
            if (key == "fact") {
                if (Read added = add(head); !added) return added;
                read_fields(field.value().get_object());
                complete = true;
            } else if (!read_head(head, key, field.value())) {
                return fail(Cause::kVersion, another_version(fmt::format("a key '{}'", key)));
            }
        }
        if (!complete) return fail(Cause::kVersion, another_version("no fact"));
        return head.run ? add_rest_of(*head.run) : Read();
    }

    Run read_run(json::object object) {
        Run run;
        for (auto field : object) {
            const std::string_view key = field.unescaped_key();
            json::value value = field.value();
            if (key == "count") {
                run.count = value.get_int64();
            } else if (key == "listed") {
                run.listed = log_.intern(value.get_string());
            } else if (key == "counting") {
                for (auto name : value.get_array())
                    run.counting.push_back(log_.intern(name.get_string()));
            } else if (key == "texts") {
                for (json::value text : value.get_array())
                    run.texts.push_back(text.is_null() ? kNoValue : text_value(text.get_string()));
            } else {
                throw simdjson::simdjson_error(simdjson::INCORRECT_TYPE);
            }
        }
        return run;
    }

    /// Adds the second and later events of a sim::EventRun (a series of events that is stored in
    /// one line) to the log. Events that `wanted_` rejects are skipped.
    /// Requires: the first event of the EventRun is the last event in the log.
    Read add_rest_of(const Run& run) {
        if (run.count < 2 || run.count > sim::EventRun::kMaxEvents ||
            (run.listed && std::ssize(run.texts) != run.count)) {
            return fail(
                Cause::kDamaged,
                fmt::format("expected a run of 2 to {} events, with a text for each or none",
                            sim::EventRun::kMaxEvents));
        }
        EventLog::Event event = log_[log_.size() - 1];
        const auto of_first = log_.fields_of(log_.size() - 1);
        // The fields of the first event, each with its value as text. The text is needed for the
        // text fields in `run.counting`, which contain a number that grows by one with each event.
        std::vector<std::pair<EventLog::Field, std::string>> fields;
        for (const EventLog::Field& each : of_first)
            fields.emplace_back(each, log_.to_text(each.value));
        for (std::size_t i = 1; i < static_cast<std::size_t>(run.count); ++i) {
            line_ += 1;
            event.id = sim::EventId(++last_id_);
            const bool is_added = is_wanted();
            if (is_added) log_.add(event);
            for (auto& [field, text] : fields) {
                const bool counts = sim::contains(run.counting, field.name);
                if (counts && field.value.type == Type::kNumber) add_one(field.value.number);
                if (counts && field.value.type == Type::kText) {
                    sim::count_up(text);
                    if (is_added) field.value = text_value(text);
                }
                if (field.name == run.listed) field.value = run.texts[i];
                if (is_added) log_.add_field(field.name, field.value);
            }
            for (EventLog::Subject& subject : subjects_) {
                add_one(subject.begin);
                add_one(subject.end);
            }
            if (is_added) add_causes_and_subjects();
        }
        return {};
    }

    /// Increments with wraparound, because a damaged file can contain any number.
    static void add_one(std::int64_t& number) {
        number = static_cast<std::int64_t>(static_cast<std::uint64_t>(number) + 1);
    }
    EventLog::Value text_value(std::string_view text) {
        return {Type::kText, log_.intern(text).value()};
    }

    bool read_head(Head& head, std::string_view key, json::value value) {
        if (key == "id") {
            head.id = value.get_uint64();
        } else if (key == "t") {
            head.at = value.get_int64();
        } else if (key == "process") {
            head.process = log_.intern(value.get_string());
        } else if (key == "incarnation") {
            head.incarnation = value.get_int64();
        } else if (key == "kind") {
            head.kind = log_.intern(value.get_string());
        } else if (key == "changed") {
            head.changed = value.get_bool();
        } else if (key == "message") {
            head.message = value.get_uint64();
        } else if (key == "causes") {
            for (auto cause : value.get_array()) causes_.push_back(cause.get_uint64());
        } else if (key == "subjects") {
            for (auto subject : value.get_array()) read_subject(subject.get_object());
        } else if (key == "run") {
            head.run = read_run(value.get_object());
        } else {
            return false;
        }
        return true;
    }

    void read_subject(json::object subject) {
        // The members must be read in file order. This works because a braced list is evaluated
        // from left to right.
        subjects_.push_back({.kind = log_.intern(subject["kind"].get_string()),
                             .name = log_.intern(subject["name"].get_string()),
                             .begin = subject["begin"].get_int64(),
                             .end = subject["end"].get_int64()});
    }

    Read add(const Head& head) {
        if (!head.id || !head.at || !head.kind || !head.changed) {
            return fail(Cause::kVersion,
                        another_version("an event without id, t, kind or changed"));
        }
        if (*head.id <= last_id_) {
            return fail(Cause::kDamaged,
                        fmt::format("event {} after {}: ids have to rise", *head.id, last_id_));
        }
        last_id_ = *head.id;
        log_.add({.id = sim::EventId(*head.id),
                  .at = sim::Instant::at(sim::Duration::nanoseconds(*head.at)),
                  .kind = *head.kind,
                  .process = head.process,
                  .incarnation = static_cast<std::uint32_t>(head.incarnation),
                  .changed = *head.changed,
                  .message = head.message});
        add_causes_and_subjects();
        return {};
    }

    void add_causes_and_subjects() {
        for (const std::uint64_t cause : causes_) log_.add_cause(cause);
        for (const EventLog::Subject& subject : subjects_) log_.add_subject(subject);
    }

    void read_fields(json::object fields) {
        for (auto field : fields) {
            const EventLog::Name name = log_.intern(field.unescaped_key());
            json::value value = field.value();
            switch (value.type()) {
                case json::json_type::number:
                    log_.add_field(name, {Type::kNumber, value.get_int64()});
                    break;
                case json::json_type::string:
                    log_.add_field(name, text_value(value.get_string()));
                    break;
                case json::json_type::boolean:
                    log_.add_field(name, {Type::kFlag, value.get_bool() ? 1 : 0});
                    break;
                case json::json_type::null: log_.add_field(name, kNoValue); break;
                case json::json_type::array:
                    numbers_.clear();
                    for (auto number : value.get_array()) numbers_.push_back(number.get_int64());
                    log_.add_numbers(name, numbers_);
                    break;
                case json::json_type::object:
                    throw simdjson::simdjson_error(simdjson::INCORRECT_TYPE);
            }
        }
    }

    static std::string another_version(std::string_view what) {
        return fmt::format("{}; another version of Assize wrote this trace", what);
    }

    EventLog& log_;
    const Wanted wanted_;
    json::parser parser_;
    std::int64_t line_;
    std::uint64_t last_id_ = 0;
    std::vector<std::uint64_t> causes_;
    std::vector<EventLog::Subject> subjects_;
    std::vector<std::int64_t> numbers_;
};

/// Buffers decompressed text. Complete lines are passed to the LineReader, and an incomplete line
/// waits for more data.
class LineBuffer {
public:
    /// Returns the position at which up to `room()` bytes may be written.
    char* end() { return bytes_.data() + size_; }
    std::size_t room() {
        if (bytes_.size() - size_ < kAtATime + simdjson::SIMDJSON_PADDING) {
            bytes_.resize(size_ + kAtATime + simdjson::SIMDJSON_PADDING);
        }
        return bytes_.size() - simdjson::SIMDJSON_PADDING - size_;
    }
    void grow(std::size_t count) { size_ += count; }

    Read hand_on(LineReader& reader) {
        std::size_t begin = 0;
        while (const void* found = std::memchr(bytes_.data() + begin, '\n', size_ - begin)) {
            const auto end =
                static_cast<std::size_t>(static_cast<const char*>(found) - bytes_.data());
            const std::string_view line(bytes_.data() + begin, end - begin);
            if (Read read = reader.read(line, bytes_.size() - begin); !read) return read;
            begin = end + 1;
        }
        std::memmove(bytes_.data(), bytes_.data() + begin, size_ - begin);
        size_ -= begin;
        return {};
    }
    bool empty() const { return size_ == 0; }

private:
    static constexpr std::size_t kAtATime = 256 * 1024;

    std::string bytes_;
    std::size_t size_ = 0;
};

struct CloseFile {
    void operator()(std::FILE* file) const { std::fclose(file); }
};
struct FreeUnpacker {
    void operator()(ZSTD_DCtx* unpacker) const { ZSTD_freeDCtx(unpacker); }
};

tl::unexpected<TraceReadError> cannot_open(int system_error) {
    return tl::unexpected(
        TraceReadError{Cause::kCannotOpen, 0, std::generic_category().message(system_error)});
}

/// Decompresses and parses a trace file in chunks.
class TraceParser {
public:
    explicit TraceParser(EventLog& log, std::int64_t lines_before = 0,
                         LineReader::Wanted wanted = {})
        : lines_(log, lines_before, std::move(wanted)) {}

    Read read(std::FILE* file) {
        std::size_t got = 0;
        std::string piece(ZSTD_DStreamInSize(), '\0');
        while ((got = std::fread(piece.data(), 1, piece.size(), file)) > 0) {
            if (Read unpacked = unpack({piece.data(), got}); !unpacked) return unpacked;
        }
        if (std::ferror(file) != 0) return cannot_open(errno);
        return finish();
    }

    Read finish() const {
        if (left_ != 0 || !text_.empty()) {
            return lines_.fail(Cause::kDamaged, "after it the file is cut off");
        }
        return {};
    }

    Read unpack(std::string_view piece) {
        ZSTD_inBuffer in{piece.data(), piece.size(), 0};
        bool more = true;
        while (more) {
            char* end = (static_cast<void>(text_.room()), text_.end());
            ZSTD_outBuffer out{end, text_.room(), 0};
            left_ = ZSTD_decompressStream(unpacker_.get(), &out, &in);
            if (ZSTD_isError(left_) != 0) {
                return lines_.fail(Cause::kDamaged, fmt::format("what follows is damaged ({})",
                                                                ZSTD_getErrorName(left_)));
            }
            text_.grow(out.pos);
            if (Read read = text_.hand_on(lines_); !read) return read;
            more = in.pos < in.size || (out.pos == out.size && left_ != 0);
        }
        return {};
    }

private:
    LineReader lines_;
    LineBuffer text_;
    std::unique_ptr<ZSTD_DCtx, FreeUnpacker> unpacker_{ZSTD_createDCtx()};
    // The last result of ZSTD_decompressStream(). It is 0 if the data so far ends with a complete
    // zstd frame.
    std::size_t left_ = 1;
};

}  // namespace

tl::expected<EventLog, TraceReadError> read_trace(const std::filesystem::path& path) {
    const std::unique_ptr<std::FILE, CloseFile> file(std::fopen(path.c_str(), "rb"));
    if (!file) return cannot_open(errno);
    EventLog log;
    TraceParser reading(log);
    if (Read read = reading.read(file.get()); !read) return tl::unexpected(read.error());
    return log;
}

tl::expected<TraceFrames, TraceReadError> TraceFrames::open(const std::filesystem::path& path) {
    constexpr std::uint64_t kHeadStart = std::uint64_t{24} << 32 | ZSTD_MAGIC_SKIPPABLE_START;
    TraceFrames trace;
    trace.file_.open(path, std::ios::binary);
    if (!trace.file_) return cannot_open(errno);
    std::error_code error;
    const std::uint64_t size = std::filesystem::file_size(path, error);
    if (error) return cannot_open(error.value());
    for (std::uint64_t position = 0; position < size;) {
        unsigned char bytes[32] = {};
        trace.file_.seekg(static_cast<std::streamoff>(position));
        trace.file_.read(reinterpret_cast<char*>(bytes), sizeof bytes);
        std::uint64_t head[4] = {};
        for (std::size_t i = 0; i < sizeof bytes; ++i) {
            head[i / 8] |= std::uint64_t{bytes[i]} << i % 8 * 8;
        }
        if (!trace.file_ || head[0] != kHeadStart || head[3] > size - position - sizeof bytes) {
            return tl::unexpected(TraceReadError{
                Cause::kDamaged, 0,
                fmt::format("byte {}: expected a whole frame with its head", position)});
        }
        const auto since_origin = sim::Duration::nanoseconds(static_cast<std::int64_t>(head[2]));
        position += sizeof bytes;
        trace.frames_.push_back({head[1], sim::Instant::at(since_origin), position, head[3]});
        position += head[3];
    }
    return trace;
}

std::string TraceFrames::bytes_of(std::size_t frame) {
    std::string bytes(frames_[frame].size, '\0');
    file_.seekg(static_cast<std::streamoff>(frames_[frame].position));
    file_.read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
    return bytes;
}

tl::expected<EventLog, TraceReadError> TraceFrames::read(
    std::size_t frame, const std::function<bool(std::uint64_t)>& wanted) {
    EventLog log;
    TraceParser reading(log, static_cast<std::int64_t>(frames_[frame].first_id - 1), wanted);
    Read parsed = reading.unpack(bytes_of(frame));
    if (parsed) parsed = reading.finish();
    if (!parsed) return tl::unexpected(parsed.error());
    return log;
}

}  // namespace assize::reports
