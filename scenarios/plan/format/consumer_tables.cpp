// This file defines the keys of a [[consumer]] table.

#include <array>
#include <set>

#include "model/group/modern/topic_pattern.h"
#include "scenarios/plan/format/settings_codec.h"
#include "scenarios/plan/format/tables.h"

namespace assize::scenarios::format {

namespace {

constexpr std::array kCommitsWords{"before", "after", "async", "auto", "none"};

struct ExpressionCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::string* text = value.text();
        if (text && model::group::is_valid_expression(*text)) return *text;
        return context.expect(value, "a regular expression, such as \"orders.*\"");
    }
};

}  // namespace

Fields<ConsumerScenario> fields_of(TableOf<ConsumerScenario>) {
    using C = ConsumerScenario;
    return {
        field<&C::name, TextCodec>("name", "the name: consumer-1, consumer-2 ...",
                                   Presence::kRequired, In::kPlans),
        field<&C::count, NumberCodec<std::int32_t, 1, kMaxClients>>(
            "count", "the number of clients; default: 1", In::kScenarios),
        field<&C::group, GroupNameCodec>(
            "group", "Kafka's group.id; default: none, and each reads all partitions"),
        field<&C::topics, ListCodec<TopicCodec, 1>>(
            "topics",
            "the topics of which each reads all partitions, or to which its group subscribes"),
        field<&C::pattern, ExpressionCodec>(
            "pattern",
            "instead of 'topics', for members of a group: a regular expression of their names"),
        field<&C::commits, WordCodec<Commits, kCommitsWords>>(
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
}

namespace {

void validate_subscription(ParseContext& context, const Value& value) {
    const bool has_topics = value.has("topics");
    const bool has_pattern = value.has("pattern");
    if (has_topics && has_pattern) {
        context.reject(location_of(value, "pattern"),
                       "'topics' and 'pattern' contradict each other: a member subscribes to "
                       "names, or to all topics that match");
    }
    if (has_topics || has_pattern) return;
    context.reject(value.location,
                   value.has("group") ? "a member of a group needs 'topics' (an array of names) or "
                                        "'pattern' (a regular expression)"
                                      : "the key 'topics' is missing: each reads all partitions of "
                                        "these");
}

void validate_keys_of_members(ParseContext& context, const Value& value) {
    if (value.has("group")) return;
    for (const std::string_view key : {"pattern", "commit", "commit_leader_epoch", "processing",
                                       "concurrent", "joins", "leaves"}) {
        if (!value.has(key)) continue;
        context.reject(
            location_of(value, key),
            fmt::format("'{}' is only allowed for members of a group: the key 'group' is missing",
                        key));
    }
}

}  // namespace

void validate_table(ParseContext& context, const Value& value, ConsumerScenario& consumer) {
    validate_client_name(context, value, consumer.name, "consumer");
    const std::set<std::string> distinct(consumer.topics.begin(), consumer.topics.end());
    if (distinct.size() != consumer.topics.size()) {
        context.reject(location_of(value, "topics"), "a topic is listed twice");
    }
    validate_subscription(context, value);
    validate_keys_of_members(context, value);
    validate_joins_and_leaves(context, value, consumer.joins, consumer.leaves,
                              {.count = consumer.count, .noun = "consumer", .key = "count"});
}

}  // namespace assize::scenarios::format
