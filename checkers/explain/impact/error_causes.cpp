#include "checkers/explain/impact/error_causes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/field.h"

namespace assize::checkers {

namespace {

/// An error, and the configuration in which it occurred.
struct ErrorCase {
    const ClientError& error;
    Circumstance circumstance;
    const RunConfig& setup;

    /// Returns the setting of a placeholder; for "members" one for each value in the group.
    std::vector<KeySetting> settings(std::string_view owner, const std::string& key) const {
        if (owner == "brokers") return {{"brokers", key, value(KeyOwner::kBrokers, "", key)}};
        if (owner == "topic")
            return {{"topic " + error.topic, key, value(KeyOwner::kTopic, error.topic, key)}};
        const KeyOwner kind = owner == "producer" ? KeyOwner::kProducer : KeyOwner::kConsumer;
        std::vector<KeySetting> all{{error.client, key, value(kind, error.client, key)}};
        if (owner != "members") return all;
        for (const std::string& other : other_members()) {
            KeySetting setting{other, key, value(kind, other, key)};
            if (std::ranges::count(all, setting.value, &KeySetting::value) == 0)
                all.push_back(std::move(setting));
        }
        return all;
    }
    std::string value(KeyOwner owner, std::string_view name, std::string_view key) const {
        return setup.value_of(owner, name, key);
    }
    std::vector<std::string> other_members() const {
        const ConsumerSetup* own = setup.consumer(error.client);
        std::vector<std::string> names;
        for (const ConsumerSetup& each : setup.consumers) {
            if (own && own->membership && &each != own && each.membership &&
                each.membership->group == own->membership->group)
                names.push_back(each.name);
        }
        return names;
    }
};

template <Circumstance kWanted>
bool was(const ErrorCase& one) {
    return one.circumstance == kWanted;
}

bool exceeds_buffer(const ErrorCase& one) {
    const ProducerSetup* producer = one.setup.producer(one.error.client);
    const std::string bytes = one.value(KeyOwner::kProducer, one.error.client, "buffer.memory");
    return was<Circumstance::kNeverSent>(one) && producer && !bytes.empty() &&
           std::atoll(bytes.c_str()) < producer->max_request_size;
}

bool is_of_real_producer(const ErrorCase& one) {
    const ProducerSetup* producer = one.setup.producer(one.error.client);
    return producer && producer->is_real;
}

bool never_retries(const ErrorCase& one) {
    return one.value(KeyOwner::kProducer, one.error.client, "retries") == "0";
}

bool is_for_compacted_topic(const ErrorCase& one) {
    const TopicSetup* topic = one.setup.topic(one.error.topic);
    return topic && topic->compacts;
}

bool has_consumer_protocol(const ErrorCase& one) {
    return one.value(KeyOwner::kConsumer, one.error.client, "group.protocol") == "consumer";
}

bool shares_instance_id(const ErrorCase& one) {
    const auto id_of = [&](const std::string& name) {
        return one.value(KeyOwner::kConsumer, name, "group.instance.id");
    };
    return std::ranges::count(one.other_members(), id_of(one.error.client), id_of) > 0;
}

/// A cause of errors. The first row that applies counts.
struct ErrorRow {
    enum Kind : bool { kFault, kRefusal };

    std::string_view call;    // Empty: any.
    std::string_view errors;  // Separated by spaces.
    Kind kind;
    /// "{topic segment.bytes}" stands for a key of the producer, the consumer, all members of its
    /// group, the topic or the brokers, with its value.
    std::string_view cause;
    bool (*applies)(const ErrorCase&) = nullptr;
};

constexpr std::string_view kRetriable =
    "NOT_LEADER_OR_FOLLOWER LEADER_NOT_AVAILABLE NETWORK_EXCEPTION KAFKA_STORAGE_ERROR "
    "CORRUPT_MESSAGE";
constexpr std::string_view kEvicted =
    "UNKNOWN_MEMBER_ID ILLEGAL_GENERATION STALE_MEMBER_EPOCH FENCED_MEMBER_EPOCH";

constexpr auto kErrorTable = std::to_array<ErrorRow>({
    // --- Sends.
    {"send", "MESSAGE_TOO_LARGE", ErrorRow::kRefusal, "the records exceed {producer buffer.memory}",
     exceeds_buffer},
    {"send", "MESSAGE_TOO_LARGE", ErrorRow::kRefusal,
     "the records exceed {producer max.request.size}", was<Circumstance::kNeverSent>},
    {"send", "MESSAGE_TOO_LARGE", ErrorRow::kRefusal,
     "the records exceed {topic max.message.bytes}"},
    {"send", "RECORD_LIST_TOO_LARGE", ErrorRow::kRefusal, "a batch exceeds {topic segment.bytes}"},
    {"send", "INVALID_RECORD", ErrorRow::kRefusal, "{topic cleanup.policy} needs keys",
     is_for_compacted_topic},
    {"send", "INVALID_TIMESTAMP", ErrorRow::kRefusal,
     "with {topic message.timestamp.type}, the timestamps of the records differ from the leader's "
     "clock by more than {topic message.timestamp.after.max.ms} or {topic "
     "message.timestamp.before.max.ms}"},
    {"send",
     "INVALID_RECORD INVALID_REQUIRED_ACKS INVALID_TOPIC_EXCEPTION UNSUPPORTED_VERSION "
     "UNSUPPORTED_FOR_MESSAGE_FORMAT",
     ErrorRow::kRefusal, ""},
    // Requests do not show the settings of a real producer.
    {"send", "NOT_ENOUGH_REPLICAS NOT_ENOUGH_REPLICAS_AFTER_APPEND", ErrorRow::kFault,
     "fewer replicas were in sync than {topic min.insync.replicas}, and the client ended or gave "
     "up",
     is_of_real_producer},
    {"send",
     "NOT_LEADER_OR_FOLLOWER LEADER_NOT_AVAILABLE NETWORK_EXCEPTION KAFKA_STORAGE_ERROR "
     "CORRUPT_MESSAGE REQUEST_TIMED_OUT",
     ErrorRow::kFault, "the client ended or gave up before a retry succeeded", is_of_real_producer},
    {"send", "NOT_ENOUGH_REPLICAS NOT_ENOUGH_REPLICAS_AFTER_APPEND", ErrorRow::kFault,
     "fewer replicas were in sync than {topic min.insync.replicas}, and {producer retries} allowed "
     "no further attempt"},
    {"send", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "fewer replicas were in sync than {topic min.insync.replicas}, and {producer "
     "delivery.timeout.ms} passed",
     was<Circumstance::kBelowMinIsr>},
    {"send", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "the partition had no leader when {producer delivery.timeout.ms} passed",
     was<Circumstance::kNoLeader>},
    {"send", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "the producer could not connect to the leader's advertised address within {producer "
     "delivery.timeout.ms}",
     was<Circumstance::kUnreachable>},
    {"send", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "the leader was waiting for an in-sync replica when {producer delivery.timeout.ms} passed",
     was<Circumstance::kStalledIsr>},
    {"send", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "send() waited for {producer max.block.ms}, for metadata or for room in {producer "
     "buffer.memory}",
     was<Circumstance::kBlocked>},
    {"send", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "the records could not be sent within {producer max.block.ms} or {producer "
     "delivery.timeout.ms}",
     was<Circumstance::kNeverSent>},
    {"send", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "no leader acknowledged the records within {producer delivery.timeout.ms}, with {producer "
     "retries}"},
    {"send", kRetriable, ErrorRow::kFault, "{producer retries} allows no retry", never_retries},
    {"send", kRetriable, ErrorRow::kFault,
     "{producer retries} or {producer delivery.timeout.ms} allowed no retry"},
    {"", "OUT_OF_ORDER_SEQUENCE_NUMBER UNKNOWN_PRODUCER_ID", ErrorRow::kFault,
     "the leader did not know the producer's previous batch, which was lost or older than {brokers "
     "producer.id.expiration.ms}"},

    // --- Transactions.
    {"send", "TRANSACTION_ABORTABLE", ErrorRow::kFault,
     "the application aborted the transaction before these records were sent",
     was<Circumstance::kAborted>},
    {"", "INVALID_TRANSACTION_TIMEOUT", ErrorRow::kRefusal,
     "{producer transaction.timeout.ms} is above {brokers transaction.max.timeout.ms}"},
    {"", "PRODUCER_FENCED INVALID_PRODUCER_EPOCH", ErrorRow::kFault,
     "a newer producer had started with the same {producer transactional.id}",
     was<Circumstance::kReplaced>},
    {"", "PRODUCER_FENCED INVALID_PRODUCER_EPOCH", ErrorRow::kFault,
     "a transaction took longer than {producer transaction.timeout.ms}, or a newer producer has "
     "{producer transactional.id}"},
    {"", "INVALID_PRODUCER_ID_MAPPING", ErrorRow::kFault,
     "the coordinator had lost the transactional id, or dropped it after {brokers "
     "transactional.id.expiration.ms}"},

    // --- Joining a group.
    {"", "INVALID_SESSION_TIMEOUT", ErrorRow::kRefusal,
     "{consumer session.timeout.ms} is not between {brokers group.min.session.timeout.ms} and "
     "{brokers group.max.session.timeout.ms}"},
    {"", "GROUP_MAX_SIZE_REACHED", ErrorRow::kRefusal,
     "the group is full ({brokers group.consumer.max.size})", has_consumer_protocol},
    {"", "GROUP_MAX_SIZE_REACHED", ErrorRow::kRefusal,
     "the group is full ({brokers group.max.size})"},
    {"", "INCONSISTENT_GROUP_PROTOCOL", ErrorRow::kRefusal,
     "the members have no assignor in common: {members partition.assignment.strategy}"},
    {"", "UNSUPPORTED_ASSIGNOR", ErrorRow::kRefusal,
     "{consumer group.remote.assignor} is not in {brokers group.consumer.assignors}"},
    {"", "INVALID_REGULAR_EXPRESSION", ErrorRow::kRefusal,
     "with {consumer group.protocol} the pattern must be valid RE2"},
    {"", "FENCED_INSTANCE_ID UNRELEASED_INSTANCE_ID", ErrorRow::kRefusal,
     "another member has {consumer group.instance.id}, too", shares_instance_id},
    {"", "FENCED_INSTANCE_ID", ErrorRow::kFault,
     "a later request has joined with {consumer group.instance.id}"},
    {"", "UNRELEASED_INSTANCE_ID", ErrorRow::kFault,
     "the previous member keeps {consumer group.instance.id} for {brokers "
     "group.consumer.session.timeout.ms}"},

    // --- Reading and committing.
    {"poll", "OFFSET_OUT_OF_RANGE", ErrorRow::kRefusal,
     "the consumer has no valid offset, and {consumer auto.offset.reset} allows no reset"},
    {"poll", "CORRUPT_MESSAGE", ErrorRow::kFault, "{consumer check.crcs} found a damaged batch"},
    {"", kEvicted, ErrorRow::kFault,
     "the consumer had left its group after the processing of one poll() ({consumer "
     "max.poll.records}) took longer than {consumer max.poll.interval.ms}",
     was<Circumstance::kPolledTooLate>},
    {"", kEvicted, ErrorRow::kFault,
     "the group had continued without this member after a rebalance or {brokers "
     "group.consumer.session.timeout.ms}",
     has_consumer_protocol},
    {"", kEvicted, ErrorRow::kFault,
     "the group had continued without this member after a rebalance or {consumer "
     "session.timeout.ms}"},
    {"commit", "REBALANCE_IN_PROGRESS", ErrorRow::kFault, "the group was in a rebalance"},
    {"commit", "OFFSET_METADATA_TOO_LARGE", ErrorRow::kRefusal,
     "the metadata of an offset exceeds {brokers offset.metadata.max.bytes}"},
    {"commit", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "no coordinator stored the offsets within {consumer default.api.timeout.ms}"},
    {"poll", "REQUEST_TIMED_OUT", ErrorRow::kFault, ""},
    {"", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "the call did not end within {producer max.block.ms}, or a send within {producer "
     "delivery.timeout.ms}"},
});

std::string setting_in_words(const KeySetting& setting, bool names_owner) {
    const std::string text = setting.key + (setting.value.empty() ? "" : "=") + setting.value;
    return names_owner ? text + " of " + setting.where : text;
}

}  // namespace

void add_cause(ClientError& error, Circumstance circumstance, const RunConfig& setup) {
    if (circumstance == Circumstance::kInvented) {
        error.cause = "a fault injected this error";
        return;
    }
    const ErrorCase one{error, circumstance, setup};
    const auto row = std::ranges::find_if(kErrorTable, [&](const ErrorRow& each) {
        return (each.call.empty() || each.call == error.call) &&
               names_in(each.errors).contains(error.error) && (!each.applies || each.applies(one));
    });
    if (row == kErrorTable.end()) return;
    error.is_refusal = row->kind == ErrorRow::kRefusal;
    std::string_view rest = row->cause;
    for (std::size_t open = 0; (open = rest.find('{')) != std::string_view::npos;) {
        const std::size_t space = rest.find(' ', open), close = rest.find('}', open);
        const std::string_view owner = rest.substr(open + 1, space - open - 1);
        std::vector<std::string> words;
        for (KeySetting& setting :
             one.settings(owner, std::string(rest.substr(space + 1, close - space - 1)))) {
            const bool is_named =
                std::ranges::count(error.settings, setting.where, &KeySetting::where);
            words.push_back(
                setting_in_words(setting, owner == "members" || (owner == "topic" && !is_named)));
            error.settings.push_back(std::move(setting));
        }
        error.cause += fmt::format("{}{}", rest.substr(0, open), fmt::join(words, ", "));
        rest.remove_prefix(close + 1);
    }
    error.cause += rest;
}

}  // namespace assize::checkers
