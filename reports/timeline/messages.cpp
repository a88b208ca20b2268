#include "reports/timeline/messages.h"

#include <algorithm>

#include "model/events.h"
#include "sim/events.h"
#include "sim/network/events.h"

namespace assize::reports {

namespace {

constexpr sim::Duration kRecently = sim::Duration::milliseconds(500);
constexpr sim::Duration kRightAfter = sim::Duration::milliseconds(20);
constexpr std::size_t kLookedAtMost = 2000;

}  // namespace

Messages::Messages(const EventLog& log, const Describer& describer)
    : log_(log), describer_(describer) {
    // For a long run, the log contains only some events, so a message can appear lost because its
    // arrival is missing. We therefore index only the messages that are known to have arrived or to
    // have been lost.
    std::set<std::uint64_t> known_ends;
    if (log.outline()) known_ends = log.outline()->lost_messages;
    for (std::size_t i = 0; log.outline() && i < log.size(); ++i) {
        if (log.is<model::MessageReceived>(i)) known_ends.insert(log[i].message.value_or(0));
    }
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (log.is<model::MessageSent>(i) &&
            (!log.outline() || known_ends.contains(log[i].message.value_or(0))))
            learn_sent(i);
        if (log.is<model::MessageReceived>(i)) learn_received(i);
        if (log.is<model::ProducerBatchSent>(i)) learn_batch(i);
        if (log.is<sim::ProcessStarted, sim::ProcessDied>(i))
            starts_and_deaths_[std::string(log.process_of(i))].push_back(i);
        if (log.is<sim::FrameDelayed, sim::FrameHeld, sim::FrameDropped, sim::FrameCorrupted>(i))
            learn_fault(i);
        if (log.is<model::BecameLeader, model::FetcherStarted, model::BecameFollower,
                   model::ControllerActivated>(i))
            learn_leader(i);
    }
    for (const auto& [arrival, sending] : describer.zookeeper().sendings()) {
        learn_znode_message(sending, arrival);
    }
}

// --- Building the indexes.

void Messages::learn_sent(std::size_t index) {
    const EventLog::Event& event = log_[index];
    if (!event.message || !event.process) return;
    const auto peer = log_.number(index, &model::MessageSent::peer);
    const auto* host = sim::lookup(describer_.hosts(), peer.value_or(-1));
    by_id_[*event.message] = messages_.size();
    sent_[event.process->value()].push_back(messages_.size());
    messages_.push_back({.id = *event.message,
                         .sent = index,
                         .from = log_.process_of(index),
                         .to = host ? std::string_view(*host) : "",
                         .api = log_.text(index, &model::MessageSent::api).value_or("message"),
                         .is_request = log_.text(index, &model::MessageSent::side) == "request",
                         .error = log_.text(index, &model::MessageSent::error).value_or("")});
}

void Messages::learn_received(std::size_t index) {
    const EventLog::Event& event = log_[index];
    const auto sent = event.message ? by_id_.find(*event.message) : by_id_.end();
    if (sent == by_id_.end() || !event.process) return;
    messages_[sent->second].received = index;
    messages_[sent->second].to = log_.process_of(index);
    taken_[event.process->value()].push_back(sent->second);
}

void Messages::learn_fault(std::size_t index) {
    const auto& id = log_[index].message;
    if (!id) return;
    affected_.insert(*id);
    if (log_.is<sim::FrameDelayed, sim::FrameHeld>(index)) delayed_.insert(*id);
}

void Messages::learn_batch(std::size_t index) {
    if (const auto crc = log_.number(index, &model::ProducerBatchSent::crc))
        batches_[*crc].push_back(index);
}

// Records a ZooKeeper message. Its events have no frame id, so it gets a synthetic id.
void Messages::learn_znode_message(std::size_t sent, std::size_t received) {
    const std::string_view api =
        log_.text(sent, &model::ZnodeWriteSent::op)
            .value_or(log_.text(sent, &model::WatchFired::type).value_or(""));
    znode_messages_.emplace(received, Message{.id = ~std::uint64_t{received},
                                              .sent = sent,
                                              .received = received,
                                              .from = log_.process_of(sent),
                                              .to = log_.process_of(received),
                                              .api = api,
                                              .is_request = true});
}

// Records a change of leader, so that we can later tell which broker sent a Fetch response. Clients
// fetch from the partition's actual leader. A follower fetches from the broker that it believes to
// be the leader, so each follower's view is recorded separately.
void Messages::learn_leader(std::size_t index) {
    const std::string_view process = log_.process_of(index);
    if (log_.is<model::ControllerActivated>(index)) {
        // Record the active controller only in KRaft mode. `controllers_` identifies the sender of
        // metadata Fetch responses, and in ZooKeeper mode brokers do not fetch metadata.
        if (describer_.zookeeper().servers().empty()) controllers_.push_back({index, process});
        return;
    }
    const std::string partition = describer_.partition_of(index);
    if (log_.is<model::BecameLeader>(index)) {
        leaders_[{"", partition}].push_back({index, process});
        return;
    }
    const auto leader = log_.number(index, &model::BecameFollower::leader);
    const auto node = describer_.nodes().find(leader.value_or(-1));
    if (node == describer_.nodes().end()) return;
    leaders_[{std::string(process), partition}].push_back({index, node->second});
}

// --- Queries.

namespace {

std::string_view last_before(const std::vector<std::pair<std::size_t, std::string_view>>& known,
                             std::size_t index) {
    const auto after =
        std::ranges::upper_bound(known, index, {}, [](const auto& each) { return each.first; });
    return after == known.begin() ? std::string_view() : std::prev(after)->second;
}

// Returns true for the events that a replica emits about the records in its log.
bool concerns_replica(const EventLog& log, std::size_t index) {
    return log.is<model::BatchAppended, model::DuplicateRecognized, model::TxnMarkerAppended,
                  model::TransactionVerified, model::HighWatermarkMoved,
                  model::LastStableOffsetChanged, model::ProduceCommitted, model::ProduceFailed>(
        index);
}

}  // namespace

const Message* Messages::find(std::uint64_t frame) const {
    const auto found = by_id_.find(frame);
    return found == by_id_.end() ? nullptr : &messages_[found->second];
}

bool Messages::is_down(std::string_view process, std::size_t index) const {
    const auto incarnations = starts_and_deaths_.find(process);
    if (incarnations == starts_and_deaths_.end()) return false;
    const auto next = std::ranges::upper_bound(incarnations->second, index);
    const auto is_death = [&](std::size_t i) { return log_.is<sim::ProcessDied>(i); };
    if (next != incarnations->second.end() && is_death(*next) &&
        log_[*next].at - log_[index].at < kRightAfter) {
        return true;
    }
    return next != incarnations->second.begin() && is_death(*std::prev(next));
}

std::string_view Messages::leader_for(std::size_t index) const {
    const std::string partition = describer_.partition_of(index);
    for (const std::string& view : {std::string(log_.process_of(index)), std::string()}) {
        const auto known = leaders_.find({view, partition});
        if (known == leaders_.end()) continue;
        if (const auto leader = last_before(known->second, index); !leader.empty()) return leader;
    }
    return "";
}

const Message* Messages::cause_of(std::size_t index) const {
    const std::string_view kind = log_.kind_of(index);
    if (const auto* found = sim::lookup(znode_messages_, index)) return found;
    if (kind == model::MessageReceived::kName) {
        const Message* message = find(log_[index].message.value_or(0));
        return message && message->received == index ? message : nullptr;
    }
    if (kind == model::BatchAppended::kName &&
        log_.text(index, &model::BatchAppended::origin) == "client") {
        return produce_request_of(index);
    }
    // The leader moves the high watermark when a follower's Fetch request reports a higher offset.
    // So we use that Fetch request as the cause, if there is one.
    if (kind == model::HighWatermarkMoved::kName || kind == model::ProduceCommitted::kName) {
        if (const auto update = follower_update_before(index)) return cause_of(*update);
    }
    for (const CauseRule& rule : all_cause_rules()) {
        if (rule.kind != kind) continue;
        if (!rule.field.empty() && log_.text(index, rule.field) != rule.text) continue;
        if (const Message* cause = cause_by(rule, index)) return cause;
    }
    return nullptr;
}

const Message* Messages::cause_by(const CauseRule& rule, std::size_t index) const {
    const std::optional<Sender> sender = sender_by(rule, index);
    if (!sender) return nullptr;
    const Message* last = last_received(index, rule.api, rule.is_request, *sender);
    if (!last) return nullptr;
    const sim::Duration since = log_[index].at - log_[*last->received].at;
    if (rule.when == When::kThatInstant && since > sim::Duration::zero()) return nullptr;
    if (rule.when == When::kRecently && since > kRecently) return nullptr;
    return last;
}

// `rule` says that a message caused the event `index`. Returns the sender of that message, or
// std::nullopt if no process can be the sender.
std::optional<Messages::Sender> Messages::sender_by(const CauseRule& rule,
                                                    std::size_t index) const {
    Sender sender;
    switch (rule.from) {
        case From::kAnybody: return sender;
        case From::kLeader: sender.process = leader_for(index); break;
        case From::kController: sender.process = last_before(controllers_, index); break;
        case From::kFollower: {
            const auto node = describer_.nodes().find(
                log_.number(index, &model::FollowerStateUpdated::follower).value_or(-1));
            if (node != describer_.nodes().end()) sender.process = node->second;
            break;
        }
        case From::kProducer:
            sender.transactional_id = describer_.producers().transactional_id_of(index);
            break;
    }
    const bool is_known = !sender.process.empty() || !sender.transactional_id.empty();
    return is_known ? std::optional(sender) : std::nullopt;
}

bool Messages::is_by_leader(std::size_t index) const {
    return concerns_replica(log_, index) && is_leader_now(index);
}

bool Messages::is_by_follower(std::size_t index) const {
    return concerns_replica(log_, index) && !is_leader_now(index);
}

// Returns true if the event's process is the partition's current leader, or if no leader is known.
bool Messages::is_leader_now(std::size_t index) const {
    const auto known = leaders_.find({std::string(), describer_.partition_of(index)});
    if (known == leaders_.end()) return true;
    const std::string_view leader = last_before(known->second, index);
    return leader.empty() || leader == log_.process_of(index);
}

std::optional<std::size_t> Messages::follower_update_before(std::size_t index) const {
    for (std::size_t back = 1; back <= std::min<std::size_t>(index, 8); ++back) {
        const std::size_t i = index - back;
        if (log_[i].at != log_[index].at) return std::nullopt;
        if (log_[i].process != log_[index].process) continue;
        if (log_.is<model::FollowerStateUpdated>(i)) return i;
    }
    return std::nullopt;
}

// Finds the Produce request that caused an append. We first use the batch's checksum to find the
// event in which the producer sent the batch. We then take the next Produce request that this
// producer sent to the broker.
const Message* Messages::produce_request_of(std::size_t append) const {
    const auto sent_crc = log_.number(append, &model::BatchAppended::sent_crc);
    const auto batches = batches_.find(
        sent_crc ? *sent_crc : log_.number(append, &model::BatchAppended::crc).value_or(-1));
    if (batches == batches_.end()) return nullptr;
    const std::string_view broker = log_.process_of(append);
    for (auto sent = batches->second.rbegin(); sent != batches->second.rend(); ++sent) {
        if (*sent > append) continue;
        const Message* message = produce_request_after(*sent, broker);
        if (message && message->received && *message->received < append) return message;
    }
    return nullptr;
}

// Returns the first Produce request that was sent shortly after the event `index`, by the same
// process. The receiver must be `to`, unless `to` is empty.
const Message* Messages::produce_request_after(std::size_t index, std::string_view to) const {
    const auto process = log_[index].process;
    const auto sent = process ? sent_.find(process->value()) : sent_.end();
    if (sent == sent_.end()) return nullptr;
    const auto at = [&](std::size_t which) { return messages_[which].sent; };
    for (auto which = std::ranges::upper_bound(sent->second, index, {}, at);
         which != sent->second.end(); ++which) {
        const Message& message = messages_[*which];
        if (log_[message.sent].at - log_[index].at > kRecently) return nullptr;
        if (message.api == "Produce" && message.is_request && (to.empty() || message.to == to)) {
            return &message;
        }
    }
    return nullptr;
}

const Message* Messages::last_received(std::size_t index, std::string_view api, bool is_request,
                                       const Sender& from) const {
    const auto process = log_[index].process;
    const auto taken = process ? taken_.find(process->value()) : taken_.end();
    if (taken == taken_.end()) return nullptr;
    const auto at = [&](std::size_t which) { return *messages_[which].received; };
    auto which = std::ranges::lower_bound(taken->second, index, {}, at);
    for (std::size_t looked = 0; which != taken->second.begin() && looked < kLookedAtMost;
         ++looked) {
        const Message& message = messages_[*--which];
        if (log_.missing_between(*message.received, index) > 0) return nullptr;
        if (log_[*message.received].incarnation != log_[index].incarnation) return nullptr;
        if (message.api == api && message.is_request == is_request && is_from(message, from)) {
            return &message;
        }
    }
    return nullptr;
}

bool Messages::is_from(const Message& message, const Sender& sender) const {
    if (!sender.process.empty()) return message.from == sender.process;
    if (sender.transactional_id.empty()) return true;
    return describer_.producers().transactional_id_in(message.from) == sender.transactional_id;
}

}  // namespace assize::reports
