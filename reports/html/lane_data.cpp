#include "reports/html/lane_data.h"

#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "model/events.h"
#include "reports/timeline/lane_names.h"
#include "reports/timeline/periods.h"
#include "reports/timeline/process_spans.h"

namespace assize::reports {

namespace {

using nlohmann::ordered_json;

std::string_view kind_of_phase(GroupHistory::Phase phase) {
    switch (phase) {
        case GroupHistory::Phase::kStable: return "generation";
        case GroupHistory::Phase::kRebalance: return "rebalance";
        case GroupHistory::Phase::kEmpty: return "empty";
        case GroupHistory::Phase::kNoCoordinator: return "gone";
    }
    return "?";
}

/// A list of event indexes. Each index is stored as the difference from the previous index.
class Places {
public:
    void add(std::size_t index) {
        differences_.push_back(index - last_);
        last_ = index;
    }
    const ordered_json& differences() const { return differences_; }

private:
    ordered_json differences_ = ordered_json::array();
    std::size_t last_ = 0;
};

/// The periods of transactions on one lane.
struct TransactionColumns {
    Places from = {};
    ordered_json length = ordered_json::array();
    ordered_json kind = ordered_json::array();
    ordered_json number = ordered_json::array();
    std::int64_t last_number = 0;

    void add(const TransactionHistory::Period& period) {
        from.add(period.from);
        length.push_back(period.to - period.from);
        kind.push_back(to_string(period.phase));
        number.push_back(period.transaction - last_number);
        last_number = period.transaction;
    }
};

}  // namespace

ordered_json states_data(const TimelineSources& sources) {
    ordered_json all = ordered_json::array();
    for (const auto& [partition, processes] :
         process_spans_by_partition(sources.log, sources.describer)) {
        ordered_json states = ordered_json::object();
        for (const auto& [name, spans] : processes) {
            for (const ProcessSpan& each : spans)
                states[name].push_back({each.from, to_string(each.state)});
        }
        all.push_back(ordered_json::array({partition, std::move(states)}));
    }
    return all;
}

ordered_json periods_data(const TimelineSources& sources) {
    ordered_json all = ordered_json::array();
    for (const GroupHistory::Period& period : sources.groups.periods()) {
        all.push_back({{"lane", LaneNames::of_group(period.group)},
                       {"from", period.from},
                       {"to", period.to},
                       {"kind", kind_of_phase(period.phase)},
                       {"text", period_in_words(sources.log, period)}});
    }
    for (const GroupHistory::Holding& holding : sources.groups.holdings()) {
        all.push_back({{"lane", holding.process},
                       {"from", holding.from},
                       {"to", holding.to},
                       {"kind", "partitions"},
                       {"text", partitions_in_words(holding.partitions)},
                       {"partitions", holding.partitions}});
    }
    for (const auto& period : sources.describer.zookeeper().controllers()) {
        all.push_back({{"lane", period.process},
                       {"from", period.from},
                       {"to", period.to},
                       {"kind", "controller"},
                       {"text", period_in_words(period)}});
    }
    return all;
}

ordered_json transactions_data(const TimelineSources& sources) {
    const Focus& focus = sources.focus;
    std::map<std::string, TransactionColumns> lanes;
    for (const TransactionHistory::Period& period : sources.transactions.periods()) {
        const bool has_lane = period.party != TransactionHistory::Party::kPartition ||
                              (focus.names_transactions() && !period.name.starts_with("__"));
        if (has_lane && focus.has_transaction(period.transactional_id)) {
            lanes[lane_of(period)].add(period);
        }
    }
    ordered_json all = ordered_json::array();
    for (const auto& [lane, columns] : lanes) {
        all.push_back({{"lane", lane},
                       {"from", columns.from.differences()},
                       {"length", columns.length},
                       {"kind", columns.kind},
                       {"number", columns.number}});
    }
    return all;
}

ordered_json lanes_data(const TimelineSources& sources) {
    const EventLog& log = sources.log;
    const LaneNames names(sources);
    std::map<std::string, Places> lanes;
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (model::role_of_process(log.process_of(i)) != model::ProcessRole::kBroker) continue;
        const std::string lane = names.of(i);
        if (lane != log.process_of(i)) lanes[lane].add(i);
    }
    ordered_json all = ordered_json::array();
    for (const auto& [lane, places] : lanes) {
        all.push_back({{"lane", lane}, {"events", places.differences()}});
    }
    return all;
}

}  // namespace assize::reports
