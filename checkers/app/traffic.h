#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/app/app_history.h"
#include "checkers/properties/run_state.h"

namespace assize::checkers::app {

/// A promise of the application.
struct Delivery {
    std::string from;  // A topic. Empty: the IDs that were reported as accepted.
    std::string to;    // A topic. Empty: `group` reports the records as processed.
    std::string group = {};
    bool at_least_once = true;
    bool at_most_once = true;
    bool is_default = false;  // It follows from lines of the report, not from the scenario.
};

struct AppSetup {
    std::vector<Delivery> deliveries = {};
    /// By topic, for messages: "key", "json:order.id".
    std::map<std::string, std::string> identities = {};
    /// The consumers and groups that are simulated, and so no part of the application.
    std::set<std::string> simulated_consumers = {};
    std::set<std::string> simulated_groups = {};
    /// The topics for which the scenario's producers had more records than they came to send.
    std::set<std::string> partly_fed = {};
};

/// The state of a record at the end of the run, for a reader with read_committed.
enum class Presence : std::uint8_t {
    kPresent,    // Also each line of the report.
    kDeleted,    // It was readable, until retention, compaction or a request deleted it.
    kUnknown,    // It may be readable: the final read did not reach it.
    kCut,        // A leader wrote it, and a truncation removed it.
    kAborted,    // Also if its transaction is still open.
    kUnwritten,  // It was sent, and is in no log.
};

/// An input or an output: a place of a record, a send without one, or a line of the report.
struct Item {
    static constexpr std::int64_t kNoIdentity = -1;

    std::int64_t identity;  // A number of AppHistory; for a group, partition and offset.
    Presence presence;
    sim::EventId event;  // The begin of its send, or its line.
    state::SendRef send = {};
    std::uint32_t partition = state::kNoNumber;
    std::uint32_t written = state::kNoNumber;  // In Logs::written().
    std::int64_t offset = state::kNoOffset;
};

/// A record in a response to a real consumer.
struct Fetch {
    sim::EventId event;
    state::SendRef send;
};

/// The records that a real application was given and has produced, from the ledger and the history.
/// Requires: the arguments outlive this object, and see no more facts.
class Traffic {
public:
    Traffic(const AppSetup& app_setup, const AppHistory& app_history, const RunState& run_state);

    /// Return the items of a delivery, sorted by identity, then by time.
    std::vector<Item> inputs_of(const Delivery& delivery) const;
    std::vector<Item> outputs_of(const Delivery& delivery) const;

    /// Returns all fetches of the offset of an input, in the order of time.
    std::vector<Fetch> fetches_of(const Item& input) const;
    /// Returns the read spans of real consumers in a partition.
    const std::vector<const state::ReadSpan*>& spans_of(std::uint32_t partition) const {
        return spans_[partition];
    }
    /// Returns the group of a delivery; else the real groups with offsets in its input topic.
    std::vector<std::uint32_t> groups_of(const Delivery& delivery) const;
    /// Returns true if the last offset of each of these groups is past the input.
    bool is_committed(const Item& input, const std::vector<std::uint32_t>& groups) const;

    /// Return the topics of real clients, in the order of their first use.
    std::vector<std::string> topics_read() const;
    std::vector<std::string> topics_written() const;
    /// Returns a delivery if the traffic looks like a pipeline: after real consumers have started
    /// to read one topic, real producers write about as many records to a topic that they do not
    /// read. Internal topics, such as _schemas and those of Kafka Streams, do not count.
    std::optional<Delivery> apparent_pipeline() const;
    /// Returns "orders-0@41", or "shop/41" for a send without a place.
    std::string name_of(const Item& item) const;

    const AppSetup& setup;
    const AppHistory& history;
    const RunState& run;
    const state::Ledger& book;

private:
    std::vector<Item> records_of(const std::string& topic, const Delivery& delivery) const;
    Presence presence_of(const state::RecordLocation& location) const;

    std::vector<std::vector<const state::ReadSpan*>> spans_;  // By partition.
};

}  // namespace assize::checkers::app
