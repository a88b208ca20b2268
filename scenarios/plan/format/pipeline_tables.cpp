// This file defines the keys of a [[pipeline]] table.

#include <algorithm>
#include <array>
#include <set>
#include <string>

#include "scenarios/plan/format/settings_codec.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/format/toml_text.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

constexpr std::array kPipelineOffsetsWords{"in_transaction", "by_consumer"};

/// A pipeline must not have one of these names, because other processes use them.
constexpr std::array<std::string_view, 6> kTakenNames{"broker",   "controller", "producer",
                                                      "consumer", "reader",     "operator"};

struct PipelineNameCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::string* text = value.text();
        if (text && is_bare_key(*text) && !sim::contains(kTakenNames, *text)) return *text;
        return context.expect(
            value, "a name of letters, digits, '_' and '-' that no other kind of process has");
    }
};

}  // namespace

Fields<PipelinePlan> fields_of(TableOf<PipelinePlan>) {
    using P = PipelinePlan;
    return {
        field<&P::name, PipelineNameCodec>("name", "the name; the workers are NAME-1, NAME-2 ...",
                                           Presence::kRequired),
        field<&P::group, GroupNameCodec>("group", "Kafka's group.id; default: the name"),
        field<&P::from, ListCodec<TopicCodec, 1>>("from", "the input topics", Presence::kRequired),
        field<&P::to, TopicCodec>("to", "the output topic", Presence::kRequired),
        field<&P::workers, NumberCodec<std::int32_t, 1, kMaxClients>>(
            "workers", "the number of workers; default: 1"),
        field<&P::transactional_id, TransactionalIdCodec>(
            "transactional_id",
            "the transactional id, to which the number of each worker is appended; default: the "
            "name"),
        field<&P::records_per_transaction, NumberCodec<std::int32_t, 1, 1'000'000>>(
            "records_per_transaction",
            "the maximum number of inputs in a transaction; default: 100"),
        field<&P::abort_ratio, ChanceCodec>(
            "abort_ratio",
            "the share of transactions that the application aborts and repeats; default: 0%"),
        field<&P::dropped_keys, ChanceCodec>(
            "dropped_keys", "the share of keys whose records produce no output; default: 0%"),
        field<&P::offsets, WordCodec<PipelineOffsets, kPipelineOffsetsWords>>(
            "offsets",
            "the way to commit input offsets: \"in_transaction\" with the outputs, or "
            "\"by_consumer\" after the transaction; default: \"in_transaction\""),
        field<&P::group_metadata, FlagCodec>(
            "group_metadata",
            "a transaction says by which member of the group its offsets come (KIP-447); default: "
            "true"),
        field<&P::commit_leader_epoch, FlagCodec>("commit_leader_epoch",
                                                  "commits have the leader epochs of the inputs "
                                                  "(KIP-320) and of the outputs; default: true"),
        field<&P::processing, DurationCodec<0, 24 * kHour>>(
            "processing", "the processing time of each record; default: 0s"),
        field<&P::joins, TimesCodec>(
            "joins",
            "the start time of a worker, from the beginning of the faults phase; an array has one "
            "time for each of 'workers'; default: with the warm-up"),
        field<&P::leaves, TimesCodec>(
            "leaves",
            "the time when it leaves and closes its clients, in the same form; default: never"),
        field<&P::consumer_config, SettingsCodec<model::config::ConsumerConfig>>(
            "consumer_config", "Kafka's keys of its consumers"),
        field<&P::producer_config, SettingsCodec<model::config::ProducerConfig>>(
            "producer_config", "Kafka's keys of its producers"),
        field_onto<&P::host>("host", "the host that each worker runs on"),
        field<&P::user, UserCodec>("user", "its [[security.user]]; default: client"),
    };
}

namespace {

std::string validate_pipeline_name(const std::string& name, const Scenario& scenario) {
    const std::vector<std::string> topics = names_of_topics(scenario);
    if (sim::contains(topics, name)) {
        return fmt::format("'{0}' is a topic: the worker {0}-1 would have the name of a partition",
                           name);
    }
    const auto count = std::ranges::count(scenario.pipelines, name, &PipelinePlan::name);
    return count <= 1 ? "" : fmt::format("the pipeline '{}' is defined {} times", name, count);
}

// Rejects two groups that copy the same input topic to the same output topic. An output record is
// identified by its input record, so the two groups would write identical records.
std::string validate_outputs(const PipelinePlan& pipeline, const Scenario& scenario) {
    for (const PipelinePlan& other : scenario.pipelines) {
        if (other.to != pipeline.to || other.group == pipeline.group) continue;
        for (const std::string& topic : other.from) {
            if (!sim::contains(pipeline.from, topic)) continue;
            return fmt::format("the groups {} and {} both write records of {} to {}",
                               pipeline.group, other.group, topic, pipeline.to);
        }
    }
    return "";
}

// Rejects pipelines that form a cycle, because each output would become an input again forever.
std::string validate_cycle(const PipelinePlan& pipeline, const Scenario& scenario) {
    std::set<std::string> reached{pipeline.to};
    const auto is_reached = [&](const std::string& topic) { return reached.contains(topic); };
    for (std::size_t round = 0; round < scenario.pipelines.size(); ++round) {
        for (const PipelinePlan& each : scenario.pipelines) {
            if (std::ranges::any_of(each.from, is_reached)) reached.insert(each.to);
        }
    }
    const auto input = std::ranges::find_if(pipeline.from, is_reached);
    // A pipeline that writes directly to its own input has already been reported.
    if (input == pipeline.from.end() || *input == pipeline.to) return "";
    return fmt::format("the pipelines form a cycle: the records of {} return to {}", pipeline.to,
                       *input);
}

// Rejects a plain consumer in the pipeline's group, because that consumer would take input records
// without writing any output.
std::string validate_members(const PipelinePlan& pipeline, const Scenario& scenario) {
    if (std::ranges::count(scenario.consumers, pipeline.group, &ConsumerScenario::group) == 0) {
        return "";
    }
    return fmt::format("a [[consumer]] is in the group '{}' of this pipeline; it needs its own",
                       pipeline.group);
}

}  // namespace

void validate_table(ParseContext& context, const Value& value, PipelinePlan& pipeline) {
    if (pipeline.group.empty()) pipeline.group = pipeline.name;
    if (pipeline.transactional_id.empty()) pipeline.transactional_id = pipeline.name;
    if (sim::contains(pipeline.from, pipeline.to)) {
        context.reject(location_of(value, "to"), "a pipeline cannot write to its input topic");
    }
    if (pipeline.abort_ratio == sim::Chance::always()) {
        context.reject(location_of(value, "abort_ratio"),
                       "a pipeline that aborts all transactions makes no progress");
    }
    if (pipeline.offsets == PipelineOffsets::kByConsumer && !pipeline.group_metadata) {
        context.reject(location_of(value, "group_metadata"),
                       "'group_metadata' is only allowed with offsets = \"in_transaction\"");
    }
    validate_idempotence(context, value, "producer_config", pipeline.producer_config);
    validate_joins_and_leaves(context, value, pipeline.joins, pipeline.leaves,
                              {.count = pipeline.workers, .noun = "worker", .key = "workers"});
    context.validate_later(location_of(value, "name"), validate_pipeline_name, pipeline.name);
    context.validate_later(location_of(value, "to"), [pipeline](const Scenario& scenario) {
        const std::string wrong = validate_outputs(pipeline, scenario);
        return wrong.empty() ? validate_cycle(pipeline, scenario) : wrong;
    });
    context.validate_later(value.location, validate_members, pipeline);
}

}  // namespace assize::scenarios::format
