#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reports/trace/event_log.h"
#include "reports/trace/producer_ids.h"
#include "reports/trace/zookeeper_history.h"
#include "reports/words/event_words.h"

namespace assize::reports {

/// Returns the role of a witness step as it is shown beside the step's process and line: without
/// the name of the process, and empty if it repeats the line.
std::string role_beside(std::string_view role, std::string_view who, std::string_view line);

/// Describes single events in plain words. Events of a kind without words are described by their
/// fields.
/// Requires: the log is complete, and outlives it.
class Describer {
public:
    explicit Describer(const EventLog& log);

    /// Returns the event without its time and process: "ISR {1,2,3} -> {1} of orders-0".
    std::string line(std::size_t index) const;
    /// Returns true if the line depends on earlier events, too.
    bool tells_of_history(std::size_t index) const;
    /// The words that line() fills.
    const EventWordsTable& words() const { return words_; }
    /// Returns the process; for a message "broker-1 -> producer-1", for an event of a host the name
    /// of its process. Empty if the event is about no process, such as the start of a phase.
    std::string who(std::size_t index) const;
    /// Returns the topic-partition that the event is about: "orders-0". Empty if it is about none.
    std::string partition_of(std::size_t index) const;

    /// Returns "broker-2" for 2; the number itself if no node has it.
    std::string node_name(std::int64_t id) const;
    /// Returns "broker-2" for the number of its host; the number itself if no process ran there.
    std::string host_name(std::int64_t host) const;
    const ProducerIds& producers() const { return producers_; }
    const ZooKeeperHistory& zookeeper() const { return zookeeper_; }
    const std::map<std::int64_t, std::string>& nodes() const { return nodes_; }
    const std::map<std::int64_t, std::string>& hosts() const { return hosts_; }

    /// Returns the last FaultBegan before an event that has the same fault number, if any.
    std::optional<std::size_t> start_of_fault(std::size_t index) const;

    /// Returns the text for a place of EventWords; none if its field holds nothing.
    std::optional<std::string> place(std::string_view place, std::size_t index) const;
    /// Returns true if the flag of that name is set.
    bool flag(FieldName field, std::size_t index) const;

private:
    /// A process and a partition. Each process learns of changes of a partition by itself.
    using View = std::pair<EventLog::Name, std::string>;

    void learn_names();
    void learn_changes();
    std::string by_fields(std::size_t index) const;
    std::optional<std::string> range(std::string_view from, std::string_view to,
                                     std::size_t index) const;
    std::optional<std::string> shown(const EventLog::Value& value, std::string_view form) const;
    std::optional<std::string> was(std::string_view field, std::string_view form,
                                   std::size_t index) const;
    std::optional<std::string> moved_to(std::size_t index) const;
    View view_of(std::size_t index) const;

    const EventLog& log_;
    const ProducerIds producers_;
    const ZooKeeperHistory zookeeper_;
    std::map<std::int64_t, std::string> nodes_;
    std::map<std::int64_t, std::string> hosts_;
    const EventWordsTable words_;
    std::map<View, std::vector<std::size_t>> changes_;  // The events that state leader and ISR.
};

}  // namespace assize::reports
