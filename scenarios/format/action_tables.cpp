#include <algorithm>
#include <array>
#include <set>

#include "model/wire/api_key.h"
#include "scenarios/format/fault_tables.h"
#include "scenarios/format/member_forms.h"
#include "scenarios/format/settings_form.h"

namespace assize::scenarios::file {

namespace {

constexpr auto kRequired = Presence::kRequired;

struct SideWords {
    using type = fault::Message::Side;
    static auto all() {
        return std::array{std::pair{std::string_view("request"), type::kRequest},
                          std::pair{std::string_view("response"), type::kResponse}};
    }
};

struct FateWords {
    using type = fault::Message::Fate;
    static auto all() {
        return std::array{std::pair{std::string_view("drop"), type::kDrop},
                          std::pair{std::string_view("delay"), type::kDelay},
                          std::pair{std::string_view("hold"), type::kHold},
                          std::pair{std::string_view("corrupt"), type::kCorrupt}};
    }
};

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

template <class A>
std::vector<Field<A>> one_target(std::string_view documentation) {
    return {field<&A::target, TargetForm>("target", documentation, kRequired)};
}

template <class A>
std::vector<Field<A>> two_sides(std::string_view from, std::string_view to) {
    return {field<&A::from, TargetsForm>("from", from, kRequired),
            field<&A::to, TargetsForm>("to", to, kRequired)};
}

template <class A>
Field<A> partition_field() {
    return field<&A::partition, PartitionForm>("partition", "a partition such as orders-0",
                                               kRequired);
}

}  // namespace

template <>
const std::vector<Field<fault::Crash>>& fields() {
    static const auto kFields = one_target<fault::Crash>("the process to crash");
    return kFields;
}
template <>
const std::vector<Field<fault::PowerLoss>>& fields() {
    static const auto kFields = one_target<fault::PowerLoss>("the node whose host loses power");
    return kFields;
}
template <>
const std::vector<Field<fault::Wipe>>& fields() {
    static const auto kFields = one_target<fault::Wipe>("the node whose disk is replaced");
    return kFields;
}
template <>
const std::vector<Field<fault::Pause>>& fields() {
    static const auto kFields = one_target<fault::Pause>("the process to pause");
    return kFields;
}
template <>
const std::vector<Field<fault::ShutDown>>& fields() {
    static const auto kFields = one_target<fault::ShutDown>("the process to shut down");
    return kFields;
}
template <>
const std::vector<Field<fault::Refuse>>& fields() {
    static const auto kFields = one_target<fault::Refuse>("the node that refuses connections");
    return kFields;
}
template <>
const std::vector<Field<fault::DiskFull>>& fields() {
    static const auto kFields = one_target<fault::DiskFull>("the node with the full disk");
    return kFields;
}

template <>
const std::vector<Field<fault::Cut>>& fields() {
    using C = fault::Cut;
    static const std::vector<Field<C>> kFields = [] {
        auto made = two_sides<C>("one side", "the other side");
        made.push_back(field<&C::one_way, FlagForm>(
            "one_way", "drops only messages from 'from' to 'to'; default: false"));
        return made;
    }();
    return kFields;
}
template <>
const std::vector<Field<fault::Partition>>& fields() {
    using P = fault::Partition;
    static const std::vector<Field<P>> kFields{field<&P::groups, ListForm<TargetsForm, 2>>(
        "groups", "groups that cannot reach each other; all other hosts reach everyone",
        kRequired)};
    return kFields;
}
template <>
const std::vector<Field<fault::Ring>>& fields() {
    using R = fault::Ring;
    static const std::vector<Field<R>> kFields{field<&R::nodes, TargetsForm>(
        "nodes", "the hosts, each of which reaches only its two neighbours", kRequired)};
    return kFields;
}
template <>
const std::vector<Field<fault::SlowLink>>& fields() {
    using S = fault::SlowLink;
    static const std::vector<Field<S>> kFields = [] {
        auto made = two_sides<S>("one side", "the other side");
        made.push_back(field<&S::by, DurationForm<0, kHour>>("by", "the additional latency"));
        made.push_back(field<&S::bandwidth_divisor, NumberForm<std::int64_t, 1, 1'000'000>>(
            "bandwidth_divisor", "the divisor of the bandwidth; default: 1"));
        return made;
    }();
    return kFields;
}
void Whole<fault::SlowLink>::validate(Reading& reading, const Value& value, fault::SlowLink& slow) {
    if (slow.by > sim::Duration::zero() || slow.bandwidth_divisor > 1) return;
    reading.refuse(value.place, "a slow link needs 'by' or 'bandwidth_divisor', or both");
}
template <>
const std::vector<Field<fault::Stall>>& fields() {
    static const auto kFields = two_sides<fault::Stall>("one side", "the other side");
    return kFields;
}
template <>
const std::vector<Field<fault::Reset>>& fields() {
    static const auto kFields = two_sides<fault::Reset>("one side", "the other side");
    return kFields;
}
template <>
const std::vector<Field<fault::Corrupt>>& fields() {
    using C = fault::Corrupt;
    static const std::vector<Field<C>> kFields = [] {
        auto made = two_sides<C>("the senders", "the receivers");
        made.push_back(field<&C::per_mille, NumberForm<std::int32_t, 1, 1000>>(
            "per_mille", "the share of corrupted frames; default: 10"));
        return made;
    }();
    return kFields;
}

template <>
const std::vector<Field<fault::Message>>& fields() {
    using M = fault::Message;
    static const std::vector<Field<M>> kFields{
        field<&M::api, ApiForm>("api", "Kafka's name for the request: Produce, Fetch ...",
                                kRequired),
        field<&M::side, WordForm<SideWords>>("side",
                                             "the type of the message; default: \"request\""),
        field<&M::from, TargetsForm>("from", "the sender; default: any"),
        field<&M::to, TargetsForm>("to", "the receiver; default: any"),
        field<&M::transactional_id, TransactionalIdForm>(
            "transactional_id", "only messages with this transactional id; default: all messages"),
        field<&M::nth, NumberForm<std::uint64_t, 1, 1'000'000'000>>(
            "nth", "only the nth message since the fault began, from 1; default: all"),
        field<&M::fate, WordForm<FateWords>>(
            "fate", "the effect; \"hold\" keeps the message until the fault ends", kRequired),
        field<&M::by, DurationForm<0>>("by", "the duration of a delay"),
    };
    return kFields;
}

namespace {

/// Requests with a transactional id.
constexpr std::array kTransactionalApis = {std::string_view("Produce"),
                                           std::string_view("InitProducerId"),
                                           std::string_view("AddPartitionsToTxn"),
                                           std::string_view("AddOffsetsToTxn"),
                                           std::string_view("TxnOffsetCommit"),
                                           std::string_view("EndTxn")};

void validate_id_of_messages(Reading& reading, const Value& value, const fault::Message& message) {
    if (std::ranges::find(kTransactionalApis, message.api) == kTransactionalApis.end()) {
        reading.refuse(place_of(value, "transactional_id"),
                       fmt::format("{} has no transactional id; the requests with one are {}",
                                   message.api, fmt::join(kTransactionalApis, ", ")));
    }
    reading.validate_later(place_of(value, "transactional_id"),
                           [id = *message.transactional_id](const Scenario& scenario) {
                               return validate_transactional_id(id, scenario);
                           });
}

}  // namespace

void Whole<fault::Message>::validate(Reading& reading, const Value& value,
                                     fault::Message& message) {
    const bool delays = message.fate == fault::Message::Fate::kDelay;
    if (delays && message.by == sim::Duration::zero()) {
        reading.refuse(value.place, "the key 'by' is missing: the duration of the delay");
    }
    if (!delays && message.by != sim::Duration::zero()) {
        reading.refuse(place_of(value, "by"), "'by' is only allowed with fate = \"delay\"");
    }
    if (message.transactional_id) validate_id_of_messages(reading, value, message);
}

template <>
const std::vector<Field<fault::RotLog>>& fields() {
    using R = fault::RotLog;
    static const std::vector<Field<R>> kFields{
        field<&R::target, TargetForm>("target", "the broker with the replica", kRequired),
        partition_field<R>()};
    return kFields;
}
template <>
const std::vector<Field<fault::ClockJump>>& fields() {
    using C = fault::ClockJump;
    static const std::vector<Field<C>> kFields{
        field<&C::target, TargetForm>("target", "the process on the host with that clock",
                                      kRequired),
        field<&C::by, DurationForm<-24 * 3650 * kHour, 24 * 3650 * kHour>>(
            "by", "the change of the clock; negative sets it back", kRequired)};
    return kFields;
}
template <>
const std::vector<Field<fault::ClockDrift>>& fields() {
    using C = fault::ClockDrift;
    static const std::vector<Field<C>> kFields{
        field<&C::target, TargetForm>("target", "the process on the host with that clock",
                                      kRequired),
        field<&C::parts_per_million, NumberForm<std::int64_t, -999'999, 1'000'000>>(
            "ppm", "the drift in parts per million; negative makes it slow", kRequired)};
    return kFields;
}

// --- Actions of an operator.

template <>
const std::vector<Field<fault::Reassign>>& fields() {
    using R = fault::Reassign;
    static const std::vector<Field<R>> kFields{
        partition_field<R>(),
        field<&R::replicas, ListForm<BrokerForm, 1>>(
            "replicas", "the ids of the new brokers, the preferred leader first", kRequired)};
    return kFields;
}
void Whole<fault::Reassign>::validate(Reading& reading, const Value& value, fault::Reassign& what) {
    const std::set<std::int32_t> distinct(what.replicas.begin(), what.replicas.end());
    if (distinct.size() == what.replicas.size()) return;
    reading.refuse(place_of(value, "replicas"), "a broker is listed twice");
}
template <>
const std::vector<Field<fault::ElectLeader>>& fields() {
    using E = fault::ElectLeader;
    static const std::vector<Field<E>> kFields{
        partition_field<E>(),
        field<&E::unclean, FlagForm>(
            "unclean",
            "allows leaders outside of the ISR, which can lose records; default: false")};
    return kFields;
}
template <>
const std::vector<Field<fault::DeleteTopic>>& fields() {
    using D = fault::DeleteTopic;
    static const std::vector<Field<D>> kFields{
        field<&D::topic, TopicForm>("topic", "the topic", kRequired)};
    return kFields;
}
template <>
const std::vector<Field<fault::AddPartitions>>& fields() {
    using A = fault::AddPartitions;
    static const std::vector<Field<A>> kFields{
        field<&A::topic, TopicForm>("topic", "the topic", kRequired),
        field<&A::count, PartitionCount>("count", "the new number of partitions", kRequired)};
    return kFields;
}
template <>
const std::vector<Field<fault::AlterTopic>>& fields() {
    using A = fault::AlterTopic;
    static const std::vector<Field<A>> kFields{
        field<&A::topic, TopicForm>("topic", "the topic", kRequired),
        field<&A::config, SettingsForm<model::config::TopicConfig>>("config", "Kafka's keys",
                                                                    kRequired)};
    return kFields;
}
template <>
const std::vector<Field<fault::AlterBrokers>>& fields() {
    using A = fault::AlterBrokers;
    static const std::vector<Field<A>> kFields{
        field<&A::broker, BrokerForm>("broker", "the id of one broker; default: all brokers"),
        field<&A::config, SettingsForm<model::config::BrokerConfig>>("config", "Kafka's keys",
                                                                     kRequired)};
    return kFields;
}
template <>
const std::vector<Field<fault::DeleteRecords>>& fields() {
    using D = fault::DeleteRecords;
    static const std::vector<Field<D>> kFields{
        partition_field<D>(),
        field<&D::before, NumberForm<std::int64_t, -1>>(
            "before", "the first offset to keep; default: -1, the high watermark")};
    return kFields;
}

}  // namespace assize::scenarios::file
