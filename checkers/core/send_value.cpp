#include "checkers/core/send_value.h"

#include <cstddef>

#include "model/events.h"

namespace assize::checkers {

std::optional<SendValue> parse_send_value(std::string_view text) {
    const std::size_t slash = text.rfind('/');
    if (slash == std::string_view::npos) return std::nullopt;
    const std::string_view digits = text.substr(slash + 1);
    if (digits.empty() || (digits[0] == '0' && digits.size() > 1)) return std::nullopt;
    std::uint64_t number = 0;
    for (const char digit : digits) {  // std::from_chars would take several times as long.
        number = 10 * number + static_cast<std::uint64_t>(digit - '0');
        if (digit < '0' || digit > '9' || number >= UINT32_MAX) return std::nullopt;
    }
    return SendValue{text.substr(0, slash), static_cast<std::uint32_t>(number)};
}

bool is_run_of_sends(const sim::Event& run) {
    const auto* invoked = run.as<model::SendInvoked>();
    const auto* ended = run.as<model::SendEnded>();
    if (!invoked && !ended) return false;
    const auto first = parse_send_value(invoked ? invoked->value : ended->value);
    return first && first->number + run.count <= UINT32_MAX;
}

}  // namespace assize::checkers
