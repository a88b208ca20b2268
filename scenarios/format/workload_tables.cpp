#include <algorithm>
#include <set>

#include "model/cluster.h"
#include "model/metadata/topic_name.h"
#include "scenarios/format/member_codecs.h"
#include "scenarios/format/settings_codec.h"
#include "scenarios/format/tables.h"
#include "scenarios/format/template_codecs.h"
#include "scenarios/format/units.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

using model::config::ProducerConfig;
using model::config::TopicConfig;

constexpr std::int32_t kReplicasMost = 100;
constexpr std::int32_t kValueBytesMost = 1 << 20;

using PartitionNumber = NumberCodec<std::int32_t, 0, kPartitionsMost - 1>;
using ValueBytes = NumberCodec<std::int32_t, 0, kValueBytesMost>;
// Intervals are whole nanoseconds, so a higher rate would be more than 1 % off.
using SendRate = NumberCodec<std::int64_t, 1, 10'000'000>;
using SendInterval = DurationCodec<100>;
using SendTime = DurationCodec<0, 2 * kLongestTime>;  // The warm-up and the faults phase.
using SendCount = NumberCodec<std::int64_t, 1, 1'000'000'000'000'000>;
using KeyCount = NumberCodec<std::int32_t, 0, 1'000'000'000>;

// --- Topics.

std::string validate_assignment(const TopicPlan& topic) {
    if (topic.assignment.size() != static_cast<std::size_t>(topic.partitions)) {
        return fmt::format("'assignment' has {} partitions, but there are {}",
                           topic.assignment.size(), topic.partitions);
    }
    for (const std::vector<std::int32_t>& replicas : topic.assignment) {
        if (replicas.size() != static_cast<std::size_t>(topic.replication_factor)) {
            return fmt::format(
                "'assignment' has {} replicas of a partition, and the replication "
                "factor is {}",
                replicas.size(), topic.replication_factor);
        }
        if (std::set(replicas.begin(), replicas.end()).size() != replicas.size()) {
            return fmt::format("a partition is assigned to a broker twice: [{}]",
                               fmt::join(replicas, ", "));
        }
    }
    return "";
}

std::string validate_factor(const TopicPlan& topic, const Scenario& scenario) {
    const std::size_t brokers = names_of_brokers(scenario).size();
    if (static_cast<std::size_t>(topic.replication_factor) <= brokers) return "";
    return fmt::format("a replication factor of {} needs as many brokers, but there are {}",
                       topic.replication_factor, brokers);
}

// Takes a key of the cluster for one that the table of a topic lacks. Returns true if it did.
template <class Number>
bool inherit(const ParseContext& context, const Value& topic, std::string_view key,
             const std::string& of_cluster, Number& into) {
    const auto given = context.cluster_config.find(of_cluster);
    if (given == context.cluster_config.end() || topic.table()->find(key)) return false;
    // The cluster reports an invalid value.
    const auto valid = model::config::canonical_settings(model::config::Scope::kBroker, {*given},
                                                         model::config::UnknownKeys::kIgnored);
    if (valid) {
        into =
            static_cast<Number>(std::clamp(std::stoi(valid->at(of_cluster)), 1, kPartitionsMost));
    }
    return true;
}

std::string validate_uniqueness(const std::string& name, const Scenario& scenario) {
    // The count is 0 if an operator creates the topic.
    const auto count = std::ranges::count(scenario.topics, name, &TopicPlan::name);
    return count <= 1 ? "" : fmt::format("the topic '{}' is defined {} times", name, count);
}

// --- Sends.

// An array [at_us, "topic", partition or -1, "key" or "", value bytes].
struct SendCodec {
    using type = SendPlan;
    static constexpr std::string_view kShape =
        "[microseconds, \"topic\", partition or -1, \"key\" or \"\", bytes]";
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& send);
    static Table schema(Language) { return schema_of_type("array"); }
};

std::optional<sim::Duration> read_send_time(ParseContext& context, const Value& value) {
    constexpr std::int64_t kMicrosecondsMost = 2 * kLongestTime / 1000;
    if (value.text()) return SendTime::read(context, value);
    const auto at = read_number(context, value, 0, kMicrosecondsMost);
    if (!at) return std::nullopt;
    return sim::Duration::microseconds(*at);
}

void validate_send(ParseContext& context, const Value& value, const SendPlan& send) {
    const model::TopicPartition partition{send.topic, send.partition.value_or(0)};
    context.validate_once(
        to_string(partition), value.location, [partition](const Scenario& scenario) {
            std::string wrong = validate_topic(partition.topic, scenario);
            return wrong.empty() ? validate_partition(to_string(partition), scenario) : wrong;
        });
}

std::optional<SendPlan> SendCodec::read(ParseContext& context, const Value& value) {
    const Array* parts = value.array();
    if (!parts || parts->size() != 5) {
        context.expect(value, kShape);
        return std::nullopt;
    }
    const auto at = read_send_time(context, (*parts)[0]);
    auto topic = TextCodec::read(context, (*parts)[1]);
    const auto partition =
        NumberCodec<std::int32_t, -1, kPartitionsMost - 1>::read(context, (*parts)[2]);
    auto key = TextCodec::read(context, (*parts)[3]);
    const auto bytes =
        NumberCodec<std::int32_t, kTombstone, kValueBytesMost>::read(context, (*parts)[4]);
    if (!at || !topic || !partition || !key || !bytes) return std::nullopt;
    SendPlan send{.at = *at, .topic = std::move(*topic), .value_bytes = *bytes};
    if (*partition >= 0) send.partition = *partition;
    if (!key->empty()) send.key = std::move(*key);
    validate_send(context, value, send);
    return send;
}

Value SendCodec::write(const SendPlan& send) {
    const std::int64_t nanoseconds = send.at.nanoseconds();
    Array parts;
    parts.push_back(nanoseconds % 1000 == 0 ? Value::of(nanoseconds / 1000)
                                            : write_duration(send.at));
    parts.push_back(Value::of(send.topic));
    parts.push_back(Value::of(std::int64_t{send.partition.value_or(-1)}));
    parts.push_back(Value::of(send.key.value_or("")));
    parts.push_back(Value::of(std::int64_t{send.value_bytes}));
    return Value::of(std::move(parts));
}

// --- Clients.

/// An offset from the clock of the producer's host ("-2h"), or milliseconds since 1970.
struct TimestampCodec {
    using type = RecordTimestamp;
    using Distance = DurationCodec<-24 * 3650 * kHour, 24 * 3650 * kHour>;
    using Milliseconds = NumberCodec<std::int64_t, 0, 9'000'000'000'000>;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        if (const std::int64_t* number = value.number()) {
            if (!Milliseconds::read(context, value)) return std::nullopt;
            return type{type::Origin::kUnixEpoch, sim::Duration::milliseconds(*number)};
        }
        if (!value.text()) {
            context.expect(value,
                           "a distance from the producer's clock such as \"-2h\", or a number of "
                           "milliseconds since 1970");
            return std::nullopt;
        }
        const auto distance = Distance::read(context, value);
        if (!distance) return std::nullopt;
        return type{type::Origin::kWallClock, *distance};
    }
    static Value write(const type& timestamp) {
        if (timestamp.origin == type::Origin::kWallClock) return write_duration(timestamp.distance);
        return Value::of(timestamp.distance / sim::Duration::milliseconds(1));
    }
    static Table schema(Language language) {
        return either(Distance::schema(language), Milliseconds::schema(language));
    }
};

/// One timestamp, or an array of them.
struct TimestampsCodec {
    using type = std::vector<RecordTimestamp>;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        if (value.array()) return ListCodec<TimestampCodec, 1>::read(context, value);
        const auto one = TimestampCodec::read(context, value);
        if (!one) return std::nullopt;
        return type{*one};
    }
    static Value write(const type& all) {
        return all.size() == 1 ? TimestampCodec::write(all[0])
                               : ListCodec<TimestampCodec>::write(all);
    }
    static Table schema(Language language) {
        return either(TimestampCodec::schema(language),
                      ListCodec<TimestampCodec, 1>::schema(language));
    }
};

void validate_pace(ParseContext& context, const Value& value, const ProducerScenario& producer) {
    const auto has = [&](std::string_view key) { return value.table()->find(key) != nullptr; };
    const int paces = int{has("rate")} + int{has("every")} + int{has("sends")};
    if (paces == 0) {
        context.refuse(value.location,
                       "a producer needs 'rate' (records a second), 'every' (the gap between "
                       "two) or 'sends' (a list)");
    }
    if (paces > 1) {
        context.refuse(value.location,
                       "'rate', 'every' and 'sends' contradict each other: a producer "
                       "has one of them");
    }
    if (has("sends")) {
        if (producer.count > 1) {
            context.refuse(location_of(value, "count"),
                           "'sends' is for one producer: 'count' is not allowed");
        }
    } else if (!has("topic")) {
        context.refuse(value.location, "the key 'topic' is missing: the topic to send to");
    }
}

}  // namespace

void validate_client_name(ParseContext& context, const Value& value,
                          const std::optional<std::string>& name, std::string_view kind) {
    if (!context.is_plan()) return;
    const bool good = name && name->starts_with(kind) && name->size() > kind.size() + 1 &&
                      (*name)[kind.size()] == '-' &&
                      std::all_of(name->begin() + static_cast<std::ptrdiff_t>(kind.size()) + 1,
                                  name->end(), [](char c) { return c >= '0' && c <= '9'; });
    if (!good) {
        context.refuse(location_of(value, "name"),
                       fmt::format("expected a name such as {}-1", kind));
    }
    context.validate_later(
        location_of(value, "name"), [name](const Scenario& scenario) -> std::string {
            const auto is_it = [&](const auto& client) { return client.name == name; };
            const auto count = std::ranges::count_if(scenario.producers, is_it) +
                               std::ranges::count_if(scenario.consumers, is_it);
            return count == 1 ? "" : fmt::format("the name '{}' is used {} times", *name, count);
        });
}

template <>
const std::vector<Field<TopicPlan>>& fields() {
    using T = TopicPlan;
    static const std::vector<Field<T>> kFields{
        field<&T::name, TextCodec>("name", "the name, such as orders", Presence::kRequired),
        field<&T::partitions, PartitionCount>(
            "partitions",
            "the number of partitions; default: that of 'assignment', or num.partitions of the "
            "cluster, or 1"),
        field<&T::replication_factor, NumberCodec<std::int16_t, 1, kReplicasMost>>(
            "replication_factor",
            "the number of replicas; default: that of 'assignment', or default.replication.factor "
            "of the cluster, or 3"),
        field<&T::assignment, ListCodec<ListCodec<BrokerCodec, 1>>>(
            "assignment",
            "the brokers of each partition, the preferred leader first: [[1, 2, 3], [2, 3, 1]]"),
        field<&T::config, SettingsCodec<TopicConfig>>("config", "Kafka's keys of topics"),
    };
    return kFields;
}

void StructValidator<TopicPlan>::validate(ParseContext& context, const Value& value,
                                          TopicPlan& topic) {
    bool has_own_factor = true;
    if (topic.assignment.empty()) {
        inherit(context, value, "partitions", "num.partitions", topic.partitions);
        has_own_factor = !inherit(context, value, "replication_factor",
                                  "default.replication.factor", topic.replication_factor);
    } else {
        const Table& table = *value.table();
        if (!table.find("partitions")) {
            topic.partitions = static_cast<std::int32_t>(
                std::min<std::size_t>(topic.assignment.size(), kPartitionsMost));
        }
        if (!table.find("replication_factor")) {
            topic.replication_factor = static_cast<std::int16_t>(
                std::min<std::size_t>(topic.assignment.front().size(), kReplicasMost));
        }
        if (std::string wrong = validate_assignment(topic); !wrong.empty()) {
            context.refuse(location_of(value, "assignment"), std::move(wrong));
        }
    }
    if (!topic.name.empty() && (!model::metadata::is_valid_topic_name(topic.name) ||
                                model::metadata::is_internal_topic(topic.name))) {
        context.refuse(location_of(value, "name"),
                       fmt::format("'{}' is not a valid topic name: expected 1 to 249 letters, "
                                   "digits, '.', '_' and '-', and no internal topic of Kafka",
                                   topic.name));
    }
    if (has_own_factor) {
        context.validate_later(
            location_of(value, "replication_factor"),
            [topic](const Scenario& all) { return validate_factor(topic, all); });
    }
    context.validate_later(location_of(value, "name"), [name = topic.name](const Scenario& all) {
        return validate_uniqueness(name, all);
    });
}

template <>
const std::vector<Field<SendRule>>& fields() {
    using R = SendRule;
    static const std::vector<Field<R>> kFields{
        field<&R::topic, TopicCodec>("topic", "the topic to send to", Presence::kRequired),
        field<&R::partition, PartitionNumber>("partition", "default: chosen by the partitioner"),
        field<&R::rate, SendRate>("rate", "the average number of records per second"),
        field<&R::every, SendInterval>("every", "instead of 'rate': the interval between records"),
        field<&R::from, SendTime>("from", "the start, since the warm-up began; default: 0s"),
        field<&R::until, SendTime>("until", "the end, since the warm-up began",
                                   Presence::kRequired),
        field<&R::records, SendCount>("records", "the maximum number of records"),
        field<&R::keys, KeyCount>("keys", "the number of different keys; default: 0"),
        field<&R::value_bytes, ValueBytes>("value_bytes", "the size of a value; default: 100"),
        field<&R::tombstones, ChanceCodec>("tombstones", "the share of null values; default: 0%"),
        field<&R::seed, SeedCodec>("seed", "the seed of times and keys", Presence::kRequired),
    };
    return kFields;
}

template <>
const std::vector<Field<ResendPlan>>& fields() {
    using R = ResendPlan;
    static const std::vector<Field<R>> kFields{
        field<&R::after, DurationCodec<0, 24 * kHour>>("after", "the pause before it; default: 1s"),
        field<&R::times, NumberCodec<std::int32_t, 1, 1000>>(
            "times", "the maximum number of repetitions for each record; default: 3"),
    };
    return kFields;
}

template <>
const std::vector<Field<ClientHost>>& fields() {
    using H = ClientHost;
    static const std::vector<Field<H>> kFields{
        field_onto<&H::clock>("clock", "its clocks"),
        field<&H::bandwidth, HostBandwidth>("bandwidth",
                                            "the bandwidth of the network interface, in each "
                                            "direction; default: no limit except that of links"),
        field<&H::rack, TextCodec>("rack", "its rack; default: client.rack of a consumer, or none"),
    };
    return kFields;
}

template <>
const std::vector<Field<ProducerScenario>>& fields() {
    using P = ProducerScenario;
    static const std::vector<Field<P>> kFields{
        field<&P::name, TextCodec>("name", "the name: producer-1, producer-2 ...",
                                   Presence::kRequired, In::kPlans),
        field<&P::count, NumberCodec<std::int32_t, 1, kClientsMost>>(
            "count", "the number of clients; default: 1", Presence::kOptional, In::kScenarios),
        field<&P::topic, TopicCodec>("topic", "the topic to send to", Presence::kOptional,
                                     In::kScenarios),
        field<&P::rate, SendRate>(
            "rate",
            "the average number of records per second, for each producer; intervals are random "
            "(exponential)",
            Presence::kOptional, In::kScenarios),
        field<&P::every, SendInterval>("every", "instead of 'rate': the interval between records",
                                       Presence::kOptional, In::kScenarios),
        field<&P::records, SendCount>(
            "records",
            "the maximum number of records, for each producer; default: no limit until the faults "
            "phase ends",
            Presence::kOptional, In::kScenarios),
        field<&P::keys, KeyCount>("keys", "the number of different keys; default: 0, no keys",
                                  Presence::kOptional, In::kScenarios),
        field<&P::value_bytes, ValueBytes>("value_bytes", "the size of a value; default: 100",
                                           Presence::kOptional, In::kScenarios),
        field<&P::tombstones, ChanceCodec>("tombstones",
                                           "the share of records with a null value; default: 0%",
                                           Presence::kOptional, In::kScenarios),
        field<&P::key, TemplateCodec>("key", "instead of 'keys': a template of the key"),
        field<&P::value, TemplateCodec>("value", "a template: text with {n}, {producer} or {line}"),
        field<&P::headers, HeadersCodec>("headers", "a template for each header, by its name"),
        field<&P::lines, FileLinesCodec>("file", "a text file with a {line} for each record",
                                         Presence::kOptional, In::kScenarios),
        field<&P::lines, ListCodec<TextCodec, 1>>("lines", "instead of 'file': its lines"),
        field<&P::partition, PartitionNumber>(
            "partition", "the partition to send to; default: chosen by the partitioner",
            Presence::kOptional, In::kScenarios),
        field<&P::config, SettingsCodec<ProducerConfig>>("config", "Kafka's keys of producers"),
        field_onto<&P::host>("host", "the host that it runs on"),
        field<&P::user, UserCodec>("user", "its [[security.user]]; default: client"),
        field<&P::starts, DurationCodec<0>>("starts",
                                            "the start time of its process, from the beginning of "
                                            "the faults phase; default: with the warm-up"),
        field<&P::transactional_id, TransactionalIdCodec>(
            "transactional_id",
            "it writes in transactions; with a 'count', each has its number appended; default: "
            "none"),
        field<&P::records_per_transaction, NumberCodec<std::int32_t, 1, 1'000'000>>(
            "records_per_transaction", "the number of records in a transaction; default: 10"),
        field<&P::abort_ratio, ChanceCodec>(
            "abort_ratio", "the share of transactions that the application aborts; default: 0%"),
        field<&P::timestamps, TimestampsCodec>(
            "timestamps",
            "of its records: a distance from its clock such as \"-2h\", or milliseconds since "
            "1970; several are taken in turn; default: its clock"),
        field<&P::sends, ListCodec<SendCodec>>(
            "sends",
            "each record since the warm-up began: [microseconds, \"topic\", partition or -1, "
            "\"key\" or \"\", bytes of its value or -1 for null]"),
        field<&P::rule, StructCodec<SendRule>>(
            "rule", "instead of 'sends': the records are drawn while the plan runs",
            Presence::kOptional, In::kPlans),
        field<&P::resend, ExplicitCodec<ResendPlan>>(
            "resend",
            "the application sends a record again when its send has failed: {} or { after = "
            "\"1s\", times = 3 }; default: it gives the record up"),
    };
    return kFields;
}

namespace {

template <class Sends>
void validate_chosen_partition(ParseContext& context, SourceLocation location, const Sends& sends) {
    if (!sends.partition || sends.topic.empty()) return;
    const model::TopicPartition partition{sends.topic, *sends.partition};
    context.validate_later(location, [partition](const Scenario& scenario) {
        // An unknown topic is reported separately.
        if (!find_topic(scenario, partition.topic)) return std::string();
        return validate_partition(to_string(partition), scenario);
    });
}

void validate_transactions(ParseContext& context, const Value& value,
                           const ProducerScenario& producer) {
    if (producer.transactional_id) {
        validate_idempotence(context, value, "config", producer.config);
        if (producer.resend) {
            context.refuse(location_of(value, "resend"),
                           "'resend' is for producers without transactions: one that fails is "
                           "aborted as a whole");
        }
        return;
    }
    for (const std::string_view key : {"records_per_transaction", "abort_ratio"}) {
        if (!value.table()->find(key)) continue;
        context.refuse(location_of(value, key),
                       fmt::format("'{}' is for transactions: the key 'transactional_id' is "
                                   "missing",
                                   key));
    }
}

}  // namespace

void StructValidator<ProducerScenario>::validate(ParseContext& context, const Value& value,
                                                 ProducerScenario& producer) {
    validate_client_name(context, value, producer.name, "producer");
    validate_transactions(context, value, producer);
    validate_templates(context, value, producer);
    if (producer.starts) validate_time(context, location_of(value, "starts"), *producer.starts);
    if (!context.is_plan()) validate_pace(context, value, producer);
    if (!std::ranges::is_sorted(producer.sends, {}, &SendPlan::at)) {
        context.refuse(location_of(value, "sends"), "'sends' must be in the order of time");
    }
    validate_chosen_partition(context, location_of(value, "partition"), producer);
    if (!producer.rule) return;
    const SourceLocation location = location_of(value, "rule");
    validate_chosen_partition(context, location, *producer.rule);
    if (!producer.sends.empty()) context.refuse(location, "expected 'rule' or 'sends', not both");
    if (producer.rule->rate.has_value() == producer.rule->every.has_value()) {
        context.refuse(location, "a rule needs either 'rate' or 'every'");
    }
}

void validate_topic_configs(ParseContext& context, const Value& file, const Scenario& scenario) {
    if (context.has_discounted_errors()) return;
    const model::ClusterConfig cluster = cluster_of(scenario.cluster);
    const auto node = std::ranges::find_if(cluster.nodes, &model::NodeConfig::is_broker);
    if (node == cluster.nodes.end()) return;  // A plan can list controllers only.
    const auto broker = model::config_of(cluster, *node);
    if (!broker) return;
    const Entry* topics = file.table()->find("topic");
    for (std::size_t i = 0; i < scenario.topics.size(); ++i) {
        const auto config = model::config::parse_onto(model::config::topic_defaults(*broker),
                                                      scenario.topics[i].config);
        if (config) continue;
        context.refuse(location_of((*topics->value.array())[i], "config"), config.error().message);
    }
}

}  // namespace assize::scenarios::format
