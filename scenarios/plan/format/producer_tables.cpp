#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "model/security/scram.h"
#include "scenarios/plan/format/codecs.h"
#include "scenarios/plan/format/settings_codec.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/topology.h"
#include "sim/native/os/input_file.h"
#include "sim/unicode.h"

namespace assize::scenarios::format {

namespace {

using model::config::ProducerConfig;

constexpr std::int32_t kMaxValueBytes = 16 << 20;

using PartitionNumber = NumberCodec<std::int32_t, 0, kMaxPartitions - 1>;
using ValueBytes = NumberCodec<std::int32_t, 0, kMaxValueBytes>;
// Records per second. The rate has a maximum because the interval between two sends is rounded to
// whole nanoseconds. At a higher rate, the rounding error would exceed 1%.
using SendRate = NumberCodec<std::int64_t, 1, 10'000'000>;
using SendInterval = DurationCodec<100>;
/// The time of a send. Its maximum is twice kLongestTime, because a producer sends during two
/// phases (warm-up and faults), and each phase can be that long.
using SendTime = DurationCodec<0, 2 * kLongestTime>;
using SendCount = NumberCodec<std::int64_t, 1, 1'000'000'000'000'000>;
using KeyCount = NumberCodec<std::int32_t, 0, 1'000'000'000>;

// --- Sends.

// One send, written as the array [at_us, "topic", partition or -1, "key" or "", value bytes].
struct SendCodec {
    using type = SendPlan;
    static constexpr std::string_view kShape =
        "[microseconds, \"topic\", partition or -1, \"key\" or \"\", bytes]";
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& send);
    static Table schema(Language) { return schema_of_type("array"); }
};

std::optional<sim::Duration> read_send_time(ParseContext& context, const Value& value) {
    constexpr std::int64_t kMaxMicroseconds = 2 * kLongestTime / 1000;
    if (value.text()) return SendTime::read(context, value);
    const auto at = read_number(context, value, 0, kMaxMicroseconds);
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
    if (!parts || parts->size() != 5) return context.expect(value, kShape);
    const auto at = read_send_time(context, (*parts)[0]);
    auto topic = TextCodec::read(context, (*parts)[1]);
    const auto partition =
        NumberCodec<std::int32_t, -1, kMaxPartitions - 1>::read(context, (*parts)[2]);
    auto key = TextCodec::read(context, (*parts)[3]);
    const auto bytes =
        NumberCodec<std::int32_t, kTombstone, kMaxValueBytes>::read(context, (*parts)[4]);
    if (!at || !topic || !partition || !key || !bytes) return std::nullopt;
    SendPlan send{.at = *at, .topic = std::move(*topic), .value_bytes = *bytes};
    if (*partition >= 0) send.partition = *partition;
    if (!key->empty()) send.key = std::move(*key);
    validate_send(context, value, send);
    return send;
}

Value SendCodec::write(const SendPlan& send) {
    const std::int64_t nanoseconds = send.at.nanoseconds();
    const Value at =
        nanoseconds % 1000 == 0 ? Value::of(nanoseconds / 1000) : write_duration(send.at);
    return Value::of(
        Array{at, Value::of(send.topic), Value::of(std::int64_t{send.partition.value_or(-1)}),
              Value::of(send.key.value_or("")), Value::of(std::int64_t{send.value_bytes})});
}

// --- The keys that become a RecordTemplate.

/// Reads a file with one line for each record. The function `parse` converts a line that is not
/// empty, or says what it expected.
template <class Record>
sim::Result<std::vector<Record>, std::string> records_in_file(
    const std::string& path, sim::Result<Record, std::string> (*parse)(const std::string&)) {
    constexpr std::size_t kMaxFileBytes = 16 << 20;
    constexpr std::ptrdiff_t kMaxLines = 1'000'000;  // The plan has a copy of each.
    if (auto file = os::open_input(path); !file) return sim::Failure(std::move(file.error()));
    if (std::error_code ignored; !std::filesystem::is_regular_file(path, ignored))
        return sim::Failure(path + ": expected a regular file");
    const auto text = TRY(os::read_text_file(path, kMaxFileBytes));
    if (std::ranges::count(text, '\n') > kMaxLines)
        return sim::Failure(path + ": it has more than 1,000,000 lines");
    std::istringstream stream(text);
    std::vector<Record> records;
    int number = 1;
    for (std::string line; std::getline(stream, line); ++number) {
        if (line.empty()) continue;
        auto record = parse(line);
        if (!record) return sim::Failure(fmt::format("{}:{}: {}", path, number, record.error()));
        records.push_back(std::move(*record));
    }
    if (records.empty()) return sim::Failure(path + " is empty; expected a line for each record");
    return records;
}

sim::Result<std::string, std::string> parse_text_line(const std::string& line) {
    if (line.size() <= kMaxStringBytes && sim::is_utf8(line)) return line;
    return sim::Failure(
        std::string("expected a line of at most 16 KiB in UTF-8; binary records need the key "
                    "'binary_file', which takes JSON Lines with base64"));
}

std::string send_header_is_taken() {
    return fmt::format("expected another name: Assize adds the header {}", kSendHeader);
}

sim::Result<std::string, std::string> bytes_in_json(const nlohmann::json& json,
                                                    std::string_view what) {
    if (json.is_string()) {
        if (auto bytes = model::security::from_base64(json.get<std::string>())) return *bytes;
    }
    return sim::Failure(fmt::format(R"(expected {} in base64 with padding, such as "yAA=")", what));
}

sim::Result<BinaryRecord, std::string> parse_binary_line(const std::string& line) {
    if (line.size() > kMaxStringBytes) {
        return sim::Failure(std::string("expected a line of at most 16 KiB"));
    }
    const auto json = nlohmann::json::parse(line, nullptr, false);
    if (!json.is_object()) {
        return sim::Failure(
            std::string(R"(expected a JSON object such as {"key": "BASE64", "value": "BASE64", )"
                        R"("headers": {"NAME": "BASE64"}})"));
    }
    BinaryRecord record;
    for (const auto& field : json.items()) {
        const std::string& name = field.key();
        if (name != "key" && name != "value" && name != "headers") {
            return sim::Failure(unknown_word("field", name, {"key", "value", "headers"}));
        }
        if (field.value().is_null()) continue;
        if (name == "key") record.key = TRY(bytes_in_json(field.value(), "the key"));
        if (name == "value") record.value = TRY(bytes_in_json(field.value(), "the value"));
        if (name != "headers") continue;
        if (!field.value().is_object()) {
            return sim::Failure(std::string(R"(expected headers such as {"NAME": "BASE64"})"));
        }
        for (const auto& header : field.value().items()) {
            if (header.key() == kSendHeader) return sim::Failure(send_header_is_taken());
            record.headers[header.key()] =
                TRY(bytes_in_json(header.value(), fmt::format("the header '{}'", header.key())));
        }
    }
    return record;
}

/// Any bytes, written in base64.
struct Base64Codec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value) {
        auto bytes = value.text() ? model::security::from_base64(*value.text()) : std::nullopt;
        if (!bytes) return context.expect(value, R"(base64 with padding, such as "yAA=")");
        return bytes;
    }
    static Value write(const type& bytes) { return Value::of(model::security::to_base64(bytes)); }
};

/// A template string. Unknown placeholders are rejected.
struct TemplateCodec : TextCodec {
    static std::optional<std::string> read(ParseContext& context, const Value& value) {
        auto text = TextCodec::read(context, value);
        if (!text) return std::nullopt;
        for (const std::string_view each : placeholders_in(*text)) {
            if (sim::contains(kPlaceholders, each)) continue;
            const std::vector<std::string> known(kPlaceholders.begin(), kPlaceholders.end());
            context.reject(value.location, unknown_word("placeholder", each, known));
        }
        return text;
    }
};

void validate_header_name(ParseContext& context, const Entry& header) {
    if (header.key == kSendHeader) context.reject(header.location, send_header_is_taken());
}

/// Reads the path of a file, relative to the scenario, and returns what `parse` makes of its lines.
/// A plan stores the results instead of the path, so each of them must be valid for `Codec`.
template <class Codec, auto parse>
struct RecordFileCodec : ListCodec<Codec> {
    using type = typename ListCodec<Codec>::type;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const auto name = TextCodec::read(context, value);
        if (!name) return std::nullopt;
        // A path given with --set is relative to the working directory, like any path on a command
        // line.
        const std::filesystem::path scenario = value.location.option > 0 ? "" : context.path();
        auto lines = records_in_file((scenario.parent_path() / *name).string(), parse);
        if (lines) return std::move(*lines);
        context.reject(value.location, std::move(lines.error()));
        return std::nullopt;
    }
    static Table schema(Language language) { return TextCodec::schema(language); }
};

/// Rejects template keys that conflict with each other. If the producer has `file` or `lines`, this
/// function also sets the defaults that these keys imply.
void validate_templates(ParseContext& context, const Value& value, ProducerScenario& producer) {
    const bool has_lines = value.has("file") || value.has("lines");
    for (const auto& [one, other] : {std::pair("key", "keys"),
                                     {"value", "value_bytes"},
                                     {"file", "lines"},
                                     {"file", "value_bytes"},
                                     {"lines", "value_bytes"}}) {
        if (!value.has(one) || !value.has(other)) continue;
        context.reject(location_of(value, other),
                       fmt::format("expected '{}' or '{}', not both", one, other));
    }
    if (has_lines && !producer.value) producer.value = "{line}";
    if (!producer.lines.empty() && !producer.records) producer.records = std::ssize(producer.lines);

    std::string_view with_line;
    const auto note = [&](std::string_view key, const std::optional<std::string>& text) {
        if (text && text->find("{line}") != text->npos) with_line = key;
    };
    note("key", producer.key);
    note("value", producer.value);
    for (const auto& header : producer.headers) note("headers", header.second);
    if (!with_line.empty() && !has_lines) {
        context.reject(location_of(value, with_line), "{line} needs the key 'file' or 'lines'");
    }
    if (with_line.empty() && has_lines) {
        context.reject(location_of(value, "value"),
                       "the lines are not used: expected {line} in 'key', 'value' or 'headers'");
    }
}

/// Rejects the keys that binary records would override, and sets the default of `records`.
void validate_binary_records(ParseContext& context, const Value& value,
                             ProducerScenario& producer) {
    const std::string_view one = value.has("binary_file") ? "binary_file" : "binary_records";
    if (!value.has(one)) return;
    for (const std::string_view other :
         {"binary_records", "file", "lines", "key", "keys", "value", "value_bytes", "headers"}) {
        if (other == one || !value.has(other)) continue;
        context.reject(location_of(value, other),
                       fmt::format("expected '{}' or '{}', not both", one, other));
    }
    if (!producer.binary_records.empty() && !producer.records) {
        producer.records = std::ssize(producer.binary_records);
    }
}

// --- Clients.

/// A record timestamp. It is either an offset from the clock of the producer's host, such as "-2h",
/// or a number of milliseconds since 1970.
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
            return context.expect(
                value,
                "a distance from the producer's clock such as \"-2h\", or a number of "
                "milliseconds since 1970");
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

void validate_pace(ParseContext& context, const Value& value, const ProducerScenario& producer) {
    const int paces = int{value.has("rate")} + int{value.has("every")} + int{value.has("sends")};
    if (paces == 0) {
        context.reject(value.location,
                       "a producer needs 'rate' (records a second), 'every' (the gap between "
                       "two) or 'sends' (a list)");
    }
    if (paces > 1) {
        context.reject(value.location,
                       "'rate', 'every' and 'sends' contradict each other: a producer "
                       "has one of them");
    }
    if (value.has("sends")) {
        if (producer.count > 1) {
            context.reject(location_of(value, "count"),
                           "'sends' is for one producer: 'count' is not allowed");
        }
    } else if (!value.has("topic")) {
        context.reject(value.location, "the key 'topic' is missing: the topic to send to");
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
        context.reject(location_of(value, "name"),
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

Fields<SendRule> fields_of(TableOf<SendRule>) {
    using R = SendRule;
    return {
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
}

Fields<ResendPlan> fields_of(TableOf<ResendPlan>) {
    using R = ResendPlan;
    return {
        field<&R::after, DurationCodec<0, 24 * kHour>>("after", "the pause before it; default: 1s"),
        field<&R::times, NumberCodec<std::int32_t, 1, 1000>>(
            "times", "the maximum number of repetitions for each record; default: 3"),
    };
}

Fields<ClientHost> fields_of(TableOf<ClientHost>) {
    using H = ClientHost;
    return {
        field_onto<&H::clock>("clock", "its clocks"),
        field<&H::bandwidth, HostBandwidth>("bandwidth",
                                            "the bandwidth of the network interface, in each "
                                            "direction; default: no limit except that of links"),
        field<&H::rack, TextCodec>("rack", "its rack; default: client.rack of a consumer, or none"),
        field<&H::dns_ttl, DurationCodec<0>>(
            "dns_ttl", "how long it caches an address (networkaddress.cache.ttl); default: 30s"),
        field<&H::listener, KnownNameCodec<validate_listener>>(
            "listener", "the name of the brokers' listener to which it connects"),
        field<&H::bootstrap, ListCodec<BrokerCodec, 1>>(
            "bootstrap", "the ids of the brokers in its bootstrap.servers; default: all"),
    };
}

Fields<BinaryRecord> fields_of(TableOf<BinaryRecord>) {
    using R = BinaryRecord;
    return {
        field<&R::key, Base64Codec>("key", "the key in base64; default: no key"),
        field<&R::value, Base64Codec>("value", "the value in base64; default: a tombstone"),
        field<&R::headers, MapCodec<Base64Codec, validate_header_name>>(
            "headers", "the value of each header in base64, by its name"),
    };
}

namespace {

/// Returns the keys of a producer that become its RecordTemplate.
Fields<ProducerScenario> fields_of_record_content() {
    using P = ProducerScenario;
    using Binary = StructCodec<BinaryRecord>;
    return {
        field<&P::key, TemplateCodec>("key", "instead of 'keys': a template of the key"),
        field<&P::value, TemplateCodec>("value", "a template: text with {n}, {producer} or {line}"),
        field<&P::headers, MapCodec<TemplateCodec, validate_header_name>>(
            "headers", "a template for each header, by its name"),
        field<&P::lines, RecordFileCodec<TextCodec, parse_text_line>>(
            "file", "a text file with a {line} for each record", In::kScenarios),
        field<&P::lines, ListCodec<TextCodec, 1>>("lines", "instead of 'file': its lines"),
        field<&P::binary_records, RecordFileCodec<Binary, parse_binary_line>>(
            "binary_file", "a JSON Lines file with each record's key, value and headers in base64",
            In::kScenarios),
        field<&P::binary_records, ListCodec<Binary, 1>>("binary_records",
                                                        "instead of 'binary_file': its records"),
    };
}

}  // namespace

Fields<ProducerScenario> fields_of(TableOf<ProducerScenario>) {
    using P = ProducerScenario;
    Fields<P> keys{
        field<&P::name, TextCodec>("name", "the name: producer-1, producer-2 ...",
                                   Presence::kRequired, In::kPlans),
        field<&P::count, NumberCodec<std::int32_t, 1, kMaxClients>>(
            "count", "the number of clients; default: 1", In::kScenarios),
        field<&P::topic, TopicCodec>("topic", "the topic to send to", In::kScenarios),
        field<&P::rate, SendRate>(
            "rate",
            "the average number of records per second, for each producer; intervals are random "
            "(exponential)",
            In::kScenarios),
        field<&P::every, SendInterval>("every", "instead of 'rate': the interval between records",
                                       In::kScenarios),
        field<&P::records, SendCount>(
            "records",
            "the maximum number of records, for each producer; default: no limit until the faults "
            "phase ends",
            In::kScenarios),
        field<&P::keys, KeyCount>("keys", "the number of different keys; default: 0, no keys",
                                  In::kScenarios),
        field<&P::value_bytes, ValueBytes>("value_bytes", "the size of a value; default: 100",
                                           In::kScenarios),
        field<&P::tombstones, ChanceCodec>(
            "tombstones", "the share of records with a null value; default: 0%", In::kScenarios),
        field<&P::partition, PartitionNumber>(
            "partition", "the partition to send to; default: chosen by the partitioner",
            In::kScenarios),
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
        field<&P::flush_before_abort, FlagCodec>(
            "flush_before_abort", "it waits for its sends before such an abort; default: false"),
        field<&P::restart_when_fenced, FlagCodec>(
            "restart_when_fenced", "it creates a new producer after it is fenced; default: false"),
        field<&P::timestamps, OneOrListCodec<TimestampCodec>>(
            "timestamps",
            "of its records: a distance from its clock such as \"-2h\", or milliseconds since "
            "1970; several are taken in turn; default: its clock"),
        field<&P::sends, ListCodec<SendCodec>>(
            "sends",
            "each record since the warm-up began: [microseconds, \"topic\", partition or -1, "
            "\"key\" or \"\", bytes of its value or -1 for null]"),
        field<&P::rule, StructCodec<SendRule>>(
            "rule", "instead of 'sends': the records are drawn while the plan runs", In::kPlans),
        field<&P::resend, ExplicitCodec<ResendPlan>>(
            "resend",
            "the application sends a record again when its send has failed: {} or { after = "
            "\"1s\", times = 3 }; default: it gives the record up"),
    };
    const Fields<P> content = fields_of_record_content();
    keys.insert(std::ranges::find(keys, "partition", &Field<P>::name), content.begin(),
                content.end());
    return keys;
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
            context.reject(location_of(value, "resend"),
                           "'resend' is for producers without transactions: one that fails is "
                           "aborted as a whole");
        }
        return;
    }
    for (const std::string_view key :
         {"records_per_transaction", "abort_ratio", "flush_before_abort", "restart_when_fenced"}) {
        if (!value.has(key)) continue;
        context.reject(location_of(value, key),
                       fmt::format("'{}' is for transactions: the key 'transactional_id' is "
                                   "missing",
                                   key));
    }
}

}  // namespace

void validate_table(ParseContext& context, const Value& value, ProducerScenario& producer) {
    validate_client_name(context, value, producer.name, "producer");
    validate_transactions(context, value, producer);
    validate_binary_records(context, value, producer);
    validate_templates(context, value, producer);
    if (producer.starts) validate_time(context, location_of(value, "starts"), *producer.starts);
    if (!context.is_plan()) validate_pace(context, value, producer);
    if (!std::ranges::is_sorted(producer.sends, {}, &SendPlan::at)) {
        context.reject(location_of(value, "sends"), "'sends' must be in the order of time");
    }
    validate_chosen_partition(context, location_of(value, "partition"), producer);
    if (!producer.rule) return;
    const SourceLocation location = location_of(value, "rule");
    validate_chosen_partition(context, location, *producer.rule);
    if (!producer.sends.empty()) context.reject(location, "expected 'rule' or 'sends', not both");
    if (producer.rule->rate.has_value() == producer.rule->every.has_value()) {
        context.reject(location, "a rule needs either 'rate' or 'every'");
    }
}

}  // namespace assize::scenarios::format
