#include "reports/story/backlog_plot.h"

#include <fmt/format.h>

#include <map>
#include <set>

#include "model/events.h"

namespace assize::reports {

namespace {

BacklogPlot pending_sends(const std::string& producer, const StoryEvents& events) {
    BacklogPlot plot{fmt::format("Sends of {} that have no result yet", producer)};
    std::int64_t count = 0;
    for (const std::size_t each : events.of({model::SendInvoked::kName, model::SendEnded::kName})) {
        if (events.log.process_of(each) != producer) continue;
        count += events.log.is<model::SendInvoked>(each) ? 1 : -1;
        plot.points.emplace_back(events.time(each) - events.origin_ns, count);
    }
    return plot;
}

/// `name` is a result of name_of_reader().
BacklogPlot unread_records(const std::string& name, const checkers::Verdict& verdict,
                           const StoryEvents& events) {
    struct Partition {
        std::int64_t next = 0;
        std::set<std::int64_t> unread;
    };
    std::set<std::string_view> topics;
    for (const checkers::ReaderAccount& each : verdict.readers) {
        // The events of a real client do not show what it has processed.
        if (name_of_reader(each) == name && !each.is_real) topics.insert(each.topic);
    }
    BacklogPlot plot{fmt::format("Acknowledged records that {} has not reached yet", name)};
    std::map<std::string, Partition> partitions;
    std::int64_t count = 0;
    for (const std::size_t each :
         events.of({model::SendEnded::kName, model::RecordDelivered::kName,
                    model::RecordProcessed::kName, model::RecordTransformed::kName})) {
        const std::string partition = events.text(each, "partition");
        const auto offset = events.log.number(each, "offset");
        if (!offset || !topics.contains(partition.substr(0, partition.rfind('-')))) continue;
        auto& [next, unread] = partitions[partition];
        count -= std::ssize(unread);
        if (events.log.is<model::SendEnded>(each)) {
            unread.insert(*offset);
        } else if (events.log.process_of(each) == name ||
                   "group " + events.text(each, "group") == name) {
            next = *offset + 1;
        }
        unread.erase(unread.begin(), unread.lower_bound(next));
        count += std::ssize(unread);
        plot.points.emplace_back(events.time(each) - events.origin_ns, count);
    }
    return plot;
}

}  // namespace

BacklogPlot backlog_plot_of(const checkers::Verdict& verdict, const StoryEvents& events) {
    if (events.log.outline()) return {};
    const checkers::Lead lead = lead_of(verdict);
    if (lead.kind == checkers::Lead::Kind::kLag)
        return unread_records(name_of_reader(*lead.reader), verdict, events);
    const bool is_stuck = lead.impact && lead.impact->impact == checkers::Impact::kStuck;
    const checkers::ClientOutage* outage =
        is_stuck ? longest_outage(verdict.run_impact) : events.outage;
    if (!outage || outage->length() <= kOrdinaryFailover) return {};
    return outage->activity == checkers::Activity::kWrite
               ? pending_sends(outage->client, events)
               : unread_records(outage->client, verdict, events);
}

}  // namespace assize::reports
