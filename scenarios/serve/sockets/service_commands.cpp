#include "scenarios/serve/sockets/service_commands.h"

#include <algorithm>
#include <cctype>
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

std::string first_word_in(std::string_view text) {
    std::string word;
    for (auto each = std::ranges::find_if(text, is_ascii_letter);
         each != text.end() && is_ascii_letter(*each) && word.size() < kCommandColumnsMax; ++each)
        word += static_cast<char>(std::toupper(*each));
    return word;
}

/// Frameworks often put a comment before a command.
std::string_view without_leading_comments(std::string_view sql) {
    for (;;) {
        sql.remove_prefix(std::min(sql.find_first_not_of(" \t\r\n"), sql.size()));
        const std::string_view end = sql.starts_with("/*")   ? "*/"
                                     : sql.starts_with("--") ? "\n"
                                                             : "";
        if (end.empty()) return sql;
        const std::size_t at = sql.find(end);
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

}  // namespace

ServiceCommand ServiceCommands::on_request(std::string_view bytes) {
    ServiceCommand started;
    if (protocol_ == ServiceProtocol::kPostgres) {
        started = of_postgres(bytes);
    } else if (awaited_.command.empty()) {
        // A binary protocol may have a password in any position, so only a leading word is shown.
        const auto first = std::ranges::find_if(bytes, is_ascii_letter);
        const bool is_text = std::all_of(bytes.begin(), first, [](char each) {
            return each == '\r' || each == '\n' || (each >= ' ' && each <= '~');
        });
        const std::string word = is_text ? first_word_in(bytes) : "";
        started.command = started.text = word.empty() ? "REQUEST" : word;
    }
    if (!started.command.empty()) awaited_ = started;
    return started;
}

ServiceCommand ServiceCommands::on_response() {
    return std::exchange(awaited_, {});
}

ServiceCommand ServiceCommands::of_postgres(std::string_view bytes) {
    constexpr std::uint32_t kMajorVersion = 3;
    unread_ += bytes;
    std::string_view rest = unread_;
    ServiceCommand last;
    // The frames up to the login have no type. Those before it ask for encryption.
    for (std::size_t size_at = has_logged_in_; rest.size() >= size_at + 4;
         size_at = has_logged_in_) {
        const std::size_t size = size_at + std::max<std::size_t>(number_at(rest, size_at), 4);
        if (rest.size() < size) break;
        if (has_logged_in_) {
            on_frame(rest.front(), rest.substr(5, size - 5), last);
        } else if (size >= 8 && number_at(rest, 4) >> 16 == kMajorVersion) {
            has_logged_in_ = true;
            last = {"CONNECT", "connect"};
        }
        rest.remove_prefix(size);
    }
    unread_.erase(0, unread_.size() - rest.size());
    return last;
}

void ServiceCommands::on_frame(char type, std::string_view body, ServiceCommand& last) {
    const std::string_view first = take_c_string(body);
    const std::string_view second = take_c_string(body);
    if (type == 'Q') last = command_of_sql(first);
    if (type == 'P') sim::entry_named(statements_, first) = command_of_sql(second);
    if (type == 'B') bound_ = sim::value_or_empty(statements_, second);
    if (type == 'E') last = bound_;
    if (type == 'C' && first.starts_with('S')) statements_.erase(std::string(first.substr(1)));
}

}  // namespace assize::scenarios::serve
