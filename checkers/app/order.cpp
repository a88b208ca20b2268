#include "checkers/app/order.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "checkers/app/client_error.h"
#include "checkers/app/listed_story.h"
#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "sim/stable_sort.h"

namespace assize::checkers::app {

namespace {

/// An input and its first output.
struct Placed {
    /// Two records are comparable only if they have the same source (an input partition or a
    /// producer), the same key if the order is by key, and the same output partition.
    std::array<std::uint32_t, 3> stream;
    std::int64_t rank;   // The position of the input in its source.
    std::int64_t place;  // The position of the output in its partition or in the report.
    Item source;         // The input record. Without an input topic, the first send of the output.
    Item output;
};

const std::string& id_of(const Item& item, const Traffic& traffic) {
    return traffic.history.text_of(static_cast<std::uint32_t>(item.identity));
}

/// Returns std::nullopt if the position of the input or of its first output is not certain.
std::optional<Placed> place_of(Items inputs, Items outputs, const DeliveryRule& delivery,
                               const Traffic& traffic) {
    const auto was_written = [](const Item& each) { return each.presence <= Presence::kCut; };
    if (std::ranges::count_if(inputs, was_written) != 1) return std::nullopt;
    const auto place = [&](const Item& each) {
        return delivery.to.empty() || each.is_listed ? static_cast<std::int64_t>(each.event.value())
                                                     : each.offset;
    };
    const Item* first = nullptr;
    for (const Item& each : outputs) {
        if (each.presence > Presence::kUnknown) continue;
        if (!first || (each.partition == first->partition && place(each) < place(*first)))
            first = &each;
    }
    if (!first || first->presence == Presence::kUnknown || first->is_assumed) return std::nullopt;
    const bool is_accepted = delivery.from.empty();
    const Item& source = is_accepted ? outputs.front() : *std::ranges::find_if(inputs, was_written);
    // A line has no key, so it takes the key of its output.
    const std::uint32_t key =
        delivery.order == DeliveryRule::Order::kKey
            ? traffic.book.sends().at(source.is_listed ? first->send : source.send).key
            : 0;
    if (key == state::kNoNumber) return std::nullopt;
    Placed placed{{source.partition, key, first->partition},
                  source.is_listed ? place(source) : source.offset,
                  place(*first),
                  source,
                  *first};
    if (!is_accepted) return placed;
    const state::Send send = traffic.book.sends().at(source.send);
    // A record that moved to another partition after an error has no place in that partition's
    // order.
    if (send.partition != traffic.book.sends().at(first->send).partition) return std::nullopt;
    placed.stream[0] = source.send.producer;
    placed.rank = source.send.number;
    if (traffic.setup.sending.empty()) return placed;
    const auto line = traffic.setup.sending.find(id_of(source, traffic));
    if (line == traffic.setup.sending.end()) return std::nullopt;
    placed.rank = line->second;
    return placed;
}

std::vector<Placed> all_placed(const DeliveryRule& delivery, const Traffic& traffic) {
    const std::vector<Item> inputs = traffic.inputs_of(delivery);
    const std::vector<Item> outputs = traffic.outputs_of(delivery);
    std::vector<Placed> all;
    for (std::size_t next = 0; next < inputs.size();) {
        const std::int64_t identity = inputs[next].identity;
        const Items own = with_identity(inputs, identity);
        next += own.size();
        if (identity == Item::kNoIdentity) continue;
        const auto placed = place_of(own, with_identity(outputs, identity), delivery, traffic);
        if (placed) all.push_back(*placed);
    }
    sim::stable_sort(all, [](const Placed& a, const Placed& b) {
        return a.stream != b.stream ? a.stream < b.stream : a.place < b.place;
    });
    return all;
}

/// Describes in `verdict` how `ahead` overtook `late`.
void tell_overtaking(const Placed& late, const Placed& ahead, const DeliveryRule& delivery,
                     const Traffic& traffic, PropertyVerdict& verdict) {
    const state::Ledger& book = traffic.book;
    const bool concerns_group = delivery.to.empty();
    const bool is_in_topic = !concerns_group && !delivery.to_listing;
    const auto name = [&](const Placed& each) {
        return concerns_group ? traffic.name_of(each.source)
                              : fmt::format("record \"{}\"", id_of(each.source, traffic));
    };
    verdict.summary = fmt::format("{} overtook {}, which {} before it", name(ahead), name(late),
                                  delivery.from.empty() ? "was sent" : "is in " + delivery.from);
    verdict.expected = fmt::format("{} before {}", name(late), name(ahead));
    verdict.observed =
        is_in_topic      ? fmt::format("they are at {} and at {}", traffic.name_of(late.output),
                                       traffic.name_of(ahead.output))
        : concerns_group ? "group " + delivery.group + " processed them in the opposite order"
                         : delivery.to + " prints them in the opposite order";
    const auto stored = [&](const Item& each) {
        return is_in_topic ? book.logs().written().at(each.written).written : each.event;
    };
    verdict.witness = {{late.source.event, "the earlier record"},
                       {ahead.source.event, "the later record"},
                       {stored(ahead.output), "the later record arrives"},
                       {stored(late.output), "the earlier record arrives"}};
    verdict.responsible = {
        Party::kUnknown,
        "the requests do not show whether the library or the application changed the order"};
    if (is_in_topic) {
        const Item& output = late.output;
        const state::SentBatch* batch = book.sends().batch_of(output.send);
        verdict.subjects = {
            {"records", book.partition_name(output.partition), ahead.place, late.place + 1}};
        verdict.responsible->client = book.sends().producer_name(output.send.producer);
        if (batch && batch->producer_id < 0 && output.event < ahead.output.event) {
            verdict.responsible->evidence =
                "a producer without idempotence let a later batch pass an unacknowledged one. This "
                "is a bug of the library if the application allows only one request in flight, and "
                "does not send a failed record again itself";
        }
        if (batch) verdict.witness.push_back({batch->retried, "an attempt fails"});
    }
    keep_few(verdict.witness);
    name_listings(delivery, traffic.history, verdict);
}

}  // namespace

void check_order(const Traffic& traffic, CheckerSet& cluster, OutsideEvidence& outside) {
    Findings order{.property = Property::kAppOrder,
                   .guarantee = not_guaranteed("no delivery states an order")};
    PropertyVerdict description;
    std::int64_t records = 0, cases = 0;
    for (const DeliveryRule& delivery : traffic.setup.deliveries) {
        if (delivery.order == DeliveryRule::Order::kNone) continue;
        const std::string_view by =
            delivery.order == DeliveryRule::Order::kKey ? "key" : "partition";
        order.was_tested = true;
        if (cases == 0)
            order.guarantee = guaranteed(fmt::format("the scenario asks for order by {}", by));
        const std::vector<Placed> all = all_placed(delivery, traffic);
        const Placed* ahead = nullptr;  // The latest input of the stream that has an output so far.
        bool has_compared = false;
        for (const Placed& each : all) {
            const bool is_first = !ahead || ahead->stream != each.stream;
            has_compared = has_compared || !is_first;
            if (is_first || each.rank > ahead->rank) {
                ahead = &each;
            } else if (++cases == 1) {
                tell_overtaking(each, *ahead, delivery, traffic, description);
            }
        }
        records += std::ssize(all);
        if (has_compared || cases > 0) continue;
        description.summary = fmt::format("no two delivered records have the same {}", by);
        order.doubts.push_back(client_error(description, *order.guarantee, 0));
    }
    order.exposure = {{"records", records}};
    if (cases > 0) {
        order.violations = {client_error(description, *order.guarantee, cases)};
        outside.impacts.push_back({Impact::kReordered, cases, records,
                                   "records were delivered out of order",
                                   std::string(to_string(order.property)), description.summary});
    }
    // A producer without idempotence may reorder its records. Only the scenario can say that the
    // application has configured the producer to prevent this.
    const auto* of_sends =
        sim::find_by(cluster.findings(), Property::kOrderProducer, &Findings::property);
    const auto is_allowed = [&](const Violation& each) {
        return !cluster.contract().of(of_sends->property, each).is_guaranteed();
    };
    if (!order.was_tested && std::ranges::any_of(of_sends->violations, is_allowed)) {
        outside.missing_checks.push_back(
            {"whether the application needs the order that its producer changed. If it does, add "
             "this line to its [[app.delivery]].",
             {"order = \"partition\""}});
    }
    outside.findings.push_back(std::move(order));
}

}  // namespace assize::checkers::app
