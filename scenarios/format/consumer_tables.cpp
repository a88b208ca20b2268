// Table of [[consumer]].

#include <algorithm>
#include <array>
#include <set>

#include "model/group/modern/topic_pattern.h"
#include "scenarios/format/member_codecs.h"
#include "scenarios/format/settings_codec.h"
#include "scenarios/format/tables.h"

namespace assize::scenarios::format {

namespace {

struct CommitsWords {
    using type = Commits;
    static auto all() {
        return std::array{std::pair{std::string_view("before"), type::kBefore},
                          std::pair{std::string_view("after"), type::kAfter},
                          std::pair{std::string_view("async"), type::kAsync},
                          std::pair{std::string_view("auto"), type::kAuto},
                          std::pair{std::string_view("none"), type::kNone}};
    }
};

struct ExpressionCodec {
    using type = std::string;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::string* text = value.text();
        if (text && model::group::is_valid_expression(*text)) return *text;
        context.expect(value, "a regular expression, such as \"orders.*\"");
        return std::nullopt;
    }
    static Value write(const type& expression) { return Value::of(expression); }
    static Table schema(Language) { return schema_of_type("string"); }
};

}  // namespace

template <>
const std::vector<Field<ConsumerScenario>>& fields() {
    using C = ConsumerScenario;
    static const std::vector<Field<C>> kFields{
        field<&C::name, TextCodec>("name", "the name: consumer-1, consumer-2 ...",
                                   Presence::kRequired, In::kPlans),
        field<&C::count, NumberCodec<std::int32_t, 1, kClientsMost>>(
            "count", "the number of clients; default: 1", Presence::kOptional, In::kScenarios),
        field<&C::group, GroupNameCodec>(
            "group", "Kafka's group.id; default: none, and each reads all partitions"),
        field<&C::topics, ListCodec<TopicCodec, 1>>(
            "topics",
            "the topics of which each reads all partitions, or to which its group subscribes"),
        field<&C::pattern, ExpressionCodec>(
            "pattern",
            "instead of 'topics', for members of a group: a regular expression of their names"),
        field<&C::commits, WordCodec<CommitsWords>>(
            "commit",
            "when the application commits offsets: \"before\" it processes the records of a poll, "
            "\"after\" that, \"async\" (after that, without waiting), \"auto\" "
            "(enable.auto.commit) or \"none\"; default: \"auto\""),
        field<&C::commit_leader_epoch, FlagCodec>(
            "commit_leader_epoch",
            "the application commits each offset with the leader epoch of its record (KIP-320); "
            "default: true"),
        field<&C::processing, DurationCodec<0, 24 * kHour>>(
            "processing", "the processing time of each record; default: 0s"),
        field<&C::concurrent, FlagCodec>(
            "concurrent",
            "a worker processes the records while the application polls on; default: false"),
        field<&C::joins, TimesCodec>(
            "joins",
            "the start time, from the beginning of the faults phase; an array has one time for "
            "each of 'count'; default: with the warm-up"),
        field<&C::leaves, TimesCodec>(
            "leaves",
            "the time when it leaves and closes its consumer, in the same form; default: never"),
        field<&C::config, SettingsCodec<model::config::ConsumerConfig>>(
            "config", "Kafka's keys of consumers"),
        field_onto<&C::host>("host", "the host that it runs on"),
        field<&C::user, UserCodec>("user", "its [[security.user]]; default: client"),
    };
    return kFields;
}

namespace {

bool has_key(const Value& table, std::string_view key) {
    return table.table()->find(key) != nullptr;
}

void validate_subscription(ParseContext& context, const Value& value) {
    const bool has_topics = has_key(value, "topics");
    const bool has_pattern = has_key(value, "pattern");
    if (has_topics && has_pattern) {
        context.refuse(location_of(value, "pattern"),
                       "'topics' and 'pattern' contradict each other: a member subscribes to "
                       "names, or to all topics that match");
    }
    if (has_topics || has_pattern) return;
    context.refuse(value.location,
                   has_key(value, "group")
                       ? "a member of a group needs 'topics' (an array of names) or "
                         "'pattern' (a regular expression)"
                       : "the key 'topics' is missing: each reads all partitions of "
                         "these");
}

void validate_keys_of_members(ParseContext& context, const Value& value) {
    if (has_key(value, "group")) return;
    for (const std::string_view key : {"pattern", "commit", "commit_leader_epoch", "processing",
                                       "concurrent", "joins", "leaves"}) {
        if (!has_key(value, key)) continue;
        context.refuse(
            location_of(value, key),
            fmt::format("'{}' is only allowed for members of a group: the key 'group' is missing",
                        key));
    }
}

}  // namespace

void StructValidator<ConsumerScenario>::validate(ParseContext& context, const Value& value,
                                                 ConsumerScenario& consumer) {
    validate_client_name(context, value, consumer.name, "consumer");
    const std::set<std::string> distinct(consumer.topics.begin(), consumer.topics.end());
    if (distinct.size() != consumer.topics.size()) {
        context.refuse(location_of(value, "topics"), "a topic is listed twice");
    }
    validate_subscription(context, value);
    validate_keys_of_members(context, value);
    validate_joins_and_leaves(context, value, consumer.joins, consumer.leaves,
                              {.count = consumer.count, .noun = "consumer", .key = "count"});
}

}  // namespace assize::scenarios::format
