#include "checkers/app/chain_story.h"

#include <fmt/format.h>

#include <vector>

#include "checkers/app/listed_story.h"
#include "checkers/core/witness.h"

namespace assize::checkers::app {

namespace {

sim::EventId append_of(const Item& record, const Traffic& traffic) {
    if (record.written == state::kNoNumber) return record.event;
    return traffic.book.logs().written().at(record.written).written;
}

}  // namespace

std::string tell_duplicated_input(const Case& repeated, const DeliveryRule& delivery,
                                  const Traffic& traffic, PropertyVerdict& verdict) {
    const sim::EventId first = append_of(repeated.input, traffic);
    const sim::EventId second = append_of(*repeated.duplicate, traffic);
    verdict.witness = {{first, "the input"},
                       {second, "the same input again"},
                       {repeated.outputs[1].event, "the second output"}};
    const std::string between = add_disturbances(traffic.history, first, second, verdict);
    keep_few(verdict.witness);
    verdict.expected = fmt::format("one output in {}, also for a duplicated input", delivery.to);
    verdict.responsible = {Party::kApplication, "it has made an output for each copy of the input"};
    return fmt::format(
        "the input was written again at {}{}, and the application did not remove that duplicate: "
        "make its write idempotent, or add keep_duplicates = true to the delivery",
        traffic.name_of(*repeated.duplicate), between.empty() ? "" : " after " + between);
}

std::string tell_forwarded_loss(const Case& lost, const Item& forwarded, const Traffic& traffic,
                                PropertyVerdict& verdict) {
    const std::vector<Fetch> fetches = traffic.fetches_of(forwarded);
    verdict.witness = {{traffic.fetches_of(lost.input).front().event, "the application gets it"},
                       {append_of(forwarded, traffic), "it is passed on"}};
    if (!fetches.empty())
        verdict.witness.push_back({fetches.front().event, "it is read from there"});
    add_disturbances(traffic.history, verdict.witness.front().event, sim::EventId(UINT64_MAX),
                     verdict);
    keep_few(verdict.witness);
    const std::string place = traffic.name_of(forwarded);
    return fmt::format(
        "its identity did reach {}, so the reader of {} may have lost it. A delivery from that "
        "topic shows whether it did",
        place, topic_of(traffic.book.partition_name(forwarded.partition)));
}

}  // namespace assize::checkers::app
