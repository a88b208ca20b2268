// This file defines the TOML table of each fault action. The keys of a table come from the action's
// declaration in scenarios/plan/faults/.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>

#include "scenarios/plan/format/settings_codec.h"
#include "scenarios/plan/format/tables.h"

namespace assize::scenarios::format {

namespace {

using fault::api_names;

struct ApiCodec : NameCodec<api_names> {
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::string* text = value.text();
        if (text && sim::contains(api_names(), *text)) return *text;
        return context.expect(value, "one of Kafka's requests, such as \"Produce\"",
                              text ? did_you_mean(*text, api_names()) : "");
    }
};

/// A transactional id that a client of the scenario uses.
using UsedTransactionalIdCodec = KnownNameCodec<validate_transactional_id, TransactionalIdCodec>;

/// Selects the TOML converter (codec) for each type of key that a fault action can have. The
/// converter is the return type of the matching overload of `of`.
struct KeyCodecs {
    static TargetListCodec of(fault::as::Target) { return {}; }
    static TargetsCodec of(fault::as::Targets) { return {}; }
    static ListCodec<TargetsCodec, 2> of(fault::as::TargetGroups) { return {}; }
    static BrokerCodec of(fault::as::Broker) { return {}; }
    static ListCodec<BrokerCodec, 1> of(fault::as::Brokers) { return {}; }
    static TopicCodec of(fault::as::TopicName) { return {}; }
    static PartitionCodec of(fault::as::PartitionName) { return {}; }
    static GroupCodec of(fault::as::Group) { return {}; }
    static UsedTransactionalIdCodec of(fault::as::TransactionalId) { return {}; }
    static FlagCodec of(fault::as::Flag) { return {}; }
    static ApiCodec of(fault::as::Api) { return {}; }
    static TextCodec of(fault::as::Text) { return {}; }
    static ChanceCodec of(fault::as::Chance) { return {}; }
    static UserCodec of(fault::as::User) { return {}; }
    static ScramUserCodec of(fault::as::ScramUser) { return {}; }
    static PartitionCountCodec of(fault::as::PartitionCount) { return {}; }
    template <class Integer, std::int64_t... limits>
    static NumberCodec<Integer, limits...> of(fault::as::Number<Integer, limits...>) {
        return {};
    }
    template <std::int64_t... limits>
    static DurationCodec<limits...> of(fault::as::Duration<limits...>) {
        return {};
    }
    template <class Enum, const auto& words>
    static WordCodec<Enum, words> of(fault::as::Word<Enum, words>) {
        return {};
    }
    template <class Config>
    static SettingsCodec<Config> of(fault::as::Settings<Config>) {
        return {};
    }
    template <class Row>
    static ListCodec<StructCodec<Row>, 1> of(fault::as::Tables<Row>) {
        return {};
    }
};

}  // namespace

template <class A>
    requires std::is_same_v<decltype(A::kKind), const FaultKind> || std::is_same_v<A, fault::Move>
Fields<A> fields_of(TableOf<A>) {
    Fields<A> made;
    A::keys([&]<auto member, class Type>(fault::Key<member, Type> key) {
        made.push_back(field<member, decltype(KeyCodecs::of(Type()))>(
            key.name, key.documentation,
            key.is_required ? Presence::kRequired : Presence::kOptional));
    });
    return made;
}

template <class A>
    requires std::is_same_v<decltype(std::declval<A>().errors()), fault::KeyErrors>
void validate_table(ParseContext& context, const Value& value, A& action) {
    for (const fault::KeyError& error : action.errors()) {
        context.reject(location_of(value, error.key), error.message);
    }
}

// --- Disk faults.

namespace {

using sim::DiskError;
using sim::DiskOperation;
namespace effects = sim::disk_fault;

/// The keys that describe a fault::Disk in a file.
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

WordList effect_names() {
    WordList names;
    for (const sim::DiskFaultEffect& each : std::initializer_list<sim::DiskFaultEffect>{
             effects::Fails{}, effects::LosesPages{}, effects::Lies{},
             effects::Slow{sim::Duration::zero()}, effects::Stuck{}, effects::RotsBit{},
             effects::Misdirects{}}) {
        names.emplace_back(sim::name_of(each));
    }
    return names;
}

sim::DiskFaultEffect effect_of(const DiskTable& disk) {
    if (disk.effect == "loses_pages") return effects::LosesPages{};
    if (disk.effect == "lies") return effects::Lies{};
    if (disk.effect == "slow") return effects::Slow{disk.by.value_or(sim::Duration::zero())};
    if (disk.effect == "stuck") return effects::Stuck{};
    if (disk.effect == "rots_bit") return effects::RotsBit{};
    if (disk.effect == "misdirects") return effects::Misdirects{disk.onto.value_or("")};
    return effects::Fails{disk.error.value_or(DiskError::kIo)};
}

}  // namespace

Fields<DiskTable> fields_of(TableOf<DiskTable>) {
    using D = DiskTable;
    return {
        field<&D::target, TargetListCodec>("target", "the node with that disk",
                                           Presence::kRequired),
        field<&D::operation, EnumNameCodec<DiskOperation::kSyncDirectory>>(
            "operation", "the affected operation", Presence::kRequired),
        field<&D::path, TextCodec>(
            "path", "the affected files; * matches any text, also slashes; default: *"),
        field<&D::effect, NameCodec<effect_names>>("effect", "the effect; default: \"fails\""),
        field<&D::error, EnumNameCodec<DiskError::kDead>>("error",
                                                          "the returned error; default: \"io\""),
        field<&D::by, DurationCodec<1'000>>("by", "the additional time of a slow operation"),
        field<&D::onto, TextCodec>(
            "onto", "for misdirects: the files written instead; default: the same file"),
        field<&D::nth, NumberCodec<std::uint64_t, 1, 1'000'000'000>>(
            "nth", "only the nth operation since the fault began, from 1; default: all"),
        field<&D::chance, ChanceCodec>("chance",
                                       "the chance that an operation is affected; default: 100%"),
    };
}

void validate_table(ParseContext& context, const Value& value, DiskTable& disk) {
    const auto only_for = [&](bool given, std::string_view key, std::string_view effect) {
        if (!given || disk.effect == effect) return;
        context.reject(location_of(value, key),
                       fmt::format("'{}' is only allowed with effect = \"{}\"", key, effect));
    };
    only_for(disk.error.has_value(), "error", "fails");
    only_for(disk.by.has_value(), "by", "slow");
    only_for(disk.onto.has_value(), "onto", "misdirects");
    if (disk.effect == "slow" && !disk.by) {
        context.reject(value.location, "the key 'by' is missing: the additional time");
    }
    if (disk.nth && disk.chance) {
        context.reject(location_of(value, "chance"), "'nth' and 'chance' contradict each other");
    }
    if (!suits(effect_of(disk), disk.operation)) {
        context.reject(location_of(value, "effect"),
                       fmt::format("the effect '{}' is not possible for the operation '{}'",
                                   disk.effect, to_string(disk.operation)));
    }
}

// --- The actions of a [[fault]].

namespace {

template <class A>
struct ActionCodec : ShortCodec<A> {};
template <>
struct ActionCodec<fault::Reassign> : StructCodec<fault::Reassign> {};
template <>
struct ActionCodec<fault::Disk> : StructCodec<DiskTable> {
    static std::optional<fault::Disk> read(ParseContext& context, const Value& value) {
        const auto disk = StructCodec::read(context, value);
        sim::FaultTiming when = sim::FaultTiming::always();
        if (disk->nth) when = sim::FaultTiming::nth(*disk->nth);
        if (disk->chance) when = sim::FaultTiming::by(*disk->chance);
        return fault::Disk{.target = disk->target,
                           .fault = {.path = disk->path,
                                     .operation = disk->operation,
                                     .when = when,
                                     .effect = effect_of(*disk)}};
    }

    static Value write(const fault::Disk& from) {
        const sim::DiskFault& fault = from.fault;
        DiskTable disk{.target = from.target,
                       .path = fault.path,
                       .operation = fault.operation,
                       .effect = std::string(sim::name_of(fault.effect))};
        if (const auto* fails = std::get_if<effects::Fails>(&fault.effect))
            disk.error = fails->error;
        if (const auto* slow = std::get_if<effects::Slow>(&fault.effect)) disk.by = slow->by;
        if (const auto* misdirects = std::get_if<effects::Misdirects>(&fault.effect)) {
            if (!misdirects->onto.empty()) disk.onto = misdirects->onto;
        }
        if (fault.when.only()) {
            disk.nth = fault.when.only();
        } else if (fault.when != sim::FaultTiming::always()) {
            disk.chance = fault.when.chance();
        }
        return Value::of(write_fields(disk));
    }
};
/// The action create_topic has the same keys as a [[topic]].
template <>
struct ActionCodec<fault::CreateTopic> : ExplicitCodec<TopicPlan> {
    static std::optional<fault::CreateTopic> read(ParseContext& context, const Value& value) {
        return fault::CreateTopic{*ExplicitCodec::read(context, value)};
    }
    static Value write(const fault::CreateTopic& create) {
        return ExplicitCodec::write(create.topic);
    }
};
template <class A>
    requires std::is_class_v<decltype(A::table)>
struct ActionCodec<A> {
    using Keys = StructCodec<decltype(A::table)>;
    static std::optional<A> read(ParseContext& context, const Value& value) {
        return A{{*Keys::read(context, value)}};
    }
    static Value write(const A& action) { return Keys::write(action.table); }
    static Table schema(Language language) { return Keys::schema(language); }
};

template <class A>
Field<FaultTable> action() {
    return {
        .name = A::kKind.name,
        .documentation = A::kKind.meaning,
        .read =
            [](ParseContext& context, const Value& value, FaultTable& fault) {
                auto read = ActionCodec<A>::read(context, value);
                // If the action is invalid, store a default action. Otherwise the user would get a
                // second error, which says that the fault has no action.
                if (!read) read.emplace();
                if (fault.action) {
                    context.reject(
                        value.location,
                        fmt::format("a fault has one action, and this one already has '{}'",
                                    name_of(*fault.action)));
                    return;
                }
                fault.action = std::move(*read);
            },
        .write = [](const FaultTable& fault, const FaultTable*) -> std::optional<Value> {
            const A* mine = std::get_if<A>(&*fault.action);
            if (!mine) return std::nullopt;
            return ActionCodec<A>::write(*mine);
        },
        .schema = ActionCodec<A>::schema,
    };
}

template <class... A>
Fields<FaultTable> actions_in(std::type_identity<std::variant<A...>>) {
    return {action<A>()...};
}

}  // namespace

Fields<FaultTable> action_fields() {
    return actions_in(std::type_identity<FaultVariant>());
}

}  // namespace assize::scenarios::format
