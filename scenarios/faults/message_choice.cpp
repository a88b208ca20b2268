#include "scenarios/faults/message_choice.h"

#include <fmt/format.h>

namespace assize::scenarios {

bool MessageChoice::selects(sim::HostId from, sim::HostId to) const {
    return (!from_ || from_->contains(from)) && (!to_ || to_->contains(to));
}

bool MessageChoice::selects(const model::wire::RequestHeader& header) const {
    return to_string(header.api_key) == message_.api &&
           (!message_.client_id || message_.client_id == header.client_id.value_or(""));
}

bool MessageChoice::selects(const RequestItem& item) const {
    return (!message_.group || message_.group == item.group) &&
           (!message_.transactional_id || message_.transactional_id == item.transactional_id) &&
           (!message_.topic || message_.topic == topic_of(item)) &&
           (!message_.partition || (item.partition && message_.partition == partition_of(item)));
}

bool MessageChoice::selects_request(std::span<const std::byte> frame) const {
    const bool selects_all_items = selects(RequestItem());
    if (selects_all_items && !message_.client_id) return true;
    if (frame.size() < model::wire::kFramePrefixSize) return false;
    model::wire::Reader reader(
        model::wire::Bytes::copy_of(frame.subspan(model::wire::kFramePrefixSize)));
    const auto header = decode_request_header(reader);
    if (!header || !selects(*header)) return false;
    const auto is_selected = [this](const RequestItem& item) { return selects(item); };
    return selects_all_items || !split_request(*header, reader, is_selected).taken.empty();
}

bool MessageChoice::takes() {
    selected_ += 1;
    if (is_over() || selected_ < message_.nth.value_or(1)) return false;
    if (message_.chance && !random_.happens(*message_.chance)) return false;
    hits_ += 1;
    if (on_last_ && is_over()) on_last_();
    return true;
}

bool MessageChoice::is_over() const {
    return has_ended_ || ((message_.nth || message_.count) && hits_ >= message_.count.value_or(1));
}

std::optional<std::string> MessageChoice::partition_of(const RequestItem& item) const {
    const auto topic = topic_of(item);
    return topic && item.partition ? fmt::format("{}-{}", *topic, *item.partition) : topic;
}

std::optional<std::string> MessageChoice::topic_of(const RequestItem& item) const {
    if (!item.topic_id) return item.topic;
    const auto* topic = world_.cluster().find_topic(*item.topic_id);
    return topic ? topic->name : to_string(*item.topic_id);
}

}  // namespace assize::scenarios
