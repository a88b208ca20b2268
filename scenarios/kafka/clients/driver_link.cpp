#include "scenarios/kafka/clients/driver_link.h"

#include <tuple>
#include <utility>

#include "model/wire/big_endian.h"
#include "sim/numbers.h"

namespace assize::scenarios::real {

void DriverMessage::add(const model::client::Offsets& offsets) {
    for (const auto& [partition, each] : offsets) {
        add(to_string(partition));
        add(each.offset.value());
        add(each.leader_epoch ? std::optional(each.leader_epoch->value()) : std::nullopt);
        add(each.metadata);
    }
}

std::optional<std::string> DriverMessage::text() {
    INVARIANT(!fields_.empty(), "the driver's message has another field");
    std::optional<std::string> field = std::move(fields_.front());
    fields_.pop_front();
    return field;
}

std::optional<std::int64_t> DriverMessage::number() {
    const auto field = text();
    return field ? sim::parse_number<std::int64_t>(*field) : std::nullopt;
}

std::optional<model::wire::Bytes> DriverMessage::bytes() {
    const auto field = text();
    return field ? std::optional(model::wire::Bytes::copy_of(*field)) : std::nullopt;
}

std::optional<model::TopicPartition> DriverMessage::partition() {
    const auto name = text();
    if (!name) return std::nullopt;
    const std::size_t dash = name->rfind('-');
    return model::TopicPartition{name->substr(0, dash), std::stoi(name->substr(dash + 1))};
}

std::optional<model::wire::ErrorCode> DriverMessage::error() {
    const auto code = number();
    return code ? std::optional(static_cast<model::wire::ErrorCode>(*code)) : std::nullopt;
}

DriverLink::DriverLink(sim::Fiber& owner, supervisor::EventLoop& loop, const RealAddress& driver,
                       Handler handler)
    : socket_(loop, driver), handler_(std::move(handler)), receiver_(owner) {
    receiver_.spawn([this](sim::Fiber& fiber) { receive_all(fiber); });
}

sim::Result<DriverMessage, JavaException> DriverLink::call(sim::Fiber& fiber,
                                                           const DriverMessage& request) {
    for (send(fiber, request);; send(fiber, DriverMessage(std::string_view("resume")))) {
        responded_.wait_until(fiber, sim::Deadline::never(), [&] { return response_.has_value(); });
        DriverMessage response = *std::exchange(response_, std::nullopt);
        const std::string name = *response.text();
        if (name == "return") return response;
        if (name == "throw")
            return sim::Failure(
                JavaException{{*response.error(), response.partition()}, *response.text()});
        handler_(fiber, name, response);
    }
}

void DriverLink::send(sim::Fiber& fiber, const DriverMessage& message) {
    std::string body;
    for (const auto& field : message.fields_) {
        std::byte size[4];
        model::wire::store_big_endian(size, field ? static_cast<std::int32_t>(field->size()) : -1);
        body.append(reinterpret_cast<const char*>(size), sizeof size).append(field.value_or(""));
    }
    std::ignore = socket_.send(fiber, model::wire::encode_frame(body));
}

void DriverLink::receive_all(sim::Fiber& fiber) {
    while (const auto frame = socket_.receive_frame(fiber)) {
        // The last frame is incomplete if the JVM has ended while it was writing.
        const auto size_at = [&](std::size_t at) {
            return model::wire::load_big_endian<std::int32_t>(frame->data() + at);
        };
        if (frame->size() < 4 || std::cmp_not_equal(size_at(0), frame->size() - 4)) return;
        DriverMessage message;
        for (std::size_t at = 4; at < frame->size(); at += 4) {
            auto& field = message.fields_.emplace_back();
            if (size_at(at) < 0) continue;
            at += field
                      .emplace(reinterpret_cast<const char*>(frame->data() + at + 4),
                               static_cast<std::size_t>(size_at(at)))
                      .size();
        }
        if (message.fields_.front()->starts_with('!')) {
            const std::string name = *message.text();
            handler_(fiber, name, message);
        } else {
            response_ = std::move(message);
            responded_.notify_all();
        }
    }
}

}  // namespace assize::scenarios::real
