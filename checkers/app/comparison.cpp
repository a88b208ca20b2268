#include "checkers/app/comparison.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>

#include "checkers/app/duplicated_inputs.h"
#include "checkers/app/results.h"
#include "checkers/core/checker_assert.h"
#include "checkers/core/witness.h"

namespace assize::checkers::app {

using namespace sim::literals;

namespace {

bool was_readable(const Item& item) {
    return item.presence <= Presence::kDeleted;
}

bool may_be_readable(const Item& item) {
    return item.presence <= Presence::kUnknown;
}

/// Removes the leading items that have `identity` from `rest`, and returns these items.
/// Requires: No item has a lower identity.
Items take_front(Items& rest, std::int64_t identity) {
    std::size_t count = 0;
    while (count < rest.size() && rest[count].identity == identity) ++count;
    return std::exchange(rest, rest.subspan(count)).first(count);
}

/// Returns true if a chain of deliveries leads from the topic `from` to the topic `to`.
bool leads_to(const std::string& from, const std::string& to,
              const std::vector<DeliveryRule>& all) {
    std::set<std::string> reached{from};
    for (std::size_t round = 0; round < all.size(); ++round) {
        for (const DeliveryRule& each : all) {
            if (each.to.empty() || !reached.contains(each.from)) continue;
            for (const std::string& topic : each.topics()) reached.insert(topic);
        }
    }
    return reached.contains(to);
}

/// Decides whether an input is due, which means that its output must exist by the end of the run.
class Deadline {
public:
    Deadline(const DeliveryRule& delivery, const Traffic& traffic, Items inputs)
        : delivery_(delivery), traffic_(traffic), groups_(traffic.groups_of(delivery)) {
        const auto& completed = traffic.history.completed();
        const auto is_late = [&](const Item& each) { return each.event > completed->event; };
        could_read_all_ =
            completed && traffic.history.faults().empty() && std::ranges::none_of(inputs, is_late);
        if (traffic.history.stopped_early() && !delivery.within)
            postponed_in = traffic.topic_with_postponed_work(delivery);
    }

    /// The topic in which the missing outputs may still be waiting.
    std::optional<std::string> postponed_in;

    bool is_due(const Item& input) const {
        if (input.presence != Presence::kPresent) return false;
        const bool is_complete = traffic_.history.completed().has_value();
        if (!delivery_.reads_topic()) return is_complete;
        if (traffic_.is_committed(input, groups_)) return !may_be_postponed(input);
        // A consumer that waits at the end of the log will not return to a record that it skipped.
        if (traffic_.history.has_passed_all() && !delivery_.is_default &&
            traffic_.fetches_of(input).empty())
            return true;
        // If the scenario does not declare the delivery, the application may be a test that reads
        // only a few records and exits. Its exit therefore does not make an input due.
        if (!is_complete || delivery_.is_default) return false;
        return could_read_all_ || !traffic_.fetches_of(input).empty();
    }

private:
    /// An application may commit an input after it has stored it for later. Returns true if the
    /// application was stopped before the output of that input was due.
    bool may_be_postponed(const Item& input) const {
        const std::optional<Moment>& end = traffic_.history.stopped_early();
        if (!end || !traffic_.setup.timeout || traffic_.fetches_of(input).empty()) return false;
        const sim::EventId commit = traffic_.first_commit_past(input, groups_);
        const sim::Duration usual = std::max(*traffic_.setup.timeout, traffic_.setup.usual_within);
        return postponed_in ||
               end->at - traffic_.history.time_of_commit(commit) < delivery_.within.value_or(usual);
    }

    const DeliveryRule& delivery_;
    const Traffic& traffic_;
    const std::vector<std::uint32_t> groups_;
    bool could_read_all_ = false;
};

/// Counts of the inputs that share one identity.
struct Demand {
    /// The number of sends whose record a consumer may have been able to read.
    std::int64_t sends = 0;
    std::int64_t due = 0;  // How many of `sends` must have an output by the end of the run.
    /// The number of records that a consumer may have received. A send that was written twice
    /// counts twice.
    std::int64_t copies = 0;
    bool is_certain = true;  // True if the final read found all of these sends.
    struct Duplicate {
        Item copy;
        Item previous;
    };
    std::vector<Duplicate> duplicates = {};  // See may_be_duplicate().
};

Demand demand_of(Items inputs, const Deadline& deadline, const Traffic& traffic) {
    Demand demand;
    // The last input that may be readable. A send that was written at several offsets has adjacent
    // entries in `inputs`, and must be counted only once.
    const Item* last = nullptr;
    for (const Item& each : inputs) {
        demand.copies += each.presence <= Presence::kCut ? 1 : 0;
        if (!may_be_readable(each)) continue;
        const Item* previous = std::exchange(last, &each);
        if (previous && may_be_duplicate(each, *previous, traffic)) {
            demand.duplicates.push_back({each, *previous});
            continue;
        }
        demand.sends += 1;
        demand.due += deadline.is_due(each) ? 1 : 0;
        demand.is_certain = demand.is_certain && each.presence == Presence::kPresent;
    }
    return demand;
}

/// Returns true if an identity occurs twice in the inputs only because of duplicates.
bool has_unique_identities(Items inputs, const Deadline& deadline, const Traffic& traffic) {
    take_front(inputs, Item::kNoIdentity);
    while (!inputs.empty()) {
        if (demand_of(take_front(inputs, inputs.front().identity), deadline, traffic).sends > 1)
            return false;
    }
    return true;
}

class Comparer {
public:
    Comparer(const DeliveryRule& delivery, const Traffic& traffic)
        : delivery_(delivery),
          traffic_(traffic),
          inputs_(traffic.inputs_of(delivery)),
          outputs_(traffic.outputs_of(delivery)),
          deadline_(delivery, traffic, inputs_) {}

    Comparison compare(const std::vector<DeliveryRule>& all) {
        if (delivery_.is_default && !delivery_.group.empty()) drop_before_start();
        for (const DeliveryRule& other : all) {
            add_share_of(other, all);
            if (must_remove_duplicates_ && sim::contains(other.topics(), delivery_.from))
                upstream_.push_back(traffic_.inputs_of(other));
        }
        Items inputs = inputs_, outputs = outputs_;
        const std::int64_t blind_inputs = count_blind(take_front(inputs, Item::kNoIdentity));
        const std::int64_t blind_outputs = count_blind(take_front(outputs, Item::kNoIdentity));
        while (!inputs.empty() || !outputs.empty()) {
            const std::int64_t identity =
                std::min(inputs.empty() ? INT64_MAX : inputs.front().identity,
                         outputs.empty() ? INT64_MAX : outputs.front().identity);
            const Items its_inputs = take_front(inputs, identity);
            count(identity, its_inputs, take_front(outputs, identity));
        }
        allow_for_blind(blind_inputs, blind_outputs);
        sum_.records = sum_.once + sum_.repeated + sum_.lost + sum_.behind + sum_.unchecked;
        CHECKER_ASSERT(sum_.records == demanded_ + blind_inputs,
                       "each input is delivered once, repeated, lost, behind or unchecked");
        CHECKER_ASSERT(sum_.behind >= 0 && sum_.unchecked >= 0,
                       "no input is both delivered and lost");
        find_doubts();
        return std::move(found_);
    }

private:
    /// Several deliveries (flows of records through the application) can write to the same topic.
    /// For one record identity, a Share gives the range of how many outputs belong to the other
    /// deliveries.
    struct Share {
        /// The minimum number of outputs. Only the deliveries that are listed before the current
        /// delivery contribute to it. If all deliveries contributed, two of them would report the
        /// same lost output.
        std::int64_t least = 0;
        std::int64_t most = 0;
    };

    bool lacks_report() const {
        return delivery_.from.empty() ? inputs_.empty() : delivery_.to.empty() && outputs_.empty();
    }

    /// Returns why the lines of a command of the delivery cannot be trusted, or an empty string.
    std::string failed_listing() const {
        for (const auto& [listing, name] : {std::pair(delivery_.from_listing, delivery_.from),
                                            {delivery_.to_listing, delivery_.to}}) {
            if (!listing) continue;
            const auto& end = traffic_.history.listing(*listing).end;
            if (!end || end->status != 0) return failure_in_words(name, end ? &*end : nullptr);
        }
        return "";
    }

    /// Drops the inputs before the group's start position. A group may start at any offset, unless
    /// the scenario says that the group processes all records.
    void drop_before_start() {
        // The offset of the first output, by partition.
        std::map<std::uint32_t, std::int64_t> first;
        for (const Item& each : outputs_) first.emplace(each.partition, each.offset);
        std::erase_if(inputs_, [&](const Item& each) {
            const auto start = first.find(each.partition);
            return (start == first.end() || each.offset < start->second) &&
                   traffic_.fetches_of(each).empty();
        });
    }

    void add_share_of(const DeliveryRule& other, const std::vector<DeliveryRule>& all) {
        const std::vector<std::string> topics = delivery_.topics(), others = other.topics();
        const bool shares_topic = std::ranges::find_first_of(topics, others) != topics.end();
        if (other.to.empty() || !shares_topic || other.from == delivery_.from) return;
        if (!sources_.insert(other.from).second) return;
        // `other` may have the same input records as this delivery. This happens if its inputs are
        // the IDs that the application reported as accepted, or if records flow from one of the two
        // input topics to the other.
        const bool is_separate = !other.from.empty() &&
                                 !leads_to(other.from, delivery_.from, all) &&
                                 !leads_to(delivery_.from, other.from, all);
        const bool is_first = &other < &delivery_ && other.at_least_once &&
                              !delivery_.from.empty() && others == topics;
        const std::vector<Item> inputs = traffic_.inputs_of(other);
        const Deadline deadline(other, traffic_, inputs);
        for (Items rest = inputs; !rest.empty();) {
            Share& share = shares_[rest.front().identity];
            const Demand demand =
                demand_of(take_front(rest, rest.front().identity), deadline, traffic_);
            share.least += is_separate && is_first ? demand.due : 0;
            share.most += is_separate ? demand.copies : 0;
        }
    }

    /// Returns true if a copy must not have its own output. That requires evidence that it is a
    /// duplicate, such as a single input in the deliveries that lead to this one.
    bool must_be_removed(const Demand::Duplicate& duplicate) const {
        std::size_t origins = 0;
        for (const std::vector<Item>& inputs : upstream_)
            origins += with_identity(inputs, duplicate.copy.identity).size();
        return must_remove_duplicates_ &&
               (origins == 1 ||
                has_cause_of_duplicate(duplicate.copy, duplicate.previous, traffic_));
    }

    /// Returns the number of records whose identity is not known.
    std::int64_t count_blind(Items items) {
        for (const Item& each : items) {
            if (each.presence != Presence::kPresent) continue;
            sum_.without_identity += 1;
            if (!first_blind_) first_blind_ = &each;
        }
        return std::ranges::count_if(items, may_be_readable);
    }

    void count(std::int64_t identity, Items inputs, Items outputs) {
        Demand demand = demand_of(inputs, deadline_, traffic_);
        const std::int64_t arrived = std::ranges::count_if(outputs, was_readable);
        const std::int64_t possible = std::ranges::count_if(outputs, may_be_readable);
        const auto shared = shares_.find(identity);
        const Share share = shared == shares_.end() ? Share() : shared->second;
        std::int64_t allowed = demand.copies + share.most;
        const bool is_passed_on = arrived <= allowed;
        std::erase_if(demand.duplicates, [&](const auto& each) { return !must_be_removed(each); });
        allowed -= std::ssize(demand.duplicates);
        if (delivery_.from.empty()) {
            allowed = std::max<std::int64_t>(1, share.most);
            // If the application reported no accepted IDs, assume that each output has one input.
            // Repeated outputs can then still be detected.
            if (arrived > (lacks_report() ? 0 : allowed)) demand.sends = 1;
        }
        if (demand.sends == 0) {
            if (arrived == 0 || shared != shares_.end()) return;
            sum_.without_input += arrived;
            if (!first_stranger_) first_stranger_ = &outputs.front();
            if (demand.copies == 0) add_if_aborted(inputs, outputs);
            return;
        }
        const auto at_most = [](std::int64_t most, std::int64_t number) {
            return std::clamp<std::int64_t>(number, 0, most);
        };
        const std::int64_t delivered = at_most(demand.sends, arrived - share.least);
        const std::int64_t repeated = at_most(delivered, arrived - allowed);
        const std::int64_t lost = at_most(demand.due, demand.due + share.least - possible);
        const bool is_certain = demand.is_certain && possible == arrived;
        demanded_ += demand.sends;
        sum_.once += delivered - repeated;
        sum_.repeated += repeated;
        sum_.lost += lost;
        (is_certain ? sum_.behind : sum_.unchecked) += demand.sends - delivered - lost;
        may_repeat_ = may_repeat_ || possible > std::max(arrived, allowed);
        if (lost + repeated == 0) return;

        // The outputs count for the first inputs with this identity, so a later input is lost.
        auto input = std::ranges::find_if(inputs, may_be_readable);
        for (std::int64_t skipped = 0; lost > 0 && skipped < delivered; ++skipped) {
            input = std::find_if(input, inputs.end(), [&](const Item& each) {
                return may_be_readable(each) && each.event != input->event;
            });
        }
        Case one{input == inputs.end() ? outputs.front() : *input,
                 {outputs.begin(), outputs.end()}};
        if (lost > 0) return add_loss(std::move(one), lost);
        sum_.extra_copies += arrived - allowed;
        if (is_passed_on && !demand.duplicates.empty())
            one.duplicate = demand.duplicates.front().copy;
        std::erase_if(one.outputs, [](const Item& each) { return !was_readable(each); });
        CHECKER_ASSERT(one.outputs.size() >= 2, "a repeated input has two outputs");
        auto& first = found_.first_repeated;
        if (!first || one.outputs[1].event < first->outputs[1].event) first = std::move(one);
    }

    /// Counts a violation if an output was produced from an input whose transaction was aborted.
    /// Requires: At least one output was readable, and no input was readable.
    void add_if_aborted(Items inputs, Items outputs) {
        CHECKER_ASSERT(std::ranges::any_of(outputs, was_readable), "an output was readable");
        const auto input = std::ranges::find(inputs, Presence::kAborted, &Item::presence);
        if (input == inputs.end()) return;
        found_.aborted += 1;
        if (found_.first_aborted && found_.first_aborted->input.event < input->event) return;
        found_.first_aborted = Case{*input, {*std::ranges::find_if(outputs, was_readable)}};
    }

    void add_loss(Case one, std::int64_t records) {
        const auto rank = [&](const Case& each) {
            return std::pair(lost_by_cluster(each, traffic_) != nullptr, each.input.event);
        };
        if (rank(one).first) sum_.lost_by_cluster += records;
        if (!found_.first_lost || rank(one) < rank(*found_.first_lost))
            found_.first_lost = std::move(one);
    }

    /// Reduces the numbers of violations if some data could not be identified. A record without an
    /// identity, or a damaged report line, may be the match that seems to be missing. Each of them
    /// can therefore explain one apparent violation.
    void allow_for_blind(std::int64_t blind_inputs, std::int64_t blind_outputs) {
        has_blind_ = blind_inputs + blind_outputs > 0;
        if (delivery_.to.empty()) blind_outputs += traffic_.history.damaged_lines();
        const bool compares_nothing = lacks_report() || has_no_match() || !failed_listing().empty();
        const std::int64_t explained =
            compares_nothing ? sum_.lost : std::min(sum_.lost, blind_outputs);
        sum_.lost -= explained;
        sum_.lost_by_cluster = std::min(sum_.lost_by_cluster, sum_.lost);
        sum_.unchecked += explained + blind_inputs;
        if (compares_nothing) sum_.unchecked += std::exchange(sum_.behind, 0);
        if (found_.aborted <= blind_inputs) found_.aborted = 0;
        if (sum_.extra_copies > blind_inputs) return;
        sum_.unchecked += std::exchange(sum_.repeated, 0);
        sum_.extra_copies = 0;
    }

    bool has_no_match() const { return sum_.once + sum_.repeated == 0 && first_stranger_; }

    /// Returns the reason why neither guarantee can be checked completely, if there is one.
    std::string common_doubt() const {
        if (std::string failure = failed_listing(); !failure.empty()) return failure;
        if (delivery_.from_listing && inputs_.empty()) return delivery_.from + " printed nothing";
        for (const std::string& topic : {delivery_.reads_topic() ? delivery_.from : "",
                                         delivery_.to_listing ? "" : delivery_.topics().front()}) {
            const bool is_needed = topic == delivery_.from || sum_.records == 0;
            if (is_needed && !topic.empty() && !traffic_.run.setup().topic(topic))
                return fmt::format("the topic {} never existed", topic);
        }
        if (const std::int64_t lines = traffic_.history.damaged_lines();
            lines > 0 && (delivery_.from.empty() || delivery_.to.empty()))
            return fmt::format("lines of the report are damaged: {}", lines);
        if (delivery_.to.empty() && lacks_report()) {
            if (const auto& lines = traffic_.history.processed(); !lines.empty()) {
                const auto& [group, topic] = lines.begin()->first;
                return fmt::format(
                    "the application reported no record of {} for group {}, but it did report "
                    "records of {} for group {}",
                    delivery_.from, delivery_.group, topic, group);
            }
            return fmt::format(
                "the application reported nothing. Either it received no record, as can happen "
                "with auto.offset.reset=latest, or it does not append `processed {} {} PARTITION "
                "OFFSET` to the file ASSIZE_REPORT",
                delivery_.group, delivery_.from);
        }
        if (first_blind_) {
            const std::string place = traffic_.name_of(*first_blind_);
            const auto part = traffic_.setup.identities.find(std::string(topic_of(place)));
            return fmt::format("records without identity: {}, such as {}, which has no {}",
                               sum_.without_identity, place,
                               part == traffic_.setup.identities.end() ? "value" : part->second);
        }
        if (has_blind_) return "records were deleted or unreadable before their identity was taken";
        if (sum_.records == 0 && !delivery_.from.empty())
            return fmt::format("{} has no committed records", delivery_.from);
        if (!has_no_match()) return "";
        const std::string place = traffic_.name_of(*first_stranger_);
        if (delivery_.to.empty()) return "no line names a record: the first one names " + place;
        return fmt::format(
            "no output has the identity of an input: {} has {}; check app.identity", place,
            traffic_.history.text_of(static_cast<std::uint32_t>(first_stranger_->identity)));
    }

    void find_doubts() {
        std::string& of_loss = found_.doubt_of_loss;
        std::string& of_repeat = found_.doubt_of_repeat;
        of_loss = of_repeat = common_doubt();
        if (!of_loss.empty()) return;
        const bool is_complete = traffic_.history.completed().has_value();
        const bool lacks_input = !is_complete && traffic_.setup.partly_fed.contains(delivery_.from);
        const std::string_view end = traffic_.history.was_stopped_idle()
                                         ? "Assize stopped the idle application (see app.timeout)"
                                         : "the application ended";
        if (lacks_report()) {
            of_loss =
                "the application reported nothing. Either it accepted no record, or it does not "
                "append `accepted ID` to the file ASSIZE_REPORT";
        } else if (lacks_input) {
            of_loss = fmt::format("{} after {} of the feed's records, with more to come", end,
                                  sum_.records - sum_.behind);
        } else if (sum_.behind > 0 && deadline_.postponed_in) {
            of_loss = fmt::format(
                "{} of {} records are pending, and {} still has unfinished records. To wait "
                "longer, set `within` in the delivery",
                sum_.behind, sum_.records, *deadline_.postponed_in);
        } else if (sum_.behind > 0) {
            of_loss = fmt::format("{} before it had come to {} of {} records", end, sum_.behind,
                                  sum_.records);
        } else if (sum_.unchecked > 0) {
            of_loss = fmt::format("{} of {} records were deleted, or unreadable at the end",
                                  sum_.unchecked, sum_.records);
        }
        const sim::Duration within = delivery_.within.value_or(traffic_.setup.usual_within);
        if (const auto calm = traffic_.setup.calm_for; calm && *calm < within) {
            of_repeat = fmt::format(
                "the session ended {} s after the last fault or input, but a record can be "
                "repeated for {} s (see `within`)",
                *calm / 1_s, within / 1_s);
        }
        // A run that ended early must not pass, even if the delivery allows losses.
        const bool is_cut_short = lacks_input || (sum_.behind > 0 && !is_complete);
        if (is_cut_short && !delivery_.at_least_once) of_repeat = of_loss;
        if (may_repeat_)
            of_repeat = fmt::format("the final read missed a part of {}", delivery_.to);
        if (sum_.once == 0) of_repeat = "the application delivered no record";
    }

    const DeliveryRule& delivery_;
    const Traffic& traffic_;
    std::vector<Item> inputs_;
    const std::vector<Item> outputs_;
    const Deadline deadline_;
    const bool must_remove_duplicates_ = delivery_.reads_topic() && !delivery_.keeps_duplicates &&
                                         has_unique_identities(inputs_, deadline_, traffic_);
    std::vector<std::vector<Item>> upstream_;  // The inputs of the deliveries to the input topic.
    std::set<std::string> sources_;            // The input topics that are counted in `shares_`.
    std::map<std::int64_t, Share> shares_;     // By identity.
    Comparison found_{{delivery_.from, delivery_.to, delivery_.group,
                       !delivery_.at_most_once   ? "at-least-once"
                       : delivery_.at_least_once ? "exactly-once"
                                                 : "at-most-once"}};
    DeliverySummary& sum_ = found_.summary;
    const Item* first_blind_ = nullptr;
    const Item* first_stranger_ = nullptr;  // The first output that has no input.
    std::int64_t demanded_ = 0;             // The number of inputs that have an identity.
    bool has_blind_ = false;
    bool may_repeat_ = false;
};

}  // namespace

Comparison compare(const DeliveryRule& delivery, const std::vector<DeliveryRule>& all,
                   const Traffic& traffic) {
    return Comparer(delivery, traffic).compare(all);
}

bool is_passed_over(const Case& lost, const DeliveryRule& delivery, const Traffic& traffic) {
    return delivery.reads_topic() && traffic.history.faults().empty() &&
           traffic.history.stops().empty() && std::ranges::all_of(lost.outputs, was_readable);
}

const Item* lost_by_cluster(const Case& lost, const Traffic& traffic) {
    const auto found = std::ranges::find_if(lost.outputs, [&](const Item& each) {
        if (!each.send.known() || traffic.breach_of(each)) return false;
        // Do not blame the cluster for a send with acks=0, which has no guarantee. A transactional
        // send counts only if the producer was told that its transaction committed.
        const state::Send send = traffic.book.sends().at(each.send);
        return send.acks != 0 && traffic.book.record_index().is_lost(each.send) &&
               (send.transaction == state::kNoNumber ||
                traffic.book.transactions().all()[send.transaction].is_reported(
                    state::Transaction::End::kCommit));
    });
    return found == lost.outputs.end() ? nullptr : &*found;
}

}  // namespace assize::checkers::app
