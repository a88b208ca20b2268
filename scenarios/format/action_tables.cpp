// The tables of all actions, derived from the keys that they declare in scenarios/plan/faults/.

#include <algorithm>
#include <type_traits>

#include "model/wire/api_key.h"
#include "scenarios/format/fault_tables.h"
#include "scenarios/format/member_forms.h"
#include "scenarios/format/settings_form.h"

namespace assize::scenarios::file {

namespace {

const std::vector<std::string>& api_names() {
    static const std::vector<std::string> kNames = [] {
        std::vector<std::string> names;
        for (const model::wire::Api& api : model::wire::all_apis()) {
            if (api.known) names.emplace_back(api.name);
        }
        return names;
    }();
    return kNames;
}

struct ApiForm {
    using type = std::string;
    static std::optional<type> read(Reading& reading, const Value& value) {
        const std::string* text = value.text();
        if (text && std::ranges::find(api_names(), *text) != api_names().end()) return *text;
        reading.expect(value, "one of Kafka's requests, such as \"Produce\"",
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
struct UsedTransactionalIdForm : TransactionalIdForm {
    static std::optional<std::string> read(Reading& reading, const Value& value) {
        const auto id = TransactionalIdForm::read(reading, value);
        if (!id) return std::nullopt;
        reading.validate_later(value.place, [name = *id](const Scenario& scenario) {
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

/// The form for each type of key is the return type of its overload.
struct KeyForms {
    static TargetForm of(fault::as::Target) { return {}; }
    static TargetsForm of(fault::as::Targets) { return {}; }
    static ListForm<TargetsForm, 2> of(fault::as::TargetGroups) { return {}; }
    static BrokerForm of(fault::as::Broker) { return {}; }
    static ListForm<BrokerForm, 1> of(fault::as::Brokers) { return {}; }
    static TopicForm of(fault::as::Topic) { return {}; }
    static PartitionForm of(fault::as::Partition) { return {}; }
    static GroupForm of(fault::as::Group) { return {}; }
    static UsedTransactionalIdForm of(fault::as::TransactionalId) { return {}; }
    static FlagForm of(fault::as::Flag) { return {}; }
    static ApiForm of(fault::as::Api) { return {}; }
    static PartitionCount of(fault::as::PartitionCount) { return {}; }
    template <class Integer, std::int64_t... limits>
    static NumberForm<Integer, limits...> of(fault::as::Number<Integer, limits...>) {
        return {};
    }
    template <std::int64_t... limits>
    static DurationForm<limits...> of(fault::as::Duration<limits...>) {
        return {};
    }
    template <class Enum, const auto& words>
    static WordForm<EnumeratorWords<Enum, words>> of(fault::as::Word<Enum, words>) {
        return {};
    }
    template <class Config>
    static SettingsForm<Config> of(fault::as::Settings<Config>) {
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
            made.push_back(field<member, decltype(KeyForms::of(Type()))>(
                key.name, key.documentation,
                key.is_required ? Presence::kRequired : Presence::kOptional));
        });
        return made;
    }();
    return kFields;
}

template <class A>
requires std::is_same_v<decltype(std::declval<A>().errors()), fault::KeyErrors>
struct Whole<A> {
    static void validate(Reading& reading, const Value& value, A& action) {
        for (const fault::KeyError& error : action.errors()) {
            reading.refuse(place_of(value, error.key), error.message);
        }
    }
};

namespace {

template <class A>
struct ActionForm : ShortForm<A> {};
template <>
struct ActionForm<fault::Disk> : DiskForm {};
template <>
struct ActionForm<fault::CreateTopic> : CreateTopicForm {};

template <class A>
Field<FaultTable> action() {
    return {
        .name = A::kKind.name,
        .documentation = A::kKind.meaning,
        .read =
            [](Reading& reading, const Value& value, FaultTable& fault) {
                auto read = ActionForm<A>::read(reading, value);
                if (!read) read.emplace();  // Avoids a second error about a missing action.
                if (fault.action) {
                    reading.refuse(
                        value.place,
                        fmt::format("a fault has one action, and this one already has '{}'",
                                    name_of(*fault.action)));
                    return;
                }
                fault.action = std::move(*read);
            },
        .write = [](const FaultTable& fault, const FaultTable*) -> std::optional<Value> {
            const A* mine = std::get_if<A>(&*fault.action);
            if (!mine) return std::nullopt;
            return ActionForm<A>::write(*mine);
        },
        .schema = [](Language language) { return ActionForm<A>::schema(language); },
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

}  // namespace assize::scenarios::file
