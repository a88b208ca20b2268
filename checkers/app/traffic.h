#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/app/agreement.h"
#include "checkers/app/app_history.h"
#include "checkers/core/delivery_summary.h"
#include "checkers/run/run_state.h"

namespace assize::checkers::app {

/// A flow of records through the application, from inputs to outputs, and the guarantee that the
/// application gives for this flow.
struct DeliveryRule {
    /// The input topic. If this name is empty, the inputs are the record IDs that the application
    /// lists as accepted in its report file.
    std::string from;
    /// The output topic, or several topics that are joined by kOr. If empty, the outputs are the
    /// records that `group` reports as processed.
    std::string to;
    std::string group = {};
    bool at_least_once = true;
    bool at_most_once = true;
    /// True if the scenario does not declare this delivery, and Assize inferred it from the
    /// application's report file.
    bool is_default = false;
    enum class Order : std::uint8_t { kNone, kKey, kPartition };
    Order order = Order::kNone;
    /// If one of these is set, the lines of that listing take the place of a topic, and `from` or
    /// `to` is the command in backticks.
    std::optional<std::int32_t> from_listing = std::nullopt;
    std::optional<std::int32_t> to_listing = std::nullopt;
    /// The time for which an output can be late or be repeated, if the scenario states it.
    std::optional<sim::Duration> within = std::nullopt;
    bool ignores_deletes = false;   // True if AppSetup::deletions are no inputs or outputs.
    bool keeps_duplicates = false;  // True if each copy of a duplicated input may have an output.

    bool has_listing() const { return from_listing || to_listing; }
    /// Returns true if the inputs are the records of a topic.
    bool reads_topic() const { return !from.empty() && !from_listing; }

    static constexpr std::string_view kOr = " or ";
    /// Returns the topics in `to`, or a single empty name if `to` is empty.
    std::vector<std::string> topics() const;
};

/// A result that must be the same as in a run without faults.
struct ResultRule {
    std::string of;  // A topic, or the command of `listing` in backticks.
    enum class Comparison : std::uint8_t { kRecords, kDistinctRecords, kLastValuePerKey };
    Comparison compare = Comparison::kRecords;
    std::optional<std::int32_t> listing = std::nullopt;
};

struct AppSetup {
    std::vector<DeliveryRule> deliveries = {};
    /// For each topic, the part of a record that identifies the record, for example "key" or
    /// "json:order.id". The text is used in messages to the user.
    std::map<std::string, std::string> identities = {};
    /// The simulated consumers and groups. They are not part of the application.
    std::set<std::string> simulated_consumers = {};
    std::set<std::string> simulated_groups = {};
    /// The topics that did not get all their planned records from the scenario's producers.
    std::set<std::string> partly_fed = {};
    /// The committed offsets that the application found at its start, by group and by partition.
    std::map<std::string, std::map<std::string, std::int64_t>> start_offsets = {};
    /// The position of each ID among the `sending` lines of the application's report file.
    std::map<std::string, std::int64_t> sending = {};
    /// The sends, such as "shop/41", whose records are tombstones or delete events.
    std::set<std::string> deletions = {};
    /// The sends to an input topic that have the key and the value of an earlier send.
    std::set<std::string> equal_sends = {};
    /// The timeout of the table [app], or std::nullopt if the scenario has no such table.
    std::optional<sim::Duration> timeout = std::nullopt;
    std::vector<ResultRule> results = {};
    std::vector<AgreementRule> agreements = {};
    /// The results of the runs without faults. The list is empty in such a run itself.
    std::vector<ObservedResults> references = {};
    bool has_connectors = false;  // True if the application includes Kafka Connect.
    std::string check = {};       // The scenario's check in backticks, or an empty string.
    sim::Duration usual_within = sim::Duration::zero();  // The default of DeliveryRule::within.
    /// The time from the last fault or input until the session stopped the application. It is not
    /// set if the application has exited by itself, and so can repeat nothing.
    std::optional<sim::Duration> calm_for = std::nullopt;

    bool has_only_deliveries() const {
        return results.empty() && agreements.empty() && check.empty();
    }
};

/// Whether a consumer with isolation.level=read_committed can read a record at the end of the run.
enum class Presence : std::uint8_t {
    /// The record is readable. A line of the application's report file always counts as present.
    kPresent,
    kDeleted,    // The record was readable until retention, compaction or a request deleted it.
    kUnknown,    // The record may be readable, but the final read did not reach it.
    kCut,        // A leader wrote the record, and a truncation removed it.
    kAborted,    // The record's transaction was aborted or is still open.
    kUnwritten,  // The record was sent but is not in any log.
};

/// An input or an output of the application. An item is a record at one offset, a send that has no
/// offset, or a line of the application's report file.
struct Item {
    static constexpr std::int64_t kNoIdentity = -1;

    /// The number that matches an input with its outputs. Normally the number comes from
    /// AppHistory. If the Delivery names a group, the number encodes the record's partition and
    /// offset.
    std::int64_t identity;
    Presence presence;
    sim::EventId event;  // The start of the send, or the event of the report line.
    state::SendRef send = {};
    std::uint32_t partition = state::kNoNumber;
    std::uint32_t written = state::kNoNumber;  // An index into Logs::written().
    std::int64_t offset = state::kNoOffset;
    /// True for the output that is assumed for an input below the offset at which its group
    /// started.
    bool is_assumed = false;
    bool is_listed = false;  // True for a line of a listing.
};

using Items = std::span<const Item>;
/// Returns the items that have this identity.
/// Requires: `items` is sorted by identity.
Items with_identity(Items items, std::int64_t identity);

/// A record in a response to a real consumer.
struct Fetch {
    sim::EventId event;
    state::SendRef send;
};

/// Returns true for a topic of a tool or a framework, such as _schemas or a changelog.
bool is_framework_topic(const std::string& topic);

/// The records that a real application has consumed and produced, according to the ledger and the
/// AppHistory.
/// Requires: The arguments outlive this object and receive no more events.
class Traffic {
public:
    Traffic(const AppSetup& app_setup, const AppHistory& app_history, const RunState& run_state);

    /// These functions return the items of a delivery, sorted by identity and then by time.
    std::vector<Item> inputs_of(const DeliveryRule& delivery) const;
    std::vector<Item> outputs_of(const DeliveryRule& delivery) const;

    /// Returns the records of a topic, and the sends to it that are in no log.
    std::vector<Item> records_in(const std::string& topic) const { return records_of({topic}, {}); }

    /// Returns all fetches that returned the offset of `input`, in chronological order.
    std::vector<Fetch> fetches_of(const Item& input) const;
    /// Returns the read spans of real consumers in a partition.
    const std::vector<const state::ReadSpan*>& spans_of(std::uint32_t partition) const {
        return spans_[partition];
    }
    /// Returns the group that the delivery names. If the delivery names no group, returns the real
    /// groups that have committed offsets for the input topic.
    std::vector<std::uint32_t> groups_of(const DeliveryRule& delivery) const;
    /// Returns true if the last committed offset of every group in `groups` is past the input.
    bool is_committed(const Item& input, const std::vector<std::uint32_t>& groups) const;
    /// Returns the first commit of an offset past the input by the first of `groups`, or kNoEvent.
    sim::EventId first_commit_past(const Item& input,
                                   const std::vector<std::uint32_t>& groups) const;
    /// Returns the breach that affects the batch or the transaction of an output, or null.
    const Breach* breach_of(const Item& output) const;

    /// These functions return the topics that real clients used, in the order of first use.
    std::vector<std::string> topics_read() const;
    std::vector<std::string> topics_written() const;
    /// Returns a delivery if the traffic looks like a pipeline. In a pipeline, real consumers first
    /// read one topic, and no other. Real producers then write about as many records to another
    /// topic, which the real consumers do not read. Internal topics, such as _schemas and the
    /// topics of Kafka Streams, do not count.
    std::optional<DeliveryRule> apparent_pipeline() const;
    /// Returns a topic that the application both writes and reads, and in which it has not
    /// committed all records. It may have postponed work there, as in a retry topic. The
    /// input of the delivery does not count.
    std::optional<std::string> topic_with_postponed_work(const DeliveryRule& delivery) const;
    /// Returns a record with the identity of `input` that a real client has written after it got
    /// the input, to a topic that another program reads and that is not in the delivery.
    /// Requires: The input was fetched.
    std::optional<Item> forwarded_as(const Item& input, const DeliveryRule& delivery) const;
    /// Returns null if the item is no record.
    const ProducerSetup* producer_of(const Item& item) const;
    /// Returns a name such as "orders-0@41", or "shop/41" for a send that has no offset.
    std::string name_of(const Item& item) const;

    const AppSetup& setup;
    const AppHistory& history;
    const RunState& run;
    const state::Ledger& book;
    std::vector<Breach> breaches;  // See breaches_in().

private:
    std::vector<Item> records_of(const std::vector<std::string>& topics,
                                 const DeliveryRule& delivery) const;
    std::vector<Item> assumed_outputs(const DeliveryRule& delivery) const;
    std::vector<Item> lines_of(std::int32_t listing) const;
    Presence presence_of(const state::RecordLocation& location) const;

    std::vector<std::vector<const state::ReadSpan*>> spans_;  // By partition.
};

}  // namespace assize::checkers::app
