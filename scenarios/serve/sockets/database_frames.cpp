#include "scenarios/serve/sockets/database_frames.h"

#include <algorithm>
#include <cctype>
#include <ranges>
#include <utility>

#include "model/wire/big_endian.h"
#include "scenarios/plan/hidden_text.h"
#include "sim/containers.h"

namespace assize::scenarios::serve {

namespace {

constexpr std::size_t kCommandColumnsMax = 20;
constexpr std::size_t kTextColumnsMax = 60;
constexpr std::size_t kBytesToRead = 4096;

bool is_ascii_letter(char each) {
    return (each >= 'a' && each <= 'z') || (each >= 'A' && each <= 'Z');
}

/// Frameworks often put a comment before a command.
std::string_view without_leading_comments(std::string_view sql, std::string_view of_line = "--") {
    for (;;) {
        sql.remove_prefix(std::min(sql.find_first_not_of(" \t\r\n"), sql.size()));
        const std::string_view end = sql.starts_with("/*")                               ? "*/"
                                     : sql.starts_with("--") || sql.starts_with(of_line) ? "\n"
                                                                                         : "";
        if (end.empty() || sql.starts_with("/*!")) return sql;  // MariaDB executes such a comment.
        const std::size_t at = sql.find(end, end.size());
        sql.remove_prefix(at == sql.npos ? sql.size() : at + end.size());
    }
}

ServiceCommand command_of_sql(std::string_view sql) {
    sql = without_leading_comments(sql);
    ServiceCommand named{first_word_in(sql)};
    for (const char each : without_secrets(sql.substr(0, kBytesToRead), TextKind::kSql)) {
        const bool is_space = each == ' ' || each == '\t' || each == '\r' || each == '\n';
        if (is_space && named.text.ends_with(' ')) continue;
        if (named.text.size() == kTextColumnsMax) return {named.command, named.text + "..."};
        named.text += is_space ? ' ' : each > ' ' && each <= '~' && each != '`' ? each : '?';
    }
    if (named.text.ends_with(' ')) named.text.pop_back();
    return named;
}

/// The mode of a session decides where a string ends, so nothing behind the first quote is shown.
ServiceCommand command_of_mysql(std::string_view sql) {
    sql = without_leading_comments(sql, "#").substr(0, kBytesToRead);
    const std::size_t quote = sql.find_first_of("'\"#");
    std::string start = std::string(sql.substr(0, quote)) + (quote == sql.npos ? "" : "''");
    std::erase(start, '`');
    return command_of_sql(start);
}

/// Removes a string and its final zero from the start of `body`, and returns the string.
std::string_view take_c_string(std::string_view& body) {
    const std::string_view text = body.substr(0, body.find('\0'));
    body.remove_prefix(std::min(text.size() + 1, body.size()));
    return text;
}

std::uint32_t number_at(std::string_view bytes, std::size_t at) {
    return model::wire::load_big_endian<std::uint32_t>(
        reinterpret_cast<const std::byte*>(bytes.data() + at));
}

/// Appends `bytes` to `unread`, and removes the complete frames from its start. `size_of` returns
/// the size of the first frame, or 0 if it needs more bytes for that.
template <class Size, class Visit>
void take_frames(std::string& unread, std::string_view bytes, Size size_of, Visit visit) {
    unread += bytes;
    std::string_view rest = unread;
    for (std::size_t size = size_of(rest); size > 0 && size <= rest.size(); size = size_of(rest)) {
        visit(rest.substr(0, size));
        rest.remove_prefix(size);
    }
    unread.erase(0, unread.size() - rest.size());
}

/// The size of a frame of PostgreSQL follows its type, if it has one.
std::size_t size_of_postgres_frame(std::string_view bytes, bool has_type = true) {
    const std::size_t at = has_type ? 1 : 0;
    return bytes.size() < at + 4 ? 0 : at + std::max<std::size_t>(number_at(bytes, at), 4);
}

/// Reads the unsigned number that a text has in little-endian order.
std::uint32_t little_endian(std::string_view bytes) {
    std::uint32_t number = 0;
    for (const char each : bytes | std::views::reverse)
        number = number << 8U | static_cast<unsigned char>(each);
    return number;
}

/// A packet has three bytes for its size, and one for its number within the command.
constexpr std::size_t kMySqlHeaderBytes = 4;

std::size_t size_of_mysql_packet(std::string_view bytes) {
    if (bytes.size() < kMySqlHeaderBytes) return 0;
    return kMySqlHeaderBytes + little_endian(bytes.substr(0, 3));
}

/// Returns true for an error, and for an OK or an EOF after which no further result follows.
bool ends_mysql_response(std::string_view body) {
    constexpr std::uint32_t kHasMoreResults = 8;
    if (body.starts_with('\xff')) return !body.starts_with("\xff\xff\xff");  // That is progress.
    if (body.size() < 5 || (body.front() != '\0' && body.front() != '\xfe')) return false;
    const bool is_eof = body.size() == 5;
    body.remove_prefix(is_eof ? 3 : 1);
    // An OK has two numbers of variable length before the status.
    for (int numbers = is_eof ? 0 : 2; numbers > 0 && !body.empty(); --numbers) {
        const char first = body.front();
        const std::size_t size = first == '\xfc'   ? 3
                                 : first == '\xfd' ? 4
                                 : first == '\xfe' ? 9
                                                   : 1;
        body.remove_prefix(std::min(size, body.size()));
    }
    return (little_endian(body.substr(0, 2)) & kHasMoreResults) == 0;
}

}  // namespace

std::string first_word_in(std::string_view text) {
    std::string word;
    for (const char each : text) {
        if (is_ascii_letter(each))
            word += static_cast<char>(std::toupper(each));
        else if (!word.empty())
            break;
        if (word.size() == kCommandColumnsMax) break;
    }
    return word;
}

ServiceCommand PostgresFrames::on_request(std::string_view bytes) {
    constexpr std::uint32_t kMajorVersion = 3;
    ServiceCommand last;
    // The frames up to the login have no type. Those before it ask for encryption.
    const auto size_of = [this](auto rest) { return size_of_postgres_frame(rest, has_logged_in_); };
    take_frames(request_, bytes, size_of, [&](std::string_view frame) {
        if (has_logged_in_) {
            on_frame(frame.front(), frame.substr(5), last);
        } else if (frame.size() >= 8 && number_at(frame, 4) >> 16 == kMajorVersion) {
            has_logged_in_ = true;
            last = {"CONNECT", "connect"};
        }
    });
    return last;
}

void PostgresFrames::on_frame(char type, std::string_view body, ServiceCommand& last) {
    const std::string_view first = take_c_string(body);
    const std::string_view second = take_c_string(body);
    if (type == 'Q') last = command_of_sql(first);
    if (type == 'P') sim::entry_named(statements_, first) = command_of_sql(second);
    if (type == 'B') bound_ = sim::value_or_empty(statements_, second);
    if (type == 'E') last = bound_;
    if (type == 'C' && first.starts_with('S')) statements_.erase(std::string(first.substr(1)));
}

/// Notices and rows can arrive long before a command has ended. A client that waits for a result
/// without a Sync gets no ReadyForQuery, so the end of a command counts if nothing follows it.
bool PostgresFrames::on_response(std::string_view bytes) {
    constexpr std::string_view kWaitsForClient = "ZGW", kEndsCommand = "CEIs";
    if (!has_logged_in_) return false;
    bool waits = false, has_ended = false;
    const auto size_of = [](std::string_view rest) { return size_of_postgres_frame(rest); };
    take_frames(response_, bytes, size_of, [&](std::string_view frame) {
        waits = waits || kWaitsForClient.contains(frame.front());
        has_ended = kEndsCommand.contains(frame.front());
    });
    return waits || (has_ended && response_.empty());
}

ServiceCommand MySqlFrames::on_request(std::string_view bytes) {
    constexpr char kCompresses = 0x20;
    if (is_compressed_) {
        is_opaque_ = true;
        return {"REQUEST", "REQUEST"};
    }
    ServiceCommand last;
    take_frames(request_, bytes, size_of_mysql_packet, [&](std::string_view packet) {
        const std::string_view body = packet.substr(kMySqlHeaderBytes);
        if (body.empty()) {
            sends_file_ = false;
        } else if (!std::exchange(has_logged_in_, true)) {
            last = {"CONNECT", "connect"};
            is_compressed_ = (body.front() & kCompresses) != 0;
        } else if (packet[3] == 0 && !sends_file_) {
            on_command(body, last);
        }
    });
    return last;
}

void MySqlFrames::on_command(std::string_view body, ServiceCommand& last) {
    constexpr char kQuery = 0x03, kPing = 0x0e, kPrepare = 0x16, kExecute = 0x17, kClose = 0x19;
    constexpr auto kExecuteMany = static_cast<char>(0xfa);
    constexpr std::uint32_t kLatestStatement = 0xffff'ffff;
    const char type = body.front();
    const std::uint32_t id = little_endian(body.substr(1, 4));
    if (type == kQuery || type == kPrepare)
        (type == kQuery ? last : prepared_) = command_of_mysql(body.substr(1));
    awaits_id_ = awaits_id_ || type == kPrepare;
    if (type == kExecute || type == kExecuteMany)
        last = id == kLatestStatement ? prepared_ : sim::value_or_empty(statements_, id);
    if (type == kPing) last = {"PING", "ping"};
    if (type == kClose) statements_.erase(id);
}

/// A procedure can send results long before it has ended. If a client prepares and executes a
/// statement in one go, the response to the first part is no result.
bool MySqlFrames::on_response(std::string_view bytes) {
    constexpr std::size_t kBytesOfPrepared = 12;
    if (is_opaque_) return true;
    bool has_ended = false;
    take_frames(response_, bytes, size_of_mysql_packet, [&](std::string_view packet) {
        const std::string_view body = packet.substr(kMySqlHeaderBytes);
        if (packet[3] == 1) {
            describes_statement_ = std::exchange(awaits_id_, false) &&
                                   body.size() == kBytesOfPrepared && body.front() == 0;
            if (describes_statement_) statements_[little_endian(body.substr(1, 4))] = prepared_;
            sends_file_ = body.starts_with('\xfb') && body.size() > 1;
        }
        has_ended = !describes_statement_ && ends_mysql_response(body);
    });
    return has_ended && response_.empty();
}

}  // namespace assize::scenarios::serve
