#include "scenarios/plan/fault.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <type_traits>

namespace assize::scenarios {

namespace {

constexpr std::string_view kBetweenTargets = " + ";

template <class Action>
constexpr FaultKind complete_kind_of() {
    constexpr FaultKind kind = Action::kKind;
    static_assert(
        kind.name.data() && kind.meaning.data() && kind.noun.data() && kind.on_kafka.data(),
        "kKind must set all members of FaultKind");
    static_assert(kind.example.starts_with(kind.name), "the example must start with the name");
    return kind;
}

template <class... Action>
constexpr std::array<FaultKind, sizeof...(Action)> kinds_in(
    std::type_identity<std::variant<Action...>>) {
    return {complete_kind_of<Action>()...};
}

constexpr auto kFaultKinds = kinds_in(std::type_identity<FaultVariant>());

/// Visits the keys of an action, and collects the members that refer to other parts of the plan.
template <class Action>
struct ReferenceCollector {
    Action& action;
    FaultReferences& found;

    template <auto member, class Type>
    void operator()(fault::Key<member, Type>) {
        if constexpr (!std::is_base_of_v<fault::as::Plain, Type>) add(list(Type()), action.*member);
    }
    template <auto member, class Row>
    void operator()(fault::Key<member, fault::as::Tables<Row>>) {
        if (!(action.*member).empty()) found = {};  // The tables replace the earlier keys.
        for (Row& row : action.*member) Row::keys(ReferenceCollector<Row>{row, found});
    }
    template <class T>
    static void add(std::vector<T*>& to, T& value) {
        to.push_back(&value);
    }
    template <class T>
    static void add(std::vector<T*>& to, std::optional<T>& value) {
        if (value) to.push_back(&*value);
    }
    auto& list(fault::as::Target) { return found.targets; }
    auto& list(fault::as::Targets) { return found.target_lists; }
    auto& list(fault::as::TargetGroups) { return found.target_groups; }
    auto& list(fault::as::Broker) { return found.brokers; }
    auto& list(fault::as::Brokers) { return found.broker_lists; }
    auto& list(fault::as::TopicName) { return found.topics; }
    auto& list(fault::as::PartitionName) { return found.partitions; }
    auto& list(fault::as::Group) { return found.groups; }
    auto& list(fault::as::TransactionalId) { return found.transactional_ids; }
};

}  // namespace

Target list_of(const std::vector<Target>& targets) {
    return fmt::format("{}", fmt::join(targets, kBetweenTargets));
}

std::vector<Target> parts_of(const Target& target) {
    std::vector<Target> parts;
    for (std::size_t begin = 0; begin <= target.size();) {
        const std::size_t end = std::min(target.find(kBetweenTargets, begin), target.size());
        parts.push_back(target.substr(begin, end - begin));
        begin = end + kBetweenTargets.size();
    }
    return parts;
}

FaultAction::FaultAction() = default;
FaultAction::FaultAction(const FaultAction& other) = default;
FaultAction::FaultAction(FaultAction&& other) noexcept = default;
FaultAction& FaultAction::operator=(const FaultAction& other) = default;
FaultAction& FaultAction::operator=(FaultAction&& other) noexcept = default;
FaultAction::~FaultAction() = default;
bool FaultAction::operator==(const FaultAction& other) const = default;

std::span<const FaultKind> fault_kinds() {
    return kFaultKinds;
}

const FaultKind& kind_of(const FaultAction& action) {
    return kFaultKinds[action.index()];
}

std::optional<std::string> topic_changed_by(const FaultAction& action) {
    if (const auto* create = std::get_if<fault::CreateTopic>(&action)) return create->topic.name;
    if (const auto* remove = std::get_if<fault::DeleteTopic>(&action)) return remove->topic;
    if (const auto* add = std::get_if<fault::AddPartitions>(&action)) return add->topic;
    return std::nullopt;
}

std::vector<Target*> FaultReferences::all_targets() const {
    std::vector<Target*> all = targets;
    for (std::vector<Target>* side : sides()) {
        for (Target& each : *side) all.push_back(&each);
    }
    return all;
}

FaultReferences references_of(FaultAction& action) {
    FaultReferences found;
    std::visit([&]<class A>(A& one) { A::keys(ReferenceCollector<A>{one, found}); }, action);
    return found;
}

std::vector<std::vector<Target>*> FaultReferences::sides() const {
    std::vector<std::vector<Target>*> all = target_lists;
    for (auto* lists : target_groups) {
        for (std::vector<Target>& list : *lists) all.push_back(&list);
    }
    return all;
}

}  // namespace assize::scenarios
