#include <fmt/format.h>

#include <algorithm>

#include "reports/timeline/assembly.h"

namespace assize::reports {

namespace {

// The arrow of a slower message is not horizontal.
constexpr sim::Duration kLevel = sim::Duration::milliseconds(10);

}  // namespace

// An EndTxn request does not name its transaction: a late one can end the next transaction.
std::string Assembly::label_of(const Message& message) const {
    const bool ends = message.api == "EndTxn" && message.is_request;
    const std::int64_t which =
        ends ? parts_.transactions.transaction_of(message.from, message.sent) : 0;
    return fmt::format("{}{}{}{}{}", message.api, message.is_request ? "" : "Response",
                       which == 0 ? "" : fmt::format(" of transaction {}", which),
                       message.error.empty() ? "" : " ", message.error);
}

void Assembly::add_arrow(const Shown& shown) {
    const EventLog& log = parts_.log;
    const Message& message = *shown.cause;
    const auto from = lane(names_.sender_of(message, shown.index));
    const auto to = lane(names_.of(shown.index));
    if (!from || !to || from == to || !drawn_.insert(message.id).second) return;
    const std::size_t row = timeline_.rows.size() - 1;
    Timeline::Arrow arrow{.from_row = row,
                          .from_lane = *from,
                          .to_row = row,
                          .to_lane = *to,
                          .label = label_of(message),
                          .fate = Timeline::Fate::kArrived,
                          .sent_at = log[message.sent].at,
                          .arrived_at = log[*message.received].at,
                          .sent = log[message.sent].id,
                          .arrived = log[*message.received].id,
                          .message = log[message.sent].message};
    const auto delay = parts_.messages.delay_of(message);
    if (delay || parts_.messages.was_held(message)) {
        arrow.fate = Timeline::Fate::kDelayed;
    } else if (is_repeated(message)) {
        arrow.fate = Timeline::Fate::kRepeated;
    }
    // The arrow of a slow message begins in the row where it was sent.
    if (arrow.arrived_at - arrow.sent_at > kLevel && message.sent >= selection_.begin) {
        arrow.from_row = std::min(row, row_of_sending(message.sent));
    }
    timeline_.arrows.push_back(std::move(arrow));
    show(message.sent);
    show(*message.received);
}

void Assembly::add_lost(const Shown& shown) {
    const Message& message = *shown.lost;
    const auto from = lane(names_.sender_of(message));
    const auto to = lane(names_.receiver_of(message));
    if (!from || !to) return;
    const std::size_t row = timeline_.rows.size() - 1;
    const sim::Instant at = parts_.log[message.sent].at;
    timeline_.arrows.push_back({.from_row = row,
                                .from_lane = *from,
                                .to_row = row,
                                .to_lane = *to,
                                .label = label_of(message),
                                .fate = Timeline::Fate::kLost,
                                .sent_at = at,
                                .arrived_at = at,
                                .sent = parts_.log[message.sent].id,
                                .arrived = std::nullopt,
                                .message = message.id,
                                .count = shown.alike});
}

// Returns true for a Produce request whose batch was sent before.
bool Assembly::is_repeated(const Message& message) const {
    if (message.api != "Produce" || !message.is_request) return false;
    for (std::size_t back = 1; back <= std::min<std::size_t>(message.sent, 8); ++back) {
        const std::size_t i = message.sent - back;
        if (parts_.log.kind_of(i) != "producer_batch_sent") continue;
        if (parts_.log.process_of(i) != message.from) continue;
        return parts_.log.number(i, "attempt").value_or(1) > 1;
    }
    return false;
}

// Returns the row in which a message is sent: the one before it if that is of the same moment.
std::size_t Assembly::row_of_sending(std::size_t index) const {
    const std::size_t row = row_of(index);
    const bool is_of_moment =
        row > 0 && parts_.log[last_of_row_[row - 1]].at == parts_.log[index].at;
    return is_of_moment ? row - 1 : row;
}

std::size_t Assembly::row_of(std::size_t index) const {
    const auto row = std::ranges::lower_bound(last_of_row_, index);
    return static_cast<std::size_t>(row - last_of_row_.begin());
}

}  // namespace assize::reports
