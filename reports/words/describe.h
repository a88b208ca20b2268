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

/// Describes individual events in plain words. If an event's kind has no template (EventWords), its
/// fields are listed instead.
/// Requires: the log is complete, and outlives this object.
class Describer {
public:
    explicit Describer(const EventLog& log);

    /// Describes the event without its time and process, such as "ISR {1,2,3} -> {1} of orders-0".
    std::string line(std::size_t index) const;
    /// Returns true if the result of line() also depends on earlier events.
    bool tells_of_history(std::size_t index) const;
    /// Returns the templates that line() uses.
    const EventWordsTable& words() const { return words_; }
    /// Returns the name of the event's process. For a message, the result has both ends, such as
    /// "broker-1 -> producer-1". For a host event, it is the process on that host. The result is
    /// empty if the event has no process, for example at the start of a phase.
    std::string who(std::size_t index) const;
    /// Returns the partition that the event is about, such as "orders-0", or an empty string.
    std::string partition_of(std::size_t index) const;

    /// Returns the name for a node id, such as "broker-2" for 2. An unknown id is returned as text.
    std::string node_name(std::int64_t id) const;
    /// Returns the name of the process on a host, such as "broker-2". If no process ran on the
    /// host, returns the host number as text.
    std::string host_name(std::int64_t host) const;
    const ProducerIds& producers() const { return producers_; }
    const ZooKeeperHistory& zookeeper() const { return zookeeper_; }
    const std::map<std::int64_t, std::string>& nodes() const { return nodes_; }
    const std::map<std::int64_t, std::string>& hosts() const { return hosts_; }

    /// Returns the last FaultBegan event before `index` that has the same fault number, if any.
    std::optional<std::size_t> start_of_fault(std::size_t index) const;

    /// Returns the text that replaces a template placeholder, such as {leader:node}, for the event
    /// at `index`. Returns std::nullopt if the event has no value for the placeholder.
    std::optional<std::string> place(std::string_view place, std::size_t index) const;
    /// Returns true if the flag of that name is set.
    bool flag(FieldName field, std::size_t index) const;

private:
    /// One process's view of one partition. Each process learns about partition changes separately.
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
    /// For each process and partition, the indexes of the events in which the process reports the
    /// partition's leader and ISR.
    std::map<View, std::vector<std::size_t>> changes_;
};

}  // namespace assize::reports
