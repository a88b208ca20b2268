#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "scenarios/format/tables.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios::format {

/// The table of a fault::Disk.
struct DiskTable {
    Target target = {};
    std::string path = "*";
    sim::DiskOperation operation = sim::DiskOperation::kSync;
    std::string effect = "fails";
    std::optional<sim::DiskError> error = std::nullopt;
    std::optional<sim::Duration> by = std::nullopt;
    std::optional<std::string> onto = std::nullopt;
    std::optional<std::uint64_t> nth = std::nullopt;
    std::optional<sim::Chance> chance = std::nullopt;
};
struct DiskCodec {
    using type = fault::Disk;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& disk);
    static Table schema(Language language) { return schema_of_fields<DiskTable>(language); }
};

/// The keys of a [[topic]].
struct CreateTopicCodec {
    using type = fault::CreateTopic;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        auto topic = ExplicitCodec<TopicPlan>::read(context, value);
        if (!topic) return std::nullopt;
        return type{std::move(*topic)};
    }
    static Value write(const type& create) { return ExplicitCodec<TopicPlan>::write(create.topic); }
    static Table schema(Language language) { return ExplicitCodec<TopicPlan>::schema(language); }
};

template <>
const std::vector<Field<DiskTable>>& fields();
template <>
struct StructValidator<DiskTable> {
    static void validate(ParseContext& context, const Value& value, DiskTable& disk);
};

/// Returns a key of [[fault]] for each action, in the order of FaultAction.
std::vector<Field<FaultTable>> action_fields();

}  // namespace assize::scenarios::format
