#include "reports/drawing/fault_effects.h"

#include <algorithm>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>

#include "model/events.h"
#include "reports/timeline/rows.h"
#include "sim/disk/events.h"
#include "sim/events.h"
#include "sim/network/events.h"

namespace assize::reports {

namespace {

// If a message across a network partition takes longer than this, we assume that the partition
// delayed it.
constexpr sim::Duration kLongTransit = sim::Duration::milliseconds(100);
// A timeout can count as an effect of a fault for this long after the fault has ended.
constexpr sim::Duration kAfterEffects = sim::Duration::seconds(60);

/// Maps each category of faults (FaultBegan::area) to the kinds of events that such a fault
/// directly causes on its target.
constexpr std::pair<std::string_view, std::string_view> kDirectEffects[] = {
    {"death", sim::ProcessDied::kName},         {"death", sim::HostWiped::kName},
    {"pause", sim::ProcessPaused::kName},       {"disk", sim::DiskFaultFired::kName},
    {"disk", sim::BytesCorrupted::kName},       {"delay", model::WorkDelayed::kName},
    {"clock", sim::WallClockJumped::kName},     {"clock", sim::WallDriftChanged::kName},
    {"network", model::ResponseInvented::kName}};

/// Finds the effects of one fault, in one pass over the events that follow it.
class FaultEffectFinder {
public:
    FaultEffectFinder(const EventLog& log, const Describer& describer, std::size_t fault)
        : log_(log),
          describer_(describer),
          fault_(fault),
          area_(log.text(fault, &model::FaultBegan::area).value_or("")),
          targets_(targets_of(log, fault)) {}

    std::vector<FaultEffect> find(const Messages& messages, WitnessRange witness) {
        auto message = std::ranges::lower_bound(messages.all(), fault_, {}, &Message::sent);
        for (std::size_t i = fault_ + 1; i <= witness.last; ++i) {
            while (message != messages.all().end() && message->sent < i) ++message;
            if (is_active_) ended_at_ = log_[i].at;
            if (log_.is<model::FaultEnded>(i) && has_same_number(i)) is_active_ = false;
            if (!is_active_ && (timeout_ || log_[i].at - ended_at_ > kAfterEffects)) break;
            if (direct_ && (area_ == "operator" || area_ == "clock")) break;
            learn_rule(i);
            learn_direct_effect(i);
            learn_timeout(i, messages);
            const std::string_view verb = message == messages.all().end() || message->sent != i
                                              ? verb_of_frame(i, messages)
                                              : verb_of_message(*message, messages);
            if (!verb.empty() && (!message_ || message_->event + 1 < witness.first))
                message_ = FaultEffect{fault_, i, verb};
        }
        for (const auto& effect : {direct_, message_, timeout_ ? timeout_ : request_timeout_}) {
            if (effect) effects_.push_back(*effect);
        }
        return std::move(effects_);
    }

private:
    using Link = std::pair<std::string, std::string>;

    bool has_same_number(std::size_t index) const {
        return log_.number(index, &model::FaultBegan::fault) ==
               log_.number(fault_, &model::FaultBegan::fault);
    }
    bool is_target(std::string_view process) const { return sim::contains(targets_, process); }

    // If the event installs a network rule for this fault, records the rule. A network rule tells
    // the simulated network to disturb certain traffic. The trace has these events directly after
    // the start of the fault.
    void learn_rule(std::size_t index) {
        const std::string_view kind = log_.kind_of(index);
        if (kind == model::FaultBegan::kName || log_[index].at != log_[fault_].at)
            is_starting_ = false;
        if (!is_starting_ || kind != sim::RuleInstalled::kName) return;
        rules_.insert(log_.number(index, &sim::RuleInstalled::rule).value_or(-1));
        const auto sides = sides_of_fault(log_, fault_);
        for (const auto& [one, side] : sides) {
            for (const auto& [other, other_side] : sides) {
                if (side != other_side) separated_.emplace(one, other);
            }
        }
    }

    void learn_direct_effect(std::size_t index) {
        if (direct_ || !is_active_) return;
        const std::string_view kind = log_.kind_of(index);
        // Some faults, such as slow processing, cause no specific event in the target process. So
        // we record the target's first event after the fault as an effect, but without an arrow.
        const std::string_view process = log_.process_of(index);
        const bool is_affected =
            area_ == "operator" ? process == "operator" : area_ != "network" && is_target(process);
        if (is_affected && effects_.empty()) effects_.push_back({fault_, index, ""});
        const bool is_direct = sim::contains(kDirectEffects, std::pair(area_, kind)) &&
                               rules_.empty() &&
                               (targets_.empty() || is_target(describer_.who(index)));
        if (is_direct || (kind == model::OperatorRequestEnded::kName && has_same_number(index)))
            direct_ = FaultEffect{fault_, index, "causes"};
    }

    // Returns "drops", "corrupts" or "delays" if the event reports that this fault did so to a
    // message. Returns an empty string for any other event.
    std::string_view verb_of_frame(std::size_t index, const Messages& messages) {
        if (!log_[index].message ||
            !rules_.contains(log_.number(index, &sim::FrameDropped::rule).value_or(-2)))
            return "";
        if (const Message* message = messages.find(*log_[index].message)) {
            disturbed_.emplace(message->from, message->to);
            disturbed_.emplace(message->to, message->from);
        }
        const std::string_view kind = log_.kind_of(index);
        if (kind == sim::FrameReleased::kName) return "";
        return kind == sim::FrameDropped::kName     ? "drops"
               : kind == sim::FrameCorrupted::kName ? "corrupts"
                                                    : "delays";
    }

    // Returns a verb for what a network partition did to the message. Returns an empty string if
    // the message was not affected.
    std::string_view verb_of_message(const Message& message, const Messages& messages) const {
        if (!is_active_ || separated_.empty() || messages.was_affected(message)) return "";
        if (!separated_.contains({std::string(message.from), std::string(message.to)})) return "";
        if (!message.received) return messages.is_down(message.to, message.sent) ? "" : "drops";
        return log_[*message.received].at - log_[message.sent].at > kLongTransit ? "delays" : "";
    }

    // Records a timeout if the fault caused it. In a timeout, one process has waited in vain for a
    // second process. The fault is the cause if it stopped the second process, or disrupted the
    // messages between the two. A timeout after the end of the fault counts only if no message from
    // the second process has arrived since the fault ended.
    void learn_timeout(std::size_t index, const Messages& messages) {
        const std::string_view kind = log_.kind_of(index);
        if (timeout_) return;
        const std::string observer(log_.process_of(index));
        if (kind == model::MessageReceived::kName && !is_active_)
            heard_.emplace(observer,
                           describer_.host_name(
                               log_.number(index, &model::MessageReceived::peer).value_or(-1)));
        for (const std::string& awaited : awaited_by(index)) {
            const Link link{observer, awaited};
            // Check whether this fault made the awaited process unable to respond. If the process
            // is down, only a fault that kills processes counts. A disk fault, for example, does
            // not.
            const bool is_stopped = area_ != "network" && direct_ && is_target(awaited) &&
                                    (area_ == "death" || !messages.is_down(awaited, index));
            if (!is_stopped && !separated_.contains(link) && !disturbed_.contains(link)) continue;
            if (!is_active_ && !is_silent(link, index)) continue;
            auto& timeout = kind == model::RequestTimedOut::kName ? request_timeout_ : timeout_;
            if (!timeout) timeout = FaultEffect{fault_, index, "causes"};
        }
        // The controller changes the partitions of a broker just before it fences the broker. These
        // changes are therefore effects of the fault too.
        for (std::size_t i = index - 1; timeout_ && log_.is<model::PartitionChanged>(i); --i)
            effects_.push_back({fault_, i, ""});
    }

    // Returns true if we know that no message arrived over `link` between the end of the fault and
    // the event `index`. Returns false if the receiver is a ZooKeeper server, because the trace
    // does not contain its messages. Also returns false if events since the start of the fault are
    // missing from the log.
    bool is_silent(const Link& link, std::size_t index) const {
        return !heard_.contains(link) && log_.missing_between(fault_, index) == 0 &&
               !describer_.zookeeper().servers().contains(link.first);
    }

    // If the event is a timeout, returns the processes that did not respond in time. Returns an
    // empty list for other events.
    std::vector<std::string> awaited_by(std::size_t index) const {
        const std::string_view kind = log_.kind_of(index);
        const auto number = [&](FieldName field) { return log_.number(index, field).value_or(-1); };
        const auto has_reason = [&](std::string_view reason) {
            return log_.text(index, "reason") == reason;
        };
        if (kind == model::RequestTimedOut::kName)
            return {describer_.host_name(number(&model::RequestTimedOut::peer))};
        if (kind == model::ZkSessionExpired::kName)
            return {describer_.zookeeper().owner_of(number(&model::ZkSessionExpired::session))};
        if (kind == model::BrokerFencingChanged::kName && has_reason("session_expired"))
            return {describer_.node_name(number(&model::BrokerFencingChanged::broker))};
        std::vector<std::string> awaited;
        if (kind == model::IsrChangeProposed::kName) {
            const std::span<const std::int64_t> none;
            const auto proposed =
                log_.numbers(index, &model::IsrChangeProposed::proposed).value_or(none);
            for (const std::int64_t id :
                 log_.numbers(index, &model::IsrChangeProposed::isr).value_or(none)) {
                if (!sim::contains(proposed, id)) awaited.push_back(describer_.node_name(id));
            }
        } else if (kind == model::TransactionStateChanged::kName &&
                   has_reason(model::kTransactionTimeoutReason)) {
            const ProducerIds& producers = describer_.producers();
            for (const auto& [host, process] : describer_.hosts()) {
                if (producers.transactional_id_in(process) ==
                    log_.text(index, &model::TransactionStateChanged::transactional_id))
                    awaited.push_back(process);
            }
        } else if (kind == model::GroupMemberRemoved::kName &&
                   (has_reason("session_expired") || has_reason("rebalance_timeout"))) {
            for (std::size_t i = index; i-- > 0 && awaited.empty();) {
                if (log_.is<model::ConsumerRebalanceEnded>(i) &&
                    log_.text(i, &model::ConsumerRebalanceEnded::member) ==
                        log_.text(index, &model::GroupMemberRemoved::member))
                    awaited.emplace_back(log_.process_of(i));
            }
        }
        return awaited;
    }

    const EventLog& log_;
    const Describer& describer_;
    const std::size_t fault_;
    const std::string_view area_;
    const std::vector<std::string_view> targets_;
    bool is_starting_ = true;
    bool is_active_ = true;
    sim::Instant ended_at_ = sim::Instant::origin();  // Valid only after the fault has ended.
    std::set<std::int64_t> rules_;
    /// The pairs of processes that this fault's network partition separates, in both orders.
    std::set<Link> separated_;
    /// The sender and the receiver of each message that this fault dropped, delayed or corrupted.
    /// Each pair is stored in both orders.
    std::set<Link> disturbed_;
    /// The (receiver, sender) pairs of messages that arrived after the fault ended.
    std::set<Link> heard_;
    std::optional<FaultEffect> direct_;
    std::optional<FaultEffect> message_;
    // The first timeout that the fault caused, apart from request timeouts. For example, a session
    // expired, or a follower fell out of the ISR.
    std::optional<FaultEffect> timeout_;
    std::optional<FaultEffect> request_timeout_;
    std::vector<FaultEffect> effects_;
};

}  // namespace

std::vector<FaultEffect> find_fault_effects(const EventLog& log, const Describer& describer,
                                            const Messages& messages, WitnessRange witness) {
    std::vector<FaultEffect> effects;
    for (std::size_t i = 0; i < witness.last; ++i) {
        if (!log.is<model::FaultBegan>(i)) continue;
        const auto found = FaultEffectFinder(log, describer, i).find(messages, witness);
        effects.insert(effects.end(), found.begin(), found.end());
    }
    return effects;
}

}  // namespace assize::reports
