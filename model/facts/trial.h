#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/enum_names.h"
#include "sim/fact.h"

namespace assize::model {

// Facts about a trial: calls of the applications that use the clients, their results, and changes
// to the cluster. Emitted by the code that runs the trial, not by the model. The facts about
// applications form the history of a run.
// Subjects: kind "send", name of the producer, interval of the send's number; and the records (kind
// "records", name "topic-partition") if an offset is known.

/// Result of a send for the application: written, not written, or unknown.
enum class SendOutcome : std::uint8_t { kOk, kFail, kInfo };
ENUM_NAMES(SendOutcome);

struct SendInvoked {
    static constexpr std::string_view kName = "send_invoked";
    static constexpr std::string_view kMeaning = "the application passed a record to a producer";
    std::int64_t send;
    std::string_view topic;
    std::optional<std::int32_t> partition;
    std::optional<std::string> key;
    std::string_view value;
    std::int8_t acks;
    std::optional<std::int64_t> repeats = std::nullopt;
    std::optional<std::int64_t> transaction = std::nullopt;
    /// True if the record has a null value, which `value` only names. Not in the trace.
    bool is_tombstone = false;
    static constexpr auto kCounting =
        std::tuple(std::pair("send", &SendInvoked::send), std::pair("value", &SendInvoked::value));
    static constexpr auto kListed = std::pair("key", &SendInvoked::key);
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("send", &SendInvoked::send, "number of the producer's send, from 0");
        field("topic", &SendInvoked::topic, "name of the topic");
        field("partition", &SendInvoked::partition,
              "requested partition; none if the partitioner chooses");
        field("key", &SendInvoked::key, "key of the record, if any");
        field("value", &SendInvoked::value, "value of the record, unique in the run");
        field("acks", &SendInvoked::acks, "acks setting: 0, 1, or -1 for all");
        field("repeats", &SendInvoked::repeats,
              "number of the failed send of the same record; none for a new record");
        field("transaction", &SendInvoked::transaction,
              "number of the producer's transaction; none if outside of transactions");
    }
};

struct SendEnded {
    static constexpr std::string_view kName = "send_ended";
    static constexpr std::string_view kMeaning = "a producer reported the result of a send";
    std::int64_t send;
    std::string_view value;
    SendOutcome outcome;
    std::string_view partition;
    std::optional<std::int64_t> offset;
    std::string_view error;
    static constexpr auto kCounting =
        std::tuple(std::pair("send", &SendEnded::send), std::pair("value", &SendEnded::value),
                   std::pair("offset", &SendEnded::offset));
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("send", &SendEnded::send, "number of the producer's send");
        field("value", &SendEnded::value, "value of the record");
        field("outcome", &SendEnded::outcome, "ok, fail, or info (unknown)");
        field("partition", &SendEnded::partition, "topic-partition; empty if none was chosen");
        field("offset", &SendEnded::offset, "offset of the record, if known");
        field("error", &SendEnded::error, "Kafka's name of the error; empty if ok");
    }
};

struct RecordDelivered {
    static constexpr std::string_view kName = "record_delivered";
    static constexpr std::string_view kMeaning = "a consumer returned a record to the application";
    std::string_view partition;
    std::int64_t offset;
    std::optional<std::string> key;
    std::string_view value;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &RecordDelivered::partition, "topic-partition");
        field("offset", &RecordDelivered::offset, "offset of the record");
        field("key", &RecordDelivered::key, "key of the record, if any");
        field("value", &RecordDelivered::value, "value of the record");
    }
};

struct RecordProcessed {
    static constexpr std::string_view kName = "record_processed";
    static constexpr std::string_view kMeaning =
        "the application of a consumer group processed a record, with its side effect";
    std::string_view group;
    std::string_view partition;
    std::int64_t offset;
    std::string_view value;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &RecordProcessed::group, "group id");
        field("partition", &RecordProcessed::partition, "topic-partition");
        field("offset", &RecordProcessed::offset, "offset of the record");
        field("value", &RecordProcessed::value, "value of the record");
    }
};

struct RecordTransformed {
    static constexpr std::string_view kName = "record_transformed";
    static constexpr std::string_view kMeaning =
        "the application of a pipeline produced an output record from an input record";
    std::string_view group;
    std::string_view partition;
    std::int64_t offset;
    std::string_view value;
    std::string_view output;
    std::int64_t send;
    std::optional<std::int64_t> transaction;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &RecordTransformed::group, "group id of the pipeline's consumers");
        field("partition", &RecordTransformed::partition, "topic-partition of the input");
        field("offset", &RecordTransformed::offset, "offset of the input");
        field("value", &RecordTransformed::value, "value of the input");
        field("output", &RecordTransformed::output,
              "value of the output record: <partition>@<offset>/<count>/<fold>");
        field("send", &RecordTransformed::send, "number of the producer's send with the output");
        field("transaction", &RecordTransformed::transaction,
              "number of the producer's transaction; none if outside of transactions");
    }
};

struct ReaderAssigned {
    static constexpr std::string_view kName = "reader_assigned";
    static constexpr std::string_view kMeaning =
        "the application assigned a partition to a consumer, or set its position";
    std::string_view partition;
    std::optional<std::int64_t> from;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &ReaderAssigned::partition, "topic-partition");
        field("from", &ReaderAssigned::from, "start offset; none: by auto.offset.reset");
    }
};

/// Sends, commits of offsets and the ends of transactions have their own facts.
struct CallFailed {
    static constexpr std::string_view kName = "call_failed";
    static constexpr std::string_view kMeaning = "a client returned an error to the application";
    std::string_view call;
    std::string_view error;
    std::string_view partition;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("call", &CallFailed::call, "poll, initTransactions or sendOffsetsToTransaction");
        field("error", &CallFailed::error, "Kafka's name of the error");
        field("partition", &CallFailed::partition, "topic-partition; empty if it is about none");
    }
};

struct FinalReadEnded {
    static constexpr std::string_view kName = "final_read_ended";
    static constexpr std::string_view kMeaning =
        "a new consumer read a partition completely, after all faults had ended";
    std::string_view partition;
    std::int64_t from;
    std::int64_t end;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &FinalReadEnded::partition, "topic-partition");
        field("from", &FinalReadEnded::from, "log start offset that the leader returned");
        field("end", &FinalReadEnded::end,
              "end offset that the leader returned: all records below it were read");
    }
};

/// Phases of a trial, in this order.
enum class Phase : std::uint8_t { kWarmUp, kFaults, kHealing, kFinalCheck };
ENUM_NAMES(Phase);

struct PhaseBegan {
    static constexpr std::string_view kName = "phase_began";
    static constexpr std::string_view kMeaning = "the trial entered its next phase";
    Phase phase;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("phase", &PhaseBegan::phase, "warm_up, faults, healing or final_check");
    }
};

/// The part of the system that a fault affects.
enum class FaultArea : std::uint8_t { kDeath, kPause, kNetwork, kDisk, kClock, kOperator, kDelay };
ENUM_NAMES(FaultArea);

/// The duration of a fault: it is over at once, or lasts until it is ended.
enum class Lasting : std::uint8_t { kAtOnce, kUntilEnd };
ENUM_NAMES(Lasting);

struct FaultBegan {
    static constexpr std::string_view kName = "fault_began";
    static constexpr std::string_view kMeaning = "a fault of the plan began";
    std::int64_t fault;
    std::string action;
    std::string targets;
    std::string what;
    FaultArea area;
    Lasting lasting;
    /// The processes of each side; a fault without sides has one, with its targets. Not in the
    /// trace, where `what` names them.
    std::vector<std::vector<std::string>> sides = {};
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("fault", &FaultBegan::fault, "number of the fault in the plan, from 0");
        field("action", &FaultBegan::action,
              "name of the action in the plan: crash, cut, pause ...");
        field("targets", &FaultBegan::targets,
              "names of the affected processes, separated by spaces");
        field("what", &FaultBegan::what, "description: partition {broker-1} | {broker-2 broker-3}");
        field("area", &FaultBegan::area, "death, pause, network, disk, clock, operator or delay");
        field("lasting", &FaultBegan::lasting, "until_end, or at_once for a fault without an end");
    }
};

struct FaultEnded {
    static constexpr std::string_view kName = "fault_ended";
    static constexpr std::string_view kMeaning = "a fault of the plan ended";
    std::int64_t fault;
    std::string action;
    std::string targets;
    FaultArea area;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("fault", &FaultEnded::fault, "number of the fault in the plan, from 0");
        field("action", &FaultEnded::action, "name of the action in the plan");
        field("targets", &FaultEnded::targets,
              "names of the affected processes, separated by spaces");
        field("area", &FaultEnded::area, "as in fault_began");
    }
};

struct OperatorAnswered {
    static constexpr std::string_view kName = "operator_answered";
    static constexpr std::string_view kMeaning = "an operation of the plan on the cluster returned";
    std::int64_t fault;
    std::string action;
    std::string_view error;
    std::string message;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("fault", &OperatorAnswered::fault, "number of the operation in the plan, from 0");
        field("action", &OperatorAnswered::action,
              "name of the action in the plan: reassign, elect_leader ...");
        field("error", &OperatorAnswered::error, "Kafka's name of the error; empty if successful");
        field("message", &OperatorAnswered::message, "error message of the cluster");
    }
};

struct HealingEnded {
    static constexpr std::string_view kName = "healing_ended";
    static constexpr std::string_view kMeaning =
        "the cluster recovered after the faults, or the time for it ran out";
    bool whole;
    std::string lacks;
    std::string brokers = {};
    std::string partitions = {};
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("whole", &HealingEnded::whole,
              "true if all expected nodes serve and all their replicas are in sync and have a "
              "leader");
        field("lacks", &HealingEnded::lacks,
              "parts of the cluster that did not recover, and the reason");
        field("brokers", &HealingEnded::brokers,
              "names of the brokers among them, separated by spaces");
        field("partitions", &HealingEnded::partitions,
              "names of the partitions among them, separated by spaces");
    }
};

struct SendsAwaited {
    static constexpr std::string_view kName = "sends_awaited";
    static constexpr std::string_view kMeaning = "all sends ended, or the time for them ran out";
    bool ended;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("ended", &SendsAwaited::ended, "true if all sends ended");
    }
};

struct ConsumersAwaited {
    static constexpr std::string_view kName = "consumers_awaited";
    static constexpr std::string_view kMeaning =
        "all consumers read to the end after the final read, or the time for it ran out";
    bool caught_up;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("caught_up", &ConsumersAwaited::caught_up, "true if all consumers read to the end");
    }
};

using TrialFacts =
    std::tuple<SendInvoked, SendEnded, RecordDelivered, RecordProcessed, RecordTransformed,
               ReaderAssigned, CallFailed, FinalReadEnded, PhaseBegan, FaultBegan, FaultEnded,
               OperatorAnswered, HealingEnded, SendsAwaited, ConsumersAwaited>;

}  // namespace assize::model
