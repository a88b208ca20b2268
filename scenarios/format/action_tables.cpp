// The tables of all actions, derived from the keys that they declare in scenarios/plan/faults/.

#include <algorithm>
#include <type_traits>

#include "scenarios/format/fault_tables.h"
#include "scenarios/format/member_codecs.h"
#include "scenarios/format/settings_codec.h"

namespace assize::scenarios::format {

namespace {

using fault::api_names;

struct ApiCodec {
    using type = std::string;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::string* text = value.text();
        if (text && std::ranges::find(api_names(), *text) != api_names().end()) return *text;
        context.expect(value, "one of Kafka's requests, such as \"Produce\"",
                       text ? did_you_mean(*text, api_names()) : "");
        return std::nullopt;
    }
    static Value write(const type& api) { return Value::of(api); }
    static Table schema(Language) {
        Array all;
        for (const std::string& name : api_names()) all.push_back(Value::of(name));
        Table schema;
        schema.add("enum", Value::of(std::move(all)));
        return schema;
    }
};

/// The transactional id of a client in the scenario.
struct UsedTransactionalIdCodec : TransactionalIdCodec {
    static std::optional<std::string> read(ParseContext& context, const Value& value) {
        const auto id = TransactionalIdCodec::read(context, value);
        if (!id) return std::nullopt;
        context.validate_later(value.location, [name = *id](const Scenario& scenario) {
            return validate_transactional_id(name, scenario);
        });
        return id;
    }
};

template <class Enum, const auto& words>
struct EnumeratorWords {
    using type = Enum;
    static auto all() {
        std::vector<std::pair<std::string_view, Enum>> pairs;
        for (const auto word : words) pairs.emplace_back(word, static_cast<Enum>(pairs.size()));
        return pairs;
    }
};

/// The codec for each type of key is the return type of its overload.
struct KeyCodecs {
    static TargetListCodec of(fault::as::Target) { return {}; }
    static TargetsCodec of(fault::as::Targets) { return {}; }
    static ListCodec<TargetsCodec, 2> of(fault::as::TargetGroups) { return {}; }
    static BrokerCodec of(fault::as::Broker) { return {}; }
    static ListCodec<BrokerCodec, 1> of(fault::as::Brokers) { return {}; }
    static TopicCodec of(fault::as::Topic) { return {}; }
    static PartitionCodec of(fault::as::Partition) { return {}; }
    static GroupCodec of(fault::as::Group) { return {}; }
    static UsedTransactionalIdCodec of(fault::as::TransactionalId) { return {}; }
    static FlagCodec of(fault::as::Flag) { return {}; }
    static ApiCodec of(fault::as::Api) { return {}; }
    static TextCodec of(fault::as::Text) { return {}; }
    static ChanceCodec of(fault::as::Chance) { return {}; }
    static UserCodec of(fault::as::User) { return {}; }
    static ScramUserCodec of(fault::as::ScramUser) { return {}; }
    static PartitionCount of(fault::as::PartitionCount) { return {}; }
    template <class Integer, std::int64_t... limits>
    static NumberCodec<Integer, limits...> of(fault::as::Number<Integer, limits...>) {
        return {};
    }
    template <std::int64_t... limits>
    static DurationCodec<limits...> of(fault::as::Duration<limits...>) {
        return {};
    }
    template <class Enum, const auto& words>
    static WordCodec<EnumeratorWords<Enum, words>> of(fault::as::Word<Enum, words>) {
        return {};
    }
    template <class Config>
    static SettingsCodec<Config> of(fault::as::Settings<Config>) {
        return {};
    }
};

}  // namespace

// Only actions use this definition: all other structs specialize fields().
template <class S>
const std::vector<Field<S>>& fields() {
    static const auto kFields = [] {
        std::vector<Field<S>> made;
        S::keys([&]<auto member, class Type>(fault::Key<member, Type> key) {
            made.push_back(field<member, decltype(KeyCodecs::of(Type()))>(
                key.name, key.documentation,
                key.is_required ? Presence::kRequired : Presence::kOptional));
        });
        return made;
    }();
    return kFields;
}

template <class A>
requires std::is_same_v<decltype(std::declval<A>().errors()), fault::KeyErrors>
struct StructValidator<A> {
    static void validate(ParseContext& context, const Value& value, A& action) {
        for (const fault::KeyError& error : action.errors()) {
            context.refuse(location_of(value, error.key), error.message);
        }
    }
};

namespace {

template <class A>
struct ActionCodec : ShortCodec<A> {};
template <>
struct ActionCodec<fault::Disk> : DiskCodec {};
template <>
struct ActionCodec<fault::CreateTopic> : CreateTopicCodec {};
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
                if (!read) read.emplace();  // Avoids a second error about a missing action.
                if (fault.action) {
                    context.refuse(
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
        .schema = [](Language language) { return ActionCodec<A>::schema(language); },
    };
}

template <class... A>
std::vector<Field<FaultTable>> actions_in(std::type_identity<std::variant<A...>>) {
    return {action<A>()...};
}

}  // namespace

std::vector<Field<FaultTable>> action_fields() {
    return actions_in(std::type_identity<FaultAction>());
}

}  // namespace assize::scenarios::format
