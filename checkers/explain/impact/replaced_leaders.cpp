#include "checkers/explain/impact/replaced_leaders.h"

#include "checkers/core/witness.h"

namespace assize::checkers {

void ReplacedLeaders::on_event(const Events& event) {
    const auto* sent = event.as<model::MessageSent>();
    if (!event.emitter || (sent && (open_.empty() || sent->api != "Fetch"))) return;
    const std::string process(run_.trace().name(event.emitter->process));
    if (!sent) return on_role(event, process);
    for (const std::size_t each : open_) {
        if (run_.processes().find(periods_[each].broker).host == sent->peer)
            periods_[each].last_fetches.insert_or_assign(process, event.at);
    }
}

void ReplacedLeaders::on_role(const Events& event, const std::string& process) {
    const auto name = partition_of(event);
    const std::string partition(name ? run_.trace().name(*name) : "");
    if (partition.starts_with("__")) return;
    const auto ends = [&](const std::string& broker, const std::string& of) {
        return broker == process && (of == partition || event.as<sim::ProcessDied>());
    };
    std::erase_if(open_, [&](std::size_t each) {
        Period& period = periods_[each];
        if (ends(period.broker, period.partition)) period.span.to = event.at;
        return period.span.to == event.at;
    });
    for (auto each = leaders_.lower_bound({partition, ""});
         each != leaders_.end() && (!name || each->first.first == partition); ++each) {
        if (ends(each->second.broker, each->first.first)) each->second.broker.clear();
    }
    const auto* leads = event.as<model::BecameLeader>();
    if (!leads) return;
    Leader& last = leaders_[{partition, std::string(leads->topic_id)}];
    if (leads->leader_epoch.value() < last.epoch) return;
    if (!last.broker.empty()) {
        open_.push_back(periods_.size());
        periods_.push_back(
            {partition, last.broker, process, {event.at, sim::Instant::never()}, event.id});
    }
    last = {process, leads->leader_epoch.value()};
}

const ReplacedLeaders::Period* ReplacedLeaders::during(const std::string& partition,
                                                       TimeSpan span) const {
    return sim::find_where(periods_, [&](const Period& each) {
        return each.partition == partition && overlap(each.span, span) * 2 >= span.length();
    });
}

}  // namespace assize::checkers
